//! Compares the ledger with the fold at the end of a journal.

use std::collections::BTreeMap;

use domain::movements::MovementKind;
use domain::vouchers::RedemptionStatus;
use domain::{JournalState, PaymentStatus, ReservationStatus, Sales, SeatState, Show};

use crate::seats::Holder;
use crate::{Fault, Ledger, Money};

fn differs(what: &str, agrees: bool) -> Vec<(Fault, String)> {
    Vec::from_iter((!agrees).then(|| (Fault::Fold, format!("the fold has {what} than the events"))))
}

impl Ledger {
    /// Returns the errors at the end of the journal: those of [`Self::unaccounted`], and all differences from the fold.
    pub fn finish(&self, state: &JournalState) -> Vec<(Fault, String)> {
        match state {
            JournalState::Show(show) => self.compare_show(show),
            JournalState::Day(day) => {
                [self.compare_sales(&day.sales), differs("other baskets", self.decisions_agree_with(day))]
                    .concat()
            }
            JournalState::Book(book) => {
                let balances = differs("other balances", self.gift_codes.agrees_with(book));
                [balances, differs("other baskets", self.cards_agree_with(book))].concat()
            }
            JournalState::Records(records) => self.compare_records(records),
        }
    }

    fn compare_sales(&self, sales: &Sales) -> Vec<(Fault, String)> {
        let mut found = self.unaccounted();
        let mut movements = BTreeMap::new();
        for movement in sales.movements(0).filter(|movement| movement.kind != MovementKind::Chargeback) {
            let sum: &mut i64 = movements.entry(movement.payment).or_default();
            *sum = sum.saturating_add(movement.amount.amount);
        }
        for (id, charge) in &self.charges {
            let (moved, booked) = (charge.moved(), movements.get(&Some(*id)).copied().unwrap_or(0));
            if moved != booked {
                found
                    .push((Fault::Fold, format!("{id} moved {moved}, but its movements add up to {booked}")));
            }
            if sales.payments.get(id).is_some_and(|payment| payment.transferred() != charge.transferred) {
                found.push((Fault::Fold, format!("{id} folds to another transferred amount")));
            }
            let status = sales.payments.get(id).map(|payment| payment.status);
            let taken = matches!(
                status,
                Some(PaymentStatus::Completed | PaymentStatus::Refunded | PaymentStatus::PartiallyRefunded)
            );
            let returned = sales.payments.get(id).map(|payment| (payment.refunded, payment.owed()));
            // An unclaimed payment counts as refunded from the start.
            if taken != (charge.money == Money::Taken) || returned != Some((charge.back, charge.owed)) {
                let why = format!("{id} folds to {status:?} with {returned:?} refunded and owed");
                found.push((Fault::Fold, why));
            }
        }
        found.extend(self.check_orders(sales));
        for reservation in sales.reservations.values() {
            let id = reservation.id;
            let live = matches!(reservation.status, ReservationStatus::Reserved | ReservationStatus::Paid);
            if self.bookings.get(&id).is_none_or(|booking| booking.is_over() == live) {
                let status = reservation.status;
                found.push((Fault::Fold, format!("{id} folds to {status:?}, contrary to its events")));
            }
        }
        found.extend(differs("other baskets", self.parts_agree_with(sales)));
        if sales.reservations.len() != self.bookings.len() || sales.payments.len() != self.charges.len() {
            found.push((Fault::Fold, "the fold has lost a reservation or a payment".into()));
        }
        found
    }

    fn compare_show(&self, show: &Show) -> Vec<(Fault, String)> {
        let mut found = self.compare_sales(&show.sales);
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
        found.extend(differs("another waiting list", self.waiting.agrees_with(show)));
        let lines = show.sales.reservations.values().flat_map(|held| held.value().seats.iter());
        let applied =
            show.redemptions.values().filter(|r| matches!(r.status, RedemptionStatus::Applied { .. }));
        if lines.filter(|line| line.discount > 0).count() != applied.count() {
            found.push((Fault::Payment, "the discounted seats do not match the uses of vouchers".into()));
        }
        found
    }
}
