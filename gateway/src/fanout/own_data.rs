//! `GET /v1/me/data` and `POST /v1/people/export`: the document of `global`, with the lists of all regions filled in.
//!
//! Invariant: unlike a list, the download fails if a region is missing. A saved file could not show the gap.

use std::collections::BTreeMap;
use std::time::Duration;

use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use common::{Problem, data_grant};
use futures::future::join_all;
use http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use jiff::Timestamp;
use serde_json::{Map, Value};
use tokio::time::Instant;

use super::{MAX_PAGE_BYTES, fetch, headers_for_regions, selling_regions};
use crate::app::App;
use crate::directory::Region;
use crate::proxy::{RequestInfo, forward};
use crate::routes::Lane;
use crate::upstream::OutgoingRequest;

/// Of one list in one region, with 100 items each.
const MAX_PAGES: usize = 50;

/// A field of the document.
struct List {
    field: &'static str,
    path: &'static str,
    /// Points to what tells the copies of one item from other items.
    id: &'static str,
}

const LISTS: [List; 2] = [
    List { field: "orders", path: "/v1/me/data/orders", id: "/reservation/id" },
    List { field: "waiting_list_entries", path: "/v1/waiting-list-entries", id: "/show_id" },
];

#[derive(serde::Deserialize)]
struct Page {
    items: Vec<Value>,
    next_cursor: Option<String>,
    #[serde(default)]
    truncated: bool,
}

pub fn is_download(method: &Method, pattern: &str) -> bool {
    matches!((method.as_str(), pattern), ("GET", "/v1/me/data") | ("POST", "/v1/people/export"))
}

pub async fn download(app: &App, info: RequestInfo<'_>, mut request: Request) -> Result<Response, Problem> {
    let mut headers =
        headers_for_regions(request.headers().clone(), &info.caller, &info.context.id, &info.context.trace);
    for name in [header::CONTENT_LENGTH, header::CONTENT_TYPE, data_grant::HEADER] {
        headers.remove(name);
    }
    request.headers_mut().remove(header::ACCEPT_ENCODING);
    let of_global = forward(app, info, request).await?;
    if of_global.status() != StatusCode::OK {
        return Ok(of_global);
    }
    let body =
        axum::body::to_bytes(of_global.into_body(), MAX_PAGE_BYTES).await.map_err(Problem::internal)?;
    let mut document: Map<String, Value> = serde_json::from_slice(&body).map_err(Problem::internal)?;
    let parts = match document.remove("grants") {
        Some(Value::Array(grants)) => {
            grants.iter().map(|grant| with_grant(&headers, grant)).collect::<Result<_, _>>()?
        }
        _ => vec![headers],
    };
    for list in &LISTS {
        let mut items = Vec::new();
        for headers in &parts {
            items.extend(of_all_regions(app, list, headers).await?);
            if parts.len() > 1 && items.len() > MAX_PAGES * 100 {
                return Err(too_much(list));
            }
        }
        document.insert(list.field.into(), items.into());
    }
    let head = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CONTENT_DISPOSITION, "attachment; filename=\"my-data.json\""),
        (header::CACHE_CONTROL, "no-store"),
    ];
    Ok((head, serde_json::to_vec_pretty(&document).map_err(Problem::internal)?).into_response())
}

fn with_grant(headers: &HeaderMap, grant: &Value) -> Result<HeaderMap, Problem> {
    let grant = HeaderValue::from_str(grant.as_str().unwrap_or_default()).map_err(Problem::internal)?;
    let mut headers = headers.clone();
    headers.insert(data_grant::HEADER, grant);
    Ok(headers)
}

fn too_much(list: &List) -> Problem {
    let detail = format!("there is too much for one file; read {} in pages", list.path);
    Problem::wrong_state("too-much-data", detail)
}

async fn of_all_regions(app: &App, list: &List, headers: &HeaderMap) -> Result<Vec<Value>, Problem> {
    let regions = selling_regions(app);
    let answers = join_all(regions.iter().map(|region| of_region(app, region, list.path, headers))).await;
    let (mut copies, mut missing) = (Vec::new(), Vec::new());
    for (region, answer) in regions.iter().zip(answers) {
        match answer {
            Ok(Some(items)) => copies.extend(items),
            Ok(None) => return Err(too_much(list)),
            Err(why) => {
                let why = format!("{why:#}");
                tracing::warn!(target_region = %region.name, why, "a region did not answer for a download");
                missing.push(region.name.clone());
            }
        }
    }
    if !missing.is_empty() {
        let problem = Problem::unavailable("region-unavailable", "the data would be incomplete", 5);
        return Err(problem.with("incomplete_regions", missing));
    }
    Ok(newest_copies(copies, list.id))
}

/// `None` if the list is too long.
async fn of_region(
    app: &App,
    region: &Region,
    path: &str,
    headers: &HeaderMap,
) -> anyhow::Result<Option<Vec<Value>>> {
    let deadline = Instant::now() + Duration::from_millis(app.upstream_config.deadline_ms);
    let (mut items, mut cursor) = (Vec::new(), String::new());
    for _ in 0..MAX_PAGES {
        let target = format!("{path}?limit=100{cursor}").parse()?;
        let request = OutgoingRequest::new(Method::GET, target, headers.clone()).with_lane(Lane::Reporting);
        let (status, _, body) = tokio::time::timeout_at(
            deadline,
            fetch(app, &region.upstream, &request, &Bytes::new(), deadline),
        )
        .await??;
        anyhow::ensure!(status == StatusCode::OK, "the region returned {status}");
        let page: Page = serde_json::from_slice(&body)?;
        items.extend(page.items);
        let Some(next) = page.next_cursor else { return Ok((!page.truncated).then_some(items)) };
        cursor = format!("&cursor={}", form_urlencoded::byte_serialize(next.as_bytes()).collect::<String>());
    }
    Ok(None)
}

fn newest_copies(mut copies: Vec<Value>, id: &str) -> Vec<Value> {
    copies.sort_by_cached_key(|order| {
        let parts = order["payments"].as_array().into_iter().flatten().chain([&order["reservation"]]);
        parts.filter_map(|part| part["updated_at"].as_str()?.parse::<Timestamp>().ok()).max()
    });
    let mut by_id = BTreeMap::new();
    for item in copies {
        by_id.insert(item.pointer(id).unwrap_or(&item).to_string(), item);
    }
    by_id.into_values().collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_copy_with_the_latest_change_of_the_order_or_a_payment_is_kept() {
        let order = |id: &str, paid: &str| json!({"reservation": {"id": id, "updated_at": "2026-12-01T10:00:00Z"}, "payments": [{"updated_at": paid}]});
        let (old, new) = ("2026-12-01T10:00:01Z", "2026-12-01T10:00:01.5Z");
        let copies = vec![order("a", new), order("b", old), order("a", old)];
        assert_eq!(newest_copies(copies, LISTS[0].id), [order("a", new), order("b", old)]);
    }
}
