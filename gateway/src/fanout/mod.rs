//! Lists over all regions (`GET /v1/reservations`, `/v1/payments`, `/v1/owed-money`, `/v1/cinemas?near=` and
//! `/v1/shows?all_regions=true`). The gateway queries all
//! regions concurrently and reports those that do not respond in time instead of waiting for them. Of the items it reads
//! only the position in the list.
//!
//! The doc comments of the handlers and of [`PageOfAllRegions`] are the descriptions in the public OpenAPI document.

mod merge;
pub mod own_data;
pub mod search;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::Extension;
use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use common::http::{Conditions, Json, Paging, RequestId, STANDS_IN_FOR};
use common::telemetry::Trace;
use common::{Problem, RegionName};
use futures::future::join_all;
use http::uri::PathAndQuery;
use http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};
use http_body_util::{BodyExt, Limited};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use tokio::time::Instant;

use crate::app::App;
use crate::directory::{Region, unknown_region};
use crate::identity::Caller;
use crate::proxy::{self, RequestInfo};
use crate::stand_in::{self, Home};
use crate::upstream::{CallError, OutgoingRequest, Upstream};
use merge::{ByDistance, ByStart, ByTime, Cursor, Item, Position, RegionItems};

const MAX_PAGE_BYTES: usize = 8 * 1024 * 1024;
/// How many pages of a region are read to find the cursor's position again, which new items push to later pages.
const MAX_PAGES: usize = 4;

/// A page of a list of all regions.
#[derive(Serialize, utoipa::ToSchema)]
pub struct PageOfAllRegions {
    #[schema(value_type = Vec<Object>)]
    pub items: Vec<Box<RawValue>>,
    pub next_cursor: Option<String>,
    /// Regions that did not answer; what they have is not among `items`.
    pub incomplete_regions: Vec<RegionName>,
}

/// The response of a region for one page.
#[derive(Deserialize)]
struct RegionPage {
    items: Vec<Box<RawValue>>,
    next_cursor: Option<String>,
}

/// The result of querying one region.
enum RegionResult<P> {
    Items(RegionItems<P>),
    /// The region rejected the caller or the query, with this response.
    Rejected(StatusCode, HeaderMap, Bytes),
    /// The region did not respond, or its response was unusable.
    Missing,
}

/// The caller's reservations in all regions, newest first. With a filter, staff get all reservations of their
/// cinemas.
#[utoipa::path(
    get,
    path = "/v1/reservations",
    tag = "reservations",
    operation_id = "list_reservations",
    params(
        Paging,
        ("region" = Option<RegionName>, Query, description = "Return only the items of this region"),
    ),
    responses(
        (status = 200, description = "From every region that answered", body = PageOfAllRegions),
        (status = 403, description = "No region allows this to the caller"),
    ),
    security(("bearer" = [])),
)]
pub async fn reservations(
    State(app): State<App>,
    context: CallerContext,
    uri: Uri,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    list(&app, context, "/v1/reservations", &uri, headers).await
}

/// The caller's payments in all regions, newest first; staff see those of their cinemas.
#[utoipa::path(
    get,
    path = "/v1/payments",
    tag = "payments",
    operation_id = "list_payments",
    params(Paging, ("region" = Option<RegionName>, Query, description = "Return only the items of this region")),
    responses(
        (status = 200, description = "From every region that answered", body = PageOfAllRegions),
        (status = 403, description = "No region allows this to the caller"),
    ),
    security(("bearer" = [])),
)]
pub async fn payments(
    State(app): State<App>,
    context: CallerContext,
    uri: Uri,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    list(&app, context, "/v1/payments", &uri, headers).await
}

/// Money that customers are entitled to and that the payment provider did not refund, in all cinemas whose payments the
/// caller may read. Newest payment first.
#[utoipa::path(
    get,
    path = "/v1/owed-money",
    tag = "payments",
    operation_id = "list_owed_money",
    params(Paging, ("region" = Option<RegionName>, Query, description = "Only this region")),
    responses(
        (status = 200, description = "From every region that answered", body = PageOfAllRegions),
        (status = 403, description = "No region allows this to the caller"),
    ),
    security(("bearer" = [])),
)]
pub async fn owed_money(
    State(app): State<App>,
    context: CallerContext,
    uri: Uri,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    list(&app, context, "/v1/owed-money", &uri, headers).await
}

/// The caller and the request's id and trace, which are forwarded to the regions.
type CallerContext = (Extension<Caller>, Extension<RequestId>, Extension<Trace>);

async fn list(
    app: &App,
    (Extension(caller), Extension(id), Extension(trace)): CallerContext,
    path: &'static str,
    uri: &Uri,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    app.directory.requested_region(&headers)?;
    let query = match ListQuery::<ByTime>::parse(app, path, ListedBy::Owner, uri) {
        // A caller without a token gets the 401 first, and errors in the query only once signed in.
        Err(_) if caller.user.is_none() && app.authority.ready() => return Err(common::authz::no_token()),
        parsed => parsed?,
    };
    let mut response = match query_all(app, &query, &caller, &id, &trace, headers).await? {
        Merged::Page(page) => Json(page).into_response(),
        Merged::Rejected(rejection) => return Ok(rejection),
    };
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-cache"));
    Ok(response)
}

/// `GET /v1/cinemas?near=`: the cinemas of all regions, nearest first.
pub async fn cinemas(
    app: &App,
    info: &RequestInfo<'_>,
    uri: &Uri,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    public_list::<ByDistance>(app, info, "/v1/cinemas", uri, headers).await
}

/// `GET /v1/shows?all_regions=true`: the shows of all regions, earliest first.
pub async fn shows(
    app: &App,
    info: &RequestInfo<'_>,
    uri: &Uri,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    public_list::<ByStart>(app, info, "/v1/shows", uri, headers).await
}

async fn public_list<P: Position>(
    app: &App,
    info: &RequestInfo<'_>,
    path: &'static str,
    uri: &Uri,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let query = ListQuery::<P>::parse(app, path, ListedBy::Home, uri)?;
    let conditions = Conditions::of(&headers);
    let (id, trace) = (&info.context.id, &info.context.trace);
    let mut response = match query_all(app, &query, &info.caller, id, trace, headers).await? {
        Merged::Page(page) => conditions.answer(0, &page),
        Merged::Rejected(rejection) => return Ok(rejection),
    };
    if query.has_stand_in.load(Ordering::Relaxed) {
        stand_in::mark_stale(response.headers_mut());
    }
    Ok(response)
}

/// The regions that may own shows. The new owners of a lost region's shows list their sales.
fn selling_regions(app: &App) -> Vec<&Region> {
    let skips_vacated = stand_in::is_possible(app) && app.directory.regions().any(|region| !region.is_down());
    app.directory.regions().filter(|region| !(skips_vacated && region.is_vacated())).collect()
}

async fn query_all<P: Position>(
    app: &App,
    query: &ListQuery<'_, P>,
    caller: &Caller,
    id: &RequestId,
    trace: &Trace,
    headers: HeaderMap,
) -> Result<Merged, Problem> {
    let headers = headers_for_regions(headers, caller, id, trace);
    let results = query.regions.iter().map(|region| query_region(app, region, query, &headers));
    merge_results(query, join_all(results).await)
}

fn headers_for_regions(headers: HeaderMap, caller: &Caller, id: &RequestId, trace: &Trace) -> HeaderMap {
    let mut headers = proxy::outgoing_headers(headers, &caller.address, id, trace, false);
    // The gateway parses the responses, so it needs them complete and uncompressed.
    for name in [header::ACCEPT_ENCODING, header::IF_NONE_MATCH, header::RANGE] {
        headers.remove(name);
    }
    headers
}

enum Merged {
    Page(PageOfAllRegions),
    /// A region's own error response.
    Rejected(Response),
}

/// Which region lists an item.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ListedBy {
    /// The owner of its show.
    Owner,
    /// Its home, or a stand-in.
    Home,
}

/// The parsed query string.
struct ListQuery<'a, P> {
    path: &'static str,
    listed_by: ListedBy,
    /// Whether a stand-in was asked.
    has_stand_in: AtomicBool,
    regions: Vec<&'a Region>,
    limit: usize,
    cursor: Cursor<P>,
    /// Parameters that are forwarded to the regions unchanged.
    forwarded: Vec<(String, String)>,
}

impl<'a, P: Position> ListQuery<'a, P> {
    fn parse(app: &'a App, path: &'static str, listed_by: ListedBy, uri: &Uri) -> Result<Self, Problem> {
        let mut paging = Paging::default();
        let mut only = None;
        let mut forwarded = Vec::new();
        for (name, value) in form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes()) {
            match &*name {
                "limit" => {
                    let limit = value.parse().map_err(|_| Problem::invalid("limit", "is not a number"))?;
                    paging.limit = Some(limit);
                }
                "cursor" => paging.cursor = Some(value.into_owned()),
                "region" => {
                    only = Some(app.directory.by_name(&value).ok_or_else(|| unknown_region("region"))?);
                }
                _ => forwarded.push((name.into_owned(), value.into_owned())),
            }
        }
        let limit = usize::try_from(paging.limit()?).unwrap_or(50);
        let cursor = Cursor::parse(paging.after()?.as_deref())?;
        let mut regions = match only {
            Some(only) => vec![only],
            // A region that is lost in the middle of a list is reported: the others may have passed its items.
            None if listed_by == ListedBy::Owner && cursor.is_at_start() => selling_regions(app),
            None => app.directory.regions().collect(),
        };
        regions.retain(|region| cursor.includes(&region.name));
        Ok(Self { path, listed_by, has_stand_in: AtomicBool::new(false), regions, limit, cursor, forwarded })
    }

    fn path_and_query(&self, page: Option<&str>) -> Result<PathAndQuery, Problem> {
        let mut query = form_urlencoded::Serializer::new(String::new());
        query.extend_pairs(&self.forwarded);
        query.append_pair("limit", &self.limit.to_string());
        if let Some(page) = page {
            query.append_pair("cursor", page);
        }
        let text = format!("{}?{}", self.path, query.finish());
        text.parse().map_err(|_| Problem::bad_request("malformed-query", "the query cannot be parsed"))
    }
}

async fn query_region<P: Position>(
    app: &App,
    region: &Region,
    query: &ListQuery<'_, P>,
    headers: &HeaderMap,
) -> RegionResult<P> {
    if query.listed_by == ListedBy::Owner {
        return ask(app, &region.name, region, query, headers).await;
    }
    let mut home = Home::new(region.name.clone(), None);
    loop {
        let (asked, mut headers) = (home.serving(app), headers.clone());
        if let Some(name) = home.header_for(&asked.name) {
            headers.insert(STANDS_IN_FOR, name);
            query.has_stand_in.store(true, Ordering::Relaxed);
        }
        let result = ask(app, &region.name, asked, query, &headers).await;
        if !matches!(result, RegionResult::Missing) || !home.pass_over(app, &asked.name) {
            return result;
        }
    }
}

/// Asks `region` for the items of the region `listed`.
async fn ask<P: Position>(
    app: &App,
    listed: &RegionName,
    region: &Region,
    query: &ListQuery<'_, P>,
    headers: &HeaderMap,
) -> RegionResult<P> {
    let deadline = Instant::now() + Duration::from_millis(app.upstream_config.region_deadline_ms);
    let items = tokio::time::timeout_at(deadline, read_items(app, listed, region, query, headers, deadline));
    let why = match items.await {
        Ok(Ok(result)) => return result,
        Ok(Err(why)) => why,
        Err(_) => anyhow::anyhow!("no response within the deadline"),
    };
    tracing::warn!(target_region = %region.name, why = format!("{why:#}"), "a region did not answer for a list");
    RegionResult::Missing
}

/// Requests pages until one contains an item after the cursor's position.
async fn read_items<P: Position>(
    app: &App,
    listed: &RegionName,
    region: &Region,
    query: &ListQuery<'_, P>,
    headers: &HeaderMap,
    deadline: Instant,
) -> anyhow::Result<RegionResult<P>> {
    let after = query.cursor.after.as_ref();
    let mut page = query.cursor.page_of(listed);
    for _ in 0..MAX_PAGES {
        let path = query.path_and_query(page.as_deref()).map_err(|p| anyhow::anyhow!(p.detail))?;
        let request = OutgoingRequest::new(Method::GET, path, headers.clone());
        let (status, head, body) = fetch(app, &region.upstream, &request, &Bytes::new(), deadline).await?;
        match status.as_u16() {
            200 => {}
            400 | 401 | 403 | 422 => return Ok(RegionResult::Rejected(status, head, body)),
            _ => anyhow::bail!("the region returned {status}"),
        }
        let response: RegionPage = serde_json::from_slice(&body)?;
        let items: Result<Vec<Item<P>>, _> = response.items.into_iter().map(Item::parse).collect();
        let items: Vec<Item<P>> =
            items?.into_iter().filter(|item| after.is_none_or(|after| item.position < *after)).collect();
        let items = RegionItems { region: listed.clone(), page, items, next: response.next_cursor };
        if !items.items.is_empty() || items.next.is_none() {
            return Ok(RegionResult::Items(items));
        }
        page = items.next;
    }
    let items = RegionItems { region: listed.clone(), page: None, items: Vec::new(), next: page };
    Ok(RegionResult::Items(items))
}

/// Returns the complete response. After a broken connection it tries once more, which is safe because the request
/// only reads.
async fn fetch(
    app: &App,
    upstream: &Arc<Upstream>,
    request: &OutgoingRequest,
    body: &Bytes,
    deadline: Instant,
) -> anyhow::Result<(StatusCode, HeaderMap, Bytes)> {
    let body = || if body.is_empty() { Body::empty() } else { Body::from(body.clone()) };
    let response = match app.client.send(upstream, request, body(), deadline).await {
        Err(CallError::ConnectionBroken(_)) => app.client.send(upstream, request, body(), deadline).await?,
        first => first?,
    };
    let (head, body) = response.into_parts();
    let body = Limited::new(body, MAX_PAGE_BYTES).collect().await.map_err(|e| anyhow::anyhow!(e))?;
    Ok((head.status, head.headers, body.to_bytes()))
}

fn merge_results<P: Position>(
    query: &ListQuery<'_, P>,
    results: Vec<RegionResult<P>>,
) -> Result<Merged, Problem> {
    let mut answered = Vec::new();
    let mut missing = Vec::new();
    let mut forbidden = None;
    for (region, result) in query.regions.iter().zip(results) {
        match result {
            RegionResult::Items(items) => answered.push(items),
            RegionResult::Missing => missing.push(region.name.clone()),
            // Staff may search in their own region only. A 403 of another region must not hide the results.
            RegionResult::Rejected(StatusCode::FORBIDDEN, head, body) => {
                forbidden = Some(rejection(StatusCode::FORBIDDEN, &head, body));
            }
            RegionResult::Rejected(status, head, body) => {
                return Ok(Merged::Rejected(rejection(status, &head, body)));
            }
        }
    }
    match forbidden {
        Some(forbidden) if answered.is_empty() => return Ok(Merged::Rejected(forbidden)),
        None if answered.is_empty() && !missing.is_empty() => {
            return Err(no_region_responded(missing));
        }
        _ => {}
    }
    let (items, cursor) = query.cursor.merge(answered, missing, query.limit);
    let next_cursor = cursor.encode();
    Ok(Merged::Page(PageOfAllRegions { items, next_cursor, incomplete_regions: cursor.missing }))
}

fn no_region_responded(missing: Vec<RegionName>) -> Problem {
    Problem::unavailable("region-unavailable", "no region responded in time", 2)
        .with("incomplete_regions", missing)
}

/// A region's own error response, with the headers that belong to it.
fn rejection(status: StatusCode, head: &HeaderMap, body: Bytes) -> Response {
    let mut response = (status, body).into_response();
    for name in [header::CONTENT_TYPE, header::WWW_AUTHENTICATE] {
        if let Some(value) = head.get(&name) {
            response.headers_mut().insert(name, value.clone());
        }
    }
    response
}
