//! The table `event_outbox`. A row has the events of a whole pass of the projector, so a sale costs no row of its own.

use bytes::Bytes;
use common::events::{MAX_AGE, MOST_PER_CALL};
use common::proto::events::{Batch, Event};
use deadpool_postgres::GenericClient;
use jiff::Timestamp;
use prost::Message;
use tokio_postgres::Error;

/// A backup of `global` up to this age can be restored without a loss of events.
const KEPT_DAYS: i32 = 7;

/// A row ends when it reaches one of these sizes, so that it fits into a call.
const ROW_EVENTS: usize = MOST_PER_CALL / 4;
const ROW_BYTES: usize = 256 << 10;
const CALL_BYTES: i64 = 2 << 20;

/// The time of the oldest events that `global` accepts.
fn oldest_micros() -> i64 {
    (common::clock::present() - MAX_AGE).as_microsecond()
}

/// Writes events in the caller's transaction.
pub async fn put(db: &impl GenericClient, mut events: Vec<Event>) -> Result<(), Error> {
    let oldest = oldest_micros();
    events.retain(|event| event.at_micros >= oldest);
    let (mut events, mut batch, mut bytes) = (events.into_iter(), Batch::default(), 0);
    while let Some(event) = events.next() {
        bytes += event.data.len();
        batch.events.push(event);
        if events.as_slice().is_empty() || batch.events.len() >= ROW_EVENTS || bytes >= ROW_BYTES {
            let insert =
                db.prepare_cached("INSERT INTO event_outbox (events, batch) VALUES ($1, $2)").await?;
            let count = i32::try_from(batch.events.len()).expect("a row's events");
            db.execute(&insert, &[&count, &batch.encode_to_vec()]).await?;
            (batch, bytes) = (Batch::default(), 0);
        }
    }
    Ok(())
}

pub(super) struct Due {
    pub id: i64,
    /// Without those that are too old to be sent.
    pub events: Vec<Event>,
    /// Whether no further row is due.
    pub is_last: bool,
}

/// The oldest due rows that fit into one call.
pub(super) async fn due(db: &impl GenericClient) -> anyhow::Result<Vec<Due>> {
    let select = "
        SELECT id, batch, is_last, (SELECT min(at) FROM events_begin)
          FROM (SELECT id, due_at, batch, lead(id) OVER w IS NULL AS is_last, sum(events) OVER w AS events,
                       sum(octet_length(batch)) OVER w - octet_length(batch) AS bytes_before
                  FROM event_outbox WHERE sent_at IS NULL AND due_at <= now()
                WINDOW w AS (ORDER BY due_at, id) ORDER BY due_at, id LIMIT 500) AS due
         WHERE events <= $1 AND bytes_before < $2 ORDER BY due_at, id";
    let most = i64::try_from(MOST_PER_CALL)?;
    let rows = db.query(&db.prepare_cached(select).await?, &[&most, &CALL_BYTES]).await?;
    let read = |row: &tokio_postgres::Row| {
        let begin = row.try_get::<_, Option<Timestamp>>(3)?.map_or(0, Timestamp::as_microsecond);
        let oldest = begin.max(oldest_micros());
        let Batch { mut events } = Batch::decode(Bytes::copy_from_slice(row.try_get(1)?))?;
        events.retain(|event| event.at_micros >= oldest);
        Ok(Due { id: row.try_get(0)?, events, is_last: row.try_get(2)? })
    };
    rows.iter().map(read).collect()
}

pub(super) async fn mark_sent(db: &impl GenericClient, ids: &[i64], receipt: &str) -> Result<(), Error> {
    // Not cached: a plan from the time of an empty table would read all of it.
    let update = "UPDATE event_outbox SET sent_at = now(), receipt = $2 WHERE id = ANY ($1)";
    db.execute(update, &[&ids, &receipt]).await.map(drop)
}

/// The row waits as long again as it has since `since`.
pub(super) async fn postpone(db: &impl GenericClient, id: i64, since: Timestamp) -> Result<(), Error> {
    let update = "UPDATE event_outbox SET due_at = now() + greatest(now() - $2::timestamptz, '1 second') WHERE id = $1";
    db.execute(&db.prepare_cached(update).await?, &[&id, &since]).await.map(drop)
}

/// The newest receipt, or an empty text. Two processes can record theirs in the wrong order.
pub(super) async fn receipt(db: &impl GenericClient) -> Result<String, Error> {
    let select = r#"SELECT coalesce(max(receipt COLLATE "C"), '') FROM event_outbox
                     WHERE sent_at BETWEEN (SELECT max(sent_at) FROM event_outbox) - interval '10 seconds' AND 'infinity'"#;
    db.query_one(&db.prepare_cached(select).await?, &[]).await?.try_get(0)
}

/// Makes all sent rows due again, and returns their number.
pub(super) async fn unsend(db: &impl GenericClient) -> Result<u64, Error> {
    db.execute("UPDATE event_outbox SET sent_at = NULL, receipt = NULL WHERE sent_at IS NOT NULL", &[]).await
}

pub(super) async fn purge(db: &impl GenericClient) -> Result<(), Error> {
    let delete = "DELETE FROM event_outbox WHERE sent_at < now() - make_interval(days => $1)";
    db.execute(delete, &[&KEPT_DAYS]).await.map(drop)
}

/// The number of due events, and for how many seconds the oldest has been due.
pub(super) async fn waiting(db: &impl GenericClient) -> Result<(i64, i64), Error> {
    let select =
        "SELECT coalesce(sum(events), 0), coalesce(extract(epoch FROM now() - min(due_at)), 0)::bigint
                    FROM event_outbox WHERE sent_at IS NULL AND due_at <= now()";
    let row = db.query_one(&db.prepare_cached(select).await?, &[]).await?;
    Ok((row.try_get(0)?, row.try_get(1)?))
}
