//! The OpenAPI document of the whole public API. It is merged from the gateway's own document and those of the
//! services, which are fetched in the background.
//!
//! The descriptions in this module are part of the document that integrators use.

mod conform;
mod examples;
mod json;
mod merge;
mod webhooks;

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use common::Problem;
use common::backoff::Backoff;
use common::problem_codes::Catalogue;
use common::tasks::Task;
use http::uri::PathAndQuery;
use http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use http_body_util::{BodyExt, Limited};
use serde_json::Value;
use tokio_util::sync::CancellationToken;
use utoipa::OpenApi;

use crate::app::{App, Gateway};
use crate::pages::feeds;
use crate::upstream::{OutgoingRequest, Upstream};
use crate::{fanout, regions};

const REFRESH_EVERY: Duration = Duration::from_secs(30);
const RETRY_AFTER: Duration = Duration::from_secs(1);
const FETCH_TIMEOUT: Duration = Duration::from_secs(3);
const MAX_DOCUMENT_BYTES: usize = 16 * 1024 * 1024;

/// The operations that the gateway handles itself.
#[derive(OpenApi)]
#[openapi(
    info(
        title = "Marquee",
        description = "Cinema tickets, sold in several regions at once. The gateway of any region serves the \
            whole API. Errors are `application/problem+json` with a stable `code`; their `type` is a page that \
            explains the code. `X-Region` names the region that answered. What is the same for all calls is in the \
            [guide](/docs/api).",
        contact(name = "The operator of this platform"),
    ),
    servers((url = "/")),
    paths(regions::list, regions::nearest, fanout::reservations, fanout::payments, fanout::owed_money, serve,
          feeds::json, feeds::calendar),
    components(schemas(common::problem::ProblemDetails, common::problem::FieldError)),
)]
struct OwnApi;

/// This document.
#[utoipa::path(
    get,
    path = "/v1/openapi.json",
    tag = "regions",
    operation_id = "openapi_document",
    responses(
        (status = 200, description = "This document", body = Object),
        (status = 304, description = "The caller's copy is current"),
    ),
)]
pub async fn serve(State(app): State<App>, headers: HeaderMap) -> Result<Response, Problem> {
    app.directory.requested_region(&headers)?;
    let document = app.document.current().ok_or_else(|| {
        let detail = "the gateway has not received the documents of all services yet";
        Problem::unavailable("document-unavailable", detail, 2)
    })?;
    let is_current = headers
        .get_all(header::IF_NONE_MATCH)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .flat_map(|value| value.split(','))
        .map(|tag| tag.trim().trim_start_matches("W/"))
        .any(|tag| tag == "*" || tag == document.etag);
    let mut response = if is_current {
        StatusCode::NOT_MODIFIED.into_response()
    } else {
        ([(header::CONTENT_TYPE, "application/json")], document.body.clone()).into_response()
    };
    let headers = response.headers_mut();
    headers.insert(header::ETAG, document.etag.clone());
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-cache"));
    Ok(response)
}

/// Refreshes the document periodically, until `stop`. While a service is unavailable, the last complete document stays
/// published.
pub async fn keep_fresh(app: &App, stop: &CancellationToken) {
    let task = Task::every("api_document", common::solo::relaxed(REFRESH_EVERY))
        .backoff(Backoff::new(RETRY_AFTER, RETRY_AFTER))
        .quiet();
    let mut state = (app.clone(), None);
    task.run_on(stop, &mut state, |(app, merged_from)| Box::pin(refresh(app, merged_from))).await;
}

/// The document of the whole API, from the documents of the two services.
pub fn document(global: Value, regional: Value, codes: &Catalogue) -> anyhow::Result<Value> {
    let mut own = OwnApi::openapi();
    common::http::add_problem_content(&mut own);
    Ok(merge::merge(serde_json::to_value(own)?, global, regional, codes))
}

/// Merges only documents that differ from `merged_from`, because a merge costs as much as hundreds of requests.
async fn refresh(app: &Gateway, merged_from: &mut Option<(Bytes, Bytes)>) -> anyhow::Result<()> {
    let regional = &app.directory.own_region().upstream;
    let global = app.directory.global.choose(None);
    let fetched = futures::future::try_join(fetch(app, &global), fetch(app, regional)).await?;
    if merged_from.as_ref() == Some(&fetched) {
        return Ok(());
    }
    let (global, regional) = (serde_json::from_slice(&fetched.0)?, serde_json::from_slice(&fetched.1)?);
    let merged = document(global, regional, &app.problem_codes)?;
    app.document.publish(Bytes::from(serde_json::to_vec(&merged)?))?;
    *merged_from = Some(fetched);
    Ok(())
}

async fn fetch(app: &Gateway, upstream: &Arc<Upstream>) -> anyhow::Result<Bytes> {
    let path = PathAndQuery::from_static("/openapi.json");
    let request = OutgoingRequest::new(Method::GET, path, HeaderMap::new());
    let deadline = tokio::time::Instant::now() + FETCH_TIMEOUT;
    let read = async {
        let response = app.client.send(upstream, &request, Body::empty(), deadline).await?;
        let status = response.status();
        anyhow::ensure!(status.is_success(), "{} returned {status}", upstream.label());
        let body = Limited::new(response.into_body(), MAX_DOCUMENT_BYTES).collect().await;
        Ok(body.map_err(|e| anyhow::anyhow!(e))?.to_bytes())
    };
    tokio::time::timeout_at(deadline, read).await?
}
