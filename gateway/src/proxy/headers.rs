//! Which headers are forwarded and which end at the gateway (RFC 9110 §7.6).

use common::address::X_REAL_IP;
use common::http::{REQUEST_ID, RequestId, TRACEPARENT};
use common::telemetry::Trace;
use http::{HeaderMap, HeaderName, HeaderValue, header};

use crate::address::{ClientAddress, X_FORWARDED_FOR};

const IDEMPOTENCY_KEY: HeaderName = HeaderName::from_static("idempotency-key");
const REPLAYED: HeaderName = HeaderName::from_static("idempotent-replayed");

/// The number of headers that the gateway adds to a response: limits, security, id, region and CORS.
const ADDED_TO_RESPONSE: usize = 12;

/// Whether the header applies to a single connection.
fn is_hop_by_hop(name: &HeaderName) -> bool {
    matches!(
        name.as_str(),
        "connection"
            | "keep-alive"
            | "proxy-connection"
            | "proxy-authenticate"
            | "proxy-authorization"
            | "te"
            | "trailer"
            | "transfer-encoding"
            | "upgrade"
    )
}

/// Whether proxies add the header. It is forwarded only if a trusted proxy sent it.
fn is_from_proxy(name: &HeaderName) -> bool {
    matches!(name.as_str(), "forwarded" | "x-forwarded-host" | "x-forwarded-proto" | "x-forwarded-port")
}

/// Removes the hop-by-hop headers, those that `Connection` lists, and those for which `also` holds. A message has
/// fewer headers than there are unwanted names, so its own names are tested.
fn remove_hop_by_hop(headers: &mut HeaderMap, also: impl Fn(&HeaderName) -> bool) {
    let listed = headers
        .get_all(header::CONNECTION)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .flat_map(|value| value.split(','))
        .filter_map(|name| name.trim().parse().ok());
    let present = headers.keys().filter(|name| is_hop_by_hop(name) || also(name)).cloned();
    for name in present.chain(listed).collect::<Vec<HeaderName>>() {
        headers.remove(name);
    }
}

/// The request headers that the service receives. `is_streamed`: the body is forwarded unchanged, so the caller's
/// `Content-Length` stays; for a buffered body hyper sets it.
pub fn outgoing(
    mut headers: HeaderMap,
    address: &ClientAddress,
    id: &RequestId,
    trace: &Trace,
    is_streamed: bool,
) -> HeaderMap {
    remove_hop_by_hop(&mut headers, |name| match name.as_str() {
        // The client sets `Host` and the remaining deadline for each call. The gateway itself has answered `Expect` and
        // evaluated `X-Region`. The API has no cookies; those of `/session` contain tokens.
        "host" | "x-deadline-ms" | "expect" | "x-region" | "cookie" => true,
        "content-length" => !is_streamed,
        _ => !address.peer_trusted && is_from_proxy(name),
    });
    let mut set = |name: HeaderName, value: &str| {
        if let Ok(value) = HeaderValue::from_str(value) {
            headers.insert(name, value);
        }
    };
    set(X_FORWARDED_FOR, &address.forwarded_for);
    // The services rely on this header, so a value sent by the caller or a proxy must not remain.
    match address.peer_trusted {
        true => set(X_REAL_IP, &address.ip.to_string()),
        // The chain of an untrusted peer is only its own address, already formatted.
        false => set(X_REAL_IP, &address.forwarded_for),
    }
    set(REQUEST_ID, &id.0);
    set(TRACEPARENT, &trace.header());
    headers
}

/// Adds an idempotency key if the caller sent none, so that the request can be repeated when its outcome is unknown.
/// Returns whether a key was added.
pub fn generate_key(headers: &mut HeaderMap) -> bool {
    if headers.contains_key(&IDEMPOTENCY_KEY) {
        return false;
    }
    let Ok(key) = HeaderValue::try_from(format!("gw-{:032x}", rand::random::<u128>())) else { return false };
    headers.insert(IDEMPOTENCY_KEY, key);
    true
}

/// Removes `Idempotent-Replayed`, for a caller that sent no key: only the gateway has repeated the request.
pub fn without_replay_mark(mut response: axum::response::Response) -> axum::response::Response {
    response.headers_mut().remove(REPLAYED);
    response
}

/// Removes the headers of a service's response that the caller must not receive.
pub fn filter_response(headers: &mut HeaderMap) {
    // An outer layer of the gateway sets the id.
    remove_hop_by_hop(headers, |name| *name == REQUEST_ID);
    headers.reserve(ADDED_TO_RESPONSE);
}

/// Adds to `Allow` the methods that another service handles at the same path.
pub fn add_allowed_methods(headers: &mut HeaderMap, methods: &[&str]) {
    if methods.is_empty() {
        return;
    }
    let listed = headers.get(header::ALLOW).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let listed = listed.split(',').map(str::trim).filter(|method| !method.is_empty());
    let all: Vec<&str> = methods.iter().copied().chain(listed.filter(|m| !methods.contains(m))).collect();
    if let Ok(value) = HeaderValue::from_str(&all.join(",")) {
        headers.insert(header::ALLOW, value);
    }
}
