//! Gift cards and vouchers. A cinema's book (`domain::book`) owns their balances and uses. A card pays in all cinemas of
//! its cinema's company, and a voucher is valid in its own cinema.
//!
//! Invariants: a show or a basket commits a payment or redemption before it calls the book, so any later leader can settle it. A code
//! leaves this module only as a digest, under the key of its online buyer, or in the response that issues it.

mod calls;
mod code;
mod company;
mod guesses;
mod http;
pub mod imported;
pub mod lookup;
pub mod orders;
mod payments;
mod problems;
mod redemptions;
mod reversal;
#[cfg(test)]
mod tests;
mod view;

use common::authz::Permission;
use common::routes;
use utoipa_axum::router::OpenApiRouter;

pub use self::calls::{BookCall, codes, open as open_book};
pub use self::code::Code;
use self::company::UnmarkedCards;
use self::lookup::Misses;
pub use self::payments::GiftCard;
pub use self::redemptions::return_vouchers;
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    routes,
    permissions: PERMISSIONS,
    problems: problems::CODES,
    calls: &[route::<BookCall>(), route::<imported::ImportedCall>(), route::<orders::FindOrder>()],
    state: |state| {
        state.add(Misses::default());
        state.add(UnmarkedCards::default());
        state.add(imported::Prefixes::default());
        state.add(guesses::Guesses::default());
    },
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/cinemas/{id}/gift-cards", Permission::Role("gift_code", "issue")),
    ("POST", "/v1/cinemas/{id}/vouchers", Permission::Role("gift_code", "issue")),
    ("GET", "/v1/cinemas/{id}/gift-codes", Permission::Role("gift_code", "read")),
    ("POST", "/v1/gift-codes/lookup", Permission::SignedIn),
    ("POST", "/v1/gift-codes/{id}/block", Permission::Role("gift_code", "block")),
    ("POST", "/v1/gift-codes/{id}/reverse", Permission::Role("gift_code", "issue")),
    ("POST", "/v1/reservations/{id}/vouchers", Permission::OwnerOr("payment", "cash")),
];

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(http::issue_card))
        .routes(routes!(http::issue_voucher))
        .routes(routes!(http::list))
        .routes(routes!(http::look_up))
        .routes(routes!(http::block))
        .routes(routes!(reversal::reverse))
        .routes(routes!(redemptions::redeem))
}
