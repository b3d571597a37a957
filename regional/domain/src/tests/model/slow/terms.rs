//! The model of the terms of sale: changes of them, and the channels that sell a category.

use super::*;

impl Slow {
    /// A rate that was set for the show outlasts new terms.
    pub(super) fn terms_after(&self, change: &ChangeShow) -> Option<Box<Terms>> {
        let old = self.facts.terms.as_deref().cloned().unwrap_or_default();
        let mut new = match &change.terms {
            Some(terms) => terms.as_deref().cloned().unwrap_or_default(),
            None => old.clone(),
        };
        let had =
            old.own_ticket_tax.then_some(TaxRate { tax_ppm: old.ticket_tax_ppm, taxes: old.ticket_taxes });
        let own = change.ticket_tax.clone().unwrap_or(had);
        new.own_ticket_tax = own.is_some();
        if let Some(rate) = own {
            (new.ticket_tax_ppm, new.ticket_taxes) = (rate.tax_ppm, rate.taxes);
        }
        (new != Terms::default()).then(|| Box::new(new))
    }

    pub(super) fn against_terms(&self, terms: &Terms, reasons: &mut Reasons) {
        let is_new = terms.own_ticket_tax
            || terms.refund_tiers.is_some()
            || terms.cash_rounding.is_some()
            || terms.pay_at_counter.is_some()
            || !terms.ticket_taxes.is_empty()
            || terms.fees.iter().any(|fee| !fee.taxes.is_empty())
            || terms.items.iter().any(|item| !item.taxes.is_empty())
            || terms.categories.iter().any(|category| !category.channels.is_empty());
        if is_new {
            self.against_the_version(reasons);
        }
    }

    /// For a command that needs version 3.
    pub(super) fn against_the_version(&self, reasons: &mut Reasons) {
        if self.version < MONEY {
            reasons.refusals.push(Refusal::UpgradeNotFinished);
        }
    }

    /// An order gets no further tickets of a category that the present terms do not sell in its channel.
    pub(super) fn against_channels(&self, request: &CommandRequest, reasons: &mut Reasons) {
        let named = |seats: &[(String, Option<String>)]| seats.iter().map(|seat| seat.1.clone()).collect();
        let (channel, had, wanted): (_, &[Line], Vec<Option<String>>) = match &request.command {
            Command::Show(ShowCommand::Reserve(reserve)) => match &reserve.selection {
                SeatSelection::Seats(seats) => (channel_of(reserve), &[], named(seats)),
                SeatSelection::Party { .. } => unreachable!("no story has a party"),
                SeatSelection::Best { count, category, .. } => {
                    (channel_of(reserve), &[], vec![category.clone(); *count])
                }
            },
            Command::Show(ShowCommand::ChangeSeats(change)) => {
                let Some(booking) = self.bookings.get(&change.reservation) else { return };
                (booking.extras.channel, &booking.seats, named(&change.seats))
            }
            _ => return,
        };
        for CategoryTerms { code, channels, .. } in
            self.facts.terms.iter().flat_map(|terms| &terms.categories)
        {
            let is_sold = channels.is_empty()
                || channels.contains(&channel)
                || (channels.contains(&SalesChannel::Counter) && is_staff(request, self));
            let count =
                wanted.iter().filter(|category| category.as_deref().unwrap_or("adult") == code).count();
            if !is_sold && count > had.iter().filter(|line| line.1 == *code).count() {
                reasons.refusals.push(Refusal::CategoryNotOffered { category: code.clone() });
            }
        }
    }
}

pub fn channel_of(reserve: &Reserve) -> SalesChannel {
    let for_guest = if reserve.origin.is_some() { SalesChannel::Partner } else { SalesChannel::Counter };
    if reserve.customer.is_some() { SalesChannel::Online } else { for_guest }
}
