//! The committed state of a journal that this process leads, which its task shares with readers.

use std::sync::{Arc, RwLock, RwLockReadGuard};

use common::RecordsId;
use domain::{Aggregate, CommandRecord, JournalState};

use super::Deps;
use crate::read_lease::ReadLease;
use crate::seat_map::LiveSeatMap;

#[derive(Clone)]
pub(super) struct Committed {
    pub state: Arc<RwLock<JournalState>>,
    /// Only a show has one.
    pub seat_map: Option<Arc<LiveSeatMap>>,
    /// Records have their own read models, which follow the store instead of the projection.
    pub records: Option<RecordsId>,
}

impl Committed {
    /// `state` ends with the first entry of the leadership.
    pub fn new(state: JournalState, epoch: u64, lease: Arc<ReadLease>, deps: &Deps) -> Self {
        let (seat_map, records) = match &state {
            // The `Led` entry changes no seat, so a watcher that has seen all entries before it continues without a gap.
            JournalState::Show(show) => {
                (Some(LiveSeatMap::new(epoch, state.seq() - 1, show, lease, deps.metrics.clone())), None)
            }
            JournalState::Day(_) | JournalState::Book(_) => (None, None),
            JournalState::Records(records) => (None, Some(records.id)),
        };
        Self { state: Arc::new(RwLock::new(state)), seat_map, records }
    }

    pub fn read(&self) -> RwLockReadGuard<'_, JournalState> {
        self.state.read().expect("never poisoned")
    }

    pub fn is_watched(&self) -> bool {
        self.seat_map.as_ref().is_some_and(|seat_map| seat_map.watchers() > 0)
    }

    /// Tells the read models about the first entry of the leadership.
    pub fn announce(&self, groups: &[Arc<CommandRecord>], deps: &Deps) {
        match self.records {
            Some(records) => deps.commits.notify_records(records),
            None => deps.projector.led(&self.read(), groups),
        }
    }

    /// Applies a committed entry, and tells watchers and read models.
    pub fn apply(&self, seq: u64, groups: &[Arc<CommandRecord>], deps: &Deps) {
        let mut state = self.state.write().expect("never poisoned");
        let applied = match self.records {
            Some(records) => {
                let applied = state.apply(seq, groups);
                deps.commits.notify_records(records);
                applied
            }
            None => deps.projector.apply(&mut state, seq, groups),
        };
        if let (Some(seat_map), JournalState::Show(show)) = (&self.seat_map, &*state) {
            seat_map.publish(show);
        }
        if let Err(why) = applied {
            tracing::error!(show = %state.id(), why, "a committed entry does not apply");
        }
    }
}
