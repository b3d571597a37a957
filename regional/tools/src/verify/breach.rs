//! The defects that a journal can have, each with the invariant of `docs/internals/protocol.md` that it breaks.

use std::fmt;

use common::JournalId;
use ledger::Fault;
use serde::Serialize;

/// The rule that is broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Rule {
    /// An entry's hash is not that of its content and the entry before.
    Chain,
    /// An entry is missing.
    Gap,
    /// The head is not at the last entry, or its promised ballot is below the accepted one.
    Head,
    /// More entries are marked as committed than there are.
    Committed,
    /// An entry's bytes are not events of a known format.
    Undecodable,
    /// An entry is older than the one before it.
    Time,
    /// A ballot is lower than the one before, or begins without its `Led` event.
    Ballot,
    /// The events do not fold to a state, or two ways of folding them disagree.
    Fold,
    /// Entries or read models of a journal that has no head.
    Orphan,
    /// An archived journal still has entries or a committed mark.
    Archived,
    /// A seat has two holders, or one that it should not have.
    SeatTwice,
    /// Regions hold different committed entries at one place.
    Prefix,
    /// Money was captured twice or without a purchase, or was not refunded.
    Payment,
    /// A read model is not what the journal folds to.
    ReadModel,
    /// An idempotency key took effect twice.
    KeyTwice,
    /// A ticket without a payment, or one that admitted twice.
    Ticket,
    /// The registry lacks a journal, or knows it only in an earlier epoch.
    Registry,
    /// A snapshot is not what the journal folds to.
    Snapshot,
    /// A basket is sold in part, twice, or not as its day has decided.
    Basket,
    /// Somebody on a waiting list was skipped, or got a wrong offer.
    Waiting,
}

impl Rule {
    /// The invariant that the rule is part of, if it is one of the seven.
    pub fn invariant(self) -> Option<&'static str> {
        match self {
            Self::SeatTwice => Some("S1"),
            Self::Chain | Self::Gap | Self::Head | Self::Committed | Self::Undecodable => Some("S2"),
            Self::Ballot => Some("S3"),
            Self::Prefix => Some("S4"),
            Self::Payment | Self::Basket => Some("S5"),
            Self::ReadModel | Self::Orphan => Some("S6"),
            Self::KeyTwice => Some("S7"),
            Self::Time
            | Self::Fold
            | Self::Archived
            | Self::Ticket
            | Self::Registry
            | Self::Snapshot
            | Self::Waiting => None,
        }
    }
}

impl From<Fault> for Rule {
    fn from(fault: Fault) -> Self {
        match fault {
            Fault::Fold | Fault::ReservedTwice => Self::Fold,
            Fault::SeatTwice => Self::SeatTwice,
            Fault::Payment | Fault::StartedTwice => Self::Payment,
            Fault::KeyTwice => Self::KeyTwice,
            Fault::Ticket => Self::Ticket,
            Fault::Basket => Self::Basket,
            Fault::Waiting => Self::Waiting,
        }
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = serde_json::to_value(self).expect("a plain enum");
        f.pad(name.as_str().unwrap_or_default())
    }
}

/// One defect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Breach {
    pub region: String,
    #[serde(rename = "show")]
    pub journal: JournalId,
    /// The defective entry, if it is a single one.
    pub seq: Option<i64>,
    pub rule: Rule,
    pub detail: String,
}

/// Collects the defects of one journal in one store.
pub(super) struct BreachCollector {
    region: String,
    journal: JournalId,
    pub breaches: Vec<Breach>,
}

impl BreachCollector {
    pub fn new(region: &str, journal: JournalId) -> Self {
        Self { region: region.to_owned(), journal, breaches: Vec::new() }
    }

    pub fn add(&mut self, seq: impl Into<Option<i64>>, rule: Rule, detail: impl Into<String>) {
        let (region, journal) = (self.region.clone(), self.journal);
        self.breaches.push(Breach { region, journal, seq: seq.into(), rule, detail: detail.into() });
    }
}
