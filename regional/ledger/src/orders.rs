//! The ledger's own calculation of what orders cost.

use std::collections::BTreeMap;
use std::sync::Arc;

use domain::{Event, FeeBasis, LineId, OrderedItem, SalesChannel, Terms};
use types::ReservationId;

use crate::lines::Limit;
use crate::tax::Rate;
use crate::{Fault, Ledger};

#[derive(Default)]
pub(super) struct Orders {
    pub terms: Arc<Terms>,
    pub placed: BTreeMap<ReservationId, Placed>,
}

pub(super) struct Placed {
    pub terms: Arc<Terms>,
    channel: SalesChannel,
    pub items: Vec<OrderedItem>,
    /// It never had seats, so its items do not end with them.
    is_food: bool,
    is_handed_out: bool,
    /// How often the non-refundable fees per ticket and per order were kept.
    kept_fees: (i128, i128),
    pub refunded_by_staff: i64,
    /// The kept fees that went back after the order's end, because the show was canceled.
    pub returned_fees: i128,
    /// The rounded tax that an exchange brought along from the old order.
    pub tax_rounding: i64,
    /// By how much the order can differ from [`Self::total`], because credits leave the remaining lines their added tax.
    pub drift: i128,
    /// Present from the order's first credit.
    pub lines: Option<Vec<Limit>>,
}

/// A line of an order, at its price in the terms.
pub(super) struct Position<'a> {
    pub line: LineId,
    pub quantity: i128,
    price: i64,
    pub rate: Rate<'a>,
}

impl Position<'_> {
    pub fn amount(&self) -> i128 {
        self.quantity * i128::from(self.price)
    }
}

impl Placed {
    /// Seats after discounts, items and fees.
    pub fn positions(&self, seats: &[(u32, i64)]) -> Vec<Position<'_>> {
        let terms = &self.terms;
        let mut positions = Vec::new();
        let mut add = |line, quantity: i128, price, rate| {
            positions.extend((quantity > 0).then_some(Position { line, quantity, price, rate }));
        };
        for &(seat, price) in seats {
            add(LineId::Ticket { seat }, 1, price, Rate(terms.ticket_tax_ppm, &terms.ticket_taxes));
        }
        for ordered in self.items.iter().filter(|_| self.is_food || self.is_handed_out || !seats.is_empty()) {
            if let Some(item) = terms.item(&ordered.code) {
                let line = LineId::Item { code: item.code.clone() };
                add(line, ordered.quantity.into(), item.price.amount, Rate(item.tax_ppm, &item.taxes));
            }
        }
        let priced = || seats.iter().filter(|(_, price)| *price > 0);
        for fee in terms.fees.iter().filter(|fee| fee.channels.contains(&self.channel)) {
            let kept = if fee.refundable { (0, 0) } else { self.kept_fees };
            let mut charge = |seat, times| {
                add(
                    LineId::Fee { code: fee.code.clone(), seat },
                    times,
                    fee.amount.amount,
                    Rate(fee.tax_ppm, &fee.taxes),
                );
            };
            if fee.per == FeeBasis::Ticket {
                priced().for_each(|(seat, _)| charge(Some(*seat), 1));
                charge(None, kept.0);
            } else {
                charge(None, (priced().count() as i128 + kept.1).min(1));
            }
        }
        positions
    }

    /// The positions, plus the tax of each rate if prices exclude it.
    pub fn total(&self, seats: &[(u32, i64)]) -> i64 {
        let mut by_rate: BTreeMap<Rate<'_>, i128> = BTreeMap::new();
        for position in self.positions(seats) {
            *by_rate.entry(position.rate).or_default() += position.amount();
        }
        let is_added = self.terms.prices_exclude_tax;
        let gross = by_rate.into_iter().map(|(rate, sum)| sum + if is_added { rate.added(sum) } else { 0 });
        let rounding = if is_added && !seats.is_empty() { self.tax_rounding } else { 0 };
        i64::try_from(gross.sum::<i128>() + i128::from(rounding)).unwrap_or(i64::MAX)
    }

    /// Returns whether the order had these items, and has not got them yet.
    fn cancel_items(&mut self, canceled: &[OrderedItem]) -> bool {
        let had_them = canceled.iter().all(|gone| {
            let ordered =
                self.items.iter_mut().find(|item| item.code == gone.code && item.quantity >= gone.quantity);
            ordered.map(|item| item.quantity -= gone.quantity).is_some()
        });
        self.items.retain(|item| item.quantity > 0);
        had_them && !self.is_handed_out
    }
}

impl Ledger {
    /// What a reservation costs with its present seats.
    pub(super) fn total(&self, id: ReservationId) -> i64 {
        let seats = self.bookings.get(&id).map_or(&[][..], |booking| &booking.seats);
        self.orders.placed.get(&id).map_or(0, |placed| placed.total(seats))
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
                    is_food: self.is_day,
                    is_handed_out: false,
                    kept_fees: (0, 0),
                    refunded_by_staff: 0,
                    returned_fees: 0,
                    tax_rounding: 0,
                    drift: 0,
                    lines: None,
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
                    Some(placed) if is_paid && !placed.is_handed_out && !placed.items.is_empty() => {
                        placed.is_handed_out = true
                    }
                    _ => self.wrong(
                        Fault::Payment,
                        format!("the items of {reservation} are handed out twice, unpaid or canceled"),
                    ),
                }
            }
            Event::ItemsCanceled { reservation, items } => {
                let is_paid = self.booking(*reservation).paid_by.is_some();
                let placed = self.orders.placed.get_mut(reservation).filter(|_| is_paid);
                if !placed.is_some_and(|placed| placed.cancel_items(items)) {
                    self.wrong(
                        Fault::Payment,
                        format!("{reservation} cancels items that it does not wait for"),
                    );
                }
            }
            Event::ExchangeStarted { reservation, trade_in } => {
                if let Some(placed) = self.orders.placed.get_mut(reservation) {
                    placed.tax_rounding = trade_in.tax_rounding;
                }
            }
            Event::SeatsMoved { reservation, moves, .. } => {
                if let Some(placed) = self.orders.placed.get_mut(reservation) {
                    placed.move_lines(&moves.iter().map(|moved| (moved.from, moved.to)).collect::<Vec<_>>());
                }
            }
            Event::Reseated { reservation, moves, .. } => {
                if let Some(placed) = self.orders.placed.get_mut(reservation) {
                    placed.move_lines(moves);
                }
            }
            Event::Canceled(cancellation) => {
                let id = &cancellation.reservation;
                let Some((booking, placed)) = self.bookings.get(id).zip(self.orders.placed.get_mut(id))
                else {
                    return;
                };
                let priced = || booking.seats.iter().filter(|(_, price)| *price > 0);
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
}
