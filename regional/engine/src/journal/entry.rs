//! Entries as Postgres stores them, and as the reader returns them; and their hash chain.

use common::JournalId;
use domain::CommandRecord;
use jiff::Timestamp;
use replication::Ballot;
use ring::digest::{Context, SHA256};

/// A decoded entry, whose hash was checked against the entry before it.
#[derive(Clone, Debug, PartialEq)]
pub struct Decoded {
    pub journal: JournalId,
    pub seq: u64,
    pub ballot: Ballot,
    pub at: Timestamp,
    pub hash: Vec<u8>,
    pub groups: Vec<CommandRecord>,
}

/// A raw row of the journal. Nothing in it is trusted before [`Stored::read`] has checked it.
#[derive(Clone, Debug)]
pub struct Stored {
    pub seq: i64,
    /// Epoch, session, attempt.
    pub ballot: [i64; 3],
    pub at: Timestamp,
    pub format: i16,
    pub hash: Vec<u8>,
    pub events: Vec<u8>,
}

/// The hash of an entry: over the hash `before` it, its journal, number, ballot, format and events.
pub fn chain(
    before: &[u8],
    journal: JournalId,
    seq: u64,
    ballot: Ballot,
    format: i16,
    events: &[u8],
) -> Vec<u8> {
    // On processors without SHA instructions, `ring` is faster than `sha2`, and a replay hashes every entry.
    let mut hash = Context::new(&SHA256);
    hash.update(before);
    hash.update(journal.0.as_bytes());
    for number in [seq, ballot.epoch, ballot.session, ballot.attempt] {
        hash.update(&number.to_be_bytes());
    }
    hash.update(&format.to_be_bytes());
    hash.update(events);
    hash.finish().as_ref().to_vec()
}
