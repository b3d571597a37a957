//! The audit log: who did what, when, and from which address. A line is written in the transaction of the
//! change that it records, or received from the region that made the change ([`regions`]). The table is
//! append-only. `before` and `after` contain no personal data.

pub mod creators;
pub mod handlers;
mod names;
mod reach;
pub mod regions;

use std::str::FromStr;

use common::http::Paging;
use common::{AuditId, CinemaId, CompanyId, Problem, UserId};
use deadpool_postgres::GenericClient;
use serde_json::Value;

use crate::client::Client;
use crate::db;
use crate::fault::Result;

/// A line to write.
pub struct Entry<'a> {
    /// `None`: the system itself, or a person without an account.
    pub actor: Option<UserId>,
    pub action: &'static str,
    pub target: String,
    pub before: Option<Value>,
    pub after: Option<Value>,
    pub address: &'a str,
}

/// Writes a line that only readers of the whole log see.
pub async fn write(db: &impl GenericClient, entry: Entry<'_>) -> Result<()> {
    insert(db, AuditId::new(), entry).await
}

/// Writes a line that the company's owners see too, so it must contain nothing of other companies.
pub async fn write_for(db: &impl GenericClient, company: CompanyId, entry: Entry<'_>) -> Result<()> {
    write_at(db, company, None, entry).await
}

/// As [`write_for`]. With a cinema, its managers see the line too.
pub async fn write_at(
    db: &impl GenericClient,
    company: CompanyId,
    cinema: Option<CinemaId>,
    entry: Entry<'_>,
) -> Result<()> {
    let id = AuditId::new();
    insert(db, id, entry).await?;
    let sql = "INSERT INTO audit_places (line_id, company_id, cinema_id) VALUES ($1, $2, $3)";
    db::run(db, sql, &[&id.0, &company.0, &cinema.map(|cinema| cinema.0)]).await?;
    Ok(())
}

async fn insert(db: &impl GenericClient, AuditId(id): AuditId, entry: Entry<'_>) -> Result<()> {
    let sql = "INSERT INTO audit (id, actor, action, target, before, after, address)
               VALUES ($1, $2, $3, $4, $5, $6, $7)";
    let actor = entry.actor.map(|a| a.0);
    let params: &db::Params<'_> =
        &[&id, &actor, &entry.action, &entry.target, &entry.before, &entry.after, &entry.address];
    db::run(db, sql, params).await?;
    Ok(())
}

/// Writes a line about an account that has no `before` and `after`.
pub async fn write_about(
    db: &impl GenericClient,
    client: &Client,
    actor: Option<UserId>,
    action: &'static str,
    user: UserId,
) -> Result<()> {
    let (target, address) = (user.to_string(), client.address.as_str());
    write(db, Entry { actor, action, target, before: None, after: None, address }).await
}

/// The id in a cursor; 422 for a cursor that this list did not return.
pub fn parse_cursor<T: FromStr>(paging: &Paging) -> std::result::Result<Option<T>, Problem> {
    let Some(text) = paging.after()? else { return Ok(None) };
    text.parse().map(Some).map_err(|_| Problem::invalid("cursor", "is not a cursor of this list"))
}

/// Accepts 1 to 200 characters without control characters: Postgres text cannot contain NUL.
pub fn plain(field: &str, text: String) -> std::result::Result<String, Problem> {
    if (1..=200).contains(&text.chars().count()) && !text.chars().any(char::is_control) {
        Ok(text)
    } else {
        Err(Problem::invalid(field, "must be 1 to 200 characters"))
    }
}
