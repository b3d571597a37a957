//! Forwards requests to the service that handles them, repeats them where that is safe, and follows a region's answer
//! that another one owns the journal. It does not interpret what the requests mean.
//!
//! Invariant: a request that a service may have processed is sent again only if its method is idempotent or it has an
//! idempotency key. A 421 guarantees that nothing was done.

mod attempt;
mod backoff;
mod body;
mod destination;
mod event_stream;
mod guests;
mod headers;
pub mod key_exchange;
mod owner_change;
mod problems;
mod responses;

use std::net::IpAddr;
use std::time::Duration;

use axum::Extension;
use axum::body::Body;
use axum::extract::{MatchedPath, Request, State};
use axum::response::{IntoResponse, Response};
use common::Problem;
use common::http::{Deadline, RequestContext, RequestId};
use common::telemetry::Trace;
use http::{HeaderMap, HeaderValue, Method, StatusCode, Version, header};
use http_body_util::BodyExt;
use tokio::time::Instant;

pub use body::{MAX_DISCARD_TIME, MAX_DISCARDED_BYTES, RequestBody, receive as receive_body};
pub use headers::outgoing as outgoing_headers;
pub use responses::AnsweredBy;

use crate::app::{App, Gateway};
use crate::fair_share::{Exhausted, Share};
use crate::identity::Caller;
use crate::nearest;
use crate::routes::{self, BodyRule, Route};
use crate::upstream::{OutgoingRequest, Pace};
use attempt::ProxyAttempt;
use destination::Destination;

/// What the gateway has determined about a request before it is forwarded.
pub struct RequestInfo<'a> {
    /// The pattern of the path in the routing table.
    pub pattern: &'a str,
    /// The `{id}` or `{name}` of the path.
    pub id: Option<&'a str>,
    pub caller: Caller,
    /// The request's id, trace and deadline.
    pub context: RequestContext,
}

/// The handler for the remaining methods of a path whose `GET` the gateway handles itself.
pub async fn proxy(
    State(app): State<App>,
    pattern: MatchedPath,
    Extension(caller): Extension<Caller>,
    request: Request,
) -> Response {
    let context = RequestContext::of(request.method(), request.headers());
    // The outer layers have already assigned an id and a trace.
    let id = request.extensions().get::<RequestId>().cloned().unwrap_or_else(|| context.id.clone());
    let trace = request.extensions().get::<Trace>().copied().unwrap_or(context.trace);
    let context = RequestContext { id, trace, ..context };
    let info = RequestInfo { pattern: pattern.as_str(), id: None, caller, context };
    forward(&app, info, request).await.unwrap_or_else(IntoResponse::into_response)
}

/// Returns as soon as the response's head has arrived; the body follows.
pub async fn forward(app: &App, info: RequestInfo<'_>, request: Request) -> Result<Response, Problem> {
    let RequestInfo { pattern, id, caller, context } = info;
    let (parts, body) = request.into_parts();
    let missing = |what: &str| Problem::internal(format!("a proxied request has no {what}"));
    let choice = nearest::choose(app, &parts.headers, &caller)?;
    let route = routes::find(&parts.method, pattern).ok_or_else(|| missing("route"))?;
    let any_copy = app.upstream_config.read_from_copies && accepts_copy(route, &parts.method, &parts.headers);
    let destination = Destination::of(app, route.target, id, &parts.uri, &choice, any_copy)
        .ok_or_else(|| missing("target"))?;
    let is_streamed = matches!(route.body, BodyRule::Streamed { .. });
    let timeout_ms = match is_streamed {
        true => app.upstream_config.upload_deadline_ms,
        false => app.upstream_config.deadline_ms,
    };
    let deadline = Instant::now() + Duration::from_millis(timeout_ms);
    // Callers may shorten the deadline, never extend it.
    let (deadline, pace) = match context.deadline {
        Some(Deadline(callers)) if callers < deadline => (callers, Pace::ClientsDeadline),
        _ => (deadline, Pace::Gateway),
    };
    let pace = if is_streamed { Pace::ClientsBody } else { pace };
    let address = caller.address.ip;
    let is_event_stream = route.is_event_stream && parts.method == Method::GET;
    let stream_share = match is_event_stream.then(|| open_stream(app, address)).transpose() {
        Ok(share) => share,
        Err(problem) => {
            let mut response = problem.into_response();
            if parts.version < Version::HTTP_2 {
                // Otherwise the client would still occupy the connection, for which the stream was rejected.
                response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
            }
            return Ok(response);
        }
    };
    let body = body::receive(app, address, &parts.headers, body, route.body, deadline).await?;
    let path_and_query = parts.uri.path_and_query().cloned().ok_or_else(|| missing("path"))?;
    let (class, _) = routes::class_and_cost(&parts.method, pattern, parts.uri.query());
    let mut headers =
        headers::outgoing(parts.headers, &caller.address, &context.id, &context.trace, is_streamed);
    let has_generated_key =
        route.takes_optional_key(&parts.method, parts.uri.path()) && headers::generate_key(&mut headers);
    let other_methods = routes::methods_of_other_targets(&parts.method, pattern);
    let opens_guest_session = guests::applies(app, route, &parts.method);
    let request = OutgoingRequest::new(parts.method, path_and_query, headers)
        .with_lane(class.lane(caller.is_staff))
        .with_pace(pace);
    if opens_guest_session {
        // Boxed, so that the future of every other request stays small.
        return Box::pin(guests::open(app, choice.region.name.clone(), request, body, deadline)).await;
    }
    let max_body_bytes = route.body.max_bytes();
    let attempt =
        ProxyAttempt::new(app, destination, request, body, max_body_bytes, deadline, is_event_stream);
    let mut response = attempt.run().await?;
    if response.status() == StatusCode::METHOD_NOT_ALLOWED {
        headers::add_allowed_methods(response.headers_mut(), other_methods);
    }
    if let Some(share) = stream_share {
        response = response.map(|body| keep_until_end(body, share));
    }
    Ok(if has_generated_key { headers::without_replay_mark(response) } else { response })
}

/// Counts an event stream against the limit of its caller's address: 429 if the address has too many, and 503 if all
/// clients together have too many.
fn open_stream(app: &Gateway, caller: IpAddr) -> Result<Share, Problem> {
    app.event_streams.take(Some(caller), 1).map_err(|exhausted| match exhausted {
        Exhausted::Network => {
            let detail = "your network address has too many open event streams; close some of them";
            let mut problem = Problem::new(StatusCode::TOO_MANY_REQUESTS, "too-many-streams", detail);
            problem.retry_after_secs = Some(10);
            problem
        }
        Exhausted::Total => {
            let detail = "the gateway has too many open event streams; read the seat map instead";
            Problem::unavailable("overloaded", detail, rand::random_range(5..=15))
        }
    })
}

/// The share is returned when the client has received the whole body or disconnects.
fn keep_until_end(body: Body, share: Share) -> Body {
    Body::new(body.map_frame(move |frame| {
        let _share = &share;
        frame
    }))
}

/// Whether any region's copy of the journal may answer. Only reads that are the same for all callers may be slightly out
/// of date, because customers must see their own changes immediately. `Cache-Control: no-cache` requests the owner's
/// answer.
fn accepts_copy(route: &Route, method: &Method, headers: &HeaderMap) -> bool {
    let is_no_cache = |value: &str| value.split(',').any(|word| word.trim().eq_ignore_ascii_case("no-cache"));
    let requests_owner =
        headers.get_all(header::CACHE_CONTROL).iter().any(|value| value.to_str().is_ok_and(is_no_cache));
    route.has_copies && (method == Method::GET || method == Method::HEAD) && !requests_owner
}
