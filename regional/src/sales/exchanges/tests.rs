//! Exchanges through the API, with both shows in one process.

use common::{JournalId, ReservationId, ShowId, clock};
use domain::exchange::payment_id;
use domain::work::Job;
use domain::{CommandRequest, Method, SalesCommand, StartPayment};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::sales::reconciler;
use crate::testing::box_office::{BoxOffice, named};
use crate::testing::{Answer, wait_until};

async fn other_show(office: &BoxOffice) -> ShowId {
    let engine = &office.region.app.engine;
    let cinema = engine.leaders.get(office.show).await.unwrap().read(|show| show.plan.facts.cinema);
    engine::testing::show_with(engine, |facts| facts.cinema = cinema).await
}

fn seats_in(show: ShowId, seats: &[&str]) -> Value {
    json!({"show_id": show, "seats": named(seats)["seats"]})
}

fn new_id(exchange: &Answer) -> &str {
    exchange.body["reservation_id"].as_str().unwrap_or_else(|| panic!("{}", exchange.body))
}

#[tokio::test(flavor = "multi_thread")]
async fn a_customer_pays_the_difference_for_another_show() {
    let office = BoxOffice::open().await;
    let ann = office.sign_in("customer");
    let old = ann.buy(&["A1"]).await;
    let (target, body) = (format!("{old}/exchange"), seats_in(other_show(&office).await, &["B1", "B2"]));
    assert_eq!(office.sign_in("customer").send("POST", &target, "1", body.clone()).await.status, 404);
    let taken = ann.send("POST", &target, "0", named(&["A1"])).await;
    assert_eq!((taken.code(), &taken.body["seats"]), ("seats-unavailable", &json!(["A1"])));
    let quote = ann.send("POST", &format!("{target}?dry_run=true"), "1", body.clone()).await.body;
    assert!(quote["due"]["amount"] == 1_000 && quote["reservation_id"].is_null(), "{quote}");

    let started = ann.send("POST", &target, "1", body.clone()).await;
    let new = format!("/v1/reservations/{}", new_id(&started));
    assert_eq!(ann.get(&new).await.body["due"]["amount"], 1_000);
    assert_eq!(ann.get(&old).await.body["tickets"][0]["status"], "valid");
    let forged = json!({"method": "exchange", "token": "x"});
    assert_eq!(ann.send("POST", &format!("{new}/payments"), "2", forged).await.fields(), ["method"]);
    assert_eq!(ann.pay("3", new_id(&started), "tok_ok").await.status, 201);
    let replaced = ann.get(&old).await.body;
    assert!(replaced["tickets"][0]["status"] == "canceled" && replaced["exchanged_to"] == new_id(&started));

    let repeated = ann.send("POST", &target, "1", body.clone()).await;
    assert!(repeated.is_replayed() && repeated.body["status"] == "paid", "{}", repeated.body);
    assert_eq!(ann.send("POST", &target, "4", body).await.code(), "wrong-state");
    assert_eq!(office.provider.totals(), (2_000, 0));
    let canceled = ann.send("POST", &format!("{new}/cancel"), "5", json!({})).await;
    assert_eq!(canceled.body["quote"]["refund"]["amount"], 2_000);
    wait_until("both payments are refunded", async || office.provider.totals() == (2_000, 2_000)).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn staff_exchange_one_ticket_of_a_guest_who_gets_a_refund_and_a_mail() {
    let office = BoxOffice::open().await;
    office.region.deliver_month_keys();
    let stop = CancellationToken::new();
    office.region.project(&stop);
    let staff = office.sign_in("employee");
    let mut order = named(&["A1", "A2"]);
    order["contact_email"] = json!("ada@example.org");
    let held = staff.send("POST", &format!("/v1/shows/{}/reservations", office.show), "1", order).await;
    staff.pay("2", held.id(), "tok_ok").await;
    let old = format!("/v1/reservations/{}", held.id());
    let body = json!({"old_seats": ["A2"], "seats": [{"seat": "B1", "category": "child"}]});
    let done = staff.send("POST", &format!("{old}/exchange"), "3", body).await;
    let new = staff.get(&format!("/v1/reservations/{}", new_id(&done))).await.body;
    assert!(new["status"] == "paid" && new["contact_email"] == "ada@example.org", "{new}");
    assert_eq!(staff.get(&old).await.body["tickets"][0]["status"], "valid");
    wait_until("the difference is refunded", async || office.provider.totals() == (2_000, 300)).await;
    let client = office.region.app.pool.get().await.unwrap();
    let mails = "SELECT 1 FROM notice_outbox WHERE kind = 'tickets_exchanged'";
    wait_until("the mail", async || client.query(mails, &[]).await.unwrap().len() == 1).await;
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn an_exchange_completes_after_its_request_was_lost() {
    let office = BoxOffice::open().await;
    let (app, ann) = (&office.region.app, office.sign_in("customer"));
    let (old, show) = (ann.buy(&["A1"]).await, other_show(&office).await);
    let started = ann.send("POST", &format!("{old}/exchange"), "1", seats_in(show, &["B1", "B2"])).await;
    let reservation: ReservationId = new_id(&started).parse().unwrap();
    // The difference is committed, and no request continues.
    let id = common::PaymentId::new(show, clock::now(), 1);
    let cash = StartPayment { id, reservation, method: Method::Cash, token: None, limit: None, chance: 2 };
    let (handle, _) = app
        .engine
        .leaders
        .execute(JournalId::from(show), CommandRequest::new(SalesCommand::StartPayment(cash)))
        .await
        .unwrap();
    assert_eq!(ann.get(&old).await.body["status"], "paid");

    // The reconciler's step, twice as after a change of leader.
    let pending = handle.read(|sales| sales.payments.get(&payment_id(reservation)).unwrap().to_owned());
    for _ in 0..2 {
        assert!(reconciler::settle(app, pending.id.journal(), Job::Payment(pending.id), clock::now()).await);
        assert_eq!(ann.get(&old).await.body["status"], "canceled");
        assert_eq!(ann.get(&format!("/v1/reservations/{reservation}")).await.body["status"], "paid");
    }
    assert_eq!(office.provider.totals(), (1_000, 0));
}
