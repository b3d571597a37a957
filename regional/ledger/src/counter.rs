//! The seats that wait for a payment at the counter stay within the show's quota.

use std::collections::BTreeSet;

use domain::ReservationStatus;
use types::ReservationId;

use crate::{Fault, Ledger};

#[derive(Default)]
pub(crate) struct Counter {
    /// The show's own, in seats.
    pub quota: Option<usize>,
    kept: BTreeSet<ReservationId>,
}

impl Ledger {
    pub(crate) fn kept_for_counter(&mut self, id: ReservationId) {
        self.live(id, "is kept for the counter");
        self.counter.kept.insert(id);
        let kept = self.counter.kept.iter().filter_map(|id| self.bookings.get(id));
        let waiting: usize =
            kept.filter(|kept| kept.status == ReservationStatus::Reserved).map(|kept| kept.seats.len()).sum();
        let percent = usize::from(self.orders.terms.pay_at_counter.unwrap_or_default().quota_percent);
        let quota = self.counter.quota.unwrap_or(self.hall.len() * percent / 100);
        if waiting > quota {
            self.wrong(
                Fault::Fold,
                format!("with {id}, {waiting} seats wait for the counter, whose quota is {quota}"),
            );
        }
    }
}
