//! Limits the requests that are held while their journal changes its owner, by number and by the total size of their
//! bodies. Further requests get a 503.

use common::Problem;
use tokio::sync::{Semaphore, SemaphorePermit};

#[derive(Debug)]
pub struct HeldRequests {
    requests: Semaphore,
    kibibytes: Semaphore,
}

/// The right of one request to wait; released when dropped.
#[derive(Debug)]
pub struct HoldPermit<'a> {
    _request: SemaphorePermit<'a>,
    _kibibytes: SemaphorePermit<'a>,
}

impl HeldRequests {
    pub fn new(max_requests: usize, max_kibibytes: usize) -> Self {
        Self { requests: Semaphore::new(max_requests), kibibytes: Semaphore::new(max_kibibytes) }
    }

    /// 503 `too-many-waiting` when a limit is reached.
    pub fn hold(&self, body_bytes: usize) -> Result<HoldPermit<'_>, Problem> {
        let limit_reached = |_| {
            Problem::unavailable(
                "too-many-waiting",
                "the show is changing its owner, and too many requests are already waiting for that",
                1,
            )
        };
        let kibibytes = u32::try_from(body_bytes / 1024 + 1).unwrap_or(u32::MAX);
        Ok(HoldPermit {
            _request: self.requests.try_acquire().map_err(limit_reached)?,
            _kibibytes: self.kibibytes.try_acquire_many(kibibytes).map_err(limit_reached)?,
        })
    }
}
