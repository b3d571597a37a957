//! Every refusal must be reachable by a command, and its error code must be explained in `docs/reference/selling.md`.

use types::Problem;

use super::*;

/// The page that explains the error codes to users.
const PAGE: &str = include_str!("../../../../docs/reference/selling.md");

/// The number of refusals. A new one compiles only after it gets a number in [`kind`], and the test fails
/// until [`story`] reaches it.
const KINDS: usize = 38;

fn kind(refusal: &Refusal) -> usize {
    match refusal {
        Refusal::SeatsUnavailable(_) => 0,
        Refusal::UnknownSeats(_) => 1,
        Refusal::UnknownCategory { .. } => 2,
        Refusal::NoSeats => 3,
        Refusal::NotEnoughSeats { .. } => 4,
        Refusal::SingleSeatGap(_) => 5,
        Refusal::CompanionAlone(_) => 6,
        Refusal::DuplicateSeat(_) => 7,
        Refusal::SeatLimit { .. } => 8,
        Refusal::AddressLimit { .. } => 9,
        Refusal::HoldLimit { .. } => 10,
        Refusal::NotOnSale(_) => 11,
        Refusal::UnknownReservation => 12,
        Refusal::UnknownPayment => 13,
        Refusal::UnknownTicket => 14,
        Refusal::ReservationExpired => 15,
        Refusal::WrongState(_) => 16,
        Refusal::PaymentUnderWay(_) => 17,
        Refusal::RefundWindowClosed => 18,
        Refusal::RefundTooLarge { .. } => 19,
        Refusal::AlreadyAdmitted { .. } => 20,
        Refusal::TicketCanceled => 21,
        Refusal::TicketRefunded => 22,
        Refusal::NonceReused => 23,
        Refusal::KeyReused => 24,
        Refusal::OwnOrder => 25,
        Refusal::NoToken => 26,
        Refusal::TooManyDeclines { .. } => 27,
        Refusal::CategoryLimit { .. } => 28,
        Refusal::UnknownItem(_) => 29,
        Refusal::UpgradeNotFinished => 30,
        Refusal::TooManyChanges { .. } => 31,
        Refusal::CategoryNotOffered { .. } => 32,
        Refusal::ShowChanged { .. } => 33,
        Refusal::SeatNotNamed => 34,
        Refusal::DoNotFit(_) => 35,
        Refusal::CounterNotOffered(_) => 36,
        Refusal::CounterQuotaReached { .. } => 37,
    }
}

/// A sequence of commands that causes every refusal once.
fn story() -> Vec<Refusal> {
    let mut facts = facts();
    facts.rules.max_seats_per_customer = Some(1);
    facts.rules.single_gap_rule = true;
    let mut stage = Stage::of(facts);
    let mut seen = Vec::new();
    let show = stage.state.id();
    let ada = UserId::new();
    let mut no = |refusal: Result<_, Refusal>| seen.push(refusal.map(|_: ()| ()).unwrap_err());
    let ids = |result: Result<ReservationId, Refusal>| result.map(|_| ());

    no(ids(stage.reserve(ada, &[])));
    no(ids(stage.reserve(ada, &["Z9"])));
    no(ids(stage.reserve(ada, &[ANY_PLACE])));
    no(ids(stage.reserve(ada, &["A3", "A3"])));
    let dog = vec![("A3".to_owned(), Some("dog".to_owned()))];
    no(ids(stage.reserve_with(Wanted::new(SeatSelection::Seats(dog)))));
    no(ids(stage.reserve(ada, &["A2"])));
    no(ids(stage.reserve_with(Wanted::best(9))));
    no(ids(stage.reserve(ada, &["A3", "A4"])));

    let id = stage.reserve(ada, &["B1"]).unwrap();
    no(stage.move_to(super::halls::hall(&["w"])));
    no(ids(stage.reserve(UserId::new(), &["B1"])));
    no(ids(stage.reserve(UserId::new(), &["B3"])));
    let unpaid = PaymentId::new(show, stage.now, 9);
    let mut pay = |method| {
        let command =
            StartPayment { id: unpaid, reservation: id, method, token: None, limit: None, chance: 9 };
        let command = SalesCommand::StartPayment(command).into();
        refused(stage.submit(CommandRequest { command, by: Some(ada), key: None, trace: None, from: None }))
    };
    no(pay(Method::Card));
    no(pay(Method::Cash));
    let payment = stage.start_payment(id, Method::Card).unwrap();
    no(stage.cancel(id, None, false));
    stage.settle(payment, Outcome::Completed);
    no(stage.start_payment(id, Method::Card).map(|_| ()));
    let back =
        |stage: &mut Stage, payment, amount| stage.refund(payment, amount, NamedLines::default()).map(|_| ());
    no(back(&mut stage, payment, Some(9_999)));
    let unknown_id = ReservationId::new(show, stage.now, 1);
    no(stage.cancel(unknown_id, None, false));
    let nothing = PaymentId::new(show, stage.now, 1);
    no(back(&mut stage, nothing, None));

    let scan = |stage: &mut Stage, ticket, nonce: &str| {
        let scan = CheckIn { ticket, nonce: nonce.into(), at: None, force: false };
        refused(stage.execute(ShowCommand::CheckIn(scan)))
    };
    let forged = TicketId::new(show, stage.now, 1);
    no(scan(&mut stage, forged, "1"));
    let ticket = stage.ticket(id);
    scan(&mut stage, ticket, "2").unwrap();
    no(scan(&mut stage, ticket, "3"));
    let ticket_of = |stage: &Stage, id| stage.ticket(id);
    let (canceled, _) = stage.buy(UserId::new(), &["B2"]);
    stage.cancel(canceled, None, false).unwrap();
    let ticket = ticket_of(&stage, canceled);
    no(scan(&mut stage, ticket, "2"));
    no(scan(&mut stage, ticket, "4"));
    let (refunded, payment) = stage.buy(UserId::new(), &["B2"]);
    back(&mut stage, payment, None).unwrap();
    let ticket = ticket_of(&stage, refunded);
    no(scan(&mut stage, ticket, "5"));

    let names: Vec<UserId> = (0..9).map(|_| UserId::new()).collect();
    for name in &names {
        let origin = Some(Origin(7));
        let wanted = Wanted { customer: Some(*name), origin, ..Wanted::seats(&["A3"]) };
        let id = stage.reserve_with(wanted).unwrap();
        stage.start_payment(id, Method::Cash).unwrap();
        // Staff cancel the reservation, so that the seat is free for the next customer.
        stage.cancel(id, None, true).unwrap();
    }
    let mut crowded = Stage::of({
        let mut facts = rules::hall(3, 8);
        facts.rules.max_seats_per_customer = Some(1);
        facts
    });
    let seats: Vec<String> = crowded.state.plan.places().map(|place| place.name.to_owned()).collect();
    let from = |seat: &str| Wanted {
        customer: Some(UserId::new()),
        origin: Some(Origin(7)),
        ..Wanted::seats(&[seat])
    };
    for seat in &seats[..10] {
        crowded.reserve_with(from(seat)).unwrap();
    }
    no(ids(crowded.reserve_with(from(&seats[10]))));

    let key = |body| Some(Key { id: [1; 16], body: [body; 16] });
    let keyed = |stage: &mut Stage, body| {
        let block = ShowCommand::Block { seats: vec!["A4".into()], reason: "x".into() }.into();
        refused(stage.submit(CommandRequest {
            command: block,
            by: None,
            key: key(body),
            trace: None,
            from: None,
        }))
    };
    keyed(&mut stage, 1).unwrap();
    no(keyed(&mut stage, 2));

    let lapsed = stage.reserve(names[0], &["A3"]).unwrap();
    stage.pass(600);
    no(stage.start_payment(lapsed, Method::Card).map(|_| ()));
    stage.reserve(names[0], &["A3"]).unwrap();
    stage.pass(600);
    no(ids(stage.reserve(names[0], &["A3"])));
    stage.now = stage.state.starts_at;
    no(ids(stage.reserve(ada, &["A3"])));
    no(stage.cancel(refunded, None, false));
    let (late, _) = {
        let mut late = Stage::new();
        let bought = late.buy(ada, &["A3"]);
        late.now = late.state.starts_at - SignedDuration::from_secs(60);
        (late.cancel(bought.0, None, false), ())
    };
    no(late);

    let mut priced = Stage::of(Created { terms: terms().stored(), ..crate::testing::facts() });
    let children = ["A3", "A4"].map(|seat| (seat.to_owned(), Some("child".to_owned())));
    no(ids(priced.reserve_with(Wanted::new(SeatSelection::Seats(children.into())))));
    let hungry = priced.reserve(ada, &["A3"]).unwrap();
    no(priced.order_items(hungry, &[("caviar", 1)]));
    let mut online_only = terms();
    online_only.categories[0].channels = vec![SalesChannel::Online];
    priced.execute(ShowCommand::ChangeShow(ChangeShow {
        terms: Some(online_only.stored()),
        ..ChangeShow::default()
    }));
    no(
        ids(priced.reserve_with(Wanted::new(SeatSelection::Seats(vec![("A4".into(), Some("child".into()))])))),
    );

    // Declines after 3-D Secure count too, and other failures do not.
    let mut tested = Stage::new();
    let held = tested.reserve(ada, &["A3"]).unwrap();
    for declined in [false, true, true, true, true, true] {
        let payment = tested.start_payment(held, Method::Card).unwrap();
        tested.settle(payment, Outcome::Pending);
        tested.settle(payment, Outcome::Failed { reason: "no".into(), declined });
    }
    no(tested.start_payment(held, Method::Card).map(|_| ()));

    for seat in ["A4", "A3"].repeat(50) {
        tested.change(held, &[seat]).unwrap();
    }
    no(tested.change(held, &["A4"]));

    let stale = ChangeShow { own_runtime_min: Some(90), if_revision: Some(7), ..ChangeShow::default() };
    no(refused(tested.execute(ShowCommand::ChangeShow(stale))));

    let mut busy = Stage::new();
    let reservation = busy.reserve(UserId::new(), &["A3", "A4", "B1", "B2", "B3"]).unwrap();
    for by_staff in [false, true] {
        no(refused(busy.execute(ShowCommand::KeepForCounter { reservation, by_staff, is_only_way: false })));
    }

    let too_new = Decision::Do(vec![Event::ItemsHandedOut { reservation: held }]);
    if let Decision::Refuse(refusal) = too_new.within_version(1) {
        no(Err(refusal));
    }
    seen
}

#[test]
fn every_refusal_is_reached() {
    let seen = story();
    let missing: Vec<usize> =
        (0..KINDS).filter(|wanted| !seen.iter().any(|refusal| kind(refusal) == *wanted)).collect();
    assert!(missing.is_empty(), "{missing:?} of {seen:?}");
}

#[test]
fn every_refusal_has_a_code_that_is_explained() {
    for refusal in story() {
        let description = format!("{refusal:?}");
        let problem = Problem::from(refusal);
        assert!(problem.status.is_client_error(), "{description}");
        // Missing resources and invalid requests use the general error codes.
        let general = ["not-found", "invalid-request", "forbidden"].contains(&problem.code);
        assert!(
            general || PAGE.contains(&format!("`{}`", problem.code)),
            "{description}: `{}`",
            problem.code
        );
    }
}
