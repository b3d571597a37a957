//! Drops a year: first its partition of the entries, then the remaining rows of its journals, a few at a time.

use std::time::{Duration, Instant};

use anyhow::Context;
use engine::journal::years;
use jiff::Timestamp;
use replication::Ballot;
use serde::Serialize;

use crate::verify::Store;

/// The number of journals whose remaining rows one transaction removes.
const AT_ONCE: i64 = 200;

#[derive(Clone, Debug, Serialize)]
pub struct Dropped {
    pub year: i16,
    /// How long the journal's table was locked.
    pub locked: Duration,
    /// Journals whose tombstones and lists were removed.
    #[serde(rename = "shows")]
    pub journals: u64,
}

/// Drops a year that is over at `now`, if every journal created in it is archived. A repeated call continues
/// after an interruption.
pub async fn drop_year(store: &Store, year: i16, now: Timestamp) -> anyhow::Result<Dropped> {
    anyhow::ensure!(year < years::year_of(now), "{year} is not over");
    let locked = detach(store, year).await?;
    let mut journals = 0;
    loop {
        match rest(store, year).await? {
            0 => return Ok(Dropped { year, locked, journals }),
            some => journals += some,
        }
    }
}

async fn detach(store: &Store, year: i16) -> anyhow::Result<Duration> {
    if !years::present(&store.pool).await?.contains(&year) {
        return Ok(Duration::ZERO);
    }
    let part = format!("show_journal_y{year}");
    let mut client = store.pool.get().await?;
    let transaction = client.transaction().await?;
    // A waiting lock delays all later ones. It is better to fail, so that the caller can try again.
    transaction.batch_execute("SET LOCAL lock_timeout = '2s'").await?;
    let started = Instant::now();
    let lock = format!("LOCK TABLE show_journal, {part} IN ACCESS EXCLUSIVE MODE");
    transaction.batch_execute(&lock).await.context("the journal is busy; try again")?;
    let count = "SELECT count(*) FROM show_head WHERE show_id >= journal_year_floor($1)
                    AND show_id < journal_year_floor($1 + 1) AND promised_epoch < $2 AND seq > 0";
    let archived = i64::try_from(Ballot::ARCHIVED.epoch)?;
    let left: i64 = transaction.query_one(count, &[&i32::from(year), &archived]).await?.get(0);
    anyhow::ensure!(left == 0, "{left} shows of {year} are not archived; nothing was dropped");
    let exists = format!("SELECT EXISTS (SELECT FROM {part})");
    let entries: bool = transaction.query_one(&exists, &[]).await?.get(0);
    anyhow::ensure!(!entries, "{year} has entries without a show; run `marquee verify`. Nothing was dropped");
    transaction
        .batch_execute(&format!("ALTER TABLE show_journal DETACH PARTITION {part}; DROP TABLE {part}"))
        .await?;
    transaction.commit().await?;
    Ok(started.elapsed())
}

/// Removes the remaining rows of some journals of the year. Returns the number of these journals.
async fn rest(store: &Store, year: i16) -> anyhow::Result<u64> {
    let mut client = store.pool.get().await?;
    let transaction = client.transaction().await?;
    let select = "SELECT show_id FROM show_head
                   WHERE show_id >= journal_year_floor($1) AND show_id < journal_year_floor($1 + 1)
                     AND (promised_epoch = $2 OR seq = 0) ORDER BY show_id LIMIT $3 FOR UPDATE";
    let archived = i64::try_from(Ballot::ARCHIVED.epoch)?;
    let rows = transaction.query(select, &[&i32::from(year), &archived, &AT_ONCE]).await?;
    let journals: Vec<uuid::Uuid> = rows.iter().map(|row| row.get(0)).collect();
    for (table, column) in [
        ("tickets", "show_id"),
        ("refunds", "show_id"),
        ("hall_bookings", "show_id"),
        ("reservations", "show_id"),
        ("payments", "show_id"),
        ("movements", "show_id"),
        ("used_cancellations", "show_id"),
        ("waiting_entries", "show_id"),
        ("shows", "id"),
        ("projected", "show_id"),
        ("snapshots", "show_id"),
        ("show_head", "show_id"),
    ] {
        transaction.execute(&format!("DELETE FROM {table} WHERE {column} = ANY($1)"), &[&journals]).await?;
    }
    transaction.commit().await?;
    Ok(journals.len() as u64)
}
