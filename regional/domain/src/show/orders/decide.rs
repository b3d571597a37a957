//! Decides the commands that make and change a reservation.

use jiff::Timestamp;
use types::{ReservationId, UserId};

use super::counter::within_quota;
use super::limits::{
    Checks, barred_until, had, held_to, no_barred_seats, within_address_limit, within_change_limit,
    within_hold_limit, within_limit, within_share_of_hall, within_unpaid_limit,
};
use crate::sales::orders::{is_same, numbers, replace_items, unpaid};
use crate::show::life_cycle::on_sale;
use crate::show::prices::{within_category_limits, within_channels};
use crate::show::seating::{
    DEFAULT_CATEGORY, best, name_places, no_companion_alone, no_single_gaps, price_seats,
};
use crate::show::vouchers::carry;
use crate::versions::MONEY;
use crate::{
    ChangeSeats, Context, Event, ForGuest, Obstacle, OrderedItem, Refusal, Reservation, Reserve, Rule,
    SalesChannel, SeatLine, SeatSelection, Show, Verdict, acts_as_staff,
};

/// `given_back`: the number of seats in this show that the customer exchanges for the new ones.
pub(crate) fn reserve(
    show: &Show,
    command: &Reserve,
    given_back: usize,
    by: Option<UserId>,
    now: Timestamp,
) -> Verdict {
    match (hold(show, command, given_back, by, now), &command.or_for_guest) {
        (Err(_), Some(ForGuest { details })) => {
            let details = details.clone();
            let sale =
                Reserve { customer: None, details, origin: None, or_for_guest: None, ..command.clone() };
            hold(show, &sale, given_back, by, now)
        }
        (decided, _) => decided,
    }
}

fn hold(show: &Show, command: &Reserve, given_back: usize, by: Option<UserId>, now: Timestamp) -> Verdict {
    if show.sales.reservations.contains_key(&command.id) {
        // Callers draw ids at random. Two callers must never share one reservation.
        return Err(Refusal::WrongState(Obstacle::ReservationExists));
    }
    let (customer, origin) = (command.customer, command.origin);
    let by_staff = acts_as_staff(command.by_staff, by, customer);
    on_sale(show, if by_staff { SalesChannel::Counter } else { SalesChannel::of(customer, origin) }, now)?;
    let barred = |seat: u32| barred_until(show, seat, origin.filter(|_| !by_staff), now);
    let seats = match &command.selection {
        SeatSelection::Seats(seats) => price_seats(show, &name_places(show, seats, None, &barred)?, None)?,
        SeatSelection::Best { count, kind, category } => {
            best(show, &vec![category.as_deref().unwrap_or(DEFAULT_CATEGORY); *count], *kind, &barred)?
        }
        SeatSelection::Party { categories, kind } => {
            best(show, &Vec::from_iter(categories.iter().map(String::as_str)), *kind, &barred)?
        }
    };
    no_companion_alone(show, &indices(&seats))?;
    within_category_limits(show.sales.terms(), &seats)?;
    within_channels(show, &seats, &[], SalesChannel::of(customer, origin), by_staff)?;
    let items = replace_items(show.sales.terms(), command.id, &[], &command.items)?;
    let had = had(show, customer, now);
    let held_since = had.held_since;
    let checks: Checks<'_> = &[
        (Rule::SeatLimit, &|| {
            within_limit(show, had.seats.saturating_sub(given_back) + seats.len())?;
            within_unpaid_limit(show, customer, seats.len().saturating_sub(given_back))
        }),
        (Rule::AddressLimit, &|| {
            within_address_limit(show, customer, origin, seats.len().saturating_sub(given_back))
        }),
        (Rule::HoldLimit, &|| {
            within_hold_limit(show, held_since, now)?;
            within_share_of_hall(show, customer, origin, seats.len(), now)?;
            match command.selection {
                SeatSelection::Seats(_) => no_barred_seats(show, &seats, origin, now),
                // The search has excluded them.
                SeatSelection::Best { .. } | SeatSelection::Party { .. } => Ok(()),
            }
        }),
        (Rule::SingleSeatGap, &|| match command.selection {
            SeatSelection::Seats(_) => no_single_gaps(show, seats.iter().map(|line| line.seat), None),
            // The search leaves a single free seat only if it has no alternative.
            SeatSelection::Best { .. } | SeatSelection::Party { .. } => Ok(()),
        }),
    ];
    let waived = held_to(checks, by_staff)?;
    let mut events = vec![Event::Reserved {
        reservation: command.id,
        reference: command.reference.clone(),
        customer: command.customer,
        contact: command.contact.clone(),
        details: command.details.clone(),
        seats,
        expires_at: now + show.plan.hold(),
        held_since,
        origin: command.origin,
        waived,
        may_be_sale: command.or_for_guest.is_some(),
    }];
    events.extend(items);
    Ok(events)
}

pub(crate) fn change_seats(show: &Show, command: &ChangeSeats, cx: Context) -> Verdict {
    let reservation = unpaid(&show.sales, command.reservation, cx.now)?;
    let channel = SalesChannel::of(reservation.customer, reservation.origin());
    let serves = acts_as_staff(command.by_staff, cx.by, reservation.buyer());
    on_sale(show, if serves { SalesChannel::Counter } else { channel }, cx.now)?;
    let barred = |seat: u32| barred_until(show, seat, reservation.origin(), cx.now);
    let wanted = name_places(show, &command.seats, Some(reservation.id), &barred)?;
    let mut seats = price_seats(show, &wanted, Some(reservation.id))?;
    if same_seats(show, &seats, &reservation) {
        return Ok(Vec::new());
    }
    within_change_limit(show, &reservation)?;
    no_companion_alone(show, &indices(&seats))?;
    within_category_limits(reservation.terms(), &seats)?;
    within_channels(show, &seats, &reservation.seats, channel, serves)?;
    let (customer, origin) = (reservation.buyer(), reservation.origin());
    // A change to the same number of seats or fewer is allowed even if the buyer is over a limit, because
    // staff waived it or another reservation used it up.
    let more = seats.len().saturating_sub(reservation.seats.len());
    let limited = |check: &dyn Fn() -> Result<(), Refusal>| if more == 0 { Ok(()) } else { check() };
    // The long deadline of an offer is only for the seats that its customer has waited for.
    if let Some(limit) = show.waiting.offered(reservation.id).filter(|limit| seats.len() > (*limit).into()) {
        return Err(Refusal::SeatLimit { limit: limit.into() });
    }
    if reservation.pays_at_counter {
        limited(&|| within_quota(show, &reservation, more, serves))?;
    }
    let checks: Checks<'_> = &[
        (Rule::SeatLimit, &|| {
            limited(&|| within_limit(show, show.sales.seats_of(customer) + more))?;
            limited(&|| within_unpaid_limit(show, customer, more))
        }),
        (Rule::AddressLimit, &|| limited(&|| within_address_limit(show, customer, origin, more))),
        (Rule::HoldLimit, &|| {
            limited(&|| within_share_of_hall(show, customer, origin, more, cx.now))?;
            no_barred_seats(show, &seats, origin, cx.now)
        }),
        (Rule::SingleSeatGap, &|| no_single_gaps(show, indices(&seats), Some(reservation.id))),
    ];
    let waived = held_to(checks, acts_as_staff(command.by_staff, cx.by, reservation.stated_buyer()))?;
    let was = cx.by.filter(|_| !is_same(cx.by, customer)).map(|_| numbers(&reservation.seats));
    let mut events =
        if cx.version >= MONEY { carry::reseat(show, reservation.id, &mut seats) } else { Vec::new() };
    events.push(Event::SeatsChanged { reservation: reservation.id, seats, waived, was });
    Ok(events)
}

/// Whether these are the reservation's present seats, at the same prices and in the same order.
fn same_seats(show: &Show, seats: &[SeatLine], reservation: &Reservation) -> bool {
    seats.len() == reservation.seats.len()
        && seats.iter().zip(&reservation.seats).all(|(new, had)| show.sales.line(new) == Some(*had))
}

fn indices(lines: &[SeatLine]) -> Vec<u32> {
    lines.iter().map(|line| line.seat).collect()
}

pub(crate) fn change_items(show: &Show, id: ReservationId, items: &[OrderedItem], now: Timestamp) -> Verdict {
    let reservation = unpaid(&show.sales, id, now)?;
    let channel = SalesChannel::of(reservation.customer, reservation.origin());
    on_sale(show, if reservation.pays_at_counter { SalesChannel::Counter } else { channel }, now)?;
    let had = reservation.order.as_deref().map(|order| order.items.as_slice()).unwrap_or_default();
    let Some(changed) = replace_items(reservation.terms(), id, had, items)? else { return Ok(Vec::new()) };
    within_change_limit(show, &reservation)?;
    Ok(vec![changed])
}
