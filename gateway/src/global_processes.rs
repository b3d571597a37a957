//! The addresses of `global`, and which of them gets a request: the first one that is able to serve it.
//!
//! Invariant: there is always a choice. If no address is in order, the one that is most likely to respond gets the request.

use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};
use std::time::Duration;

use axum::body::Body;
use common::timeouts::AdaptiveTimeout;
use futures::future::join_all;
use http::uri::PathAndQuery;
use http::{HeaderMap, Method, StatusCode};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use crate::upstream::{CallError, Capacity, Client, OutgoingRequest, Upstream};

const PROBE_INTERVAL: Duration = Duration::from_secs(1);
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);
/// The longest timeout of a probe, for a process that is slow and not lost.
const PROBE_TIMEOUT_MAX: Duration = Duration::from_secs(4);

/// What the last probe found, the best first. One probe decides, because a wrong choice only costs a longer way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Serving,
    /// It still verifies tokens, and reports the outage without a delay.
    WithoutDatabase,
    NotResponding,
}

struct Process {
    upstream: Arc<Upstream>,
    state: AtomicU8,
}

pub struct GlobalProcesses(Vec<Process>);

impl GlobalProcesses {
    /// `urls` are in the order of preference.
    pub fn new(urls: &[&str], capacity: Capacity) -> anyhow::Result<Self> {
        anyhow::ensure!(!urls.is_empty(), "`global` has no address");
        let mut processes = Vec::new();
        for url in urls {
            let upstream = Upstream::new(None, url, capacity)?.into();
            processes.push(Process { upstream, state: AtomicU8::new(State::Serving as u8) });
        }
        Ok(Self(processes))
    }

    pub fn all(&self) -> impl Iterator<Item = &Arc<Upstream>> {
        self.0.iter().map(|process| &process.upstream)
    }

    /// The address to call now; another one than `avoid`, which has just failed, unless that is worse.
    pub fn choose(&self, avoid: Option<&Arc<Upstream>>) -> Arc<Upstream> {
        let best = self.0.iter().min_by_key(|Process { upstream, state }| {
            let has_failed = avoid.is_some_and(|avoid| Arc::ptr_eq(avoid, upstream));
            (state.load(Ordering::Relaxed), has_failed || upstream.breaker.is_open())
        });
        best.expect("`new` requires an address").upstream.clone()
    }

    /// Probes every address periodically, until `stop`. A single address leaves nothing to choose.
    pub async fn probe(&self, client: &Client, stop: CancellationToken) {
        if self.0.len() > 1 {
            stop.run_until_cancelled(join_all(self.0.iter().map(|process| process.probe(client)))).await;
        }
    }
}

impl Process {
    async fn probe(&self, client: &Client) {
        let path = PathAndQuery::from_static("/readyz");
        let request = OutgoingRequest::new(Method::HEAD, path, HeaderMap::new());
        let timeout = AdaptiveTimeout::new(PROBE_TIMEOUT, PROBE_TIMEOUT_MAX);
        loop {
            let (started, limit) = (Instant::now(), timeout.current());
            let response = client.probe(&self.upstream, &request, Body::empty(), started + limit).await;
            match response {
                Ok(_) => timeout.record_response(started.elapsed()),
                Err(CallError::TimedOut) => timeout.record_timeout(limit),
                Err(_) => {}
            }
            let state = match response {
                Ok(StatusCode::SERVICE_UNAVAILABLE) => State::WithoutDatabase,
                // Also the 404 of a release that lacks this path.
                Ok(_) => State::Serving,
                Err(_) => State::NotResponding,
            };
            if self.state.swap(state as u8, Ordering::Relaxed) != state as u8 {
                tracing::info!(address = %self.upstream.authority, ?state, "the state of `global` changed");
            }
            match state {
                State::Serving => common::solo::pause(PROBE_INTERVAL).await,
                _ => tokio::time::sleep(PROBE_INTERVAL).await,
            }
        }
    }
}
