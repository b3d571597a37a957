//! Shifts as records of the cinema's journal: their adoption, copies that lag, and a region that stands in for the home.

use common::{CinemaId, ShiftId, ShowId, UserId};
use domain::records::Record as Stored;
use engine::testing::{owned_by, wait_until};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use super::{close, open, sell, set_cash};
use crate::back_office::reports::tests::routes::Books;
use crate::runtime::app::App;
use crate::runtime::journals;
use crate::testing::box_office::{BoxOffice, named};
use crate::testing::{Answer, region};

async fn run(app: &App, statements: &str) {
    app.db().await.unwrap().batch_execute(statements).await.unwrap();
}

/// Makes the tables look as if the last entry of the cinema's journal, which opened this shift, had not arrived.
async fn forget(books: &Books, shift: &Answer) {
    let (id, journal) = (shift.id().parse::<ShiftId>().unwrap().0, books.cinema.records().0);
    let statements = format!(
        "DELETE FROM shifts WHERE id = '{id}';
         UPDATE record_journals SET revision = revision - 1 WHERE id = '{journal}';
         UPDATE projected SET seq = seq - 1, stated_at_seq = seq - 1 WHERE show_id = '{journal}'"
    );
    run(&books.office.region.app, &statements).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn earlier_shifts_are_adopted_unchanged_and_return_from_the_journal() {
    let books = Books::open(Value::Null).await;
    let (app, ann) = (&books.office.region.app, books.office.sign_in("employee"));
    let [open_id, closed_id] = [(); 2].map(|()| ShiftId::new(app.region()));
    let (cinema, cashier) = (books.cinema.0, ann.account.0);
    let rows = format!(
        "INSERT INTO tills VALUES ('{cinema}', 'shifts');
         INSERT INTO shifts VALUES
             ('{}', '{cinema}', '{cashier}', 'EUR', 700, now() - interval '1 hour', NULL, NULL, NULL, NULL, 0),
             ('{}', '{cinema}', '{cashier}', 'EUR', 50, now() - interval '3 hours', now() - interval '2 hours',
              '{cashier}', 1995, 2000, -3)",
        open_id.0, closed_id.0
    );
    run(app, &rows).await;
    let tables = async || -> Vec<String> {
        let select = "SELECT s::text FROM shifts s UNION ALL SELECT t::text FROM tills t ORDER BY 1";
        app.db().await.unwrap().query(select, &[]).await.unwrap().iter().map(|row| row.get(0)).collect()
    };
    let before = tables().await;

    assert_eq!(open(&books, &ann, 700).await.id(), open_id.to_string());
    assert_eq!(tables().await, before);
    run(app, "DELETE FROM shifts; DELETE FROM tills").await;
    journals::rewrite(app, books.cinema.records()).await.unwrap();
    assert_eq!(tables().await, before);
    let closed = ann.send("POST", &format!("/v1/shifts/{open_id}/close"), "1", json!({ "counted": 0 })).await;
    assert_eq!(closed.body["difference"]["amount"], -700, "{}", closed.body);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shift_that_was_just_opened_elsewhere_counts_and_without_a_leader_none_is_needed() {
    let books = Books::open(Value::Null).await;
    let (app, ann) = (&books.office.region.app, books.office.sign_in("employee"));
    set_cash(&books, "shifts").await;
    let shift = open(&books, &ann, 500).await;
    forget(&books, &shift).await;
    assert_eq!(sell(&ann, "A1").await.status, 201);
    forget(&books, &shift).await;
    assert_eq!(close(&ann, &shift, 1500).await.body["expected"]["amount"], 1500);

    assert_eq!(sell(&ann, "A2").await.code(), "no-open-shift");
    owned_by(&app.engine, books.cinema.records(), "us", 2);
    assert_eq!(sell(&ann, "A2").await.status, 201);
    run(app, "UPDATE tills SET cash = 'off'").await;
    assert_eq!(sell(&ann, "A3").await.code(), "cash-not-accepted");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shift_begins_after_the_last_one_even_if_another_clock_closed_that() {
    let books = Books::open(Value::Null).await;
    let ann = books.office.sign_in("employee");
    let first = open(&books, &ann, 0).await;
    close(&ann, &first, 0).await;
    run(&books.office.region.app, "UPDATE shifts SET closed_at = closed_at + interval '1 hour'").await;
    let closed_at = close(&ann, &first, 0).await.body["closed_at"].clone();
    let second = open(&books, &ann, 0).await;
    assert_eq!(second.body["opened_at"], closed_at);
    assert_eq!(close(&ann, &second, 0).await.body["closed_at"], closed_at);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replica_enforces_the_setting_closes_shifts_and_marks_its_reports() {
    let us = region("us");
    let (cinema, show) = (CinemaId::new(&us), ShowId::new(&us));
    let office =
        BoxOffice::open_changed(|facts| (facts.show, facts.cinema, facts.home) = (show, cinema, us.clone()))
            .await;
    let (test, account) = (&office.region, UserId::new());
    let facts = json!({"name": "Roxy", "address": "1", "latitude": "0", "longitude": "0", "time_zone": "UTC",
                       "currency": "EUR", "version": 1});
    let records = [("cinema", cinema.to_string(), facts), ("complete", "journal".into(), json!(true))];
    let records = records.map(|(kind, key, value)| Stored { kind: kind.into(), key, value });
    journals::store(&test.app, cinema.records(), 0, records.into(), Vec::new()).await.unwrap();
    let send = async |role: &str, method: &str, path: String, body: Option<Value>| {
        let (token, key) = (format!("Bearer {}", test.token(account, role, "us")), UserId::new().to_string());
        test.send(method, &path, &[("authorization", &token), ("idempotency-key", &key)], body).await
    };
    let post = async |path: String, body: Value| send("employee", "POST", path, Some(body)).await;

    let till =
        send("manager", "PUT", format!("/v1/cinemas/{cinema}/till"), Some(json!({ "cash": "shifts" }))).await;
    assert_eq!(till.status, 200, "{}", till.body);
    let mut seats = named(&["A1"]);
    seats["guest"] = true.into();
    let order = post(format!("/v1/shows/{show}/reservations"), seats).await;
    let pay =
        async || post(format!("/v1/reservations/{}/payments", order.id()), json!({ "method": "cash" })).await;
    assert_eq!(pay().await.code(), "no-open-shift");
    let shift = post(format!("/v1/cinemas/{cinema}/shifts"), json!({ "opening_float": 500 })).await;
    assert!(shift.id().parse::<ShiftId>().unwrap().is_home(&us));
    assert_eq!(pay().await.status, 201);

    // No read model names the show's cinema yet, and still the closing must not miss its sale.
    let closing = async || post(format!("/v1/shifts/{}/close", shift.id()), json!({ "counted": 1500 })).await;
    assert_eq!(closing().await.code(), "report-rebuilding");
    let stop = CancellationToken::new();
    test.project(&stop);
    let _projector = stop.drop_guard();
    wait_until("the closing", || async { closing().await.status == 200 }).await;
    let closed = closing().await.body;
    assert_eq!(closed["expected"]["amount"], 1500);

    let today = common::clock::now().to_zoned(jiff::tz::TimeZone::UTC).date();
    let period =
        format!("?from={}&to={}", today.yesterday().unwrap().yesterday().unwrap(), today.tomorrow().unwrap());
    let reports = "sales distributor methods movements shifts unassigned-cash used-cancellations";
    let reports = reports.split(' ').map(|name| format!("reports/{name}{period}"));
    for report in reports.chain([format!("takings{period}"), "reports/owed-money".into()]) {
        let answer = send("manager", "GET", format!("/v1/cinemas/{cinema}/{report}"), None).await;
        assert_eq!(answer.status, 200, "{report}: {}", answer.body);
        assert_eq!(answer.headers["x-may-be-stale"], "true", "{report}");
        assert_eq!(answer.headers["x-as-of"], closed["closed_at"].as_str().unwrap(), "{report}");
        if report.starts_with("takings") {
            assert_eq!(answer.body["items"][0]["cash"]["amount"], 1000);
        }
    }
}
