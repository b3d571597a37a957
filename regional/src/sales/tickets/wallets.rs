//! The wallets for which this process can sign passes.

use papers::wallet::{Apple, Google};

use crate::runtime::config::wallet::WalletConfig;

pub struct Wallets {
    apple: Option<Apple>,
    pub(super) google: Option<Google>,
}

impl Wallets {
    /// The configuration was checked at the start.
    pub fn new(config: &WalletConfig) -> Self {
        let apple = config.apple().ok().flatten();
        if let Some(secs) = apple.as_ref().map(|apple| apple.expires_at.as_second()) {
            common::tls::expiry::export("wallet", move || u64::try_from(secs).ok());
        }
        Self { apple, google: config.google().ok().flatten() }
    }

    /// An expired certificate only ends the offer; it must not keep the region from selling.
    pub(super) fn apple(&self) -> Option<&Apple> {
        self.apple.as_ref().filter(|apple| common::clock::now() < apple.expires_at)
    }
}
