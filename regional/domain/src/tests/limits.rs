//! Tests the limits for customers, the duration of holds and the period of sale.

use jiff::Zoned;

use super::*;

fn guest(contact: &str, seats: &[&str]) -> Wanted {
    Wanted { contact: Some(Contact::counted(contact)), ..Wanted::seats(seats) }
}

fn from(origin: u64, seats: &[&str]) -> Wanted {
    Wanted { customer: Some(UserId::new()), origin: Some(Origin(origin)), ..Wanted::seats(seats) }
}

#[test]
fn customers_have_a_seat_limit_and_staff_who_exceed_it_are_recorded() {
    let mut stage = Stage::new();
    let (ada, bob) = (UserId::new(), UserId::new());
    stage.reserve(ada, &["A3", "A4", "B1", "B2"]).unwrap();
    let three = ["A1", "A2", "B3"];
    assert_eq!(stage.reserve(ada, &three).unwrap_err(), Refusal::SeatLimit { limit: 6 });
    let by_bob = Wanted { customer: Some(ada), staff: Some(bob), ..Wanted::seats(&three) };
    let id = stage.reserve_with(by_bob).unwrap();
    let waiver = Waiver { rule: Rule::SeatLimit, by: Some(bob), at: stage.now };
    assert_eq!(stage.reservation(id).waivers, [waiver]);
    // The journal records the waiver.
    let stored = String::from_utf8(encode(stage.journal.last().unwrap())).unwrap();
    assert!(stored.contains(r#""waived":["seat-limit"]"#) && stored.contains(&bob.to_string()), "{stored}");
    // If staff break no rule, there is no waiver.
    let id = stage.reserve_with(Wanted { staff: Some(bob), ..guest("eve@example.org", &["B4"]) }).unwrap();
    assert_eq!(stage.reservation(id).waivers, []);
}

#[test]
fn a_change_by_staff_above_the_limit_records_the_employee() {
    let mut facts = facts();
    facts.rules.max_seats_per_customer = Some(2);
    facts.rules.single_gap_rule = true;
    let mut stage = Stage::of(facts);
    let bob = UserId::new();
    let id = stage.reserve(UserId::new(), &["B1"]).unwrap();
    let seats = ["B1", "B3", "A3"].map(|s| (s.to_owned(), None)).to_vec();
    let mut change = |by_staff| {
        let command =
            ShowCommand::ChangeSeats(ChangeSeats { reservation: id, seats: seats.clone(), by_staff }).into();
        refused(stage.submit(CommandRequest { command, by: Some(bob), key: None, trace: None, from: None }))
    };
    assert_eq!(change(false).unwrap_err(), Refusal::SeatLimit { limit: 2 });
    change(true).unwrap();
    let waived: Vec<Rule> = stage.reservation(id).waivers.iter().map(|w| w.rule).collect();
    assert_eq!(waived, [Rule::SeatLimit, Rule::SingleSeatGap]);
}

/// Otherwise anyone could find out how many seats the owner of an address has, or use up the owner's limit.
#[test]
fn an_unverified_address_counts_toward_no_limit() {
    let mut stage = Stage::new();
    let ada = UserId::new();
    // A partner sells to someone who gives Ada's address. Together with her own seats this exceeds the limit.
    stage.reserve_with(guest("ada@example.org", &["A1", "A2", "A3", "A4"])).unwrap();
    stage
        .reserve_with(Wanted { customer: Some(ada), ..guest("ada@example.org", &["B1", "B2", "B3", "B4"]) })
        .unwrap();
    // A single order has the same limit for guests.
    let mut small = Stage::of(facts_with(|rules| rules.max_seats_per_customer = Some(2)));
    let three = guest("ada@example.org", &["B1", "B2", "B3"]);
    assert_eq!(small.reserve_with(three).unwrap_err(), Refusal::SeatLimit { limit: 2 });
}

/// The customers of a household share an address and are accepted; a hoarder with many accounts is refused.
#[test]
fn one_address_has_as_many_seats_as_ten_customers() {
    let mut facts = rules::hall(6, 8);
    facts.rules.max_seats_per_customer = Some(2);
    let mut stage = Stage::of(facts);
    let names: Vec<String> = stage.state.plan.places().map(|place| place.name.to_owned()).collect();
    for pair in names[..20].chunks(2) {
        stage.reserve_with(from(1, &[&pair[0], &pair[1]])).unwrap();
    }
    let limit = Refusal::AddressLimit { limit: 20 };
    assert_eq!(stage.reserve_with(from(1, &[&names[20]])).unwrap_err(), limit);
    // The limit does not apply to other addresses or to reservations without one. Staff may exceed it, and
    // the waiver names them.
    let moved = stage.reserve_with(from(2, &[&names[20]])).unwrap();
    stage.reserve(UserId::new(), &[&names[21]]).unwrap();
    let staff = stage.reserve_with(Wanted { staff: Some(UserId::new()), ..from(1, &[&names[22]]) }).unwrap();
    assert_eq!(stage.reservation(staff).waivers[0].rule, Rule::AddressLimit);
    stage.change(moved, &[&names[23], &names[24]]).unwrap();
    // A change to equally many seats is allowed. Canceled seats make room for others at the address.
    let first = stage.state.sales.reservations.keys().next().unwrap();
    assert_eq!(stage.change(first, &[&names[0], &names[25]]), Ok(()), "not more seats than before");
    stage.cancel(staff, None, true).unwrap();
    stage.cancel(first, Some(&[&names[25]]), false).unwrap();
    let one_more = stage.reserve_with(from(1, &[&names[26]])).unwrap();
    assert_eq!(stage.change(one_more, &[&names[26], &names[27]]).unwrap_err(), limit);
    // The journal does not contain the address in readable form, only the digest that the caller computed.
    let stored = String::from_utf8(encode(stage.journal.last().unwrap())).unwrap();
    assert!(stored.contains(r#""origin":1"#), "{stored}");
}

/// Tries everything that might extend a hold: changes of seats, declined payments, and a payment that starts
/// at the moment when the last one failed.
#[test]
fn no_command_sequence_extends_a_hold() {
    let mut stage = Stage::new();
    let id = stage.reserve(UserId::new(), &["A3"]).unwrap();
    let deadline = stage.reservation(id).expires_at;
    for turn in 0..10 {
        stage.pass(50);
        let seats = if turn % 2 == 0 { ["A4"] } else { ["A3"] };
        stage.change(id, &seats).unwrap();
        let payment = stage.start_payment(id, Method::Card).unwrap();
        // Five declines would end the attempts, so the later payments fail for another reason.
        stage.settle(payment, Outcome::Failed { reason: "failed".into(), declined: turn < 4 });
        assert_eq!(stage.reservation(id).expires_at, deadline);
    }
    stage.pass(99);
    let payment = stage.start_payment(id, Method::Card).unwrap();
    stage.pass(30);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Reserved, "the payment is pending");
    // The outcome and the next payment arrive in one batch, so the reservation cannot expire between them.
    stage.settle(payment, Outcome::Failed { reason: "card_declined".into(), declined: true });
    assert_eq!(stage.start_payment(id, Method::Card).unwrap_err(), Refusal::ReservationExpired);
    assert_eq!(stage.start_payment(id, Method::Cash).unwrap_err(), Refusal::ReservationExpired);
    assert_eq!(stage.change(id, &["B1"]).unwrap_err(), Refusal::ReservationExpired);
    stage.pass(0);
    assert_eq!(stage.reservation(id).status, ReservationStatus::Expired);
}

/// A customer who starts a new hold whenever the last one ends, for any seat, is refused after some time, so
/// that others can buy.
#[test]
fn a_customer_cannot_hold_seats_indefinitely_without_paying() {
    let mut stage = Stage::new();
    let ada = UserId::new();
    let began = stage.now;
    let (mut tries, mut held_until) = (0, began);
    let until = loop {
        // Alternates between two seats, and between canceling early and letting the hold expire.
        let seat = if tries % 2 == 0 { "A3" } else { "A4" };
        match stage.reserve(ada, &[seat]) {
            Ok(id) => {
                held_until = stage.reservation(id).expires_at.time();
                stage.pass(if tries % 3 == 0 { 400 } else { 600 });
                if stage.reservation(id).status == ReservationStatus::Reserved {
                    stage.cancel(id, None, false).unwrap();
                }
            }
            Err(Refusal::HoldLimit { until, .. }) => break until,
            Err(other) => panic!("{other:?}"),
        }
        tries += 1;
        assert!(tries < 20, "the holds never reach a limit");
    };
    assert!(held_until <= began + SignedDuration::from_secs(3 * 600));
    assert!(until > stage.now);
    // Other customers may reserve immediately, and this one after waiting.
    stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.now = until;
    stage.reserve(ada, &["A4"]).unwrap();
}

/// Holds one seat by turns, each time from a new account, until the show refuses. `take` gets the seat for an account.
/// Returns how long the seat was held in total, and the refusal.
fn by_turns(
    stage: &mut Stage,
    mut take: impl FnMut(&mut Stage) -> Result<ReservationId, Refusal>,
) -> (SignedDuration, Refusal) {
    let began = stage.now;
    for _ in 0..20 {
        match take(stage) {
            Ok(id) => {
                // Cancels shortly before the hold ends, so that the next account takes the seats first.
                stage.pass(590);
                stage.cancel(id, None, false).unwrap();
            }
            Err(refusal) => return (stage.now.duration_since(began), refusal),
        }
    }
    panic!("the same seats are held for ever");
}

#[test]
fn several_accounts_at_one_address_cannot_hold_the_same_seats_for_ever() {
    let mut stage = Stage::new();
    let (held, refusal) = by_turns(&mut stage, |stage| stage.reserve_with(from(1, &["B1", "B2"])));
    assert!(held <= SignedDuration::from_secs(3 * 600), "{held}");
    let Refusal::HoldLimit { until, seats } = refusal else { panic!("{refusal:?}") };
    assert_eq!((seats, until), (vec!["B1".to_owned(), "B2".to_owned()], stage.now + stage.state.plan.hold()));
    // A neighbour behind the same address gets any other seat, also by a request for the best ones.
    let neighbour = stage.reserve_with(from(1, &["B3"])).unwrap();
    let premium = SeatSelection::Best { count: 1, kind: Some(SeatType::Premium), category: None };
    let best = Wanted { customer: Some(UserId::new()), origin: Some(Origin(1)), ..Wanted::new(premium) };
    let best = stage.reserve_with(best).unwrap();
    let seat = stage.state.plan.seat("B4").unwrap();
    assert_eq!(stage.reservation(best).seats[0].seat, seat);
    // Nor does a change of seats lead around the rule.
    let refusal = stage.change(neighbour, &["B1"]).unwrap_err();
    assert_eq!(refusal, Refusal::HoldLimit { until, seats: vec!["B1".into()] });
    // Everyone else gets the seats at once, and this address after one hold time.
    stage.reserve_with(from(2, &["B1"])).unwrap();
    stage.now = until;
    stage.reserve_with(from(1, &["B2"])).unwrap();
}

/// Each account takes other seats by changing its reservation, and leaves the first ones to the next account.
#[test]
fn a_change_of_seats_does_not_hide_that_they_are_held_by_turns() {
    let mut stage = Stage::new();
    let (held, _) = by_turns(&mut stage, |stage| {
        let id = stage.reserve_with(from(1, &["B1"]))?;
        stage.pass(5);
        stage.change(id, &["B2"])?;
        stage.change(id, &["B1"])?;
        Ok(id)
    });
    assert!(held <= SignedDuration::from_secs(3 * 600), "{held}");
}

/// Half of the hall stays available to all others, however many accounts there are behind one address.
#[test]
fn one_address_holds_half_of_the_hall_at_most_and_then_others_there_must_pay_first() {
    let mut stage = Stage::of(rules::hall(4, 5));
    let names: Vec<String> = stage.state.plan.places().map(|place| place.name.to_owned()).collect();
    let seats = |range: std::ops::Range<usize>| names[range].iter().map(String::as_str).collect::<Vec<_>>();
    let first = stage.reserve_with(from(1, &seats(0..4))).unwrap();
    stage.reserve_with(from(1, &seats(4..10))).unwrap();
    let refusal = stage.reserve_with(from(1, &seats(10..11))).unwrap_err();
    assert!(matches!(&refusal, Refusal::HoldLimit { seats, .. } if seats.is_empty()), "{refusal:?}");
    // An office whose people pay can buy all seats.
    let payment = stage.start_payment(first, Method::Card).unwrap();
    stage.settle(payment, Outcome::Completed);
    assert!(matches!(stage.reserve_with(from(1, &seats(10..15))), Err(Refusal::HoldLimit { .. })));
    stage.reserve_with(from(1, &seats(10..14))).unwrap();
    stage.reserve_with(from(2, &seats(16..20))).unwrap();
}

#[test]
fn paying_customers_are_exempt_from_the_hold_limit() {
    let mut stage = Stage::new();
    let ada = UserId::new();
    for seat in ["A3", "A4", "B1"] {
        stage.buy(ada, &[seat]);
        stage.pass(599);
    }
    stage.reserve(ada, &["B2"]).unwrap();
}

#[test]
fn sale_has_a_beginning_and_an_end() {
    let mut stage = Stage::new();
    stage.now = start() - SignedDuration::from_secs(1);
    let refusal = stage.reserve(UserId::new(), &["A3"]).unwrap_err();
    assert_eq!(refusal, Refusal::NotOnSale("the sale has not begun"));
    stage.now = stage.state.plan.facts.starts_at;
    let refusal = stage.reserve(UserId::new(), &["A3"]).unwrap_err();
    assert_eq!(refusal, Refusal::NotOnSale("the show has begun"));
}

/// The sale ends when the cinema's local time reaches the start, also on days when the clocks change, and at
/// 02:30 in the night in which that time occurs twice.
#[test]
fn the_sale_ends_at_the_start_by_the_cinemas_clock_on_days_when_clocks_change() {
    for (local, utc) in [
        ("2027-03-28T01:59:59+01:00[Europe/Berlin]", "2027-03-28T00:59:59Z"),
        ("2027-03-28T03:00:00+02:00[Europe/Berlin]", "2027-03-28T01:00:00Z"),
        ("2027-03-28T20:15:00+02:00[Europe/Berlin]", "2027-03-28T18:15:00Z"),
        ("2027-10-31T02:30:00+02:00[Europe/Berlin]", "2027-10-31T00:30:00Z"),
        ("2027-10-31T02:30:00+01:00[Europe/Berlin]", "2027-10-31T01:30:00Z"),
        ("2027-10-31T20:15:00+01:00[Europe/Berlin]", "2027-10-31T19:15:00Z"),
    ] {
        let wall: Zoned = local.parse().unwrap();
        let mut facts = facts();
        facts.starts_at = utc.parse().unwrap();
        let mut stage = Stage::of(facts);
        stage.now = wall.timestamp() - SignedDuration::from_secs(1);
        stage.reserve(UserId::new(), &["A3"]).unwrap_or_else(|no| panic!("{local}: {no:?}"));
        stage.now = wall.timestamp();
        let refusal = stage.reserve(UserId::new(), &["A4"]).unwrap_err();
        assert_eq!(refusal, Refusal::NotOnSale("the show has begun"), "{local}");
    }
}
