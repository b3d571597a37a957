//! The API of waiting lists. [`domain::waiting`] has the rules, and an offer is an ordinary reservation.

mod http;
mod lists;
#[cfg(test)]
mod tests;
mod view;

use common::authz::Permission;

use crate::runtime::feature::{Feature, router};

pub const FEATURE: Feature = Feature {
    routes: router![
        [http::read, http::join, http::leave],
        [http::demand, http::pause],
        [lists::of_cinema],
        [lists::own]
    ],
    permissions: PERMISSIONS,
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/shows/{id}/waiting-list/me", Permission::Role("reservation", "create")),
    ("PUT", "/v1/shows/{id}/waiting-list/me", Permission::Role("reservation", "create")),
    ("DELETE", "/v1/shows/{id}/waiting-list/me", Permission::Role("reservation", "create")),
    ("GET", "/v1/shows/{id}/waiting-list", Permission::Role("reservation", "read")),
    // Whoever releases blocked seats decides whether the list gets them.
    ("PATCH", "/v1/shows/{id}/waiting-list", Permission::Role("show", "block")),
    ("GET", "/v1/cinemas/{id}/waiting-lists", Permission::Role("reservation", "read")),
    ("GET", "/v1/waiting-list-entries", Permission::SignedIn),
];
