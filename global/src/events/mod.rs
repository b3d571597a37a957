//! The events that regions derive from their journals: stored once each, listed with a cursor, and read by `webhooks`.
//! Their `data` is opaque here.
//!
//! Invariant: whoever sees a position sees all lower ones, so a reader that continues after a position misses nothing.

mod cursor;
pub mod list;
mod reach;
mod regions;
mod store;

use common::ProblemCode;

pub use reach::may_read;
pub use store::purge;

pub const CODES: &[ProblemCode] = &[ProblemCode::new(
    "cursor-expired",
    &[410],
    "The list of events cannot continue at this cursor: it is older than 30 days, or the platform was restored from a backup.",
    "Read the list without a cursor, and skip the ids that you know. Read older changes from the lists of reservations and shows.",
)];
