//! Tells the streams of the feed that a write has committed.

use std::time::Duration;

use common::tasks::Wake;
use deadpool_postgres::Object;
use tokio::sync::watch;

/// How long a write waits until this process has applied it.
const LOCAL_APPLY_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Default)]
pub struct Publisher {
    pub wake: Wake,
    /// The position up to which this process has applied the feed to its own authority.
    pub applied: watch::Sender<i64>,
}

impl Publisher {
    /// Wakes the streams after a write has committed, then waits up to a second until this process has applied
    /// it: when the request that ends a session is answered, this process already rejects the session's tokens.
    /// `None` stands for a write that added nothing to the feed.
    pub async fn publish(&self, position: impl Into<Option<i64>>) {
        let Some(position) = position.into() else { return };
        self.wake.wake();
        let mut applied = self.applied.subscribe();
        let _ = tokio::time::timeout(LOCAL_APPLY_TIMEOUT, applied.wait_for(|at| *at >= position)).await;
    }

    /// As [`Self::publish`], after returning the write's connection to the pool.
    pub async fn release_and_publish(&self, db: Object, position: impl Into<Option<i64>>) {
        drop(db);
        self.publish(position).await;
    }
}
