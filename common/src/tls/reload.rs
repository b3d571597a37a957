//! Reloads certificates: each new connection checks whether the files have changed, and reads them again if
//! so.
//!
//! Invariant: if the files cannot be read or do not belong together, the last valid certificates stay in use
//! and an error is logged. Existing connections keep the certificates that they were opened with.

use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::SystemTime;

use anyhow::Context;
use rustls_pki_types::pem::PemObject;
use rustls_pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::crypto::{CryptoProvider, ring};
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{ClientConfig, RootCertStore, ServerConfig};

use super::{Certificates, expiry};

/// The ALPN protocol: HTTP/2, which gRPC requires.
const PROTOCOL: &[u8] = b"h2";

/// The TLS configurations of a process as a server and as a client.
#[derive(Clone)]
pub struct TlsConfigs {
    pub server: Arc<ServerConfig>,
    pub client: Arc<ClientConfig>,
    /// Like `client`, but does not offer HTTP/2.
    pub http1_client: Arc<ClientConfig>,
    /// When the process's certificate expires, or an intermediate one before it; in seconds since 1970.
    pub expires_at: Option<u64>,
    /// When the last of the trusted authorities expires.
    pub authority_expires_at: Option<u64>,
}

impl TlsConfigs {
    /// From PEM: the authority's certificate, the process's certificate followed by any intermediate ones,
    /// and its private key.
    pub fn of(authority: &[u8], certificate: &[u8], key: &[u8]) -> anyhow::Result<Self> {
        let mut roots = RootCertStore::empty();
        let mut authority_expires_at = None;
        for root in chain(authority).context("the authority")? {
            authority_expires_at = authority_expires_at.max(expiry::of_certificate(&root));
            roots.add(root).context("the authority")?;
        }
        let roots = Arc::new(roots);
        let chain = chain(certificate).context("the certificate")?;
        let expires_at = expiry::of_chain(&chain);
        let key = PrivateKeyDer::from_pem_slice(key).context("the key")?;
        let provider: Arc<CryptoProvider> = Arc::new(ring::default_provider());
        let verifier =
            WebPkiClientVerifier::builder_with_provider(roots.clone(), provider.clone()).build()?;
        // Both `with_single_cert` and `with_client_auth_cert` reject a key that does not match the
        // certificate.
        let mut server = ServerConfig::builder_with_provider(provider.clone())
            .with_safe_default_protocol_versions()?
            .with_client_cert_verifier(verifier)
            .with_single_cert(chain.clone(), key.clone_key())?;
        let mut client = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()?
            .with_root_certificates(roots)
            .with_client_auth_cert(chain, key)?;
        let http1_client = Arc::new(client.clone());
        server.alpn_protocols = vec![PROTOCOL.to_vec()];
        client.alpn_protocols = vec![PROTOCOL.to_vec()];
        Ok(Self {
            server: Arc::new(server),
            client: Arc::new(client),
            http1_client,
            expires_at,
            authority_expires_at,
        })
    }

    fn read(files: &Certificates) -> anyhow::Result<Self> {
        let read = |file: &Path| std::fs::read(file).with_context(|| file.display().to_string());
        let [authority, certificate, key] = files.files();
        Self::of(&read(authority)?, &read(certificate)?, &read(key)?)
    }
}

fn chain(pem: &[u8]) -> anyhow::Result<Vec<CertificateDer<'static>>> {
    let chain: Vec<_> = CertificateDer::pem_slice_iter(pem).collect::<Result<_, _>>()?;
    anyhow::ensure!(!chain.is_empty(), "the file contains no certificate");
    Ok(chain)
}

type ChangedAt = [Option<SystemTime>; 3];

/// The origin of the configurations: created in memory, or read from files.
pub enum Source {
    Fixed(TlsConfigs),
    Files { files: Certificates, loaded: Mutex<Loaded> },
}

pub struct Loaded {
    configs: TlsConfigs,
    changed_at: ChangedAt,
    /// The modification times of files that were rejected, so that the error is logged once.
    refused: Option<ChangedAt>,
}

impl Source {
    pub fn files(files: &Certificates) -> anyhow::Result<Self> {
        // Taken before reading, so that a change during the read is noticed next time.
        let changed_at = changed_at(files);
        let loaded = Loaded { configs: TlsConfigs::read(files)?, changed_at, refused: None };
        Ok(Self::Files { files: files.clone(), loaded: Mutex::new(loaded) })
    }

    /// The current configurations. Costs the metadata of three files for each connection; connections are few
    /// and long-lived.
    pub fn current(&self) -> TlsConfigs {
        let (files, loaded) = match self {
            Self::Fixed(configs) => return configs.clone(),
            Self::Files { files, loaded } => (files, loaded),
        };
        let current = changed_at(files);
        let mut loaded = loaded.lock().expect("no code panics while holding it");
        if current != loaded.changed_at && loaded.refused != Some(current) {
            match TlsConfigs::read(files) {
                Ok(configs) => {
                    *loaded = Loaded { configs, changed_at: current, refused: None };
                    tracing::info!(file = %files.cert_file.display(), "reloaded the certificates");
                }
                // A renewal may have replaced only some of the files; the next change triggers another
                // attempt.
                Err(error) => {
                    loaded.refused = Some(current);
                    tracing::error!(
                        error = format!("{error:#}"),
                        "cannot load the changed certificates; the old ones stay in use"
                    );
                }
            }
        }
        loaded.configs.clone()
    }
}

fn changed_at(files: &Certificates) -> ChangedAt {
    files.files().map(|file| std::fs::metadata(file).and_then(|meta| meta.modified()).ok())
}
