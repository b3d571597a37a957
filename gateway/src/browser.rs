//! Response headers for browsers: CORS, and the security headers of every response.

use common::http::{REGION, REQUEST_ID};
use http::{HeaderMap, HeaderName, HeaderValue, Method, Uri, header};
use tower_http::cors::{AllowOrigin, CorsLayer};

use crate::app::App;
use crate::config::Config;

/// How long browsers may cache the answer to a preflight request.
const MAX_AGE_SECS: u64 = 3600;
/// The pages at `/docs` load scripts and styles from the gateway, and some are inline.
const PAGE_POLICY: &str = "default-src 'self'; style-src 'self' 'unsafe-inline'; \
    script-src 'self' 'unsafe-inline'; img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'";
/// JSON loads nothing.
const DATA_POLICY: &str = "default-src 'none'; frame-ancestors 'none'";

/// The outermost layer of the public API. `None`: pages of other origins may not call the gateway.
pub fn cors(config: &Config, app: App) -> Option<CorsLayer> {
    let allowed = config.cors.allowed_origins.clone();
    if allowed.is_empty() && other_gateways(&app).next().is_none() {
        return None;
    }
    let origins = if allowed.iter().any(|origin| origin == "*") {
        AllowOrigin::any()
    } else {
        AllowOrigin::predicate(move |given, _| {
            allowed.iter().any(|origin| given == origin.as_str())
                || other_gateways(&app).any(|origin| given == origin.as_str())
        })
    };
    let name = HeaderName::from_static;
    // Credentials stay disallowed: there are no cookies, and pages send their token explicitly.
    let layer = CorsLayer::new()
        .allow_origin(origins)
        .allow_methods([Method::GET, Method::POST, Method::PUT, Method::PATCH, Method::DELETE])
        .allow_headers([
            header::AUTHORIZATION,
            header::CONTENT_TYPE,
            header::IF_MATCH,
            header::IF_NONE_MATCH,
            header::CACHE_CONTROL,
            name("idempotency-key"),
            name("last-event-id"),
            name("traceparent"),
            REGION,
            REQUEST_ID,
        ])
        .expose_headers([
            header::ETAG,
            header::RETRY_AFTER,
            name("idempotent-replayed"),
            name("ratelimit"),
            name("ratelimit-policy"),
            name("x-as-of"),
            name("x-may-be-stale"),
            name("x-show-epoch"),
            REGION,
            REQUEST_ID,
        ])
        .max_age(std::time::Duration::from_secs(MAX_AGE_SECS));
    Some(layer)
}

/// Takes the place of [`cors`] for the widget and the feeds. Its headers are the same for every request.
pub fn cors_for_any_site() -> CorsLayer {
    CorsLayer::new()
        .allow_origin(AllowOrigin::any())
        .allow_methods([Method::GET])
        .allow_headers([header::IF_NONE_MATCH, header::CACHE_CONTROL])
        .expose_headers([header::ETAG, header::RETRY_AFTER])
        .max_age(std::time::Duration::from_secs(MAX_AGE_SECS))
}

/// The origins of the other regions' gateways, whose operator pages call this one when their own gateway fails.
fn other_gateways(app: &App) -> impl Iterator<Item = String> {
    let own = origin(&app.directory.own_region().gateway_url);
    let all = app.directory.regions().filter_map(|region| origin(&region.gateway_url));
    all.filter(move |other| Some(other) != own.as_ref())
}

/// The scheme, host and port of a URL.
pub fn origin(url: &str) -> Option<String> {
    let uri: Uri = url.parse().ok()?;
    Some(format!("{}://{}", uri.scheme_str()?, uri.authority()?))
}

/// Adds the security headers that every response has. `is_page`: the response may be one of the gateway's HTML pages.
pub fn add_security_headers(headers: &mut HeaderMap, is_page: bool) {
    let policy = if is_page { PAGE_POLICY } else { DATA_POLICY };
    for (name, value) in [
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::X_FRAME_OPTIONS, "DENY"),
        (header::REFERRER_POLICY, "no-referrer"),
        (header::CONTENT_SECURITY_POLICY, policy),
        // Browsers ignore it on plain connections (RFC 6797 §8.1).
        (header::STRICT_TRANSPORT_SECURITY, "max-age=31536000"),
    ] {
        headers.entry(name).or_insert(HeaderValue::from_static(value));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_origin_has_no_path() {
        assert_eq!(origin("https://eu.example/path").as_deref(), Some("https://eu.example"));
        assert_eq!(origin("eu.example"), None);
    }
}
