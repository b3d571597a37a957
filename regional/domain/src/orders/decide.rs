//! Decides the commands that make and change a reservation, and ends those whose deadline has passed.

use jiff::{SignedDuration, Timestamp};
use types::{ReservationId, UserId};

use super::commands::{ChangeSeats, ForGuest, Reserve};
use super::counter::within_quota;
use super::events::{Rule, SeatLine};
use super::items::order_items;
use super::limits::{
    Checks, barred_until, had, held_to, no_barred_seats, within_address_limit, within_change_limit,
    within_hold_limit, within_limit, within_share_of_hall, within_unpaid_limit,
};
use super::state::{Line, Reservation, ReservationStatus};
use crate::gift_codes::carry;
use crate::life_cycle::on_sale;
use crate::payments::lapse;
use crate::pricing::{SalesChannel, within_category_limits, within_channels};
use crate::seating::{DEFAULT_CATEGORY, best, name_places, no_companion_alone, no_single_gaps, price_seats};
use crate::versions::MONEY;
use crate::{Event, Moment, Obstacle, Refusal, SeatSelection, Show, Slot, WithId};

/// `given_back`: the number of seats in this show that the customer exchanges for the new ones.
pub(crate) fn reserve(
    show: &Show,
    command: &Reserve,
    given_back: usize,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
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

fn hold(
    show: &Show,
    command: &Reserve,
    given_back: usize,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    if show.reservations.contains_key(&command.id) {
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
    within_category_limits(show.terms(), &seats)?;
    within_channels(show, &seats, &[], SalesChannel::of(customer, origin), by_staff)?;
    let items = order_items(show.terms(), command.id, &[], &command.items)?;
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

pub(crate) fn change_seats(
    show: &Show,
    command: &ChangeSeats,
    by: Option<UserId>,
    now: Timestamp,
    version: u32,
) -> Result<Vec<Event>, Refusal> {
    let reservation = unpaid(show, command.reservation, now)?;
    let channel = SalesChannel::of(reservation.customer, reservation.origin());
    let serves = acts_as_staff(command.by_staff, by, reservation.buyer());
    on_sale(show, if serves { SalesChannel::Counter } else { channel }, now)?;
    let barred = |seat: u32| barred_until(show, seat, reservation.origin(), now);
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
            limited(&|| within_limit(show, show.seats_of(customer) + more))?;
            limited(&|| within_unpaid_limit(show, customer, more))
        }),
        (Rule::AddressLimit, &|| limited(&|| within_address_limit(show, customer, origin, more))),
        (Rule::HoldLimit, &|| {
            limited(&|| within_share_of_hall(show, customer, origin, more, now))?;
            no_barred_seats(show, &seats, origin, now)
        }),
        (Rule::SingleSeatGap, &|| no_single_gaps(show, indices(&seats), Some(reservation.id))),
    ];
    let waived = held_to(checks, acts_as_staff(command.by_staff, by, reservation.stated_buyer()))?;
    let was = by.filter(|_| !is_same(by, customer)).map(|_| numbers(&reservation.seats));
    let mut events =
        if version >= MONEY { carry::reseat(show, reservation.id, &mut seats) } else { Vec::new() };
    events.push(Event::SeatsChanged { reservation: reservation.id, seats, waived, was });
    Ok(events)
}

/// Whether these are the reservation's present seats, at the same prices and in the same order.
fn same_seats(show: &Show, seats: &[SeatLine], reservation: &Reservation) -> bool {
    seats.len() == reservation.seats.len()
        && seats.iter().zip(&reservation.seats).all(|(new, had)| show.line(new) == Some(*had))
}

fn indices(lines: &[SeatLine]) -> Vec<u32> {
    lines.iter().map(|line| line.seat).collect()
}

pub(super) fn numbers(lines: &[Line]) -> Vec<u32> {
    lines.iter().map(|line| line.seat).collect()
}

/// The extra time for a reservation that expired while no process led the show, counted from the start of the
/// new leader: its customer could not pay in the meantime. (R11)
const GRACE: SignedDuration = SignedDuration::from_secs(60);

/// The events for reservations whose deadline has passed. A reservation with a pending payment has no deadline.
pub fn due(show: &Show, now: Timestamp) -> Vec<Event> {
    let longer = show.led_at.time() + GRACE;
    let ends = |(deadline, slot): &(Moment, Slot)| {
        let reservation = show.reservations.at(*slot);
        // A leader ends expired reservations immediately. Those that expired before it began to lead get extra time.
        if *deadline <= show.led_at && now < longer {
            vec![Event::Extended { reservation: reservation.id, expires_at: longer }]
        } else {
            lapse(show, reservation)
        }
    };
    show.deadlines.iter().take_while(|(deadline, _)| deadline.time() <= now).flat_map(ends).collect()
}

/// Whether a caller with the rights of staff acts as staff. Staff are ordinary customers in their own orders: they
/// have the same limits, and cannot take money, refund or excuse themselves.
pub fn acts_as_staff(has_rights: bool, caller: Option<UserId>, customer: Option<UserId>) -> bool {
    has_rights && !is_same(caller, customer)
}

pub(crate) fn is_same(one: Option<UserId>, other: Option<UserId>) -> bool {
    one.is_some() && one == other
}

/// The reservation, if it is held and not paid.
fn reserved(show: &Show, id: ReservationId) -> Result<WithId<'_, Reservation>, Refusal> {
    let reservation = show.reservations.get(&id).ok_or(Refusal::UnknownReservation)?;
    match reservation.status {
        ReservationStatus::Reserved => Ok(reservation),
        ReservationStatus::Expired => Err(Refusal::ReservationExpired),
        ReservationStatus::Paid => Err(Refusal::WrongState(Obstacle::Paid)),
        ReservationStatus::Canceled => Err(Refusal::WrongState(Obstacle::Canceled)),
        ReservationStatus::Refunded => Err(Refusal::WrongState(Obstacle::Refunded)),
    }
}

pub(crate) const IN_BASKET: Refusal = Refusal::WrongState(Obstacle::TillIsSelling);

pub(crate) fn no_payment_under_way(show: &Show, reservation: &Reservation) -> Result<(), Refusal> {
    if show.is_in_basket(reservation) {
        return Err(IN_BASKET);
    }
    let open = show.payments_of(reservation).find(|payment| payment.is_open());
    open.map_or(Ok(()), |payment| Err(Refusal::PaymentUnderWay(payment.id)))
}

/// The reservation, if it is held, its deadline has not passed and no payment is pending. The leader ends
/// expired reservations before it decides, but a reservation may also expire within a batch.
pub(crate) fn unpaid(
    show: &Show,
    id: ReservationId,
    now: Timestamp,
) -> Result<WithId<'_, Reservation>, Refusal> {
    let reservation = reserved(show, id)?;
    no_payment_under_way(show, &reservation)?;
    if now >= reservation.expires_at.time() { Err(Refusal::ReservationExpired) } else { Ok(reservation) }
}

/// The lines of a reservation with these seat names; without names, all of them.
pub fn chosen<'a>(
    show: &Show,
    reservation: &'a Reservation,
    names: Option<&[String]>,
) -> Result<Vec<&'a Line>, Refusal> {
    let Some(names) = names else { return Ok(reservation.seats.iter().collect()) };
    if names.is_empty() {
        return Err(Refusal::NoSeats);
    }
    let (mut lines, mut unknown) = (Vec::new(), Vec::new());
    for name in names {
        let line = show.plan.seat(name).and_then(|seat| reservation.seats.iter().find(|l| l.seat == seat));
        match line {
            Some(line) if lines.contains(&line) => return Err(Refusal::DuplicateSeat(name.clone())),
            Some(line) => lines.push(line),
            None => unknown.push(name.clone()),
        }
    }
    if unknown.is_empty() { Ok(lines) } else { Err(Refusal::UnknownSeats(unknown)) }
}

/// Why nothing more can be done with a reservation that has ended.
pub(crate) fn ended(reservation: &Reservation) -> Refusal {
    match reservation.status {
        ReservationStatus::Expired => Refusal::ReservationExpired,
        ReservationStatus::Refunded => Refusal::WrongState(Obstacle::Refunded),
        _ => Refusal::WrongState(Obstacle::Canceled),
    }
}
