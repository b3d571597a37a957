//! One attempt of one process to lead a journal: it prepares, chooses a log, fetches the entries that the local store
//! lacks, begins with an entry of its own ballot, then extends the log and commits. The next attempt has a new ballot.
//!
//! Invariants: an entry commits only when a majority of the replicas holds it and it is of this ballot (Raft
//! §5.4.2); all entries before it commit with it. The local store is one replica like the others and counts
//! only by its own replies (R3). The shell must not reveal an entry before `Effect::Committed`.

mod choosing;
mod leading;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::messages::{Answer, Reply, Request, Unable};
use super::{Ballot, Kind, Mark};
use choosing::Choosing;
pub(super) use choosing::{Fetched, Fetching, greatest};
use leading::Leading;

/// The ballot of an attempt, and the registry's record of the journal at the ballot's epoch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Term<K: Kind> {
    pub ballot: Ballot,
    pub own: K::Region,
    pub replicas: BTreeSet<K::Region>,
    /// The previous replica set while a change of it is not settled; otherwise empty.
    pub prior: BTreeSet<K::Region>,
    /// The incarnation of each region's store at that epoch. Replies from another incarnation do not count (R5).
    pub incarnations: BTreeMap<K::Region, u64>,
}

/// Limits on messages and memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Limits {
    /// The size of the entries in one message, in the unit of [`Kind::weight`]. A message may always carry one entry.
    pub message: usize,
    /// The size of the entries kept in memory for slow followers. Older entries are read from the local store.
    pub kept: usize,
    /// The number of entries sent to a follower and not yet acknowledged.
    pub under_way: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self { message: 1 << 20, kept: 4 << 20, under_way: 64 }
    }
}

/// What the shell must do, in this order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Effect<K: Kind> {
    /// Send to a peer or, if `to` is the local region, to the local store.
    Send { to: K::Region, request: Request<K> },
    /// The local store holds the chosen log up to this entry. Fold the log, then call [`Leader::begin`].
    Chosen { last: Mark<K> },
    /// All entries up to here are committed: apply, respond, publish. Never do so earlier (R1).
    Committed { upto: u64 },
    /// Report to the registry, which accepts it only for the journal's present epoch. Repeated until the
    /// registry has recorded it.
    Settled { epoch: u64 },
    /// The attempt is over. The outcome of entries in flight is unknown; they have not failed.
    Stopped(Why),
}

/// Why an attempt ended.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Why {
    /// A replica has promised a later ballot.
    Refused { promised: Ballot },
    /// The local store is not as this leader left it.
    OwnStore,
    /// The region that promised the chosen log no longer holds it.
    LogMoved,
    /// The registry has another epoch for the journal, or closed this process's session.
    Registry,
    /// A replica's committed entries contradict the chosen log. An operator must investigate.
    Contradiction,
}

/// The attempt does not lead: not yet, or no longer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotLeading;

impl fmt::Display for NotLeading {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("this attempt does not lead the show")
    }
}

impl std::error::Error for NotLeading {}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Leader<K: Kind> {
    rules: K::Rules,
    limits: Limits,
    term: Term<K>,
    phase: Phase<K>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Phase<K: Kind> {
    Choosing(Choosing<K>),
    /// The local store holds the chosen log; the leader's first entry is not written yet.
    Chosen {
        last: Mark<K>,
        committed: u64,
    },
    Leading(Leading<K>),
    Stopped,
}

impl<K: Kind> Leader<K> {
    /// Sends Prepare to every replica of both sets.
    pub fn start(rules: K::Rules, limits: Limits, term: Term<K>) -> (Self, Vec<Effect<K>>) {
        let phase = Phase::Choosing(Choosing::default());
        let mut leader = Self { rules, limits, term, phase };
        let effects = leader.resend_all();
        (leader, effects)
    }

    pub fn ballot(&self) -> Ballot {
        self.term.ballot
    }

    pub fn is_leading(&self) -> bool {
        matches!(self.phase, Phase::Leading(_))
    }

    pub fn is_stopped(&self) -> bool {
        matches!(self.phase, Phase::Stopped)
    }

    /// Whether the log is chosen and the shell must call [`Self::begin`].
    pub fn is_chosen(&self) -> bool {
        matches!(self.phase, Phase::Chosen { .. })
    }

    /// The number of the last entry committed under this leader; 0 before its first.
    pub fn committed(&self) -> u64 {
        if let Phase::Leading(leading) = &self.phase { leading.committed() } else { 0 }
    }

    /// Handles a reply. Ignores replies to other attempts, from regions without a replica, and from before a
    /// store's loss (R5).
    pub fn answered(&mut self, from: &K::Region, reply: Reply<K>) -> Vec<Effect<K>> {
        if reply.ballot != self.term.ballot || !self.counts(from, reply.incarnation) {
            return Vec::new();
        }
        match reply.answer {
            // A higher promise ends the attempt in every phase.
            Answer::Refused { promised } => self.stop(Why::Refused { promised }),
            Answer::Unable(Unable::Contradiction) => self.stop(Why::Contradiction),
            Answer::Unable(_) | Answer::Reported { .. } => Vec::new(),
            answer => match &mut self.phase {
                Phase::Choosing(choosing) => {
                    let outcome = choosing.answered(&self.rules, &self.term, from, answer);
                    self.settle(outcome)
                }
                Phase::Leading(leading) => {
                    let outcome = leading.answered(&self.rules, &self.limits, &self.term, from, answer);
                    outcome.unwrap_or_else(|why| self.stop(why))
                }
                Phase::Chosen { .. } | Phase::Stopped => Vec::new(),
            },
        }
    }

    /// Begins to lead with `led`, an entry of this ballot. When it commits, all entries before it commit too.
    ///
    /// `now` is the process's own clock in milliseconds, which keeps running while the machine sleeps (R12).
    /// It only decides when to repeat messages and how reads are answered.
    pub fn begin(&mut self, led: K::Payload, now: u64) -> Vec<Effect<K>> {
        let Phase::Chosen { last, committed } = &self.phase else { return Vec::new() };
        let (leading, effects) =
            Leading::begin(&self.rules, &self.limits, &self.term, last.clone(), *committed, led, now);
        self.phase = Phase::Leading(leading);
        effects
    }

    /// Updates the clock. Later messages carry this time.
    pub fn clock(&mut self, now: u64) {
        if let Phase::Leading(leading) = &mut self.phase {
            leading.clock(now);
        }
    }

    /// Appends one entry; several may be in flight. Returns the entry's number, which [`Effect::Committed`]
    /// later reaches.
    pub fn propose(&mut self, payload: K::Payload) -> Result<(u64, Vec<Effect<K>>), NotLeading> {
        let Phase::Leading(leading) = &mut self.phase else { return Err(NotLeading) };
        Ok(leading.propose(&self.rules, &self.limits, &self.term, payload))
    }

    /// Repeats to one region what it has not acknowledged, or sends a heartbeat. Called after a connection
    /// was restored, and by [`Self::tick`].
    pub fn resend(&mut self, region: &K::Region) -> Vec<Effect<K>> {
        match &mut self.phase {
            Phase::Choosing(choosing) => choosing.resend(&self.term, region),
            Phase::Leading(leading) => leading.resend(&self.limits, &self.term, region),
            Phase::Chosen { .. } | Phase::Stopped => Vec::new(),
        }
    }

    /// The local store's transaction ended with an unknown outcome. Repeats the same write from memory under the same
    /// ballot; the write counts when *the repetition* succeeds (R2, R3). No command is decided again.
    pub fn own_unknown(&mut self) -> Vec<Effect<K>> {
        let own = self.term.own.clone();
        self.resend(&own)
    }

    /// Sends what is due by time alone: heartbeats, and repetitions of unacknowledged messages.
    pub fn tick(&mut self, now: u64) -> Vec<Effect<K>> {
        match &mut self.phase {
            Phase::Leading(leading) => leading.tick(&self.limits, &self.term, now),
            _ => Vec::new(),
        }
    }

    /// When [`Self::tick`] next has something to send, on the clock of its `now`. `None`: not before another
    /// event. `reachable` returns whether a region can currently receive messages.
    pub fn next_tick(&self, reachable: impl Fn(&K::Region) -> bool) -> Option<u64> {
        match &self.phase {
            Phase::Leading(leading) => leading.next_tick(&self.term, reachable),
            _ => None,
        }
    }

    /// The number of the log's last entry, committed or not; 0 before a log is chosen.
    pub fn last_seq(&self) -> u64 {
        match &self.phase {
            Phase::Leading(leading) => leading.last_seq(),
            Phase::Chosen { last, .. } => last.seq,
            _ => 0,
        }
    }

    /// The number of entries of this leader's log that each replica is known to lack.
    pub fn lags(&self) -> impl Iterator<Item = (&K::Region, u64)> {
        let lags = if let Phase::Leading(leading) = &self.phase { Some(leading.lags()) } else { None };
        lags.into_iter().flatten()
    }

    /// The ballot and the registry record of this attempt.
    pub fn term(&self) -> &Term<K> {
        &self.term
    }

    /// Repeats all unacknowledged messages to all regions.
    pub fn resend_all(&mut self) -> Vec<Effect<K>> {
        let all: BTreeSet<K::Region> = self.term.replicas.union(&self.term.prior).cloned().collect();
        all.iter().flat_map(|region| self.resend(region)).collect()
    }

    /// Handles the registry's record of the journal. A later epoch ends the attempt; the same epoch without a
    /// `prior` means that the change of replicas is settled.
    pub fn registry_changed(&mut self, epoch: u64, has_prior: bool) -> Vec<Effect<K>> {
        if epoch > self.term.ballot.epoch {
            return self.stop(Why::Registry);
        }
        if epoch == self.term.ballot.epoch
            && !has_prior
            && let Phase::Leading(leading) = &mut self.phase
        {
            leading.settled();
        }
        Vec::new()
    }

    /// Ends the attempt: the session is closed, or the shell has another reason.
    pub fn stop(&mut self, why: Why) -> Vec<Effect<K>> {
        if self.is_stopped() {
            return Vec::new();
        }
        self.phase = Phase::Stopped;
        vec![Effect::Stopped(why)]
    }

    /// The latest time for which a majority of the replicas has replied to a message sent at that time or
    /// later. Until then no later leader existed.
    pub fn lease_start(&self) -> Option<u64> {
        match &self.phase {
            Phase::Leading(leading) => leading.lease.since(&self.term.replicas),
            _ => None,
        }
    }

    /// Whether no later leader existed `lease` milliseconds ago: a majority of the replicas has replied to a
    /// message sent since.
    pub fn holds_lease(&self, now: u64, lease: u64) -> bool {
        match &self.phase {
            Phase::Leading(leading) => leading.lease.is_held(&self.term.replicas, now, lease),
            _ => false,
        }
    }

    fn counts(&self, from: &K::Region, incarnation: u64) -> bool {
        use super::rules::{Rule, Rules};
        let is_member = self.term.replicas.contains(from) || self.term.prior.contains(from);
        let whole = self.term.incarnations.get(from) == Some(&incarnation);
        is_member && (whole || !self.rules.holds(Rule::IncarnationCounts))
    }

    fn settle(&mut self, outcome: choosing::Outcome<K>) -> Vec<Effect<K>> {
        match outcome {
            choosing::Outcome::Going(effects) => effects,
            choosing::Outcome::Chosen { last, committed } => {
                self.phase = Phase::Chosen { last: last.clone(), committed };
                vec![Effect::Chosen { last }]
            }
            choosing::Outcome::Failed(why) => self.stop(why),
        }
    }
}
