//! Checks the credits that assign refunds to the lines of an order: they add up to the money that goes back, take back what
//! the order loses, and return no line twice.
//!
//! The ledger knows the most that is left of a line, not the exact amount: lines share their rounded tax, and the refunds
//! of old journals name no line.

use std::collections::BTreeMap;

use domain::{CommandRecord, Credit, Event, LineId, OrderedItem};
use types::ReservationId;

use crate::orders::{Placed, Position};
use crate::{Fault, Ledger};

/// The most that can still go back of one line.
pub(crate) struct Limit {
    line: LineId,
    quantity: i128,
    gross: i128,
    tax: i128,
}

impl Limit {
    /// `drift`: what rounding may have moved to any one line of the order.
    fn of(position: Position<'_>, prices_exclude_tax: bool, drift: i128) -> Self {
        let (amount, rounding) = (position.amount(), position.rate.rounding() + drift);
        let (gross, tax) = if prices_exclude_tax {
            let tax = position.rate.added(amount) + rounding;
            (amount + tax, tax)
        } else {
            (amount, position.rate.included(amount) + rounding)
        };
        Self { line: position.line, quantity: position.quantity, gross, tax }
    }

    /// Returns whether the line covers the credit.
    fn take(&mut self, credit: &Credit) -> bool {
        let (quantity, gross) = (i128::from(credit.quantity), i128::from(credit.gross));
        let has_portions = credit.portions.is_none_or(|named| {
            let is_item = matches!(self.line, LineId::Item { .. });
            is_item && quantity == 0 && (1..self.quantity).contains(&i128::from(named))
        });
        let is_covered = if self.line == LineId::CancellationFee {
            quantity == 0 && gross <= self.gross
        } else {
            self.tax -= credit.taxes.iter().copied().map(i128::from).sum::<i128>();
            // A cancellation of some portions of an item returns their share of it, rounded up at most.
            let is_share = quantity == 0 || (gross - 1) * self.quantity < self.gross.saturating_mul(quantity);
            quantity <= self.quantity && (0..=self.gross).contains(&gross) && is_share && self.tax >= 0
        };
        self.quantity -= quantity;
        self.gross -= gross;
        is_covered && has_portions
    }
}

impl Placed {
    fn open_lines(&mut self, seats: &[(u32, i64)], kept: i64) {
        let (is_added, drift) =
            (self.terms.prices_exclude_tax, self.drift + i128::from(self.tax_rounding).abs());
        let positions = self.positions(seats);
        let rounding: i128 = positions.iter().map(|position| position.rate.rounding()).sum();
        let mut lines: Vec<Limit> = positions.into_iter().map(|at| Limit::of(at, is_added, drift)).collect();
        // What an old journal kept beyond the order's total is a cancellation fee.
        let gross = (i128::from(kept) - i128::from(self.total(seats)) + self.drift).max(0);
        lines.push(Limit { line: LineId::CancellationFee, quantity: 0, gross, tax: 0 });
        if is_added {
            self.drift = drift + 2 * rounding;
        }
        self.lines = Some(lines);
    }

    pub(crate) fn move_lines(&mut self, moves: &[(u32, u32)]) {
        for limit in self.lines.iter_mut().flatten() {
            if let LineId::Ticket { seat } | LineId::Fee { seat: Some(seat), .. } = &mut limit.line {
                *seat = moves.iter().find(|(from, _)| *from == *seat).map_or(*seat, |(_, to)| *to);
            }
        }
    }
}

/// Removes the lines that were taken back, and merges the fees that outlast the tickets of the `gone` seats.
fn rest(lines: Vec<Limit>, gone: &[u32]) -> Vec<Limit> {
    let mut rest: Vec<Limit> = Vec::new();
    for mut limit in
        lines.into_iter().filter(|limit| limit.quantity > 0 || limit.line == LineId::CancellationFee)
    {
        if let LineId::Fee { seat, .. } = &mut limit.line {
            seat.take_if(|seat| gone.contains(seat));
        }
        match rest.iter_mut().find(|known| known.line == limit.line) {
            Some(known) => {
                known.quantity += limit.quantity;
                known.gross += limit.gross;
                known.tax += limit.tax;
            }
            None => rest.push(limit),
        }
    }
    rest
}

/// A sold order before a record, and what the record states about its lines.
pub(crate) struct Change<'a> {
    kept: i64,
    seats: Vec<u32>,
    credits: Vec<&'a Credit>,
    canceled_items: Vec<&'a OrderedItem>,
}

impl Change<'_> {
    fn sum(&self, wanted: impl Fn(&LineId) -> bool) -> i128 {
        self.credits.iter().filter(|credit| wanted(&credit.line)).map(|credit| i128::from(credit.gross)).sum()
    }

    fn taken_back(&self, line: &LineId) -> u64 {
        self.credits
            .iter()
            .filter(|credit| credit.line == *line)
            .map(|credit| u64::from(credit.quantity))
            .sum()
    }

    /// `refund` is by how much the money of the order has fallen, and `gone` are the seats that it has lost.
    fn error(&self, lines: &mut [Limit], refund: i64, gone: &[u32]) -> Option<String> {
        for credit in &self.credits {
            if !lines
                .iter_mut()
                .find(|limit| limit.line == credit.line)
                .is_some_and(|limit| limit.take(credit))
            {
                return Some(format!("less is left of the line than {credit:?}"));
            }
        }
        let credited = self.sum(|_| true);
        if credited != i128::from(refund) {
            return Some(format!("{refund} goes back, but its lines give {credited}"));
        }
        let tickets = self.sum(|line| matches!(line, LineId::Ticket { .. }));
        if -self.sum(|line| *line == LineId::CancellationFee) > if gone.is_empty() { 0 } else { tickets } {
            return Some("the cancellation fee exceeds the canceled tickets".into());
        }
        let is_wrong =
            |&&seat: &&u32| self.taken_back(&LineId::Ticket { seat }) != u64::from(gone.contains(&seat));
        if let Some(seat) = self.seats.iter().find(is_wrong) {
            return Some(format!("seat {seat} and its line do not end together"));
        }
        let mut items = self.canceled_items.iter();
        let item = items.find(|item| {
            self.taken_back(&LineId::Item { code: item.code.clone() }) != u64::from(item.quantity)
        });
        item.map(|item| format!("{item:?} is canceled, but its line is not"))
    }
}

impl Ledger {
    /// Whether the last refund or cancellation of a sold order stated its lines.
    pub fn has_credits(&self, id: ReservationId) -> bool {
        self.orders.placed.get(&id).is_some_and(|placed| placed.lines.is_some())
    }

    /// The sold orders whose lines a record can change. Called before its events are read.
    pub(crate) fn changes<'a>(&mut self, group: &'a CommandRecord) -> BTreeMap<ReservationId, Change<'a>> {
        let mut changes = BTreeMap::new();
        for event in &group.events {
            let Some(id) = self.order_of(event) else { continue };
            let Some(booking) = self.bookings.get(&id).filter(|booking| booking.had_tickets) else {
                if matches!(event, Event::Credited { .. }) {
                    self.wrong(Fault::Payment, format!("{id} has credits, but was never sold"));
                }
                continue;
            };
            let change = changes.entry(id).or_insert_with(|| Change {
                kept: self.kept(booking),
                seats: booking.seats.iter().map(|(seat, _)| *seat).collect(),
                credits: Vec::new(),
                canceled_items: Vec::new(),
            });
            match event {
                Event::Credited { lines, .. } => {
                    change.credits.extend(lines);
                    if let Some(placed) =
                        self.orders.placed.get_mut(&id).filter(|placed| placed.lines.is_none())
                    {
                        placed.open_lines(&booking.seats, change.kept);
                    }
                }
                Event::ItemsCanceled { items, .. } => change.canceled_items.extend(items),
                _ => {}
            }
        }
        changes
    }

    fn order_of(&self, event: &Event) -> Option<ReservationId> {
        let payment = match event {
            Event::Credited { reservation, .. } | Event::ItemsCanceled { reservation, .. } => {
                return Some(*reservation);
            }
            Event::Canceled(cancellation) => return Some(cancellation.reservation),
            Event::RefundStarted { payment, .. } => payment,
            Event::MoneyReturned(back) => &back.payment,
            _ => return None,
        };
        Some(self.charges.get(payment)?.reservation)
    }

    /// Called after the events of the record are read.
    pub(crate) fn check_change(&mut self, id: ReservationId, change: &Change<'_>) {
        let Some(booking) = self.bookings.get(&id) else { return };
        let refund = change.kept.saturating_sub(self.kept(booking));
        let gone: Vec<u32> =
            change.seats.iter().copied().filter(|seat| booking.place_of(*seat).is_none()).collect();
        let Some(placed) = self.orders.placed.get_mut(&id) else { return };
        if change.credits.is_empty() && change.canceled_items.is_empty() {
            if refund != 0 || !gone.is_empty() {
                // A step at a platform version below 3, after which the next credit starts from the order's total.
                placed.lines = None;
            }
            return;
        }
        if self.canceled && change.seats.is_empty() {
            placed.returned_fees += change.sum(|line| matches!(line, LineId::Fee { .. }));
        }
        let mut lines = placed.lines.take().unwrap_or_default();
        let error = change.error(&mut lines, refund, &gone);
        placed.lines = Some(rest(lines, &gone));
        if let Some(why) = error {
            self.wrong(Fault::Payment, format!("{id}: {why}"));
        }
    }
}
