//! The door: scans for one show or for all shows of a cinema, and the lists with which scanners work offline.
//!
//! Invariant: the right to admit visitors suffices for all of it, and reveals no customer and no price.

mod http;
mod lookup;
mod record;
mod request;
#[cfg(test)]
mod tests;
mod view;

use common::ProblemCode;
use common::authz::Permission;

use crate::runtime::feature::{Feature, router};
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    routes: router![[http::check_in], [http::list], [http::check_in_cinema], [http::look_up]],
    permissions: PERMISSIONS,
    problems: &[ProblemCode::new(
        "wrong-show",
        &[409],
        "The ticket is valid for another show, or for one that does not admit now; `show_id` names it.",
        "Send the customer to the right hall or time.",
    )],
    calls: &[route::<record::ScanInCinema>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/shows/{id}/check-ins", Permission::Role("check_in", "create")),
    ("GET", "/v1/shows/{id}/door-list", Permission::Role("check_in", "create")),
    ("POST", "/v1/cinemas/{id}/check-ins", Permission::Role("check_in", "create")),
    ("POST", "/v1/cinemas/{id}/ticket-lookup", Permission::Role("check_in", "create")),
];
