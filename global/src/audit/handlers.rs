//! The endpoint that lists the audit log.

use axum::extract::State;
use common::http::{Json, Page, Paging, Query};
use common::{AuditId, RegionName, UserId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{parse_cursor, plain};
use crate::app::App;
use crate::db;
use crate::fault::Result;

/// One line of the audit log.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct AuditLine {
    pub id: AuditId,
    pub at: Timestamp,
    /// The user who made the change; `null`: the system itself, or a person without an account.
    pub actor: Option<UserId>,
    #[schema(example = "user.disable")]
    pub action: String,
    /// The changed object.
    #[schema(example = "usr_068vjcr4vhq32vj41k4gbf6c5g")]
    pub target: String,
    pub before: Option<Value>,
    pub after: Option<Value>,
    /// The client's IP address; empty if unknown.
    pub address: String,
    /// The region of the change; `null` for changes that belong to no region, such as accounts.
    pub region: Option<RegionName>,
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct AuditQuery {
    /// Only changes by this user.
    pub actor: Option<UserId>,
    /// Only this action.
    pub action: Option<String>,
    /// Only lines at or after this time.
    pub from: Option<Timestamp>,
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the page before.
    pub cursor: Option<String>,
}

/// The audit log, newest first.
///
/// Lines of a region arrive within seconds, or after an outage as soon as the region is reachable again. They
/// are sorted by the time of the change.
#[utoipa::path(get, path = "/v1/audit", tag = "audit", operation_id = "list_audit", params(AuditQuery),
    responses((status = 200, description = "A page of the audit log", body = Page<AuditLine>)))]
pub async fn list(State(app): State<App>, Query(query): Query<AuditQuery>) -> Result<Json<Page<AuditLine>>> {
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let limit = paging.limit()?;
    let before = parse_cursor::<AuditId>(&paging)?.map(|id| id.0);
    let action = match query.action {
        Some(action) => Some(plain("action", action)?),
        None => None,
    };
    let sql = "SELECT id, at, actor, action, target, before, after, address, region FROM audit
               WHERE ($1::uuid IS NULL OR actor = $1) AND ($2::text IS NULL OR action = $2)
                 AND ($3::timestamptz IS NULL OR at >= $3) AND ($4::uuid IS NULL OR id < $4)
               ORDER BY id DESC LIMIT $5";
    let db = app.db().await?;
    let actor = query.actor.map(|a| a.0);
    let rows = db::rows(&db, sql, &[&actor, &action, &query.from, &before, &(limit + 1)]).await?;
    let lines = rows
        .iter()
        .map(|row| AuditLine {
            id: AuditId(row.get("id")),
            at: row.get("at"),
            actor: row.get::<_, Option<_>>("actor").map(UserId),
            action: row.get("action"),
            target: row.get("target"),
            before: row.get("before"),
            after: row.get("after"),
            address: row.get("address"),
            region: row.get::<_, &str>("region").parse().ok(),
        })
        .collect();
    Ok(Json(Page::of(lines, limit, |line| line.id.to_string())))
}
