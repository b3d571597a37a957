//! Decides the cancellation of a reservation, or of some of its seats.

use types::{RefundId, ReservationId};

use super::rights::settle;
use crate::sales::orders::{ended, is_same, no_payment_under_way, numbers};
use crate::sales::payments::{refund_ids, spread, with_refunds};
use crate::sales::pricing::{Settlement, credited, settle_canceled_show};
use crate::show::seating::no_companion_alone;
use crate::{
    Before, Cancel, Cancellation, Context, Credit, DisputeStatus, Event, GivenBack, Obstacle, Quote, Refusal,
    Reservation, ReservationStatus, Show, TicketStatus, Verdict, WithId, acts_as_staff, chosen,
};

pub(crate) fn cancel(show: &Show, command: &Cancel, cx: Context) -> Verdict {
    let reservation = show.sales.order(command.reservation)?;
    match reservation.status {
        ReservationStatus::Reserved | ReservationStatus::Paid => {}
        ReservationStatus::Canceled => return Ok(Vec::new()),
        ReservationStatus::Expired | ReservationStatus::Refunded => return Err(ended(&reservation)),
    }
    no_payment_under_way(&show.sales, &reservation)?;
    let by_staff = acts_as_staff(command.by_staff, cx.by, reservation.buyer());
    // The bank may return the money too. Staff can still cancel, to void the tickets of a fraudulent purchase.
    if !by_staff
        && show.sales.claimed_payments(&reservation).any(|p| p.dispute_status() == Some(DisputeStatus::Open))
    {
        return Err(Refusal::WrongState(Obstacle::Disputed));
    }
    let canceling = cancellation(show, reservation, command.seats.as_deref(), by_staff, cx)?;
    let refunds = spread(&show.sales, &reservation, canceling.quote.refund, refund_ids(command.refund));
    Ok(canceling.events(refunds))
}

/// Leaves the seats that a former member of staff may have held for a caller.
pub(crate) fn release(show: &Show, reservation: ReservationId, refund: RefundId, cx: Context) -> Verdict {
    let order = show.sales.order(reservation)?;
    if order.status != ReservationStatus::Reserved || order.stated_buyer().is_none() {
        return Ok(Vec::new());
    }
    cancel(show, &Cancel { reservation, seats: None, by_staff: false, refund }, Context { by: None, ..cx })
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
        let settlement = settle_canceled_show(&show.sales, &reservation, version);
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
    cx: Context,
) -> Result<Canceling, Refusal> {
    let lines = chosen(show, &reservation, names)?;
    let admitted =
        |seat: u32| reservation.tickets().any(|t| t.seat == seat && t.status == TicketStatus::Admitted);
    if !by_staff && lines.iter().any(|line| admitted(line.seat)) {
        return Err(Refusal::WrongState(Obstacle::TicketUsed));
    }
    let settlement = settle(show, &reservation, &lines, by_staff, cx.now, cx.version)?;
    let kept = reservation.seats.iter().filter(|line| !lines.contains(line));
    let kept: Vec<u32> = kept.map(|line| line.seat).collect();
    no_companion_alone(show, &kept)?;
    let seats = lines.iter().map(|line| line.seat).collect();
    let by_other = by_staff || (cx.by.is_some() && !is_same(cx.by, reservation.buyer()));
    let was = by_other.then(|| Before { status: reservation.status, seats: numbers(&reservation.seats) });
    Ok(Canceling::new(reservation.id, seats, was, settlement))
}
