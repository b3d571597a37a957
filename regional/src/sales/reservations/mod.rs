//! The HTTP API for reservations: creating, changing, canceling, listing and finding them.

pub(crate) mod account_changes;
mod barcodes;
pub mod breakdown;
mod corrections;
mod counter;
mod create;
mod customers;
mod details;
mod http;
mod items;
pub(crate) mod keeping;
pub(crate) mod lines;
mod list;
pub(crate) mod receipts;
mod recent_holds;
pub mod requests;
mod search;
#[cfg(test)]
mod tests;
pub mod view;

use common::authz::Permission;

pub(crate) use self::create::reference;
pub(crate) use self::http::respond_with_state;
pub(crate) use self::list::reservations as page_of_rows;
use crate::runtime::app::App;
use crate::runtime::feature::{Feature, router};

pub const FEATURE: Feature = Feature {
    routes: router![
        [http::reserve, list::of_show],
        [list::own],
        [search::search],
        [http::read, http::change],
        [counter::keep],
        [items::change],
        [items::hand_out],
        [lines::list],
        [receipts::list],
        [http::cancel],
        [corrections::move_seats],
        [corrections::confirm]
    ],
    permissions: PERMISSIONS,
    problems: counter::CODES,
    tasks,
    state: |states| states.add(recent_holds::RecentHolds::default()),
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/shows/{id}/reservations", Permission::EitherRole("reservation", ["create", "sell"])),
    ("GET", "/v1/shows/{id}/reservations", Permission::Role("reservation", "read")),
    ("GET", "/v1/reservations", Permission::SignedIn),
    ("POST", "/v1/reservations/search", Permission::RoleInBody("reservation", "read")),
    ("GET", "/v1/reservations/{id}", Permission::OwnerOr("reservation", "read")),
    // Not `reservation create`: every customer has that permission and would count as staff.
    ("PATCH", "/v1/reservations/{id}", Permission::OwnerOr("reservation", "cancel")),
    ("PUT", "/v1/reservations/{id}/items", Permission::OwnerOr("reservation", "cancel")),
    ("POST", "/v1/reservations/{id}/pay-at-counter", Permission::OwnerOr("reservation", "cancel")),
    ("POST", "/v1/reservations/{id}/handout", Permission::Role("reservation", "correct")),
    ("GET", "/v1/reservations/{id}/lines", Permission::OwnerOr("reservation", "read")),
    ("GET", "/v1/reservations/{id}/receipts", Permission::OwnerOr("reservation", "read")),
    ("POST", "/v1/reservations/{id}/cancel", Permission::OwnerOr("reservation", "cancel")),
    ("POST", "/v1/reservations/{id}/moves", Permission::OwnerOr("reservation", "correct")),
    ("POST", "/v1/reservations/{id}/confirmation", Permission::Role("reservation", "correct")),
];

fn tasks(app: &App) {
    search::index::start(app);
    account_changes::start(app);
}
