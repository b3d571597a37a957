//! Notifications that this region's store may have new committed entries of a journal.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex, MutexGuard};

use common::{JournalId, JournalKind, RecordsId};
use tokio::sync::Notify;

/// Cheap to clone; all clones share their state.
#[derive(Clone, Default)]
pub struct Commits(Arc<Shared>);

#[derive(Default)]
struct Shared {
    watched: Mutex<HashMap<JournalId, Arc<Notify>>>,
    /// The journals of records that were notified since their subscriber last looked.
    records: Mutex<BTreeSet<RecordsId>>,
    records_changed: Notify,
}

/// A subscription to one journal, which ends when the value is dropped. A journal must have only one: a notification wakes
/// only one subscriber.
pub struct Watched {
    commits: Commits,
    journal: JournalId,
    wake: Arc<Notify>,
}

impl Commits {
    pub fn watch(&self, journal: JournalId) -> Watched {
        let wake = self.all().entry(journal).or_default().clone();
        Watched { commits: self.clone(), journal, wake }
    }

    /// Notifies the subscribers of these journals, whose heads were written.
    pub fn notify(&self, journals: impl Iterator<Item = JournalId>) {
        let all = self.all();
        for journal in journals {
            if let JournalKind::Records(records) = journal.kind() {
                self.notify_records(records);
            } else if let Some(wake) = all.get(&journal) {
                wake.notify_one();
            }
        }
    }

    pub fn notify_records(&self, journal: RecordsId) {
        self.records().insert(journal);
        self.0.records_changed.notify_one();
    }

    /// Waits for notifications about any journals of records, and returns these. Only one task may call it.
    pub async fn changed_records(&self) -> BTreeSet<RecordsId> {
        self.0.records_changed.notified().await;
        std::mem::take(&mut *self.records())
    }

    fn records(&self) -> MutexGuard<'_, BTreeSet<RecordsId>> {
        self.0.records.lock().expect("no code panics while holding it")
    }

    fn all(&self) -> MutexGuard<'_, HashMap<JournalId, Arc<Notify>>> {
        self.0.watched.lock().expect("no code panics while holding it")
    }
}

impl Watched {
    /// Waits for a notification. Returns immediately if one has arrived since the last call.
    pub async fn next(&self) {
        self.wake.notified().await;
    }
}

impl Drop for Watched {
    fn drop(&mut self) {
        let mut all = self.commits.all();
        if all.get(&self.journal).is_some_and(|wake| Arc::ptr_eq(wake, &self.wake)) {
            all.remove(&self.journal);
        }
    }
}
