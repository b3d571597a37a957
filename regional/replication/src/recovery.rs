//! Recovers one journal's replica in a store that lost its tail (R5). The store may have lost entries and
//! promises, and a lost promise is as dangerous as a lost entry.
//!
//! The registry has recorded the store's new incarnation and raised the journal's epoch to `epoch`. Until recovery is
//! complete, the replica rejects every request. It requests the promise `(epoch, 0, 0)` from the other replicas, which
//! fences every promise and entry that it may have lost. It takes the greatest log that a strict majority of them
//! reports. One transaction then stores that log, the promise and the new incarnation.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::leader::{Fetched, Fetching, greatest};
use super::messages::{Answer, Append, Reply, Request, Restore};
use super::quorum::is_majority;
use super::rules::{Rule, Rules};
use super::{Ballot, Head, Kind, Mark, Term};

/// No other replica exists: the region stays read-only until its operator declares what was restored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Alone;

impl fmt::Display for Alone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("no other replica can report what this one has lost")
    }
}

impl std::error::Error for Alone {}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RecoveryEffect<K: Kind> {
    Send {
        to: K::Region,
        request: Request<K>,
    },
    /// To the local store, in one transaction ([`super::replica::Replica::restore`]). Recovery is complete after it.
    Restore(Restore<K>),
    /// A peer's log no longer matches its report. The next `resend` starts the recovery anew.
    Again,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Recovery<K: Kind> {
    rules: K::Rules,
    term: Term<K>,
    /// The head that the local store still has.
    own: Head<K>,
    phase: Phase<K>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Phase<K: Kind> {
    Collecting(BTreeMap<K::Region, Head<K>>),
    Fetching(Fetching<K>),
    Restoring(Restore<K>),
}

impl<K: Kind> Recovery<K> {
    /// `term` is the registry's record, from a linearizable read after the new incarnation was recorded; its
    /// ballot belongs to no session. `own` is the present head in the local store.
    pub fn start(
        rules: K::Rules,
        mut term: Term<K>,
        own: Head<K>,
    ) -> Result<(Self, Vec<RecoveryEffect<K>>), Alone> {
        term.ballot = Ballot { epoch: term.ballot.epoch, session: 0, attempt: 0 };
        term.replicas.remove(&term.own);
        term.prior.remove(&term.own);
        if term.replicas.is_empty() {
            return Err(Alone);
        }
        let recovery = Self { rules, term, own, phase: Phase::Collecting(BTreeMap::new()) };
        let effects = recovery.resend();
        Ok((recovery, effects))
    }

    pub fn ballot(&self) -> Ballot {
        self.term.ballot
    }

    /// Repeats the requests that have no reply yet.
    pub fn resend(&self) -> Vec<RecoveryEffect<K>> {
        let ballot = self.term.ballot;
        match &self.phase {
            Phase::Collecting(reports) => {
                let others: BTreeSet<&K::Region> = self.term.replicas.union(&self.term.prior).collect();
                let silent = others.into_iter().filter(|region| !reports.contains_key(region));
                let request_report = |to: &K::Region| RecoveryEffect::Send {
                    to: to.clone(),
                    request: Request::Report { ballot },
                };
                silent.map(request_report).collect()
            }
            Phase::Fetching(fetching) => {
                vec![RecoveryEffect::Send { to: fetching.from.clone(), request: fetching.request(ballot) }]
            }
            Phase::Restoring(restore) => vec![RecoveryEffect::Restore(restore.clone())],
        }
    }

    /// Handles a reply. Replies of stores that are in recovery themselves do not count.
    pub fn answered(&mut self, from: &K::Region, reply: Reply<K>) -> Vec<RecoveryEffect<K>> {
        let whole = self.term.incarnations.get(from) == Some(&reply.incarnation);
        let is_member = self.term.replicas.contains(from) || self.term.prior.contains(from);
        if reply.ballot != self.term.ballot || !is_member || !whole {
            return Vec::new();
        }
        match (&mut self.phase, reply.answer) {
            (Phase::Collecting(reports), Answer::Reported { head }) => {
                reports.insert(from.clone(), head);
                self.choose()
            }
            (Phase::Fetching(fetching), Answer::Entries { before, entries, .. })
                if *from == fetching.from =>
            {
                match fetching.page(&self.rules, before, entries) {
                    Fetched::More => self.resend(),
                    Fetched::All { prev, entries } => self.restore(prev, entries),
                    Fetched::Moved => {
                        self.phase = Phase::Collecting(BTreeMap::new());
                        vec![RecoveryEffect::Again]
                    }
                }
            }
            _ => Vec::new(),
        }
    }

    /// Requires a strict majority of the *other* replicas of each set: of three replicas, both others.
    fn choose(&mut self) -> Vec<RecoveryEffect<K>> {
        let Phase::Collecting(reports) = &self.phase else { return Vec::new() };
        let reported = |region: &K::Region| reports.contains_key(region);
        let enough = |of: &BTreeSet<K::Region>| {
            of.is_empty() || is_majority(of, reported) || !self.rules.holds(Rule::RecoveryMajority)
        };
        if !(enough(&self.term.replicas) && enough(&self.term.prior)) {
            return Vec::new();
        }
        let Some((from, best)) = greatest(&self.rules, reports, &self.term.own) else { return Vec::new() };
        if best.last == self.own.last || best.last.seq == 0 {
            let last = if best.last.seq == 0 { Mark::default() } else { best.last.clone() };
            return self.restore(last, Vec::new());
        }
        self.phase = Phase::Fetching(Fetching::new(from.clone(), best.last.clone(), self.own.committed));
        self.resend()
    }

    /// The log may contain entries of the present epoch's leader, above `(epoch, 0, 0)`. The promise must
    /// never be lower than the ballot of an entry held.
    fn restore(&mut self, prev: Mark<K>, entries: Vec<super::Entry<K>>) -> Vec<RecoveryEffect<K>> {
        let held = entries.last().map_or(prev.ballot, |entry| entry.ballot);
        let ballot = self.term.ballot.max(held);
        let append = Append { ballot, prev, entries, committed: 0, sent: 0 };
        let incarnation = self.term.incarnations.get(&self.term.own).copied().unwrap_or(0);
        self.phase = Phase::Restoring(Restore { append, incarnation });
        self.resend()
    }
}
