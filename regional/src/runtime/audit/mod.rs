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

mod events;
mod order;
mod outbox;
mod places;
mod sender;
#[cfg(test)]
mod tests;

use common::{AuditId, RegionName, UserId};
use jiff::Timestamp;
use serde_json::Value;

pub use events::{event_id, lines};
pub use order::RegistryCommandRecord;
pub use outbox::{put, put_for};
#[cfg(test)]
pub use places::place_of;
use sender::run;

use crate::runtime::app::App;
use crate::runtime::feature::Feature;

pub const FEATURE: Feature = Feature { tasks, ..Feature::NONE };

fn tasks(app: &App) {
    tokio::spawn(run(app.clone(), app.stop.clone()));
}

/// One line of the audit log. Its action is a `String` if it was read from a journal.
#[derive(Clone, Debug, PartialEq)]
pub struct Line<Action = &'static str> {
    pub id: AuditId,
    pub at: Timestamp,
    /// `None`: the system itself.
    pub actor: Option<UserId>,
    pub action: Action,
    pub target: String,
    pub before: Option<Value>,
    pub after: Option<Value>,
    /// Empty: unknown.
    pub address: String,
    /// The region of the action; for a show, its home region.
    pub region: RegionName,
}

impl Line {
    /// The line of a change that is made now.
    pub fn new(
        region: &RegionName,
        actor: Option<UserId>,
        address: String,
        action: &'static str,
        target: String,
    ) -> Self {
        let (id, at, region) = (AuditId::new(), common::clock::now(), region.clone());
        Self { id, at, actor, action, target, before: None, after: None, address, region }
    }

    pub fn before(self, before: Value) -> Self {
        Self { before: Some(before), ..self }
    }

    pub fn after(self, after: Value) -> Self {
        Self { after: Some(after), ..self }
    }
}
