//! Payments and refunds, and the provider that transfers the money.
//!
//! Invariants (R9 of the protocol): a payment is committed before the provider is called, and the provider receives
//! the payment's id as its idempotency key. An unknown outcome is settled by querying the provider, never assumed.
//! Every captured amount ends as a paid reservation or as a full refund.

mod action;
mod http;
#[cfg(test)]
mod misbehavior_tests;
mod owed;
mod pacing;
mod provider;
mod provider_comparison;
mod reconcile;
mod refund_list;
#[cfg(test)]
mod route_tests;
pub mod saga;
pub mod view;
mod webhook;

pub use http::{PERMISSIONS, routes};
pub use provider::{Changes, HttpProvider, ListedCharge, Means, Provider};
pub use provider_comparison::{Differences, ProviderComparison};
pub use reconcile::{Reconciler, cancel_remaining};
