//! Tests that one buyer cannot take a whole hall, grow a journal without end, or test card after card.

use types::{GiftCodeId, RedemptionId};

use super::*;
use crate::vouchers::{Discount, DiscountType, VoucherCommand};

fn hall(rows: u8, seats: u16, limit: Option<u32>) -> Stage {
    let mut facts = facts_with(|rules| rules.max_seats_per_customer = limit);
    let row = |row: u8| {
        let seats = (1..=seats).map(|number| PlanSeat::new(number, SeatType::Standard)).collect();
        PlanRow::new(format!("{}{}", char::from(b'A' + row / 26), char::from(b'A' + row % 26)), seats)
    };
    facts.rows = (0..rows).map(row).collect();
    Stage::of(facts)
}

fn best(customer: UserId, origin: Option<u64>, count: usize) -> Wanted {
    Wanted { customer: Some(customer), origin: origin.map(Origin), ..Wanted::best(count) }
}

fn decline(stage: &mut Stage, id: ReservationId) -> Result<(), Refusal> {
    let payment = stage.start_payment(id, Method::Card)?;
    stage.settle(payment, Outcome::Failed { reason: "card_declined".into(), declined: true });
    Ok(())
}

/// Holds a seat, has a card declined and cancels, until the show refuses. Returns the number of declines.
fn test_cards(stage: &mut Stage, buyer: impl Fn() -> Wanted) -> usize {
    let is_declined = |_: &usize| {
        let id = stage.reserve_with(buyer()).unwrap();
        let result = decline(stage, id);
        stage.cancel(id, None, false).unwrap();
        assert!(matches!(result, Ok(()) | Err(Refusal::TooManyDeclines { retry_after_secs: 3_600 })));
        result.is_ok()
    };
    (0..50).take_while(is_declined).count()
}

#[test]
fn without_a_limit_of_the_show_a_customer_holds_a_bounded_number_of_unpaid_seats() {
    for (rows, seats, limit) in [(12, 20, 40), (5, 10, 25), (2, 7, 10)] {
        let (mut stage, ada) = (hall(rows, seats, None), UserId::new());
        let refusal = Err(Refusal::SeatLimit { limit: u32::try_from(limit).unwrap() });
        assert_eq!(stage.reserve_with(best(ada, None, limit + 1)), refusal);
        let first = stage.reserve_with(best(ada, None, limit - 1)).unwrap();
        let second = stage.reserve(ada, &["AA1"]).unwrap();
        assert_eq!(stage.reserve_with(best(ada, None, 1)), refusal);
        assert_eq!(stage.change(second, &["AA1", "AA2"]), refusal.map(|_| ()));
        // Paid seats do not count.
        stage.start_payment(first, Method::Cash).unwrap();
        stage.reserve_with(best(ada, None, 4)).unwrap();
    }
    // A cinema that wants larger holds says so, and a partner sells to groups.
    hall(12, 20, Some(100)).reserve_with(best(UserId::new(), Some(1), 100)).unwrap();
    hall(12, 20, None).reserve_with(Wanted { origin: Some(Origin(1)), ..Wanted::best(100) }).unwrap();
}

#[test]
fn the_share_of_an_address_includes_the_new_seats_and_the_customers_own() {
    let (mut stage, ada) = (hall(7, 12, Some(10)), UserId::new());
    for _ in 0..4 {
        stage.reserve_with(best(UserId::new(), Some(1), 10)).unwrap();
    }
    let is_refused = |result: Result<(), Refusal>| matches!(result, Err(Refusal::HoldLimit { .. }));
    assert!(is_refused(stage.reserve_with(best(ada, Some(1), 3)).map(|_| ())));
    let held = stage.reserve_with(best(ada, Some(1), 2)).unwrap();
    assert!(is_refused(stage.reserve_with(best(ada, Some(1), 1)).map(|_| ())));
    assert!(is_refused(stage.change(held, &["AA1", "AA2", "AA3"])));
    assert_eq!(stage.state.sales.seats_from(Some(Origin(1))), 42);
}

#[test]
fn seats_food_and_vouchers_together_change_a_hundred_times() {
    let mut stage = Stage::of(Created { terms: terms().stored(), ..facts() });
    let id = stage.reserve(UserId::new(), &["A3"]).unwrap();
    let voucher = |stage: &mut Stage| {
        let (show, now) = (stage.state.id(), stage.now);
        refused(stage.execute(ShowCommand::Voucher(VoucherCommand::Request {
            id: RedemptionId::new(show, now, stage.journal.len() as u32),
            reservation: id,
            voucher: GiftCodeId::new(facts().cinema.book(), now, 1),
            discount: Discount { kind: DiscountType::Percent, value: 10 },
        })))
    };
    for turn in 0..33 {
        stage.change(id, &[["A4", "A3"][turn % 2]]).unwrap();
        stage.order_items(id, &[(["cola", "popcorn"][turn % 2], 1)]).unwrap();
        voucher(&mut stage).unwrap();
    }
    stage.order_items(id, &[]).unwrap();
    let refusal = Err(Refusal::TooManyChanges { retry_after_secs: 600 });
    assert_eq!(stage.change(id, &["B1"]), refusal);
    assert_eq!(stage.order_items(id, &[("cola", 2)]), refusal);
    assert_eq!(voucher(&mut stage), refusal);
    // What changes nothing is no change, and the customer can still pay.
    assert_eq!((stage.order_items(id, &[]), stage.change(id, &["A4"])), (Ok(()), Ok(())));
    stage.start_payment(id, Method::Card).unwrap();
}

#[test]
fn a_reservation_has_a_bounded_number_of_failed_payments() {
    for (is_abandoned, limit) in [(true, 20), (false, 200)] {
        let mut stage = Stage::new();
        let id = stage.reserve(UserId::new(), &["A3"]).unwrap();
        for _ in 0..limit {
            let payment = stage.start_payment(id, Method::Card).unwrap();
            if is_abandoned {
                stage.settle(payment, Outcome::Pending);
            }
            stage.settle(payment, Outcome::Failed { reason: "other".into(), declined: false });
        }
        assert_eq!(
            stage.start_payment(id, Method::Card),
            Err(Refusal::TooManyChanges { retry_after_secs: 600 })
        );
        stage.start_payment(id, Method::Cash).unwrap();
    }
}

#[test]
fn declines_count_for_an_hour_by_account_and_by_address() {
    let (mut stage, ada) = (hall(2, 7, None), UserId::new());
    assert_eq!(test_cards(&mut stage, || best(ada, None, 1)), 10);
    assert_eq!(test_cards(&mut stage, || best(ada, Some(2), 1)), 0, "another address does not help");
    assert_eq!(test_cards(&mut stage, || best(UserId::new(), Some(1), 1)), 30);
    let of_partner = || Wanted { origin: Some(Origin(3)), ..Wanted::best(1) };
    assert_eq!(test_cards(&mut stage, of_partner), 50, "one guest cannot stop a partner's sales");
    stage.pass(3_600);
    assert_eq!(test_cards(&mut stage, || best(ada, Some(1), 1)), 10);
}

/// A search that compared every free seat with every chosen one in each step would not end within hours.
#[test]
fn the_search_for_many_seats_takes_one_pass_for_each() {
    let stage = hall(100, 50, None);
    let mut seats = best_seats(&stage.state, 2_500, None, "adult").unwrap();
    seats.dedup();
    assert_eq!(seats.len(), 2_500);
    assert!(seats.contains(&best_seats(&stage.state, 1, None, "adult").unwrap()[0]));
}
