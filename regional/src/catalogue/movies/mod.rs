//! The region's copy of the film catalogue: search and details. Only `global` changes the catalogue; changes arrive
//! through the feed ([`crate::catalogue::global_feed`]). A film that the feed has not delivered yet is requested from `global` by
//! id.

mod copies;
mod http;
mod lookup;
mod poster_records;
pub mod posters;
mod search;
pub mod store;
#[cfg(test)]
mod tests;

use common::ProblemCode;
use common::authz::Permission;

pub use self::copies::copy_for;
pub use self::lookup::find;
use self::poster_records::PosterRecord;
pub use self::search::with_shows;
use crate::runtime::feature::{Feature, router};
use crate::runtime::records::kind;

pub const FEATURE: Feature = Feature {
    routes: router![[http::list], [http::read], [posters::set, posters::delete], [posters::read]],
    permissions: PERMISSIONS,
    problems: &[ProblemCode::new(
        "catalogue-unavailable",
        &[503],
        "The region cannot reach the global catalogue to read a new film, or to copy those of a cinema that moves. Nothing was done.",
        "Repeat the request after `Retry-After` seconds.",
    )],
    records: &[kind::<PosterRecord>(), kind::<copies::FilmCopies>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/movies", Permission::Public),
    ("GET", "/v1/movies/{id}", Permission::Public),
    ("PUT", "/v1/movies/{id}/poster", Permission::RoleInBody("show", "write")),
    ("DELETE", "/v1/movies/{id}/poster", Permission::RoleInBody("show", "write")),
    ("GET", "/v1/regions/{name}/posters/{digest}", Permission::Public),
];
