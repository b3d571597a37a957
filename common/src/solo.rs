//! The mode of `marquee serve`, in which one process is the whole platform.
//!
//! Separate processes poll often, to notice each other's writes and failures. A solo process has nobody to fail over to,
//! and every change passes through its own gateway. So its heartbeats are slower, and its tasks rest between changes.
//!
//! Invariant: the mode changes only when work is done, never whether.

use std::ops::Range;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use tokio::sync::Notify;

const SLOWDOWN: u32 = 5;
/// Tasks keep their own periods for this long after a change, whose effects may pass through several of them.
const BUSY: Duration = Duration::from_secs(15);
/// The longest delay of work that only time makes due. A range, so that tasks do not all need a connection at once.
const REST: Range<Duration> = Duration::from_secs(10)..Duration::from_secs(20);

static IS_ON: AtomicBool = AtomicBool::new(false);
static CHANGES: LazyLock<Activity> = LazyLock::new(|| Activity::new(BUSY));

/// Must be called before any service starts.
pub fn enter() {
    IS_ON.store(true, Ordering::Relaxed);
}

pub fn is_on() -> bool {
    IS_ON.load(Ordering::Relaxed)
}

/// The period or the timeout of something that detects the failure of another process.
pub fn relaxed(time: Duration) -> Duration {
    if is_on() { time * SLOWDOWN } else { time }
}

/// Records a request that may change something.
pub fn note_change() {
    if is_on() {
        CHANGES.note();
    }
}

/// Sleeps between two passes of a task.
pub async fn pause(period: Duration) {
    if is_on() && period < REST.start {
        let _ = tokio::time::timeout(rand::random_range(REST), CHANGES.until_recent()).await;
    }
    tokio::time::sleep(period).await;
}

/// Whether something has happened recently. Its creation counts.
#[derive(Debug)]
pub struct Activity {
    created: Instant,
    last_secs: AtomicU64,
    recent_secs: u64,
    noted: Notify,
}

impl Activity {
    pub fn new(recent: Duration) -> Self {
        let (created, recent_secs) = (Instant::now(), recent.as_secs());
        Self { created, last_secs: AtomicU64::new(0), recent_secs, noted: Notify::new() }
    }

    /// Writes once a second at most, so every request can call it.
    pub fn note(&self) {
        let now = self.created.elapsed().as_secs();
        if self.last_secs.load(Ordering::Relaxed) < now {
            self.last_secs.store(now, Ordering::SeqCst);
            self.noted.notify_waiters();
        }
    }

    pub fn is_recent(&self) -> bool {
        self.created.elapsed().as_secs() <= self.last_secs.load(Ordering::SeqCst) + self.recent_secs
    }

    pub async fn until_recent(&self) {
        let noted = self.noted.notified();
        if !self.is_recent() {
            noted.await;
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    #[test]
    fn a_rest_ends_with_the_next_activity() {
        let activity = Activity { created: Instant::now() - 2 * BUSY, ..Activity::new(BUSY) };
        let mut rest = Box::pin(activity.until_recent());
        assert!(rest.as_mut().now_or_never().is_none());
        activity.note();
        assert!(rest.now_or_never().is_some());
        assert!(activity.until_recent().now_or_never().is_some());
    }
}
