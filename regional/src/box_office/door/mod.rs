//! The door: scans for one show or for all shows of a cinema, and the lists with which scanners work offline.
//!
//! Invariant: the right to admit visitors suffices for all of it, and reveals no customer and no price.

mod http;
mod lookup;
mod problems;
mod record;
mod request;
#[cfg(test)]
mod tests;
mod view;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    routes,
    permissions: PERMISSIONS,
    problems: problems::CODES,
    calls: &[route::<record::ScanInCinema>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/shows/{id}/check-ins", Permission::Role("check_in", "create")),
    ("GET", "/v1/shows/{id}/door-list", Permission::Role("check_in", "create")),
    ("POST", "/v1/cinemas/{id}/check-ins", Permission::Role("check_in", "create")),
    ("POST", "/v1/cinemas/{id}/ticket-lookup", Permission::Role("check_in", "create")),
];

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(http::check_in))
        .routes(routes!(http::list))
        .routes(routes!(http::check_in_cinema))
        .routes(routes!(http::look_up))
}
