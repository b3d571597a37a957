//! Reports of several days. The test chooses the times of a journal, and stores it as a replica would.

use common::UserId;
use domain::testing::{Stage, facts};
use domain::{Created, Dispute, DisputeStatus, Outcome, SalesCommand};
use engine::journal::chain;
use replication::Ballot;
use serde_json::{Value, json};

use crate::back_office::reports::tests::routes::Books;

const ENTRY: &str = "
INSERT INTO show_journal (show_id, seq, epoch, session, attempt, at, format, hash, events)
VALUES ($1, $2, 1, 1, 1, $3, 1, $4, $5) ON CONFLICT DO NOTHING";

const HEAD: &str = "
INSERT INTO show_head (show_id, promised_epoch, promised_session, promised_attempt, accepted_epoch, accepted_session,
                       accepted_attempt, seq, committed, hash)
VALUES ($1, 1, 1, 1, 1, 1, 1, $2, $2, $3)
    ON CONFLICT (show_id) DO UPDATE SET seq = $2, committed = $2, hash = $3";

/// Does not notify the projector.
async fn store(books: &Books, stage: &Stage) {
    let (client, show) = (books.office.region.app.db().await.unwrap(), stage.state.id());
    let (ballot, mut hash) = (Ballot { epoch: 1, session: 1, attempt: 1 }, Vec::new());
    for (seq, groups) in (1_i64..).zip(&stage.journal) {
        let events = domain::encode(groups);
        hash = chain(&hash, show.into(), seq.unsigned_abs(), ballot, 1, &events);
        client.execute(ENTRY, &[&show.0, &seq, &groups[0].at, &hash, &events]).await.unwrap();
    }
    client.execute(HEAD, &[&show.0, &stage.state.head.seq.cast_signed(), &hash]).await.unwrap();
}

/// The figures of all reports of a day in March 2100.
async fn day(books: &Books, day: u8) -> Value {
    let mut all = Vec::new();
    for (report, fields) in [
        ("takings", "tickets online refunded total"),
        ("reports/methods", "paid refunded charged_back total"),
        ("reports/sales", "tickets gross"),
        ("reports/distributor", "admissions gross"),
        ("reports/movements", "kind amount"),
    ] {
        let path = format!("/v1/cinemas/{}/{report}?from=2100-03-0{day}&to=2100-03-0{day}", books.cinema);
        all.push(books.rows(&path, fields).await);
    }
    all.into()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_past_day_never_changes() {
    let books = Books::open(Value::Null).await;
    let app = &books.office.region.app;
    app.db().await.unwrap().execute("UPDATE cinemas SET time_zone = 'Europe/Berlin'", &[]).await.unwrap();
    let berlin = |time: &str| format!("2100-03-{time}+01:00").parse().unwrap();
    let mut stage = Stage::of(Created { cinema: books.cinema, starts_at: berlin("01T20:00"), ..facts() });
    stage.now = berlin("01T12:00");
    let (pair, _) = stage.buy(UserId::new(), &["B1", "B2"]);
    let (single, _) = stage.buy(UserId::new(), &["A3"]);
    let (_, disputed) = stage.buy(UserId::new(), &["A4"]);
    stage.now = berlin("02T05:59:58");
    stage.cancel(single, None, true).unwrap();
    store(&books, &stage).await;
    app.projection_queue.rewrite(vec![stage.state.id().into()]).await;
    let first = json!([
        [[3, 5000, 1000, 4000]],
        [[5000, 1000, 0, 4000]],
        [[3, 4000]],
        [[3, 4000]],
        [["payment", 3000], ["payment", 1000], ["payment", 1000], ["refund", -1000]],
    ]);
    assert_eq!(day(&books, 1).await, first);

    stage.now = berlin("02T06:00:00");
    let refund = stage.state.sales.refunds.keys().next().unwrap();
    stage.execute(SalesCommand::SettleRefund { refund, failed: Some("card_closed".into()) });
    stage.now = berlin("02T12:00");
    stage.cancel(pair, None, true).unwrap();
    stage.now = berlin("03T12:00");
    stage.settle(disputed, Outcome::Disputed(Dispute { status: DisputeStatus::Lost, charged_back: 1000 }));
    // A report fetches the entries of a show that another process leads.
    store(&books, &stage).await;
    let second = json!([
        [[-2, 0, 2000, -2000]],
        [[0, 2000, 0, -2000]],
        [[-2, -3000]],
        [[-2, -3000]],
        [["refund_failed", 1000], ["refund", -3000]],
    ]);
    let third = json!([[[0, 0, 1000, -1000]], [[0, 0, 1000, -1000]], [], [], [["chargeback", -1000]]]);
    let days = async || [day(&books, 1).await, day(&books, 2).await, day(&books, 3).await];
    let expected = [first, second, third];
    assert_eq!(days().await, expected);

    // A region that has lost its rows gets the same ones from the journal.
    app.db().await.unwrap().batch_execute("TRUNCATE movements, projected").await.unwrap();
    app.projection_queue.add(books.office.show.into());
    assert_eq!(days().await, expected);
}
