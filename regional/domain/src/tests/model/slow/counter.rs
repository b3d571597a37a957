//! The model of delays, and of reservations that are paid at the counter.

use super::*;

fn minutes(count: impl Into<i64>) -> SignedDuration {
    SignedDuration::from_mins(count.into())
}

impl Slow {
    pub(super) fn begins_at(&self) -> Timestamp {
        self.starts_at + minutes(self.delay)
    }

    pub(super) fn against_delaying(&self, delay: u16, now: Timestamp, reasons: &mut Reasons) {
        let mut refuse = |why| reasons.refusals.push(Refusal::WrongState(why));
        if self.canceled {
            refuse(Obstacle::ShowCanceled);
        }
        reasons.already = delay == self.delay;
        if reasons.already {
            return;
        }
        if now + minutes(360) < self.starts_at {
            refuse(Obstacle::ShowFarAway);
        }
        let details = &self.facts.details;
        let length =
            minutes(self.facts.runtime_min) + minutes(details.advertising_min + details.interval_min);
        if now >= self.begins_at() + length {
            refuse(Obstacle::ShowOver);
        }
        self.against_the_version(reasons);
    }

    pub(super) fn begins(&mut self, starts_at: Timestamp, delay: u16, now: Timestamp) {
        let (before, soon) = (self.begins_at(), now + self.hold());
        (self.starts_at, self.delay) = (starts_at, delay);
        let after = self.begins_at();
        self.shortens_offers(now);
        for b in self.bookings.values_mut().filter(|b| b.is_kept && b.status == ReservationStatus::Reserved) {
            let moved = after - before.duration_since(b.expires_at);
            if after >= before || moved >= soon {
                b.expires_at = moved;
            } else if b.expires_at > soon {
                b.expires_at = soon;
            }
        }
    }

    fn counter(&self) -> PayAtCounter {
        let stated = self.facts.terms.as_ref().and_then(|terms| terms.pay_at_counter);
        stated.unwrap_or(PayAtCounter { online: false, release_min: 30, quota_percent: 50 })
    }

    fn release(&self) -> Timestamp {
        let closes = self.facts.details.sale_ends_min.counter.unwrap_or(0);
        self.begins_at() - minutes(self.counter().release_min).max(minutes(-closes))
    }

    pub(super) fn against_keeping(
        &self,
        id: ReservationId,
        by_staff: bool,
        now: Timestamp,
        reasons: &mut Reasons,
    ) {
        let Some(booking) = self.against_touching(id, now, reasons) else { return };
        reasons.already = booking.is_kept;
        if booking.is_kept {
            return;
        }
        let mut refuse = |why| reasons.refusals.push(Refusal::CounterNotOffered(why));
        if !by_staff && (booking.customer.is_none() || !self.counter().online) {
            refuse("only the cinema's staff can keep these seats for the counter");
        }
        if now >= self.release() {
            refuse("the show begins too soon");
        }
        self.against_the_time(SalesChannel::Counter, now, reasons);
        self.against_the_quota(booking, booking.seats.len(), by_staff, reasons);
        self.against_the_version(reasons);
    }

    pub(super) fn against_the_quota(
        &self,
        booking: &Booking,
        more: usize,
        by_staff: bool,
        reasons: &mut Reasons,
    ) {
        let waiting = |b: &Booking| if b.is_kept && b.tickets.is_empty() { b.seats.len() } else { 0 };
        let mut quota = self.names.len() * usize::from(self.counter().quota_percent) / 100;
        if !by_staff {
            quota = (quota * 4).div_ceil(5);
            let own = self.of_customer(booking.customer);
            let is_own = |other: UserId| booking.customer.is_some_and(|one| self.are_one(one, other));
            let offers = self.open_offers().into_iter().map(|id| &self.bookings[&id]);
            let offers = offers.filter(|b| !std::ptr::eq(*b, booking) && b.customer.is_some_and(is_own));
            let kept =
                more + own.iter().copied().map(waiting).chain(offers.map(|b| b.seats.len())).sum::<usize>();
            let wishes = self.list.queue.iter().filter(|it| is_own(it.customer));
            if kept + wishes.map(|it| usize::from(it.wish.seats)).sum::<usize>() > 10 {
                reasons.refusals.push(Refusal::SeatLimit { limit: 10 });
            }
            let bought: usize = own.iter().filter(|b| !b.tickets.is_empty()).map(|b| b.seats.len()).sum();
            if let Some(limit) = self.facts.rules.max_seats_per_customer
                && own.iter().any(|b| b.customer != booking.customer)
                && bought + kept > limit as usize
            {
                reasons.refusals.push(Refusal::SeatLimit { limit });
            }
        }
        let taken: usize = self.bookings.values().map(waiting).sum();
        if taken + more > quota {
            reasons.refusals.push(Refusal::CounterQuotaReached { left: quota.saturating_sub(taken) });
        }
    }

    pub(super) fn keeps(&mut self, id: ReservationId) {
        let release = self.release();
        let booking = self.booking(id);
        (booking.is_kept, booking.expires_at) = (true, booking.expires_at.max(release));
    }
}
