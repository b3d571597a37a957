//! Follows the registry for this process: notifies the leaders of journals whose record has changed, and leads
//! journals that were moved to this region before any request needs them, soonest start first.
//!
//! A reconciler: it leads the journals that the registry assigns to this region and of which the local store has
//! no committed entry of the present epoch. So it starts afresh after a crash, and does nothing on a platform
//! that was restarted without a change of owners. An entry that stays uncommitted proves no leadership: an
//! attempt wrote it and then failed.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::sync::atomic::Ordering;
use std::time::Duration;

use common::{JournalId, RegionName};
use tokio::task::{JoinError, JoinSet};
use tokio::time::{Instant, sleep, sleep_until};
use tokio_util::sync::CancellationToken;

use super::{LeaderError, Leaders};

/// The minimum pause between two passes over the registry's changes, which arrive in bursts.
const LOOK: Duration = Duration::from_millis(5);
/// The pause as a multiple of the duration of the last pass, so that a busy registry does not make every
/// process busy.
const PAUSE_FACTOR: u32 = 8;
/// The minimum pause before journals are taken over. No request needs them yet, so they can wait a little
/// longer.
const LOOK_AHEAD: Duration = Duration::from_millis(50);
/// The pause before a further attempt to lead a journal.
const RETRY: Duration = Duration::from_millis(500);
/// A leader commits its entries within this time, unless it has no majority.
const COMMITTED_WITHIN: Duration = Duration::from_secs(2);
/// The maximum number of journals that are being led in the background. Each attempt mostly waits for other
/// regions.
const AT_ONCE: usize = 128;
/// The number of attempts that a takeover begins with, and the lowest maximum. Customers' requests share the queues of
/// the stores with these attempts, and a slow store that serves too many at once completes none before its deadline.
const AT_ONCE_MIN: usize = 32;
/// An attempt takes a few round trips. One that takes longer than this has waited in queues.
const SLOW_ATTEMPT: Duration = Duration::from_secs(1);

/// The maximum number of attempts after one has ended. It doubles with each round of fast attempts.
fn next_at_once(at_once: usize, was_fast: bool) -> usize {
    let next = if was_fast { at_once + 1 } else { at_once - 1 };
    next.clamp(AT_ONCE_MIN, AT_ONCE)
}

/// Notifies attempts and leaders of changes in the registry, until `stop`.
pub async fn notify_leaders(leaders: Leaders, stop: CancellationToken) {
    let view = leaders.0.deps.view.clone();
    let mut changes = view.changes();
    loop {
        let began = Instant::now();
        let record = |journal| view.journal(journal).map(|record| (record.epoch, !record.prior.is_empty()));
        let missed = leaders.0.deps.peers.notify_records(record);
        sleep(LOOK.max(began.elapsed() * PAUSE_FACTOR)).await;
        tokio::select! {
            () = stop.cancelled() => return,
            () = std::future::ready(()), if missed => {}
            changed = changes.changed() => {
                if changed.is_err() {
                    return;
                }
            }
        }
    }
}

/// Leads the journals that were moved to this region, and those of which another region lacks entries, until
/// `stop`.
pub async fn take_over(leaders: Leaders, stop: CancellationToken) {
    let mut changes = leaders.0.deps.view.changes();
    let mut takeover = Takeover::new(leaders.clone());
    let (mut look_at, mut pause) = (Some(Instant::now()), LOOK_AHEAD);
    loop {
        takeover.start_attempts();
        let (retry_at, next_scan_at) = (takeover.retry_at(), takeover.next_scan_at());
        tokio::select! {
            () = stop.cancelled() => return,
            () = at(look_at) => {
                let began = Instant::now();
                let looked = takeover.scan().await;
                pause = LOOK_AHEAD.max(began.elapsed() * PAUSE_FACTOR);
                look_at = looked.is_err().then(|| Instant::now() + RETRY.max(pause));
                if let Err(error) = looked {
                    tracing::warn!(error = format!("{error:#}"), "cannot find shows moved to this region");
                }
            }
            _ = changes.changed(), if look_at.is_none() => look_at = Some(Instant::now() + pause),
            () = at(next_scan_at), if look_at.is_none() => look_at = Some(Instant::now()),
            Some(ended) = takeover.under_way.join_next() => takeover.ended(ended),
            () = at(retry_at) => takeover.retry(),
            () = leaders.region_reachable() => {}
        }
    }
}

/// Waits until `time`, or for ever if there is none.
async fn at(time: Option<Instant>) {
    match time {
        Some(time) => sleep_until(time).await,
        None => std::future::pending().await,
    }
}

struct EndedAttempt {
    journal: JournalId,
    took: Duration,
    result: Result<(), LeaderError>,
}

struct Takeover {
    leaders: Leaders,
    /// The epoch in which each journal was last led, found to be led, or queued.
    dealt_with: HashMap<JournalId, u64>,
    /// Journals whose last entry has the present epoch and was not committed yet, with its number and the time when it was found.
    uncommitted: HashMap<JournalId, (u64, Instant)>,
    queue: VecDeque<JournalId>,
    /// The present maximum of `under_way`.
    at_once: usize,
    under_way: JoinSet<EndedAttempt>,
    /// Journals that could not be led, with the time of the next attempt, in the order of these times.
    again: VecDeque<(Instant, JournalId)>,
}

impl Takeover {
    fn new(leaders: Leaders) -> Self {
        Self {
            leaders,
            dealt_with: HashMap::new(),
            uncommitted: HashMap::new(),
            queue: VecDeque::new(),
            at_once: AT_ONCE_MIN,
            under_way: JoinSet::new(),
            again: VecDeque::new(),
        }
    }

    /// Queues the journals that are new to this region.
    async fn scan(&mut self) -> anyhow::Result<()> {
        let deps = &self.leaders.0.deps;
        let before = std::mem::take(&mut self.uncommitted);
        let owned = deps.view.owned_by(&deps.region);
        // A journal in its first epoch was created here, and its first entry has that epoch.
        let is_new =
            |(journal, epoch): &(JournalId, u64)| *epoch > 1 && self.dealt_with.get(journal) != Some(epoch);
        let new: BTreeMap<JournalId, u64> = owned.into_iter().filter(is_new).collect();
        if new.is_empty() {
            return Ok(());
        }
        let journals: Vec<JournalId> = new.keys().copied().collect();
        let held = deps.store.epochs(&journals).await?;
        let starts = deps.projector.starts(&journals).await?;
        // An archived journal has the highest epoch, so that no process can lead it again.
        let has_entry = |journal: &JournalId| held.get(journal).is_some_and(|held| *held >= new[journal]);
        // Where this region has the only replica, every entry is committed.
        let is_shared =
            |journal: &JournalId| deps.view.journal(*journal).is_some_and(|record| record.replicas.len() > 1);
        let begun: Vec<JournalId> =
            journals.into_iter().filter(|journal| has_entry(journal) && is_shared(journal)).collect();
        let ends = deps.store.ends(&begun).await?.into_iter().filter(|end| end.seq > end.committed);
        let open: HashMap<JournalId, _> = ends.map(|end| (end.journal, end)).collect();
        let now = common::clock::now();
        let mut found = Vec::new();
        for (journal, epoch) in &new {
            let (journal, epoch) = (*journal, *epoch);
            let open_since = open.get(&journal).and_then(|end| match before.get(&journal) {
                None => Some((end.seq, Instant::now())),
                // Further entries prove nothing, because each failed attempt may write one.
                Some(known) if known.0 > end.committed => Some(*known),
                // A leader has committed the entry.
                Some(_) => None,
            });
            if let Some(open) = open_since.filter(|(_, since)| since.elapsed() < COMMITTED_WITHIN) {
                self.uncommitted.insert(journal, open);
                continue;
            }
            self.dealt_with.insert(journal, epoch);
            // The journal is archived, or its leader ended before it reported the change as settled.
            let is_unsettled = deps.view.journal(journal).is_some_and(|record| !record.prior.is_empty());
            if !has_entry(&journal) || open_since.is_some() || is_unsettled {
                let starts = starts.get(&journal).copied();
                let over = starts.is_none_or(|at| at < now);
                found.push((over, starts, journal));
            }
        }
        found.sort();
        if !found.is_empty() {
            tracing::info!(shows = found.len(), "shows were moved to this region");
        }
        self.queue.extend(found.into_iter().map(|(_, _, journal)| journal));
        Ok(())
    }

    /// Starts attempts to lead the next journals, up to the maximum.
    fn start_attempts(&mut self) {
        self.queue.extend(self.leaders.reachable_lagging_journals());
        while self.under_way.len() < self.at_once
            && let Some(journal) = self.queue.pop_front()
        {
            let leaders = self.leaders.clone();
            self.under_way.spawn(async move {
                let began = Instant::now();
                let result = leaders.lead_for_catch_up(journal).await;
                EndedAttempt { journal, took: began.elapsed(), result }
            });
        }
        let waits = !self.under_way.is_empty() || !self.again.is_empty();
        if !waits {
            self.at_once = AT_ONCE_MIN;
        }
        self.leaders.0.catching_up.store(waits, Ordering::Relaxed);
    }

    fn ended(&mut self, ended: Result<EndedAttempt, JoinError>) {
        let EndedAttempt { journal, took, result } = match ended {
            Ok(ended) => ended,
            Err(error) => return tracing::error!(%error, "an attempt to lead a show was aborted"),
        };
        match result {
            // An attempt is stopped with the session that it was made under; the next session makes another.
            Err(error @ (LeaderError::Unavailable(_) | LeaderError::Stopped)) => {
                tracing::debug!(show = %journal, %error, "cannot lead the show yet");
                self.at_once = next_at_once(self.at_once, false);
                self.again.push_back((Instant::now() + RETRY, journal));
            }
            Err(LeaderError::Broken(why)) => {
                tracing::error!(show = %journal, why, "cannot lead a show that was moved to this region");
            }
            // The journal is led, was moved elsewhere, or is archived.
            _ => self.at_once = next_at_once(self.at_once, took < SLOW_ATTEMPT),
        }
    }

    /// When an entry has been uncommitted for so long that it has no leader.
    fn next_scan_at(&self) -> Option<Instant> {
        self.uncommitted.values().map(|(_, since)| *since + COMMITTED_WITHIN).min()
    }

    fn retry_at(&self) -> Option<Instant> {
        self.again.front().map(|(at, _)| *at)
    }

    /// Queues the journals whose next attempt is due.
    fn retry(&mut self) {
        let now = Instant::now();
        let still = self.again.iter().take_while(|(at, _)| *at <= now).count();
        self.queue.extend(self.again.drain(..still).map(|(_, journal)| journal));
    }
}

/// Journals that left memory while a region lacked entries of them, by region.
#[derive(Default)]
pub(super) struct LaggingJournals(BTreeMap<RegionName, std::collections::BTreeSet<JournalId>>);

impl LaggingJournals {
    pub fn note(&mut self, region: &RegionName, journal: JournalId) {
        self.0.entry(region.clone()).or_default().insert(journal);
    }

    /// Removes and returns the journals of regions that are reachable again.
    pub fn take(&mut self, reachable: impl Fn(&RegionName) -> bool) -> Vec<JournalId> {
        let mut taken = Vec::new();
        self.0.retain(|region, journals| {
            if !reachable(region) {
                return true;
            }
            taken.extend(std::mem::take(journals));
            false
        });
        taken.sort();
        taken.dedup();
        taken
    }
}
