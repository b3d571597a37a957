//! Gift cards and vouchers: the cinema's `book` that owns them, and the `vouchers` that a show redeems. Each of the two
//! has its own commands, events, decisions and fold.

pub mod book;
pub(crate) mod carry;
mod claim;
mod extension;
pub mod vouchers;

pub use claim::Claim;
