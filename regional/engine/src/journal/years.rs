//! The partitions of `show_journal`: one per year, by the time in a journal's id (V4 of the schema explains why). This year's and
//! the next two years' exist in advance.
//!
//! Invariant: a missing partition loses no entries, because the default partition takes them. But these entries cannot
//! be removed by dropping a partition, so a warning and a metric report them.

use std::time::Duration;

use anyhow::Context;
use common::tasks::Task;
use deadpool_postgres::Pool;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use tokio_util::sync::CancellationToken;

use crate::metrics::Metrics;

/// The number of future years with a partition. One would suffice, because no journal's id has a future time.
const AHEAD: i16 = 2;

/// How often missing partitions are created.
const PERIOD: Duration = Duration::from_secs(3_600);

/// The year of the partition for `at`, in UTC.
pub fn year_of(at: Timestamp) -> i16 {
    at.to_zoned(TimeZone::UTC).year()
}

/// Creates the partition of `year`. Returns false if it exists already.
pub async fn make(pool: &Pool, year: i16) -> anyhow::Result<bool> {
    let mut client = pool.get().await?;
    let transaction = client.transaction().await?;
    // Attaching waits for transactions that use the default partition, and later ones would queue behind it.
    transaction.batch_execute("SET LOCAL lock_timeout = '2s'").await?;
    let made = transaction.query_one("SELECT make_journal_year($1)", &[&i32::from(year)]).await?.get(0);
    transaction.commit().await?;
    Ok(made)
}

/// The years that have a partition, oldest first.
pub async fn present(pool: &Pool) -> anyhow::Result<Vec<i16>> {
    let select = "SELECT c.relname FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid
                   WHERE i.inhparent = 'show_journal'::regclass ORDER BY c.relname";
    let rows = pool.get().await?.query(select, &[]).await?;
    let names = rows.iter().map(|row| row.get::<_, String>(0));
    Ok(names.filter_map(|name| name.strip_prefix("show_journal_y")?.parse().ok()).collect())
}

/// Whether the default partition has entries.
pub async fn has_strays(pool: &Pool) -> anyhow::Result<bool> {
    let select = "SELECT EXISTS (SELECT FROM show_journal_other)";
    Ok(pool.get().await?.query_one(select, &[]).await?.get(0))
}

/// Creates the missing partitions from the year of `now` on. Returns whether the default partition still has entries.
pub async fn keep(pool: &Pool, now: Timestamp) -> anyhow::Result<bool> {
    let (this, there) = (year_of(now), present(pool).await?);
    for year in (this..=this + AHEAD).filter(|year| !there.contains(year)) {
        if make(pool, year).await.with_context(|| format!("cannot create the partition of {year}"))? {
            tracing::info!(year, "created a partition of the journal");
        }
    }
    has_strays(pool).await
}

/// Creates missing partitions immediately, and then periodically until `stop`.
pub async fn run(pool: Pool, metrics: Metrics, stop: CancellationToken) {
    let pass = || async {
        let strays = keep(&pool, common::clock::now()).await.context("cannot maintain the partitions")?;
        metrics.journal_strays.set(strays.into());
        if strays {
            tracing::warn!("the journal's default partition show_journal_other has entries");
        }
        Ok(())
    };
    Task::every("journal_partitions", PERIOD).run(&stop, pass).await;
}
