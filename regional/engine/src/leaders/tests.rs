//! Tests of shows' leaders on a real Postgres: contention, two processes on one show, a database that
//! crashes.

mod attempts;
mod crash;
mod kinds;
mod ledger;
mod load;
mod platform;
mod reading;
mod records;
mod regions;
mod settling;
mod two;
mod upgrade;

use std::collections::BTreeSet;

use common::{ReservationId, ShowId};
use domain::{Event, SeatStatus, SeatType, Show};
use migrations::Schema;
use migrations::testing::TestPostgres;
use raft::client::JournalRecord;
use tokio_util::sync::CancellationToken;

use super::*;
use crate::replica_store::peers::Endpoints;
use crate::testing::{
    PATIENCE, database, deps, new_show, owned_by, region, reserve_seat, show, start_engine, wait_until,
};
use crate::{Deps, Engine};

const SEATS: [&str; 8] = ["A1", "A2", "A3", "A4", "B1", "B2", "B3", "B4"];

#[tokio::test(flavor = "multi_thread")]
async fn concurrent_customers_get_each_seat_once_in_few_commits() {
    let (_server, url) = database(true).await;
    let engine = start_engine(&url, 1);
    let id = show(&engine).await;
    let crowd = (0..400).map(|n| {
        let (engine, request) = (engine.clone(), reserve_seat(id, SEATS[n % 8], None));
        tokio::spawn(async move { engine.leaders.execute(id, request).await.unwrap().1 })
    });
    let answers: Vec<CommandResult> =
        futures::future::join_all(crowd).await.into_iter().map(Result::unwrap).collect();
    let done = answers.iter().filter(|a| matches!(a, CommandResult::Done { .. })).count();
    let refused = answers
        .iter()
        .filter(|a| matches!(a, CommandResult::Refused { refusal: Refusal::SeatsUnavailable(_), .. }))
        .count();
    assert_eq!((done, refused), (8, 392));
    let handle = engine.leaders.get(id).await.unwrap();
    assert_eq!(handle.read(Show::counts), [0, 8, 0, 0]);
    let entries = handle.read(|show| show.head.seq);
    assert!(entries <= 10, "{entries} entries for eight bookings");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_next_process_replays_the_first_response_for_a_key() {
    let (_server, url) = database(false).await;
    let first = start_engine(&url, 1);
    let id = show(&first).await;
    let key = Some([9; 16]);
    let (_, answer) = first.leaders.execute(id, reserve_seat(id, "A3", key)).await.unwrap();
    let CommandResult::Done { group, repeated: false } = answer else { panic!("{answer:?}") };
    // A retry with the same key and body gets the earlier result, from the first process and from the next
    // one.
    let next = start_engine(&url, 2);
    owned_by(&next, id, "eu", 1);
    for engine in [&first, &next] {
        let (_, answer) = engine.leaders.execute(id, reserve_seat(id, "A3", key)).await.unwrap();
        let CommandResult::Done { group: again, repeated: true } = answer else { panic!("{answer:?}") };
        assert_eq!(again, group);
    }
    let refused = [8; 16];
    for repeated in [false, true] {
        let (_, answer) = next.leaders.execute(id, reserve_seat(id, "A3", Some(refused))).await.unwrap();
        let CommandResult::Refused { repeated: is_repeated, .. } = answer else { panic!("{answer:?}") };
        assert_eq!(is_repeated, repeated);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn two_processes_on_one_show_never_fork_it() {
    let (_server, url) = database(false).await;
    let engines = [start_engine(&url, 1), start_engine(&url, 2)];
    let id = show(&engines[0]).await;
    owned_by(&engines[1], id, "eu", 1);
    let crowd = (0..160).map(|n| {
        let (engine, request) = (engines[n % 2].clone(), reserve_seat(id, SEATS[n / 2 % 8], None));
        tokio::spawn(async move { engine.leaders.execute(id, request).await.map(|(_, answer)| answer) })
    });
    let mut won = BTreeSet::new();
    for answer in futures::future::join_all(crowd).await {
        match answer.unwrap() {
            Ok(CommandResult::Done { group, .. }) => {
                let Some(Event::Reserved { reservation, .. }) = group.events.last() else {
                    panic!("{group:?}")
                };
                won.insert(*reservation);
            }
            // While the leadership changes, a request may find no leader. Then it certainly had no effect.
            Ok(CommandResult::Refused { .. }) | Err(LeaderError::Unavailable(_)) => {}
            other => panic!("{other:?}"),
        }
    }
    // The journal, read independently of both leaders, holds exactly the acknowledged reservations.
    let journal = JournalStore::new(engines[0].pool.clone());
    let committed = journal.committed(id.into()).await.unwrap().unwrap();
    let state = journal.fold(id.into(), committed).await.unwrap().unwrap();
    let held: BTreeSet<ReservationId> = state.sales().unwrap().reservations.keys().collect();
    assert_eq!(held, won);
    assert!(!won.is_empty());
}

#[tokio::test(flavor = "multi_thread")]
async fn another_regions_show_is_not_led_here() {
    let (_server, url) = database(false).await;
    let engine = start_engine(&url, 1);
    let id = show(&engine).await;
    let other = start_engine(&url, 2);
    owned_by(&other, id, "us", 2);
    let error = other.leaders.get(id).await.err().unwrap();
    assert!(matches!(error, LeaderError::NotOwner { epoch: 2, .. }), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn acknowledged_commands_survive_a_killed_database() {
    let (mut server, url) = database(true).await;
    let engine = start_engine(&url, 1);
    let id = show(&engine).await;
    for seat in &SEATS[..4] {
        let (_, answer) = engine.leaders.execute(id, reserve_seat(id, seat, None)).await.unwrap();
        assert!(matches!(answer, CommandResult::Done { .. }));
    }
    let server = tokio::task::spawn_blocking(move || {
        server.crash_and_restart();
        server
    });
    let server = server.await.unwrap();
    // The first attempts may use dead connections. Then the show is led again and sells on.
    wait_until("the show sells again", async || {
        let sold = engine.leaders.execute(id, reserve_seat(id, "B1", None)).await;
        matches!(sold, Ok((_, CommandResult::Done { .. } | CommandResult::Refused { .. })))
    })
    .await;
    let handle = engine.leaders.get(id).await.unwrap();
    for seat in &SEATS[..5] {
        let status = handle.read(|s| s.seats[s.plan.seat(seat).unwrap() as usize].status());
        assert_eq!(status, SeatStatus::Held, "{seat}");
    }
    drop(server);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_corrupt_journal_is_reported_and_not_served() {
    let (_server, url) = database(false).await;
    let engine = start_engine(&url, 1);
    let id = show(&engine).await;
    engine.leaders.execute(id, reserve_seat(id, "A3", None)).await.unwrap();
    let client = engine.pool.get().await.unwrap();
    let damage = "UPDATE show_journal SET events = set_byte(events, 20, 0) WHERE show_id = $1 AND seq = 2";
    assert_eq!(client.execute(damage, &[&id.0]).await.unwrap(), 1);
    let next = start_engine(&url, 2);
    owned_by(&next, id, "eu", 1);
    let error = next.leaders.get(id).await.err().unwrap();
    assert!(matches!(&error, LeaderError::Broken(why) if why.contains("corrupt at 2")), "{error}");
}

/// Puts three entries of one show under way at once. A lock on the show's head in Postgres delays them until
/// `end` has run. Returns the answer to each caller, and the number of the last committed entry.
async fn three_in_flight(
    engine: &Engine,
    id: ShowId,
    seats: [&str; 3],
    end: impl AsyncFnOnce(&deadpool_postgres::Object),
) -> (Vec<Result<CommandResult, LeaderError>>, u64) {
    let handle = engine.leaders.get(id).await.unwrap();
    let mut blocker = engine.pool.get().await.unwrap();
    let lock = blocker.transaction().await.unwrap();
    lock.execute("SELECT 1 FROM show_head WHERE show_id = $1 FOR UPDATE", &[&id.0]).await.unwrap();
    let mut answers = Vec::new();
    for seat in seats {
        let (answer, result) = oneshot::channel();
        let request = Arc::new(reserve_seat(id, seat, None).map(Into::into));
        handle.link.mailbox.try_send(Message { request, answer }).ok().unwrap();
        // The task decides a command as soon as it takes it from the mailbox.
        wait_until("the task", async || handle.link.mailbox.capacity() == MAILBOX).await;
        answers.push(result);
    }
    let watcher = engine.pool.get().await.unwrap();
    let waits = "SELECT count(*) FROM pg_stat_activity
                  WHERE datname = current_database() AND wait_event_type = 'Lock'
                    AND query LIKE '%INSERT INTO show_journal%'";
    wait_until("the first append", async || {
        watcher.query_one(waits, &[]).await.unwrap().get::<_, i64>(0) == 1
    })
    .await;
    assert_eq!(
        handle.read(|show| show.sales.reservations.len()),
        0,
        "uncommitted reservations are not visible"
    );
    end(&watcher).await;
    lock.rollback().await.unwrap();
    let results = futures::future::join_all(answers).await.into_iter().map(Result::unwrap).collect();
    let committed = engine.leaders.0.deps.store.committed(id.into()).await.unwrap().unwrap();
    (results, committed)
}

#[tokio::test(flavor = "multi_thread")]
async fn pipelined_batches_are_answered_in_order() {
    let (_server, url) = database(false).await;
    let engine = start_engine(&url, 1);
    let id = show(&engine).await;
    let (results, committed) = three_in_flight(&engine, id, ["A1", "A2", "A2"], async |_| ()).await;
    let [first, second, third] = results.as_slice() else { panic!("three answers") };
    for done in [first, second] {
        assert!(matches!(done, Ok(CommandResult::Done { repeated: false, .. })));
    }
    // The refusal depends on an entry that was under way. It was sent once that entry was committed.
    assert!(matches!(third, Ok(CommandResult::Refused { .. })));
    assert_eq!(committed, 3, "the show's first entry, then one each");
    assert_eq!(engine.leaders.get(id).await.unwrap().read(Show::counts), [6, 2, 0, 0]);
}

#[tokio::test(flavor = "multi_thread")]
async fn batches_in_flight_behind_a_lost_batch_are_resolved_with_it() {
    let (_server, url) = database(false).await;
    let engine = start_engine(&url, 1);
    let id = show(&engine).await;
    let kill = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity
                 WHERE datname = current_database() AND wait_event_type = 'Lock'
                   AND query LIKE '%INSERT INTO show_journal%'";
    let (results, committed) = three_in_flight(&engine, id, ["A1", "A2", "A3"], async |watcher| {
        assert_eq!(watcher.query(kill, &[]).await.unwrap().len(), 1);
    })
    .await;
    // The leader repeats the write until its outcome is known, so callers need not retry.
    for answer in results {
        assert!(matches!(answer, Ok(CommandResult::Done { repeated: false, .. })));
    }
    assert_eq!(committed, 4);
    assert_eq!(engine.leaders.get(id).await.unwrap().read(Show::counts), [5, 3, 0, 0]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_full_mailbox_rejects_new_commands_and_still_answers_queued_ones() {
    let (_server, url) = database(false).await;
    let engine = start_engine(&url, 1);
    let id = show(&engine).await;
    let handle = engine.leaders.get(id).await.unwrap();
    let mut waiting = Vec::new();
    let (results, _) = three_in_flight(&engine, id, ["A1", "A2", "A3"], async |_| {
        // Besides those in the mailbox the task holds some commands, and decides none while so many entries
        // are under way.
        let mut full = false;
        while !full || waiting.len() < MAILBOX + task::MAX_BATCH {
            let (answer, result) = oneshot::channel();
            full = handle
                .link
                .mailbox
                .try_send(Message { request: Arc::new(reserve_seat(id, "B1", None).map(Into::into)), answer })
                .is_err();
            match full {
                true => tokio::task::yield_now().await,
                false => waiting.push(result),
            }
        }
        let error = engine.leaders.execute(id, reserve_seat(id, "B2", None)).await.err().unwrap();
        assert!(matches!(error, LeaderError::Busy), "{error}");
        let response = Problem::from(error).render(None);
        assert_eq!(response.status(), StatusCode::SERVICE_UNAVAILABLE);
        assert_eq!(response.headers()["retry-after"], "1");
    })
    .await;
    assert!(results.into_iter().all(|answer| matches!(answer, Ok(CommandResult::Done { .. }))));
    let answers = futures::future::join_all(waiting).await;
    let done = |answer: &_| matches!(answer, Ok(Ok(CommandResult::Done { .. })));
    let refused = |answer: &_| matches!(answer, Ok(Ok(CommandResult::Refused { .. })));
    assert_eq!(answers.iter().filter(|answer| done(answer)).count(), 1, "all requested the same seat");
    assert_eq!(answers.iter().filter(|answer| refused(answer)).count(), answers.len() - 1);
    let (_, answer) = engine.leaders.execute(id, reserve_seat(id, "B2", None)).await.unwrap();
    assert!(matches!(answer, CommandResult::Done { .. }), "the mailbox has room again");
}
