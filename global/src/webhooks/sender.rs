//! The task that delivers. Each endpoint with work gets a turn, which runs beside those of the others.
//!
//! Invariant: no turn holds a database connection while it waits for an endpoint.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use common::backoff::Backoff;
use common::tasks::{Task, Wake};
use common::webhook_signature::SigningSecret;
use common::{WebhookId, clock};
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::call::Receiver;
use super::outcome::Failure;
use super::queue::{self, Attempt, Due, Turn};
use super::schedule;
use super::secrets::Secrets;
use crate::runtime::app::App;
use crate::runtime::fault;
use crate::runtime::metrics::METRICS;

/// Events gather for this long, so that a turn's statements serve many.
const PERIOD: Duration = Duration::from_millis(500);
const MAX_TURNS: usize = 256;
const CALLS_AT_ONCE: usize = 8;
const BATCH: usize = 500;
/// A turn begins no call after this. With the timeouts of a call, it ends within its lease.
const CALLING: Duration = Duration::from_secs(5);
/// How long calls may still take at shutdown.
const GRACE: Duration = Duration::from_secs(2);

type Receivers = HashMap<(WebhookId, String), Receiver>;

struct Sender {
    app: App,
    /// The share of the pool that all turns together may use, so that requests find a connection.
    connections: Semaphore,
    receivers: Mutex<Receivers>,
    turns: TaskTracker,
    wake: Wake,
    stop: CancellationToken,
}

pub async fn run(app: App, stop: CancellationToken) {
    let connections = Semaphore::new(app.config.postgres_connections.div_ceil(10));
    let (receivers, turns, wake) = (Mutex::default(), TaskTracker::new(), Wake::default());
    let sender = Arc::new(Sender { app, connections, receivers, turns, wake, stop });
    let task =
        Task::every("webhooks", PERIOD).woken_by(&sender.wake).backoff(Backoff::new(PERIOD, 10 * PERIOD));
    task.run(&sender.stop, || sender.begin_turns()).await;
    sender.turns.close();
    sender.turns.wait().await;
}

impl Sender {
    async fn begin_turns(self: &Arc<Self>) -> anyhow::Result<()> {
        self.receivers().retain(|_, receiver| receiver.is_fresh());
        let _share = self.connections.acquire().await?;
        let db = self.app.db().await?;
        for turn in queue::lease(&db, MAX_TURNS.saturating_sub(self.turns.len())).await? {
            let (sender, endpoint) = (self.clone(), turn.endpoint);
            self.turns.spawn(async move {
                if let Err(error) = sender.take_turn(turn).await {
                    tracing::warn!(%endpoint, %error, "a batch of webhooks will be repeated");
                }
            });
        }
        Ok(())
    }

    fn receivers(&self) -> MutexGuard<'_, Receivers> {
        self.receivers.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn receiver(&self, turn: &Turn) -> Result<Receiver, Failure> {
        let key = (turn.endpoint, turn.url.clone());
        if let Some(known) = self.receivers().get(&key) {
            return Ok(known.clone());
        }
        let found = Receiver::find(&self.app.config.webhooks, &turn.url).await?;
        self.receivers().insert(key, found.clone());
        Ok(found)
    }

    async fn take_turn(&self, mut turn: Turn) -> anyhow::Result<()> {
        let was_down = turn.condition.is_down();
        let batch = {
            let _share = self.connections.acquire().await?;
            let db = self.app.db().await?;
            queue::load(&db, &mut turn, if was_down { 1 } else { BATCH }).await?
        };
        let attempts = if batch.is_empty() { Vec::new() } else { self.deliver(&mut turn, batch).await? };
        if turn.condition.disabled.is_some() || (turn.condition.is_down() && !was_down) {
            tracing::info!(endpoint = %turn.endpoint, disabled = ?turn.condition.disabled, "a webhook endpoint is down");
        }
        let _share = self.connections.acquire().await?;
        let mut db = self.app.db().await?;
        queue::record(&mut db, &turn, &attempts).await?;
        if turn.has_more {
            self.wake.wake();
        }
        Ok(())
    }

    /// Every call that begins is returned as an attempt, and the turn ends before the first new event without one.
    async fn deliver(&self, turn: &mut Turn, batch: Vec<Due>) -> fault::Result<Vec<Attempt>> {
        let secrets = Secrets::open(&self.app.sealing, turn.endpoint, &turn.sealed)?.signing_at(clock::now());
        let receiver = self.receiver(turn).await;
        let (began, mut batch) = (Instant::now(), batch.into_iter());
        let (mut calls, mut attempts) = (FuturesUnordered::new(), Vec::new());
        loop {
            while calls.len() < (if turn.condition.is_down() { 1 } else { CALLS_AT_ONCE })
                && turn.condition.takes_calls()
                && began.elapsed() < CALLING
                && !self.stop.is_cancelled()
                && let Some(due) = batch.next()
            {
                calls.push(self.attempt(&receiver, &secrets, due));
            }
            let Some(attempt) = calls.next().await else { break };
            turn.condition.note(attempt.outcome, !attempt.due.is_new, attempt.at);
            attempts.push(attempt);
        }
        turn.has_more |= !batch.as_slice().is_empty();
        if let Some(left) = batch.find(|due| due.is_new) {
            turn.until = left.position - 1;
        }
        Ok(attempts)
    }

    async fn attempt(
        &self,
        receiver: &Result<Receiver, Failure>,
        secrets: &[SigningSecret],
        mut due: Due,
    ) -> Attempt {
        let (began, id, body) = (Instant::now(), due.event.to_string(), std::mem::take(&mut due.body));
        let shutdown = async {
            self.stop.cancelled().await;
            tokio::time::sleep(GRACE).await;
        };
        let outcome = match receiver {
            Ok(receiver) => tokio::select! {
                outcome = receiver.post(secrets, &id, body) => outcome,
                () = shutdown => Failure::Timeout.into(),
            },
            Err(failure) => (*failure).into(),
        };
        let at = clock::now();
        let next_at = (outcome.failure.filter(|_| !due.is_test))
            .and_then(|_| schedule::next_attempt(due.attempts + 1, due.first_attempt_at.unwrap_or(at), at));
        let result = match (outcome.failure, next_at) {
            (None, _) => "delivered",
            (_, Some(_)) => "again",
            (_, None) => "given_up",
        };
        METRICS.webhook_attempts.with_label_values(&[result]).inc();
        let duration_ms = i32::try_from(began.elapsed().as_millis()).unwrap_or(i32::MAX);
        Attempt { due, outcome, at, duration_ms, next_at }
    }
}
