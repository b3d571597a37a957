//! The second phase of an attempt to lead: extends the log, replicates it to the followers and commits entries.

use std::collections::{BTreeMap, VecDeque};

use super::{Effect, Limits, Term, Why};
use crate::lease::Lease;
use crate::messages::{Answer, Append, Request};
use crate::progress::{Progress, Sending};
use crate::quorum::majority_reached;
use crate::rules::{Rule, Rules};
use crate::{Ballot, Entry, Kind, Mark};

/// The longest delay before a follower receives a new committed mark, if no Append carries it sooner.
const HEARTBEAT_MS: u64 = 100;
/// The pause before the leader repeats a message that has no reply.
const REPEAT_MS: u64 = 500;
/// The pause before the leader repeats a committed mark that was not acknowledged. It is long because no
/// request waits for it, and a store that is slow to reply is already overloaded.
const RESEND_COMMIT_MS: u64 = 2_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Leading<K: Kind> {
    /// The mark before the first entry in `window`.
    base: Mark<K>,
    window: VecDeque<Entry<K>>,
    window_weight: usize,
    /// The number of the first entry of this ballot.
    led: u64,
    /// The committed mark that was known when this leader began. It is sent to followers, but causes no effects here.
    inherited: u64,
    /// The last entry committed under this ballot; 0 before the first.
    committed: u64,
    progress: BTreeMap<K::Region, Progress>,
    pub lease: Lease<K::Region>,
    /// Whether the registry has yet to record `Settled`.
    unsettled: bool,
    /// The latest time passed in. Messages carry it as their sending time, so that a lease never counts from
    /// after the sending.
    now: u64,
}

type Outcome<K> = Result<Vec<Effect<K>>, Why>;

impl<K: Kind> Leading<K> {
    pub fn begin(
        rules: &K::Rules,
        limits: &Limits,
        term: &Term<K>,
        last: Mark<K>,
        inherited: u64,
        led: K::Payload,
        now: u64,
    ) -> (Self, Vec<Effect<K>>) {
        let next = last.seq + 1;
        let mut leading = Self {
            base: last,
            window: VecDeque::new(),
            window_weight: 0,
            led: next,
            inherited,
            committed: 0,
            progress: term.replicas.iter().map(|r| (r.clone(), Progress::new(next))).collect(),
            lease: Lease::new(),
            unsettled: !term.prior.is_empty(),
            now,
        };
        let mut effects = Vec::new();
        if rules.holds(Rule::LedEntry) {
            leading.push(term.ballot, led);
            leading.own_write(rules, term, &mut effects);
        } else {
            leading.led = 0;
        }
        if leading.unsettled && !rules.holds(Rule::SettledAfterLed) {
            effects.push(Effect::Settled { epoch: term.ballot.epoch });
        }
        for region in &term.replicas {
            if *region != term.own || !rules.holds(Rule::LedEntry) {
                leading.send(limits, term, region, &mut effects);
            }
        }
        leading.commit(rules, term, &mut effects);
        (leading, effects)
    }

    pub fn committed(&self) -> u64 {
        self.committed
    }

    pub fn clock(&mut self, now: u64) {
        self.now = self.now.max(now);
    }

    pub fn settled(&mut self) {
        self.unsettled = false;
    }

    pub fn propose(
        &mut self,
        rules: &K::Rules,
        limits: &Limits,
        term: &Term<K>,
        payload: K::Payload,
    ) -> (u64, Vec<Effect<K>>) {
        let mut effects = Vec::new();
        self.push(term.ballot, payload);
        self.own_write(rules, term, &mut effects);
        let seq = self.last_seq();
        for region in &term.replicas {
            let is_streaming = self.progress.get(region).is_some_and(|p| p.state == Sending::Streaming);
            if *region != term.own && is_streaming {
                self.stream(limits, term, region, &mut effects);
            }
        }
        self.commit(rules, term, &mut effects);
        (seq, effects)
    }

    pub fn answered(
        &mut self,
        rules: &K::Rules,
        limits: &Limits,
        term: &Term<K>,
        from: &K::Region,
        answer: Answer<K>,
    ) -> Outcome<K> {
        let mut effects = Vec::new();
        match answer {
            Answer::Appended { upto, sent } => {
                self.lease.answered(from, sent);
                let last = self.last_seq();
                let Some(progress) = self.progress.get_mut(from) else { return Ok(effects) };
                // No replica can hold more of this log than exists.
                let upto = if rules.holds(Rule::UptoOfMessage) { upto.min(last) } else { upto };
                progress.appended(upto);
                progress.answered(upto, sent);
                self.commit(rules, term, &mut effects);
                if *from != term.own {
                    self.stream(limits, term, from, &mut effects);
                }
                self.forget(limits, term);
            }
            // This leader wrote the previous entry, or it is committed. So another process changed the store.
            Answer::Mismatch { .. } if *from == term.own => return Err(Why::OwnStore),
            Answer::Mismatch { last, committed, sent } => {
                self.lease.answered(from, sent);
                let prev = if self.mark(last.seq).as_ref() == Some(&last) { last.seq } else { committed };
                let Some(progress) = self.progress.get_mut(from) else { return Ok(effects) };
                // A late reply, from before the leader found where the logs diverge.
                let is_late = progress.matched > 0 && progress.matched >= prev;
                if is_late || progress.state == Sending::Loading {
                    return Ok(effects);
                }
                progress.next = prev + 1;
                progress.state = Sending::Probing;
                self.send(limits, term, from, &mut effects);
            }
            Answer::Entries { promised, before, entries } if *from == term.own => {
                // Another attempt has taken over the local store, which may no longer hold this leader's log.
                if promised != term.ballot {
                    return Err(Why::OwnStore);
                }
                self.loaded(term, &before, &entries, &mut effects);
            }
            _ => {}
        }
        Ok(effects)
    }

    /// Sends a follower the entries that it has not acknowledged, or a heartbeat if there are none. Repeats
    /// to the local store the writes whose transaction returned no result.
    pub fn resend(&mut self, limits: &Limits, term: &Term<K>, region: &K::Region) -> Vec<Effect<K>> {
        let mut effects = Vec::new();
        let (led, last) = (self.led, self.last_seq());
        let Some(progress) = self.progress.get_mut(region) else { return effects };
        // A follower that has acknowledged every entry stays in streaming mode, so that the next proposal
        // need not wait for the reply to this heartbeat.
        if progress.matched < last || progress.state != Sending::Streaming {
            progress.again(led);
        }
        self.send(limits, term, region, &mut effects);
        effects
    }

    /// When [`Self::tick`] will next have a message for a reachable replica. `None` once all reachable replicas have
    /// acknowledged every entry and the committed mark. The lease then expires, and the next read renews it.
    pub fn next_tick(&self, term: &Term<K>, reachable: impl Fn(&K::Region) -> bool) -> Option<u64> {
        let (last, known) = (self.last_seq(), self.known_committed());
        let due = |(region, progress): (&K::Region, &Progress)| {
            let own = *region == term.own;
            let wait = match progress.matched < last {
                // The result of the local store's transaction arrives without a repetition.
                true if own => return None,
                true => REPEAT_MS,
                false if progress.commit_sent < known => HEARTBEAT_MS,
                false if progress.commit_acknowledged < known => RESEND_COMMIT_MS,
                false => return None,
            };
            (own || reachable(region)).then_some(progress.last_sent + wait)
        };
        let settled = (self.unsettled && self.committed > 0).then_some(self.now + REPEAT_MS);
        self.progress.iter().filter_map(due).chain(settled).min()
    }

    /// The number of entries that each replica is known to lack.
    pub fn lags(&self) -> impl Iterator<Item = (&K::Region, u64)> {
        let last = self.last_seq();
        self.progress.iter().map(move |(region, progress)| (region, last.saturating_sub(progress.matched)))
    }

    pub fn tick(&mut self, limits: &Limits, term: &Term<K>, now: u64) -> Vec<Effect<K>> {
        self.clock(now);
        let (last, known) = (self.last_seq(), self.known_committed());
        let is_due = |progress: &Progress| {
            let since = now.saturating_sub(progress.last_sent);
            let unanswered = progress.matched < last;
            since >= REPEAT_MS || (since >= HEARTBEAT_MS && !unanswered && progress.commit_sent < known)
        };
        let due: Vec<K::Region> =
            self.progress.iter().filter(|(_, p)| is_due(p)).map(|(r, _)| r.clone()).collect();
        let mut effects: Vec<Effect<K>> =
            due.iter().flat_map(|region| self.resend(limits, term, region)).collect();
        if self.unsettled && self.committed > 0 {
            effects.push(Effect::Settled { epoch: term.ballot.epoch });
        }
        effects
    }

    fn push(&mut self, ballot: Ballot, payload: K::Payload) {
        let entry = self.last_mark().next(ballot, payload);
        self.window_weight += K::weight(&entry.payload);
        self.window.push_back(entry);
    }

    /// Sends the last entry to the local store, as a compare-and-set on the head that the previous entry left.
    fn own_write(&mut self, rules: &K::Rules, term: &Term<K>, effects: &mut Vec<Effect<K>>) {
        let Some(entry) = self.window.back().cloned() else { return };
        let Some(prev) = self.mark(entry.seq - 1) else { return };
        let (seq, now) = (entry.seq, self.now);
        let commit_sent = self.committed_with(term, &term.own, seq);
        let append =
            Append { ballot: term.ballot, prev, entries: vec![entry], committed: commit_sent, sent: now };
        effects.push(Effect::Send { to: term.own.clone(), request: Request::Extend(append) });
        if let Some(progress) = self.progress.get_mut(&term.own) {
            progress.next = seq + 1;
            progress.record_sent(commit_sent, now);
            if !rules.holds(Rule::OwnResult) {
                progress.appended(seq);
            }
        }
    }

    /// Sends further entries while the follower keeps up.
    fn stream(&mut self, limits: &Limits, term: &Term<K>, region: &K::Region, effects: &mut Vec<Effect<K>>) {
        loop {
            let last = self.last_seq();
            let Some(progress) = self.progress.get(region) else { return };
            let under_way = progress.next.saturating_sub(progress.matched + 1);
            let is_open = progress.state == Sending::Streaming && under_way < limits.under_way;
            if !is_open || progress.next > last {
                return;
            }
            self.send(limits, term, region, effects);
        }
    }

    /// Sends one message that begins at `next`. If memory no longer holds those entries, reads them from the
    /// local store first.
    fn send(&mut self, limits: &Limits, term: &Term<K>, region: &K::Region, effects: &mut Vec<Effect<K>>) {
        let now = self.now;
        let Some(after) = self.progress.get(region).map(|progress| progress.next - 1) else { return };
        let prev = self.mark(after);
        let entries = if prev.is_some() { self.page(limits, after) } else { Vec::new() };
        let committed = self.committed_with(term, region, after + entries.len() as u64);
        let Some(progress) = self.progress.get_mut(region) else { return };
        let Some(prev) = prev else {
            (progress.state, progress.last_sent) = (Sending::Loading, now);
            let request = Request::Fetch { ballot: term.ballot, after };
            effects.push(Effect::Send { to: term.own.clone(), request });
            return;
        };
        progress.next = after + entries.len() as u64 + 1;
        progress.record_sent(committed, now);
        let append = Append { ballot: term.ballot, prev, entries, committed, sent: now };
        effects.push(Effect::Send { to: region.clone(), request: Request::Append(append) });
    }

    /// Sends entries read from the local store to every follower that waits for exactly these.
    fn loaded(
        &mut self,
        term: &Term<K>,
        before: &Mark<K>,
        entries: &[Entry<K>],
        effects: &mut Vec<Effect<K>>,
    ) {
        let committed = self.known_committed();
        for (region, progress) in &mut self.progress {
            if progress.state != Sending::Loading || progress.next != before.seq + 1 {
                continue;
            }
            progress.state = Sending::Probing;
            progress.next += entries.len() as u64;
            let sent = progress.last_sent;
            progress.record_sent(committed, sent);
            let append = Append {
                ballot: term.ballot,
                prev: before.clone(),
                entries: entries.to_vec(),
                committed,
                sent,
            };
            effects.push(Effect::Send { to: region.clone(), request: Request::Append(append) });
        }
    }

    /// Commits up to the greatest number that a majority holds, if that entry is of this ballot (Raft §5.4.2).
    fn commit(&mut self, rules: &K::Rules, term: &Term<K>, effects: &mut Vec<Effect<K>>) {
        let matched = |region: &K::Region| self.progress.get(region).map_or(0, |p| p.matched);
        let reached = if rules.holds(Rule::QuorumCommits) {
            majority_reached(&term.replicas, matched)
        } else {
            matched(&term.own)
        };
        let reached = reached.min(self.last_seq());
        if reached <= self.committed || (reached < self.led && rules.holds(Rule::OwnBallotOnly)) {
            return;
        }
        let first = self.committed == 0;
        self.committed = reached;
        effects.push(Effect::Committed { upto: reached });
        if first && self.unsettled {
            effects.push(Effect::Settled { epoch: term.ballot.epoch });
        }
    }

    /// Evicts entries that every replica holds and, when memory is full, all committed ones. Keeps those that
    /// the local store has not acknowledged, because the leader may have to repeat them.
    fn forget(&mut self, limits: &Limits, term: &Term<K>) {
        let all = self.progress.values().map(|p| p.matched).min().unwrap_or(0);
        let own = self.progress.get(&term.own).map_or(0, |p| p.matched);
        while let Some(entry) = self.window.front() {
            let done = entry.seq <= self.committed.min(own);
            if !done || (entry.seq > all && self.window_weight <= limits.kept) {
                return;
            }
            self.base = entry.mark();
            self.window_weight -= K::weight(&entry.payload);
            self.window.pop_front();
        }
    }

    /// The entries after `after` that fit into one message.
    fn page(&self, limits: &Limits, after: u64) -> Vec<Entry<K>> {
        let mut weight = 0;
        let behind = self.window.iter().filter(|entry| entry.seq > after);
        let fits = behind.take_while(|entry| {
            let is_first = weight == 0;
            weight += K::weight(&entry.payload).max(1);
            is_first || weight <= limits.message
        });
        fits.cloned().collect()
    }

    fn mark(&self, seq: u64) -> Option<Mark<K>> {
        if seq == self.base.seq {
            return Some(self.base.clone());
        }
        let at = usize::try_from(seq.checked_sub(self.base.seq + 1)?).ok()?;
        self.window.get(at).map(Entry::mark)
    }

    fn last_mark(&self) -> Mark<K> {
        self.window.back().map_or_else(|| self.base.clone(), Entry::mark)
    }

    pub fn last_seq(&self) -> u64 {
        self.window.back().map_or(self.base.seq, |entry| entry.seq)
    }

    fn known_committed(&self) -> u64 {
        self.committed.max(self.inherited)
    }

    /// The committed mark for a message to `region` that reaches up to `upto`. The only replica of a journal commits an
    /// entry by writing it, so the mark includes the message's own entries and no second message is needed.
    fn committed_with(&self, term: &Term<K>, region: &K::Region, upto: u64) -> u64 {
        let alone = term.replicas.len() == 1 && *region == term.own && term.replicas.contains(region);
        if alone { upto.max(self.known_committed()) } else { self.known_committed() }
    }
}
