//! Snapshots on a real Postgres. Costs are compared by the number of replayed entries.

use common::JournalId;

use super::snapshots::MIN_ENTRIES;
use crate::Engine;
use crate::testing::journals::{lengthened, settled_journal, write};
use crate::testing::{Database, owned_by, start_engine};

/// The number of entries that `work` replays.
async fn replayed<T>(engine: &Engine, work: impl Future<Output = T>) -> (u64, T) {
    let before = engine.metrics.replayed_entries.get();
    let result = work.await;
    (engine.metrics.replayed_entries.get() - before, result)
}

async fn mark_committed(database: &Database, journal: JournalId, seq: u64) {
    let update = "UPDATE show_head SET committed = $2 WHERE show_id = $1";
    database.pool.get().await.unwrap().execute(update, &[&journal.0, &seq.cast_signed()]).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_new_leader_replays_only_the_entries_after_the_snapshot() {
    let database = Database::start().await;
    let engine = start_engine(&database.url, 2);
    let (store, all) = (&engine.store, 2 * MIN_ENTRIES + 10);
    let journal = write(&database.pool, &lengthened(settled_journal(), all)).await;
    let due_at = async |committed| {
        mark_committed(&database, journal, committed).await;
        store.due_snapshots(&[]).await.unwrap()
    };
    assert_eq!(due_at(MIN_ENTRIES - 1).await, []);
    assert_eq!(due_at(MIN_ENTRIES).await, [journal]);
    assert_eq!(store.due_snapshots(&[journal]).await.unwrap(), []);
    store.take_snapshot(journal).await.unwrap();
    assert_eq!(
        store.snapshot(journal, all).await.unwrap().unwrap().1.seq(),
        MIN_ENTRIES,
        "only committed entries"
    );

    assert_eq!(due_at(2 * MIN_ENTRIES - 1).await, []);
    assert_eq!(due_at(2 * MIN_ENTRIES).await, [journal]);
    let (count, taken) = replayed(&engine, store.take_snapshot(journal)).await;
    taken.unwrap();
    assert_eq!(count, MIN_ENTRIES, "a snapshot continues the one before");
    assert!(store.snapshot(journal, 2 * MIN_ENTRIES - 1).await.unwrap().is_none());

    owned_by(&engine, journal, "eu", 2);
    let (count, handle) = replayed(&engine, engine.leaders.journal(journal)).await;
    assert_eq!(count, 10);
    let (count, whole) = replayed(&engine, store.fold(journal, all + 1)).await;
    assert_eq!(count, all + 1);
    assert_eq!(handle.unwrap().read(|state| format!("{state:?}")), format!("{:?}", whole.unwrap().unwrap()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_snapshot_that_does_not_fit_is_ignored_and_replaced() {
    let database = Database::start().await;
    let engine = start_engine(&database.url, 2);
    let store = &engine.store;
    let journal = write(&database.pool, &lengthened(settled_journal(), MIN_ENTRIES)).await;
    let whole = format!("{:?}", store.fold(journal, MIN_ENTRIES).await.unwrap());
    let client = database.pool.get().await.unwrap();
    for damage in [
        "format = 'other'",
        "hash = sha256(hash)",
        "seq = seq + 1",
        "state = set_byte(state, 900, get_byte(state, 900) # 1)",
        "state = substr(state, 1, 900), checksum = sha256(substr(state, 1, 900))",
    ] {
        store.take_snapshot(journal).await.unwrap();
        assert_eq!(replayed(&engine, store.state_at(journal, None, MIN_ENTRIES)).await.0, 0);
        assert_eq!(store.due_snapshots(&[]).await.unwrap(), []);
        client.batch_execute(&format!("UPDATE snapshots SET {damage}")).await.unwrap();
        let (count, state) = replayed(&engine, store.state_at(journal, None, MIN_ENTRIES)).await;
        assert_eq!((count, &format!("{:?}", state.unwrap())), (MIN_ENTRIES, &whole), "{damage}");
        assert_eq!(store.due_snapshots(&[]).await.unwrap(), [journal], "{damage}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_snapshot_is_dropped_with_its_last_entry() {
    let database = Database::start().await;
    let store = super::JournalStore::new(database.pool.clone());
    let journal = write(&database.pool, &lengthened(settled_journal(), MIN_ENTRIES)).await;
    store.take_snapshot(journal).await.unwrap();
    let client = database.pool.get().await.unwrap();
    for (upto, left) in [(MIN_ENTRIES, 1), (MIN_ENTRIES - 1, 0)] {
        client.execute(super::statements::CUT, &[&vec![journal.0], &vec![upto.cast_signed()]]).await.unwrap();
        assert_eq!(client.query("SELECT FROM snapshots", &[]).await.unwrap().len(), left);
    }
}
