//! Reports for managers and accountants, as JSON or CSV. A cinema's home region computes them.
//!
//! Invariant: amounts of different currencies are never added.

pub mod journals;
pub mod money;
pub mod output;
mod owed;
mod payouts;
pub mod period;
#[cfg(test)]
pub mod route_tests;
mod sales;
pub mod scope;
mod takings;

use common::authz::Permission;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::app::App;

pub const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas/{id}/takings", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/sales", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/distributor", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/methods", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/movements", Permission::Role("report", "read")),
    ("GET", "/v1/cinemas/{id}/reports/owed-money", Permission::Role("report", "read")),
    // A payout can contain the payments of cinemas in all regions.
    ("GET", "/v1/payouts", Permission::Role("payout", "read")),
    ("GET", "/v1/payout-lines", Permission::Role("payout", "read")),
];

pub fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(takings::takings))
        .routes(routes!(sales::sales))
        .routes(routes!(sales::distributor))
        .routes(routes!(money::methods))
        .routes(routes!(money::movements))
        .routes(routes!(owed::owed_money))
        .routes(routes!(payouts::list))
        .routes(routes!(payouts::list_lines))
}
