//! The task of one journal: decides the waiting commands, appends their events to the journal as one entry, and
//! decides the next commands while that entry is being committed.
//!
//! Invariant: batches are committed by a majority of the journal's regions, and answered, in the order in which
//! they were decided. If a batch fails, all later ones fail too, and no caller receives "not done" for a
//! command that may have taken effect.

use std::collections::VecDeque;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use common::JournalId;
use common::telemetry::{Span, SpanKind};
use domain::{Aggregate, CommandRecord, Decision};
use futures::FutureExt;
use jiff::{Timestamp, Unit};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, sleep_until};

use super::leadership::{End, Leadership, LeadershipEvent};
use super::pending_state::PendingState;
use super::refusal_cache::RefusalCache;
use super::{CommandResult, Committed, LeaderError, Leaders, Message};
use crate::clock::boot_ms;
use crate::replica_store::Payload;

/// The maximum number of commands in one entry.
pub(super) const MAX_BATCH: usize = 1_024;

/// The maximum number of batches that are being written to the local store. A further one is started only
/// when at least as many commands wait as the last batch had, or none is being written: small batches cost
/// more than waiting for a commit.
const MAX_LOCAL_WRITES: usize = 3;

/// The maximum number of batches that wait for other regions, which are far away. Batches that the local
/// store has written do not delay the next ones.
const MAX_IN_FLIGHT: usize = 128;

/// How long a journal without requests stays in memory.
const IDLE_TIMEOUT: Duration = Duration::from_secs(600);

const IDLE_FOR_LONG: &str = "idle";
const PANICKED: &str = "panicked";

/// How long a journal stays in memory that is led only so that other regions can catch up.
const CATCH_UP_IDLE: Duration = Duration::from_secs(3);

/// How often the leader of a watched journal checks the local store for another leader. Watchers send no
/// commands by which it would detect one.
const WATCHED: Duration = Duration::from_secs(1);

/// How long a journal without commands keeps a second copy of its state.
const DROP_COPY_AFTER: Duration = Duration::from_secs(2);

pub(super) struct Task {
    pub leaders: Leaders,
    pub journal: JournalId,
    pub leadership: Leadership,
    /// The committed state and, on top, the entries under way.
    pub pending: PendingState,
    pub in_flight: VecDeque<Batch>,
    pub committed: Committed,
    pub is_requested: Arc<AtomicBool>,
    pub mailbox: mpsc::Receiver<Message>,
    /// Identifies this leadership among the active journals.
    pub own: mpsc::WeakSender<Message>,
    pub refusals: RefusalCache,
}

type AnswerSender = oneshot::Sender<Result<CommandResult, LeaderError>>;

/// An entry that is being committed, and the callers that wait for it.
pub(super) struct Batch {
    seq: u64,
    groups: Vec<Arc<CommandRecord>>,
    waiting: Vec<PendingAnswer>,
    since: Instant,
    /// For each traced command, its wait for a majority.
    spans: Vec<Span>,
}

/// A caller, and the answer that it receives once the batch is committed.
struct PendingAnswer {
    caller: AnswerSender,
    /// Err: the entry and the group with the result of an earlier command under the same key.
    answer: Result<CommandResult, (u64, u32)>,
    /// When the command was decided, on the clock that proofs use.
    since: u64,
}

/// The current time in microseconds, the precision of the tables that store it: a time that is read from them
/// equals the one that was sent.
pub(super) fn now() -> Timestamp {
    common::clock::now().round(Unit::Microsecond).unwrap_or_default()
}

impl PendingAnswer {
    /// Whether the answer would be wrong if another process had led since.
    fn is_negative(&self) -> bool {
        matches!(self.answer, Ok(CommandResult::Already | CommandResult::Refused { .. }))
    }
}

impl Task {
    pub async fn run(mut self) {
        // Without the steps below, a defect in one rule would leave the journal without a leader until the process restarts.
        let why = AssertUnwindSafe(self.serve()).catch_unwind().await.unwrap_or(PANICKED);
        tracing::debug!(show = %self.journal, why, "stopped leading");
        if why != IDLE_FOR_LONG && why != PANICKED {
            // The last entry has this leadership's ballot, because every leadership begins with an entry.
            let ballot = self.leadership.term().ballot;
            self.leaders.0.replay_cache.keep_if_long(self.journal, ballot, &self.committed.read());
        }
        self.leaders.0.active.remove_mailbox(self.journal, &self.own);
        self.leaders.record_lagging_regions(self.journal, self.leadership.lagging());
        if let Some(seat_map) = &self.committed.seat_map {
            seat_map.end();
        }
        self.leadership.lease().end();
        self.leaders.0.deps.metrics.journals_active.dec();
        // Commands that still wait in the mailbox were not decided, so they had no effect.
        self.mailbox.close();
        while let Ok(message) = self.mailbox.try_recv() {
            message.stopped();
        }
    }

    async fn serve(&mut self) -> &'static str {
        let (mut messages, mut batch_before) = (Vec::new(), 0);
        loop {
            let is_catch_up_only = !self.is_requested.load(Ordering::Relaxed);
            let deadline = self.next_deadline(is_catch_up_only);
            let idle = self.in_flight.is_empty();
            let room = messages.len() < MAX_BATCH;
            tokio::select! {
                biased;
                events = self.leadership.next() => {
                    if let Err(why) = self.handle_events(events) {
                        // The received commands were not decided, so they had no effect.
                        messages.drain(..).for_each(Message::stopped);
                        return why;
                    }
                    // Callers that were just answered may send further commands, which then go into one
                    // batch.
                    tokio::task::yield_now().await;
                    while messages.len() < MAX_BATCH && let Ok(message) = self.mailbox.try_recv() {
                        messages.push(message);
                    }
                }
                count = self.mailbox.recv_many(&mut messages, MAX_BATCH), if room => {
                    if count == 0 {
                        return self.finish_all("no handles left").await;
                    }
                }
                () = sleep_until(deadline), if idle => {
                    if self.pending.is_ahead() && self.pending.next_deadline().is_none_or(|at| at > now()) {
                        self.pending.drop_copy();
                        continue;
                    }
                    let unused = self.pending.next_deadline().is_none() && !self.committed.is_watched();
                    let is_requested = self.is_requested.load(Ordering::Relaxed);
                    if unused && self.leadership.is_quiet() && is_catch_up_only != is_requested {
                        return IDLE_FOR_LONG;
                    }
                    if unused {
                        continue;
                    }
                    if self.committed.is_watched() {
                        let events = self.leadership.check_local_promise();
                        if let Err(why) = self.handle_events(events) {
                            return why;
                        }
                    }
                    if let Err(why) = self.decide_batch(Vec::new()) {
                        return self.finish_all(why).await;
                    }
                }
            }
            let own = self.leadership.local_writes_in_flight();
            let worthwhile = own == 0 || (own < MAX_LOCAL_WRITES && messages.len() >= batch_before);
            let possible = self.leadership.is_settled() && self.in_flight.len() < MAX_IN_FLIGHT;
            if !messages.is_empty() && worthwhile && possible {
                batch_before = messages.len();
                if let Err(why) = self.decide_batch(std::mem::take(&mut messages)) {
                    return self.finish_all(why).await;
                }
            }
        }
    }

    /// When to check for expired reservations, drop the second copy of the state, or leave memory.
    fn next_deadline(&self, is_catch_up_only: bool) -> Instant {
        let longest = match is_catch_up_only {
            _ if self.pending.is_ahead() => DROP_COPY_AFTER,
            _ if self.committed.is_watched() => WATCHED,
            true => CATCH_UP_IDLE,
            false => IDLE_TIMEOUT,
        };
        let wait = match self.pending.next_deadline() {
            Some(at) => Duration::try_from(at.duration_since(common::clock::now())).unwrap_or(Duration::ZERO),
            None => longest,
        };
        Instant::now() + wait.min(longest)
    }

    /// Decides all waiting commands and appends their events as one entry.
    fn decide_batch(&mut self, messages: Vec<Message>) -> Result<(), &'static str> {
        let (now, since) = (now().max(self.pending.state_mut().last_at()), boot_ms());
        let seq = self.leadership.last_seq() + 1;
        let mut groups: Vec<Arc<CommandRecord>> = Vec::new();
        let expired = self.pending.state_mut().due(now);
        if !expired.is_empty() {
            let group = CommandRecord::new(now, expired);
            self.decide_into(&mut groups, group, seq)?;
        }
        self.offer_seats(&mut groups, now, seq)?;
        let mut waiting = Vec::with_capacity(messages.len());
        let version = self.leaders.0.deps.view.version();
        for Message { request, answer } in messages {
            let _span = Span::child("decision", SpanKind::Internal, request.trace.as_deref());
            if let Some(refusal) = self.refusals.before(&request, now) {
                let refused = CommandResult::Refused { refusal, repeated: true };
                waiting.push(PendingAnswer { caller: answer, answer: Ok(refused), since });
                continue;
            }
            let decided = match self.pending.state_mut().decide_request(&request, now, version) {
                Decision::Do(events) => {
                    let (by, key, trace) = (request.by, request.key, request.trace.clone());
                    // The caller's address is kept only if the audit log needs it.
                    let is_audited = || events.iter().any(|event| event.facts().is_audited);
                    let from = request.from.clone().filter(|_| is_audited());
                    let group = CommandRecord { at: now, by, key, trace, from, events };
                    let group = self.decide_into(&mut groups, group, seq)?;
                    self.offer_seats(&mut groups, now, seq)?;
                    Ok(CommandResult::Done { group, repeated: false })
                }
                // The first command with this key may be in the same batch.
                Decision::Repeat { seq: at, index } if at == seq => {
                    Ok(CommandResult::Done { group: groups[index as usize].clone(), repeated: true })
                }
                Decision::Repeat { seq, index } => Err((seq, index)),
                Decision::Already => Ok(CommandResult::Already),
                Decision::Refuse(refusal) => {
                    self.refusals.remember(&request, &refusal, now);
                    Ok(CommandResult::Refused { refusal, repeated: false })
                }
            };
            waiting.push(PendingAnswer { caller: answer, answer: decided, since });
        }
        if !groups.is_empty() {
            return self.append(now, groups, waiting);
        }
        if let Some(last) = self.in_flight.back_mut() {
            // These answers depend on entries that are not committed yet.
            last.waiting.extend(waiting);
        } else {
            self.answer(waiting, None);
        }
        Ok(())
    }

    /// Serves the waiting list before the next command can take the free seats.
    fn offer_seats(
        &mut self,
        groups: &mut Vec<Arc<CommandRecord>>,
        now: Timestamp,
        seq: u64,
    ) -> Result<(), &'static str> {
        while let Some(offer) = self.pending.state_mut().next_offer(now) {
            self.decide_into(groups, offer, seq)?;
        }
        Ok(())
    }

    fn decide_into(
        &mut self,
        groups: &mut Vec<Arc<CommandRecord>>,
        group: CommandRecord,
        seq: u64,
    ) -> Result<Arc<CommandRecord>, &'static str> {
        if let Err(why) = self.pending.state_mut().apply_record(seq, groups.len(), &group) {
            // A decision that does not apply is a defect. Nothing of the batch was written.
            tracing::error!(show = %self.journal, why, "a decision does not apply");
            return Err("a decision does not apply");
        }
        let group = Arc::new(group);
        groups.push(group.clone());
        Ok(group)
    }

    fn append(
        &mut self,
        at: Timestamp,
        groups: Vec<Arc<CommandRecord>>,
        waiting: Vec<PendingAnswer>,
    ) -> Result<(), &'static str> {
        let payload = Payload::new(self.journal, at, &groups);
        let seq = self.leadership.last_seq() + 1;
        let spans = groups
            .iter()
            .filter_map(|group| Span::child("quorum wait", SpanKind::Internal, group.trace.as_deref()))
            .collect();
        self.in_flight.push_back(Batch { seq, groups, waiting, since: Instant::now(), spans });
        match self.leadership.propose(payload) {
            Some((_, events)) => self.handle_events(events),
            None => {
                self.fail(&LeaderError::OutcomeUnknown);
                Err("no longer led here")
            }
        }
    }

    /// Handles events of the leadership. Err: why the leadership ended.
    fn handle_events(&mut self, events: Vec<LeadershipEvent>) -> Result<(), &'static str> {
        for event in events {
            match event {
                LeadershipEvent::Chosen(_) => {}
                LeadershipEvent::Committed(upto) => {
                    while self.in_flight.front().is_some_and(|batch| batch.seq <= upto) {
                        self.commit_first();
                    }
                }
                LeadershipEvent::Over(end) => {
                    tracing::debug!(show = %self.journal, ?end, "deposed");
                    return Err(self.handle_end(end));
                }
            }
        }
        Ok(())
    }

    /// Fails all commands under way, and returns why the leadership ended.
    fn handle_end(&mut self, end: End) -> &'static str {
        match end {
            // The entry was not written, and no later entry can be written without it.
            End::HeadMoved => {
                self.fail(&LeaderError::Stopped);
                "another process leads"
            }
            End::Failed(why) => {
                self.fail(&LeaderError::Unavailable(why));
                "the journal refused"
            }
            End::NoStore(_) => {
                self.fail(&LeaderError::OutcomeUnknown);
                "the local store cannot be reached"
            }
            End::Stopped(_) => {
                self.fail(&LeaderError::OutcomeUnknown);
                "deposed"
            }
        }
    }

    /// Waits until no entry is under way.
    async fn finish_all(&mut self, why: &'static str) -> &'static str {
        while !self.in_flight.is_empty() {
            let events = self.leadership.next().await;
            if let Err(why) = self.handle_events(events) {
                return why;
            }
        }
        why
    }

    fn fail(&mut self, failure: &LeaderError) {
        for batch in self.in_flight.drain(..).collect::<Vec<_>>() {
            self.answer(batch.waiting, Some(failure.clone()));
        }
    }

    /// Applies the oldest batch to the committed state, for readers and the projector, then answers its
    /// callers.
    fn commit_first(&mut self) {
        let Some(Batch { seq, groups, waiting, since, spans }) = self.in_flight.pop_front() else { return };
        drop(spans);
        self.leaders.0.deps.metrics.replication.quorum_seconds.observe(since.elapsed().as_secs_f64());
        self.committed.apply(seq, &groups, &self.leaders.0.deps);
        self.answer(waiting, None);
    }

    /// No entry confirms a negative answer. It waits for the proof that no other process led when it was
    /// decided: another leader may have executed the same command, and a retry under its key would then get
    /// the opposite answer.
    fn answer(&self, waiting: Vec<PendingAnswer>, failure: Option<LeaderError>) {
        let (leaders, journal, lease) = (self.leaders.clone(), self.journal, self.leadership.lease());
        let is_open = |waiting: &PendingAnswer| waiting.is_negative() && !lease.is_proven(waiting.since);
        let (open, certain): (Vec<PendingAnswer>, Vec<PendingAnswer>) =
            waiting.into_iter().partition(|waiting| failure.is_none() && is_open(waiting));
        answer(&leaders, journal, certain, failure);
        let Some(since) = open.iter().map(|waiting| waiting.since).max() else { return };
        tokio::spawn(async move {
            let failure = lease.confirm_since(since).await.err().map(LeaderError::from);
            answer(&leaders, journal, open, failure);
        });
    }
}

fn answer(leaders: &Leaders, journal: JournalId, waiting: Vec<PendingAnswer>, failure: Option<LeaderError>) {
    let counts = &leaders.0.deps.metrics.commands;
    for PendingAnswer { caller, answer, .. } in waiting {
        let (count, answer) = match (&failure, answer) {
            (Some(failure), _) => (&counts.failed, Err(failure.clone())),
            (None, Ok(answer)) => {
                let count = match &answer {
                    CommandResult::Done { .. } => &counts.done,
                    CommandResult::Already => &counts.already,
                    CommandResult::Refused { .. } => &counts.refused,
                };
                (count, Ok(answer))
            }
            (None, Err((seq, index))) => {
                counts.repeated.inc();
                let leaders = leaders.clone();
                tokio::spawn(async move {
                    let _ = caller.send(leaders.replay_result(journal, seq, index).await);
                });
                continue;
            }
        };
        count.inc();
        // A caller that has gone finds the result under its key.
        let _ = caller.send(answer);
    }
}
