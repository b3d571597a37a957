//! Shifts, in one region with a real Postgres.

mod copies;
mod debts;
mod drawer;

use serde_json::{Value, json};

use crate::back_office::reports::tests::routes::Books;
use crate::runtime::providers::stripe::Stripe;
use crate::testing::box_office::{BoxOffice, Caller, named};
use crate::testing::provider::WAITING;
use crate::testing::{Answer, TestRegion};

async fn set_cash(books: &Books, cash: &str) {
    let path = format!("/v1/cinemas/{}/till", books.cinema);
    assert_eq!(
        books.office.sign_in("manager").send("PUT", &path, "1", json!({ "cash": cash })).await.body["cash"],
        cash
    );
}

/// A second call for the same seat repeats the requests.
async fn sell(cashier: &Caller<'_>, seat: &str) -> Answer {
    let path = format!("/v1/reservations/{}/payments", cashier.reserve_for_guest(seat, None).await.id());
    cashier.send("POST", &path, seat, json!({ "method": "cash" })).await
}

async fn open(books: &Books, cashier: &Caller<'_>, float: i64) -> Answer {
    cashier
        .send("POST", &format!("/v1/cinemas/{}/shifts", books.cinema), "1", json!({ "opening_float": float }))
        .await
}

async fn close(caller: &Caller<'_>, shift: &Answer, counted: i64) -> Answer {
    caller.send("POST", &format!("/v1/shifts/{}/close", shift.id()), "1", json!({ "counted": counted })).await
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shift_counts_the_cash_of_its_cashier_and_never_changes() {
    let books = Books::open(Value::Null).await;
    let (ann, bob) = (books.office.sign_in("employee"), books.office.sign_in("employee"));
    let earlier = sell(&ann, "A1").await;
    let (refunds, refund) =
        (format!("/v1/payments/{}/refunds", earlier.id()), json!({ "amount": 300, "reason": "noise" }));

    set_cash(&books, "shifts").await;
    assert_eq!(sell(&ann, "A2").await.code(), "no-open-shift");
    assert_eq!(ann.send("POST", &refunds, "2", refund.clone()).await.code(), "no-open-shift");
    let cancel = format!("/v1/reservations/{}/cancel", earlier.body["reservation_id"].as_str().unwrap());
    assert_eq!(ann.send("POST", &cancel, "3", json!({})).await.code(), "no-open-shift");
    assert_eq!(open(&books, &ann, -1).await.fields(), ["opening_float"]);
    let shift = open(&books, &ann, 5000).await;
    assert_eq!(shift.status, 201, "{}", shift.body);
    assert_eq!(open(&books, &ann, 5000).await.body, shift.body);
    assert_eq!(open(&books, &ann, 1).await.code(), "wrong-state");

    assert_eq!(sell(&ann, "A2").await.status, 201);
    assert_eq!(ann.send("POST", &refunds, "2", refund).await.status, 201);
    ann.buy(&["B1"]).await;
    assert_eq!(sell(&bob, "A3").await.code(), "no-open-shift");
    open(&books, &bob, 0).await;
    assert_eq!(sell(&bob, "A3").await.status, 201);

    assert_eq!(close(&bob, &shift, 0).await.status, 404);
    let closed = close(&ann, &shift, 5650).await;
    assert_eq!(closed.body["expected"]["amount"], 5700, "{}", closed.body);
    assert_eq!(close(&ann, &shift, 5650).await.body, closed.body);
    assert_eq!(close(&ann, &shift, 5700).await.code(), "wrong-state");
    assert!(sell(&ann, "A2").await.is_replayed());
    assert_eq!(sell(&ann, "A4").await.code(), "no-open-shift");
    assert_eq!(bob.send("POST", &cancel, "3", json!({})).await.status, 200);

    let shifts = books.rows(&books.report("shifts", 0), "expected counted difference late").await;
    assert_eq!(shifts, json!([[5700, 5650, -50, 0], [null, null, null, null]]));
    assert_eq!(
        books.rows(&books.report("unassigned-cash", 0), "payment_id amount").await,
        json!([[earlier.id(), 1000]])
    );

    set_cash(&books, "off").await;
    assert_eq!(sell(&bob, "B2").await.code(), "cash-not-accepted");
    assert_eq!(open(&books, &ann, 0).await.code(), "cash-not-accepted");

    // The same applies to cash that replaces a pending payment.
    let customer = books.office.sign_in("customer");
    let held = customer.reserve("1", &["B3"]).await;
    assert_eq!(customer.pay("2", held.id(), WAITING).await.body["status"], "pending");
    let payments = format!("/v1/reservations/{}/payments", held.id());
    assert_eq!(
        bob.send("POST", &payments, "4", json!({ "method": "cash" })).await.code(),
        "cash-not-accepted"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn with_a_real_provider_a_new_german_cinema_takes_no_cash() {
    let config =
        json!({ "api_url": "http://127.0.0.1:1", "accounts": { "main": { "secret_key": "sk_test_main" } } });
    let stripe = Stripe::new(&serde_json::from_value(config).unwrap()).unwrap();
    let region = TestRegion::start_with(None, Box::new(stripe)).await;
    let office =
        BoxOffice { show: common::ShowId::new(region.app.region()), region, provider: Default::default() };
    for (zone, cash) in [("europe/berlin", "off"), ("Asia/Tokyo", "on")] {
        let new = json!({ "name": "Rex", "address": "1", "latitude": 0, "longitude": 0, "time_zone": zone, "currency": "EUR" });
        let cinema = office.sign_in("manager").send("POST", "/v1/cinemas", zone, new).await;
        let till = office.sign_in("employee").get(&format!("/v1/cinemas/{}/till", cinema.id())).await;
        assert_eq!(till.body["cash"], cash, "{zone}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn gift_cards_that_are_sold_for_cash_count_for_the_shift() {
    let books = Books::open(Value::Null).await;
    engine::testing::owned_by(&books.office.region.app.engine, books.cinema.book(), "eu", 1);
    set_cash(&books, "shifts").await;
    let (seller, path) = (books.office.sign_in("seller"), format!("/v1/cinemas/{}/gift-cards", books.cinema));
    let card = |paid_with: &str| json!({ "amount": 2500, "paid_with": paid_with });
    assert_eq!(seller.send("POST", &path, "cash", card("cash")).await.code(), "no-open-shift");
    let shift = open(&books, &seller, 100).await;
    // The second request repeats the first.
    for paid_with in ["cash", "cash", "card", "free"] {
        assert_eq!(seller.send("POST", &path, paid_with, card(paid_with)).await.status, 201);
    }
    assert_eq!(close(&seller, &shift, 2600).await.body["difference"]["amount"], 0);
    assert!(seller.send("POST", &path, "cash", card("cash")).await.is_replayed());
    assert_eq!(seller.send("POST", &path, "late", card("cash")).await.code(), "no-open-shift");
    let methods = books.rows(&books.report("methods", 0), "method gift_cards_sold total").await;
    assert_eq!(methods, json!([["card", 2500, 0], ["cash", 2500, 0], ["gift_card", 2500, 0]]));
}

#[tokio::test(flavor = "multi_thread")]
async fn canceling_exchanged_tickets_of_a_cash_sale_needs_a_shift() {
    let books = Books::open(Value::Null).await;
    let ann = books.office.sign_in("employee");
    let path = |answer: &Answer, action: &str| {
        format!("/v1/reservations/{}/{action}", answer.body["reservation_id"].as_str().unwrap())
    };
    let mut last = sell(&ann, "A1").await;
    for seat in ["A2", "A3"] {
        last = ann.send("POST", &path(&last, "exchange"), seat, named(&[seat])).await;
        assert_eq!(last.body["status"], "paid", "{}", last.body);
    }

    set_cash(&books, "shifts").await;
    let again = ann.send("POST", &path(&last, "exchange"), "A4", named(&["A4"])).await;
    assert_eq!(again.code(), "no-open-shift");
    let cancel = path(&last, "cancel");
    assert_eq!(ann.send("POST", &cancel, "2", json!({})).await.code(), "no-open-shift");
    assert_eq!(open(&books, &ann, 5000).await.status, 201);
    assert_eq!(ann.send("POST", &cancel, "2", json!({})).await.status, 200);
}
