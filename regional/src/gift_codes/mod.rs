//! Gift cards and vouchers. A cinema's book (`show::book`) owns their balances and uses.
//!
//! Invariants: a show commits a payment or redemption before it calls the book, so any later leader can settle it. A code
//! leaves this module only as a digest, or in the response that issues it.

mod calls;
mod code;
mod http;
mod lookup;
pub mod payments;
pub mod redemptions;
#[cfg(test)]
mod route_tests;
mod view;

pub use calls::BookCall;
pub use http::{PERMISSIONS, hide_books, routes};
pub use lookup::{Misses, card_for_show};
