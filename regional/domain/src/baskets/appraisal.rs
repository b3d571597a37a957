//! What a part of a basket would get and cost. A quote and the hold use the same calculation.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{ReservationId, UserId};

use super::day::unsold;
use super::intent::{Goods, SeatWish};
use crate::life_cycle::{on_sale, scheduled};
use crate::orders::{is_same, order_items, reserve, unpaid};
use crate::seating::best;
use crate::vouchers::Discount;
use crate::{
    ANY_PLACE, ANY_WHEELCHAIR_PLACE, Breakdown, Created, Event, Line, Obstacle, Order, OrderedItem, Refusal,
    Reservation, Reserve, SalesChannel, SeatLine, SeatSelection, SeatType, Show,
};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Appraisal {
    pub seats: Vec<AppraisedSeat>,
    pub breakdown: Breakdown,
    /// The total, less earlier payments of the reservation.
    pub due: i64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AppraisedSeat {
    pub name: String,
    pub category: String,
    /// After the discount.
    pub price: i64,
    pub discount: i64,
}

/// Also returns the events that make the reservation, unless it exists.
pub fn appraise(
    show: &Show,
    id: ReservationId,
    goods: &Goods,
    discounts: &[Discount],
    by: Option<UserId>,
    now: Timestamp,
) -> Result<(Appraisal, Vec<Event>), Refusal> {
    if show.id().is_day() != matches!(goods, Goods::Items { .. }) {
        return Err(Refusal::WrongState(Obstacle::NotAShow));
    }
    let (mut order, mut paid) = (show.new_order(SalesChannel::Counter), 0);
    let (mut seats, events) = match goods {
        Goods::Seats { reference, seats } => new_seats(show, id, reference, seats, by, now)?,
        Goods::Items { reference, items } => {
            order = order.map(|order| Box::new(order.as_placed(items)));
            (Vec::new(), new_items(show, id, reference, items, now)?)
        }
        Goods::Reservation => {
            let held = payable(show, id, by, now)?;
            (order, paid) = (held.order.clone(), show.paid_minor(held));
            (seats_of(show, held), Vec::new())
        }
    };
    for discount in discounts {
        take_off(&mut seats, *discount)?;
    }
    let breakdown = breakdown(show, order.as_deref(), &seats);
    let due = breakdown.total() - paid;
    if due < 0 {
        return Err(Refusal::WrongState(Obstacle::Overpaid));
    }
    let seat = |SeatLine { seat, category, amount, discount }| AppraisedSeat {
        name: show.plan.place(seat).name.to_owned(),
        category,
        price: amount,
        discount,
    };
    Ok((Appraisal { seats: seats.into_iter().map(seat).collect(), breakdown, due }, events))
}

fn payable(
    show: &Show,
    id: ReservationId,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<&Reservation, Refusal> {
    scheduled(show)?;
    let held = unpaid(show, id, now)?.value();
    if is_same(by, held.stated_buyer()) {
        return Err(Refusal::OwnOrder);
    }
    // The old show could still refuse after the basket is decided.
    if show.trade_in(held).is_some() {
        return Err(Refusal::WrongState(Obstacle::ExchangeInBasket));
    }
    Ok(held)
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
            let first = categories[0].as_deref().unwrap_or(crate::seating::DEFAULT_CATEGORY);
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

fn new_items(
    day: &Show,
    reservation: ReservationId,
    reference: &str,
    items: &[OrderedItem],
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    if day.reservations.contains_key(&reservation) {
        return Err(Refusal::WrongState(Obstacle::ReservationExists));
    }
    let ordered = order_items(day.terms(), reservation, &[], items)?.ok_or(Refusal::NoSeats)?;
    let reserved = Event::Reserved {
        reservation,
        reference: reference.into(),
        customer: None,
        contact: None,
        details: None,
        seats: Vec::new(),
        expires_at: now + day.plan.hold(),
        held_since: None,
        origin: None,
        waived: Vec::new(),
        may_be_sale: false,
    };
    Ok(vec![reserved, ordered])
}

pub(super) fn seats_of(show: &Show, reservation: &Reservation) -> Vec<SeatLine> {
    let line = |&Line { seat, category, amount, discount }: &Line| SeatLine {
        seat,
        category: show.category(category).to_owned(),
        amount,
        discount,
    };
    reservation.seats.iter().map(line).collect()
}

/// Discounts the dearest seat without a discount, and returns it.
pub(super) fn take_off(seats: &mut [SeatLine], discount: Discount) -> Result<&SeatLine, Refusal> {
    let dearest = seats.iter_mut().filter(|line| line.discount == 0).max_by_key(|line| line.amount);
    let line = dearest.filter(|line| discount.off(line.amount) > 0);
    let line = line.ok_or(Refusal::WrongState(Obstacle::VoucherWithoutEffect))?;
    line.discount = discount.off(line.amount);
    line.amount -= line.discount;
    Ok(line)
}

/// A show learns a new category only with its first reservation, so an empty one names the lines.
fn breakdown(show: &Show, order: Option<&Order>, seats: &[SeatLine]) -> Breakdown {
    let facts = &show.plan.facts;
    let mut names =
        unsold(Created::blank(facts.show, facts.home.clone(), facts.cinema, facts.currency, facts.starts_at));
    names.more_categories = seats.iter().map(|line| line.category.as_str().into()).collect();
    names.breakdown_of(order, &seats.iter().filter_map(|line| names.line(line)).collect::<Vec<_>>())
}
