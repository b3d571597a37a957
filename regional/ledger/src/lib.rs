//! A second, independent reading of a journal, as plain bookkeeping: which reservation has which seat, which
//! money was charged and refunded, and which keys were used. `marquee verify` compares it with the fold; the history
//! checker of the simulation and of chaos compares it with the provider's records and the read models.
//!
//! Invariant: it shares no code with the fold or the decisions of [`domain`], so that a defect there cannot hide itself.
//! No journal makes it panic: it reports what is impossible, and reads on.

mod baskets;
mod cash;
mod comparison;
mod counter;
mod gift_codes;
mod gift_orders;
mod lines;
mod money;
mod orders;
mod receipts;
mod records;
mod seats;
mod tax;
mod vouchers;
mod waiting;

use std::collections::{BTreeMap, BTreeSet, HashMap};

use domain::{Aggregate, CommandRecord, Event, JournalState};
use jiff::{SignedDuration, Timestamp};
use types::{JournalId, JournalKind, PaymentId, RedemptionId, RefundId, ReservationId, TicketId};

use crate::gift_codes::BookLedger;
use crate::money::{Back, BackState};
pub use crate::money::{Charge, Money, Pays};
pub use crate::seats::Booking;
use crate::seats::Holder;

/// After this time a key may be used for another request (`docs/internals/protocol.md`, S7).
const KEY_KEPT: SignedDuration = SignedDuration::from_hours(24);

/// The kinds of errors in a journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The events contradict each other, or the fold differs from this reading.
    Fold,
    /// A seat has two holders, or a wrong one.
    SeatTwice,
    /// Money was charged or returned twice, charged without a purpose, or neither refunded nor listed as owed.
    Payment,
    /// An idempotency key took effect twice.
    KeyTwice,
    /// Two reservations have one id.
    ReservedTwice,
    /// Two payments or two refunds have one id.
    StartedTwice,
    /// A ticket was never sold, or admitted twice.
    Ticket,
    /// A step of a basket is repeated or out of order, or a held part changes.
    Basket,
    /// Somebody on the waiting list is skipped, or gets a wrong offer.
    Waiting,
}

/// Reads a journal entry by entry.
#[derive(Default)]
pub struct Ledger {
    /// The seats of the present hall.
    hall: std::ops::Range<u32>,
    canceled: bool,
    is_draft: bool,
    /// The journal of a business day, whose orders have no seats.
    is_day: bool,
    baskets: baskets::Baskets,
    counter: counter::Counter,
    waiting: waiting::Waiting,
    orders: orders::Orders,
    holders: BTreeMap<u32, Holder>,
    bookings: BTreeMap<ReservationId, Booking>,
    charges: BTreeMap<PaymentId, Charge>,
    backs: BTreeMap<RefundId, Back>,
    /// What remains transferred to each payment of an exchange.
    transfers: BTreeMap<PaymentId, i64>,
    returned_transfers: BTreeSet<RefundId>,
    /// Whether each ticket was admitted.
    tickets: BTreeMap<TicketId, bool>,
    gift_codes: BookLedger,
    redemptions: BTreeMap<RedemptionId, vouchers::Step>,
    stores: records::Stores,
    keys: HashMap<[u8; 16], Timestamp>,
    found: Vec<(Fault, String)>,
}

/// Decodes, folds and reads a whole journal in the present format, and returns all its errors.
pub fn check_stored(entries: impl IntoIterator<Item = Vec<u8>>) -> Vec<(Fault, String)> {
    let (mut ledger, mut found) = (Ledger::default(), Vec::new());
    let folded = (1..).zip(entries).try_fold(None, |state, (seq, bytes)| {
        let groups = domain::decode(domain::FORMAT, &bytes)?;
        found.extend(ledger.entry(&groups));
        JournalState::fold(state, seq, &groups)
    });
    match folded {
        Ok(Some(state)) => found.extend(ledger.finish(&state)),
        Ok(None) => found.push((Fault::Fold, "the journal creates no show".into())),
        Err(why) => found.push((Fault::Fold, why)),
    }
    found
}

impl Ledger {
    /// Reads one entry, and returns its errors.
    pub fn entry(&mut self, groups: &[CommandRecord]) -> Vec<(Fault, String)> {
        for (index, group) in groups.iter().enumerate() {
            if let Some(key) = &group.key {
                let before = self.keys.insert(key.id, group.at);
                // Saturates, because a damaged journal may contain any time; the same holds for all amounts.
                let until = |at: Timestamp| at.saturating_add(KEY_KEPT).unwrap_or(Timestamp::MAX);
                if before.is_some_and(|before| until(before) > group.at) {
                    self.wrong(Fault::KeyTwice, "an idempotency key takes effect a second time");
                }
            }
            self.nobody_is_skipped(group);
            let changes = self.changes(group);
            for event in &group.events {
                self.waiting.read(event);
                self.order_event(event);
                self.leaves_held_parts_alone(event);
                self.event(event, group);
            }
            if group.events.iter().any(|event| matches!(event, Event::HallChanged(_))) {
                self.nobody_stays_behind();
            }
            for (order, change) in changes {
                self.check_change(order, &change);
            }
            self.nobody_is_left_waiting(group, groups.get(index + 1));
        }
        std::mem::take(&mut self.found)
    }

    pub fn bookings(&self) -> &BTreeMap<ReservationId, Booking> {
        &self.bookings
    }

    pub fn charges(&self) -> &BTreeMap<PaymentId, Charge> {
        &self.charges
    }

    fn wrong(&mut self, rule: Fault, detail: impl Into<String>) {
        self.found.push((rule, detail.into()));
    }

    fn event(&mut self, event: &Event, record: &CommandRecord) {
        match event {
            Event::Led { .. }
            | Event::Rescheduled { .. }
            | Event::Delayed { .. }
            | Event::AccountsLinked { .. }
            | Event::OnSaleChanged { .. }
            | Event::FactsCorrected(_)
            | Event::PricesChanged { .. }
            | Event::SeatLimitChanged { .. }
            | Event::PaymentPending { .. }
            | Event::StrayReturned { .. } => {}
            // `order_event` reads these.
            Event::TermsChanged { .. }
            | Event::ItemsChanged { .. }
            | Event::ItemsHandedOut { .. }
            | Event::ItemsCanceled { .. }
            | Event::ExchangeStarted { .. } => {}
            // `check_change` reads the credits of a whole record.
            Event::Credited { .. } => {}
            Event::Created(facts) => {
                self.enter_hall(&facts.rows);
                self.is_day = matches!(JournalId::from(facts.show).kind(), JournalKind::Day(_));
                self.counter.quota = facts.details.counter_quota.map(usize::from);
                self.is_draft = facts.details.visibility == domain::Visibility::Draft;
            }
            Event::DetailsChanged(change) => {
                self.counter.quota = change.details.counter_quota.map(usize::from);
                self.is_draft = change.details.visibility == domain::Visibility::Draft;
                if self.is_draft {
                    self.nothing_sold("becomes a draft");
                }
            }
            Event::FilmChanged(change) if change.now.movie == change.was.movie => {}
            Event::FilmChanged(_) => self.nothing_sold("gets another film"),
            Event::ShowCanceled { .. } => self.canceled = true,

            Event::Reserved { reservation, seats, .. } => self.reserved(*reservation, seats),
            Event::TicketsImported { reservation, tickets } => self.imported(*reservation, tickets),
            Event::SeatsChanged { reservation, seats, .. } => self.seats_changed(*reservation, seats),
            Event::HallChanged(change) => self.enter_hall(&change.rows),
            Event::Reseated { reservation, moves, .. } => self.reseated(*reservation, moves),
            Event::SeatsMoved { reservation, moves, .. } => self.seats_moved(*reservation, moves),
            Event::TicketsReissued { reservation, tickets } => self.reissued(*reservation, tickets),
            Event::ConfirmationRequested { reservation, .. } => self.live(*reservation, "is confirmed"),
            Event::KeptForCounter { reservation, .. } => self.kept_for_counter(*reservation),
            Event::Extended { reservation, .. } => self.live(*reservation, "is extended"),
            Event::Lapsed { reservation } => self.lapsed(*reservation),
            Event::Retaken { reservation } => self.retaken(*reservation),
            Event::Canceled(cancellation) => self.seats_canceled(cancellation),
            Event::Blocked { seats, .. } => self.blocked(seats),
            Event::Unblocked { seats } => self.unblocked(seats),
            Event::CheckedIn { ticket, forced, purpose, .. } => self.scanned(*ticket, *purpose, *forced),

            Event::PaymentStarted { payment, reservation, method, amount, .. } => {
                self.started(*payment, *reservation, *method, *amount);
            }
            Event::PaymentPrepared { payment, .. } => self.prepared(*payment),
            Event::PaymentCompleted { payment, tickets } => self.paid(*payment, tickets),
            Event::PartPaid { payment } => self.paid_in_part(*payment),
            Event::PaymentFailed { payment, .. } => self.failed(*payment),
            Event::PaymentUnclaimed { payment, refund } => self.unclaimed(*payment, *refund),
            Event::PaymentDisputed { payment, .. } => self.disputed(*payment),
            Event::MoneyReturned(back) => self.give_back(back.refund, back.payment, back.amount),
            Event::RefundStarted { refund, payment, amount, release, keeps_seats, .. } => {
                self.refund_started(*refund, *payment, *amount);
                if !keeps_seats {
                    self.end_if_refunded(*payment, *release);
                }
            }
            Event::RefundCompleted { refund } => self.settled(*refund, BackState::Done),
            Event::RefundFailed { refund, .. } => self.settled(*refund, BackState::Failed),
            Event::RefundedManually { payment, amount, cash, .. } => {
                self.refunded_manually(*payment, *amount, *cash)
            }
            Event::CashOwed { refund } => self.cash_owed(*refund),
            Event::HandoutReversed { payment, handout } => self.handout_reversed(*payment, *handout),

            Event::Exchanged { reservation, payment, shares, .. } => {
                self.exchanged(*reservation, *payment, shares)
            }
            Event::ExchangeDeclined { payment } => self.open_transfer(*payment),
            Event::TransferReturned { payment, refund, shares } => {
                self.transfer_returned(*payment, *refund, shares)
            }

            Event::Book(event) => {
                if !self.gift_codes.book_event(event, record.at) {
                    self.wrong(Fault::Payment, format!("repeated, or not covered: {event:?}"));
                }
            }
            Event::Waiting(event) => self.waiting_event(event),
            Event::Voucher(event) => self.voucher(event),
            Event::Basket(event) => self.basket(event, record),

            Event::RecordsOpened { .. } => {}
            Event::Stored(store) => self.stored(store),
        }
    }
}
