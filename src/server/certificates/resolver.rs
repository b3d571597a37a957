//! Chooses the certificate of a TLS handshake.

use std::collections::HashMap;
use std::sync::{Arc, PoisonError, RwLock};

use gateway::server::ACME_PROTOCOL;
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;

#[derive(Debug, Default)]
pub struct ByHost(RwLock<HashMap<String, Arc<CertifiedKey>>>);

impl ByHost {
    pub fn get(&self, host: &str) -> Option<Arc<CertifiedKey>> {
        self.0.read().unwrap_or_else(PoisonError::into_inner).get(host).cloned()
    }

    pub fn set(&self, host: &str, key: Option<CertifiedKey>) {
        let mut all = self.0.write().unwrap_or_else(PoisonError::into_inner);
        match key {
            Some(key) => all.insert(host.to_owned(), Arc::new(key)),
            None => all.remove(host),
        };
    }
}

#[derive(Debug)]
pub struct Resolver {
    /// For clients that name no host, or an unknown one.
    main: String,
    pub certificates: ByHost,
    pub challenges: ByHost,
}

impl Resolver {
    pub fn new(main: String) -> Self {
        Self { main, certificates: ByHost::default(), challenges: ByHost::default() }
    }
}

impl ResolvesServerCert for Resolver {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let host = hello.server_name().unwrap_or_default();
        if hello.alpn().is_some_and(|protocols| protocols.eq([ACME_PROTOCOL])) {
            return self.challenges.get(host);
        }
        self.certificates.get(host).or_else(|| self.certificates.get(&self.main))
    }
}
