//! The keys that sign passes for wallets. A wallet without its settings is not offered.

use anyhow::{Context, ensure};
use common::config::Secret;
use papers::wallet::{Apple, Google};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct WalletConfig {
    /// The Pass Type ID certificate, its private key and Apple's intermediate certificate.
    pub apple_pem: Secret,
    pub google_issuer_id: u64,
    /// The address of the service account.
    pub google_account: String,
    /// Its private key.
    pub google_pem: Secret,
}

impl WalletConfig {
    pub fn apple(&self) -> anyhow::Result<Option<Apple>> {
        let pem = Some(self.apple_pem.reveal()).filter(|pem| !pem.is_empty());
        pem.map(Apple::new).transpose().context("`wallet.apple_pem`")
    }

    pub fn google(&self) -> anyhow::Result<Option<Google>> {
        let (issuer, account, pem) = (self.google_issuer_id, &self.google_account, self.google_pem.reveal());
        if issuer == 0 && account.is_empty() && pem.is_empty() {
            return Ok(None);
        }
        ensure!(
            issuer != 0,
            "`wallet.google_issuer_id` must be set with the other settings for Google Wallet"
        );
        ensure!(
            common::email::is_valid(account) && account.len() <= 100,
            "`wallet.google_account` must be the address of a service account, with at most 100 characters"
        );
        Google::new(issuer, account, pem).map(Some).context("`wallet.google_pem`")
    }

    pub fn problems(&self, problems: &mut Vec<String>) {
        problems.extend(
            [self.apple().err(), self.google().err()].iter().flatten().map(|error| format!("{error:#}")),
        );
    }
}
