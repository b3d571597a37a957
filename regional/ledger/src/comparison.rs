//! Compares the ledger with the fold at the end of a journal.

use std::collections::BTreeMap;

use domain::movements::MovementKind;
use domain::vouchers::RedemptionStatus;
use domain::{PaymentStatus, ReservationStatus, SeatState, Show};

use crate::seats::Holder;
use crate::{Fault, Ledger, Money};

impl Ledger {
    /// Returns the errors at the end of the journal: those of [`Self::unaccounted`], and all differences from the fold.
    pub fn finish(&self, show: &Show) -> Vec<(Fault, String)> {
        let mut found = self.unaccounted();
        let mut movements = BTreeMap::new();
        for movement in show.movements(0).filter(|movement| movement.kind != MovementKind::Chargeback) {
            let sum: &mut i64 = movements.entry(movement.payment).or_default();
            *sum = sum.saturating_add(movement.amount.amount);
        }
        for (id, charge) in &self.charges {
            let (moved, booked) = (charge.moved(), movements.get(&Some(*id)).copied().unwrap_or(0));
            if moved != booked {
                found
                    .push((Fault::Fold, format!("{id} moved {moved}, but its movements add up to {booked}")));
            }
            if show.payments.get(id).is_some_and(|payment| payment.transferred() != charge.transferred) {
                found.push((Fault::Fold, format!("{id} folds to another transferred amount")));
            }
            let status = show.payments.get(id).map(|payment| payment.status);
            let taken = matches!(
                status,
                Some(PaymentStatus::Completed | PaymentStatus::Refunded | PaymentStatus::PartiallyRefunded)
            );
            let returned = show.payments.get(id).map(|payment| (payment.refunded, payment.owed()));
            // An unclaimed payment counts as refunded from the start.
            if taken != (charge.money == Money::Taken) || returned != Some((charge.back, charge.owed)) {
                let why = format!("{id} folds to {status:?} with {returned:?} refunded and owed");
                found.push((Fault::Fold, why));
            }
        }
        found.extend(self.check_orders(show));
        for (seat, state) in (0..).zip(show.seat_states()) {
            let holder = match state {
                SeatState::Free => None,
                SeatState::Held(by) | SeatState::Sold(by) => Some(Holder::Reservation(by)),
                SeatState::Blocked => Some(Holder::Block),
            };
            let own = self.holders.get(&seat).copied();
            if holder != own {
                found.push((Fault::Fold, format!("seat {seat} folds to {state:?}, but {own:?} has it")));
            }
        }
        for reservation in show.reservations.values() {
            let id = reservation.id;
            let live = matches!(reservation.status, ReservationStatus::Reserved | ReservationStatus::Paid);
            if self.bookings.get(&id).is_none_or(|booking| booking.is_over() == live) {
                let status = reservation.status;
                found.push((Fault::Fold, format!("{id} folds to {status:?}, contrary to its events")));
            }
        }
        if show.book.as_ref().is_some_and(|book| !self.gift_codes.agrees_with(book)) {
            found.push((Fault::Fold, "the fold has other balances than the events".into()));
        }
        if !self.waiting.agrees_with(show) {
            found.push((Fault::Fold, "the fold has another waiting list than the events".into()));
        }
        if !self.baskets_agree_with(show) {
            found.push((Fault::Fold, "the fold has other baskets than the events".into()));
        }
        let lines = show.reservations.values().flat_map(|held| held.value().seats.iter());
        let applied =
            show.redemptions.values().filter(|r| matches!(r.status, RedemptionStatus::Applied { .. }));
        if lines.filter(|line| line.discount > 0).count() != applied.count() {
            found.push((Fault::Payment, "the discounted seats do not match the uses of vouchers".into()));
        }
        if show.reservations.len() != self.bookings.len() || show.payments.len() != self.charges.len() {
            found.push((Fault::Fold, "the fold has lost a reservation or a payment".into()));
        }
        found
    }
}
