//! Tests each rule of selling by an example.

use super::*;
use crate::Obstacle;

#[test]
fn reservation_ids_are_unique() {
    let mut stage = Stage::new();
    let first = stage.reserve(UserId::new(), &["A3"]).unwrap();
    let again = |seat: &str| Reserve {
        id: first,
        reference: "REF".into(),
        customer: Some(UserId::new()),
        contact: None,
        details: None,
        selection: SeatSelection::Seats(vec![(seat.to_owned(), None)]),
        origin: None,
        by_staff: false,
        items: Vec::new(),
        or_for_guest: None,
    };
    assert!(matches!(
        stage.execute(ShowCommand::Reserve(again("A4"))),
        Decision::Refuse(Refusal::WrongState(_))
    ));
    assert_eq!(stage.seat("A4"), SeatStatus::Free);
    let taken = Event::Reserved {
        reservation: first,
        reference: "REF".into(),
        customer: None,
        contact: None,
        details: None,
        seats: vec![SeatLine { seat: 3, category: "adult".into(), amount: 1_000, discount: 0 }],
        expires_at: stage.now,
        held_since: None,
        origin: None,
        waived: Vec::new(),
        may_be_sale: false,
    };
    let group =
        CommandRecord { at: stage.now, by: None, key: None, trace: None, from: None, events: vec![taken] };
    assert!(stage.state.clone().apply(9, &[group]).unwrap_err().contains("made twice"));
}

#[test]
fn a_charge_without_a_journal_entry_is_refunded_once() {
    let mut stage = Stage::new();
    let (_, paid) = stage.buy(UserId::new(), &["A3"]);
    let stray = PaymentId::new(stage.state.id(), stage.now, 7);
    let (returned, other) = (stage.refund_id(), stage.refund_id());
    let back = |payment, refund| SalesCommand::ReturnStray { payment, refund, amount: 700 };
    assert!(matches!(stage.execute(back(paid, returned)), Decision::Already), "the journal has this payment");
    assert!(matches!(stage.execute(back(stray, returned)), Decision::Do(_)));
    assert!(matches!(stage.execute(back(stray, other)), Decision::Already));
    assert!(stage.state.sales.strays.contains(&stray));
    let again = Event::StrayReturned { payment: stray, refund: other, amount: 700 };
    let group =
        CommandRecord { at: stage.now, by: None, key: None, trace: None, from: None, events: vec![again] };
    assert!(stage.state.clone().apply(9, &[group]).unwrap_err().contains("no stray"));
}

#[test]
fn seats_are_taken_all_or_none() {
    let mut stage = Stage::new();
    let (ada, bob) = (UserId::new(), UserId::new());
    stage.reserve(ada, &["A3"]).unwrap();
    let refusal = stage.reserve(bob, &["A4", "A3"]).unwrap_err();
    assert_eq!(refusal, Refusal::SeatsUnavailable(vec!["A3".into()]));
    assert_eq!(stage.seat("A4"), SeatStatus::Free);
}

#[test]
fn invalid_seat_requests_get_specific_refusals() {
    let mut stage = Stage::new();
    let ada = UserId::new();
    assert_eq!(stage.reserve(ada, &[]).unwrap_err(), Refusal::NoSeats);
    assert_eq!(stage.reserve(ada, &["Z9"]).unwrap_err(), Refusal::UnknownSeats(vec!["Z9".into()]));
    assert_eq!(stage.reserve(ada, &["A3", "A3"]).unwrap_err(), Refusal::DuplicateSeat("A3".into()));
    let id = ReservationId::new(stage.state.id(), stage.now, 1);
    let seats = vec![("A3".to_owned(), Some("dog".to_owned()))];
    let reserve = Reserve {
        id,
        reference: "R".into(),
        customer: Some(ada),
        contact: None,
        details: None,
        selection: SeatSelection::Seats(seats),
        origin: None,
        by_staff: false,
        items: Vec::new(),
        or_for_guest: None,
    };
    let refusal = refused(stage.execute(ShowCommand::Reserve(reserve))).unwrap_err();
    assert!(matches!(refusal, Refusal::UnknownCategory { .. }));
    assert_eq!(stage.state.head.seq, 1, "the journal did not change");
}

#[test]
fn a_hold_expires_by_an_event_and_cannot_be_paid_afterwards() {
    let mut stage = Stage::new();
    let id = stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.pass(599);
    assert_eq!(stage.seat("A3"), SeatStatus::Held);
    stage.pass(1);
    assert_eq!(stage.seat("A3"), SeatStatus::Free);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Expired);
    assert_eq!(stage.start_payment(id, Method::Card).unwrap_err(), Refusal::ReservationExpired);
    stage.reserve(UserId::new(), &["A3"]).unwrap();
}

#[test]
fn a_hold_that_expired_without_a_leader_gets_a_minute_of_grace() {
    let mut stage = Stage::new();
    let early = stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.pass(30);
    let late = stage.reserve(UserId::new(), &["A4"]).unwrap();
    let expires_at = |stage: &Stage, id| stage.reservation(id).expires_at.time();
    let promised = expires_at(&stage, late);
    // The first reservation has expired by then, the second has not.
    stage.pass_unled(570);
    assert_eq!([stage.seat("A3"), stage.seat("A4")], [SeatStatus::Held, SeatStatus::Held]);
    let minute = stage.now + SignedDuration::from_secs(60);
    assert_eq!((expires_at(&stage, early), expires_at(&stage, late)), (minute, promised));
    stage.pass(30);
    assert_eq!([stage.seat("A3"), stage.seat("A4")], [SeatStatus::Held, SeatStatus::Free]);
    stage.start_payment(early, Method::Card).unwrap();

    let mut stage = Stage::new();
    let id = stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.pass_unled(3_600);
    stage.pass(59);
    assert_eq!(stage.seat("A3"), SeatStatus::Held);
    // Another change of leader before the extended deadline grants no more time.
    stage.pass_unled(0);
    stage.pass(1);
    assert_eq!(stage.seat("A3"), SeatStatus::Free);
    assert_eq!(stage.start_payment(id, Method::Card).unwrap_err(), Refusal::ReservationExpired);
}

#[test]
fn a_payment_that_fails_long_after_the_deadline_gets_no_grace() {
    let mut stage = Stage::new();
    let id = stage.reserve(UserId::new(), &["A3"]).unwrap();
    let payment = stage.start_payment(id, Method::Card).unwrap();
    stage.pass_unled(3_600);
    assert_eq!(stage.seat("A3"), SeatStatus::Held);
    stage.pass(3_600);
    stage.settle(payment, Outcome::Failed { reason: "card_declined".into(), declined: true });
    stage.pass(0);
    assert_eq!(stage.seat("A3"), SeatStatus::Free);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Expired);
}

#[test]
fn a_pending_payment_holds_the_seats_past_the_deadline() {
    let mut stage = Stage::new();
    let id = stage.reserve(UserId::new(), &["A3", "A4"]).unwrap();
    let payment = stage.start_payment(id, Method::Card).unwrap();
    stage.pass(3_600);
    assert_eq!(stage.seat("A3"), SeatStatus::Held);
    assert_eq!(stage.start_payment(id, Method::Card).unwrap_err(), Refusal::PaymentUnderWay(payment));
    assert_eq!(stage.cancel(id, None, true).unwrap_err(), Refusal::PaymentUnderWay(payment));
    stage.settle(payment, Outcome::Completed);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Paid);
    assert_eq!(stage.reservation(id).tickets.len(), 2);
    assert_eq!(stage.settle(payment, Outcome::Completed), Decision::Already);
}

#[test]
fn a_declined_payment_leaves_the_seats_until_the_deadline() {
    let mut stage = Stage::new();
    let id = stage.reserve(UserId::new(), &["A3"]).unwrap();
    let payment = stage.start_payment(id, Method::Card).unwrap();
    stage.settle(payment, Outcome::Failed { reason: "card_declined".into(), declined: true });
    assert_eq!(stage.seat("A3"), SeatStatus::Held);
    stage.pass(600);
    assert_eq!(stage.seat("A3"), SeatStatus::Free);
}

/// A reservation whose payment failed by a timeout, although the provider may still charge it.
fn timed_out(stage: &mut Stage, seats: &[&str]) -> (ReservationId, PaymentId) {
    let id = stage.reserve(UserId::new(), seats).unwrap();
    let payment = stage.start_payment(id, Method::Card).unwrap();
    stage.settle(payment, Outcome::Failed { reason: "provider_timeout".into(), declined: false });
    (id, payment)
}

/// The same, but the reservation has also expired.
fn lapsed_with_money_to_come(stage: &mut Stage) -> (ReservationId, PaymentId) {
    let (id, payment) = timed_out(stage, &["A3"]);
    stage.pass(600);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Expired);
    (id, payment)
}

#[test]
fn a_charge_that_arrives_too_late_is_refunded_in_full() {
    let mut stage = Stage::new();
    let (id, payment) = lapsed_with_money_to_come(&mut stage);
    stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.settle(payment, Outcome::Completed);
    let refund = stage.state.sales.refunds.values().next().unwrap();
    assert_eq!((refund.amount, refund.status), (1000, RefundStatus::Pending));
    assert_eq!(stage.state.sales.payments[&payment].status, PaymentStatus::Refunded);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Expired);
}

#[test]
fn a_late_charge_retakes_the_same_seats_if_all_are_free() {
    let mut stage = Stage::new();
    let (id, payment) = lapsed_with_money_to_come(&mut stage);
    stage.settle(payment, Outcome::Completed);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Paid);
    assert_eq!((stage.seat("A3"), stage.reservation(id).tickets.len()), (SeatStatus::Sold, 1));
    assert!(stage.state.sales.refunds.is_empty());
    assert_eq!(stage.settle(payment, Outcome::Completed), Decision::Already);
}

#[test]
fn cash_and_free_orders_complete_immediately() {
    let mut stage = Stage::new();
    let id = stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.start_payment(id, Method::Cash).unwrap();
    assert_eq!(stage.reservation(id).status, ReservationStatus::Paid);
    let mut facts = facts();
    facts.prices.iter_mut().for_each(|price| price.amount = 0);
    let mut stage = Stage::of(facts);
    let free = stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.start_payment(free, Method::Card).unwrap();
    assert_eq!(stage.reservation(free).status, ReservationStatus::Paid);
}

#[test]
fn refund_amounts_follow_the_tiers() {
    let mut stage = Stage::new();
    let (ada, bob, eve) = (UserId::new(), UserId::new(), UserId::new());
    let (early, paid) = stage.buy(ada, &["A3"]);
    stage.cancel(early, None, false).unwrap();
    assert_eq!(stage.state.sales.payments[&paid].refunded, 1000);
    assert_eq!(stage.seat("A3"), SeatStatus::Free);
    let (late, paid) = stage.buy(bob, &["A3"]);
    stage.pass(23 * 3600);
    stage.cancel(late, None, false).unwrap();
    assert_eq!(stage.state.sales.payments[&paid].refunded, 500);
    assert_eq!(stage.state.sales.payments[&paid].status, PaymentStatus::PartiallyRefunded);
    let (too_late, paid) = stage.buy(eve, &["A4"]);
    stage.pass(3_000);
    assert_eq!(stage.cancel(too_late, None, false).unwrap_err(), Refusal::RefundWindowClosed);
    stage.cancel(too_late, None, true).unwrap();
    assert_eq!(stage.state.sales.payments[&paid].status, PaymentStatus::Refunded);
}

#[test]
fn a_paid_reservation_can_be_canceled_in_part() {
    let mut stage = Stage::new();
    let (id, paid) = stage.buy(UserId::new(), &["A3", "A4", "B1"]);
    stage.cancel(id, Some(&["A4"]), false).unwrap();
    assert_eq!(stage.state.sales.payments[&paid].refunded, 1000);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Paid);
    assert_eq!((stage.seat("A4"), stage.seat("A3")), (SeatStatus::Free, SeatStatus::Sold));
    assert_eq!(stage.cancel(id, Some(&["A4"]), false).unwrap_err(), Refusal::UnknownSeats(vec!["A4".into()]));
    stage.cancel(id, None, false).unwrap();
    assert_eq!(stage.state.sales.payments[&paid].refunded, 3500);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Canceled);
}

#[test]
fn refunds_never_exceed_what_was_paid() {
    let mut stage = Stage::new();
    let (id, payment) = stage.buy(UserId::new(), &["A3", "A4"]);
    let mut back = |amount| stage.refund(payment, amount, NamedLines::default()).map(|_| ());
    back(Some(500)).unwrap();
    assert_eq!(back(Some(1501)).unwrap_err(), Refusal::RefundTooLarge { remainder: 1500 });
    back(None).unwrap();
    assert_eq!(back(None).unwrap_err(), Refusal::RefundTooLarge { remainder: 0 });
    assert_eq!(stage.reservation(id).status, ReservationStatus::Refunded);
    assert_eq!(stage.seat("A3"), SeatStatus::Free);
}

#[test]
fn a_failed_refund_is_owed_until_staff_refund_manually() {
    let mut stage = Stage::new();
    let (id, payment) = stage.buy(UserId::new(), &["A3", "A4"]);
    let books = |stage: &Stage| {
        let payment = &stage.state.sales.payments[&payment];
        (payment.refunded, payment.owed(), payment.remainder())
    };
    let manually = |stage: &mut Stage, amount| {
        let refund = ManualRefund { payment, amount, reason: "bank transfer".into(), in_cash: false };
        refused(stage.execute(SalesCommand::RefundManually(refund)))
    };
    stage.cancel(id, Some(&["A4"]), false).unwrap();
    let refund = stage.state.sales.refunds.keys().next().unwrap();
    stage.execute(SalesCommand::SettleRefund { refund, failed: None });
    assert!(matches!(manually(&mut stage, None), Err(Refusal::WrongState(_))), "nothing is owed");
    // The card was closed, and the bank returned the money days later.
    stage.execute(SalesCommand::SettleRefund { refund, failed: Some("expired_or_canceled_card".into()) });
    assert_eq!(books(&stage), (0, 1000, 1000));
    assert_eq!(stage.state.sales.payments[&payment].failure(), Some("expired_or_canceled_card"));
    assert_eq!(stage.execute(SalesCommand::SettleRefund { refund, failed: None }), Decision::Already);

    assert_eq!(manually(&mut stage, Some(1001)), Err(Refusal::RefundTooLarge { remainder: 1000 }));
    manually(&mut stage, Some(400)).unwrap();
    assert_eq!(books(&stage), (400, 600, 1000));
    // Canceling the other seat refunds its price, and leaves the debt.
    stage.cancel(id, None, false).unwrap();
    assert_eq!(books(&stage), (1400, 600, 0));
    // Another refund by the provider settles the debt too.
    let again = stage.refund_id();
    let back = NewRefund {
        id: again,
        payment,
        amount: None,
        reason: "to the new card".into(),
        lines: NamedLines::default(),
    };
    refused(stage.execute(SalesCommand::Refund(back))).unwrap();
    assert_eq!(books(&stage), (2000, 0, 0));
    let payment = &stage.state.sales.payments[&payment];
    assert_eq!((payment.refunded_by_provider(), payment.failure()), (1600, None));
    assert_eq!(payment.status, PaymentStatus::Refunded);
}

/// The refund of an unclaimed payment may fail at first. When it succeeds later, the seats that another
/// payment paid for must stay sold.
#[test]
fn refunding_a_second_payment_keeps_the_tickets_of_the_first() {
    let mut stage = Stage::new();
    let (id, slow) = timed_out(&mut stage, &["A3"]);
    let paid = stage.start_payment(id, Method::Card).unwrap();
    stage.settle(paid, Outcome::Completed);
    // The first payment succeeded after all. Its refund begins, but the provider refuses it.
    stage.settle(slow, Outcome::Completed);
    let refund = stage.state.sales.refunds.keys().next().unwrap();
    stage.execute(SalesCommand::SettleRefund { refund, failed: Some("no".into()) });
    assert_eq!(stage.state.sales.payments[&slow].owed(), 1000);
    let again = stage.refund_id();
    let back = NewRefund {
        id: again,
        payment: slow,
        amount: None,
        reason: "twice".into(),
        lines: NamedLines::default(),
    };
    refused(stage.execute(SalesCommand::Refund(back))).unwrap();
    assert_eq!((stage.reservation(id).status, stage.seat("A3")), (ReservationStatus::Paid, SeatStatus::Sold));
    assert_eq!(stage.reservation(id).tickets[0].status, TicketStatus::Valid);
    // Canceling refunds the other payment.
    stage.cancel(id, None, false).unwrap();
    assert_eq!(stage.state.sales.payments[&paid].remainder(), 0);
    assert_eq!(stage.state.sales.payments[&slow].remainder(), 0);
}

/// Two payments for one reservation. The first succeeds late and is refunded, and the second pays.
#[test]
fn a_refunded_payment_does_not_block_the_next_one() {
    let mut stage = Stage::new();
    let (id, slow) = timed_out(&mut stage, &["A3"]);
    let second = stage.start_payment(id, Method::Card).unwrap();
    stage.settle(slow, Outcome::Completed);
    assert_eq!(stage.state.sales.payments[&slow].status, PaymentStatus::Refunded);
    assert_eq!(stage.state.sales.next_deadline(), None, "the second payment is pending");
    stage.settle(second, Outcome::Completed);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Paid);
    assert_eq!(stage.state.sales.payments[&second].remainder(), 1000);
}

/// A payment for three seats failed, one seat was canceled, and the rest expired. The late payment must not
/// buy the canceled seat again.
#[test]
fn a_late_charge_for_more_than_the_last_held_seats_is_refunded() {
    let mut stage = Stage::new();
    let (id, payment) = timed_out(&mut stage, &["B1", "B2", "B3"]);
    stage.cancel(id, Some(&["B3"]), false).unwrap();
    stage.pass(600);
    assert_eq!(stage.reservation(id).given_up.len(), 2);
    stage.settle(payment, Outcome::Completed);
    assert_eq!(stage.state.sales.payments[&payment].status, PaymentStatus::Refunded);
    assert_eq!(stage.state.counts(), [8, 0, 0, 0]);
}

/// The same, but the payment began after the cancellation, so its amount matches the seats held last.
#[test]
fn a_late_charge_retakes_the_last_held_seats() {
    let mut stage = Stage::new();
    let id = stage.reserve(UserId::new(), &["B1", "B2", "B3"]).unwrap();
    stage.cancel(id, Some(&["B3"]), false).unwrap();
    let payment = stage.start_payment(id, Method::Card).unwrap();
    stage.settle(payment, Outcome::Failed { reason: "provider_timeout".into(), declined: false });
    stage.pass(600);
    stage.settle(payment, Outcome::Completed);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Paid);
    assert_eq!((stage.reservation(id).tickets.len(), stage.seat("B3")), (2, SeatStatus::Free));
}

/// Seats that were canceled and taken again count once. A late payment must handle them.
#[test]
fn a_late_charge_is_settled_after_seats_were_changed_and_changed_back() {
    let mut stage = Stage::new();
    let (id, payment) = timed_out(&mut stage, &["B1", "B2", "B3"]);
    stage.cancel(id, Some(&["B3"]), false).unwrap();
    stage.change(id, &["B1", "B3"]).unwrap();
    stage.pass(600);
    assert_eq!(stage.reservation(id).total_minor(), 3000);
    stage.settle(payment, Outcome::Completed);
    assert_eq!(
        stage.state.sales.payments[&payment].status,
        PaymentStatus::Refunded,
        "the payment was for three seats, but two were held"
    );
    assert_eq!(stage.state.counts(), [8, 0, 0, 0]);
}

#[test]
fn a_ticket_admits_once() {
    let mut stage = Stage::new();
    let (id, _) = stage.buy(UserId::new(), &["A3", "A4"]);
    let tickets: Vec<_> = stage.state.sales.reservations.get(&id).unwrap().tickets().map(|t| t.id).collect();
    let mut scan = |ticket, nonce: &str, force| {
        let nonce = nonce.to_owned();
        stage.execute(ShowCommand::CheckIn(CheckIn { ticket, nonce, at: None, force }))
    };
    assert!(matches!(scan(tickets[0], "1", false), Decision::Do(_)));
    assert_eq!(scan(tickets[0], "1", false), Decision::Already);
    assert!(matches!(scan(tickets[0], "2", false), Decision::Refuse(Refusal::AlreadyAdmitted { .. })));
    assert_eq!(scan(tickets[1], "1", false), Decision::Refuse(Refusal::NonceReused));
    assert!(matches!(scan(tickets[0], "3", true), Decision::Do(_)));
    let refusal = stage.cancel(id, None, false).unwrap_err();
    assert_eq!(refusal, Refusal::WrongState(Obstacle::TicketUsed));
}

#[test]
fn a_canceled_ticket_does_not_admit() {
    let mut stage = Stage::new();
    let (id, _) = stage.buy(UserId::new(), &["A3"]);
    let ticket = stage.ticket(id);
    stage.cancel(id, None, false).unwrap();
    let scan = CheckIn { ticket, nonce: "1".into(), at: None, force: false };
    assert_eq!(stage.execute(ShowCommand::CheckIn(scan)), Decision::Refuse(Refusal::TicketCanceled));
}

#[test]
fn seats_change_in_one_step_and_the_deadline_stays() {
    let mut stage = Stage::new();
    let id = stage.reserve(UserId::new(), &["A3", "A4"]).unwrap();
    let deadline = stage.reservation(id).expires_at;
    stage.pass(60);
    let seats = ["A4", "B1"].map(|s| (s.to_owned(), None)).to_vec();
    refused(stage.execute(ShowCommand::ChangeSeats(ChangeSeats { reservation: id, seats, by_staff: false })))
        .unwrap();
    assert_eq!(
        (stage.seat("A3"), stage.seat("A4"), stage.seat("B1")),
        (SeatStatus::Free, SeatStatus::Held, SeatStatus::Held)
    );
    assert_eq!(stage.reservation(id).expires_at, deadline);
    assert_eq!(stage.reservation(id).total_minor(), 2500);
}

#[test]
fn an_idempotency_key_applies_to_one_command_for_a_day() {
    let mut stage = Stage::new();
    let request = |stage: &mut Stage, seat: &str, body: u8| {
        let id = ReservationId::new(stage.state.id(), stage.now, stage.chance());
        let seats = vec![(seat.to_owned(), None)];
        let command = ShowCommand::Reserve(Reserve {
            id,
            reference: "R".into(),
            customer: None,
            contact: None,
            details: None,
            selection: SeatSelection::Seats(seats),
            origin: None,
            by_staff: false,
            items: Vec::new(),
            or_for_guest: None,
        })
        .into();
        let key = Some(Key { id: [7; 16], body: [body; 16] });
        stage.submit(CommandRequest { command, by: None, key, trace: None, from: None })
    };
    assert!(matches!(request(&mut stage, "A3", 1), Decision::Do(_)));
    assert_eq!(request(&mut stage, "A3", 1), Decision::Repeat { seq: 2, index: 0 });
    assert_eq!(request(&mut stage, "A4", 2), Decision::Refuse(Refusal::KeyReused));
    stage.now += SignedDuration::from_hours(23);
    assert!(matches!(request(&mut stage, "A3", 1), Decision::Repeat { .. }));
    stage.now += SignedDuration::from_mins(59);
    assert!(matches!(request(&mut stage, "A3", 1), Decision::Repeat { .. }));
}

/// A hall with `rows` rows of `seats` standard seats each.
pub(super) fn hall(rows: u16, seats: u16) -> Created {
    let mut facts = facts();
    facts.rules.max_seats_per_customer = None;
    facts.rows = (0..rows)
        .map(|row| {
            // A, B, …, Z, then AA, AB, …
            let name = match row {
                0..26 => char::from(b'A' + row as u8).to_string(),
                _ => format!(
                    "{}{}",
                    char::from(b'A' + (row / 26 - 1) as u8),
                    char::from(b'A' + (row % 26) as u8)
                ),
            };
            let places = (1..=seats).map(|number| (number, f32::from(number)));
            PlanRow { y: Some(row.into()), ..standing(&name, places) }
        })
        .collect();
    facts
}

/// A row of standard seats with these numbers and places.
fn standing(name: &str, places: impl IntoIterator<Item = (u16, f32)>) -> PlanRow {
    let seat = |(number, x)| PlanSeat { x: Some(x), ..PlanSeat::new(number, SeatType::Standard) };
    PlanRow::new(name, places.into_iter().map(seat).collect())
}

/// A row whose seats stand `9 7 5 3 1 2 4 6 8 10`, listed by number.
fn odd_and_even() -> PlanRow {
    let place =
        |number: u16| if number % 2 == 1 { 5.0 - f32::from(number / 2) } else { 5.0 + f32::from(number / 2) };
    standing("A", (1..=10).map(|number| (number, place(number))))
}

#[test]
fn odd_and_even_seats_are_adjacent_by_position() {
    let mut facts = facts();
    facts.rules.single_gap_rule = true;
    facts.rules.max_seats_per_customer = None;
    facts.rows = vec![odd_and_even()];
    let mut stage = Stage::of(facts.clone());
    // 1 stands between 3 and 2.
    assert_eq!(best(&mut stage, 3, None).unwrap(), ["A3", "A1", "A2"]);
    let mut stage = Stage::of(facts.clone());
    let gap = |seat: &str| Err(Refusal::SingleSeatGap(vec![seat.to_owned()]));
    assert_eq!(stage.reserve(UserId::new(), &["A3", "A2"]).map(drop), gap("A1"));
    stage.reserve(UserId::new(), &["A1", "A2"]).unwrap();
    assert_eq!(stage.reserve(UserId::new(), &["A5"]).map(drop), gap("A3"));
    stage.reserve(UserId::new(), &["A3"]).unwrap();

    facts.rows[0].seats[0].kind = SeatType::Accessible;
    facts.rows[0].seats[2].kind = SeatType::Companion;
    let mut stage = Stage::of(facts);
    let alone = Refusal::CompanionAlone(vec!["A3".into()]);
    assert_eq!(stage.reserve(UserId::new(), &["A3", "A2"]).unwrap_err(), alone);
    stage.reserve(UserId::new(), &["A1", "A3"]).unwrap();
}

#[test]
fn seat_labels_separate_row_and_number() {
    let mut facts = facts();
    let row = |name: &str| PlanRow { separator: "-".into(), ..standing(name, [(1, 1.0), (11, 2.0)]) };
    facts.rows = vec![row("1"), row("11"), PlanRow::new("Ä", vec![PlanSeat::new(1, SeatType::Standard)])];
    let mut stage = Stage::of(facts);
    let names: Vec<&str> = stage.state.plan.places().map(|place| place.name).collect();
    assert_eq!(names, ["1-1", "1-11", "11-1", "11-11", "Ä1"]);
    let plan = stage.state.plan.clone();
    assert_eq!((plan.seat("1-11"), plan.seat("11-1"), plan.seat("111")), (Some(1), Some(2), None));
    // Composed and decomposed letters are the same.
    stage.reserve(UserId::new(), &["A\u{308}1", "11-1"]).unwrap();
    assert_eq!((plan.seat("A\u{308}1"), plan.seat("A1")), (Some(4), None));
}

fn best(stage: &mut Stage, count: usize, kind: Option<SeatType>) -> Result<Vec<String>, Refusal> {
    let id = stage.reserve_with(Wanted::new(SeatSelection::Best { count, kind, category: None }))?;
    let plan = stage.state.plan.clone();
    Ok(stage.reservation(id).seats.iter().map(|line| plan.place(line.seat).name.to_owned()).collect())
}

#[test]
fn the_best_seats_are_side_by_side_near_the_middle() {
    let mut stage = Stage::of(hall(10, 11));
    assert_eq!(best(&mut stage, 1, None).unwrap(), ["G6"]);
    assert_eq!(best(&mut stage, 3, None).unwrap(), ["F5", "F6", "F7"]);
}

#[test]
fn a_party_gets_the_best_seats_that_have_a_price_for_everybody() {
    let mut stage = Stage::of(facts());
    let family =
        |kind| Wanted::new(SeatSelection::Party { categories: vec!["adult".into(), "child".into()], kind });
    // Premium seats have no price for children.
    assert_eq!(stage.reserve_with(family(Some(SeatType::Premium))), Err(Refusal::NotEnoughSeats { free: 0 }));
    let id = stage.reserve_with(family(None)).unwrap();
    let lines = Vec::from_iter(stage.reservation(id).seats.iter().map(|line| (line.seat, line.amount)));
    assert_eq!(lines, [(2, 1000), (3, 700)]);
}

#[test]
fn the_best_seats_leave_no_orphan_if_possible() {
    let mut stage = Stage::of(hall(1, 5));
    // The middle would leave two single seats; either side leaves two adjacent ones.
    let taken = best(&mut stage, 3, None).unwrap();
    assert!(taken == ["A1", "A2", "A3"] || taken == ["A3", "A4", "A5"], "{taken:?}");
    assert_eq!(best(&mut stage, 2, None).unwrap().len(), 2);
    assert_eq!(best(&mut stage, 1, None).unwrap_err(), Refusal::NotEnoughSeats { free: 0 });
}

#[test]
fn a_hundred_and_sixty_buyers_fill_eight_thousand_seats() {
    let mut stage = Stage::of(hall(160, 50));
    let mut seen = std::collections::BTreeSet::new();
    for buyer in 0..160 {
        let taken = best(&mut stage, 50, None).unwrap_or_else(|no| panic!("buyer {buyer}: {no:?}"));
        assert!(taken.into_iter().all(|seat| seen.insert(seat)));
    }
    assert_eq!(seen.len(), 8_000);
    assert_eq!(best(&mut stage, 1, None).unwrap_err(), Refusal::NotEnoughSeats { free: 0 });
}

/// For any group sizes and cancellations, a request for at most as many seats as are free must succeed, also
/// under the rule against single gaps.
#[test]
fn a_best_seat_request_is_refused_only_if_too_few_seats_are_free() {
    for single_gap_rule in [false, true] {
        let mut facts = hall(12, 15);
        facts.rules.single_gap_rule = single_gap_rule;
        let mut stage = Stage::of(facts);
        let mut held = Vec::new();
        for turn in 0..600_usize {
            let free = stage.state.counts()[0];
            let count = 1 + (turn * 7 + turn / 5) % 9;
            match stage.reserve_with(Wanted::best(count)) {
                Ok(id) => held.push(id),
                Err(Refusal::NotEnoughSeats { free: reported_free }) => {
                    assert!(reported_free == free && free < count, "turn {turn}: {count} of {free}");
                    // Cancel some reservations in different places.
                    for _ in 0..8 {
                        let back = held.swap_remove(turn * 31 % held.len());
                        stage.cancel(back, None, false).unwrap();
                    }
                }
                Err(other) => panic!("turn {turn}: {count} of {free}: {other:?}"),
            }
        }
    }
}

#[test]
fn the_best_seats_are_close_together_if_no_row_has_room() {
    let mut stage = Stage::of(hall(2, 4));
    stage.reserve(UserId::new(), &["A2", "A3", "B2"]).unwrap();
    assert_eq!(best(&mut stage, 3, None).unwrap(), ["A4", "B3", "B4"]);
}

#[test]
fn a_general_request_never_gets_accessible_seats() {
    let mut stage = Stage::new();
    assert_eq!(best(&mut stage, 2, None).unwrap(), ["A3", "A4"]);
    assert_eq!(best(&mut stage, 1, None).unwrap_err(), Refusal::NotEnoughSeats { free: 0 });
    assert_eq!(best(&mut stage, 1, Some(SeatType::Accessible)).unwrap(), ["A1"]);
    assert_eq!(best(&mut stage, 4, Some(SeatType::Premium)).unwrap().len(), 4);
}

#[test]
fn a_companion_seat_requires_its_accessible_seat() {
    let mut stage = Stage::new();
    let ada = UserId::new();
    assert_eq!(stage.reserve(ada, &["A2"]).unwrap_err(), Refusal::CompanionAlone(vec!["A2".into()]));
    assert_eq!(stage.reserve(ada, &["A2", "A3"]).unwrap_err(), Refusal::CompanionAlone(vec!["A2".into()]));
    let (id, _) = stage.buy(ada, &["A1", "A2"]);
    assert_eq!(
        stage.cancel(id, Some(&["A1"]), false).unwrap_err(),
        Refusal::CompanionAlone(vec!["A2".into()])
    );
    stage.cancel(id, Some(&["A2"]), false).unwrap();
}

#[test]
fn single_seat_gaps_are_refused_if_the_show_forbids_them() {
    let mut facts = hall(1, 8);
    facts.rules.single_gap_rule = true;
    let mut stage = Stage::of(facts);
    let (ada, bob) = (UserId::new(), UserId::new());
    stage.reserve(ada, &["A1", "A2"]).unwrap();
    assert_eq!(stage.reserve(bob, &["A4"]).unwrap_err(), Refusal::SingleSeatGap(vec!["A3".into()]));
    assert_eq!(stage.reserve(bob, &["A5", "A7"]).unwrap_err(), Refusal::SingleSeatGap(vec!["A6".into()]));
    // The end of a row does not count as a taken seat.
    stage.reserve(bob, &["A7"]).unwrap();
    // Taking three of four free seats always leaves one.
    stage.reserve(ada, &["A4", "A5", "A6"]).unwrap();
}

#[test]
fn blocked_seats_are_off_sale_until_unblocked() {
    let mut stage = Stage::new();
    let names = |seats: &[&str]| seats.iter().map(|s| (*s).to_owned()).collect::<Vec<_>>();
    let block = |seats: &[&str]| ShowCommand::Block { seats: names(seats), reason: "broken".into() };
    stage.reserve(UserId::new(), &["A3"]).unwrap();
    assert_eq!(
        refused(stage.execute(block(&["A3", "A4"]))).unwrap_err(),
        Refusal::SeatsUnavailable(vec!["A3".into()])
    );
    refused(stage.execute(block(&["A4"]))).unwrap();
    assert_eq!(stage.execute(block(&["A4"])), Decision::Already);
    assert_eq!(stage.seat("A4"), SeatStatus::Blocked);
    assert!(stage.reserve(UserId::new(), &["A4"]).is_err());
    refused(stage.execute(ShowCommand::Unblock { seats: names(&["A4"]) })).unwrap();
    stage.reserve(UserId::new(), &["A4"]).unwrap();
}

#[test]
fn a_show_can_be_rescheduled_until_it_begins() {
    let mut stage = Stage::new();
    let change = |starts_at| {
        ShowCommand::ChangeShow(ChangeShow { starts_at: Some(starts_at), ..ChangeShow::default() })
    };
    let later = start() + SignedDuration::from_hours(48);
    refused(stage.execute(change(later))).unwrap();
    assert_eq!(stage.execute(change(later)), Decision::Already);
    stage.now = start() + SignedDuration::from_hours(47);
    stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.now = later;
    assert!(refused(stage.execute(change(later + SignedDuration::from_hours(1)))).is_err());
}

#[test]
fn a_canceled_show_refunds_all_orders_in_batches() {
    let mut stage = Stage::new();
    let bought: Vec<_> = ["A3", "A4", "B1"].map(|seat| stage.buy(UserId::new(), &[seat])).to_vec();
    let held = stage.reserve(UserId::new(), &["B2"]).unwrap();
    let open = stage.reserve(UserId::new(), &["B3"]).unwrap();
    let payment = stage.start_payment(open, Method::Card).unwrap();
    let rest = |stage: &mut Stage| {
        let chance = stage.chance();
        stage.execute(ShowCommand::CancelRest { limit: 3, chance })
    };
    assert!(matches!(rest(&mut stage), Decision::Refuse(_)));
    refused(stage.execute(ShowCommand::CancelShow { reason: "no power".into() })).unwrap();
    assert!(matches!(stage.reserve(UserId::new(), &["B4"]).unwrap_err(), Refusal::NotOnSale(_)));
    rest(&mut stage);
    rest(&mut stage);
    assert_eq!(rest(&mut stage), Decision::Already);
    for (reservation, payment) in bought {
        assert_eq!(stage.reservation(reservation).status, ReservationStatus::Canceled);
        assert_eq!(stage.state.sales.payments[&payment].status, PaymentStatus::Refunded);
    }
    assert_eq!(stage.reservation(held).status, ReservationStatus::Canceled);
    // The reservation with the pending payment is canceled after the payment's outcome.
    stage.settle(payment, Outcome::Completed);
    rest(&mut stage);
    assert_eq!(stage.state.sales.payments[&payment].status, PaymentStatus::Refunded);
    assert_eq!(stage.state.counts(), [0, 0, 0, 8], "nothing of a canceled show is free");
    assert_eq!(best_seats(&stage.state, 1, Some(SeatType::Premium), "adult"), None);
}

/// Sends a command as this user.
fn submit_as(stage: &mut Stage, by: UserId, command: Command) -> Result<(), Refusal> {
    refused(stage.submit(CommandRequest { command, by: Some(by), key: None, trace: None, from: None }))
}

/// An employee buys a ticket, sees the film and tries to get the money back, or pays with money that no drawer has.
#[test]
fn staff_are_ordinary_customers_in_their_own_orders() {
    let mut stage = Stage::new();
    let (bob, colleague) = (UserId::new(), UserId::new());
    let held = stage.reserve(bob, &["A3"]).unwrap();
    let (id, chance) = (PaymentId::new(stage.state.id(), stage.now, 1), 1);
    let cash = StartPayment { id, reservation: held, method: Method::Cash, token: None, limit: None, chance };
    let cash: Command = SalesCommand::StartPayment(cash).into();
    assert_eq!(submit_as(&mut stage, bob, cash.clone()).unwrap_err(), Refusal::OwnOrder);
    submit_as(&mut stage, colleague, cash).unwrap();

    let (bought, payment) = stage.buy(bob, &["B1"]);
    let ticket = stage.ticket(bought);
    stage.execute(ShowCommand::CheckIn(CheckIn { ticket, nonce: "1".into(), at: None, force: false }));
    let refund = stage.refund_id();
    let cancel = Cancel { reservation: bought, seats: None, by_staff: true, refund };
    let used = Refusal::WrongState(Obstacle::TicketUsed);
    assert_eq!(submit_as(&mut stage, bob, ShowCommand::Cancel(cancel.clone()).into()).unwrap_err(), used);
    let undo = UndoScan { ticket, nonce: "2".into(), reason: "not me".into() };
    assert_eq!(
        submit_as(&mut stage, bob, ShowCommand::UndoScan(undo).into()).unwrap_err(),
        Refusal::OwnOrder
    );
    let back = NewRefund {
        id: refund,
        payment,
        amount: None,
        reason: "bad film".into(),
        lines: NamedLines::default(),
    };
    assert_eq!(submit_as(&mut stage, bob, SalesCommand::Refund(back).into()).unwrap_err(), Refusal::OwnOrder);

    // The limits and the refund tiers apply as well.
    let seats = ["A1", "A2", "A4", "B2", "B3", "B4"].map(|seat| (seat.to_owned(), None)).to_vec();
    let reserve = Reserve {
        id: ReservationId::new(stage.state.id(), stage.now, 5),
        reference: "R".into(),
        customer: Some(bob),
        contact: None,
        details: None,
        selection: SeatSelection::Seats(seats),
        origin: None,
        by_staff: true,
        items: Vec::new(),
        or_for_guest: None,
    };
    let limit = Refusal::SeatLimit { limit: 6 };
    assert_eq!(submit_as(&mut stage, bob, ShowCommand::Reserve(reserve.clone()).into()).unwrap_err(), limit);
    stage.now = stage.state.starts_at - SignedDuration::from_secs(60);
    let late = Cancel { reservation: held, ..cancel.clone() };
    assert_eq!(
        submit_as(&mut stage, bob, ShowCommand::Cancel(late).into()).unwrap_err(),
        Refusal::RefundWindowClosed
    );
    // A colleague may do all that, and the journal records the state before.
    submit_as(&mut stage, colleague, ShowCommand::Reserve(reserve).into()).unwrap();
    submit_as(&mut stage, colleague, ShowCommand::Cancel(cancel).into()).unwrap();
    let last = &stage.journal.last().unwrap()[0];
    assert!(last.by == Some(colleague) && last.events[1].facts().is_audited, "{last:?}");
    assert!(matches!(&last.events[1], Event::Canceled(Cancellation { was: Some(_), .. })), "{last:?}");
}

#[test]
fn a_change_of_seats_is_audited_unless_the_customer_made_it() {
    let mut stage = Stage::new();
    let ada = UserId::new();
    let reservation = stage.reserve(ada, &["A3"]).unwrap();
    for (by, seat, by_staff, expected) in
        [(ada, "A4", false, None), (ada, "B1", true, None), (UserId::new(), "B2", true, Some(vec![4]))]
    {
        let seats = vec![(seat.to_owned(), None)];
        let change = ChangeSeats { reservation, seats, by_staff };
        submit_as(&mut stage, by, ShowCommand::ChangeSeats(change).into()).unwrap();
        let event = &stage.journal.last().unwrap()[0].events[0];
        let Event::SeatsChanged { was, .. } = event else { panic!("{event:?}") };
        assert_eq!((was, event.facts().is_audited), (&expected, expected.is_some()));
    }
}

#[test]
fn an_order_without_a_price_needs_no_token() {
    let mut stage = Stage::new();
    let held = stage.reserve(UserId::new(), &["A3"]).unwrap();
    let pay = |stage: &mut Stage, reservation, method| {
        let (id, chance) = (PaymentId::new(stage.state.id(), stage.now, stage.chance()), stage.chance());
        let command = StartPayment { id, reservation, method, token: None, limit: None, chance };
        refused(stage.execute(SalesCommand::StartPayment(command)))
    };
    assert_eq!(pay(&mut stage, held, Method::Online).unwrap_err(), Refusal::NoToken);
    let mut facts = facts();
    facts.prices.iter_mut().for_each(|price| price.amount = 0);
    let mut stage = Stage::of(facts);
    for (seat, method) in [("A3", Method::Online), ("A4", Method::Card)] {
        let free = stage.reserve(UserId::new(), &[seat]).unwrap();
        pay(&mut stage, free, method).unwrap();
        assert_eq!(stage.reservation(free).status, ReservationStatus::Paid);
    }
}

#[test]
fn a_mistaken_scan_can_be_undone_and_visitors_may_return_if_the_show_allows_it() {
    let mut stage = Stage::of(facts_with(|rules| rules.re_entry = true));
    let (bought, _) = stage.buy(UserId::new(), &["A3"]);
    let ticket = stage.ticket(bought);
    let mut nonce = 0;
    let mut scan = |stage: &mut Stage, purpose| {
        nonce += 1;
        let nonce = nonce.to_string();
        refused(stage.execute(match purpose {
            ScanPurpose::Entry => ShowCommand::CheckIn(CheckIn { ticket, nonce, at: None, force: false }),
            ScanPurpose::Exit => ShowCommand::Exit(Exit { ticket, nonce, at: None }),
            ScanPurpose::Undo => {
                ShowCommand::UndoScan(UndoScan { ticket, nonce, reason: "wrong person".into() })
            }
        }))
    };
    let status = |stage: &Stage| {
        let ticket = &stage.reservation(bought).tickets[0];
        (ticket.status, ticket.is_inside(), stage.state.admission(ticket).is_some())
    };
    use ScanPurpose::{Entry, Exit as Out, Undo};
    let (valid, admitted) = (TicketStatus::Valid, TicketStatus::Admitted);
    for (purpose, expected) in [
        (Entry, (admitted, true, true)),
        (Undo, (valid, false, false)),
        (Entry, (admitted, true, true)),
        (Out, (admitted, false, true)),
        (Undo, (admitted, true, true)),
        (Out, (admitted, false, true)),
        (Entry, (admitted, true, true)),
    ] {
        scan(&mut stage, purpose).unwrap();
        assert_eq!(status(&stage), expected, "{purpose:?}");
    }
    assert!(matches!(scan(&mut stage, Entry), Err(Refusal::AlreadyAdmitted { .. })));
    scan(&mut stage, Out).unwrap();
    assert!(matches!(scan(&mut stage, Out), Err(Refusal::WrongState(_))));
    // A visitor who left has seen a part of the film.
    assert!(matches!(stage.cancel(bought, None, false), Err(Refusal::WrongState(_))));

    let mut strict = Stage::new();
    let (bought, _) = strict.buy(UserId::new(), &["A3"]);
    let ticket = strict.ticket(bought);
    strict.execute(ShowCommand::CheckIn(CheckIn { ticket, nonce: "1".into(), at: None, force: false }));
    let exit = Exit { ticket, nonce: "2".into(), at: None };
    assert!(matches!(refused(strict.execute(ShowCommand::Exit(exit))), Err(Refusal::WrongState(_))));
}

#[test]
fn a_scanners_clock_cannot_admit_before_the_sale_or_in_the_future() {
    let mut stage = Stage::new();
    let sold_at = stage.now;
    let (bought, _) = stage.buy(UserId::new(), &["A3", "A4", "B1", "B2"]);
    stage.pass(3_600);
    let tickets: Vec<_> =
        stage.state.sales.reservations.get(&bought).unwrap().tickets().map(|t| t.id).collect();
    let (now, minute) = (stage.now, SignedDuration::from_secs(60));
    let cases = [
        (Timestamp::UNIX_EPOCH, now),
        (sold_at - minute, now),
        (now - minute, now - minute),
        (Timestamp::MAX, now),
    ];
    for (ticket, (reported, expected)) in tickets.into_iter().zip(cases) {
        let nonce = ticket.to_string();
        stage.execute(ShowCommand::CheckIn(CheckIn { ticket, nonce, at: Some(reported), force: false }));
        let (_, ticket) = stage.state.sales.ticket(ticket).unwrap();
        let admission = stage.state.admission(&ticket).unwrap();
        assert_eq!((admission.at.time(), admission.recorded_at.time()), (expected, now), "{reported}");
    }
}
