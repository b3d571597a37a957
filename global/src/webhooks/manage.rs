//! `/v1/webhook-endpoints`: creates, changes and deletes endpoints. No request here looks up or calls a URL.

use axum::extract::State;
use common::authz::Authorized;
use common::events::EventType;
use common::http::{Json, Page, Path, Query};
use common::{CinemaId, CompanyId, Problem, WebhookId, clock, text};
use http::StatusCode;
use jiff::SignedDuration;
use serde::{Deserialize, Serialize};

use super::endpoints::{self, DisabledReason, Endpoint, may};
use super::name_of;
use super::secrets::Secrets;
use crate::companies::cinemas;
use crate::events;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{db, input};

const MAX_OF_COMPANY: i64 = 20;
const DAY_SECS: u32 = 86_400;

fn checked_url(app: &App, url: &str) -> Result<String> {
    Ok(app.config.webhooks.parse_url(url).map_err(|why| Problem::invalid("url", why))?.into())
}

fn checked_description(description: &str) -> Result<String> {
    let description = text::clean(description);
    if description.chars().count() > 200 || text::has_control(&description) {
        return Err(Problem::invalid("description", "must be one line of at most 200 characters").into());
    }
    Ok(description)
}

fn names(types: &[EventType]) -> Vec<String> {
    EventType::ALL.iter().filter(|kind| types.contains(kind)).map(|kind| kind.as_str().to_owned()).collect()
}

#[derive(Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct EndpointQuery {
    /// Only the endpoints of this company and its cinemas.
    company_id: Option<CompanyId>,
    /// Only those that are limited to this cinema.
    cinema_id: Option<CinemaId>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[param(max_length = 4096)]
    cursor: Option<String>,
}

/// List the webhook endpoints that the caller may read, newest first.
#[utoipa::path(get, path = "/v1/webhook-endpoints", tag = "webhooks", operation_id = "list_webhook_endpoints",
    params(EndpointQuery),
    responses((status = 200, description = "The endpoints", body = Page<Endpoint>)))]
pub async fn list(
    State(app): State<App>,
    caller: Authorized,
    Query(query): Query<EndpointQuery>,
) -> Result<Json<Page<Endpoint>>> {
    let (limit, before) = input::page(query.limit, query.cursor)?;
    let found =
        endpoints::list(&app, &caller, (query.company_id, query.cinema_id), before, limit + 1).await?;
    Ok(Json(Page::of(found, limit, |endpoint: &Endpoint| endpoint.id.to_string())))
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({
    "company_id": CompanyId::FIRST, "url": "https://shop.example/hooks", "event_types": ["order.confirmed"]})))]
pub struct NewWebhookEndpoint {
    company_id: CompanyId,
    /// Absent: all cinemas of the company.
    cinema_id: Option<CinemaId>,
    /// With `https` and a public address, unless the operator has allowed its network.
    #[schema(max_length = 1024)]
    url: String,
    #[serde(default)]
    #[schema(max_length = 200)]
    description: String,
    /// Absent or empty: all types, also those of later releases.
    #[serde(default)]
    #[schema(max_items = 50)]
    event_types: Vec<EventType>,
}

#[derive(Serialize, utoipa::ToSchema)]
pub struct WebhookEndpointWithSecret {
    #[serde(flatten)]
    endpoint: Endpoint,
    /// `whsec_…`, for a Standard Webhooks library. No other response contains it.
    secret: String,
}

/// Add a webhook endpoint.
///
/// It receives the events from now on. The caller also needs the right `event:read` for them.
#[utoipa::path(post, path = "/v1/webhook-endpoints", tag = "webhooks", operation_id = "create_webhook_endpoint",
    request_body = NewWebhookEndpoint,
    responses(
        (status = 201, description = "The endpoint and its secret", body = WebhookEndpointWithSecret),
        (status = 409, description = "`too-many-endpoints`")))]
pub async fn create(
    State(app): State<App>,
    caller: Authorized,
    client: Client,
    Json(new): Json<NewWebhookEndpoint>,
) -> Result<(StatusCode, Json<WebhookEndpointWithSecret>)> {
    let (company, cinema, regions) = (new.company_id, new.cinema_id, &app.config.regions);
    if cinema.is_some_and(|cinema| !regions.iter().any(|region| cinema.is_home(region))) {
        return Err(Problem::invalid("cinema_id", "there is no such cinema").into());
    }
    if !may(&app, &caller, (company, cinema), "webhook", "write")
        || !events::may_read(&caller, regions, company, cinema)
    {
        return Err(Problem::forbidden().into());
    }
    let (url, description) = (checked_url(&app, &new.url)?, checked_description(&new.description)?);
    if !cinemas::wait_for(&app, Vec::from_iter(cinema)).await?.is_empty() {
        return Err(Problem::invalid("cinema_id", cinemas::UNKNOWN).into());
    }
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let locked = db::row(&tx, "SELECT FROM companies WHERE id = $1 FOR NO KEY UPDATE", &[&company.0]).await?;
    locked.ok_or_else(|| Problem::invalid("company_id", "there is no such company"))?;
    let (id, secrets) = (WebhookId::new(), Secrets::generate());
    let (cinema, types, sealed) =
        (cinema.map(|id| id.0), names(&new.event_types), secrets.seal(&app.sealing, id));
    let sql = "INSERT INTO webhook_endpoints (id, company_id, cinema_id, url, description, event_types, sealed, position)
               SELECT $1, $2, $3, $4, $5, $6, $7, (SELECT coalesce(max(position), 0) FROM events)
                WHERE (SELECT count(*) FROM webhook_endpoints WHERE company_id = $2) < $8";
    let params: &db::Params<'_> =
        &[&id.0, &company.0, &cinema, &url, &description, &types, &sealed, &MAX_OF_COMPANY];
    if db::run(&tx, sql, params).await? == 0 {
        let detail = format!("a company may have {MAX_OF_COMPANY} endpoints");
        return Err(Problem::conflict("too-many-endpoints", detail).into());
    }
    endpoints::find(&tx, id).await?.audit(&tx, Some((&caller, &client)), "webhook.create", None).await?;
    // Its creator is read from that line.
    let endpoint = endpoints::find(&tx, id).await?;
    tx.commit().await?;
    Ok((StatusCode::CREATED, Json(WebhookEndpointWithSecret { endpoint, secret: secrets.current })))
}

/// Read a webhook endpoint.
#[utoipa::path(get, path = "/v1/webhook-endpoints/{id}", tag = "webhooks", operation_id = "get_webhook_endpoint",
    params(("id" = WebhookId, Path, description = "The endpoint")),
    responses((status = 200, description = "The endpoint", body = Endpoint)))]
pub async fn get(
    State(app): State<App>,
    caller: Authorized,
    Path(id): Path<WebhookId>,
) -> Result<Json<Endpoint>> {
    let db = app.db().await?;
    endpoints::readable(&app, &db, &caller, id).await.map(Json)
}

/// Absent fields keep their values.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"enabled": false})))]
pub struct WebhookEndpointChange {
    #[schema(max_length = 1024)]
    url: Option<String>,
    #[schema(max_length = 200)]
    description: Option<String>,
    #[schema(max_items = 50)]
    event_types: Option<Vec<EventType>>,
    enabled: Option<bool>,
}

/// Change, disable or enable a webhook endpoint.
///
/// One that is enabled again, or gets another URL, receives at once what it has missed. The caller also needs the right
/// `event:read`.
#[utoipa::path(patch, path = "/v1/webhook-endpoints/{id}", tag = "webhooks", operation_id = "update_webhook_endpoint",
    params(("id" = WebhookId, Path, description = "The endpoint")),
    request_body = WebhookEndpointChange,
    responses((status = 200, description = "The endpoint", body = Endpoint)))]
pub async fn update(
    State(app): State<App>,
    caller: Authorized,
    client: Client,
    Path(id): Path<WebhookId>,
    Json(change): Json<WebhookEndpointChange>,
) -> Result<Json<Endpoint>> {
    let url = change.url.map(|url| checked_url(&app, &url)).transpose()?;
    let description = change.description.as_deref().map(checked_description).transpose()?;
    let types = change.event_types.as_deref().map(names);
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let old = endpoints::lock(&app, &tx, &caller, id).await?;
    old.require_events(&app, &caller)?;
    let enabled = change.enabled.unwrap_or(old.enabled);
    let reason = name_of((!enabled).then_some(old.disabled_reason.unwrap_or(DisabledReason::Manual)));
    let sql = "UPDATE webhook_endpoints SET url = coalesce($2, url), description = coalesce($3, description),
                      event_types = coalesce($4, event_types), disabled_reason = $5,
                      redirected_by = CASE WHEN url <> $2 THEN $6 ELSE redirected_by END
                WHERE id = $1";
    db::run(&tx, sql, &[&id.0, &url, &description, &types, &reason, &caller.user().map(|user| user.0)])
        .await?;
    if (enabled && !old.enabled) || url.is_some_and(|url| url != old.url) {
        let sql = "WITH due AS (UPDATE webhook_deliveries SET next_attempt_at = now()
                                 WHERE endpoint_id = $1 AND next_attempt_at > now())
                   UPDATE webhook_endpoints SET failures = 0, failing_since = NULL, paused_until = NULL WHERE id = $1";
        db::run(&tx, sql, &[&id.0]).await?;
    }
    let endpoint = endpoints::find(&tx, id).await?;
    endpoint.audit(&tx, Some((&caller, &client)), "webhook.update", Some(old.for_audit())).await?;
    tx.commit().await?;
    Ok(Json(endpoint))
}

/// Delete a webhook endpoint with its deliveries.
#[utoipa::path(delete, path = "/v1/webhook-endpoints/{id}", tag = "webhooks", operation_id = "delete_webhook_endpoint",
    params(("id" = WebhookId, Path, description = "The endpoint")),
    responses((status = 204, description = "The endpoint was deleted")))]
pub async fn delete(
    State(app): State<App>,
    caller: Authorized,
    client: Client,
    Path(id): Path<WebhookId>,
) -> Result<StatusCode> {
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let endpoint = endpoints::lock(&app, &tx, &caller, id).await?;
    db::run(&tx, "DELETE FROM webhook_endpoints WHERE id = $1", &[&id.0]).await?;
    endpoint.audit(&tx, Some((&caller, &client)), "webhook.delete", None).await?;
    tx.commit().await?;
    Ok(StatusCode::NO_CONTENT)
}

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"keep_old_secs": 3600})))]
pub struct WebhookSecretChange {
    /// For how long deliveries are also signed with the earlier secrets. Absent: a day.
    #[schema(maximum = 604800)]
    keep_old_secs: Option<u32>,
}

/// Give a webhook endpoint a new secret.
#[utoipa::path(post, path = "/v1/webhook-endpoints/{id}/secret", tag = "webhooks", operation_id = "rotate_webhook_secret",
    params(("id" = WebhookId, Path, description = "The endpoint")),
    request_body = WebhookSecretChange,
    responses((status = 200, description = "The endpoint and its new secret", body = WebhookEndpointWithSecret)))]
pub async fn rotate(
    State(app): State<App>,
    caller: Authorized,
    client: Client,
    Path(id): Path<WebhookId>,
    Json(change): Json<WebhookSecretChange>,
) -> Result<Json<WebhookEndpointWithSecret>> {
    let keep_secs = change.keep_old_secs.unwrap_or(DAY_SECS);
    if keep_secs > 7 * DAY_SECS {
        return Err(Problem::invalid("keep_old_secs", "must be at most 604800").into());
    }
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    endpoints::lock(&app, &tx, &caller, id).await?;
    let stored = db::one(&tx, "SELECT sealed FROM webhook_endpoints WHERE id = $1", &[&id.0]).await?;
    let keep = SignedDuration::from_secs(keep_secs.into());
    let secrets = Secrets::open(&app.sealing, id, stored.get(0))?.rotated(clock::now(), keep);
    let sql = "UPDATE webhook_endpoints SET sealed = $2, old_secrets_expire_at = $3 WHERE id = $1";
    db::run(&tx, sql, &[&id.0, &secrets.seal(&app.sealing, id), &secrets.old_expire_at()]).await?;
    let endpoint = endpoints::find(&tx, id).await?;
    endpoint.audit(&tx, Some((&caller, &client)), "webhook.rotate_secret", None).await?;
    tx.commit().await?;
    Ok(Json(WebhookEndpointWithSecret { endpoint, secret: secrets.current }))
}
