use common::{CinemaId, JournalId, ReservationId, clock};
use domain::exchange::{ExchangeCommand, payment_id};
use domain::work::Job;
use domain::{CommandRequest, Reserve, SeatSelection, ShowCommand};
use engine::testing::{owned_by, show_with};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::runtime::app::App;
use crate::runtime::providers::stripe::Stripe;
use crate::sales::business_day::BusinessDay;
use crate::sales::reconciler;
use crate::testing::box_office::{BoxOffice, Caller};
use crate::testing::provider::DECLINED;
use crate::testing::{Answer, FakeGlobal, TestRegion, wait_until};

async fn reconcile(app: &App, journal: impl Into<JournalId>) {
    reconciler::finish(app, journal.into(), clock::now()).await;
}

async fn with_cinema(office: BoxOffice) -> (BoxOffice, BusinessDay) {
    let cinema = json!({"name": "Lichtburg", "address": "Main Street 1", "latitude": 52.5, "longitude": 13.4,
                        "time_zone": "Europe/Berlin", "currency": "EUR"});
    let cinema: CinemaId = office.region.write("POST", "/v1/cinemas", cinema).await.id().parse().unwrap();
    let day = BusinessDay::today(&office.region.app, cinema).await.unwrap();
    for journal in [JournalId::from(cinema.book()), day.id().into()] {
        owned_by(&office.region.app.engine, journal, "eu", 1);
    }
    (office, day)
}

async fn order(buyer: &Caller<'_>, day: &BusinessDay, body: Value) -> Answer {
    buyer.send("POST", &format!("/v1/cinemas/{}/gift-card-orders", day.cinema.id), "order", body).await
}

#[tokio::test]
async fn only_the_buyer_of_a_paid_gift_order_gets_the_code_and_a_refund_ends_the_card_first() {
    let global = FakeGlobal::start().await;
    let (office, day) = with_cinema(BoxOffice::open_with(Some(&global)).await).await;
    let (app, book, stop) = (&office.region.app, day.cinema.id.book(), CancellationToken::new());
    let _projector = (office.region.project(&stop), stop.drop_guard());
    let [ann, manager, employee] = ["customer", "manager", "employee"].map(|role| office.sign_in(role));
    let gift = json!({"amount": 2500, "recipient_email": "ben@example.org", "sender_name": "Ann", "message": "Enjoy\r\n\r\nit"});
    let placed = order(&ann, &day, gift.clone()).await.body;
    assert_eq!((&placed["status"], &placed["code"]), (&json!("unpaid"), &json!(null)), "{placed}");
    assert_eq!(order(&ann, &day, gift).await.body, placed);
    assert_eq!(order(&ann, &day, json!({"amount": 2500})).await.code(), "idempotency-key-reused");
    let id = placed["reservation_id"].as_str().unwrap();
    let path = format!("/v1/reservations/{id}/gift-card");
    assert_eq!(ann.pay("1", id, DECLINED).await.status, 402);
    assert_eq!(ann.get(&path).await.body, placed);
    let payment = ann.pay("2", id, "tok_ok").await;

    reconcile(app, day.id()).await;
    let listed = manager.get(&format!("/v1/cinemas/{}/gift-codes", day.cinema.id)).await;
    assert_eq!(listed.body["items"][0]["gift_card"]["reservation_id"], id);
    let card = ann.get(&path).await;
    assert_eq!((&card.body["balance"]["amount"], &card.body["message"]), (&json!(2500), &json!("Enjoy it")));
    let for_staff = employee.get(&path).await.body;
    assert_eq!(
        json!(["status", "code", "qr_svg", "message"].map(|field| &for_staff[field])),
        json!(["issued", null, null, null])
    );
    assert_eq!(office.sign_in("customer").get(&path).await.status, 404);
    let (correction, other) =
        (format!("/v1/reservations/{id}/confirmation"), json!({"contact_email": "eve@example.org"}));
    assert_eq!(employee.send("POST", &correction, "c", other).await.status, 409);
    assert!(global.confirmations().is_empty());
    for row in app.pool.get().await.unwrap().query("SELECT events FROM show_journal", &[]).await.unwrap() {
        let entry = String::from_utf8(row.get(0)).unwrap();
        assert!([card.code(), "ben@", "Enjoy"].iter().all(|secret| !entry.contains(secret)), "{entry}");
    }

    let own = async || ann.get("/v1/me/data/orders").await.body["items"][0].clone();
    wait_until("the paid order is listed", || async { own().await["reservation"]["status"] == "paid" }).await;
    let own = own().await;
    assert_eq!(
        (&own["gift_card"]["code"], own["payments"].as_array().unwrap().len()),
        (&card.body["code"], 2)
    );
    assert_eq!(employee.get("/v1/me/data/orders").await.body["items"], json!([]));
    assert_eq!(ann.for_one_order(id).get("/v1/me/data/orders").await.status, 403);
    office.region.deliver_month_keys();
    let mut grant = String::new();
    let reader = office.region.changed_token(common::UserId::new(), "customer", "eu", |claims| {
        grant = common::data_grant::seal(&office.region.months, claims, &[ann.account]).unwrap();
    });
    let stranger = office.region.changed_token(common::UserId::new(), "customer", "eu", |_| {});
    let with_grant = async |token: &str| {
        let bearer = format!("Bearer {token}");
        let headers = [("authorization", bearer.as_str()), ("marquee-data-grant", grant.as_str())];
        office.region.send("GET", "/v1/me/data/orders", &headers, None).await
    };
    let exported = with_grant(&reader).await.body["items"][0]["gift_card"].take();
    assert_eq!(json!([exported["message"], exported["code"]]), json!([card.body["message"], null]));
    assert_eq!(with_grant(&stranger).await.status, 403);

    let refunds = format!("/v1/payments/{}/refunds", payment.id());
    let refused = employee.send("POST", &refunds, "r", json!({"amount": 1, "reason": "goodwill"})).await;
    assert_eq!(refused.body["reason"], "gift-card-not-reversed");
    let reverse = format!("/v1/gift-codes/{}/reverse", listed.column("id")[0]);
    assert_eq!(manager.send("POST", &reverse, "r", json!({})).await.status, 200);
    tokio::join!(reconcile(app, book), reconcile(app, book));
    assert_eq!(office.provider.totals(), (2500, 2500));
    let returned = ann.get(&path).await.body;
    assert_eq!((&returned["status"], &returned["code"]), (&json!("returned"), &json!(null)));
}

#[tokio::test]
async fn a_gift_order_is_not_exchanged_and_holds_no_seats() {
    let global = FakeGlobal::start().await;
    let (mut office, day) = with_cinema(BoxOffice::open_with(Some(&global)).await).await;
    office.show = show_with(&office.region.app.engine, |facts| facts.cinema = day.cinema.id).await;
    let (app, show, ann) = (&office.region.app, office.show, office.sign_in("customer"));
    let placed = order(&ann, &day, json!({"amount": 2500})).await.body;
    let gift = placed["reservation_id"].as_str().unwrap();
    assert_eq!(ann.pay("1", gift, "tok_ok").await.status, 201);
    for (caller, query) in [(&ann, ""), (&ann, "?dry_run=true"), (&office.sign_in("employee"), "")] {
        let body = json!({"show_id": show, "seats": [{"seat": "A1"}]});
        let refused =
            caller.send("POST", &format!("/v1/reservations/{gift}/exchange{query}"), "2", body).await;
        assert_eq!((refused.status.as_u16(), &refused.body["reason"]), (409, &json!("not-exchangeable")));
    }

    // Journals of version 3 can contain such an exchange.
    let id = ReservationId::new(show, clock::now(), 1);
    let reserve = Reserve {
        id,
        reference: "STUCK234".into(),
        customer: Some(ann.account),
        contact: None,
        details: None,
        selection: SeatSelection::Seats(vec![("A1".into(), None)]),
        items: Vec::new(),
        origin: None,
        by_staff: false,
        or_for_guest: None,
    };
    let trade_in = json!({"reservation": gift, "cinema": day.cinema.id, "seats": [], "fee": 0, "count": 1,
                          "credit": {"amount": 2500, "currency": "EUR"}, "by": ann.account, "by_staff": false});
    let start = ExchangeCommand::Start { reserve, trade_in: serde_json::from_value(trade_in).unwrap() };
    let (handle, _) = app
        .engine
        .leaders
        .execute(show, CommandRequest::new(ShowCommand::Exchange(Box::new(start))))
        .await
        .unwrap();
    let ben = office.sign_in("customer");
    assert_eq!(ben.reserve("1", &["A1"]).await.code(), "seats-unavailable");

    // The reconciler's step.
    let pending = handle.read(|show| show.sales.payments.get(&payment_id(id)).unwrap().to_owned());
    assert!(reconciler::settle(app, pending.id.journal(), Job::Payment(pending.id), clock::now()).await);
    assert_eq!(ben.reserve("2", &["A1"]).await.status, 201);
    assert_eq!(ann.get(&format!("/v1/reservations/{gift}")).await.body["status"], "paid");
    assert_eq!(office.provider.totals(), (2500, 0));
}

#[tokio::test]
async fn a_gift_order_names_its_invalid_field() {
    let global = FakeGlobal::start().await;
    let (office, day) = with_cinema(BoxOffice::open_with(Some(&global)).await).await;
    let ann = office.sign_in("customer");
    let valid = json!({"amount": 25_000, "recipient_email": "ben@example.org", "sender_name": "A.J. Smith",
                       "message": "For 24.12., e.g. with Dr. No... 🎬 or 1.1.2027…enjoy 祝．楽しんで"});
    for (field, value) in [
        ("amount", json!(499)),
        ("amount", json!(25_001)),
        ("amount", json!({"amount": 2500, "currency": "USD"})),
        ("recipient_email", json!("ben@example.org, eve@example.org")),
        ("sender_name", json!(" ")),
        ("message", json!("see https://example")),
        ("message", json!("see prize.example")),
        ("message", json!("see prize-4.example")),
        ("message", json!("see приз.пример")),
        ("message", json!("see 192.0.2.7.")),
        ("sender_name", json!("x.example")),
        ("message", json!("x".repeat(301))),
    ] {
        let mut body = valid.clone();
        body[field] = value;
        assert_eq!(order(&ann, &day, body).await.fields(), [field]);
    }
    assert_eq!(order(&ann, &day, valid).await.status, 201);
}

#[tokio::test]
async fn a_cinema_without_online_payment_takes_no_gift_order() {
    let domain::Created { cinema: other, show, .. } = domain::testing::facts();
    let account = json!({"secret_key": "sk_test_north", "cinemas": [other]});
    let provider = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", provider.local_addr().unwrap());
    let config = json!({"api_url": url, "accounts": {"north": account}});
    let stripe = Stripe::new(&serde_json::from_value(config).unwrap()).unwrap();
    let region = TestRegion::start_with(None, Box::new(stripe)).await;
    let (office, day) = with_cinema(BoxOffice { region, provider: Default::default(), show }).await;
    let offer = office.region.get(&format!("/v1/cinemas/{}/gift-card-offer", day.cinema.id)).await;
    assert_eq!(offer.body["available"], false);
    let refused = order(&office.sign_in("customer"), &day, json!({"amount": 2500})).await;
    assert_eq!(refused.body["reason"], "gift-cards-not-sold");
}
