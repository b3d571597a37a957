//! The operators' API: a show's owner, moves of shows, draining regions, and the registry's voters.
//!
//! Every region responds for the whole platform, because the registry replicates this data everywhere. Only the moves
//! of a show and the positions of its journal must come from its owner. Every operation can be repeated: one whose
//! result is already in place succeeds without a change.

mod http;
mod problems;
#[cfg(test)]
mod tests;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

use crate::runtime::app::App;
use crate::runtime::feature::Feature;

pub const FEATURE: Feature =
    Feature { routes, permissions: PERMISSIONS, problems: problems::CODES, ..Feature::NONE };

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cluster", Permission::Role("cluster", "read")),
    ("POST", "/v1/regions/{name}/drain", Permission::Role("region", "drain")),
    ("POST", "/v1/regions/{name}/undrain", Permission::Role("region", "drain")),
    ("POST", "/v1/regions/{name}/restored", Permission::Role("region", "restore")),
    ("POST", "/v1/regions/{name}/give-up", Permission::Role("region", "give_up")),
    ("POST", "/v1/cluster/finish-upgrade", Permission::Role("voter", "write")),
    // Operators lack this right by default, because clients send their tokens to the address that the call sets.
    ("POST", "/v1/regions/{name}/add", Permission::Role("region", "add")),
    ("POST", "/v1/regions/{name}/remove", Permission::Role("voter", "write")),
    ("PUT", "/v1/voters/{id}", Permission::Role("voter", "write")),
    ("DELETE", "/v1/voters/{id}", Permission::Role("voter", "write")),
    ("GET", "/v1/shows/{id}/ownership", Permission::Role("ownership", "read")),
    ("POST", "/v1/shows/{id}/moves", Permission::Role("show", "move")),
];

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(http::cluster::cluster))
        .routes(routes!(http::platform::finish_upgrade))
        .routes(routes!(http::drain))
        .routes(routes!(http::undrain))
        .routes(routes!(http::restored))
        .routes(routes!(http::give_up))
        .routes(routes!(http::regions::add))
        .routes(routes!(http::regions::remove))
        .routes(routes!(http::voters::admit, http::voters::remove))
        .routes(routes!(http::shows::ownership))
        .routes(routes!(http::shows::start_move))
}
