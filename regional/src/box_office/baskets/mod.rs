//! Baskets: the sales of a till. `domain::baskets` has the rules and the protocol; this feature makes their calls.
//!
//! Invariants: every route reaches its journals through `forward`, so any region serves it. A sale is refused only after
//! the day's journal has the refusal, so a delayed repetition cannot sell what the cashier was told is not sold.

mod calls;
mod day;
mod http;
mod list;
mod menu;
mod order;
mod problems;
mod quote;
mod refunds;
mod sale;
#[cfg(test)]
mod tests;
mod view;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

pub use self::calls::problem;
pub use self::day::{Day, Selection};
pub use self::sale::{reconcile, settle_of};
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    routes,
    permissions: PERMISSIONS,
    problems: problems::CODES,
    calls: &[
        route::<calls::Execute>(),
        route::<day::DayCall>(),
        route::<list::FindSeller>(),
        route::<quote::Appraise>(),
        route::<refunds::TakeBack>(),
        route::<view::ReadPart>(),
    ],
    ..Feature::NONE
};

const SELL: Permission = Permission::Role("payment", "cash");
const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas/{id}/baskets", Permission::Role("reservation", "read")),
    ("POST", "/v1/cinemas/{id}/baskets/quote", SELL),
    ("PUT", "/v1/cinemas/{id}/baskets/{basket}", SELL),
    ("GET", "/v1/cinemas/{id}/baskets/{basket}", Permission::Role("reservation", "read")),
    ("POST", "/v1/cinemas/{id}/baskets/{basket}/abandon", SELL),
    ("POST", "/v1/cinemas/{id}/baskets/{basket}/refunds", Permission::Role("refund", "create")),
    ("GET", "/v1/cinemas/{id}/menu", SELL),
    ("PUT", "/v1/cinemas/{id}/menu/{code}", SELL),
];

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(list::list))
        .routes(routes!(http::quote))
        .routes(routes!(http::sell, http::read))
        .routes(routes!(http::abandon))
        .routes(routes!(refunds::refund))
        .routes(routes!(menu::read))
        .routes(routes!(menu::mark))
}
