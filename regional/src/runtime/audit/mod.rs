//! Sends this region's audit lines to `global`, which stores the audit log: who changed what, and from which address.
//!
//! Invariant: every committed change has its line, and `global` stores the line once.
//! - A change of a table writes its line in the same transaction.
//! - The line of a show's event is written together with the read models of its journal entry, by every region that
//!   replicates the journal. The line's id is derived from the event's position in the journal, so neither the loss
//!   of a region nor a rebuild of the read models loses or duplicates a line.
//! - A store of records carries its lines, which are written in the same way.
//! - An operator's command to the registry is recorded before it is sent.
//!
//! `before` and `after` contain no secrets, and no personal data except ids.

mod format;
mod order;
mod outbox;
mod places;
mod sender;
#[cfg(test)]
mod tests;

pub use format::{event_id, lines};
pub use order::RegistryCommandRecord;
pub use outbox::{put, put_for};
#[cfg(test)]
pub use places::place_of;
use sender::run;

use crate::runtime::app::App;
use crate::runtime::feature::Feature;
pub use crate::runtime::messages::Line;

pub const FEATURE: Feature = Feature { tasks, ..Feature::NONE };

fn tasks(app: &App) {
    tokio::spawn(run(app.clone(), app.stop.clone()));
}
