//! The endpoint that lists the audit log.

use std::cmp::Reverse;

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Page, Query};
use common::{AuditId, CinemaId, CompanyId, UserId};
use deadpool_postgres::GenericClient;
use jiff::Timestamp;
use serde::Deserialize;
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;

use super::reach::{self, Reach};
use super::{AuditLine, names};
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::input::{self, plain};

fn from_row(row: &Row) -> AuditLine {
    AuditLine {
        id: AuditId(row.get("id")),
        at: row.get("at"),
        actor: row.get::<_, Option<_>>("actor").map(UserId),
        action: row.get("action"),
        target: row.get("target"),
        before: row.get("before"),
        after: row.get("after"),
        address: row.get("address"),
        region: row.get::<_, &str>("region").parse().ok(),
        company_id: row.get::<_, Option<_>>("company_id").map(CompanyId),
        cinema_id: row.get::<_, Option<_>>("cinema_id").map(CinemaId),
        about: row.get("about"),
        actor_name: None,
        target_name: None,
    }
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct AuditQuery {
    /// Only changes by this user.
    pub actor: Option<UserId>,
    /// Only this action.
    pub action: Option<String>,
    /// Only actions that begin with one of these words, which commas separate, such as `show,hall`.
    #[param(max_length = 200)]
    pub kinds: Option<String>,
    /// Only lines about this cinema.
    pub cinema_id: Option<CinemaId>,
    /// Only lines at or after this time.
    pub from: Option<Timestamp>,
    /// Only lines before this time.
    pub to: Option<Timestamp>,
    /// Adds `actor_name` and `target_name`. Lines without a company get them only for a caller with `user:read`.
    pub names: Option<bool>,
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the page before.
    pub cursor: Option<String>,
}

/// The audit log, newest first.
///
/// A role for a region, a company or a cinema gives the lines about its cinemas. With `team:read`, a role for a company also
/// gives those about the company and its team.
///
/// Lines of a region arrive within seconds, or after an outage as soon as the region is reachable again. They
/// are sorted by the time of the change.
#[utoipa::path(get, path = "/v1/audit", tag = "audit", operation_id = "list_audit", params(AuditQuery),
    responses((status = 200, description = "A page of the audit log", body = Page<AuditLine>)))]
pub async fn list(
    State(app): State<App>,
    authorized: Authorized,
    Query(query): Query<AuditQuery>,
) -> Result<Json<Page<AuditLine>>> {
    let (limit, before) = input::page::<AuditId>(query.limit, query.cursor.clone())?;
    for (field, text) in [("action", &query.action), ("kinds", &query.kinds)] {
        text.clone().map(|text| plain(field, text)).transpose()?;
    }
    let (db, mut lines) = (app.db().await?, Vec::new());
    for reach in reach::of(&authorized, &app.config.regions) {
        lines.extend(read(&db, &reach, &query, before, limit + 1).await?);
    }
    lines.sort_by_key(|line| Reverse(line.id));
    lines.dedup_by_key(|line| line.id);
    lines.truncate(usize::try_from(limit + 1).unwrap_or(usize::MAX));
    if query.names == Some(true) {
        names::fill(&db, &mut lines, authorized.may(None, "user", "read")).await?;
    }
    Ok(Json(Page::of(lines, limit, |line| line.id.to_string())))
}

/// The newest lines of one reach. The statement has only the conditions that apply, so that each form gets the plan with
/// its index.
async fn read(
    db: &impl GenericClient,
    reach: &Reach,
    query: &AuditQuery,
    before: Option<AuditId>,
    limit: i64,
) -> Result<Vec<AuditLine>> {
    fn some<T: ToSql + Sync>(value: &Option<T>) -> Option<&(dyn ToSql + Sync)> {
        value.as_ref().map(|value| value as &(dyn ToSql + Sync))
    }
    let (company, cinema, homes, is_whole) = match reach {
        Reach::Everything => (None, None, None, true),
        Reach::Places { company, cinema, homes, .. } => {
            (company.map(|id| id.0), cinema.map(|id| id.0), Some(homes), false)
        }
    };
    let at_home = if matches!(reach, Reach::Places { has_company_lines: true, .. }) {
        "(p.cinema_id IS NULL OR substring(uuid_send(p.cinema_id) FROM 15) = ANY (?))"
    } else {
        "substring(uuid_send(p.cinema_id) FROM 15) = ANY (?)"
    };
    let (actor, only, before) =
        (query.actor.map(|id| id.0), query.cinema_id.map(|id| id.0), before.map(|id| id.0));
    let id = if is_whole && only.is_none() { "a.id" } else { "p.line_id" };
    let older = format!("{id} < ?");
    let conditions = [
        ("p.company_id = ?", some(&company)),
        ("p.cinema_id = ?", some(&cinema)),
        (at_home, some(&homes)),
        ("p.cinema_id = ?", some(&only)),
        ("a.actor = ?", some(&actor)),
        ("a.action = ?", some(&query.action)),
        ("split_part(a.action, '.', 1) = ANY (string_to_array(?, ','))", some(&query.kinds)),
        ("a.at >= ?", some(&query.from)),
        ("a.at < ?", some(&query.to)),
        (older.as_str(), some(&before)),
    ];
    let (mut filter, mut params) = (String::from("true"), vec![&limit as &(dyn ToSql + Sync)]);
    for (condition, value) in conditions {
        let Some(value) = value else { continue };
        params.push(value);
        filter = format!("{filter} AND {}", condition.replace('?', &format!("${}", params.len())));
    }
    let address = if is_whole { "a.address" } else { "''" };
    let sql = format!(
        "SELECT a.id, a.at, a.actor, a.action, a.target, a.before, a.after, {address} AS address, a.region,
                p.company_id, p.cinema_id, p.about
           FROM audit a LEFT JOIN audit_places p ON p.line_id = a.id
          WHERE {filter} ORDER BY {id} DESC LIMIT $1"
    );
    // Not cached: there are hundreds of forms.
    Ok(db.query(sql.as_str(), &params).await?.iter().map(from_row).collect())
}
