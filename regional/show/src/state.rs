//! The state of a show: the result of folding its journal.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use common::{PaymentId, RedemptionId, ReservationId, ShowBound, ShowId, TicketId, UserId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use thin_vec::ThinVec;

use super::book::Book;
use super::buyers::Buyers;
use super::contact::Contact;
use super::event::{Origin, Rule, ScanPurpose, SeatLine};
use super::exchange::Exchanges;
use super::index::{Index, hash};
use super::keys::Keys;
use super::moment::Moment;
use super::order::Order;
use super::payment::{Payment, Refund};
use super::plan::{Category, Plan};
use super::receipts::Series;
use super::seat_holds::SeatHolds;
use super::slab::{Named, Slab, Slot, WithId};
use super::terms::Terms;
use super::vouchers::Redemption;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ShowStatus {
    Scheduled,
    Canceled,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeatState {
    Free,
    Held(ReservationId),
    Sold(ReservationId),
    /// Taken off sale by staff. The reason is in [`Show::blocks`].
    Blocked,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SeatStatus {
    Free,
    Held,
    Sold,
    Blocked,
}

impl SeatState {
    pub fn status(self) -> SeatStatus {
        match self {
            Self::Free => SeatStatus::Free,
            Self::Held(_) => SeatStatus::Held,
            Self::Sold(_) => SeatStatus::Sold,
            Self::Blocked => SeatStatus::Blocked,
        }
    }
}

/// A seat in compact form: two bits hold its status, the others the slot of its reservation.
/// [`Show::seat_state`] returns the reservation's id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seat(u32);

impl Seat {
    pub(super) const FREE: Self = Self(SeatStatus::Free as u32);
    pub(super) const BLOCKED: Self = Self(SeatStatus::Blocked as u32);

    /// The slot fits into 30 bits: a billion reservations of one show would not fit into memory.
    pub(super) fn held(by: Slot) -> Self {
        Self(by.number() << 2 | SeatStatus::Held as u32)
    }

    pub(super) fn sold(to: Slot) -> Self {
        Self(to.number() << 2 | SeatStatus::Sold as u32)
    }

    pub fn status(self) -> SeatStatus {
        [SeatStatus::Free, SeatStatus::Held, SeatStatus::Sold, SeatStatus::Blocked][self.0 as usize & 3]
    }

    pub fn is_free(self) -> bool {
        self == Self::FREE
    }

    fn taken_by(self) -> Option<Slot> {
        Slot::from_number(self.0 >> 2)
    }
}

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

/// A show has hundreds of reservations, so this type is compact: lists are thin, because most are empty or
/// hold one or two values, and data that is equal for the whole show is stored elsewhere.
#[derive(Clone, Debug)]
pub struct Reservation {
    pub(super) own: [u8; 10],
    pub reference: Box<str>,
    /// The account that the reservation belongs to; `None` for a guest without an account.
    pub customer: Option<UserId>,
    /// The account that sold the seats to a guest. Boxed, because most reservations have none.
    pub(super) seller: Option<Box<UserId>>,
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
    pub(super) receipt: Option<Slot>,
    pub status: ReservationStatus,
    pub created_at: Moment,
    pub updated_at: Moment,
    pub expires_at: Moment,
    /// Since when the buyer has held seats without paying. Earlier than `created_at` if holds followed each other.
    pub held_since: Moment,
    /// Stored as bytes, which need no alignment.
    pub(super) origin: Option<[u8; 8]>,
    /// The first payment; each payment refers to the next. [`Show::payments_of`] returns all.
    pub(super) payments: Option<Slot>,
    pub(super) tickets: ThinVec<Ticket>,
    /// How often it got other seats after the payment.
    pub(super) moves: u8,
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

    pub fn origin(&self) -> Option<Origin> {
        self.origin.map(|bytes| Origin(u64::from_ne_bytes(bytes)))
    }

    /// The account that sold the seats to a customer without an account.
    pub fn seller(&self) -> Option<UserId> {
        self.seller.as_deref().copied()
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

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum TicketStatus {
    Valid,
    Admitted,
    Canceled,
    Refunded,
}

#[derive(Clone, Debug)]
pub struct Ticket {
    pub(super) own: [u8; 10],
    pub status: TicketStatus,
    /// How often the visitor passed the door, in either direction.
    pub(super) passages: u8,
    pub seat: u32,
    /// The first admission, if there were several. [`Show::admission`] returns it.
    pub(super) admission: Option<Slot>,
}

impl Ticket {
    pub fn is_inside(&self) -> bool {
        !self.passages.is_multiple_of(2)
    }

    /// Whether the visitor left and may enter again.
    pub fn is_outside(&self) -> bool {
        self.passages > 0 && !self.is_inside()
    }

    /// Records a scan. `admission` is the record of the scan.
    pub(super) fn pass(&mut self, purpose: ScanPurpose, admission: Slot) {
        match purpose {
            ScanPurpose::Entry => {
                if !self.is_inside() {
                    self.count_passage();
                }
                if self.status == TicketStatus::Valid {
                    self.status = TicketStatus::Admitted;
                }
                self.admission.get_or_insert(admission);
            }
            ScanPurpose::Exit => self.count_passage(),
            ScanPurpose::Undo => {
                self.passages = self.passages.saturating_sub(1);
                if self.passages == 0 {
                    self.admission = None;
                    if self.status == TicketStatus::Admitted {
                        self.status = TicketStatus::Valid;
                    }
                }
            }
        }
    }

    fn count_passage(&mut self) {
        // Only whether the number is odd matters, so it may go down instead of overflowing.
        self.passages = self.passages.checked_add(1).unwrap_or(u8::MAX - 1);
    }
}

impl Named for Ticket {
    type Id = TicketId;

    fn own(&self) -> [u8; 10] {
        self.own
    }
}

/// A scan of a ticket, with the nonce that the scanner chose for it.
#[derive(Clone, Debug)]
pub struct Admission {
    /// By the scanner's clock, if that time is possible.
    pub at: Moment,
    /// When the show recorded the scan.
    pub recorded_at: Moment,
    pub(super) purpose: ScanPurpose,
    pub by: Option<UserId>,
    pub(super) ticket: [u8; 10],
    pub(super) nonce: Box<str>,
}

/// The state of a show up to entry `seq`.
#[derive(Clone, Debug)]
pub struct Show {
    pub plan: Arc<Plan>,
    pub(super) terms: Option<Arc<Terms>>,
    pub(super) series: Series,
    pub status: ShowStatus,
    /// The start, including changes by staff.
    pub starts_at: Timestamp,
    pub on_sale_at: Option<Timestamp>,
    /// The number of the last entry folded.
    pub seq: u64,
    /// The time of the last entry. Later entries never have an earlier time.
    pub last_at: Timestamp,
    /// When the present leader began to lead.
    pub led_at: Moment,
    pub seats: Box<[Seat]>,
    pub reservations: Slab<Reservation>,
    pub payments: Slab<Payment>,
    pub refunds: Slab<Refund>,
    /// Payments that appear in the journal only because their money was refunded.
    pub strays: BTreeSet<PaymentId>,
    pub redemptions: BTreeMap<RedemptionId, Redemption>,
    /// The applied redemptions of each reservation. Customers can create any number of others.
    pub(super) applied_redemptions: BTreeMap<ReservationId, Vec<RedemptionId>>,
    /// Present if the journal is a book of gift cards and vouchers, and not a show.
    pub book: Option<Box<Book>>,
    /// Blocked seats, each with the reason.
    pub blocks: BTreeMap<u32, String>,
    /// Categories that occur in the journal, but not in the first price list.
    pub(super) more_categories: Vec<Box<str>>,
    /// The reservation of each ticket, and the ticket's index in it.
    pub(super) tickets: Index<(Slot, u32)>,
    pub(super) buyers: Buyers,
    pub(super) exchanges: Exchanges,
    pub(super) seat_holds: SeatHolds,
    /// All scans of tickets; `nonces` finds them by nonce.
    pub(super) admissions: Vec<Admission>,
    pub(super) nonces: Index<Slot>,
    pub(super) keys: Keys,
    /// Unpaid reservations, sorted by deadline.
    pub(super) deadlines: BTreeSet<(Moment, Slot)>,
}

impl Show {
    pub fn id(&self) -> ShowId {
        self.plan.facts.show
    }

    /// Whether the same request was executed under this idempotency key.
    pub fn has_executed(&self, key: crate::Key) -> bool {
        self.keys.get(&key.id).is_some_and(|used| used.key == key)
    }

    /// The ticket with this id, and its reservation.
    pub fn ticket(&self, id: TicketId) -> Option<(WithId<'_, Reservation>, WithId<'_, Ticket>)> {
        let (slot, at) = self.ticket_place(id)?;
        let reservation = self.reservations.at(slot);
        let ticket = reservation.value().tickets.get(at as usize)?;
        Some((reservation, WithId::within(self.id(), ticket)))
    }

    pub(super) fn ticket_place(&self, id: TicketId) -> Option<(Slot, u32)> {
        let own = Some(id.own()).filter(|_| id.show() == self.id());
        self.tickets.find(hash(own), |place| ticket_at(&self.reservations, place) == own)
    }

    pub fn admission(&self, ticket: &Ticket) -> Option<&Admission> {
        ticket.admission.map(|slot| &self.admissions[slot.at()])
    }

    /// The ticket that was scanned under this nonce, and the purpose of the scan.
    pub(super) fn scanned_by(&self, nonce: &str) -> Option<(TicketId, ScanPurpose)> {
        let slot = self.nonces.find(hash(nonce), |slot| *self.admissions[slot.at()].nonce == *nonce)?;
        let scan = &self.admissions[slot.at()];
        Some((TicketId::within(self.id(), scan.ticket), scan.purpose))
    }

    /// Oldest first.
    pub fn payments_of(&self, reservation: &Reservation) -> impl Iterator<Item = WithId<'_, Payment>> {
        let slots = std::iter::successors(reservation.payments, |slot| self.payments[*slot].next);
        slots.map(|slot| self.payments.at(slot))
    }

    /// The reservation that a payment is for.
    pub fn reservation_of(&self, payment: &Payment) -> WithId<'_, Reservation> {
        self.reservations.at(payment.reservation)
    }

    /// The payment that a refund belongs to.
    pub fn payment_of(&self, refund: &Refund) -> WithId<'_, Payment> {
        self.payments.at(refund.payment)
    }

    /// The present state of one seat, with the reservation that has it.
    pub fn seat_state(&self, seat: u32) -> SeatState {
        let state = self.seats[seat as usize];
        match (state.status(), state.taken_by()) {
            (SeatStatus::Held, Some(by)) => SeatState::Held(self.reservations.at(by).id),
            (SeatStatus::Sold, Some(to)) => SeatState::Sold(self.reservations.at(to).id),
            (SeatStatus::Blocked, _) => SeatState::Blocked,
            (SeatStatus::Free | SeatStatus::Held | SeatStatus::Sold, _) => SeatState::Free,
        }
    }

    /// The statuses of all seats for readers, by index. Nothing is free in a canceled show.
    pub fn seat_statuses(&self) -> impl Iterator<Item = SeatStatus> {
        self.seats.iter().map(|seat| match (self.status, seat.status()) {
            (ShowStatus::Canceled, SeatStatus::Free) => SeatStatus::Blocked,
            (_, status) => status,
        })
    }

    /// The states of all seats, by index.
    pub fn seat_states(&self) -> impl Iterator<Item = SeatState> {
        (0..self.plan.seats()).map(|seat| self.seat_state(seat))
    }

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

    /// All reservations of the customer; none for a guest without an account. A contact address does not identify a
    /// buyer, because it is not verified.
    pub fn of_customer(&self, customer: Option<UserId>) -> impl Iterator<Item = WithId<'_, Reservation>> {
        customer.into_iter().flat_map(|customer| self.buyers.of_customer(&self.reservations, customer))
    }

    /// The number of seats held or bought by the customer.
    pub fn seats_of(&self, customer: Option<UserId>) -> usize {
        self.of_customer(customer).map(|r| r.seats.len()).sum()
    }

    /// All reservations from this address, by any customer.
    pub fn of_origin(&self, origin: Option<Origin>) -> impl Iterator<Item = WithId<'_, Reservation>> {
        origin.into_iter().flat_map(|origin| self.buyers.of_origin(&self.reservations, origin))
    }

    /// The number of seats held or bought from this address.
    pub fn seats_from(&self, origin: Option<Origin>) -> usize {
        self.of_origin(origin).map(|r| r.seats.len()).sum()
    }

    /// Whether a seat is free and has no free neighbour once the seats in `taken` are taken. `walls`: the end
    /// of a row or an aisle counts as a taken seat.
    pub(super) fn is_single_gap(&self, seat: u32, taken: &impl Fn(u32) -> bool, walls: bool) -> bool {
        let free = |seat: u32| self.seats[seat as usize].is_free() && !taken(seat);
        (seat as usize) < self.seats.len()
            && free(seat)
            && self.plan.beside(seat).iter().all(|beside| beside.map_or(walls, |beside| !free(beside)))
    }

    /// When the leader must next check for expired reservations.
    pub fn next_deadline(&self) -> Option<Timestamp> {
        self.deadlines.first().map(|(at, _)| at.time())
    }

    /// The numbers of free, held, sold and blocked seats for readers.
    pub fn counts(&self) -> [usize; 4] {
        let mut counts = [0; 4];
        for status in self.seat_statuses() {
            counts[status as usize] += 1;
        }
        counts
    }
}

/// The part of a ticket's id that differs within the show.
pub(super) fn ticket_at(all: &Slab<Reservation>, (slot, at): (Slot, u32)) -> Option<[u8; 10]> {
    all[slot].tickets.get(at as usize).map(|ticket| ticket.own)
}
