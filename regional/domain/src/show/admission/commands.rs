//! The scans at the door.

use jiff::Timestamp;
use types::TicketId;

#[derive(Clone, Debug)]
pub struct CheckIn {
    pub ticket: TicketId,
    pub nonce: String,
    /// The time of the scan, for scanners that were offline.
    pub at: Option<Timestamp>,
    pub force: bool,
}

/// Someone leaves the hall and may enter again with the same ticket.
#[derive(Clone, Debug)]
pub struct Exit {
    pub ticket: TicketId,
    pub nonce: String,
    /// As in [`CheckIn::at`].
    pub at: Option<Timestamp>,
}

/// The last scan of a ticket was a mistake.
#[derive(Clone, Debug)]
pub struct UndoScan {
    pub ticket: TicketId,
    pub nonce: String,
    pub reason: String,
}
