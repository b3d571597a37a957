//! The movements that a journal records: of money, and of the lines of receipts. All reports of money are sums of them.
//!
//! Invariant: the fold only appends movements. A refund that fails, for instance, is reversed by a second one.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::Serialize;
use types::{BookId, GiftCodeId, Money, PaymentId, UserId};

use crate::compact::push;
use crate::journal::MoneyMoved;
use crate::journal::snapshot::packed;
use crate::{
    BreakdownLine, CommandRecord, Event, Goods, Handout, LineKind, Method, Moment, Purpose, Reservation,
    Sales, SalesChannel, Slot,
};

/// `refund_failed` reverses a refund, whose amount is then owed. `chargeback` is a lost dispute. A positive
/// `manual_refund` and a negative `gift_card_sale` are reversals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, serde::Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MovementKind {
    Payment,
    Refund,
    RefundFailed,
    ManualRefund,
    Chargeback,
    GiftCardSale,
}

/// Money that the cinema received or returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Movement {
    /// Within its journal, from 1.
    pub number: u32,
    pub at: Timestamp,
    /// The account that took or handed out cash, or used the terminal.
    pub cashier: Option<UserId>,
    pub kind: MovementKind,
    pub payment: Option<PaymentId>,
    /// The reference of the payment's reservation, or the id of the gift card.
    pub reference: Box<str>,
    /// How this money moved.
    pub method: Method,
    /// The method of the payment, which differs if owed money goes back in another way.
    pub paid_with: Option<Method>,
    /// The book of the payment's gift card, if another cinema has issued the card.
    pub book: Option<BookId>,
    /// `None` for a gift card.
    pub channel: Option<SalesChannel>,
    /// Negative if the money leaves the cinema.
    pub amount: Money,
    /// What rounding to the smallest coin has added to `amount`, in minor units.
    pub rounding: i64,
}

/// A line of a receipt or credit note, with one of its taxes. The movement of a line's first tax has the quantity and the
/// net amount, that of a further tax only this tax. So `quantity`, `gross` and `tax` add up over any selection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineMovement {
    /// The number of the receipt.
    pub receipt: u32,
    /// Within the receipt, from 1.
    pub part: u16,
    pub at: Timestamp,
    pub channel: SalesChannel,
    pub kind: LineKind,
    pub code: String,
    /// `None` for a rate without named parts.
    pub tax_name: Option<String>,
    pub tax_ppm: u32,
    pub quantity: i64,
    pub gross: i64,
    pub tax: i64,
    /// The net amount on which the tax is levied.
    pub taxable: i64,
}

/// The movements as the state stores them. A show has one of each list for every order, so they are compact.
#[derive(Clone, Debug, Default)]
pub(crate) struct Movements {
    money: Vec<Booked>,
    /// The entry and the channel of each receipt. That of a gift card has no channel and no movements, because it is no revenue.
    receipts: Vec<(u32, Option<SalesChannel>)>,
    cashiers: Vec<UserId>,
    /// The card of each order of [`Goods::GiftCard`].
    cards: BTreeMap<Slot, GiftCodeId>,
}

#[derive(Clone, Copy, Debug)]
struct Booked {
    seq: u32,
    at: Moment,
    kind: MovementKind,
    payment: Slot,
    method: Method,
    channel: SalesChannel,
    cashier: Option<Slot>,
    amount: i64,
    /// Less than a coin.
    rounding: i32,
}

/// Money of a payment on its way in or out. Both amounts are negative if it leaves the cinema.
struct Flow {
    kind: MovementKind,
    payment: Slot,
    value: i64,
    /// The value after rounding.
    amount: i64,
    /// How the money moves, if not like the payment.
    method: Option<Method>,
}

impl Flow {
    fn out(kind: MovementKind, payment: Slot, value: i64, amount: i64) -> Self {
        Self { kind, payment, value, amount, method: None }.reversed()
    }

    fn reversed(self) -> Self {
        Self { value: self.value.saturating_neg(), amount: self.amount.saturating_neg(), ..self }
    }
}

impl Movements {
    fn cashier(&mut self, method: Method, record: &CommandRecord) -> Option<Slot> {
        let account = record.by.filter(|_| method.is_at_counter())?;
        let known = self.cashiers.iter().rposition(|known| *known == account);
        Some(Slot::new(known.unwrap_or_else(|| {
            push(&mut self.cashiers, account);
            self.cashiers.len() - 1
        })))
    }

    /// What the disputes of a payment have taken so far, as a negative amount.
    fn charged_back(&self, payment: Slot) -> i64 {
        let own = self.money.iter().filter(|m| m.kind == MovementKind::Chargeback && m.payment == payment);
        own.fold(0, |sum, booked| sum.saturating_add(booked.amount))
    }
}

impl Sales {
    /// The movements of money in the entries after `after`, oldest first.
    pub fn movements(&self, after: u64) -> impl Iterator<Item = Movement> {
        let money = &self.movements.money;
        let first = money.partition_point(|booked| u64::from(booked.seq) <= after);
        (first..money.len()).map(|at| self.movement(Slot::new(at)))
    }

    /// The lines of the receipts that the entries after `after` issued, oldest first.
    pub fn line_movements(&self, after: u64) -> impl Iterator<Item = LineMovement> {
        let receipts = &self.movements.receipts;
        let first = receipts.partition_point(|(seq, _)| u64::from(*seq) <= after);
        let of_revenue = (first..receipts.len()).filter_map(|index| Some((index, receipts[index].1?)));
        of_revenue.flat_map(move |(index, channel)| {
            let receipt = self.receipt(Slot::new(index));
            let (number, at) = (receipt.number, receipt.at);
            let parts =
                receipt.breakdown.lines.into_iter().flat_map(move |line| by_tax(&line, number, at, channel));
            parts.zip(1..=u16::MAX).map(|(movement, part)| LineMovement { part, ..movement })
        })
    }

    fn movement(&self, slot: Slot) -> Movement {
        let Booked { at, kind, payment, method, channel, cashier, amount, rounding, .. } =
            self.movements.money[slot.at()];
        let payment = self.payments.at(payment);
        let card =
            self.movements.cards.get(&payment.reservation).filter(|_| kind != MovementKind::Chargeback);
        let (kind, channel, reference) = match card {
            Some(card) => (MovementKind::GiftCardSale, None, card.to_string().into()),
            None => (kind, Some(channel), self.reservation_of(&payment).reference.clone()),
        };
        Movement {
            number: slot.number(),
            at: at.time(),
            cashier: cashier.map(|cashier| self.movements.cashiers[cashier.at()]),
            kind,
            payment: Some(payment.id),
            reference,
            method,
            paid_with: Some(payment.method),
            book: payment.other_book(),
            channel,
            amount: self.money(amount),
            rounding: rounding.into(),
        }
    }

    /// Books the receipt that a reservation has just got, if there is one.
    pub(crate) fn book_receipt(&mut self, seq: u32, reservation: Slot) {
        if self.movements.receipts.len() < self.receipts_issued() {
            let order = &self.reservations[reservation];
            let channel = match order.goods() {
                Goods::Tickets | Goods::Concessions => Some(channel_of(order)),
                Goods::GiftCard => None,
            };
            push(&mut self.movements.receipts, (seq, channel));
        }
    }

    /// Books the money of a record of entry `seq`, after all its events are folded.
    pub(crate) fn book_movements(&mut self, seq: u32, record: &CommandRecord) {
        for event in &record.events {
            if let Some(flow) = event.facts().money.and_then(|moved| self.flow_of(moved)) {
                self.book_money(seq, record, flow);
            }
        }
        for id in record.events.iter().filter_map(Event::started_refund) {
            // Owed cash moves when it is handed out.
            if let Some(refund) = self.refunds.get(&id).filter(|refund| !refund.is_owed_cash()) {
                let flow = Flow::out(MovementKind::Refund, refund.payment, refund.amount, refund.cash());
                self.book_money(seq, record, flow);
            }
        }
    }

    fn flow_of(&self, moved: MoneyMoved) -> Option<Flow> {
        let of_handout = |kind, payment: PaymentId, Handout { amount, cash, .. }| {
            let flow = Flow::out(kind, self.payments.slot(&payment)?, amount, cash.unwrap_or(amount));
            Some(Flow { method: cash.map(|_| Method::Cash), ..flow })
        };
        Some(match moved {
            MoneyMoved::Captured(payment) => {
                let payment = self.payments.slot(&payment)?;
                let paid = &self.payments[payment];
                Flow::out(MovementKind::Payment, payment, paid.amount, paid.rounded().amount).reversed()
            }
            MoneyMoved::RefundFailed(refund) => {
                let refund = self.refunds.get(&refund)?;
                Flow::out(MovementKind::RefundFailed, refund.payment, refund.amount, refund.cash()).reversed()
            }
            MoneyMoved::RefundedManually { payment, handout } => {
                of_handout(MovementKind::ManualRefund, payment, handout)?
            }
            MoneyMoved::HandoutReversed { payment, handout } => {
                let kind = if handout.refund.is_some() {
                    MovementKind::RefundFailed
                } else {
                    MovementKind::ManualRefund
                };
                of_handout(kind, payment, handout)?.reversed()
            }
            MoneyMoved::ChargedBack { payment, total } => {
                let payment = self.payments.slot(&payment)?;
                let amount = total.saturating_add(self.movements.charged_back(payment));
                Flow::out(MovementKind::Chargeback, payment, amount, amount)
            }
        })
    }

    fn book_money(&mut self, seq: u32, record: &CommandRecord, flow: Flow) {
        let Flow { kind, payment, value, amount, method } = flow;
        let paid = &self.payments[payment];
        let method = method.unwrap_or(paid.method);
        // An exchange moves no money, unless staff return its value by hand.
        if value == 0 || !(method.facts().is_money || kind == MovementKind::ManualRefund) {
            return;
        }
        let channel = channel_of(&self.reservation_of(paid));
        // A customer's cancellation whose cash rounds to nothing involves no drawer.
        let has_cashier = amount != 0 || record.by != self.reservation_of(paid).buyer();
        let (at, cashier) =
            (record.at.into(), has_cashier.then(|| self.movements.cashier(method, record)).flatten());
        let rounding = i32::try_from(amount.saturating_sub(value)).unwrap_or_default();
        push(
            &mut self.movements.money,
            Booked { seq, at, kind, payment, method, channel, cashier, amount, rounding },
        );
    }

    /// Books the money of this order as the sale of a gift card.
    pub(crate) fn book_as_card(&mut self, order: Slot, card: GiftCodeId) {
        self.movements.cards.insert(order, card);
    }
}

fn channel_of(reservation: &Reservation) -> SalesChannel {
    match reservation.purpose {
        Purpose::CounterSale | Purpose::Imported => SalesChannel::Counter,
        Purpose::Own | Purpose::Unstated => SalesChannel::of(reservation.customer, reservation.origin()),
    }
}

/// The movements of a line, without their `part`.
fn by_tax(line: &BreakdownLine, receipt: u32, at: Timestamp, channel: SalesChannel) -> Vec<LineMovement> {
    let net = line.gross.saturating_sub(line.tax);
    let movement = |is_first: bool, tax_name: Option<&String>, tax_ppm: u32, tax: i64| LineMovement {
        receipt,
        part: 0,
        at,
        channel,
        kind: line.kind,
        code: line.code.clone(),
        tax_name: tax_name.cloned(),
        tax_ppm,
        quantity: if is_first { line.quantity } else { 0 },
        gross: if is_first { net.saturating_add(tax) } else { tax },
        tax,
        taxable: net,
    };
    if line.taxes.is_empty() {
        return vec![movement(true, None, line.tax_ppm, line.tax)];
    }
    let parts = line.taxes.iter().enumerate();
    parts.map(|(index, part)| movement(index == 0, Some(&part.label), part.tax_ppm, part.tax)).collect()
}

packed!(struct Movements { money, receipts, cashiers, cards });
packed!(struct Booked { seq, at, kind, payment, method, channel, cashier, amount, rounding });
packed!(enum MovementKind);
