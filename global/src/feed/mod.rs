//! The feed that replicates authority and catalogue to every service, including this one.
//!
//! One poller per process watches the latest position: at once after a write of this process, every half second
//! for writes of others. When the position advances, each stream reads what follows its own position. `global`
//! applies its own feed to its own authority, so that every change takes effect in the same way.

mod companies;
mod reader;
pub mod server;

use std::time::Duration;

use common::feed::{Wanted, apply_to_authority};
use common::ops::Dependency;
use common::proto::feed::update::Update as Kind;
use common::proto::feed::{Heartbeat, Update};
use common::tasks::Task;
use deadpool_postgres::Pool;
use tokio::sync::{mpsc, watch};
use tokio_util::sync::CancellationToken;

use crate::runtime::app::App;
use crate::runtime::database_contact::DatabaseContact;
use crate::runtime::fault::Fault;
use crate::runtime::metrics::METRICS;
use crate::runtime::{db, feed};

const POLL: Duration = Duration::from_millis(500);
/// A poll without a response in this time means that Postgres is not reachable.
const POLL_DEADLINE: Duration = Duration::from_secs(3);
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(1);
const BATCH: i64 = 500;

#[derive(Clone)]
pub struct Feed {
    app: App,
    /// Handlers wait for the feed while they may hold connections, so the feed must not need one of theirs.
    pool: Pool,
    /// Apart from the streams, because a poll that waited for them would count as the loss of the database.
    poll_pool: Pool,
    head: watch::Sender<i64>,
}

impl Feed {
    pub fn new(app: App) -> anyhow::Result<Self> {
        let pool = db::pool(&app.config, app.config.feed_connections() - 1)?;
        Ok(Self { pool, poll_pool: db::pool(&app.config, 1)?, head: watch::Sender::new(0), app })
    }

    /// Polls the latest position until `stop` is cancelled. It is the most frequent query, so it also decides
    /// whether Postgres counts as reachable.
    pub async fn watch_head(self, postgres: Dependency, contact: DatabaseContact, stop: CancellationToken) {
        let task = Task::every("feed_head", POLL).woken_by(&self.app.feed.wake);
        task.run(&stop, || self.update_head(&postgres, &contact)).await;
    }

    async fn update_head(&self, postgres: &Dependency, contact: &DatabaseContact) -> anyhow::Result<()> {
        let polled = match tokio::time::timeout(POLL_DEADLINE, self.poll_head()).await {
            Ok(Err(Fault::Pool(error))) => Err(anyhow::Error::msg(migrations::describe(&error))),
            Ok(polled) => polled.map_err(anyhow::Error::from),
            Err(_) => Err(anyhow::Error::msg("no response in time")),
        };
        let position = polled.inspect_err(|error| {
            contact.record_failure();
            postgres.down(error.to_string());
        })?;
        contact.record_success();
        postgres.up();
        METRICS.feed_position.set(position);
        self.head.send_if_modified(|head| std::mem::replace(head, position) != position);
        Ok(())
    }

    async fn poll_head(&self) -> Result<i64, Fault> {
        let position = feed::head(&self.poll_pool.get().await?).await?;
        let known = *self.head.borrow();
        if position >= known {
            return Ok(position);
        }
        // Streams would wait until the positions had caught up, and hold back revocations meanwhile.
        feed::continue_after(&self.poll_pool, known).await?;
        feed::head(&self.poll_pool.get().await?).await
    }

    /// Sends the feed from a position on, until the receiver is dropped, `stop` is cancelled, or the database
    /// fails.
    async fn stream(
        &self,
        after: i64,
        wanted: Wanted,
        out: &mpsc::Sender<Update>,
        stop: &CancellationToken,
    ) -> Result<(), Fault> {
        let opening = reader::opening_batch(&self.pool, &self.app.sealing, after, wanted).await?;
        let mut at = opening.up_to;
        for update in opening.updates {
            if out.send(update).await.is_err() {
                return Ok(());
            }
        }
        let mut head = self.head.subscribe();
        let mut beat = tokio::time::interval(HEARTBEAT_INTERVAL);
        beat.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        loop {
            if *head.borrow_and_update() > at {
                let batch = reader::read(&self.pool, &self.app.sealing, at, wanted, BATCH).await?;
                at = batch.up_to;
                // Followers need the new position even if they want none of these updates.
                for update in batch.updates.into_iter().chain([heartbeat(at)]) {
                    if out.send(update).await.is_err() {
                        return Ok(());
                    }
                }
                continue;
            }
            tokio::select! {
                () = stop.cancelled() => return Ok(()),
                () = out.closed() => return Ok(()),
                _ = beat.tick() => {
                    if out.send(heartbeat(at)).await.is_err() {
                        return Ok(());
                    }
                }
                changed = head.changed() => if changed.is_err() { return Ok(()) },
            }
        }
    }

    /// Applies the feed to this process's own authority and key ring until `stop` is cancelled.
    pub async fn apply_to_process(self, ready: Dependency, stop: CancellationToken) {
        let mut after = 0;
        while !stop.is_cancelled() {
            let (out, mut updates) = mpsc::channel(64);
            let (feed, token) = (self.clone(), stop.clone());
            let wanted = Wanted { month_keys: true, ..Wanted::default() };
            let reader = tokio::spawn(async move { feed.stream(after, wanted, &out, &token).await });
            while let Some(update) = updates.recv().await {
                if let Some(Kind::MonthKeys(keys)) = &update.update
                    && let Err(error) = self.app.month_keys.set(keys)
                {
                    tracing::error!(%error, "cannot use the month keys of the feed");
                }
                if let Err(error) = self.apply(&update).await {
                    tracing::warn!(error = format!("{error:#}"), "cannot apply a feed update");
                    break;
                }
                after = update.position;
                self.app.feed.applied.send_replace(after);
                if self.app.authority.ready() {
                    ready.up();
                }
            }
            drop(updates);
            if let Ok(Err(fault)) = reader.await {
                tracing::warn!(error = fault.into_problem().detail, "cannot read the feed");
            }
            tokio::select! {
                () = stop.cancelled() => return,
                () = tokio::time::sleep(POLL) => {}
            }
        }
    }

    async fn apply(&self, update: &Update) -> anyhow::Result<()> {
        if let Some(Kind::Keys(_)) = &update.update {
            self.app.keys.reload(&self.pool).await?;
        }
        apply_to_authority(&self.app.authority, update).await
    }
}

fn heartbeat(position: i64) -> Update {
    Update { position, update: Some(Kind::Heartbeat(Heartbeat {})) }
}
