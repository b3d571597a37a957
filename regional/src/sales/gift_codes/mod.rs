//! Gift cards and vouchers. A cinema's book (`domain::gift_book`) owns their balances and uses. A card pays in all cinemas of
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
mod problems;
mod reversal;
#[cfg(test)]
mod tests;
mod view;

use common::authz::Permission;

pub use self::calls::{codes, open as open_book, unavailable};
pub use self::code::Code;
use self::lookup::Misses;
use crate::legacy::gift_cards::UnmarkedCards;
use crate::runtime::feature::{Feature, router};
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    routes: router![
        [http::issue_card],
        [http::issue_voucher],
        [http::list],
        [http::look_up],
        [http::block],
        [reversal::reverse]
    ],
    permissions: PERMISSIONS,
    problems: problems::CODES,
    calls: &[route::<imported::ImportedCall>(), route::<orders::FindOrder>()],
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
];
