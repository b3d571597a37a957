//! Switchovers of the only region's Postgres to a real standby, and a restore below open connections.

use deadpool_postgres::Pool;
use tokio::task::block_in_place;

use crate::leaders::CommandResult;
use crate::session::guard::Guard;
use crate::testing::{database, deps, reserve_seat, show, wait_until};
use crate::{Deps, Engine};

fn process(url: &str, has_standby: bool) -> (Guard, Pool) {
    let guard = Guard::new(has_standby);
    let pool = migrations::pool_with(url, 4, Some(guard.hook())).unwrap();
    (guard, pool)
}

async fn beat((guard, pool): &(Guard, Pool)) {
    guard.record_present(&pool.get().await.unwrap()).await.unwrap();
}

/// Waits until the process has reached the server again, and returns whether it found a loss.
async fn finds_loss((guard, pool): &(Guard, Pool)) -> bool {
    wait_until("a connection", || async { guard.check(pool, None).await.is_ok() || guard.lost().is_some() })
        .await;
    guard.lost().is_some()
}

#[tokio::test(flavor = "multi_thread")]
async fn sales_continue_on_a_synchronous_standby_only_with_the_setting() {
    let (primary, url) = database(true).await;
    let standby = block_in_place(|| primary.standby());
    let admin = migrations::pool(&url, 1).unwrap().get().await.unwrap();
    for statement in ["ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()"] {
        admin.batch_execute(statement).await.unwrap();
    }
    let synchronous = "SELECT 1 FROM pg_stat_replication WHERE sync_state = 'sync'";
    wait_until("the standby", || async { admin.query_opt(synchronous, &[]).await.unwrap().is_some() }).await;
    let url = url.replace("/region", &format!(",127.0.0.1:{}/region", standby.port()));
    let (with_setting, without) = (process(&url, true), process(&url, false));
    let (guard, pool) = with_setting.clone();
    let engine = Engine::start(Deps { guard, pool, ..deps(&url, 1) });
    let show = show(&engine).await;
    let sell = async |seat: &str, key: u8| {
        let result = engine.leaders.execute(show, reserve_seat(show, seat, Some([key; 16]))).await;
        result.ok().map(|(_, result)| matches!(result, CommandResult::Done { .. }))
    };
    assert_eq!(sell("A1", 1).await, Some(true));
    beat(&with_setting).await;
    beat(&without).await;
    let reported = with_setting.0.reported();

    block_in_place(|| drop(primary));
    standby.promote().await;
    assert!(finds_loss(&without).await);
    assert!(!finds_loss(&with_setting).await);
    assert_eq!(with_setting.0.mark().map(|mark| mark.timeline), Some(2));
    wait_until("a sale", || async { sell("A2", 2).await == Some(true) }).await;
    assert_eq!(sell("A1", 3).await, Some(false));

    // Processes that start later compare with the registry's position.
    let (guard, pool) = process(&url, true);
    guard.check(&pool, reported).await.unwrap();
    // To them, a recovery to an earlier point in time differs from a switchover only by a record that is missing.
    let later = reported.map(|mark| crate::session::guard::StoreMark { flushed: mark.flushed + 1, ..mark });
    assert!(guard.check(&pool, later).await.is_err() && guard.lost().is_some());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_heartbeat_finds_tables_that_a_restore_has_replaced() {
    let (_server, url) = database(false).await;
    let running = process(&url, false);
    beat(&running).await;
    beat(&running).await;
    assert!(running.0.lost().is_none());
    let replace = "
        DO $$ DECLARE dumped text := obj_description('store_timelines'::regclass, 'pg_class'); BEGIN
            DROP TABLE store_timelines;
            CREATE TABLE store_timelines ();
            EXECUTE format('COMMENT ON TABLE store_timelines IS %L', dumped);
        END $$";
    running.1.get().await.unwrap().batch_execute(replace).await.unwrap();
    beat(&running).await;
    assert!(running.0.lost().is_some());
}
