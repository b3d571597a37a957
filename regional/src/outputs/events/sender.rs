//! Sends the outbox to `global` once a second, so that many sales share a call. Each call has the receipt of the one before,
//! by which `global` notices that it was restored from a backup; the region then sends again what it has kept.
//!
//! Invariant: an event waits until this region has its cinema, because a guessed company would show it to strangers.

use std::collections::{BTreeSet, HashMap};
use std::time::{Duration, Instant};

use bytes::Bytes;
use common::CinemaId;
use common::outbox::{Next, Outbox, RECEIVER_AWAY};
use common::proto::events::events_client::EventsClient;
use common::proto::events::{Event, StoreRequest};
use jiff::Timestamp;
use uuid::Uuid;

use super::outbox::{self, Due};
use crate::runtime::app::App;

const ANSWERED_WITHIN: Duration = Duration::from_secs(10);
/// How often a region without new events presents its receipt, and old rows are deleted.
const UPKEEP: Duration = Duration::from_secs(60);

pub async fn run(app: App) {
    let (task, stop) = (common::outbox::task("event_outbox").backoff(RECEIVER_AWAY), app.stop.clone());
    common::outbox::run(task, Sender::new(app), &stop).await;
}

pub(super) struct Sender {
    app: App,
    next_upkeep: Instant,
    /// The round has left nothing that is due, so the gauges need no query.
    is_drained: bool,
}

impl Sender {
    pub fn new(app: App) -> Self {
        Self { app, next_upkeep: Instant::now(), is_drained: false }
    }

    /// Returns the new receipt. `None`: nothing was stored, and the sent rows are due again.
    async fn store(&self, events: Vec<Event>) -> anyhow::Result<Option<String>> {
        let app = &self.app;
        let receipt = outbox::receipt(&app.pool.get().await?).await?;
        if receipt.is_empty() && events.is_empty() {
            return Ok(Some(receipt));
        }
        let request = StoreRequest { region: app.region().to_string(), receipt, events };
        let mut client = EventsClient::new(app.global_channel());
        let reply = tokio::time::timeout(ANSWERED_WITHIN, client.store(request)).await??.into_inner();
        if reply.has_forgotten {
            let batches = outbox::unsend(&app.pool.get().await?).await?;
            tracing::warn!(batches, "global has lost events, as after a restore; sending them again");
            return Ok(None);
        }
        Ok(Some(reply.receipt))
    }

    /// The companies of the rows' cinemas, as far as this region has them.
    async fn companies(&self, rows: &[Due]) -> anyhow::Result<HashMap<Bytes, Bytes>> {
        let mut cinemas = BTreeSet::new();
        for row in rows {
            cinemas.extend(row.events.iter().filter_map(|event| Uuid::from_slice(&event.cinema_id).ok()));
        }
        let select =
            "SELECT c.id, o.company_id FROM cinemas c LEFT JOIN cinema_companies o ON o.cinema_id = c.id
                       WHERE c.id = ANY ($1)";
        let db = self.app.pool.get().await?;
        let found = db.query(&db.prepare_cached(select).await?, &[&Vec::from_iter(cinemas)]).await?;
        let pair = |row: &tokio_postgres::Row| {
            let (cinema, stored): (Uuid, Option<Uuid>) = (row.get(0), row.get(1));
            // Until a cinema is adopted, it belongs to the company of its payment account.
            let company = stored.unwrap_or_else(|| self.app.config.payments.company_of(CinemaId(cinema)).0);
            (Bytes::copy_from_slice(cinema.as_bytes()), Bytes::copy_from_slice(company.as_bytes()))
        };
        Ok(found.iter().map(pair).collect())
    }
}

impl Outbox for Sender {
    type Item = Due;

    async fn begin(&mut self) -> anyhow::Result<()> {
        self.is_drained = false;
        if Instant::now() >= self.next_upkeep {
            // In this order, so that nothing is deleted while `global` is away or has lost it.
            self.store(Vec::new()).await?;
            outbox::purge(&self.app.pool.get().await?).await?;
            self.next_upkeep = Instant::now() + UPKEEP;
        }
        Ok(())
    }

    async fn take(&mut self) -> anyhow::Result<Vec<Due>> {
        let due = outbox::due(&self.app.pool.get().await?).await?;
        self.is_drained = due.is_empty();
        Ok(due)
    }

    async fn deliver(&mut self, rows: Vec<Due>) -> anyhow::Result<Next> {
        let companies = self.companies(&rows).await?;
        let is_all = rows.last().is_some_and(|row| row.is_last);
        let (mut events, mut complete, mut incomplete) = (Vec::new(), Vec::new(), Vec::new());
        for row in rows {
            let mut unplaced = None;
            for event in row.events {
                match companies.get(&event.cinema_id) {
                    Some(company) => events.push(Event { company_id: company.clone(), ..event }),
                    None => unplaced = unplaced.max(Some(event.at_micros)),
                }
            }
            match unplaced {
                Some(micros) => incomplete.push((row.id, Timestamp::from_microsecond(micros)?)),
                None => complete.push(row.id),
            }
        }
        let Some(receipt) = self.store(events).await? else { return Ok(Next::Batch) };
        let db = self.app.pool.get().await?;
        outbox::mark_sent(&db, &complete, &receipt).await?;
        for (id, since) in incomplete {
            outbox::postpone(&db, id, since).await?;
        }
        self.is_drained = is_all;
        Ok(if is_all { Next::Round } else { Next::Batch })
    }

    async fn measure(&mut self) -> anyhow::Result<()> {
        let (count, oldest_secs) =
            if self.is_drained { (0, 0) } else { outbox::waiting(&self.app.pool.get().await?).await? };
        self.app.metrics.events_waiting.set(count);
        self.app.metrics.events_oldest_secs.set(oldest_secs);
        Ok(())
    }
}
