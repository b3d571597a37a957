//! The model of fees, items and tax: an order is a list with one entry for each thing that it charges for.

use super::*;

#[derive(Clone)]
pub struct Extras {
    pub terms: Terms,
    channel: SalesChannel,
    pub items: Vec<OrderedItem>,
    pub is_handed_out: bool,
    kept_fees: Vec<Fee>,
}

impl Extras {
    pub fn new(facts: &Created, reserve: &Reserve) -> Self {
        let for_guest = if reserve.origin.is_some() { SalesChannel::Partner } else { SalesChannel::Counter };
        Self {
            terms: facts.terms.as_deref().cloned().unwrap_or_default(),
            channel: if reserve.customer.is_some() { SalesChannel::Online } else { for_guest },
            items: reserve.items.clone(),
            is_handed_out: false,
            kept_fees: Vec::new(),
        }
    }

    fn fees(&self, seats: &[Line]) -> Vec<&Fee> {
        let mut fees = Vec::new();
        for n in 0..seats.iter().filter(|line| line.2 > 0).count() {
            let applies = |fee: &&Fee| {
                let is_due = fee.per == FeeBasis::Ticket || (n == 0 && !self.kept_fees.contains(fee));
                is_due && fee.channels.contains(&self.channel)
            };
            fees.extend(self.terms.fees.iter().filter(applies));
        }
        fees
    }

    fn gross(&self, ppm: u32, price: i64) -> i64 {
        let tax = (price as f64 * f64::from(ppm) / 1e6).round() as i64;
        if self.terms.prices_exclude_tax { price + tax } else { price }
    }

    pub fn total(&self, seats: &[Line]) -> i64 {
        let mut all: Vec<(u32, i64)> = seats.iter().map(|line| (self.terms.ticket_tax_ppm, line.2)).collect();
        all.extend(
            self.fees(seats).into_iter().chain(&self.kept_fees).map(|fee| (fee.tax_ppm, fee.amount.amount)),
        );
        for ordered in self.items.iter().filter(|_| self.is_handed_out || !seats.is_empty()) {
            let item = self.terms.item(&ordered.code).unwrap();
            all.push((item.tax_ppm, item.price.amount * i64::from(ordered.quantity)));
        }
        all.sort_unstable();
        all.chunk_by(|a, b| a.0 == b.0)
            .map(|rate| self.gross(rate[0].0, rate.iter().map(|entry| entry.1).sum()))
            .sum()
    }
}

impl Booking {
    pub fn total(&self) -> i64 {
        if self.seats.is_empty() && !self.extras.kept_fees.is_empty() {
            return Extras { kept_fees: Vec::new(), ..self.extras.clone() }.total(&self.lost);
        }
        self.extras.total(if self.seats.is_empty() { &self.lost } else { &self.seats })
    }
}

impl Slow {
    /// Updates the kept fees. Returns by how much the total falls, and the price of the tickets alone.
    pub(super) fn takes_back(&mut self, id: ReservationId, lines: &[Line], by_staff: bool) -> (i64, i64) {
        let is_canceled = self.canceled;
        let booking = self.booking(id);
        let before = booking.total();
        let rest: Vec<Line> = booking.seats.iter().filter(|line| !lines.contains(line)).cloned().collect();
        let extras = &mut booking.extras;
        if is_canceled {
            extras.kept_fees.clear();
        } else if !by_staff && !booking.tickets.is_empty() {
            let lost = extras.fees(&booking.seats).split_off(extras.fees(&rest).len());
            let kept: Vec<Fee> = lost.into_iter().filter(|fee| !fee.refundable).cloned().collect();
            extras.kept_fees.extend(kept);
        }
        let tickets = extras.gross(extras.terms.ticket_tax_ppm, lines.iter().map(|line| line.2).sum());
        (before - extras.total(&rest), tickets)
    }

    pub(super) fn against_categories(
        &self,
        lines: &[Line],
        own: Option<ReservationId>,
        reasons: &mut Reasons,
    ) {
        let terms = own.map(|id| &self.bookings[&id].extras.terms).or(self.facts.terms.as_deref());
        for (_, category, _) in lines {
            let limit = terms.and_then(|terms| terms.category(category)?.max_per_order).unwrap_or(u32::MAX);
            if lines.iter().filter(|line| line.1 == *category).count() > limit as usize {
                reasons.refusals.push(Refusal::CategoryLimit { category: category.clone(), limit });
            }
        }
    }

    pub(super) fn against_items(
        &self,
        id: ReservationId,
        items: &[OrderedItem],
        now: Timestamp,
        reasons: &mut Reasons,
    ) {
        let Some(booking) = self.against_touching(id, now, reasons) else { return };
        self.against_the_time(now, reasons);
        let unknown = items.iter().filter(|item| booking.extras.terms.item(&item.code).is_none());
        reasons.refusals.extend(unknown.map(|item| Refusal::UnknownItem(item.code.clone())));
        reasons.already = booking.extras.items == items;
    }

    pub(super) fn against_handing_out(
        &self,
        id: ReservationId,
        request: &CommandRequest,
        reasons: &mut Reasons,
    ) {
        let Some(booking) = self.bookings.get(&id) else {
            return reasons.refusals.push(Refusal::UnknownReservation);
        };
        for (applies, refusal) in [
            (is_own(request, booking.customer), Refusal::OwnOrder),
            (booking.status != ReservationStatus::Paid, Refusal::WrongState("the reservation is not paid")),
            (booking.extras.items.is_empty(), Refusal::WrongState("the reservation has no food or drink")),
            (booking.extras.is_handed_out, Refusal::WrongState("food and drink were handed out already")),
        ] {
            reasons.refusals.extend(applies.then_some(refusal));
        }
    }
}
