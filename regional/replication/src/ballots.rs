//! Ballots order the attempts to lead a journal. Each process draws its own.

use std::cmp::Ordering;

use serde::{Deserialize, Serialize};

use super::Kind;
use super::rules::{Rule, Rules};

/// Identifies one attempt of one process to lead one journal; ordered by epoch, then attempt, then session. Never reused.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Ballot {
    pub epoch: u64,
    pub session: u64,
    pub attempt: u64,
}

impl Ballot {
    /// The promise in the head of an archived journal. No ballot is higher, so no process can lead the journal or
    /// extend its journal here, however late a message arrives.
    pub const ARCHIVED: Self = Self { epoch: HIGHEST, session: HIGHEST, attempt: HIGHEST };
}

/// The highest number that the store can hold.
const HIGHEST: u64 = i64::MAX.cast_unsigned();

/// The attempt is compared before the session: a process that has run for longer must be able to take over
/// from a younger one by a higher attempt. The session only distinguishes equal attempts of two processes.
impl Ord for Ballot {
    fn cmp(&self, other: &Self) -> Ordering {
        let place = |ballot: &Self| (ballot.epoch, ballot.attempt, ballot.session);
        place(self).cmp(&place(other))
    }
}

impl PartialOrd for Ballot {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Draws the ballots of one process. A ballot belongs to one attempt and is never reused: when a process once
/// led again under the same ballot, it wrote two different entries with one (seq, ballot), and an
/// acknowledged one was lost.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballots<K: Kind> {
    session: u64,
    attempt: u64,
    rules: K::Rules,
}

impl<K: Kind> Ballots<K> {
    /// `session` is the number that the registry assigned to this process when it started (R6).
    pub fn new(session: u64, rules: K::Rules) -> Self {
        Self { session, attempt: 0, rules }
    }

    /// The ballot for the next attempt to lead any journal, at the journal's present epoch.
    pub fn next(&mut self, epoch: u64) -> Ballot {
        if self.attempt == 0 || self.rules.holds(Rule::BallotOnce) {
            self.attempt += 1;
        }
        Ballot { epoch, session: self.session, attempt: self.attempt }
    }

    pub fn session(&self) -> u64 {
        self.session
    }
}
