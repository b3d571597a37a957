//! The certificates of the public port: obtained and renewed by ACME, one for each host name, or the operator's own.
//!
//! Invariant: a failure never removes a certificate. Its cause is kept in a file until an attempt succeeds, so that other
//! processes can report it.

mod acme;
mod resolver;
mod store;

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Context;
use common::backoff::Backoff;
use gateway::server::load_certificate;
use jiff::Timestamp;

use self::resolver::Resolver;
use self::store::{Store, Validity};
use super::{Installation, Settings};

/// How soon a company's new host name is noticed.
const CHECK_EVERY: Duration = Duration::from_secs(60);
/// Let's Encrypt allows five failed validations of a name in an hour, and blocks names that keep failing often.
const RETRY: Backoff = Backoff::new(Duration::from_secs(120), Duration::from_secs(6 * 3600));

#[derive(Clone, Debug)]
pub struct State {
    pub host: String,
    /// `None`: there is no certificate.
    pub expires_at: Option<Timestamp>,
    /// The cause and the remedy, if the last attempt failed.
    pub failure: Option<String>,
}

/// The shop's own host comes first. Empty for plain HTTP.
pub fn states(installation: &Installation) -> Vec<State> {
    let (settings, host) = (&installation.settings, installation.settings.host());
    if settings.tls.is_on() {
        let validity = load_certificate(&settings.tls).and_then(|key| Validity::of(&key));
        let failure = check_files(settings).err().map(|error| format!("{error:#}"));
        return vec![State { host, expires_at: validity.ok().map(|validity| validity.until), failure }];
    }
    if !settings.uses_acme() {
        return Vec::new();
    }
    let store = Store::of(installation);
    let mut others = store.hosts();
    others.remove(&host);
    [host].into_iter().chain(others).map(|host| store.state(host)).collect()
}

pub(super) fn check_files(settings: &Settings) -> anyhow::Result<()> {
    if settings.tls.is_on() {
        load_certificate(&settings.tls)
            .context("check `tls.cert_file` and `tls.key_file`, which Marquee's user must be able to read")?;
    }
    acme::Client::new(&settings.acme).map(drop)
}

pub(super) struct Automatic {
    installation: Installation,
    store: Store,
    client: acme::Client,
    resolver: Arc<Resolver>,
    /// The failures in a row of a host, and the time of its next attempt.
    retries: HashMap<String, (u32, Instant)>,
}

impl Automatic {
    pub fn new(installation: &Installation) -> anyhow::Result<Self> {
        let (store, main) = (Store::of(installation), installation.settings.host());
        let resolver = Arc::new(Resolver::new(main.clone()));
        for host in store.hosts() {
            resolver.certificates.set(&host, store.load(&host).ok());
        }
        let current = resolver.clone();
        common::tls::expiry::export("public", move || {
            common::tls::expiry::of_chain(&current.certificates.get(&main)?.cert)
        });
        let client = acme::Client::new(&installation.settings.acme)?;
        Ok(Self { installation: installation.clone(), store, client, resolver, retries: HashMap::new() })
    }

    pub fn resolver(&self) -> Arc<dyn rustls::server::ResolvesServerCert> {
        self.resolver.clone()
    }

    /// Runs until it is dropped. The public port must be open.
    pub async fn keep_valid(mut self) {
        loop {
            let mut pause = CHECK_EVERY;
            for host in self.wanted_hosts().await {
                if self.due_in(&host).is_zero() {
                    self.renew(&host).await;
                }
                pause = pause.min(self.due_in(&host));
            }
            tokio::time::sleep(pause).await;
        }
    }

    /// Also forgets the hosts that are no longer wanted.
    async fn wanted_hosts(&self) -> Vec<String> {
        let mut hosts = vec![self.installation.settings.host()];
        match company_hosts(&self.installation).await {
            Ok(others) => {
                hosts.extend(others);
                for host in self.store.hosts().iter().filter(|host| !hosts.contains(host)) {
                    self.store.remove(host);
                    self.resolver.certificates.set(host, None);
                }
            }
            Err(error) => tracing::warn!("cannot read the companies' host names: {error:#}"),
        }
        hosts
    }

    fn due_in(&self, host: &str) -> Duration {
        if let Some((_, next)) = self.retries.get(host) {
            return next.saturating_duration_since(Instant::now());
        }
        let validity = self.resolver.certificates.get(host).and_then(|key| Validity::of(&key).ok());
        validity.map(|validity| validity.renewal_in(common::clock::system_now())).unwrap_or_default()
    }

    async fn renew(&mut self, host: &str) {
        let failures = self.retries.remove(host).map_or(0, |(failures, _)| failures) + 1;
        let renewed = async {
            let pem = self.client.order(host, &self.store, &self.resolver.challenges).await?;
            self.resolver.certificates.set(host, Some(self.store.save(host, &pem)?));
            anyhow::ensure!(
                !self.due_in(host).is_zero(),
                "the new one seems old already; correct this machine's clock"
            );
            Ok(())
        };
        let Err(error) = renewed.await else { return tracing::info!(host, "obtained a certificate") };
        let (failure, pause) =
            (format!("cannot get a certificate for {host}: {error:#}"), RETRY.pause(failures));
        tracing::error!(
            "{failure}. The next attempt follows in {} min, or at a restart",
            pause.as_secs().div_ceil(60)
        );
        self.store.record_failure(host, &failure);
        self.retries.insert(host.to_owned(), (failures, Instant::now() + pause));
    }
}

async fn company_hosts(installation: &Installation) -> anyhow::Result<Vec<String>> {
    let client = migrations::pool(&installation.databases()?.global, 1)?.get().await?;
    let select = "SELECT confirmed_host FROM shops WHERE confirmed_host IS NOT NULL";
    Ok(client.query(select, &[]).await?.iter().map(|row| row.get(0)).collect())
}
