//! The configuration of a regional process.

pub mod stripe;
pub mod wallet;

use std::collections::{BTreeMap, HashSet};

use common::config::{Config as Checked, Secret, check};
use common::region::check_distinct_tags;
use common::telemetry::{LogFormat, Otlp};
use common::tls::Certificates;
use common::webhook_signature::SigningSecret;
use common::{CinemaId, CompanyId, RegionName};
use serde::{Deserialize, Serialize};

use self::stripe::StripeConfig;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct Config {
    /// The region that this process serves.
    pub region: RegionName,
    /// All regions of the platform, this one included.
    pub regions: Vec<RegionName>,
    /// `ip:port` of the HTTP API, for gateways only.
    pub listen: String,
    pub ops_listen: String,
    pub replication: Replication,
    /// The certificates with which this process identifies itself to other processes of the platform.
    pub peer_tls: Certificates,
    /// Whether `listen` rejects connections without TLS.
    pub require_tls: bool,
    /// The URL at which gateways reach this process.
    pub http_url: String,
    pub postgres_url: Secret,
    pub postgres_connections: usize,
    /// Whether every commit waits for the standby that a failover promotes. With one region, sales then continue on it.
    pub postgres_synchronous_standby: bool,
    /// One or more of the registry's voters; the process learns the others from them.
    pub registry_urls: Vec<String>,
    pub global_grpc_url: String,
    /// All addresses of `global`, the nearest first. If there are any, they replace `global_grpc_url`.
    pub global_grpc_urls: Vec<String>,
    /// The `iss` of access tokens and tickets.
    pub issuer: String,
    /// Encrypts the ticket key in Postgres.
    pub master_key: Secret,
    /// How long seats are held for an unpaid reservation.
    pub hold_secs: u32,
    pub payments: Payments,
    /// Whether notices for customers (mails and text messages) are sent to `global`.
    pub notices: bool,
    /// False: mails that link to the ticket page have no code, PDF or calendar file.
    pub tickets_in_mails: bool,
    pub wallet: wallet::WalletConfig,
    pub log_format: LogFormat,
    pub otlp: Otlp,
}

/// The server that receives the journals of other regions' shows.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct Replication {
    /// `ip:port`.
    pub listen: String,
    /// The URL at which other regions reach the server. Empty: derived from `listen`.
    pub advertise: String,
}

impl Default for Replication {
    fn default() -> Self {
        Self { listen: "127.0.0.1:7081".into(), advertise: String::new() }
    }
}

impl Replication {
    pub fn url(&self) -> String {
        if self.advertise.is_empty() { format!("http://{}", self.listen) } else { self.advertise.clone() }
    }
}

/// The payment provider: Stripe if it has an account, otherwise the test provider, which the other fields describe. With
/// neither, cinemas take no cards online.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct Payments {
    pub provider_url: String,
    pub api_key: Secret,
    pub webhook_secret: Secret,
    /// After this time the outcome of a call is unknown. The reconciler then queries the provider for it.
    pub timeout_ms: u64,
    /// The cinemas of each further account at the test provider.
    pub test_accounts: BTreeMap<String, Vec<CinemaId>>,
    pub stripe: StripeConfig,
}

impl Payments {
    pub fn uses_test_provider(&self) -> bool {
        let settings = [self.provider_url.as_str(), self.api_key.reveal(), self.webhook_secret.reveal()];
        !self.stripe.is_enabled() && settings.iter().any(|setting| !setting.is_empty())
    }

    /// The company of a cinema whose record names none: that of the account which lists the cinema, or the first.
    pub fn company_of(&self, cinema: CinemaId) -> CompanyId {
        let listing = self.stripe.accounts.values().find(|account| account.cinemas.contains(&cinema));
        let own = self.with_own_company().into_iter().find(|(_, cinemas)| cinemas.contains(&cinema));
        let own = own.map(|(name, _)| CompanyId::of_account(name));
        listing.and_then(|account| account.company).or(own).unwrap_or(CompanyId::FIRST)
    }

    /// The names of the accounts that stand for a company of their own, [`CompanyId::of_account`].
    pub fn accounts_with_own_company(&self) -> Vec<&str> {
        self.with_own_company().into_iter().map(|(name, _)| name.as_str()).collect()
    }

    fn with_own_company(&self) -> Vec<(&String, &Vec<CinemaId>)> {
        if self.stripe.is_enabled() {
            self.stripe.with_own_company().collect()
        } else {
            self.test_accounts.iter().collect()
        }
    }
}

impl Default for Payments {
    fn default() -> Self {
        Self {
            provider_url: String::new(),
            api_key: Secret::default(),
            webhook_secret: Secret::default(),
            timeout_ms: 2_000,
            test_accounts: BTreeMap::new(),
            stripe: StripeConfig::default(),
        }
    }
}

impl Default for Config {
    fn default() -> Self {
        let region: RegionName = "local".parse().expect("a valid name");
        Self {
            regions: vec![region.clone()],
            region,
            listen: "127.0.0.1:8081".into(),
            ops_listen: "127.0.0.1:9081".into(),
            replication: Replication::default(),
            peer_tls: Certificates::default(),
            require_tls: false,
            http_url: String::new(),
            postgres_url: Secret::default(),
            postgres_connections: 16,
            postgres_synchronous_standby: false,
            registry_urls: Vec::new(),
            global_grpc_url: String::new(),
            global_grpc_urls: Vec::new(),
            issuer: "marquee".into(),
            master_key: Secret::default(),
            hold_secs: 600,
            payments: Payments::default(),
            notices: true,
            tickets_in_mails: true,
            wallet: wallet::WalletConfig::default(),
            log_format: LogFormat::default(),
            otlp: Otlp::default(),
        }
    }
}

impl Checked for Config {
    fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        let p = &mut problems;
        check::socket(p, "listen", &self.listen);
        check::socket(p, "ops_listen", &self.ops_listen);
        check::socket(p, "replication.listen", &self.replication.listen);
        if !self.replication.advertise.is_empty() {
            check::url(p, "replication.advertise", &self.replication.advertise);
        }
        if self.require_tls && !self.peer_tls.is_configured() {
            p.push("`require_tls` needs `peer_tls`".into());
        }
        self.otlp.problems(p);
        self.wallet.problems(p);
        self.peer_tls.problems(p, &[("replication.listen", &self.replication.listen)]);
        check::url(p, "http_url", &self.http_url);
        check::url_or_list(p, "global_grpc_url", &self.global_grpc_url, &self.global_grpc_urls);
        check::required(p, "postgres_url", self.postgres_url.reveal());
        if self.payments.stripe.is_enabled() {
            self.payments.stripe.problems(p);
        } else if self.payments.uses_test_provider() {
            check::url(p, "payments.provider_url", &self.payments.provider_url);
            let mut cinemas = HashSet::new();
            if !self.payments.test_accounts.values().flatten().all(|cinema| cinemas.insert(*cinema)) {
                p.push("`payments.test_accounts`: a cinema is listed twice".into());
            }
            check::required(p, "payments.api_key", self.payments.api_key.reveal());
            if let Err(why) = SigningSecret::parse(self.payments.webhook_secret.reveal()) {
                p.push(format!("`payments.webhook_secret` {why}"));
            }
        }
        check::required(p, "issuer", &self.issuer);
        if self.registry_urls.is_empty() {
            p.push("`registry_urls` needs at least one URL".into());
        }
        for url in &self.registry_urls {
            check::url(p, "registry_urls", url);
        }
        if !self.regions.contains(&self.region) {
            p.push("`regions` must contain `region`".into());
        }
        if let Err(collision) = check_distinct_tags(&self.regions) {
            p.push(format!("`regions`: {collision}"));
        }
        if let Err(why) = common::seal::SealingKey::from_text(self.master_key.reveal()) {
            p.push(format!("`master_key`: {why}"));
        }
        if !(1..=3_600).contains(&self.hold_secs) {
            p.push("`hold_secs` must be between 1 and 3600".into());
        }
        if self.postgres_connections < 4 {
            p.push("`postgres_connections` must be at least 4".into());
        }
        problems
    }
}
