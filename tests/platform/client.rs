//! A small HTTP client for one gateway and one caller. Every response carries its request, so that a failed assertion
//! prints both. Error responses are checked against RFC 9457.

use std::convert::Infallible;
use std::fmt;
use std::future::{Future, IntoFuture};
use std::pin::Pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use marquee::api::encode;
use reqwest::header::{HeaderMap, HeaderValue};
use reqwest::{Method, StatusCode};
use serde_json::Value;

/// Number of requests that were repeated after a 429 or a 503 `overloaded`. Printed at the end of a run, because limits
/// that affect well-behaved clients are a problem.
pub static RETRIED: AtomicU64 = AtomicU64::new(0);

const MAX_RETRIES: u32 = 60;
/// Gateways shed load for a few seconds after the machine has stalled. Longer overload fails the test.
const MAX_RETRIES_OVERLOADED: u32 = 5;

#[derive(Clone)]
pub struct Client {
    http: reqwest::Client,
    base: String,
    token: Option<String>,
}

impl Client {
    pub fn new(http: reqwest::Client, base: &str) -> Self {
        Self { http, base: base.trim_end_matches('/').to_owned(), token: None }
    }

    /// The same client with this access token.
    pub fn with_token(&self, token: &str) -> Self {
        Self { token: Some(token.to_owned()), ..self.clone() }
    }

    /// The same client, with the same token, for another gateway.
    pub fn at(&self, base: &str) -> Self {
        Self { base: base.trim_end_matches('/').to_owned(), ..self.clone() }
    }

    pub fn base(&self) -> &str {
        &self.base
    }

    pub fn token(&self) -> &str {
        self.token.as_deref().unwrap_or_default()
    }

    pub fn request(&self, method: Method, path: &str) -> Request {
        Request {
            http: self.http.clone(),
            method,
            url: format!("{}{path}", self.base),
            token: self.token.clone(),
            headers: HeaderMap::new(),
            body: None,
            chunked: false,
            retries: true,
        }
    }

    pub fn get(&self, path: &str) -> Request {
        self.request(Method::GET, path)
    }

    pub fn post(&self, path: &str, body: Value) -> Request {
        self.request(Method::POST, path).json(body)
    }

    /// A POST with a fresh idempotency key.
    pub fn post_once(&self, path: &str, body: Value) -> Request {
        self.post(path, body).key(&unique_key())
    }
}

/// A new idempotency key or nonce.
pub fn unique_key() -> String {
    static NEXT: AtomicU64 = AtomicU64::new(0);
    format!("test-{:016x}-{}", rand::random::<u64>(), NEXT.fetch_add(1, Ordering::Relaxed))
}

/// A request builder; awaiting it sends the request.
#[derive(Clone)]
pub struct Request {
    http: reqwest::Client,
    method: Method,
    url: String,
    token: Option<String>,
    headers: HeaderMap,
    body: Option<Vec<u8>>,
    chunked: bool,
    retries: bool,
}

impl Request {
    pub fn header(mut self, name: &'static str, value: &str) -> Self {
        self.headers.insert(name, HeaderValue::from_str(value).expect("a valid header value"));
        self
    }

    pub fn key(self, key: &str) -> Self {
        self.header("idempotency-key", key)
    }

    pub fn json(self, body: Value) -> Self {
        self.raw("application/json", body.to_string().into_bytes())
    }

    pub fn form(self, fields: &[(&str, &str)]) -> Self {
        let pairs: Vec<String> = fields.iter().map(|(k, v)| format!("{}={}", encode(k), encode(v))).collect();
        self.raw("application/x-www-form-urlencoded", pairs.join("&").into_bytes())
    }

    pub fn raw(mut self, content_type: &str, body: impl Into<Vec<u8>>) -> Self {
        self.body = Some(body.into());
        self.header("content-type", content_type)
    }

    /// Sends the body with chunked transfer encoding, without a `Content-Length`.
    pub fn chunked(mut self) -> Self {
        self.chunked = true;
        self
    }

    /// Returns a 429 or a 503 `overloaded` to the caller instead of repeating the request.
    pub fn without_retry(mut self) -> Self {
        self.retries = false;
        self
    }

    async fn send(&self) -> Result<reqwest::Response, reqwest::Error> {
        let mut request = self.http.request(self.method.clone(), &self.url).headers(self.headers.clone());
        // An `Authorization` header set by the test takes precedence.
        if let (Some(token), false) = (&self.token, self.headers.contains_key("authorization")) {
            request = request.bearer_auth(token);
        }
        if let Some(body) = &self.body {
            request = if self.chunked {
                let pieces: Vec<_> =
                    body.chunks(16 * 1024).map(|c| Ok::<_, Infallible>(c.to_vec())).collect();
                request.body(reqwest::Body::wrap_stream(futures::stream::iter(pieces)))
            } else {
                request.body(body.clone())
            };
        }
        request.send().await
    }

    /// Sends the request and returns the status without reading the body, which may be an endless stream.
    pub async fn status(&self) -> u16 {
        self.stream().await.status().as_u16()
    }

    /// Sends the request and returns the response before its body has been read.
    pub async fn stream(&self) -> reqwest::Response {
        match self.begin().await {
            Ok(response) => response,
            Err(error) => panic!("{self}\n  received no response: {error:?}"),
        }
    }

    /// Sends the request. The error is one of transport: connection refused or lost, or a timeout (60 s).
    pub async fn attempt(&self) -> Result<Response, reqwest::Error> {
        let mut refusals = 0;
        loop {
            let response = self.begin().await?;
            let (status, headers) = (response.status(), response.headers().clone());
            let body = response.bytes().await?.to_vec();
            let is_overloaded = status == StatusCode::SERVICE_UNAVAILABLE
                && serde_json::from_slice::<Value>(&body)
                    .is_ok_and(|problem| problem["code"] == "overloaded");
            if !self.retries || !is_overloaded || refusals >= MAX_RETRIES_OVERLOADED {
                return Ok(Response { request: self.to_string(), status, headers, body });
            }
            refusals += 1;
            wait_before_retry(&headers).await;
        }
    }

    /// Sends the request until the status is not 429, and returns the response before its body has been read.
    async fn begin(&self) -> Result<reqwest::Response, reqwest::Error> {
        let mut refusals = 0;
        loop {
            let response = self.send().await?;
            if !self.retries || response.status() != StatusCode::TOO_MANY_REQUESTS || refusals >= MAX_RETRIES
            {
                return Ok(response);
            }
            refusals += 1;
            wait_before_retry(response.headers()).await;
        }
    }
}

async fn wait_before_retry(headers: &HeaderMap) {
    RETRIED.fetch_add(1, Ordering::Relaxed);
    let secs = headers.get("retry-after").and_then(|secs| secs.to_str().ok()?.parse().ok());
    tokio::time::sleep(Duration::from_secs(secs.expect("the response has a Retry-After header"))).await;
}

/// Adds a header whose value may be any bytes, also invalid UTF-8.
pub fn with_header_bytes(mut request: Request, name: &'static str, value: &[u8]) -> Request {
    request.headers.insert(name, HeaderValue::from_bytes(value).expect("bytes that are allowed in a header"));
    request
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let body = self.body.as_deref().map(short).unwrap_or_default();
        write!(f, "{} {} {body}", self.method, self.url)
    }
}

impl IntoFuture for Request {
    type Output = Response;
    type IntoFuture = Pin<Box<dyn Future<Output = Response> + Send>>;

    fn into_future(self) -> Self::IntoFuture {
        Box::pin(async move {
            match self.attempt().await {
                Ok(response) => response,
                Err(error) => panic!("{self}\n  received no response: {error:?}"),
            }
        })
    }
}

fn short(bytes: &[u8]) -> String {
    let text = String::from_utf8_lossy(bytes);
    match text.char_indices().nth(1500) {
        Some((end, _)) => format!("{}… ({} bytes)", &text[..end], bytes.len()),
        None => text.into_owned(),
    }
}

#[derive(Clone, Debug)]
pub struct Response {
    pub request: String,
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub body: Vec<u8>,
}

impl fmt::Display for Response {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n  → {} {:?}\n  {}", self.request, self.status, self.headers, short(&self.body))
    }
}

impl Response {
    pub fn code(&self) -> u16 {
        self.status.as_u16()
    }

    /// A header's text; empty when absent.
    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).and_then(|v| v.to_str().ok()).unwrap_or_default()
    }

    #[track_caller]
    pub fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or_else(|error| panic!("not JSON ({error}): {self}"))
    }

    /// Asserts the status and returns the body.
    #[track_caller]
    pub fn ok(&self, status: u16) -> Value {
        assert_eq!(self.code(), status, "{self}");
        assert!(!self.header("x-request-id").is_empty(), "no X-Request-Id: {self}");
        if self.body.is_empty() { Value::Null } else { self.json() }
    }

    /// Asserts a well-formed problem with this status and code, and returns it.
    #[track_caller]
    pub fn problem(&self, status: u16, code: &str) -> Value {
        let body = self.any_problem();
        assert_eq!((self.code(), body["code"].as_str().unwrap_or_default()), (status, code), "{self}");
        body
    }

    /// Asserts a well-formed problem (RFC 9457 and the members that the API adds) and returns it.
    #[track_caller]
    pub fn any_problem(&self) -> Value {
        assert!(self.code() >= 400, "not an error: {self}");
        assert_eq!(self.header("content-type"), "application/problem+json", "{self}");
        let body = self.json();
        let code = body["code"].as_str().unwrap_or_else(|| panic!("no code: {self}"));
        assert_eq!(body["type"], format!("/problems/{code}"), "{self}");
        assert_eq!(body["status"], self.code(), "{self}");
        assert!(body["title"].is_string() && body["detail"].is_string(), "{self}");
        assert_eq!(body["instance"], self.header("x-request-id"), "{self}");
        for error in body["errors"].as_array().into_iter().flatten() {
            assert!(error["field"].is_string() && error["message"].is_string(), "{self}");
        }
        body
    }

    /// Asserts a 422 whose `errors` name `field` or a member of it.
    #[track_caller]
    pub fn names_field(&self, field: &str) {
        let body = self.any_problem();
        assert_eq!(self.code(), 422, "{self}");
        let named = body["errors"].as_array().into_iter().flatten().any(|error| {
            let at = error["field"].as_str().unwrap_or_default();
            at == field || at.starts_with(&format!("{field}[")) || at.starts_with(&format!("{field}."))
        });
        assert!(named, "no error for `{field}`: {self}");
    }
}

/// A string member of a JSON object.
#[track_caller]
pub fn text(value: &Value, member: &str) -> String {
    value[member].as_str().unwrap_or_else(|| panic!("no text `{member}` in {value}")).to_owned()
}

/// An array member of a JSON object.
#[track_caller]
pub fn list(value: &Value, member: &str) -> Vec<Value> {
    value[member].as_array().unwrap_or_else(|| panic!("no list `{member}` in {value}")).clone()
}
