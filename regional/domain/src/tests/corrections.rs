//! Tests corrections of shows on sale, of paid seats and of addresses.

use super::*;
use crate::Obstacle;

fn refusal(stage: &mut Stage, command: Command) -> Refusal {
    refused(stage.execute(command)).unwrap_err()
}

fn terms(prices: Option<Vec<PriceLine>>, limit: Option<Option<u32>>) -> Command {
    ShowCommand::ChangeShow(ChangeShow { prices, max_seats_per_customer: limit, ..ChangeShow::default() })
        .into()
}

fn moving(reservation: ReservationId, moves: &[(&str, &str)], blocks_old: bool) -> Command {
    let moves = moves.iter().map(|(from, to)| ((*from).to_owned(), (*to).to_owned())).collect();
    ShowCommand::MoveSeats(MoveSeats {
        reservation,
        moves,
        reason: "broken".into(),
        blocks_old,
        by_staff: true,
        chance: 77,
    })
    .into()
}

/// A customer's move. It asks to block the old seats, which must have no effect.
fn own_move(stage: &mut Stage, reservation: ReservationId, from: &str, to: &str) -> Result<(), Refusal> {
    let (moves, reason, chance) = (vec![(from.to_owned(), to.to_owned())], "mine".to_owned(), stage.chance());
    let command = MoveSeats { reservation, moves, reason, blocks_old: true, by_staff: false, chance };
    refused(stage.execute(ShowCommand::MoveSeats(command)))
}

#[track_caller]
fn assert_wrong_state(result: Result<(), Refusal>, part: &str) {
    let refusal = result.unwrap_err();
    assert!(matches!(refusal, Refusal::WrongState(why) if why.detail().contains(part)), "{refusal:?}");
}

/// Each ticket's seat and status.
fn tickets(stage: &Stage, id: ReservationId) -> Vec<(String, TicketStatus)> {
    let reservation = stage.state.sales.reservations.get(&id).unwrap();
    let seen = |t: WithId<'_, Ticket>| (stage.state.plan.place(t.seat).name.to_owned(), t.status);
    reservation.tickets().map(seen).collect()
}

fn scan(stage: &mut Stage, ticket: TicketId, nonce: &str) -> Decision {
    stage.execute(ShowCommand::CheckIn(CheckIn { ticket, nonce: nonce.into(), at: None, force: false }))
}

#[test]
fn a_show_follows_its_cinema_and_its_film_until_it_begins() {
    let mut stage = Stage::new();
    let before = stage.state.clone();
    let wanted = CorrectableFacts {
        cinema_name: Some("Lichtburg".into()),
        time_zone: Some("Europe/London".into()),
        title: Some("The Wizard of Oz".into()),
        runtime_min: Some(130),
        ..CorrectableFacts::default()
    };
    let decision = stage.execute(ShowCommand::CorrectFacts(wanted.clone()));
    let Decision::Do(events) = decision else { panic!("{decision:?}") };
    let [Event::FactsCorrected(correction)] = &events[..] else { panic!("{events:?}") };
    // The event contains only what differs, with the values before.
    let differing = |time_zone: &str, runtime_min| CorrectableFacts {
        time_zone: Some(time_zone.into()),
        runtime_min: Some(runtime_min),
        ..CorrectableFacts::default()
    };
    assert_eq!(correction.now, differing("Europe/London", 130));
    assert_eq!(correction.was, differing("Europe/Berlin", 103));
    let facts = &stage.state.plan.facts;
    assert_eq!((facts.time_zone.as_str(), facts.runtime_min), ("Europe/London", 130));
    assert_eq!(facts.ends_at(stage.state.starts_at), stage.state.starts_at + SignedDuration::from_mins(130));
    assert_eq!(before.plan.facts.runtime_min, 103, "earlier states do not change");
    assert_eq!(stage.execute(ShowCommand::CorrectFacts(wanted)), Decision::Already);

    let other =
        || ShowCommand::CorrectFacts(CorrectableFacts { title: Some("Oz".into()), ..Default::default() });
    let mut canceled = Stage::new();
    canceled.execute(ShowCommand::CancelShow { reason: "no power".into() });
    assert_eq!(canceled.execute(other()), Decision::Already);
    stage.now = stage.state.starts_at;
    assert_eq!(stage.execute(other()), Decision::Already, "a past show keeps what it was sold as");
}

#[test]
fn new_prices_apply_only_to_later_sales() {
    let mut stage = Stage::new();
    let (ada, bob) = (UserId::new(), UserId::new());
    let child = vec![("A3".to_owned(), Some("child".to_owned())), ("B1".to_owned(), None)];
    let held = stage
        .reserve_with(Wanted { customer: Some(ada), ..Wanted::new(SeatSelection::Seats(child)) })
        .unwrap();
    let (paid, payment) = stage.buy(bob, &["B2"]);
    let mut prices = facts().prices;
    prices.retain(|price| price.category != "child");
    prices.iter_mut().for_each(|price| price.amount *= 2);
    prices.push(PriceLine { seat_type: SeatType::Standard, category: "student".into(), amount: 900 });
    assert!(matches!(stage.execute(terms(Some(prices.clone()), None)), Decision::Do(_)));
    assert_eq!(stage.execute(terms(Some(prices), None)), Decision::Already);

    let totals = |stage: &Stage| [held, paid].map(|id| stage.reservation(id).total_minor());
    assert_eq!(totals(&stage), [2_200, 1_500]);
    let new = stage.reserve(UserId::new(), &["B3"]).unwrap();
    assert_eq!(stage.reservation(new).total_minor(), 3_000);
    let student = vec![("A4".to_owned(), Some("student".to_owned()))];
    let student = stage.reserve_with(Wanted::new(SeatSelection::Seats(student))).unwrap();
    let line = stage.reservation(student).seats[0];
    assert_eq!((stage.state.sales.category(line.category), line.amount), ("student", 900));
    // A seat that the customer keeps costs the same, also in a category that is no longer sold. Another seat costs
    // what it costs now.
    let kept = vec![("A3".to_owned(), Some("child".to_owned())), ("B4".to_owned(), None)];
    let change = ChangeSeats { reservation: held, seats: kept, by_staff: false };
    refused(stage.execute(ShowCommand::ChangeSeats(change))).unwrap();
    assert_eq!(stage.reservation(held).total_minor(), 700 + 3_000);
    stage.start_payment(held, Method::Cash).unwrap();
    stage.cancel(paid, None, false).unwrap();
    assert_eq!(stage.state.sales.payments[&payment].refunded, 1_500, "the price paid is refunded");
}

#[test]
fn a_new_seat_limit_keeps_existing_reservations() {
    let mut stage = Stage::new();
    let ada = UserId::new();
    let held = stage.reserve(ada, &["A3", "A4", "B1"]).unwrap();
    refused(stage.execute(terms(None, Some(Some(2))))).unwrap();
    assert_eq!(stage.reservation(held).seats.len(), 3);
    assert_eq!(stage.reserve(ada, &["B2"]).unwrap_err(), Refusal::SeatLimit { limit: 2 });
    refused(stage.execute(terms(None, Some(None)))).unwrap();
    stage.reserve(ada, &["B2"]).unwrap();
    stage.now = stage.state.starts_at;
    assert!(matches!(refusal(&mut stage, terms(None, Some(Some(2)))), Refusal::WrongState(_)));
}

#[test]
fn a_paid_customer_moves_from_a_broken_seat_at_the_same_price() {
    let mut stage = Stage::new();
    let (id, payment) = stage.buy(UserId::new(), &["A3", "A4"]);
    let old = stage.ticket(id);
    refused(stage.execute(moving(id, &[("A3", "B1")], true))).unwrap();
    assert_eq!([stage.seat("A3"), stage.seat("B1")], [SeatStatus::Blocked, SeatStatus::Sold]);
    assert_eq!(stage.reservation(id).total_minor(), 2_000, "the better seat costs nothing more");
    let (valid, void) = (TicketStatus::Valid, TicketStatus::Canceled);
    let seats = |seats: [(&str, TicketStatus); 3]| seats.map(|(seat, status)| (seat.to_owned(), status));
    assert_eq!(tickets(&stage, id), seats([("A3", void), ("A4", valid), ("B1", valid)]));
    assert_eq!(scan(&mut stage, old, "1"), Decision::Refuse(Refusal::TicketCanceled));
    let new = stage.state.sales.reservations.get(&id).unwrap().tickets().last().unwrap().id;
    assert!(new != old && matches!(scan(&mut stage, new, "2"), Decision::Do(_)));
    stage.cancel(id, None, true).unwrap();
    assert_eq!(stage.state.sales.payments[&payment].refunded, 2_000);
    assert_eq!(stage.seat("B1"), SeatStatus::Free);
}

#[test]
fn staff_cannot_give_themselves_better_seats() {
    let mut stage = Stage::new();
    let employee = UserId::new();
    let (id, _) = stage.buy(employee, &["A3"]);
    for (by, expected) in [(employee, Err(Refusal::OwnOrder)), (UserId::new(), Ok(()))] {
        let command = moving(id, &[("A3", "B1")], false);
        let moved =
            stage.submit(CommandRequest { command, by: Some(by), key: None, trace: None, from: None });
        assert_eq!(refused(moved), expected);
    }
}

/// Otherwise the new ticket would let a second person in.
#[test]
fn an_admitted_visitor_stays_admitted_after_a_move() {
    let mut stage = Stage::new();
    let (id, _) = stage.buy(UserId::new(), &["A3"]);
    let old = stage.ticket(id);
    scan(&mut stage, old, "1");
    stage.now = stage.state.starts_at + SignedDuration::from_mins(5);
    refused(stage.execute(moving(id, &[("A3", "A4")], false))).unwrap();
    let new = stage.state.sales.reservations.get(&id).unwrap().tickets().last().unwrap().id;
    assert!(matches!(scan(&mut stage, new, "2"), Decision::Refuse(Refusal::AlreadyAdmitted { .. })));
    assert_eq!(stage.seat("A3"), SeatStatus::Free);
}

#[test]
fn a_move_needs_a_paid_seat_and_a_free_one() {
    let mut stage = Stage::new();
    let (id, _) = stage.buy(UserId::new(), &["A1", "A2"]);
    let held = stage.reserve(UserId::new(), &["B1"]).unwrap();
    let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
    for (moves, expected) in [
        (&[][..], Refusal::NoSeats),
        (&[("A4", "B2")][..], Refusal::UnknownSeats(names(&["A4"]))),
        (&[("A1", "Z9")][..], Refusal::UnknownSeats(names(&["Z9"]))),
        (&[("A1", "B1")][..], Refusal::SeatsUnavailable(names(&["B1"]))),
        (&[("A1", "A2")][..], Refusal::SeatsUnavailable(names(&["A2"]))),
        (&[("A1", "B2"), ("A1", "B3")][..], Refusal::DuplicateSeat("A1".into())),
        (&[("A1", "B2"), ("A2", "B2")][..], Refusal::DuplicateSeat("B2".into())),
        // The companion seat stays behind.
        (&[("A1", "B2")][..], Refusal::CompanionAlone(names(&["A2"]))),
    ] {
        assert_eq!(refusal(&mut stage, moving(id, moves, false)), expected, "{moves:?}");
    }
    assert!(matches!(refusal(&mut stage, moving(held, &[("B1", "B2")], false)), Refusal::WrongState(_)));
    refused(stage.execute(moving(id, &[("A1", "B2"), ("A2", "B3")], false))).unwrap();
    stage.cancel(id, None, true).unwrap();
    assert!(matches!(refusal(&mut stage, moving(id, &[("B2", "B4")], false)), Refusal::WrongState(_)));
}

#[test]
fn a_customer_moves_three_times_and_blocks_no_seat() {
    let mut stage = Stage::new();
    let (id, _) = stage.buy(UserId::new(), &["B1"]);
    let old = stage.ticket(id);
    for (from, to) in [("B1", "B2"), ("B2", "B3"), ("B3", "B1")] {
        own_move(&mut stage, id, from, to).unwrap();
        assert_eq!([stage.seat(from), stage.seat(to)], [SeatStatus::Free, SeatStatus::Sold]);
    }
    assert_eq!(scan(&mut stage, old, "1"), Decision::Refuse(Refusal::TicketCanceled));
    assert_wrong_state(own_move(&mut stage, id, "B1", "B4"), "too often");
    refused(stage.execute(moving(id, &[("B1", "B4")], false))).unwrap();
}

#[test]
fn a_customer_moves_only_to_seats_of_the_same_price() {
    let mut stage = Stage::new();
    let (id, payment) = stage.buy(UserId::new(), &["A3"]);
    let (premium, _) = stage.buy(UserId::new(), &["B4"]);
    assert_wrong_state(own_move(&mut stage, id, "A3", "B1"), "another price");
    assert_wrong_state(own_move(&mut stage, premium, "B4", "A4"), "another price");

    // Higher prices neither prevent a move nor raise the refund.
    let doubled = facts().prices.into_iter().map(|line| PriceLine { amount: line.amount * 2, ..line });
    refused(stage.execute(terms(Some(doubled.collect()), None))).unwrap();
    own_move(&mut stage, id, "A3", "A4").unwrap();
    stage.now = stage.state.starts_at - SignedDuration::from_mins(90);
    stage.cancel(id, None, false).unwrap();
    assert_eq!(stage.state.sales.payments[&payment].refunded, 500);
}

#[test]
fn a_customer_leaves_no_single_gap_and_no_companion_alone() {
    let mut stage = Stage::of(facts_with(|rules| rules.single_gap_rule = true));
    let (id, _) = stage.buy(UserId::new(), &["B1", "B2"]);
    assert_eq!(own_move(&mut stage, id, "B2", "B3"), Err(Refusal::SingleSeatGap(vec!["B2".into()])));
    own_move(&mut stage, id, "B1", "B3").unwrap();
    let (id, _) = stage.buy(UserId::new(), &["A1", "A2"]);
    assert_eq!(own_move(&mut stage, id, "A1", "A3"), Err(Refusal::CompanionAlone(vec!["A2".into()])));
}

#[test]
fn a_customer_moves_until_an_hour_before_the_start() {
    let mut stage = Stage::new();
    let (id, _) = stage.buy(UserId::new(), &["B1"]);
    stage.now = stage.state.starts_at - SignedDuration::from_hours(1);
    own_move(&mut stage, id, "B1", "B2").unwrap();
    stage.pass(1);
    assert_wrong_state(own_move(&mut stage, id, "B2", "B3"), "begins soon");
    stage.now = stage.state.starts_at;
    assert_eq!(own_move(&mut stage, id, "B2", "B3"), Err(Refusal::NotOnSale("the show has begun")));
}

#[test]
fn a_customer_cannot_move_after_an_admission_even_with_a_replaced_ticket() {
    let mut stage = Stage::new();
    let (id, _) = stage.buy(UserId::new(), &["A3"]);
    let ticket = stage.ticket(id);
    scan(&mut stage, ticket, "1");
    assert_wrong_state(own_move(&mut stage, id, "A3", "A4"), "was used");

    let (id, _) = stage.buy(UserId::new(), &["B1"]);
    let ticket = stage.ticket(id);
    own_move(&mut stage, id, "B1", "B2").unwrap();
    stage.execute(ShowCommand::CheckIn(CheckIn { ticket, nonce: "2".into(), at: None, force: true }));
    assert_wrong_state(own_move(&mut stage, id, "B2", "B3"), "was used");
}

#[test]
fn a_customer_cannot_move_while_the_payment_is_disputed() {
    let disputed = Err(Refusal::WrongState(Obstacle::Disputed));
    for (status, expected) in [
        (DisputeStatus::Open, disputed.clone()),
        (DisputeStatus::Lost, disputed),
        (DisputeStatus::Won, Ok(())),
    ] {
        let mut stage = Stage::new();
        let (id, payment) = stage.buy(UserId::new(), &["B1"]);
        stage.settle(payment, Outcome::Disputed(Dispute { status, charged_back: 0 }));
        assert_eq!(own_move(&mut stage, id, "B1", "B2"), expected);
    }
}

#[test]
fn a_corrected_address_replaces_the_old_one() {
    let mut stage = Stage::new();
    let address = |stage: &Stage, id| stage.reservation(id).contact.clone();
    let contact = Some(Contact::counted("adda@example.org"));
    let bought = stage.reserve_with(Wanted { contact, ..Wanted::seats(&["B1"]) }).unwrap();
    stage.start_payment(bought, Method::Cash).unwrap();
    let confirm = |reservation, address: Option<&str>| ShowCommand::RequestConfirmation {
        reservation,
        contact: address.map(Contact::counted),
    };
    for new in [Some("ada@example.org"), None] {
        refused(stage.execute(confirm(bought, new))).unwrap();
        assert_eq!(address(&stage, bought), Some(Contact::counted("ada@example.org")), "{new:?}");
    }

    let unpaid = stage.reserve_with(Wanted::seats(&["A3"])).unwrap();
    assert!(matches!(refusal(&mut stage, confirm(unpaid, None).into()), Refusal::WrongState(_)));
    refused(stage.execute(confirm(unpaid, Some("eve@example.org")))).unwrap();
    assert_eq!(address(&stage, unpaid), Some(Contact::counted("eve@example.org")));
    stage.pass(600);
    assert_eq!(
        refusal(&mut stage, confirm(unpaid, Some("ada@example.org")).into()),
        Refusal::ReservationExpired
    );
    let nameless = stage.reserve_with(Wanted::seats(&["A3"])).unwrap();
    stage.start_payment(nameless, Method::Cash).unwrap();
    assert_eq!(refusal(&mut stage, confirm(nameless, None).into()), Refusal::WrongState(Obstacle::NoAddress));
}

/// The card's prices may have been computed before a manager changed the show.
#[test]
fn the_prices_of_a_card_do_not_replace_those_set_by_hand() {
    let list = |amount| vec![PriceLine { seat_type: SeatType::Standard, category: "adult".into(), amount }];
    let card = |amount| {
        ShowCommand::ChangeShow(ChangeShow { card_prices: Some(list(amount)), ..ChangeShow::default() })
            .into()
    };
    let follow =
        ShowCommand::ChangeShow(ChangeShow { prices_from_card: Some(true), ..ChangeShow::default() }).into();
    let mut stage = Stage::of(Created { prices_from_card: true, ..facts() });
    for (command, amount) in
        [(card(7), 7), (terms(Some(list(7)), None), 7), (card(8), 7), (follow, 7), (card(9), 9)]
    {
        stage.execute(command);
        assert_eq!(stage.state.plan.facts.prices, list(amount));
    }
}

#[test]
fn a_customer_cannot_cancel_while_a_dispute_is_open() {
    for (status, by_staff, expected) in [
        (DisputeStatus::Open, false, Err(Refusal::WrongState(Obstacle::Disputed))),
        (DisputeStatus::Open, true, Ok(())),
        (DisputeStatus::Won, false, Ok(())),
    ] {
        let mut stage = Stage::new();
        let (id, payment) = stage.buy(UserId::new(), &["B1"]);
        stage.settle(payment, Outcome::Disputed(Dispute { status, charged_back: 0 }));
        assert_eq!(stage.cancel(id, None, by_staff), expected);
    }
}

#[test]
fn repeating_a_failed_refund_does_not_void_a_free_ticket() {
    let price = |seat_type, amount| PriceLine { seat_type, category: "adult".into(), amount };
    let prices = vec![price(SeatType::Standard, 1000), price(SeatType::Premium, 0)];
    let mut stage = Stage::of(Created { prices, ..facts() });
    let (id, payment) = stage.buy(UserId::new(), &["A3", "B1"]);
    stage.cancel(id, Some(&["A3"]), false).unwrap();
    let refund = stage.state.sales.refunds.values().next().unwrap().id;
    stage.execute(SalesCommand::SettleRefund { refund, failed: Some("card_closed".into()) });

    let again = NewRefund {
        id: stage.refund_id(),
        payment,
        amount: None,
        reason: "again".into(),
        lines: NamedLines::default(),
    };
    assert_eq!(
        refusal(&mut stage, SalesCommand::Refund(again).into()),
        Refusal::WrongState(Obstacle::VoidsFreeTickets)
    );
    let manual = ManualRefund { payment, amount: None, reason: "in cash".into(), in_cash: false };
    refused(stage.execute(SalesCommand::RefundManually(manual))).unwrap();
    assert_eq!(stage.reservation(id).status, ReservationStatus::Paid);
    assert_eq!(stage.seat("B1"), SeatStatus::Sold);
}

#[test]
fn a_show_with_sales_takes_the_copy_of_its_film_from_version_4_on() {
    let mut stage = Stage::new();
    stage.buy(UserId::new(), &["A3"]);
    let (original, copy) = (stage.state.plan.facts.movie, types::MovieId::new());
    let command = || ShowCommand::CorrectFacts(CorrectableFacts { movie: Some(copy), ..Default::default() });
    let decision = stage.execute(command());
    let Decision::Do(events) = &decision else { panic!("{decision:?}") };
    let [Event::FactsCorrected(correction)] = &events[..] else { panic!("{events:?}") };
    assert_eq!(
        serde_json::json!([correction.was, correction.now]),
        serde_json::json!([{"movie": original}, {"movie": copy}])
    );
    assert_eq!(stage.state.plan.facts.movie, copy);
    assert_eq!(stage.execute(command()), Decision::Already);
    assert_eq!(decision.within_version(3), Decision::Refuse(Refusal::UpgradeNotFinished));
}
