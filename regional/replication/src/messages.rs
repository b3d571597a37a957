//! The messages that regions exchange about one journal. A leader uses the same messages for its local store.
//!
//! Every request carries a ballot and every reply repeats it, so that the leader can match late replies to
//! its attempt. A receiver must validate every message: see [`super::replica`].

use super::{Ballot, Entry, Head, Kind, Mark};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request<K: Kind> {
    /// Requests a promise.
    Prepare { ballot: Ballot },
    /// Extends the journal. Without entries it checks that the replica's journal reaches `prev`.
    Append(Append<K>),
    /// An [`Request::Append`] that succeeds only if the head is exactly as the leader last left it, like a
    /// compare-and-set. A leader sends its batches to its local store in this form.
    Extend(Append<K>),
    /// Requests the entries after number `after`, as many as fit into one message.
    Fetch { ballot: Ballot, after: u64 },
    /// Requests a promise and the head, for a store in recovery. A replica never refuses it because of a
    /// higher promise (R5).
    Report { ballot: Ballot },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Append<K: Kind> {
    pub ballot: Ballot,
    pub prev: Mark<K>,
    pub entries: Vec<Entry<K>>,
    pub committed: u64,
    /// The sender's clock at sending, in milliseconds. The reply repeats it unchanged, for the read lease (R12).
    pub sent: u64,
}

impl<K: Kind> Append<K> {
    /// The number of the last entry that this message covers.
    pub fn upto(&self) -> u64 {
        self.prev.seq + self.entries.len() as u64
    }

    /// Whether the entries chain from `prev` without a gap, and none has a later ballot than the message.
    pub fn is_sound(&self) -> bool {
        let mut before = self.prev.clone();
        self.entries.iter().all(|entry| {
            let follows = before.precedes(entry) && entry.ballot <= self.ballot;
            before = entry.mark();
            follows
        })
    }
}

/// An answer with the incarnation of the replying store: replies from before a store's loss do not count.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Reply<K: Kind> {
    pub incarnation: u64,
    pub ballot: Ballot,
    pub answer: Answer<K>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer<K: Kind> {
    /// To Prepare. `head` is the head at the time of the promise.
    Promise { head: Head<K> },
    /// To Append: the store holds the message's entries up to `upto`. It may hold more entries after that.
    Appended { upto: u64, sent: u64 },
    /// To Append: the store does not hold the entry `prev`. Its log matches the sender's up to `last` if the
    /// sender holds `last` too, and up to `committed` in any case.
    Mismatch { last: Mark<K>, committed: u64, sent: u64 },
    /// The replica has promised a later ballot.
    Refused { promised: Ballot },
    /// To Fetch. From `promised` a leader sees whether another attempt has taken over its local store.
    Entries { promised: Ballot, before: Mark<K>, entries: Vec<Entry<K>> },
    /// To Report: the promise is durable, and at least the requested ballot.
    Reported { head: Head<K> },
    /// The replica changed nothing. The leader need not stop.
    Unable(Unable),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Unable {
    /// This region holds no replica of the journal, or its registry state is older than the ballot.
    NotReplica,
    /// The store lost its tail and has not yet recovered this journal (R5).
    Recovering,
    /// The message is inconsistent.
    Malformed,
    /// The message would drop a committed entry. The replica rejects it, and an operator must investigate.
    Contradiction,
    /// To Fetch: the store does not hold the entry `after`.
    Unknown,
}

/// Restores a recovering replica: one transaction in its local store, never sent as a message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Restore<K: Kind> {
    pub append: Append<K>,
    /// The incarnation in which the replica may vote again.
    pub incarnation: u64,
}
