//! The production types for the generic `replication` protocol. Payloads are the stored bytes, so that every region
//! computes the same hashes.

use std::borrow::Borrow;

use bytes::Bytes;
use common::{JournalId, RegionName};
use domain::CommandRecord;
use jiff::Timestamp;
use replication::{Ballot, Kind, Strict};

use super::entry::chain;

/// The production [`Kind`], which enforces all rules of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Regional;

/// An entry's content as it is stored. It includes the journal, because the hash covers it: an entry cannot be mistaken
/// for one of another journal.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Payload {
    pub journal: JournalId,
    /// With microsecond precision, as Postgres stores it.
    pub at: Timestamp,
    pub format: i16,
    pub events: Bytes,
}

impl Payload {
    /// Encodes a batch of groups in the present format.
    pub fn new<G: Borrow<CommandRecord>>(journal: JournalId, at: Timestamp, groups: &[G]) -> Self {
        Self { journal, at, format: domain::FORMAT, events: domain::encode(groups).into() }
    }
}

/// The SHA-256 hash of an entry and all entries before it. `None` before the first entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Hash(Option<[u8; 32]>);

impl Hash {
    /// `None` unless `bytes` has 32 bytes or is empty.
    pub fn from_slice(bytes: &[u8]) -> Option<Self> {
        match bytes {
            [] => Some(Self(None)),
            _ => bytes.try_into().ok().map(|bytes| Self(Some(bytes))),
        }
    }

    pub fn as_slice(&self) -> &[u8] {
        self.0.as_ref().map_or(&[], |bytes| bytes.as_slice())
    }
}

impl std::hash::Hash for Hash {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        self.as_slice().hash(state);
    }
}

impl Kind for Regional {
    type Region = RegionName;
    type Payload = Payload;
    type Digest = Hash;
    type Rules = Strict;

    fn chain(before: &Hash, seq: u64, ballot: Ballot, payload: &Payload) -> Hash {
        let Payload { journal, format, events, .. } = payload;
        let hash = chain(before.as_slice(), *journal, seq, ballot, *format, events);
        Hash::from_slice(&hash).expect("SHA-256 has 32 bytes")
    }

    /// The size on the wire in bytes: the events and 96 bytes for the other fields.
    fn weight(payload: &Payload) -> usize {
        payload.events.len() + 96
    }
}

// The protocol's messages with production payloads.
pub type Answer = replication::Answer<Regional>;
pub type Append = replication::Append<Regional>;
pub type Entry = replication::Entry<Regional>;
pub type Head = replication::Head<Regional>;
pub type Mark = replication::Mark<Regional>;
pub type Reply = replication::Reply<Regional>;
pub type Request = replication::Request<Regional>;
