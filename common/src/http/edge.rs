//! What every service does for every request: request id, trace, deadline, metrics, log line, and errors as
//! problem+json.

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::{DefaultBodyLimit, MatchedPath, Request, State};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use futures::FutureExt;
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode};
use prometheus::{Histogram, HistogramVec, IntCounter, IntCounterVec, IntGauge};
use tracing::Instrument;

use super::oauth;
use crate::Problem;
use crate::telemetry::{Span, Trace};

/// Requests with a larger body get 413, unless the route sets another limit.
pub const MAX_BODY_BYTES: usize = 1024 * 1024;

pub const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");
pub const REGION: HeaderName = HeaderName::from_static("x-region");
/// The region, away at the moment, in whose place a gateway asks another one. Clients cannot send it.
pub const STANDS_IN_FOR: HeaderName = HeaderName::from_static("x-stands-in-for");
/// How many milliseconds the caller will wait for the response's head. Every hop forwards what is left.
pub const DEADLINE: HeaderName = HeaderName::from_static("x-deadline-ms");
pub const TRACEPARENT: HeaderName = HeaderName::from_static("traceparent");

/// The id of one request at every hop; an extension of every request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestId(pub Arc<str>);

/// When the caller stops waiting; an extension of requests that carry [`DEADLINE`]. Work for the request
/// should end by then, and calls to other services should pass on the time that is left.
#[derive(Clone, Copy, Debug)]
pub struct Deadline(pub tokio::time::Instant);

impl Deadline {
    fn from_headers(headers: &HeaderMap) -> Option<Self> {
        let left = headers.get(&DEADLINE)?.to_str().ok()?.parse().ok()?;
        tokio::time::Instant::now().checked_add(Duration::from_millis(left)).map(Self)
    }
}

/// The service's name, region and HTTP metrics. Cheap to clone.
#[derive(Clone)]
pub struct Edge(Arc<Inner>);

struct Inner {
    service: &'static str,
    /// The value of `X-Region`; `None` for `global`, to whose responses the gateway adds the header.
    region: Option<HeaderValue>,
    requests: IntCounterVec,
    /// Error responses that this service created, by their code.
    refusals: IntCounterVec,
    duration: HistogramVec,
    in_flight: IntGauge,
}

/// The metrics of one method and route, resolved once so that a request needs no look-up by label.
pub(super) struct RouteMetrics {
    ok: IntCounter,
    not_modified: IntCounter,
    duration: Histogram,
}

impl Edge {
    /// Registers the HTTP metrics; must be called once per service.
    pub fn new(service: &'static str, region: Option<&crate::RegionName>) -> anyhow::Result<Self> {
        let opts = |name: &str, help: &str| {
            let opts = prometheus::Opts::new(name, help);
            if crate::solo::is_on() { opts.const_label("service", service) } else { opts }
        };
        let requests = prometheus::register_int_counter_vec!(
            opts("marquee_http_requests_total", "Completed requests, by method, route and status."),
            &["method", "route", "code"]
        )?;
        let refusals = prometheus::register_int_counter_vec!(
            opts("marquee_refusals_total", "Error responses that this service created, by their code."),
            &["code"]
        )?;
        let duration = prometheus::HistogramOpts::from(opts(
            "marquee_http_request_duration_seconds",
            "Time from the request's head to the response's head.",
        ))
        .buckets(vec![0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0]);
        let duration = prometheus::register_histogram_vec!(duration, &["method", "route"])?;
        let in_flight = prometheus::register_int_gauge!(opts(
            "marquee_http_requests_in_flight",
            "Requests in progress."
        ))?;
        let region = region.map(|r| HeaderValue::from_str(r.as_str())).transpose()?;
        Ok(Self(Arc::new(Inner { service, region, requests, refusals, duration, in_flight })))
    }

    pub(super) fn route_metrics(&self, method: &Method, route: &str) -> RouteMetrics {
        let Inner { requests, duration, .. } = &*self.0;
        let of = |code| requests.with_label_values(&[method.as_str(), route, code]);
        let duration = duration.with_label_values(&[method.as_str(), route]);
        RouteMetrics { ok: of("200"), not_modified: of("304"), duration }
    }

    /// Adds the headers that every response carries.
    pub(super) fn add_headers(&self, headers: &mut HeaderMap, id: HeaderValue) {
        headers.insert(REQUEST_ID, id);
        if let Some(region) = &self.0.region {
            headers.entry(REGION).or_insert_with(|| region.clone());
        }
    }
}

impl RouteMetrics {
    /// Records a response with status 200 or 304.
    pub fn observe(&self, code: StatusCode, elapsed: Duration) {
        let count = if code == StatusCode::NOT_MODIFIED { &self.not_modified } else { &self.ok };
        count.inc();
        self.duration.observe(elapsed.as_secs_f64());
    }
}

/// Adds to the routes what [`Edge::observe`] does, and answers unknown paths (404) and methods (405) with a
/// problem.
pub fn with_edge(routes: Router, edge: Edge) -> Router {
    routes
        .fallback(async || Problem::new(StatusCode::NOT_FOUND, "not-found", "there is no such path"))
        .method_not_allowed_fallback(async || {
            Problem::new(StatusCode::METHOD_NOT_ALLOWED, "method-not-allowed", "this path has no such method")
        })
        .layer(middleware::from_fn_with_state(edge, handle))
}

/// Ids sort by time. The random part comes from the process's own generator, which saves a system call.
pub fn new_request_id() -> String {
    let millis = u64::try_from(crate::clock::now().as_millisecond()).unwrap_or_default();
    let id = uuid::Builder::from_unix_timestamp_millis(millis, &rand::random()).into_uuid();
    format!("req_{}", id.simple())
}

/// The caller's request id if it is valid, else a new one, as a header value.
pub(super) fn request_id(headers: &HeaderMap) -> HeaderValue {
    let given = headers.get(&REQUEST_ID);
    let given = given.filter(|id| (1..=128).contains(&id.len()) && id.to_str().is_ok());
    given.cloned().unwrap_or_else(|| HeaderValue::try_from(new_request_id()).expect("visible ASCII"))
}

async fn handle(State(edge): State<Edge>, mut request: Request, next: Next) -> Response {
    let matched = request.extensions().get::<MatchedPath>().cloned();
    let route = matched.as_ref().map_or("(none)", MatchedPath::as_str);
    // Not as a layer: every further layer clones and boxes all inner ones for each request.
    DefaultBodyLimit::max(MAX_BODY_BYTES).apply(&mut request);
    let context = RequestContext::of(request.method(), request.headers());
    let run = |context: &RequestContext| {
        request.extensions_mut().insert(context.id.clone());
        request.extensions_mut().insert(context.trace);
        if let Some(deadline) = context.deadline {
            request.extensions_mut().insert(deadline);
        }
        next.run(request)
    };
    edge.observe(context, route, run).await
}

/// A request's method, id, trace and deadline, from its headers or newly created.
#[derive(Clone, Debug)]
pub struct RequestContext {
    pub method: Method,
    pub id: RequestId,
    /// The id as a header value.
    pub id_header: HeaderValue,
    pub trace: Trace,
    pub deadline: Option<Deadline>,
}

impl RequestContext {
    pub fn of(method: &Method, headers: &HeaderMap) -> Self {
        let id_header = request_id(headers);
        Self {
            method: method.clone(),
            id: RequestId(id_header.to_str().expect("request ids are visible ASCII").into()),
            id_header,
            trace: Trace::from_header(headers.get(&TRACEPARENT).and_then(|v| v.to_str().ok())),
            deadline: Deadline::from_headers(headers),
        }
    }
}

impl Edge {
    /// Runs `run`, and adds what every request needs: the span with request id and trace, the deadline,
    /// metrics, the response's headers and a log line. A panic becomes a 500.
    pub async fn observe<F: Future<Output = Response>>(
        &self,
        context: RequestContext,
        route: &str,
        run: impl FnOnce(&RequestContext) -> F,
    ) -> Response {
        let inner = &self.0;
        let RequestContext { method, id: RequestId(id), trace, deadline, .. } = &context;
        let span = tracing::info_span!(
            "request",
            service = inner.service,
            request_id = &**id,
            trace_id = %trace.trace_id(),
            span_id = %trace.span_id(),
        );
        let exported = Span::of_request(*trace, method, route);
        let in_flight = InFlight::new(&inner.in_flight);
        let started = Instant::now();
        let answer = AssertUnwindSafe(run(&context)).catch_unwind().instrument(span.clone());
        let answer = answer.map(|ran| ran.unwrap_or_else(|_panic| panicked()));
        let mut response = match deadline {
            None => answer.await,
            Some(Deadline(at)) => match tokio::time::timeout_at(*at, answer).await {
                Ok(response) => response,
                Err(_) => deadline_exceeded().into_response(),
            },
        };
        drop(in_flight);

        if let Some(problem) = response.extensions_mut().remove::<Problem>() {
            let problem = match problem {
                // A client that got no token can only ask again, whatever was stored.
                _ if route == oauth::TOKEN_ROUTE => oauth::with_error(problem),
                Problem { is_interrupted: true, .. } if !method.is_safe() => Problem::outcome_unknown(),
                _ => problem,
            };
            inner.refusals.with_label_values(&[problem.code]).inc();
            let rendered = problem.render(Some(id));
            // Headers that inner layers added (limits, `Allow`) are kept; the problem's own headers take
            // precedence, except over a handler's choice of the scheme of authentication.
            let added = std::mem::take(response.headers_mut());
            response = rendered;
            for (name, value) in &added {
                if name == http::header::WWW_AUTHENTICATE {
                    response.headers_mut().insert(name, value.clone());
                } else if !response.headers().contains_key(name) && name != http::header::CONTENT_LENGTH {
                    response.headers_mut().append(name, value.clone());
                }
            }
        }
        let elapsed = started.elapsed();
        let code = response.status();
        Span::end(exported, Some(code));
        self.add_headers(response.headers_mut(), context.id_header.clone());
        inner.requests.with_label_values(&[method.as_str(), route, code.as_str()]).inc();
        inner.duration.with_label_values(&[method.as_str(), route]).observe(elapsed.as_secs_f64());
        let _entered = span.enter();
        let (code, millis) = (code.as_u16(), elapsed.as_secs_f64() * 1000.0);
        if code >= 500 {
            tracing::warn!(%method, route, code, millis, "request completed");
        } else {
            tracing::debug!(%method, route, code, millis, "request completed");
        }
        response
    }
}

/// Only this request is affected. The panic's message is logged by the panic hook.
fn panicked() -> Response {
    Problem::internal("a request handler panicked").into_response()
}

/// A guard, so that requests whose caller disconnects are counted down too.
struct InFlight(IntGauge);

impl InFlight {
    fn new(gauge: &IntGauge) -> Self {
        gauge.inc();
        Self(gauge.clone())
    }
}

impl Drop for InFlight {
    fn drop(&mut self) {
        self.0.dec();
    }
}

/// 504: the outcome is unknown.
fn deadline_exceeded() -> Problem {
    let detail = "the caller's deadline passed before the request completed; it may have taken effect";
    Problem::new(StatusCode::GATEWAY_TIMEOUT, "deadline-exceeded", detail)
}

/// Completes on SIGTERM or Ctrl-C.
pub async fn stop_signal() {
    let mut term = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate())
        .expect("a process may listen for SIGTERM");
    tokio::select! {
        _ = term.recv() => {}
        _ = tokio::signal::ctrl_c() => {}
    }
}
