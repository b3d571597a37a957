//! Indexes reservations by customer and client address, so that the limits are checked without a scan of all
//! reservations.

use types::UserId;

use super::events::Origin;
use super::state::Reservation;
use crate::compact::{Index, hash, push};
use crate::{Slab, Slot, WithId};

#[derive(Clone, Debug, Default)]
pub(crate) struct Buyers {
    /// The last reservation of each customer, from which `before` leads to the earlier ones.
    customers: Index<Slot>,
    origins: Index<Slot>,
    /// For each reservation, the previous one of the same customer and the previous one from the same address.
    before: Vec<[Option<Slot>; 2]>,
}

impl Buyers {
    /// Adds the newest reservation.
    pub fn add(&mut self, all: &Slab<Reservation>, slot: Slot) {
        let new = &all[slot];
        let customer = new.customer.and_then(|customer| {
            let same = |other: Slot| all[other].customer == Some(customer);
            self.customers.replace(hash(new.customer), slot, same, |other| hash(all[other].customer))
        });
        let origin = new.origin().and_then(|origin| {
            let same = |other: Slot| all[other].origin() == Some(origin);
            self.origins.replace(hash(new.origin()), slot, same, |other| hash(all[other].origin()))
        });
        push(&mut self.before, [customer, origin]);
    }

    pub fn of_customer<'a>(
        &'a self,
        all: &'a Slab<Reservation>,
        customer: UserId,
    ) -> impl Iterator<Item = WithId<'a, Reservation>> {
        let same = |slot: Slot| all[slot].customer == Some(customer);
        self.back_from(all, self.customers.find(hash(Some(customer)), same), 0)
    }

    pub fn of_origin<'a>(
        &'a self,
        all: &'a Slab<Reservation>,
        origin: Origin,
    ) -> impl Iterator<Item = WithId<'a, Reservation>> {
        let same = |slot: Slot| all[slot].origin() == Some(origin);
        self.back_from(all, self.origins.find(hash(Some(origin)), same), 1)
    }

    fn back_from<'a>(
        &'a self,
        all: &'a Slab<Reservation>,
        last: Option<Slot>,
        way: usize,
    ) -> impl Iterator<Item = WithId<'a, Reservation>> + use<'a> {
        std::iter::successors(last, move |slot| self.before[slot.at()][way]).map(move |slot| all.at(slot))
    }
}
