//! The state of a show: the result of folding its journal. Each feature's folder has the types of its part.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use serde::Serialize;
use types::{PaymentId, RedemptionId, ReservationId, ShowId};

use crate::book::Book;
use crate::compact::Index;
use crate::exchange::Exchanges;
use crate::keys::Keys;
use crate::movements::Movements;
use crate::orders::{Buyers, Persons, SeatHolds, TimeChange};
use crate::pricing::Series;
use crate::snapshot::packed;
use crate::vouchers::Redemption;
use crate::{Admission, Moment, Payment, Plan, Refund, Reservation, Seat, Slab, Slot, Terms};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ShowStatus {
    Scheduled,
    Canceled,
}

/// The state of a show up to entry `seq`.
#[derive(Clone, Debug)]
pub struct Show {
    pub plan: Arc<Plan>,
    pub(crate) terms: Option<Arc<Terms>>,
    pub(crate) series: Series,
    pub(crate) movements: Movements,
    pub status: ShowStatus,
    /// See [`crate::Event::ShowCanceled`].
    pub(crate) returns_kept: bool,
    /// The start, including changes by staff.
    pub starts_at: Timestamp,
    /// How much later than `starts_at` it begins.
    pub delay_min: u16,
    pub(crate) time_changes: Vec<TimeChange>,
    pub on_sale_at: Option<Timestamp>,
    /// How often people have changed the show itself. Sales and automatic corrections do not count.
    pub revision: u32,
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
    pub(crate) applied_redemptions: BTreeMap<ReservationId, Vec<RedemptionId>>,
    /// Present if the journal is a book of gift cards and vouchers, and not a show.
    pub book: Option<Box<Book>>,
    pub(crate) baskets: crate::baskets::Baskets,
    pub waiting: crate::waiting::WaitingList,
    /// Blocked seats, each with the reason.
    pub blocks: BTreeMap<u32, String>,
    /// Categories that occur in the journal, but not in the first price list.
    pub(crate) more_categories: Vec<Box<str>>,
    /// The reservation of each ticket, and the ticket's index in it.
    pub(crate) tickets: Index<(Slot, u32)>,
    /// The tickets that have a barcode of another system.
    pub(crate) imported: BTreeMap<[u8; 10], crate::imports::tickets::Source>,
    pub(crate) buyers: Buyers,
    pub(crate) persons: Persons,
    /// For the orders whose codes were replaced: how often, and when last.
    pub(crate) editions: BTreeMap<ReservationId, (u8, Timestamp)>,
    pub(crate) exchanges: Exchanges,
    pub(crate) seat_holds: SeatHolds,
    /// All scans of tickets; `nonces` finds them by nonce.
    pub(crate) admissions: Vec<Admission>,
    pub(crate) nonces: Index<Slot>,
    pub(crate) interventions: crate::admission::Interventions,
    pub(crate) keys: Keys,
    /// Unpaid reservations, sorted by deadline.
    pub(crate) deadlines: BTreeSet<(Moment, Slot)>,
}

impl Show {
    pub fn id(&self) -> ShowId {
        self.plan.facts.show
    }

    /// Whether the same request was executed under this idempotency key.
    pub fn has_executed(&self, key: crate::Key) -> bool {
        self.keys.get(&key.id).is_some_and(|used| used.key == key)
    }
}

packed!(struct Show {
    plan, terms, series, movements, status, returns_kept, starts_at, delay_min, time_changes, on_sale_at, revision, seq, last_at,
    led_at, seats, reservations, payments, refunds, strays, redemptions, applied_redemptions, book, baskets, blocks,
    more_categories, imported, exchanges, seat_holds, admissions, interventions, keys, deadlines, waiting,
    persons, editions,
} without { tickets, buyers, nonces });
packed!(
    enum ShowStatus {
        Scheduled,
        Canceled,
    }
);
