//! The public HTTP API. Requests for the services, which are nearly all, take a direct path without a router's
//! layers. Requests that the gateway answers itself go through an axum router.
//!
//! Invariant: on both paths a request gets the same id, trace, limits, metrics and log line. Only the web pages' scripts,
//! styles and images have no limits and no log line.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::{ConnectInfo, MatchedPath, Request, State};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodFilter, get};
use common::Problem;
use common::http::{Edge, REGION, RequestContext, with_edge};
use http::{HeaderValue, Method, StatusCode};
use tower::{Layer, ServiceExt};
use tower_http::cors::CorsLayer;

use crate::app::App;
use crate::browser::{cors, cors_for_any_site};
use crate::config::Config;
use crate::identity::Caller;
use crate::pages::Pages;
use crate::proxy::{AnsweredBy, RequestInfo, forward, key_exchange, proxy};
use crate::routes::{self, Near, Post};
use crate::{api_keys, developer_pages, fanout, limits, nearest, openapi, pages, regions, sessions};

/// The average delay of a rejection because of the gateway's own lag.
const REJECTION_DELAY: Duration = Duration::from_millis(500);

pub struct PublicApi {
    app: App,
    edge: Edge,
    /// The patterns of the paths that are forwarded to a service.
    proxied: matchit::Router<&'static str>,
    own: Router,
    cors_for_any_site: CorsLayer,
    cors: Option<CorsLayer>,
}

impl PublicApi {
    pub fn new(app: App, edge: Edge, config: &Config) -> anyhow::Result<Self> {
        let mut proxied = matchit::Router::new();
        for pattern in routes::proxied() {
            proxied.insert(pattern, pattern)?;
        }
        let pages = Arc::new(Pages::new()?);
        let own = with_edge(own_routes(app.clone(), &pages), edge.clone())
            .layer(middleware::from_fn_with_state(pages, pages::not_found));
        let cors = cors(config, app.clone());
        Ok(Self { app, edge, proxied, own, cors_for_any_site: cors_for_any_site(), cors })
    }

    pub async fn handle(&self, mut request: Request, peer: SocketAddr) -> Response {
        if routes::is_for_any_site(request.uri().path()) {
            request.extensions_mut().insert(ConnectInfo(peer));
            let Ok(response) =
                Box::pin(self.cors_for_any_site.layer(self.own.clone()).oneshot(request)).await;
            return response;
        }
        let Some(cors) = &self.cors else { return self.route(request, peer).await };
        // The layer answers preflight requests itself.
        let inner =
            tower::service_fn(|request| async move { Ok::<_, Infallible>(self.route(request, peer).await) });
        cors.layer(inner).oneshot(request).await.unwrap_or_else(|never| match never {})
    }

    async fn route(&self, mut request: Request, peer: SocketAddr) -> Response {
        let Ok(matched) = self.proxied.at(request.uri().path()) else {
            request.extensions_mut().insert(ConnectInfo(peer));
            return self.own.clone().oneshot(request).await.unwrap_or_else(|never| match never {});
        };
        let (pattern, id) = (*matched.value, routes::subject(&matched.params).map(percent_decoded));
        let context = RequestContext::of(request.method(), request.headers());
        let run = |context: &RequestContext| {
            let context = context.clone();
            // Boxed, because the surrounding futures move this one several times, and because it is freed before the
            // response's body starts.
            Box::pin(async move {
                let (method, started) = (context.method.clone(), Instant::now());
                let response = with_limits(&self.app, peer, pattern, request, |request, caller| async move {
                    let info = RequestInfo { pattern, id: id.as_deref(), caller, context };
                    answer(&self.app, info, request).await.unwrap_or_else(IntoResponse::into_response)
                });
                let response = response.await;
                log(&self.app, &method, pattern, started, &response);
                response
            })
        };
        self.edge.observe(context, pattern, run).await
    }
}

/// Forwards a request to its service. Cinemas and shows near a point, and the reservations that staff search for, may be
/// in any region, whichever gateway is called.
async fn answer(app: &App, info: RequestInfo<'_>, mut request: Request) -> Result<Response, Problem> {
    let route = routes::find(request.method(), info.pattern);
    if route.is_some_and(|route| route.post == Post::SearchAllRegions) && request.method() == Method::POST {
        // Boxed, so that the future of every other request stays small.
        return Box::pin(fanout::search::reservations(app, &info, request)).await;
    }
    if fanout::own_data::is_download(request.method(), info.pattern) {
        return Box::pin(fanout::own_data::download(app, info, request)).await;
    }
    let near = route.map_or(Near::Nothing, |route| route.near);
    if near == Near::Nothing || request.method() != Method::GET || request.headers().contains_key(&REGION) {
        return forward(app, info, request).await;
    }
    let query = request.uri().query().unwrap_or_default();
    let parameter = |wanted: &str| {
        let found = form_urlencoded::parse(query.as_bytes()).find(|(name, _)| name == wanted);
        found.map(|(_, value)| value.into_owned())
    };
    let (point, all_regions) = (parameter("near"), parameter("all_regions"));
    match (point, near) {
        (Some(_), Near::AllRegions) => {
            let (parts, _) = request.into_parts();
            fanout::cinemas(app, &info, &parts.uri, parts.headers).await
        }
        (None, Near::NearestRegion) if all_regions.as_deref() == Some("true") => {
            let (parts, _) = request.into_parts();
            Box::pin(fanout::shows(app, &info, &parts.uri, parts.headers)).await
        }
        (Some(point), _) => {
            let region = nearest::serving(app, &point).map(|region| region.name.as_str());
            if let Some(region) = region.and_then(|name| HeaderValue::from_str(name).ok()) {
                request.headers_mut().insert(REGION, region);
            }
            forward(app, info, request).await
        }
        (None, _) => forward(app, info, request).await,
    }
}

/// The routes that the gateway answers itself.
fn own_routes(app: App, pages: &Arc<Pages>) -> Router {
    // These methods are registered explicitly, because layers do not apply to a fallback.
    let except_get = MethodFilter::POST
        .or(MethodFilter::PUT)
        .or(MethodFilter::PATCH)
        .or(MethodFilter::DELETE)
        .or(MethodFilter::OPTIONS);
    Router::new()
        .route("/v1/regions", get(regions::list))
        .route("/v1/regions/nearest", get(regions::nearest))
        .route("/v1/openapi.json", get(openapi::serve))
        .route("/docs/api", get(developer_pages::guide))
        .route("/problems", get(developer_pages::problems))
        .route("/problems/{code}", get(developer_pages::problem))
        .route("/v1/reservations", get(fanout::reservations).on(except_get, proxy))
        .route("/v1/payments", get(fanout::payments).on(except_get, proxy))
        .route("/v1/owed-money", get(fanout::owed_money).on(except_get, proxy))
        .merge(pages::docs())
        .merge(pages::routes(pages))
        .merge(sessions::routes())
        .route_layer(middleware::from_fn_with_state(app.clone(), limit_and_log))
        // Not counted: a page loads several files, and they cost little.
        .merge(pages::files())
        .with_state(app)
}

async fn limit_and_log(
    State(app): State<App>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    pattern: MatchedPath,
    request: Request,
    next: Next,
) -> Response {
    let (method, started) = (request.method().clone(), Instant::now());
    let run = |mut request: Request, caller| {
        request.extensions_mut().insert(caller);
        next.run(request)
    };
    let response = with_limits(&app, peer, pattern.as_str(), request, run).await;
    log(&app, &method, pattern.as_str(), started, &response);
    response
}

/// Identifies the caller and applies load shedding and rate limits. `run` handles the requests that pass.
async fn with_limits<F: Future<Output = Response>>(
    app: &App,
    peer: SocketAddr,
    pattern: &str,
    mut request: Request,
    run: impl FnOnce(Request, Caller) -> F,
) -> Response {
    // The token endpoint takes no bearer token, and has 401s of its own.
    let key_fault = match api_keys::take(request.headers_mut()).filter(|_| pattern != key_exchange::PATH) {
        // Boxed, so that the future of every other request stays small.
        Some(key) => {
            Box::pin(api_keys::authorize(app, key, peer, request.headers_mut())).await.err().map(Box::new)
        }
        None => None,
    };
    let caller = Caller::of(peer, request.headers(), &app.trusted_proxies, &app.authority);
    let (class, cost) = routes::class_and_cost(request.method(), pattern, request.uri().query());
    let lane = class.lane(caller.is_staff);
    if app.load_shedder.rejects(lane) {
        app.metrics.shed_by_lag.with_label_values(&[lane.as_str()]).inc();
        // A client that retried immediately would cost nearly as much as a served request.
        tokio::time::sleep(REJECTION_DELAY.mul_f64(rand::random_range(0.5..1.5))).await;
        return overloaded().into_response();
    }
    let decision = app.rate_limiter.check(class, cost, &caller).await;
    // A cache would show one caller's limits to all.
    let is_shared = decision.allowed && routes::is_for_any_site(pattern);
    let mut response = if decision.allowed {
        run(request, caller).await
    } else {
        limits::too_many_requests(&decision).into_response()
    };
    if !is_shared {
        // Only the service knows whether the route needs a caller.
        if let Some(fault) = key_fault.filter(|_| response.status() == StatusCode::UNAUTHORIZED) {
            response = (*fault).into_response();
        }
        limits::add_headers(response.headers_mut(), class, &decision);
    }
    response
}

/// 503: nothing was done.
fn overloaded() -> Problem {
    let detail = "this gateway is overloaded; nothing was done";
    Problem::unavailable("overloaded", detail, rand::random_range(1..=3))
}

/// Writes one line for each request; the surrounding span adds its id and trace. Server errors (5xx) are logged where
/// they occur and by the edge.
fn log(app: &App, method: &Method, route: &str, started: Instant, response: &Response) {
    if response.status().is_server_error() {
        return;
    }
    let region = match response.extensions().get::<AnsweredBy>() {
        Some(AnsweredBy(Some(region))) => region.as_str(),
        Some(AnsweredBy(None)) => "global",
        None => app.directory.own_region().name.as_str(),
    };
    let (code, millis) = (response.status().as_u16(), started.elapsed().as_secs_f64() * 1000.0);
    tracing::info!(%method, route, code, millis, region, "request");
}

/// Decodes a path segment. Invalid escapes stay as they are: no resource has such an id, and the service returns the
/// 404.
fn percent_decoded(segment: &str) -> String {
    let mut bytes = Vec::with_capacity(segment.len());
    let mut rest = segment.as_bytes();
    while let Some((first, after)) = rest.split_first() {
        let hex = |at: usize| after.get(at).and_then(|digit| char::from(*digit).to_digit(16));
        rest = match (first, hex(0), hex(1)) {
            (b'%', Some(high), Some(low)) => {
                bytes.push((high * 16 + low) as u8);
                &after[2..]
            }
            _ => {
                bytes.push(*first);
                after
            }
        };
    }
    String::from_utf8(bytes).unwrap_or_else(|_| segment.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_escapes_are_decoded_and_invalid_ones_kept() {
        for (segment, expected) in [
            ("shw_1", "shw_1"),
            ("%73hw_1", "shw_1"),
            ("a%20b%2", "a b%2"),
            ("%zz", "%zz"),
            ("%ff", "%ff"),
            ("%C3%A9", "é"),
        ] {
            assert_eq!(percent_decoded(segment), expected);
        }
    }

    #[test]
    fn proxied_paths_match_their_most_specific_pattern() {
        let mut router = matchit::Router::new();
        for pattern in routes::proxied() {
            router.insert(pattern, pattern).unwrap();
        }
        for (path, pattern, id) in [
            ("/v1/movies", "/v1/movies", None),
            ("/v1/movies/import", "/v1/movies/import", None),
            ("/v1/movies/mov_1", "/v1/movies/{id}", Some("mov_1")),
            ("/v1/shows/shw_1/seats", "/v1/shows/{id}/seats", Some("shw_1")),
            ("/v1/shows/shw_1/a/b", "/v1/shows/{id}/{*rest}", Some("shw_1")),
        ] {
            let matched = router.at(path).unwrap();
            assert_eq!((*matched.value, matched.params.get("id")), (pattern, id), "{path}");
        }
        for path in ["/v1/movies/", "/v1/regions", "/v1/reservations", "/v1/payments", "/v1/nothing", "/"] {
            assert!(router.at(path).is_err(), "{path}");
        }
    }
}
