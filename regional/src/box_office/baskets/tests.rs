//! Baskets, in one region with a real Postgres.

mod card_limit;

use std::collections::BTreeSet;

use common::{BasketId, ReservationId, ShowId, clock};
use domain::DayCommand;
use domain::baskets::PartCommand;
use domain::work::BasketStep;
use engine::testing::{owned_by, show_with};
use jiff::{SignedDuration, ToSpan};
use serde_json::{Value, json};

use super::sale;
use crate::back_office::reports::tests::routes::Books;
use crate::runtime::sagas::baskets::Execute;
use crate::sales::reconciler;
use crate::testing::Answer;
use crate::testing::box_office::{Caller, named};

/// A cinema with two shows. An adult costs 10.00 and a child 7.00, popcorn 5.52 and cola 3.90; cash is rounded to 0.05.
struct Foyer {
    books: Books,
    shows: [ShowId; 2],
    path: String,
}

impl Foyer {
    async fn open() -> Self {
        let mut terms =
            domain::Terms { cash_rounding: Some(5), fees: Vec::new(), ..domain::testing::terms() };
        terms.items[0].price.amount = 552;
        let books = Books::open(json!(terms)).await;
        let (engine, cinema) = (&books.office.region.app.engine, books.cinema);
        owned_by(engine, cinema.book(), "eu", 1);
        owned_by(engine, cinema.day(books.today), "eu", 1);
        let (path, card) =
            (format!("/v1/cinemas/{cinema}"), json!({"currency": "EUR", "rules": [], "terms": terms}));
        ok(books.office.sign_in("manager").send("PUT", &format!("{path}/price-card"), "1", card).await);
        let other = show_with(engine, |facts| (facts.cinema, facts.terms) = (cinema, terms.stored())).await;
        Self { shows: [books.office.show, other], books, path }
    }

    fn new_basket(&self) -> String {
        let id = BasketId::new(self.books.cinema.day(self.books.today), clock::now(), rand::random());
        format!("{}/baskets/{id}", self.path)
    }

    async fn post(&self, by: &Caller<'_>, rest: &str, body: Value) -> Answer {
        by.send("POST", &format!("{}/{rest}", self.path), rest, body).await
    }

    async fn rows(&self, report: &str, query: &str, fields: &str) -> Value {
        self.books.rows(&format!("{}{query}", self.books.report(report, 0)), fields).await
    }

    async fn free_seats(&self) -> usize {
        let handle = self.books.office.region.app.engine.leaders.get(self.shows[0]).await.unwrap();
        handle.read(|show| show.counts()[0])
    }
}

#[track_caller]
fn ok(answer: Answer) -> Value {
    assert!(answer.status.is_success(), "{}", answer.body);
    answer.body
}

/// These fields of an object or of each in a list, with money as minor units.
fn pick(value: &Value, fields: &str) -> Value {
    match value.as_array() {
        Some(rows) => rows.iter().map(|row| pick(row, fields)).collect(),
        None => {
            fields.split(' ').map(|name| value[name].get("amount").unwrap_or(&value[name]).clone()).collect()
        }
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

fn popcorn(quantity: u32) -> Value {
    json!([{"code": "popcorn", "quantity": quantity}])
}

#[tokio::test(flavor = "multi_thread")]
async fn a_basket_with_everything_is_sold_once_reported_and_refunded_by_line() {
    let foyer = Foyer::open().await;
    let (ann, manager) = (foyer.books.office.sign_in("employee"), foyer.books.office.sign_in("manager"));
    let card = ok(foyer.post(&manager, "gift-cards", json!({"amount": 1500, "paid_with": "invoice"})).await);
    let voucher = json!({"discount": {"type": "percent", "value": 50}, "uses": 2});
    let voucher = ok(foyer.post(&manager, "vouchers", voucher).await);
    let shift = ok(foyer.post(&ann, "shifts", json!({"opening_float": 5000})).await);
    let held = ok(foyer.books.office.sign_in("customer").reserve("1", &["A1"]).await);
    let order = json!({
        "tickets": [{"reservation_id": held["id"]}, {"show_id": foyer.shows[1], "seats": [{}, {"category": "child"}]}],
        "items": [{"code": "popcorn", "quantity": 2}, {"code": "cola", "quantity": 1}],
        "gift_cards": [{"amount": 2000}],
        "vouchers": [voucher["code"], voucher["code"]],
        "payment": {"gift_cards": [card["code"]], "terminal": 2000, "cash": 2000},
    });
    let quote = ok(foyer.post(&ann, "baskets/quote", order.clone()).await);
    assert_eq!(pick(&quote, "total due due_in_cash change"), json!([5194, 1694, 1695, 305]));
    assert_eq!(pick(&quote["vouchers"], "uses"), json!([[2]]));

    let path = format!("{}/baskets/{}", foyer.path, text(&quote["basket_id"]));
    let sell = || async { ok(ann.send("PUT", &path, "1", order.clone()).await) };
    let (sold, twin) = tokio::join!(sell(), sell());
    for basket in [&sold, &twin, &sell().await] {
        assert_eq!(pick(basket, "status number ticket_count item_count"), json!(["sold", 1, 3, 3]));
        let code = json!({"cinema_id": foyer.books.cinema, "code": basket["gift_cards"][0]["code"]});
        assert_eq!(
            ok(ann.send("POST", "/v1/gift-codes/lookup", "1", code).await)["id"],
            sold["gift_cards"][0]["id"]
        );
    }
    let bob = foyer.books.office.sign_in("employee");
    assert_eq!(bob.send("PUT", &path, "1", order.clone()).await.code(), "idempotency-key-reused");
    assert!(ok(ann.get(&path).await)["gift_cards"][0]["code"].is_null());
    assert_eq!(ok(ann.send("POST", &format!("{path}/abandon"), "1", json!({})).await)["status"], "sold");
    let receipt = &sold["receipt"];
    assert_eq!(pick(receipt, "total paid_before rounding change"), json!([5194, 0, 1, 305]));
    assert_eq!(
        pick(&receipt["payments"], "method amount"),
        json!([["gift_card", 1500], ["terminal", 2000], ["cash", 1695]])
    );
    assert_eq!(pick(&receipt["breakdown"]["taxes"], "gross tax"), json!([[2804, 33 + 79 + 72], [390, 62]]));
    assert_eq!(
        foyer.rows("sales", "&by=film", "title tickets portions gross").await,
        json!([["The Wizard of Oz", 1, 0, 500], ["The Wizard of Oz", 2, 0, 1200], [null, 0, 3, 1494]])
    );
    let takings = foyer.books.report("takings", 0).replace("reports/", "");
    assert_eq!(
        foyer.books.rows(&takings, "without_tickets terminal online total").await,
        json!([[true, 1494, 0, 1494], [false, 0, 0, 0], [false, 200, 0, 200]])
    );
    let bookings = ok(foyer
        .books
        .office
        .sign_in("accountant")
        .get(&format!("{}&figure=terminal", foyer.books.report("bookings", 0)))
        .await);
    assert_eq!(pick(&bookings["items"], "terminal"), json!([[1494], [200]]));
    let shows = ok(manager.get(&format!("{}/shows?from=2020-01-01T00:00:00Z", foyer.path)).await);
    assert_eq!(shows["items"].as_array().unwrap().len(), 2);

    let new_card = text(&sold["gift_cards"][0]["id"]);
    assert_eq!(
        manager.send("POST", &format!("/v1/gift-codes/{new_card}/reverse"), "1", json!({})).await.code(),
        "wrong-state"
    );
    let part = &sold["tickets"][1];
    let tickets = json!([{"reservation_id": part["reservation_id"], "seats": [part["lines"][1]["seat"]]}]);
    let lines = |quantity| json!({"tickets": tickets, "items": popcorn(quantity), "gift_cards": [new_card]});
    let refunds = format!("{path}/refunds");
    assert_eq!(ann.send("POST", &refunds, "too many", lines(3)).await.code(), "wrong-state");
    for query in ["?dry_run=true", "", ""] {
        let back = ok(ann.send("POST", &format!("{refunds}{query}"), "2", lines(1)).await);
        assert_eq!(
            pick(&back["refunds"], "method amount"),
            json!([["cash", 1695], ["gift_card", 500], ["terminal", 306 + 200 + 552]])
        );
    }
    assert_eq!(ann.send("POST", &refunds, "3", lines(1)).await.code(), "wrong-state");
    let after = ok(ann.get(&path).await);
    assert_eq!(pick(&after["items"]["lines"], "quantity left"), json!([[1, 552], [1, 390]]));
    assert_eq!(after["receipt"], *receipt);
    let shift = format!("/v1/shifts/{}", text(&shift["id"]));
    ok(ann.send("POST", &format!("{shift}/close"), "1", json!({"counted": 5000})).await);
    assert_eq!(
        pick(&ok(ann.get(&shift).await), "expected terminal_expected sales_without_tickets"),
        json!([5000, 942, 942])
    );

    ok(ann
        .send("PUT", &foyer.new_basket(), "1", json!({"items": popcorn(1), "payment": {"cash": 550}}))
        .await);
    let list = async |query: &str| ok(ann.get(&format!("{}/baskets?{query}", foyer.path)).await);
    let next = format!("cursor={}", text(&list("limit=1").await["next_cursor"]));
    for query in [&next, "number=1", &format!("reservation_id={}", text(&held["id"]))] {
        assert_eq!(pick(&list(query).await["items"], "id"), json!([[sold["id"]]]));
    }
    assert_eq!(list("number=3").await["items"], json!([]));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_refusal_sells_nothing_and_is_final() {
    let foyer = Foyer::open().await;
    let office = &foyer.books.office;
    let (ann, manager) = (office.sign_in("employee"), office.sign_in("manager"));
    let seat = |show: ShowId, name: &str| json!([{"show_id": show, "seats": [{"seat": name}]}]);
    let order = json!({"tickets": seat(office.show, "A1"), "payment": {"cash": 5000}});
    let mark = async |sold_out: bool| {
        ok(ann.send("PUT", &format!("{}/menu/popcorn", foyer.path), "1", json!({"sold_out": sold_out})).await)
    };
    assert_eq!(
        pick(&mark(true).await["items"], "code sold_out"),
        json!([["popcorn", true], ["cola", false]])
    );
    let own = ok(ann
        .send(
            "POST",
            &format!("/v1/shows/{}/reservations", office.show),
            "1",
            json!({"guest": false, "seats": [{"seat": "B1"}]}),
        )
        .await);
    for (field, value, code) in [
        ("items", popcorn(1), "item-sold-out"),
        ("items", json!([{"code": "caviar", "quantity": 1}]), "invalid-request"),
        ("tickets", json!([]), "invalid-request"),
        ("tickets", seat(office.show, "B1"), "seats-unavailable"),
        ("tickets", seat(show_with(&office.region.app.engine, |_| {}).await, "A1"), "not-found"),
        ("tickets", json!([{"reservation_id": own["id"]}]), "forbidden"),
        ("gift_cards", json!([{"amount": 0}]), "invalid-request"),
        ("vouchers", json!(["7GQM-2XKD-9TBA-4WZE"]), "gift-code-unusable"),
        ("total", json!(999), "basket-changed"),
        ("payment", json!({"cash": 995}), "payment-mismatch"),
        ("payment", json!({"terminal": 1001}), "payment-mismatch"),
        ("payment", json!({"terminal": -1, "cash": 5000}), "invalid-request"),
    ] {
        let (path, mut wrong) = (foyer.new_basket(), order.clone());
        wrong[field] = value;
        for body in [wrong, order.clone()] {
            assert_eq!(ann.send("PUT", &path, "1", body).await.code(), code, "{field}");
        }
    }
    let path = foyer.new_basket();
    assert_eq!(ann.get(&path).await.status, 404);
    assert_eq!(ok(ann.send("POST", &format!("{path}/abandon"), "1", json!({})).await)["status"], "not_sold");
    assert_eq!(ann.send("PUT", &path, "1", order.clone()).await.code(), "basket-not-sold");
    let (yesterday, elsewhere) = (
        foyer.books.cinema.day(foyer.books.today - 1.day()),
        common::CinemaId::new(office.region.app.region()),
    );
    owned_by(&office.region.app.engine, yesterday, "eu", 1);
    for (day, code) in [(yesterday, "basket-changed"), (elsewhere.day(foyer.books.today), "not-found")] {
        let path = format!("{}/baskets/{}", foyer.path, BasketId::new(day, clock::now(), 1));
        assert_eq!(ann.send("PUT", &path, "1", order.clone()).await.code(), code);
    }
    assert_eq!(
        office.sign_in("partner").send("PUT", &foyer.new_basket(), "1", order.clone()).await.status,
        403
    );

    mark(false).await;
    let by_card = json!({"items": popcorn(1), "payment": {"terminal": 552}});
    for (cash, body, code) in [("shifts", &by_card, "no-open-shift"), ("off", &order, "cash-not-accepted")] {
        ok(manager.send("PUT", &format!("{}/till", foyer.path), "1", json!({"cash": cash})).await);
        assert_eq!(ann.send("PUT", &foyer.new_basket(), "1", body.clone()).await.code(), code);
    }
    assert_eq!(ok(ann.send("PUT", &foyer.new_basket(), "1", by_card).await)["number"], 1);
    assert_eq!((foyer.free_seats().await, foyer.rows("movements", "", "amount").await), (7, json!([[552]])));
}

#[tokio::test(flavor = "multi_thread")]
async fn tills_get_different_best_seats_and_the_reconciler_ends_what_they_leave() {
    let foyer = Foyer::open().await;
    let (app, ann) = (&foyer.books.office.region.app, foyer.books.office.sign_in("employee"));
    let order = json!({"tickets": [{"show_id": foyer.shows[0], "seats": [{}]}], "payment": {"cash": 1000}});
    let sell = |_| async { ok(ann.send("PUT", &foyer.new_basket(), "1", order.clone()).await) };
    let sold = futures::future::join_all((0..4).map(sell)).await;
    assert_eq!(
        sold.iter()
            .map(|basket| text(&basket["tickets"][0]["lines"][0]["seat"]))
            .collect::<BTreeSet<_>>()
            .len(),
        4
    );

    let first: BasketId = text(&sold[0]["id"]).parse().unwrap();
    let day = first.day();
    let mut intent = sale::decide(app, first, DayCommand::Commit(first)).await.unwrap().intent.unwrap();
    let shift = ok(foyer.post(&ann, "shifts", json!({"opening_float": 0})).await);
    for (secs, status, free) in [(60, "not_sold", 4), (15, "sold", 3), (0, "pending", 2)] {
        let now = clock::now();
        let (basket, part) = (BasketId::new(day, now, secs), &mut intent.parts[0]);
        (intent.id, part.reservation) = (basket, ReservationId::new(foyer.shows[0], now, secs));
        part.shares[0].payment = common::PaymentId::new(foyer.shows[0], now, secs);
        let step = BasketStep::new(
            foyer.shows[0],
            PartCommand::Hold { basket, part: part.clone() },
            Some(ann.account),
        );
        sale::decide(app, basket, DayCommand::Begin { intent: intent.clone(), terms: None }).await.unwrap();
        Execute { step, basket: None, from: None }.send(app).await.unwrap();
        let path = format!("{}/baskets/{basket}", foyer.path);
        assert_eq!(ok(ann.get(&path).await)["status"], "pending");
        foyer.books.show_projected(day).await;
        let attended = "SELECT FROM projected WHERE show_id = $1 AND attend_at IS NOT NULL";
        app.db().await.unwrap().query_one(attended, &[&day.0]).await.unwrap();
        reconciler::finish(app, day.into(), now + SignedDuration::from_secs(secs.into())).await;
        assert_eq!((text(&ok(ann.get(&path).await)["status"]), foyer.free_seats().await), (status, free));
    }
    let close = format!("/v1/shifts/{}/close", text(&shift["id"]));
    assert_eq!(ok(ann.send("POST", &close, "1", json!({"counted": 2000})).await)["expected"]["amount"], 2000);
    assert_eq!(
        foyer.rows("movements", "", "amount cashier").await,
        json!(vec![json!([1000, ann.account]); 6])
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_split_payment_stays_right_through_an_exchange_and_a_canceled_show() {
    let foyer = Foyer::open().await;
    let ann = foyer.books.office.sign_in("employee");
    let tickets = json!([{"show_id": foyer.shows[0], "seats": named(&["A1", "A2"])["seats"]}]);
    let order = json!({"tickets": tickets, "items": popcorn(1), "payment": {"terminal": 1900, "cash": 650}});
    let sold = ok(ann.send("PUT", &foyer.new_basket(), "1", order).await);
    let old = format!("/v1/reservations/{}", text(&sold["tickets"][0]["reservation_id"]));
    let cheaper =
        json!({"show_id": foyer.shows[1], "seats": [{"seat": "A1"}, {"seat": "A2", "category": "child"}]});
    ok(ann.send("POST", &format!("{old}/exchange"), "2", cheaper).await);
    let kept = || foyer.rows("methods", "", "method total");
    assert_eq!(kept().await, json!([["cash", 550], ["terminal", 1700]]));

    ok(ann
        .send("POST", &format!("/v1/shows/{}/cancel", foyer.shows[1]), "3", json!({"reason": "no power"}))
        .await);
    let payment = || async { ok(ann.get(&format!("{old}/payments")).await)["items"][0].clone() };
    engine::testing::wait_until("the debt", || async { payment().await["owed"]["amount"] == 1700 }).await;
    assert_eq!(kept().await, json!([["cash", 550], ["terminal", 1700]]));
    let manual = format!("/v1/payments/{}/manual-refunds", text(&payment().await["id"]));
    ok(ann.send("POST", &manual, "4", json!({"amount": 1200, "reason": "terminal"})).await);
    ok(ann.send("POST", &manual, "5", json!({"reason": "cash", "in_cash": true})).await);
    assert_eq!(kept().await, json!([["cash", 50], ["terminal", 500]]));
}
