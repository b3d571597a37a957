//! Imports what a cinema brings along from another system: its programme, its outstanding gift cards, and tickets that are
//! sold. The crate `tables` reads the files; `global` imports films.
//!
//! Invariants: importing a file again changes nothing, so an interrupted import is simply repeated. A dry run reports what
//! the import would do, and a refused row does not stop the others.

mod cells;
mod gift_cards;
mod http;
mod programme;
mod schedule;
mod status;
#[cfg(test)]
mod tests;
mod tickets;
mod words;

use common::authz::Permission;

use crate::runtime::feature::{Feature, router};
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    routes: router![[http::programme], [http::gift_cards], [http::tickets]],
    permissions: PERMISSIONS,
    calls: &[route::<tickets::TicketsCall>(), route::<tickets::VoidCall>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/cinemas/{id}/imports/programme", Permission::Role("show", "write")),
    ("POST", "/v1/cinemas/{id}/imports/gift-cards", Permission::Role("gift_code", "issue")),
    ("POST", "/v1/cinemas/{id}/imports/tickets", Permission::Role("show", "write")),
];
