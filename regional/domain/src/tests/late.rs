//! Sales after the start, delays, and reservations that are paid at the counter.

use super::samples::folded;
use super::*;
use crate::Obstacle;

pub(super) const FORMAT_1_COUNTER: &str = include_str!("format_1_counter.jsonl");

fn at(stage: &Stage, minutes_after_start: i64) -> Timestamp {
    stage.state.starts_at + SignedDuration::from_mins(minutes_after_start)
}

fn go_to(stage: &mut Stage, minutes_after_start: i64) {
    stage.now = at(stage, minutes_after_start);
    stage.pass(0);
}

fn by_staff(stage: &mut Stage, seats: &[&str]) -> Result<ReservationId, Refusal> {
    stage.reserve_with(Wanted { staff: Some(UserId::new()), ..Wanted::seats(seats) })
}

fn keep(stage: &mut Stage, reservation: ReservationId, by_staff: bool) -> Result<(), Refusal> {
    refused(stage.execute(ShowCommand::KeepForCounter { reservation, by_staff, is_only_way: false }))
}

fn by_telephone(stage: &mut Stage, seats: &[&str]) -> ReservationId {
    let id = by_staff(stage, seats).unwrap();
    keep(stage, id, true).unwrap();
    id
}

#[test]
fn a_delay_and_a_kept_reservation_in_format_1_still_fold() {
    let show = folded(FORMAT_1_COUNTER);
    assert!(show.sales.reservations.values().next().unwrap().waits_for_counter());
    assert_eq!((show.delay_min, show.sales.next_deadline()), (15, "2027-03-02T11:45:00Z".parse().ok()));
}

#[test]
fn staff_sell_a_show_of_the_first_release_until_its_film_ends() {
    let mut stage = Stage::new();
    (stage.state, stage.version) = (folded(FORMAT_1.lines().next().unwrap()), 1);
    go_to(&mut stage, 102);
    let id = by_staff(&mut stage, &["A3"]).unwrap();
    stage.start_payment(id, Method::Cash).unwrap();
    assert_eq!(stage.seat("A3"), SeatStatus::Sold);
    assert_eq!(stage.reserve(UserId::new(), &["A4"]), Err(Refusal::NotOnSale("the show has begun")));
    go_to(&mut stage, 103);
    assert_eq!(by_staff(&mut stage, &["A4"]), Err(Refusal::NotOnSale("the sale has ended")));
}

#[test]
fn a_delay_moves_the_ends_of_sale_and_not_the_start() {
    let mut stage = Stage::new();
    go_to(&mut stage, 5);
    refused(stage.execute(ShowCommand::Delay { minutes: 20 })).unwrap();
    assert_eq!(stage.execute(ShowCommand::Delay { minutes: 20 }), Decision::Already);
    assert_eq!(stage.state.starts_at, facts().starts_at);
    let ends = [SalesChannel::Online, SalesChannel::Counter].map(|channel| stage.state.sale_ends_at(channel));
    assert_eq!(ends, [at(&stage, 20), at(&stage, 123)]);
    go_to(&mut stage, 123);
    assert_eq!(
        refused(stage.execute(ShowCommand::Delay { minutes: 30 })),
        Err(Refusal::WrongState(Obstacle::ShowOver))
    );
}

#[test]
fn kept_seats_count_for_the_quota_until_they_are_paid_or_return_to_sale() {
    let mut stage = Stage::new();
    let paid = by_telephone(&mut stage, &["B1", "B2", "B3"]);
    let forgotten = by_staff(&mut stage, &["A3", "A4"]).unwrap();
    assert_eq!(keep(&mut stage, forgotten, true), Err(Refusal::CounterQuotaReached { left: 1 }));
    let five = ["A1", "B1", "B2", "B3", "B4"];
    assert_eq!(stage.change(paid, &five), Err(Refusal::CounterQuotaReached { left: 1 }));
    stage.start_payment(paid, Method::Cash).unwrap();
    keep(&mut stage, forgotten, true).unwrap();
    go_to(&mut stage, -31);
    assert_eq!(stage.seat("A3"), SeatStatus::Held);
    go_to(&mut stage, -30);
    assert_eq!([stage.seat("A3"), stage.seat("B1")], [SeatStatus::Free, SeatStatus::Sold]);
    let late = by_staff(&mut stage, &["A3"]).unwrap();
    assert_eq!(keep(&mut stage, late, true), Err(Refusal::CounterNotOffered("the show begins too soon")));
    assert_eq!(faults(&stage), []);
}

#[test]
fn a_customer_keeps_ten_seats_and_can_still_hold_others() {
    let mut facts = facts_with(|rules| rules.max_seats_per_customer = None);
    facts.rows = vec![PlanRow::new("A", (1..=40).map(|n| PlanSeat::new(n, SeatType::Standard)).collect())];
    let pay_at_counter = Some(PayAtCounter { online: true, ..PayAtCounter::default() });
    facts.terms = Terms { pay_at_counter, ..Terms::default() }.stored();
    let (mut stage, customer) = (Stage::of(facts), Some(UserId::new()));
    let ten = stage.reserve_with(Wanted { customer, ..Wanted::best(10) }).unwrap();
    keep(&mut stage, ten, false).unwrap();
    stage.pass(3_600);
    let one = stage.reserve_with(Wanted { customer, ..Wanted::best(1) }).unwrap();
    assert_eq!(keep(&mut stage, one, false), Err(Refusal::SeatLimit { limit: 10 }));
    keep(&mut stage, one, true).unwrap();
}

#[test]
fn the_deadline_follows_the_start_but_ends_no_pending_payment() {
    let mut stage = Stage::new();
    let id = by_telephone(&mut stage, &["A3"]);
    let payment = stage.start_payment(id, Method::Card).unwrap();
    let after_a_hold = stage.now + SignedDuration::from_mins(10);
    assert_eq!(
        work::payment_deadline(&stage.state.sales, &stage.state.sales.payments[&payment]),
        after_a_hold
    );
    let starts_at = Some(at(&stage, 60));
    stage.execute(ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }));
    assert_eq!(stage.state.sales.next_deadline(), None);
    stage.settle(payment, Outcome::Failed { reason: "declined".into(), declined: true });
    assert_eq!(stage.state.sales.next_deadline(), Some(at(&stage, -30)));
    let starts_at = Some(stage.now + SignedDuration::from_mins(20));
    stage.execute(ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }));
    assert_eq!(stage.state.sales.next_deadline(), Some(after_a_hold));
}
