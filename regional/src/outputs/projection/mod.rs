//! The projector: folds committed journals into the read models (`shows`, `reservations`, `payments`, `refunds`,
//! `tickets`, `movements`), which lists and reports read. It is notified of every commit, and periodically searches for
//! entries that it missed, so it does the same after a crash as at any other time. Journals of records are projected by
//! `journals`; only their lag is measured here.
//!
//! Selling has priority: after each pass the projector pauses for several times the pass's duration, so that under
//! load it makes few and large passes. Passes for nothing but sales are at least a quarter of a second apart, so that most
//! purchases are written once, in their final state. A request for a list ends the pause.
//!
//! Invariant: a read model is the fold of the committed journal up to `projected.seq`. The tables can be emptied and
//! are then rebuilt. `rebuild` finds the rows of earlier releases, and has them replaced here.

mod listener;
mod movements;
mod rows;
mod table;
#[cfg(test)]
pub(crate) mod tests;
mod write;

use std::collections::{HashMap, HashSet};
use std::time::{Duration, Instant};

use common::{JournalId, JournalKind};
use deadpool_postgres::{Object, Pool};
use domain::{Aggregate, JournalState, effects};
use engine::journal::JournalStore;
use engine::leaders::Leaders;
use futures::TryStreamExt;
use prometheus::IntGauge;
use replication::Ballot;
use tokio_util::sync::CancellationToken;

pub use self::listener::ReadModels;
use self::listener::format_into;
use self::rows::Update;
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::messages::Messages;
use crate::runtime::projection_queue::{Pending, ProjectionQueue, Span};

pub const FEATURE: Feature = Feature { tasks, ..Feature::NONE };

/// How often the projector searches for journals whose commits it was not notified of.
const SWEEP: Duration = Duration::from_secs(5);

/// The pause after a pass is this many times the pass's duration, but at most `LONGEST_PAUSE`.
const PAUSE_FACTOR: u32 = 4;
const LONGEST_PAUSE: Duration = Duration::from_millis(400);

/// The least time between the starts of two passes, if only sales wait.
const SALES_PERIOD: Duration = Duration::from_millis(250);

/// The maximum number of rows in one transaction, and of journals that one sweep returns.
const MOST_ROWS: usize = 20_000;
const MOST_SWEPT: i64 = 10_000;

pub struct Projector {
    pub pool: Pool,
    pub store: JournalStore,
    pub leaders: Leaders,
    pub queue: ProjectionQueue,
    pub journals_behind: IntGauge,
}

/// The projector's state between passes.
#[derive(Default)]
struct Memory {
    /// The projected positions of journals that this process leads.
    positions: HashMap<JournalId, u64>,
    /// The journals that the last sweep found behind: their positions then, and when a sweep first found them there.
    behind: HashMap<JournalId, (u64, Instant)>,
    /// Journals whose position in the table differed from the remembered one.
    moved: Vec<JournalId>,
    /// Journals of which this pass replaces all rows, even if they have no new entries.
    rewrites: HashSet<JournalId>,
}

/// A state, and the ballot of its last entry.
type Known = (Ballot, JournalState);

fn tasks(app: &App) {
    tokio::spawn(Projector::of(app).run(app.stop.clone()));
}

impl Projector {
    pub fn of(app: &App) -> Self {
        Self {
            pool: app.pool.clone(),
            store: app.engine.store.clone(),
            leaders: app.engine.leaders.clone(),
            queue: app.projection_queue.clone(),
            journals_behind: app.metrics.projection_behind.clone(),
        }
    }

    /// Runs until `stop` is cancelled.
    pub async fn run(self, stop: CancellationToken) {
        let mut memory = Memory::default();
        let mut sweep = tokio::time::interval(common::solo::relaxed(SWEEP));
        loop {
            tokio::select! {
                () = stop.cancelled() => return,
                () = self.queue.woken() => {}
                _ = sweep.tick() => {
                    if let Err(error) = self.sweep(&mut memory).await {
                        tracing::warn!(error = %format!("{error:#}"), "cannot find journals that are behind");
                    }
                }
            }
            let started = Instant::now();
            self.pass(&mut memory).await;
            let pause = (started.elapsed() * PAUSE_FACTOR).min(LONGEST_PAUSE);
            tokio::select! {
                () = stop.cancelled() => return,
                () = self.queue.pause(pause, started + SALES_PERIOD) => {}
            }
        }
    }

    /// Finds journals with missed commits. A journal that another process leads is normally behind for only a moment, so
    /// this process projects a journal only if it has not advanced since the last sweep.
    async fn sweep(&self, memory: &mut Memory) -> anyhow::Result<()> {
        memory.positions.retain(|journal, _| self.leaders.journal_if_led(*journal).is_some());
        self.leaders.replay_cache().expire(tokio::time::Instant::now());
        let found = self.store.ahead_of("projected", MOST_SWEPT).await?;
        self.journals_behind.set(i64::try_from(found.len()).unwrap_or(i64::MAX));
        let (now, before) = (Instant::now(), std::mem::take(&mut memory.behind));
        let mut stuck_since = None;
        for (journal, at) in found {
            let since = before.get(&journal).filter(|(position, _)| *position == at).map(|(_, since)| *since);
            if let Some(since) = since {
                self.queue.add(journal);
                stuck_since = Some(stuck_since.map_or(since, |oldest: Instant| oldest.min(since)));
            }
            memory.behind.insert(journal, (at, since.unwrap_or(now)));
        }
        self.queue.stuck_since(stuck_since);
        Ok(())
    }

    /// Projects all journals in the queue.
    async fn pass(&self, memory: &mut Memory) {
        self.queue.pass_started();
        memory.rewrites = self.queue.take_rewrites();
        let journals = self.queue.journals();
        let folded = async {
            self.fold_in(memory, &journals).await?;
            // Projects again the journals whose positions were not as remembered. The actual positions are read first.
            let moved = std::mem::take(&mut memory.moved);
            self.fold_in(memory, &moved).await
        };
        if let Err(error) = folded.await {
            tracing::error!(error = %format!("{error:#}"), "cannot update read models");
        }
        self.queue.pass_finished();
    }

    async fn fold_in(&self, memory: &mut Memory, journals: &[JournalId]) -> anyhow::Result<()> {
        if journals.is_empty() {
            return Ok(());
        }
        // The journals stay in the queue if no connection is available.
        let mut client = self.pool.get().await?;
        self.learn_positions(&client, memory, journals).await?;
        let (mut updates, mut rows) = (Vec::new(), 0);
        for &journal in journals {
            let collected = self.collect(memory, journal).await;
            let Ok(Some(update)) = collected.inspect_err(|error| skip(memory, journal, error)) else {
                continue;
            };
            rows += update.len();
            updates.push(update);
            if rows >= MOST_ROWS {
                self.write(&mut client, memory, std::mem::take(&mut updates)).await?;
                rows = 0;
            }
        }
        self.write(&mut client, memory, updates).await
    }

    async fn learn_positions(
        &self,
        client: &Object,
        memory: &mut Memory,
        journals: &[JournalId],
    ) -> anyhow::Result<()> {
        let unknown: Vec<uuid::Uuid> = journals
            .iter()
            .filter(|journal| !memory.positions.contains_key(journal))
            .map(|journal| journal.0)
            .collect();
        if unknown.is_empty() {
            return Ok(());
        }
        memory.positions.extend(unknown.iter().map(|journal| (JournalId(*journal), 0)));
        let select = "SELECT show_id, seq FROM projected WHERE show_id = ANY($1)";
        let rows = client.query(&client.prepare_cached(select).await?, &[&unknown]).await?;
        for row in rows {
            memory.positions.insert(JournalId(row.get(0)), u64::try_from(row.get::<_, i64>(1))?);
        }
        Ok(())
    }

    /// Takes a journal from the queue. Uses the leader's state if this process leads the journal and the queue has all its new
    /// entries, which it does not after a takeover. Otherwise it replays them.
    async fn collect(&self, memory: &mut Memory, journal: JournalId) -> anyhow::Result<Option<Update>> {
        if let JournalKind::Records(_) = journal.kind() {
            self.queue.take(journal);
            return Ok(None);
        }
        let before = memory.positions.get(&journal).copied().unwrap_or(0);
        let is_rewrite = memory.rewrites.contains(&journal);
        let leader = self.leaders.journal_if_led(journal);
        let (pending, committed) = if let Some(leader) = &leader {
            // Holding the state's lock guarantees that the pending changes match the state.
            let (update, pending, seq) = leader.read(|state| {
                let mut pending = self.queue.take(journal);
                let update = pending.as_mut().and_then(|Pending { span, since }| {
                    let span = span.take().unwrap_or_else(|| Span::empty(state.seq()));
                    // A process that has been replaced as leader without noticing may be behind the tables.
                    let is_complete = span.covers(before, state.seq()) && state.seq() >= before;
                    is_complete.then(|| Update::new(state, before, span, *since, is_rewrite))
                });
                (update, pending, state.seq())
            });
            if update.is_some() {
                return Ok(update);
            }
            (pending, seq)
        } else {
            memory.positions.remove(&journal);
            (self.queue.take(journal), self.store.committed(journal).await?.unwrap_or(0))
        };
        let is_due = committed > before || (is_rewrite && committed == before);
        let Some(Pending { span, since }) = pending.filter(|_| is_due) else { return Ok(None) };
        // Past shows must not displace those that are on sale.
        let cache = Some(self.leaders.replay_cache()).filter(|_| !is_rewrite);
        let cached = cache.and_then(|cache| cache.take(journal));
        let replayed = self.replay(journal, cached, span, before, committed).await?;
        let Some(((ballot, state), mut span)) = replayed else { return Ok(None) };
        if leader.is_some() {
            // The queue may lack the entries because the tables rejected a new row as a duplicate.
            span.touched.assume_rows_exist();
        }
        let update = Update::new(&state, before, span, since, is_rewrite);
        if let Some(cache) = cache {
            cache.keep(journal, ballot, state);
        }
        Ok(Some(update))
    }

    /// Folds up to entry `upto`, from the `cached` state, a snapshot or the start. Effects exist only while an entry is
    /// applied, so a state later than `before` is usable only if the messages up to it are `queued`, as after a leader stopped.
    async fn replay(
        &self,
        journal: JournalId,
        cached: Option<Known>,
        queued: Option<Span>,
        before: u64,
        upto: u64,
    ) -> anyhow::Result<Option<(Known, Span)>> {
        let span = match cached.as_ref().map(|(_, state)| state.seq()) {
            Some(seq) if seq > before => queued.filter(|span| span.covers(before, seq)),
            seq => seq.map(|_| Span::empty(before)),
        };
        if let Some(span) = span
            && let Some(folded) = self.fold(journal, cached, span, upto).await?
        {
            return Ok(Some(folded));
        }
        if let Some(stored) = self.store.snapshot(journal, before).await?
            && let Some(folded) = self.fold(journal, Some(stored), Span::empty(before), upto).await?
        {
            return Ok(Some(folded));
        }
        self.fold(journal, None, Span::empty(before), upto).await
    }

    /// Continues both the `known` state and the span. `None` if the store does not have the last entry of either, as after a
    /// region was given up or restored.
    async fn fold(
        &self,
        journal: JournalId,
        known: Option<Known>,
        mut span: Span,
        upto: u64,
    ) -> anyhow::Result<Option<(Known, Span)>> {
        let (known_ballot, mut state) = known.unzip();
        let (known_seq, mut ballot) = (state.as_ref().map_or(0, JournalState::seq), None);
        let entries = self.store.entries(journal, known_seq.saturating_sub(1), upto.max(known_seq)).await?;
        let mut entries = std::pin::pin!(entries);
        while let Some(entry) = entries.try_next().await? {
            ballot = Some(entry.ballot);
            if entry.seq > span.upto {
                let mut messages = Messages::default();
                state = effects::fold(
                    state,
                    entry.seq,
                    &entry.groups,
                    &mut format_into(&mut messages, &self.queue),
                )
                .map_err(anyhow::Error::msg)?;
                span.add(&entry.groups, messages);
            } else if entry.seq > known_seq {
                state = JournalState::fold(state, entry.seq, &entry.groups).map_err(anyhow::Error::msg)?;
            } else if ballot != known_ballot {
                return Ok(None);
            }
        }
        Ok(ballot.zip(state.filter(|state| state.seq() == span.upto)).map(|known| (known, span)))
    }

    async fn write(&self, client: &mut Object, memory: &mut Memory, all: Vec<Update>) -> anyhow::Result<()> {
        let mut batches = vec![all];
        while let Some(updates) = batches.pop().filter(|updates| !updates.is_empty()) {
            match write::commit(client, &updates).await {
                Ok(claimed) => self.remember(memory, updates, &claimed),
                Err(error) if !refused(&error) => {
                    batches.into_iter().flatten().chain(updates).for_each(|update| self.put_back(update));
                    return Err(error);
                }
                Err(error) if updates.len() == 1 => skip(memory, updates[0].journal, &error),
                // Writes each separately, so that a journal whose rows the tables reject does not block the others.
                Err(_) => batches.extend(updates.into_iter().map(|update| vec![update])),
            }
        }
        Ok(())
    }

    fn remember(&self, memory: &mut Memory, updates: Vec<Update>, claimed: &HashSet<JournalId>) {
        for update in updates {
            if !claimed.contains(&update.journal) {
                // Another process has projected the journal. Its position is read again before the next attempt.
                memory.positions.remove(&update.journal);
                memory.moved.push(update.journal);
                self.queue.add(update.journal);
                self.put_back(update);
            } else if let Some(at) = memory.positions.get_mut(&update.journal) {
                *at = update.span.upto;
            }
        }
    }

    fn put_back(&self, Update { journal, span, since, .. }: Update) {
        self.queue.put_back(journal, Pending { span: Some(span), since });
    }
}

/// The next sweep finds the journal again.
fn skip(memory: &mut Memory, journal: JournalId, error: &anyhow::Error) {
    tracing::error!(show = %journal, error = %format!("{error:#}"), "cannot update read models");
    memory.positions.remove(&journal);
}

/// Whether the tables reject the rows themselves, so that another attempt would fail as well.
fn refused(error: &anyhow::Error) -> bool {
    let code = error.downcast_ref::<tokio_postgres::Error>().and_then(tokio_postgres::Error::code);
    code.is_some_and(|code| matches!(&code.code()[..2], "22" | "23" | "42"))
}
