//! Passes shows from the store, which detects that their replicas must recover, to the recovery.

use std::collections::{HashSet, VecDeque};
use std::sync::{Arc, Mutex};

use common::ShowId;
use tokio::sync::Notify;

/// The queue of shows whose replicas must recover. Cheap to clone; all clones share their state.
#[derive(Clone, Default)]
pub struct RecoveryQueue(Arc<Shared>);

#[derive(Default)]
struct Shared {
    shows: Mutex<Queue>,
    wake: Notify,
}

/// First in, first out: a show whose recovery must restart waits behind the others.
#[derive(Default)]
struct Queue {
    order: VecDeque<ShowId>,
    members: HashSet<ShowId>,
}

impl Queue {
    fn push(&mut self, show: ShowId) -> bool {
        let is_new = self.members.insert(show);
        if is_new {
            self.order.push_back(show);
        }
        is_new
    }

    fn pop(&mut self) -> Option<ShowId> {
        let show = self.order.pop_front()?;
        self.members.remove(&show);
        Some(show)
    }
}

impl RecoveryQueue {
    pub fn add(&self, show: ShowId) {
        if self.shows().push(show) {
            self.0.wake.notify_one();
        }
    }

    pub(super) fn take(&self) -> Option<ShowId> {
        self.shows().pop()
    }

    /// Waits until a show is added.
    pub(super) async fn notified(&self) {
        self.0.wake.notified().await;
    }

    pub(super) fn len(&self) -> usize {
        self.shows().order.len()
    }

    fn shows(&self) -> std::sync::MutexGuard<'_, Queue> {
        self.0.shows.lock().expect("no code panics while holding it")
    }
}
