//! Mutual TLS between the platform's processes, with the platform's own certificate authority.
//!
//! Invariant: a certificate's DNS names identify its holder, such as `regional.eu.marquee.internal` for a
//! regional process of `eu`. A claimed identity is checked against the certificate ([`Caller`]), never taken
//! from the message. Without certificates the gRPC ports must be on loopback ([`Certificates::problems`]).
//! The files are checked for changes at each new connection, so renewed certificates need no restart.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use rustls_pki_types::CertificateDer;
use serde::{Deserialize, Serialize};
use tonic::transport::{Channel, Endpoint};

pub use self::connections::{Connection, address};
use self::reload::{Source, TlsConfigs};
use crate::{RegionName, UserId};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);

/// The files of a process's certificate. All empty: TLS is off.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Certificates {
    /// The certificate of the platform's authority (PEM).
    pub ca_file: PathBuf,
    /// The process's certificate, followed by any intermediate certificates (PEM).
    pub cert_file: PathBuf,
    pub key_file: PathBuf,
}

impl Certificates {
    fn files(&self) -> [&Path; 3] {
        [&self.ca_file, &self.cert_file, &self.key_file]
    }

    pub fn is_configured(&self) -> bool {
        self.files().iter().any(|file| !file.as_os_str().is_empty())
    }

    /// Checks the setting `peer_tls`. `listens` are the gRPC ports as (setting's name, address).
    pub fn problems(&self, problems: &mut Vec<String>, listens: &[(&str, &str)]) {
        if self.is_configured() && self.files().iter().any(|file| file.as_os_str().is_empty()) {
            problems.push("`peer_tls` needs `ca_file`, `cert_file` and `key_file`".into());
        }
        for (setting, listen) in listens.iter().filter(|_| !self.is_configured()) {
            if listen.parse().is_ok_and(|at: SocketAddr| !at.ip().is_loopback()) {
                problems.push(format!("`{setting}` is not on loopback, which requires `peer_tls`"));
            }
        }
    }

    /// Reads the files, and exports when the certificates expire.
    ///
    /// # Errors
    /// Names the file that cannot be read, or the part that is invalid.
    pub fn load(&self) -> anyhow::Result<Tls> {
        if !self.is_configured() {
            return Ok(Tls::plain());
        }
        let source = Arc::new(Source::files(self)?);
        let (own, authority) = (source.clone(), source.clone());
        expiry::export("peer", move || own.current().expires_at);
        expiry::export("authority", move || authority.current().authority_expires_at);
        Ok(Tls(Some(source)))
    }
}

/// A process's TLS configuration for connections in both directions, or no TLS. Cheap to clone.
#[derive(Clone)]
pub struct Tls(Option<Arc<Source>>);

impl Tls {
    /// No TLS: for processes on one machine, and for tests.
    pub const fn plain() -> Self {
        Self(None)
    }

    fn is_plain(&self) -> bool {
        self.0.is_none()
    }

    fn current(&self) -> Option<TlsConfigs> {
        self.0.as_ref().map(|source| source.current())
    }

    /// A channel to `url`, whose server must have a certificate for `name`. It connects on first use, detects
    /// dead connections by keepalive and reconnects.
    ///
    /// # Errors
    /// As [`endpoint`].
    pub fn channel(&self, url: &str, name: &str) -> Result<Channel, tonic::transport::Error> {
        let endpoint = with_keepalive(endpoint(url)?).connect_timeout(CONNECT_TIMEOUT);
        Ok(endpoint.connect_with_connector_lazy(self.connector(name)))
    }
}

fn with_keepalive(endpoint: Endpoint) -> Endpoint {
    endpoint
        .http2_keep_alive_interval(crate::solo::relaxed(Duration::from_secs(2)))
        .keep_alive_timeout(crate::solo::relaxed(Duration::from_secs(3)))
        .keep_alive_while_idle(true)
}

/// The endpoint for `url`, to be used with [`Tls::connector`]. The URL's scheme is ignored: whether TLS is
/// used depends on the caller's own configuration.
///
/// # Errors
/// If `url` is invalid.
pub fn endpoint(url: &str) -> Result<Endpoint, tonic::transport::Error> {
    let rest = url.strip_prefix("http://").or_else(|| url.strip_prefix("https://")).unwrap_or(url);
    Endpoint::from_shared(format!("http://{rest}"))
}

/// The peer of a connection. The TLS handshake has verified that the platform's authority signed its
/// certificate; [`Caller::is`] checks whose certificate it is.
#[derive(Clone, Debug)]
pub enum Caller {
    /// TLS is off, so every peer is trusted.
    Unverified,
    Certificate(Option<CertificateDer<'static>>),
}

impl Caller {
    /// The operator whom the peer's certificate names, if any.
    fn operator(&self) -> Option<Operator> {
        let Self::Certificate(Some(certificate)) = self else { return None };
        let parsed = webpki::EndEntityCert::try_from(certificate).ok()?;
        let label = parsed.valid_dns_names().find_map(|name| name.strip_suffix(names::OPERATOR_SUFFIX))?;
        label.replace('-', "_").parse().ok().map(Operator)
    }

    /// Whether the peer's certificate is valid for `name`.
    pub fn is(&self, name: &str) -> bool {
        let certificate = match self {
            Self::Unverified => return true,
            Self::Certificate(certificate) => certificate.as_ref(),
        };
        let name = rustls_pki_types::ServerName::try_from(name).ok();
        let parsed = certificate.and_then(|certificate| webpki::EndEntityCert::try_from(certificate).ok());
        parsed.zip(name).is_some_and(|(parsed, name)| parsed.verify_is_valid_for_subject_name(&name).is_ok())
    }
}

/// The account in an operator's certificate; an extension of the HTTP requests that are sent with it.
#[derive(Clone, Copy, Debug)]
pub struct Operator(pub UserId);

/// The DNS names in certificates. `.internal` is reserved for private use.
pub mod names {
    use super::{RegionName, UserId};

    /// The registry's voters.
    pub const REGISTRY: &str = "registry.marquee.internal";
    /// Regional processes of all regions.
    pub const REGIONAL: &str = "regional.marquee.internal";
    pub const GLOBAL: &str = "global.marquee.internal";
    pub const GATEWAY: &str = "gateway.marquee.internal";
    pub(super) const OPERATOR_SUFFIX: &str = ".operator.marquee.internal";

    /// The operator with this account. Issuers reject the underscore of its id.
    pub fn operator(user: UserId) -> String {
        format!("{user}{OPERATOR_SUFFIX}").replace('_', "-")
    }

    /// The regional processes of one region.
    pub fn regional(region: &RegionName) -> String {
        format!("{region}.{REGIONAL}")
    }
}

pub mod authority;
mod connections;
pub mod expiry;
mod failover;
mod reload;
mod request;
#[cfg(test)]
mod tests;
