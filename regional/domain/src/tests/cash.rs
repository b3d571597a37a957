//! Cash: what is owed until somebody hands it out, reversals, rounding, and cancellations of used tickets.

use proptest::prelude::{ProptestConfig, any, proptest};

use super::*;
use crate::gift_book::share_of_card;
use crate::movements::Movement;

/// A show whose premium seats cost `price`, with a cashier and a customer.
struct Counter {
    stage: Stage,
    cashier: UserId,
    customer: UserId,
}

impl Counter {
    fn new(currency: &str, price: i64, coin: Option<u32>) -> Self {
        let terms = serde_json::from_value(serde_json::json!({ "cash_rounding": coin })).unwrap();
        let mut facts = Created { currency: currency.parse().unwrap(), terms: Some(terms), ..facts() };
        facts.prices.iter_mut().for_each(|line| line.amount = price);
        Self { stage: Stage::of(facts), cashier: UserId::new(), customer: UserId::new() }
    }

    fn send(&mut self, by: UserId, command: Command) -> Result<(), Refusal> {
        refused(self.stage.submit(CommandRequest {
            command,
            by: Some(by),
            key: None,
            trace: None,
            from: None,
        }))
    }

    fn sell(&mut self, seats: &[&str]) -> (ReservationId, PaymentId) {
        let reservation = self.stage.reserve(self.customer, seats).unwrap();
        (reservation, self.pay(self.cashier, reservation))
    }

    fn pay(&mut self, by: UserId, reservation: ReservationId) -> PaymentId {
        let (id, chance) =
            (PaymentId::new(self.stage.state.id(), self.stage.now, self.stage.chance()), self.stage.chance());
        let start = StartPayment { id, reservation, method: Method::Cash, token: None, limit: None, chance };
        self.send(by, SalesCommand::StartPayment(start).into()).unwrap();
        id
    }

    /// `seats`: empty for all.
    fn cancel(&mut self, by: UserId, reservation: ReservationId, seats: &[&str]) -> Result<(), Refusal> {
        let seats = (!seats.is_empty()).then(|| seats.iter().map(|seat| (*seat).to_owned()).collect());
        let (by_staff, refund) = (by == self.cashier, self.stage.refund_id());
        self.send(by, ShowCommand::Cancel(Cancel { reservation, seats, by_staff, refund }).into())
    }

    fn cancel_show(&mut self) {
        self.stage.execute(ShowCommand::CancelShow { reason: "no power".into() });
        let chance = self.stage.chance();
        self.stage.execute(ShowCommand::CancelRest { limit: 10, chance });
    }

    fn refund(&mut self, payment: PaymentId, amount: Option<i64>) -> Result<(), Refusal> {
        let refund = NewRefund {
            id: self.stage.refund_id(),
            payment,
            amount,
            reason: "noise".into(),
            lines: Default::default(),
        };
        self.send(self.cashier, SalesCommand::Refund(refund).into())
    }

    fn hand_out(&mut self, payment: PaymentId, amount: Option<i64>) -> Result<(), Refusal> {
        let refund = ManualRefund { payment, amount, reason: "cash".into(), in_cash: false };
        self.send(self.cashier, SalesCommand::RefundManually(refund).into())
    }

    fn reverse(&mut self, payment: PaymentId) -> Result<(), Refusal> {
        self.send(
            self.cashier,
            SalesCommand::ReverseHandout(ReverseHandout { payment, by_manager: false }).into(),
        )
    }

    fn owed(&self, payment: PaymentId) -> i64 {
        self.stage.state.sales.payments[&payment].rounded().owed
    }

    /// The amount and the rounding of each movement of cash. Only the cashier may move coins.
    fn drawer(&self) -> Vec<(i64, i64)> {
        let cash: Vec<Movement> =
            self.stage.state.sales.movements(0).filter(|moved| moved.method == Method::Cash).collect();
        assert!(
            cash.iter().all(|moved| moved.cashier.map_or(moved.amount.amount == 0, |by| by == self.cashier)),
            "{cash:?}"
        );
        cash.iter().map(|moved| (moved.amount.amount, moved.rounding)).collect()
    }

    /// The rounding line of each receipt.
    fn rounding_lines(&self, reservation: ReservationId) -> Vec<i64> {
        let receipts = self.stage.state.sales.receipts_of(self.stage.reservation(reservation));
        let lines = receipts.iter().flat_map(|receipt| &receipt.breakdown.lines);
        lines.filter(|line| line.kind == LineKind::Rounding).map(|line| line.gross).collect()
    }

    fn statuses(&self) -> Vec<RefundStatus> {
        self.stage.state.sales.refunds.values().map(|refund| refund.shown_status()).collect()
    }

    fn scan(&mut self, ticket: TicketId, at: Option<Timestamp>) {
        let scan = CheckIn { ticket, nonce: self.stage.chance().to_string(), at, force: at.is_some() };
        self.send(self.cashier, ShowCommand::CheckIn(scan).into()).unwrap();
    }

    fn used(&self, reservation: ReservationId) -> Vec<(usize, i64)> {
        let used = self.stage.state.used_cancellations(self.stage.reservation(reservation));
        used.iter().map(|used| (used.seats.len(), used.refunded)).collect()
    }
}

#[test]
fn cash_is_owed_until_a_cashier_hands_it_out() {
    for (currency, price) in [("EUR", 1200), ("JPY", 1900), ("KWD", 3755)] {
        for is_online in [false, true] {
            let mut counter = Counter::new(currency, price, None);
            let (order, payment) = counter.sell(&["B1"]);
            if is_online {
                counter.cancel(counter.customer, order, &[]).unwrap();
            } else {
                counter.cancel_show();
            }
            assert_eq!(counter.stage.state.sales.payments[&payment].status, PaymentStatus::Completed);
            assert_eq!((counter.owed(payment), counter.drawer()), (price, vec![(price, 0)]));
            assert_eq!(counter.statuses(), [RefundStatus::Pending]);
            assert!(!counter.stage.jobs().iter().any(|job| matches!(job, Job::Refund(_))));

            let own = ManualRefund { payment, amount: None, reason: "cash".into(), in_cash: false };
            assert_eq!(
                counter.send(counter.customer, SalesCommand::RefundManually(own).into()),
                Err(Refusal::OwnOrder)
            );
            counter.hand_out(payment, Some(200)).unwrap();
            assert_eq!(
                counter.hand_out(payment, Some(price)),
                Err(Refusal::RefundTooLarge { remainder: price - 200 })
            );
            counter.hand_out(payment, None).unwrap();
            assert!(counter.hand_out(payment, None).is_err());
            assert_eq!(counter.drawer(), [(price, 0), (-200, 0), (200 - price, 0)]);
            assert_eq!(counter.stage.state.sales.payments[&payment].status, PaymentStatus::Refunded);
            assert_eq!((counter.statuses(), faults(&counter.stage)), (vec![RefundStatus::Completed], vec![]));
        }
    }
}

#[test]
fn staff_refund_at_once_and_a_refund_also_settles_owed_cash() {
    let mut counter = Counter::new("EUR", 1200, None);
    let (order, payment) = counter.sell(&["B1", "B2"]);
    counter.cancel(counter.cashier, order, &["B1"]).unwrap();
    assert_eq!(counter.owed(payment), 0);
    counter.cancel_show();
    counter.refund(payment, None).unwrap();
    assert_eq!((counter.owed(payment), counter.drawer()), (0, vec![(2400, 0), (-1200, 0), (-1200, 0)]));
    assert_eq!((counter.statuses()[1], faults(&counter.stage)), (RefundStatus::Failed, vec![]));
}

#[test]
fn a_partner_hands_out_only_the_cash_that_it_took() {
    for (takes_cash, owed) in [(true, 0), (false, 1200)] {
        let (mut counter, partner) = (Counter::new("EUR", 1200, None), UserId::new());
        let wanted = Wanted { origin: Some(Origin(1)), staff: Some(partner), ..Wanted::seats(&["B1"]) };
        let order = counter.stage.reserve_with(wanted).unwrap();
        let payment = counter.pay(if takes_cash { partner } else { counter.cashier }, order);
        counter.cancel(partner, order, &[]).unwrap();
        assert_eq!(counter.owed(payment), owed);
    }
}

#[test]
fn until_the_upgrade_is_finished_cash_is_refunded_at_once() {
    let mut counter = Counter::new("EUR", 1200, None);
    counter.stage.version = 2;
    let (first, payment) = counter.sell(&["B1"]);
    let (_, second) = counter.sell(&["B2"]);
    counter.cancel(counter.customer, first, &[]).unwrap();
    assert_eq!(counter.stage.state.sales.payments[&payment].status, PaymentStatus::Refunded);
    assert_eq!(counter.reverse(payment), Err(Refusal::UpgradeNotFinished));
    counter.stage.version = 3;
    counter.cancel_show();
    assert_eq!((counter.owed(payment), counter.owed(second)), (0, 1200));
}

#[test]
fn handouts_are_reversed_from_the_last_to_the_first() {
    let mut counter = Counter::new("CHF", 1691, Some(5));
    let (order, payment) = counter.sell(&["B1", "B2"]);
    assert!(counter.reverse(payment).is_err());
    counter.cancel(counter.cashier, order, &["B1"]).unwrap();
    counter.cancel(counter.customer, order, &[]).unwrap();
    counter.hand_out(payment, None).unwrap();
    counter.reverse(payment).unwrap();
    counter.reverse(payment).unwrap();
    assert!(counter.reverse(payment).is_err());
    assert_eq!(counter.drawer(), [(3380, -2), (-1690, 1), (-1690, 1), (1690, -1), (1690, -1)]);
    assert_eq!((counter.owed(payment), counter.statuses()), (3380, vec![RefundStatus::Pending; 2]));
    assert_eq!(faults(&counter.stage), []);
}

#[test]
fn owed_money_of_a_card_counts_in_a_drawer_only_if_it_is_paid_in_cash() {
    let mut counter = Counter::new("CHF", 1691, Some(5));
    let (order, payment) = counter.stage.buy(counter.customer, &["B1"]);
    counter.cancel(counter.customer, order, &[]).unwrap();
    let refund = counter.stage.state.sales.refunds.keys().next().unwrap();
    counter.stage.execute(SalesCommand::SettleRefund { refund, failed: Some("closed".into()) });
    counter.hand_out(payment, None).unwrap();
    assert!(counter.reverse(payment).is_err(), "it needs a manager");
    counter
        .send(
            UserId::new(),
            SalesCommand::ReverseHandout(ReverseHandout { payment, by_manager: true }).into(),
        )
        .unwrap();
    assert_eq!((counter.owed(payment), counter.drawer()), (1691, vec![]));
    let in_cash = ManualRefund { payment, amount: None, reason: "cash".into(), in_cash: true };
    counter.send(counter.cashier, SalesCommand::RefundManually(in_cash).into()).unwrap();
    assert_eq!((counter.owed(payment), counter.drawer()), (0, vec![(-1690, 1)]));
    assert_eq!(counter.rounding_lines(order), [1]);
    assert_eq!(faults(&counter.stage), []);
}

#[test]
fn cash_is_rounded_and_a_cancellation_reverses_the_rounding() {
    for (currency, price, coin, cash) in [
        ("CHF", 1691, 5, 1690),
        ("CHF", 1693, 5, 1695),
        ("SEK", 12_950, 100, 13_000),
        ("JPY", 1904, 10, 1900),
        ("KWD", 3752, 5, 3750),
        ("CHF", 2, 5, 0),
    ] {
        for way in ["counter", "refund", "show"] {
            let mut counter = Counter::new(currency, price, Some(coin));
            let ((order, payment), rounding) = (counter.sell(&["B1"]), cash - price);
            assert_eq!(counter.stage.state.sales.payments[&payment].rounded().amount, cash);
            match way {
                "counter" => counter.cancel(counter.cashier, order, &[]).unwrap(),
                "refund" => counter.refund(payment, Some(cash).filter(|cash| *cash > 0)).unwrap(),
                _ if cash == 0 => continue,
                _ => {
                    counter.cancel_show();
                    counter.hand_out(payment, Some(cash)).unwrap();
                }
            }
            assert_eq!(counter.drawer(), [(cash, rounding), (-cash, -rounding)], "{price} {way}");
            assert_eq!(counter.rounding_lines(order), [rounding, -rounding], "{price} {way}");
            assert!(!counter.stage.reservation(order).is_live());
        }
    }
}

#[test]
fn owed_money_without_a_receipt_leaves_the_drawer_unrounded() {
    let mut counter = Counter::new("CHF", 1691, Some(5));
    let order = counter.stage.reserve(counter.customer, &["B1"]).unwrap();
    let payment = counter.stage.start_payment(order, Method::Card).unwrap();
    counter.stage.settle(payment, Outcome::Failed { reason: "timeout".into(), declined: false });
    counter.cancel(counter.customer, order, &[]).unwrap();
    counter.stage.settle(payment, Outcome::Completed);
    let refund = counter.stage.state.sales.refunds.keys().next().unwrap();
    counter.stage.execute(SalesCommand::SettleRefund { refund, failed: Some("closed".into()) });
    let in_cash = ManualRefund { payment, amount: None, reason: "cash".into(), in_cash: true };
    counter.send(counter.cashier, SalesCommand::RefundManually(in_cash).into()).unwrap();
    assert_eq!((counter.owed(payment), counter.drawer()), (0, vec![(-1691, 0)]));
    assert_eq!(counter.stage.state.sales.movements(0).map(|moved| moved.amount.amount).sum::<i64>(), 0);
    assert_eq!(faults(&counter.stage), []);
}

#[test]
fn only_the_part_that_is_paid_in_cash_is_rounded() {
    let mut counter = Counter::new("CHF", 1691, Some(5));
    let (by_card, _) = counter.stage.buy(counter.customer, &["B4"]);
    assert_eq!(counter.rounding_lines(by_card), [0; 0]);
    let reservation = counter.stage.reserve(counter.customer, &["B1"]).unwrap();
    let id = PaymentId::new(counter.stage.state.id(), counter.stage.now, 1);
    let card = StartPayment {
        id,
        reservation,
        method: Method::GiftCard,
        token: Some("card".into()),
        limit: Some(1003),
        chance: 1,
    };
    counter.send(counter.customer, SalesCommand::StartPayment(card).into()).unwrap();
    counter.stage.settle(id, Outcome::Completed);
    assert_eq!(counter.stage.state.sales.due_in_cash(counter.stage.reservation(reservation)), 690);
    counter.pay(counter.cashier, reservation);
    assert_eq!(counter.stage.state.sales.handed_back(counter.stage.reservation(reservation), 1691), 1693);
    assert_eq!((counter.drawer(), counter.rounding_lines(reservation)), (vec![(690, 2)], vec![2]));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(100))]

    #[test]
    fn in_any_order_of_steps_the_drawer_ends_empty(price in 1..3000_i64, coin in 2..120_u32, steps in any::<[(u8, u8); 8]>()) {
        let mut counter = Counter::new("CHF", price, Some(coin));
        let seats = ["B1", "B2", "B3", "B4"];
        let (order, payment) = counter.sell(&seats);
        for (step, number) in steps {
            let (seat, amount) = ([seats[usize::from(number % 4)]], Some(i64::from(number) * 3));
            // Many steps are impossible, and refused.
            let _ = match step % 5 {
                0 => counter.cancel(counter.cashier, order, &seat),
                1 => counter.cancel(counter.customer, order, &seat),
                2 => counter.refund(payment, amount),
                3 => counter.hand_out(payment, amount),
                _ => counter.reverse(payment),
            };
            let shown = counter.stage.state.sales.payments[&payment].rounded();
            assert_eq!(counter.drawer().iter().map(|(cash, _)| cash).sum::<i64>(), shown.amount - shown.refunded);
        }
        let _ = counter.cancel(counter.cashier, order, &[]);
        let _ = counter.hand_out(payment, None);
        let drawer = counter.drawer();
        assert!(drawer.iter().all(|(cash, _)| cash % i64::from(coin) == 0), "{drawer:?}");
        assert_eq!(drawer.iter().map(|(cash, _)| cash).sum::<i64>(), 0);
        assert_eq!(counter.stage.state.sales.movements(0).map(|moved| moved.rounding).sum::<i64>(), 0);
        assert_eq!(counter.rounding_lines(order).iter().sum::<i64>(), 0);
        assert_eq!(faults(&counter.stage), []);
    }
}

#[test]
fn used_tickets_are_listed_however_staff_take_them_back() {
    for way in ["cancel", "refund", "part", "undo", "move", "offline"] {
        let mut counter = Counter::new("EUR", 1200, None);
        let (order, payment) = counter.sell(&["B1", "B2"]);
        let (ticket, cashier, scanned_at) = (counter.stage.ticket(order), counter.cashier, counter.stage.now);
        if way != "offline" {
            counter.scan(ticket, None);
        }
        counter.stage.pass(60);
        if way == "undo" || way == "move" {
            let undo = UndoScan { ticket, nonce: "undo".into(), reason: "mistake".into() };
            counter.send(cashier, ShowCommand::UndoScan(undo).into()).unwrap();
        }
        if way == "move" {
            let moves = vec![("B1".into(), "B3".into())];
            let change = MoveSeats {
                reservation: order,
                moves,
                reason: "wet".into(),
                blocks_old: false,
                by_staff: true,
                chance: 7,
            };
            counter.send(cashier, ShowCommand::MoveSeats(change).into()).unwrap();
        }
        assert_eq!(counter.used(order), []);
        match way {
            "refund" => counter.refund(payment, None).unwrap(),
            "part" => counter.refund(payment, Some(2399)).unwrap(),
            _ => counter.cancel(cashier, order, &[]).unwrap(),
        }
        if way == "offline" {
            counter.scan(ticket, Some(scanned_at));
        }
        assert_eq!(counter.used(order), [(1, if way == "part" { 2399 } else { 2400 })], "{way}");
    }
}

#[test]
fn tickets_that_were_unused_at_the_time_and_canceled_shows_are_not_listed() {
    let mut counter = Counter::new("EUR", 1200, None);
    let (order, payment) = counter.sell(&["B1", "B2"]);
    counter.refund(payment, Some(100)).unwrap();
    counter.stage.pass(60);
    counter.scan(counter.stage.ticket(order), None);
    counter.cancel(counter.cashier, order, &["B2"]).unwrap();
    counter.cancel_show();
    counter.refund(payment, None).unwrap();
    assert_eq!(counter.used(order), []);
}

#[test]
fn a_gift_card_leaves_no_rest_below_the_minimum() {
    for (balance, due, minimum, share) in [
        (1410, 1440, 50, 1390),
        (1439, 1440, 50, 1390),
        (1390, 1440, 50, 1390),
        (700, 1440, 50, 700),
        (1440, 1440, 50, 1440),
        (1410, 1440, 0, 1410),
        (24_000, 25_000, 1_500, 23_500),
        (20, 50, 50, 0),
        (30, 40, 50, 0),
        (40, 40, 50, 40),
    ] {
        assert_eq!(share_of_card(balance, due, minimum), share, "{balance} of {due}");
    }
}

/// A rounded payment whose cash is owed, handed out, and owed again after a reversal.
pub(super) const FORMAT_1_CASH: &str = include_str!("format_1_cash.jsonl");

#[test]
fn cash_in_format_1_still_folds() {
    let entries = (1..).zip(FORMAT_1_CASH.lines());
    let show = entries
        .fold(None, |show, (seq, line)| Show::fold(show, seq, &decode(1, line.as_bytes()).unwrap()).unwrap());
    let show = show.unwrap();
    let payment = show.sales.payments.values().next().unwrap();
    assert_eq!(payment.rounded(), RoundedPayment { amount: 1690, refunded: 0, owed: 1690, rounding: -1 });
    assert_eq!(
        show.sales.movements(0).map(|moved| moved.amount.amount).collect::<Vec<_>>(),
        [1690, -1690, 1690]
    );
}
