//! The sold tickets that a cinema brings along from another ticketing system.
//!
//! Invariants: the money is in the other system's books, so an import causes no payment, no receipt and no movement. What
//! a journal has imported once, it never imports again, even if it was used or canceled since.

mod tickets;
mod void;

pub use tickets::{Barcode, ImportedTicket, OldSale, OldTicket, Placement, Unplaced, place, place_after};
pub(crate) use tickets::{Source, import};
pub use void::{StillValid, VoidTicket, still_valid};
