//! The read lease: proof that no other process replaced this leader unnoticed. A majority of the journal's regions
//! answered a request of this leader; the lease counts from when the request was sent (R12).
//!
//! Invariant: a leader sends a negative answer (not found, refused) from its state in memory only with such a
//! proof. A positive answer needs none: it rests on a committed entry.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use tokio::sync::{Notify, oneshot};
use tokio::time::timeout;

use crate::clock::boot_ms;

/// For how long a proof lets a leader answer reads without the `X-May-Be-Stale` header. Shorter than the timeout
/// after which the registry declares a region down.
pub const LEASE_MS: u64 = 2_000;

/// The timeout of one request for a confirmation, and the number of attempts.
const REPEAT: Duration = Duration::from_millis(500);
const TIMES: usize = 4;

/// Why the leader cannot prove that no other process leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unproven {
    /// This leadership has ended.
    #[error("the leader stopped")]
    Stopped,
    #[error("no majority of the show's regions answered the leader in time")]
    Silent,
}

/// The lease of one leadership, shared by all its readers.
#[derive(Default)]
pub struct ReadLease {
    /// The latest send time of requests that a majority has answered, plus 1. 0: no majority has answered.
    proven: AtomicU64,
    waiters: Mutex<Waiters>,
    /// Wakes the leader when a reader waits for a later confirmation.
    wake: Notify,
}

#[derive(Default)]
struct Waiters {
    waiting: Vec<(u64, oneshot::Sender<()>)>,
    /// The leadership has ended.
    ended: bool,
}

impl ReadLease {
    /// For copies, which have no leader that could confirm anything.
    pub fn never() -> Arc<Self> {
        let lease = Self::default();
        lease.end();
        Arc::new(lease)
    }

    /// Whether a majority confirmed this leader within the last [`LEASE_MS`].
    pub fn holds_lease(&self) -> bool {
        self.is_proven(boot_ms().saturating_sub(LEASE_MS))
    }

    /// Waits until a majority confirms that no other process leads at the time of this call.
    pub async fn confirm_now(&self) -> Result<(), Unproven> {
        self.confirm_since(boot_ms()).await
    }

    /// Waits until a majority confirms that no other process led at `since` or at some later time.
    pub(crate) async fn confirm_since(&self, since: u64) -> Result<(), Unproven> {
        for _ in 0..TIMES {
            if self.is_proven(since) {
                return Ok(());
            }
            match timeout(REPEAT, self.wait_for(since)).await {
                Ok(Ok(())) => return Ok(()),
                Ok(Err(_)) => return Err(Unproven::Stopped),
                Err(_) => {}
            }
        }
        Err(Unproven::Silent)
    }

    fn wait_for(&self, since: u64) -> oneshot::Receiver<()> {
        let (proven, answer) = oneshot::channel();
        let mut waiters = self.waiters();
        if !waiters.ended {
            waiters.waiting.retain(|(_, before)| !before.is_closed());
            waiters.waiting.push((since, proven));
            self.wake.notify_one();
        }
        answer
    }

    pub(crate) fn is_proven(&self, since: u64) -> bool {
        self.proven.load(Ordering::Acquire) > since
    }

    /// Waits until a reader needs a confirmation.
    pub(crate) async fn requested(&self) {
        self.wake.notified().await;
    }

    /// The earliest time that a reader waits to have confirmed.
    pub(crate) fn wanted(&self) -> Option<u64> {
        self.waiters().waiting.iter().map(|(since, _)| *since).min()
    }

    /// Records that a majority has answered requests sent at `since` or later.
    pub(crate) fn note(&self, since: u64) {
        if self.is_proven(since) {
            return;
        }
        self.proven.store(since + 1, Ordering::Release);
        for (_, waits) in self.waiters().waiting.extract_if(.., |(from, _)| *from <= since) {
            // The reader may have stopped waiting.
            let _ = waits.send(());
        }
    }

    /// Ends the lease together with the leadership: every waiting reader fails.
    pub(crate) fn end(&self) {
        let mut waiters = self.waiters();
        waiters.ended = true;
        waiters.waiting.clear();
        self.proven.store(0, Ordering::Release);
    }

    fn waiters(&self) -> MutexGuard<'_, Waiters> {
        self.waiters.lock().expect("no code panics while holding it")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_lease_starts_when_its_request_is_sent() {
        let lease = Arc::new(ReadLease::default());
        assert!(!lease.holds_lease(), "no region has answered");
        let began = boot_ms();
        lease.note(began);
        assert!(lease.holds_lease() && lease.confirm_since(began).await.is_ok());
        // An earlier answer does not confirm a later time.
        let waits = tokio::spawn({
            let lease = lease.clone();
            async move { lease.confirm_since(began + 1).await }
        });
        lease.requested().await;
        assert_eq!(lease.wanted(), Some(began + 1));
        lease.note(began);
        assert!(!waits.is_finished() && lease.wanted().is_some());
        lease.note(began + 2);
        assert!(waits.await.unwrap().is_ok());
        assert!(lease.wanted().is_none() && lease.confirm_since(began + 2).await.is_ok());
    }

    #[tokio::test]
    async fn there_is_no_lease_without_responses_or_after_the_leadership() {
        let lease = Arc::new(ReadLease::default());
        assert!(matches!(lease.confirm_now().await, Err(Unproven::Silent)));
        lease.note(boot_ms());
        let waits = tokio::spawn({
            let lease = lease.clone();
            async move { lease.confirm_since(u64::MAX).await }
        });
        lease.requested().await;
        lease.end();
        assert!(matches!(waits.await.unwrap(), Err(Unproven::Stopped)));
        assert!(!lease.holds_lease() && matches!(lease.confirm_now().await, Err(Unproven::Stopped)));
        assert!(matches!(ReadLease::never().confirm_now().await, Err(Unproven::Stopped)));
    }
}
