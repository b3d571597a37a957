//! The configuration of `global`.

use std::net::SocketAddr;

use common::RegionName;
use common::config::{self, Secret, check};
use common::region::check_distinct_tags;
use common::seal::SealingKey;
use common::telemetry::{LogFormat, Otlp};
use common::tls::Certificates;
use serde::{Deserialize, Serialize};

use super::account_rules;
use super::passwords::Argon2Config;
use crate::transport::mail_config::MailConfig;
use crate::transport::sms::SmsConfig;
use crate::transport::webhook_addresses::WebhooksConfig;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// `ip:port` of the public API, to which gateways send requests.
    pub listen: String,
    /// `ip:port` of `/livez`, `/readyz` and `/metrics`.
    pub ops_listen: String,
    /// `ip:port` of gRPC: the feed, audit lines and notices from regions.
    pub grpc_listen: String,
    /// Certificates for mutual TLS on `listen` and `grpc_listen`.
    pub peer_tls: Certificates,
    /// Whether `listen` rejects connections without TLS.
    pub require_tls: bool,
    pub postgres_url: Secret,
    /// The most connections that the process opens. A fifth of them is for the feed.
    pub postgres_connections: usize,
    /// Seals what must not be readable in a copy of the database, such as the private signing keys.
    pub master_key: Secret,
    /// The `iss` claim of every token.
    pub issuer: String,
    /// All regions; a role can be limited to one of them.
    pub regions: Vec<RegionName>,
    pub log_format: LogFormat,
    pub otlp: Otlp,
    pub access_token_secs: u32,
    /// A session expires after this time without a refresh.
    pub refresh_token_secs: u32,
    /// Maximum age of a signing key; an older key is replaced.
    pub signing_key_days: u32,
    /// For how many months after the month of a show its guests' contact data (the address given for one
    /// reservation without an account) stays readable. Then the key of that month is destroyed.
    pub contacts_kept_months: u16,
    pub argon2: Argon2Config,
    pub bootstrap_admin: BootstrapAdmin,
    /// Lets whoever knows it create an admin while there is none.
    pub setup_token: Secret,
    pub mail: MailConfig,
    pub sms: SmsConfig,
    pub webhooks: WebhooksConfig,
}

/// The admin to create at the start when there is none. If all fields are empty, none is created.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct BootstrapAdmin {
    pub username: String,
    pub email: String,
    pub password: Secret,
}

impl BootstrapAdmin {
    pub fn is_wanted(&self) -> bool {
        !(self.username.is_empty() && self.email.is_empty() && self.password.reveal().is_empty())
    }
}

impl Default for Config {
    fn default() -> Self {
        Self {
            listen: "127.0.0.1:7100".into(),
            ops_listen: "127.0.0.1:7101".into(),
            grpc_listen: "127.0.0.1:7102".into(),
            peer_tls: Certificates::default(),
            require_tls: false,
            postgres_url: Secret::default(),
            postgres_connections: 20,
            master_key: Secret::default(),
            issuer: "marquee".into(),
            regions: Vec::new(),
            log_format: LogFormat::default(),
            otlp: Otlp::default(),
            access_token_secs: 600,
            refresh_token_secs: 2_592_000,
            signing_key_days: 90,
            contacts_kept_months: 3,
            argon2: Argon2Config::default(),
            bootstrap_admin: BootstrapAdmin::default(),
            setup_token: Secret::default(),
            mail: MailConfig::default(),
            sms: SmsConfig::default(),
            webhooks: WebhooksConfig::default(),
        }
    }
}

impl config::Config for Config {
    fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        check::socket(&mut problems, "listen", &self.listen);
        check::socket(&mut problems, "ops_listen", &self.ops_listen);
        check::socket(&mut problems, "grpc_listen", &self.grpc_listen);
        if self.require_tls && !self.peer_tls.is_configured() {
            problems.push("`require_tls` needs `peer_tls`".into());
        }
        self.otlp.problems(&mut problems);
        self.peer_tls.problems(&mut problems, &[("grpc_listen", &self.grpc_listen)]);
        check::required(&mut problems, "postgres_url", self.postgres_url.reveal());
        if !(6..=1_000).contains(&self.postgres_connections) {
            problems.push("`postgres_connections` must be between 6 and 1000".into());
        }
        check::required(&mut problems, "issuer", &self.issuer);
        if let Err(why) = SealingKey::from_text(self.master_key.reveal()) {
            problems.push(format!("`master_key`: {why}"));
        }
        if self.regions.is_empty() {
            problems.push("`regions` must name at least one region".into());
        }
        if let Err(why) = check_distinct_tags(&self.regions) {
            problems.push(format!("`regions`: {why}"));
        }
        if !(10..=86_400).contains(&self.access_token_secs) {
            problems.push("`access_token_secs` must be between 10 and 86400".into());
        }
        if self.refresh_token_secs <= self.access_token_secs {
            problems.push("`refresh_token_secs` must be more than `access_token_secs`".into());
        }
        if self.signing_key_days == 0 {
            problems.push("`signing_key_days` must be at least 1".into());
        }
        if !(1..=120).contains(&self.contacts_kept_months) {
            problems.push("`contacts_kept_months` must be between 1 and 120".into());
        }
        if self.argon2.params().is_err() {
            problems.push("`argon2` has parameters that Argon2 rejects".into());
        }
        if self.argon2.max_waiting == 0 {
            problems.push("`argon2.max_waiting` must be at least 1".into());
        }
        problems.extend(self.mail.problems());
        problems.extend(self.sms.problems());
        problems.extend(self.webhooks.problems());
        if !matches!(self.setup_token.reveal().len(), 0 | 16..=256) {
            problems.push("`setup_token` must have 16 to 256 characters".into());
        }
        if self.bootstrap_admin.is_wanted() {
            let admin = &self.bootstrap_admin;
            problems.extend(
                account_rules::new_account(&admin.email, &admin.username, "Admin", admin.password.reveal())
                    .into_iter()
                    .map(|e| format!("`bootstrap_admin.{}`: {}", e.field, e.message)),
            );
        }
        problems
    }
}

impl Config {
    pub(crate) fn feed_connections(&self) -> usize {
        (self.postgres_connections / 5).max(2)
    }

    pub(crate) fn address(text: &str) -> anyhow::Result<SocketAddr> {
        text.parse().map_err(|_| anyhow::anyhow!("`{text}` is not a socket address such as 127.0.0.1:8080"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use common::config::Config as _;

    #[test]
    fn the_defaults_lack_only_deployment_specific_values() {
        let problems = Config::default().problems();
        for field in ["postgres_url", "master_key", "regions"] {
            assert!(problems.iter().any(|p| p.contains(field)), "{field} in {problems:?}");
        }
        assert_eq!(problems.len(), 3, "{problems:?}");
    }
}
