//! The commands that make, change and cancel a reservation.

use types::{RefundId, ReservationId, UserId};

use crate::{Contact, OrderedItem, Origin, SeatSelection};

#[derive(Clone, Debug)]
pub struct Reserve {
    pub id: ReservationId,
    /// A short reference for people: printed in mails, and used at the counter.
    pub reference: String,
    pub customer: Option<UserId>,
    pub contact: Option<Contact>,
    /// The sealed name, phone number and metadata.
    pub details: Option<Contact>,
    pub selection: SeatSelection,
    /// Food and drink.
    pub items: Vec<OrderedItem>,
    /// A digest of the client's address, if that address identifies the client.
    pub origin: Option<Origin>,
    /// The caller has the rights of staff: may exceed the limits for customers and break the rule against single
    /// gaps, but not for a reservation of their own. The journal records which rules were waived.
    pub by_staff: bool,
    /// Set if staff did not say whether the seats are their own. They are, until only a counter sale can satisfy a
    /// request ([`crate::Purpose::Unstated`]).
    pub or_for_guest: Option<ForGuest>,
}

/// What differs if a reservation is made for a guest instead of the caller.
#[derive(Clone, Debug)]
pub struct ForGuest {
    /// [`Reserve::details`], sealed for a person without an account.
    pub details: Option<Contact>,
}

#[derive(Clone, Debug)]
pub struct ChangeSeats {
    pub reservation: ReservationId,
    pub seats: Vec<(String, Option<String>)>,
    /// As in [`Reserve::by_staff`].
    pub by_staff: bool,
}

#[derive(Clone, Debug)]
pub struct Cancel {
    pub reservation: ReservationId,
    /// `None`: all seats.
    pub seats: Option<Vec<String>>,
    /// As in [`Reserve::by_staff`].
    pub by_staff: bool,
    /// The id of the refund, if the cancellation causes one.
    pub refund: RefundId,
}
