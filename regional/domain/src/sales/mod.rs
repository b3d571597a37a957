//! Selling: orders, prices, payments, refunds, receipts and movements. Shows and business days contain it.
//!
//! Invariant: it knows no seat plan and no kind of journal (a test reads the sources). A seat is only a number on a line
//! of an order. What it needs from its journal is in [`Heading`] and [`Sells`].

mod change_times;
mod commands;
mod fold;
pub(crate) mod orders;
pub(crate) mod payments;
pub(crate) mod pricing;
mod state;
pub(crate) mod transfers;

pub use commands::{SalesCommand, decide};
pub use fold::{SeatChange, apply};
pub use state::{Heading, Sales, Sells};
