//! The rules of a replica, as pure functions from the store's content to a write and a reply.
//!
//! The shell runs each function in one transaction: it locks the head row, reads the marks that the message
//! refers to, calls the function, executes [`Step::write`], commits, and only then sends [`Step::reply`]. If
//! the transaction failed or its outcome is unknown, the shell sends no reply.

use super::rules::{Rule, Rules};
use super::{Answer, Append, Ballot, Entry, Head, Kind, Mark, Reply, Request, Restore, Unable};

/// The registry's record of this region and the journal, as far as this region has received it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Standing {
    /// The epoch of the newest record received.
    pub epoch: u64,
    /// Whether that record lists this region in `replicas` or `prior`.
    pub member: bool,
    /// The incarnation that the registry assigned to this region's store (R5).
    pub incarnation: u64,
    /// Entries that the store holds from an incarnation before this one are void, even if committed: an
    /// operator gave the region up, and the other regions continued without it.
    pub disowned: u64,
}

/// The marks of the stored entries. A shell need only load those from `prev` to the end of the message.
pub trait Held<K: Kind> {
    fn mark(&self, seq: u64) -> Option<Mark<K>>;
}

impl<K: Kind> Held<K> for std::collections::BTreeMap<u64, Mark<K>> {
    fn mark(&self, seq: u64) -> Option<Mark<K>> {
        self.get(&seq).cloned()
    }
}

/// The changes of one transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write<K: Kind> {
    /// First delete every entry after this number.
    pub cut_after: Option<u64>,
    pub add: Vec<Entry<K>>,
    /// The new head row.
    pub head: Head<K>,
}

/// The write must be durable before the reply is sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step<K: Kind> {
    pub write: Option<Write<K>>,
    pub reply: Reply<K>,
}

/// One replica, in the transaction that handles one message.
pub struct Replica<'a, K: Kind, H> {
    pub rules: K::Rules,
    pub standing: Standing,
    pub head: &'a Head<K>,
    pub held: &'a H,
}

impl<K: Kind, H: Held<K>> Replica<'_, K, H> {
    /// Handles every request except Fetch, which only reads entries: see [`Self::fetched`].
    pub fn handle(&self, request: Request<K>) -> Step<K> {
        match request {
            Request::Prepare { ballot } => self.prepare(ballot),
            Request::Append(append) => self.append(append),
            Request::Extend(append) => self.extend(append),
            Request::Report { ballot } => self.report(ballot),
            Request::Fetch { ballot, .. } => self.answer(ballot, Answer::Unable(Unable::Unknown)),
        }
    }

    /// Promises the ballot, or refuses one below the present promise. An equal ballot is a repetition of the
    /// same message, and the reply contains the present head.
    pub fn prepare(&self, ballot: Ballot) -> Step<K> {
        if let Some(why) = self.unable(ballot) {
            return self.answer(ballot, Answer::Unable(why));
        }
        if ballot < self.head.promised && self.rules.holds(Rule::PrepareBelowPromise) {
            return self.answer(ballot, Answer::Refused { promised: self.head.promised });
        }
        let head = Head { promised: ballot, ..self.head.clone() };
        let write = self.rules.holds(Rule::PromiseDurable).then(|| head.clone());
        self.step(
            ballot,
            write.and_then(|head| self.changed(None, Vec::new(), head)),
            Answer::Promise { head },
        )
    }

    /// Raft's AppendEntries: the previous entry must match. Then compares entry by entry, and replaces the
    /// log from the first difference on.
    pub fn append(&self, append: Append<K>) -> Step<K> {
        let ballot = append.ballot;
        if let Some(why) = self.unable(ballot) {
            return self.answer(ballot, Answer::Unable(why));
        }
        if ballot < self.head.promised && self.rules.holds(Rule::AppendBelowPromise) {
            return self.answer(ballot, Answer::Refused { promised: self.head.promised });
        }
        let incarnation = self.head.incarnation;
        self.merge(append, incarnation, false)
    }

    /// An append that requires the head to match exactly. Otherwise it replies [`Answer::Mismatch`] or
    /// refuses, and writes nothing. Whenever it writes, [`Self::append`] would write the same.
    pub fn extend(&self, append: Append<K>) -> Step<K> {
        let (ballot, head) = (append.ballot, self.head);
        let own = head.promised == ballot || !self.rules.holds(Rule::PromiseDurable);
        if self.unable(ballot).is_none() && ballot >= head.promised && (!own || head.last != append.prev) {
            return self.answer(ballot, self.mismatch(append.sent));
        }
        self.append(append)
    }

    /// For a store in recovery (R5): durably promises at least `ballot`, then reports the head. A higher
    /// promise is no reason to refuse: it also fences everything that the recovering store may have lost.
    pub fn report(&self, ballot: Ballot) -> Step<K> {
        if let Some(why) = self.unable(ballot) {
            return self.answer(ballot, Answer::Unable(why));
        }
        let mut head = self.head.clone();
        if self.rules.holds(Rule::ReportsPromise) {
            head.promised = head.promised.max(ballot);
        }
        self.step(ballot, self.changed(None, Vec::new(), head.clone()), Answer::Reported { head })
    }

    /// Stores the log that the other replicas reported, the promise and the new incarnation in one
    /// transaction; the replica may then vote again. A disowned store keeps no other entries, even those it
    /// had marked as committed.
    pub fn restore(&self, restore: Restore<K>) -> Step<K> {
        let disowned = self.head.incarnation < self.standing.disowned;
        self.merge(restore.append, restore.incarnation, disowned)
    }

    /// The reply to Fetch, built from one consistent read. `before` is the mark of the entry `after`.
    pub fn fetched(&self, ballot: Ballot, before: Option<Mark<K>>, entries: Vec<Entry<K>>) -> Reply<K> {
        let promised = self.head.promised;
        let answer = match (self.unable(ballot), before) {
            (Some(why), _) => Answer::Unable(why),
            (None, None) => Answer::Unable(Unable::Unknown),
            (None, Some(before)) => Answer::Entries { promised, before, entries },
        };
        self.answer(ballot, answer).reply
    }

    /// A replica serves a journal only if a registry record as new as the ballot lists it, and only while its
    /// store is complete (R5).
    fn unable(&self, ballot: Ballot) -> Option<Unable> {
        if self.standing.epoch < ballot.epoch || !self.standing.member {
            return Some(Unable::NotReplica);
        }
        let whole = self.head.incarnation == self.standing.incarnation;
        (!whole && self.rules.holds(Rule::RecoverFirst)).then_some(Unable::Recovering)
    }

    fn merge(&self, append: Append<K>, incarnation: u64, disowned: bool) -> Step<K> {
        let (ballot, sent) = (append.ballot, append.sent);
        if !append.is_sound() {
            return self.answer(ballot, Answer::Unable(Unable::Malformed));
        }
        if !self.holds(&append.prev) {
            return self.answer(ballot, self.mismatch(sent));
        }
        let upto = append.upto();
        let same = append.entries.iter().take_while(|entry| {
            let held = self.held.mark(entry.seq);
            held.is_some_and(|held| self.is_same(&held, &entry.mark()))
        });
        let first_new = same.count();
        let kept_upto = append.prev.seq + first_new as u64;
        let add: Vec<Entry<K>> = append.entries.into_iter().skip(first_new).collect();
        let conflicts = !add.is_empty() && self.head.last.seq > kept_upto;
        let longer = self.head.last.seq > kept_upto;
        let shortens = longer && (disowned || !self.rules.holds(Rule::TruncateOnConflict));
        let cut_after = (conflicts || shortens).then_some(kept_upto);
        let committed = if disowned { self.head.committed.min(kept_upto) } else { self.head.committed };
        if cut_after.is_some_and(|upto| upto < committed) {
            return self.answer(ballot, Answer::Unable(Unable::Contradiction));
        }
        let last = match (add.last(), cut_after) {
            (Some(entry), _) => entry.mark(),
            (None, Some(upto)) => self.held.mark(upto).unwrap_or_default(),
            (None, None) => self.head.last.clone(),
        };
        let head = Head {
            incarnation,
            promised: self.head.promised.max(ballot),
            committed: committed.max(append.committed.min(upto)),
            last,
        };
        let answered = if self.rules.holds(Rule::UptoOfMessage) { upto } else { head.last.seq };
        self.step(ballot, self.changed(cut_after, add, head), Answer::Appended { upto: answered, sent })
    }

    fn holds(&self, prev: &Mark<K>) -> bool {
        if !self.rules.holds(Rule::PrevChecked) {
            return true;
        }
        let held = if prev.seq == 0 { Some(Mark::default()) } else { self.held.mark(prev.seq) };
        held.is_some_and(|held| self.is_same(&held, prev))
    }

    fn is_same(&self, held: &Mark<K>, sent: &Mark<K>) -> bool {
        held == sent || !self.rules.holds(Rule::MatchByBallotAndHash)
    }

    fn mismatch(&self, sent: u64) -> Answer<K> {
        Answer::Mismatch { last: self.head.last.clone(), committed: self.head.committed, sent }
    }

    fn changed(&self, cut_after: Option<u64>, add: Vec<Entry<K>>, head: Head<K>) -> Option<Write<K>> {
        (cut_after.is_some() || !add.is_empty() || head != *self.head).then_some(Write {
            cut_after,
            add,
            head,
        })
    }

    fn answer(&self, ballot: Ballot, answer: Answer<K>) -> Step<K> {
        self.step(ballot, None, answer)
    }

    fn step(&self, ballot: Ballot, write: Option<Write<K>>, answer: Answer<K>) -> Step<K> {
        // The incarnation that the store itself recorded. A leader with a newer registry record ignores the reply.
        let whole = self.rules.holds(Rule::RecoverFirst);
        let incarnation = if whole { self.head.incarnation } else { self.standing.incarnation };
        Step { write, reply: Reply { incarnation, ballot, answer } }
    }
}
