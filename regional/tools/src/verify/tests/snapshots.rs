//! A snapshot that a leader would use must be the fold of its journal.

use engine::journal::JournalStore;
use engine::journal::snapshots::MIN_ENTRIES;
use engine::testing::journals::lengthened;

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn a_snapshot_is_compared_with_the_fold_of_its_journal() {
    let region = TestRegion::start(None).await;
    let pool = &region.app.pool;
    let show = write(pool, &lengthened(settled_journal(), MIN_ENTRIES)).await;
    project(&region, &[show]).await;
    JournalStore::new(pool.clone()).take_snapshot(show).await.unwrap();
    let client = pool.get().await.unwrap();
    for (change, rules) in [
        ("seq = seq", &[][..]),
        ("state = state || 'x', checksum = sha256(state || 'x')", &[Rule::Snapshot]),
        ("format = 'other'", &[]),
    ] {
        assert_eq!(client.execute(&format!("UPDATE snapshots SET {change}"), &[]).await.unwrap(), 1);
        let (breaches, _) = one_journal(&store("eu", pool), show).await.unwrap().unwrap();
        assert_eq!(breaches.iter().map(|breach| breach.rule).collect::<Vec<_>>(), rules, "{change}");
    }
}
