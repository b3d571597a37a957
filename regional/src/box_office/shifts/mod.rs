//! Shifts at the counter. A shift is a period in which one cashier is responsible for a drawer. Shifts and the cash setting
//! are records of the cinema's journal, so every region with a copy serves them. The journals of shows record who moved
//! cash and when, so sales do not refer to shifts and need no second write.
//!
//! Invariants: a cashier has at most one open shift in a cinema, and a closed shift never changes.

mod cash_movements;
mod drawer;
mod http;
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

pub use self::lookup::cinema_of;
use self::records::ShiftRecord;
use crate::catalogue::cinemas::till::TillRecord;
use crate::runtime::feature::{Feature, router};
use crate::runtime::records::kind;
use crate::sales::till::limits;

pub const FEATURE: Feature = Feature {
    routes: router![
        [till::read, till::change],
        [http::open],
        [statement::read, http::correct],
        [cash_movements::record],
        [http::close],
        [report::shifts],
        [report::unassigned_cash],
        [used_tickets::report]
    ],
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
