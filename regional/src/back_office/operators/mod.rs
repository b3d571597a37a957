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

use crate::runtime::feature::{Feature, router};

pub const FEATURE: Feature = Feature {
    routes: router![
        [http::cluster::cluster],
        [http::platform::finish_upgrade],
        [http::drain],
        [http::undrain],
        [http::restored],
        [http::give_up],
        [http::regions::add],
        [http::regions::remove],
        [http::voters::admit, http::voters::remove],
        [http::shows::ownership],
        [http::shows::start_move]
    ],
    permissions: PERMISSIONS,
    problems: problems::CODES,
    ..Feature::NONE
};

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
