//! What a scanner sends, and which tickets it means.

use std::collections::BTreeSet;

use common::{Problem, ShowId, TicketId};
use domain::imports::Barcode;
use domain::{GroupScan, Party, Refusal, ScanPurpose};
use jiff::Timestamp;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::sales::tickets::{Subject, TicketKeys};

/// The most visitors of one scan, which bounds its entry in the journal.
const MAX_COUNT: usize = 500;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({ "ticket": "eyJ0eXAiOiJ0aWNrZXQrand0In0.eyJzZWF0IjoiQTEifQ.c2lnbmF0dXJl", "nonce": "door-1-000042" }))]
pub struct Scan {
    /// The text of the QR code of a ticket or a group, or the barcode of an imported ticket. Whitespace and control characters, which some scanners add, are ignored.
    /// Required without `ticket_ids`.
    // Any QR code fits, so that a foreign one gets `not-a-ticket`.
    #[schema(max_length = 8192)]
    ticket: Option<String>,
    /// The visitors who pass. With the code of a group, others of it take the places of those who cannot.
    #[schema(min_items = 1, max_items = 500)]
    ticket_ids: Option<Vec<TicketId>>,
    /// How many of a group pass at most. The default is the number of `ticket_ids`, or else 1.
    #[schema(minimum = 1, maximum = 500)]
    count: Option<usize>,
    /// Everybody of the group passes who can, up to 500. Not with `count` or `force`.
    all: Option<bool>,
    /// Identifies this scan. A repeated request with the same value returns the same response.
    #[schema(min_length = 1, max_length = 64)]
    nonce: String,
    /// The time of the scan, if the scanner was offline. A time before the ticket was issued or in the future is
    /// replaced by the server's time.
    #[schema(value_type = Option<String>, format = DateTime)]
    at: Option<Timestamp>,
    /// Record the admission in any state of the ticket, because the visitor has already entered.
    force: Option<bool>,
    /// The default is `entry`. Send `exit` when a visitor leaves and wants to return, if the show allows `re_entry`,
    /// and `undo` with a `reason` if the last scan of the ticket was a mistake.
    purpose: Option<ScanPurpose>,
    /// Required for `undo`. It appears in the audit log.
    #[schema(min_length = 1, max_length = 200, example = "scanned the ticket of the next visitor")]
    reason: Option<String>,
}

impl Scan {
    /// Call [`check`] first.
    pub fn read(self, keys: &TicketKeys) -> Result<GroupScan, Problem> {
        let preferred = BTreeSet::from_iter(self.ticket_ids.into_iter().flatten());
        let party = match &self.ticket {
            Some(text) => party_in(keys, text).ok_or(Refusal::UnknownTicket)?,
            None => Party::Tickets(preferred.clone()),
        };
        Ok(GroupScan {
            party,
            count: if self.all == Some(true) {
                MAX_COUNT
            } else {
                self.count.unwrap_or(preferred.len().max(1))
            },
            preferred,
            nonce: self.nonce,
            at: self.at,
            force: self.force.unwrap_or(false),
            purpose: self.purpose.unwrap_or_default(),
            reason: common::text::clean(self.reason.as_deref().unwrap_or_default()),
        })
    }
}

pub fn check(body: &Scan) -> Result<(), Problem> {
    if body.nonce.is_empty() || body.nonce.chars().count() > 64 {
        return Err(Problem::invalid("nonce", "must be 1 to 64 characters"));
    }
    if body.ticket.is_none() && body.ticket_ids.is_none() {
        return Err(Problem::invalid("ticket", "is required without `ticket_ids`"));
    }
    if body.ticket_ids.as_ref().is_some_and(|ids| !(1..=MAX_COUNT).contains(&ids.len())) {
        return Err(Problem::invalid("ticket_ids", format!("must have 1 to {MAX_COUNT} items")));
    }
    if body.count.is_some_and(|count| !(1..=MAX_COUNT).contains(&count)) {
        return Err(Problem::invalid("count", format!("must be between 1 and {MAX_COUNT}")));
    }
    if body.all == Some(true) && (body.count.is_some() || body.force == Some(true)) {
        return Err(Problem::invalid("all", "must be absent with `count` or `force`"));
    }
    let reason = body.reason.as_deref().unwrap_or_default();
    match body.purpose.unwrap_or_default() {
        ScanPurpose::Undo if !common::text::is_within(reason, 200) => {
            Err(Problem::invalid("reason", "must be 1 to 200 characters"))
        }
        ScanPurpose::Entry | ScanPurpose::Exit if body.reason.is_some() => {
            Err(Problem::invalid("reason", "must be absent unless `purpose` is `undo`"))
        }
        ScanPurpose::Exit | ScanPurpose::Undo if body.force == Some(true) => {
            Err(Problem::invalid("force", "must be absent unless `purpose` is `entry`"))
        }
        _ => Ok(()),
    }
}

/// The token in the text from a scanner. Scanners add line breaks and control characters, and some are set to begin with
/// the type of the code, such as `]Q1`. A token contains none of these.
fn token_in(scanned: &str) -> String {
    let text: String = scanned.chars().filter(char::is_ascii_graphic).collect();
    match text.strip_prefix(']') {
        Some(typed) => typed.chars().skip(2).collect(),
        None => text,
    }
}

/// A text that this platform has not signed may be the barcode of another system.
pub fn party_in(keys: &TicketKeys, scanned: &str) -> Option<Party> {
    let text = token_in(scanned);
    match keys.verify(&text) {
        Some(Subject::Ticket(id)) => Some(Party::Tickets([id].into())),
        Some(Subject::Group(id, 0)) => Some(Party::Booking(id)),
        Some(Subject::Group(id, edition)) => Some(Party::Reissued(id, edition)),
        None => Barcode::new(&text).map(Party::Barcode),
    }
}

/// `None` for a barcode, which names no show.
pub fn show_of(party: &Party) -> Option<ShowId> {
    match party {
        Party::Booking(id) | Party::Reissued(id, _) => Some(ShowId::unchecked(id.journal())),
        Party::Tickets(ids) => ids.first().map(TicketId::show),
        Party::Barcode(_) => None,
    }
}
