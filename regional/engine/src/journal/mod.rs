//! Each journal in this region's Postgres: one ordered list of entries, extended only by a
//! compare-and-set on the journal's head, so that two processes can never both extend one journal.
//!
//! Invariant: an entry's hash covers the hash of the entry before. The meaning of entries is left to `domain`.

#[cfg(test)]
mod damage;
mod entry;
mod kind;
mod leaderships;
mod page;
#[cfg(test)]
mod snapshot_tests;
pub mod snapshots;
pub(crate) mod statements;
mod store;
mod survey;
#[cfg(test)]
mod tests;
mod writer;
pub mod years;

pub use entry::{Decoded, Stored, chain};
pub use kind::{Answer, Append, Entry, Hash, Head, Mark, Payload, Regional, Reply, Request};
pub use leaderships::Led;
pub use page::Page;
pub use store::{Attempts, JournalError, JournalStore};
pub use survey::End;
pub use writer::{Appended, Writer};
pub(crate) use {store::describe, writer::surely_rolled_back};
