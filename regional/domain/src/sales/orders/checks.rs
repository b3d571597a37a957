//! The checks that many commands about an order share.

use jiff::Timestamp;
use types::{ReservationId, UserId};

use crate::{Line, Obstacle, Refusal, Reservation, ReservationStatus, Sales, Sells, WithId};

/// Whether a caller with the rights of staff acts as staff. Staff are ordinary customers in their own orders: they
/// have the same limits, and cannot take money, refund or excuse themselves.
pub fn acts_as_staff(has_rights: bool, caller: Option<UserId>, customer: Option<UserId>) -> bool {
    has_rights && !is_same(caller, customer)
}

/// For what staff can do only for others.
pub(crate) fn not_own_order(by: Option<UserId>, buyer: Option<UserId>) -> Result<(), Refusal> {
    if is_same(by, buyer) { Err(Refusal::OwnOrder) } else { Ok(()) }
}

pub(crate) fn is_same(one: Option<UserId>, other: Option<UserId>) -> bool {
    one.is_some() && one == other
}

pub(crate) const IN_BASKET: Refusal = Refusal::WrongState(Obstacle::TillIsSelling);

pub(crate) fn no_payment_under_way(sales: &Sales, reservation: &Reservation) -> Result<(), Refusal> {
    if sales.is_in_basket(reservation) {
        return Err(IN_BASKET);
    }
    let open = sales.payments_of(reservation).find(|payment| payment.is_open());
    open.map_or(Ok(()), |payment| Err(Refusal::PaymentUnderWay(payment.id)))
}

/// The reservation, if it is held, its deadline has not passed and no payment is pending. The leader ends
/// expired reservations before it decides, but a reservation may also expire within a batch.
pub(crate) fn unpaid(
    sales: &Sales,
    id: ReservationId,
    now: Timestamp,
) -> Result<WithId<'_, Reservation>, Refusal> {
    let reservation = sales.order(id)?;
    match reservation.status {
        ReservationStatus::Reserved => {}
        ReservationStatus::Paid => return Err(Refusal::WrongState(Obstacle::Paid)),
        _ => return Err(ended(&reservation)),
    }
    no_payment_under_way(sales, &reservation)?;
    if now >= reservation.expires_at.time() { Err(Refusal::ReservationExpired) } else { Ok(reservation) }
}

/// The lines of a reservation with these seat names; without names, all of them.
pub fn chosen<'a>(
    journal: &dyn Sells,
    reservation: &'a Reservation,
    names: Option<&[String]>,
) -> Result<Vec<&'a Line>, Refusal> {
    let Some(names) = names else { return Ok(reservation.seats.iter().collect()) };
    if names.is_empty() {
        return Err(Refusal::NoSeats);
    }
    let (mut lines, mut unknown) = (Vec::new(), Vec::new());
    for name in names {
        let line =
            journal.seat_named(name).and_then(|seat| reservation.seats.iter().find(|l| l.seat == seat));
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

pub(crate) fn numbers(lines: &[Line]) -> Vec<u32> {
    lines.iter().map(|line| line.seat).collect()
}
