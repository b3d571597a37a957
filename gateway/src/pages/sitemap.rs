//! `robots.txt` and the sitemaps: an index, and a file for each cinema with its films and coming shows.
//!
//! Invariant: a host lists only the pages whose canonical address it has. A sitemap that cannot be completed is a 503.

use std::time::Duration;

use askama::Template;
use axum::response::{IntoResponse, Response};
use common::{CinemaId, Problem};
use http::{HeaderMap, StatusCode, Uri, header};
use serde::de::DeserializeOwned;

use super::content::Content;
use super::facts::model::{Cinema, Film, List, Show};
use super::preload::Api;
use super::visit::Visit;
use super::{Key, Page, links, policy};

/// A cinema's sitemap costs many calls, and crawlers come rarely.
pub const LIFETIME: Duration = Duration::from_secs(300);
const CALL_TIMEOUT: Duration = Duration::from_secs(5);
/// Of 200 shows. With their films they stay below the 50,000 addresses that a sitemap may have.
const MAX_CALLS: usize = 100;

/// Private pages say `noindex` themselves, which a crawler must be able to read. It needs the API to run the pages'
/// scripts, but no live seat map.
pub async fn robots(visit: Visit) -> String {
    format!(
        "User-agent: *\nDisallow: /staff\nDisallow: /operator\nDisallow: /account\nDisallow: /sign-in\n\
         Disallow: /v1/shows/*/seats/events\n\nSitemap: {}/sitemap.xml\n",
        visit.own_origin()
    )
}

/// A cinema is a parameter and no folder, because a sitemap may list only addresses below its own.
pub async fn sitemap(visit: Visit, uri: Uri, headers: HeaderMap) -> Response {
    let (origin, cinemas) = (visit.own_origin(), cinemas(&visit));
    let page = match links::parameter(&uri, &["cinema"]) {
        _ if visit.brands.edition == 0 => unavailable().into(),
        None if cinemas.is_empty() => xml(["urlset", "url"], &origin, ["/".to_owned()]).into(),
        None => {
            let paths = cinemas.iter().map(|id| format!("/sitemap.xml?cinema={id}"));
            xml(["sitemapindex", "sitemap"], &origin, paths).into()
        }
        Some(id) if id.parse().is_ok_and(|id| cinemas.contains(&id)) => {
            let key = Key { id: id.clone(), origin: origin.clone(), ..Key::default() };
            let render = async {
                let _turn = visit.pages.sitemap_turn.lock().await;
                let paths = paths(&Api { timeout: CALL_TIMEOUT, ..visit.api.clone() }, &id).await;
                paths.map_or_else(unavailable, |paths| xml(["urlset", "url"], &origin, paths))
            };
            visit.pages.sitemaps.get_or_render(key, render).await
        }
        Some(_) => return Problem::not_found("cinema").into_response(),
    };
    if page.status != StatusCode::OK {
        return (page.status, [(header::RETRY_AFTER, LIFETIME.as_secs())]).into_response();
    }
    page.respond(&headers, "no-cache")
}

fn cinemas(visit: &Visit) -> Vec<CinemaId> {
    let host = visit.host().and_then(|listed| listed.brand.host.as_ref());
    let here = visit.brands.all.iter().filter(|listed| listed.brand.host.as_ref() == host);
    here.flat_map(|listed| &listed.cinema_ids).copied().collect()
}

async fn paths(api: &Api, id: &str) -> Option<Vec<String>> {
    let cinema: Cinema = api.get(&format!("/v1/cinemas/{id}")).await?;
    let films = paths_in(api, &format!("/v1/movies?showing_in={id}"), Film::path).await?;
    let shows = paths_in(api, &format!("/v1/shows?cinema_id={id}"), Show::path).await?;
    Some([vec!["/".to_owned(), cinema.path()], films, shows].concat())
}

/// Lists for a caller without a token have no private shows.
async fn paths_in<T: DeserializeOwned>(api: &Api, list: &str, path: fn(&T) -> String) -> Option<Vec<String>> {
    let (mut paths, mut after) = (Vec::new(), String::new());
    for _ in 0..MAX_CALLS {
        let page: List<T> = api.get(&format!("{list}&limit=200{after}")).await?;
        paths.extend(page.items.iter().map(path));
        let Some(cursor) = page.next_cursor else { break };
        after = format!("&cursor={}", links::encoded(&cursor));
    }
    Some(paths)
}

#[derive(Template)]
#[template(path = "sitemap.xml")]
struct Sitemap<'a> {
    root: &'a str,
    entry: &'a str,
    origin: &'a str,
    paths: Vec<String>,
}

fn xml([root, entry]: [&str; 2], origin: &str, paths: impl IntoIterator<Item = String>) -> Page {
    let text = Sitemap { root, entry, origin, paths: Vec::from_iter(paths) }.to_string();
    Page { status: StatusCode::OK, policy: policy::STRICT, content: Content::new("application/xml", &text) }
}

fn unavailable() -> Page {
    Page {
        status: StatusCode::SERVICE_UNAVAILABLE,
        policy: policy::STRICT,
        content: Content::html(String::new()),
    }
}
