//! Recovers replicas after their store lost its latest entries (R5): drives [`replication::Recovery`] for many journals at
//! once, over links to the other regions. [`replication::Recovery`] decides; this module only carries the messages.
//!
//! Invariants: a journal's record is read linearizably, after the store's incarnation is known. A replica that has
//! recovered already is never restored again: the store checks that in the transaction that restores.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use common::backoff::Backoff;
use common::tls::Tls;
use common::{JournalId, RegionName};
use deadpool_postgres::Pool;
use raft::client::{RegistryClient, RegistryView};
use replication::{Alone, Ballot, Recovery, RecoveryEffect, Restore, Strict, Term};
use tokio::sync::mpsc;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::link::{self, Sending};
use super::wire::Hello;
use super::{Answer, Append, Head, Regional, ReplicaStore, Reply, Request};
use crate::halts::{Halt, Halts};
use crate::journal::JournalStore;
use crate::session::Session;
use crate::session::caught_up::CaughtUp;
use crate::session::guard::Guard;

/// The number of journals that recover at once.
const AT_ONCE: usize = 64;

/// How often the driver checks for unanswered requests, and the first pause before a repeat.
const REPEAT: Duration = Duration::from_millis(500);
/// The pauses between the repeats of a request. They grow because a busy region answers late,
/// and a constant rate would keep it busy with requests that it has answered already.
const REPEATS: Backoff = Backoff::new(REPEAT, Duration::from_secs(4));
/// A recovery without progress restarts after this time, because the registry may have changed the journal meanwhile.
const PATIENCE: Duration = Duration::from_secs(10);

/// How often the whole store is searched for replicas to recover.
const SWEEP: Duration = Duration::from_secs(5);
const PAGE: i64 = 1_000;

/// The registry's data that a recovery needs.
#[async_trait::async_trait]
pub trait Records: Send + Sync + 'static {
    /// The journal's term with the present epoch, from a linearizable read. `None`: this region has no replica of the
    /// journal.
    async fn term(&self, journal: JournalId) -> anyhow::Result<Option<Term<Regional>>>;

    /// The replication URLs of a region's processes.
    fn processes(&self, region: &RegionName) -> Vec<String>;

    /// The incarnation of this region's store.
    fn incarnation(&self) -> u64;
}

/// Reads the records from the registry.
pub struct ByRegistry {
    pub region: RegionName,
    pub view: RegistryView,
    pub registry: RegistryClient,
    pub guard: Guard,
}

#[async_trait::async_trait]
impl Records for ByRegistry {
    async fn term(&self, journal: JournalId) -> anyhow::Result<Option<Term<Regional>>> {
        let Some(record) = self.registry.get_journal(journal).await? else { return Ok(None) };
        let (replicas, prior) = (record.replicas.into_iter(), record.prior.into_iter());
        let (replicas, prior): (BTreeSet<RegionName>, BTreeSet<RegionName>) =
            (replicas.collect(), prior.collect());
        let all = replicas.union(&prior);
        let mut incarnations: BTreeMap<RegionName, u64> =
            all.map(|region| (region.clone(), self.view.incarnation(region))).collect();
        if incarnations.insert(self.region.clone(), self.incarnation()).is_none() {
            return Ok(None);
        }
        let ballot = Ballot { epoch: record.epoch, session: 0, attempt: 0 };
        Ok(Some(Term { ballot, own: self.region.clone(), replicas, prior, incarnations }))
    }

    fn processes(&self, region: &RegionName) -> Vec<String> {
        let sessions = self.view.sessions().into_iter().rev();
        let theirs = sessions.filter(|s| s.region == *region && !s.grpc_url.is_empty());
        theirs.map(|session| session.grpc_url).collect()
    }

    fn incarnation(&self) -> u64 {
        self.view.incarnation(&self.region).max(self.guard.incarnation())
    }
}

/// The dependencies of the recovery.
pub struct Deps {
    pub region: RegionName,
    pub session: Session,
    pub store: ReplicaStore,
    pub pool: Pool,
    pub records: Arc<dyn Records>,
    pub tls: Tls,
    /// Learns whether replicas still have to recover.
    pub caught_up: CaughtUp,
    pub halts: Halts,
    pub stop: CancellationToken,
}

struct Driver {
    deps: Arc<Deps>,
    /// Journals whose record and head are being read, and the channel for the result.
    starting: BTreeSet<JournalId>,
    known: mpsc::Sender<(JournalId, anyhow::Result<Option<RecoveryInput>>)>,
    active: HashMap<JournalId, Active>,
    links: HashMap<RegionName, mpsc::Sender<(JournalId, Request)>>,
    peer_replies: mpsc::Sender<PeerReply>,
    /// Journals that are being restored in this region's store, and the channel for the outcome.
    restoring: BTreeSet<JournalId>,
    restored: mpsc::Sender<(JournalId, Option<Answer>)>,
    /// Journals of which no other region has a replica. Each is logged once.
    alone: BTreeSet<JournalId>,
}

struct RecoveryInput {
    incarnation: u64,
    term: Term<Regional>,
    own: Head,
}

struct Active {
    recovery: Recovery<Regional>,
    /// When an answer last made progress.
    progress: Instant,
    /// How often the unanswered requests were sent.
    sent: u32,
    repeat_at: Instant,
}

impl Active {
    fn new(recovery: Recovery<Regional>) -> Self {
        let now = Instant::now();
        Self { recovery, progress: now, sent: 1, repeat_at: now + REPEAT }
    }

    fn progressed(&mut self) {
        let now = Instant::now();
        (self.progress, self.sent, self.repeat_at) = (now, 1, now + REPEAT);
    }

    /// Whether to repeat the unanswered requests now. Each call that returns true doubles the next pause.
    fn is_due(&mut self, now: Instant) -> bool {
        let is_due = now >= self.repeat_at;
        if is_due {
            self.sent += 1;
            self.repeat_at = now + REPEATS.pause(self.sent);
        }
        is_due
    }
}

type PeerReply = (RegionName, JournalId, Reply);

/// Records an operator's declaration that this store is complete for journals of which no other region has a replica.
pub async fn accept(pool: &Pool) -> anyhow::Result<()> {
    let declare = "INSERT INTO store_accepted DEFAULT VALUES
                   ON CONFLICT (one) DO UPDATE SET accepted_at = now(), incarnation = NULL";
    pool.get().await?.execute(declare, &[]).await?;
    Ok(())
}

/// Whether an operator accepted the store. The declaration is valid only for the incarnation that reads it first.
async fn is_accepted(pool: &Pool, incarnation: u64) -> anyhow::Result<bool> {
    let read = "UPDATE store_accepted SET incarnation = $1 WHERE coalesce(incarnation, $1) = $1";
    Ok(pool.get().await?.execute(read, &[&incarnation.cast_signed()]).await? == 1)
}

/// Recovers replicas until `stop`: those in the queue of the replica store, and those that a search of the store finds.
pub async fn run(deps: Deps) {
    let (peer_replies, mut answers) = mpsc::channel(1_024);
    let (stop, wanted) = (deps.stop.clone(), deps.store.wanted().clone());
    let (active, links, alone) = (HashMap::new(), HashMap::new(), BTreeSet::new());
    let (restored, mut outcomes) = mpsc::channel(AT_ONCE);
    let restoring = BTreeSet::new();
    let (known, mut begins) = mpsc::channel(AT_ONCE);
    let (deps, starting) = (Arc::new(deps), BTreeSet::new());
    let mut driver =
        Driver { deps, starting, known, active, links, peer_replies, restoring, restored, alone };
    let mut is_behind = false;
    let (mut repeat, mut sweep) =
        (tokio::time::interval(common::solo::relaxed(REPEAT)), tokio::time::interval(SWEEP));
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            Some((from, journal, reply)) = answers.recv() => driver.answered(&from, journal, reply).await,
            Some((journal, answer)) = outcomes.recv() => driver.restored(journal, answer),
            Some((journal, known)) = begins.recv() => driver.start_known(journal, known).await,
            () = wanted.notified() => {}
            _ = repeat.tick() => driver.repeat().await,
            _ = sweep.tick() => {
                if let Err(error) = driver.sweep().await {
                    tracing::warn!(error = %format!("{error:#}"), "cannot search for replicas to recover");
                }
            }
        }
        driver.begin();
        let left = driver.starting.len() + driver.active.len() + driver.restoring.len() + wanted.len();
        if (left > 0) != is_behind {
            is_behind = left > 0;
            driver.deps.caught_up.set_whole(!is_behind);
        }
        driver.deps.halts.set(Halt::StoreNotAccepted, !driver.alone.is_empty());
        driver
            .deps
            .store
            .metrics()
            .recovering
            .set(i64::try_from(left + driver.alone.len()).unwrap_or(i64::MAX));
    }
}

impl Driver {
    /// Queues the journals that have not recovered in the present incarnation. Skips archived journals, and those of which
    /// this region is no longer a replica.
    async fn sweep(&mut self) -> anyhow::Result<()> {
        let incarnation = self.deps.records.incarnation();
        if incarnation == 0 {
            return Ok(());
        }
        if !self.alone.is_empty() && is_accepted(&self.deps.pool, incarnation).await? {
            self.alone.clear();
        }
        let known = self.active.keys().chain(&self.starting).chain(&self.restoring).chain(&self.alone);
        let known: Vec<JournalId> = known.copied().collect();
        let store = JournalStore::new(self.deps.pool.clone());
        let (mut after, mut found) = (JournalId(Uuid::nil()), 0);
        while found < PAGE {
            let journals = store.unrecovered_journals(after, incarnation, &known, PAGE).await?;
            let Some(last) = journals.last() else { break };
            after = *last;
            for journal in journals.into_iter().filter(|journal| self.deps.store.standing(*journal).member) {
                self.deps.store.wanted().add(journal);
                found += 1;
            }
        }
        Ok(())
    }

    /// Starts queued recoveries up to [`AT_ONCE`]. Other tasks read the journals' records, so that this one is not
    /// blocked.
    fn begin(&mut self) {
        while self.starting.len() + self.active.len() + self.restoring.len() < AT_ONCE
            && let Some(journal) = self.deps.store.wanted().take()
        {
            let under_way = [&self.starting, &self.restoring, &self.alone];
            // The sweep queues the journals in `alone` again after an operator has accepted the store.
            if self.active.contains_key(&journal)
                || under_way.iter().any(|journals| journals.contains(&journal))
            {
                continue;
            }
            self.starting.insert(journal);
            let (deps, known) = (self.deps.clone(), self.known.clone());
            tokio::spawn(async move {
                let read = read_known(&deps, journal).await;
                let _ = known.send((journal, read)).await;
            });
        }
    }

    async fn start_known(&mut self, journal: JournalId, known: anyhow::Result<Option<RecoveryInput>>) {
        self.starting.remove(&journal);
        let started = match known {
            Ok(Some(known)) => self.start(journal, known).await,
            Ok(None) => Ok(()),
            Err(error) => Err(error),
        };
        if let Err(error) = started {
            // The next sweep or the next request queues the journal again.
            tracing::warn!(show = %journal, error = %format!("{error:#}"), "cannot start a recovery");
        }
    }

    async fn start(&mut self, journal: JournalId, known: RecoveryInput) -> anyhow::Result<()> {
        let RecoveryInput { incarnation, term, own } = known;
        let (epoch, last) = (term.ballot.epoch, own.last.clone());
        match Recovery::start(Strict, term, own) {
            Ok((recovery, effects)) => {
                tracing::debug!(show = %journal, epoch, "started a recovery");
                self.active.insert(journal, Active::new(recovery));
                self.execute_all(journal, effects).await;
            }
            Err(Alone) if is_accepted(&self.deps.pool, incarnation).await? => {
                let ballot = Ballot { epoch, session: 0, attempt: 0 }.max(last.ballot);
                let append = Append::nothing(ballot, last);
                self.execute_all(journal, vec![RecoveryEffect::Restore(Restore { append, incarnation })])
                    .await;
            }
            Err(Alone) => {
                if self.alone.insert(journal) {
                    tracing::error!(show = %journal, "no other region has a replica; the show stays read-only until `marquee accept-store`");
                }
            }
        }
        Ok(())
    }

    async fn answered(&mut self, from: &RegionName, journal: JournalId, reply: Reply) {
        let Some(active) = self.active.get_mut(&journal) else { return };
        let effects = active.recovery.answered(from, reply);
        if !effects.is_empty() {
            active.progressed();
        }
        self.execute_all(journal, effects).await;
    }

    async fn repeat(&mut self) {
        self.links.retain(|_, link| !link.is_closed());
        let journals: Vec<JournalId> = self.active.keys().copied().collect();
        for journal in journals {
            let Some(active) = self.active.get_mut(&journal) else { continue };
            if active.progress.elapsed() > PATIENCE {
                self.active.remove(&journal);
                self.deps.store.wanted().add(journal);
                continue;
            }
            if !active.is_due(Instant::now()) {
                continue;
            }
            let effects = active.recovery.resend();
            self.execute_all(journal, effects).await;
        }
    }

    async fn execute_all(&mut self, journal: JournalId, effects: Vec<RecoveryEffect<Regional>>) {
        for effect in effects {
            match effect {
                RecoveryEffect::Send { to, request } => self.send(&to, journal, request),
                // The next repeat sends the requests again.
                RecoveryEffect::Again => {}
                // Restores in a separate task, so that one transaction can restore many journals.
                RecoveryEffect::Restore(restore) => {
                    let (store, restored) = (self.deps.store.clone(), self.restored.clone());
                    self.active.remove(&journal);
                    self.restoring.insert(journal);
                    tokio::spawn(async move {
                        let result = store.restore(journal, restore).await;
                        let _ = restored.send((journal, result.map(|result| result.reply.answer))).await;
                    });
                    return;
                }
            }
        }
    }

    fn restored(&mut self, journal: JournalId, answer: Option<Answer>) {
        self.restoring.remove(&journal);
        match answer {
            Some(Answer::Appended { upto, .. }) => {
                tracing::info!(show = %journal, upto, "recovered a replica")
            }
            other => {
                tracing::warn!(show = %journal, ?other, "cannot restore a replica");
                self.deps.store.wanted().add(journal);
            }
        }
    }

    /// Queues a request, or drops it if the queue is full. Unanswered requests are repeated.
    fn send(&mut self, to: &RegionName, journal: JournalId, request: Request) {
        let link = self.links.entry(to.clone()).or_insert_with(|| {
            let (sender, waiting) = mpsc::channel(2 * AT_ONCE);
            let hello = Hello {
                from: self.deps.region.clone(),
                to: to.clone(),
                session: self.deps.session.no().unwrap_or(0),
                known_position: None,
            };
            let urls = self.deps.records.processes(to);
            let (tls, peer_replies, stop) =
                (self.deps.tls.clone(), self.peer_replies.clone(), self.deps.stop.clone());
            tokio::spawn(keep(urls, tls, hello, waiting, peer_replies, stop));
            sender
        });
        let _ = link.try_send((journal, request));
    }
}

/// Runs one link until it ends. The next request opens another.
async fn keep(
    urls: Vec<String>,
    tls: Tls,
    hello: Hello,
    mut waiting: mpsc::Receiver<(JournalId, Request)>,
    peer_replies: mpsc::Sender<PeerReply>,
    stop: CancellationToken,
) {
    for url in urls {
        let opened = link::open(&tls, &url, hello.clone()).await;
        let exchanged = match opened {
            Ok((sending, receiving)) => {
                exchange(sending, receiving, &mut waiting, &peer_replies, &stop).await
            }
            Err(error) => Err(error),
        };
        match exchanged {
            Ok(()) => return,
            Err(error) => tracing::debug!(url, error = %format!("{error:#}"), "no link to a region"),
        }
    }
}

/// Reads the data that a recovery starts with. `None`: there is nothing to recover.
async fn read_known(deps: &Deps, journal: JournalId) -> anyhow::Result<Option<RecoveryInput>> {
    let incarnation = deps.records.incarnation();
    let Some(term) = deps.records.term(journal).await? else { return Ok(None) };
    let mut own = deps.store.head(journal).await?.unwrap_or_else(|| Head::empty(0));
    if own.incarnation < deps.store.standing(journal).disowned {
        // The store was disowned: entries that it recorded as committed may have been replaced.
        own.committed = 0;
    }
    let is_whole = own.incarnation >= incarnation || own.promised == Ballot::ARCHIVED;
    Ok((!is_whole).then_some(RecoveryInput { incarnation, term, own }))
}

async fn exchange(
    sending: Sending,
    mut receiving: link::Receiving,
    waiting: &mut mpsc::Receiver<(JournalId, Request)>,
    peer_replies: &mpsc::Sender<PeerReply>,
    stop: &CancellationToken,
) -> anyhow::Result<()> {
    let mut requests = Vec::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return Ok(()),
            count = waiting.recv_many(&mut requests, AT_ONCE) => {
                if count == 0 {
                    return Ok(());
                }
                sending.send(std::mem::take(&mut requests)).await?;
            }
            answers = receiving.next() => {
                for (journal, reply) in answers? {
                    peer_replies.send((receiving.from.clone(), journal, reply)).await?;
                }
            }
        }
    }
}
