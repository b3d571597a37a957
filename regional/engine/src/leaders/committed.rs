//! The committed state of a journal that this process leads, which its task shares with readers.

use std::sync::{Arc, RwLock};

use common::ShowId;
use domain::records::Records;
use domain::{CommandRecord, JournalState, Show};
use jiff::Timestamp;

use super::Deps;
use crate::read_lease::ReadLease;
use crate::seat_map::LiveSeatMap;

#[derive(Clone)]
pub(super) enum Committed {
    Show(Arc<RwLock<Show>>, Arc<LiveSeatMap>),
    Records(Arc<RwLock<Records>>),
}

impl Committed {
    /// `state` ends with the first entry of the leadership.
    pub fn new(state: JournalState, epoch: u64, lease: Arc<ReadLease>, deps: &Deps) -> Self {
        match state {
            JournalState::Show(show) => {
                // The `Led` entry changes no seat, so a watcher that has seen all entries before it continues without
                // a gap.
                let seat_map = LiveSeatMap::new(epoch, show.seq - 1, &show, lease, deps.metrics.clone());
                Self::Show(Arc::new(RwLock::new(*show)), seat_map)
            }
            JournalState::Records(records) => Self::Records(Arc::new(RwLock::new(records))),
        }
    }

    pub fn copy(&self) -> JournalState {
        match self {
            Self::Show(show, _) => show.read().expect("never poisoned").clone().into(),
            Self::Records(records) => JournalState::Records(records.read().expect("never poisoned").clone()),
        }
    }

    pub fn seq(&self) -> u64 {
        match self {
            Self::Show(show, _) => show.read().expect("never poisoned").seq,
            Self::Records(records) => records.read().expect("never poisoned").seq,
        }
    }

    pub fn next_deadline(&self) -> Option<Timestamp> {
        match self {
            Self::Show(show, _) => show.read().expect("never poisoned").next_deadline(),
            Self::Records(_) => None,
        }
    }

    pub fn seat_map(&self) -> Option<&Arc<LiveSeatMap>> {
        match self {
            Self::Show(_, seat_map) => Some(seat_map),
            Self::Records(_) => None,
        }
    }

    pub fn is_watched(&self) -> bool {
        self.seat_map().is_some_and(|seat_map| seat_map.watchers() > 0)
    }

    /// Tells the read models about the first entry of the leadership.
    pub fn announce(&self, id: ShowId, groups: &[Arc<CommandRecord>], deps: &Deps) {
        match self {
            Self::Show(show, _) => {
                let show = show.read().expect("never poisoned");
                deps.projector.committed(id, show.seq, groups);
            }
            Self::Records(_) => deps.commits.notify_records(id),
        }
    }

    /// Applies a committed entry, and tells watchers and read models.
    pub fn apply(&self, id: ShowId, seq: u64, groups: &[Arc<CommandRecord>], deps: &Deps) {
        let applied = match self {
            Self::Show(show, seat_map) => {
                let mut show = show.write().expect("never poisoned");
                let applied = show.apply(seq, groups);
                seat_map.publish(&show);
                deps.projector.committed(id, seq, groups);
                applied
            }
            Self::Records(records) => {
                let applied = records.write().expect("never poisoned").apply(seq, groups);
                deps.commits.notify_records(id);
                applied
            }
        };
        if let Err(why) = applied {
            tracing::error!(show = %id, why, "a committed entry does not apply");
        }
    }
}
