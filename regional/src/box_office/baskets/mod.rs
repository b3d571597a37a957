//! Baskets: the sales of a till. `domain::baskets` has the rules and the protocol; this feature has their routes.
//!
//! Invariants: every route reaches its journals through `forward`, so any region serves it. A sale is refused only after
//! the day's journal has the refusal, so a delayed repetition cannot sell what the cashier was told is not sold.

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

use crate::runtime::feature::{Feature, router};
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    routes: router![
        [list::list],
        [http::quote],
        [http::sell, http::read],
        [http::abandon],
        [refunds::refund],
        [menu::read],
        [menu::mark]
    ],
    permissions: PERMISSIONS,
    problems: problems::CODES,
    calls: &[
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
