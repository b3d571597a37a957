//! Rebuilds with a real Postgres and real voters.

use common::JournalId;
use raft::client::JournalRecord;

use super::*;
use crate::leaders::{CommandResult, LeaderError};
use crate::session::Session;
use crate::session::tests::{Voter, announced};
use crate::testing::{Database, deps, new_show, region, reserve_seat, wait_until};

fn checker(database: &Database, voter: &Voter, configured: &[&str]) -> Checker {
    Checker {
        region: region("eu"),
        configured: configured.iter().map(|name| region(name)).collect(),
        pool: database.pool.clone(),
        registry: voter.registry.clone(),
    }
}

async fn open(database: &Database, voter: &Voter) -> anyhow::Result<u64> {
    open_session(&voter.registry, &announced("eu"), &database.pool).await
}

/// A process that keeps its session whatever happens.
fn process(database: &Database, voter: &Voter, session: u64) -> Engine {
    let (registry, view) = (voter.registry.clone(), voter.view.clone());
    Engine::start(crate::Deps {
        registry,
        view,
        session: Session::fixed(session),
        ..deps(&database.url, session)
    })
}

async fn create(engine: &Engine) -> JournalId {
    let (show, group) = new_show();
    let journal = show.into();
    engine.view.note(engine.registry.create_journal(journal, &region("eu")).await.unwrap());
    engine.view.note_version(common::version::NEWEST);
    engine.leaders.create(show, group).await.unwrap();
    journal
}

async fn sells(engine: &Engine, journal: JournalId, seat: &str) -> Result<bool, LeaderError> {
    let show = common::ShowId::unchecked(journal);
    let (_, result) = engine.leaders.execute(show, reserve_seat(show, seat, None)).await?;
    Ok(matches!(result, CommandResult::Done { .. }))
}

async fn record(voter: &Voter, journal: JournalId) -> JournalRecord {
    voter.registry.get_journal(journal).await.unwrap().unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_leader_from_before_the_loss_sells_no_seat_twice() {
    let (database, lost, empty) = (Database::start().await, Voter::start(), Voter::start());
    let first_session = open(&database, &lost).await.unwrap();
    let old = process(&database, &lost, first_session);
    let journal = create(&old).await;
    assert!(sells(&old, journal, "A1").await.unwrap());
    assert!(checker(&database, &lost, &["eu"]).check(true).await.unwrap().is_none());
    assert_eq!(record(&lost, journal).await.epoch, 1, "a registry that lacks nothing is left alone");

    assert!(open(&database, &empty).await.unwrap_err().is::<Behind>());
    let lacking = Unregistered { journal, epoch_in_store: 1, epoch_in_registry: 0 };
    assert_eq!(unregistered(&database.pool, &empty.registry, 9).await.unwrap(), Some(vec![lacking]));
    let refused = sells(&process(&database, &empty, 99), journal, "A2").await.unwrap_err();
    let problem = format!("{:?}", common::Problem::from(refused));
    assert!(
        problem.contains("show-unavailable") && problem.contains("marquee rebuild-registry"),
        "{problem}"
    );
    let one_of_three = checker(&database, &empty, &["eu", "us", "ap"]);
    assert!(one_of_three.check(true).await.unwrap().is_some(), "several regions wait for the operator");

    assert!(checker(&database, &empty, &["eu"]).check(false).await.unwrap().is_none());
    assert_eq!(
        empty.registry.inventory(&[]).await.unwrap().unwrap().platform.version,
        common::version::NEWEST
    );
    assert!(sells(&old, journal, "A2").await.unwrap(), "the old leader has not noticed anything");
    let session = open(&database, &empty).await.unwrap();
    assert!(session > first_session);
    let new = process(&database, &empty, session);
    for (seat, is_free) in [("A1", false), ("A2", false), ("A3", true)] {
        assert_eq!(sells(&new, journal, seat).await.unwrap(), is_free, "{seat}");
    }
    for seat in ["A3", "A4"] {
        assert!(!sells(&old, journal, seat).await.unwrap_or(false), "{seat}");
    }
    assert!(sells(&new, journal, "A4").await.unwrap());
}

#[tokio::test(flavor = "multi_thread")]
async fn an_older_copy_and_an_interrupted_rebuild_are_both_repaired() {
    let (database, present, older) = (Database::start().await, Voter::start(), Voter::start());
    let eu = region("eu");
    // Both registries have the same history up to the first journal.
    let session = open(&database, &present).await.unwrap();
    wait_until("the same session", || async {
        announced("eu").open(&older.registry).await.unwrap() >= session
    })
    .await;
    let engine = process(&database, &present, session);
    let known = create(&engine).await;
    older.registry.create_journal(known, &eu).await.unwrap();
    let later = create(&engine).await;
    assert!(sells(&engine, later, "A1").await.unwrap());

    let of_several = checker(&database, &older, &["eu", "us"]);
    assert!(of_several.check(false).await.unwrap().is_none(), "only the journals show the loss");
    assert!(of_several.check(true).await.unwrap().unwrap().to_string().contains(&later.to_string()));

    let stores = [(eu.clone(), database.pool.clone())];
    let interrupted = begin(&stores, std::slice::from_ref(&eu), &older.registry).await.unwrap().floor;
    assert!(open(&database, &older).await.unwrap_err().is::<Behind>());
    assert!(checker(&database, &older, &["eu"]).check(false).await.unwrap().is_none());
    for journal in [known, later] {
        assert!(record(&older, journal).await.epoch > interrupted);
    }
    let session = open(&database, &older).await.unwrap();
    assert!(session > interrupted);
    assert!(!sells(&process(&database, &older, session), later, "A1").await.unwrap());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_store_of_an_earlier_release_is_enough() {
    let (database, voter) = (Database::start().await, Voter::start());
    let engine = crate::testing::start_engine(&database.url, 7);
    let journal = crate::testing::show(&engine).await.into();
    // More than one page, with an archived head and the highest incarnation on the last.
    let more = "INSERT INTO show_head (show_id, promised_epoch, promised_session, promised_attempt)
                SELECT gen_random_uuid(), 3, 5, 1 FROM generate_series(1, 600);
                INSERT INTO show_head (show_id, promised_epoch, promised_session, promised_attempt, accepted_epoch, incarnation)
                SELECT 'ffffffff-ffff-7fff-bfff-ffffffffffff', top, top, top, 2, 4 FROM (SELECT 9223372036854775807) t (top)";
    database.pool.get().await.unwrap().batch_execute(more).await.unwrap();

    assert!(open(&database, &voter).await.unwrap_err().to_string().contains("session 7"));
    assert!(checker(&database, &voter, &["eu"]).check(false).await.unwrap().is_none());
    let inventory = voter.registry.inventory(&[journal]).await.unwrap().unwrap();
    assert_eq!((inventory.platform.version, inventory.regions[0].incarnation), (2, 4));
    assert_eq!(inventory.epochs, [inventory.last_session]);
    assert_eq!(voter.registry.status().await.unwrap().shows, 602);
    assert_eq!(unregistered(&database.pool, &voter.registry, 1).await.unwrap(), Some(Vec::new()));
}
