//! Which seats a buyer may choose: free ones with a price, no companion seat alone, and no single gap.

use std::collections::BTreeSet;

use jiff::Timestamp;
use types::ReservationId;

use super::best::{best_seats_except, free_of};
use crate::{Refusal, SeatLine, SeatState, SeatType, Show};

/// The category in which a seat is sold if the buyer names none.
pub(crate) const DEFAULT_CATEGORY: &str = "adult";

/// The indices of these seats. A refusal lists all that are unknown.
pub(super) fn find_seats<'a>(
    show: &Show,
    names: impl IntoIterator<Item = &'a String>,
) -> Result<Vec<u32>, Refusal> {
    let (mut seats, mut unknown) = (Vec::new(), Vec::new());
    for name in names {
        match show.plan.seat(name) {
            Some(seat) => seats.push(seat),
            None => unknown.push(name.clone()),
        }
    }
    if unknown.is_empty() { Ok(seats) } else { Err(Refusal::UnknownSeats(unknown)) }
}

/// Prices the requested seats. Each must be free (or held by `own`), be named once and have a price. Seats that `own`
/// keeps in the same category keep their price. A refusal lists all seats that are unknown or taken.
pub(crate) fn price_seats(
    show: &Show,
    wanted: &[(String, Option<String>)],
    own: Option<ReservationId>,
) -> Result<Vec<SeatLine>, Refusal> {
    if wanted.is_empty() {
        return Err(Refusal::NoSeats);
    }
    let seats = find_seats(show, wanted.iter().map(|(name, _)| name))?;
    let (mut lines, mut taken, mut seen) = (Vec::with_capacity(wanted.len()), Vec::new(), BTreeSet::new());
    for ((name, category), seat) in wanted.iter().zip(seats) {
        if !seen.insert(seat) {
            return Err(Refusal::DuplicateSeat(name.clone()));
        }
        let free = match show.seat_state(seat) {
            SeatState::Free => true,
            SeatState::Held(by) => Some(by) == own,
            SeatState::Sold(_) | SeatState::Blocked => false,
        };
        if !free {
            taken.push(name.clone());
            continue;
        }
        let category = category.as_deref().unwrap_or(DEFAULT_CATEGORY);
        let price =
            kept_price(show, own, seat, category).or_else(|| Some((show.plan.price(seat, category)?, 0)));
        let Some((amount, discount)) = price else {
            return Err(Refusal::UnknownCategory { seat: name.clone(), category: category.to_owned() });
        };
        lines.push(SeatLine { seat, category: category.to_owned(), amount, discount });
    }
    if taken.is_empty() { Ok(lines) } else { Err(Refusal::SeatsUnavailable(taken)) }
}

/// Price and discount of a seat that a reservation keeps in the same category. Later price lists do not change them.
fn kept_price(show: &Show, own: Option<ReservationId>, seat: u32, category: &str) -> Option<(i64, i64)> {
    let reservation = show.sales.reservations.get(&own?)?;
    let line = reservation.value().seats.iter().find(|line| line.seat == seat)?;
    (show.sales.category(line.category) == category).then_some((line.amount, line.discount))
}

pub(crate) fn best(
    show: &Show,
    categories: &[&str],
    kind: Option<SeatType>,
    barred_until: &dyn Fn(u32) -> Option<Timestamp>,
) -> Result<Vec<SeatLine>, Refusal> {
    let count = categories.len();
    if count == 0 {
        return Err(Refusal::NoSeats);
    }
    let distinct = Vec::from_iter(BTreeSet::from_iter(categories.iter().copied()));
    let found = best_seats_except(show, count, kind, &distinct, |seat| barred_until(seat).is_some());
    let Some(seats) = found else {
        let free = free_of(show, kind, &distinct);
        let until = show.plan.present().filter_map(barred_until).max();
        return Err(match until.filter(|_| free >= count) {
            Some(until) => Refusal::HoldLimit { until, seats: Vec::new() },
            None => Refusal::NotEnoughSeats { free },
        });
    };
    let line = |(seat, category): (u32, &str)| {
        let amount = show.plan.price(seat, category)?;
        Some(SeatLine { seat, category: category.to_owned(), amount, discount: 0 })
    };
    Ok(seats.into_iter().zip(categories.iter().copied()).filter_map(line).collect())
}

/// If the show has the rule against single gaps, refuses seats that would leave one free seat between taken
/// ones. The present seats of the reservation `own` count as free.
pub(crate) fn no_single_gaps(
    show: &Show,
    seats: impl IntoIterator<Item = u32>,
    own: Option<ReservationId>,
) -> Result<(), Refusal> {
    if !show.plan.facts.rules.single_gap_rule || show.plan.facts.rules.free_seating {
        return Ok(());
    }
    let taken: BTreeSet<u32> = seats.into_iter().collect();
    let name = |seat: u32| show.plan.place(seat).name.to_owned();
    let gaps: Vec<String> = new_single_gaps(show, &taken, own).into_iter().map(name).collect();
    if gaps.is_empty() { Ok(()) } else { Err(Refusal::SingleSeatGap(gaps)) }
}

/// Refuses a companion seat without the accessible seat beside it.
pub(crate) fn no_companion_alone(show: &Show, seats: &[u32]) -> Result<(), Refusal> {
    let kind = |seat: u32| show.plan.place(seat).kind;
    let accompanied = |seat: u32| {
        let mut beside = show.plan.beside(seat).into_iter().flatten();
        beside.any(|b| kind(b) == SeatType::Accessible && seats.contains(&b))
    };
    let alone: Vec<String> = seats
        .iter()
        .filter(|seat| kind(**seat) == SeatType::Companion && !accompanied(**seat))
        .map(|seat| show.plan.place(*seat).name.to_owned())
        .collect();
    if alone.is_empty() { Ok(()) } else { Err(Refusal::CompanionAlone(alone)) }
}

/// The free seats that taking `taken` would leave single between taken ones, except the unavoidable: taking
/// all but one seat of a run always leaves one.
fn new_single_gaps(show: &Show, taken: &BTreeSet<u32>, own: Option<ReservationId>) -> Vec<u32> {
    let free = |seat: u32| match show.seat_state(seat) {
        SeatState::Free => true,
        SeatState::Held(by) | SeatState::Sold(by) => Some(by) == own,
        SeatState::Blocked => false,
    };
    let gap = |seat: u32| {
        free(seat)
            && !taken.contains(&seat)
            && show.plan.beside(seat).iter().all(|b| b.is_some_and(|b| !free(b) || taken.contains(&b)))
    };
    let unavoidable = |seat: u32| {
        let run = free_run(show, seat, &free);
        run.iter().filter(|s| taken.contains(s)).count() + 1 == run.len()
    };
    let beside = taken.iter().flat_map(|seat| show.plan.beside(*seat)).flatten();
    let found: BTreeSet<u32> = beside.filter(|seat| gap(*seat) && !unavoidable(*seat)).collect();
    found.into_iter().collect()
}

/// The adjacent free seats around this one and itself, before the new seats are taken.
fn free_run(show: &Show, seat: u32, free: &impl Fn(u32) -> bool) -> Vec<u32> {
    let step = |from: u32, side: usize| show.plan.beside(from)[side].filter(|next| free(*next));
    let towards = |side: usize| std::iter::successors(step(seat, side), move |from| step(*from, side));
    towards(0).chain([seat]).chain(towards(1)).collect()
}
