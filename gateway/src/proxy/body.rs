//! Request bodies: limited in size and time, and buffered where the request may have to be repeated. All buffered bodies
//! together are limited as well, also those that are still arriving.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use bytes::{Bytes, BytesMut};
use common::Problem;
use http::{HeaderMap, StatusCode, header};
use http_body_util::{BodyExt, Limited};
use tokio::time::Instant;
use tower_http::timeout::TimeoutBody;

use crate::app::Gateway;
use crate::fair_share::{Exhausted, FairShare, Share};
use crate::routes::BodyRule;

/// A request body that can be sent to a service.
pub enum RequestBody {
    Buffered(Bytes, #[expect(dead_code, reason = "dropping it returns the memory")] Option<Share>),
    /// Can be sent once. `None` after the first call has taken it.
    Streamed(Option<Body>),
}

impl RequestBody {
    /// The body for one call. `None`: it was streamed to an earlier call.
    pub fn take(&mut self) -> Option<Body> {
        match self {
            Self::Buffered(bytes, _) if bytes.is_empty() => Some(Body::empty()),
            Self::Buffered(bytes, _) => Some(Body::from(bytes.clone())),
            Self::Streamed(body) => body.take(),
        }
    }

    pub fn buffered_bytes(&self) -> usize {
        match self {
            Self::Buffered(bytes, _) => bytes.len(),
            Self::Streamed(_) => 0,
        }
    }

    pub fn is_repeatable(&self) -> bool {
        matches!(self, Self::Buffered(..))
    }
}

/// How much of a rejected body is read and discarded. Callers that write the whole body before they
/// read the response would otherwise get a connection reset.
pub const MAX_DISCARDED_BYTES: usize = 16 * 1024 * 1024;
pub const MAX_DISCARD_TIME: Duration = Duration::from_secs(2);

/// Reads or wraps the body of the request from `caller`. 413 if it is too large: by its `Content-Length` before any byte
/// is read, else by counting. 408 if it does not arrive in time. 503 or 429 if too many other bodies are buffered.
pub async fn receive(
    app: &Gateway,
    caller: IpAddr,
    headers: &HeaderMap,
    body: Body,
    rule: BodyRule,
    deadline: Instant,
) -> Result<RequestBody, Problem> {
    let idle_timeout = app.body_idle_timeout;
    let max_bytes = rule.max_bytes();
    let content_length =
        headers.get(header::CONTENT_LENGTH).and_then(|v| v.to_str().ok()).and_then(|v| v.parse().ok());
    if content_length.is_some_and(|bytes: u64| bytes > max_bytes as u64) {
        // A caller that waits for `100 Continue` has sent nothing yet and gets the response immediately.
        if !headers.contains_key(header::EXPECT) {
            discard(body).await;
        }
        return Err(too_large(max_bytes));
    }
    if matches!(rule, BodyRule::Streamed { .. }) {
        let body = TimeoutBody::new(idle_timeout, Limited::new(body, max_bytes));
        return Ok(RequestBody::Streamed(Some(Body::new(body))));
    }
    if hyper::body::Body::is_end_stream(&body) {
        return Ok(RequestBody::Buffered(Bytes::new(), None));
    }
    // Buffered bodies are small, so the idle timeout applies to the whole body.
    let deadline = deadline.min(Instant::now() + idle_timeout);
    let mut body = body;
    let whole = buffer(&mut body, max_bytes, &app.body_memory, caller);
    match tokio::time::timeout_at(deadline, whole).await {
        Ok(Ok((whole, share))) => Ok(RequestBody::Buffered(whole, Some(share))),
        Ok(Err(BufferError::TooLarge)) => {
            discard(body).await;
            Err(too_large(max_bytes))
        }
        Ok(Err(BufferError::Incomplete)) => Err(incomplete()),
        Ok(Err(BufferError::NoMemory(exhausted))) => {
            discard(body).await;
            Err(no_memory(exhausted))
        }
        Err(_) => Err(too_slow()),
    }
}

enum BufferError {
    TooLarge,
    Incomplete,
    NoMemory(Exhausted),
}

/// Reads a body completely. Its memory is counted as the bytes arrive, because a client could announce a large body and
/// send nothing. The bytes are copied into one buffer, because many small frames would use far more memory.
async fn buffer(
    body: &mut Body,
    max_bytes: usize,
    memory: &Arc<FairShare>,
    caller: IpAddr,
) -> Result<(Bytes, Share), BufferError> {
    let mut share = memory.take(Some(caller), 0).map_err(BufferError::NoMemory)?;
    let mut first = Bytes::new();
    let mut whole = BytesMut::new();
    while let Some(frame) = body.frame().await {
        let Ok(data) = frame.map_err(|_| BufferError::Incomplete)?.into_data() else { continue };
        if first.len() + whole.len() + data.len() > max_bytes {
            return Err(BufferError::TooLarge);
        }
        share.grow(data.len()).map_err(BufferError::NoMemory)?;
        if first.is_empty() && whole.is_empty() {
            // Nearly all bodies arrive in one frame and need no copy.
            first = data;
        } else {
            whole.extend_from_slice(&std::mem::take(&mut first));
            whole.extend_from_slice(&data);
        }
    }
    Ok((if whole.is_empty() { first } else { whole.freeze() }, share))
}

fn no_memory(exhausted: Exhausted) -> Problem {
    match exhausted {
        Exhausted::Total => {
            let detail = "the gateway is receiving too many large requests; nothing was done";
            Problem::unavailable("overloaded", detail, rand::random_range(1..=3))
        }
        Exhausted::Network => {
            let detail = "too many large requests from your network address are under way; send them in turn";
            let mut problem = Problem::new(StatusCode::TOO_MANY_REQUESTS, "rate-limited", detail);
            problem.retry_after_secs = Some(1);
            problem
        }
    }
}

pub fn incomplete() -> Problem {
    Problem::bad_request("body-incomplete", "the body did not arrive completely")
}

pub fn too_slow() -> Problem {
    Problem::new(StatusCode::REQUEST_TIMEOUT, "request-timeout", "the body did not arrive in time")
}

pub fn too_large(max_bytes: usize) -> Problem {
    Problem::new(
        StatusCode::PAYLOAD_TOO_LARGE,
        "body-too-large",
        format!("the body is larger than the {max_bytes} bytes that this call accepts"),
    )
}

async fn discard(mut body: Body) {
    let read = async {
        let mut remaining = MAX_DISCARDED_BYTES;
        while let Some(Ok(frame)) = body.frame().await {
            let length = frame.data_ref().map_or(0, Bytes::len);
            match remaining.checked_sub(length) {
                Some(rest) => remaining = rest,
                None => return,
            }
        }
    };
    // The response is sent whether the whole body was read or not.
    let _ = tokio::time::timeout(MAX_DISCARD_TIME, read).await;
}
