//! Payments and refunds. A [`Means`] of payment transfers the money.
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
mod pacing;
mod payer;
pub mod payouts;
mod problems;
mod provider_comparison;
mod reconcile;
mod refund_list;
mod reversal;
pub mod saga;
mod set_up;
pub mod since_backup;
mod small_rest;
mod stray;
#[cfg(test)]
mod tests;
mod under_way;
pub mod view;
mod webhook;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

pub use self::account::takes_online;
pub use self::card::Card;
use self::hints::Hints;
pub use self::means::{Funds, Means, MeansOf, PaymentRequest};
pub use self::provider_comparison::{Differences, ProviderComparison};
pub use self::reconcile::{Reconciler, cancel_remaining};
pub use self::saga::give_up;
use self::under_way::UnderWay;
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::providers::Priority;

pub const FEATURE: Feature = Feature {
    routes,
    permissions: PERMISSIONS,
    problems: problems::CODES,
    state: |state| {
        state.add(UnderWay::default());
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

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(http::pay, http::of_reservation))
        .routes(routes!(http::options))
        .routes(routes!(http::own))
        .routes(routes!(http::read))
        .routes(routes!(action::refresh))
        .routes(routes!(http::refund, refund_list::of_payment))
        .routes(routes!(owed::refund_manually))
        .routes(routes!(reversal::reverse_handout))
        .routes(routes!(owed::list_owed))
        .routes(routes!(set_up::read))
        .routes(routes!(set_up::check))
        .routes(routes!(webhook::receive))
}

/// The priority of reads that every process makes regularly.
fn routine(app: &App) -> Priority {
    Priority::Routine { processes: app.view.sessions().len() }
}

fn tasks(app: &App) {
    tokio::spawn(Reconciler::new(app.clone()).run());
    tokio::spawn(ProviderComparison::new(app.clone()).run());
    tokio::spawn(owed::count_regularly(app.clone()));
}
