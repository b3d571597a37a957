//! Baskets across a day, two shows and a book.

use std::collections::BTreeMap;

use types::{BasketId, GiftCodeId, ReservationId, ShowId, UserId};

use crate::baskets::{
    Basket, BasketCommand, Draft, DraftPart, Goods, Intent, Offer, Run, SeatWish, Status, Step, appraise,
    assign_vouchers, day_facts, plan,
};
use crate::book::{BookCommand, BookEvent, CodeDigest, GiftCode, Issue, PaidWith, Worth};
use crate::testing::{Stage, facts, refused, start, terms};
use crate::vouchers::{Discount, DiscountType};
use crate::{
    CancelItems, Command, CommandRequest, Created, Event, Key, Method, NamedLines, NewRefund, OrderedItem,
    ReceiptKind, ReservationStatus, SeatStatus, Show, Terms,
};

struct Till {
    journals: BTreeMap<ShowId, Stage>,
    shows: [ShowId; 2],
    book: ShowId,
    id: BasketId,
    cashier: UserId,
}

fn items(wanted: &[(&str, u32)]) -> Vec<OrderedItem> {
    wanted.iter().map(|&(code, quantity)| OrderedItem { code: code.into(), quantity }).collect()
}

impl Till {
    fn new(cash_rounding: Option<u32>) -> Self {
        let Created { cinema, home, currency, .. } = facts();
        let terms = Some(Box::new(Terms { cash_rounding, ..terms() }));
        let shows = [facts(), facts()].map(|facts| Created { cinema, ..facts });
        let (ids, day) =
            (shows.each_ref().map(|facts| facts.show), cinema.day(jiff::civil::date(2027, 3, 1)));
        let all = shows.into_iter().chain([day_facts(day, home.clone(), cinema, currency, start())]);
        let mut journals: BTreeMap<_, _> =
            all.map(|facts| (facts.show, Stage::of(Created { terms: terms.clone(), ..facts }))).collect();
        let mut book = Stage::new();
        book.journal[0][1].events = vec![Event::Book(Box::new(BookEvent::Opened { cinema, home, currency }))];
        book.show = Show::fold(None, 1, &book.journal[0]).unwrap().unwrap();
        journals.insert(cinema.book(), book);
        Self {
            journals,
            shows: ids,
            book: cinema.book(),
            id: BasketId::new(day, start(), 1),
            cashier: UserId::new(),
        }
    }

    fn stage(&mut self, id: ShowId) -> &mut Stage {
        self.journals.get_mut(&id).unwrap()
    }

    fn basket(&self) -> &Basket {
        self.journals[&self.id.show()].show.baskets().get(self.id).unwrap()
    }

    fn codes(&self) -> Vec<GiftCode> {
        self.journals[&self.book].show.book.as_ref().unwrap().codes.values().copied().collect()
    }

    fn issue(&mut self, number: u8, worth: Worth) -> GiftCode {
        let (id, key) =
            (GiftCodeId::new(self.book, start(), number.into()), Key { id: [number; 16], body: [0; 16] });
        let issue = Issue { id, digest: CodeDigest([number; 16]), key, currency: facts().currency, worth };
        self.stage(self.book).execute(Command::Book(Box::new(BookCommand::Issue(issue))));
        self.codes().pop().unwrap()
    }

    /// An adult and a child for 17.00, B1 of the other show for 15.00, and two popcorn and a cola for 14.90.
    fn goods(&self) -> Vec<(ReservationId, Goods)> {
        let child = SeatWish { category: Some("child".into()), ..SeatWish::default() };
        let seats = |seats| Goods::Seats { reference: "SEATS".into(), seats };
        let all = [
            (self.shows[0], seats(vec![SeatWish::default(), child])),
            (self.shows[1], seats(vec![SeatWish { seat: Some("B1".into()), ..SeatWish::default() }])),
            (
                self.id.show(),
                Goods::Items { reference: "FOOD".into(), items: items(&[("popcorn", 2), ("cola", 1)]) },
            ),
        ];
        all.map(|(show, goods)| (ReservationId::new(show, start(), 1), goods)).into()
    }

    /// Adds a new gift card of 20.00.
    fn begin(&mut self, goods: Vec<(ReservationId, Goods)>, vouchers: &[GiftCode], offer: &Offer) -> Intent {
        let part = |reservation: ReservationId, goods, vouchers: Vec<(GiftCodeId, Discount)>| {
            let discounts: Vec<_> = vouchers.iter().map(|used| used.1).collect();
            let show = &self.journals[&reservation.show()].show;
            let appraisal =
                appraise(show, reservation, &goods, &discounts, Some(self.cashier), start()).unwrap().0;
            DraftPart { reservation, goods, vouchers, appraisal }
        };
        let mut parts: Vec<_> = goods.into_iter().map(|(id, goods)| part(id, goods, Vec::new())).collect();
        assign_vouchers(&mut parts, vouchers);
        let terms = self.journals[&self.id.show()].show.terms().cloned().unwrap();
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
        self.tell_day(BasketCommand::Begin { intent: intent.clone(), terms: Some(terms.into()) });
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

    fn tell_day(&mut self, command: BasketCommand) {
        refused(self.stage(self.id.show()).execute(Command::Basket(command.into()))).unwrap();
    }

    /// Returns false if there is no step.
    fn step(&mut self, run: &mut Run, seen: &Basket) -> bool {
        let Some(step @ Step { journal, by, .. }) = run.next(seen, self.journals[&self.id.show()].now) else {
            return false;
        };
        let stage = self.stage(journal);
        let decision =
            stage.submit(CommandRequest { command: step.command(), by, key: None, trace: None, from: None });
        stage.restore_from_snapshot();
        run.advance(step.failure(&stage.show, refused(decision).err()));
        true
    }

    fn run(&mut self, steps: usize) -> usize {
        let mut run = Run::default();
        (0..steps).take_while(|_| self.step(&mut run, &self.basket().clone())).count()
    }

    /// Cash and terminal.
    fn money(&self) -> [i64; 2] {
        let all = || self.journals.values().flat_map(|stage| stage.show.movements(0));
        [Method::Cash, Method::Terminal]
            .map(|method| all().filter(|moved| moved.method == method).map(|moved| moved.amount.amount).sum())
    }

    /// Money, receipts, live orders, and what is left of each gift code.
    fn outcome(&self) -> ([i64; 2], usize, usize, Vec<i64>) {
        assert!(self.basket().is_finished && self.journals.values().all(Stage::equals_replay));
        let shows = || self.journals.values().map(|stage| &stage.show);
        let live =
            shows().flat_map(|show| show.reservations.values()).filter(|order| order.is_live()).count();
        (
            self.money(),
            shows().map(Show::receipts_issued).sum(),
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
        for done in 0..8 {
            let mut run = Run::default();
            run.next(&begun, start());
            (0..done).for_each(|_| run.advance(None));
            let step = run.next(&begun, start()).unwrap();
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
        let (journal, command) = match code {
            "seats-unavailable" => (show, Command::Block { seats: vec!["B1".into()], reason: "wet".into() }),
            "not-on-sale" => (show, Command::CancelShow { reason: "no power".into() }),
            _ => (till.book, Command::Book(Box::new(BookCommand::Block { id }))),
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
    let rest = || Command::CancelRest { limit: 9, chance: 1 };
    till.stage(till.shows[0]).execute(Command::CancelShow { reason: "no power".into() });
    till.stage(till.shows[0]).execute(rest());
    till.run(99);
    till.stage(till.shows[0]).execute(rest());
    let show = &till.journals[&till.shows[0]].show;
    let owed: Vec<_> =
        show.payments.values().map(|paid| (paid.owed(), paid.value().failure().unwrap())).collect();
    assert_eq!(owed, [(1_000, "terminal_refund_due"), (700, "cash_not_collected")]);
    assert_eq!(till.money(), [intent.total() - 1_000, 1_000]);
}

#[test]
fn an_existing_reservation_is_locked_and_gets_its_deadline_back() {
    let mut till = Till::new(None);
    let show = till.shows[0];
    let held = till.stage(show).reserve(UserId::new(), &["A3"]).unwrap();
    assert_eq!(till.begin(vec![(held, Goods::Reservation)], &[], &Offer::default()).parts[0].due(), 1_140);
    till.run(1);
    let stage = till.stage(show);
    assert!(stage.cancel(held, None, true).is_err() && stage.change(held, &["A4"]).is_err());
    assert!(stage.start_payment(held, Method::Card).is_err());
    stage.pass(3_600);
    till.tell_day(BasketCommand::Abort { basket: till.id, failure: None });
    till.run(99);
    assert_eq!((till.basket().status, till.stage(show).seat("A3")), (Status::Aborted, SeatStatus::Held));
    till.stage(show).pass(0);
    assert_eq!(till.stage(show).reservation(held).status, ReservationStatus::Expired);
}

#[test]
fn cash_is_rounded_once_and_all_refunds_return_exactly_that() {
    for (coin, cash) in [(5, 6_690), (200, 6_600), (300, 6_600), (1_000, 7_000), (3_000, 6_000)] {
        let mut till = Till::new(Some(coin));
        let intent = till.begin(till.goods(), &[], &Offer::default());
        till.run(99);
        assert_eq!((intent.cash(), till.money()), (cash, [cash, 0]));
        for part in &intent.parts[..2] {
            till.stage(part.reservation.show()).cancel(part.reservation, None, true).unwrap();
            assert_eq!(till.money()[0] % i64::from(coin), 0);
        }
        till.stage(till.book)
            .execute(Command::Book(Box::new(BookCommand::Reverse { id: intent.cards[0].id })));
        till.tell_day(BasketCommand::MarkItem { code: "cola".into(), sold_out: true });
        let (day, reservation) = (till.stage(till.id.show()), intent.parts[2].reservation);
        assert!(day.cancel(reservation, None, true).is_err());
        let (refund, id, payment) = (day.refund_id(), day.refund_id(), intent.parts[2].shares[0].payment);
        day.execute(Command::CancelItems(CancelItems {
            reservation,
            items: items(&[("popcorn", 1)]),
            refund,
        }));
        day.execute(Command::Refund(NewRefund {
            id,
            payment,
            amount: None,
            reason: "stale".into(),
            lines: NamedLines::default(),
        }));
        let kinds: Vec<_> =
            day.show.receipts_of(day.reservation(reservation)).iter().map(|receipt| receipt.kind).collect();
        assert_eq!(kinds, [ReceiptKind::Sale, ReceiptKind::Cancellation, ReceiptKind::Refund]);
        let lines = day.show.line_movements(0);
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
    till.stage(till.book).execute(Command::Book(Box::new(BookCommand::Block { id })));
    till.tell_day(BasketCommand::Abort { basket: till.id, failure: None });
    let (mut run, aborted) = (Run::default(), till.basket().clone());
    run.next(&aborted, start());
    run.skip();
    assert_eq!((0..99).take_while(|_| till.step(&mut run, &aborted)).count(), 6);
    assert!(!till.basket().is_finished);
    till.run(99);
    assert_eq!(till.outcome(), ([0, 0], 0, 0, vec![1_500, 2]));
}

/// A day with an aborted basket and a sold one.
pub(super) const FORMAT_1_BASKETS: &str = include_str!("format_1_baskets.jsonl");

#[test]
fn the_stored_day_still_folds() {
    let day = super::samples::folded(FORMAT_1_BASKETS);
    let baskets: Vec<_> = day.baskets().all().map(|basket| (basket.status, basket.number)).collect();
    assert_eq!(baskets, [(Status::Aborted, None), (Status::Committed, Some(1))]);
    assert_eq!(day.line_movements(0).map(|line| line.gross).collect::<Vec<_>>(), [1_100, 390, 10]);
    assert_eq!(day.id(), day.plan.facts.cinema.day(jiff::civil::date(2027, 3, 1)));
}
