//! What a kind of journal tells the code that serves all kinds. The defaults are those of one that has nothing of the sort.

use jiff::Timestamp;
use types::CinemaId;

use crate::movements::Movement;
use crate::{Claim, CommandRecord, Sales};

/// [`crate::JournalState`] explains the methods that it passes on.
pub(crate) trait Contents {
    fn own_sales(&self) -> Option<&Sales> {
        None
    }

    fn cinema(&self) -> Option<CinemaId> {
        Some(self.own_sales()?.heading.cinema)
    }

    fn money_moved(&self, after: u64) -> Vec<Movement> {
        self.own_sales().map_or_else(Vec::new, |sales| sales.movements(after).collect())
    }

    fn next_offer(&self, _now: Timestamp) -> Option<CommandRecord> {
        None
    }

    /// What it states about its cinema's gift book, besides payments and refunds.
    fn claims(&self) -> Vec<Claim> {
        Vec::new()
    }

    /// The weight of the state before its first entry.
    fn empty_weight(&self) -> u64 {
        0
    }
}
