//! The outbox for audit lines in the region's Postgres.

use common::{AuditId, CinemaId, UserId};
use deadpool_postgres::GenericClient;
use jiff::Timestamp;
use serde_json::Value;
use tokio_postgres::types::ToSql;
use uuid::Uuid;

use super::Line;

/// Ignores known ids: lines of events are written again when read models are rebuilt, or when another process folds
/// the same entry.
const PUT: &str = "
INSERT INTO audit_outbox (id, at, actor, action, target, before, after, address, region, due_at, cinema_id)
SELECT b.*, now() + make_interval(secs => $10), $11::uuid
  FROM unnest($1::uuid[], $2::timestamptz[], $3::uuid[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[],
              $9::text[])
    AS b (id, at, actor, action, target, before, after, address, region)
    ON CONFLICT (id) DO NOTHING";

/// Writes lines in the caller's transaction. Wake the sender after the transaction has committed.
pub async fn put(
    client: &impl GenericClient,
    lines: &[Line<impl AsRef<str>>],
) -> Result<(), tokio_postgres::Error> {
    insert(client, lines, 0.0, None).await
}

/// Like [`put`], for lines whose cinema is known. Their target may not tell it, as that of a deleted hall does not.
pub async fn put_for(
    client: &impl GenericClient,
    cinema: Option<CinemaId>,
    lines: &[Line<impl AsRef<str>>],
) -> Result<(), tokio_postgres::Error> {
    insert(client, lines, 0.0, cinema).await
}

/// The lines are not sent before `secs` seconds have passed.
pub(super) async fn insert(
    client: &impl GenericClient,
    lines: &[Line<impl AsRef<str>>],
    secs: f64,
    cinema: Option<CinemaId>,
) -> Result<(), tokio_postgres::Error> {
    if lines.is_empty() {
        return Ok(());
    }
    let text = |value: &Option<Value>| value.as_ref().map(Value::to_string);
    let ids: Vec<Uuid> = lines.iter().map(|line| line.id.0).collect();
    let at: Vec<Timestamp> = lines.iter().map(|line| line.at).collect();
    let actors: Vec<Option<Uuid>> = lines.iter().map(|line| line.actor.map(|actor| actor.0)).collect();
    let actions: Vec<&str> = lines.iter().map(|line| line.action.as_ref()).collect();
    let targets: Vec<&str> = lines.iter().map(|line| line.target.as_str()).collect();
    let before: Vec<Option<String>> = lines.iter().map(|line| text(&line.before)).collect();
    let after: Vec<Option<String>> = lines.iter().map(|line| text(&line.after)).collect();
    let addresses: Vec<&str> = lines.iter().map(|line| line.address.as_str()).collect();
    let regions: Vec<&str> = lines.iter().map(|line| line.region.as_str()).collect();
    let cinema = cinema.map(|id| id.0);
    let params: [&(dyn ToSql + Sync); 11] =
        [&ids, &at, &actors, &actions, &targets, &before, &after, &addresses, &regions, &secs, &cinema];
    client.execute(&client.prepare_cached(PUT).await?, &params).await?;
    Ok(())
}

/// Adds the outcome of a registry command and makes its line due.
pub(super) async fn settle(
    client: &impl GenericClient,
    id: AuditId,
    after: &Value,
) -> Result<(), tokio_postgres::Error> {
    let update = "UPDATE audit_outbox SET after = $2, due_at = now() WHERE id = $1";
    client.execute(&client.prepare_cached(update).await?, &[&id.0, &after.to_string()]).await?;
    Ok(())
}

/// Deletes lines that `global` has stored, or that record no change.
pub(super) async fn delete(client: &impl GenericClient, ids: &[Uuid]) -> Result<(), tokio_postgres::Error> {
    let delete = "DELETE FROM audit_outbox WHERE id = ANY($1) AND refused_at IS NULL";
    client.execute(&client.prepare_cached(delete).await?, &[&ids]).await?;
    Ok(())
}

pub(super) async fn mark_refused(
    client: &impl GenericClient,
    ids: &[Uuid],
) -> Result<(), tokio_postgres::Error> {
    let update = "UPDATE audit_outbox SET refused_at = now() WHERE id = ANY($1)";
    client.execute(&client.prepare_cached(update).await?, &[&ids]).await?;
    Ok(())
}

/// A line that is ready to be sent.
pub(super) struct Due {
    pub id: Uuid,
    pub at: Timestamp,
    pub actor: Option<UserId>,
    pub action: String,
    pub target: String,
    pub before: Option<String>,
    pub after: Option<String>,
    pub address: String,
    pub region: String,
    pub cinema: Option<Uuid>,
}

/// Returns the oldest due lines, at most `most`.
pub(super) async fn due(client: &impl GenericClient, most: i64) -> Result<Vec<Due>, tokio_postgres::Error> {
    let select =
        "SELECT id, at, actor, action, target, before, after, address, region, cinema_id FROM audit_outbox
                   WHERE refused_at IS NULL AND due_at <= now() ORDER BY due_at, id LIMIT $1";
    let rows = client.query(&client.prepare_cached(select).await?, &[&most]).await?;
    let due = |row: &tokio_postgres::Row| {
        Ok(Due {
            id: row.try_get("id")?,
            at: row.try_get("at")?,
            actor: row.try_get::<_, Option<Uuid>>("actor")?.map(UserId),
            action: row.try_get("action")?,
            target: row.try_get("target")?,
            before: row.try_get("before")?,
            after: row.try_get("after")?,
            address: row.try_get("address")?,
            region: row.try_get("region")?,
            cinema: row.try_get("cinema_id")?,
        })
    };
    rows.iter().map(due).collect()
}

/// Returns the number of waiting lines, the age of the oldest in seconds, and the number of refused lines.
pub(super) async fn waiting(client: &impl GenericClient) -> Result<(i64, f64, i64), tokio_postgres::Error> {
    let select = "SELECT count(*) FILTER (WHERE refused_at IS NULL),
                         coalesce(extract(epoch FROM now() - min(due_at) FILTER (WHERE refused_at IS NULL)), 0)::float8,
                         count(*) FILTER (WHERE refused_at IS NOT NULL) FROM audit_outbox";
    let row = client.query_one(&client.prepare_cached(select).await?, &[]).await?;
    Ok((row.try_get(0)?, row.try_get(1)?, row.try_get(2)?))
}
