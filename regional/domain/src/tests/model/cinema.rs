//! Stories of two shows and the book of their cinema, with exchanges, vouchers and gift cards. The model knows one show,
//! so these stories check only what must hold in all of them: an exchange for the same prices costs nothing, a free card
//! never becomes a debt, and in the end all money and every use of a voucher are back.

use proptest::prelude::*;
use types::{GiftCodeId, JournalId, Money, ShowId};

use super::super::*;
use super::accounts::{Accounts, receipts_cancel_out};
use super::closing::{ROUNDS, by_manager};
use super::run::{SNAPSHOT_EVERY, Tally};
use super::story::{Facts, LATEST, Step, parts_about_money, seats_of, unlimited_facts};
use crate::exchange::{ExchangeCommand, appraise};
use crate::gift_book::{BookCommand, CodeDigest, GiftBook, Issue, PaidWith, VoucherUse, Worth};
use crate::movements::Movement;
use crate::versions::MONEY;
use crate::vouchers::{RedemptionStatus, VoucherCommand};

const SHOWS: usize = 2;

#[derive(Clone, Debug)]
pub enum Deed {
    /// A step in one of the shows.
    In(usize, Step),
    /// The seats with these bits, for the same seats of the other show or for `others`: a show, and a number of its best seats.
    Exchange {
        from: usize,
        which: usize,
        seats: u8,
        others: Option<(usize, u8)>,
        staff: bool,
    },
    Reconcile,
}

pub fn stories(steps: usize) -> impl Strategy<Value = (Facts, Vec<Deed>)> {
    let within = (0..2_usize, parts_about_money())
        .prop_map(|(show, steps)| steps.into_iter().map(|step| Deed::In(show, step)).collect());
    let others = prop::option::weighted(0.4, (0..2_usize, 1..4_u8));
    let exchange = (0..2_usize, 0..8_usize, prop_oneof![Just(15), 1..15_u8], others, any::<[bool; 3]>())
        .prop_map(|(from, which, seats, others, [staff, cash, waits])| {
            let to = others.map_or(1 - from, |(to, _)| to);
            let mut deeds = vec![
                Deed::Exchange { from, which, seats, others, staff },
                Deed::In(to, Step::Pay { which: LATEST, cash, token: true, limit: None }),
                Deed::In(to, Step::Settle { which: LATEST, outcome: 0 }),
            ];
            deeds.extend((!waits).then_some(Deed::Reconcile));
            deeds
        });
    let part = prop_oneof![6 => within, 2 => exchange, 1 => Just(vec![Deed::Reconcile])];
    (unlimited_facts(), prop::collection::vec(part, 1..steps / 2).prop_map(|parts| parts.concat()))
}

struct Cinema<'a> {
    /// Shows with the same prices.
    stages: [Stage; SHOWS],
    accounts: [Accounts; SHOWS],
    book: Stage<GiftBook>,
    /// The movements of the book, as they were when they were new.
    card_sales: Vec<Movement>,
    tally: &'a mut Tally,
}

pub fn run_case(facts: &Facts, deeds: &[Deed], tally: &mut Tally) -> Result<(), String> {
    let first = Facts { version: MONEY, ..facts.clone() }.created();
    let second = Created { show: ShowId::new(&first.home), ..first.clone() };
    let stages = [Stage::of(first.clone()), Stage::of(second)];
    let mut cinema = Cinema {
        stages,
        accounts: Default::default(),
        book: Stage::book(&first),
        card_sales: Vec::new(),
        tally,
    };
    for (at, deed) in deeds.iter().enumerate() {
        cinema.act(deed).map_err(|why| format!("step {at}: {why}"))?;
        if at % SNAPSHOT_EVERY == SNAPSHOT_EVERY - 1 {
            cinema.stages.iter_mut().for_each(Stage::restore_from_snapshot);
            cinema.book.restore_from_snapshot();
        }
    }
    cinema.close().map_err(|why| format!("at the end: {why}"))?;
    if !cinema.stages.iter().all(Stage::equals_replay) || !cinema.book.equals_replay() {
        return Err("a state from snapshots differs from the replayed one".into());
    }
    cinema.stages.iter().try_for_each(super::is_sound)?;
    super::is_sound(&cinema.book)
}

impl Cinema<'_> {
    fn align_clocks(&mut self) -> Timestamp {
        let now = self.stages.iter().map(|stage| stage.now).max().unwrap();
        self.stages.iter_mut().for_each(|stage| stage.now = now);
        self.book.now = now;
        now
    }

    /// Returns whether the command had an effect.
    fn submit(&mut self, at: usize, request: CommandRequest) -> Result<bool, String> {
        let now = self.align_clocks();
        let decision = self.stages[at].submit(request);
        self.tally.count(&decision);
        self.accounts[at].read(&self.stages[at].state, now).map_err(|why| format!("{decision:?}: {why}"))?;
        Ok(matches!(decision, Decision::Do(_)))
    }

    /// A command of the platform itself.
    fn send(&mut self, at: usize, command: Command) -> Result<bool, String> {
        self.submit(at, CommandRequest { by: None, ..by_manager(command) })
    }

    fn tell_book(&mut self, command: BookCommand) -> Result<bool, String> {
        let (now, seq) = (self.align_clocks(), self.book.state.head.seq);
        let decision = self.book.execute(command);
        self.tally.count(&decision);
        if let Some(movement) = self.book.state.movements(seq).find(|movement| movement.at != now) {
            return Err(format!("not booked at {now}: {movement:?}"));
        }
        self.card_sales.extend(self.book.state.movements(seq));
        Ok(matches!(decision, Decision::Do(_)))
    }

    fn issue(&mut self, worth: Worth) -> Result<GiftCodeId, String> {
        let book = &mut self.book;
        let (chance, currency) = (book.chance(), book.state.currency);
        let (id, bytes) =
            (GiftCodeId::new(book.state.id(), book.now, chance), u128::from(chance).to_le_bytes());
        let key = Key { id: bytes, body: bytes };
        self.tell_book(BookCommand::Issue(Issue { id, digest: CodeDigest(bytes), key, currency, worth }))?;
        Ok(id)
    }

    fn act(&mut self, deed: &Deed) -> Result<(), String> {
        match *deed {
            Deed::In(at, ref step) => {
                step.command(&mut self.stages[at]).map_or(Ok(()), |request| self.pass_on(at, request))
            }
            Deed::Exchange { from, which, seats, others, staff } => {
                self.exchange(from, which, seats, others, staff)
            }
            Deed::Reconcile => self.reconcile().map(|_| ()),
        }
    }

    /// Submits the command of a story. A new voucher backs each redemption, and a new gift card each partial payment.
    /// Only [`Self::reconcile`] reports what the book and the other show have done.
    fn pass_on(&mut self, at: usize, mut request: CommandRequest) -> Result<(), String> {
        let show = &self.stages[at].state;
        let is_internal = |payment: Option<WithId<'_, Payment>>| {
            payment.is_some_and(|payment| matches!(payment.method, Method::Exchange | Method::GiftCard))
        };
        match &mut request.command {
            Command::Sales(SalesCommand::SettlePayment { payment, .. })
                if is_internal(show.sales.payments.get(payment)) =>
            {
                return Ok(());
            }
            Command::Sales(SalesCommand::SettleRefund { refund, .. })
                if is_internal(show.sales.refunds.get(refund).map(|r| show.sales.payment_of(&r))) =>
            {
                return Ok(());
            }
            Command::Show(ShowCommand::Voucher(VoucherCommand::Return(_))) => return Ok(()),
            Command::Show(ShowCommand::Voucher(VoucherCommand::Request {
                id, voucher, discount, ..
            })) => {
                let valid_until = Some(self.stages[at].now + SignedDuration::from_hours(1));
                *voucher = self.issue(Worth::Voucher {
                    discount: *discount,
                    uses: 1,
                    valid_from: None,
                    valid_until,
                })?;
                let redeem = BookCommand::Redeem { redemption: *id, voucher: *voucher };
                return if self.submit(at, request)? { self.tell_book(redeem).map(|_| ()) } else { Ok(()) };
            }
            Command::Sales(SalesCommand::StartPayment(start)) if start.limit.is_some() => {
                start.method = Method::GiftCard;
                let payment = start.id;
                return if self.submit(at, request)? { self.debit(at, payment) } else { Ok(()) };
            }
            _ => {}
        }
        self.submit(at, request).map(|_| ())
    }

    /// Every third card is free, and is blocked after its use.
    fn debit(&mut self, at: usize, payment: PaymentId) -> Result<(), String> {
        let show = &self.stages[at].state;
        let amount: Money = show.plan.money(show.sales.payments[&payment].amount);
        if amount.amount == 0 {
            return Ok(());
        }
        let paid_with = [PaidWith::Free, PaidWith::Cash, PaidWith::Card][amount.amount as usize % 3];
        let card = self.issue(Worth::GiftCard { amount: amount.amount, paid_with })?;
        self.tell_book(BookCommand::Take { payment, card, amount })?;
        if self.tell_book(BookCommand::Reverse { id: card })? {
            return Err(format!("the sale of {card} was reversed after its use"));
        }
        if paid_with == PaidWith::Free {
            self.tell_book(BookCommand::Block { id: card })?;
        }
        self.settle(at, payment, Outcome::Completed)
    }

    fn settle(&mut self, at: usize, payment: PaymentId, outcome: Outcome) -> Result<(), String> {
        let (chance, refund) = (self.stages[at].chance(), self.stages[at].refund_id());
        self.send(at, SalesCommand::SettlePayment { payment, outcome, chance, refund }.into()).map(|_| ())
    }

    fn exchange(
        &mut self,
        from: usize,
        which: usize,
        bits: u8,
        others: Option<(usize, u8)>,
        by_staff: bool,
    ) -> Result<(), String> {
        let to = others.map_or(1 - from, |(to, _)| to);
        let (chance, now) =
            (self.stages[to].chance(), self.stages.iter().map(|stage| stage.now).max().unwrap());
        let (show, id) =
            (&self.stages[from].state, ReservationId::new(self.stages[to].state.id(), now, chance));
        let paid: Vec<_> =
            show.sales.reservations.values().rev().filter(|r| r.status == ReservationStatus::Paid).collect();
        let Some(old) = paid.get(which % paid.len().max(1)) else { return Ok(()) };
        let (old_id, old) = (old.id, old.value().clone());
        let names = seats_of(show, old_id, bits);
        let by = if by_staff { Some(UserId(uuid::Uuid::from_u128(99))) } else { old.customer };
        let Ok(trade_in) = appraise(show, old_id, Some(&names), by, by_staff, now, MONEY) else {
            return Ok(());
        };
        let given: Vec<Line> = chosen(show, &old, Some(&names)).unwrap().into_iter().copied().collect();
        let same = names
            .into_iter()
            .zip(&given)
            .map(|(name, line)| (name, Some(show.sales.category(line.category).to_owned())));
        let selection = match others {
            Some((_, count)) => Wanted::best(count.into()).selection,
            None => SeatSelection::Seats(same.collect()),
        };
        let has_order_fee = old.order.as_ref().is_some_and(|order| order.channel != SalesChannel::Counter);
        let is_plain = trade_in.fee == 0
            && show.sales.receipts_of(&old).len() == 1
            && old.order.as_ref().is_none_or(|order| order.items.is_empty())
            && (given.len() == old.seats.len() || !has_order_fee);
        let reserve = Reserve {
            id,
            reference: "R".into(),
            customer: old.customer,
            contact: None,
            details: None,
            selection,
            items: Vec::new(),
            origin: old.origin(),
            by_staff,
            or_for_guest: None,
        };
        let credit = trade_in.credit.amount;
        let start =
            ShowCommand::Exchange(Box::new(ExchangeCommand::Start { reserve, trade_in: Some(trade_in) }))
                .into();
        if !self.submit(to, CommandRequest { by, ..by_manager(start) })? {
            return Ok(());
        }
        let new = &self.stages[to].state.sales.reservations[&id];
        let prices = |lines: &[Line]| {
            let mut prices: Vec<i64> = lines.iter().map(|line| line.amount).collect();
            prices.sort_unstable();
            prices
        };
        if is_plain && new.terms() == old.terms() && prices(&new.seats) == prices(&given) {
            self.tally.reached.insert("an exchange for the same prices".into());
            if new.total_minor() != credit {
                return Err(format!("{given:?} are worth {credit}, and cost {} again", new.total_minor()));
            }
        }
        Ok(())
    }

    /// Does once what the shows wait for from each other and from the book. Returns whether there was anything.
    fn reconcile(&mut self) -> Result<bool, String> {
        let entries = |cinema: &Self| {
            cinema.stages.iter().map(|stage| stage.journal.len()).sum::<usize>() + cinema.book.journal.len()
        };
        let before = entries(self);
        for at in 0..SHOWS {
            let show = &self.stages[at].state;
            for take in show.sales.payments.keys().filter_map(|id| show.take_for(id)).collect::<Vec<_>>() {
                let (old, payment) = (self.index_of(take.trade_in.reservation.journal()), take.payment);
                let command = ExchangeCommand::Take(take, self.stages[old].refund_id());
                self.send(old, ShowCommand::Exchange(Box::new(command)).into())?;
                let outcome = match self.stages[old].state.sales.has_transferred(payment) {
                    Some(true) => Outcome::Completed,
                    _ => Outcome::Failed { reason: "no".into(), declined: false },
                };
                self.settle(at, payment, outcome)?;
            }
            self.settle_refunds(at)?;
            let returning = self.stages[at]
                .state
                .redemptions
                .iter()
                .filter(|(_, r)| r.status == RedemptionStatus::Returning);
            for (id, release) in returning.map(|(id, r)| (*id, r.release(MONEY))).collect::<Vec<_>>() {
                self.release(release)?;
                self.send(at, ShowCommand::Voucher(VoucherCommand::Return(id)).into())?;
            }
        }
        Ok(entries(self) > before)
    }

    /// The vouchers are valid for an hour, so only a use that the cinema owes is possible for four more weeks.
    fn release(&mut self, command: BookCommand) -> Result<(), String> {
        let (BookCommand::Release { redemption } | BookCommand::Restore { redemption }) = command else {
            return Err(format!("{command:?} returns no use"));
        };
        let Some(&VoucherUse::Taken(voucher)) = self.book().uses.get(&redemption) else {
            return Err(format!("{redemption} returns twice"));
        };
        self.tell_book(command)?;
        let (voucher, now) = (self.book().codes[&voucher], self.book.now);
        let usable = [27, 29].map(|days| voucher.is_usable(now + SignedDuration::from_hours(days * 24)));
        let is_right = usable == [matches!(command, BookCommand::Restore { .. }), false];
        if is_right { Ok(()) } else { Err(format!("{command:?} left {voucher:?}")) }
    }

    fn book(&self) -> &GiftBook {
        &self.book.state
    }

    fn settle_refunds(&mut self, at: usize) -> Result<(), String> {
        let show = &self.stages[at].state;
        let open = show.sales.refunds.values().filter(|refund| refund.is_open());
        let open =
            open.map(|r| (r.id, r.amount, show.sales.payment_of(&r).id, show.sales.payment_of(&r).method));
        for (refund, amount, payment, method) in open.collect::<Vec<_>>() {
            let is_done = if let Some((old, put_back)) = self.stages[at].state.sales.put_back_for(refund) {
                let old = self.index_of(old);
                let command = ExchangeCommand::PutBack(put_back, self.stages[old].refund_id());
                self.send(old, ShowCommand::Exchange(Box::new(command)).into())?
            } else if method == Method::GiftCard {
                self.tell_book(BookCommand::PutBack { refund, payment, amount })?
            } else {
                continue;
            };
            if !is_done {
                return Err(format!("{refund} of {method:?} becomes a debt"));
            }
            self.send(at, SalesCommand::SettleRefund { refund, failed: None }.into())?;
        }
        Ok(())
    }

    fn index_of(&self, show: JournalId) -> usize {
        self.stages.iter().position(|stage| stage.id() == show).unwrap()
    }

    fn close(&mut self) -> Result<(), String> {
        self.stages[0].now += SignedDuration::from_hours(24);
        for round in ROUNDS {
            // Each exchange of a chain needs a pass.
            while self.reconcile()? {}
            for at in 0..SHOWS {
                self.stages[at].now = self.stages[0].now;
                let requested = self.stages[at]
                    .state
                    .redemptions
                    .iter()
                    .filter(|(_, r)| r.status == RedemptionStatus::Requested);
                let mut commands: Vec<_> =
                    requested.map(|(id, _)| ShowCommand::Voucher(VoucherCommand::Drop(*id)).into()).collect();
                commands.extend(round(&mut self.stages[at]));
                commands.into_iter().try_for_each(|command| self.pass_on(at, by_manager(command)))?;
            }
        }
        for code in self.book().codes.values().copied().collect::<Vec<_>>() {
            let is_back = if code.is_card() {
                self.tell_book(BookCommand::Reverse { id: code.id })?
            } else {
                code.left == 1
            };
            if !is_back {
                return Err(format!("not everything came back to {code:?}"));
            }
        }
        for method in [Method::Cash, Method::Card, Method::GiftCard] {
            let sold = self.book.state.movements(0).filter(|movement| movement.method == method);
            if sold.map(|movement| movement.amount.amount).sum::<i64>() != 0 {
                return Err(format!("sales of gift cards remain for {method:?}"));
            }
        }
        if !self.book.state.movements(0).eq(self.card_sales.iter().cloned()) {
            return Err("a movement of the book has changed".into());
        }
        for (stage, accounts) in self.stages.iter().zip(&self.accounts) {
            for &id in accounts.orders.keys() {
                accounts.has_no_rows(id)?;
                receipts_cancel_out(&stage.state, id)?;
            }
            accounts.has_no_money(&stage.state)?;
            accounts.past_is_unchanged(&stage.state)?;
        }
        Ok(())
    }
}
