//! The table `events`. Statements whose best plan depends on their values or on the table's size are not cached.

use std::collections::HashSet;

use common::events::KEPT_DAYS;
use common::{CinemaId, CompanyId, EventId};
use deadpool_postgres::{GenericClient, Transaction};
use jiff::Timestamp;
use serde::Serialize;
use serde_json::value::RawValue;
use uuid::Uuid;

use super::cursor::Cursor;
use super::reach::Reach;
use crate::runtime::db;
use crate::runtime::fault::Result;

const WRITER_LOCK: i64 = 0x6d61_7271_6576_6e74;
/// The most rows that one statement examines or deletes.
const MOST_ROWS: i64 = 50_000;

/// Something that has happened. It is also the body of its webhook.
#[derive(Serialize, utoipa::ToSchema)]
pub struct ListedEvent {
    pub id: EventId,
    /// The name of one of this document's webhooks. Later releases can add types.
    #[serde(rename = "type")]
    #[schema(example = "order.confirmed")]
    pub kind: String,
    /// When it happened.
    pub timestamp: Timestamp,
    pub company_id: CompanyId,
    pub cinema_id: CinemaId,
    /// As the webhook of the type describes it.
    #[schema(value_type = std::collections::HashMap<String, serde_json::Value>)]
    pub data: Box<RawValue>,
}

/// Appends those events that are not stored yet. The lock lasts until the commit, so positions become visible in order.
pub async fn append(db: &Transaction<'_>, mut events: Vec<ListedEvent>) -> Result<()> {
    if events.is_empty() {
        return Ok(());
    }
    db::run(db, "SELECT pg_advisory_xact_lock($1)", &[&WRITER_LOCK]).await?;
    let ids: Vec<Uuid> = events.iter().map(|event| event.id.0).collect();
    let known = db.query("SELECT id FROM events WHERE id = ANY ($1)", &[&ids]).await?;
    let mut known: HashSet<Uuid> = known.iter().map(|row| row.get(0)).collect();
    events.retain(|event| known.insert(event.id.0));
    if events.is_empty() {
        return Ok(());
    }
    let ids: Vec<Uuid> = events.iter().map(|event| event.id.0).collect();
    let companies: Vec<Uuid> = events.iter().map(|event| event.company_id.0).collect();
    let cinemas: Vec<Uuid> = events.iter().map(|event| event.cinema_id.0).collect();
    let kinds: Vec<&str> = events.iter().map(|event| event.kind.as_str()).collect();
    let bodies: Vec<String> =
        events.iter().map(|event| serde_json::to_string(event).expect("plain data")).collect();
    let insert = "INSERT INTO events (position, stored_at, id, company_id, cinema_id, type, body)
                  SELECT (SELECT coalesce(max(position), 0) FROM events) + n, (SELECT clock_timestamp()),
                         id, company_id, cinema_id, type, body
                    FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::text[], $5::text[])
                    WITH ORDINALITY AS b (id, company_id, cinema_id, type, body, n)";
    db::execute(db, insert, &[&ids, &companies, &cinemas, &kinds, &bodies]).await
}

/// The position and the cursor of the last event up to `position`.
pub async fn last(db: &impl GenericClient, position: i64) -> Result<(i64, Cursor)> {
    let select =
        "SELECT position, stored_at, id FROM events WHERE position <= $1 ORDER BY position DESC LIMIT 1";
    Ok(db::row(db, select, &[&position]).await?.map_or((0, Cursor::START), |row| {
        (row.get(0), Cursor { stored_micros: row.get::<_, Timestamp>(1).as_microsecond(), id: row.get(2) })
    }))
}

/// `None` if the cursor's event was deleted, or lost in a restore.
pub async fn position_of(db: &impl GenericClient, cursor: Cursor) -> Result<Option<i64>> {
    if cursor == Cursor::START {
        let select = "SELECT coalesce(min(position), 1) = 1 FROM events";
        return Ok(db::one(db, select, &[]).await?.get::<_, bool>(0).then_some(0));
    }
    let row = db::row(db, "SELECT position, stored_at FROM events WHERE id = $1", &[&cursor.id]).await?;
    Ok(row
        .filter(|row| row.get::<_, Timestamp>(1).as_microsecond() == cursor.stored_micros)
        .map(|row| row.get(0)))
}

/// How far towards `upto` one request may search, so that a filter which matches little cannot occupy the database.
pub async fn horizon(db: &impl GenericClient, reach: &Reach, after: i64, upto: i64) -> Result<i64> {
    if upto - after <= MOST_ROWS {
        return Ok(upto);
    }
    let select = "SELECT position FROM events WHERE position > $1 AND ($2::uuid IS NULL OR company_id = $2)
                   ORDER BY position OFFSET $3 LIMIT 1";
    let row = db.query_opt(select, &[&after, &reach.company.map(|id| id.0), &MOST_ROWS]).await?;
    Ok(row.map_or(upto, |row| upto.min(row.get(0))))
}

/// The positions and bodies of the first events in `(after, upto]`.
pub async fn read(
    db: &impl GenericClient,
    reach: &Reach,
    kinds: Option<&str>,
    (after, upto): (i64, i64),
    limit: i64,
) -> Result<Vec<(i64, String)>> {
    let select = "SELECT position, body FROM events
                   WHERE position > $1 AND position <= $2
                     AND ($3::uuid IS NULL OR company_id = $3) AND ($4::uuid IS NULL OR cinema_id = $4)
                     AND ($5::bytea[] IS NULL OR substring(uuid_send(cinema_id) FROM 15) = ANY ($5))
                     AND ($6::text IS NULL OR type = ANY (string_to_array($6, ',')))
                   ORDER BY position LIMIT $7";
    let (company, cinema) = (reach.company.map(|id| id.0), reach.cinema.map(|id| id.0));
    let rows = db.query(select, &[&after, &upto, &company, &cinema, &reach.homes, &kinds, &limit]).await?;
    Ok(rows.iter().map(|row| (row.get(0), row.get(1))).collect())
}

/// Deletes expired events from the start of the list. The last of them stays, so that no position is used twice, and the
/// cursor of a reader that has missed nothing outlasts a closed season.
pub async fn purge(db: &impl GenericClient) -> Result<()> {
    let delete = "
        WITH ends AS (SELECT min(position) AS low, least(max(position), min(position) + $2) AS high FROM events)
        DELETE FROM events WHERE position >= (SELECT low FROM ends) AND position < coalesce(
            (SELECT position - 1 FROM events
              WHERE position <= (SELECT high FROM ends) AND stored_at > now() - make_interval(days => $1)
              ORDER BY position LIMIT 1),
            (SELECT high FROM ends))";
    while db.execute(delete, &[&KEPT_DAYS, &MOST_ROWS]).await? == MOST_ROWS.unsigned_abs() {}
    Ok(())
}

#[cfg(test)]
mod tests {
    use migrations::testing::TestPostgres;

    use super::*;

    #[tokio::test]
    async fn only_cursors_that_would_miss_events_expire() {
        let postgres = TestPostgres::shared();
        let pool = migrations::pool(&postgres.create_migrated("events", migrations::Schema::Global).await, 1)
            .unwrap();
        let db = pool.get().await.unwrap();
        purge(&db).await.unwrap();
        let fill = "INSERT INTO events SELECT n, now() - make_interval(days => age), gen_random_uuid(), gen_random_uuid(),
                           gen_random_uuid(), '', '' FROM unnest(ARRAY[33, 32, 31, 29, 0]) WITH ORDINALITY AS t (age, n)";
        db.batch_execute(fill).await.unwrap();
        let mut cursors = Vec::new();
        for position in 0..=5 {
            cursors.push(last(&db, position).await.unwrap().1);
        }
        let valid = async || {
            let mut positions = Vec::new();
            for cursor in &cursors {
                positions.extend(position_of(&db, *cursor).await.unwrap());
            }
            positions
        };
        assert_eq!(valid().await, [0, 1, 2, 3, 4, 5]);
        purge(&db).await.unwrap();
        assert_eq!(valid().await, [3, 4, 5]);
        db.batch_execute("UPDATE events SET stored_at = now() - interval '1 year'").await.unwrap();
        purge(&db).await.unwrap();
        assert_eq!((last(&db, 4).await.unwrap().0, last(&db, i64::MAX).await.unwrap().0), (0, 5));
    }
}
