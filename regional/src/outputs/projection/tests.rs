//! The read models equal the fold of the journal, however they were built.

mod frozen_journals;

use std::time::{Duration, Instant};

use common::{RefundId, ShowId};
use domain::{Cancel, Command, CommandRequest, Event};
use engine::leaders::CommandResult;
use engine::testing::{database, owned_by, reserve_seat, show};
use replication::Ballot;
use tokio_util::sync::CancellationToken;

use crate::runtime::app::App;
use crate::testing::process;

#[tokio::test(flavor = "multi_thread")]
async fn read_models_are_the_fold_of_the_journal_and_can_be_rebuilt() {
    let (_server, url) = database(false).await;
    let app = process(&url, 1);
    let stop = CancellationToken::new();
    tokio::spawn(crate::outputs::projection::Projector::of(&app).run(stop.clone()));
    let id = show(&app.engine).await;
    for seat in ["A1", "A2", "A3", "B1"] {
        app.engine.leaders.execute(id, reserve_seat(id, seat, None)).await.unwrap();
    }
    let before = reservation_rows(&app, id).await;
    assert_eq!(before.len(), 4);
    let client = app.pool.get().await.unwrap();
    client.batch_execute(FORGET_READ_MODELS).await.unwrap();
    app.projection_queue.add(id);
    assert_eq!(reservation_rows(&app, id).await, before);
    stop.cancel();
}

const FORGET_READ_MODELS: &str =
    "TRUNCATE reservations, payments, refunds, tickets, movements, shows, projected";

/// The rows of a show's reservations, after all commits are projected.
async fn reservation_rows(app: &App, show: ShowId) -> Vec<(Vec<u8>, String, String)> {
    app.projection_queue.caught_up().await;
    let client = app.pool.get().await.unwrap();
    let select = "SELECT own, status, rest FROM reservations WHERE show_id = $1 ORDER BY own";
    let rows = client.query(select, &[&show.0]).await.unwrap();
    rows.iter().map(|row| (row.get(0), row.get(1), row.get(2))).collect()
}

/// Objects created in the entries of one pass are inserted without deleting an older row; rows of all other objects
/// are replaced.
#[tokio::test(flavor = "multi_thread")]
async fn incremental_and_full_projection_give_the_same_read_models() {
    let (_server, url) = database(false).await;
    let app = process(&url, 1);
    let id = show(&app.engine).await;
    let reserve = async |seat: &str| match app
        .engine
        .leaders
        .execute(id, reserve_seat(id, seat, None))
        .await
        .unwrap()
        .1
    {
        CommandResult::Done { group, .. } => match &group.events[0] {
            Event::Reserved { reservation, .. } => *reservation,
            other => panic!("{other:?}"),
        },
        other => panic!("{other:?}"),
    };
    let cancel = async |reservation| {
        let refund = RefundId::new(id, common::clock::now(), rand::random());
        let command = Cancel { reservation, seats: None, by_staff: false, refund };
        let request = CommandRequest {
            command: Command::Cancel(command),
            by: None,
            key: None,
            trace: None,
            from: None,
        };
        let (_, answer) = app.engine.leaders.execute(id, request).await.unwrap();
        assert!(matches!(answer, CommandResult::Done { .. }), "{answer:?}");
    };
    let stop = CancellationToken::new();
    tokio::spawn(crate::outputs::projection::Projector::of(&app).run(stop.clone()));
    assert_eq!(reservation_rows(&app, id).await.len(), 0, "the whole show was written");
    let first = reserve("A1").await;
    assert_eq!(reservation_rows(&app, id).await.len(), 1);
    // One reservation whose row exists already, one that is created and canceled within one pass, and one that
    // remains.
    cancel(first).await;
    cancel(reserve("A2").await).await;
    reserve("A1").await;
    let by_steps = reservation_rows(&app, id).await;
    let mut states: Vec<&str> = by_steps.iter().map(|(_, status, _)| status.as_str()).collect();
    states.sort_unstable();
    assert_eq!(states, ["canceled", "canceled", "reserved"]);
    app.pool.get().await.unwrap().batch_execute(FORGET_READ_MODELS).await.unwrap();
    app.projection_queue.add(id);
    assert_eq!(reservation_rows(&app, id).await, by_steps);
    stop.cancel();
}

/// A process that does not lead a show continues from its last fold, unless the journal does not continue that.
#[tokio::test(flavor = "multi_thread")]
async fn a_show_of_another_process_is_folded_from_the_last_pass_on() {
    let (_server, url) = database(false).await;
    let (leader, other) = (process(&url, 1), process(&url, 2));
    let id = show(&leader.engine).await;
    let (projector, mut memory) =
        (crate::outputs::projection::Projector::of(&other), super::Memory::default());
    let client = other.pool.get().await.unwrap();
    let sell_and_project = async |seat: &str, memory: &mut super::Memory| {
        leader.engine.leaders.execute(id, reserve_seat(id, seat, None)).await.unwrap();
        other.projection_queue.add(id);
        projector.pass(memory).await;
        client.query_one("SELECT count(*) FROM reservations", &[]).await.unwrap().get::<_, i64>(0)
    };
    assert_eq!(sell_and_project("A1", &mut memory).await, 1);

    let cache = other.engine.leaders.replay_cache();
    let (ballot, mut first) = cache.take(id).unwrap();
    cache.keep(id, ballot, first.clone());

    // A fold from the start would fail at the first entry.
    let change_format = async |by: i16| {
        let update = "UPDATE show_journal SET format = format + $1 WHERE seq = 1";
        assert_eq!(client.execute(update, &[&by]).await.unwrap(), 1);
    };
    change_format(100).await;
    assert_eq!(sell_and_project("A2", &mut memory).await, 2);
    change_format(-100).await;

    // The kept state has the number of the last entry, but a history without the second reservation.
    first.seq = cache.take(id).unwrap().1.seq;
    cache.keep(id, Ballot { attempt: ballot.attempt + 1, ..ballot }, first);
    assert_eq!(sell_and_project("A3", &mut memory).await, 3);

    // The next leader continues from the projector's state.
    change_format(100).await;
    owned_by(&other.engine, id, "eu", 1);
    let (handle, _) = other.engine.leaders.execute(id, reserve_seat(id, "B1", None)).await.unwrap();
    assert_eq!(handle.read(|state| state.reservations.len()), 4);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_long_journal_of_another_process_is_folded_from_its_snapshot() {
    use engine::testing::journals::{lengthened, settled_journal, write};

    let (_server, url) = database(false).await;
    let (leader, other) = (process(&url, 2), process(&url, 3));
    let drafts = lengthened(settled_journal(), engine::journal::snapshots::MIN_ENTRIES);
    let id = write(&leader.pool, &drafts).await;
    let project = async || {
        other.projection_queue.add(id);
        crate::outputs::projection::Projector::of(&other).pass(&mut super::Memory::default()).await;
        other.engine.leaders.replay_cache().take(id).map(|(_, state)| state.seq)
    };
    let before = project().await.unwrap();
    other.engine.journal.take_snapshot(id).await.unwrap();
    // A fold from the start would fail at the first entry.
    let client = other.pool.get().await.unwrap();
    client.execute("UPDATE show_journal SET format = format + 100 WHERE seq = 1", &[]).await.unwrap();
    owned_by(&leader.engine, id, "eu", 2);
    leader.engine.leaders.get(id).await.unwrap();
    assert!(project().await > Some(before));
}

/// The state of a leader that has stopped is ahead of the read models.
#[tokio::test(flavor = "multi_thread")]
async fn a_cached_state_may_contain_entries_that_are_not_projected() {
    let (_server, url) = database(false).await;
    let (leader, other) = (process(&url, 1), process(&url, 2));
    let id = show(&leader.engine).await;
    let sell = async |seat| leader.engine.leaders.execute(id, reserve_seat(id, seat, None)).await.unwrap().0;
    sell("A1").await;
    crate::outputs::projection::Projector::of(&leader).pass(&mut super::Memory::default()).await;
    sell("A2").await;
    let state = sell("A3").await.read(Clone::clone);
    sell("B1").await;
    let ballot = other.engine.journal.entry(id, state.seq).await.unwrap().ballot;
    other.engine.leaders.replay_cache().keep(id, ballot, state);
    // A fold from the start would fail at the first entry.
    let client = other.pool.get().await.unwrap();
    client.execute("UPDATE show_journal SET format = format + 100 WHERE seq = 1", &[]).await.unwrap();
    other.projection_queue.add(id);
    crate::outputs::projection::Projector::of(&other).pass(&mut super::Memory::default()).await;
    assert_eq!(reservation_rows(&other, id).await.len(), 4);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cached_state_ahead_of_the_committed_mark_is_kept_for_a_limited_time() {
    let (_server, url) = database(false).await;
    let (leader, other) = (process(&url, 1), process(&url, 2));
    let id = show(&leader.engine).await;
    let sell = async |seat| leader.engine.leaders.execute(id, reserve_seat(id, seat, None)).await.unwrap().0;
    let projected = sell("A1").await.read(|state| state.seq);
    crate::outputs::projection::Projector::of(&leader).pass(&mut super::Memory::default()).await;
    sell("A2").await;
    let state = sell("A3").await.read(Clone::clone);
    let (ahead, cache) = (state.seq, other.engine.leaders.replay_cache());
    let ballot = other.engine.journal.entry(id, ahead).await.unwrap().ballot;
    cache.keep(id, ballot, state);
    let client = other.pool.get().await.unwrap();
    client.execute("UPDATE show_head SET committed = seq - 1", &[]).await.unwrap();
    let project = async |stuck_for: Duration| {
        let mut memory = super::Memory::default();
        memory.behind.insert(id, (projected, Instant::now().checked_sub(stuck_for).unwrap()));
        other.projection_queue.add(id);
        crate::outputs::projection::Projector::of(&other).pass(&mut memory).await;
        reservation_rows(&other, id).await.len()
    };
    assert_eq!(project(Duration::ZERO).await, 1);
    let (_, state) = cache.take(id).unwrap();
    assert_eq!(state.seq, ahead);

    cache.keep(id, ballot, state);
    assert_eq!(project(super::LONGEST_WAIT_FOR_MARK).await, 2, "the third entry is not committed");
}

/// The cost of a takeover must not grow with the number of reservations that the show already has.
#[tokio::test(flavor = "multi_thread")]
async fn a_new_leader_writes_only_the_rows_that_changed() {
    let (_server, url) = database(false).await;
    let processes = [1, 2, 3].map(|session| process(&url, session));
    let id = show(&processes[0].engine).await;
    processes.iter().for_each(|app| owned_by(&app.engine, id, "eu", 1));
    let sell = async |app: &App, seat: &str| {
        app.engine.leaders.execute(id, reserve_seat(id, seat, None)).await.unwrap();
    };
    let project = async |app: &App| {
        crate::outputs::projection::Projector::of(app).pass(&mut super::Memory::default()).await
    };
    let client = processes[0].pool.get().await.unwrap();
    // The transaction that wrote each row, oldest first.
    let writers = async || -> Vec<i64> {
        let rows = client.query("SELECT xmin::text::bigint FROM reservations ORDER BY 1", &[]).await;
        rows.unwrap().iter().map(|row| row.get(0)).collect()
    };
    sell(&processes[0], "A1").await;
    project(&processes[0]).await;
    let first = writers().await;

    // The former leader does not project its last sale.
    sell(&processes[0], "A2").await;
    sell(&processes[1], "A3").await;
    project(&processes[1]).await;
    let second = writers().await;
    assert_eq!((second.len(), &second[..1]), (3, &first[..]));

    // A sweep has queued the show too, without knowing its changes.
    sell(&processes[1], "B1").await;
    processes[2].projection_queue.add(id);
    sell(&processes[2], "B2").await;
    project(&processes[2]).await;
    let third = writers().await;
    assert_eq!((third.len(), &third[..3]), (5, &second[..]));

    // The tables are up to date, as after another process has projected the show first.
    processes[2].projection_queue.add(id);
    project(&processes[2]).await;
    assert_eq!(writers().await, third);

    let by_steps = reservation_rows(&processes[2], id).await;
    client.batch_execute(FORGET_READ_MODELS).await.unwrap();
    processes[2].projection_queue.add(id);
    project(&processes[2]).await;
    assert_eq!(reservation_rows(&processes[2], id).await, by_steps);
}
