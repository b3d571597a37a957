//! The messages that a region sends to `global`: audit lines, notices to customers and events for other systems.

use common::proto::events::Event;
use common::proto::notices::Details;
use common::{AuditId, RegionName, ReservationId, UserId};
use domain::Contact;
use jiff::Timestamp;
use serde_json::Value;
use uuid::Uuid;

/// The messages of one journal entry.
#[derive(Debug, Default, PartialEq)]
pub struct Messages {
    pub audit_lines: Vec<Line>,
    pub notices: Vec<Notice>,
    pub events: Vec<Event>,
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

/// The recipient of a notice.
#[derive(Clone, Debug, PartialEq)]
pub enum Recipient {
    Customer(UserId),
    /// A person without an account, with the encrypted address.
    Guest(Contact),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    pub id: Uuid,
    pub at: Timestamp,
    pub recipient: Recipient,
    pub kind: &'static str,
    pub reservation: ReservationId,
    pub reference: String,
    pub title: String,
    /// In the cinema's time zone.
    pub starts_at: String,
    /// The start before the show was rescheduled, or that of the old show of an exchange, in the cinema's time zone.
    pub was_starts_at: Option<String>,
    pub cinema: String,
    pub seats: Vec<String>,
    /// The seats that were replaced in a move or an exchange.
    pub was_seats: Vec<String>,
    /// What was paid for the order, such as `12.50 EUR`.
    pub total: String,
    /// The account that placed the order, if it has no price. Anyone can place such an order for any address, so
    /// `global` limits the mails.
    pub free_order_by: Option<UserId>,
    /// The `traceparent` that the journal stores with the event.
    pub trace: Option<String>,
    /// `enclosures` completes them when the notice is sent.
    pub details: Details,
}
