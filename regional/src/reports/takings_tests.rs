//! The report of takings, in one region with a real Postgres.

use common::MovieId;
use serde_json::{Value, json};

use crate::reports::output::{Format, to_csv};
use crate::reports::route_tests::Books;

/// The amounts and tickets of an item.
fn numbers(item: &Value) -> [i64; 6] {
    let amount = |name: &str| item[name]["amount"].as_i64().unwrap();
    let tickets = item["tickets"].as_i64().unwrap();
    [amount("cash"), amount("card"), amount("online"), amount("refunded"), amount("total"), tickets]
}

#[tokio::test(flavor = "multi_thread")]
async fn takings_count_for_the_day_on_which_money_moved() {
    let books = Books::open(Value::Null).await;
    let (office, cinema, today) = (&books.office, books.cinema, books.today);
    let app = &office.region.app;

    let (employee, manager) = (office.sign_in("employee"), office.sign_in("manager"));
    let held = office.sign_in("customer").reserve("1", &["A1", "A2"]).await;
    let cash = json!({ "method": "cash" });
    employee.send("POST", &format!("/v1/reservations/{}/payments", held.id()), "2", cash).await;
    let card = employee.buy(&["B1", "B2", "B3"]).await;
    employee.send("POST", &format!("{card}/cancel"), "3", json!({ "seats": ["B1"] })).await;

    books.projected().await;
    let report = |query: &str| format!("/v1/cinemas/{cinema}/takings?{query}");
    let of_today = report(&format!("from={today}&to={today}"));
    let takings = manager.get(&of_today).await;
    let items = takings.body["items"].as_array().unwrap_or_else(|| panic!("{}", takings.body));
    assert_eq!(items.len(), 1, "{items:?}");
    assert_eq!(numbers(&items[0]), [2000, 3000, 0, 1000, 4000, 4]);
    assert_eq!((&items[0]["business_date"], &items[0]["title"]), (&json!(today), &json!("The Wizard of Oz")));

    // The cash was paid on the evening before, which ends at six in the morning.
    let earlier =
        "UPDATE payments SET settled_at = (timestamp '2026-03-30 05:59' AT TIME ZONE 'Europe/Berlin')
                   WHERE method = 'cash'";
    let db = app.db().await.unwrap();
    db.execute(earlier, &[]).await.unwrap();
    assert_eq!(numbers(&manager.get(&of_today).await.body["items"][0]), [0, 3000, 0, 1000, 2000, 2]);
    db.execute("UPDATE cinemas SET time_zone = 'Europe/Berlin'", &[]).await.unwrap();
    let night = manager.get(&report("from=2026-03-29&to=2026-03-30")).await.body;
    assert_eq!(night["items"][0]["business_date"], "2026-03-29");
    assert_eq!(numbers(&night["items"][0]), [2000, 0, 0, 0, 2000, 2]);

    assert_eq!(employee.get(&of_today).await.code(), "forbidden");
    let unknown =
        format!("/v1/cinemas/{}/takings?from={today}&to={today}", common::CinemaId::new(app.region()));
    assert_eq!(manager.get(&unknown).await.status, 404);
    for (query, field) in [
        ("from=2026-03-02&to=2026-03-01", "to"),
        ("from=2026-01-01&to=2026-04-03", "to"),
        ("from=-009999-01-01&to=2026-04-03", "from"),
        ("from=tomorrow&to=2026-04-03", "from"),
    ] {
        assert_eq!(manager.get(&report(query)).await.fields(), [field], "{query}");
    }
    assert_eq!(manager.get(&report("from=2026-01-01&to=2026-04-02")).await.status, 200, "92 days");

    // Archiving removes the journal and the refunds, but not the payments.
    db.batch_execute("DELETE FROM show_journal; DELETE FROM refunds").await.unwrap();
    assert_eq!(manager.get(&of_today).await.body["items"], json!([]));
}

#[test]
fn a_spreadsheet_reads_texts_and_amounts_as_they_are() {
    let money = |amount: i64| common::Money::new(amount, "EUR".parse().unwrap());
    let region = "eu".parse().unwrap();
    let item = super::ShowTakings {
        business_date: "2026-12-18".into(),
        show_id: common::ShowId::new(&region),
        movie_id: MovieId::new(),
        title: "=1+1".into(),
        hall_name: "Hall 1, \"blue\"".into(),
        starts_at_local: "2026-12-18T20:15:00+01:00".into(),
        tickets: 2,
        cash: money(1250),
        card: money(0),
        online: money(0),
        refunded: money(2000),
        total: money(-750),
    };
    let csv = String::from_utf8(to_csv(&[item], Format::Csv).unwrap()).unwrap();
    let (head, row) = csv.split_once("\r\n").unwrap();
    assert!(head.starts_with("\u{feff}business_date,title,"), "{head}");
    let expected =
        "2026-12-18,'=1+1,\"Hall 1, \"\"blue\"\"\",2026-12-18 20:15,2,12.50,0.00,0.00,20.00,-7.50,EUR\r\n";
    assert_eq!(row, expected);
}
