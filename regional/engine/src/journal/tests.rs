//! Journals on a real Postgres: each statement uses one partition, partitions are created ahead, and a fold can
//! continue from a known state.

use common::JournalId;
use deadpool_postgres::Pool;
use domain::testing::facts;
use domain::{CommandRecord, Event};
use jiff::Timestamp;
use replication::Ballot;
use uuid::Uuid;

use super::*;
use crate::metrics::Metrics;
use crate::testing::{Database, wait_until};

fn group(event: Event) -> std::sync::Arc<CommandRecord> {
    std::sync::Arc::new(CommandRecord::new(common::clock::now(), vec![event]))
}

/// The id of a journal created in the middle of `year`.
fn journal_of(year: i16) -> JournalId {
    let at: Timestamp = format!("{year}-07-01T00:00:00Z").parse().unwrap();
    let mut bytes = *common::clock::uuid_v7().as_bytes();
    bytes[..6].copy_from_slice(&at.as_millisecond().to_be_bytes()[2..]);
    JournalId(Uuid::from_bytes(bytes))
}

/// Writes a journal of `entries` entries. The first one creates the journal.
async fn write(store: &JournalStore, writer: &Writer, journal: JournalId, entries: u64) {
    store.create(journal, 0).await.unwrap();
    let ballot = Ballot { epoch: 1, session: 1, attempt: 1 };
    let promise = "UPDATE show_head SET (promised_epoch, promised_session, promised_attempt) = (1, 1, 1)
                    WHERE show_id = $1";
    assert_eq!(store.client().await.unwrap().execute(promise, &[&journal.0]).await.unwrap(), 1);
    let mut last = Mark::default();
    for seq in 1..=entries {
        let mut facts = facts();
        facts.show = common::ShowId::unchecked(journal);
        let event = match seq {
            1 => Event::Created(Box::new(facts)),
            _ => Event::Led { epoch: 1, session: 1, attempt: seq },
        };
        let entry = last.next(ballot, Payload::new(journal, common::clock::now(), &[group(event)]));
        let prev = std::mem::replace(&mut last, entry.mark());
        assert_eq!(writer.append(prev, entry, seq).await, Appended::Done, "entry {seq}");
    }
}

/// Postgres' statistics of each partition: (name, scans, inserted rows).
async fn used(pool: &Pool) -> Vec<(String, i64, i64)> {
    let select = "SELECT relname::text, seq_scan + coalesce(idx_scan, 0), n_tup_ins FROM pg_stat_user_tables
                   WHERE relname LIKE 'show_journal_%' ORDER BY relname";
    let rows = pool.get().await.unwrap().query(select, &[]).await.unwrap();
    rows.iter().map(|row| (row.get(0), row.get(1), row.get(2))).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn every_statement_about_a_journal_touches_its_own_year_only() {
    let database = Database::start().await;
    let store = JournalStore::new(database.pool.clone());
    let writer = Writer::start(database.pool.clone(), Metrics::new(&prometheus::Registry::new()).unwrap());
    let this = years::year_of(common::clock::now());
    let (journal, own) = (journal_of(this + 1), format!("show_journal_y{}", this + 1));
    // Postgres adds the migration's statistics when its connection closes.
    wait_until("the migration's end", async || {
        let select = "SELECT count(*) FROM pg_stat_activity
                       WHERE datname = current_database() AND application_name = 'marquee'";
        let row = database.pool.get().await.unwrap().query_one(select, &[]).await.unwrap();
        row.get::<_, i64>(0) == i64::try_from(database.pool.status().size).unwrap()
    })
    .await;
    let before = used(&database.pool).await;
    // Repeated until Postgres may switch to a generic plan.
    write(&store, &writer, journal, 20).await;
    for _ in 0..10 {
        assert_eq!(store.fold(journal, 20).await.unwrap().unwrap().seq(), 20);
        store.entry(journal, 7).await.unwrap();
        store.entry(journal, 13).await.unwrap();
    }
    // Postgres adds the statistics of a connection when it closes, or else with a delay of up to ten seconds.
    database.pool.close();
    let pool = migrations::pool(&database.url, 1).unwrap();
    wait_until("the counts", async || {
        used(&pool).await.iter().any(|(name, scans, rows)| *name == own && *rows == 20 && *scans >= 30)
    })
    .await;
    let others = |rows: Vec<(String, i64, i64)>| -> Vec<(String, i64, i64)> {
        rows.into_iter().filter(|(name, ..)| *name != own).collect()
    };
    assert_eq!(others(used(&pool).await), others(before));
}

#[tokio::test(flavor = "multi_thread")]
async fn partitions_are_created_ahead_and_rows_in_the_default_one_are_reported_and_moved() {
    let database = Database::start().await;
    let pool = &database.pool;
    let store = JournalStore::new(pool.clone());
    let writer = Writer::start(pool.clone(), Metrics::new(&prometheus::Registry::new()).unwrap());
    let now = common::clock::now();
    let this = years::year_of(now);
    assert_eq!(years::present(pool).await.unwrap(), [this, this + 1, this + 2]);
    assert!(!years::keep(pool, now).await.unwrap());

    let journal = journal_of(this + 3);
    write(&store, &writer, journal, 3).await;
    assert!(years::keep(pool, now).await.unwrap(), "the entries are in the default partition");
    // A year later, several processes create the partitions at once.
    let next = now + jiff::SignedDuration::from_hours(24 * 366);
    let kept = futures::future::join_all((0..4).map(|_| years::keep(pool, next))).await;
    assert!(kept.into_iter().all(|strays| !strays.unwrap()));
    assert!(years::present(pool).await.unwrap().contains(&(this + 3)));
    assert_eq!(store.fold(journal, 3).await.unwrap().unwrap().seq(), 3);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replay_resumes_from_a_cached_state_only_if_the_journal_contains_it() {
    let database = Database::start().await;
    let store = JournalStore::new(database.pool.clone());
    let drafts = crate::testing::journals::settled_journal();
    let journal = crate::testing::journals::write(&database.pool, &drafts).await;
    let all = drafts.len() as u64;
    let whole = format!("{:?}", store.fold(journal, all).await.unwrap().unwrap());
    let part = async |upto| store.fold(journal, upto).await.unwrap().unwrap();
    let (own, other) =
        (Ballot { epoch: 1, session: 1, attempt: 1 }, Ballot { epoch: 1, session: 1, attempt: 2 });
    for upto in [1, all / 2, all] {
        let on = store.state_at(journal, Some((own, part(upto).await)), all).await.unwrap().unwrap();
        assert_eq!(format!("{on:?}"), whole, "from {upto}");
    }
    // A payment that the journal does not contain reveals whether the fold continued from this state.
    let mut foreign = part(all / 2).await.into_show().unwrap();
    foreign.sales.strays.insert(common::PaymentId::new(journal, common::clock::now(), 1));
    let known = |ballot, show: domain::Show| Some((ballot, show.into()));
    let on = store.state_at(journal, known(own, foreign.clone()), all).await.unwrap().unwrap();
    assert_ne!(format!("{on:?}"), whole, "the ballot alone decides");
    let anew = store.state_at(journal, known(other, foreign.clone()), all).await.unwrap().unwrap();
    assert_eq!(format!("{anew:?}"), whole);
    let shorter = store.state_at(journal, known(own, foreign), 2).await.unwrap().unwrap();
    assert_eq!((shorter.seq(), shorter.sales().unwrap().strays.len()), (2, 0));
}
