//! Calculates what the cancellation of seats returns.

use jiff::Timestamp;

use super::bill::Subject;
use super::credits::Scope;
use super::events::Credit;
use super::order::{bill, total};
use super::tax;
use crate::versions::MONEY;
use crate::{
    Line, PaymentStatus, RefundTier, Refusal, Reservation, Right, Show, ShowStatus, right_to_cancel,
};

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

/// The refund for canceling `lines` of a reservation at a platform version. Customers get it by the refund tiers of their
/// order. If staff cancel, all that is left of the lines is refunded, except items that were handed out.
pub fn quote(
    show: &Show,
    reservation: &Reservation,
    lines: &[&Line],
    by_staff: bool,
    now: Timestamp,
    version: u32,
) -> Result<Quote, Refusal> {
    settle(show, reservation, lines, by_staff, now, version).map(|settlement| settlement.quote)
}

pub(crate) fn settle(
    show: &Show,
    reservation: &Reservation,
    lines: &[&Line],
    by_staff: bool,
    now: Timestamp,
    version: u32,
) -> Result<Settlement, Refusal> {
    if !reservation.has_tickets() {
        // Partial payments remain as long as there are seats to pay for.
        let refund = if lines.len() == reservation.seats.len() { show.paid_minor(reservation) } else { 0 };
        return Ok(Settlement { quote: Quote { refund, fee: 0 }, ..Settlement::default() });
    }
    let right = if by_staff { Right::InFull } else { right_to_cancel(show, reservation, lines, now) };
    // A seat with a voucher still has a value, because its cancellation returns the use.
    let has_value = lines.iter().any(|line| line.discount != 0)
        || show.claimed_payments(reservation).any(|payment| payment.status != PaymentStatus::Refunded);
    let tier = if matches!(right, Right::ByTiers) && has_value {
        let left = show.starts_at.duration_since(now);
        let tier = show.refund_tiers(reservation).iter().find(|tier| tier.fits(left));
        Some(tier.ok_or(Refusal::RefundWindowClosed)?)
    } else {
        None
    };
    let keeps_fees = !matches!(right, Right::InFull) && reservation.order.is_some();
    let canceling = Canceling { show, reservation, lines, keeps_fees, tier };
    let by_lines = if version >= MONEY { canceling.by_lines() } else { None };
    Ok(by_lines.unwrap_or_else(|| Settlement {
        quote: canceling.by_totals(),
        keeps_fees,
        ..Settlement::default()
    }))
}

/// The refund if the show is canceled: all that the cinema keeps, except the price of items that were handed out.
pub(crate) fn settle_canceled_show(show: &Show, reservation: &Reservation, version: u32) -> Settlement {
    let lines: Vec<&Line> = reservation.seats.iter().collect();
    let canceling = Canceling { show, reservation, lines: &lines, keeps_fees: false, tier: None };
    let by_lines = if version >= MONEY { canceling.by_lines() } else { None };
    by_lines.unwrap_or_else(|| {
        let paid = show.paid_minor(reservation);
        let cancellation_fees = (paid - reservation.total_minor()).max(0);
        let refund = (canceling.fall_of_total(false) + cancellation_fees).min(paid);
        Settlement { quote: Quote { refund, fee: 0 }, ..Settlement::default() }
    })
}

struct Canceling<'a> {
    show: &'a Show,
    reservation: &'a Reservation,
    lines: &'a [&'a Line],
    keeps_fees: bool,
    tier: Option<&'a RefundTier>,
}

impl Canceling<'_> {
    fn seats(&self) -> Vec<u32> {
        self.lines.iter().map(|line| line.seat).collect()
    }

    /// The tiers apply to tickets only.
    fn cancellation_fee(&self, tickets: i64) -> i64 {
        self.tier.map_or(0, |tier| tier.kept(tickets, self.lines.iter().map(|line| line.amount)))
    }

    /// `None` if the reservation has no tickets.
    fn by_lines(&self) -> Option<Settlement> {
        let (account, terms) = (self.show.account(self.reservation)?, self.reservation.terms());
        let order = self.reservation.order.as_deref();
        let scope = Scope {
            seats: &self.seats(),
            keeps_fees: self.keeps_fees,
            is_handed_out: order.is_some_and(|order| order.handed_out_at.is_some()),
            is_show_canceled: self.show.status == ShowStatus::Canceled,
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

    /// The rule below platform version 3, whose journals cannot say which lines earlier refunds were for.
    fn by_totals(&self) -> Quote {
        let paid = self.show.paid_minor(self.reservation);
        let refundable = self.fall_of_total(self.keeps_fees).min(paid);
        let price = tax::sum(self.lines.iter().map(|line| line.amount));
        let terms = self.reservation.terms().filter(|terms| terms.prices_exclude_tax);
        let tickets = price + terms.map_or(0, |terms| terms.ticket_rate().added(price));
        let refund = refundable - self.cancellation_fee(tickets.min(refundable));
        Quote { refund, fee: self.fall_of_total(false).min(paid) - refund }
    }

    /// As a difference of totals, it leaves no rounded tax behind.
    fn fall_of_total(&self, keeps_fees: bool) -> i64 {
        let (seats, canceled) = (&self.reservation.seats, self.seats());
        let rest: Vec<Line> = seats.iter().filter(|line| !canceled.contains(&line.seat)).copied().collect();
        let mut order = self.reservation.order.clone();
        if let Some(order) = &mut order {
            order.cancel(seats, &canceled, keeps_fees, self.show.status);
        }
        self.reservation.total_with(seats) - total(order.as_deref(), &rest)
    }
}
