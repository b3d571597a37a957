//! The web pages: the files that `scripts/pages` builds from `web/`, served at the addresses of
//! `web/pages/routes.json`. `web/README.md` specifies what the gateway adds to them.
//!
//! Invariant: a page is served whatever state the services are in. What they do not answer in time is missing in the
//! HTML, and the page's script requests it.

mod addresses;
mod brands;
mod cache;
mod content;
mod facts;
pub mod feeds;
mod files;
mod language;
mod links;
mod look;
mod policy;
mod preload;
mod render;
mod sitemap;
mod template;
mod visit;

use std::collections::HashMap;
use std::sync::Arc;

use axum::extract::{MatchedPath, Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Extension, Router};
use common::Problem;
use http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};

use crate::app::App;
use addresses::addresses;
use brands::BrandCache;
use cache::Cache;
use content::Content;
use look::Look;
use template::{Insertions, Template};
use visit::Visit;

/// Served at every address while the pages are not built.
const NOT_BUILT: &str = include_str!("not_built.html");
/// Links in mails contain tokens, so the pages that they open are never stored.
const OPENED_BY_MAILS: &str = "/account/";

/// The pages and their rendered HTML.
pub struct Pages {
    /// The HTML files by name, such as `home.html`. Empty: the pages are not built.
    templates: HashMap<&'static str, Template>,
    patterns: preload::Patterns,
    brands: BrandCache,
    cache: Cache,
    feeds: Cache,
    sitemaps: Cache,
    /// Sitemaps are made one at a time, so that a crawler cannot crowd out customers.
    sitemap_turn: tokio::sync::Mutex<()>,
}

/// A page as it is sent.
pub struct Page {
    status: StatusCode,
    policy: HeaderValue,
    content: Content,
}

/// What selects a rendered page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Key {
    address: String,
    id: String,
    /// The region whose cinemas and films the page lists.
    region: String,
    /// The HTML file, which differs by language.
    file: &'static str,
    origin: String,
    /// The edition of the brands.
    brands: u64,
}

impl Pages {
    pub fn new() -> anyhow::Result<Self> {
        Ok(Self {
            templates: files::templates()?,
            patterns: preload::patterns()?,
            brands: BrandCache::default(),
            cache: Cache::new(cache::LIFETIME),
            feeds: Cache::new(cache::LIFETIME),
            sitemaps: Cache::new(sitemap::LIFETIME),
            sitemap_turn: tokio::sync::Mutex::default(),
        })
    }

    /// The name and content of an address's HTML file in the visitor's language.
    fn template(&self, address: &str, request: &HeaderMap) -> Option<(&'static str, &Template)> {
        language::choose(&self.templates, &addresses().get(address)?.page, request)
    }
}

/// The pages' addresses.
pub fn routes(pages: &Arc<Pages>) -> Router<App> {
    let addresses = addresses().keys().filter(|address| *address != addresses::NOT_FOUND);
    let routes = addresses.fold(Router::new(), |router, address| router.route(address, get(page)));
    routes
        .route("/robots.txt", get(sitemap::robots))
        .route("/sitemap.xml", get(sitemap::sitemap))
        .route("/v1/cinemas/{id}/feed.json", get(feeds::json))
        .route("/v1/cinemas/{id}/feed.ics", get(feeds::calendar))
        .route("/shop.webmanifest", get(manifest))
        .layer(Extension(pages.clone()))
}

/// Scripts, styles and other files.
pub fn files() -> Router<App> {
    files::routes()
}

/// Swagger UI, at `/docs/`.
pub fn docs() -> Router<App> {
    files::docs()
}

async fn page(visit: Visit, pattern: MatchedPath, uri: Uri, headers: HeaderMap) -> Response {
    let cache_control = if uri.path().starts_with(OPENED_BY_MAILS) { "no-store" } else { "no-cache" };
    let Some(address) = addresses().get(pattern.as_str()) else {
        return Problem::internal("a page has no entry in routes.json").into_response();
    };
    let (pages, pattern) = (&visit.pages, pattern.as_str());
    let [Some((file, template)), Some((_, not_found))] =
        [pattern, addresses::NOT_FOUND].map(|address| pages.template(address, &headers))
    else {
        return Content::html(NOT_BUILT.to_owned())
            .respond(&headers, HeaderValue::from_static(cache_control));
    };
    let id = render::subject(pattern, address, &uri);
    let came_from = render::came_from(&visit, pattern, &uri);
    let key =
        visit.key(pattern, &came_from.map_or_else(|| id.clone(), |cinema| format!("{cinema}/{id}")), file);
    let render = render::page(&visit, (pattern, address), (&id, came_from), (template, not_found));
    pages.cache.get_or_render(key, render).await.respond(&headers, cache_control)
}

async fn manifest(visit: Visit, uri: Uri, headers: HeaderMap) -> Result<Response, Problem> {
    let brand = links::parameter(&uri, &["company"]).and_then(|id| visit.brands.of_company(id.parse().ok()?));
    let json = look::manifest(brand.ok_or_else(|| Problem::not_found("company"))?).to_string();
    Ok(Content::new("application/manifest+json", &json)
        .respond(&headers, HeaderValue::from_static("no-cache")))
}

/// Replaces the 404 of an unknown path by a page for clients that display HTML.
pub async fn not_found(State(pages): State<Arc<Pages>>, request: Request, next: Next) -> Response {
    let headers = request.headers().clone();
    let wants_page = matches!(*request.method(), Method::GET | Method::HEAD)
        && accepts_html(&headers)
        && !["/v1/", "/docs/", "/.well-known/"].iter().any(|path| request.uri().path().starts_with(path));
    let authority = brands::authority(request.uri(), &headers);
    let response = next.run(request).await;
    let is_problem =
        response.headers().get(header::CONTENT_TYPE).is_some_and(|kind| kind == "application/problem+json");
    if !wants_page || response.status() != StatusCode::NOT_FOUND || !is_problem {
        return response;
    }
    let Some((_, template)) = pages.template(addresses::NOT_FOUND, &headers) else { return response };
    // No rate limit has counted this request, so it calls no service.
    let brands = pages.brands.last();
    let host = brands.of_host(authority.as_ref()).map(|listed| &listed.brand);
    let look = Look::of(host.or_else(|| brands.single()), host.is_some(), "/");
    let status = addresses()[addresses::NOT_FOUND].status();
    let page = render::filled(template, status, policy::STRICT, &Insertions::hidden_from_search(), &look);
    let mut page = page.respond(&headers, "no-cache");
    for (name, value) in response.headers() {
        if *name != header::CONTENT_LENGTH && !page.headers().contains_key(name) {
            page.headers_mut().append(name, value.clone());
        }
    }
    page
}

fn accepts_html(headers: &HeaderMap) -> bool {
    let accepted = headers.get_all(header::ACCEPT).iter().filter_map(|value| value.to_str().ok());
    accepted.flat_map(|value| value.split(',')).any(|kind| kind.trim().starts_with("text/html"))
}

impl Page {
    fn respond(&self, request: &HeaderMap, cache_control: &'static str) -> Response {
        let mut response = self.content.respond(request, HeaderValue::from_static(cache_control));
        response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, self.policy.clone());
        response.headers_mut().insert(header::VARY, language::VARY);
        if response.status() == StatusCode::OK {
            *response.status_mut() = self.status;
        }
        response
    }
}
