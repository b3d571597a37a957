//! `/v1/me/data`: what this service stores about the caller. The gateway adds what the regions store.

use axum::extract::State;
use common::authz::Authorized;
use common::http::Json;
use common::problem::ProblemDetails;
use common::{Problem, SessionId};
use jiff::Timestamp;
use serde::Serialize;
use serde_json::Value;
use tokio_postgres::Row;

use super::consents::{self, Consent};
use super::{User, no_account, store};
use crate::app::App;
use crate::db;
use crate::fault::Result;

const MAX_EVENTS: i64 = 20_000;

#[derive(Serialize, utoipa::ToSchema)]
pub struct OwnData {
    created_at: Timestamp,
    account: User,
    /// Also ended ones, which are stored for a week.
    sessions: Vec<StoredSession>,
    consents: Vec<Consent>,
    /// What the audit log has of the caller's actions on the own account and its sessions.
    account_events: Vec<AccountEvent>,
    /// The items of `GET /v1/me/data/orders` in all regions: reservations with tickets, payments and gift cards.
    #[schema(value_type = Vec<Object>)]
    orders: Vec<Value>,
    /// The items of `GET /v1/waiting-list-entries`.
    #[schema(value_type = Vec<Object>)]
    waiting_list_entries: Vec<Value>,
}

#[derive(Serialize, utoipa::ToSchema)]
struct StoredSession {
    id: SessionId,
    device: String,
    address: String,
    created_at: Timestamp,
    last_seen_at: Timestamp,
    ended_at: Option<Timestamp>,
}

#[derive(Serialize, utoipa::ToSchema)]
struct AccountEvent {
    at: Timestamp,
    action: String,
    address: String,
}

/// Download all data about the caller, from all regions.
///
/// The response is complete, or an error: while a region that owns shows does not respond, it is 503
/// `region-unavailable` with `incomplete_regions`.
#[utoipa::path(get, path = "/v1/me/data", tag = "accounts", operation_id = "download_own_data",
    responses(
        (status = 200, description = "The data", body = OwnData),
        (status = 409, description = "`wrong-state`: there is too much for one file",
            body = ProblemDetails, content_type = "application/problem+json")))]
pub async fn download(State(app): State<App>, authorized: Authorized) -> Result<Json<OwnData>> {
    let (user, db) = (authorized.actor()?.user(), app.db().await?);
    let account = store::find(&db, user).await?.filter(|account| !account.deleted);
    let account = account.ok_or_else(no_account)?.user;
    let sql = "SELECT id, device, address, created_at, last_seen_at, ended_at FROM sessions WHERE user_id = $1 ORDER BY id";
    let session = |row: &Row| StoredSession {
        id: SessionId(row.get("id")),
        device: row.get("device"),
        address: row.get("address"),
        created_at: row.get("created_at"),
        last_seen_at: row.get("last_seen_at"),
        ended_at: row.get("ended_at"),
    };
    let sessions = db::rows(&db, sql, &[&user.0]).await?.iter().map(session).collect();
    let sql =
        "SELECT at, action, address FROM audit WHERE actor = $1 AND (target = $2 OR action LIKE 'session.%')
               ORDER BY id LIMIT $3";
    let events = db::rows(&db, sql, &[&user.0, &user.to_string(), &(MAX_EVENTS + 1)]).await?;
    if !i64::try_from(events.len()).is_ok_and(|count| count <= MAX_EVENTS) {
        return Err(
            Problem::wrong_state("too-much-data", "the account has too many events for one file").into()
        );
    }
    let event = |row: &Row| AccountEvent { at: row.get(0), action: row.get(1), address: row.get(2) };
    Ok(Json(OwnData {
        created_at: common::clock::now(),
        account,
        sessions,
        consents: consents::of(&db, user).await?,
        account_events: events.iter().map(event).collect(),
        orders: Vec::new(),
        waiting_list_entries: Vec::new(),
    }))
}
