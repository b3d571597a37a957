//! The steps of redemptions in a show.

use domain::vouchers::VoucherEvent;
use types::ReservationId;

use crate::{Fault, Ledger};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    Requested,
    Applied,
    /// Applied to the new reservation of an exchange, which owns the use only once it has tickets.
    Carried(ReservationId),
    Dropped,
    /// The use went back to the book, or on to another reservation.
    Ended,
}

impl Ledger {
    pub(crate) fn voucher(&mut self, event: &VoucherEvent) {
        if !self.is_next_step(event) {
            self.wrong(Fault::Payment, format!("repeated, or out of order: {event:?}"));
        }
        // After the other events, the lines of the reservation contain the discount.
        if let VoucherEvent::Applied { reservation, seat, amount, .. } = *event {
            match self.booking(reservation).seats.iter_mut().find(|(own, _)| *own == seat) {
                Some((_, price)) if (1..=*price).contains(&amount) => *price -= amount,
                _ => self.wrong(Fault::Payment, format!("no seat has the price for {event:?}")),
            }
        }
    }

    fn is_next_step(&mut self, event: &VoucherEvent) -> bool {
        let owns_use = |step: Option<Step>| match step {
            Some(Step::Carried(by)) => self.bookings.get(&by).is_some_and(|booking| booking.had_tickets),
            step => step == Some(Step::Applied),
        };
        let steps = &mut self.redemptions;
        match *event {
            VoucherEvent::Requested { id, .. } => steps.insert(id, Step::Requested).is_none(),
            VoucherEvent::Carried { id, reservation, .. } => {
                steps.insert(id, Step::Carried(reservation)).is_none()
            }
            VoucherEvent::Applied { id, .. } => steps.insert(id, Step::Applied) == Some(Step::Requested),
            VoucherEvent::Dropped { id } => steps.insert(id, Step::Dropped) == Some(Step::Requested),
            VoucherEvent::Reseated { id, .. } => {
                matches!(steps.get(&id), Some(Step::Applied | Step::Carried(_)))
            }
            VoucherEvent::Passed { id } => owns_use(steps.insert(id, Step::Ended)),
            VoucherEvent::Returned { id } => {
                let before = steps.insert(id, Step::Ended);
                before == Some(Step::Dropped) || owns_use(before)
            }
        }
    }
}
