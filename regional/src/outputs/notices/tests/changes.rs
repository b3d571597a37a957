//! Each change of an order results in one notice, with its seats and its money.

use common::{PaymentId, ReservationId};
use domain::exchange::{ExchangeCommand, appraise, payment_id};
use domain::testing::{facts, terms};
use domain::{
    CancelItems, Command, Created, Decision, NamedLines, NewRefund, OrderedItem, Outcome, Reserve,
    SalesCommand,
};

use super::*;

/// A show with fees and food, whose notices are read after each command, as the projector does.
struct Shop {
    stage: Stage,
    ann: UserId,
    staff: UserId,
    read: usize,
}

impl Shop {
    fn new() -> Self {
        Self::of(Created { terms: Some(Box::new(terms())), ..facts() })
    }

    fn of(facts: Created) -> Self {
        Self { stage: Stage::of(facts), ann: UserId::new(), staff: UserId::new(), read: 0 }
    }

    /// The notices since the last call.
    fn news(&mut self) -> Vec<Notice> {
        let news = notices_after(&self.stage, self.read, true);
        self.read = self.stage.journal.len();
        news
    }

    fn only(&mut self) -> Notice {
        let news = self.news();
        let [notice] = &news[..] else { panic!("{news:#?}") };
        notice.clone()
    }

    fn buy(&mut self, seats: &[&str], items: &[(&str, u32)], method: Method) -> (ReservationId, PaymentId) {
        let order = self.stage.reserve(self.ann, seats).unwrap();
        self.stage.order_items(order, items).unwrap();
        let payment = self.stage.start_payment(order, method).unwrap();
        self.stage.settle(payment, Outcome::Completed);
        assert_eq!(self.only().kind, "order_confirmed");
        (order, payment)
    }

    fn send(&mut self, by: UserId, command: impl Into<Command>) {
        let decision =
            self.stage.submit(CommandRequest { by: Some(by), ..CommandRequest::new(command.into()) });
        assert!(matches!(decision, Decision::Do(_)), "{decision:?}");
    }

    fn cancel(&mut self, by: UserId, reservation: ReservationId, seat: Option<&str>) {
        let (seats, refund) = (seat.map(|seat| vec![seat.to_owned()]), self.stage.refund_id());
        self.send(by, ShowCommand::Cancel(Cancel { reservation, seats, by_staff: by == self.staff, refund }));
    }

    fn refund(&mut self, payment: PaymentId, amount: Option<i64>, lines: NamedLines) -> common::RefundId {
        let id = self.stage.refund_id();
        self.send(
            self.staff,
            SalesCommand::Refund(NewRefund { id, payment, amount, reason: "noise".into(), lines }),
        );
        id
    }

    /// Exchanges all tickets for one seat of this show, and pays a difference by card.
    fn exchange(&mut self, old: ReservationId, seat: &str) -> ReservationId {
        let (customer, stage) = (Some(self.ann), &mut self.stage);
        let trade_in =
            Some(appraise(&stage.state, old, None, customer, false, stage.now, stage.version).unwrap());
        let id = ReservationId::new(stage.state.id(), stage.now, stage.chance());
        let reserve = Reserve {
            id,
            reference: "NEW".into(),
            customer,
            contact: None,
            details: None,
            selection: Wanted::seats(&[seat]).selection,
            items: Vec::new(),
            origin: None,
            by_staff: false,
            or_for_guest: None,
        };
        self.send(self.ann, ShowCommand::Exchange(Box::new(ExchangeCommand::Start { reserve, trade_in })));
        if let Ok(difference) = self.stage.start_payment(id, Method::Card) {
            self.stage.settle(difference, Outcome::Completed);
        }
        let take =
            ExchangeCommand::Take(self.stage.state.take_for(payment_id(id)).unwrap(), self.stage.refund_id());
        self.send(self.ann, ShowCommand::Exchange(Box::new(take)));
        self.stage.settle(payment_id(id), Outcome::Completed);
        id
    }
}

/// The kind, the seats and the refunds.
fn gist(notice: &Notice) -> String {
    let refunds = notice.details.refunds.iter().map(|r| format!(", {} {} {}", r.amount, r.way, r.reference));
    let refunds: String = refunds.map(|text| text.trim_end().to_owned()).collect();
    format!("{} {}{refunds}", notice.kind, notice.seats.join(" "))
}

#[test]
fn a_cancellation_names_its_seats_its_food_the_fee_and_what_remains() {
    let mut shop = Shop::new();
    let (order, _) = shop.buy(&["A3", "B1"], &[("popcorn", 2)], Method::Card);
    shop.stage.pass(23 * 3_600);
    shop.cancel(shop.ann, order, Some("B1"));
    let first = shop.only();
    assert_eq!(gist(&first), "order_canceled B1, 7.50 EUR card");
    assert_eq!((first.details.fee.as_str(), json!(first.details.valid_seats)), ("8.00 EUR", json!(["A3"])));
    shop.cancel(shop.staff, order, None);
    let rest = shop.only();
    assert_eq!(gist(&rest), "order_canceled A3, 22.40 EUR card");
    assert_eq!((json!(rest.details.items), rest.details.valid_seats.len()), (json!(["2 x Popcorn"]), 0));
}

#[test]
fn cash_is_handed_out_by_staff_and_otherwise_waits_at_the_counter() {
    for (currency, amount) in [("EUR", "10.00 EUR"), ("JPY", "1000 JPY"), ("KWD", "1.000 KWD")] {
        let mut shop = Shop::of(Created { currency: currency.parse().unwrap(), ..facts() });
        let (order, _) = shop.buy(&["A1", "A3", "A4"], &[], Method::Cash);
        shop.cancel(shop.staff, order, Some("A1"));
        assert_eq!(gist(&shop.only()), format!("order_canceled A1, {amount} cash"));
        shop.cancel(shop.ann, order, Some("A3"));
        assert_eq!(gist(&shop.only()), format!("order_canceled A3, {amount} cash_owed"));
        shop.stage.execute(ShowCommand::CancelShow { reason: "flood".into() });
        shop.stage.execute(ShowCommand::CancelRest { limit: 9, chance: 77 });
        assert_eq!(gist(&shop.only()), format!("show_canceled A4, {amount} cash_owed"));
    }
}

#[test]
fn each_refund_says_whether_the_tickets_stay_valid() {
    let mut shop = Shop::new();
    let (reservation, payment) = shop.buy(&["A3", "A4"], &[("cola", 2)], Method::Card);
    shop.refund(payment, Some(200), NamedLines { seats: vec!["A4".into()], items: Vec::new() });
    let named = shop.only();
    assert_eq!(gist(&named), "order_refunded A4, 2.00 EUR card");
    assert_eq!(named.details.valid_seats, ["A3", "A4"]);
    let (items, refund) = (vec![OrderedItem { code: "cola".into(), quantity: 1 }], shop.stage.refund_id());
    shop.send(shop.staff, SalesCommand::CancelItems(CancelItems { reservation, items, refund }));
    let item = shop.only();
    assert_eq!(gist(&item), "order_refunded A3 A4, 3.90 EUR card");
    assert_eq!(item.details.items, ["1 x Cola"]);
    shop.refund(payment, None, NamedLines::default());
    let all = shop.only();
    assert_eq!(gist(&all), "order_refunded A3 A4, 23.80 EUR card");
    assert_eq!((json!(all.details.void_seats), all.details.valid_seats.len()), (json!(["A3", "A4"]), 0));
}

#[test]
fn a_failed_refund_is_told_and_so_is_its_payment_by_hand() {
    let mut shop = Shop::new();
    let (_, payment) = shop.buy(&["A3"], &[], Method::Card);
    let refund = shop.refund(payment, Some(300), NamedLines::default());
    assert_eq!(gist(&shop.only()), "order_refunded A3, 3.00 EUR card");
    shop.stage.execute(SalesCommand::SettleRefund { refund, failed: Some("closed".into()) });
    assert_eq!(gist(&shop.only()), "refund_owed A3, 3.00 EUR owed");
    for (amount, in_cash, told) in [(100, false, "1.00 EUR manual"), (200, true, "2.00 EUR cash")] {
        let manual = domain::ManualRefund { payment, amount: Some(amount), reason: "owed".into(), in_cash };
        shop.send(shop.staff, SalesCommand::RefundManually(manual));
        assert_eq!(gist(&shop.only()), format!("order_refunded A3, {told}"));
    }
}

#[test]
fn a_hold_causes_a_notice_only_if_money_goes_back() {
    let mut shop = Shop::of(facts());
    let given_up = shop.stage.reserve(shop.ann, &["B1"]).unwrap();
    shop.cancel(shop.staff, given_up, None);
    assert_eq!(shop.news(), []);
    let reservation = shop.stage.reserve(shop.ann, &["A3"]).unwrap();
    let id = PaymentId::new(reservation.journal(), shop.stage.now, 1);
    let (method, token) = (Method::GiftCard, Some("card".into()));
    let part = domain::StartPayment { id, reservation, method, token, limit: Some(400), chance: 1 };
    shop.send(shop.ann, SalesCommand::StartPayment(part));
    shop.stage.settle(id, Outcome::Completed);
    let late = shop.stage.start_payment(reservation, Method::Card).unwrap();
    shop.stage.settle(late, Outcome::Failed { reason: "timeout".into(), declined: false });
    shop.stage.pass(700);
    assert_eq!(gist(&shop.only()), "order_refunded A3, 4.00 EUR gift_card");
    shop.stage.settle(late, Outcome::Completed);
    assert_eq!(gist(&shop.only()), "order_refunded A3, 6.00 EUR card");
}

#[test]
fn one_notice_tells_an_exchange_and_one_its_cancellation() {
    let mut shop = Shop::new();
    let (old, _) = shop.buy(&["A3"], &[("popcorn", 1)], Method::Cash);
    // 16.40 of 16.90 count, because the booking fee is kept. The new seat costs 11.40.
    let cheaper = shop.exchange(old, "A4");
    let first = shop.only();
    assert_eq!(gist(&first), "tickets_exchanged A4, 5.00 EUR cash_of_exchange REF");
    assert_eq!(
        (first.details.was_title.as_str(), json!(first.was_seats)),
        ("The Wizard of Oz", json!(["A3"]))
    );
    assert_eq!(first.was_starts_at.as_deref(), Some("2027-03-02T13:00:00+01:00"));
    assert_eq!(
        (json!(first.details.items), first.details.fee.as_str()),
        (json!(["1 x Popcorn"]), "0.50 EUR")
    );
    let dearer = shop.exchange(cheaper, "B1");
    let second = shop.only();
    assert_eq!((gist(&second).as_str(), second.details.paid.as_str()), ("tickets_exchanged B1", "5.50 EUR"));

    shop.cancel(shop.staff, dearer, None);
    // The refund passes through both earlier orders.
    for _ in 0..2 {
        let refund = shop
            .stage
            .state
            .sales
            .refunds
            .keys()
            .filter(|id| shop.stage.state.sales.put_back_for(*id).is_some())
            .last();
        let (_, put_back) = shop.stage.state.sales.put_back_for(refund.unwrap()).unwrap();
        let command = ExchangeCommand::PutBack(put_back, shop.stage.refund_id());
        shop.send(shop.staff, ShowCommand::Exchange(Box::new(command)));
    }
    assert_eq!(gist(&shop.only()), "order_canceled B1, 10.90 EUR cash_of_exchange REF, 5.50 EUR card");
}

#[test]
fn a_change_of_time_tells_until_when_everything_is_refunded() {
    let mut shop = Shop::new();
    shop.buy(&["A3"], &[], Method::Card);
    for (minutes, until) in [(100, "2027-03-02T13:00:00+01:00"), (48 * 60, "2027-03-03T13:00:00+01:00")] {
        let starts_at = Some(shop.stage.now + SignedDuration::from_mins(minutes));
        shop.send(shop.staff, ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }));
        assert_eq!(shop.only().details.full_refund_until_local, until);
    }
}

#[test]
fn a_change_of_time_is_told_however_soon_the_customer_cancels() {
    let mut shop = Shop::new();
    let (order, _) = shop.buy(&["A3", "A4", "B1"], &[], Method::Card);
    shop.cancel(shop.staff, order, Some("A4"));
    shop.news();
    let starts_at = Some(shop.stage.now + SignedDuration::from_mins(100));
    shop.send(shop.staff, ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }));
    shop.stage.pass(1);
    shop.cancel(shop.ann, order, None);
    let told: Vec<String> = shop.news().iter().map(gist).collect();
    assert_eq!(told, ["show_rescheduled A3 B1", "order_canceled A3 B1, 26.90 EUR card"]);
}

#[test]
fn a_notice_does_not_depend_on_how_soon_the_next_steps_follow() {
    let mut shop = Shop::new();
    let reservation = shop.stage.reserve(shop.ann, &["B1", "B2", "B3"]).unwrap();
    let payment = shop.stage.start_payment(reservation, Method::Card).unwrap();
    shop.stage.settle(payment, Outcome::Completed);
    let mut told = shop.news();
    shop.refund(payment, Some(100), NamedLines { seats: vec!["B3".into()], items: Vec::new() });
    told.push(shop.only());
    shop.cancel(shop.ann, reservation, Some("B1"));
    told.push(shop.only());
    shop.send(shop.staff, ShowCommand::RequestConfirmation { reservation, contact: None });
    told.push(shop.only());
    for (from, to) in [("B2", "B4"), ("B4", "B1")] {
        let (moves, reason, chance) = (vec![(from.into(), to.into())], "broken".into(), shop.stage.chance());
        let moved = MoveSeats { reservation, moves, reason, blocks_old: false, by_staff: true, chance };
        shop.send(shop.staff, ShowCommand::MoveSeats(moved));
        told.push(shop.only());
    }
    shop.refund(payment, None, NamedLines::default());
    told.push(shop.only());

    let late = derive_notices(&shop.stage, true);
    assert_eq!(late, told);
    assert_eq!((gist(&late[0]).as_str(), late[0].total.as_str()), ("order_confirmed B1 B2 B3", "47.40 EUR"));
    let refund = &late[1].details;
    assert_eq!((json!(refund.valid_seats), refund.void_seats.len()), (json!(["B1", "B2", "B3"]), 0));
    assert_eq!((gist(&late[3]).as_str(), late[3].total.as_str()), ("order_confirmed B2 B3", "31.40 EUR"));
}

#[test]
fn the_fee_of_a_cancellation_includes_the_fees_that_are_not_refundable() {
    let mut terms = terms();
    terms.fees[1].refundable = false;
    let mut shop = Shop::of(Created { terms: Some(Box::new(terms)), ..facts() });
    let (order, _) = shop.buy(&["B1", "B2", "B3"], &[], Method::Card);
    shop.stage.pass(23 * 3_600);
    // Half of the ticket and its booking fee, and with the last one the service fee.
    for (by, seat, fee) in
        [(shop.staff, "B1", ""), (shop.ann, "B2", "8.00 EUR"), (shop.ann, "B3", "8.90 EUR")]
    {
        shop.cancel(by, order, Some(seat));
        assert_eq!(shop.only().details.fee, fee, "{seat}");
    }
}

#[test]
fn a_refund_names_the_food_that_it_is_for() {
    let mut shop = Shop::new();
    let (_, payment) = shop.buy(&["A3"], &[("cola", 2), ("popcorn", 1)], Method::Card);
    let items = vec![OrderedItem { code: "cola".into(), quantity: 1 }];
    shop.refund(payment, None, NamedLines { seats: Vec::new(), items });
    let named = shop.only();
    assert_eq!(gist(&named), "order_refunded A3, 3.90 EUR card");
    assert_eq!(named.details.items, ["1 x Cola"]);
    shop.refund(payment, Some(500), NamedLines::default());
    assert!(shop.only().details.items.is_empty(), "goodwill is for the whole order");
}

#[test]
fn a_confirmation_states_the_cash_that_was_paid() {
    let terms = Some(Box::new(domain::Terms { cash_rounding: Some(5), ..domain::Terms::default() }));
    let mut facts = Created { currency: "CHF".parse().unwrap(), terms, ..facts() };
    facts.prices[0].amount = 1_993;
    let mut shop = Shop::of(facts);
    for (seat, method, total) in [("A3", Method::Cash, "19.95 CHF"), ("A4", Method::Card, "19.93 CHF")] {
        shop.buy(&[seat], &[], method);
        assert_eq!(derive_notices(&shop.stage, true).last().unwrap().total, total);
    }
}

#[tokio::test]
async fn events_from_before_version_3_cause_only_what_version_2_sent() {
    let (_server, url) = database(false).await;
    let client = migrations::pool(&url, 1).unwrap().get().await.unwrap();
    let mut shop = Shop::new();
    let (order, _) = shop.stage.buy(shop.ann, &["A3"]);
    shop.cancel(shop.staff, order, None);
    let (both, now) = (shop.news(), common::clock::now());
    let written = async |secs: i64| {
        let at = now + SignedDuration::from_secs(secs);
        put(&client, &both.iter().map(|n| Notice { at, ..n.clone() }).collect::<Vec<_>>()).await.unwrap();
        let rows =
            client.query("DELETE FROM notice_outbox RETURNING kind, details IS NOT NULL", &[]).await.unwrap();
        rows.iter().map(|row| (row.get(0), row.get(1))).collect::<std::collections::BTreeMap<String, bool>>()
    };
    let as_before = [("order_confirmed".to_owned(), false)].into();
    assert_eq!(written(0).await, as_before, "the upgrade is not finished");
    for secs in [0, 60] {
        outbox::begin_details(&client, now + SignedDuration::from_secs(secs)).await.unwrap();
    }
    assert_eq!(written(-1).await, as_before, "a rebuild reads an earlier event");
    assert_eq!(
        written(0).await,
        [("order_canceled".to_owned(), true), ("order_confirmed".to_owned(), true)].into()
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_sale_by_staff_delivers_tickets_that_admit() {
    let global = FakeGlobal::start().await;
    let office = crate::testing::box_office::BoxOffice::open_with(Some(&global)).await;
    let (app, stop) = (&office.region.app, CancellationToken::new());
    office.region.deliver_month_keys();
    office.region.project(&stop);
    tokio::spawn(run(app.clone(), stop.clone()));
    let client = app.pool.get().await.unwrap();
    wait_until("the sender", async || {
        client.query("SELECT FROM detailed_notices", &[]).await.unwrap().len() == 1
    })
    .await;
    let staff = office.sign_in("employee");
    staff.pay("1", staff.reserve_for_guest("A1", Some("ada@example.org")).await.id(), "tok_ok").await;
    wait_until("the notice", async || !global.notices().is_empty()).await;
    stop.cancel();
    let details = global.notices().remove(0).details.unwrap();
    let scan = json!({"ticket": details.ticket.unwrap().code, "nonce": "1"});
    let scanned = staff.send("POST", &format!("/v1/shows/{}/check-ins", office.show), "2", scan).await.body;
    assert_eq!((&scanned["result"], &scanned["seat"]), (&json!("admitted"), &json!("A1")));
}
