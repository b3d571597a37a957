//! Reservations that are paid at the counter: ordinary holds whose deadline is shortly before the show.
//!
//! Invariant: no command takes their seats beyond the show's quota, so people who never come cannot keep a hall empty.

use jiff::{SignedDuration, Timestamp};
use types::ReservationId;

use super::limits::{is_unpaid, within_limit};
use crate::sales::orders::unpaid;
use crate::show::life_cycle::on_sale;
use crate::show::waiting;
use crate::{
    Context, Event, PayAtCounter, Refusal, Reservation, ReservationStatus, SalesChannel, Show, Verdict,
    WithId, acts_as_staff,
};

/// A larger group asks the cinema, so that one customer cannot take the whole quota.
const SEATS_OF_CUSTOMER: u32 = 10;
/// Customers at one network address get half of the quota, but at least the seats of two parties.
const LEAST_SEATS_OF_NETWORK: u32 = 2 * SEATS_OF_CUSTOMER;
/// Only staff can give away the last fifth of the quota, so that the shop leaves seats for callers.
const PART_FOR_STAFF: u32 = 5;

impl Reservation {
    pub fn waits_for_counter(&self) -> bool {
        self.pays_at_counter && self.status == ReservationStatus::Reserved
    }
}

impl Show {
    fn counter_terms(&self) -> PayAtCounter {
        self.sales.terms().and_then(|terms| terms.pay_at_counter).unwrap_or_default()
    }
}

/// Whether the cinema lets this reservation's owner choose the counter. The guests of partners have no confirmed address.
pub fn offers_counter_online(
    show: &Show,
    reservation: &Reservation,
    is_only_way: bool,
) -> Result<(), Refusal> {
    if (is_only_way || show.counter_terms().online) && reservation.customer.is_some() {
        return Ok(());
    }
    Err(Refusal::CounterNotOffered("only the cinema's staff can keep these seats for the counter"))
}

pub(crate) fn keep_for_counter(
    show: &Show,
    id: ReservationId,
    by_staff: bool,
    is_only_way: bool,
    cx: Context,
) -> Verdict {
    let reservation = unpaid(&show.sales, id, cx.now)?;
    if reservation.pays_at_counter {
        return Ok(Vec::new());
    }
    if show.sales.trade_in(&reservation).is_some() {
        return Err(Refusal::CounterNotOffered("the difference of an exchange is due at once"));
    }
    let serves = acts_as_staff(by_staff, cx.by, reservation.buyer());
    if !serves {
        offers_counter_online(show, &reservation, is_only_way)?;
    }
    on_sale(show, SalesChannel::Counter, cx.now)?;
    let release = show.begins_at() - SignedDuration::from_mins(show.counter_terms().release_min.into());
    let release = release.min(show.sale_ends_at(SalesChannel::Counter));
    if cx.now >= release {
        return Err(Refusal::CounterNotOffered("the show begins too soon"));
    }
    within_quota(show, &reservation, reservation.seats.len(), serves)?;
    Ok(vec![Event::KeptForCounter {
        reservation: id,
        expires_at: release.max(reservation.expires_at.time()),
    }])
}

/// Whether `more` seats of the reservation can wait for the counter.
pub(super) fn within_quota(
    show: &Show,
    reservation: &WithId<'_, Reservation>,
    more: usize,
    serves: bool,
) -> Result<(), Refusal> {
    let share = show.plan.seats() * u32::from(show.counter_terms().quota_percent) / 100;
    let mut quota = show.plan.facts.details.counter_quota.map_or(share, u32::from);
    if !serves {
        within_seats_of_person(show, reservation, more)?;
        let limit = (quota / 2).max(LEAST_SEATS_OF_NETWORK);
        if waiting_seats(show.sales.of_origin(reservation.origin())) + more > limit as usize {
            return Err(Refusal::AddressLimit { limit });
        }
        quota -= quota / PART_FOR_STAFF;
    }
    let left = (quota as usize).saturating_sub(waiting_seats(show.sales.reservations.values()));
    if more > left { Err(Refusal::CounterQuotaReached { left }) } else { Ok(()) }
}

/// Seats for the counter, offered seats and those on the waiting list count together.
fn within_seats_of_person(
    show: &Show,
    reservation: &WithId<'_, Reservation>,
    more: usize,
) -> Result<(), Refusal> {
    let person = reservation.buyer();
    let (mut kept, mut bought, mut has_other_account) = (more, 0, false);
    for order in show.sales.of_customer(person) {
        has_other_account |= order.customer != person;
        if !is_unpaid(&order) {
            bought += order.seats.len();
        } else if order.pays_at_counter
            || (order.id != reservation.id && show.waiting.offered(order.id).is_some())
        {
            kept += order.seats.len();
        }
    }
    // The hold was checked before its account was known to be this person's.
    if has_other_account {
        within_limit(show, bought + kept)?;
    }
    let entries = show.waiting.queue().map(|entry| &entry.application);
    let own =
        entries.filter(|it| person.is_some_and(|person| show.sales.persons.are_one(person, it.customer)));
    if kept + own.map(|it| usize::from(it.wish.seats)).sum::<usize>() > SEATS_OF_CUSTOMER as usize {
        return Err(Refusal::SeatLimit { limit: SEATS_OF_CUSTOMER });
    }
    Ok(())
}

fn waiting_seats<'a>(reservations: impl Iterator<Item = WithId<'a, Reservation>>) -> usize {
    reservations.filter(|order| order.waits_for_counter()).map(|order| order.seats.len()).sum()
}

/// Moves the deadlines together with the show. If it begins much earlier, customers keep the time of a hold to react.
pub(crate) fn follow_start(show: &Show, begins_at: Timestamp, now: Timestamp) -> impl Iterator<Item = Event> {
    let shift = begins_at.duration_since(show.begins_at());
    let kept = show.sales.reservations.values().filter(|order| order.waits_for_counter()).map(move |order| {
        let was = order.expires_at.time();
        Event::Extended {
            reservation: order.id,
            expires_at: (was + shift).max(was.min(now + show.plan.hold())),
        }
    });
    kept.chain(waiting::follow_start(show, begins_at, now))
}
