//! Charges, refunds, disputes and payouts at Stripe.

use common::{PaymentId, RefundId, clock};
use domain::work::{Job, Reply, Runner, Trigger};
use domain::{CommandRequest, Method, Outcome, SalesCommand, StartPayment, WithId};
use engine::testing::{show_with, wait_until};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::stripe_shop::{CONFIRM, DECLINED, Order, RETURN_URL, Shop, VISA};
use crate::runtime::providers::HOSTED_PAGE;
use crate::runtime::providers::stripe::Stripe;
use crate::runtime::sagas;
use crate::runtime::sagas::Driver;
use crate::sales::payments::{Differences, card};
use crate::sales::reconciler;
use crate::testing::box_office::BoxOffice;
use crate::testing::{Answer, TestRegion};

#[tokio::test(flavor = "multi_thread")]
async fn a_card_is_charged_once_whichever_call_fails() {
    let Some(shop) = Shop::open().await else { return };
    let order = shop.order("A1").await;
    let options = order.customer.get(&format!("/v1/reservations/{}/payment-options", order.id)).await;
    assert_eq!(options.body["provider"], "stripe");
    assert_eq!(order.customer.pay("1", &order.id, VISA).await.fields(), ["return_url"]);
    let declined = order.pay(DECLINED).await;
    assert_eq!((declined.code(), &declined.body["reason"]), ("payment-declined", &json!("card_declined")));
    shop.fail_once("POST payment_intents", 500, true).await;
    assert_eq!(order.pay(VISA).await.body["reason"], "provider_unavailable");
    shop.fail_once(CONFIRM, 500, false).await;
    shop.fail_once(CONFIRM, 500, false).await;
    assert_eq!(order.pay(VISA).await.body["reason"], "provider_timeout");
    shop.assert_totals(0, 0).await;

    for (seat, call, status, has_effect) in [
        ("A2", "POST payment_intents", 429, false),
        ("A3", CONFIRM, 429, false),
        ("A4", CONFIRM, 500, false),
        ("B1", CONFIRM, 500, true),
        ("B2", CONFIRM, 409, true),
        ("B3", CONFIRM, 400, true),
    ] {
        shop.fail_once(call, status, has_effect).await;
        assert_eq!(shop.order(seat).await.pay(VISA).await.body["status"], "completed", "{call} {status}");
    }
    shop.assert_totals(6000, 0).await;
    assert_eq!(shop.compare().await, Differences::default());
}

#[tokio::test(flavor = "multi_thread")]
async fn each_transaction_of_a_payout_names_its_payment() {
    use crate::runtime::providers::payouts::TransactionKind as Kind;
    let Some(shop) = Shop::open().await else { return };
    let paid = shop.order("A1").await.pay(VISA).await;
    shop.refund(paid.id(), "1", 100).await;
    shop.control("dispute", json!({ "status": "lost", "amount": 300 })).await;
    shop.control("pay_out", json!({ "arrival_date": 86_400 })).await;

    let stripe = &shop.office.region.app.provider;
    let found = stripe.payouts(Timestamp::UNIX_EPOCH..clock::now()).await.unwrap();
    assert_eq!((found.len(), &*found[0].account, found[0].amount.amount), (1, "main", 570));
    let lines = stripe.payout_transactions(&found[0]).await.unwrap();
    assert!(
        lines.iter().all(|line| line.payment.as_deref() == Some(paid.id()) && line.fee == 10),
        "{lines:?}"
    );
    let amounts: Vec<_> =
        lines.iter().map(|line| (line.kind, line.amount, line.original.unwrap().amount)).collect();
    assert_eq!(amounts, [(Kind::Dispute, -300, 300), (Kind::Refund, -100, 100), (Kind::Payment, 1000, 1000)]);
    shop.assert_totals(1000, 100).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_payments_are_rejected_with_their_cause() {
    let Some(mut shop) = Shop::open().await else { return };
    shop.office.show = show_with(&shop.office.region.app.engine, |facts| {
        facts.prices.iter_mut().for_each(|line| line.amount = 49);
    })
    .await;
    let order = shop.order("A1").await;
    for url in ["http://shop.example/", "https://shop.example.test/", "https://shop.example@other.test/"] {
        let body = json!({ "method": "online", "token": HOSTED_PAGE, "return_url": url });
        assert_eq!(order.post("payments", body).await.fields(), ["return_url"], "{url}");
    }
    let small = order.pay(VISA).await;
    assert_eq!((small.status.as_u16(), small.code()), (422, "amount-too-small"));
    shop.assert_totals(0, 0).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_customer_returns_to_the_host_of_the_cinemas_company() {
    let Some(shop) = Shop::open().await else { return };
    let app = &shop.office.region.app;
    let mut db = app.db().await.unwrap();
    let transaction = db.transaction().await.unwrap();
    for (company, host) in
        [(common::CompanyId::FIRST, "lux.example"), (common::CompanyId::new(), "rex.example")]
    {
        let brand = json!({"company_id": company, "host": host, "texts": []}).to_string();
        let update = common::proto::feed::Shop { brand, ..Default::default() };
        crate::catalogue::brands::put(&transaction, &update, 1).await.unwrap();
    }
    transaction.commit().await.unwrap();
    drop(db);
    let order = shop.order("A1").await;
    let body = |url: &str| json!({ "method": "online", "token": HOSTED_PAGE, "return_url": url });
    assert_eq!(order.post("payments", body("https://rex.example/")).await.fields(), ["return_url"]);
    assert!(order.post("payments", body("https://lux.example/")).await.status.is_success());
}

#[tokio::test(flavor = "multi_thread")]
async fn the_journal_decides_between_a_reference_and_a_cancellation() {
    let Some(shop) = Shop::open().await else { return };
    let (order, app, show) = (shop.order("A1").await, &shop.office.region.app, shop.office.show);
    let start = async |chance| {
        let (id, reservation) = (PaymentId::new(show, clock::now(), chance), order.id.parse().unwrap());
        let command = SalesCommand::StartPayment(StartPayment {
            id,
            reservation,
            method: Method::Card,
            token: Some(VISA.into()),
            limit: None,
            chance,
        });
        let request = CommandRequest { command, by: None, key: None, trace: None, from: None };
        let (handle, _) = app.engine.leaders.execute(id.journal(), request).await.unwrap();
        (handle.read(|sales| sales.payments.get(&id).map(WithId::to_owned)).unwrap(), handle)
    };
    // The cancellation is first: the slow request must not charge.
    let (payment, handle) = start(1).await;
    shop.expire(&payment.id.to_string()).await;
    card::driver(app, &handle, &payment, Some(RETURN_URL), Default::default())
        .run(Runner::new(Job::Payment(payment.id), Trigger::Started))
        .await
        .unwrap();
    assert_eq!(order.read(&payment.id.to_string()).await["status"], "failed");
    shop.assert_totals(0, 0).await;

    // The reference is first: a reconciler that has not seen it must not free the seats.
    let (payment, handle) = start(2).await;
    let (mut driver, mut stale) =
        (Driver::new(app, &handle), Runner::new(Job::Payment(payment.id), Trigger::Resumed));
    let mut next = driver.next(&mut stale, Ok(Reply::Done));
    driver
        .run(Runner::outcome(payment.id, Outcome::Prepared { reference: "main/pi_1".into() }))
        .await
        .unwrap();
    // It looks the payment up, cancels it, and journals that.
    for _ in 0..3 {
        let reply = driver.perform(next.continue_value().unwrap()).await.unwrap();
        next = driver.next(&mut stale, Ok(reply));
    }
    next.break_value().unwrap().unwrap();
    assert_eq!(order.read(&payment.id.to_string()).await["status"], "pending");
    // Neither does a key for which Stripe does not find the payment.
    assert!(!sagas::give_up(app, &handle, payment.id).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn three_d_secure_ends_by_rejection_deadline_or_signed_webhook() {
    let Some(shop) = Shop::open().await else { return };
    let order = shop.order("A1").await;
    let card = shop.control("card", json!({ "number": "4000002760003184" })).await;
    let card = card.as_str().unwrap();
    let authenticate = async |payment: &Answer, success: bool| {
        shop.control("authenticate", json!({ "url": payment.body["action"]["url"], "success": success }))
            .await
    };
    let rejected = order.pay(card).await;
    authenticate(&rejected, false).await;
    assert_eq!(order.refresh(rejected.id()).await["reason"], "payment_intent_authentication_failure");
    let abandoned = order.pay(card).await;
    shop.expire(abandoned.id()).await;
    assert_eq!(order.read(abandoned.id()).await["reason"], "expired");
    authenticate(&abandoned, true).await;
    shop.assert_totals(0, 0).await;

    let confirmed = order.pay(card).await;
    authenticate(&confirmed, true).await;
    wait_until("the webhook", async || shop.state().await["webhooks"][0].is_object()).await;
    let sent = shop.state().await["webhooks"][0].clone();
    let (body, now) = (sent["body"].as_str().unwrap(), clock::now().as_second());
    let sign = async |body: &str, time: i64, secret: &str| {
        shop.control("sign", json!({ "body": body, "time": time, "secret": secret })).await
    };
    // The account `north` has no secret, which must not make the empty one valid.
    for (signed, time, secret) in [
        ("{}", now, "whsec_main"),
        (body, now - 301, "whsec_main"),
        (body, now, "whsec_other"),
        (body, now, ""),
    ] {
        assert_eq!(shop.webhook(body, &sign(signed, time, secret).await).await, 400);
    }
    assert_eq!(shop.webhook("{}", &sign("{}", now, "whsec_main").await).await, 204);
    assert_eq!(order.read(confirmed.id()).await["status"], "pending");
    let rotating = json!(format!("v1=00,{}", sent["signature"].as_str().unwrap()));
    for signature in [&sent["signature"], &rotating] {
        assert_eq!(shop.webhook(body, signature).await, 204);
        assert_eq!(order.read(confirmed.id()).await["status"], "completed");
    }
    shop.assert_totals(1000, 0).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_company_sells_on_the_hosted_page_with_its_own_account_and_currency() {
    let Some(mut shop) = Shop::open().await else { return };
    let cinema = shop.config.accounts["north"].cinemas[0];
    shop.office.show = show_with(&shop.office.region.app.engine, |facts| {
        (facts.cinema, facts.currency) = (cinema, "ISK".parse().unwrap());
    })
    .await;
    let check_out = async |payment: &Answer, card: &str| {
        shop.control("check_out", json!({ "url": payment.body["action"]["url"], "card": card })).await
    };
    let order = shop.order("A1").await;
    let (replaced, payment) = (order.pay(HOSTED_PAGE).await, order.pay(HOSTED_PAGE).await);
    check_out(&replaced, VISA).await;
    check_out(&payment, DECLINED).await;
    assert_eq!(order.refresh(payment.id()).await["action"]["url"], payment.body["action"]["url"]);
    shop.assert_totals(0, 0).await;

    // The customer pays just before another attempt would cancel the payment.
    check_out(&payment, VISA).await;
    assert_eq!(order.pay(VISA).await.code(), "wrong-state");
    assert_eq!(order.read(payment.id()).await["status"], "completed");
    assert_eq!(shop.refund(payment.id(), "1", 300).await.body["status"], "completed");
    shop.assert_totals(100_000, 30_000).await;
    assert!(!shop.state().await["calls"].to_string().contains("sk_test_main"));
    assert_eq!(shop.compare().await, Differences::default());
}

#[tokio::test(flavor = "multi_thread")]
async fn refunds_are_sent_once_and_owed_if_they_fail() {
    let Some(shop) = Shop::open().await else { return };
    let (order, app) = (shop.order("A1").await, &shop.office.region.app);
    let paid = order.pay(VISA).await;
    assert!(!shop.state().await["calls"].to_string().contains("sk_test_north"));
    shop.control("refunds", json!({ "status": "pending" })).await;
    shop.fail_once("POST refunds", 500, true).await;
    let refunds = [shop.refund(paid.id(), "1", 100).await, shop.refund(paid.id(), "2", 200).await];
    let handle = app.engine.leaders.get(shop.office.show).await.unwrap();
    for status in ["pending", "succeeded"] {
        shop.control("refunds", json!({ "status": status })).await;
        shop.control("forget_keys", json!({})).await;
        for refund in &refunds {
            let id: RefundId = refund.id().parse().unwrap();
            assert!(reconciler::settle(app, id.journal(), Job::Refund(id), clock::now()).await);
            assert_eq!(
                handle.read(|show| show.sales.refunds.get(&id).unwrap().is_open()),
                status == "pending"
            );
        }
    }
    shop.assert_totals(1000, 300).await;

    // A charge that no journal contains is refunded, and one of the company's restaurant is not.
    for payment in [Some(PaymentId::new(shop.office.show, clock::now(), 7)), None] {
        shop.control("foreign_charge", json!({ "payment": payment })).await;
    }
    assert_eq!(shop.compare().await.stray, 1);
    shop.assert_totals(2400, 1000).await;

    shop.control("refunds", json!({ "status": "failed" })).await;
    shop.compare().await;
    let payment = order.read(paid.id()).await;
    assert_eq!(
        (&payment["owed"]["amount"], &payment["reason"]),
        (&json!(300), &json!("lost_or_stolen_card"))
    );
    shop.assert_totals(2400, 0).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn disputed_money_is_not_returned_twice() {
    let Some(shop) = Shop::open().await else { return };
    let stop = tokio_util::sync::CancellationToken::new();
    shop.office.region.project(&stop);
    let (order, employee) = (shop.order("A1").await, shop.office.sign_in("employee"));
    let paid = order.pay(VISA).await;
    let dispute = async |status: &str| {
        shop.control("dispute", json!({ "status": status, "amount": 600 })).await;
        assert_eq!(shop.compare().await, Differences::default());
        order.read(paid.id()).await["dispute"].clone()
    };
    assert_eq!(dispute("warning_needs_response").await, Value::Null);
    assert_eq!(dispute("won").await, "won");
    assert_eq!(shop.refund(paid.id(), "1", 100).await.body["status"], "completed");

    assert_eq!(dispute("needs_response").await, "open");
    assert_eq!(shop.refund(paid.id(), "2", 100).await.code(), "wrong-state");
    assert_eq!(order.post("cancel", json!({})).await.code(), "wrong-state");
    let cancel = format!("/v1/reservations/{}/cancel", paid.body["reservation_id"].as_str().unwrap());
    assert_eq!(employee.send("POST", &cancel, "6", json!({})).await.body["refund"]["status"], "failed");
    let path = format!("/v1/payments/{}/manual-refunds", paid.id());
    let in_cash = async |key| employee.send("POST", &path, key, json!({ "reason": "in cash" })).await;
    assert_eq!(in_cash("3").await.code(), "wrong-state");

    assert_eq!(dispute("lost").await, "lost");
    assert_eq!(shop.refund(paid.id(), "4", 100).await.code(), "wrong-state");
    wait_until("the read model", async || {
        let listed = &order.customer.get("/v1/payments").await.body["items"][0];
        listed["dispute"] == "lost" && listed["owed"]["amount"] == 300
    })
    .await;
    assert_eq!(in_cash("5").await.body["refunded"]["amount"], 300);
    assert_eq!(order.read(paid.id()).await["owed"]["amount"], 0);
    shop.assert_totals(1000, 100).await;
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cinema_without_an_account_starts_no_card_payment_and_takes_cash() {
    let north = json!({ "secret_key": "sk_test_north", "cinemas": [domain::testing::facts().cinema] });
    let config = json!({ "api_url": "http://127.0.0.1:1", "accounts": { "north": north } });
    let stripe = Stripe::new(&serde_json::from_value(config).unwrap()).unwrap();
    let region = TestRegion::start_with(None, Box::new(stripe)).await;
    let show = show_with(&region.app.engine, |_| {}).await;
    let office = BoxOffice { region, provider: Default::default(), show };
    let customer = office.sign_in("customer");
    let id = customer.reserve("1", &["A1"]).await.id().to_owned();
    let path = format!("/v1/reservations/{id}/payments");
    let order = Order { customer, id };

    let card = order.pay(VISA).await;
    assert_eq!((card.status.as_u16(), card.code()), (503, "payment-unavailable"));
    assert_eq!(card.body["reason"], "payments");
    assert_eq!(order.customer.get(&path).await.body["items"], json!([]));
    let employee = office.sign_in("employee");
    let own_price = employee.send("POST", &path, "2", json!({ "method": "cash", "amount": 1 })).await;
    assert_eq!(own_price.status, 422);
    let cash = employee.send("POST", &path, "3", json!({ "method": "cash" })).await;
    assert_eq!(cash.body["status"], "completed", "{}", cash.body);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_prevented_dispute_is_lost_if_it_has_returned_the_money() {
    let Some(shop) = Shop::open().await else { return };
    let order = shop.order("A1").await;
    let paid = order.pay(VISA).await;
    for (status, moved, expected) in [
        ("prevented", json!([]), "won"),
        ("won", json!([-1000]), "open"),
        ("won", json!([-1000, 1000]), "won"),
        ("prevented", json!([-1000]), "lost"),
    ] {
        shop.control("dispute", json!({ "status": status, "amount": 1000, "moved": moved })).await;
        assert_eq!(shop.compare().await, Differences::default());
        assert_eq!(order.read(paid.id()).await["dispute"], expected, "{status} {moved}");
    }
    assert_eq!(shop.refund(paid.id(), "1", 100).await.code(), "wrong-state");
    shop.assert_totals(1000, 0).await;
}
