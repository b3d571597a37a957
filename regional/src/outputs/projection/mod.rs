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

mod movements;
mod rows;
mod table;
#[cfg(test)]
mod tests;
mod waiting;
mod write;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use common::ShowId;
use deadpool_postgres::{Object, Pool};
use domain::{CommandRecord, Show};
use engine::journal::Journal;
use engine::leaders::{Projection, ShowHandle, ShowLeaders};
use futures::TryStreamExt;
use jiff::Timestamp;
use prometheus::IntGauge;
use replication::Ballot;
use tokio_util::sync::CancellationToken;

use self::rows::Rows;
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::projection_queue::{Pending, ProjectionQueue, Span};

pub const FEATURE: Feature = Feature { tasks, ..Feature::NONE };

/// How often the projector searches for shows whose commits it was not notified of.
const SWEEP: Duration = Duration::from_secs(5);

/// The pause after a pass is this many times the pass's duration, but at most `LONGEST_PAUSE`.
const PAUSE_FACTOR: u32 = 4;
const LONGEST_PAUSE: Duration = Duration::from_millis(400);

/// The least time between the starts of two passes, if only sales wait.
const SALES_PERIOD: Duration = Duration::from_millis(250);

/// How long a show is left behind because its cached state is ahead of the committed mark. Less than the lag that raises
/// an alert.
const LONGEST_WAIT_FOR_MARK: Duration = Duration::from_secs(20);

/// The maximum number of rows in one transaction, and of shows that one sweep returns.
const MOST_ROWS: usize = 20_000;
const MOST_SWEPT: i64 = 10_000;

pub struct Projector {
    pub pool: Pool,
    pub journal: Journal,
    pub leaders: ShowLeaders,
    pub queue: ProjectionQueue,
    pub shows_behind: IntGauge,
}

/// The engine's interface to the read models.
pub struct ReadModels {
    pub pool: Pool,
    pub queue: ProjectionQueue,
}

#[tonic::async_trait]
impl Projection for ReadModels {
    fn committed(&self, show: ShowId, seq: u64, groups: &[Arc<CommandRecord>]) {
        self.queue.committed(show, seq, groups);
    }

    async fn starts(&self, shows: &[ShowId]) -> anyhow::Result<HashMap<ShowId, Timestamp>> {
        let ids: Vec<uuid::Uuid> = shows.iter().map(|show| show.0).collect();
        let select = "SELECT id, starts_at FROM shows WHERE id = ANY ($1)";
        let client = self.pool.get().await?;
        let rows = client.query(&client.prepare_cached(select).await?, &[&ids]).await?;
        Ok(rows.iter().map(|row| (ShowId(row.get("id")), row.get("starts_at"))).collect())
    }
}

/// The projector's state between passes.
#[derive(Default)]
struct Memory {
    /// The projected positions of shows that this process leads.
    positions: HashMap<ShowId, u64>,
    /// The shows that the last sweep found behind: their positions then, and when a sweep first found them there.
    behind: HashMap<ShowId, (u64, Instant)>,
    /// Shows whose position in the table differed from the remembered one.
    moved: Vec<ShowId>,
    /// Shows of which this pass replaces all rows, even if they have no new entries.
    rewrites: HashSet<ShowId>,
}

/// A show's state, the ballot of its last entry, and the entries after the projected position.
type Folded = (Show, Ballot, Span);

/// The content of one transaction.
#[derive(Default)]
struct Chunk {
    rows: Rows,
    taken: Vec<(ShowId, Pending)>,
}

fn tasks(app: &App) {
    tokio::spawn(Projector::of(app).run(app.stop.clone()));
}

impl Projector {
    pub fn of(app: &App) -> Self {
        Self {
            pool: app.pool.clone(),
            journal: app.engine.journal.clone(),
            leaders: app.engine.leaders.clone(),
            queue: app.projection_queue.clone(),
            shows_behind: app.metrics.projection_behind.clone(),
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
                        tracing::warn!(error = %format!("{error:#}"), "cannot find shows that are behind");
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

    /// Finds shows with missed commits. A show that another process leads is normally behind for only a moment, so
    /// this process projects a show only if it has not advanced since the last sweep.
    async fn sweep(&self, memory: &mut Memory) -> anyhow::Result<()> {
        memory.positions.retain(|show, _| self.leaders.get_if_led(*show).is_some());
        self.leaders.replay_cache().expire(tokio::time::Instant::now());
        let found = self.journal.ahead_of("projected", MOST_SWEPT).await?;
        self.shows_behind.set(i64::try_from(found.len()).unwrap_or(i64::MAX));
        let (now, before) = (Instant::now(), std::mem::take(&mut memory.behind));
        let mut stuck_since = None;
        for (show, at) in found {
            let since = before.get(&show).filter(|(position, _)| *position == at).map(|(_, since)| *since);
            if let Some(since) = since {
                self.queue.add(show);
                stuck_since = Some(stuck_since.map_or(since, |oldest: Instant| oldest.min(since)));
            }
            memory.behind.insert(show, (at, since.unwrap_or(now)));
        }
        self.queue.stuck_since(stuck_since);
        Ok(())
    }

    /// Projects all shows in the queue.
    async fn pass(&self, memory: &mut Memory) {
        self.queue.pass_started();
        memory.rewrites = self.queue.take_rewrites();
        let shows = self.queue.shows();
        let folded = async {
            self.fold_in(memory, &shows).await?;
            // Projects again the shows whose positions were not as remembered. The actual positions are read first.
            let moved = std::mem::take(&mut memory.moved);
            self.fold_in(memory, &moved).await
        };
        if let Err(error) = folded.await {
            tracing::error!(error = %format!("{error:#}"), "cannot update read models");
        }
        self.queue.pass_finished();
    }

    async fn fold_in(&self, memory: &mut Memory, shows: &[ShowId]) -> anyhow::Result<()> {
        if shows.is_empty() {
            return Ok(());
        }
        // The shows stay in the queue if no connection is available.
        let mut client = self.pool.get().await?;
        self.learn_positions(&client, memory, shows).await?;
        let mut shows = shows.iter().copied();
        loop {
            let mut chunk = Chunk::default();
            let mut last = true;
            for show in shows.by_ref() {
                self.collect(memory, show, &mut chunk).await;
                if chunk.rows.len() >= MOST_ROWS {
                    last = false;
                    break;
                }
            }
            if !chunk.taken.is_empty() {
                self.write(&mut client, memory, chunk).await?;
            }
            if last {
                return Ok(());
            }
        }
    }

    async fn learn_positions(
        &self,
        client: &Object,
        memory: &mut Memory,
        shows: &[ShowId],
    ) -> anyhow::Result<()> {
        let unknown: Vec<uuid::Uuid> =
            shows.iter().filter(|show| !memory.positions.contains_key(show)).map(|show| show.0).collect();
        if unknown.is_empty() {
            return Ok(());
        }
        memory.positions.extend(unknown.iter().map(|show| (ShowId(*show), 0)));
        let select = "SELECT show_id, seq FROM projected WHERE show_id = ANY($1)";
        let rows = client.query(&client.prepare_cached(select).await?, &[&unknown]).await?;
        for row in rows {
            memory.positions.insert(ShowId(row.get(0)), u64::try_from(row.get::<_, i64>(1))?);
        }
        Ok(())
    }

    /// Adds the changes of one show to a chunk: from the state in memory if this process leads the show, otherwise
    /// from its journal.
    async fn collect(&self, memory: &mut Memory, show: ShowId, chunk: &mut Chunk) {
        if show.holds_records() {
            self.queue.take(show);
            return;
        }
        let before = memory.positions.get(&show).copied().unwrap_or(0);
        let is_rewrite = memory.rewrites.contains(&show);
        if let Some(handle) = self.leaders.get_if_led(show) {
            // The next sweep finds the show again.
            if let Err(error) = self.collect_led(&handle, show, before, is_rewrite, chunk).await {
                tracing::error!(%show, error = %format!("{error:#}"), "cannot update read models");
                chunk.rows.remove(show);
                chunk.taken.retain(|(taken, _)| *taken != show);
                memory.positions.remove(&show);
            }
            return;
        }
        let Some(pending) = self.queue.take(show) else { return };
        memory.positions.remove(&show);
        let stuck = memory.behind.get(&show).filter(|(position, _)| *position == before);
        let may_wait = before > 0 && stuck.is_none_or(|(_, since)| since.elapsed() < LONGEST_WAIT_FOR_MARK);
        let folded = match is_rewrite {
            true => self.fold_again(show, before).await,
            false => self.fold_journal(show, before, may_wait).await,
        };
        match folded {
            Ok(Some((state, ballot, span))) => {
                chunk.rows.add(&state, before, (before > 0 && !is_rewrite).then_some(&span.touched), true);
                chunk.rows.add_messages(&state, &span.audited);
                chunk.taken.push((show, pending));
                // Past shows must not displace those that are on sale.
                if !is_rewrite {
                    self.leaders.replay_cache().keep(show, ballot, state);
                }
            }
            Ok(None) => {}
            // The next sweep finds the show again.
            Err(error) => tracing::error!(%show, error = %format!("{error:#}"), "cannot update read models"),
        }
    }

    async fn collect_led(
        &self,
        handle: &ShowHandle,
        show: ShowId,
        before: u64,
        is_rewrite: bool,
        chunk: &mut Chunk,
    ) -> anyhow::Result<()> {
        // After a takeover the queue lacks the last entries of the former leader. Without them, all rows of the show
        // would be written again, at the time when its customers are already waiting.
        let incomplete = handle.read(|state| {
            let has_rows = (1..=state.seq).contains(&before);
            has_rows.then(|| Some((self.queue.take_incomplete(show, before)?.since, state.seq)))?
        });
        if let Some((since, upto)) = incomplete {
            let span = self.read_span(show, before, upto).await?;
            self.queue.put_back(show, Pending { span: Some(span), since });
        }
        // The leadership may have changed meanwhile. If it has ended, the show stays in the queue.
        let Some(handle) = self.leaders.get_if_led(show) else { return Ok(()) };
        // Holding the state's lock guarantees that the pending changes match the state.
        let unaudited = handle.read(|state| {
            let pending = self.queue.take(show)?;
            // A process that has been replaced as leader without noticing may be behind the tables.
            if state.seq >= before {
                return chunk.add(state, before, pending, is_rewrite);
            }
            None
        });
        if let Some(state) = unaudited {
            let span = self.read_span(show, before, state.seq).await?;
            chunk.rows.add_messages(&state, &span.audited);
        }
        Ok(())
    }

    /// Reads what the journal's entries after `after`, up to `upto`, touched, and their groups for the audit log.
    async fn read_span(&self, show: ShowId, after: u64, upto: u64) -> anyhow::Result<Span> {
        let mut span = Span::empty(after);
        let mut entries = std::pin::pin!(self.journal.entries(show, after, upto).await?);
        while let Some(entry) = entries.try_next().await? {
            span.add(&entry, self.queue.sends_notices());
        }
        // An entry may be committed by a majority of the regions before this region's store has it.
        anyhow::ensure!(span.upto == upto, "the journal ends at {} here, but {upto} is committed", span.upto);
        // The show may be in the queue because the tables rejected a new row as a duplicate.
        span.touched.assume_rows_exist();
        Ok(span)
    }

    /// Folds the journal up to its last committed entry, from a cached state or else a snapshot on, if the journal contains
    /// that. `None` if no entry after `before` is committed, or if the show waits for a later sweep.
    async fn fold_journal(
        &self,
        show: ShowId,
        before: u64,
        may_wait: bool,
    ) -> anyhow::Result<Option<Folded>> {
        let committed = self.journal.committed(show).await?.unwrap_or(0);
        if committed <= before {
            return Ok(None);
        }
        let mut known = self.leaders.replay_cache().take(show);
        // The state of a leader that has stopped is usually ahead of the stored mark, until the next leader sends a new
        // one. Waiting for that avoids a fold from the first entry.
        if let Some((ballot, state)) = known.take_if(|(_, state)| state.seq > committed)
            && may_wait
        {
            self.leaders.replay_cache().keep(show, ballot, state);
            return Ok(None);
        }
        if known.is_some()
            && let Some(folded) = self.fold_entries(show, known, before, committed).await?
        {
            return Ok(Some(folded));
        }
        if let Some(stored) = self.journal.snapshot(show, committed).await?
            && let Some(folded) = self.fold_entries(show, Some(stored), before, committed).await?
        {
            return Ok(Some(folded));
        }
        self.fold_entries(show, None, before, committed).await
    }

    /// Folds the whole committed journal. `None` if the store does not know yet that entry `before` is committed.
    async fn fold_again(&self, show: ShowId, before: u64) -> anyhow::Result<Option<Folded>> {
        let committed = self.journal.committed(show).await?.unwrap_or(0);
        if committed < before {
            return Ok(None);
        }
        self.fold_entries(show, None, before, committed).await
    }

    /// `None` if the journal does not contain the last entry of the `known` state, as after a region was given up or restored.
    async fn fold_entries(
        &self,
        show: ShowId,
        known: Option<(Ballot, Show)>,
        before: u64,
        upto: u64,
    ) -> anyhow::Result<Option<Folded>> {
        let (mut ballot, mut state) = known.unzip();
        let known_seq = state.as_ref().map_or(0, |state| state.seq);
        let after = before.min(known_seq.saturating_sub(1));
        let (mut span, mut last) = (Span::empty(before), after);
        let mut entries = std::pin::pin!(self.journal.entries(show, after, upto).await?);
        while let Some(entry) = entries.try_next().await? {
            last = entry.seq;
            if entry.seq == known_seq && Some(entry.ballot) != ballot {
                return Ok(None);
            }
            if entry.seq > known_seq {
                state = Show::fold(state, entry.seq, &entry.groups).map_err(anyhow::Error::msg)?;
                ballot = Some(entry.ballot);
            }
            if entry.seq > before {
                span.add(&entry, self.queue.sends_notices());
            }
        }
        Ok(state.zip(ballot).filter(|_| last >= known_seq).map(|(state, ballot)| (state, ballot, span)))
    }

    async fn write(&self, client: &mut Object, memory: &mut Memory, chunk: Chunk) -> anyhow::Result<()> {
        let Chunk { mut rows, taken } = chunk;
        match transaction(client, &mut rows).await {
            Ok(claimed) => {
                self.remember(memory, &rows, &claimed);
                Ok(())
            }
            // Writes each show separately, so that a show whose rows the tables reject does not block the others.
            Err(error) if refused(&error) && taken.len() > 1 => {
                for (show, _) in taken {
                    self.one(client, memory, show).await?;
                }
                Ok(())
            }
            Err(error) => {
                let shows: Vec<ShowId> = taken.iter().map(|(show, _)| *show).collect();
                if refused(&error) {
                    // The next sweep finds these shows again.
                    memory.positions.retain(|show, _| !shows.contains(show));
                    return Err(error.context(format!("{shows:?}")));
                }
                taken.into_iter().for_each(|(show, pending)| self.queue.put_back(show, pending));
                Err(error)
            }
        }
    }

    /// Projects one show in a transaction of its own.
    async fn one(&self, client: &mut Object, memory: &mut Memory, show: ShowId) -> anyhow::Result<()> {
        memory.positions.remove(&show);
        self.learn_positions(client, memory, &[show]).await?;
        self.queue.add(show);
        let mut chunk = Chunk::default();
        self.collect(memory, show, &mut chunk).await;
        if chunk.taken.is_empty() {
            return Ok(());
        }
        match transaction(client, &mut chunk.rows).await {
            Ok(claimed) => self.remember(memory, &chunk.rows, &claimed),
            Err(error) if refused(&error) => {
                memory.positions.remove(&show);
                tracing::error!(%show, error = %format!("{error:#}"), "cannot update read models");
            }
            Err(error) => return Err(error),
        }
        Ok(())
    }

    fn remember(&self, memory: &mut Memory, rows: &Rows, claimed: &HashSet<ShowId>) {
        for position in &rows.positions {
            if !claimed.contains(&position.show) {
                // Another process has projected the show. Its position is read again before the next attempt.
                memory.positions.remove(&position.show);
                self.queue.add(position.show);
                memory.moved.push(position.show);
            } else if let Some(at) = memory.positions.get_mut(&position.show) {
                *at = position.upto;
            }
        }
    }
}

impl Chunk {
    /// Adds a show. If the pending changes lack some of its messages, returns a copy of the state, up to which the journal
    /// must be read: the leader's own moves on meanwhile.
    fn add(&mut self, state: &Show, before: u64, pending: Pending, is_rewrite: bool) -> Option<Show> {
        // The pending changes are sufficient only if they continue the projected position without a gap. Otherwise
        // all rows of the show are written.
        let span = pending.span.as_ref().filter(|span| span.after <= before);
        if let Some(span) = span {
            self.rows.add_messages(state, span.audited.iter().filter(|audited| audited.seq > before));
        }
        let unaudited = (span.is_none() && state.seq > before).then(|| state.clone());
        let touched = span.filter(|_| before > 0 && !is_rewrite).map(|span| &span.touched);
        let exact = span.is_some_and(|span| span.after == before);
        self.rows.add(state, before, touched, exact);
        self.taken.push((state.plan.facts.show, pending));
        unaudited
    }
}

async fn transaction(client: &mut Object, rows: &mut Rows) -> anyhow::Result<HashSet<ShowId>> {
    let transaction = client.transaction().await?;
    // A crash loses the rows together with the positions, and they are folded again. So the commit need not wait for
    // the disk.
    transaction.batch_execute("SET LOCAL synchronous_commit = off").await?;
    let claimed = rows.write(&transaction).await?;
    transaction.commit().await?;
    Ok(claimed)
}

/// Whether the tables reject the rows themselves, so that another attempt would fail as well.
fn refused(error: &anyhow::Error) -> bool {
    let code = error.downcast_ref::<tokio_postgres::Error>().and_then(tokio_postgres::Error::code);
    code.is_some_and(|code| matches!(&code.code()[..2], "22" | "23" | "42"))
}
