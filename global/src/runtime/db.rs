//! Runs prepared statements. The SQL itself stands in the module of its subject.

use deadpool_postgres::{GenericClient, Pool};
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;

use super::config::Config;
use super::fault::Result;

pub type Params<'a> = [&'a (dyn ToSql + Sync)];

/// A process that is suspended or cut off in a transaction keeps its locks, and that of the feed stops every logout. So
/// Postgres ends such a session. Its other sessions give up waiting, or each would get the lock in turn and keep it as long.
const RELEASE_LOCKS: &str = "SET idle_in_transaction_session_timeout = '10s'; SET lock_timeout = '10s'";

/// A pool that opens no connection to a standby.
pub fn pool(config: &Config, size: usize) -> anyhow::Result<Pool> {
    let on_connect = migrations::require_primary(RELEASE_LOCKS);
    migrations::pool_with(&config.postgres_url.reveal_setting(), size, Some(on_connect))
}

pub async fn rows(db: &impl GenericClient, sql: &str, params: &Params<'_>) -> Result<Vec<Row>> {
    let statement = db.prepare_cached(sql).await?;
    Ok(db.query(&statement, params).await?)
}

pub async fn row(db: &impl GenericClient, sql: &str, params: &Params<'_>) -> Result<Option<Row>> {
    let statement = db.prepare_cached(sql).await?;
    Ok(db.query_opt(&statement, params).await?)
}

pub async fn one(db: &impl GenericClient, sql: &str, params: &Params<'_>) -> Result<Row> {
    let statement = db.prepare_cached(sql).await?;
    Ok(db.query_one(&statement, params).await?)
}

/// Returns the number of affected rows.
pub async fn run(db: &impl GenericClient, sql: &str, params: &Params<'_>) -> Result<u64> {
    let statement = db.prepare_cached(sql).await?;
    Ok(db.execute(&statement, params).await?)
}

/// As [`run`], without the number.
pub async fn execute(db: &impl GenericClient, sql: &str, params: &Params<'_>) -> Result<()> {
    run(db, sql, params).await.map(drop)
}

#[cfg(test)]
mod tests {
    use common::config::Secret;
    use migrations::testing::TestPostgres;

    use super::*;
    use crate::runtime::feed::lock;

    #[tokio::test]
    async fn a_process_that_falls_silent_in_a_transaction_loses_the_lock_of_the_feed() {
        let postgres = TestPostgres::shared();
        let postgres_url = Secret::new(postgres.create_database("global").await);
        let pool = pool(&Config { postgres_url, ..Config::default() }, 2).unwrap();
        let (mut silent, other) = (pool.get().await.unwrap(), pool.get().await.unwrap());
        let abandoned = silent.transaction().await.unwrap();
        lock(&abandoned).await.unwrap();
        // Both timeouts end at about the same time.
        if let Err(fault) = lock(&other).await {
            assert_eq!(fault.into_problem().status, 503);
            lock(&other).await.unwrap();
        }
        assert!(abandoned.commit().await.is_err());

        let timed_out = other.batch_execute("DO $$ BEGIN RAISE lock_not_available; END $$").await;
        assert_eq!(crate::runtime::fault::Fault::from(timed_out.unwrap_err()).into_problem().status, 503);
    }
}
