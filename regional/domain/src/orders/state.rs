//! The state of each reservation.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use thin_vec::ThinVec;
use types::{ReservationId, UserId};

use super::contact::Contact;
use super::decide::is_same;
use super::events::{Origin, Rule, SeatLine};
use crate::snapshot::packed;
use crate::{Category, Moment, Named, Order, Show, Slot, Ticket, WithId};

/// One seat of a reservation, with its price at the time of the reservation. [`Show::category`] returns the
/// category's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Line {
    pub seat: u32,
    pub category: Category,
    /// The price after the discount.
    pub amount: i64,
    pub discount: i64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ReservationStatus {
    Reserved,
    Paid,
    Canceled,
    Expired,
    Refunded,
}

/// For whom the account of a reservation made it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// For itself.
    Own,
    /// Staff did not say. It counts as their own until they take cash for it or waive a rule in it, which they can do
    /// only in a counter sale.
    Unstated,
    /// Staff sold it at the counter, under their own account.
    CounterSale,
    /// Another system sold it, and it has no account.
    Imported,
}

/// A show has hundreds of reservations, so this type is compact: lists are thin, because most are empty or
/// hold one or two values, and data that is equal for the whole show is stored elsewhere.
#[derive(Clone, Debug)]
pub struct Reservation {
    pub(crate) own: [u8; 10],
    pub reference: Box<str>,
    /// The account that the reservation belongs to; `None` for a guest without an account.
    pub customer: Option<UserId>,
    pub(crate) purpose: Purpose,
    /// The account that sold the seats to a guest. Boxed, because most reservations have none.
    pub(crate) seller: Option<Box<UserId>>,
    pub contact: Option<Contact>,
    /// The sealed name, phone number and metadata.
    pub details: Option<Contact>,
    /// The seats that the reservation holds now; empty after its end.
    pub seats: ThinVec<Line>,
    /// The seats that it held last, and those that were paid and then canceled. They are shown after the
    /// reservation's end.
    pub given_up: ThinVec<Line>,
    /// `None` if the show had no terms when the reservation was made.
    pub order: Option<Box<Order>>,
    /// The last receipt. [`Show::receipts_of`] returns all.
    pub(crate) receipt: Option<Slot>,
    pub status: ReservationStatus,
    pub created_at: Moment,
    pub updated_at: Moment,
    pub expires_at: Moment,
    /// Whether it was kept for payment at the counter, however it ended.
    pub pays_at_counter: bool,
    /// Since when the buyer has held seats without paying. Earlier than `created_at` if holds followed each other.
    pub held_since: Moment,
    /// Stored as bytes, which need no alignment.
    pub(crate) origin: Option<[u8; 8]>,
    /// The first payment; each payment refers to the next. [`Show::payments_of`] returns all.
    pub(crate) payments: Option<Slot>,
    pub(crate) tickets: ThinVec<Ticket>,
    /// How often it got other seats after the payment.
    pub(crate) moves: u8,
    /// How often its seats, its food and drink or its vouchers were changed before the payment.
    pub(crate) changes: u8,
    /// The rules that staff waived for this reservation.
    pub waivers: ThinVec<Waiver>,
}

impl Named for Reservation {
    type Id = ReservationId;

    fn own(&self) -> [u8; 10] {
        self.own
    }
}

/// A rule that staff overrode for a reservation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
pub struct Waiver {
    pub rule: Rule,
    pub by: Option<UserId>,
    pub at: Timestamp,
}

impl<'a> WithId<'a, Reservation> {
    /// In the order of the seats; then those that replaced others when the customer got other seats.
    pub fn tickets(self) -> impl Iterator<Item = WithId<'a, Ticket>> {
        self.value().tickets.iter().map(move |ticket| WithId::within(self.id.show(), ticket))
    }
}

impl Reservation {
    /// Whether the reservation holds seats.
    pub fn is_live(&self) -> bool {
        matches!(self.status, ReservationStatus::Reserved | ReservationStatus::Paid)
    }

    /// The account that is the customer in the rules of selling; `None` in a counter sale.
    pub fn buyer(&self) -> Option<UserId> {
        self.customer.filter(|_| self.purpose != Purpose::CounterSale)
    }

    /// Like [`Self::buyer`], for the commands that make a counter sale of a reservation with an unstated purpose.
    pub fn stated_buyer(&self) -> Option<UserId> {
        self.customer.filter(|_| self.purpose == Purpose::Own)
    }

    /// Records that `by` did what staff can do only for others.
    pub(crate) fn served_by(&mut self, by: Option<UserId>) {
        if is_same(by, self.customer) {
            self.purpose = Purpose::CounterSale;
        }
    }

    pub fn origin(&self) -> Option<Origin> {
        self.origin.map(|bytes| Origin(u64::from_ne_bytes(bytes)))
    }

    /// The account that sold the seats to a customer without an account.
    pub fn seller(&self) -> Option<UserId> {
        self.seller.as_deref().copied()
    }

    /// Whether it is food and drink without a ticket.
    pub fn is_food(&self) -> bool {
        self.order.as_ref().is_some_and(|order| order.is_food)
    }

    /// Whether it was ever paid completely.
    pub fn was_sold(&self) -> bool {
        self.has_tickets()
            || (self.is_food()
                && matches!(self.status, ReservationStatus::Paid | ReservationStatus::Refunded))
    }

    pub fn has_tickets(&self) -> bool {
        !self.tickets.is_empty()
    }

    /// The category in which a seat of this reservation was sold.
    pub fn category_of(&self, seat: u32) -> Option<Category> {
        let line = self.seats.iter().chain(&self.given_up).find(|line| line.seat == seat);
        line.map(|line| line.category)
    }
}

impl Show {
    /// The name of a category.
    pub fn category(&self, category: Category) -> &str {
        let (at, known) = (usize::from(category.0), self.plan.categories());
        known.get(at).unwrap_or_else(|| &self.more_categories[at - known.len()])
    }

    /// Converts an event's line to the form in the state. `None` if the show does not know its category yet.
    pub fn line(&self, line: &SeatLine) -> Option<Line> {
        let mut known = self.plan.categories().iter().chain(&self.more_categories);
        let at = known.position(|name| **name == *line.category)?;
        let category = Category(u16::try_from(at).ok()?);
        Some(Line { seat: line.seat, category, amount: line.amount, discount: line.discount })
    }

    /// All reservations of the customer's linked accounts; none for a guest without an account. A contact address does not
    /// identify a buyer, because it is not verified.
    pub fn of_customer(&self, customer: Option<UserId>) -> impl Iterator<Item = WithId<'_, Reservation>> {
        let accounts = customer.into_iter().flat_map(|customer| self.persons.accounts(customer));
        let all = accounts.flat_map(|account| self.buyers.of_customer(&self.reservations, account));
        all.filter(|reservation| reservation.buyer().is_some())
    }

    /// The number of seats held or bought by the customer.
    pub fn seats_of(&self, customer: Option<UserId>) -> usize {
        self.of_customer(customer).map(|r| r.seats.len()).sum()
    }

    /// All reservations from this address, by any customer.
    pub fn of_origin(&self, origin: Option<Origin>) -> impl Iterator<Item = WithId<'_, Reservation>> {
        let all = origin.into_iter().flat_map(|origin| self.buyers.of_origin(&self.reservations, origin));
        all.filter(|reservation| reservation.purpose != Purpose::CounterSale)
    }

    /// The number of seats held or bought from this address.
    pub fn seats_from(&self, origin: Option<Origin>) -> usize {
        self.of_origin(origin).map(|r| r.seats.len()).sum()
    }

    /// When the leader must next check for expired reservations.
    pub fn next_deadline(&self) -> Option<Timestamp> {
        self.deadlines.first().map(|(at, _)| at.time())
    }
}

packed!(struct Reservation {
    own, reference, customer, purpose, seller, contact, details, seats, given_up, order, receipt, status,
    created_at, updated_at, expires_at, pays_at_counter, held_since, origin, payments, tickets, moves, changes, waivers,
});
packed!(
    enum Purpose {
        Own,
        Unstated,
        CounterSale,
        Imported,
    }
);
packed!(struct Line { seat, category, amount, discount });
packed!(
    enum ReservationStatus {
        Reserved,
        Paid,
        Canceled,
        Expired,
        Refunded,
    }
);
packed!(struct Waiver { rule, by, at });
