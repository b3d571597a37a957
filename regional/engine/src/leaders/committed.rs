//! The committed state of a journal that this process leads, which its task shares with readers.

use std::sync::{Arc, RwLock, RwLockReadGuard};

use domain::{Aggregate, CommandRecord, JournalState};

use super::Deps;
use crate::read_lease::ReadLease;
use crate::seat_map::LiveSeatMap;

#[derive(Clone)]
pub(super) struct Committed {
    pub state: Arc<RwLock<JournalState>>,
    /// Only a show has one.
    pub seat_map: Option<Arc<LiveSeatMap>>,
}

impl Committed {
    /// `state` ends with the first entry of the leadership.
    pub fn new(state: JournalState, epoch: u64, lease: Arc<ReadLease>, deps: &Deps) -> Self {
        // The `Led` entry changes no seat, so a watcher that has seen all entries before it continues without a gap.
        let seat_map = |show| LiveSeatMap::new(epoch, state.seq() - 1, show, lease, deps.metrics.clone());
        Self { seat_map: state.as_show().map(seat_map), state: Arc::new(RwLock::new(state)) }
    }

    pub fn read(&self) -> RwLockReadGuard<'_, JournalState> {
        self.state.read().expect("never poisoned")
    }

    pub fn is_watched(&self) -> bool {
        self.seat_map.as_ref().is_some_and(|seat_map| seat_map.watchers() > 0)
    }

    /// Tells the read models about the first entry of the leadership.
    pub fn announce(&self, groups: &[Arc<CommandRecord>], deps: &Deps) {
        match &*self.read() {
            JournalState::Records(records) => deps.commits.notify_records(records.id),
            state => deps.projector.led(state, groups),
        }
    }

    /// Applies a committed entry, and tells watchers and read models.
    pub fn apply(&self, seq: u64, groups: &[Arc<CommandRecord>], deps: &Deps) {
        let mut state = self.state.write().expect("never poisoned");
        let applied = match &mut *state {
            JournalState::Records(records) => {
                let applied = records.apply(seq, groups);
                deps.commits.notify_records(records.id);
                applied
            }
            state => deps.projector.apply(state, seq, groups),
        };
        if let Some((seat_map, show)) = self.seat_map.as_ref().zip(state.as_show()) {
            seat_map.publish(show);
        }
        if let Err(why) = applied {
            tracing::error!(show = %state.id(), why, "a committed entry does not apply");
        }
    }
}
