mod company;

use common::{CinemaId, JournalId, Money, PaymentId, RedemptionId, clock};
use domain::gift_book::{BookCommand, Debit};
use domain::vouchers::{Discount, DiscountType, VoucherCommand};
use domain::work::Job;
use domain::{CommandRequest, SalesCommand, ShowCommand};
use engine::testing::{owned_by, show_with};
use jiff::SignedDuration;
use serde_json::{Value, json};

use crate::runtime::forward;
use crate::runtime::sagas::book::BookCall;
use crate::sales::reconciler;
use crate::testing::Answer;
use crate::testing::box_office::{BoxOffice, Caller};

async fn new_cinema(office: &BoxOffice) -> CinemaId {
    changed_cinema(office, json!({})).await
}

async fn changed_cinema(office: &BoxOffice, changed: Value) -> CinemaId {
    let mut cinema = json!({"name": "Lichtburg", "address": "Main Street 1", "latitude": 52.5, "longitude": 13.4,
                        "time_zone": "Europe/Berlin", "currency": "EUR"});
    cinema.as_object_mut().unwrap().extend(changed.as_object().unwrap().clone());
    let cinema: CinemaId = office.region.write("POST", "/v1/cinemas", cinema).await.id().parse().unwrap();
    owned_by(&office.region.app.engine, cinema.book(), "eu", 1);
    cinema
}

async fn open() -> (BoxOffice, CinemaId) {
    let mut office = BoxOffice::open().await;
    let cinema = new_cinema(&office).await;
    office.show = show_with(&office.region.app.engine, |facts| facts.cinema = cinema).await;
    (office, cinema)
}

async fn issue(office: &BoxOffice, cinema: CinemaId, what: &str, body: Value) -> Answer {
    let issued =
        office.sign_in("manager").send("POST", &format!("/v1/cinemas/{cinema}/{what}"), "k", body).await;
    assert_eq!(issued.status, 201, "{}", issued.body);
    issued
}

fn card(amount: i64) -> Value {
    json!({"amount": amount, "paid_with": "invoice"})
}

async fn look_up(caller: &Caller<'_>, cinema: CinemaId, issued: &Answer) -> Answer {
    let body = json!({"cinema_id": cinema, "code": issued.body["code"]});
    caller.send("POST", "/v1/gift-codes/lookup", "k", body).await
}

async fn pay(caller: &Caller<'_>, key: &str, held: &Answer, card: &Answer) -> Answer {
    let body = json!({"method": "gift_card", "token": card.body["code"]});
    caller.send("POST", &format!("/v1/reservations/{}/payments", held.id()), key, body).await
}

#[tokio::test]
async fn a_card_pays_a_part_once_and_gets_refunds_until_it_is_blocked() {
    let (office, cinema) = open().await;
    let (ann, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    let issued = issue(&office, cinema, "gift-cards", card(1500)).await;
    let held = ann.reserve("r", &["A1", "A2"]).await;
    let paid = pay(&ann, "p", &held, &issued).await;
    assert_eq!((&paid.body["status"], &paid.body["amount"]["amount"]), (&json!("completed"), &json!(1500)));
    assert_eq!(pay(&ann, "p", &held, &issued).await.id(), paid.id(), "a retry, although the card is empty");
    assert_eq!(pay(&ann, "again", &held, &issued).await.code(), "gift-code-unusable");
    assert_eq!(ann.pay("rest", held.id(), "tok_ok").await.body["amount"]["amount"], 500);

    let (refunds, refund) =
        (format!("/v1/payments/{}/refunds", paid.id()), json!({"amount": 400, "reason": "noise"}));
    assert_eq!(employee.send("POST", &refunds, "1", refund.clone()).await.status, 201);
    assert_eq!(look_up(&ann, cinema, &issued).await.body["gift_card"]["balance"]["amount"], 400);
    let blocked =
        office.region.write("POST", &format!("/v1/gift-codes/{}/block", issued.id()), json!({})).await;
    assert_eq!(blocked.body["blocked"], true);
    assert_eq!(look_up(&ann, cinema, &issued).await.status, 404);
    employee.send("POST", &refunds, "2", refund).await;
    assert_eq!(ann.get(&format!("/v1/payments/{}", paid.id())).await.body["owed"]["amount"], 400);

    let client = office.region.app.pool.get().await.unwrap();
    for row in client.query("SELECT events FROM show_journal", &[]).await.unwrap() {
        let entry = String::from_utf8(row.get(0)).unwrap().replace('-', "");
        assert!(!entry.contains(&issued.code().replace('-', "")), "{entry}");
    }
}

#[tokio::test]
async fn a_repeated_issue_creates_no_second_card_and_the_book_is_no_show() {
    let (office, cinema) = open().await;
    let (manager, path) = (office.sign_in("manager"), format!("/v1/cinemas/{cinema}/gift-cards"));
    assert_eq!(office.sign_in("employee").send("POST", &path, "k", card(900)).await.status, 403);
    assert_eq!(manager.send("POST", &path, "k", card(0)).await.fields(), ["amount"]);
    let first = manager.send("POST", &path, "k", card(900)).await;
    let second = manager.send("POST", &path, "k", card(900)).await;
    assert!(second.is_replayed());
    for issued in [&first, &second] {
        assert_eq!(look_up(&manager, cinema, issued).await.id(), first.id());
    }
    assert_eq!(manager.send("POST", &path, "k", card(901)).await.code(), "idempotency-key-reused");
    let listed = manager.get(&format!("/v1/cinemas/{cinema}/gift-codes")).await;
    assert_eq!(listed.column("id"), [first.id()]);
    assert!(listed.column("code").is_empty());
    assert_eq!(office.region.get(&format!("/v1/shows/{}", cinema.book())).await.status, 404);
    let encoded = cinema.book().to_string().replace('_', "%5F");
    assert_eq!(office.region.get(&format!("/v1/shows/{encoded}")).await.status, 404);
    assert!(!engine::journal::years::has_strays(&office.region.app.pool).await.unwrap());
}

#[tokio::test]
async fn foreign_codes_are_throttled_and_a_lost_book_leaves_other_payments_possible() {
    let (office, cinema) = open().await;
    let (ann, bob) = (office.sign_in("customer"), office.sign_in("customer"));
    issue(&office, cinema, "gift-cards", card(900)).await;
    let company = json!({"company_id": office.region.company("Another chain").await});
    let foreign = issue(&office, changed_cinema(&office, company).await, "gift-cards", card(900)).await;
    let mut statuses = Vec::new();
    // A new minute may begin meanwhile.
    for _ in 0..25 {
        statuses.push(look_up(&bob, cinema, &foreign).await.status.as_u16());
    }
    assert!(statuses[..10] == [404; 10] && statuses.contains(&429), "{statuses:?}");

    owned_by(&office.region.app.engine, cinema.book(), "us", 2);
    let held = ann.reserve("r", &["A1"]).await;
    assert_eq!(pay(&ann, "p", &held, &foreign).await.code(), "gift-codes-unavailable");
    assert_eq!(ann.pay("card", held.id(), "tok_ok").await.body["status"], "completed");
}

#[tokio::test]
async fn a_payment_whose_request_was_lost_is_canceled_for_good() {
    let (office, cinema) = open().await;
    let (app, issued) = (&office.region.app, issue(&office, cinema, "gift-cards", card(1000)).await);
    let reservation = office.sign_in("customer").reserve("r", &["A1"]).await.id().parse().unwrap();
    let (id, token) = (PaymentId::new(office.show, clock::now(), 1), Some(issued.id().to_owned()));
    let start = domain::StartPayment {
        id,
        reservation,
        method: domain::Method::GiftCard,
        token,
        limit: None,
        chance: 1,
    };
    let (handle, _) = app
        .engine
        .leaders
        .execute(JournalId::from(office.show), CommandRequest::new(SalesCommand::StartPayment(start)))
        .await
        .unwrap();
    let payment = handle.read(|sales| sales.payments.get(&id).unwrap().to_owned());
    assert!(reconciler::settle(app, payment.id.journal(), Job::Payment(payment.id), clock::now()).await);
    assert_eq!(handle.read(|sales| sales.payments[&id].status), domain::PaymentStatus::Failed);
    let amount = Money::new(1000, "EUR".parse().unwrap());
    let late = BookCommand::Take { payment: id, card: issued.id().parse().unwrap(), amount };
    assert_eq!(
        forward::call(app, cinema.book(), &BookCall::Execute { command: late, by: None, from: None })
            .await
            .unwrap()
            .debit,
        Some(Debit::Voided { declined: false })
    );
}

#[tokio::test]
async fn uses_of_a_voucher_return_after_a_lost_request_and_after_a_cancellation() {
    let (office, cinema) = open().await;
    let (app, ann) = (&office.region.app, office.sign_in("customer"));
    let discount = Discount { kind: DiscountType::Percent, value: 30 };
    let issued = issue(&office, cinema, "vouchers", json!({"discount": discount, "uses": 2})).await;
    let held = ann.reserve("r", &["A1", "A2"]).await;

    // A process takes a use, and stops before it applies it.
    let id = RedemptionId::new(office.show, clock::now(), 1);
    let (reservation, voucher) = (held.id().parse().unwrap(), issued.id().parse().unwrap());
    let request = VoucherCommand::Request { id, reservation, voucher, discount };
    app.engine
        .leaders
        .execute(office.show, CommandRequest::new(ShowCommand::Voucher(request)))
        .await
        .unwrap();
    forward::call(
        app,
        cinema.book(),
        &BookCall::Execute { command: BookCommand::Redeem { redemption: id, voucher }, by: None, from: None },
    )
    .await
    .unwrap();

    let (path, body) = (format!("/v1/reservations/{reservation}/vouchers"), json!({"code": issued.code()}));
    for _ in 0..2 {
        assert_eq!(ann.send("POST", &path, "v", body.clone()).await.body["total"]["amount"], 1700);
    }
    assert_eq!(ann.send("POST", &path, "other", body).await.code(), "gift-code-unusable");
    let left_later = async || {
        reconciler::finish(app, office.show.into(), clock::now() + SignedDuration::from_mins(1)).await;
        look_up(&ann, cinema, &issued).await.body["voucher"]["uses_left"].clone()
    };
    assert_eq!(left_later().await, 1);
    assert_eq!(
        ann.send("POST", &format!("/v1/reservations/{reservation}/cancel"), "c", json!({})).await.status,
        200
    );
    assert_eq!([left_later().await, left_later().await], [2, 2]);
}

#[tokio::test]
async fn the_value_of_a_free_card_never_becomes_cash() {
    let (office, cinema) = open().await;
    let (ann, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    let issued = issue(&office, cinema, "gift-cards", json!({"amount": 2000, "paid_with": "free"})).await;
    let held = ann.reserve("r", &["A1", "A2"]).await;
    let payment = format!("/v1/payments/{}", pay(&ann, "p", &held, &issued).await.id());
    office.region.write("POST", &format!("/v1/gift-codes/{}/block", issued.id()), json!({})).await;
    let cancel = format!("/v1/reservations/{}/cancel", held.id());
    let canceled = ann.send("POST", &cancel, "c", json!({})).await;
    assert_eq!(ann.get(&payment).await.body["owed"]["amount"], 0);

    // Release 2 lets this refund fail.
    let refund = canceled.body["refund"]["id"].as_str().unwrap().parse().unwrap();
    let failure = SalesCommand::SettleRefund { refund, failed: Some("gift_card_unusable".into()) };
    office
        .region
        .app
        .engine
        .leaders
        .execute(JournalId::from(office.show), CommandRequest::new(failure))
        .await
        .unwrap();
    assert_eq!(ann.get(&payment).await.body["owed"]["amount"], 2000);
    for body in [json!({"reason": "cash", "in_cash": true}), json!({"reason": "transfer"})] {
        assert_eq!(
            employee.send("POST", &format!("{payment}/manual-refunds"), "m", body).await.code(),
            "wrong-state"
        );
    }
}

#[tokio::test]
async fn online_a_card_pays_less_so_that_the_provider_can_charge_the_rest() {
    let (office, cinema) = open().await;
    let (ann, employee) = (office.sign_in("customer"), office.sign_in("employee"));
    let issued = issue(&office, cinema, "gift-cards", card(970)).await;
    let held = ann.reserve("r", &["A1"]).await;
    for _ in 0..2 {
        assert_eq!(pay(&ann, "p", &held, &issued).await.body["amount"]["amount"], 950);
    }
    assert_eq!(pay(&ann, "again", &held, &issued).await.code(), "amount-too-small");
    assert_eq!(ann.pay("rest", held.id(), "tok_ok").await.body["amount"]["amount"], 50);
    assert_eq!(look_up(&ann, cinema, &issued).await.body["gift_card"]["balance"]["amount"], 20);

    let issued = issue(&office, cinema, "gift-cards", card(970)).await;
    let sale = employee.reserve_for_guest("A2", None).await;
    assert_eq!(pay(&employee, "p", &sale, &issued).await.body["amount"]["amount"], 970);
}

#[tokio::test]
async fn a_card_gets_money_back_if_the_order_becomes_too_cheap_to_charge_the_rest() {
    let (office, cinema) = open().await;
    let ann = office.sign_in("customer");
    let issued = issue(&office, cinema, "gift-cards", card(970)).await;
    let held = ann.reserve("r", &["A1", "A2"]).await;
    assert_eq!(pay(&ann, "p", &held, &issued).await.body["amount"]["amount"], 970);
    let seats = vec![("A1".to_owned(), None)];
    let change = domain::ChangeSeats { reservation: held.id().parse().unwrap(), seats, by_staff: false };
    office
        .region
        .app
        .engine
        .leaders
        .execute(office.show, CommandRequest::new(ShowCommand::ChangeSeats(change)))
        .await
        .unwrap();
    for _ in 0..2 {
        assert_eq!(ann.pay("rest", held.id(), "tok_ok").await.body["amount"]["amount"], 50);
    }
    assert_eq!(ann.get(&format!("/v1/reservations/{}", held.id())).await.body["status"], "paid");
    assert_eq!(look_up(&ann, cinema, &issued).await.body["gift_card"]["balance"]["amount"], 20);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_voucher_follows_an_exchange_and_outlasts_a_canceled_show() {
    let (office, cinema) = open().await;
    let (app, ann) = (&office.region.app, office.sign_in("customer"));
    let last_day = clock::now() + SignedDuration::from_hours(1);
    let voucher = json!({"discount": {"type": "percent", "value": 100}, "uses": 1, "valid_until": last_day});
    let issued = issue(&office, cinema, "vouchers", voucher).await;
    let held = ann.reserve("r", &["A1"]).await;
    let old = format!("/v1/reservations/{}", held.id());
    ann.send("POST", &format!("{old}/vouchers"), "v", json!({"code": issued.code()})).await;
    assert_eq!(ann.pay("p", held.id(), "tok_ok").await.body["amount"]["amount"], 0);

    let other = show_with(&app.engine, |facts| facts.cinema = cinema).await;
    let seats = json!({"show_id": other, "seats": [{"seat": "A1"}]});
    let quote = ann.send("POST", &format!("{old}/exchange?dry_run=true"), "q", seats.clone()).await.body;
    assert_eq!(quote["due"]["amount"], 0, "{quote}");
    assert_eq!(ann.send("POST", &format!("{old}/exchange"), "x", seats).await.body["status"], "paid");
    reconciler::finish(app, office.show.into(), jiff::Timestamp::MAX).await;
    assert_eq!(look_up(&ann, cinema, &issued).await.code(), "gift-code-unusable");

    for command in
        [ShowCommand::CancelShow { reason: "flood".into() }, ShowCommand::CancelRest { limit: 9, chance: 7 }]
    {
        app.engine.leaders.execute(other, CommandRequest::new(command)).await.unwrap();
    }
    reconciler::finish(app, other.into(), jiff::Timestamp::MAX).await;
    let voucher = look_up(&ann, cinema, &issued).await.body["voucher"].clone();
    assert_eq!((&voucher["uses_left"], &voucher["extension"]["uses"]), (&json!(1), &json!(1)));
    let until: jiff::Timestamp = voucher["extension"]["until"].as_str().unwrap().parse().unwrap();
    assert!(until > last_day + SignedDuration::from_hours(27 * 24), "{voucher}");
}
