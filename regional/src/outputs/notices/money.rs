//! The money in notices: how much goes back, and by which way.

use std::collections::BTreeMap;

use common::ReservationId;
use common::proto::notices::Refund;
use domain::effects::{Effect, Effects, PaymentEffect};
use domain::exchange::Source;
use domain::{Cancellation, Fee, FeeBasis, Line, LineKind, Method, Receipt, Reservation, Sales, Show};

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
    pub fn started_by(effects: &Effects<'_>) -> BTreeMap<ReservationId, Self> {
        let mut all = BTreeMap::<ReservationId, Self>::new();
        for effect in effects.iter() {
            let Effect::Payment(sales, payment, PaymentEffect::RefundStarted(refund)) = effect else {
                continue;
            };
            let refunds = all.entry(sales.reservation_of(&payment).id).or_default();
            match payment.method {
                Method::Exchange => refunds.add_sources(sales.destinations(refund)),
                Method::Cash | Method::Terminal if refund.is_owed_cash() => {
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

/// What was paid, with the rounding of cash, and without refunds and cancellation fees. The price of a hold.
pub(super) fn total(order: &Reservation, receipts: &[Receipt<'_>]) -> i64 {
    let lines = receipts.iter().flat_map(|receipt| &receipt.breakdown.lines);
    let paid = lines.filter(|line| line.kind != LineKind::CancellationFee).map(|line| line.gross);
    if receipts.is_empty() { order.total_minor() } else { paid.sum() }
}

/// The fees that the order's last cancellation does not refund.
pub(super) fn kept_fees(sales: &Sales, order: &Reservation, cancellation: &Cancellation) -> i64 {
    let Some(terms) = order.terms().filter(|_| cancellation.keeps_fees) else { return 0 };
    let has_fees = |line: &Line| line.amount > 0;
    let canceled = order.given_up.iter().rev().take(cancellation.seats.len());
    let tickets: i64 = canceled.map(|line| i64::from(has_fees(line))).sum();
    let kept = |fee: &Fee| {
        let count = match fee.per {
            FeeBasis::Ticket => tickets,
            FeeBasis::Order => (tickets > 0 && !order.seats.iter().any(has_fees)).into(),
        };
        // All kept units of a fee are one line.
        let mut lines = sales.lines_of(order).into_iter().filter(|line| line.kind == LineKind::Fee);
        let line = lines.find(|line| line.code == fee.code && line.seat.is_none());
        line.map_or(0, |line| line.left * count / line.quantity.max(1))
    };
    terms.fees.iter().filter(|fee| !fee.refundable).map(kept).sum()
}
