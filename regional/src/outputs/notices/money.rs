//! The money in notices: how much goes back, and by which way.

use std::collections::BTreeMap;

use common::proto::notices::Refund;
use common::{RefundId, ReservationId};
use domain::exchange::Source;
use domain::{CommandRecord, Event, Method, Show};

pub(super) use crate::sales::tickets::content::amount as text;

/// How money reaches the customer. `notices.proto` explains the names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Way {
    Card,
    GiftCard,
    Cash,
    CashOwed,
    CashOfExchange,
    Original,
    Owed,
    Manual,
}

impl Way {
    fn as_str(self) -> &'static str {
        match self {
            Self::Card => "card",
            Self::GiftCard => "gift_card",
            Self::Cash => "cash",
            Self::CashOwed => "cash_owed",
            Self::CashOfExchange => "cash_of_exchange",
            Self::Original => "original",
            Self::Owed => "owed",
            Self::Manual => "manual",
        }
    }

    /// `cash`: the way if the method is cash.
    fn of(method: Method, cash: Self) -> Self {
        match method {
            Method::Card | Method::Online => Self::Card,
            Method::GiftCard => Self::GiftCard,
            // Only the old order's journal knows whether the customer must still come to the counter.
            Method::Terminal if cash == Self::Cash => Self::Card,
            Method::Cash | Method::Terminal => cash,
            Method::Exchange => Self::Original,
        }
    }
}

/// The money that goes back in one notice, with one amount for each way.
#[derive(Default)]
pub(super) struct Refunds(Vec<(Way, Option<String>, i64)>);

impl Refunds {
    pub fn of(way: Way, amount: i64) -> Self {
        Self(vec![(way, None, amount)])
    }

    /// The refunds that a record starts, by reservation.
    pub fn started_by(show: &Show, group: &CommandRecord) -> BTreeMap<ReservationId, Self> {
        let is_owed = |id: RefundId| {
            group.events.iter().any(|e| matches!(e, Event::CashOwed { refund } if *refund == id))
        };
        let mut all = BTreeMap::<ReservationId, Self>::new();
        for refund in group.events.iter().filter_map(|event| show.refunds.get(&event.started_refund()?)) {
            let payment = show.payment_of(&refund);
            let refunds = all.entry(show.reservation_of(&payment).id).or_default();
            match payment.method {
                Method::Exchange => refunds.add_sources(show.destinations(refund)),
                Method::Cash | Method::Terminal if is_owed(refund.id) => {
                    refunds.add(Way::CashOwed, None, refund.cash())
                }
                method => refunds.add(Way::of(method, Way::Cash), None, refund.cash()),
            }
        }
        all
    }

    /// Adds money of earlier orders. Their journals decide whether cash is owed, and under their references.
    pub fn add_sources(&mut self, sources: Vec<Source>) {
        for Source { method, amount, reference } in sources {
            let way = Way::of(method, Way::CashOfExchange);
            self.add(way, (way == Way::CashOfExchange).then_some(reference), amount);
        }
    }

    fn add(&mut self, way: Way, reference: Option<String>, amount: i64) {
        match self.0.iter_mut().find(|(known, of, _)| (*known, of) == (way, &reference)) {
            Some((.., sum)) => *sum += amount,
            None => self.0.push((way, reference, amount)),
        }
    }

    pub fn told(self, show: &Show) -> Vec<Refund> {
        let told = self.0.into_iter().filter_map(|(way, reference, amount)| {
            let (way, reference) = (way.as_str().to_owned(), reference.unwrap_or_default());
            (amount > 0).then(|| Refund { amount: text(show, amount), way, reference })
        });
        told.collect()
    }
}

/// Empty unless the amount is positive.
pub(super) fn text_if_any(show: &Show, amount: i64) -> String {
    if amount > 0 { text(show, amount) } else { String::new() }
}
