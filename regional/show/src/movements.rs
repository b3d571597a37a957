//! The movements of money that a journal records, for reports and shifts.
//!
//! Invariant: a later entry never changes a movement. A refund that fails, for instance, is reversed by a second one.

use std::collections::BTreeMap;

use common::{Money, PaymentId, UserId};
use jiff::Timestamp;
use serde::Serialize;

use crate::book::{BookEvent, Issue, PaidWith, Worth};
use crate::{CommandRecord, Event, Method, Show};

/// `refund_failed` reverses a refund, whose amount is then owed. `chargeback` is a lost dispute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MovementKind {
    Payment,
    Refund,
    RefundFailed,
    ManualRefund,
    Chargeback,
    GiftCardSale,
}

#[derive(Clone, Debug)]
pub struct Movement {
    pub at: Timestamp,
    pub by: Option<UserId>,
    pub kind: MovementKind,
    pub payment: Option<PaymentId>,
    /// The reference of the payment's reservation, or the id of the gift card.
    pub reference: Box<str>,
    pub method: Method,
    /// Negative if the money leaves the cinema.
    pub amount: Money,
}

/// Collects the movements of one show while its journal is folded.
#[derive(Default)]
pub struct Movements {
    pub all: Vec<Movement>,
    refunds: usize,
    charged_back: BTreeMap<PaymentId, i64>,
}

impl Movements {
    /// Must be called for every record in order, with the state after the record.
    pub fn add(&mut self, show: &Show, record: &CommandRecord) {
        self.all.extend(record.events.iter().filter_map(|event| gift_card_sale(record, event)));
        let mut push = |kind: MovementKind, payment: PaymentId, amount: i64| {
            // An exchange moves no money, unless staff return its value by hand.
            let is_money = |method| method != Method::Exchange || kind == MovementKind::ManualRefund;
            let Some(paid) = show.payments.get(&payment).filter(|paid| amount != 0 && is_money(paid.method))
            else {
                return;
            };
            let (reference, method) = (show.reservation_of(&paid).reference.clone(), paid.method);
            self.all.push(Movement {
                at: record.at,
                by: record.by,
                kind,
                payment: Some(payment),
                reference,
                method,
                amount: show.plan.money(amount),
            });
        };
        for event in &record.events {
            match event {
                Event::PaymentCompleted { payment, .. }
                | Event::PartPaid { payment }
                | Event::PaymentUnclaimed { payment, .. } => {
                    let amount = show.payments.get(payment).map_or(0, |paid| paid.amount);
                    push(MovementKind::Payment, *payment, amount);
                }
                Event::RefundFailed { refund, .. } => {
                    if let Some(refund) = show.refunds.get(refund) {
                        push(MovementKind::RefundFailed, show.payment_of(&refund).id, refund.amount);
                    }
                }
                Event::RefundedManually { payment, amount, .. } => {
                    push(MovementKind::ManualRefund, *payment, -amount)
                }
                Event::PaymentDisputed { payment, dispute } => {
                    let before = self.charged_back.insert(*payment, dispute.charged_back).unwrap_or(0);
                    push(MovementKind::Chargeback, *payment, before - dispute.charged_back);
                }
                _ => {}
            }
        }
        // Several kinds of events start refunds, and all append them to the state.
        for refund in show.refunds.values().rev().take(show.refunds.len() - self.refunds) {
            push(MovementKind::Refund, show.payment_of(&refund).id, -refund.amount);
        }
        self.refunds = show.refunds.len();
    }
}

fn gift_card_sale(record: &CommandRecord, event: &Event) -> Option<Movement> {
    let Event::Book(event) = event else { return None };
    let BookEvent::Issued(Issue { id, currency, worth: Worth::GiftCard { amount, paid_with }, .. }) = **event
    else {
        return None;
    };
    let method = match paid_with {
        PaidWith::Cash => Method::Cash,
        PaidWith::Card => Method::Card,
        // No money arrives, but the card can pay like money, so the books must show where its balance came from.
        PaidWith::Invoice | PaidWith::Free => Method::GiftCard,
    };
    Some(Movement {
        at: record.at,
        by: record.by,
        kind: MovementKind::GiftCardSale,
        payment: None,
        reference: id.to_string().into(),
        method,
        amount: Money::new(amount, currency),
    })
}
