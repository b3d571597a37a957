//! The test payment provider, which behaves like a real one: it requires an API key, charges and refunds are
//! idempotent, a cancellation also prevents a charge whose request arrives later, and signed webhooks are delivered
//! at least once.
//!
//! Invariants: everything that was confirmed in a response is on disk, and an id never has two charges. The provider
//! knows nothing about tickets. The card token of a charge selects its behaviour (`tok_ok`, `tok_late`, …).

mod api;
mod bank;
#[cfg(test)]
mod client_tests;
mod store;
#[cfg(test)]
mod tests;
mod webhooks;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use common::config::{Secret, check};
use common::webhook_signature::SigningSecret;
use serde::{Deserialize, Serialize};
use tokio_util::sync::CancellationToken;

pub use store::{Charge, ChargeStatus, Dispute, DisputeStatus, Refund, RefundStatus};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    pub listen: String,
    /// Database file with charges, refunds and undelivered webhooks.
    pub data_file: PathBuf,
    pub api_key: Secret,
    pub webhook_secret: Secret,
    /// URLs that receive webhooks. Each webhook is sent to one after the other, until one responds with 2xx.
    pub webhook_urls: Vec<String>,
    pub log_format: common::telemetry::LogFormat,
}

impl common::config::Config for Config {
    fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        check::socket(&mut problems, "listen", &self.listen);
        check::required(&mut problems, "data_file", &self.data_file.to_string_lossy());
        check::required(&mut problems, "api_key", self.api_key.reveal());
        if let Err(why) = SigningSecret::parse(self.webhook_secret.reveal()) {
            problems.push(format!("`webhook_secret` {why}"));
        }
        for url in &self.webhook_urls {
            check::url(&mut problems, "webhook_urls", url);
        }
        problems
    }
}

/// Runs the provider until `stop` is cancelled.
pub async fn run(config: Config, stop: CancellationToken) -> anyhow::Result<()> {
    let store = Arc::new(
        store::Store::open(&config.data_file)
            .with_context(|| format!("cannot open the data file {}", config.data_file.display()))?,
    );
    let secret = SigningSecret::parse(config.webhook_secret.reveal()).map_err(anyhow::Error::msg)?;
    let workers = [
        tokio::spawn(webhooks::settle_late_charges(store.clone(), stop.clone())),
        tokio::spawn(webhooks::deliver(store.clone(), config.webhook_urls.clone(), secret, stop.clone())),
    ];
    let listener =
        tokio::net::TcpListener::bind(&config.listen).await.context("cannot bind the address in `listen`")?;
    tracing::info!(listen = %config.listen, "the test payment provider is listening");
    let app = api::routes(store, config.api_key.reveal());
    common::http::serve(listener, app, stop, Duration::from_secs(1)).await?;
    for worker in workers {
        let _ = tokio::time::timeout(Duration::from_secs(1), worker).await;
    }
    Ok(())
}
