//! Calculates what the cancellation of seats returns.

use super::bill::Subject;
use super::credits::Scope;
use super::order::{bill, total};
use super::tax;
use crate::versions::MONEY;
use crate::{Credit, Line, RefundTier, Reservation, Sales};

/// The refund at present, and the fee that the cinema keeps; both in minor units.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Quote {
    pub refund: i64,
    pub fee: i64,
}

/// All that the cancellation of seats means for the money of their order.
#[derive(Default)]
pub(crate) struct Settlement {
    pub quote: Quote,
    /// Empty without tickets, and below platform version 3.
    pub credits: Vec<Credit>,
    /// The cinema keeps the fees that are not refundable.
    pub keeps_fees: bool,
    /// By how much the refund differs from the total of an order of only these seats, if tax is the only reason.
    pub tax_rounding: i64,
}

/// The refund if the show is canceled: all that the cinema keeps, except the price of items that were handed out.
pub(crate) fn settle_canceled_show(sales: &Sales, reservation: &Reservation, version: u32) -> Settlement {
    let lines: Vec<&Line> = reservation.seats.iter().collect();
    let returned = Returned { sales, reservation, lines: &lines, keeps_fees: false, tier: None };
    let by_lines = if version >= MONEY { returned.by_lines() } else { None };
    by_lines.unwrap_or_else(|| {
        let paid = sales.paid_minor(reservation);
        let cancellation_fees = (paid - reservation.total_minor()).max(0);
        let refund = (returned.fall_of_total(false) + cancellation_fees).min(paid);
        Settlement { quote: Quote { refund, fee: 0 }, ..Settlement::default() }
    })
}

/// Seats that a customer gives back.
pub(crate) struct Returned<'a> {
    pub sales: &'a Sales,
    pub reservation: &'a Reservation,
    pub lines: &'a [&'a Line],
    pub keeps_fees: bool,
    pub tier: Option<&'a RefundTier>,
}

impl Returned<'_> {
    fn seats(&self) -> Vec<u32> {
        self.lines.iter().map(|line| line.seat).collect()
    }

    /// The tiers apply to tickets only.
    pub fn cancellation_fee(&self, tickets: i64) -> i64 {
        self.tier.map_or(0, |tier| tier.kept(tickets, self.lines.iter().map(|line| line.amount)))
    }

    /// `None` if the reservation has no tickets.
    pub fn by_lines(&self) -> Option<Settlement> {
        let (account, terms) = (self.sales.account(self.reservation)?, self.reservation.terms());
        let order = self.reservation.order.as_deref();
        let scope = Scope {
            seats: &self.seats(),
            keeps_fees: self.keeps_fees,
            is_handed_out: order.is_some_and(|order| order.handed_out_at.is_some()),
            is_show_canceled: self.sales.heading.is_canceled,
        };
        let in_full = account.canceled(&Scope { keeps_fees: false, ..scope }, terms);
        let mut shares = account.canceled(&scope, terms);
        let tickets =
            shares.iter().filter(|share| matches!(account.parts[share.part].subject, Subject::Ticket { .. }));
        let fee = self.cancellation_fee(tax::sum(tickets.map(|share| share.value.gross)));
        shares.extend(account.charged(fee, terms));

        let refund = tax::sum(shares.iter().map(|share| share.value.gross));
        let quote = Quote { refund, fee: tax::sum(in_full.iter().map(|share| share.value.gross)) - refund };
        let net = tax::sum(shares.iter().map(|share| share.value.net()));
        let tax_rounding = order.filter(|order| order.terms.prices_exclude_tax).map_or(0, |order| {
            let (order, lines) =
                (order.as_placed(&[]), self.lines.iter().map(|line| **line).collect::<Vec<_>>());
            let alone = bill(Some(&order), &lines);
            if alone.stated() == net { refund - alone.total() } else { 0 }
        });
        Some(Settlement {
            quote,
            credits: account.credits(shares, terms),
            keeps_fees: self.keeps_fees,
            tax_rounding,
        })
    }

    /// As a difference of totals, it leaves no rounded tax behind.
    pub fn fall_of_total(&self, keeps_fees: bool) -> i64 {
        let (seats, canceled) = (&self.reservation.seats, self.seats());
        let rest: Vec<Line> = seats.iter().filter(|line| !canceled.contains(&line.seat)).copied().collect();
        let mut order = self.reservation.order.clone();
        if let Some(order) = &mut order {
            order.cancel(seats, &canceled, keeps_fees, self.sales.heading.is_canceled);
        }
        self.reservation.total_with(seats) - total(order.as_deref(), &rest)
    }
}
