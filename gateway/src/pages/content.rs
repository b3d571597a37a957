//! A response body with its type and ETag, compressed in advance. Clients that do not accept gzip are rare, so the plain
//! form is not kept.

use std::io::{Read, Write};

use axum::body::Body;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use data_encoding::HEXLOWER;
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use sha2::{Digest, Sha256};

use super::policy;

pub struct Content {
    pub content_type: HeaderValue,
    pub etag: HeaderValue,
    pub gzip: Bytes,
}

impl Content {
    pub fn html(html: String) -> Self {
        Self::new("text/html; charset=utf-8", &html)
    }

    pub fn new(content_type: &'static str, text: &str) -> Self {
        let etag = format!("W/\"{}\"", &HEXLOWER.encode(&Sha256::digest(text.as_bytes()))[..32]);
        Self {
            content_type: HeaderValue::from_static(content_type),
            etag: HeaderValue::try_from(etag).expect("hexadecimal digits are valid in headers"),
            gzip: compress(text.as_bytes()).into(),
        }
    }

    /// The response with status 200, or 304 if the client's copy is current.
    pub fn respond(&self, request: &HeaderMap, cache_control: HeaderValue) -> Response {
        let mut response = if self.is_current(request) {
            StatusCode::NOT_MODIFIED.into_response()
        } else if accepts_gzip(request) {
            ([(header::CONTENT_ENCODING, "gzip")], Body::from(self.gzip.clone())).into_response()
        } else {
            Body::from(decompress(&self.gzip)).into_response()
        };
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, self.content_type.clone());
        headers.insert(header::ETAG, self.etag.clone());
        headers.insert(header::CACHE_CONTROL, cache_control);
        headers.insert(header::VARY, HeaderValue::from_static("accept-encoding"));
        headers.insert(header::CONTENT_SECURITY_POLICY, policy::STRICT);
        response
    }

    /// Compares weakly, as RFC 9110 requires for `If-None-Match`.
    fn is_current(&self, request: &HeaderMap) -> bool {
        let own = self.etag.to_str().unwrap_or_default().trim_start_matches("W/");
        elements(request, &header::IF_NONE_MATCH).any(|tag| tag == "*" || tag.trim_start_matches("W/") == own)
    }
}

fn accepts_gzip(request: &HeaderMap) -> bool {
    elements(request, &header::ACCEPT_ENCODING).any(|coding| {
        let (name, quality) = coding.split_once(';').unwrap_or((coding, "q=1"));
        let quality = quality.trim().strip_prefix("q=").and_then(|quality| quality.parse::<f32>().ok());
        name.trim().eq_ignore_ascii_case("gzip") && quality != Some(0.0)
    })
}

/// The elements of a header whose value is a list.
fn elements<'a>(headers: &'a HeaderMap, name: &header::HeaderName) -> impl Iterator<Item = &'a str> {
    let values = headers.get_all(name).iter().filter_map(|value| value.to_str().ok());
    values.flat_map(|value| value.split(',')).map(str::trim)
}

fn compress(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::new(4));
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("writing into memory does not fail")
}

pub fn decompress(gzip: &[u8]) -> Vec<u8> {
    let mut bytes = Vec::new();
    GzDecoder::new(gzip).read_to_end(&mut bytes).expect("this program has compressed the bytes");
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    fn respond(headers: &[(&str, &str)]) -> Response {
        let content = Content::html("<p>".repeat(100));
        let mut request = HeaderMap::new();
        for (name, value) in headers {
            let name: header::HeaderName = name.parse().unwrap();
            request.append(name, value.replace("TAG", content.etag.to_str().unwrap()).parse().unwrap());
        }
        content.respond(&request, HeaderValue::from_static("no-cache"))
    }

    #[test]
    fn only_clients_that_accept_gzip_receive_it() {
        for (accepted, compressed) in [
            ("gzip, deflate, br", true),
            ("br;q=1, GZIP;q=0.5", true),
            ("br, gzip;q=0", false),
            ("identity", false),
        ] {
            let response = respond(&[("accept-encoding", accepted)]);
            assert_eq!(response.headers().contains_key("content-encoding"), compressed, "{accepted}");
        }
        assert_eq!(decompress(&Content::html("<p>é".into()).gzip), "<p>é".as_bytes());
    }

    #[test]
    fn a_current_copy_is_not_sent_again() {
        for (tags, status) in [("TAG", 304), ("\"a\", TAG", 304), ("*", 304), ("\"a\"", 200)] {
            assert_eq!(respond(&[("if-none-match", tags)]).status(), status, "{tags}");
        }
    }
}
