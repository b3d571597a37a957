//! The read models equal the fold of the journal, however they were built.

use common::{RefundId, ShowId};
use engine::leaders::CommandResult;
use engine::testing::{database, reserve_seat, show};
use jiff::Timestamp;
use show::{Cancel, Command, CommandRequest, Event};
use tokio_util::sync::CancellationToken;

use crate::app::App;
use crate::testing::process;

#[tokio::test(flavor = "multi_thread")]
async fn read_models_are_the_fold_of_the_journal_and_can_be_rebuilt() {
    let (_server, url) = database(false).await;
    let app = process(&url, 1);
    let stop = CancellationToken::new();
    tokio::spawn(crate::projector(&app).run(stop.clone()));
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

const FORGET_READ_MODELS: &str = "TRUNCATE reservations, payments, refunds, tickets, shows, projected";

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
        let refund = RefundId::new(id, Timestamp::now(), rand::random());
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
    tokio::spawn(crate::projector(&app).run(stop.clone()));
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
    let (projector, mut memory) = (crate::projector(&other), super::Memory::default());
    let client = other.pool.get().await.unwrap();
    let sell_and_project = async |seat: &str, memory: &mut super::Memory| {
        leader.engine.leaders.execute(id, reserve_seat(id, seat, None)).await.unwrap();
        other.projection_queue.add(id);
        projector.pass(memory).await;
        client.query_one("SELECT count(*) FROM reservations", &[]).await.unwrap().get::<_, i64>(0)
    };
    assert_eq!(sell_and_project("A1", &mut memory).await, 1);

    let (first, _) = &memory.folds[&id];
    let (first_state, first_hash) = (first.state.clone(), first.hash.clone());

    // A fold from the start would fail at the first entry.
    let change_format = async |by: i16| {
        let update = "UPDATE show_journal SET format = format + $1 WHERE seq = 1";
        assert_eq!(client.execute(update, &[&by]).await.unwrap(), 1);
    };
    change_format(100).await;
    assert_eq!(sell_and_project("A2", &mut memory).await, 2);
    change_format(-100).await;

    // The kept state has the number of the last entry, but a history without the second reservation.
    let (kept, _) = memory.folds.get_mut(&id).unwrap();
    let seq = kept.state.seq;
    (kept.state, kept.hash) = (first_state, first_hash);
    kept.state.seq = seq;
    assert_eq!(sell_and_project("A3", &mut memory).await, 3);
    assert_eq!(memory.folds[&id].0.state.reservations.len(), 3);
}
