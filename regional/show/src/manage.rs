//! Commands of staff that change the whole show: blocking seats, rescheduling and canceling.

use std::collections::BTreeSet;

use common::RefundId;
use jiff::Timestamp;

use super::balance::{refund_ids, spread, with_refunds};
use super::command::{ChangeShow, Refusal};
use super::corrections::change_terms;
use super::event::{Cancellation, Event};
use super::money::refund_of_canceled_show;
use super::slab::WithId;
use super::state::{Reservation, ReservationStatus, SeatStatus, Show, ShowStatus};

/// Takes free seats off sale. Seats that are already blocked stay blocked.
pub(super) fn block(show: &Show, names: &[String], reason: &str) -> Result<Vec<Event>, Refusal> {
    scheduled(show)?;
    let seats = named(show, names)?;
    let state = |seat: &u32| show.seats[*seat as usize].status();
    let taken = |seat: &&u32| matches!(state(seat), SeatStatus::Held | SeatStatus::Sold);
    let unavailable: Vec<String> =
        seats.iter().filter(taken).map(|seat| show.plan.place(*seat).name.to_owned()).collect();
    if !unavailable.is_empty() {
        return Err(Refusal::SeatsUnavailable(unavailable));
    }
    let seats: Vec<u32> = seats.into_iter().filter(|seat| state(seat) == SeatStatus::Free).collect();
    Ok(if seats.is_empty() { Vec::new() } else { vec![Event::Blocked { seats, reason: reason.to_owned() }] })
}

/// Puts blocked seats on sale again. Other seats are unchanged.
pub(super) fn unblock(show: &Show, names: &[String]) -> Result<Vec<Event>, Refusal> {
    let seats = named(show, names)?;
    let seats: Vec<u32> =
        seats.into_iter().filter(|s| show.seats[*s as usize].status() == SeatStatus::Blocked).collect();
    Ok(if seats.is_empty() { Vec::new() } else { vec![Event::Unblocked { seats }] })
}

fn named(show: &Show, names: &[String]) -> Result<BTreeSet<u32>, Refusal> {
    if names.is_empty() {
        return Err(Refusal::NoSeats);
    }
    let unknown: Vec<String> = names.iter().filter(|name| show.plan.seat(name).is_none()).cloned().collect();
    if unknown.is_empty() {
        Ok(names.iter().filter_map(|name| show.plan.seat(name)).collect())
    } else {
        Err(Refusal::UnknownSeats(unknown))
    }
}

/// Changes the start, the beginning of the sale, the prices or the seat limit. A show that has begun cannot be changed.
pub(super) fn change(show: &Show, command: &ChangeShow, now: Timestamp) -> Result<Vec<Event>, Refusal> {
    scheduled(show)?;
    if now >= show.starts_at {
        return Err(Refusal::WrongState("the show has begun"));
    }
    let mut events = Vec::new();
    if let Some(starts_at) = command.starts_at.filter(|at| *at != show.starts_at) {
        events.push(Event::Rescheduled { starts_at, was: Some(show.starts_at) });
    }
    if let Some(on_sale_at) = command.on_sale_at.filter(|at| *at != show.on_sale_at) {
        events.push(Event::OnSaleChanged { on_sale_at, was: show.on_sale_at });
    }
    events.extend(change_terms(show, command));
    Ok(events)
}

/// Ends the sale for good. [`cancel_rest`] cancels the reservations in batches, because those of a full hall
/// would make too large an entry.
pub(super) fn cancel_show(show: &Show, reason: &str) -> Result<Vec<Event>, Refusal> {
    match show.status {
        ShowStatus::Scheduled => Ok(vec![Event::ShowCanceled { reason: reason.to_owned() }]),
        ShowStatus::Canceled => Ok(Vec::new()),
    }
}

fn scheduled(show: &Show) -> Result<(), Refusal> {
    match show.status {
        ShowStatus::Scheduled => Ok(()),
        ShowStatus::Canceled => Err(Refusal::WrongState("the show is canceled")),
    }
}

/// Cancels and refunds the remaining reservations, up to `limit` per call; the next call continues. Skips a
/// reservation with a pending payment until its outcome is known.
pub(super) fn cancel_rest(
    show: &Show,
    limit: usize,
    chance: u32,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    if show.status != ShowStatus::Canceled {
        return Err(Refusal::WrongState("the show is not canceled"));
    }
    let mut ids = refund_ids(RefundId::new(show.id(), now, chance));
    let mut events = Vec::new();
    for reservation in show.left_to_cancel().take(limit) {
        let refunds = spread(show, &reservation, refund_of_canceled_show(show, &reservation), &mut ids);
        let seats = reservation.seats.iter().map(|line| line.seat).collect();
        let cancellation =
            Cancellation { reservation: reservation.id, seats, refund: None, was: None, keeps_fees: false };
        events.extend(with_refunds(cancellation, refunds));
    }
    Ok(events)
}

impl Show {
    /// The live reservations of a canceled show that can be canceled now.
    pub fn left_to_cancel(&self) -> impl Iterator<Item = WithId<'_, Reservation>> {
        self.reservations.values().filter(|reservation| {
            let live = matches!(reservation.status, ReservationStatus::Reserved | ReservationStatus::Paid);
            live && !self.payments_of(reservation).any(|payment| payment.is_open())
        })
    }
}
