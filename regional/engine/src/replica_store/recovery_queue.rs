//! Passes journals from the store, which detects that their replicas must recover, to the recovery.

use std::collections::{HashSet, VecDeque};
use std::sync::{Arc, Mutex};

use common::JournalId;
use tokio::sync::Notify;

/// The queue of journals whose replicas must recover. Cheap to clone; all clones share their state.
#[derive(Clone, Default)]
pub struct RecoveryQueue(Arc<Shared>);

#[derive(Default)]
struct Shared {
    journals: Mutex<Queue>,
    wake: Notify,
}

/// First in, first out: a journal whose recovery must restart waits behind the others.
#[derive(Default)]
struct Queue {
    order: VecDeque<JournalId>,
    members: HashSet<JournalId>,
}

impl Queue {
    fn push(&mut self, journal: JournalId) -> bool {
        let is_new = self.members.insert(journal);
        if is_new {
            self.order.push_back(journal);
        }
        is_new
    }

    fn pop(&mut self) -> Option<JournalId> {
        let journal = self.order.pop_front()?;
        self.members.remove(&journal);
        Some(journal)
    }
}

impl RecoveryQueue {
    pub fn add(&self, journal: JournalId) {
        if self.journals().push(journal) {
            self.0.wake.notify_one();
        }
    }

    pub(super) fn take(&self) -> Option<JournalId> {
        self.journals().pop()
    }

    /// Waits until a journal is added.
    pub(super) async fn notified(&self) {
        self.0.wake.notified().await;
    }

    pub(super) fn len(&self) -> usize {
        self.journals().order.len()
    }

    fn journals(&self) -> std::sync::MutexGuard<'_, Queue> {
        self.0.journals.lock().expect("no code panics while holding it")
    }
}
