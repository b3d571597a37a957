//! What a real payment provider does besides charging and refunding: it waits for customers who left, needs days for a
//! refund, rejects refunds, forgets idempotency keys, and sends webhooks about payments that are not ours.

use common::config::Secret;
use common::webhook_signature::SigningSecret;
use common::{Money, PaymentId, RefundId, ShowId, clock};
use domain::work::{Job, Refunded};
use engine::testing::{owned_by, region, wait_until};
use jiff::SignedDuration;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::sales::payments::ProviderComparison;
use crate::sales::reconciler;
use crate::testing::box_office::{BoxOffice, Caller};
use crate::testing::provider::WAITING;
use crate::testing::{Answer, NoProvider, TestRegion, WEBHOOK_SECRET};

async fn payments(customer: &Caller<'_>, reservation: &str) -> Value {
    customer.get(&format!("/v1/reservations/{reservation}/payments")).await.body["items"].clone()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_customer_who_left_the_banks_page_can_pay_with_another_card() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let held = customer.reserve("1", &["A1"]).await;
    let waiting = customer.pay("2", held.id(), WAITING).await;
    assert_eq!((waiting.status.as_u16(), &waiting.body["status"]), (201, &json!("pending")));
    let paid = customer.pay("3", held.id(), "tok_ok").await;
    assert_eq!((paid.status.as_u16(), &paid.body["status"]), (201, &json!("completed")), "{}", paid.body);
    let all = payments(&customer, held.id()).await;
    assert_eq!((&all[0]["status"], &all[0]["reason"]), (&json!("failed"), &json!("replaced")));
    assert_eq!(office.provider.totals(), (1000, 0));

    // The customer may also change the order.
    let held = customer.reserve("7", &["A3"]).await;
    customer.pay("8", held.id(), WAITING).await;
    let changed = customer
        .send("PUT", &format!("/v1/reservations/{}/items", held.id()), "9", json!({"items": []}))
        .await;
    assert_eq!(changed.status.as_u16(), 200, "{}", changed.body);
    assert_eq!(payments(&customer, held.id()).await[0]["reason"], "replaced");

    // The customer may also return the seats.
    let held = customer.reserve("4", &["A2"]).await;
    customer.pay("5", held.id(), WAITING).await;
    let canceled =
        customer.send("POST", &format!("/v1/reservations/{}/cancel", held.id()), "6", json!({})).await;
    assert_eq!((canceled.status.as_u16(), &canceled.body["status"]), (200, &json!("canceled")));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_payment_that_waits_for_the_bank_ends_at_its_deadline() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let held = customer.reserve("1", &["A1"]).await;
    let waiting = customer.pay("2", held.id(), WAITING).await;
    let id: PaymentId = waiting.id().parse().unwrap();
    let app = &office.region.app;

    let settle = async |after_mins| {
        let now = clock::now() + SignedDuration::from_mins(after_mins);
        assert!(reconciler::settle(app, id.journal(), Job::Payment(id), now).await);
        let body = customer.get(&format!("/v1/payments/{id}")).await.body;
        (body["status"].clone(), body["reason"].clone())
    };
    // The hold lasts ten minutes.
    assert_eq!(settle(9).await, (json!("pending"), Value::Null));
    assert_eq!(settle(10).await, (json!("failed"), json!("expired")));
    assert!(
        app.engine.leaders.get(id.journal()).await.unwrap().read(domain::Sales::next_deadline).is_some(),
        "the seats become free at the end of the hold"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_payment_that_waits_for_the_bank_is_stuck_only_while_the_provider_does_not_respond() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let held = customer.reserve("1", &["A1"]).await;
    let id: PaymentId = customer.pay("2", held.id(), WAITING).await.id().parse().unwrap();
    let app = &office.region.app;
    assert!(reconciler::settle(app, id.journal(), Job::Payment(id), clock::now()).await);
    office.provider.lose_responses(true);
    assert!(!reconciler::settle(app, id.journal(), Job::Payment(id), clock::now()).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_refund_that_takes_days_is_sent_once_and_is_not_stuck() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let path = customer.buy(&["A1"]).await;
    office.provider.refunds_end_as(Refunded::Pending);
    let canceled = customer.send("POST", &format!("{path}/cancel"), "1", json!({})).await;
    assert_eq!(canceled.body["refund"]["status"], "pending", "{}", canceled.body);
    let refund: RefundId = canceled.body["refund"]["id"].as_str().unwrap().parse().unwrap();
    let app = &office.region.app;
    let handle = app.engine.leaders.get(office.show).await.unwrap();
    let reconcile = async || {
        assert!(reconciler::settle(app, refund.journal(), Job::Refund(refund), clock::now()).await);
        handle.read(|show| show.sales.refunds.get(&refund).unwrap().is_open())
    };
    for _ in 0..3 {
        assert!(reconcile().await);
    }
    for (days, is_silent, is_stuck) in
        [(13, false, false), (15, false, true), (0, true, true), (0, false, false)]
    {
        office.provider.lose_responses(is_silent);
        let now = clock::now() + SignedDuration::from_hours(24 * days);
        assert_eq!(
            !reconciler::settle(app, refund.journal(), Job::Refund(refund), now).await,
            is_stuck,
            "after {days} days"
        );
    }
    // This provider refunds again when it gets the same refund twice.
    assert_eq!(office.provider.refunds(), 1);
    office.provider.change_refunds(&Refunded::Done);
    assert!(!reconcile().await);
    assert_eq!(office.provider.totals(), (1000, 1000));

    // A response that is lost does not make it refund twice either.
    office.provider.refunds_end_as(Refunded::Done);
    let path = customer.buy(&["A2"]).await;
    office.provider.lose_responses(true);
    customer.send("POST", &format!("{path}/cancel"), "2", json!({})).await;
    office.provider.lose_responses(false);
    let open = handle.read(|show| show.sales.refunds.values().find(|refund| refund.is_open()).map(|r| r.id));
    assert!(reconciler::settle(app, open.unwrap().journal(), Job::Refund(open.unwrap()), clock::now()).await);
    assert_eq!(office.provider.totals(), (2000, 2000));
}

/// Waits until the list of owed money has `count` items, and returns them.
async fn owed(staff: &Caller<'_>, count: usize) -> Vec<Value> {
    let list =
        async || staff.get("/v1/owed-money").await.body["items"].as_array().cloned().unwrap_or_default();
    wait_until("the list of owed money", async || list().await.len() == count).await;
    list().await
}

#[tokio::test(flavor = "multi_thread")]
async fn a_failed_refund_is_owed_until_staff_refund_manually() {
    let office = BoxOffice::open().await;
    let stop = CancellationToken::new();
    office.region.project(&stop);
    let (customer, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    let path = customer.buy(&["A1", "A2"]).await;
    office.provider.refunds_end_as(Refunded::Failed("expired_or_canceled_card".into()));
    let canceled = customer.send("POST", &format!("{path}/cancel"), "1", json!({})).await;
    assert_eq!(canceled.body["refund"]["status"], "failed", "{}", canceled.body);
    let payment = canceled.body["refund"]["payment_id"].as_str().unwrap();

    // The provider also has a payment for a show that lost its journal.
    let lost = ShowId::new(&region("eu"));
    owned_by(&office.region.app.engine, lost, "eu", 1);
    let stray = PaymentId::new(lost, clock::now(), 7);
    office.provider.capture(stray, Money::new(700, "EUR".parse().unwrap()));
    let mut comparison = ProviderComparison::new(office.region.app.clone());
    comparison.pass(clock::now() + SignedDuration::from_mins(1)).await.unwrap();

    assert_eq!(customer.get("/v1/owed-money").await.code(), "forbidden");
    let items = owed(&employee, 2).await;
    let of = |id: &str| items.iter().find(|item| item["id"] == id).unwrap_or_else(|| panic!("{items:?}"));
    assert_eq!(of(payment)["amount"]["amount"], 2000);
    assert_eq!(of(payment)["reason"], "expired_or_canceled_card");
    let stray = stray.to_string();
    assert_eq!((&of(&stray)["amount"]["amount"], &of(&stray)["reservation_id"]), (&json!(700), &Value::Null));

    let path = |payment: &str| format!("/v1/payments/{payment}/manual-refunds");
    let cash = json!({ "reason": "in cash" });
    assert_eq!(customer.send("POST", &path(payment), "2", cash.clone()).await.code(), "forbidden");
    let part = json!({ "amount": 500, "reason": "in cash" });
    let part = employee.send("POST", &path(payment), "3", part).await;
    assert_eq!((part.status.as_u16(), &part.body["owed"]["amount"]), (201, &json!(1500)), "{}", part.body);
    for (id, amount) in [(payment, 1500), (&*stray, 700)] {
        for replayed in [false, true] {
            let refund = employee.send("POST", &path(id), "4", cash.clone()).await;
            assert_eq!((refund.status.as_u16(), refund.is_replayed()), (201, replayed), "{}", refund.body);
            assert_eq!(refund.body["refunded"]["amount"], amount);
        }
        let nothing = employee.send("POST", &path(id), "5", cash.clone()).await;
        assert_eq!((nothing.status.as_u16(), nothing.code()), (409, "wrong-state"));
    }
    owed(&employee, 0).await;
    // Both are in the audit log.
    let select = "SELECT count(*) FROM audit_outbox WHERE action = 'payment.refund_manually'";
    let lines: i64 = office.region.app.pool.get().await.unwrap().query_one(select, &[]).await.unwrap().get(0);
    assert_eq!(lines, 3);
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_stray_charge_is_either_owed_or_refunded_by_the_provider() {
    let office = BoxOffice::open().await;
    let stop = CancellationToken::new();
    office.region.project(&stop);
    let (app, employee) = (&office.region.app, office.sign_in("employee"));
    let (amount, until) =
        (Money::new(700, "EUR".parse().unwrap()), clock::now() + SignedDuration::from_hours(1));
    let mut comparison = ProviderComparison::new(app.clone());

    // The refund fails, and the provider refunds the charge later.
    office.provider.capture(PaymentId::new(office.show, clock::now(), 7), amount);
    office.provider.refunds_end_as(Refunded::Failed("balance_insufficient".into()));
    comparison.pass(until).await.unwrap();
    owed(&employee, 1).await;
    office.provider.change_refunds(&Refunded::Done);
    comparison.pass(until).await.unwrap();
    owed(&employee, 0).await;

    // The provider has rejected a refund without recording it, and would accept it now.
    let rejected = PaymentId::new(office.show, clock::now(), 8);
    office.provider.capture(rejected, amount);
    crate::sales::payments::stray::add_stray(app, rejected, amount, "rejected").await.unwrap();
    office.provider.refunds_end_as(Refunded::Done);
    comparison.pass(until).await.unwrap();
    let path = format!("/v1/payments/{rejected}/manual-refunds");
    assert_eq!(employee.send("POST", &path, "1", json!({ "reason": "in cash" })).await.status, 201);
    comparison.pass(until).await.unwrap();
    assert_eq!(office.provider.totals(), (1_400, 700));
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_refund_that_the_bank_returns_later_is_owed() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let path = customer.buy(&["A1"]).await;
    let canceled = customer.send("POST", &format!("{path}/cancel"), "1", json!({})).await;
    assert_eq!(canceled.body["refund"]["status"], "completed");
    office.provider.change_refunds(&Refunded::Failed("expired_or_canceled_card".into()));
    let mut comparison = ProviderComparison::new(office.region.app.clone());
    let found = comparison.pass(clock::now() + SignedDuration::from_mins(1)).await.unwrap();
    assert_eq!(found.differing, 0);
    let payment = canceled.body["refund"]["payment_id"].as_str().unwrap();
    let payment = customer.get(&format!("/v1/payments/{payment}")).await.body;
    assert_eq!((&payment["owed"]["amount"], &payment["refunded"]["amount"]), (&json!(1000), &json!(0)));
}

async fn webhook(office: &BoxOffice, signature_of: &Value, body: &Value) -> Answer {
    signed_webhook(&office.region, WEBHOOK_SECRET, signature_of, body).await
}

async fn signed_webhook(to: &TestRegion, secret: &str, signature_of: &Value, body: &Value) -> Answer {
    let now = clock::now().as_second();
    let secret = SigningSecret::parse(secret).unwrap();
    let signature = secret.sign("msg_1", now, signature_of.to_string().as_bytes());
    let (now, path) = (now.to_string(), "/v1/webhooks/payments/test");
    let headers = [("webhook-id", "msg_1"), ("webhook-timestamp", &*now), ("webhook-signature", &*signature)];
    to.send("POST", path, &headers, Some(body.clone())).await
}

#[tokio::test(flavor = "multi_thread")]
async fn webhooks_are_accepted_with_the_secrets_that_the_file_holds_now() {
    let (old, new) = (WEBHOOK_SECRET, "whsec_bmV3bmV3bmV3bmV3bmV3bmV3bmV3bmV3");
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), old).unwrap();
    let setting = Secret::from_setting(&format!("file:{}", file.path().display())).unwrap();
    let eu = TestRegion::start_with_secret(None, Box::new(NoProvider), setting).await;
    let event = json!({ "type": "account.updated" });
    for valid in [vec![old], vec![new, old], vec![new]] {
        std::fs::write(file.path(), valid.join("\n")).unwrap();
        for secret in [old, new] {
            let answer = signed_webhook(&eu, secret, &event, &event).await;
            if valid.contains(&secret) {
                assert_eq!(answer.status, 204, "{secret} of {valid:?}: {}", answer.body);
            } else {
                assert_eq!((answer.status.as_u16(), answer.code()), (400, "webhook-signature-invalid"));
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_webhook_about_a_foreign_payment_is_accepted_and_a_forged_one_is_not() {
    let office = BoxOffice::open().await;
    let unknown = PaymentId::new(office.show, clock::now(), 7).to_string();
    let lost = ShowId::new(&region("eu"));
    owned_by(&office.region.app.engine, lost, "eu", 1);
    let lost = PaymentId::new(lost, clock::now(), 7).to_string();
    for event in [
        json!({ "type": "charge.updated", "charge": { "id": "ch_of_our_restaurant" } }),
        json!({ "type": "account.updated" }),
        json!({ "type": "charge.updated", "charge": { "id": unknown } }),
        json!({ "type": "charge.updated", "charge": { "id": lost } }),
    ] {
        let answer = webhook(&office, &event, &event).await;
        assert_eq!(answer.status, 204, "{event}: {}", answer.body);
        let forged = webhook(&office, &json!({}), &event).await;
        assert_eq!((forged.status.as_u16(), forged.code()), (400, "webhook-signature-invalid"));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_return_from_the_bank_completes_a_payment_without_a_webhook() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    let held = customer.reserve("1", &["A1"]).await;
    let waiting = customer.pay("2", held.id(), WAITING).await;
    let url = format!("https://bank.example/{}", waiting.id());
    assert_eq!(waiting.body["action"]["url"], url);
    assert!((300..=600).contains(&waiting.body["action"]["expires_in_seconds"].as_i64().unwrap()));
    let again = customer.pay("2", held.id(), WAITING).await;
    assert!(again.is_replayed() && again.body["action"]["url"] == url, "{}", again.body);

    let path = format!("/v1/payments/{}/refresh", waiting.id());
    let refresh = async |caller: &Caller<'_>| caller.send("POST", &path, "3", json!({})).await;
    assert_eq!(refresh(&office.sign_in("customer")).await.status, 404);
    assert_eq!(refresh(&customer).await.body["action"]["url"], url, "the return alone pays nothing");
    office.provider.capture(waiting.id().parse().unwrap(), Money::new(1000, "EUR".parse().unwrap()));
    office.provider.lose_responses(true);
    assert_eq!(refresh(&customer).await.code(), "provider-unavailable");
    office.provider.lose_responses(false);
    let paid = refresh(&customer).await.body;
    assert_eq!((&paid["status"], &paid["action"]), (&json!("completed"), &Value::Null));
}
