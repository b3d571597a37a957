//! Baskets across a day, two shows and a book.

use std::collections::BTreeMap;

use jiff::Timestamp;
use types::{BasketId, BookId, GiftCodeId, JournalId, ReservationId, UserId};

use crate::baskets::{
    Basket, Draft, DraftPart, Intent, Offer, PartGoods, SeatWish, Status, assign_vouchers, plan,
};
use crate::gift_book::{BookCommand, CodeDigest, GiftCode, Issue, PaidWith, Worth};
use crate::testing::{Stage, facts, refused, start, terms};
use crate::vouchers::{Discount, DiscountType};
use crate::work::{BasketStep, Env, Fault, Reply, Runner, Step, StepResult};
use crate::{
    Aggregate, CancelItems, Command, CommandRequest, Created, Day, DayCommand, JournalState, Key, Method,
    NamedLines, NewRefund, OrderedItem, ReceiptKind, ReservationStatus, Sales, SalesCommand, SeatStatus,
    ShowCommand, Terms,
};

struct Till {
    journals: BTreeMap<JournalId, Stage<JournalState>>,
    shows: [JournalId; 2],
    book: BookId,
    id: BasketId,
    cashier: UserId,
}

fn items(wanted: &[(&str, u32)]) -> Vec<OrderedItem> {
    wanted.iter().map(|&(code, quantity)| OrderedItem { code: code.into(), quantity }).collect()
}

fn next(runner: &mut Runner, last: StepResult, now: Timestamp) -> Option<BasketStep> {
    let env = Env { journal: None, now, version: types::version::NEWEST, chance: [0; 2], batch: 1 };
    match runner.next(last, &env).continue_value()? {
        Step::Basket(_, step) => Some(step),
        other => panic!("{other:?} is no step of a basket"),
    }
}

impl Till {
    fn new(cash_rounding: Option<u32>) -> Self {
        let first = Created { terms: Some(Box::new(Terms { cash_rounding, ..terms() })), ..facts() };
        let second = Created { show: facts().show, ..first.clone() };
        let (day, book) = (Stage::day(&first), Stage::book(&first));
        let shows = [first, second].map(|facts| Stage::of(facts).untyped());
        Self {
            shows: shows.each_ref().map(Stage::id),
            book: book.state.id(),
            id: BasketId::new(day.state.id(), start(), 1),
            cashier: UserId::new(),
            journals: shows
                .into_iter()
                .chain([day.untyped(), book.untyped()])
                .map(|stage| (stage.id(), stage))
                .collect(),
        }
    }

    fn stage(&mut self, id: impl Into<JournalId>) -> &mut Stage<JournalState> {
        self.journals.get_mut(&id.into()).unwrap()
    }

    fn sales(&self, id: JournalId) -> &Sales {
        self.journals[&id].state.sales().unwrap()
    }

    fn basket(&self) -> &Basket {
        self.journals[&self.id.journal()].state.as_day().unwrap().baskets.get(self.id).unwrap()
    }

    fn codes(&self) -> Vec<GiftCode> {
        self.journals[&JournalId::from(self.book)].state.as_book().unwrap().codes.values().copied().collect()
    }

    fn issue(&mut self, number: u8, worth: Worth) -> GiftCode {
        let (id, key) =
            (GiftCodeId::new(self.book, start(), number.into()), Key { id: [number; 16], body: [0; 16] });
        let issue = Issue { id, digest: CodeDigest([number; 16]), key, currency: facts().currency, worth };
        self.stage(self.book).execute(BookCommand::Issue(issue));
        self.codes().pop().unwrap()
    }

    /// An adult and a child for 17.00, B1 of the other show for 15.00, and two popcorn and a cola for 14.90.
    fn goods(&self) -> Vec<(ReservationId, PartGoods)> {
        let child = SeatWish { category: Some("child".into()), ..SeatWish::default() };
        let seats = |seats| PartGoods::Seats { reference: "SEATS".into(), seats };
        let all = [
            (self.shows[0], seats(vec![SeatWish::default(), child])),
            (self.shows[1], seats(vec![SeatWish { seat: Some("B1".into()), ..SeatWish::default() }])),
            (
                self.id.journal(),
                PartGoods::Items { reference: "FOOD".into(), items: items(&[("popcorn", 2), ("cola", 1)]) },
            ),
        ];
        all.map(|(show, goods)| (ReservationId::new(show, start(), 1), goods)).into()
    }

    /// Adds a new gift card of 20.00.
    fn begin(
        &mut self,
        goods: Vec<(ReservationId, PartGoods)>,
        vouchers: &[GiftCode],
        offer: &Offer,
    ) -> Intent {
        let part = |reservation: ReservationId, goods, vouchers: Vec<(GiftCodeId, Discount)>| {
            let discounts: Vec<_> = vouchers.iter().map(|used| used.1).collect();
            let by = Some(self.cashier);
            let appraised = match &self.journals[&reservation.journal()].state {
                JournalState::Day(day) => day.appraise(reservation, &goods, &discounts, by, start()),
                other => other.as_show().unwrap().appraise(reservation, &goods, &discounts, by, start()),
            };
            let appraisal = appraised.unwrap().0;
            DraftPart { reservation, goods, vouchers, appraisal }
        };
        let mut parts: Vec<_> = goods.into_iter().map(|(id, goods)| part(id, goods, Vec::new())).collect();
        assign_vouchers(&mut parts, vouchers);
        let terms = self.sales(self.id.journal()).terms().cloned().unwrap();
        let draft = Draft {
            id: self.id,
            request: Key { id: [0; 16], body: [0; 16] },
            cashier: self.cashier,
            currency: facts().currency,
            coin: terms.cash_rounding,
            parts: parts.into_iter().map(|old| part(old.reservation, old.goods, old.vouchers)).collect(),
            cards: vec![(GiftCodeId::new(self.book, start(), 9), CodeDigest([9; 16]), 2_000)],
        };
        let intent = plan(draft, offer, 100, start());
        self.tell_day(DayCommand::Begin { intent: intent.clone(), terms: Some(terms.into()) });
        intent
    }

    /// With a gift card of 15.00, half off two tickets, and 30.00 on the terminal.
    fn begin_with_everything(&mut self) -> Intent {
        let card = self.issue(1, Worth::GiftCard { amount: 1_500, paid_with: PaidWith::Free });
        let discount = Discount { kind: DiscountType::Percent, value: 50 };
        let voucher =
            self.issue(2, Worth::Voucher { discount, uses: 2, valid_from: None, valid_until: None });
        self.begin(
            self.goods(),
            &[voucher],
            &Offer { cards: vec![(card.id, 1_500)], terminal: 3_000, cash: 1_000 },
        )
    }

    fn tell_day(&mut self, command: DayCommand) {
        refused(self.stage(self.id.journal()).execute(command)).unwrap();
    }

    fn execute(&mut self, step: &BasketStep) -> Reply {
        let (id, stage) = (self.id, self.stage(step.journal));
        let decision = stage.submit(CommandRequest { by: step.by, ..CommandRequest::new(step.command()) });
        stage.restore_from_snapshot();
        let basket = stage.state.as_day().and_then(|day| day.baskets.get(id)).cloned().map(Box::new);
        Reply::Basket { failure: step.failure(&stage.state, refused(decision).err()), basket }
    }

    /// Makes at most this many steps, and returns their number.
    fn resume(&mut self, mut runner: Runner, mut last: StepResult, steps: usize) -> usize {
        for done in 0..steps {
            let Some(step) = next(&mut runner, last, self.journals[&self.id.journal()].now) else {
                return done;
            };
            last = Ok(self.execute(&step));
        }
        steps
    }

    fn run(&mut self, steps: usize) -> usize {
        self.resume(Runner::basket(self.basket().clone()), Ok(Reply::Done), steps)
    }

    /// Cash and terminal.
    fn money(&self) -> [i64; 2] {
        let all = || self.journals.values().flat_map(|stage| stage.state.movements(0));
        [Method::Cash, Method::Terminal]
            .map(|method| all().filter(|moved| moved.method == method).map(|moved| moved.amount.amount).sum())
    }

    /// Money, receipts, live orders, and what is left of each gift code.
    fn outcome(&self) -> ([i64; 2], usize, usize, Vec<i64>) {
        assert!(self.basket().is_finished && self.journals.values().all(Stage::equals_replay));
        let sales = || self.journals.values().filter_map(|stage| stage.state.sales());
        let live =
            sales().flat_map(|sales| sales.reservations.values()).filter(|order| order.is_live()).count();
        (
            self.money(),
            sales().map(Sales::receipts_issued).sum(),
            live,
            self.codes().iter().map(|code| code.left).collect(),
        )
    }
}

#[test]
fn after_an_interruption_at_any_step_a_basket_is_sold_once_or_leaves_nothing() {
    // Three holds, two uses, two debits and the commit; then three sales, the card and the end.
    for (steps, pause_secs) in (0..=13).flat_map(|steps| [(steps, 1), (steps, 3_600)]) {
        let mut till = Till::new(None);
        assert_eq!(till.begin_with_everything().total(), 1_200 + 750 + 1_490 + 2_000);
        let begun = till.basket().clone();
        assert_eq!(till.run(steps), steps);
        till.journals.values_mut().for_each(|stage| stage.pass(pause_secs));
        till.run(99);
        // All commands of the first attempt arrive once more, however late.
        let (mut runner, mut last) = (Runner::basket(begun), Reply::Done);
        for _ in 0..8 {
            let step = next(&mut runner, Ok(last), start()).unwrap();
            last = Reply::Basket { failure: None, basket: None };
            till.stage(step.journal).execute(step.command());
        }
        let is_sold = steps >= 8 || pause_secs == 1;
        let expected =
            if is_sold { ([940, 3_000], 3, 3, vec![0, 0, 2_000]) } else { ([0, 0], 0, 0, vec![1_500, 2]) };
        assert_eq!(till.outcome(), expected, "{steps} steps, {pause_secs} s");
    }
}

#[test]
fn a_part_that_fails_undoes_the_others() {
    for code in ["seats-unavailable", "not-on-sale", "gift-code-unusable"] {
        let mut till = Till::new(None);
        till.begin_with_everything();
        let (show, id) = (till.shows[1], till.codes()[0].id);
        let (journal, command): (_, Command) = match code {
            "seats-unavailable" => {
                (show, ShowCommand::Block { seats: vec!["B1".into()], reason: "wet".into() }.into())
            }
            "not-on-sale" => (show, ShowCommand::CancelShow { reason: "no power".into() }.into()),
            _ => (till.book.into(), BookCommand::Block { id }.into()),
        };
        till.stage(journal).execute(command);
        till.run(99);
        assert_eq!(till.basket().failure.as_ref().unwrap().code, code);
        assert_eq!(till.outcome(), ([0, 0], 0, 0, vec![1_500, 2]));
    }
}

#[test]
fn a_show_that_is_canceled_after_the_decision_owes_its_part() {
    let mut till = Till::new(None);
    let intent = till.begin(till.goods(), &[], &Offer { terminal: 1_000, ..Offer::default() });
    till.run(4);
    let rest = || ShowCommand::CancelRest { limit: 9, chance: 1 };
    till.stage(till.shows[0]).execute(ShowCommand::CancelShow { reason: "no power".into() });
    till.stage(till.shows[0]).execute(rest());
    till.run(99);
    till.stage(till.shows[0]).execute(rest());
    let sales = till.sales(till.shows[0]);
    let owed: Vec<_> =
        sales.payments.values().map(|paid| (paid.owed(), paid.value().failure().unwrap())).collect();
    assert_eq!(owed, [(1_000, "terminal_refund_due"), (700, "cash_not_collected")]);
    assert_eq!(till.money(), [intent.total() - 1_000, 1_000]);
}

#[test]
fn an_existing_reservation_is_locked_and_gets_its_deadline_back() {
    let mut till = Till::new(None);
    let show = till.shows[0];
    let held = till.stage(show).reserve(UserId::new(), &["A3"]).unwrap();
    assert_eq!(
        till.begin(vec![(held, PartGoods::Reservation)], &[], &Offer::default()).parts[0].due(),
        1_140
    );
    till.run(1);
    let stage = till.stage(show);
    assert!(stage.cancel(held, None, true).is_err() && stage.change(held, &["A4"]).is_err());
    assert!(stage.start_payment(held, Method::Card).is_err());
    stage.pass(3_600);
    till.tell_day(DayCommand::Abort { basket: till.id, failure: None });
    till.run(99);
    let state = till.journals[&show].state.as_show().unwrap();
    let seat = state.seats[state.plan.seat("A3").unwrap() as usize].status();
    assert_eq!((till.basket().status, seat), (Status::Aborted, SeatStatus::Held));
    till.stage(show).pass(0);
    assert_eq!(till.sales(show).reservations[&held].status, ReservationStatus::Expired);
}

#[test]
fn cash_is_rounded_once_and_all_refunds_return_exactly_that() {
    for (coin, cash) in [(5, 6_690), (200, 6_600), (300, 6_600), (1_000, 7_000), (3_000, 6_000)] {
        let mut till = Till::new(Some(coin));
        let intent = till.begin(till.goods(), &[], &Offer::default());
        till.run(99);
        assert_eq!((intent.cash(), till.money()), (cash, [cash, 0]));
        for part in &intent.parts[..2] {
            till.stage(part.reservation.journal()).cancel(part.reservation, None, true).unwrap();
            assert_eq!(till.money()[0] % i64::from(coin), 0);
        }
        till.stage(till.book).execute(BookCommand::Reverse { id: intent.cards[0].id });
        till.tell_day(DayCommand::MarkItem { code: "cola".into(), sold_out: true });
        let (day, reservation) = (till.stage(till.id.journal()), intent.parts[2].reservation);
        assert!(day.cancel(reservation, None, true).is_err());
        let (refund, id, payment) = (day.refund_id(), day.refund_id(), intent.parts[2].shares[0].payment);
        day.execute(SalesCommand::CancelItems(CancelItems {
            reservation,
            items: items(&[("popcorn", 1)]),
            refund,
        }));
        day.execute(SalesCommand::Refund(NewRefund {
            id,
            payment,
            amount: None,
            reason: "stale".into(),
            lines: NamedLines::default(),
        }));
        let sales = day.state.sales().unwrap();
        let kinds: Vec<_> =
            sales.receipts_of(&sales.reservations[&reservation]).iter().map(|receipt| receipt.kind).collect();
        assert_eq!(kinds, [ReceiptKind::Sale, ReceiptKind::Cancellation, ReceiptKind::Refund]);
        let lines = sales.line_movements(0);
        assert_eq!(
            lines.fold([0; 3], |[n, gross, tax], line| [
                n + line.quantity,
                gross + line.gross,
                tax + line.tax
            ]),
            [0; 3]
        );
        assert_eq!(till.money(), [0, 0]);
    }
}

#[test]
fn an_undo_passes_a_silent_journal_and_restores_a_blocked_card() {
    let mut till = Till::new(None);
    till.begin_with_everything();
    till.run(7);
    let id = till.codes()[0].id;
    till.stage(till.book).execute(BookCommand::Block { id });
    till.tell_day(DayCommand::Abort { basket: till.id, failure: None });
    let mut runner = Runner::basket(till.basket().clone());
    next(&mut runner, Ok(Reply::Done), start());
    // The other three steps in the silent book are passed over too, and the three holds are released.
    assert_eq!(till.resume(runner, Err(Fault::Unreachable), 99), 3);
    assert!(
        till.shows.iter().all(|show| till.sales(*show).reservations.values().all(|held| !held.is_live()))
    );
    assert!(!till.basket().is_finished);
    till.run(99);
    assert_eq!(till.outcome(), ([0, 0], 0, 0, vec![1_500, 2]));
}

/// A day with an aborted basket and a sold one.
pub(super) const FORMAT_1_BASKETS: &str = include_str!("format_1_baskets.jsonl");

#[test]
fn the_stored_day_still_folds() {
    let day: Day = super::samples::folded_as(FORMAT_1_BASKETS);
    let baskets: Vec<_> = day.baskets.all().map(|basket| (basket.status, basket.number)).collect();
    assert_eq!(baskets, [(Status::Aborted, None), (Status::Committed, Some(1))]);
    assert_eq!(day.sales.line_movements(0).map(|line| line.gross).collect::<Vec<_>>(), [1_100, 390, 10]);
    assert_eq!(day.id(), day.sales.heading.cinema.day(jiff::civil::date(2027, 3, 1)));
}
