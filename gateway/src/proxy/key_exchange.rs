//! Asks `global` for the access token of an [API key](crate::api_keys), as an OAuth 2 client would.

use std::time::Duration;

use common::Problem;
use common::http::RequestContext;
use http::uri::PathAndQuery;
use http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use serde::Deserialize;
use serde_json::json;
use tokio::time::{Instant, timeout_at};

use super::attempt::ProxyAttempt;
use super::body::RequestBody;
use super::destination::Destination;
use super::headers;
use crate::address::ClientAddress;
use crate::app::App;
use crate::routes::Lane;
use crate::upstream::{OutgoingRequest, Pace};

pub const PATH: &str = "/v1/auth/token";
/// How long a request waits for a `global` that is silent.
const PATIENCE: Duration = Duration::from_secs(5);
const MAX_BODY_BYTES: usize = 64 * 1024;

#[derive(Deserialize)]
struct Tokens {
    access_token: String,
}

pub fn invalid_key() -> Problem {
    Problem::unauthorized("the API key is invalid, expired or revoked, or its creator has lost the rights")
}

/// 401 if `global` refuses the key, and 503 for every other failure.
pub async fn token(app: &App, key: &str, address: &ClientAddress, lane: Lane) -> Result<String, Problem> {
    let mut sent = HeaderMap::new();
    sent.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    let context = RequestContext::of(&Method::POST, &sent);
    let sent = headers::outgoing(sent, address, &context.id, &context.trace, false);
    let request = OutgoingRequest::new(Method::POST, PathAndQuery::from_static(PATH), sent)
        .with_lane(lane)
        // So short a wait says nothing about the health of `global`.
        .with_pace(Pace::ClientsDeadline);
    let body = json!({"grant_type": "client_credentials", "client_secret": key}).to_string();
    let (body, deadline) = (RequestBody::Buffered(body.into(), None), Instant::now() + PATIENCE);
    let attempt = ProxyAttempt::new(app, Destination::Global, request, body, MAX_BODY_BYTES, deadline, false);
    let unavailable = || {
        let detail = "the global service cannot check the API key at the moment; nothing was done";
        Problem::unavailable("global-unavailable", detail, 2)
    };
    let (head, body) = attempt.run().await.map_err(|_| unavailable())?.into_parts();
    // A refusal is read too, so that its connection can be used again.
    let body = timeout_at(deadline, axum::body::to_bytes(body, MAX_BODY_BYTES)).await;
    match (head.status, body) {
        (StatusCode::UNAUTHORIZED, _) => Err(invalid_key()),
        (StatusCode::OK, Ok(Ok(body))) => {
            serde_json::from_slice(&body).map(|tokens: Tokens| tokens.access_token).map_err(|_| unavailable())
        }
        _ => Err(unavailable()),
    }
}
