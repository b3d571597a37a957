//! Opens connections to Postgres, with TLS if the URL has `sslrootcert` or an `sslmode` that requires it.
//!
//! Invariant: TLS always verifies the server's certificate and host name. Files are read for each new connection, and
//! the last valid settings stay in use if that fails.

use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::Context;
use common::config::Secret;
use deadpool_postgres::{ConfigConnectImpl, Connect};
use percent_encoding::percent_decode_str;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use rustls::{ClientConfig, RootCertStore};
use tokio::task::JoinHandle;
use tokio_postgres::config::SslMode;
use tokio_postgres::error::SqlState;
use tokio_postgres::{Client, Config, Error, NoTls};
use tokio_postgres_rustls::MakeRustlsConnect;

/// A client, and the task that drives its connection.
type Connected = Result<(Client, JoinHandle<()>), Error>;

pub struct Connector {
    urls: Secret,
    last_valid: Mutex<Vec<Settings>>,
}

impl Connector {
    pub fn new(url: &str) -> anyhow::Result<Self> {
        let urls = Secret::from_setting(url)?;
        Ok(Self { last_valid: Mutex::new(Settings::of_all(&urls)?), urls })
    }

    fn current(&self) -> Vec<Settings> {
        let read = Settings::of_all(&self.urls);
        let mut last_valid = self.last_valid.lock().expect("no code panics while holding it");
        match read {
            Ok(settings) => *last_valid = settings,
            Err(error) => {
                tracing::error!(error = format!("{error:#}"), "the former Postgres settings stay in use");
            }
        }
        last_valid.clone()
    }
}

impl Connect for Connector {
    fn connect(&self, _: &Config) -> Pin<Box<dyn Future<Output = Connected> + Send + '_>> {
        let mut all = self.current();
        Box::pin(async move {
            loop {
                match all.remove(0).connect().await {
                    Err(error) if !all.is_empty() && rejects_credentials(&error) => {}
                    connected => return connected,
                }
            }
        })
    }
}

/// Only then is the next URL tried: further URLs are other credentials, not standby servers.
fn rejects_credentials(error: &Error) -> bool {
    let codes = [SqlState::INVALID_PASSWORD, SqlState::INVALID_AUTHORIZATION_SPECIFICATION];
    error.code().is_some_and(|code| codes.contains(code))
}

/// What one URL specifies.
#[derive(Clone)]
struct Settings {
    config: Config,
    tls: Option<MakeRustlsConnect>,
}

impl Settings {
    fn of_all(urls: &Secret) -> anyhow::Result<Vec<Self>> {
        urls.reveal_all().iter().map(String::as_str).map(Self::of).collect()
    }

    fn of(url: &str) -> anyhow::Result<Self> {
        let (url, ca_file) = split_ca_file(url);
        let mut config = deadpool_postgres::Config::new();
        config.url = Some(url);
        config.options = Some("-c synchronous_commit=on -c statement_timeout=30000".to_owned());
        config.connect_timeout = Some(Duration::from_secs(3));
        config.keepalives_idle = Some(Duration::from_secs(10));
        config.application_name = Some("marquee".to_owned());
        // The original error may contain the URL, and with it a password.
        let mut config =
            config.get_pg_config().map_err(|_| anyhow::anyhow!("the Postgres URL is invalid"))?;
        if ca_file.is_some() && config.get_ssl_mode() == SslMode::Prefer {
            config.ssl_mode(SslMode::Require);
        }
        let tls = if config.get_ssl_mode() == SslMode::Require { Some(trusting(ca_file)?) } else { None };
        Ok(Self { config, tls })
    }

    async fn connect(self) -> Connected {
        let connector: Box<dyn Connect> = match self.tls {
            Some(tls) => Box::new(ConfigConnectImpl { tls }),
            None => Box::new(ConfigConnectImpl { tls: NoTls }),
        };
        connector.connect(&self.config).await
    }
}

/// Returns the URL without the parameters of libpq that `tokio_postgres` rejects, and the value of `sslrootcert`.
fn split_ca_file(url: &str) -> (String, Option<String>) {
    let Some((base, query)) = url.rsplit_once('?') else { return (url.to_owned(), None) };
    let (mut kept, mut ca_file) = (Vec::new(), None);
    for parameter in query.split('&') {
        match parameter.split_once('=') {
            Some(("sslrootcert", file)) => {
                ca_file = Some(percent_decode_str(file).decode_utf8_lossy().into_owned())
            }
            Some(("sslmode", "verify-ca" | "verify-full")) => kept.push("sslmode=require"),
            _ => kept.push(parameter),
        }
    }
    (format!("{base}?{}", kept.join("&")), ca_file)
}

/// TLS with the authorities in a file, or else those that browsers trust.
fn trusting(ca_file: Option<String>) -> anyhow::Result<MakeRustlsConnect> {
    let mut roots = RootCertStore::empty();
    if let Some(file) = ca_file {
        let pem = std::fs::read(&file).with_context(|| format!("cannot read {file}"))?;
        for certificate in CertificateDer::pem_slice_iter(&pem) {
            roots.add(certificate?)?;
        }
        anyhow::ensure!(!roots.is_empty(), "{file} contains no certificate");
    } else {
        roots.extend(webpki_roots::TLS_SERVER_ROOTS.iter().cloned());
    }
    let config = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
        .with_safe_default_protocol_versions()?
        .with_root_certificates(roots)
        .with_no_client_auth();
    Ok(MakeRustlsConnect::new(config))
}
