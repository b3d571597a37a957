//! What the new show learns about the old order, so that one mail can tell the whole exchange, and later where its money
//! goes. No rule depends on it.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::{Method, Payment, Refund, Reservation, Sales, WithId};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OldOrder {
    pub title: String,
    pub starts_at: Timestamp,
    pub time_zone: String,
    /// The label and the quantity of the food and drink that is refunded with the tickets.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub items: Vec<(String, u32)>,
    /// The parts of the credit, in the order in which they are refunded.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub sources: Vec<Source>,
}

/// Money that the customer paid for the booking with this reference. It has [`Method::Exchange`] only if it came through
/// an exchange that did not record its sources.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    pub method: Method,
    pub amount: i64,
    pub reference: String,
}

impl OldOrder {
    /// `credit` is the value of the tickets that are given back. `is_whole`: they are the last ones.
    pub(crate) fn of(sales: &Sales, reservation: &Reservation, credit: i64, is_whole: bool) -> Self {
        let order = reservation.order.as_deref().filter(|order| is_whole && order.handed_out_at.is_none());
        let items = order.into_iter().flat_map(|order| {
            let labeled = |code: &str| order.terms.item(code).map(|item| item.label.clone());
            order.items.iter().filter_map(move |item| Some((labeled(&item.code)?, item.quantity)))
        });
        let payments: Vec<_> = sales.claimed_payments(reservation).collect();
        let kept = payments.iter().rev().flat_map(|p| sales.sources(p, p.refunded, p.remainder()));
        Self {
            title: sales.heading.title.clone(),
            starts_at: sales.heading.starts_at,
            time_zone: sales.heading.time_zone.clone(),
            items: items.collect(),
            sources: part(kept, 0, credit),
        }
    }

    /// Where the difference goes if the new tickets are cheaper by this amount.
    pub fn surplus(&self, amount: i64) -> Vec<Source> {
        part(self.sources.iter().cloned(), 0, amount)
    }
}

/// The part of the sources that begins after the amount `skipped`.
fn part(sources: impl Iterator<Item = Source>, mut skipped: i64, mut wanted: i64) -> Vec<Source> {
    let parts = sources.filter_map(|source| {
        let amount = (source.amount - skipped).clamp(0, wanted.max(0));
        (skipped, wanted) = ((skipped - source.amount).max(0), wanted - amount);
        (amount > 0).then_some(Source { amount, ..source })
    });
    parts.collect()
}

impl Sales {
    /// Where a refund ends, after it has passed through all earlier exchanges.
    pub fn destinations(&self, refund: WithId<'_, Refund>) -> Vec<Source> {
        let payment = self.payment_of(&refund);
        let earlier = self.refunds.values().take_while(|other| other.id != refund.id);
        let skipped = earlier.filter(|other| other.payment == refund.payment).map(|other| other.amount).sum();
        self.sources(&payment, skipped, refund.amount)
    }

    /// The sources of `amount` of a payment, of which `skipped` was refunded before.
    fn sources(&self, payment: &Payment, skipped: i64, amount: i64) -> Vec<Source> {
        let reservation = self.reservation_of(payment);
        let trade_in = self.trade_in(&reservation).filter(|_| payment.method == Method::Exchange);
        match trade_in.and_then(|trade_in| Some((trade_in.credit.amount, trade_in.order.as_ref()?))) {
            Some((credit, old)) => {
                part(old.sources.iter().cloned(), credit - payment.amount + skipped, amount)
            }
            None => {
                vec![Source { method: payment.method, amount, reference: reservation.reference.to_string() }]
            }
        }
    }
}
