//! What a customer keeps of an order: the HTML of its mail, its PDF, its calendar file and its passes for wallets. Regions
//! serve them, and `global` mails them.
//!
//! Invariants: each is a function of an [`Order`], a [`Brand`] and a language, without a database or a network. Every text of
//! an order or a brand is data, which the format in question escapes.

mod brand;
pub mod calendar;
pub mod facts;
mod formats;
pub mod html;
mod order;
pub mod pdf;
pub mod picture;
pub mod wallet;

pub use brand::Brand;
pub use formats::{Formats, country_of};
pub use order::{Order, Receipt, ReceiptLine, Seat, Subject, Tax};
pub use picture::Picture;
