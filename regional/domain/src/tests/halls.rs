//! Free seating, and moves to another hall.

use proptest::prelude::*;
use types::HallId;

use super::*;

pub(super) const FORMAT_1_HALLS: &str = include_str!("format_1_halls.jsonl");

/// Another hall, with a letter for each seat: standard, premium, wheelchair place, companion. A space is an aisle.
pub(super) fn hall(rows: &[&str]) -> ChangeHall {
    let row = |(name, letters): (char, &&str)| {
        let seats =
            (1..).zip(letters.chars()).filter(|(_, letter)| *letter != ' ').map(|(number, letter)| {
                let kind = match letter {
                    'p' => SeatType::Premium,
                    'w' => SeatType::Accessible,
                    'c' => SeatType::Companion,
                    _ => SeatType::Standard,
                };
                PlanSeat { x: Some(f32::from(number)), ..PlanSeat::new(number, kind) }
            });
        PlanRow::new(name, seats.collect())
    };
    let id = HallId::new(&"eu".parse().unwrap());
    ChangeHall {
        hall: ShowHall { id, name: "2".into(), layout_version: 1, free_seating: false },
        rows: ('A'..='Z').zip(rows).map(row).collect(),
        cancel: Vec::new(),
        also: ChangeShow::default(),
        chance: 7,
    }
}

fn free(mut change: ChangeHall) -> ChangeHall {
    (change.hall.free_seating, change.rows) = (true, anonymous_rows(&change.rows));
    change
}

impl Stage {
    pub(super) fn move_to(&mut self, change: ChangeHall) -> Result<(), Refusal> {
        let command =
            ShowCommand::ChangeHall(Box::new(ChangeHall { chance: self.chance(), ..change })).into();
        refused(self.submit(CommandRequest {
            command,
            by: Some(UserId::new()),
            key: None,
            trace: None,
            from: None,
        }))
    }

    fn seat_names(&self, id: ReservationId) -> Vec<&str> {
        self.reservation(id).seats.iter().map(|line| self.state.plan.place(line.seat).name).collect()
    }

    fn assert_sound(&mut self) {
        assert_eq!(faults(self), Vec::new());
        self.restore_from_snapshot();
        assert!(self.equals_replay());
    }
}

fn with_free_seating() -> Stage {
    let mut facts = facts_with(|rules| (rules.free_seating, rules.single_gap_rule) = (true, true));
    facts.rows = anonymous_rows(&facts.rows);
    facts.prices = prices_for(&facts.prices, &seat_types(&facts.rows));
    Stage::of(facts)
}

#[test]
fn free_seating_counts_wheelchair_places_apart_and_sells_none_twice() {
    let mut stage = with_free_seating();
    let first = stage.reserve(UserId::new(), &[ANY_PLACE, ANY_WHEELCHAIR_PLACE, ANY_PLACE]).unwrap();
    assert_eq!(stage.seat_names(first), ["#1", "#W1", "#2"]);
    assert_eq!(
        stage.reserve(UserId::new(), &[ANY_WHEELCHAIR_PLACE]),
        Err(Refusal::NotEnoughSeats { free: 0 })
    );
    assert_eq!(stage.reserve(UserId::new(), &[ANY_PLACE; 6]), Err(Refusal::NotEnoughSeats { free: 5 }));
    stage.reserve(UserId::new(), &["#4"]).expect("there is no rule against gaps");
    stage.change(first, &[ANY_PLACE; 3]).unwrap();
    assert_eq!(stage.seat_names(first), ["#1", "#2", "#3"]);
    assert_eq!(stage.change(first, &[ANY_PLACE; 7]), Err(Refusal::NotEnoughSeats { free: 6 }));
    assert_eq!(stage.state.counts(), [4, 4, 0, 0]);
    assert_eq!(Event::Created(Box::new(stage.state.plan.facts.clone())).facts().version, 3);
    stage.assert_sound();
}

#[test]
fn a_move_keeps_groups_prices_holds_and_tickets() {
    let mut stage = Stage::of(Created { terms: Some(Box::new(terms())), ..facts() });
    let (pair, _) = stage.buy(UserId::new(), &["A1", "A2"]);
    let (family, _) = stage.buy(UserId::new(), &["B1", "B2", "B3", "B4"]);
    stage.cancel(family, Some(&["B4"]), false).unwrap();
    let held = stage.reserve(UserId::new(), &["A3", "A4"]).unwrap();
    let paying = stage.start_payment(held, Method::Card).unwrap();
    let (ticket, total) = (stage.ticket(family), stage.reservation(family).total_minor());

    let other = hall(&["ss sss", "cw"]);
    stage.move_to(other.clone()).unwrap();
    assert_eq!(stage.seat_names(pair), ["B2", "B1"]);
    assert_eq!(stage.seat_names(family), ["A4", "A5", "A6"]);
    assert_eq!(stage.seat_names(held), ["A1", "A2"]);
    assert_eq!((stage.state.counts(), stage.reservation(family).total_minor()), ([0, 2, 5, 0], total));
    assert_eq!(stage.execute(ShowCommand::ChangeHall(Box::new(other))), Decision::Already);
    assert!(stage.state.plan.facts.prices.iter().all(|price| price.seat_type != SeatType::Premium));

    stage.settle(paying, Outcome::Completed);
    assert_eq!(stage.seat("A1"), SeatStatus::Sold);
    let scan =
        |nonce: &str| ShowCommand::CheckIn(CheckIn { ticket, nonce: nonce.into(), at: None, force: false });
    assert!(matches!(stage.execute(scan("1")), Decision::Do(_)));
    assert!(matches!(stage.execute(scan("2")), Decision::Refuse(Refusal::AlreadyAdmitted { .. })));
    assert_eq!(stage.state.plan.place(stage.state.sales.ticket(ticket).unwrap().1.seat).name, "A4");
    stage.cancel(family, Some(&["A6"]), false).unwrap();

    // The tiers would refund nothing this late.
    stage.pass(24 * 3600 - 60);
    stage.cancel(pair, None, false).unwrap();
    assert_eq!(stage.state.sales.paid_minor(stage.reservation(pair)), 0);
    stage.assert_sound();
}

#[test]
fn who_does_not_fit_is_canceled_only_with_consent() {
    let mut stage = Stage::new();
    let held = stage.reserve(UserId::new(), &["A3"]).unwrap();
    let (wheelchair, payment) = stage.buy(UserId::new(), &["A1"]);
    let (paid, _) = stage.buy(UserId::new(), &["B1", "B2"]);
    let small = hall(&["ss"]);
    let refusal = Err(Refusal::DoNotFit(vec![wheelchair, held]));
    assert_eq!(stage.move_to(ChangeHall { cancel: vec![held, paid], ..small.clone() }), refusal);
    stage.move_to(ChangeHall { cancel: vec![held, wheelchair, paid], ..small }).unwrap();
    assert_eq!(stage.seat_names(paid), ["A1", "A2"]);
    assert_eq!(stage.reservation(held).status, ReservationStatus::Canceled);
    assert_eq!(stage.state.sales.payments[&payment].refunded, 1_000);
    stage.assert_sound();
}

#[test]
fn a_late_payment_cannot_take_a_seat_of_the_old_hall() {
    let mut stage = Stage::new();
    let late = stage.reserve(UserId::new(), &["A3"]).unwrap();
    let payment = stage.start_payment(late, Method::Card).unwrap();
    stage.settle(payment, Outcome::Failed { reason: "x".into(), declined: false });
    stage.pass(700);
    stage.move_to(hall(&["ssss"])).unwrap();
    stage.settle(payment, Outcome::Completed);
    assert_eq!((stage.state.counts(), stage.state.sales.payments[&payment].refunded), ([4, 0, 0, 0], 1_000));
    stage.assert_sound();
}

#[test]
fn a_new_layout_disturbs_only_those_whose_seats_are_gone() {
    let mut stage = Stage::new();
    let (stays, _) = stage.buy(UserId::new(), &["A3"]);
    let (moves, _) = stage.buy(UserId::new(), &["B3", "B4"]);
    stage.execute(ShowCommand::Block { seats: vec!["B1".into()], reason: "broken".into() });
    let mut layout = hall(&["wcss", "ppp"]);
    layout.hall = ShowHall { layout_version: 2, ..stage.state.plan.hall() };
    stage.move_to(layout).unwrap();
    assert_eq!((stage.seat_names(stays), stage.seat_names(moves)), (vec!["A3"], vec!["B2", "B3"]));
    assert_eq!(stage.seat("B1"), SeatStatus::Blocked);
    let events = &stage.journal.last().unwrap()[0].events;
    assert_eq!(
        events.iter().filter(|event| matches!(event, Event::Reseated { is_unnoticed: false, .. })).count(),
        1
    );
    stage.assert_sound();
}

#[test]
fn a_full_hall_is_packed_so_that_groups_stay_together() {
    let mut stage = with_free_seating();
    let groups = [2, 3, 2].map(|size| stage.buy(UserId::new(), &vec![ANY_PLACE; size]).0);
    stage.move_to(hall(&["sss", "ssss"])).unwrap();
    for group in groups {
        let seats: Vec<u32> = stage.reservation(group).seats.iter().map(|line| line.seat).collect();
        assert!(stage.state.plan.are_together(&seats), "{:?}", stage.seat_names(group));
    }
}

#[test]
fn a_move_needs_the_upgrade_and_the_revision_that_was_seen() {
    let mut stage = Stage::new();
    let also = ChangeShow { if_revision: Some(3), ..ChangeShow::default() };
    assert_eq!(stage.move_to(ChangeHall { also, ..hall(&["s"]) }), Err(Refusal::ShowChanged { revision: 0 }));
    stage.version = 2;
    assert_eq!(stage.move_to(hall(&["s"])), Err(Refusal::UpgradeNotFinished));
}

#[test]
fn a_stored_move_still_folds() {
    let show = super::samples::folded(FORMAT_1_HALLS);
    assert_eq!((show.counts(), show.plan.facts.rules.free_seating), ([1, 0, 2, 0], true));
    assert_eq!([2, 8].map(|seat| show.plan.place(seat).name), ["A3", "#1"]);
}

#[test]
fn the_ledger_finds_a_reservation_that_a_move_has_left_behind() {
    let mut stage = Stage::new();
    stage.buy(UserId::new(), &["A3"]);
    stage.move_to(hall(&["ss"])).unwrap();
    stage.journal.last_mut().unwrap()[0].events.retain(|event| !matches!(event, Event::Reseated { .. }));
    assert!(matches!(faults(&stage)[..], [(ledger::Fault::SeatTwice, _)]), "{:?}", faults(&stage));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, failure_persistence: None, ..ProptestConfig::default() })]

    /// Sales, cancellations and blocks between moves through random halls.
    #[test]
    fn moves_keep_the_ledger_sound(
        halls in prop::collection::vec(
            (prop::collection::vec("(wc|w)?s[sp ]{0,7}", 1..4), any::<bool>(), any::<bool>(),
             prop::collection::vec((1..5_usize, 0..6_u8), 0..8)),
            1..5,
        )
    ) {
        let mut stage = Stage::of(Created { terms: Some(Box::new(terms())), ..facts() });
        for (rows, is_free, is_same, orders) in halls {
            for (count, step) in orders {
                let kind = (step == 5).then_some(SeatType::Accessible);
                let count = if kind.is_some() { 1 } else { count };
                let wanted = Wanted::new(SeatSelection::Best { count, kind, category: None });
                let Ok(id) = stage.reserve_with(Wanted { customer: Some(UserId::new()), ..wanted }) else { continue };
                let seat = stage.seat_names(id)[0].to_owned();
                if step > 0 {
                    let payment = stage.start_payment(id, Method::Card).unwrap();
                    stage.settle(payment, Outcome::Completed);
                }
                if step == 1 {
                    stage.cancel(id, Some(&[&seat]), false).unwrap();
                    stage.execute(ShowCommand::Block { seats: vec![seat], reason: "broken".into() });
                }
            }
            let mut change = hall(&rows.iter().map(String::as_str).collect::<Vec<_>>());
            if is_same {
                let present = stage.state.plan.hall();
                (change.hall.id, change.hall.layout_version) = (present.id, present.layout_version + 1);
            }
            change.cancel = stage.state.sales.reservations.keys().collect();
            stage.move_to(if is_free { free(change) } else { change }).unwrap();
            let plan = &stage.state.plan;
            for event in &stage.journal.last().unwrap()[0].events {
                let Event::Reseated { moves, .. } = event else { continue };
                let is_for_wheelchair = |seat: &u32| plan.place(*seat).kind == SeatType::Accessible;
                prop_assert!(moves.iter().all(|(old, new)| is_for_wheelchair(old) == is_for_wheelchair(new)));
                let seats: Vec<u32> = moves.iter().map(|(_, new)| *new).collect();
                prop_assert_eq!(crate::show::seating::no_companion_alone(&stage.state, &seats), Ok(()));
            }
            prop_assert!(plan.present().all(|seat| plan.price(seat, "adult").is_some()));
            stage.assert_sound();
        }
        stage.execute(ShowCommand::CancelShow { reason: "x".into() });
        stage.execute(ShowCommand::CancelRest { limit: 100, chance: 900_000_000 });
        prop_assert!(stage.state.sales.reservations.values().all(|order| stage.state.sales.paid_minor(&order) == 0));
        stage.assert_sound();
    }
}
