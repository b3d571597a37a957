//! This process's session in the registry (R6), and the heartbeats that keep it open.
//!
//! Invariants: a heartbeat reports "healthy" only when this process has committed a write to its own Postgres since
//! the heartbeat before (R7). A session that the registry has ended is never used again: the process stops leading
//! its journals and opens another session.

pub mod caught_up;
pub mod guard;

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::Context;
use common::RegionName;
use common::proto::registry::TicketKey;
use common::tasks::Task;
use common::timeouts::AdaptiveTimeout;
use deadpool_postgres::Pool;
use raft::client::{HeartbeatError, HeartbeatReport, RegistryClient, RegistryError, RegistryView};
use tokio::sync::watch;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep, timeout};
use tokio_util::sync::CancellationToken;

use caught_up::CaughtUp;
use guard::Guard;

use crate::rebuild::{self, Behind};

/// A third of the timeout after which the registry ends a session, so that one heartbeat may be lost.
const BEAT_EVERY: Duration = Duration::from_millis(500);
/// The shortest and the longest time limit of a heartbeat.
const BEAT_DEADLINE: Duration = Duration::from_millis(1200);
const BEAT_DEADLINE_MAX: Duration = Duration::from_secs(6);
/// The pause after a heartbeat that no voter accepted. A new leader may be elected at any moment, and it needs a
/// heartbeat soon.
const BEAT_AGAIN: Duration = Duration::from_millis(100);
/// Shorter than the pause between heartbeats, so that nearly every heartbeat follows a new write.
const WRITE_EVERY: Duration = Duration::from_millis(350);
/// The shortest and the longest time limit of a write, after which another connection is used. The registry declares a
/// region down after 3 s without a healthy heartbeat.
const WRITE_DEADLINE: Duration = Duration::from_millis(2_500);
const WRITE_DEADLINE_MAX: Duration = Duration::from_secs(10);
const REOPEN_AFTER: Duration = Duration::from_millis(200);
/// The pause between two attempts while the registry waits to be rebuilt.
const REOPEN_AFTER_LOSS: Duration = Duration::from_secs(1);

/// Stands for "no session"; the registry never assigns this number.
pub const NONE: u64 = 0;

/// The present session of this process. Cheap to clone; all clones share their state.
#[derive(Clone)]
pub struct Session(watch::Receiver<u64>);

impl Session {
    /// A session that never ends, for use without a registry.
    pub fn fixed(no: u64) -> Self {
        Self(watch::channel(no).1)
    }

    /// The session's number. `None` after the registry has ended a session and before another is open: the process may
    /// lead no journal then.
    pub fn no(&self) -> Option<u64> {
        Some(*self.0.borrow()).filter(|no| *no != NONE)
    }

    /// Whether this is the region's oldest session, by the local copy of the registry.
    pub fn is_first(&self, view: &RegistryView, region: &RegionName) -> bool {
        let first = view.sessions().iter().filter(|s| s.region == *region).map(|s| s.no).min();
        first.is_some() && first == self.no()
    }

    /// Waits until the session has changed or ended since the last call.
    pub async fn changed(&mut self) {
        if self.0.changed().await.is_err() {
            // The keeper has stopped, so the process is shutting down.
            std::future::pending().await
        }
    }
}

/// What this process announces to the registry.
#[derive(Clone)]
pub struct Announced {
    pub region: RegionName,
    pub http_url: String,
    /// The URL for other regions' replication; empty: this process accepts none.
    pub replication_url: String,
    pub ticket_keys: Vec<TicketKey>,
}

impl Announced {
    pub async fn open(&self, registry: &RegistryClient) -> Result<u64, RegistryError> {
        let keys = self.ticket_keys.clone();
        registry.open_session(&self.region, &self.http_url, &self.replication_url, keys).await
    }
}

/// Sends the heartbeats, and opens another session when one ends.
pub struct Keeper {
    pub registry: RegistryClient,
    pub announced: Announced,
    /// A pool of one connection, used only here: a shortage of connections must not look like a failed Postgres.
    pub pool: Pool,
    pub guard: Guard,
    pub caught_up: CaughtUp,
}

impl Keeper {
    /// Starts the heartbeats for the session `no`; they end with `stop`. With [`NONE`], the process is admitted first.
    pub fn start(self, no: u64, stop: CancellationToken) -> Session {
        let (session, seen) = watch::channel(no);
        let written = Arc::new(AtomicU64::new(0));
        let writer = Writer {
            pool: self.pool.clone(),
            process: self.announced.http_url.clone(),
            written: written.clone(),
            guard: self.guard.clone(),
        };
        tokio::spawn(async move {
            tokio::select! {
                () = stop.cancelled() => {}
                () = writer.run(&stop) => {}
                never = self.run(&session, &written) => match never {},
            }
            // Readers keep the last number: answers still being sent belong to that session.
        });
        Session(seen)
    }

    async fn run(&self, session: &watch::Sender<u64>, written: &AtomicU64) -> std::convert::Infallible {
        if *session.borrow() == NONE {
            let admit = || crate::run::admit(&self.registry, &self.announced, &self.guard, &self.pool);
            session.send_replace(until_open(admit).await);
        }
        let mut tick = interval(common::solo::relaxed(BEAT_EVERY));
        tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let timeout = AdaptiveTimeout::new(BEAT_DEADLINE, BEAT_DEADLINE_MAX);
        let (mut reported_writes, mut is_acknowledged) = (0, true);
        loop {
            tick.tick().await;
            let now = written.load(Ordering::Relaxed);
            let beat = HeartbeatReport { healthy: now > reported_writes, caught_up: self.caught_up.get() };
            let (no, store) = (*session.borrow(), self.guard.reported().map(Into::into));
            let (limit, sent) = (timeout.current(), Instant::now());
            match self.registry.send_heartbeat(no, &self.announced.region, beat, store, limit).await {
                Ok(beaten) => {
                    (reported_writes, is_acknowledged) = (now, true);
                    timeout.record_response(sent.elapsed());
                    self.caught_up.record_state(beaten.state);
                    // Other processes of the region may have reported a higher position of the store.
                    if let Some(mark) =
                        beaten.highest.filter(|_| beaten.incarnation == self.guard.incarnation())
                    {
                        self.guard.record_position(mark.into());
                    }
                }
                Err(HeartbeatError::NotDelivered(why)) => {
                    timeout.record_timeout(limit);
                    // Logs the first failure only: the heartbeat is retried ten times a second.
                    if std::mem::replace(&mut is_acknowledged, false) {
                        tracing::warn!(why, "the registry receives no heartbeats from this process");
                    }
                    tick.reset_after(BEAT_AGAIN);
                }
                Err(HeartbeatError::Ended) => {
                    tracing::warn!(session = no, "the registry has ended this process's session");
                    self.caught_up.invalidate();
                    session.send_replace(NONE);
                    let open = || rebuild::open_session(&self.registry, &self.announced, &self.pool);
                    session.send_replace(until_open(open).await);
                }
            }
        }
    }
}

async fn until_open<F: Future<Output = anyhow::Result<u64>>>(open: impl Fn() -> F) -> u64 {
    loop {
        match open().await {
            Ok(no) => {
                tracing::info!(session = no, "opened another session");
                return no;
            }
            Err(error) => {
                tracing::warn!(error = %format!("{error:#}"), "cannot open another session yet");
                sleep(if error.is::<Behind>() { REOPEN_AFTER_LOSS } else { REOPEN_AFTER }).await;
            }
        }
    }
}

/// Updates the process's row periodically, as proof that Postgres commits writes.
struct Writer {
    pool: Pool,
    process: String,
    written: Arc<AtomicU64>,
    guard: Guard,
}

impl Writer {
    async fn run(&self, stop: &CancellationToken) {
        let deadline = AdaptiveTimeout::new(WRITE_DEADLINE, WRITE_DEADLINE_MAX);
        Task::every("store_beat", common::solo::relaxed(WRITE_EVERY))
            .steady()
            .run(stop, || self.write_within(&deadline))
            .await;
    }

    async fn write_within(&self, deadline: &AdaptiveTimeout) -> anyhow::Result<()> {
        let (limit, begun) = (deadline.current(), Instant::now());
        let Ok(written) = timeout(limit, self.write()).await else {
            deadline.record_timeout(limit);
            anyhow::bail!("the database did not commit a write in time");
        };
        written.context("cannot write to Postgres")?;
        self.written.fetch_add(1, Ordering::Relaxed);
        deadline.record_response(begun.elapsed());
        Ok(())
    }

    async fn write(&self) -> anyhow::Result<()> {
        let client = self.pool.get().await?;
        let upsert = "INSERT INTO beats (process, beats, beaten_at) VALUES ($1, 1, now())
                      ON CONFLICT (process) DO UPDATE
                          SET beats = beats.beats + 1, beaten_at = excluded.beaten_at";
        let statement = client.prepare_cached(upsert).await?;
        client.execute(&statement, &[&self.process]).await?;
        // The next heartbeat reports the store's position to the registry (R5).
        Ok(self.guard.record_present(&client).await?)
    }
}

#[cfg(test)]
pub(crate) mod tests;
