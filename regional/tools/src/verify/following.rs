//! Tests of the projector: it follows journals by position, catches up after any pause, and never shows
//! uncommitted entries. With several regions a store holds entries that may yet be replaced; these tests
//! write such entries themselves.

use std::time::{Duration, Instant};

use common::JournalId;
use regional::testing::TestRegion;
use tokio_util::sync::CancellationToken;

use super::{Rule, Store, verify};
use engine::testing::journals::{settled_journal, write};

/// Enough for a sweep or two.
const PATIENCE: Duration = Duration::from_secs(30);

async fn number(region: &TestRegion, select: &str, show: JournalId) -> i64 {
    let client = region.app.pool.get().await.unwrap();
    client.query_opt(select, &[&show.0]).await.unwrap().map_or(0, |row| row.get(0))
}

async fn projected(region: &TestRegion, show: JournalId) -> i64 {
    number(region, "SELECT seq FROM projected WHERE show_id = $1", show).await
}

async fn commit(region: &TestRegion, show: JournalId, committed: i64) {
    let client = region.app.pool.get().await.unwrap();
    let update = "UPDATE show_head SET committed = $2 WHERE show_id = $1";
    assert_eq!(client.execute(update, &[&show.0, &committed]).await.unwrap(), 1);
}

async fn wait_for_position(region: &TestRegion, show: JournalId, seq: i64) {
    let deadline = Instant::now() + PATIENCE;
    while projected(region, show).await != seq {
        assert!(Instant::now() < deadline, "the read models are not at {seq}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Checks that the read models are the fold of the committed entries: no more, no less.
async fn fits(region: &TestRegion) {
    let store = Store { region: "eu".into(), pool: region.app.pool.clone() };
    let report = verify(&[store], |_| ()).await.unwrap();
    let wrong: Vec<_> = report.breaches.iter().filter(|breach| breach.rule == Rule::ReadModel).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert_eq!(report.regions["eu"].behind, 0);
}

fn run(region: &TestRegion) -> (CancellationToken, tokio::task::JoinHandle<()>) {
    let stop = CancellationToken::new();
    let task = region.project(&stop);
    (stop, task)
}

#[tokio::test(flavor = "multi_thread")]
async fn uncommitted_entries_are_never_projected() {
    let region = TestRegion::start(None).await;
    let drafts = settled_journal();
    let last = i64::try_from(drafts.len()).unwrap();
    let show = write(&region.app.pool, &drafts).await;
    commit(&region, show, 2).await;
    let (stop, _task) = run(&region);
    // Even after several notifications.
    for _ in 0..3 {
        region.app.projection_queue.add(show);
    }
    wait_for_position(&region, show, 2).await;
    fits(&region).await;
    let tickets = "SELECT count(*) FROM tickets WHERE show_id = $1";
    assert_eq!(number(&region, tickets, show).await, 0, "the tickets come with the third entry and later");
    // The committed mark alone determines how far the projector goes.
    for committed in [3, 4, last - 1] {
        commit(&region, show, committed).await;
        region.app.projection_queue.add(show);
        wait_for_position(&region, show, committed).await;
        fits(&region).await;
    }
    // Without a notification, the sweep finds the entries.
    commit(&region, show, last).await;
    wait_for_position(&region, show, last).await;
    fits(&region).await;
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_returning_follower_catches_up_from_its_position() {
    let region = TestRegion::start(None).await;
    let last = i64::try_from(settled_journal().len()).unwrap();
    let mut shows = Vec::new();
    for _ in 0..20 {
        let show = write(&region.app.pool, &settled_journal()).await;
        commit(&region, show, 4).await;
        shows.push(show);
    }
    let (stop, task) = run(&region);
    for show in &shows {
        wait_for_position(&region, *show, 4).await;
    }
    // The projector stops, some of the journals continue, and another process takes over with nothing but the
    // store.
    stop.cancel();
    task.await.unwrap();
    for show in &shows[5..] {
        commit(&region, *show, last).await;
    }
    let (stop, _task) = run(&region);
    for (at, show) in shows.iter().enumerate() {
        wait_for_position(&region, *show, if at < 5 { 4 } else { last }).await;
    }
    fits(&region).await;
    stop.cancel();
}
