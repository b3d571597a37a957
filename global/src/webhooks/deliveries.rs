//! The log of an endpoint's deliveries, the test event, and sending again.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Page, Paging, Path, Query};
use common::{EventId, Problem, WebhookId, clock};
use deadpool_postgres::Transaction;
use http::StatusCode;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio_postgres::Row;
use uuid::Uuid;

use super::endpoints::{self, Endpoint};
use super::outcome::Failure;
use super::variant_in;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::db;
use crate::runtime::fault::Result;

/// `pending`: an attempt follows. `failed`: it was given up.
#[derive(Clone, Copy, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum WebhookDeliveryStatus {
    Pending,
    Delivered,
    Failed,
}

/// One event at one endpoint. `response_status`, `error` and `duration_ms` are those of the last attempt.
#[derive(Serialize, utoipa::ToSchema)]
pub struct WebhookDelivery {
    event_id: EventId,
    #[serde(rename = "type")]
    #[schema(example = "order.confirmed")]
    kind: String,
    status: WebhookDeliveryStatus,
    attempts: i32,
    last_attempt_at: Option<Timestamp>,
    /// The earliest time; an endpoint that is down or disabled gets it later.
    next_attempt_at: Option<Timestamp>,
    response_status: Option<i32>,
    error: Option<Failure>,
    duration_ms: Option<i32>,
    /// The request's body.
    #[schema(value_type = Object)]
    event: Value,
    #[serde(skip)]
    position: i64,
}

const SELECT: &str = "
SELECT position, event_id, attempts, last_attempt_at, next_attempt_at, response_status, error, duration_ms,
       coalesce(test_body, e.body)::json AS event
  FROM webhook_deliveries LEFT JOIN LATERAL (SELECT body FROM events WHERE id = event_id LIMIT 1) e ON true
 WHERE endpoint_id = $1 AND coalesce(test_body, e.body) IS NOT NULL";

fn delivery(row: &Row) -> WebhookDelivery {
    let (event, next): (Value, Option<Timestamp>) = (row.get("event"), row.get("next_attempt_at"));
    let error: Option<Failure> = variant_in(row, "error");
    WebhookDelivery {
        event_id: EventId(row.get("event_id")),
        kind: event["type"].as_str().unwrap_or_default().to_owned(),
        status: match (next, error) {
            (Some(_), _) => WebhookDeliveryStatus::Pending,
            (None, None) => WebhookDeliveryStatus::Delivered,
            (None, Some(_)) => WebhookDeliveryStatus::Failed,
        },
        attempts: row.get("attempts"),
        last_attempt_at: row.get("last_attempt_at"),
        next_attempt_at: next.map(|at| at.max(clock::now())),
        response_status: row.get("response_status"),
        error,
        duration_ms: row.get("duration_ms"),
        event,
        position: row.get("position"),
    }
}

#[derive(Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct DeliveryQuery {
    /// Only deliveries with this status.
    status: Option<WebhookDeliveryStatus>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[param(max_length = 4096)]
    cursor: Option<String>,
}

fn parse_cursor(text: &str) -> Option<(i64, Uuid)> {
    let (position, event) = text.split_once(' ')?;
    Some((position.parse().ok()?, event.parse().ok()?))
}

/// List the deliveries of a webhook endpoint, newest event first.
///
/// An event appears with its first attempt. The caller also needs the right `event:read`.
#[utoipa::path(get, path = "/v1/webhook-endpoints/{id}/deliveries", tag = "webhooks",
    operation_id = "list_webhook_deliveries",
    params(("id" = WebhookId, Path, description = "The endpoint"), DeliveryQuery),
    responses((status = 200, description = "The deliveries", body = Page<WebhookDelivery>)))]
pub async fn list(
    State(app): State<App>,
    caller: Authorized,
    Path(id): Path<WebhookId>,
    Query(query): Query<DeliveryQuery>,
) -> Result<Json<Page<WebhookDelivery>>> {
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let limit = paging.limit()?;
    let (position, event) = (paging.after()?.as_deref().map_or(Some((i64::MAX, Uuid::nil())), parse_cursor))
        .ok_or_else(|| Problem::invalid("cursor", "is not a cursor of this list"))?;
    let db = app.db().await?;
    endpoints::readable(&app, &db, &caller, id).await?.require_events(&app, &caller)?;
    let filter = match query.status {
        None => "true",
        Some(WebhookDeliveryStatus::Pending) => "next_attempt_at IS NOT NULL",
        Some(WebhookDeliveryStatus::Delivered) => "next_attempt_at IS NULL AND error IS NULL",
        Some(WebhookDeliveryStatus::Failed) => "next_attempt_at IS NULL AND error IS NOT NULL",
    };
    let sql = format!(
        "{SELECT} AND {filter} AND (position, event_id) < ($2, $3) ORDER BY position DESC, event_id DESC LIMIT $4"
    );
    let rows = db::rows(&db, &sql, &[&id.0, &position, &event, &(limit + 1)]).await?;
    let cursor = |last: &WebhookDelivery| format!("{} {}", last.position, last.event_id.0);
    Ok(Json(Page::of(rows.iter().map(delivery).collect(), limit, cursor)))
}

/// Send an event of the type `webhook.test` to a webhook endpoint.
///
/// It gets one attempt, whose result appears among the deliveries. The latest 20 are kept.
#[utoipa::path(post, path = "/v1/webhook-endpoints/{id}/test", tag = "webhooks", operation_id = "test_webhook_endpoint",
    params(("id" = WebhookId, Path, description = "The endpoint")),
    responses(
        (status = 202, description = "The pending delivery", body = WebhookDelivery),
        (status = 409, description = "`endpoint-disabled`")))]
pub async fn test(
    State(app): State<App>,
    caller: Authorized,
    client: Client,
    Path(id): Path<WebhookId>,
) -> Result<(StatusCode, Json<WebhookDelivery>)> {
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let (endpoint, event) = (endpoints::lock(&app, &tx, &caller, id).await?, EventId::new());
    let body = json!({
        "id": event, "type": "webhook.test", "timestamp": clock::now(), "company_id": endpoint.company_id,
        "cinema_id": endpoint.cinema_id, "data": {"endpoint_id": id},
    });
    let sql = "WITH old AS (DELETE FROM webhook_deliveries WHERE ctid = ANY (ARRAY(
                   SELECT ctid FROM webhook_deliveries WHERE endpoint_id = $1 AND test_body IS NOT NULL
                    ORDER BY event_id DESC OFFSET 19)))
               INSERT INTO webhook_deliveries (endpoint_id, event_id, test_body, position)
               VALUES ($1, $2, $3, (SELECT coalesce(max(position), 0) FROM events))";
    db::run(&tx, sql, &[&id.0, &event.0, &body.to_string()]).await?;
    ask_for_attempt(tx, &endpoint, event, (&caller, &client), "webhook.test").await
}

/// Send an event to a webhook endpoint again, with the same id.
///
/// If the attempt fails, it is retried for another three days. The caller also needs the right `event:read`.
#[utoipa::path(post, path = "/v1/webhook-endpoints/{id}/deliveries/{event_id}/resend", tag = "webhooks",
    operation_id = "resend_webhook_delivery",
    params(
        ("id" = WebhookId, Path, description = "The endpoint"),
        ("event_id" = EventId, Path, description = "The event of one of its deliveries")),
    responses(
        (status = 202, description = "The pending delivery", body = WebhookDelivery),
        (status = 409, description = "`endpoint-disabled`")))]
pub async fn resend(
    State(app): State<App>,
    caller: Authorized,
    client: Client,
    Path((id, event)): Path<(WebhookId, EventId)>,
) -> Result<(StatusCode, Json<WebhookDelivery>)> {
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let endpoint = endpoints::lock(&app, &tx, &caller, id).await?;
    endpoint.require_events(&app, &caller)?;
    ask_for_attempt(tx, &endpoint, event, (&caller, &client), "webhook.resend").await
}

async fn ask_for_attempt(
    tx: Transaction<'_>,
    endpoint: &Endpoint,
    EventId(event): EventId,
    by: (&Authorized, &Client),
    action: &'static str,
) -> Result<(StatusCode, Json<WebhookDelivery>)> {
    if !endpoint.enabled {
        return Err(Problem::conflict("endpoint-disabled", "enable the endpoint first").into());
    }
    let is_it = "event_id = $2 AND position = coalesce(
        (SELECT position FROM events WHERE id = $2),
        (SELECT position FROM webhook_deliveries WHERE endpoint_id = $1 AND event_id = $2 AND test_body IS NOT NULL))";
    let sql = format!(
        "UPDATE webhook_deliveries SET next_attempt_at = 'epoch', first_attempt_at = NULL WHERE endpoint_id = $1 AND {is_it}"
    );
    db::run(&tx, &sql, &[&endpoint.id.0, &event]).await?;
    let row = db::row(&tx, &format!("{SELECT} AND {is_it}"), &[&endpoint.id.0, &event]).await?;
    let pending = delivery(&row.ok_or_else(|| Problem::not_found("delivery"))?);
    endpoint.audit(&tx, Some(by), action, None).await?;
    tx.commit().await?;
    Ok((StatusCode::ACCEPTED, Json(pending)))
}
