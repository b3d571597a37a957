//! The rights to cancel beyond the refund tiers: after a change of time, in a canceled show, and for free tickets.

use super::*;
use crate::Obstacle;

const CLOSED: Result<(), Refusal> = Err(Refusal::RefundWindowClosed);

fn with_terms() -> Stage {
    Stage::of(Created { terms: Some(Box::new(terms())), ..facts() })
}

fn start_in(stage: &mut Stage, minutes: i64) {
    let starts_at = Some(stage.now + SignedDuration::from_mins(minutes));
    stage.execute(ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }));
}

fn kept(stage: &Stage, id: ReservationId) -> i64 {
    stage.state.sales.paid_minor(stage.reservation(id))
}

#[test]
fn tickets_bought_before_a_change_of_time_are_refunded_with_all_fees() {
    // In the tier of 50 %, after the last tier, in that of 100 %, and later than before.
    for minutes in [100, 10, 300, 3_000] {
        let mut stage = with_terms();
        let (early, _) = stage.buy(UserId::new(), &["A3", "B1"]);
        start_in(&mut stage, minutes);
        let (late, _) = stage.buy(UserId::new(), &["A4"]);
        stage.cancel(early, Some(&["B1"]), false).unwrap();
        assert_eq!(kept(&stage, early), 1_000 + 50 + 90, "{minutes}");
        stage.cancel(early, None, false).unwrap();
        assert_eq!(kept(&stage, early), 0, "{minutes}");
        let kept_of_late = stage.cancel(late, None, false).map(|()| kept(&stage, late));
        let expected = match minutes {
            10 => Err(Refusal::RefundWindowClosed),
            100 => Ok(550),
            _ => Ok(50),
        };
        assert_eq!((kept_of_late, faults(&stage)), (expected, Vec::new()), "{minutes}");
    }
}

#[test]
fn the_right_lasts_until_the_latest_start_that_the_customer_was_told() {
    let mut stage = with_terms();
    let [first, second] = ["A3", "A4"].map(|seat| stage.buy(UserId::new(), &[seat]).0);
    start_in(&mut stage, 120);
    let [third, fourth] = ["B1", "B2"].map(|seat| stage.buy(UserId::new(), &[seat]).0);
    start_in(&mut stage, 60);
    stage.pass(120 * 60 - 1);
    assert_eq!(stage.cancel(third, None, false), Ok(()));
    stage.pass(1);
    assert_eq!((stage.cancel(fourth, None, false), stage.cancel(first, None, false)), (CLOSED, Ok(())));
    stage.pass(22 * 3_600);
    assert_eq!(stage.cancel(second, None, false), CLOSED);
}

#[test]
fn the_right_covers_holds_and_a_change_back_but_no_used_ticket() {
    let mut stage = with_terms();
    let held = stage.reserve(UserId::new(), &["A3"]).unwrap();
    let (used, _) = stage.buy(UserId::new(), &["A4"]);
    start_in(&mut stage, 30);
    start_in(&mut stage, 24 * 60);
    let payment = stage.start_payment(held, Method::Card).unwrap();
    stage.settle(payment, Outcome::Completed);
    stage.pass(24 * 3_600 - 60);
    let ticket = stage.ticket(used);
    stage.execute(ShowCommand::CheckIn(CheckIn { ticket, nonce: "1".into(), at: None, force: false }));
    assert_eq!(stage.cancel(used, None, false), Err(Refusal::WrongState(Obstacle::TicketUsed)));
    stage.cancel(held, None, false).unwrap();
    assert_eq!(kept(&stage, held), 0);
}

#[test]
fn another_time_zone_and_a_canceled_show_give_the_right_but_another_title_does_not() {
    let correct = |title: Option<&str>, zone: Option<&str>| {
        let (title, time_zone) = (title.map(Into::into), zone.map(Into::into));
        ShowCommand::CorrectFacts(CorrectableFacts { title, time_zone, ..CorrectableFacts::default() })
    };
    for (change, expected) in [
        (correct(None, Some("Europe/London")), Ok(0)),
        (ShowCommand::CancelShow { reason: "flood".into() }, Ok(0)),
        (correct(Some("Oz"), None), Err(Refusal::RefundWindowClosed)),
    ] {
        let mut stage = with_terms();
        let (order, _) = stage.buy(UserId::new(), &["A3"]);
        stage.execute(change);
        stage.pass(24 * 3_600 - 60);
        assert_eq!(stage.cancel(order, None, false).map(|()| kept(&stage, order)), expected);
    }
}

#[test]
fn a_free_ticket_can_be_given_back_until_the_start() {
    let mut facts = Created { terms: Some(Box::new(terms())), rules: Rules::default(), ..facts() };
    facts.prices.iter_mut().filter(|price| price.seat_type == SeatType::Premium).for_each(|p| p.amount = 0);
    let mut stage = Stage::of(facts);
    let [alone, late] = ["B1", "B2"].map(|seat| stage.buy(UserId::new(), &[seat]).0);
    let (mixed, _) = stage.buy(UserId::new(), &["A3", "B3"]);
    let with_food = stage.reserve(UserId::new(), &["B4"]).unwrap();
    stage.order_items(with_food, &[("popcorn", 1)]).unwrap();
    let payment = stage.start_payment(with_food, Method::Card).unwrap();
    stage.settle(payment, Outcome::Completed);

    stage.pass(24 * 3_600 - 90 * 60);
    assert_eq!((stage.cancel(alone, None, false), stage.seat("B1")), (Ok(()), SeatStatus::Free));
    assert_eq!(stage.cancel(mixed, None, false), CLOSED);
    stage.cancel(mixed, Some(&["B3"]), false).unwrap();
    stage.cancel(with_food, None, false).unwrap();
    assert_eq!((kept(&stage, mixed), kept(&stage, with_food)), (1_000 + 50 + 90, 0));
    stage.pass(90 * 60);
    assert_eq!((stage.cancel(late, None, false), faults(&stage)), (CLOSED, Vec::new()));
}
