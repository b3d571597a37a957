//! Decides the cancellation of a reservation, or of some of its seats.

use jiff::Timestamp;
use types::{RefundId, ReservationId, UserId};

use super::commands::Cancel;
use super::decide::{acts_as_staff, chosen, is_same, no_payment_under_way, numbers};
use super::events::{Before, Cancellation};
use super::state::{Reservation, ReservationStatus};
use crate::payments::{refund_ids, spread, with_refunds};
use crate::pricing::{Settlement, credited, settle, settle_canceled_show};
use crate::seating::no_companion_alone;
use crate::{Credit, DisputeStatus, Event, GivenBack, Obstacle, Quote, Refusal, Show, TicketStatus, WithId};

pub(crate) fn cancel(
    show: &Show,
    command: &Cancel,
    by: Option<UserId>,
    now: Timestamp,
    version: u32,
) -> Result<Vec<Event>, Refusal> {
    let reservation = show.reservations.get(&command.reservation).ok_or(Refusal::UnknownReservation)?;
    match reservation.status {
        ReservationStatus::Reserved | ReservationStatus::Paid => {}
        ReservationStatus::Canceled => return Ok(Vec::new()),
        ReservationStatus::Expired => return Err(Refusal::ReservationExpired),
        ReservationStatus::Refunded => return Err(Refusal::WrongState(Obstacle::Refunded)),
    }
    no_payment_under_way(show, &reservation)?;
    let by_staff = acts_as_staff(command.by_staff, by, reservation.buyer());
    // The bank may return the money too. Staff can still cancel, to void the tickets of a fraudulent purchase.
    if !by_staff
        && show.claimed_payments(&reservation).any(|p| p.dispute_status() == Some(DisputeStatus::Open))
    {
        return Err(Refusal::WrongState(Obstacle::Disputed));
    }
    let canceling = cancellation(show, reservation, command.seats.as_deref(), by_staff, by, now, version)?;
    let refunds = spread(show, &reservation, canceling.quote.refund, refund_ids(command.refund));
    Ok(canceling.events(refunds))
}

/// Leaves the seats that a former member of staff may have held for a caller.
pub(crate) fn release(
    show: &Show,
    reservation: ReservationId,
    refund: RefundId,
    now: Timestamp,
    version: u32,
) -> Result<Vec<Event>, Refusal> {
    let order = show.reservations.get(&reservation).ok_or(Refusal::UnknownReservation)?;
    if order.status != ReservationStatus::Reserved || order.stated_buyer().is_none() {
        return Ok(Vec::new());
    }
    cancel(show, &Cancel { reservation, seats: None, by_staff: false, refund }, None, now, version)
}

/// A cancellation before its refund is spread over payments.
pub(crate) struct Canceling {
    pub cancellation: Cancellation,
    credits: Vec<Credit>,
    pub quote: Quote,
    /// See [`Settlement::tax_rounding`].
    pub tax_rounding: i64,
}

impl Canceling {
    fn new(reservation: ReservationId, seats: Vec<u32>, was: Option<Before>, settlement: Settlement) -> Self {
        let Settlement { quote, credits, keeps_fees, tax_rounding } = settlement;
        let cancellation = Cancellation { reservation, seats, refund: None, was, keeps_fees };
        Self { cancellation, credits, quote, tax_rounding }
    }

    /// Of a reservation of a canceled show. One that has ended has no seats to cancel, and only gets money.
    pub fn with_show(show: &Show, reservation: WithId<'_, Reservation>, version: u32) -> Self {
        let settlement = settle_canceled_show(show, &reservation, version);
        Self::new(reservation.id, numbers(&reservation.seats), None, settlement)
    }

    pub fn credits(&self) -> usize {
        self.credits.len()
    }

    pub fn events(self, refunds: Vec<GivenBack>) -> Vec<Event> {
        let credited = credited(self.cancellation.reservation, self.credits);
        let rest = if self.cancellation.seats.is_empty() {
            refunds.into_iter().map(Event::MoneyReturned).collect()
        } else {
            with_refunds(self.cancellation, refunds)
        };
        credited.into_iter().chain(rest).collect()
    }
}

/// Checks the cancellation of seats of a live reservation.
pub(crate) fn cancellation(
    show: &Show,
    reservation: WithId<'_, Reservation>,
    names: Option<&[String]>,
    by_staff: bool,
    by: Option<UserId>,
    now: Timestamp,
    version: u32,
) -> Result<Canceling, Refusal> {
    let lines = chosen(show, &reservation, names)?;
    let admitted =
        |seat: u32| reservation.tickets().any(|t| t.seat == seat && t.status == TicketStatus::Admitted);
    if !by_staff && lines.iter().any(|line| admitted(line.seat)) {
        return Err(Refusal::WrongState(Obstacle::TicketUsed));
    }
    let settlement = settle(show, &reservation, &lines, by_staff, now, version)?;
    let kept = reservation.seats.iter().filter(|line| !lines.contains(line));
    let kept: Vec<u32> = kept.map(|line| line.seat).collect();
    no_companion_alone(show, &kept)?;
    let seats = lines.iter().map(|line| line.seat).collect();
    let by_other = by_staff || (by.is_some() && !is_same(by, reservation.buyer()));
    let was = by_other.then(|| Before { status: reservation.status, seats: numbers(&reservation.seats) });
    Ok(Canceling::new(reservation.id, seats, was, settlement))
}
