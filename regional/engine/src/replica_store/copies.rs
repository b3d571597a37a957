//! Read-only copies of shows that other regions lead: folded from the committed entries in this region's store, and
//! updated as more entries arrive.
//!
//! Invariant: a copy requests no promise, so reading never takes the lead from another process; and it contains only
//! committed changes. It may be out of date, so its responses carry the time of its last change.

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, RwLock};
use std::time::Duration;

use common::{RegionName, ShowId};
use domain::{Aggregate, JournalState, Show};
use futures::future::BoxFuture;
use http::HeaderMap;
use raft::client::RegistryView;
use replication::Ballot;
use tokio::sync::OnceCell;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::commits::{Commits, Watched};
use crate::headers::mark;
use crate::journal::{JournalError, JournalStore};
use crate::leaders::checked;
use crate::metrics::Metrics;
use crate::read_lease::ReadLease;
use crate::seat_map::LiveSeatMap;

/// The shortest pause between two reads of the journal.
const PAUSE: Duration = Duration::from_millis(20);
/// How often the journal is read when another process of the region may receive its entries, since this process gets no
/// notification then.
const LOOK: Duration = Duration::from_secs(1);
/// A copy without readers is dropped after this time.
const IDLE: Duration = Duration::from_secs(60);

/// The dependencies of [`Copies`].
pub struct Deps {
    pub region: RegionName,
    pub store: JournalStore,
    pub view: RegistryView,
    pub commits: Commits,
    pub metrics: Metrics,
    pub stop: CancellationToken,
}

/// Cheap to clone.
#[derive(Clone)]
pub struct Copies(Arc<Inner>);

struct Inner {
    deps: Deps,
    slots: Mutex<HashMap<ShowId, Arc<OnceCell<Arc<Copy>>>>>,
}

/// A copy of one show.
pub struct Copy {
    /// The show's seat map.
    pub seat_map: Arc<LiveSeatMap>,
    state: RwLock<Show>,
    /// Set by readers and cleared by the update task, which so detects idle copies.
    used: AtomicBool,
}

impl Copy {
    /// Reads the committed state. `look` must be short, because it blocks updates.
    pub fn read<T>(&self, look: impl FnOnce(&Show) -> T) -> T {
        look(&self.state.read().expect("never poisoned"))
    }

    /// Adds the headers of every response about the show.
    pub fn mark(&self, headers: &mut HeaderMap) {
        mark(headers, self.seat_map.epoch, self.read(|show| show.head.last_at), false);
    }
}

impl Copies {
    pub fn new(deps: Deps) -> Self {
        Self(Arc::new(Inner { deps, slots: Mutex::default() }))
    }

    /// The copy of a show that another region owns. `None`: this region is no replica of the show.
    pub fn of(&self, show: ShowId) -> BoxFuture<'_, Option<Arc<Copy>>> {
        Box::pin(async move {
            let Deps { region, view, .. } = &self.0.deps;
            let record = view.journal(show.into())?;
            if record.owner == *region || !record.replicas.contains(region) {
                return None;
            }
            self.kept(show).await
        })
    }

    /// The copy of any show whose journal is in this store, including one that this region owns and cannot lead.
    pub async fn kept(&self, show: ShowId) -> Option<Arc<Copy>> {
        checked::<Show>(show.into()).ok()?;
        let slot = self.0.slots().entry(show).or_default().clone();
        let made = slot.get_or_try_init(|| self.0.clone().begin(show)).await;
        match made {
            Ok(copy) => {
                copy.used.store(true, Ordering::Relaxed);
                Some(copy.clone())
            }
            Err(why) => {
                self.0.forget(show, &slot);
                if !matches!(why, JournalError::Unknown | JournalError::Archived) {
                    tracing::warn!(%show, %why, "cannot make a copy of a show");
                }
                None
            }
        }
    }
}

impl Inner {
    /// Subscribes before the first read, so that no change is missed in between.
    async fn begin(self: Arc<Self>, show: ShowId) -> Result<Arc<Copy>, JournalError> {
        let Deps { store, commits, metrics, .. } = &self.deps;
        let watched = commits.watch(show.into());
        let head = store.head(show.into()).await?.filter(|head| head.committed > 0);
        let head = head.ok_or(JournalError::Unknown)?;
        if head.promised == Ballot::ARCHIVED {
            return Err(JournalError::Archived);
        }
        let state = store.state_at(show.into(), None, head.committed).await?;
        let state = state.and_then(JournalState::into_show).ok_or(JournalError::Unknown)?;
        let epoch = store.entry(show.into(), head.committed).await?.ballot.epoch;
        let seat_map = LiveSeatMap::new(epoch, state.head.seq, &state, ReadLease::never(), metrics.clone());
        let (state, used) = (RwLock::new(state), AtomicBool::new(true));
        let copy = Arc::new(Copy { seat_map, state, used });
        metrics.replicas.copies.inc();
        tokio::spawn(self.clone().follow(copy.clone(), watched));
        Ok(copy)
    }

    async fn follow(self: Arc<Self>, copy: Arc<Copy>, watched: Watched) {
        let show = copy.seat_map.show;
        let why = tokio::select! {
            () = self.deps.stop.cancelled() => "the process stops",
            why = self.keep_current(&copy, &watched) => why,
        };
        tracing::debug!(%show, why, "dropped a copy");
        // The subscription must end before another copy of the show can subscribe.
        drop(watched);
        let mut slots = self.slots();
        let is_own = |slot: &Arc<OnceCell<Arc<Copy>>>| slot.get().is_some_and(|c| Arc::ptr_eq(c, &copy));
        if slots.get(&show).is_some_and(is_own) {
            slots.remove(&show);
        }
        drop(slots);
        self.deps.metrics.replicas.copies.dec();
        copy.seat_map.end();
    }

    async fn keep_current(&self, copy: &Copy, watched: &Watched) -> &'static str {
        let mut used = Instant::now();
        loop {
            let is_notified = tokio::select! {
                () = watched.next() => true,
                () = sleep(LOOK) => false,
            };
            if copy.used.swap(false, Ordering::Relaxed) {
                used = Instant::now();
            }
            if used.elapsed() > IDLE {
                return "it has no readers";
            }
            if !is_notified && self.is_notified_of_all(copy.seat_map.show) {
                continue;
            }
            match self.apply_new_entries(copy).await {
                Ok(true) => {}
                Ok(false) => return "another epoch has begun",
                Err(why @ JournalError::Corrupt { .. }) => {
                    tracing::error!(show = %copy.seat_map.show, %why, "cannot update a copy any more");
                    return "its journal cannot be read";
                }
                Err(why) => tracing::debug!(show = %copy.seat_map.show, %why, "cannot update a copy now"),
            }
            sleep(PAUSE).await;
        }
    }

    /// Whether this process is notified of every change of the show's journal: another region owns the show, and the
    /// region has no other process that could receive the entries.
    fn is_notified_of_all(&self, show: ShowId) -> bool {
        let Deps { region, view, .. } = &self.deps;
        let of_others = view.journal(show.into()).is_some_and(|record| record.owner != *region);
        of_others && view.sessions().iter().filter(|session| session.region == *region).count() <= 1
    }

    /// Applies the new committed entries. Returns false if they belong to a later epoch, which needs a new copy.
    async fn apply_new_entries(&self, copy: &Copy) -> Result<bool, JournalError> {
        let (journal, after) = (copy.seat_map.show.into(), copy.read(|show| show.head.seq));
        for entry in self.deps.store.committed_after(journal, after).await? {
            if entry.ballot.epoch != copy.seat_map.epoch {
                return Ok(false);
            }
            let mut state = copy.state.write().expect("never poisoned");
            let applied = state.apply(entry.seq, &entry.groups);
            applied.map_err(|why| JournalError::Corrupt { journal, seq: entry.seq, why })?;
        }
        copy.read(|state| copy.seat_map.publish(state));
        Ok(true)
    }

    fn slots(&self) -> MutexGuard<'_, HashMap<ShowId, Arc<OnceCell<Arc<Copy>>>>> {
        self.slots.lock().expect("no code panics while holding it")
    }

    /// Removes a slot whose copy could not be made, unless it was replaced or filled meanwhile.
    fn forget(&self, show: ShowId, slot: &Arc<OnceCell<Arc<Copy>>>) {
        let mut slots = self.slots();
        if slots.get(&show).is_some_and(|present| Arc::ptr_eq(present, slot) && !slot.initialized()) {
            slots.remove(&show);
        }
    }
}
