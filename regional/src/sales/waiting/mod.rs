//! The API of waiting lists. [`domain::waiting`] has the rules, and an offer is an ordinary reservation.

mod http;
mod lists;
#[cfg(test)]
mod tests;
mod view;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

use crate::runtime::app::App;
use crate::runtime::feature::Feature;

pub const FEATURE: Feature = Feature { routes, permissions: PERMISSIONS, ..Feature::NONE };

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

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(http::read, http::join, http::leave))
        .routes(routes!(http::demand, http::pause))
        .routes(routes!(lists::of_cinema))
        .routes(routes!(lists::own))
}
