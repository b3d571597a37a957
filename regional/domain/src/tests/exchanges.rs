//! Exchanges within a show and between two shows, also with calls that are lost, delayed and repeated.

mod vouchers;

use proptest::prelude::{ProptestConfig, any, proptest};

use super::*;
use crate::Obstacle;
use crate::exchange::{ExchangeCommand, TransferClaim, appraise, payment_id};

/// Two shows of one cinema, and one customer.
struct Cinema {
    stages: [Stage; 2],
    customer: UserId,
    /// Every call between the shows, with its recipient.
    sent: Vec<(types::JournalId, ExchangeCommand)>,
}

impl Cinema {
    fn new() -> Self {
        let first = facts();
        let second = Created { cinema: first.cinema, ..facts() };
        Self { stages: [Stage::of(first), Stage::of(second)], customer: UserId::new(), sent: Vec::new() }
    }

    fn stage(&mut self, show: types::JournalId) -> &mut Stage {
        self.stages.iter_mut().find(|stage| stage.id() == show).unwrap()
    }

    fn pass(&mut self, secs: i64) {
        self.stages.iter_mut().for_each(|stage| stage.pass(secs));
    }

    fn buy(&mut self, seats: &[&str]) -> ReservationId {
        self.stages[0].buy(self.customer, seats).0
    }

    fn status(&mut self, id: ReservationId) -> ReservationStatus {
        self.stage(id.journal()).reservation(id).status
    }

    fn exchange(&mut self, old: ReservationId, to: usize, seats: &[&str]) -> Result<ReservationId, Refusal> {
        let customer = Some(self.customer);
        let from = self.stage(old.journal());
        let trade_in = Some(appraise(&from.state, old, None, customer, false, from.now, from.version)?);
        let stage = &mut self.stages[to];
        let id = ReservationId::new(stage.state.id(), stage.now, stage.chance());
        let reserve = Reserve {
            id,
            reference: "NEW".into(),
            customer,
            contact: None,
            details: None,
            selection: Wanted::seats(seats).selection,
            items: Vec::new(),
            origin: None,
            by_staff: false,
            or_for_guest: None,
        };
        refused(stage.execute(ShowCommand::Exchange(Box::new(ExchangeCommand::Start { reserve, trade_in }))))
            .map(|()| id)
    }

    fn pay(&mut self, id: ReservationId) {
        let stage = self.stage(id.journal());
        if let Ok(payment) = stage.start_payment(id, Method::Card) {
            stage.settle(payment, Outcome::Completed);
        }
    }

    fn send(&mut self, show: types::JournalId, command: impl FnOnce(RefundId) -> ExchangeCommand) {
        let command = command(self.stage(show).refund_id());
        refused(self.stage(show).execute(ShowCommand::Exchange(Box::new(command.clone())))).unwrap();
        self.sent.push((show, command));
    }

    /// One pass of a show's reconciler.
    fn reconcile(&mut self, at: usize, loses_replies: bool) {
        let jobs = self.stages[at].jobs();
        for &job in &jobs {
            let Job::Payment(payment) = job else { continue };
            let take = self.stages[at].state.take_for(payment).unwrap();
            let old = take.trade_in.reservation.journal();
            self.send(old, |first| ExchangeCommand::Take(take, first));
            let outcome = if self.stage(old).state.sales.has_transferred(payment).unwrap() {
                Outcome::Completed
            } else {
                Outcome::Failed { reason: "no".into(), declined: false }
            };
            if !loses_replies {
                self.stages[at].settle(payment, outcome);
            }
        }
        for job in jobs {
            let Job::Refund(refund) = job else { continue };
            if let Some((old, put_back)) = self.stages[at].state.sales.put_back_for(refund) {
                self.send(old, |first| ExchangeCommand::PutBack(put_back, first));
            }
            if !loses_replies {
                self.stages[at].execute(SalesCommand::SettleRefund { refund, failed: None });
            }
        }
    }

    /// Completes all work and checks both journals. Returns what the cards were charged and refunded.
    fn finish(&mut self) -> (i64, i64) {
        // A refund passes through at most three exchanges.
        (0..12).for_each(|pass| self.reconcile(pass % 2, false));
        for (show, delayed) in self.sent.clone() {
            assert_eq!(self.stage(show).execute(ShowCommand::Exchange(Box::new(delayed))), Decision::Already);
        }
        for stage in &self.stages {
            let faults = faults(stage);
            assert!(faults.is_empty(), "{faults:?}");
        }
        let claims: Vec<_> =
            self.stages.iter().flat_map(|stage| TransferClaim::all_of(&stage.state.sales)).collect();
        for claim in claims {
            assert!(claim.holds(&self.stage(claim.old_show).state.sales), "{claim:?}");
        }
        let payments = self.stages.iter().flat_map(|stage| stage.state.sales.payments.values());
        payments
            .filter(|p| p.method == Method::Card)
            .fold((0, 0), |sum, p| (sum.0 + p.amount, sum.1 + p.refunded))
    }
}

#[test]
fn only_the_difference_is_charged_or_refunded() {
    for to in 0..2 {
        let mut cinema = Cinema::new();
        let first = cinema.buy(&["A3"]);
        let dearer = cinema.exchange(first, to, &["B1"]).unwrap();
        assert_eq!((cinema.finish(), cinema.status(first)), ((1_000, 0), ReservationStatus::Paid));
        cinema.pay(dearer);
        assert_eq!((cinema.finish(), cinema.status(first)), ((1_500, 0), ReservationStatus::Canceled));
        let cheaper = cinema.exchange(dearer, 0, &["A4"]).unwrap();
        assert_eq!((cinema.finish(), cinema.status(cheaper)), ((1_500, 500), ReservationStatus::Paid));
        cinema.stages[0].cancel(cheaper, None, false).unwrap();
        assert_eq!(cinema.finish(), (1_500, 1_500));
    }
}

#[test]
fn an_exchange_rolls_back_if_the_old_ticket_was_used_meanwhile() {
    let mut cinema = Cinema::new();
    let old = cinema.buy(&["A3"]);
    let new = cinema.exchange(old, 1, &["B1"]).unwrap();
    let ticket = cinema.stages[0].ticket(old);
    cinema.stages[0].execute(ShowCommand::CheckIn(CheckIn {
        ticket,
        nonce: "1".into(),
        at: None,
        force: false,
    }));
    assert_eq!(cinema.exchange(old, 1, &["A3"]), Err(Refusal::WrongState(Obstacle::TicketUsed)));
    cinema.pay(new);
    cinema.reconcile(1, true);
    // The decision stands although its reason is gone.
    cinema.stages[0].execute(ShowCommand::UndoScan(UndoScan {
        ticket,
        nonce: "2".into(),
        reason: "x".into(),
    }));
    assert_eq!(cinema.finish(), (1_500, 500));
    assert_eq!(
        (cinema.status(old), cinema.stages[1].seat("B1")),
        (ReservationStatus::Paid, SeatStatus::Free)
    );
}

#[test]
fn an_exchange_rolls_back_if_the_old_show_moves_meanwhile() {
    let mut cinema = Cinema::new();
    let old = cinema.buy(&["A3"]);
    let new = cinema.exchange(old, 1, &["B1"]).unwrap();
    // The only seat there has the same name.
    cinema.stages[0].move_to(halls::hall(&["  s"])).unwrap();
    cinema.pay(new);
    assert_eq!(cinema.finish(), (1_500, 500));
    assert_eq!(cinema.status(old), ReservationStatus::Paid);
}

#[test]
fn the_old_tickets_stay_valid_if_the_new_show_is_canceled_during_the_payment() {
    let mut cinema = Cinema::new();
    let old = cinema.buy(&["A3"]);
    let new = cinema.exchange(old, 1, &["B1"]).unwrap();
    let stage = &mut cinema.stages[1];
    let difference = stage.start_payment(new, Method::Card).unwrap();
    stage.execute(ShowCommand::CancelShow { reason: "no power".into() });
    stage.settle(difference, Outcome::Completed);
    stage.execute(ShowCommand::CancelRest { limit: 9, chance: 77 });
    assert_eq!(cinema.finish(), (1_500, 500));
    assert_eq!(cinema.status(old), ReservationStatus::Paid);
    assert_eq!(cinema.status(new), ReservationStatus::Canceled);
}

#[test]
fn an_outage_neither_frees_the_new_seats_nor_causes_a_fee() {
    let mut cinema = Cinema::new();
    let old = cinema.buy(&["A3"]);
    let new = cinema.exchange(old, 1, &["A3"]).unwrap();
    cinema.pass(23 * 3_600);
    assert!(cinema.stages[1].state.sales.payments[&payment_id(new)].is_open());
    assert_eq!((cinema.finish(), cinema.status(new)), ((1_000, 0), ReservationStatus::Paid));
}

#[test]
fn new_tickets_without_a_transfer_contradict_the_old_show() {
    let mut cinema = Cinema::new();
    let old = cinema.buy(&["A3"]);
    let new = cinema.exchange(old, 1, &["A3"]).unwrap();
    cinema.stages[1].settle(payment_id(new), Outcome::Completed);
    assert!(!TransferClaim::all_of(&cinema.stages[1].state.sales)[0].holds(&cinema.stages[0].state.sales));
}

#[test]
fn the_refund_tiers_apply() {
    let mut cinema = Cinema::new();
    let (old, other) = (cinema.buy(&["A3"]), cinema.buy(&["A4"]));
    cinema.pass(23 * 3_600);
    let new = cinema.exchange(old, 1, &["A3"]).unwrap();
    cinema.pay(new);
    assert_eq!(cinema.finish(), (2_500, 0));
    cinema.pass(3_000);
    assert_eq!(cinema.exchange(other, 1, &["A4"]), Err(Refusal::RefundWindowClosed));
    let stage = &cinema.stages[0];
    assert_eq!(
        appraise(&stage.state, other, None, None, true, stage.now, stage.version).unwrap().credit.amount,
        1_000
    );
}

#[test]
fn limits_disputes_and_other_cinemas_prevent_an_exchange() {
    let mut cinema = Cinema::new();
    cinema.stages[0] = Stage::of(facts_with(|rules| rules.max_seats_per_customer = Some(1)));
    let mut held = cinema.buy(&["B1"]);
    let foreign = Obstacle::OtherCinema;
    assert_eq!(cinema.exchange(held, 1, &["B1"]), Err(Refusal::WrongState(foreign)));
    assert_eq!(cinema.exchange(held, 0, &["B2", "B3"]), Err(Refusal::SeatLimit { limit: 1 }));
    for seat in ["B2", "B3", "B4"] {
        held = cinema.exchange(held, 0, &[seat]).unwrap();
        cinema.finish();
    }
    let too_often = Obstacle::ChangedTooOften;
    assert_eq!(cinema.exchange(held, 0, &["B1"]), Err(Refusal::WrongState(too_often)));

    let (disputed, payment) = cinema.stages[1].buy(cinema.customer, &["A3"]);
    cinema.stages[1]
        .settle(payment, Outcome::Disputed(Dispute { status: DisputeStatus::Open, charged_back: 0 }));
    assert_eq!(cinema.exchange(disputed, 1, &["A4"]), Err(Refusal::WrongState(Obstacle::Disputed)));
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn in_any_order_the_customer_pays_exactly_for_the_valid_tickets(
        story in proptest::collection::vec((0..9_u8, any::<u8>(), 0..2_usize, 0..6_usize), 1..40)
    ) {
        run_story(&story);
    }
}

fn run_story(story: &[(u8, u8, usize, usize)]) {
    let mut cinema = Cinema::new();
    let mut known = vec![cinema.buy(&["A3"]), cinema.buy(&["B1", "B2"])];
    for &(action, which, show, seat) in story {
        let id = known[usize::from(which) % known.len()];
        let seat = ["A3", "A4", "B1", "B2", "B3", "B4"][seat];
        match action {
            0..=2 => known.extend(cinema.exchange(id, show, &[seat])),
            3 | 4 => cinema.pay(id),
            5 | 6 => cinema.reconcile(show, action == 5),
            7 => drop(cinema.stage(id.journal()).cancel(id, Some(&[seat]), false)),
            _ => cinema.pass(300),
        }
    }
    let (charged, refunded) = cinema.finish();
    let reservations = cinema.stages.iter().flat_map(|stage| stage.state.sales.reservations.values());
    let sold: i64 =
        reservations.filter(|r| r.status == ReservationStatus::Paid).map(|r| r.total_minor()).sum();
    assert_eq!(charged - refunded, sold);
}
