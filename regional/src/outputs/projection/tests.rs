//! The read models equal the fold of the journal, however they were built.

mod frozen_journals;
pub(crate) mod messages;

use common::{RefundId, ShowId};
use domain::{Aggregate, Cancel, CommandRequest, Event, ShowCommand};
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
    app.projection_queue.add(id.into());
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
        let request = CommandRequest::new(ShowCommand::Cancel(command));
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
    app.projection_queue.add(id.into());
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
        other.projection_queue.add(id.into());
        projector.pass(memory).await;
        client.query_one("SELECT count(*) FROM reservations", &[]).await.unwrap().get::<_, i64>(0)
    };
    assert_eq!(sell_and_project("A1", &mut memory).await, 1);

    let cache = other.engine.leaders.replay_cache();
    let (ballot, mut first) = cache.take(id.into()).unwrap();
    cache.keep(id.into(), ballot, first.clone());

    // A fold from the start would fail at the first entry.
    let change_format = async |by: i16| {
        let update = "UPDATE show_journal SET format = format + $1 WHERE seq = 1";
        assert_eq!(client.execute(update, &[&by]).await.unwrap(), 1);
    };
    change_format(100).await;
    assert_eq!(sell_and_project("A2", &mut memory).await, 2);
    change_format(-100).await;

    // The kept state has the number of the last entry, but a history without the second reservation.
    first.head_mut().seq = cache.take(id.into()).unwrap().1.seq();
    cache.keep(id.into(), Ballot { attempt: ballot.attempt + 1, ..ballot }, first);
    assert_eq!(sell_and_project("A3", &mut memory).await, 3);

    // The next leader continues from the projector's state.
    change_format(100).await;
    owned_by(&other.engine, id, "eu", 1);
    let (handle, _) = other.engine.leaders.execute(id, reserve_seat(id, "B1", None)).await.unwrap();
    assert_eq!(handle.read(|state| state.sales.reservations.len()), 4);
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
        other.engine.leaders.replay_cache().take(id).map(|(_, state)| state.seq())
    };
    let before = project().await.unwrap();
    other.engine.store.take_snapshot(id).await.unwrap();
    // A fold from the start would fail at the first entry.
    let client = other.pool.get().await.unwrap();
    client.execute("UPDATE show_journal SET format = format + 100 WHERE seq = 1", &[]).await.unwrap();
    owned_by(&leader.engine, id, "eu", 2);
    leader.engine.leaders.get(id).await.unwrap();
    assert!(project().await > Some(before));
}

/// Sells three seats, of which only the first is projected, and stops leading. Returns the state that a leader leaves behind.
async fn stop_ahead_of_the_tables(leader: &App, id: ShowId) -> super::Known {
    let sell = async |seat| leader.engine.leaders.execute(id, reserve_seat(id, seat, None)).await.unwrap().0;
    sell("A1").await;
    super::Projector::of(leader).pass(&mut super::Memory::default()).await;
    sell("A2").await;
    let state = sell("A3").await.read_journal(Clone::clone);
    leader.engine.leaders.stop_leading();
    (leader.engine.store.entry(id.into(), state.seq()).await.unwrap().ballot, state)
}

/// The number of reservations after a pass with this state in the cache.
async fn project_with(app: &App, id: ShowId, (ballot, state): super::Known) -> usize {
    app.engine.leaders.replay_cache().keep(id.into(), ballot, state);
    app.projection_queue.add(id.into());
    super::Projector::of(app).pass(&mut super::Memory::default()).await;
    reservation_rows(app, id).await.len()
}

/// Makes a fold from the start fail.
const SPOIL_FIRST_ENTRY: &str = "UPDATE show_journal SET format = format + 100 WHERE seq = 1";

#[tokio::test(flavor = "multi_thread")]
async fn a_cached_state_may_contain_entries_that_are_not_projected() {
    let (_server, url) = database(false).await;
    let (leader, next) = (process(&url, 1), process(&url, 2));
    let id = show(&leader.engine).await;
    let cached = stop_ahead_of_the_tables(&leader, id).await;
    owned_by(&next.engine, id, "eu", 1);
    next.engine.leaders.execute(id, reserve_seat(id, "B1", None)).await.unwrap();
    leader.pool.get().await.unwrap().batch_execute(SPOIL_FIRST_ENTRY).await.unwrap();
    assert_eq!(project_with(&leader, id, cached).await, 4);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cached_state_ahead_of_the_committed_mark_is_used_only_by_the_process_that_committed_it() {
    for is_leader in [false, true] {
        let (_server, url) = database(false).await;
        let (leader, other) = (process(&url, 1), process(&url, 2));
        let id = show(&leader.engine).await;
        let cached = stop_ahead_of_the_tables(&leader, id).await;
        let client = other.pool.get().await.unwrap();
        client.execute("UPDATE show_head SET committed = seq - 1", &[]).await.unwrap();
        if is_leader {
            client.batch_execute(SPOIL_FIRST_ENTRY).await.unwrap();
            assert_eq!(project_with(&leader, id, cached).await, 3);
        } else {
            assert_eq!(project_with(&other, id, cached).await, 2, "the third entry is not committed");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_new_leader_replays_the_last_entries_of_the_former_from_the_cached_state() {
    let (_server, url) = database(false).await;
    let (former, next) = (process(&url, 1), process(&url, 2));
    let id = show(&former.engine).await;
    former.engine.leaders.execute(id, reserve_seat(id, "A1", None)).await.unwrap();
    next.projection_queue.add(id.into());
    super::Projector::of(&next).pass(&mut super::Memory::default()).await;
    former.engine.leaders.execute(id, reserve_seat(id, "A2", None)).await.unwrap();
    next.pool.get().await.unwrap().batch_execute(SPOIL_FIRST_ENTRY).await.unwrap();
    owned_by(&next.engine, id, "eu", 1);
    next.engine.leaders.execute(id, reserve_seat(id, "A3", None)).await.unwrap();
    super::Projector::of(&next).pass(&mut super::Memory::default()).await;
    assert_eq!(reservation_rows(&next, id).await.len(), 3);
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
    processes[2].projection_queue.add(id.into());
    sell(&processes[2], "B2").await;
    project(&processes[2]).await;
    let third = writers().await;
    assert_eq!((third.len(), &third[..3]), (5, &second[..]));

    // The tables are up to date, as after another process has projected the show first.
    processes[2].projection_queue.add(id.into());
    project(&processes[2]).await;
    assert_eq!(writers().await, third);

    let by_steps = reservation_rows(&processes[2], id).await;
    client.batch_execute(FORGET_READ_MODELS).await.unwrap();
    processes[2].projection_queue.add(id.into());
    project(&processes[2]).await;
    assert_eq!(reservation_rows(&processes[2], id).await, by_steps);
}
