//! Pages of rows of the read models, newest first.

use std::str::FromStr;

use common::{JournalId, Problem};
use jiff::Timestamp;
use serde::de::DeserializeOwned;
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;

use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::sql::Params;

/// Returns up to `limit` + 1 rows. Each region lists only the shows that it owns at present, so that the lists of all
/// regions together contain each row once. The statement's parameters are those of `filters`, then those of the
/// cursor's position, then the limit.
pub async fn owned(
    app: &App,
    statement: &str,
    filters: Params<'_>,
    limit: i64,
    mut after: Option<ListPosition>,
    is_listed: impl Fn(&Row) -> bool,
) -> Result<Vec<Row>, Problem> {
    let wanted = limit + 1;
    let mut found = Vec::new();
    let db = app.db().await?;
    loop {
        let (created_at, own, show) = ListPosition::columns(after.as_ref());
        let mut params = filters.to_vec();
        params.extend([&created_at as &(dyn ToSql + Sync), &own, &show, &wanted]);
        let rows = db.query(statement, &params).await.map_err(db_failed)?;
        let is_last = i64::try_from(rows.len()).is_ok_and(|count| count < wanted);
        after = rows.last().map(ListPosition::of_row);
        found.extend(
            rows.into_iter().filter(|row| app.engine.owns(JournalId(row.get("show_id"))) && is_listed(row)),
        );
        if is_last || i64::try_from(found.len()).is_ok_and(|count| count >= wanted) {
            found.truncate(usize::try_from(wanted).unwrap_or(usize::MAX));
            return Ok(found);
        }
    }
}

/// Parses a cursor into time and id. All lists that are sorted by time, newest first, use it.
pub fn position<T: FromStr>(after: Option<String>) -> Result<Option<(Timestamp, T)>, Problem> {
    let Some(after) = after else { return Ok(None) };
    let parts = after.split_once(' ').and_then(|(at, id)| Some((at.parse().ok()?, id.parse().ok()?)));
    parts.map(Some).ok_or_else(|| Problem::invalid("cursor", "is not a cursor of this list"))
}

/// A row's position in such a list, as the columns of the tables.
pub struct ListPosition {
    created_at: Timestamp,
    own: Vec<u8>,
    show: uuid::Uuid,
}

impl ListPosition {
    pub fn of(created_at: Timestamp, own: [u8; 10], journal: JournalId) -> Self {
        Self { created_at, own: own.to_vec(), show: journal.0 }
    }

    fn of_row(row: &Row) -> Self {
        Self { created_at: row.get("created_at"), own: row.get("own"), show: row.get("show_id") }
    }

    /// The parameters for a statement: time, own part of the id, show.
    pub fn columns(after: Option<&Self>) -> (Option<Timestamp>, Option<&[u8]>, Option<uuid::Uuid>) {
        (after.map(|p| p.created_at), after.map(|p| &*p.own), after.map(|p| p.show))
    }
}

/// Parses an enum's name in the tables, which is the same as in the API.
pub fn named<T: DeserializeOwned>(name: &str) -> anyhow::Result<T> {
    Ok(serde_json::from_value(serde_json::Value::from(name))?)
}
