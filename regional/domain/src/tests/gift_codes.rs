//! Gift cards and vouchers: examples, and two shows whose calls to one book are lost, repeated and reordered.

use proptest::prelude::*;
use types::{GiftCodeId, Money, RedemptionId};

use super::*;
use crate::gift_book::{
    BookCommand, BookEvent, CodeDigest, Debit, GiftBook, Issue, PaidWith, VoucherUse, Worth,
};
use crate::vouchers::{Discount, DiscountType, RedemptionStatus, VoucherCommand};

const HALF: Discount = Discount { kind: DiscountType::Percent, value: 50 };
const BALANCE: i64 = 3_200;
const USES: u32 = 2;

fn record(event: BookEvent) -> CommandRecord {
    let events = vec![Event::Book(Box::new(event))];
    CommandRecord { at: start(), by: None, key: None, trace: None, from: None, events }
}

/// A book with one card and one voucher, which is valid for an hour.
pub(super) struct TestBook {
    pub(super) stage: Stage<GiftBook>,
    card: GiftCodeId,
    pub(super) voucher: GiftCodeId,
}

impl TestBook {
    pub(super) fn new() -> Self {
        let mut stage = Stage::book(&facts());
        let GiftBook { cinema, currency, .. } = stage.state;
        let mut issue = |n: u8, worth| {
            let (id, key) =
                (GiftCodeId::new(cinema.book(), start(), n.into()), Key { id: [n; 16], body: [n; 16] });
            let issue = Issue { id, digest: CodeDigest([n; 16]), key, currency, worth };
            stage.execute(BookCommand::Issue(issue));
            id
        };
        let card = issue(1, Worth::GiftCard { amount: BALANCE, paid_with: PaidWith::Cash });
        let (valid_from, valid_until) = (Some(start()), Some(start() + SignedDuration::from_hours(1)));
        let voucher = issue(2, Worth::Voucher { discount: HALF, uses: USES, valid_from, valid_until });
        Self { stage, card, voucher }
    }

    pub(super) fn send(&mut self, command: BookCommand) {
        self.stage.execute(command);
    }

    pub(super) fn state(&self) -> &GiftBook {
        &self.stage.state
    }

    /// Executes a command, and journals its result in the show, as the service does.
    pub(super) fn answer(&mut self, show: &mut Stage, command: BookCommand) {
        self.send(command);
        let book = self.state();
        match command {
            BookCommand::Take { payment, .. } | BookCommand::Cancel { payment } => {
                match book.debits[&payment] {
                    Debit::Taken { .. } => show.settle(payment, Outcome::Completed),
                    Debit::Voided { declined } => {
                        show.settle(payment, Outcome::Failed { reason: "void".into(), declined })
                    }
                }
            }
            BookCommand::PutBack { refund, .. } => {
                let failed = (!book.refunds.contains_key(&refund)).then(|| "refused".into());
                show.execute(SalesCommand::SettleRefund { refund, failed })
            }
            BookCommand::Redeem { redemption, .. } => {
                show.execute(ShowCommand::Voucher(match book.uses.get(&redemption) {
                    Some(VoucherUse::Taken(_)) => VoucherCommand::Apply(redemption),
                    _ => VoucherCommand::Drop(redemption),
                }))
            }
            BookCommand::Release { redemption } | BookCommand::Restore { redemption } => {
                show.execute(ShowCommand::Voucher(VoucherCommand::Return(redemption)))
            }
            BookCommand::Issue(_) | BookCommand::Block { .. } | BookCommand::Reverse { .. } => {
                unreachable!("shows do not send them")
            }
        };
    }

    fn request(&self, show: &mut Stage, reservation: ReservationId) -> Option<BookCommand> {
        let (id, voucher) = (RedemptionId::new(show.state.id(), show.now, show.chance()), self.voucher);
        refused(show.execute(ShowCommand::Voucher(VoucherCommand::Request {
            id,
            reservation,
            voucher,
            discount: HALF,
        })))
        .ok()?;
        Some(BookCommand::Redeem { redemption: id, voucher })
    }

    fn answer_request(&mut self, show: &mut Stage, reservation: ReservationId) {
        let redeem = self.request(show, reservation).unwrap();
        self.answer(show, redeem);
    }

    fn pay(&self, show: &mut Stage, reservation: ReservationId) -> Option<BookCommand> {
        let payment = show.start_payment(reservation, Method::GiftCard).ok()?;
        let amount = show.state.plan.money(show.state.sales.payments[&payment].amount);
        Some(BookCommand::Take { payment, card: self.card, amount })
    }
}

/// The commands with which a new leader settles all that is open.
fn reconcile(stage: &mut Stage) -> Vec<BookCommand> {
    let due = stage.state.redemptions.iter().filter(|(_, redemption)| redemption.due_at().is_some());
    let due: Vec<RedemptionId> = due.map(|(id, _)| *id).collect();
    for id in &due {
        stage.execute(ShowCommand::Voucher(VoucherCommand::Drop(*id)));
    }
    let show = &stage.state;
    let payments =
        show.sales.payments.values().filter(|p| p.is_open()).map(|p| BookCommand::Cancel { payment: p.id });
    let refunds = show.sales.refunds.values().filter(|r| r.is_open());
    let refunds = refunds.map(|r| BookCommand::PutBack {
        refund: r.id,
        payment: show.sales.payment_of(&r).id,
        amount: r.amount,
    });
    due.into_iter()
        .map(|redemption| BookCommand::Release { redemption })
        .chain(payments)
        .chain(refunds)
        .collect()
}

proptest! {
    #[test]
    fn each_payment_refund_and_use_happens_once(steps in prop::collection::vec((0..16_u8, 0..2_usize, 0..64_usize), 0..120)) {
        let (mut book, mut shows) = (TestBook::new(), [Stage::new(), Stage::new()]);
        let mut sent: [Vec<BookCommand>; 2] = Default::default();
        for (step, which, pick) in steps {
            let (show, sent) = (&mut shows[which], &mut sent[which]);
            let live: Vec<ReservationId> = show.state.sales.reservations.values().filter(|r| r.is_live()).map(|r| r.id).collect();
            let held = live.get(pick % live.len().max(1)).copied();
            let old = sent.get(pick % sent.len().max(1)).copied();
            match (step, held, old) {
                (0 | 1, Some(held), _) => sent.extend(book.pay(show, held)),
                (2 | 3, Some(held), _) => sent.extend(book.request(show, held)),
                (4, Some(held), _) => drop(show.cancel(held, None, true)),
                (5, ..) => show.pass(400),
                (6, ..) => sent.extend(reconcile(show)),
                // The response is lost.
                (7 | 8, _, Some(old)) => book.send(old),
                (9 | 10, _, Some(old)) => book.answer(show, old),
                (11..=13, _, Some(_)) => book.answer(show, sent[sent.len() - 1]),
                _ => drop(show.reserve(UserId::new(), &[["A3", "A4", "B1", "B2"][pick % 4]])),
            }
            prop_assert!(Claim::all_of(&show.journal_state()).iter().all(|claim| claim.holds(book.state())));
        }
        let (mut kept, mut discounted) = (0, 0);
        for (show, sent) in shows.iter_mut().zip(sent) {
            for command in reconcile(show).into_iter().chain(sent) {
                book.answer(show, command);
            }
            prop_assert!(reconcile(show).is_empty());
            prop_assert_eq!(faults(show), []);
            for held in show.state.sales.reservations.values() {
                kept += if held.status == ReservationStatus::Paid { held.total_minor() } else { 0 };
                discounted += held.seats.iter().filter(|line| line.discount > 0).count() as i64;
            }
        }
        prop_assert_eq!(book.state().codes[&book.card].left, BALANCE - kept);
        prop_assert_eq!(book.state().codes[&book.voucher].left, i64::from(USES) - discounted);
        prop_assert_eq!(faults(&book.stage), []);
    }
}

#[test]
fn a_discount_rounds_for_the_customer_and_stays_within_the_price() {
    use DiscountType::{AmountOff, FixedPrice, Percent};
    for (kind, value, off) in [
        (Percent, 50, 500),
        (Percent, 100, 999),
        (AmountOff, 5_000, 999),
        (FixedPrice, 600, 399),
        (FixedPrice, 1_200, 0),
    ] {
        assert_eq!(Discount { kind, value }.off(999), off, "{kind:?} {value}");
    }
}

#[test]
fn a_code_has_a_period_and_a_currency() {
    let mut book = TestBook::new();
    let voucher = book.state().codes[&book.voucher];
    let usable =
        [-1, 0, 3_599, 3_600].map(|secs| voucher.is_usable(start() + SignedDuration::from_secs(secs)));
    assert_eq!(usable, [false, true, true, false]);
    for (card, currency) in [(book.card, "USD"), (book.voucher, "EUR")] {
        let payment = PaymentId::new(facts().show, start(), 1);
        book.send(BookCommand::Take { payment, card, amount: Money::new(1, currency.parse().unwrap()) });
        assert_eq!(book.state().debits[&payment], Debit::Voided { declined: true });
    }
}

#[test]
fn a_use_stays_with_its_seat() {
    let (mut book, mut show) = (TestBook::new(), Stage::new());
    let held = show.reserve(UserId::new(), &["A3", "B1"]).unwrap();
    book.answer_request(&mut show, held);
    show.change(held, &["A4", "B1"]).unwrap();
    assert_eq!(show.reservation(held).total_minor(), 1_750);
    let payment = show.start_payment(held, Method::Card).unwrap();
    show.settle(payment, Outcome::Completed);
    let (moves, reason) = (vec![("B1".into(), "B4".into())], "broken".into());
    show.execute(ShowCommand::MoveSeats(MoveSeats {
        reservation: held,
        moves,
        reason,
        blocks_old: false,
        by_staff: true,
        chance: 7,
    }));
    let status = |show: &Stage| show.state.redemptions.values().next().unwrap().status;
    assert_eq!(status(&show), RedemptionStatus::Applied { seat: 7 });
    show.cancel(held, Some(&["B4"]), true).unwrap();
    assert_eq!(
        (status(&show), show.state.sales.payments[&payment].refunded),
        (RedemptionStatus::Returning, 750)
    );
    assert_eq!(faults(&show), []);
}

#[test]
fn the_refund_window_applies_to_a_free_seat_after_all_money_was_refunded() {
    let (voucher, mut show) = (TestBook::new().voucher, Stage::new());
    let reservation = show.reserve(UserId::new(), &["A3", "B1"]).unwrap();
    let (id, discount) = (RedemptionId::new(show.state.id(), show.now, 1), Discount { value: 100, ..HALF });
    show.execute(ShowCommand::Voucher(VoucherCommand::Request { id, reservation, voucher, discount }));
    show.execute(ShowCommand::Voucher(VoucherCommand::Apply(id)));
    let payment = show.start_payment(reservation, Method::Card).unwrap();
    show.settle(payment, Outcome::Completed);
    show.cancel(reservation, Some(&["A3"]), false).unwrap();
    assert_eq!(show.state.sales.payments[&payment].status, PaymentStatus::Refunded);
    show.pass(48 * 3_600);
    assert_eq!(show.cancel(reservation, None, false), Err(Refusal::RefundWindowClosed));
}

#[test]
fn a_late_payment_does_not_restore_a_discount_whose_use_was_returned() {
    let (mut book, mut show) = (TestBook::new(), Stage::new());
    let held = show.reserve(UserId::new(), &["A3"]).unwrap();
    book.answer_request(&mut show, held);
    assert!(book.request(&mut show, held).is_none(), "a seat gets one discount");
    let payment = show.start_payment(held, Method::Card).unwrap();
    show.settle(payment, Outcome::Failed { reason: "timeout".into(), declined: false });
    show.pass(700);
    show.settle(payment, Outcome::Completed);
    assert!(show.state.sales.payments[&payment].unclaimed);
}

#[test]
fn the_checks_find_a_payment_that_the_book_lacks_or_has_twice() {
    let (mut book, mut show) = (TestBook::new(), Stage::new());
    let held = show.reserve(UserId::new(), &["A3"]).unwrap();
    let payment = show.start_payment(held, Method::GiftCard).unwrap();
    show.settle(payment, Outcome::Completed);
    assert!(!Claim::all_of(&show.journal_state())[0].holds(book.state()));
    // The second event is impossible, and also makes the balance of the fold wrong.
    for expected in [0, 2] {
        book.stage.append(record(BookEvent::Taken { payment, card: book.card, amount: 1_000 }));
        assert_eq!(faults(&book.stage).len(), expected);
    }
}

#[test]
fn a_payment_with_another_cinemas_card_needs_version_3_and_keeps_its_book() {
    let mut book = TestBook::new();
    let mut show = Stage::of(Created { cinema: types::CinemaId::new(&facts().home), ..facts() });
    let reservation = show.reserve(UserId::new(), &["A3"]).unwrap();
    let (id, token) = (PaymentId::new(show.state.id(), show.now, 1), Some(book.card.to_string()));
    let start = StartPayment { id, reservation, method: Method::GiftCard, token, limit: None, chance: 2 };
    let command = SalesCommand::StartPayment(start).into();
    let request = CommandRequest { command, by: None, key: None, trace: None, from: None };
    let too_early = decide_at(&show.state, &request, show.now, 2);
    assert!(matches!(too_early, Decision::Refuse(Refusal::UpgradeNotFinished)));

    show.submit(request);
    let amount = show.state.plan.money(show.state.sales.payments[&id].amount);
    book.answer(&mut show, BookCommand::Take { payment: id, card: book.card, amount });
    show.cancel(reservation, None, true).unwrap();
    for command in reconcile(&mut show) {
        book.answer(&mut show, command);
    }
    let restored = JournalState::restored(&show.state.snapshot()).unwrap();
    let [(of, claims)] = &Vec::from_iter(Claim::by_book(&restored))[..] else { panic!("one book") };
    assert_eq!((*of, claims.len()), (book.card.book(), 2));
    assert!(claims.iter().all(|claim| claim.holds(book.state())));
    assert_eq!(restored.movements(0).iter().map(|moved| moved.book).collect::<Vec<_>>(), [Some(*of); 2]);
    assert_eq!(book.state().codes[&book.card].left, BALANCE);
    assert_eq!(faults(&show), []);
}

#[test]
fn a_payment_with_the_cinemas_own_card_is_written_as_in_version_2() {
    let book = TestBook::new();
    let mut show = Stage::of(Created { cinema: book.stage.state.cinema, ..facts() });
    let reservation = show.reserve(UserId::new(), &["A3"]).unwrap();
    let (id, token) = (PaymentId::new(show.state.id(), show.now, 1), Some(book.card.to_string()));
    let start = StartPayment { id, reservation, method: Method::GiftCard, token, limit: None, chance: 2 };
    show.execute(SalesCommand::StartPayment(start));
    assert_eq!(show.journal.last().unwrap()[0].events[0].facts().version, 2);
    assert_eq!(show.state.sales.book_of(&show.state.sales.payments[&id]), book.card.book());
}

#[test]
fn a_book_lists_the_unmarked_digests_of_its_cards() {
    let mut book = TestBook::new();
    for first_bytes in [[0, 0x3f], [0, 0x40]] {
        let mut digest = CodeDigest([0; 16]);
        digest.0[..2].copy_from_slice(&first_bytes);
        book.stage.append(record(BookEvent::CodeAdded { id: book.card, digest }));
    }
    assert_eq!(book.state().unmarked_cards(), [0x0040_0000, 0x0101_0101]);
}

#[test]
fn stored_events_of_books_and_vouchers_stay_readable() {
    for line in include_str!("format_1_gift_codes.jsonl").lines() {
        let event: Event = serde_json::from_str(line).unwrap();
        assert_eq!(serde_json::to_string(&event).unwrap(), line);
    }
}
