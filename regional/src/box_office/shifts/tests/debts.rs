//! Owed cash, reversals, rounding and cancellations of used tickets, as cashiers and managers see them.

use engine::testing::{owned_by, wait_until};
use serde_json::{Value, json};

use super::{close, open, sell, set_cash};
use crate::back_office::reports::tests::routes::Books;
use crate::testing::Answer;
use crate::testing::box_office::{Caller, named};

fn amounts(answer: &Answer, fields: &str) -> Vec<Value> {
    fields.split(' ').map(|field| answer.body[field]["amount"].clone()).collect()
}

async fn post(caller: &Caller<'_>, path: &str, body: Value) -> Answer {
    caller.send("POST", path, &common::clock::uuid_v7().to_string(), body).await
}

async fn wait_for_debt(cashier: &Caller<'_>, payment: &str, amount: i64) {
    wait_until("the owed cash", || async { cashier.get(payment).await.body["owed"]["amount"] == amount })
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_cash_of_a_canceled_show_counts_in_the_shift_that_hands_it_out() {
    let books = Books::open(Value::Null).await;
    let (ann, manager) = (books.office.sign_in("employee"), books.office.sign_in("manager"));
    let payment = format!("/v1/payments/{}", sell(&ann, "A1").await.id());
    post(&ann, &format!("/v1/shows/{}/cancel", books.office.show), json!({ "reason": "no power" })).await;
    wait_for_debt(&ann, &payment, 1000).await;
    assert_eq!(ann.get(&payment).await.body["status"], "completed");
    assert_eq!(ann.get(&format!("{payment}/refunds")).await.column("status"), ["pending"]);
    books.projected().await;
    let owed = ann.get("/v1/owed-money").await.body["items"][0].clone();
    assert_eq!([&owed["reason"], &owed["method"]], ["cash_not_collected", "cash"]);
    assert_eq!(owed["cinema_id"], json!(books.cinema));

    set_cash(&books, "shifts").await;
    let (handouts, reversals) = (format!("{payment}/manual-refunds"), format!("{payment}/handout-reversals"));
    let body = json!({ "reason": "cash" });
    assert_eq!(post(&ann, &handouts, body.clone()).await.code(), "no-open-shift");
    let shift = open(&books, &ann, 500).await;
    let (path, float) = (format!("/v1/shifts/{}", shift.id()), json!({ "opening_float": 5000 }));
    assert_eq!(ann.send("PATCH", &path, "1", float.clone()).await.status, 403);
    assert_eq!(amounts(&manager.send("PATCH", &path, "1", float).await, "opening_float"), [5000]);

    assert_eq!(post(&ann, &reversals, json!({})).await.code(), "wrong-state");
    assert_eq!(amounts(&post(&ann, &handouts, body.clone()).await, "refunded owed"), [1000, 0]);
    assert_eq!(post(&books.office.sign_in("employee"), &reversals, json!({})).await.code(), "no-open-shift");
    for _ in 0..2 {
        assert_eq!(
            amounts(&ann.send("POST", &reversals, "r", json!({})).await, "reversed owed"),
            [1000, 1000]
        );
    }
    assert_eq!(ann.send("POST", &handouts, "h", body.clone()).await.status, 201);
    assert_eq!(amounts(&close(&ann, &shift, 4000).await, "expected difference"), [4000, 0]);
    assert!(ann.send("POST", &handouts, "h", body).await.is_replayed());
    assert_eq!(manager.send("PATCH", &path, "2", json!({ "opening_float": 1 })).await.code(), "wrong-state");
    assert_eq!(ann.get(&payment).await.body["status"], "refunded");
    assert_eq!(books.rows(&books.report("methods", 0), "method total").await, json!([["cash", 0]]));
    assert_eq!(books.rows(&books.report("unassigned-cash", 0), "amount").await, json!([[1000]]));
}

#[tokio::test(flavor = "multi_thread")]
async fn cash_behind_an_exchange_is_owed_unless_staff_cancel() {
    let books = Books::open(Value::Null).await;
    let (ann, customer) = (books.office.sign_in("employee"), books.office.sign_in("customer"));
    let mut payments = Vec::new();
    for (old, new, canceler) in [(["A1", "A2"], "A3", &customer), (["B1", "B2"], "B3", &ann)] {
        let order = format!("/v1/reservations/{}", customer.reserve(new, &old).await.id());
        let payment = post(&ann, &format!("{order}/payments"), json!({ "method": "cash" })).await;
        let payment = format!("/v1/payments/{}", payment.id());
        let exchange = post(&customer, &format!("{order}/exchange"), named(&[new])).await;
        assert_eq!(amounts(&ann.get(&payment).await, "refunded owed"), [0, 1000], "{}", exchange.body);
        let cancel = format!("/v1/reservations/{}/cancel", exchange.body["reservation_id"].as_str().unwrap());
        assert_eq!(post(canceler, &cancel, json!({})).await.status, 200);
        payments.push(amounts(&ann.get(&payment).await, "refunded owed"));
    }
    assert_eq!(payments, [[0, 2000], [1000, 1000]]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shift_shows_its_rounding_and_the_used_tickets_that_were_canceled() {
    let fee = json!({ "code": "f", "label": "Fee", "amount": { "amount": 691, "currency": "EUR" }, "per": "order",
                      "channels": ["counter"], "refundable": true, "tax_ppm": 0 });
    let books = Books::open(json!({ "cash_rounding": 5, "fees": [fee] })).await;
    let ann = books.office.sign_in("employee");
    let shift = open(&books, &ann, 5000).await;
    let order = format!("/v1/reservations/{}", ann.reserve_for_guest("A1", None).await.id());
    assert_eq!(amounts(&ann.get(&format!("{order}/payment-options")).await, "due_in_cash"), [1690]);
    assert_eq!(amounts(&sell(&ann, "A1").await, "amount rounding"), [1690, -1]);
    sell(&ann, "A2").await;

    let ticket = ann.get(&order).await.body["tickets"][0]["id"].as_str().unwrap().parse().unwrap();
    let scan =
        domain::ShowCommand::CheckIn(domain::CheckIn { ticket, nonce: "n".into(), at: None, force: false });
    books
        .office
        .region
        .app
        .engine
        .leaders
        .execute(books.office.show, domain::CommandRequest::new(scan))
        .await
        .unwrap();
    for path in [format!("{order}/cancel?dry_run=true"), format!("{order}/cancel")] {
        assert_eq!(post(&ann, &path, json!({})).await.body["quote"]["refund"]["amount"], 1690, "{path}");
    }
    assert_eq!(amounts(&close(&ann, &shift, 6690).await, "expected rounding difference"), [6690, -1, 0]);
    let movements = books.rows(&books.report("movements", 0), "amount rounding").await;
    assert_eq!(movements, json!([[1690, -1], [1690, -1], [-1690, 1]]));

    let shifts = books.office.sign_in("manager").get(&books.report("shifts", 0)).await.body;
    let listed = &shifts["items"][0];
    assert_eq!(
        (&listed["used_tickets_canceled"], &listed["used_cancellations"][0]["seats"]),
        (&json!(1), &json!("A1"))
    );
    let report = books.report("used-cancellations", 0);
    assert_eq!(books.rows(&report, "cashier seats refunded").await, json!([[ann.account, "A1", 1690]]));
    assert_eq!(ann.get(&report).await.status, 403);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_sale_of_an_unused_gift_card_is_reversed_once() {
    let books = Books::open(Value::Null).await;
    owned_by(&books.office.region.app.engine, books.cinema.book(), "eu", 1);
    set_cash(&books, "shifts").await;
    let (seller, colleague) = (books.office.sign_in("seller"), books.office.sign_in("seller"));
    let shift = open(&books, &seller, 5000).await;
    let issue = async |amount: i64, paid_with: &str| {
        let path = format!("/v1/cinemas/{}/gift-cards", books.cinema);
        post(&seller, &path, json!({ "amount": amount, "paid_with": paid_with })).await
    };
    let path = |card: &Answer, action: &str| format!("/v1/gift-codes/{}/{action}", card.id());
    let (wrong, right, free) =
        (issue(50_000, "cash").await, issue(5000, "cash").await, issue(700, "free").await);
    assert_eq!(post(&books.office.sign_in("manager"), &path(&wrong, "block"), json!({})).await.status, 200);
    assert_eq!(post(&colleague, &path(&wrong, "reverse"), json!({})).await.code(), "no-open-shift");
    for card in [&wrong, &wrong, &free] {
        let reversed = post(&seller, &path(card, "reverse"), json!({})).await.body;
        assert_eq!(
            (&reversed["gift_card"]["reversed"], &reversed["gift_card"]["balance"]["amount"]),
            (&json!(true), &json!(0))
        );
    }

    let customer = books.office.sign_in("customer");
    let payments = format!("/v1/reservations/{}/payments", customer.reserve("1", &["A1"]).await.id());
    let pay = async |card: &Answer| {
        post(&customer, &payments, json!({ "method": "gift_card", "token": card.body["code"] })).await
    };
    assert_eq!(pay(&free).await.code(), "gift-code-unusable");
    assert_eq!(pay(&right).await.status, 201);
    assert_eq!(post(&seller, &path(&right, "reverse"), json!({})).await.code(), "wrong-state");
    assert_eq!(amounts(&close(&seller, &shift, 10_000).await, "expected difference"), [10_000, 0]);
    let methods = books.rows(&books.report("methods", 0), "method gift_cards_sold").await;
    assert_eq!(methods, json!([["cash", 5000], ["gift_card", 0]]));
}
