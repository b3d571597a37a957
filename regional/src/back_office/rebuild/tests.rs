//! Rows that an earlier release wrote are rebuilt, and reports wait for them.

use common::{JournalId, ShowId};
use engine::testing::{database, owned_by, reserve_seat, show};
use serde_json::json;
use tokio_util::sync::CancellationToken;

use super::{count_outdated, next_batch, pass};
use crate::back_office::reports::tests::routes::Books;
use crate::outputs::projection::Projector;
use crate::runtime::app::App;
use crate::testing::process;

/// What the migration leaves of the rows of release 2.
const OF_RELEASE_2: &str = "UPDATE projected SET stated_revision = 0, stated_at_seq = 0";

async fn run(app: &App, sql: &str) {
    app.pool.get().await.unwrap().batch_execute(sql).await.unwrap();
}

async fn number(app: &App, select: &str) -> i64 {
    app.pool.get().await.unwrap().query_one(select, &[]).await.unwrap().get(0)
}

async fn project(app: &App) {
    app.projection_queue.rewrite(Vec::new()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn owed_money_waits_for_the_sales_of_release_1_and_not_for_those_of_release_2() {
    let books = Books::open(json!({})).await;
    let (app, accountant) = (&books.office.region.app, books.office.sign_in("accountant"));
    books.office.sign_in("customer").buy(&["A1", "A2"]).await;
    books.projected().await;
    assert_eq!(count_outdated(app).await.unwrap(), 0);

    run(app, OF_RELEASE_2).await;
    let owed = format!("/v1/cinemas/{}/reports/owed-money", books.cinema);
    assert_eq!(accountant.get(&owed).await.status, 200);

    run(app, "UPDATE reservations SET receipts = NULL").await;
    // A further sale writes only its own rows.
    books.office.sign_in("customer").buy(&["B1"]).await;
    books.projected().await;
    let answer = accountant.get(&owed).await;
    assert_eq!((answer.status.as_u16(), answer.code()), (503, "report-rebuilding"));
    assert!(answer.headers.contains_key("retry-after"));
    assert_eq!((count_outdated(app).await.unwrap(), app.metrics.projection_outdated.get()), (1, 1));

    pass(app).await.unwrap();
    assert_eq!(accountant.get(&owed).await.status, 200);
    assert_eq!(number(app, "SELECT sum(quantity)::bigint FROM movements").await, 3);
    assert_eq!(app.metrics.projection_outdated.get(), 0);
}

/// Copies of the only show as release 2 archives them, more than a request waits for.
const ARCHIVED_BY_RELEASE_2: &str = "
CREATE TEMPORARY TABLE copies AS SELECT md5(n::text)::uuid AS copy FROM generate_series(1, 101) n;
INSERT INTO show_head (show_id, promised_epoch, promised_session, promised_attempt, seq, hash)
SELECT copy, 9223372036854775807, 0, 0, seq, hash FROM copies, show_head JOIN shows ON id = show_id;
INSERT INTO projected (show_id, seq, free, held, sold, blocked)
SELECT copy, seq, free, held, sold, blocked FROM copies, projected JOIN shows ON id = show_id;
INSERT INTO shows SELECT r.* FROM copies, shows s, jsonb_populate_record(s, jsonb_build_object('id', copy)) r;
INSERT INTO reservations
SELECT r.* FROM copies, reservations o, jsonb_populate_record(o, jsonb_build_object('show_id', copy)) r";

#[tokio::test(flavor = "multi_thread")]
async fn the_movements_of_an_earlier_release_come_first_for_a_request_and_also_for_archived_shows() {
    let books = Books::open(json!({})).await;
    let (app, seller) = (&books.office.region.app, books.office.sign_in("seller"));
    owned_by(&app.engine, books.cinema.book(), "eu", 1);
    let post = async |path: String, body| seller.send("POST", &path, "1", body).await;
    let shift = post(format!("/v1/cinemas/{}/shifts", books.cinema), json!({ "opening_float": 0 })).await;
    post(format!("/v1/cinemas/{}/gift-cards", books.cinema), json!({ "amount": 2500, "paid_with": "cash" }))
        .await;
    books.office.sign_in("customer").buy(&["A1", "A2"]).await;
    let of_release_2 = format!("{OF_RELEASE_2}; DELETE FROM movements");

    project(app).await;
    run(app, &of_release_2).await;
    let closed = post(format!("/v1/shifts/{}/close", shift.id()), json!({ "counted": 2500 })).await;
    assert_eq!(closed.body["difference"]["amount"], 0, "{}", closed.body);
    run(app, &of_release_2).await;
    let (methods, sales) = (books.report("methods", 0), format!("{}&by=day", books.report("sales", 0)));
    assert_eq!(books.rows(&methods, "paid gift_cards_sold").await, json!([[2000, 0], [0, 2500]]));

    run(app, ARCHIVED_BY_RELEASE_2).await;
    let takings = books.report("takings", 0).replace("reports/", "");
    for path in [&methods, &sales, &takings, &books.report("movements", 0), &books.report("distributor", 1)] {
        let answer = books.office.sign_in("accountant").get(path).await;
        assert_eq!((answer.status.as_u16(), answer.code()), (503, "report-rebuilding"), "{path}");
    }
    pass(app).await.unwrap();
    assert_eq!(books.rows(&sales, "tickets gross").await, json!([[2 * 102, 2000 * 102]]));
    // Their refunds are unknown, so they have no takings.
    assert_eq!(books.rows(&takings, "tickets total").await, json!([[2, 2000]]));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_rebuild_continues_after_a_restart_and_skips_what_it_cannot_read() {
    let (_server, url) = database(false).await;
    let (first, stop) = (process(&url, 1), CancellationToken::new());
    let projector = tokio::spawn(Projector::of(&first).run(stop.clone()));
    let mut shows: Vec<ShowId> = Vec::new();
    for _ in 0..4 {
        let id = show(&first.engine).await;
        first.engine.leaders.execute(id, reserve_seat(id, "A1", None)).await.unwrap();
        shows.push(id);
    }
    shows.sort_unstable();
    project(&first).await;
    run(&first, &format!("{OF_RELEASE_2}; UPDATE reservations SET reference = 'old'")).await;
    let newest_first: Vec<JournalId> = shows.iter().rev().copied().map(Into::into).collect();
    assert_eq!(next_batch(&first, uuid::Uuid::max()).await.unwrap(), newest_first);
    first.projection_queue.rewrite(vec![shows[3].into()]).await;
    stop.cancel();
    projector.await.unwrap();

    // This process leads no show, and one journal is unreadable.
    let (second, stop) = (process(&url, 2), CancellationToken::new());
    tokio::spawn(Projector::of(&second).run(stop.clone()));
    assert_eq!(count_outdated(&second).await.unwrap(), 3);
    let change_format =
        |by: i16| format!("UPDATE show_journal SET format = format + {by} WHERE show_id = '{}'", shows[2].0);
    let old_rows = "SELECT count(*) FROM reservations WHERE reference = 'old'";
    run(&second, &change_format(100)).await;
    pass(&second).await.unwrap();
    assert_eq!((count_outdated(&second).await.unwrap(), number(&second, old_rows).await), (1, 1));
    run(&second, &change_format(-100)).await;
    pass(&second).await.unwrap();
    assert_eq!((count_outdated(&second).await.unwrap(), number(&second, old_rows).await), (0, 0));
    assert_eq!(number(&second, "SELECT count(*) FROM reservations").await, 4);
    stop.cancel();
}

/// As during a rolling upgrade, or after going back for a while.
#[tokio::test(flavor = "multi_thread")]
async fn a_show_is_outdated_again_after_an_older_program_has_written_to_it() {
    let (_server, url) = database(false).await;
    let (app, stop) = (process(&url, 1), CancellationToken::new());
    let id = show(&app.engine).await;
    let sell = async |seat| {
        app.engine.leaders.execute(id, reserve_seat(id, seat, None)).await.unwrap();
        project(&app).await;
    };
    tokio::spawn(Projector::of(&app).run(stop.clone()));
    sell("A1").await;
    sell("A2").await;
    assert_eq!(count_outdated(&app).await.unwrap(), 0);
    // An older program advances `seq` alone.
    run(&app, "UPDATE projected SET stated_at_seq = seq - 1").await;
    sell("A3").await;
    assert_eq!(count_outdated(&app).await.unwrap(), 1);
    pass(&app).await.unwrap();
    assert_eq!(count_outdated(&app).await.unwrap(), 0);

    // An archived show has no journal, and holds up nothing.
    run(&app, &format!("{OF_RELEASE_2}; UPDATE show_head SET promised_epoch = {}", super::ARCHIVED)).await;
    assert_eq!(count_outdated(&app).await.unwrap(), 0);
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_show_whose_leader_died_before_it_stored_the_committed_mark_is_rebuilt() {
    let (_server, url) = database(false).await;
    let (first, stop) = (process(&url, 1), CancellationToken::new());
    let projector = tokio::spawn(Projector::of(&first).run(stop.clone()));
    let id = show(&first.engine).await;
    first.engine.leaders.execute(id, reserve_seat(id, "A1", None)).await.unwrap();
    project(&first).await;
    stop.cancel();
    projector.await.unwrap();
    run(&first, &format!("{OF_RELEASE_2}; UPDATE show_head SET committed = seq - 1")).await;

    let (second, stop) = (process(&url, 2), CancellationToken::new());
    owned_by(&second.engine, id, "eu", 1);
    tokio::spawn(Projector::of(&second).run(stop.clone()));
    pass(&second).await.unwrap();
    assert_eq!(count_outdated(&second).await.unwrap(), 0);
    assert_eq!(number(&second, "SELECT count(*) FROM reservations").await, 1);
    stop.cancel();
}
