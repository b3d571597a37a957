//! Indexes reservations by customer and client address, so that the limits are checked without a scan of all
//! reservations.

use types::UserId;

use crate::compact::{Index, hash, push};
use crate::{Origin, Purpose, Reservation, Sales, Slab, Slot, WithId};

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
}

impl Sales {
    /// All reservations of the customer's linked accounts; none for a guest without an account. A contact address does not
    /// identify a buyer, because it is not verified.
    pub fn of_customer(&self, customer: Option<UserId>) -> impl Iterator<Item = WithId<'_, Reservation>> {
        let accounts = customer.into_iter().flat_map(|customer| self.persons.accounts(customer));
        accounts.map(Some).flat_map(|account| {
            let same = |slot: Slot| self.reservations[slot].customer == account;
            self.back_from(self.buyers.customers.find(hash(account), same), 0)
        })
    }

    /// The number of seats held or bought by the customer.
    pub fn seats_of(&self, customer: Option<UserId>) -> usize {
        self.of_customer(customer).map(|r| r.seats.len()).sum()
    }

    /// All reservations from this address, by any customer.
    pub fn of_origin(&self, origin: Option<Origin>) -> impl Iterator<Item = WithId<'_, Reservation>> {
        let same = |slot: Slot| self.reservations[slot].origin() == origin;
        self.back_from(origin.and_then(|_| self.buyers.origins.find(hash(origin), same)), 1)
    }

    /// The number of seats held or bought from this address.
    pub fn seats_from(&self, origin: Option<Origin>) -> usize {
        self.of_origin(origin).map(|r| r.seats.len()).sum()
    }

    /// `last`, and the reservations before it in one of the two lists. Sales at the counter do not count.
    fn back_from(&self, last: Option<Slot>, list: usize) -> impl Iterator<Item = WithId<'_, Reservation>> {
        let slots = std::iter::successors(last, move |slot| self.buyers.before[slot.at()][list]);
        slots.map(|slot| self.reservations.at(slot)).filter(|order| order.purpose != Purpose::CounterSale)
    }
}
