//! Every refund belongs to lines of its order, and a credit note mirrors them.

mod ended_orders;
mod portions;

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::*;
use crate::Obstacle;
use crate::exchange::{ExchangeCommand, appraise, new_total, payment_id};

/// Kind, quantity, gross and tax.
type Row = (LineKind, i64, i64, i64);

/// A show whose premium seats cost `price`.
fn stage_with(currency: &str, price: i64, terms: Value) -> Stage {
    let mut facts = facts();
    facts.currency = currency.parse().unwrap();
    facts
        .prices
        .iter_mut()
        .filter(|line| line.seat_type == SeatType::Premium)
        .for_each(|line| line.amount = price);
    facts.terms = serde_json::from_value::<Terms>(terms).unwrap().stored();
    Stage::of(facts)
}

fn menu(code: &str, amount: i64, currency: &str, tax_ppm: u32) -> Value {
    json!({"code": code, "label": code, "price": {"amount": amount, "currency": currency}, "tax_ppm": tax_ppm})
}

/// Tickets of 10.00 at 7%, and beer of 5.00 at 19%.
fn bar() -> Stage {
    stage_with("EUR", 1_000, json!({"ticket_tax_ppm": 70_000, "items": [menu("beer", 500, "EUR", 190_000)]}))
}

fn new_york(price: i64) -> Stage {
    let items = [menu("popcorn", 500, "USD", 88_750)];
    stage_with("USD", price, json!({"prices_exclude_tax": true, "ticket_tax_ppm": 88_750, "items": items}))
}

fn items(items: &[(&str, u32)]) -> Vec<OrderedItem> {
    items.iter().map(|&(code, quantity)| OrderedItem { code: code.into(), quantity }).collect()
}

fn named(seats: &[&str], food: &[(&str, u32)]) -> NamedLines {
    NamedLines { seats: seats.iter().map(|seat| (*seat).to_owned()).collect(), items: items(food) }
}

fn buy(stage: &mut Stage, seats: &[&str], food: &[(&str, u32)]) -> (ReservationId, PaymentId) {
    let id = stage.reserve(UserId::new(), seats).unwrap();
    stage.order_items(id, food).unwrap();
    let payment = stage.start_payment(id, Method::Card).unwrap();
    stage.settle(payment, Outcome::Completed);
    (id, payment)
}

fn goodwill(stage: &mut Stage, payment: PaymentId, amount: i64) -> RefundId {
    stage.refund(payment, Some(amount), NamedLines::default()).unwrap()
}

fn cancel_items(stage: &mut Stage, reservation: ReservationId, food: &[(&str, u32)]) -> Result<(), Refusal> {
    let refund = stage.refund_id();
    refused(stage.execute(SalesCommand::CancelItems(CancelItems { reservation, items: items(food), refund })))
}

fn kept(stage: &Stage, id: ReservationId) -> i64 {
    stage.state.sales.paid_minor(stage.reservation(id))
}

fn last_receipt(stage: &Stage, id: ReservationId) -> Vec<Row> {
    let receipt = stage.state.sales.receipts_of(stage.reservation(id)).pop().unwrap();
    receipt.breakdown.lines.iter().map(|line| (line.kind, line.quantity, line.gross, line.tax)).collect()
}

/// Every figure of the show's receipts that does not add up to zero, by line and tax.
fn remains(stage: &Stage) -> BTreeMap<String, i64> {
    assert!(faults(stage).is_empty(), "{:?}", faults(stage));
    let mut sums = BTreeMap::<String, i64>::new();
    let receipts =
        stage.state.sales.reservations.values().flat_map(|order| stage.state.sales.receipts_of(&order));
    for line in receipts.flat_map(|receipt| receipt.breakdown.lines) {
        let figures = [("quantity", line.quantity), ("gross", line.gross), ("tax", line.tax)];
        for (name, figure) in
            figures.into_iter().chain(line.taxes.iter().map(|part| (&*part.label, part.tax)))
        {
            *sums.entry(format!("{:?} {} {} {name}", line.kind, line.code, line.tax_ppm)).or_default() +=
                figure;
        }
    }
    sums.retain(|_, sum| *sum != 0);
    sums
}

fn move_seat(stage: &mut Stage, reservation: ReservationId, from: &str, to: &str) {
    let (moves, chance) = (vec![(from.to_owned(), to.to_owned())], stage.chance());
    let command =
        MoveSeats { reservation, moves, reason: "broken".into(), blocks_old: false, by_staff: true, chance };
    refused(stage.execute(ShowCommand::MoveSeats(command))).unwrap();
}

/// Exchanges one seat for another of the same show. Returns the new reservation.
fn exchange(stage: &mut Stage, old: ReservationId, from: &str, to: &str) -> ReservationId {
    let id = ReservationId::new(stage.state.id(), stage.now, stage.chance());
    let reserve = Reserve {
        id,
        reference: "NEW".into(),
        customer: stage.reservation(old).customer,
        contact: None,
        details: None,
        selection: Wanted::seats(&[to]).selection,
        items: Vec::new(),
        origin: None,
        by_staff: false,
        or_for_guest: None,
    };
    let trade_in =
        appraise(&stage.state, old, Some(&[from.to_owned()]), None, false, stage.now, stage.version).ok();
    let started =
        stage.execute(ShowCommand::Exchange(Box::new(ExchangeCommand::Start { reserve, trade_in })));
    let Decision::Do(events) = started else { panic!("{started:?}") };
    assert_eq!(new_total(&stage.state.sales, &events), stage.reservation(id).total_minor());
    if let Some(take) = stage.state.take_for(payment_id(id)) {
        let take = ExchangeCommand::Take(take, stage.refund_id());
        stage.execute(ShowCommand::Exchange(Box::new(take)));
        stage.settle(payment_id(id), Outcome::Completed);
    }
    id
}

#[test]
fn a_cancellation_returns_only_the_rest_of_its_lines() {
    for (currency, price) in [("EUR", 1_000), ("JPY", 1_850), ("KWD", 3_250)] {
        for (seats, returned) in [(&["B1"][..], 0), (&[], price / 2), (&["B2"], price)] {
            let mut stage = stage_with(currency, price, json!({}));
            let (id, payment) = buy(&mut stage, &["B1", "B2"], &[]);
            stage.refund(payment, Some(price), named(seats, &[])).unwrap();
            assert_eq!(last_receipt(&stage, id), [(LineKind::Ticket, 0, -price, 0)]);
            stage.cancel(id, Some(&["B1"]), false).unwrap();
            assert_eq!(last_receipt(&stage, id), [(LineKind::Ticket, -1, -returned, 0)]);
            assert_eq!((kept(&stage, id), stage.seat("B2")), (price - returned, SeatStatus::Sold));
            stage.cancel(id, None, false).unwrap();
            assert_eq!((kept(&stage, id), remains(&stage)), (0, BTreeMap::new()));
        }
    }
}

#[test]
fn staff_cancel_an_item_at_its_own_rate_and_it_cannot_be_handed_out() {
    let mut stage = bar();
    let (id, _) = buy(&mut stage, &["B1", "B2"], &[("beer", 3)]);
    for (food, refusal) in [
        (&[("wine", 1)][..], Refusal::UnknownItem("wine".into())),
        (&[("beer", 4)], Refusal::WrongState(Obstacle::TooFewItems)),
        (&[("beer", 2), ("beer", 2)], Refusal::WrongState(Obstacle::TooFewItems)),
    ] {
        assert_eq!(cancel_items(&mut stage, id, food), Err(refusal));
    }
    cancel_items(&mut stage, id, &[("beer", 2)]).unwrap();
    assert_eq!(last_receipt(&stage, id), [(LineKind::Item, -2, -1_000, -159)]);
    cancel_items(&mut stage, id, &[("beer", 1)]).unwrap();
    assert_eq!(last_receipt(&stage, id), [(LineKind::Item, -1, -500, -80)]);
    assert_eq!(stage.state.sales.receipts_of(stage.reservation(id))[2].kind, ReceiptKind::Cancellation);
    assert_eq!((kept(&stage, id), stage.reservation(id).total_minor()), (2_000, 2_000));
    let handout = refused(stage.execute(ShowCommand::HandOutItems { reservation: id }));
    assert_eq!(handout, Err(Refusal::WrongState(Obstacle::NoItems)));
    stage.cancel(id, None, false).unwrap();
    assert_eq!(remains(&stage), BTreeMap::new());
}

#[test]
fn only_a_colleague_cancels_items_and_only_paid_ones_that_were_not_handed_out() {
    let mut stage = bar();
    let held = stage.reserve(UserId::new(), &["B4"]).unwrap();
    stage.order_items(held, &[("beer", 1)]).unwrap();
    assert_eq!(cancel_items(&mut stage, held, &[("beer", 1)]), Err(Refusal::WrongState(Obstacle::NotPaid)));
    let (reservation, payment) = buy(&mut stage, &["B1"], &[("beer", 2)]);
    let command = SalesCommand::CancelItems(CancelItems {
        reservation,
        items: items(&[("beer", 1)]),
        refund: stage.refund_id(),
    })
    .into();
    let by = stage.reservation(reservation).customer;
    let own = stage.submit(CommandRequest { command, by, key: None, trace: None, from: None });
    assert_eq!(refused(own), Err(Refusal::OwnOrder));
    stage.execute(ShowCommand::HandOutItems { reservation });
    assert!(matches!(cancel_items(&mut stage, reservation, &[("beer", 1)]), Err(Refusal::WrongState(_))));
    for tax in [80, 80] {
        stage.refund(payment, None, named(&[], &[("beer", 1)])).unwrap();
        assert_eq!(last_receipt(&stage, reservation), [(LineKind::Item, 0, -500, -tax)]);
    }
    let again = stage.refund(payment, None, named(&[], &[("beer", 1)]));
    assert_eq!(again, Err(Refusal::RefundTooLarge { remainder: 0 }));
}

#[test]
fn money_for_named_lines_leaves_the_tickets_valid_even_if_nothing_else_was_paid() {
    for cancels in [false, true] {
        let mut stage = stage_with("EUR", 0, json!({"items": [menu("beer", 500, "EUR", 190_000)]}));
        let (id, payment) = buy(&mut stage, &["B1"], &[("beer", 1)]);
        if cancels {
            cancel_items(&mut stage, id, &[("beer", 1)]).unwrap();
        } else {
            stage.refund(payment, None, named(&[], &[("beer", 1)])).unwrap();
        }
        let order = stage.reservation(id);
        assert_eq!(
            (order.status, kept(&stage, id), stage.seat("B1")),
            (ReservationStatus::Paid, 0, SeatStatus::Sold)
        );
        stage.cancel(id, None, true).unwrap();
        assert_eq!(remains(&stage), BTreeMap::new());
    }
}

#[test]
fn a_named_seat_is_refunded_before_its_fee_and_never_beyond_both() {
    let mut stage = Stage::of(Created { terms: terms().stored(), ..facts() });
    let (id, payment) = buy(&mut stage, &["B1", "B2"], &[]);
    let mut for_seat = |seat, amount| stage.refund(payment, amount, named(&[seat], &[]));
    assert_eq!(for_seat("B1", Some(1_551)), Err(Refusal::RefundTooLarge { remainder: 1_550 }));
    assert_eq!(for_seat("B3", None), Err(Refusal::UnknownSeats(vec!["B3".into()])));
    for_seat("B1", Some(1_520)).unwrap();
    assert_eq!(last_receipt(&stage, id), [(LineKind::Ticket, 0, -1_500, -98), (LineKind::Fee, 0, -20, -3)]);
    let lines = stage.state.sales.lines_of(stage.reservation(id));
    let lines: Vec<_> = lines.iter().map(|line| (line.code, line.seat, line.paid, line.left)).collect();
    let expected = [
        ("adult", Some(4), 1_500, 0),
        ("adult", Some(5), 1_500, 1_500),
        ("booking", Some(4), 50, 30),
        ("booking", Some(5), 50, 50),
        ("service", None, 90, 90),
    ];
    assert_eq!(lines, expected);
}

#[test]
fn a_line_follows_its_seat_also_to_one_that_the_order_had_before() {
    let mut stage = Stage::of(Created { terms: terms().stored(), ..facts() });
    let (id, payment) = buy(&mut stage, &["B1", "B2", "B3"], &[]);
    stage.refund(payment, Some(400), named(&["B2"], &[])).unwrap();
    stage.cancel(id, Some(&["B1"]), false).unwrap();
    move_seat(&mut stage, id, "B2", "B1");
    stage.cancel(id, Some(&["B1"]), true).unwrap();
    assert_eq!(last_receipt(&stage, id), [(LineKind::Ticket, -1, -1_100, -72), (LineKind::Fee, -1, -50, -8)]);
    stage.execute(ShowCommand::CancelShow { reason: "no power".into() });
    stage.execute(ShowCommand::CancelRest { limit: 9, chance: 77 });
    assert_eq!(remains(&stage), BTreeMap::new());
}

#[test]
fn a_late_cancellation_keeps_its_share_of_the_rest_and_goodwill_waives_that_first() {
    let mut stage = bar();
    let (id, payment) = buy(&mut stage, &["B1", "B2"], &[]);
    goodwill(&mut stage, payment, 400);
    stage.pass(23 * 3_600);
    stage.cancel(id, Some(&["B1"]), false).unwrap();
    assert_eq!(
        last_receipt(&stage, id),
        [(LineKind::Ticket, -1, -800, -53), (LineKind::CancellationFee, 0, 400, 26)]
    );
    goodwill(&mut stage, payment, 500);
    assert_eq!(
        last_receipt(&stage, id),
        [(LineKind::Ticket, 0, -100, -7), (LineKind::CancellationFee, 0, -400, -26)]
    );
}

#[test]
fn a_refund_of_owed_money_belongs_to_no_line_again() {
    let mut stage = bar();
    let (id, payment) = buy(&mut stage, &["B1", "B2"], &[]);
    let failed = stage.refund(payment, None, named(&["B1"], &[])).unwrap();
    stage.execute(SalesCommand::SettleRefund { refund: failed, failed: Some("no".into()) });
    let early = stage.refund(payment, None, named(&["B2"], &[]));
    assert_eq!(early, Err(Refusal::WrongState(Obstacle::MoneyOwed)));
    goodwill(&mut stage, payment, 1_100);
    let left: Vec<i64> =
        stage.state.sales.lines_of(stage.reservation(id)).iter().map(|line| line.left).collect();
    assert_eq!(left, [0, 900]);
}

#[test]
fn a_credit_note_mirrors_the_sale_with_added_tax() {
    let mut stage = new_york(1_500);
    for _ in 0..3 {
        let (id, _) = buy(&mut stage, &["B1"], &[("popcorn", 1)]);
        assert_eq!(
            last_receipt(&stage, id),
            [(LineKind::Ticket, 1, 1_633, 133), (LineKind::Item, 1, 545, 45)]
        );
        stage.cancel(id, None, false).unwrap();
        assert_eq!(
            last_receipt(&stage, id),
            [(LineKind::Ticket, -1, -1_633, -133), (LineKind::Item, -1, -545, -45)]
        );
    }
    assert_eq!(remains(&stage), BTreeMap::new());
}

#[test]
fn the_total_after_a_cancellation_is_what_was_paid_for_the_rest() {
    for (seat, rest) in [("B1", 1_687), ("B2", 1_688)] {
        let mut stage = new_york(1_550);
        let (id, _) = buy(&mut stage, &["B1", "B2"], &[]);
        stage.cancel(id, Some(&[seat]), false).unwrap();
        let order = stage.reservation(id);
        assert_eq!(
            [kept(&stage, id), order.total_minor(), stage.state.sales.breakdown(order).total()],
            [rest; 3]
        );
    }
}

#[test]
fn an_exchange_at_an_equal_price_costs_nothing() {
    for price in [1_550, 1_500, 1_010, 999, 6] {
        let mut stage = new_york(price);
        let (old, payment) = buy(&mut stage, &["B1", "B2"], &[]);
        let first = exchange(&mut stage, old, "B2", "B3");
        let second = exchange(&mut stage, old, "B1", "B4");
        let third = exchange(&mut stage, first, "B3", "B1");
        assert_eq!(stage.state.sales.refunds.len(), 0, "{price}");
        assert_eq!(
            kept(&stage, second) + kept(&stage, third),
            stage.state.sales.payments[&payment].amount,
            "{price}"
        );
        for id in [second, third] {
            let [(_, _, gross, tax)] = last_receipt(&stage, id)[..] else { panic!("one line") };
            assert_eq!((stage.reservation(id).status, gross - tax), (ReservationStatus::Paid, price));
            stage.cancel(id, None, false).unwrap();
            let order = stage.reservation(id);
            assert_eq!(
                [order.total_minor(), stage.state.sales.breakdown(order).total()],
                [gross; 2],
                "{price}"
            );
        }
        assert_eq!(remains(&stage), BTreeMap::new());
    }
}

#[test]
fn an_exchange_never_passes_a_difference_in_price_off_as_tax() {
    let mut stage = new_york(999);
    let (old, _) = buy(&mut stage, &["B1"], &[]);
    let dearer = exchange(&mut stage, old, "B1", "A3");
    assert_eq!(stage.state.sales.due_minor(stage.reservation(dearer)), 1);
}

#[test]
fn until_version_3_refunds_name_no_lines_and_such_orders_still_end_at_zero() {
    let mut stage = new_york(1_500);
    stage.version = 2;
    let (id, payment) = buy(&mut stage, &["B1", "B2", "B3"], &[("popcorn", 1)]);
    assert_eq!(stage.refund(payment, None, named(&["B1"], &[])), Err(Refusal::UpgradeNotFinished));
    assert_eq!(cancel_items(&mut stage, id, &[("popcorn", 1)]), Err(Refusal::UpgradeNotFinished));
    stage.cancel(id, Some(&["B1"]), false).unwrap();
    goodwill(&mut stage, payment, 1_000);
    assert_eq!(last_receipt(&stage, id), [(LineKind::Refund, 0, -1_000, -82)]);
    let before = stage.state.clone();

    stage.version = 3;
    stage.cancel(id, Some(&["B2"]), false).unwrap();
    assert_eq!(before.sales.paid_minor(&before.sales.reservations[&id]) - kept(&stage, id), 1_633 - 428);
    assert_eq!(
        stage.state.sales.receipts_of(stage.reservation(id))[..3],
        before.sales.receipts_of(&before.sales.reservations[&id])
    );
    // A leader that has not learned of the new version yet.
    stage.version = 2;
    goodwill(&mut stage, payment, 100);
    stage.version = 3;
    stage.cancel(id, None, false).unwrap();
    assert_eq!((kept(&stage, id), remains(&stage)), (0, BTreeMap::new()));
}

/// Each order of five steps, under each kind of tax.
#[test]
fn whatever_happened_to_an_order_a_canceled_show_leaves_nothing_of_it() {
    let parts = json!([{"label": "GST", "tax_ppm": 50_000}, {"label": "QST", "tax_ppm": 99_750}]);
    let shows =
        [("CAD", 1_010, true, &parts), ("JPY", 1_333, false, &parts), ("KWD", 3_257, true, &json!([]))];
    for (order, (currency, price, adds_tax, taxes)) in
        (0..120).flat_map(|order| shows.map(|show| (order, show)))
    {
        let mut food = menu("tea", price / 3, currency, 149_750);
        food["taxes"] = taxes.clone();
        let fee = json!({"code": "fee", "label": "Fee", "amount": {"amount": 77, "currency": currency}, "per": "ticket",
                         "channels": ["online"], "refundable": false, "tax_ppm": 55_000});
        let terms = json!({"prices_exclude_tax": adds_tax, "ticket_tax_ppm": 149_750, "ticket_taxes": taxes,
                           "fees": [fee], "items": [food]});
        let mut stage = stage_with(currency, price, terms);
        let (id, payment) = buy(&mut stage, &["B1", "B2", "B3"], &[("tea", 3)]);
        stage.pass(23 * 3_600);
        let (mut steps, mut rest) = (vec![0, 1, 2, 3, 4], order);
        while !steps.is_empty() {
            let count = steps.len();
            match steps.remove(rest % count) {
                0 => _ = goodwill(&mut stage, payment, 101 + price / 7),
                1 => _ = stage.refund(payment, Some(price / 2), named(&["B3"], &[("tea", 1)])).unwrap(),
                2 => cancel_items(&mut stage, id, &[("tea", 1)]).unwrap(),
                3 => stage.cancel(id, Some(&["B1"]), false).unwrap(),
                _ => stage.cancel(id, Some(&["B2"]), true).unwrap(),
            }
            rest /= count;
            let lines = stage.state.sales.lines_of(stage.reservation(id));
            assert!(lines.iter().all(|line| (0..=line.paid).contains(&line.left)), "{lines:?}");
            assert_eq!(lines.iter().map(|line| line.left).sum::<i64>(), kept(&stage, id));
        }
        stage.execute(ShowCommand::CancelShow { reason: "no power".into() });
        stage.execute(ShowCommand::CancelRest { limit: 9, chance: 77 });
        assert_eq!((kept(&stage, id), remains(&stage)), (0, BTreeMap::new()), "{currency}, order {order}");
    }
}
