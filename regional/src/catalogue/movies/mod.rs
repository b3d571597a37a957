//! The region's copy of the film catalogue: search and details. Only `global` changes the catalogue; changes arrive
//! through the feed ([`crate::catalogue::global_feed`]). A film that the feed has not delivered yet is requested from `global` by
//! id.

mod copies;
mod http;
mod lookup;
mod poster_records;
pub mod posters;
mod problems;
mod search;
pub mod store;
#[cfg(test)]
mod tests;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

pub use self::copies::copy_for;
pub use self::lookup::find;
use self::poster_records::PosterRecord;
pub use self::search::with_shows;
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::records::kind;

pub const FEATURE: Feature = Feature {
    routes,
    permissions: PERMISSIONS,
    problems: problems::CODES,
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

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(http::list))
        .routes(routes!(http::read))
        .routes(routes!(posters::set, posters::delete))
        .routes(routes!(posters::read))
}
