//! Notices to customers about events in a show's journal: an order was kept for the counter, paid, changed, canceled or refunded, or its show was
//! canceled or rescheduled. `global` looks up the account's address, writes the texts, and decides whether to send a text
//! message too.
//!
//! Invariant: every change results in one notice for each affected reservation. Notices are derived from the journal
//! like audit lines (`audit`): they are written together with the read models of the same entry, by every region that
//! replicates the journal, under an id derived from the event's position. The address of a person without an account
//! stays encrypted until the notice is sent.

mod enclosures;
mod format;
mod money;
mod outbox;
mod sender;
#[cfg(test)]
mod tests;

use jiff::SignedDuration;

use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::messages::{Notice, Recipient};

pub use format::notices;
pub use outbox::put;
use sender::run;

pub const FEATURE: Feature = Feature { tasks, ..Feature::NONE };

fn tasks(app: &App) {
    if app.config.notices {
        tokio::spawn(run(app.clone(), app.stop.clone()));
    }
}

/// Older events cause no notices: a rebuild of the read models folds years of events.
pub const MAX_AGE: SignedDuration = SignedDuration::from_hours(72);

const ORDER_CANCELED: &str = "order_canceled";
const ORDER_REFUNDED: &str = "order_refunded";
const REFUND_OWED: &str = "refund_owed";
const SEATS_KEPT: &str = "seats_kept";
const SEATS_OFFERED: &str = "seats_offered";
const SEATS_RELEASED: &str = "seats_released";
/// The kinds that need platform version 3, like [`Notice::details`].
const DETAILED_KINDS: [&str; 6] =
    [ORDER_CANCELED, ORDER_REFUNDED, REFUND_OWED, SEATS_KEPT, SEATS_OFFERED, SEATS_RELEASED];
