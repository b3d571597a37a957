//! The state of a journal's sales, and what they need from that journal.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use types::{BasketId, CinemaId, Currency, JournalId, Money, PaymentId, RegionName, ReservationId};

use crate::compact::Index;
use crate::journal::snapshot::packed;
use crate::sales::orders::{Buyers, Categories, PartStatus, Persons};
use crate::sales::payments::Movements;
use crate::sales::pricing::Series;
use crate::sales::transfers::Exchanges;
use crate::{CommandRecord, Event, Folded, Moment, Payment, Refund, Reservation, Slab, Slot, Terms};

/// What orders, receipts and payments say about their journal, which keeps it up to date.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Heading {
    pub journal: JournalId,
    pub home: RegionName,
    pub cinema: CinemaId,
    pub cinema_name: String,
    pub address: String,
    pub country: Option<String>,
    pub title: String,
    /// From then on, a refund releases no seats, and a late payment revives no order.
    pub starts_at: Timestamp,
    pub time_zone: String,
    pub currency: Currency,
    /// How long an unpaid order lasts.
    pub hold_secs: u32,
    /// The cinema has called off what the journal sells, and keeps no fees.
    pub is_canceled: bool,
}

#[derive(Clone, Debug)]
pub struct Sales {
    pub heading: Heading,
    /// When the present leader began to lead.
    pub led_at: Moment,
    pub reservations: Slab<Reservation>,
    pub payments: Slab<Payment>,
    pub refunds: Slab<Refund>,
    /// Payments that appear in the journal only because their money was refunded.
    pub strays: BTreeSet<PaymentId>,
    /// The orders that are parts of baskets.
    pub parts: BTreeMap<(BasketId, ReservationId), PartStatus>,
    /// The parts that are held.
    pub(crate) in_baskets: BTreeSet<ReservationId>,
    pub(crate) terms: Option<Arc<Terms>>,
    pub(crate) categories: Categories,
    pub(super) series: Series,
    pub(super) movements: Movements,
    /// The reservation of each ticket, and the ticket's index in it.
    pub(super) tickets: Index<(Slot, u32)>,
    pub(super) buyers: Buyers,
    pub(crate) persons: Persons,
    pub(super) exchanges: Exchanges,
    /// Unpaid reservations, sorted by deadline.
    pub(crate) deadlines: BTreeSet<(Moment, Slot)>,
}

/// A journal that contains [`Sales`]. The defaults are those of a journal without seats.
pub trait Sells {
    fn sales(&self) -> &Sales;
    fn sales_mut(&mut self) -> &mut Sales;
    /// Folds an event of the journal's own, and passes any other on to [`Sales::apply_event`].
    fn apply_event(&mut self, event: &Event, record: &CommandRecord) -> Folded;

    /// Called after each event that changes an existing order.
    fn order_changed(&mut self, _order: Slot, _event: &Event, _at: Timestamp) {}

    fn seat_named(&self, _name: &str) -> Option<u32> {
        None
    }

    /// Whether an order can take this seat.
    fn is_available(&self, _seat: u32) -> bool {
        false
    }
}

impl Sales {
    pub fn new(heading: Heading, terms: Option<Box<Terms>>) -> Self {
        Self {
            led_at: Timestamp::UNIX_EPOCH.into(),
            reservations: Slab::of(heading.journal),
            payments: Slab::of(heading.journal),
            refunds: Slab::of(heading.journal),
            heading,
            strays: BTreeSet::new(),
            parts: BTreeMap::new(),
            in_baskets: BTreeSet::new(),
            terms: terms.map(Arc::from),
            categories: Categories::default(),
            series: Series::default(),
            movements: Movements::default(),
            tickets: Index::default(),
            buyers: Buyers::default(),
            persons: Persons::default(),
            exchanges: Exchanges::default(),
            deadlines: BTreeSet::new(),
        }
    }

    pub fn id(&self) -> JournalId {
        self.heading.journal
    }

    pub fn money(&self, amount: i64) -> Money {
        Money::new(amount, self.heading.currency)
    }

    pub fn hold(&self) -> SignedDuration {
        SignedDuration::from_secs(self.heading.hold_secs.into())
    }

    fn indexed(mut self) -> Self {
        for slot in (0..self.reservations.len()).map(Slot::new) {
            self.buyers.add(&self.reservations, slot);
            self.index_tickets(slot);
        }
        self
    }
}

packed!(struct Sales {
    heading, led_at, reservations, payments, refunds, strays, parts, in_baskets, terms, categories, series,
    movements, persons, exchanges, deadlines,
} without { tickets, buyers } then indexed);
