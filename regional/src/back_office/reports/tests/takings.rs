//! The report of takings, in one region with a real Postgres.

use domain::work::Refunded;
use serde_json::{Value, json};

use crate::back_office::reports::tests::routes::Books;

const FIGURES: &str = "cash card online refunded total tickets";

#[tokio::test(flavor = "multi_thread")]
async fn takings_count_by_channel_and_agree_with_the_other_reports() {
    let books = Books::open(Value::Null).await;
    let (office, cinema, today) = (&books.office, books.cinema, books.today);
    let (customer, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    let report = |query: &str| format!("/v1/cinemas/{cinema}/takings?{query}");
    let of_today = report(&format!("from={today}&to={today}"));

    // The provider refuses the refund, and staff return the money by hand.
    office.provider.refunds_end_as(Refunded::Failed("card_closed".into()));
    let held = customer.reserve("1", &["A4"]).await;
    let refused = customer.pay("2", held.id(), "tok_ok").await;
    customer.send("POST", &format!("/v1/reservations/{}/cancel", held.id()), "3", json!({})).await;
    let by_hand = format!("/v1/payments/{}/manual-refunds", refused.id());
    let returned = employee.send("POST", &by_hand, "4", json!({ "reason": "transfer" })).await;
    assert!(returned.status.is_success(), "{}", returned.body);
    assert_eq!(books.rows(&of_today, FIGURES).await, json!([[0, 0, 1000, 1000, 0, 0]]));
    assert_eq!(books.rows(&books.report("methods", 0), "total").await, json!([[0]]));
    assert_eq!(books.rows(&books.report("sales", 0), "gross").await, json!([[0]]));

    office.provider.refunds_end_as(Refunded::Done);
    let held = customer.reserve("5", &["A1", "A2"]).await;
    let cash = json!({ "method": "cash" });
    employee.send("POST", &format!("/v1/reservations/{}/payments", held.id()), "6", cash).await;
    employee.pay("7", employee.reserve_for_guest("A3", None).await.id(), "tok_ok").await;
    let on_the_web = customer.buy(&["B1", "B2", "B3"]).await;
    employee.send("POST", &format!("{on_the_web}/cancel"), "8", json!({ "seats": ["B1"] })).await;
    let figures = json!([[2000, 1000, 4000, 2000, 5000, 5]]);
    assert_eq!(books.rows(&of_today, FIGURES).await, figures);
    assert_eq!(books.rows(&of_today, "business_date title").await, json!([[today, "The Wizard of Oz"]]));
    assert_eq!(
        books.rows(&format!("{}&by=channel", books.report("sales", 0)), "channel tickets gross").await,
        json!([["counter", 1, 1000], ["online", 4, 4000]])
    );

    let manager = office.sign_in("manager");
    assert_eq!(employee.get(&of_today).await.code(), "forbidden");
    let app = &office.region.app;
    let unknown =
        format!("/v1/cinemas/{}/takings?from={today}&to={today}", common::CinemaId::new(app.region()));
    assert_eq!(manager.get(&unknown).await.status, 404);
    for (query, field) in [
        ("from=2026-03-02&to=2026-03-01", "to"),
        ("from=2026-01-01&to=2027-01-02", "to"),
        ("from=-009999-01-01&to=2026-04-03", "from"),
        ("from=tomorrow&to=2026-04-03", "from"),
    ] {
        assert_eq!(manager.get(&report(query)).await.fields(), [field], "{query}");
    }
    assert_eq!(manager.get(&report("from=2028-01-01&to=2028-12-31")).await.status, 200, "366 days");

    // Archiving removes the journal, the tickets and the refunds.
    let archive = "DELETE FROM show_journal; DELETE FROM tickets; DELETE FROM refunds";
    app.db().await.unwrap().batch_execute(archive).await.unwrap();
    assert_eq!(books.rows(&of_today, FIGURES).await, figures);
}

#[tokio::test(flavor = "multi_thread")]
async fn two_taxes_on_a_line_are_two_rows_that_add_up() {
    let taxes = json!([{ "label": "GST", "tax_ppm": 50_000 }, { "label": "QST", "tax_ppm": 99_750 }]);
    let books =
        Books::open(json!({ "prices_exclude_tax": true, "ticket_tax_ppm": 149_750, "ticket_taxes": taxes }))
            .await;
    let order = books.office.sign_in("customer").buy(&["A1"]).await;
    let by_tax = format!("{}&by=tax_rate", books.report("sales", 0));
    let fields = "tax_name tax_percent tickets taxable tax net gross";
    assert_eq!(
        books.rows(&by_tax, fields).await,
        json!([["GST", 5.0, 1, 1000, 50, 1000, 1050], ["QST", 9.975, 0, 1000, 100, 0, 100]])
    );
    assert_eq!(
        books.rows(&books.report("distributor", 1), "admissions gross tax").await,
        json!([[1, 1150, 150]])
    );

    books.office.sign_in("employee").send("POST", &format!("{order}/cancel"), "1", json!({})).await;
    assert_eq!(
        books.rows(&by_tax, fields).await,
        json!([["GST", 5.0, 0, 0, 0, 0, 0], ["QST", 9.975, 0, 0, 0, 0, 0]])
    );
    assert_eq!(books.rows(&books.report("distributor", 1), "admissions").await, json!([]));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_distributors_return_has_what_refunds_leave_of_the_tickets() {
    let books = Books::open(Value::Null).await;
    let (customer, staff) = (books.office.sign_in("customer"), books.office.sign_in("employee"));
    let order = customer.buy(&["A1", "A2"]).await;
    let payment = customer.get(&order).await.body["payments"][0].as_str().unwrap().to_owned();
    let goodwill = json!({ "amount": 1000, "reason": "cold hall" });
    staff.send("POST", &format!("/v1/payments/{payment}/refunds"), "goodwill", goodwill).await;
    let report = books.report("distributor", 1);
    assert_eq!(books.rows(&report, "admissions gross").await, json!([[2, 1000]]));
    customer.send("POST", &format!("{order}/cancel"), "one", json!({ "seats": ["A1"] })).await;
    assert_eq!(books.rows(&report, "admissions gross").await, json!([[1, 500]]));
}
