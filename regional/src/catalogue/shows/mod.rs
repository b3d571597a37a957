//! The HTTP API for shows: creating, changing and listing them, and their seat maps. `corrections` keeps the data that
//! shows copied from their cinema and their film up to date.

mod booking;
mod booking_recovery;
mod change;
mod corrections;
mod create;
mod film;
mod foreign_films;
mod http;
mod list;
mod rebooking;
mod search;
#[cfg(test)]
mod tests;
mod updater;
pub mod view;

use common::ProblemCode;
use common::authz::Permission;

pub(crate) use self::booking::{Occupancy, require_free};
pub(crate) use self::booking_recovery::require_complete as require_bookings;
pub(crate) use self::change::{PreparedChange, ShowPatch, prepare_change, rehearse};
pub(crate) use self::corrections::Corrector;
pub(crate) use self::create::{NewShow, begin, example_start, own_prices, prepare};
pub(crate) use self::http::manage::reason;
pub use self::http::rendered_maps;
use self::http::{delay, events, manage, staff};
pub(crate) use self::rebooking::{book_hall, keep_booking};
use crate::runtime::app::{App, States};
use crate::runtime::feature::{Feature, router};
use crate::runtime::forward;

pub const FEATURE: Feature = Feature {
    routes: router![
        [http::list, http::post],
        [http::read, manage::change],
        [delay::put],
        [manage::cancel],
        [manage::block, manage::unblock],
        [http::seats],
        [events::watch],
        [http::best],
        [staff::list],
        [corrections::conflicts]
    ],
    permissions: PERMISSIONS,
    problems: &[ProblemCode::new(
        "hall-busy",
        &[409],
        "Another show occupies the hall at that time, including its advertising, interval and cleaning.",
        "Choose another time or hall.",
    )],
    calls: &[rebooking::ROUTE, forward::route::<booking_recovery::Lead>()],
    state,
    tasks,
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/shows", Permission::Public),
    ("POST", "/v1/shows", Permission::RoleInBody("show", "write")),
    ("GET", "/v1/shows/{id}", Permission::Public),
    ("PATCH", "/v1/shows/{id}", Permission::Role("show", "write")),
    ("PUT", "/v1/shows/{id}/delay", Permission::Role("show", "delay")),
    ("POST", "/v1/shows/{id}/cancel", Permission::Role("show", "cancel")),
    ("POST", "/v1/shows/{id}/blocks", Permission::Role("show", "block")),
    ("DELETE", "/v1/shows/{id}/blocks", Permission::Role("show", "block")),
    ("GET", http::SEATS, Permission::Public),
    ("GET", "/v1/shows/{id}/seats/events", Permission::Public),
    ("GET", "/v1/shows/{id}/best-seats", Permission::Public),
    ("GET", "/v1/cinemas/{id}/shows", Permission::SignedIn),
    ("GET", "/v1/cinemas/{id}/conflicts", Permission::Role("show", "write")),
];

fn state(states: &mut States) {
    states.add(list::RenderedViews::default());
}

fn tasks(app: &App) {
    tokio::spawn(Corrector::new(app.clone()).run());
    tokio::spawn(booking::reconcile_bookings(app.clone()));
    tokio::spawn(booking_recovery::run(app.clone()));
}
