//! Journals of records in three regions.

use common::{CinemaId, RecordsId};
use domain::records::{Record, Store, StoreId, StoreOutcome};

use super::platform::Platform;
use super::*;
use crate::journal::snapshots::MIN_ENTRIES_OF_RECORDS;

/// Repeats the store as `forward` does.
async fn store(engine: &Engine, journal: RecordsId, id: u8, after: u64) -> (StoreOutcome, u64) {
    let records = vec![Record { kind: "till".into(), key: "a".into(), value: id.into() }];
    let store = Store { id: StoreId([id; 16]), after, records, audit: Vec::new() };
    let deadline = std::time::Instant::now() + PATIENCE;
    loop {
        match engine.leaders.store(journal, store.clone()).await {
            Ok((outcome, revision)) => return (outcome, revision.number),
            Err(error) => assert!(std::time::Instant::now() < deadline, "{error}"),
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_next_owner_has_the_revision_and_recognises_a_repeated_store() {
    let platform = Platform::start().await;
    let (eu, us) = (&platform.engines["eu"], &platform.engines["us"]);
    let journal = CinemaId::new(&region("eu")).records();
    platform.owned(journal, "eu", 1);
    assert_eq!(store(eu, journal, 1, 0).await, (StoreOutcome::Stored, 1));
    platform.agree(journal).await;
    assert!(us.commits.changed_records().await.contains(&journal));

    platform.set_partitioned("eu", true);
    platform.owned(journal, "us", 2);
    assert_eq!(store(us, journal, 2, 0).await, (StoreOutcome::Conflict, 1));
    assert_eq!(store(us, journal, 2, 1).await, (StoreOutcome::Stored, 2));
    assert_eq!(store(us, journal, 1, 0).await, (StoreOutcome::Stored, 2));
    assert!(matches!(us.leaders.journal(journal.into()).await, Err(LeaderError::NoJournal)));
    let journal = ShowId::unchecked(journal.into());
    assert!(matches!(us.leaders.get(journal).await, Err(LeaderError::NoJournal)));
    assert!(us.leaders.get_if_led(journal).is_none() && us.copies.kept(journal).await.is_none());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_journal_of_records_is_led_from_its_snapshot_and_belongs_to_no_year() {
    let (_server, url) = database(false).await;
    let (first, next, journal) =
        (start_engine(&url, 1), start_engine(&url, 2), RecordsId::posters(&region("eu")));
    owned_by(&first, journal, "eu", 1);
    for after in 0..MIN_ENTRIES_OF_RECORDS {
        store(&first, journal, u8::try_from(after).unwrap(), after).await;
    }
    assert!(!crate::journal::years::has_strays(&first.pool).await.unwrap());
    assert_eq!(first.store.due_snapshots(&[]).await.unwrap(), [JournalId::from(journal)]);
    first.store.take_snapshot(journal.into()).await.unwrap();
    owned_by(&next, journal, "eu", 2);
    assert_eq!(store(&next, journal, 0, 0).await, (StoreOutcome::Stored, MIN_ENTRIES_OF_RECORDS));
    assert!(next.metrics.replayed_entries.get() < MIN_ENTRIES_OF_RECORDS);
}
