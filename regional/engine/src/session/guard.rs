//! Detects a Postgres that went back in time (R5): a standby promoted without its primary's latest writes, a restored
//! backup, a disk snapshot. Such a store may have lost entries and promises, so its replicas must not answer.
//!
//! Invariant: a new connection is used only after the store's position was found to be no lower than the highest known
//! one. After the first lower position the pool hands out no connection until [`Guard::begin_anew`].

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use deadpool_postgres::{Hook, HookError, Pool};
use raft::client::StorePosition;
use tokio::sync::watch;
use tokio_postgres::{Client, Row, Statement};

/// The position of a Postgres server. A promotion changes the timeline; a restored snapshot only lowers `flushed`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct StoreMark {
    pub system: u64,
    pub timeline: u32,
    /// The write-ahead log is durable up to this position, in bytes.
    pub flushed: u64,
}

/// Takes the timeline from the name of the current write-ahead log file, because the control file has it only after
/// the next checkpoint. A standby rejects the statement, as intended: it takes no writes.
const READ: &str = "
SELECT system_identifier AS system,
       ('x' || left(pg_walfile_name(pg_current_wal_insert_lsn()), 8))::bit(32)::bigint AS timeline,
       (pg_current_wal_flush_lsn() - '0/0')::bigint AS flushed
  FROM pg_control_system()";

/// The timeout for reading the store's position.
const DEADLINE: Duration = Duration::from_secs(5);

/// Reads the store's present position.
pub async fn read(client: &Client) -> Result<StoreMark, tokio_postgres::Error> {
    Ok(mark(&client.query_typed_one(READ, &[]).await?))
}

/// Reads the store's position repeatedly on one connection. System and timeline are read once, because they cannot change
/// while a connection to a primary stays open, and Postgres reads a file for them.
#[derive(Clone)]
pub(crate) struct PositionReader {
    first: StoreMark,
    flushed: Statement,
}

impl PositionReader {
    pub async fn prepare(client: &Client) -> Result<Self, tokio_postgres::Error> {
        let flushed = client.prepare("SELECT (pg_current_wal_flush_lsn() - '0/0')::bigint").await?;
        Ok(Self { first: read(client).await?, flushed })
    }

    pub async fn read(&self, client: &Client) -> Result<StoreMark, tokio_postgres::Error> {
        let flushed = client.query_one(&self.flushed, &[]).await?.get::<_, i64>(0).cast_unsigned();
        Ok(StoreMark { flushed, ..self.first })
    }
}

fn mark(row: &Row) -> StoreMark {
    StoreMark {
        system: row.get::<_, i64>("system").cast_unsigned(),
        timeline: u32::try_from(row.get::<_, i64>("timeline")).unwrap_or_default(),
        flushed: row.get::<_, i64>("flushed").cast_unsigned(),
    }
}

impl StoreMark {
    /// Whether a store that was at `before` can be at this position without having lost writes.
    pub fn follows(&self, before: &Self) -> bool {
        self.system == before.system && self.timeline == before.timeline && self.flushed >= before.flushed
    }
}

impl From<StorePosition> for StoreMark {
    fn from(StorePosition { system, timeline, flushed }: StorePosition) -> Self {
        Self { system, timeline, flushed }
    }
}

impl From<StoreMark> for StorePosition {
    fn from(StoreMark { system, timeline, flushed }: StoreMark) -> Self {
        Self { system, timeline, flushed }
    }
}

/// The store has another system identifier or timeline than before, or a lower position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the store went back in time: it was at {before:?} and is at {now:?}")]
pub struct Lost {
    pub before: StoreMark,
    pub now: StoreMark,
}

/// Tracks the position of this process's store. Cheap to clone; all clones share their state.
#[derive(Clone)]
pub struct Guard(Arc<Inner>);

struct Inner {
    /// The highest known position in the present incarnation.
    highest: Mutex<Option<StoreMark>>,
    /// The store's incarnation when this process last read it from the registry.
    incarnation: AtomicU64,
    lost: watch::Sender<Option<Lost>>,
}

impl Default for Guard {
    fn default() -> Self {
        Self(Arc::new(Inner {
            highest: Mutex::default(),
            incarnation: AtomicU64::new(0),
            lost: watch::Sender::new(None),
        }))
    }
}

impl Guard {
    /// Compares two positions. `now` must have been read after `before` was known; the source of `before` is
    /// irrelevant.
    pub fn compare(&self, before: Option<StoreMark>, now: StoreMark) -> Result<(), Lost> {
        if let Some(lost) = self.lost() {
            return Err(lost);
        }
        if let Some(before) = before.filter(|before| !now.follows(before)) {
            let lost = Lost { before, now };
            tracing::error!(%lost, "stopped answering from the store");
            self.0.lost.send_replace(Some(lost));
            return Err(lost);
        }
        self.record_position(now);
        Ok(())
    }

    /// Records a position that was read on a checked connection. Positions read concurrently may arrive in any order,
    /// so a lower one proves nothing here.
    pub fn record_position(&self, now: StoreMark) {
        let mut highest = self.highest();
        if highest.is_none_or(|before| now.follows(&before)) {
            *highest = Some(now);
        }
    }

    /// Reads the store's position and compares it with the highest known one and with `reported`, which another process
    /// reported.
    pub async fn check(&self, pool: &Pool, reported: Option<StoreMark>) -> anyhow::Result<()> {
        let before = self.mark();
        let client = tokio::time::timeout(DEADLINE, pool.get()).await??;
        let now = tokio::time::timeout(DEADLINE, read(&client)).await??;
        self.compare(before, now)?;
        Ok(self.compare(reported, now)?)
    }

    /// The highest known position of the store.
    pub fn mark(&self) -> Option<StoreMark> {
        *self.highest()
    }

    pub fn lost(&self) -> Option<Lost> {
        *self.0.lost.borrow()
    }

    /// Returns when the store has lost writes.
    pub async fn until_lost(&self) -> Lost {
        let mut lost = self.0.lost.subscribe();
        let found = lost.wait_for(Option::is_some).await.ok().and_then(|lost| *lost);
        match found {
            Some(lost) => lost,
            // Unreachable: the sender lives as long as `self`.
            None => std::future::pending().await,
        }
    }

    /// Forgets the earlier positions and the loss, after the registry has begun a new incarnation of the store.
    pub fn begin_anew(&self) {
        *self.highest() = None;
        self.0.lost.send_replace(None);
    }

    /// The last incarnation that this process read from the registry. The registry's stream may already have a later
    /// one.
    pub fn incarnation(&self) -> u64 {
        self.0.incarnation.load(Ordering::Relaxed)
    }

    pub fn set_incarnation(&self, incarnation: u64) {
        self.0.incarnation.fetch_max(incarnation, Ordering::Relaxed);
    }

    /// A pool's hook that checks each new connection before its first use.
    pub fn hook(&self) -> Hook {
        let guard = self.clone();
        Hook::async_fn(move |client, _| {
            let guard = guard.clone();
            Box::pin(async move {
                let before = guard.mark();
                let late = |_| HookError::message("the store did not report its position in time");
                let now = tokio::time::timeout(DEADLINE, read(client)).await.map_err(late)?;
                let now = now.map_err(HookError::Backend)?;
                guard.compare(before, now).map_err(|lost| HookError::message(lost.to_string()))
            })
        })
    }

    fn highest(&self) -> std::sync::MutexGuard<'_, Option<StoreMark>> {
        self.0.highest.lock().expect("no code panics while holding it")
    }
}
