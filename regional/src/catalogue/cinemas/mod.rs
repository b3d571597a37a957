//! Cinemas: managers create and change them, everybody can search them. A cinema's id contains its home region, which plans
//! its shows. Its facts are a record of its journal, so every region can answer for it.

mod hall_settings;
mod http;
mod lookup;
pub mod model;
pub mod profile;
mod record;
mod store;
#[cfg(test)]
mod tests;
pub(crate) mod till;

use common::Problem;
use common::authz::Permission;
use futures::future::BoxFuture;

pub use self::hall_settings::HallSettings;
pub use self::http::created_at;
pub use self::lookup::{by_company, company_of, filter_of, find, of_company};
pub use self::profile::{Profile, ShowDefaults};
pub use self::store::{get, update_search_keys};
use crate::runtime::app::App;
use crate::runtime::feature::{Feature, router};
use crate::runtime::records::{Change, kind};

pub const FEATURE: Feature = Feature {
    routes: router![[http::list, http::create], [http::read, http::change]],
    permissions: PERMISSIONS,
    records: &[kind::<record::CinemaRecord>()],
    ..Feature::NONE
};

/// Adds the records with which later features follow a cinema's move to another company.
pub type OnMove = for<'a> fn(&'a App, &'a model::Cinema, Change) -> BoxFuture<'a, Result<Change, Problem>>;

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas", Permission::Public),
    ("POST", "/v1/cinemas", Permission::RoleInBody("cinema", "write")),
    ("GET", "/v1/cinemas/{id}", Permission::Public),
    ("PATCH", "/v1/cinemas/{id}", Permission::Role("cinema", "write")),
];
