//! Gift cards that customers buy online. `domain::gift_orders` has the rules, and the order is paid like any reservation.
//!
//! Invariant: the code, the recipient and the message are stored only under the buyer's key, and staff never get them.

mod mail;
mod order;
#[cfg(test)]
mod tests;
mod view;

use common::authz::Permission;

pub use self::mail::mail;
pub use self::view::{GiftOrderView, view_as};
use crate::runtime::feature::{Feature, router};

pub const FEATURE: Feature = Feature {
    routes: router![[order::offer], [order::place], [view::read]],
    permissions: PERMISSIONS,
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas/{id}/gift-card-offer", Permission::Public),
    ("POST", "/v1/cinemas/{id}/gift-card-orders", Permission::Role("reservation", "create")),
    ("GET", "/v1/reservations/{id}/gift-card", Permission::OwnerOr("reservation", "read")),
];
