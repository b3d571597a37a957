//! Shifts at the counter. A shift is a period in which one cashier is responsible for a drawer. Shifts and the cash setting
//! are records of the cinema's journal, so every region with a copy serves them. The journals of shows record who moved
//! cash and when, so sales do not refer to shifts and need no second write.
//!
//! Invariants: a cashier has at most one open shift in a cinema, and a closed shift never changes.

mod cash;
mod cash_movements;
mod drawer;
mod http;
mod limits;
mod lookup;
mod model;
mod problems;
mod records;
mod report;
mod statement;
#[cfg(test)]
mod tests;
mod till;
mod totals;
mod used_tickets;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

pub use self::cash::Cash;
pub use self::limits::GiftCardLimit;
pub use self::lookup::cinema_of;
use self::records::{ShiftRecord, TillRecord};
pub use self::till::{check_cash, check_command, is_paid_in_cash, set_up_till};
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::records::kind;

pub const FEATURE: Feature = Feature {
    routes,
    permissions: PERMISSIONS,
    problems: problems::CODES,
    records: &[
        kind::<TillRecord>(),
        kind::<ShiftRecord>(),
        kind::<drawer::Drawer>(),
        kind::<limits::TillLimits>(),
    ],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas/{id}/till", Permission::Role("payment", "cash")),
    ("PUT", "/v1/cinemas/{id}/till", Permission::Role("cinema", "write")),
    ("POST", "/v1/cinemas/{id}/shifts", Permission::Role("payment", "cash")),
    ("GET", "/v1/shifts/{id}", Permission::Role("payment", "cash")),
    ("POST", "/v1/shifts/{id}/cash-movements", Permission::Role("payment", "cash")),
    ("PATCH", "/v1/shifts/{id}", Permission::Role("cinema", "write")),
    ("POST", "/v1/shifts/{id}/close", Permission::Role("payment", "cash")),
    ("GET", "/v1/cinemas/{id}/reports/shifts", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/unassigned-cash", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/used-cancellations", Permission::Role("report", "read")),
];

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(till::read, till::change))
        .routes(routes!(http::open))
        .routes(routes!(statement::read, http::correct))
        .routes(routes!(cash_movements::record))
        .routes(routes!(http::close))
        .routes(routes!(report::shifts))
        .routes(routes!(report::unassigned_cash))
        .routes(routes!(used_tickets::report))
}
