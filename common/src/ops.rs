//! Each service's operations port: `/livez`, `/readyz`, `/metrics`. The gateway never exposes it.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use anyhow::Context;
use axum::extract::{RawQuery, State};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Json, Router};
use http::{StatusCode, header};
use prometheus::{Encoder, TextEncoder};
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;

/// The dependencies that a process needs before it can serve. Each is unavailable until it is reported up.
#[derive(Clone, Default)]
pub struct Health(Arc<Mutex<BTreeMap<&'static str, Option<String>>>>);

impl Health {
    /// Registers a dependency. The process is not ready until [`Dependency::up`] is called on it.
    pub fn needs(&self, name: &'static str) -> Dependency {
        self.lock().insert(name, Some("not reached yet".into()));
        Dependency { health: self.clone(), name }
    }

    /// `name: reason` for each unavailable dependency.
    pub fn missing(&self) -> Vec<String> {
        self.lock().iter().filter_map(|(name, why)| why.as_ref().map(|w| format!("{name}: {w}"))).collect()
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, BTreeMap<&'static str, Option<String>>> {
        self.0.lock().expect("no code panics while holding it")
    }
}

#[derive(Clone)]
pub struct Dependency {
    health: Health,
    name: &'static str,
}

impl Dependency {
    pub fn up(&self) {
        self.health.lock().insert(self.name, None);
    }

    pub fn down(&self, why: impl Into<String>) {
        self.health.lock().insert(self.name, Some(why.into()));
    }
}

/// Serves the operations port, as [`serve`] does, until `work` ends, and returns the result of `work`. If the port
/// cannot be served, `work` is cancelled: a process without probes and metrics must not keep running.
pub async fn serve_during(
    listen: SocketAddr,
    service: &'static str,
    health: Health,
    stop: CancellationToken,
    work: impl Future<Output = anyhow::Result<()>>,
) -> anyhow::Result<()> {
    let port = AbortOnDropHandle::new(tokio::spawn(serve(listen, service, health, stop)));
    tokio::select! {
        result = work => result,
        result = port => result?.context("cannot serve the operations port"),
    }
}

/// Serves the operations port for the rest of the process's life. After `stop`, `/readyz` reports "not
/// ready", so that no new work is routed here while the process drains.
pub async fn serve(
    listen: SocketAddr,
    service: &'static str,
    health: Health,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let build = prometheus::IntGauge::with_opts(
        prometheus::Opts::new("marquee_build_info", "Always 1; the labels name the service and its version.")
            .const_label("service", service)
            .const_label("version", env!("CARGO_PKG_VERSION")),
    )?;
    build.set(1);
    // In tests one process may run several services; the metric is registered already then.
    let _ = prometheus::register(Box::new(build));

    let draining = health.needs("serving");
    draining.up();
    tokio::spawn(async move {
        stop.cancelled().await;
        draining.down("stopping");
    });

    if crate::solo::is_on() {
        solo_services().push((service, health));
        return std::future::pending().await;
    }
    serve_on(crate::http::bind(listen).await?, health).await
}

/// The services of a [solo](crate::solo) process, which have no operations ports of their own.
fn solo_services() -> std::sync::MutexGuard<'static, Vec<(&'static str, Health)>> {
    static SERVICES: Mutex<Vec<(&'static str, Health)>> = Mutex::new(Vec::new());
    SERVICES.lock().expect("no code panics while holding it")
}

/// [`Health::missing`] of a service in a solo process; `None` before it has started.
pub fn missing_in(service: &str) -> Option<Vec<String>> {
    solo_services().iter().find(|(name, _)| *name == service).map(|(_, health)| health.missing())
}

/// In a solo process, `/readyz` covers all services besides `health`.
pub async fn serve_on(listener: tokio::net::TcpListener, health: Health) -> anyhow::Result<()> {
    let app = Router::new()
        .route("/livez", get(async || "alive\n"))
        .route("/readyz", get(readyz))
        .route("/metrics", get(metrics))
        .with_state(health);
    axum::serve(listener, app).await?;
    Ok(())
}

/// `?exclude=NAME` ignores one dependency. Supervisors exclude `sales`, because a process that cannot sell must still get
/// reads and the operator's commands.
async fn readyz(State(health): State<Health>, RawQuery(query): RawQuery) -> Response {
    let mut missing = health.missing();
    missing.extend(solo_services().iter().flat_map(|(_, health)| health.missing()));
    if let Some(excluded) = query.as_deref().and_then(|query| query.strip_prefix("exclude=")) {
        missing.retain(|line| line.split(':').next() != Some(excluded));
    }
    let status = if missing.is_empty() { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    (status, Json(serde_json::json!({ "ready": missing.is_empty(), "missing": missing }))).into_response()
}

async fn metrics() -> Response {
    let mut text = Vec::new();
    match TextEncoder::new().encode(&prometheus::gather(), &mut text) {
        Ok(()) => ([(header::CONTENT_TYPE, prometheus::TEXT_FORMAT)], text).into_response(),
        Err(error) => {
            tracing::error!(%error, "cannot encode metrics");
            StatusCode::INTERNAL_SERVER_ERROR.into_response()
        }
    }
}
