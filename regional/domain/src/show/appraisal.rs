//! What the seats of a basket would be and cost.

use std::collections::BTreeSet;

use jiff::Timestamp;
use types::places::{ANY_PLACE, ANY_WHEELCHAIR_PLACE};
use types::{ReservationId, UserId};

use crate::baskets::{Appraisal, AppraisedSeat, PartGoods, SeatWish, seats_of};
use crate::sales::orders::{Categories, not_own_order, unpaid};
use crate::sales::pricing::Discount;
use crate::show::life_cycle::{on_sale, scheduled};
use crate::show::orders::reserve;
use crate::show::seating::{DEFAULT_CATEGORY, best};
use crate::{
    Breakdown, Event, Goods, Obstacle, Refusal, Reserve, SalesChannel, SeatLine, SeatSelection, SeatType,
    Show,
};

impl Show {
    /// Also returns the events that make the reservation, unless it exists.
    pub fn appraise(
        &self,
        id: ReservationId,
        goods: &PartGoods,
        discounts: &[Discount],
        by: Option<UserId>,
        now: Timestamp,
    ) -> Result<(Appraisal, Vec<Event>), Refusal> {
        let (mut order, mut paid) = (self.sales.new_order(Goods::Tickets, SalesChannel::Counter), 0);
        let (mut seats, events) = match goods {
            PartGoods::Seats { reference, seats } => new_seats(self, id, reference, seats, by, now)?,
            PartGoods::Items { .. } => return Err(Refusal::WrongState(Obstacle::NotAShow)),
            PartGoods::Reservation => {
                scheduled(self)?;
                let held = unpaid(&self.sales, id, now)?.value();
                not_own_order(by, held.stated_buyer())?;
                // The old show could still refuse after the basket is decided.
                if self.sales.trade_in(held).is_some() {
                    return Err(Refusal::WrongState(Obstacle::ExchangeInBasket));
                }
                (order, paid) = (held.order.clone(), self.sales.paid_minor(held));
                (seats_of(&self.sales, held), Vec::new())
            }
        };
        for discount in discounts {
            discount.take_off(&mut seats)?;
        }
        // The sales learn a new category only with its first reservation.
        let mut categories = Categories::default();
        let lines = categories.lines(&seats).unwrap_or_default();
        let breakdown = Breakdown::of_order(order.as_deref(), &lines, &categories);
        let due = breakdown.total() - paid;
        if due < 0 {
            return Err(Refusal::WrongState(Obstacle::Overpaid));
        }
        let seat = |SeatLine { seat, category, amount, discount }| AppraisedSeat {
            name: self.plan.place(seat).name.to_owned(),
            category,
            price: amount,
            discount,
        };
        Ok((Appraisal { seats: seats.into_iter().map(seat).collect(), breakdown, due }, events))
    }
}

fn new_seats(
    show: &Show,
    id: ReservationId,
    reference: &str,
    wishes: &[SeatWish],
    by: Option<UserId>,
    now: Timestamp,
) -> Result<(Vec<SeatLine>, Vec<Event>), Refusal> {
    on_sale(show, SalesChannel::Counter, now)?;
    let command = Reserve {
        id,
        reference: reference.into(),
        customer: None,
        contact: None,
        details: None,
        selection: SeatSelection::Seats(named(show, wishes)?),
        items: Vec::new(),
        origin: None,
        by_staff: true,
        or_for_guest: None,
    };
    let events = reserve(show, &command, 0, by, now)?;
    let Some(Event::Reserved { seats, .. }) = events.first() else { return Err(Refusal::NoSeats) };
    Ok((seats.clone(), events))
}

/// Chooses the seats that have no name. Those of one type sit together, whatever their categories.
fn named(show: &Show, wishes: &[SeatWish]) -> Result<Vec<(String, Option<String>)>, Refusal> {
    let mut seats: Vec<_> =
        wishes.iter().filter_map(|wish| Some((wish.seat.clone()?, wish.category.clone()))).collect();
    let open = || wishes.iter().filter(|wish| wish.seat.is_none());
    // Stated types come first, because the others can take any seat.
    for kind in open().map(|wish| wish.kind).collect::<BTreeSet<_>>().into_iter().rev() {
        let categories: Vec<_> =
            open().filter(|wish| wish.kind == kind).map(|wish| wish.category.clone()).collect();
        let names: Vec<&str> = if show.plan.facts.rules.free_seating {
            vec![
                if kind == Some(SeatType::Accessible) { ANY_WHEELCHAIR_PLACE } else { ANY_PLACE };
                categories.len()
            ]
        } else {
            let taken: BTreeSet<u32> = seats.iter().filter_map(|(name, _)| show.plan.seat(name)).collect();
            let is_taken = |seat| taken.contains(&seat).then_some(Timestamp::MAX);
            let first = categories[0].as_deref().unwrap_or(DEFAULT_CATEGORY);
            let found = match best(show, &vec![first; categories.len()], kind, &is_taken) {
                Err(Refusal::HoldLimit { .. }) => Err(Refusal::SeatsUnavailable(Vec::new())),
                found => found,
            };
            found?.iter().map(|line| show.plan.place(line.seat).name).collect()
        };
        seats.extend(names.into_iter().map(str::to_owned).zip(categories));
    }
    Ok(seats)
}
