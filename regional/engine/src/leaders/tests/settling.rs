//! A change of replicas is settled without an entry if the journal is empty. Only majorities of both sets can prove that.

use super::platform::{NAMES, Platform};
use super::*;

fn changed(id: ShowId, owner: &str, prior: Vec<RegionName>) -> JournalRecord {
    let replicas = vec![region(owner), region("us")];
    JournalRecord { id: id.into(), home: region("eu"), owner: region(owner), epoch: 2, replicas, prior }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_journal_that_only_the_owner_lacks_is_not_empty() {
    let platform = Platform::start().await;
    platform.set_partitioned("ap", true);
    let id = platform.show().await;
    platform.booked("eu", id, "A1").await;
    for engine in platform.engines.values() {
        engine.view.note(changed(id, "ap", NAMES.map(region).to_vec()));
    }
    platform.cut("ap", "us", false);
    let leaders = &platform.engines["ap"].leaders;
    wait_until("ap has the reservation", async || {
        let led = leaders.led_or_proven_empty(id.into()).await;
        assert!(!matches!(led, Err(LeaderError::NoJournal)));
        led.map(Handle::<Show>::new).is_ok_and(|handle| handle.read(Show::counts) == [7, 1, 0, 0])
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_attempt_of_an_earlier_epoch_does_not_prove_that_a_journal_is_empty() {
    let (_server, url) = database(false).await;
    let engine = start_engine(&url, 1);
    let (id, _) = new_show();
    owned_by(&engine, id, "eu", 1);
    let mut client = engine.pool.get().await.unwrap();
    let lock = client.transaction().await.unwrap();
    lock.batch_execute("LOCK TABLE show_head").await.unwrap();
    // Starts an attempt of epoch 1, which continues to wait for the lock.
    let _ = tokio::time::timeout(Duration::from_millis(200), engine.leaders.get(id)).await;

    engine.view.note(changed(id, "eu", vec![region("eu")]));
    let (led, unlocked) = tokio::join!(engine.leaders.led_or_proven_empty(id.into()), lock.rollback());
    unlocked.unwrap();
    assert!(matches!(led, Err(LeaderError::Unavailable(_))), "us has not promised");
}
