//! Reports for managers and accountants, as JSON or CSV. Every region that replicates a cinema's journals computes them.
//!
//! Invariants: every amount of a period is a sum of rows of the table `movements`, which never change. Amounts of
//! different currencies are never added.

mod bookings;
pub mod catch_up;
pub mod daily;
mod distributor;
mod methods;
pub mod movements;
mod occupancy;
pub mod output;
mod owed;
mod payouts;
pub mod period;
pub mod request;
mod returns;
mod sales;
pub mod scope;
mod takings;
#[cfg(test)]
pub mod tests;

use common::authz::Permission;
use common::{Problem, ProblemCode};
use tokio_postgres::Row;

pub use self::returns::pause::pause_returns;
use crate::runtime::app::App;
use crate::runtime::feature::{Feature, router};
use crate::runtime::outage::db_failed;
use crate::runtime::records;
use crate::runtime::sql::Params;

pub const FEATURE: Feature = Feature {
    routes: router![
        [takings::takings],
        [sales::sales],
        [distributor::distributor],
        [occupancy::occupancy],
        [bookings::bookings],
        [returns::http::list, returns::http::create],
        [returns::http::replace, returns::http::delete],
        [returns::http::send],
        [methods::methods],
        [movements::movements],
        [owed::owed_money],
        [payouts::list],
        [payouts::list_lines]
    ],
    permissions: PERMISSIONS,
    problems: PROBLEMS,
    records: &[records::kind::<returns::schedule::ScheduleRecord>()],
    tasks: returns::task::start,
    ..Feature::NONE
};

const PROBLEMS: &[ProblemCode] = &[ProblemCode::new(
    "too-many-schedules",
    &[409],
    "The cinema has 50 schedules of the distributor's return, which is the limit.",
    "Delete a schedule that is no longer needed.",
)];

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas/{id}/takings", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/sales", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/distributor", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/methods", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/movements", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/owed-money", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/occupancy", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/bookings", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/return-schedules", Permission::Role("report", "read")),
    ("POST", "/v1/cinemas/{id}/return-schedules", Permission::Role("cinema", "write")),
    ("PUT", "/v1/cinemas/{id}/return-schedules/{schedule}", Permission::Role("cinema", "write")),
    ("DELETE", "/v1/cinemas/{id}/return-schedules/{schedule}", Permission::Role("cinema", "write")),
    ("POST", "/v1/cinemas/{id}/return-schedules/{schedule}/send", Permission::Role("cinema", "write")),
    // A payout can contain the payments of cinemas in all regions.
    ("GET", "/v1/payouts", Permission::Role("payout", "read")),
    ("GET", "/v1/payout-lines", Permission::Role("payout", "read")),
];

/// Runs a statement without just-in-time compilation. Postgres chooses that by estimates which grow with the tables, and
/// it takes longer than these statements do.
async fn query(app: &App, select: &str, parameters: Params<'_>) -> Result<Vec<Row>, Problem> {
    let mut client = app.db().await?;
    let transaction = client.transaction().await.map_err(db_failed)?;
    transaction.batch_execute("SET LOCAL jit = off").await.map_err(db_failed)?;
    let rows = transaction.query(select, parameters).await.map_err(db_failed)?;
    transaction.commit().await.map_err(db_failed)?;
    Ok(rows)
}
