//! Rate-limit counters in Redis, shared by all gateways of a region. Each worker thread has one script call under way
//! and collects further requests for the next one. So a busy gateway makes few calls, and an idle one calls
//! immediately.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use anyhow::Context;
use common::config::Secret;
use redis::aio::{ConnectionManager, ConnectionManagerConfig};
use redis::{Client, RedisError, Script, TlsCertificates};
use tokio::sync::{mpsc, oneshot};
use tokio::time::error::Elapsed;

use super::bucket::{Bucket, Decision};
use crate::config::Config;
use crate::metrics::Metrics;
use crate::workers;

/// How long Redis is not called after a failure, so that a slow Redis does not slow every request down.
const PAUSE_AFTER_FAILURE: Duration = Duration::from_millis(500);
/// Requests in one script call. Redis runs nothing else during the call.
const MAX_BATCH: usize = 64;
/// The number of values that the script returns for each request.
const FIELDS: usize = 5;

/// A client of the Redis server at `url`. Unless `ca_file` is empty, it requires TLS and trusts only the authorities
/// in that file.
pub fn redis_client(url: &str, ca_file: &Path) -> anyhow::Result<Client> {
    if ca_file.as_os_str().is_empty() {
        return Ok(Client::open(url)?);
    }
    let pem = std::fs::read(ca_file).with_context(|| format!("cannot read {}", ca_file.display()))?;
    Ok(Client::build_with_tls(url, TlsCertificates { client_tls: None, root_cert: Some(pem) })?)
}

/// One request's buckets. The response returns them if Redis made no decision.
struct Check {
    buckets: Vec<Bucket>,
    cost: u32,
    response: oneshot::Sender<Result<Decision, Vec<Bucket>>>,
}

/// The counters, with one task and one connection for each worker.
pub struct SharedCounters {
    redis: Arc<Redis>,
    queues: Box<[OnceLock<mpsc::UnboundedSender<Check>>]>,
}

impl SharedCounters {
    /// Connects on first use and reconnects automatically.
    pub fn new(config: &Config, workers: usize, metrics: Metrics) -> anyhow::Result<Self> {
        // Invalid settings fail the start, not the first request.
        redis_client(config.redis_url.reveal(), &config.redis_ca_file)?;
        let redis = Redis {
            urls: config.redis_url.clone(),
            ca_file: config.redis_ca_file.clone(),
            script: Script::new(include_str!("gcra.lua")),
            timeout: Duration::from_millis(config.limits.redis_timeout_ms),
            started: Instant::now(),
            paused_until_ms: AtomicU64::new(0),
            metrics,
        };
        Ok(Self { redis: redis.into(), queues: (0..=workers).map(|_| OnceLock::new()).collect() })
    }

    /// Returns the buckets if Redis did not answer in time, or is not called because of an earlier failure.
    pub async fn check(&self, buckets: Vec<Bucket>, cost: u32) -> Result<Decision, Vec<Bucket>> {
        if self.redis.is_paused() {
            return Err(buckets);
        }
        let (response, decision) = oneshot::channel();
        let queue = self.queues[workers::current() % self.queues.len()].get_or_init(|| {
            let (queue, checks) = mpsc::unbounded_channel();
            tokio::spawn(self.redis.clone().run(checks));
            queue
        });
        match queue.send(Check { buckets, cost, response }) {
            Ok(()) => decision.await.unwrap_or(Err(Vec::new())),
            Err(mpsc::error::SendError(check)) => Err(check.buckets),
        }
    }
}

struct Connection {
    manager: ConnectionManager,
    url: String,
}

struct Redis {
    urls: Secret,
    ca_file: PathBuf,
    script: Script,
    timeout: Duration,
    started: Instant,
    /// Redis is not called before this time, in milliseconds after `started`.
    paused_until_ms: AtomicU64,
    metrics: Metrics,
}

impl Redis {
    fn connection(&self, url: &str) -> anyhow::Result<Connection> {
        let config = ConnectionManagerConfig::new()
            .set_number_of_retries(1)
            .set_max_delay(Duration::from_millis(100))
            .set_connection_timeout(Some(Duration::from_millis(500)))
            .set_response_timeout(Some(self.timeout));
        let manager = ConnectionManager::new_lazy_with_config(redis_client(url, &self.ca_file)?, config)?;
        Ok(Connection { manager, url: url.to_owned() })
    }

    /// Changes to the next of the present URLs, because the password may have been changed.
    fn use_next_url(&self, connection: &mut Connection, cause: &RedisError) {
        let urls = self.urls.reveal_all();
        let next = urls.iter().position(|url| *url == connection.url).map_or(0, |at| (at + 1) % urls.len());
        // The manager does not reconnect by itself after Redis has rejected its password.
        if urls[next] != connection.url || cause.kind() == redis::ErrorKind::AuthenticationFailed {
            match self.connection(&urls[next]) {
                Ok(other) => *connection = other,
                Err(error) => tracing::error!(%error, "cannot create a connection to Redis"),
            }
        }
    }

    async fn run(self: Arc<Self>, mut checks: mpsc::UnboundedReceiver<Check>) {
        let mut connection = match self.connection(self.urls.reveal()) {
            Ok(connection) => connection,
            Err(error) => {
                // Returning closes the queue, and `check` then returns the buckets.
                return tracing::error!(%error, "cannot create a connection to Redis");
            }
        };
        let mut batch = Vec::new();
        while checks.recv_many(&mut batch, MAX_BATCH).await > 0 {
            let mut decisions = self.decide(&mut connection, &batch).await.into_iter();
            for Check { buckets, response, .. } in batch.drain(..) {
                // Sending fails if the request was cancelled; it has been counted all the same.
                let _ = response.send(decisions.next().ok_or(buckets));
            }
        }
    }

    /// One decision for each check, or none at all.
    async fn decide(&self, connection: &mut Connection, batch: &[Check]) -> Vec<Decision> {
        // Another worker's call may have failed while these checks were queued.
        if self.is_paused() {
            return Vec::new();
        }
        let mut call = self.script.prepare_invoke();
        for Check { buckets, cost, .. } in batch {
            call.arg(buckets.len()).arg(*cost);
            for Bucket { key, rate } in buckets {
                call.key(key).arg(1_000_000 / u64::from(rate.per_sec)).arg(rate.burst);
            }
        }
        let result =
            tokio::time::timeout(self.timeout, call.invoke_async::<Vec<u64>>(&mut connection.manager)).await;
        self.record(&result);
        if let Ok(Err(error)) = &result
            && !error.is_timeout()
        {
            self.use_next_url(connection, error);
        }
        let Ok(Ok(values)) = result else { return Vec::new() };
        let values = values.chunks_exact(FIELDS);
        batch.iter().zip(values).filter_map(|(check, values)| decision(&check.buckets, values)).collect()
    }

    fn record(&self, result: &Result<Result<Vec<u64>, RedisError>, Elapsed>) {
        let result = match result {
            Ok(Ok(_)) => "ok",
            Ok(Err(_)) => "error",
            Err(_) => "timeout",
        };
        self.metrics.redis_commands.with_label_values(&[result]).inc();
        let was_up = self.metrics.redis_up.get() == 1;
        self.metrics.redis_up.set((result == "ok").into());
        if result != "ok" {
            let until = self.now_ms() + u64::try_from(PAUSE_AFTER_FAILURE.as_millis()).unwrap_or(0);
            self.paused_until_ms.fetch_max(until, Ordering::Relaxed);
            if was_up {
                tracing::warn!(result, "Redis does not answer; rate limits are counted in this process");
            }
        } else if !was_up {
            tracing::info!("rate limits are counted in Redis");
        }
    }

    fn is_paused(&self) -> bool {
        self.now_ms() < self.paused_until_ms.load(Ordering::Relaxed)
    }

    fn now_ms(&self) -> u64 {
        u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX)
    }
}

/// Reads the values that the script returned for one request.
fn decision(buckets: &[Bucket], values: &[u64]) -> Option<Decision> {
    let &[allowed, which, remaining, wait_us, full_us] = values else { return None };
    let which = usize::try_from(which).unwrap_or(0);
    let bucket = buckets.get(which.wrapping_sub(1)).or_else(|| buckets.first())?;
    Some(Decision {
        allowed: allowed == 1,
        rate: bucket.rate,
        remaining: u32::try_from(remaining).unwrap_or(u32::MAX),
        retry_after: Duration::from_micros(wait_us),
        full_after: Duration::from_micros(full_us),
    })
}
