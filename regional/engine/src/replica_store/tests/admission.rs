//! The start of a process on a store whose position is lower than the one in the registry.

use std::time::Duration;

use migrations::Schema;
use migrations::testing::TestPostgres;

use super::*;
use crate::run::admit;
use crate::session::Keeper;
use crate::session::caught_up::CaughtUp;
use crate::session::tests::{Voter, announced, eventually};

/// The guard and the pool of a new process.
fn process(server: &TestPostgres) -> (Guard, Pool) {
    let guard = Guard::default();
    let pool = migrations::pool_with(&server.url("eu"), 4, Some(guard.hook())).unwrap();
    (guard, pool)
}

async fn until_admitted(voter: &Voter, (guard, pool): &(Guard, Pool)) -> (u64, Vec<String>) {
    let mut refusals = Vec::new();
    let deadline = std::time::Instant::now() + PATIENCE;
    loop {
        match admit(&voter.registry, &announced("eu"), guard, pool).await {
            Ok(session) => return (session, refusals),
            Err(error) => refusals.push(format!("{error:#}")),
        }
        assert!(std::time::Instant::now() < deadline, "{refusals:?}");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

async fn on_blocking_thread(
    mut server: TestPostgres,
    change: impl FnOnce(&mut TestPostgres) + Send + 'static,
) -> TestPostgres {
    let changed = tokio::task::spawn_blocking(move || {
        change(&mut server);
        server
    });
    changed.await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn starting_on_an_older_store_raises_the_incarnation_first() {
    let voter = Voter::start();
    let server = tokio::task::spawn_blocking(TestPostgres::start).await.unwrap();
    server.create_migrated("eu", Schema::Regional).await;
    let (keep, kept) = std::sync::mpsc::channel();
    let server = on_blocking_thread(server, move |server| keep.send(server.snapshot()).unwrap()).await;
    let snapshot = kept.recv().unwrap();

    // The first process reports the store's position with its heartbeats.
    let first = process(&server);
    let (session, _) = until_admitted(&voter, &first).await;
    assert_eq!(first.0.incarnation(), 0);
    let (guard, pool) = first.clone();
    let stop = tokio_util::sync::CancellationToken::new();
    let keeper = Keeper {
        registry: voter.registry.clone(),
        announced: announced("eu"),
        pool,
        guard: guard.clone(),
        caught_up: CaughtUp::default(),
    };
    keeper.start(session, stop.clone());
    let before = guard.mark().unwrap();
    eventually("the guard knows a higher position", || {
        guard.mark().is_some_and(|mark| mark.flushed > before.flushed)
    })
    .await;
    tokio::time::timeout(PATIENCE, async {
        // Waits until the registry has the higher position, too.
        loop {
            let beat = raft::client::HeartbeatReport { healthy: true, caught_up: true };
            let eu = region("eu");
            let marked =
                voter.registry.send_heartbeat(session, &eu, beat, None, Duration::from_secs(1)).await;
            if marked.is_ok_and(|marked| marked.highest.is_some_and(|mark| mark.flushed > before.flushed)) {
                return;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    })
    .await
    .unwrap();
    stop.cancel();

    // After a crash that lost nothing, the next process is admitted at once.
    let server = on_blocking_thread(server, TestPostgres::crash_and_restart).await;
    let second = process(&server);
    let (_, refusals) = until_admitted(&voter, &second).await;
    assert_eq!((refusals, second.0.incarnation()), (vec![], 0));

    let server = on_blocking_thread(server, move |server| server.restore(&snapshot)).await;
    let third = process(&server);
    let (session, refusals) = until_admitted(&voter, &third).await;
    assert_eq!(refusals.len(), 1, "{refusals:?}");
    assert!(refusals[0].contains("went back in time"), "{refusals:?}");
    assert_eq!((third.0.incarnation(), third.0.lost()), (1, None));
    eventually("the new incarnation", || voter.view.incarnation(&region("eu")) == 1).await;
    assert!(voter.view.sessions().iter().any(|open| open.no == session));

    // From now on the store is compared with positions of its new incarnation only.
    let fourth = process(&server);
    let (_, refusals) = until_admitted(&voter, &fourth).await;
    assert_eq!((refusals, fourth.0.incarnation()), (vec![], 1));
}
