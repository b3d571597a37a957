//! The handlers of payments and refunds, in one region with a real Postgres and a provider in memory.

use serde_json::json;

use crate::testing::box_office::BoxOffice;
use crate::testing::provider::DECLINED;

#[tokio::test(flavor = "multi_thread")]
async fn a_repeated_payment_charges_once() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let held = customer.reserve("1", &["A1", "A2"]).await;
    let paid = customer.pay("2", held.id(), "tok_ok").await;
    assert_eq!((paid.status.as_u16(), &paid.body["status"]), (201, &json!("completed")), "{}", paid.body);
    let again = customer.pay("2", held.id(), "tok_ok").await;
    assert_eq!((again.status.as_u16(), again.is_replayed(), &again.body), (201, true, &paid.body));
    let second = customer.pay("3", held.id(), "tok_ok").await;
    assert_eq!((second.status.as_u16(), second.code()), (409, "wrong-state"), "it is paid already");
    assert_eq!(second.body["reason"], "paid");
    assert_eq!(office.provider.totals(), (2000, 0));
    let reservation = customer.get(&format!("/v1/reservations/{}", held.id())).await.body;
    assert_eq!((&reservation["status"], &reservation["tickets"][1]["seat"]), (&json!("paid"), &json!("A2")));
}

#[tokio::test(flavor = "multi_thread")]
async fn after_a_declined_payment_the_customer_can_pay_again() {
    let office = BoxOffice::open().await;
    let (customer, other) = (office.sign_in("customer"), office.sign_in("customer"));
    let held = customer.reserve("1", &["A1"]).await;
    assert_eq!(other.pay("1", held.id(), "tok_ok").await.status, 404);
    for replayed in [false, true] {
        let declined = customer.pay("2", held.id(), DECLINED).await;
        assert_eq!((declined.status.as_u16(), declined.code()), (402, "payment-declined"));
        assert_eq!(declined.is_replayed(), replayed);
    }
    assert_eq!(customer.pay("3", held.id(), "tok_ok").await.body["status"], "completed");
    assert_eq!(office.provider.totals(), (1000, 0));
}

#[tokio::test(flavor = "multi_thread")]
async fn after_five_declined_cards_a_reservation_accepts_only_cash() {
    let office = BoxOffice::open().await;
    let (customer, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    let held = customer.reserve("1", &["A1"]).await;
    // The last request is a retry, which gets its first response.
    for key in ["2", "3", "4", "5", "6", "6"] {
        assert_eq!(customer.pay(key, held.id(), DECLINED).await.code(), "payment-declined");
    }
    let sixth = customer.pay("7", held.id(), "tok_ok").await;
    assert_eq!((sixth.status.as_u16(), sixth.code()), (429, "too-many-declines"));
    assert_eq!(office.provider.totals(), (0, 0));
    let (path, cash) = (format!("/v1/reservations/{}/payments", held.id()), json!({ "method": "cash" }));
    assert_eq!(employee.send("POST", &path, "1", cash).await.body["status"], "completed");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_payment_of_unknown_outcome_is_pending_and_a_retry_settles_it() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let held = customer.reserve("1", &["A1"]).await;
    office.provider.lose_responses(true);
    let unknown = customer.pay("2", held.id(), "tok_ok").await;
    assert_eq!((unknown.status.as_u16(), &unknown.body["status"]), (201, &json!("pending")));
    let second = customer.pay("3", held.id(), "tok_ok").await;
    assert_eq!((second.status.as_u16(), second.code()), (409, "payment-under-way"));
    office.provider.lose_responses(false);
    let settled = customer.pay("2", held.id(), "tok_ok").await;
    assert_eq!((&settled.body["id"], &settled.body["status"]), (&unknown.body["id"], &json!("completed")));
    assert_eq!(office.provider.totals(), (1000, 0), "the first call had captured the money");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_canceled_reservation_is_refunded_once() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let path = customer.buy(&["A1", "A2"]).await;
    let cancel = format!("{path}/cancel");
    let quote = customer.send("POST", &format!("{cancel}?dry_run=true"), "1", json!({})).await;
    assert_eq!((quote.status.as_u16(), &quote.body["quote"]["refund"]["amount"]), (200, &json!(2000)));
    assert_eq!(office.provider.totals(), (2000, 0), "a quote changes nothing");

    let part = customer.send("POST", &cancel, "2", json!({ "seats": ["A1"] })).await;
    assert_eq!((part.status.as_u16(), &part.body["refund"]["amount"]["amount"]), (200, &json!(1000)));
    assert!(customer.send("POST", &cancel, "2", json!({ "seats": ["A1"] })).await.is_replayed());
    assert_eq!(office.provider.totals(), (2000, 1000));
    assert_eq!(customer.send("POST", &cancel, "3", json!({})).await.status, 200);
    assert_eq!(office.provider.totals(), (2000, 2000));
    assert_eq!(
        office.sign_in("customer").reserve("1", &["A1", "A2"]).await.status,
        201,
        "both seats are free"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn only_staff_take_cash_and_refund_payments() {
    let office = BoxOffice::open().await;
    let (customer, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    let held = customer.reserve("1", &["A1"]).await;
    let (path, cash) = (format!("/v1/reservations/{}/payments", held.id()), json!({ "method": "cash" }));
    assert_eq!(customer.send("POST", &path, "2", cash.clone()).await.code(), "forbidden");
    assert_eq!(employee.send("POST", &path, "2", cash).await.body["status"], "completed");
    assert_eq!(office.provider.totals(), (0, 0), "the money is in the cinema's cash drawer");

    let bought = customer.get(&customer.buy(&["A2"]).await).await;
    let refunds = format!("/v1/payments/{}/refunds", bought.body["payments"][0].as_str().unwrap());
    let amount =
        |amount: i64| json!({ "amount": { "amount": amount, "currency": "EUR" }, "reason": "too cold" });
    assert_eq!(customer.send("POST", &refunds, "3", amount(300)).await.code(), "forbidden");
    for replayed in [false, true] {
        let refund = employee.send("POST", &refunds, "3", amount(300)).await;
        assert_eq!((refund.status.as_u16(), refund.is_replayed()), (201, replayed), "{}", refund.body);
    }
    let excessive = employee.send("POST", &refunds, "4", amount(701)).await;
    assert_eq!((excessive.code(), &excessive.body["remainder"]), ("refund-exceeds-payment", &json!(700)));
    assert_eq!(office.provider.totals(), (1000, 300));
}

#[tokio::test(flavor = "multi_thread")]
async fn only_an_order_with_a_price_needs_a_token() {
    for (price, status, fields) in [(0, 201, vec![]), (1, 422, vec!["token"])] {
        let change =
            |facts: &mut domain::Created| facts.prices.iter_mut().for_each(|line| line.amount = price);
        let office = BoxOffice::open_changed(change).await;
        let customer = office.sign_in("customer");
        let held = customer.reserve("1", &["A1"]).await;
        let path = format!("/v1/reservations/{}/payments", held.id());
        let paid = customer.send("POST", &path, "2", json!({ "method": "online" })).await;
        assert_eq!((paid.status.as_u16(), paid.fields()), (status, fields), "{}", paid.body);
        assert_eq!(office.provider.totals(), (0, 0));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn each_means_of_payment_checks_its_own_request() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let path = format!("/v1/reservations/{}/payments", customer.reserve("1", &["A1"]).await.id());
    for (body, field) in [
        (json!({ "method": "exchange", "return_url": "nowhere" }), "method"),
        (json!({ "method": "cash", "token": "x", "return_url": "nowhere" }), "return_url"),
        (json!({ "method": "cash", "token": "x" }), "token"),
        (json!({ "method": "card", "token": "two words" }), "token"),
        (json!({ "method": "online", "token": "hosted_page" }), "return_url"),
    ] {
        assert_eq!(customer.send("POST", &path, "2", body.clone()).await.fields(), [field], "{body}");
    }
    for (body, code) in [
        (json!({ "method": "cash" }), "forbidden"),
        (json!({ "method": "gift_card", "token": "two words" }), "gift-code-unusable"),
        (json!({ "method": "gift_card", "token": "hosted_page" }), "gift-code-unusable"),
    ] {
        assert_eq!(customer.send("POST", &path, "2", body.clone()).await.code(), code, "{body}");
    }
    assert_eq!(customer.get(&path).await.body["items"], json!([]));
}
