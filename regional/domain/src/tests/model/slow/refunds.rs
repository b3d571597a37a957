//! The model of what staff refund without canceling seats: goodwill, named lines, and items that leave the order.

use super::lines::{Due, Lines, in_proportion};
use super::taxes::exact;
use super::*;

impl Slow {
    pub(super) fn against_refunding(
        &self,
        refund: &NewRefund,
        request: &CommandRequest,
        reasons: &mut Reasons,
    ) {
        let Some(paying) = self.payments.get(&refund.payment) else {
            return reasons.refusals.push(Refusal::UnknownPayment);
        };
        let booking = &self.bookings[&paying.of];
        if paying.money == Money::Taken {
            reasons.refusals.extend(self.open_payment(paying.of).map(Refusal::PaymentUnderWay));
        }
        if is_own(request, booking.customer) {
            reasons.refusals.push(Refusal::OwnOrder);
        }
        if paying.dispute.is_some_and(|dispute| dispute.status != DisputeStatus::Won) {
            reasons.refusals.push(Refusal::WrongState(Obstacle::Disputed));
        }
        match self.status(refund.payment) {
            PaymentStatus::Pending => return reasons.refusals.push(Refusal::PaymentUnderWay(refund.payment)),
            PaymentStatus::Failed => {
                return reasons.refusals.push(Refusal::WrongState(Obstacle::PaymentFailed));
            }
            PaymentStatus::Refunded => {
                return reasons.refusals.push(Refusal::RefundTooLarge { remainder: 0 });
            }
            _ => {}
        }
        if is_named(refund) && !self.against_naming_lines(refund, reasons) {
            return;
        }
        let (amount, most) = self.refund_amount(refund);
        if amount <= 0 || amount > most {
            reasons
                .refusals
                .push(Refusal::RefundTooLarge { remainder: self.coins_for(refund.payment, most) });
        }
        let is_free = booking.status == ReservationStatus::Paid && booking.total() == 0;
        if is_free && self.completes(refund) && amount == paying.owed {
            reasons.refusals.push(Refusal::WrongState(Obstacle::VoidsFreeTickets));
        }
    }

    /// Returns whether the order has the lines.
    fn against_naming_lines(&self, refund: &NewRefund, reasons: &mut Reasons) -> bool {
        let (paying, before) = (&self.payments[&refund.payment], reasons.refusals.len());
        let booking = &self.bookings[&paying.of];
        if paying.money != Money::Taken || booking.tickets.is_empty() {
            reasons.refusals.push(Refusal::WrongState(Obstacle::BoughtNothing));
            return false;
        }
        self.against_items_of(paying.of, &refund.lines.items, reasons);
        let has_lines = reasons.refusals.len() == before;
        if paying.owed > 0 {
            reasons.refusals.push(Refusal::WrongState(Obstacle::MoneyOwed));
        }
        self.against_the_version(reasons);
        has_lines
    }

    fn against_items_of(&self, id: ReservationId, items: &[OrderedItem], reasons: &mut Reasons) {
        let lines = self.lines(id);
        for item in items {
            if self.bookings[&id].extras.terms.item(&item.code).is_none() {
                reasons.refusals.push(Refusal::UnknownItem(item.code.clone()));
            } else if lines.item(&item.code).is_none_or(|at| lines.all[at].quantity < item.quantity.into()) {
                reasons.refusals.push(Refusal::WrongState(Obstacle::TooFewItems));
            }
        }
    }

    /// The value of a refund, and the highest that it may have.
    fn refund_amount(&self, refund: &NewRefund) -> (i64, i64) {
        let paying = &self.payments[&refund.payment];
        let mut most = paying.amount - self.back(refund.payment);
        if is_named(refund) {
            let named = named(&self.lines(paying.of), &refund.lines);
            most = most.min(named.iter().flatten().map(|(_, limit)| limit).sum());
        }
        (self.meant(refund.payment, refund.amount, most), most)
    }

    /// Whether the refund names no line, and returns the last money of its order's payments.
    fn completes(&self, refund: &NewRefund) -> bool {
        let (paying, (amount, most)) = (&self.payments[&refund.payment], self.refund_amount(refund));
        let is_done = |(id, _): &(PaymentId, i64)| *id == refund.payment || self.payments[id].amount == 0;
        !is_named(refund)
            && paying.money == Money::Taken
            && amount == most
            && self.paid_by(paying.of).iter().all(is_done)
    }

    pub(super) fn refunds(
        &mut self,
        refund: &NewRefund,
        events: &[Event],
        now: Timestamp,
    ) -> Result<(), String> {
        let (paying, (amount, _)) = (&self.payments[&refund.payment], self.refund_amount(refund));
        let (of, new) = (paying.of, (amount - paying.owed).max(0));
        let booking = &self.bookings[&of];
        let is_paid = booking.status == ReservationStatus::Paid;
        // Money that is sent a second time changes nothing about the tickets.
        let is_whole = self.completes(refund) && !(self.version >= MONEY && is_paid && new == 0);
        if paying.money == Money::Taken && !booking.tickets.is_empty() {
            if self.version >= MONEY {
                let lines = self.lines(of);
                let is_fee = |kind| kind == LineKind::CancellationFee;
                let dues = if is_named(refund) {
                    in_proportion(amount, &named(&lines, &refund.lines))
                } else if is_whole {
                    lines.whole(|_| true)
                } else {
                    in_proportion(new, &[lines.limits(|l| is_fee(l.kind)), lines.limits(|l| !is_fee(l.kind))])
                };
                check_portions(&lines, &refund.lines, events)?;
                let credited = self.credits(of, &dues, !is_paid, events)?;
                if credited != new {
                    return Err(format!("{credited} are credited for a refund of {new}"));
                }
            } else if new > 0 || is_whole {
                self.booking(of).lines = None;
            }
        }
        self.gives_back(refund.id, refund.payment, amount);
        self.payments.get_mut(&refund.payment).unwrap().owed -= amount - new;
        if is_whole && is_paid {
            let before = now < self.starts_at;
            let booking = self.booking(of);
            booking.status = ReservationStatus::Refunded;
            let tickets = booking.tickets.iter_mut().filter(|t| t.status != TicketStatus::Canceled);
            tickets.for_each(|ticket| ticket.status = TicketStatus::Refunded);
            let lines = std::mem::take(&mut booking.seats);
            booking.lost.extend(lines.clone());
            if before {
                self.release_seats(&lines, now);
            }
        }
        Ok(())
    }

    pub(super) fn against_canceling_items(
        &self,
        cancel: &CancelItems,
        request: &CommandRequest,
        reasons: &mut Reasons,
    ) {
        let Some(booking) = self.bookings.get(&cancel.reservation) else {
            return reasons.refusals.push(Refusal::UnknownReservation);
        };
        if is_own(request, booking.customer) {
            reasons.refusals.push(Refusal::OwnOrder);
        }
        if booking.status != ReservationStatus::Paid {
            return reasons.refusals.push(Refusal::WrongState(Obstacle::NotPaid));
        }
        if booking.extras.is_handed_out {
            reasons.refusals.push(Refusal::WrongState(Obstacle::HandedOutNeedRefund));
        }
        self.against_items_of(cancel.reservation, &cancel.items, reasons);
        reasons.already = cancel.items.is_empty();
        if !reasons.already {
            self.against_the_version(reasons);
        }
    }

    pub(super) fn cancels_items(&mut self, cancel: &CancelItems, events: &[Event]) -> Result<(), String> {
        let (id, lines) = (cancel.reservation, self.lines(cancel.reservation));
        let due = |item: &OrderedItem| {
            let (at, quantity) = (lines.item(&item.code).unwrap(), item.quantity.into());
            let line = &lines.all[at];
            let gross = if line.portions.is_empty() {
                exact(line.left.gross, quantity, line.quantity).round()
            } else {
                line.portions.iter().rev().take(item.quantity as usize).sum::<i64>() as f64
            };
            Due { at, quantity, gross }
        };
        let refund = self.credits(id, &cancel.items.iter().map(due).collect::<Vec<_>>(), false, events)?;
        let items = &mut self.booking(id).extras.items;
        for gone in &cancel.items {
            items.iter_mut().find(|item| item.code == gone.code).unwrap().quantity -= gone.quantity;
        }
        items.retain(|item| item.quantity > 0);
        self.refunds_to(id, refund, events)
    }
}

fn is_named(refund: &NewRefund) -> bool {
    !refund.lines.seats.is_empty() || !refund.lines.items.is_empty()
}

/// A credit of money states its portions exactly if the refund names fewer than the line has.
fn check_portions(lines: &Lines, wanted: &NamedLines, events: &[Event]) -> Result<(), String> {
    let Some(Event::Credited { lines: credits, .. }) = events.first() else { return Ok(()) };
    let is_right = |credit: &Credit| {
        let is_for = |item: &&OrderedItem| credit.line == LineId::Item { code: item.code.clone() };
        let is_part = |item: &&OrderedItem| {
            i64::from(item.quantity) < lines.all[lines.item(&item.code).unwrap()].quantity
        };
        let named = wanted.items.iter().find(is_for).filter(is_part).filter(|_| credit.quantity == 0);
        credit.portions == named.map(|item| item.quantity)
    };
    if credits.iter().all(is_right) { Ok(()) } else { Err(format!("{credits:?} are not for {wanted:?}")) }
}

/// The most that each named line can give: the tickets and items, and then the fees of the tickets.
fn named(lines: &Lines, wanted: &NamedLines) -> [Vec<(usize, i64)>; 2] {
    let of_seats = |kind: LineKind| {
        lines.limits(|line| {
            line.kind == kind && line.seat.as_ref().is_some_and(|seat| wanted.seats.contains(seat))
        })
    };
    let items = wanted.items.iter().map(|item| {
        let at = lines.item(&item.code).unwrap();
        (at, lines.all[at].each()[..item.quantity as usize].iter().sum::<i64>())
    });
    [of_seats(LineKind::Ticket).into_iter().chain(items).collect(), of_seats(LineKind::Fee)]
}
