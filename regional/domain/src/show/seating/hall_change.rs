//! Decides the move of a show to another hall, to another layout of its hall, or between numbered and free seating.
//!
//! Invariants: one record has the whole move, so no state has reservations in two halls. Reservations keep their prices and
//! their deadlines, and tickets their ids: a code that was printed before the move admits, once.

use std::collections::BTreeSet;

use types::{RefundId, ReservationId};

use super::placement::{Moves, Placement, place};
use crate::sales::orders::{IN_BASKET, no_payment_under_way};
use crate::sales::payments::{refund_ids, spread};
use crate::show::life_cycle;
use crate::show::orders::cancellation;
use crate::{
    ChangeHall, ChangeShow, Context, Event, HallChange, Obstacle, Plan, PlanRow, PriceLine, Refusal,
    SeatType, Show, ShowHall, Verdict,
};

/// The state keeps every hall that the show has had.
const MAX_HALLS: usize = 20;

pub(crate) fn change_hall(show: &Show, command: &ChangeHall, cx: Context) -> Verdict {
    if !show.sales.in_baskets.is_empty() {
        return Err(IN_BASKET);
    }
    let (was, also) = (show.plan.hall(), &command.also);
    let identity = |hall: &ShowHall| (hall.id, hall.layout_version, hall.free_seating);
    if identity(&was) == identity(&command.hall) {
        return life_cycle::change(show, also, cx.now);
    }
    let without_prices =
        ChangeShow { prices: None, card_prices: None, prices_from_card: None, ..also.clone() };
    let other_changes = life_cycle::change(show, &without_prices, cx.now)?;
    if also.if_revision.is_some_and(|seen| seen != show.revision) {
        return Err(Refusal::ShowChanged { revision: show.revision });
    }
    if show.plan.halls() >= MAX_HALLS {
        return Err(Refusal::WrongState(Obstacle::HallChangedTooOften));
    }
    let mut plan = Plan::clone(&show.plan);
    plan.move_to(&command.hall, command.rows.clone());
    let is_same_hall = was.id == command.hall.id;
    let blocks = if is_same_hall { kept_blocks(show, &plan) } else { Vec::new() };
    let closed: Vec<u32> = blocks.iter().map(|(seat, _)| *seat).collect();
    let keeps_names = is_same_hall || plan.has_seats_of(&show.plan);
    let Placement { placed, unplaced } = place(show, &plan, keeps_names, &closed);
    if unplaced.iter().any(|id| !command.cancel.contains(id)) {
        return Err(Refusal::DoNotFit(unplaced));
    }

    let is_unnoticed = |moves: &Moves| {
        let is_alike = |(old, new): &(u32, u32)| {
            (was.free_seating && command.hall.free_seating) || plan.namesake(*old) == Some(*new)
        };
        is_same_hall && moves.iter().all(is_alike)
    };
    let grants_refund = placed.iter().any(|(_, moves)| !is_unnoticed(moves));
    let change =
        HallChange { now: command.hall.clone(), was: was.clone(), rows: command.rows.clone(), grants_refund };
    let mut events = vec![Event::HallChanged(Box::new(change))];
    events.extend(cancel(show, &unplaced, RefundId::new(show.id(), cx.now, command.chance), cx)?);
    events.extend(placed.into_iter().map(|(reservation, moves)| Event::Reseated {
        reservation,
        is_unnoticed: is_unnoticed(&moves),
        moves,
    }));
    events.extend(blocks.chunk_by(|a, b| a.1 == b.1).map(|same| Event::Blocked {
        seats: same.iter().map(|(seat, _)| *seat).collect(),
        reason: same[0].1.to_owned(),
    }));
    events.extend(reprice(show, command));
    let is_of_canceled =
        |event: &Event| event.facts().reservation.is_some_and(|order| unplaced.contains(&order.id));
    events.extend(other_changes.into_iter().filter(|event| !is_of_canceled(event)));
    Ok(events)
}

/// Cancels as staff do: with a full refund, whatever the tiers.
fn cancel(show: &Show, reservations: &[ReservationId], first_refund: RefundId, cx: Context) -> Verdict {
    let (mut events, mut ids) = (Vec::new(), refund_ids(first_refund));
    for reservation in reservations.iter().filter_map(|id| show.sales.reservations.get(id)) {
        no_payment_under_way(&show.sales, &reservation)?;
        let canceling = cancellation(show, reservation, None, true, cx)?;
        let refunds = spread(&show.sales, &reservation, canceling.quote.refund, &mut ids);
        events.extend(canceling.events(refunds));
    }
    Ok(events)
}

/// The seats that stay blocked in the same hall, with the reasons. A broken seat is also one place less in free seating.
fn kept_blocks<'a>(show: &'a Show, plan: &Plan) -> Vec<(u32, &'a str)> {
    let is_for_wheelchair = |seat: u32| plan.place(seat).kind == SeatType::Accessible;
    let last =
        |wheelchair: bool| plan.present().rev().filter(move |seat| is_for_wheelchair(*seat) == wheelchair);
    let mut places = [last(false), last(true)];
    let kept = show.blocks.iter().filter_map(|(old, reason)| {
        let new = if plan.facts.rules.free_seating {
            places[usize::from(is_for_wheelchair(*old))].next()
        } else {
            plan.namesake(*old)
        };
        Some((new?, reason.as_str()))
    });
    kept.collect()
}

fn reprice(show: &Show, command: &ChangeHall) -> Option<Event> {
    let (facts, also) = (&show.plan.facts, &command.also);
    let from_card = also.prices.is_none() && also.prices_from_card.unwrap_or(facts.prices_from_card);
    let wanted = if from_card { &also.card_prices } else { &also.prices };
    let prices = prices_for(wanted.as_ref().unwrap_or(&facts.prices), &seat_types(&command.rows));
    let is_new = prices != facts.prices || from_card != facts.prices_from_card;
    is_new.then(|| Event::PricesChanged { prices, was: facts.prices.clone(), from_card })
}

pub fn seat_types(rows: &[PlanRow]) -> BTreeSet<SeatType> {
    rows.iter().flat_map(|row| row.seats.iter().map(|seat| seat.kind)).collect()
}

/// The price list for a hall with these seat types. A type without prices costs as the lowest type that has some.
pub fn prices_for(prices: &[PriceLine], in_hall: &BTreeSet<SeatType>) -> Vec<PriceLine> {
    let priced: BTreeSet<SeatType> = prices.iter().map(|price| price.seat_type).collect();
    let usual = || prices.iter().filter(|price| Some(&price.seat_type) == priced.first());
    let added = in_hall
        .difference(&priced)
        .flat_map(|&seat_type| usual().map(move |price| PriceLine { seat_type, ..price.clone() }));
    prices.iter().filter(|price| in_hall.contains(&price.seat_type)).cloned().chain(added).collect()
}
