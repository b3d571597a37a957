//! What a cinema brings along from another ticketing system: outstanding gift cards, and tickets that are sold.
//!
//! Invariants: the money is in the other system's books, so an import causes no payment, no receipt and no movement. What
//! a journal has imported once, it never imports again, even if it was spent or canceled since.

pub(crate) mod cards;
pub(crate) mod tickets;
mod void;

pub use cards::{CardImport, OldCard};
pub use tickets::{Barcode, ImportedTicket, OldSale, OldTicket, Placement, Unplaced, place, place_after};
pub use void::{StillValid, VoidTicket, still_valid};
