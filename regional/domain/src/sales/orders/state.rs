//! The state of each reservation.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use thin_vec::ThinVec;
use types::{ReservationId, UserId};

use super::checks::is_same;
use crate::journal::snapshot::packed;
use crate::{
    Category, Contact, Moment, Named, Order, Origin, Refusal, Rule, Sales, SeatLine, Slot, Ticket, WithId,
};

/// One seat of a reservation, with its price at the time of the reservation. [`Sales::category`] returns the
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

/// What an order is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Goods {
    /// Seats, and the food and drink that ends with them.
    Tickets,
    /// Food and drink alone.
    Concessions,
    GiftCard,
}

/// Of the order of a gift card, and of its only line.
pub const TITLE: &str = "Gift card";

impl Goods {
    /// `None`: the order has the title of its journal.
    pub fn title(self) -> Option<&'static str> {
        match self {
            Self::Tickets | Self::Concessions => None,
            Self::GiftCard => Some(TITLE),
        }
    }
}

/// For whom the account of a reservation made it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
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
    /// `None` if the journal had no terms when the reservation was made.
    pub order: Option<Box<Order>>,
    /// The last receipt. [`Sales::receipts_of`] returns all.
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
    /// The first payment; each payment refers to the next. [`Sales::payments_of`] returns all.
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
        self.value().tickets.iter().map(move |ticket| WithId::within(self.id.journal(), ticket))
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

    /// Only tickets are sold without terms.
    pub fn goods(&self) -> Goods {
        self.order.as_ref().map_or(Goods::Tickets, |order| order.goods)
    }

    /// Whether another system sold its tickets.
    pub fn is_imported(&self) -> bool {
        self.purpose == Purpose::Imported
    }

    /// Whether it was ever paid completely.
    pub fn was_sold(&self) -> bool {
        match self.goods() {
            Goods::Tickets => self.has_tickets(),
            Goods::Concessions | Goods::GiftCard => {
                matches!(self.status, ReservationStatus::Paid | ReservationStatus::Refunded)
            }
        }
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

impl Sales {
    /// The name of a category.
    pub fn category(&self, category: Category) -> &str {
        self.categories.name(category)
    }

    /// Converts an event's line to the form in the state. `None` if no order has had its category.
    pub fn line(&self, line: &SeatLine) -> Option<Line> {
        self.categories.line(line)
    }

    pub(crate) fn order(&self, id: ReservationId) -> Result<WithId<'_, Reservation>, Refusal> {
        self.reservations.get(&id).ok_or(Refusal::UnknownReservation)
    }

    /// What an order is for, on receipts and on the provider's page.
    pub fn title_of(&self, reservation: &Reservation) -> &str {
        reservation.goods().title().unwrap_or(&self.heading.title)
    }
}

packed!(struct Reservation {
    own, reference, customer, purpose, seller, contact, details, seats, given_up, order, receipt, status,
    created_at, updated_at, expires_at, pays_at_counter, held_since, origin, payments, tickets, moves, changes, waivers,
});
packed!(enum Purpose);
packed!(struct Line { seat, category, amount, discount });
packed!(enum ReservationStatus);
packed!(struct Waiver { rule, by, at });
packed!(enum Goods);
