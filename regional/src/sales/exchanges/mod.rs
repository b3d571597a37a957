//! Exchanges of paid tickets for other seats. The value of the old tickets is a means of payment of the new reservation.

mod http;
#[cfg(test)]
mod tests;

use common::authz::Permission;

use self::http::StartExchange;
use crate::runtime::feature::{Feature, router};
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    routes: router![[http::exchange]],
    permissions: PERMISSIONS,
    calls: &[route::<StartExchange>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] =
    &[("POST", "/v1/reservations/{id}/exchange", Permission::OwnerOr("reservation", "cancel"))];
