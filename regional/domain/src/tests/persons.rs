//! The limits that holds, reservations for the counter and the waiting list share.

use super::*;
use crate::waiting::{Application, WaitingCommand, Wish};

/// A hall of 100 seats whose shop offers the counter.
fn hall(limit: Option<u32>) -> Stage {
    let mut facts = facts_with(|rules| rules.max_seats_per_customer = limit);
    facts.rows = vec![PlanRow::new("A", (1..=100).map(|n| PlanSeat::new(n, SeatType::Standard)).collect())];
    let pay_at_counter = Some(PayAtCounter { online: true, ..PayAtCounter::default() });
    facts.terms = Terms { pay_at_counter, ..Terms::default() }.stored();
    Stage::of(facts)
}

fn accounts<const N: usize>() -> [UserId; N] {
    [(); N].map(|()| UserId::new())
}

fn link(stage: &mut Stage, account: UserId, others: &[UserId]) -> Decision {
    stage.execute(ShowCommand::LinkAccounts { account, others: others.to_vec() })
}

fn hold(stage: &mut Stage, customer: UserId, network: u64, seats: usize) -> ReservationId {
    let (customer, origin) = (Some(customer), Some(Origin(network)));
    stage.reserve_with(Wanted { customer, origin, ..Wanted::best(seats) }).unwrap()
}

fn for_caller(stage: &mut Stage, seats: usize) -> ReservationId {
    stage.reserve_with(Wanted { staff: Some(UserId::new()), ..Wanted::best(seats) }).unwrap()
}

fn keep(stage: &mut Stage, reservation: ReservationId, by_staff: bool) -> Result<(), Refusal> {
    refused(stage.execute(ShowCommand::KeepForCounter { reservation, by_staff, is_only_way: false }))
}

fn reserve(stage: &mut Stage, customer: UserId, network: u64, seats: usize) -> Result<(), Refusal> {
    let id = hold(stage, customer, network, seats);
    keep(stage, id, false)
}

fn join(stage: &mut Stage, customer: UserId, network: u64, seats: u8) -> Result<(), Refusal> {
    let (wish, origin) = (Wish { seats, wheelchair: false }, Some(Origin(network)));
    let application = Application { customer, wish, origin, reference: "WAIT".into(), chance: 1 };
    refused(stage.execute(ShowCommand::Waiting(WaitingCommand::Join(application))))
}

#[test]
fn holds_do_not_come_back_as_offers() {
    let mut stage = hall(None);
    for_caller(&mut stage, 50);
    let (guests, [sixth, accomplice]) = (accounts::<5>(), accounts());
    let holds = guests.map(|guest| hold(&mut stage, guest, 1, 10));
    link(&mut stage, sixth, &guests);
    for guest in guests.into_iter().chain([sixth]) {
        assert_eq!(join(&mut stage, guest, 2, 10), Err(Refusal::WrongState(Obstacle::HoldsSeats)));
    }
    assert!(matches!(join(&mut stage, accomplice, 1, 10), Err(Refusal::HoldLimit { .. })));
    for id in holds {
        stage.cancel(id, None, false).unwrap();
    }
    assert_eq!((stage.state.counts()[0], faults(&stage)), (50, vec![]));
}

#[test]
fn a_person_has_one_entry_and_five_turns() {
    let mut stage = hall(None);
    for_caller(&mut stage, 100);
    let guests = accounts::<6>();
    for pair in guests.windows(2) {
        link(&mut stage, pair[1], &pair[..1]);
        join(&mut stage, pair[0], 1, 2).unwrap();
        assert_eq!(join(&mut stage, pair[1], 2, 2), Err(Refusal::WrongState(Obstacle::AlreadyWaiting)));
        stage.execute(ShowCommand::Waiting(WaitingCommand::Leave(pair[0])));
    }
    stage.restore_from_snapshot();
    assert_eq!(link(&mut stage, guests[2], &guests), Decision::Already);
    assert_eq!(join(&mut stage, guests[5], 2, 2), Err(Refusal::WrongState(Obstacle::JoinedTooOften)));
    assert!(stage.equals_replay());
}

#[test]
fn a_network_gets_offers_for_half_of_the_hall_and_more_as_it_pays() {
    let mut stage = hall(None);
    let (all, crowd, other) = (for_caller(&mut stage, 100), accounts::<10>(), UserId::new());
    for customer in crowd {
        join(&mut stage, customer, 1, 10).unwrap();
    }
    join(&mut stage, other, 2, 3).unwrap();
    stage.cancel(all, None, true).unwrap();
    assert_eq!([1, 2].map(|network| stage.state.sales.seats_from(Some(Origin(network)))), [50, 3]);
    let offer = stage.state.sales.of_customer(Some(crowd[0])).next().unwrap().id;
    stage.start_payment(offer, Method::Cash).unwrap();
    assert_eq!([5, 6].map(|place| stage.state.sales.seats_of(Some(crowd[place]))), [10, 0]);
    assert_eq!(faults(&stage), []);
}

#[test]
fn a_person_keeps_ten_seats_in_all_ways_together() {
    let (mut stage, [first, second]) = (hall(None), accounts());
    let too_many = Err(Refusal::SeatLimit { limit: 10 });
    link(&mut stage, first, &[second]);
    let small = stage.reserve(first, &["A1"]).unwrap();
    keep(&mut stage, small, false).unwrap();
    reserve(&mut stage, second, 1, 9).unwrap();
    assert_eq!(reserve(&mut stage, second, 2, 1), too_many);
    assert_eq!(stage.change(small, &["A1", "A2"]), too_many);

    let mut stage = hall(None);
    link(&mut stage, first, &[second]);
    let most = for_caller(&mut stage, 95);
    join(&mut stage, first, 1, 8).unwrap();
    assert_eq!(reserve(&mut stage, second, 2, 3), too_many);
    stage.cancel(most, None, true).unwrap();
    assert_eq!(reserve(&mut stage, second, 2, 3), too_many);
    reserve(&mut stage, second, 2, 2).unwrap();
    let offer = stage.state.sales.of_origin(Some(Origin(1))).next().unwrap().id;
    keep(&mut stage, offer, false).unwrap();
}

#[test]
fn the_limit_of_a_show_counts_all_accounts_of_a_person() {
    let (mut stage, [first, second]) = (hall(Some(3)), accounts());
    stage.buy(first, &["A1", "A2"]);
    let held = hold(&mut stage, second, 1, 2);
    stage.version = 3;
    assert_eq!(link(&mut stage, second, &[first]), Decision::Refuse(Refusal::UpgradeNotFinished));
    stage.version = 4;
    link(&mut stage, second, &[first]);
    assert_eq!(keep(&mut stage, held, false), Err(Refusal::SeatLimit { limit: 3 }));
    assert_eq!(stage.reserve(first, &["A3"]), Err(Refusal::SeatLimit { limit: 3 }));
}

#[test]
fn a_network_leaves_quota_to_others_and_the_shop_to_staff() {
    let mut stage = hall(None);
    for (network, seats, expected) in [
        (1, 10, Ok(())),
        (1, 10, Ok(())),
        (1, 6, Err(Refusal::AddressLimit { limit: 25 })),
        (1, 5, Ok(())),
        (2, 10, Ok(())),
        (3, 6, Err(Refusal::CounterQuotaReached { left: 5 })),
        (3, 5, Ok(())),
    ] {
        assert_eq!(reserve(&mut stage, UserId::new(), network, seats), expected);
    }
    let called = for_caller(&mut stage, 10);
    keep(&mut stage, called, true).unwrap();
    let bought = hold(&mut stage, UserId::new(), 1, 4);
    stage.start_payment(bought, Method::Card).unwrap();
    assert_eq!(faults(&stage), []);
}

#[test]
fn a_release_frees_only_unpaid_seats() {
    let (mut stage, erased) = (hall(None), UserId::new());
    for reservation in [stage.buy(erased, &["A1"]).0, stage.reserve(erased, &["A2"]).unwrap()] {
        let refund = stage.refund_id();
        stage.execute(ShowCommand::Release { reservation, refund });
    }
    assert_eq!([stage.seat("A1"), stage.seat("A2")], [SeatStatus::Sold, SeatStatus::Free]);
    assert_eq!(faults(&stage), []);
}
