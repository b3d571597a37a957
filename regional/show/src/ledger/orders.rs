//! The ledger's own calculation of what orders cost, and its check of their receipts.

use std::collections::BTreeMap;
use std::sync::Arc;

use common::ReservationId;

use super::{Fault, Ledger};
use crate::{Event, FeeBasis, LineKind, OrderedItem, SalesChannel, Show, Terms};

#[derive(Default)]
pub(super) struct Orders {
    terms: Arc<Terms>,
    placed: BTreeMap<ReservationId, Placed>,
}

struct Placed {
    terms: Arc<Terms>,
    channel: SalesChannel,
    items: Vec<OrderedItem>,
    is_handed_out: bool,
    /// How often the non-refundable fees per ticket and per order were kept.
    kept_fees: (i128, i128),
    refunded_by_staff: i64,
}

impl Placed {
    /// Seats after discounts, plus items, plus fees, plus the tax of each rate if prices exclude it.
    fn total(&self, seats: &[i64]) -> i64 {
        let terms = &self.terms;
        let mut by_rate: BTreeMap<u32, i128> = BTreeMap::new();
        by_rate.insert(terms.ticket_tax_ppm, seats.iter().map(|price| i128::from(*price)).sum());
        for ordered in self.items.iter().filter(|_| self.is_handed_out || !seats.is_empty()) {
            if let Some(item) = terms.item(&ordered.code) {
                *by_rate.entry(item.tax_ppm).or_default() +=
                    i128::from(item.price.amount) * i128::from(ordered.quantity);
            }
        }
        let tickets = seats.iter().filter(|price| **price > 0).count() as i128;
        for fee in terms.fees.iter().filter(|fee| fee.channels.contains(&self.channel)) {
            let kept = if fee.refundable { (0, 0) } else { self.kept_fees };
            let times =
                if fee.per == FeeBasis::Ticket { tickets + kept.0 } else { (tickets + kept.1).min(1) };
            *by_rate.entry(fee.tax_ppm).or_default() += i128::from(fee.amount.amount) * times;
        }
        let gross = by_rate.into_iter().map(|(ppm, sum)| {
            let ppm = if terms.prices_exclude_tax { i128::from(ppm) } else { 0 };
            sum + sum.saturating_mul(ppm).saturating_add(500_000) / 1_000_000
        });
        i64::try_from(gross.sum::<i128>()).unwrap_or(i64::MAX)
    }
}

impl Ledger {
    /// What a reservation costs with its present seats.
    pub(super) fn total(&self, id: ReservationId) -> i64 {
        let seats: Vec<i64> =
            self.bookings.get(&id).into_iter().flat_map(|b| b.seats.values().copied()).collect();
        self.orders.placed.get(&id).map_or(0, |placed| placed.total(&seats))
    }

    /// Reads an event before it changes seats or payments.
    pub(super) fn order_event(&mut self, event: &Event) {
        let shared = |terms: Option<&Terms>| Arc::new(terms.cloned().unwrap_or_default());
        match event {
            Event::Created(facts) => self.orders.terms = shared(facts.terms.as_deref()),
            Event::TermsChanged { terms, .. } => self.orders.terms = shared(terms.as_deref()),
            Event::Reserved { reservation, customer, origin, .. } => {
                let placed = Placed {
                    terms: self.orders.terms.clone(),
                    channel: SalesChannel::of(*customer, *origin),
                    items: Vec::new(),
                    is_handed_out: false,
                    kept_fees: (0, 0),
                    refunded_by_staff: 0,
                };
                self.orders.placed.insert(*reservation, placed);
            }
            Event::ItemsChanged { reservation, items } => {
                self.live(*reservation, "gets items");
                let is_paid = self.booking(*reservation).had_tickets;
                match self.orders.placed.get_mut(reservation) {
                    Some(placed)
                        if !is_paid && items.iter().all(|item| placed.terms.item(&item.code).is_some()) =>
                    {
                        placed.items.clone_from(items);
                    }
                    _ => self
                        .wrong(Fault::Payment, format!("{reservation} gets items that it does not pay for")),
                }
            }
            Event::ItemsHandedOut { reservation } => {
                let is_paid = self.booking(*reservation).paid_by.is_some();
                match self.orders.placed.get_mut(reservation) {
                    Some(placed) if is_paid && !placed.is_handed_out => placed.is_handed_out = true,
                    _ => self.wrong(
                        Fault::Payment,
                        format!("the items of {reservation} are handed out twice or unpaid"),
                    ),
                }
            }
            Event::Canceled(cancellation) => {
                let id = &cancellation.reservation;
                let Some((booking, placed)) = self.bookings.get(id).zip(self.orders.placed.get_mut(id))
                else {
                    return;
                };
                let priced = || booking.seats.iter().filter(|(_, price)| **price > 0);
                let gone = priced().filter(|(seat, _)| cancellation.seats.contains(seat)).count();
                if self.canceled {
                    placed.kept_fees = (0, 0);
                } else if cancellation.keeps_fees && gone > 0 {
                    placed.kept_fees.0 += gone as i128;
                    placed.kept_fees.1 += i128::from(gone == priced().count());
                }
            }
            Event::RefundStarted { payment, amount, .. } => {
                let id = self.charges.get(payment).map(|charge| charge.reservation);
                if let Some(placed) = id.and_then(|id| self.orders.placed.get_mut(&id)) {
                    placed.refunded_by_staff = placed.refunded_by_staff.saturating_add(*amount);
                }
            }
            _ => {}
        }
    }

    /// Checks that captured money which is neither refunded nor owed covers what each order still has, that receipts
    /// state exactly this money and these tickets, and that their numbers have no gap.
    pub(super) fn check_orders(&self, show: &Show) -> Vec<(Fault, String)> {
        let (mut found, mut numbers) = (Vec::new(), Vec::new());
        for reservation in show.reservations.values() {
            let id = reservation.id;
            let Some((booking, placed)) = self.bookings.get(&id).zip(self.orders.placed.get(&id)) else {
                continue;
            };
            let (total, folded) = (self.total(id), reservation.total_minor());
            if !booking.over && total != folded {
                found.push((Fault::Fold, format!("{id} costs {total}, but folds to {folded}")));
            }
            let kept = self.kept(booking);
            if booking.had_tickets && kept.saturating_add(placed.refunded_by_staff) < total {
                found.push((
                    Fault::Payment,
                    format!("{id} has goods and fees of {total}, but paid only {kept}"),
                ));
            }
            let mut stated = (0_i64, 0_i64);
            for receipt in show.receipts_of(&reservation) {
                numbers.push(receipt.number as usize);
                for line in &receipt.breakdown.lines {
                    stated.0 = stated.0.saturating_add(line.gross);
                    stated.1 += if line.kind == LineKind::Ticket { line.quantity } else { 0 };
                }
            }
            let sold = if booking.had_tickets { (kept, booking.seats.len() as i64) } else { (0, 0) };
            if stated != sold {
                found.push((
                    Fault::Fold,
                    format!("{id} has receipts for money and tickets of {stated:?}, not {sold:?}"),
                ));
            }
        }
        numbers.sort_unstable();
        if !numbers.into_iter().eq(1..=show.receipts_issued()) {
            found.push((Fault::Fold, "the number of a receipt is missing or used twice".into()));
        }
        found
    }
}
