//! Decides requests to send a confirmation again.

use types::ReservationId;

use crate::sales::orders::ended;
use crate::{Contact, Event, Obstacle, Refusal, Reservation, ReservationStatus, Show, Verdict};

/// Refuses a confirmation that nobody could use. An unpaid reservation has none yet, but its contact can be corrected.
pub fn check_confirmation(reservation: &Reservation, has_new_contact: bool) -> Result<(), Refusal> {
    if reservation.is_imported() {
        return Err(Refusal::WrongState(Obstacle::ImportedGetNoMail));
    }
    match reservation.status {
        ReservationStatus::Paid => {}
        ReservationStatus::Reserved if has_new_contact => {}
        ReservationStatus::Reserved => {
            return Err(Refusal::WrongState(Obstacle::NoConfirmationYet));
        }
        _ => return Err(ended(reservation)),
    }
    if reservation.customer.is_none() && reservation.contact.is_none() && !has_new_contact {
        return Err(Refusal::WrongState(Obstacle::NoAddress));
    }
    Ok(())
}

pub(crate) fn request_confirmation(show: &Show, id: ReservationId, contact: Option<&Contact>) -> Verdict {
    let reservation = show.sales.order(id)?;
    check_confirmation(&reservation, contact.is_some())?;
    Ok(vec![Event::ConfirmationRequested { reservation: id, contact: contact.cloned() }])
}
