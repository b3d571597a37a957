//! Halls and their layouts. A stored layout is immutable: a change creates a new version, and a show keeps the
//! version with which it was created.

mod for_show;
mod http;
pub mod layout;
pub mod model;
mod patch;
mod record;
mod store;
#[cfg(test)]
mod tests;

use common::authz::Permission;

pub use self::for_show::{HallForShow, current};
pub use self::http::remove;
use self::record::{HallRecord, LayoutRecord};
pub use self::store::cinema_of;
pub use crate::catalogue::cinemas::HallSettings;
use crate::runtime::feature::{Feature, router};
use crate::runtime::records::kind;

pub const FEATURE: Feature = Feature {
    routes: router![[http::create], [http::read, http::change], [http::replace_layout]],
    permissions: PERMISSIONS,
    records: &[kind::<HallRecord>(), kind::<LayoutRecord>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/cinemas/{id}/halls", Permission::Role("hall", "write")),
    ("GET", "/v1/halls/{id}", Permission::Public),
    ("PATCH", "/v1/halls/{id}", Permission::Role("hall", "write")),
    ("PUT", "/v1/halls/{id}/layout", Permission::Role("hall", "write")),
];
