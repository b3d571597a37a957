//! Payments and refunds, and the provider that transfers the money.
//!
//! Invariants (R9 of the protocol): a payment is committed before the provider is called, and the provider receives
//! the payment's id as its idempotency key. If the provider chooses its own ids, its reference is committed before
//! money moves. An unknown outcome is settled by querying the provider, never assumed.
//! Every captured amount ends as a paid reservation or as a full refund.

mod action;
mod http;
#[cfg(test)]
mod misbehavior_tests;
mod owed;
mod pacing;
pub mod payouts;
mod provider;
mod provider_comparison;
mod reconcile;
mod refund_list;
#[cfg(test)]
mod route_tests;
pub mod saga;
mod stray;
pub mod stripe;
pub(crate) mod transfer;
pub mod view;
mod webhook;

pub use http::{PERMISSIONS, routes};
pub use provider::{
    Changes, ChargeOptions, HOSTED_PAGE, HttpProvider, ListedCharge, Provider, ProviderName, Sale, Target,
};
pub use provider_comparison::{Differences, ProviderComparison};
pub use reconcile::{Reconciler, cancel_remaining};

/// Stripe if an account is configured, otherwise the test provider.
pub fn provider(config: &crate::config::Payments) -> anyhow::Result<Box<dyn Provider>> {
    if config.stripe.is_enabled() {
        return Ok(Box::new(stripe::Stripe::new(&config.stripe)?));
    }
    let timeout = std::time::Duration::from_millis(config.timeout_ms);
    let provider = HttpProvider::new(&config.provider_url, config.api_key.clone(), timeout)?;
    Ok(Box::new(provider.with_accounts(config.test_accounts.clone())))
}
