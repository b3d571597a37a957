//! Folds the events of a show, and keeps its seats and vouchers in step with its sales.

use jiff::Timestamp;

use crate::baskets::apply_part;
use crate::{CommandRecord, Event, Folded, Goods, Heading, Sales, Sells, Show, ShowStatus, Slot};

impl Sells for Show {
    fn sales(&self) -> &Sales {
        &self.sales
    }

    fn sales_mut(&mut self) -> &mut Sales {
        &mut self.sales
    }

    fn apply_event(&mut self, event: &Event, record: &CommandRecord) -> Folded {
        let at = record.at;
        self.record_intervention(event, record);
        match event {
            Event::Created(_) if self.head.is_opening(event, record) => {}
            Event::Created(_) => return Err("created twice".into()),
            Event::Rescheduled { starts_at, .. } => self.rescheduled(*starts_at),
            Event::Delayed { minutes, .. } => self.delay_min = *minutes,
            Event::OnSaleChanged { on_sale_at, .. } => self.on_sale_at = *on_sale_at,
            Event::FactsCorrected(correction) => self.facts_corrected(correction),
            Event::DetailsChanged(change) => self.details_changed(change),
            Event::FilmChanged(change) => self.facts_mut().set_film(change.now.clone()),
            Event::SeatLimitChanged { limit, .. } => self.facts_mut().rules.max_seats_per_customer = *limit,
            Event::ShowCanceled { returns_kept, .. } => {
                (self.status, self.returns_kept) = (ShowStatus::Canceled, *returns_kept)
            }
            Event::PricesChanged { prices, from_card, .. } => {
                let facts = self.facts_mut();
                (facts.prices, facts.prices_from_card) = (prices.clone(), *from_card);
            }

            Event::Blocked { seats, reason } => self.blocked(seats, reason)?,
            Event::Unblocked { seats } => self.unblocked(seats)?,
            Event::HallChanged(change) => self.hall_changed(change),
            Event::Reseated { reservation, moves, .. } => self.reseated(*reservation, moves)?,
            Event::SeatsMoved { reservation, moves, .. } => self.seats_moved(*reservation, moves)?,
            Event::SeatsChanged { reservation, seats, waived, .. } => {
                self.seats_changed(*reservation, seats, waived, record)?
            }

            Event::TicketsImported { reservation, tickets } => {
                self.tickets_imported(*reservation, tickets, at)?
            }
            Event::TicketsReissued { reservation, tickets } => self.reissued(*reservation, tickets, at)?,
            Event::CheckedIn { ticket, nonce, at, purpose, .. } => {
                self.checked_in(*ticket, nonce, *at, *purpose, record)?
            }

            Event::Basket(event) => apply_part(&mut self.sales, event)?,
            Event::Waiting(event) => self.waiting.apply(event, at)?,
            Event::Voucher(event) => self.apply_voucher(**event, at)?,
            _ => {
                let change = self.sales.apply_event(event, record, Goods::Tickets)?;
                return self.mark_seats(change, at);
            }
        }
        if event.facts().touches_show {
            let is_canceled = self.status == ShowStatus::Canceled;
            self.sales.heading =
                Heading { starts_at: self.starts_at, is_canceled, ..self.plan.facts.heading() };
        }
        Ok(())
    }

    fn order_changed(&mut self, order: Slot, event: &Event, at: Timestamp) {
        self.update_redemptions(order, event, at);
    }

    fn seat_named(&self, name: &str) -> Option<u32> {
        self.plan.seat(name)
    }

    /// Whether the seat is free, and in the present hall.
    fn is_available(&self, seat: u32) -> bool {
        self.plan.present().contains(&seat) && self.seats[seat as usize].is_free()
    }
}
