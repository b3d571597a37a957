//! Tickets: signed tokens that any scanner can verify offline, their short codes, and QR codes.
//!
//! A token is a JWT (EdDSA), signed by this region's own key. The registry stores the public keys of all regions, so
//! a ticket stays valid when another region takes over its show, and also after its region is gone.

pub mod content;
mod group_code;
mod http;
pub mod keys;
mod look;
mod of_order;
mod short_code;
#[cfg(test)]
mod tests;
mod wallets;

use common::authz::Permission;

pub use self::http::category;
pub use self::keys::{TicketClaims, TicketKeys};
pub use self::look::poster;
pub use self::short_code::Subject;
pub use self::wallets::Wallets;
use crate::runtime::feature::{Feature, router};

pub const FEATURE: Feature = Feature {
    routes: router![[http::keys], [http::read], [group_code::read], [of_order::read]],
    permissions: PERMISSIONS,
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/tickets/keys", Permission::Public),
    ("GET", "/v1/tickets/{id}", Permission::OwnerOr("ticket", "read")),
    ("GET", "/v1/reservations/{id}/group-code", Permission::OwnerOr("ticket", "read")),
    ("GET", "/v1/reservations/{id}/ticket", Permission::OwnerOr("ticket", "read")),
];
