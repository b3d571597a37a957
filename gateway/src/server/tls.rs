//! Optional TLS for the public port. The certificate is loaded again when its files change and on SIGHUP. If that
//! fails, the previous certificate stays in use and the error is logged.
//!
//! `common::tls` also reloads certificates, but only for mutual TLS between the platform's processes: it requires
//! client certificates, offers HTTP/2 only, ignores SIGHUP, and checks its files with every new connection.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use anyhow::Context;
use arc_swap::ArcSwap;
use common::tls::expiry;
use rustls::crypto::ring;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use tokio::signal::unix::Signal;
use tokio_rustls::TlsAcceptor;

use crate::config::TlsConfig;

/// Short compared with the minute or so that Kubernetes needs to update a mounted secret.
const CHECK_FILES_EVERY: Duration = Duration::from_secs(2);

/// An authority validates a host name by a handshake with this protocol, and sends no data (RFC 8737).
pub const ACME_PROTOCOL: &[u8] = b"acme-tls/1";

#[derive(Clone)]
pub struct Tls {
    pub acceptor: TlsAcceptor,
    /// `None`: the certificates are automatic.
    pub files: Option<Files>,
}

#[derive(Clone)]
pub struct Files {
    certificate: Arc<CurrentCertificate>,
    files: TlsConfig,
}

#[derive(Debug)]
struct CurrentCertificate(ArcSwap<CertifiedKey>);

impl ResolvesServerCert for CurrentCertificate {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(self.0.load_full())
    }
}

impl Tls {
    /// `None`: TLS is not configured, and the port serves plain connections.
    pub fn new(files: &TlsConfig) -> anyhow::Result<Option<Self>> {
        if let Some(automatic) = &files.automatic {
            return Ok(Some(Self { acceptor: acceptor(automatic.clone(), &[ACME_PROTOCOL])?, files: None }));
        }
        if !files.is_on() {
            return Ok(None);
        }
        let certificate = Arc::new(CurrentCertificate(ArcSwap::from_pointee(load(files)?)));
        let current = certificate.clone();
        expiry::export("public", move || expiry::of_chain(&current.0.load().cert));
        let acceptor = acceptor(certificate.clone(), &[])?;
        Ok(Some(Self { acceptor, files: Some(Files { certificate, files: files.clone() }) }))
    }
}

fn acceptor(
    certificates: Arc<dyn ResolvesServerCert>,
    other_protocols: &[&[u8]],
) -> anyhow::Result<TlsAcceptor> {
    let mut config = rustls::ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()?
        .with_no_client_auth()
        .with_cert_resolver(certificates);
    config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
    config.alpn_protocols.extend(other_protocols.iter().map(|protocol| protocol.to_vec()));
    Ok(Arc::new(config).into())
}

impl Files {
    /// Reloads the certificate whenever its files change or `hangup` arrives, for as long as the process runs.
    pub async fn keep_fresh(&self, mut hangup: Signal) {
        let mut loaded = self.modified_at();
        loop {
            let is_forced = tokio::select! {
                _ = hangup.recv() => true,
                () = tokio::time::sleep(CHECK_FILES_EVERY) => false,
            };
            let now = self.modified_at();
            if is_forced || now != loaded {
                match load(&self.files) {
                    Ok(certificate) => {
                        self.certificate.0.store(Arc::new(certificate));
                        loaded = now;
                        tracing::info!("reloaded the TLS certificate");
                    }
                    // `loaded` stays unchanged, so that the next check tries again: perhaps only one of the two files
                    // has been replaced so far.
                    Err(error) => {
                        tracing::error!(
                            error = format!("{error:#}"),
                            "cannot reload the TLS certificate; the previous one stays in use"
                        );
                    }
                }
            }
        }
    }

    fn modified_at(&self) -> [Option<SystemTime>; 2] {
        let of = |path: &str| std::fs::metadata(path).and_then(|meta| meta.modified()).ok();
        [of(&self.files.cert_file), of(&self.files.key_file)]
    }
}

pub fn load(files: &TlsConfig) -> anyhow::Result<CertifiedKey> {
    let (cert, key) = (PathBuf::from(&files.cert_file), PathBuf::from(&files.key_file));
    let chain: Result<Vec<CertificateDer<'static>>, _> = CertificateDer::pem_file_iter(&cert)
        .with_context(|| format!("cannot read {}", cert.display()))?
        .collect();
    let chain = chain.with_context(|| format!("{} is not PEM", cert.display()))?;
    anyhow::ensure!(!chain.is_empty(), "{} contains no certificate", cert.display());
    let key = PrivateKeyDer::from_pem_file(&key).with_context(|| format!("cannot read {}", key.display()))?;
    let certified = CertifiedKey::new(chain, ring::sign::any_supported_type(&key)?);
    certified.keys_match().context("the key does not belong to the certificate")?;
    Ok(certified)
}
