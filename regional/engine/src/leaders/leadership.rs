//! One attempt to lead a journal and, if it succeeds, the leadership. Connects the pure [`Leader`] with the
//! local store, the other regions' replicas, the registry and the clock.
//!
//! Invariants: effects are executed in order. Entries reach the journal's writer in order, and the local
//! store counts towards a majority only by the result of that write (R3). A write of unknown outcome is
//! repeated unchanged and under the same ballot, by a transaction that waits for the first one (R2); no
//! command is decided meanwhile.

use std::collections::VecDeque;
use std::future::{Future, pending};
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use common::{JournalId, RegionName};
use replication::{Effect, Leader, Limits, Strict, Term, Why};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, sleep_until};

use super::Leaders;
use super::backoff::{Backoff, Replicated};
use crate::clock::boot_ms;
use crate::journal::Appended;
use crate::read_lease::ReadLease;
use crate::replica_store::peers::{PeerEvent, Route};
use crate::replica_store::{Answer, Mark, Payload, Regional, Reply, Request};

/// How much of its journal a leader keeps in memory for followers that are behind. Older entries are read from
/// the local store: a region that is away for hours is behind in every journal.
const KEPT_BYTES: usize = 128 << 10;
const UNDER_WAY: u64 = 256;

/// How long it may remain unknown whether the local store holds an entry.
const UNSETTLED: Duration = Duration::from_secs(4);
/// The pause before a request that the local store did not answer is repeated.
const OWN_PAUSE: Duration = Duration::from_millis(200);
/// The pause before requests that are to prove the leadership are repeated.
const REPEAT_MS: u64 = 500;
/// Ticks are delayed to multiples of this time, so that the committed marks of many journals share messages and commits.
const TICK_GRID_MS: u64 = 25;
/// The maximum number of concurrent requests to the local store, in addition to entries.
const MAX_LOCAL_REQUESTS: usize = 4;

/// Events for the journal's task.
pub(super) enum LeadershipEvent {
    /// Fold the local store's journal up to this entry, then call [`Leadership::begin`].
    Chosen(Mark),
    /// All entries up to this one are committed.
    Committed(u64),
    Over(End),
}

/// Why an attempt or a leadership ended.
#[derive(Debug)]
pub(super) enum End {
    /// The local store's head had changed. The local store alone is the quorum, so nothing was written.
    HeadMoved,
    /// The local store certainly wrote nothing, and no other region was sent the entry.
    Failed(String),
    /// The local store cannot be reached.
    NoStore(String),
    Stopped(Why),
}

/// An entry that is being written to the local store.
struct Write {
    seq: u64,
    sent: u64,
    outcome: Pin<Box<dyn Future<Output = Appended> + Send>>,
}

pub(super) struct Leadership {
    leaders: Leaders,
    journal: JournalId,
    leader: Leader<Regional>,
    route: Route,
    inbox: mpsc::Receiver<PeerEvent>,
    writes: VecDeque<Write>,
    /// Requests to the local store without an answer yet.
    local_requests: usize,
    /// Since when it is unknown whether the local store holds the entries that were sent to it.
    unsettled: Option<Instant>,
    lease: Arc<ReadLease>,
    /// When requests were last sent to all regions only to prove the leadership.
    probed_at: u64,
    backoff: Backoff,
}

impl Leadership {
    /// Requests the promises of all regions.
    pub fn start(leaders: &Leaders, journal: JournalId, term: Term<Regional>) -> Self {
        let limits = Limits { kept: KEPT_BYTES, under_way: UNDER_WAY, ..Limits::default() };
        let (route, inbox) = leaders.0.deps.peers.route(journal, term.ballot.epoch, !term.prior.is_empty());
        let (leader, effects) = Leader::start(Strict, limits, term);
        let mut leadership = Self {
            leaders: leaders.clone(),
            journal,
            leader,
            route,
            inbox,
            writes: VecDeque::new(),
            local_requests: 0,
            unsettled: None,
            lease: Arc::default(),
            probed_at: 0,
            backoff: Backoff::default(),
        };
        // The local store has not answered yet, so there is no event.
        let events = leadership.execute_effects(effects);
        debug_assert!(events.is_empty());
        leadership
    }

    pub fn term(&self) -> &Term<Regional> {
        self.leader.term()
    }

    /// Whether the local store alone is the quorum. Then an entry that it certainly did not write has no
    /// effect.
    pub fn is_alone(&self) -> bool {
        let term = self.term();
        term.replicas.len() == 1 && term.replicas.contains(&term.own)
    }

    pub fn last_seq(&self) -> u64 {
        self.leader.last_seq()
    }

    /// The number of entries that the local store has not acknowledged.
    pub fn local_writes_in_flight(&self) -> usize {
        self.writes.len()
    }

    /// Whether new entries may be appended now.
    pub fn is_settled(&self) -> bool {
        self.unsettled.is_none()
    }

    /// The proof, for readers, that this leadership is the present one.
    pub fn lease(&self) -> Arc<ReadLease> {
        self.lease.clone()
    }

    /// Whether every reachable region has all entries and knows which are committed.
    pub fn is_quiet(&self) -> bool {
        self.next_tick().is_none()
    }

    /// The regions that are known to lack entries.
    pub fn lagging(&self) -> Vec<RegionName> {
        let own = &self.term().own;
        let lags = self.leader.lags().filter(|(region, lag)| *lag > 0 && *region != own);
        lags.map(|(region, _)| region.clone()).collect()
    }

    /// Appends the first entry under this leadership's ballot.
    pub fn begin(&mut self, led: Payload) -> Vec<LeadershipEvent> {
        let effects = self.leader.begin(led, boot_ms());
        self.execute_effects(effects)
    }

    /// Appends an entry and sends it to all regions. Returns its number, or None if this process no longer
    /// leads the journal.
    pub fn propose(&mut self, payload: Payload) -> Option<(u64, Vec<LeadershipEvent>)> {
        self.leader.clock(boot_ms());
        let (seq, effects) = self.leader.propose(payload).ok()?;
        Some((seq, self.execute_effects(effects)))
    }

    /// Repeats all requests without an answer.
    pub fn repeat_requests(&mut self) -> Vec<LeadershipEvent> {
        self.leader.clock(boot_ms());
        let effects = self.leader.resend_all();
        self.execute_effects(effects)
    }

    /// Sends the local store a request only to learn whether it has promised another ballot: another process
    /// of the region may lead.
    pub fn check_local_promise(&mut self) -> Vec<LeadershipEvent> {
        self.leader.clock(boot_ms());
        let own = self.term().own.clone();
        let effects = self.leader.resend(&own);
        self.execute_effects(effects)
    }

    /// Waits for the next events. Returns none if only the local store has become free for more entries: other regions may have
    /// committed everything before, and then no event would follow for the commands that wait. Cancel safe.
    pub async fn next(&mut self) -> Vec<LeadershipEvent> {
        loop {
            let (was_writing, was_settled) = (!self.writes.is_empty(), self.is_settled());
            let tick = self.next_tick();
            let mut events = tokio::select! {
                biased;
                appended = first(&mut self.writes) => self.written(appended),
                // The route holds a sender, so the channel stays open.
                Some(event) = self.inbox.recv() => self.handle_peer_event(event),
                () = tick_at(tick) => {
                    self.backoff.record_tick(self.replicated(), boot_ms());
                    let effects = self.leader.tick(boot_ms());
                    self.execute_effects(effects)
                }
                () = self.lease.requested() => Vec::new(),
            };
            if let Some(since) = self.leader.lease_start() {
                self.lease.note(since);
            }
            events.append(&mut self.prove());
            let has_become_free =
                (was_writing && self.writes.is_empty()) || (!was_settled && self.is_settled());
            if has_become_free || !events.is_empty() {
                return events;
            }
        }
    }

    /// Sends requests to all regions to prove that this leadership is the present one, if a reader waits for
    /// the proof and no entry under way will bring it.
    fn prove(&mut self) -> Vec<LeadershipEvent> {
        let Some(wanted) = self.lease.wanted() else { return Vec::new() };
        let now = boot_ms();
        let is_under_way = self.leader.committed() < self.leader.last_seq();
        let is_probing = wanted < self.probed_at && now < self.probed_at + REPEAT_MS;
        if is_probing || is_under_way || !self.leader.is_leading() {
            return Vec::new();
        }
        // A proof that is requested in the next millisecond or later needs a round of its own.
        self.probed_at = now + 1;
        self.repeat_requests()
    }

    fn next_tick(&self) -> Option<u64> {
        if self.is_alone() && self.term().prior.is_empty() {
            return None;
        }
        let peers = &self.leaders.0.deps.peers;
        let due = self.leader.next_tick(|region| peers.is_reachable(region))?;
        Some(self.backoff.delay(self.replicated(), due).next_multiple_of(TICK_GRID_MS))
    }

    fn replicated(&self) -> Replicated {
        let lacking = self.leader.lags().map(|(_, lag)| lag).sum();
        Replicated { last: self.leader.last_seq(), committed: self.leader.committed(), lacking }
    }

    fn handle_peer_event(&mut self, event: PeerEvent) -> Vec<LeadershipEvent> {
        self.leader.clock(boot_ms());
        let effects = match event {
            PeerEvent::Answer { from, reply } => {
                if from == self.term().own {
                    self.local_requests -= 1;
                    return self.handle_local_reply(*reply);
                }
                let effects = self.leader.answered(&from, *reply);
                self.count_lag(&from);
                effects
            }
            PeerEvent::OwnSilent(why) => {
                self.local_requests -= 1;
                return self.handle_local_failure(why);
            }
            PeerEvent::News { epoch, has_prior } => self.leader.registry_changed(epoch, has_prior),
            PeerEvent::SessionGone => self.leader.stop(Why::Registry),
            PeerEvent::Reachable(region) => self.leader.resend(&region),
        };
        self.execute_effects(effects)
    }

    /// Handles the result of the oldest write to the local store.
    fn written(&mut self, appended: Appended) -> Vec<LeadershipEvent> {
        let Some(Write { seq, sent, .. }) = self.writes.pop_front() else { return Vec::new() };
        self.leader.clock(boot_ms());
        match appended {
            Appended::Done => {
                let reply = self.local_reply(Answer::Appended { upto: seq, sent });
                return self.handle_local_reply(reply);
            }
            // The write failed because the outcome of the one before it is unknown, or because another
            // process leads.
            Appended::Lost if self.unsettled.is_some() => {}
            Appended::Lost if self.is_alone() => return self.end_leadership(End::HeadMoved),
            Appended::Lost => {
                let effects = self.leader.stop(Why::OwnStore);
                return self.execute_effects(effects);
            }
            Appended::Failed(why) if self.is_alone() && self.unsettled.is_none() => {
                return self.end_leadership(End::Failed(why));
            }
            // Other regions may hold the entry and commit it, so it is written again until the local store
            // has it too.
            Appended::Failed(_) | Appended::Unknown => {
                self.unsettled.get_or_insert_with(Instant::now);
            }
        }
        self.repeat_unsettled_writes()
    }

    /// Sends the local store again the entries that it may lack, once no other request to it is under way.
    fn repeat_unsettled_writes(&mut self) -> Vec<LeadershipEvent> {
        if self.unsettled.is_none() || !self.writes.is_empty() || self.local_requests > 0 {
            return Vec::new();
        }
        let effects = self.leader.own_unknown();
        self.execute_effects(effects)
    }

    fn handle_local_reply(&mut self, reply: Reply) -> Vec<LeadershipEvent> {
        let own = self.term().own.clone();
        let upto = if let Answer::Appended { upto, .. } = reply.answer { upto } else { 0 };
        let effects = self.leader.answered(&own, reply);
        if upto >= self.leader.last_seq() {
            self.unsettled = None;
        }
        let mut events = self.execute_effects(effects);
        if self.unsettled.is_some() {
            events.append(&mut self.repeat_unsettled_writes());
        }
        events
    }

    fn handle_local_failure(&mut self, why: String) -> Vec<LeadershipEvent> {
        let Some(since) = self.unsettled else {
            // An attempt needs the local store. A leadership can continue with a majority of the other
            // regions.
            return if self.leader.is_leading() {
                Vec::new()
            } else {
                self.end_leadership(End::NoStore(why))
            };
        };
        if since.elapsed() < UNSETTLED {
            return self.repeat_unsettled_writes();
        }
        self.end_leadership(End::NoStore(why))
    }

    fn end_leadership(&mut self, end: End) -> Vec<LeadershipEvent> {
        self.leader.stop(Why::OwnStore);
        vec![LeadershipEvent::Over(end)]
    }

    fn execute_effects(&mut self, effects: Vec<Effect<Regional>>) -> Vec<LeadershipEvent> {
        let mut events = Vec::new();
        for effect in effects {
            match effect {
                Effect::Send { to, request } if to == self.term().own => self.send_to_local_store(request),
                Effect::Send { to, request } => self.leaders.0.deps.peers.send(&to, self.journal, request),
                Effect::Chosen { last } => events.push(LeadershipEvent::Chosen(last)),
                Effect::Committed { upto } => events.push(LeadershipEvent::Committed(upto)),
                Effect::Settled { epoch } => self.report_settled(epoch),
                Effect::Stopped(why) => events.push(LeadershipEvent::Over(End::Stopped(why))),
            }
        }
        events
    }

    fn send_to_local_store(&mut self, request: Request) {
        match request {
            Request::Extend(append) => self.extend(append),
            // The writes under way will bring the same answer.
            Request::Append(_) if !self.writes.is_empty() => {}
            // The local store always answers the first one, or the attempt ends.
            Request::Prepare { .. } if self.local_requests > 0 => {}
            request => self.request_from_local_store(request),
        }
    }

    fn extend(&mut self, append: crate::replica_store::Append) {
        let (prev, committed, sent) = (append.prev, append.committed, append.sent);
        // A leader extends its own store by one entry at a time.
        for entry in append.entries {
            let seq = entry.seq;
            let outcome = Box::pin(self.leaders.0.deps.writer.append(prev.clone(), entry, committed));
            self.writes.push_back(Write { seq, sent, outcome });
        }
    }

    fn request_from_local_store(&mut self, request: Request) {
        if self.local_requests >= MAX_LOCAL_REQUESTS {
            return;
        }
        self.local_requests += 1;
        let (store, journal) = (self.leaders.0.deps.replicas.clone(), self.journal);
        let (inbox, own) = (self.route.inbox(), self.term().own.clone());
        tokio::spawn(async move {
            let answer = tokio::select! {
                biased;
                answer = store.execute(journal, request) => answer,
                // Lets the store skip a read that an ended attempt has queued.
                () = inbox.closed() => return,
            };
            let event = match answer {
                Some(marked) => PeerEvent::Answer { from: own, reply: Box::new(marked.reply) },
                None => {
                    sleep(OWN_PAUSE).await;
                    PeerEvent::OwnSilent("the local store's outcome is not known".into())
                }
            };
            // The receiver is gone once the attempt is over.
            let _ = inbox.send(event).await;
        });
    }

    fn local_reply(&self, answer: Answer) -> Reply {
        let term = self.term();
        let incarnation = term.incarnations.get(&term.own).copied().unwrap_or_default();
        Reply { incarnation, ballot: term.ballot, answer }
    }

    /// Reports to the registry that a change of replicas is settled. The leader repeats this until the
    /// registry's record shows it.
    fn report_settled(&self, epoch: u64) {
        let (registry, journal) = (self.leaders.0.deps.registry.clone(), self.journal);
        tokio::spawn(async move {
            if let Err(error) = registry.settle_replicas(journal, epoch).await {
                tracing::debug!(show = %journal, %error, "cannot report that a change of replicas is settled");
            }
        });
    }

    fn count_lag(&mut self, region: &RegionName) {
        let lag = self.leader.lags().find(|(of, _)| *of == region).map(|(_, lag)| lag);
        if let Some(lag) = lag {
            self.route.lags(region, lag);
        }
    }
}

/// The result of the oldest write.
async fn first(writes: &mut VecDeque<Write>) -> Appended {
    match writes.front_mut() {
        Some(write) => write.outcome.as_mut().await,
        None => pending().await,
    }
}

async fn tick_at(tick: Option<u64>) {
    match tick {
        Some(at) => sleep_until(Instant::now() + Duration::from_millis(at.saturating_sub(boot_ms()))).await,
        None => pending().await,
    }
}
