//! Payments and refunds. Their sagas in [`domain::work`] move the money.
//!
//! Invariants (R9 of the protocol): a payment is committed before the provider is called, and the provider receives
//! the payment's id as its idempotency key. If the provider chooses its own ids, its reference is committed before
//! money moves. An unknown outcome is settled by querying the provider, never assumed.
//! Every captured amount ends as a paid reservation or as a full refund.

mod account;
mod action;
mod card;
mod declines;
mod hints;
mod http;
mod means;
mod owed;
mod payer;
pub mod payouts;
mod problems;
mod provider_comparison;
mod refund_list;
mod reversal;
mod set_up;
pub mod since_backup;
mod small_rest;
mod stray;
#[cfg(test)]
mod tests;
pub mod view;
mod webhook;

use common::authz::Permission;

pub use self::account::takes_online;
use self::hints::Hints;
pub use self::provider_comparison::{Differences, ProviderComparison};
use crate::runtime::app::App;
use crate::runtime::feature::{Feature, router};
use crate::runtime::providers::Priority;

pub const FEATURE: Feature = Feature {
    routes: router![
        [http::pay, http::of_reservation],
        [http::options],
        [http::own],
        [http::read],
        [action::refresh],
        [http::refund, refund_list::of_payment],
        [owed::refund_manually],
        [reversal::reverse_handout],
        [owed::list_owed],
        [set_up::read],
        [set_up::check],
        [webhook::receive]
    ],
    permissions: PERMISSIONS,
    problems: problems::CODES,
    state: |state| {
        state.add(declines::Declines::default());
        state.add(Hints::default());
    },
    tasks,
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/reservations/{id}/payments", Permission::OwnerOr("payment", "cash")),
    ("GET", "/v1/reservations/{id}/payments", Permission::OwnerOr("payment", "read")),
    ("GET", "/v1/reservations/{id}/payment-options", Permission::OwnerOr("reservation", "read")),
    ("GET", "/v1/payments", Permission::SignedIn),
    ("GET", "/v1/payments/{id}", Permission::OwnerOr("payment", "read")),
    ("GET", "/v1/payments/{id}/refunds", Permission::OwnerOr("payment", "read")),
    ("POST", "/v1/payments/{id}/refresh", Permission::OwnerOr("payment", "read")),
    ("POST", "/v1/payments/{id}/refunds", Permission::Role("refund", "create")),
    ("POST", "/v1/payments/{id}/manual-refunds", Permission::Role("refund", "create")),
    ("POST", "/v1/payments/{id}/handout-reversals", Permission::Role("refund", "create")),
    ("GET", "/v1/owed-money", Permission::SignedIn),
    ("GET", "/v1/cinemas/{id}/payment-account", Permission::Role("cinema", "write")),
    ("POST", "/v1/cinemas/{id}/payment-account/check", Permission::Role("cinema", "write")),
    // The handler authenticates the provider by its signature.
    ("POST", "/v1/webhooks/payments/{provider}", Permission::Public),
];

/// The priority of reads that every process makes regularly.
pub fn routine(app: &App) -> Priority {
    Priority::Routine { processes: app.view.sessions().len() }
}

fn tasks(app: &App) {
    tokio::spawn(ProviderComparison::new(app.clone()).run());
    tokio::spawn(owed::count_regularly(app.clone()));
}
