//! Vouchers that move along to other seats, and that last longer when the cinema takes their tickets back.

use types::RedemptionId;

use super::super::gift_codes::TestBook;
use super::*;
use crate::gift_book::{BookCommand, GiftCode};
use crate::vouchers::{Discount, DiscountType, RedemptionStatus, VoucherCommand};

type Seats = &'static [&'static str];

const DAY: i64 = 24 * 3_600;

fn percent(value: i64) -> Discount {
    Discount { kind: DiscountType::Percent, value }
}

fn off(value: i64) -> Discount {
    Discount { kind: DiscountType::AmountOff, value }
}

/// The book's voucher has two uses, and is valid for an hour.
fn voucher(book: &TestBook) -> GiftCode {
    book.state().codes[&book.voucher]
}

fn redeem(book: &mut TestBook, stage: &mut Stage, reservation: ReservationId, discount: Discount) {
    let (id, voucher) = (RedemptionId::new(stage.state.id(), stage.now, stage.chance()), book.voucher);
    let request = VoucherCommand::Request { id, reservation, voucher, discount };
    refused(stage.execute(ShowCommand::Voucher(request))).unwrap();
    book.answer(stage, BookCommand::Redeem { redemption: id, voucher });
}

/// Returns the uses that the show no longer needs, with every call made twice. The result is the number of uses left.
fn settle(book: &mut TestBook, stage: &mut Stage) -> i64 {
    for (id, redemption) in stage.state.redemptions.clone() {
        if redemption.status == RedemptionStatus::Returning {
            (0..2).for_each(|_| book.send(redemption.release(stage.version)));
            stage.execute(ShowCommand::Voucher(VoucherCommand::Return(id)));
        }
    }
    assert!(Claim::all_of(&stage.journal_state()).iter().all(|claim| claim.holds(book.state())));
    assert_eq!((faults(stage), faults(&book.stage)), (Vec::new(), Vec::new()));
    voucher(book).left
}

impl Cinema {
    fn buy_with(&mut self, book: &mut TestBook, seats: &[&str], discounts: &[Discount]) -> ReservationId {
        let id = self.stages[0].reserve(self.customer, seats).unwrap();
        discounts.iter().for_each(|discount| redeem(book, &mut self.stages[0], id, *discount));
        self.pay(id);
        id
    }

    /// What the cards have paid in the end, and the uses left.
    fn outcome(&mut self, book: &mut TestBook) -> (i64, i64) {
        let (charged, refunded) = self.finish();
        settle(book, &mut self.stages[0]);
        (charged - refunded, settle(book, &mut self.stages[1]))
    }
}

#[test]
fn a_voucher_stays_through_a_change_of_seats() {
    let (half, fixed) = (percent(50), Discount { kind: DiscountType::FixedPrice, value: 1_200 });
    let cases: [(Seats, &[Discount], Seats, i64, i64); 7] = [
        (&["A3", "A4"], &[half], &["B1", "B2"], 2_250, 1),
        (&["B1", "B2"], &[half], &["A3", "A4"], 1_500, 1),
        (&["A3"], &[half], &["A3", "B1"], 2_000, 1),
        (&["A3", "B1"], &[half, off(1_100)], &["B2", "A4"], 750, 0),
        (&["B1", "B2"], &[half, off(300)], &["B3"], 750, 1),
        (&["B1"], &[fixed], &["A3"], 1_000, 2),
        (&["B1"], &[percent(100)], &["A1", "A2"], 0, 1),
    ];
    for (seats, discounts, other, total, left) in cases {
        let (mut book, mut stage) = (TestBook::new(), Stage::new());
        let held = stage.reserve(UserId::new(), seats).unwrap();
        discounts.iter().for_each(|discount| redeem(&mut book, &mut stage, held, *discount));
        stage.change(held, other).unwrap();
        let found = (stage.reservation(held).total_minor(), settle(&mut book, &mut stage));
        assert_eq!(found, (total, left), "{seats:?} to {other:?}");
        stage.pass(700);
        assert_eq!(settle(&mut book, &mut stage), 2);
    }
}

#[test]
fn a_voucher_stays_on_a_seat_that_gets_another_category() {
    let (mut book, mut stage) = (TestBook::new(), Stage::new());
    let reservation = stage.reserve(UserId::new(), &["A3", "A4"]).unwrap();
    [percent(50), off(100)]
        .into_iter()
        .for_each(|discount| redeem(&mut book, &mut stage, reservation, discount));
    let seats = vec![("A3".into(), Some("child".into()))];
    stage.execute(ShowCommand::ChangeSeats(ChangeSeats { reservation, seats, by_staff: false }));
    assert_eq!((stage.reservation(reservation).total_minor(), settle(&mut book, &mut stage)), (350, 1));
}

#[test]
fn a_voucher_moves_along_in_exchanges_and_returns_once() {
    for to in 0..2 {
        let (mut book, mut cinema) = (TestBook::new(), Cinema::new());
        let first = cinema.buy_with(&mut book, &["A3"], &[percent(50)]);
        book.send(BookCommand::Block { id: book.voucher });
        let second = cinema.exchange(first, to, &["B1"]).unwrap();
        cinema.pay(second);
        assert_eq!(
            (cinema.outcome(&mut book), cinema.status(first)),
            ((750, 1), ReservationStatus::Canceled)
        );
        let third = cinema.exchange(second, 0, &["A4"]).unwrap();
        assert_eq!((cinema.outcome(&mut book), cinema.status(third)), ((500, 1), ReservationStatus::Paid));
        cinema.stages[0].cancel(third, None, false).unwrap();
        assert_eq!(cinema.outcome(&mut book), (0, 2));
    }
}

#[test]
fn a_ticket_that_a_voucher_made_free_is_exchanged_without_a_fee() {
    let (mut book, mut cinema) = (TestBook::new(), Cinema::new());
    let id = cinema.stages[0].state.plan.facts.cinema;
    for stage in &mut cinema.stages {
        *stage = Stage::of(Created { terms: Some(Box::new(terms())), cinema: id, ..facts() });
    }
    let old = cinema.buy_with(&mut book, &["A3"], &[percent(100)]);
    let new = cinema.exchange(old, 1, &["A3"]).unwrap();
    assert_eq!((cinema.outcome(&mut book), cinema.status(new)), ((0, 1), ReservationStatus::Paid));
}

#[test]
fn the_old_ticket_keeps_its_voucher_unless_the_exchange_takes_place() {
    let (mut book, mut cinema) = (TestBook::new(), Cinema::new());
    let old = cinema.buy_with(&mut book, &["A3"], &[percent(50)]);
    cinema.exchange(old, 1, &["B1"]).unwrap();
    cinema.pass(700);
    assert_eq!((cinema.outcome(&mut book), cinema.status(old)), ((500, 1), ReservationStatus::Paid));

    // Of two exchanges at once, one gets the use. The other is rolled back.
    let [one, other] = [(0, "B2"), (1, "B2")].map(|(to, seat)| cinema.exchange(old, to, &[seat]).unwrap());
    cinema.stages[0].change(one, &["B3"]).unwrap();
    [one, other].into_iter().for_each(|new| cinema.pay(new));
    assert_eq!(cinema.outcome(&mut book), (750, 1));
    assert_eq!(
        [one, other].map(|id| cinema.status(id)),
        [ReservationStatus::Paid, ReservationStatus::Canceled]
    );
}

#[test]
fn a_voucher_without_a_new_seat_returns_from_the_old_show() {
    let (mut book, mut cinema) = (TestBook::new(), Cinema::new());
    let old = cinema.buy_with(&mut book, &["B1", "B2"], &[off(500), off(200)]);
    cinema.exchange(old, 1, &["B1"]).unwrap();
    assert_eq!(cinema.outcome(&mut book), (1_000, 1));
}

#[test]
fn until_the_upgrade_is_finished_a_voucher_returns_as_before() {
    let (mut book, mut cinema) = (TestBook::new(), Cinema::new());
    cinema.stages.iter_mut().for_each(|stage| stage.version = 2);
    book.stage.version = 2;
    let held = cinema.stages[1].reserve(UserId::new(), &["B1"]).unwrap();
    redeem(&mut book, &mut cinema.stages[1], held, percent(50));
    cinema.stages[1].change(held, &["B2"]).unwrap();
    let old = cinema.buy_with(&mut book, &["A3"], &[percent(50)]);
    let new = cinema.exchange(old, 1, &["A3"]).unwrap();
    cinema.pay(new);
    assert_eq!(cinema.outcome(&mut book), (1_000, 2));
}

#[test]
fn a_use_that_the_cinema_returns_lasts_four_weeks_more() {
    let (mut book, mut cinema) = (TestBook::new(), Cinema::new());
    let old = cinema.buy_with(&mut book, &["A3"], &[percent(50)]);
    let own = cinema.buy_with(&mut book, &["A4"], &[percent(50)]);
    cinema.exchange(old, 1, &["A3"]).unwrap();
    book.stage.pass(7_200);
    cinema.stages[0].cancel(own, None, false).unwrap();
    assert_eq!(cinema.outcome(&mut book), (500, 1));
    assert!(!voucher(&book).is_usable(book.stage.now), "the customer's own cancellation extends nothing");

    cinema.stages[1].execute(ShowCommand::CancelShow { reason: "flood".into() });
    cinema.stages[1].execute(ShowCommand::CancelRest { limit: 9, chance: 77 });
    assert_eq!(cinema.outcome(&mut book), (0, 2));
    book.stage.pass(28 * DAY - 1);
    for _ in 0..2 {
        let stage = &mut cinema.stages[0];
        let held = stage.reserve(UserId::new(), &["B1", "B2"]).unwrap();
        (0..2).for_each(|_| redeem(&mut book, stage, held, percent(50)));
        assert_eq!(stage.reservation(held).total_minor(), 2_250, "only one use is extended");
        stage.cancel(held, None, false).unwrap();
        assert_eq!(settle(&mut book, stage), 2);
    }
    book.stage.pass(1);
    assert!(!voucher(&book).is_usable(book.stage.now));
}

#[test]
fn a_use_is_extended_after_a_change_of_time_and_after_a_cancellation_by_staff() {
    for by_staff in [false, true] {
        let (mut book, mut cinema) = (TestBook::new(), Cinema::new());
        let order = cinema.buy_with(&mut book, &["A3"], &[percent(50)]);
        let stage = &mut cinema.stages[0];
        let starts_at = (!by_staff).then(|| stage.state.starts_at + SignedDuration::from_hours(1));
        stage.execute(ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }));
        stage.cancel(order, None, by_staff).unwrap();
        settle(&mut book, stage);
        book.stage.pass(27 * DAY);
        assert!(voucher(&book).is_usable(book.stage.now), "{by_staff}");
    }
}

#[test]
fn the_right_after_a_change_of_time_stays_with_other_seats_of_that_show() {
    for (to, is_refunded) in [(0, true), (1, false)] {
        let mut cinema = Cinema::new();
        let old = cinema.buy(&["A3"]);
        let starts_at = Some(cinema.stages[0].state.starts_at - SignedDuration::from_mins(1));
        cinema.stages[0].execute(ShowCommand::ChangeShow(ChangeShow { starts_at, ..ChangeShow::default() }));
        cinema.pass(DAY - 300);
        let new = cinema.exchange(old, to, &["A4"]).unwrap();
        assert_eq!((cinema.finish(), cinema.status(new)), ((1_000, 0), ReservationStatus::Paid));
        assert_eq!(cinema.stages[to].cancel(new, None, false).is_ok(), is_refunded);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, cases: 64, ..ProptestConfig::default() })]

    #[test]
    fn in_any_order_each_use_is_on_one_valid_ticket_or_in_the_book(
        story in proptest::collection::vec((0..10_u8, any::<u8>(), 0..2_usize, 0..6_usize), 1..30)
    ) {
        run_story(&story);
    }
}

fn run_story(story: &[(u8, u8, usize, usize)]) {
    let (mut book, mut cinema) = (TestBook::new(), Cinema::new());
    let mut known = vec![cinema.buy_with(&mut book, &["B1", "A3"], &[percent(33), off(1_000)])];
    for &(action, which, show, seat) in story {
        let id = known[usize::from(which) % known.len()];
        let seats = &["A3", "A4", "B1", "B2", "B3", "B4", "A3"][seat..=seat + usize::from(which % 2)];
        match action {
            0..=2 => known.extend(cinema.exchange(id, show, seats)),
            3 | 4 => cinema.pay(id),
            5 | 6 => cinema.reconcile(show, action == 5),
            7 => drop(cinema.stage(id.journal()).cancel(id, Some(&seats[..1]), false)),
            8 => drop(cinema.stage(id.journal()).change(id, seats)),
            _ => cinema.pass(300),
        }
    }
    let (paid, left) = cinema.outcome(&mut book);
    let reservations = cinema.stages.iter().flat_map(|stage| stage.state.sales.reservations.values());
    let sold = reservations.filter(|r| r.status == ReservationStatus::Paid).flat_map(|r| &r.value().seats);
    let (price, uses) =
        sold.fold((0, 0), |sum, line| (sum.0 + line.amount, sum.1 + i64::from(line.discount > 0)));
    assert_eq!((paid, left), (price, 2 - uses));
}

#[test]
fn stored_events_of_carried_vouchers_stay_readable_and_need_version_3() {
    for line in include_str!("../format_1_carried_vouchers.jsonl").lines() {
        let event: Event = serde_json::from_str(line).unwrap();
        assert_eq!((serde_json::to_string(&event).unwrap().as_str(), event.facts().version), (line, 3));
    }
}
