//! Rejects requests with a malformed head before routing. These requests do not pass the layers that add ids and log
//! lines, so their responses are completed here.

use std::net::SocketAddr;

use axum::body::to_bytes;
use axum::response::Response;
use common::Problem;
use common::http::{REQUEST_ID, new_request_id};
use futures::FutureExt;
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, Uri, Version, header};

use super::framing::FramingError;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Malformed {
    Framing(FramingError),
    NoHost,
    ManyHosts,
    /// `CONNECT`, or a target that is not a path.
    Target,
    /// Dot segments, slashes, backslashes or NUL, plain or encoded. Proxies and services may resolve such a path
    /// differently.
    Path,
    /// More than one value of a header that allows only one.
    RepeatedHeader(&'static str),
}

/// Headers that may occur only once. With two values, the gateway and a service might each use a different one.
const SINGLE_VALUE: [HeaderName; 5] = [
    header::AUTHORIZATION,
    header::CONTENT_TYPE,
    header::EXPECT,
    HeaderName::from_static("idempotency-key"),
    HeaderName::from_static("x-region"),
];

impl Malformed {
    /// The label in metrics and logs.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Framing(error) => error.as_str(),
            Self::NoHost => "no-host",
            Self::ManyHosts => "many-hosts",
            Self::Target => "odd-target",
            Self::Path => "odd-path",
            Self::RepeatedHeader(_) => "repeated-header",
        }
    }

    fn problem(self) -> Problem {
        let bad_request = |detail: &str| Problem::bad_request("malformed-request", detail);
        match self {
            Self::Framing(FramingError::LengthAndEncoding) => {
                bad_request("the request has both Content-Length and Transfer-Encoding")
            }
            Self::Framing(FramingError::RepeatedLength) => {
                bad_request("the request has more than one Content-Length")
            }
            Self::Framing(FramingError::UnsupportedEncoding) => {
                bad_request("the only supported Transfer-Encoding is a single `chunked`")
            }
            Self::Framing(FramingError::BareLf) => bad_request("a line of the head ends without CR"),
            Self::Framing(FramingError::HeadTooLarge) => {
                let detail = "the request line and headers are too large, or the headers are too many";
                Problem::new(StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE, "head-too-large", detail)
            }
            Self::NoHost => bad_request("the request has no Host"),
            Self::ManyHosts => bad_request("the request has more than one Host"),
            Self::Target => bad_request("the request target is not a path"),
            Self::Path => bad_request("the path has dot segments, backslashes, NUL bytes or encoded slashes"),
            Self::RepeatedHeader(name) => bad_request(&format!("the request has more than one `{name}`")),
        }
    }

    pub fn response(self, region: &HeaderValue, peer: SocketAddr) -> Response {
        let id = new_request_id();
        tracing::info!(request_id = id, peer = %peer.ip(), form = self.as_str(), "rejected a malformed request");
        let mut response = self.problem().render(Some(&id));
        let headers = response.headers_mut();
        if let Ok(id) = HeaderValue::from_str(&id) {
            headers.insert(REQUEST_ID, id);
        }
        headers.insert(common::http::REGION, region.clone());
        if matches!(self, Self::Framing(_) | Self::NoHost | Self::ManyHosts) {
            // It is uncertain where the next request begins, so the connection must not be reused.
            headers.insert(header::CONNECTION, HeaderValue::from_static("close"));
        }
        response
    }
}

/// Whether hyper has written its own refusal of a head, which has no body.
pub fn is_bare_refusal(written: &[u8]) -> bool {
    (written.starts_with(b"HTTP/1.1 431 ") || written.starts_with(b"HTTP/1.1 414 "))
        && written.ends_with(b"\r\n\r\n")
}

/// A response of [`Malformed::response`] as HTTP/1.1, for a request that hyper has not passed on.
pub fn encode(response: Response) -> Vec<u8> {
    let (head, body) = response.into_parts();
    // The body of a problem is in memory.
    let body = to_bytes(body, usize::MAX).now_or_never().and_then(Result::ok).unwrap_or_default();
    let mut bytes = format!("HTTP/1.1 {}\r\ncontent-length: {}\r\n", head.status, body.len()).into_bytes();
    for (name, value) in &head.headers {
        bytes.extend([name.as_str().as_bytes(), b": ", value.as_bytes(), b"\r\n"].concat());
    }
    [&bytes[..], b"\r\n", &body[..]].concat()
}

pub fn check(method: &Method, uri: &Uri, version: Version, headers: &HeaderMap) -> Option<Malformed> {
    let hosts = headers.get_all(header::HOST).iter().count();
    match hosts {
        0 if version < Version::HTTP_2 && version > Version::HTTP_10 => return Some(Malformed::NoHost),
        0 | 1 => {}
        _ => return Some(Malformed::ManyHosts),
    }
    let has_path = uri.path_and_query().is_some() && uri.path().starts_with('/');
    if !has_path || method == Method::CONNECT {
        return Some(Malformed::Target);
    }
    if is_ambiguous_path(uri.path()) {
        return Some(Malformed::Path);
    }
    for name in &SINGLE_VALUE {
        let mut values = headers.get_all(name).iter();
        if values.next().is_some() && values.next().is_some() {
            return Some(Malformed::RepeatedHeader(static_name(name)));
        }
    }
    None
}

fn static_name(name: &HeaderName) -> &'static str {
    ["authorization", "content-type", "expect", "idempotency-key", "x-region"]
        .into_iter()
        .find(|known| name == known)
        .unwrap_or("header")
}

fn is_ambiguous_path(path: &str) -> bool {
    let bytes = path.as_bytes();
    // Most paths have none of these characters and need no further check.
    if !bytes.iter().any(|b| matches!(b, b'%' | b'.' | b'\\')) {
        return false;
    }
    let decoded = path.to_ascii_lowercase().replace("%2e", ".");
    decoded.split('/').any(|segment| segment == "." || segment == "..")
        || ["\\", "%5c", "%00", "%2f"].iter().any(|sequence| decoded.contains(sequence))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_that_can_be_resolved_differently_are_rejected() {
        for path in ["/v1/../openapi.json", "/v1/%2E%2e/x", "/a/./b", "/a%2Fb", "/a\\b", "/a%00", "/.."] {
            assert!(is_ambiguous_path(path), "{path}");
        }
        for path in ["/", "/v1/tickets/tkt_1.svg", "/.well-known/jwks.json", "/v1/movies/a%20b", "/v1/a..b"] {
            assert!(!is_ambiguous_path(path), "{path}");
        }
    }
}
