//! Examples of totals, refunds and receipts under terms of sale.

use super::*;
use crate::sales::pricing::tax;

fn stage_with(terms: Terms) -> Stage {
    Stage::of(Created { terms: terms.stored(), ..facts() })
}

/// Two tickets for 20.00, popcorn for 5.50, cola for 3.90, and fees of 1.00 and 0.90.
fn buy_evening(stage: &mut Stage) -> (ReservationId, PaymentId) {
    let id = stage.reserve(UserId::new(), &["A3", "A4"]).unwrap();
    stage.order_items(id, &[("popcorn", 1), ("cola", 1)]).unwrap();
    (id, stage.start_payment(id, Method::Cash).unwrap())
}

/// Rate, gross and tax of the last receipt.
fn last_taxes(stage: &Stage, id: ReservationId) -> Vec<(u32, i64, i64)> {
    let receipt = stage.state.sales.receipts_of(stage.reservation(id)).pop().unwrap();
    receipt.breakdown.taxes().iter().map(|rate| (rate.tax_ppm, rate.gross, rate.tax)).collect()
}

fn receipts(stage: &Stage, id: ReservationId) -> Vec<(u32, ReceiptKind, i64)> {
    assert!(faults(stage).is_empty(), "{:?}", faults(stage));
    stage
        .state
        .sales
        .receipts_of(stage.reservation(id))
        .iter()
        .map(|r| (r.number, r.kind, r.breakdown.total()))
        .collect()
}

fn refund(stage: &mut Stage, payment: PaymentId, amount: Option<i64>) -> RefundId {
    stage.refund(payment, amount, NamedLines::default()).unwrap()
}

#[test]
fn the_total_has_the_fees_of_its_channel_except_for_free_tickets() {
    for (customer, origin, total) in
        [(Some(UserId::new()), None, 1_140), (None, Some(Origin(1)), 1_090), (None, None, 1_000)]
    {
        let mut stage = stage_with(terms());
        let id = stage.reserve_with(Wanted { customer, origin, ..Wanted::seats(&["A1", "A2"]) }).unwrap();
        assert_eq!(stage.reservation(id).total_minor(), total);
        assert_eq!(stage.state.sales.breakdown(stage.reservation(id)).total(), total);
    }
}

#[test]
fn added_tax_is_rounded_once_and_refunded_completely() {
    let mut stage =
        stage_with(Terms { prices_exclude_tax: true, ticket_tax_ppm: 88_750, ..Terms::default() });
    let (id, payment) = stage.buy(UserId::new(), &["B1", "B2", "B3", "B4"]);
    // The tax of one seat is 133.125, so rounding each would give 532.
    assert_eq!(last_taxes(&stage, id), [(88_750, 6_533, 533)]);
    for (seat, tax) in [("B1", 134), ("B2", 133), ("B3", 133), ("B4", 133)] {
        stage.cancel(id, Some(&[seat]), false).unwrap();
        assert_eq!(last_taxes(&stage, id), [(88_750, -1_500 - tax, -tax)]);
    }
    assert_eq!((stage.state.sales.payments[&payment].remainder(), receipts(&stage, id).len()), (0, 5));
}

#[test]
fn the_tax_included_in_a_gross_amount_is_the_tax_that_was_added() {
    for ppm in [0, 1, 50_000, 88_750, 190_000, 333_333, 1_000_000] {
        for net in (0..3_000).chain([100_000_000_000_007]) {
            let added = tax::added(net, ppm);
            assert_eq!(tax::included(net + added, ppm), added, "{net} at {ppm}");
        }
    }
}

#[test]
fn a_late_cancellation_loses_a_share_of_the_tickets_and_the_fees_that_are_not_refundable() {
    let mut stage = stage_with(terms());
    let (id, _) = buy_evening(&mut stage);
    assert_eq!(last_taxes(&stage, id), [(70_000, 2_550, 167), (190_000, 580, 93)]);
    stage.pass(23 * 3_600);
    let order = stage.reservation(id);
    let quoted = |by_staff| {
        quote(&stage.state, order, &[&order.seats[0]], by_staff, stage.now, stage.version).unwrap()
    };
    assert_eq!([false, true].map(quoted), [Quote { refund: 500, fee: 550 }, Quote { refund: 1_050, fee: 0 }]);
    stage.cancel(id, Some(&["A3"]), false).unwrap();
    stage.cancel(id, None, false).unwrap();
    let canceled = ReceiptKind::Cancellation;
    assert_eq!(
        receipts(&stage, id),
        [(1, ReceiptKind::Sale, 3_130), (2, canceled, -500), (3, canceled, -1_530)]
    );
    assert_eq!(last_taxes(&stage, id), [(70_000, -1_050, -69), (190_000, -480, -77)]);
}

#[test]
fn a_canceled_show_refunds_everything_except_items_that_were_handed_out() {
    let mut stage = stage_with(terms());
    let (id, payment) = buy_evening(&mut stage);
    assert!(stage.order_items(id, &[]).is_err(), "the order is paid");
    refused(stage.execute(ShowCommand::HandOutItems { reservation: id })).unwrap();
    assert!(refused(stage.execute(ShowCommand::HandOutItems { reservation: id })).is_err());
    stage.pass(23 * 3_600);
    stage.cancel(id, Some(&["A3"]), false).unwrap();
    stage.execute(ShowCommand::CancelShow { reason: "no power".into() });
    stage.execute(ShowCommand::CancelRest { limit: 9, chance: 77 });
    assert_eq!(stage.state.sales.payments[&payment].remainder(), 550 + 390);
    assert_eq!(receipts(&stage, id)[2], (3, ReceiptKind::Cancellation, -1_690));
}

#[test]
fn goodwill_reduces_all_lines_and_has_one_credit_note_even_if_it_is_repeated() {
    let mut stage = stage_with(terms());
    let (id, payment) = buy_evening(&mut stage);
    let failed = refund(&mut stage, payment, Some(313));
    assert_eq!(last_taxes(&stage, id), [(70_000, -255, -17), (190_000, -58, -9)]);
    stage.execute(SalesCommand::SettleRefund { refund: failed, failed: Some("no".into()) });
    refund(&mut stage, payment, Some(313));
    refund(&mut stage, payment, None);
    assert_eq!(receipts(&stage, id)[1..], [(2, ReceiptKind::Refund, -313), (3, ReceiptKind::Refund, -2_817)]);
    assert_eq!(last_taxes(&stage, id), [(70_000, -2_295, -150), (190_000, -522, -84)]);
}

#[test]
fn later_changes_affect_neither_reservations_nor_receipts() {
    let mut stage = Stage::new();
    let held = stage.reserve(UserId::new(), &["B1"]).unwrap();
    let (paid, _) = stage.buy(UserId::new(), &["B2"]);
    let before = stage.state.clone();
    stage.execute(ShowCommand::ChangeShow(ChangeShow {
        terms: Some(terms().stored()),
        ..ChangeShow::default()
    }));
    let renamed = CorrectableFacts { cinema_name: Some("Odeon".into()), ..CorrectableFacts::default() };
    stage.execute(ShowCommand::CorrectFacts(renamed));
    let (later, _) = stage.buy(UserId::new(), &["B3"]);
    stage.start_payment(held, Method::Cash).unwrap();
    assert_eq!(
        stage.state.sales.receipts_of(stage.reservation(paid)),
        before.sales.receipts_of(&before.sales.reservations[&paid])
    );
    for (id, number, total, seller) in
        [(paid, 1, 1_500, "Lichtburg"), (later, 2, 1_640, "Lichtburg GmbH"), (held, 3, 1_500, "Odeon")]
    {
        assert_eq!(receipts(&stage, id), [(number, ReceiptKind::Sale, total)]);
        assert_eq!(stage.state.sales.receipts_of(stage.reservation(id))[0].heading.seller.name, seller);
    }
}

#[test]
fn the_ledger_finds_goods_that_are_not_paid_for() {
    for is_refund in [false, true] {
        let mut stage = stage_with(terms());
        let (reservation, payment) = buy_evening(&mut stage);
        let event = if is_refund {
            Event::MoneyReturned(GivenBack { refund: stage.refund_id(), payment, amount: 1 })
        } else {
            Event::ItemsChanged { reservation, items: vec![OrderedItem { code: "cola".into(), quantity: 9 }] }
        };
        stage.append(CommandRecord { events: vec![event], ..stage.journal[1][0].clone() });
        assert!(faults(&stage).iter().any(|(fault, _)| *fault == ledger::Fault::Payment));
    }
}

#[test]
fn terms_are_normalized_and_every_invalid_field_is_named() {
    let (mut odd, euro) = (terms(), facts().currency);
    odd.items[0].label = " Popcorn\n".into();
    assert_eq!(odd.clone().validated(euro, "").ok(), Some(terms()));
    odd.ticket_tax_ppm = 1_000_001;
    odd.categories[0].proof = Some("a\0b".into());
    odd.fees[1].amount.amount = -1;
    odd.items[0].price.currency = "JPY".parse().unwrap();
    odd.items[1].code = "popcorn".into();
    let fields: Vec<String> =
        odd.validated(euro, "").unwrap_err().into_iter().map(|error| error.field).collect();
    assert_eq!(
        fields,
        ["ticket_tax_ppm", "categories[0].proof", "fees[1].amount", "items[0].price", "items[1].code"]
    );
}

#[test]
fn a_voucher_lowers_the_tax_and_the_refund_and_a_partial_payment_has_no_receipt() {
    use crate::vouchers::{Discount, DiscountType, VoucherCommand};
    let mut stage = stage_with(Terms { prices_exclude_tax: true, ..terms() });
    let reservation = stage.reserve(UserId::new(), &["A3", "B1"]).unwrap();
    let (show, now) = (stage.state.id(), stage.now);
    let (id, voucher) =
        (types::RedemptionId::new(show, now, 1), types::GiftCodeId::new(facts().cinema.book(), now, 1));
    let discount = Discount { kind: DiscountType::Percent, value: 20 };
    stage.execute(ShowCommand::Voucher(VoucherCommand::Request { id, reservation, voucher, discount }));
    stage.execute(ShowCommand::Voucher(VoucherCommand::Apply(id)));
    let part = StartPayment {
        id: PaymentId::new(show, now, 1),
        reservation,
        method: Method::Cash,
        token: None,
        limit: Some(2_000),
        chance: 1,
    };
    refused(stage.execute(SalesCommand::StartPayment(part))).unwrap();
    assert!(receipts(&stage, reservation).is_empty());
    stage.start_payment(reservation, Method::Cash).unwrap();
    assert_eq!(last_taxes(&stage, reservation), [(70_000, 2_354, 154), (190_000, 226, 36)]);
    stage.cancel(reservation, Some(&["B1"]), false).unwrap();
    assert_eq!(stage.state.sales.refunds.len(), 2);
    assert_eq!(
        receipts(&stage, reservation),
        [(1, ReceiptKind::Sale, 2_580), (2, ReceiptKind::Cancellation, -1_284)]
    );
}

#[test]
fn an_exchange_is_a_credit_note_and_a_sale() {
    use crate::exchange::{ExchangeCommand, PutBack, appraise, payment_id};
    let mut stage = stage_with(terms());
    let (old, _) = buy_evening(&mut stage);
    let send = |stage: &mut Stage, command| {
        refused(stage.execute(ShowCommand::Exchange(Box::new(command)))).unwrap()
    };
    let new = ReservationId::new(stage.state.id(), stage.now, 1);
    let reserve = Reserve {
        id: new,
        reference: "NEW".into(),
        customer: stage.reservation(old).customer,
        contact: None,
        details: None,
        selection: Wanted::seats(&["B1"]).selection,
        items: Vec::new(),
        origin: None,
        by_staff: false,
        or_for_guest: None,
    };
    let trade_in = appraise(&stage.state, old, None, None, false, stage.now, stage.version).ok();
    send(&mut stage, ExchangeCommand::Start { reserve, trade_in });
    let payment = payment_id(new);
    let take = ExchangeCommand::Take(stage.state.take_for(payment).unwrap(), stage.refund_id());
    send(&mut stage, take);
    stage.settle(payment, Outcome::Completed);
    // This refund goes through the old payment, but only the new reservation gets a credit note.
    let back = PutBack { payment, refund: refund(&mut stage, payment, Some(100)), amount: 100, by: None };
    let back = ExchangeCommand::PutBack(back, stage.refund_id());
    send(&mut stage, back);
    assert_eq!(receipts(&stage, old), [(1, ReceiptKind::Sale, 3_130), (2, ReceiptKind::Exchange, -3_030)]);
    assert_eq!(receipts(&stage, new), [(3, ReceiptKind::Sale, 1_640), (4, ReceiptKind::Refund, -100)]);
}

/// Refunds all that is left of the named lines, or of the payment.
fn refund_lines(stage: &mut Stage, payment: PaymentId, lines: NamedLines) -> RefundId {
    stage.refund(payment, None, lines).unwrap()
}

#[test]
fn food_that_was_eaten_and_refunded_leaves_no_row_after_the_cancellation() {
    for is_canceled_first in [true, false] {
        let mut stage = Stage::of(Created { terms: crate::testing::terms().stored(), ..facts() });
        let id = stage.reserve(UserId::new(), &["B1"]).unwrap();
        stage.order_items(id, &[("cola", 1)]).unwrap();
        let payment = stage.start_payment(id, Method::Card).unwrap();
        stage.settle(payment, Outcome::Completed);
        stage.execute(ShowCommand::HandOutItems { reservation: id });
        if is_canceled_first {
            stage.cancel(id, None, false).unwrap();
        }
        let items = vec![OrderedItem { code: "cola".into(), quantity: 1 }];
        refund_lines(&mut stage, payment, NamedLines { seats: Vec::new(), items });
        stage.cancel(id, None, false).unwrap();
        let cola = stage.state.sales.line_movements(0).filter(|line| line.code == "cola");
        let cola: Vec<_> = cola.map(|line| (line.quantity, line.gross)).collect();
        let credits: &[_] = if is_canceled_first { &[(-1, -390)] } else { &[(0, -390), (-1, 0)] };
        assert_eq!((cola[0], &cola[1..]), ((1, 390), credits));
        assert_eq!(faults(&stage), []);
    }
}

#[test]
fn the_repetition_of_a_failed_refund_for_all_tickets_leaves_them_valid() {
    let mut stage = Stage::new();
    let (id, payment) = stage.buy(UserId::new(), &["B1"]);
    let refund =
        refund_lines(&mut stage, payment, NamedLines { seats: vec!["B1".into()], items: Vec::new() });
    stage.execute(SalesCommand::SettleRefund { refund, failed: Some("no".into()) });
    refund_lines(&mut stage, payment, NamedLines::default());
    assert_eq!(stage.state.sales.payments[&payment].refunded, 1_500);
    assert_eq!((stage.reservation(id).status, stage.seat("B1")), (ReservationStatus::Paid, SeatStatus::Sold));
    assert_eq!(faults(&stage), []);
}
