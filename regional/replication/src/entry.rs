//! Journal entries, the marks that identify them, and the heads of journals.

use std::fmt::Debug;
use std::hash::Hash;

use super::Ballot;
use super::rules::Rules;

/// The types that the protocol is generic over. In production payloads are bytes, hashed with SHA-256; in the
/// model they are numbers.
pub trait Kind: Copy + Debug + Ord + Hash {
    type Region: Clone + Debug + Ord + Hash;
    type Payload: Clone + Debug + Ord + Hash;
    /// The default value precedes a journal's first entry.
    type Digest: Clone + Debug + Default + Ord + Hash;
    type Rules: Rules;

    /// The digest of an entry, computed over the previous entry's digest and the entry's number, ballot and payload.
    fn chain(before: &Self::Digest, seq: u64, ballot: Ballot, payload: &Self::Payload) -> Self::Digest;

    /// The size of a payload in a message, in bytes.
    fn weight(payload: &Self::Payload) -> usize;
}

/// One entry of a journal. The protocol does not interpret its payload.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry<K: Kind> {
    pub seq: u64,
    /// The ballot under which the entry was first written; copies keep it.
    pub ballot: Ballot,
    pub digest: K::Digest,
    pub payload: K::Payload,
}

/// Identifies an entry without its payload. Digests chain, so equal marks mean equal journals up to this entry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Mark<K: Kind> {
    pub seq: u64,
    pub ballot: Ballot,
    pub digest: K::Digest,
}

impl<K: Kind> Default for Mark<K> {
    /// The mark before the first entry.
    fn default() -> Self {
        Self { seq: 0, ballot: Ballot::default(), digest: K::Digest::default() }
    }
}

impl<K: Kind> Mark<K> {
    /// Creates the entry that follows this one.
    pub fn next(&self, ballot: Ballot, payload: K::Payload) -> Entry<K> {
        let seq = self.seq + 1;
        let digest = K::chain(&self.digest, seq, ballot, &payload);
        Entry { seq, ballot, digest, payload }
    }

    /// Whether `entry` directly follows this one and has the correct digest.
    pub fn precedes(&self, entry: &Entry<K>) -> bool {
        entry.seq == self.seq + 1
            && entry.digest == K::chain(&self.digest, entry.seq, entry.ballot, &entry.payload)
    }

    /// The order by which a leader chooses a log: the later ballot first, then the greater length.
    pub fn rank(&self) -> (Ballot, u64) {
        (self.ballot, self.seq)
    }
}

impl<K: Kind> Entry<K> {
    pub fn mark(&self) -> Mark<K> {
        Mark { seq: self.seq, ballot: self.ballot, digest: self.digest.clone() }
    }
}

/// The row that a store keeps for a journal in addition to its entries.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Head<K: Kind> {
    /// The incarnation of the store in which this replica was last complete. It votes only in that incarnation (R5).
    pub incarnation: u64,
    /// The replica refuses promises and appends below this ballot.
    pub promised: Ballot,
    /// The last entry held. Its ballot is called `accepted` in the protocol.
    pub last: Mark<K>,
    pub committed: u64,
}

impl<K: Kind> Head<K> {
    /// The head of an empty journal, created while the store was in `incarnation`.
    pub fn empty(incarnation: u64) -> Self {
        Self { incarnation, promised: Ballot::default(), last: Mark::default(), committed: 0 }
    }
}
