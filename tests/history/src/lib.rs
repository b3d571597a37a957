//! Histories of a whole platform and the invariants that each must satisfy. A history consists of the clients'
//! requests and responses, every region's journals, the provider's charges, and the read models. It comes from the
//! simulation or was recorded from real processes; the checker ([`check`]) treats both alike. It reads journals with
//! the [`ledger`], and so shares no code with the rules that it checks.

mod charges;
mod check;

use std::collections::BTreeMap;

pub use check::{Verdict, Violation, check, hex};
use domain::{CommandRecord, PaymentStatus, ReservationStatus};
use serde::{Deserialize, Serialize};
use types::{JournalId, PaymentId, RefundId, ReservationId};

/// Milliseconds on the clock of the recorder. All operations of one client use the same clock.
pub type Millis = u64;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct History {
    pub operations: Vec<Operation>,
    pub journals: Vec<Journal>,
    /// The provider's charges. `None`: there was no provider, and S5 is not checked.
    pub books: Option<ProviderRecords>,
    pub models: Vec<Model>,
}

/// One request of one client.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Operation {
    pub client: u32,
    pub show: JournalId,
    /// The digest of the idempotency key as in the journal, in hex. `None`: the request had no key.
    pub key: Option<String>,
    /// A description for people.
    pub what: String,
    pub start: Millis,
    pub end: Millis,
    pub outcome: Response,
}

/// The response that the client received.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Response {
    /// Done, at this position in the journal. `repeated`: the response repeats an earlier one.
    Ok {
        epoch: u64,
        seq: u64,
        index: u32,
        repeated: bool,
    },
    /// The show was already in the requested state.
    Already,
    Refused {
        code: String,
    },
    /// Certainly not done.
    NotDone,
    Unknown,
    /// A read that contained everything up to `seq`. `stamped`: the response was marked as possibly stale.
    Read {
        epoch: u64,
        seq: u64,
        stamped: bool,
    },
}

/// The journal of one show in one region's store.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Journal {
    pub region: String,
    pub show: JournalId,
    /// Later entries are not known to be committed there.
    pub committed: u64,
    /// Beginning with the first entry.
    pub entries: Vec<Entry>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Entry {
    pub seq: u64,
    pub ballot: Ballot,
    /// A hash over this entry and the previous entry's hash.
    pub hash: String,
    pub groups: Vec<CommandRecord>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ballot {
    pub epoch: u64,
    pub attempt: u64,
    pub session: u64,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ProviderRecords {
    pub charges: Vec<Charge>,
    pub refunds: Vec<ProviderRefund>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Charge {
    pub id: PaymentId,
    pub amount: i64,
    pub captured: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ProviderRefund {
    pub id: RefundId,
    pub charge: PaymentId,
    pub amount: i64,
}

/// The content of a region's read models for one show, up to entry `upto`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Model {
    pub region: String,
    pub show: JournalId,
    pub upto: u64,
    pub reservations: BTreeMap<ReservationId, ModelReservation>,
    pub payments: BTreeMap<PaymentId, ModelPayment>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModelReservation {
    /// `reserved`, `paid`, `canceled`, `expired`, `refunded`
    pub status: String,
    /// The seats' numbers, in the order in which they were chosen.
    pub seats: Vec<u32>,
}

impl ModelReservation {
    pub fn new(status: ReservationStatus, seats: impl Iterator<Item = u32>) -> Self {
        let status = match status {
            ReservationStatus::Reserved => "reserved",
            ReservationStatus::Paid => "paid",
            ReservationStatus::Canceled => "canceled",
            ReservationStatus::Expired => "expired",
            ReservationStatus::Refunded => "refunded",
        };
        Self { status: status.into(), seats: seats.collect() }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModelPayment {
    /// `pending`, `completed`, `failed`, `refunded`, `partially_refunded`
    pub status: String,
    pub refunded: i64,
}

impl ModelPayment {
    pub fn new(status: PaymentStatus, refunded: i64) -> Self {
        let status = match status {
            PaymentStatus::Pending => "pending",
            PaymentStatus::Completed => "completed",
            PaymentStatus::Failed => "failed",
            PaymentStatus::Refunded => "refunded",
            PaymentStatus::PartiallyRefunded => "partially_refunded",
        };
        Self { status: status.into(), refunded }
    }
}
