//! The model of fees, items and tax: an order is a list with one entry for each thing that it charges for.

use super::lines::Sold;
use super::taxes::{Levy, Taxed};
use super::*;

#[derive(Clone)]
pub struct Extras {
    pub terms: Terms,
    pub channel: SalesChannel,
    pub items: Vec<OrderedItem>,
    pub is_handed_out: bool,
    kept_fees: Vec<Fee>,
}

/// A line of a receipt.
struct Charge {
    kind: LineKind,
    code: String,
    levy: Levy,
    price: i64,
    /// The seat of each unit, if it has one.
    seats: Vec<Option<String>>,
}

impl Extras {
    pub fn new(facts: &Created, reserve: &Reserve) -> Self {
        Self {
            terms: facts.terms.as_deref().cloned().unwrap_or_default(),
            channel: channel_of(reserve),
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

    pub fn ticket_levy(&self) -> Levy {
        Levy::new(self.terms.ticket_tax_ppm, &self.terms.ticket_taxes)
    }

    /// The lines of the receipt, in its order.
    fn bill(&self, seats: &[Line]) -> Vec<Charge> {
        let charge =
            |kind, code: &String, levy, price, seats| Charge { kind, code: code.clone(), levy, price, seats };
        let mut bill = Vec::new();
        for (at, line) in seats.iter().enumerate() {
            let is_equal = |other: &&Line| (&other.1, other.2, other.3) == (&line.1, line.2, line.3);
            if !seats[..at].iter().any(|other| is_equal(&other)) {
                let equal = seats.iter().filter(is_equal).map(|line| Some(line.0.clone())).collect();
                bill.push(charge(LineKind::Ticket, &line.1, self.ticket_levy(), line.2, equal));
            }
        }
        for ordered in self.items.iter().filter(|_| self.is_handed_out || !seats.is_empty()) {
            let item = self.terms.item(&ordered.code).unwrap();
            let (levy, units) = (Levy::new(item.tax_ppm, &item.taxes), vec![None; ordered.quantity as usize]);
            bill.push(charge(LineKind::Item, &item.code, levy, item.price.amount, units));
        }
        for fee in &self.terms.fees {
            let count = self.fees(seats).into_iter().chain(&self.kept_fees).filter(|due| *due == fee).count();
            let priced = seats.iter().filter(|line| line.2 > 0 && fee.per == FeeBasis::Ticket);
            let mut units: Vec<Option<String>> = priced.map(|line| Some(line.0.clone())).collect();
            units.resize(count, None);
            bill.push(charge(
                LineKind::Fee,
                &fee.code,
                Levy::new(fee.tax_ppm, &fee.taxes),
                fee.amount.amount,
                units,
            ));
        }
        bill
    }

    /// Tax is rounded on the running sum of each rate. The first units of a line get its odd cents.
    pub fn sold(&self, seats: &[Line]) -> Vec<Sold> {
        let (bill, adds_tax) = (self.bill(seats), self.terms.prices_exclude_tax);
        let mut sold: Vec<Sold> = Vec::new();
        for (at, Charge { kind, code, levy, price, seats }) in bill.iter().enumerate() {
            let sum = |charges: &[Charge]| {
                let same = charges.iter().filter(|charge| charge.levy == *levy);
                levy.on(same.map(|charge| charge.price * charge.seats.len() as i64).sum(), adds_tax)
            };
            let (mut whole, count) = (sum(&bill[..=at]), seats.len() as i64);
            whole.add(&sum(&bill[..at]), -1);
            for (n, seat) in (0..).zip(seats) {
                let taxes: Vec<i64> =
                    whole.taxes.iter().map(|tax| tax / count + i64::from(n < tax % count)).collect();
                let left = Taxed { gross: price + if adds_tax { taxes.iter().sum() } else { 0 }, taxes };
                match sold.last_mut().filter(|last| n > 0 && last.seat.is_none()) {
                    Some(last) => {
                        last.quantity += 1;
                        last.left.add(&left, 1);
                    }
                    None => {
                        let (kind, code, seat, levy) = (*kind, code.clone(), seat.clone(), levy.clone());
                        sold.push(Sold {
                            kind,
                            code,
                            seat,
                            levy,
                            quantity: 1,
                            left,
                            given: 0,
                            portions: Vec::new(),
                        });
                    }
                }
            }
        }
        sold
    }

    pub fn total(&self, seats: &[Line]) -> i64 {
        let mut rates: Vec<((u32, &[Tax]), i64)> = Vec::new();
        let mut add = |rate, price| match rates.iter_mut().find(|(known, _)| *known == rate) {
            Some((_, sum)) => *sum += price,
            None => rates.push((rate, price)),
        };
        add(
            (self.terms.ticket_tax_ppm, &self.terms.ticket_taxes[..]),
            seats.iter().map(|line| line.2).sum::<i64>(),
        );
        for fee in self.fees(seats).into_iter().chain(&self.kept_fees) {
            add((fee.tax_ppm, &fee.taxes[..]), fee.amount.amount);
        }
        for ordered in self.items.iter().filter(|_| self.is_handed_out || !seats.is_empty()) {
            let item = self.terms.item(&ordered.code).unwrap();
            add((item.tax_ppm, &item.taxes[..]), item.price.amount * i64::from(ordered.quantity));
        }
        let adds_tax = self.terms.prices_exclude_tax;
        rates.into_iter().map(|((ppm, parts), sum)| Levy::new(ppm, parts).on(sum, adds_tax).gross).sum()
    }
}

impl Booking {
    pub fn total(&self) -> i64 {
        if self.seats.is_empty() && !self.extras.kept_fees.is_empty() {
            return Extras { kept_fees: Vec::new(), ..self.extras.clone() }.total(&self.lost);
        }
        match &self.lines {
            // The lines that remain keep the tax that they were sold with.
            Some(lines) if self.extras.terms.prices_exclude_tax && !self.seats.is_empty() => {
                lines.all.iter().filter(|line| line.quantity > 0).map(Sold::price).sum()
            }
            _ => self.extras.total(if self.seats.is_empty() { &self.lost } else { &self.seats }),
        }
    }
}

impl Slow {
    /// Updates the kept fees. Returns by how much the total falls, and the price of the tickets alone.
    pub(super) fn takes_back(&mut self, id: ReservationId, lines: &[Line], keeps_fees: bool) -> (i64, i64) {
        let is_canceled = self.canceled;
        let booking = self.booking(id);
        let before = booking.total();
        let rest: Vec<Line> = booking.seats.iter().filter(|line| !lines.contains(line)).cloned().collect();
        let extras = &mut booking.extras;
        if is_canceled {
            extras.kept_fees.clear();
        } else if keeps_fees {
            let lost = extras.fees(&booking.seats).split_off(extras.fees(&rest).len());
            let kept: Vec<Fee> = lost.into_iter().filter(|fee| !fee.refundable).cloned().collect();
            extras.kept_fees.extend(kept);
        }
        let tickets = extras
            .ticket_levy()
            .on(lines.iter().map(|line| line.2).sum(), extras.terms.prices_exclude_tax)
            .gross;
        (before - extras.total(&rest), tickets)
    }

    pub(super) fn against_categories(
        &self,
        lines: &[Line],
        own: Option<ReservationId>,
        reasons: &mut Reasons,
    ) {
        let terms = own.map(|id| &self.bookings[&id].extras.terms).or(self.facts.terms.as_deref());
        for (_, category, ..) in lines {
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
        self.against_the_time(
            if booking.is_kept { SalesChannel::Counter } else { booking.extras.channel },
            now,
            reasons,
        );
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
            (booking.status != ReservationStatus::Paid, Refusal::WrongState(Obstacle::NotPaid)),
            (booking.extras.items.is_empty(), Refusal::WrongState(Obstacle::NoItems)),
            (booking.extras.is_handed_out, Refusal::WrongState(Obstacle::HandedOut)),
        ] {
            reasons.refusals.extend(applies.then_some(refusal));
        }
    }
}
