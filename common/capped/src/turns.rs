//! A queue in which callers take turns, so that many files of one caller delay another's by one file at most.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use tokio::sync::{Mutex as Lane, OwnedMutexGuard, Semaphore, SemaphorePermit};
use tokio::task::JoinError;

pub struct Turns<Caller> {
    shared: Semaphore,
    lanes: Mutex<BTreeMap<Caller, Weak<Lane<()>>>>,
}

pub(crate) struct Turn {
    _shared: SemaphorePermit<'static>,
    _own: OwnedMutexGuard<()>,
}

impl<Caller: Ord> Turns<Caller> {
    pub const fn new(at_once: usize) -> Self {
        Self { shared: Semaphore::const_new(at_once), lanes: Mutex::new(BTreeMap::new()) }
    }

    /// Runs blocking work. It keeps its turn when the request is canceled, because the work goes on.
    pub async fn run<T: Send + 'static>(
        &'static self,
        caller: Caller,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, JoinError> {
        let turn = self.take(caller).await;
        let held = move || {
            let _turn = turn;
            work()
        };
        tokio::task::spawn_blocking(held).await
    }

    pub(crate) async fn take(&'static self, caller: Caller) -> Turn {
        let own = self.lane(caller).lock_owned().await;
        Turn { _shared: self.shared.acquire().await.expect("it is never closed"), _own: own }
    }

    fn lane(&self, caller: Caller) -> Arc<Lane<()>> {
        let mut lanes = self.lanes.lock().unwrap_or_else(PoisonError::into_inner);
        lanes.retain(|_, lane| lane.strong_count() > 0);
        let lane = lanes.get(&caller).and_then(Weak::upgrade).unwrap_or_default();
        lanes.insert(caller, Arc::downgrade(&lane));
        lane
    }
}
