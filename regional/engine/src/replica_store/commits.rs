//! Notifications that this region's store may have new committed entries of a show.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard};

use common::ShowId;
use tokio::sync::Notify;

/// Cheap to clone; all clones share their state.
#[derive(Clone, Default)]
pub struct Commits(Arc<Mutex<HashMap<ShowId, Arc<Notify>>>>);

/// A subscription to one show, which ends when the value is dropped. A show must have only one: a notification wakes
/// only one subscriber.
pub struct Watched {
    commits: Commits,
    show: ShowId,
    wake: Arc<Notify>,
}

impl Commits {
    pub fn watch(&self, show: ShowId) -> Watched {
        let wake = self.all().entry(show).or_default().clone();
        Watched { commits: self.clone(), show, wake }
    }

    /// Notifies the subscribers of these shows, whose heads were written.
    pub fn notify(&self, shows: impl Iterator<Item = ShowId>) {
        let all = self.all();
        if all.is_empty() {
            return;
        }
        for wake in shows.filter_map(|show| all.get(&show)) {
            wake.notify_one();
        }
    }

    fn all(&self) -> MutexGuard<'_, HashMap<ShowId, Arc<Notify>>> {
        self.0.lock().expect("no code panics while holding it")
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
        if all.get(&self.show).is_some_and(|wake| Arc::ptr_eq(wake, &self.wake)) {
            all.remove(&self.show);
        }
    }
}
