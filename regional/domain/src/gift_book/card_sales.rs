//! The book's steps in baskets and online orders, and the money for the cards that it issues.

use serde::{Deserialize, Serialize};
use types::{Currency, GiftCodeId, JournalBound, Money, RefundId, ReservationId, UserId};

use super::{BookEvent, Debit, Issue, PaidWith, Worth};
use crate::baskets::{BasketEvent, NewCard, Tender};
use crate::compact::push;
use crate::gift_orders::{Card, GiftEvent};
use crate::journal::snapshot::packed;
use crate::movements::{Movement, MovementKind};
use crate::{CommandRecord, Event, Folded, GiftBook, Method, Moment, Slot};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CardCommand {
    /// Returns what a book has debited for an aborted basket, or stops a debit that is still on its way.
    UndoDebit(types::PaymentId),
    IssueCard {
        card: NewCard,
        currency: Currency,
    },
    Gift(OrderedCard),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderedCard {
    /// Only after the day has the payment.
    Issue {
        order: ReservationId,
        card: Card,
    },
    Repaid(GiftCodeId),
}

/// A [`Movement`] as the book stores it.
#[derive(Clone, Copy, Debug)]
pub(super) struct CardSale {
    seq: u32,
    at: Moment,
    card: GiftCodeId,
    method: Method,
    cashier: Option<UserId>,
    amount: Money,
    rounding: i64,
}

impl GiftBook {
    pub(super) fn decide_card(&self, command: &CardCommand) -> Vec<Event> {
        match *command {
            // Unlike a refund, it also returns the money to a card that was blocked since: no order could owe it.
            CardCommand::UndoDebit(payment) => match self.debits.get(&payment) {
                None => vec![BookEvent::Voided { payment, declined: false }.into()],
                Some(&Debit::Taken { amount, put_back: 0, .. }) => {
                    let refund = RefundId::within(payment.journal(), payment.own());
                    vec![BookEvent::PutBack { refund, payment, amount }.into()]
                }
                Some(_) => Vec::new(),
            },
            CardCommand::IssueCard { card, currency } if !self.codes.contains_key(&card.id) => {
                let paid = BasketEvent::CardPaid { card: card.id, tender: card.tender };
                vec![paid.into(), BookEvent::Issued(card.issue(currency)).into()]
            }
            CardCommand::Gift(OrderedCard::Issue { order, card }) if !self.codes.contains_key(&card.id) => {
                let tender = Tender { cash: 0, rounding: 0, terminal: card.amount.amount };
                let issue = NewCard { id: card.id, digest: card.digest, tender }.issue(card.amount.currency);
                vec![BookEvent::Issued(issue).into(), GiftEvent::Sold { card: card.id, order }.into()]
            }
            CardCommand::Gift(OrderedCard::Repaid(card)) if self.to_repay.contains_key(&card) => {
                vec![GiftEvent::Repaid { card }.into()]
            }
            CardCommand::IssueCard { .. } | CardCommand::Gift(_) => Vec::new(),
        }
    }

    pub(super) fn apply_sale(&mut self, event: &BasketEvent) -> Folded {
        match event {
            BasketEvent::CardPaid { card, tender } => _ = self.tenders.insert(*card, *tender),
            BasketEvent::Gift(event) => match **event {
                GiftEvent::Sold { card, order } => self.code(card)?.order = Some(order),
                GiftEvent::Repaid { card } => _ = self.to_repay.remove(&card),
                GiftEvent::Ordered { .. } | GiftEvent::Reached { .. } => {
                    return Err("a book is no day".into());
                }
            },
            _ => return Err("a book has no baskets".into()),
        }
        Ok(())
    }

    pub(super) fn book_sale(&mut self, seq: u32, record: &CommandRecord, event: &Event) {
        let Event::Book(event) = event else { return };
        let (card, currency, price, paid_with) = match **event {
            BookEvent::Issued(Issue {
                id, currency, worth: Worth::GiftCard { amount, paid_with }, ..
            }) => (id, currency, amount, paid_with),
            BookEvent::SaleReversed { id, amount, paid_with } => {
                (id, amount.currency, amount.amount.saturating_neg(), paid_with)
            }
            _ => return,
        };
        // The day books the payment of a card that was bought online.
        if self.codes.get(&card).is_some_and(|code| code.order.is_some()) {
            return;
        }
        let method = match paid_with {
            PaidWith::Cash => Method::Cash,
            PaidWith::Card => Method::Card,
            // No money arrives, but the card can pay like money, so the books must show where its balance came from.
            PaidWith::Invoice | PaidWith::Free => Method::GiftCard,
        };
        let shares = match self.tenders.get(&card) {
            Some(tender) => tender.amounts().collect(),
            None => vec![(method, price.saturating_abs(), 0)],
        };
        for (method, share, rounding) in shares {
            let (at, cashier) = (record.at.into(), record.by.filter(|_| method.is_at_counter()));
            let [amount, rounding] = [share, rounding].map(|value| value.saturating_mul(price.signum()));
            let amount = Money::new(amount, currency);
            push(&mut self.card_sales, CardSale { seq, at, card, method, cashier, amount, rounding });
        }
    }

    /// The movements of money in the entries after `after`, oldest first.
    pub fn movements(&self, after: u64) -> impl Iterator<Item = Movement> {
        let first = self.card_sales.partition_point(|sale| u64::from(sale.seq) <= after);
        (Slot::new(first).number()..).zip(&self.card_sales[first..]).map(|(number, sale)| Movement {
            number,
            at: sale.at.time(),
            cashier: sale.cashier,
            kind: MovementKind::GiftCardSale,
            payment: None,
            reference: sale.card.to_string().into(),
            method: sale.method,
            paid_with: None,
            book: None,
            channel: None,
            amount: sale.amount,
            rounding: sale.rounding,
        })
    }
}

packed!(struct CardSale { seq, at, card, method, cashier, amount, rounding });
packed!(struct Money { amount, currency });
