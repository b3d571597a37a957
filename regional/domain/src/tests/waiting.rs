//! The waiting list.

use super::*;
use crate::waiting::{Application, Progress, WaitingCommand, WaitingEvent, Wish};

pub(super) const FORMAT_1_WAITING: &str = include_str!("format_1_waiting.jsonl");

/// With the orders of A3 and A4, of B1 and B2, and of B3 and B4. The wheelchair place and its companion seat are free.
fn sold_out() -> (Stage, [ReservationId; 3]) {
    let mut stage = Stage::new();
    let orders = [["A3", "A4"], ["B1", "B2"], ["B3", "B4"]].map(|seats| stage.buy(UserId::new(), &seats).0);
    (stage, orders)
}

fn apply(stage: &mut Stage, customer: UserId, wish: Wish, origin: Option<Origin>) -> Result<(), Refusal> {
    let application = Application { customer, wish, origin, reference: "WAIT".into(), chance: 1 };
    refused(stage.execute(ShowCommand::Waiting(WaitingCommand::Join(application))))
}

fn seats(seats: u8) -> Wish {
    Wish { seats, wheelchair: false }
}

fn join(stage: &mut Stage, count: u8) -> UserId {
    let customer = UserId::new();
    apply(stage, customer, seats(count), None).unwrap();
    customer
}

fn queue(stage: &Stage) -> Vec<UserId> {
    stage.state.waiting.queue().map(|entry| entry.application.customer).collect()
}

fn offer(stage: &Stage, customer: UserId) -> ReservationId {
    let Progress::Offered(id) = stage.state.waiting.of(customer).unwrap().progress else {
        panic!("no offer")
    };
    id
}

fn offered(stage: &Stage, customer: UserId) -> Vec<&str> {
    let lines = stage.reservation(offer(stage, customer)).seats.iter();
    lines.map(|line| stage.state.plan.place(line.seat).name).collect()
}

#[test]
fn returned_seats_go_to_the_first_entry_that_they_serve_and_on_after_a_refusal_or_a_lapse() {
    let (mut stage, [order, ..]) = sold_out();
    let [large, first, second, third, fourth] = [3, 2, 2, 1, 1].map(|count| join(&mut stage, count));
    stage.cancel(order, None, false).unwrap();
    assert_eq!(offered(&stage, first), ["A3", "A4"]);
    assert_eq!(stage.state.sales.next_deadline(), Some(stage.now + SignedDuration::from_hours(6)));
    assert_eq!(stage.reserve(UserId::new(), &["A3"]), Err(Refusal::SeatsUnavailable(vec!["A3".into()])));
    assert_eq!(stage.change(offer(&stage, first), &["A1", "A3", "A4"]), Err(Refusal::SeatLimit { limit: 2 }));

    stage.pass(3_600);
    stage.cancel(offer(&stage, first), None, false).unwrap();
    assert_eq!(offered(&stage, second), ["A3", "A4"]);
    stage.reserve(first, &["A1"]).expect("a refused offer is no repeated hold");

    stage.restore_from_snapshot();
    stage.pass(6 * 3_600);
    assert_eq!([offered(&stage, third), offered(&stage, fourth)], [["A4"], ["A3"]]);
    assert_eq!(queue(&stage), [large]);
    assert!(stage.equals_replay());
    assert_eq!(faults(&stage), []);
}

#[test]
fn fewer_seats_keep_the_place_and_more_seats_lose_it() {
    let (mut stage, _) = sold_out();
    let [first, second] = [3, 2].map(|count| join(&mut stage, count));
    apply(&mut stage, first, seats(2), None).unwrap();
    assert_eq!(queue(&stage), [first, second]);
    apply(&mut stage, first, seats(4), None).unwrap();
    assert_eq!(queue(&stage), [second, first]);
}

#[test]
fn a_wheelchair_place_goes_only_to_somebody_who_needs_it() {
    let (mut stage, _) = sold_out();
    let (order, _) = stage.buy(UserId::new(), &["A1", "A2"]);
    let (other, customer) = (join(&mut stage, 1), UserId::new());
    apply(&mut stage, customer, Wish { seats: 2, wheelchair: true }, None).unwrap();
    stage.cancel(order, None, false).unwrap();
    assert_eq!((offered(&stage, customer), queue(&stage)), (vec!["A1", "A2"], vec![other]));
}

#[test]
fn a_paused_canceled_or_begun_show_makes_no_offers() {
    let endings: [fn(&mut Stage); 3] = [
        |stage| drop(stage.execute(ShowCommand::Waiting(WaitingCommand::Pause(true)))),
        |stage| drop(stage.execute(ShowCommand::CancelShow { reason: "x".into() })),
        |stage| stage.pass(24 * 3_600),
    ];
    for (n, end) in endings.into_iter().enumerate() {
        let (mut stage, [order, ..]) = sold_out();
        let customer = join(&mut stage, 2);
        end(&mut stage);
        apply(&mut stage, UserId::new(), seats(1), None).unwrap_err();
        stage.cancel(order, None, true).unwrap();
        assert_eq!(queue(&stage), [customer]);
        stage.execute(ShowCommand::Waiting(WaitingCommand::Pause(false)));
        assert_eq!((queue(&stage).is_empty(), faults(&stage)), (n == 0, vec![]));
    }
}

#[test]
fn the_list_is_limited_for_a_customer_an_address_and_a_show() {
    let (mut stage, _) = sold_out();
    let (customer, no) = (UserId::new(), |obstacle| Err(Refusal::WrongState(obstacle)));
    assert_eq!(apply(&mut stage, customer, seats(7), None), no(Obstacle::NoSuchSeats));
    assert_eq!(apply(&mut stage, customer, seats(11), None), Err(Refusal::SeatLimit { limit: 10 }));
    for _ in 0..5 {
        apply(&mut stage, customer, seats(1), None).unwrap();
        stage.execute(ShowCommand::Waiting(WaitingCommand::Leave(customer)));
    }
    assert_eq!(apply(&mut stage, customer, seats(1), None), no(Obstacle::JoinedTooOften));
    for (origin, room, obstacle) in
        [(Some(Origin(1)), 10, Obstacle::JoinedTooOften), (None, 490, Obstacle::WaitingListFull)]
    {
        for _ in 0..room {
            apply(&mut stage, UserId::new(), seats(1), origin).unwrap();
        }
        assert_eq!(apply(&mut stage, UserId::new(), seats(1), origin), no(obstacle));
    }
}

#[test]
fn the_ledger_finds_a_missing_offer_and_a_skipped_customer() {
    let (mut stage, [order, ..]) = sold_out();
    let [first, second] = [2, 2].map(|count| join(&mut stage, count));
    stage.cancel(order, None, false).unwrap();
    let mut record = stage.journal.last_mut().unwrap().pop().unwrap();
    assert_eq!(
        faults(&stage),
        [(ledger::Fault::Waiting, format!("seats are on sale for which {first} waits"))]
    );

    let [Event::Reserved { customer, reservation, .. }, Event::Waiting(event)] = &mut record.events[..]
    else {
        panic!("no offer")
    };
    (*customer, **event) =
        (Some(second), WaitingEvent::Offered { customer: second, reservation: *reservation });
    stage.journal.last_mut().unwrap().push(record);
    assert_eq!(
        faults(&stage),
        [(ledger::Fault::Waiting, format!("{second} gets an offer, and {first} is skipped"))]
    );
}

#[test]
fn a_waiting_list_in_format_1_still_folds() {
    let list = super::samples::folded(FORMAT_1_WAITING).waiting;
    let [left, offered] = &list.entries[..] else { panic!("two") };
    assert_eq!((left.progress, left.application.wish), (Progress::Left, Wish { seats: 2, wheelchair: true }));
    assert!(matches!(offered.progress, Progress::Offered(id) if list.offered(id) == Some(1)));
    assert!(list.is_paused);
}
