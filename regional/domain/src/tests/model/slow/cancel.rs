//! The model of cancellations: who may cancel until when, and what goes back.

use super::lines::{Due, Sold};
use super::*;

/// How a cancellation treats the customer.
#[derive(Clone, Copy)]
struct Deal {
    keeps_fees: bool,
    percent: i64,
    fee_per_ticket: i64,
}

const IN_FULL: Deal = Deal { keeps_fees: false, percent: 100, fee_per_ticket: 0 };

impl Deal {
    /// The cancellation fee for `lines` that are worth `value`.
    fn fee(self, value: i64, lines: &[Line]) -> i64 {
        let flat: i64 = lines.iter().map(|line| line.2.min(self.fee_per_ticket)).sum();
        (value * (100 - self.percent) / 100 + flat).min(value)
    }
}

impl Slow {
    pub(super) fn against_canceling(
        &self,
        cancel: &Cancel,
        by_staff: bool,
        now: Timestamp,
        reasons: &mut Reasons,
    ) {
        let Some(booking) = self.bookings.get(&cancel.reservation) else {
            return reasons.refusals.push(Refusal::UnknownReservation);
        };
        match booking.status {
            ReservationStatus::Reserved | ReservationStatus::Paid => {}
            ReservationStatus::Canceled => return reasons.already = true,
            ReservationStatus::Expired => return reasons.refusals.push(Refusal::ReservationExpired),
            ReservationStatus::Refunded => {
                return reasons.refusals.push(Refusal::WrongState(Obstacle::Refunded));
            }
        }
        reasons.refusals.extend(self.open_payment(cancel.reservation).map(Refusal::PaymentUnderWay));
        for (_, paying) in self.payments_of(cancel.reservation) {
            let is_open = paying.dispute.is_some_and(|dispute| dispute.status == DisputeStatus::Open);
            if is_open && !by_staff && paying.money == Money::Taken {
                reasons.refusals.push(Refusal::WrongState(Obstacle::Disputed));
            }
        }
        let had: Vec<&String> = booking.seats.iter().map(|line| &line.0).collect();
        if let Some(names) = &cancel.seats {
            if names.is_empty() {
                return reasons.refusals.push(Refusal::NoSeats);
            }
            for (at, name) in names.iter().enumerate() {
                if names[..at].contains(name) && had.contains(&name) {
                    reasons.refusals.push(Refusal::DuplicateSeat(name.clone()));
                }
            }
            let unknown: Vec<String> = names.iter().filter(|name| !had.contains(name)).cloned().collect();
            if !unknown.is_empty() {
                reasons.refusals.push(Refusal::UnknownSeats(unknown));
            }
        }
        let goes = |name: &String| cancel.seats.as_ref().is_none_or(|names| names.contains(name));
        let used = |t: &Pass| goes(&t.seat) && t.status == TicketStatus::Admitted;
        if !by_staff && booking.tickets.iter().any(used) {
            reasons.refusals.push(Refusal::WrongState(Obstacle::TicketUsed));
        }
        let lines = self.canceled_lines(cancel);
        if !by_staff && !booking.tickets.is_empty() && self.deal(cancel.reservation, &lines, now).is_none() {
            reasons.refusals.push(Refusal::RefundWindowClosed);
        }
        let kept: Vec<String> = had.into_iter().filter(|name| !goes(name)).cloned().collect();
        self.against_company(&kept, reasons);
    }

    fn canceled_lines(&self, cancel: &Cancel) -> Vec<Line> {
        let goes = |line: &&Line| cancel.seats.as_ref().is_none_or(|names| names.contains(&line.0));
        self.bookings[&cancel.reservation].seats.iter().filter(goes).cloned().collect()
    }

    /// For a customer who cancels tickets now. `None` if it is too late.
    fn deal(&self, id: ReservationId, lines: &[Line], now: Timestamp) -> Option<Deal> {
        let booking = &self.bookings[&id];
        if self.canceled || booking.former_start.is_some_and(|told| now < told || now < self.starts_at) {
            return Some(IN_FULL);
        }
        let is_free = now < self.starts_at && lines.iter().all(|line| line.2 == 0);
        let is_worthless = self.paid_by(id).is_empty() && lines.iter().all(|line| line.3 == 0);
        if is_free || is_worthless {
            return Some(Deal { keeps_fees: true, ..IN_FULL });
        }
        let left = self.starts_at.duration_since(now).as_secs();
        let tiers = booking.extras.terms.refund_tiers.as_ref().unwrap_or(&self.facts.rules.refund_tiers);
        let tier = tiers.iter().find(|tier| left >= tier.until_secs_before_start)?;
        let fee_per_ticket = tier.fee_per_ticket.map_or(0, |fee| fee.amount);
        Some(Deal { keeps_fees: true, percent: tier.percent.into(), fee_per_ticket })
    }

    /// Called before the start or the time zone changes.
    pub(super) fn changes_the_time(&mut self) {
        for booking in self.bookings.values_mut() {
            booking.former_start = booking.former_start.max(Some(self.starts_at));
        }
    }

    pub(super) fn cancels(
        &mut self,
        cancel: &Cancel,
        by_staff: bool,
        events: &[Event],
        now: Timestamp,
    ) -> Result<(), String> {
        let (id, lines) = (cancel.reservation, self.canceled_lines(cancel));
        let is_paid = self.bookings[&id].status == ReservationStatus::Paid;
        let deal =
            if by_staff || !is_paid { IN_FULL } else { self.deal(id, &lines, now).ok_or("no tier")? };
        let refund = if !is_paid {
            if lines.len() == self.bookings[&id].seats.len() { self.balance(id) } else { 0 }
        } else if self.version >= MONEY {
            self.cancels_lines(id, &lines, deal, events)?
        } else {
            self.booking(id).lines = None;
            let (price, tickets) = self.takes_back(id, &lines, deal.keeps_fees);
            let price = price.min(self.balance(id));
            price - deal.fee(tickets.min(price), &lines)
        };
        self.refunds_to(id, refund, events)?;
        self.gives_up(id, &lines, now);
        Ok(())
    }

    pub(super) fn cancels_the_rest(
        &mut self,
        limit: usize,
        events: &[Event],
        now: Timestamp,
    ) -> Result<(), String> {
        let left: Vec<ReservationId> = self.left().into_iter().take(limit).collect();
        for id in left {
            let fees = self.fees_to_return(id);
            if !fees.is_empty() {
                let refund = self.credits(id, &fees, true, events)?;
                self.refunds_to(id, refund, events)?;
                continue;
            }
            let lines = self.bookings[&id].seats.clone();
            let refund = if self.version >= MONEY && self.bookings[&id].status == ReservationStatus::Paid {
                self.cancels_lines(id, &lines, IN_FULL, events)?
            } else {
                self.booking(id).lines = None;
                let (price, _) = self.takes_back(id, &lines, false);
                let (balance, eaten) = (self.balance(id), self.bookings[&id].extras.total(&[]));
                price.min(balance).max(balance - eaten)
            };
            self.refunds_to(id, refund, events)?;
            self.gives_up(id, &lines, now);
        }
        Ok(())
    }

    /// What a canceled show owes to an order that had ended before.
    pub(super) fn fees_to_return(&self, id: ReservationId) -> Vec<Due> {
        let booking = &self.bookings[&id];
        let has_ended = booking.status == ReservationStatus::Canceled && !booking.tickets.is_empty();
        if !has_ended || !self.returns_kept || self.version < MONEY {
            return Vec::new();
        }
        let fees = self.lines(id).whole(|line| line.kind != LineKind::Item);
        if fees.iter().any(|due| due.gross > 0.0) { fees } else { Vec::new() }
    }

    /// Credits tickets and all that depends on them. Returns the refund.
    fn cancels_lines(
        &mut self,
        id: ReservationId,
        gone: &[Line],
        deal: Deal,
        events: &[Event],
    ) -> Result<i64, String> {
        let (booking, lines) = (&self.bookings[&id], self.lines(id));
        let names: Vec<String> = gone.iter().map(|line| line.0.clone()).collect();
        let priced = |seats: &[Line]| seats.iter().filter(|line| line.2 > 0).count();
        let (had, loses, ends) = (priced(&booking.seats), priced(gone), gone.len() == booking.seats.len());
        let is_named = |line: &Sold| line.seat.as_ref().is_some_and(|seat| names.contains(seat));
        let mut dues = lines.whole(|line| match line.kind {
            LineKind::Ticket => is_named(line),
            LineKind::Item => ends && !booking.extras.is_handed_out,
            LineKind::Fee => {
                let fee = booking.extras.terms.fees.iter().find(|fee| fee.code == line.code).unwrap();
                let is_returned = fee.refundable || !deal.keeps_fees;
                match fee.per {
                    FeeBasis::Ticket if line.seat.is_some() => is_named(line) && is_returned,
                    FeeBasis::Order if had > 0 => loses == had && is_returned,
                    // An earlier cancellation kept it.
                    _ => self.canceled,
                }
            }
            _ => self.canceled,
        });
        let tickets = lines.limits(|line| line.kind == LineKind::Ticket && is_named(line));
        let fee = deal.fee(tickets.iter().map(|(_, left)| left).sum(), gone);
        let charged = lines.indices(|line| line.kind == LineKind::CancellationFee && fee > 0);
        dues.extend(charged.into_iter().map(|at| Due { at, quantity: 0, gross: -fee as f64 }));
        let refund = self.credits(id, &dues, ends, events)?;
        self.booking(id).lines.as_mut().ok_or("no credits")?.keep_fees_of(&names);
        self.takes_back(id, gone, deal.keeps_fees);
        Ok(refund)
    }

    /// Cancels seats and their tickets. The reservation ends with its last seat.
    fn gives_up(&mut self, id: ReservationId, lines: &[Line], now: Timestamp) {
        let booking = self.booking(id);
        let gone = |name: &String| lines.iter().any(|line| line.0 == *name);
        for ticket in &mut booking.tickets {
            if gone(&ticket.seat) && ticket.status != TicketStatus::Refunded {
                ticket.status = TicketStatus::Canceled;
            }
        }
        booking.seats.retain(|line| !gone(&line.0));
        if booking.seats.is_empty() || booking.status == ReservationStatus::Paid {
            booking.lost.extend(lines.iter().cloned());
        }
        if booking.seats.is_empty() {
            booking.status = ReservationStatus::Canceled;
        }
        self.release_seats(lines, now);
    }
}
