//! The projector's queue: for each show with new entries, the objects that these entries touched. The leaders of
//! shows fill it when they commit, so that the projector need not read the journal again.
//!
//! Invariant: a show's pending changes and its committed state change together, under the state's lock. Code that
//! takes the pending changes while it reads the state gets exactly the changes that the state contains.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use common::{PaymentId, RefundId, ReservationId, ShowId, TicketId};
use engine::journal::Decoded;
use show::{CommandRecord, Event};
use tokio::sync::{Notify, watch};

use crate::audit::PositionedRecord;

/// If more objects than this are pending, the queue forgets which they are.
const MOST_TOUCHED: usize = 20_000;

/// Notifies the projector of shows with new entries.
#[derive(Clone)]
pub struct ProjectionQueue(Arc<Shared>);

struct Shared {
    sends_notices: bool,
    queue: Mutex<HashMap<ShowId, Pending>>,
    wake: Notify,
    /// Ends the pause between two passes, because a request is waiting.
    hurry: Notify,
    /// Ends the longer pause for sales, because another change is queued.
    other_change: Notify,
    /// Whether the next pass must start without a pause.
    awaited: AtomicBool,
    /// The number of passes over the queue: (started, finished).
    passes: watch::Sender<(u64, u64)>,
    unwritten: Mutex<Unwritten>,
}

/// When the oldest commits happened that are neither in the queue nor in the read models.
#[derive(Clone, Copy, Default)]
struct Unwritten {
    /// Taken by the pass under way.
    in_pass: Option<Instant>,
    /// Found by sweeps, and not projected since: for example because the tables reject their rows.
    stuck: Option<Instant>,
}

/// The pending changes of one show.
pub(super) struct Pending {
    /// What the entries (after, upto] touched. `None` if that is unknown.
    pub span: Option<Span>,
    /// When the oldest pending change was queued.
    pub since: Instant,
}

pub(super) struct Span {
    pub after: u64,
    pub upto: u64,
    pub touched: Touched,
    /// The entries' groups for the audit log.
    pub audited: Vec<PositionedRecord>,
}

/// The objects that some entries touched.
#[derive(Default)]
pub(super) struct Touched {
    /// The show's own data, such as its times and its status.
    pub facts: bool,
    /// The flag says whether the object was created in these entries, so that the tables contain no row of it yet.
    pub reservations: BTreeMap<ReservationId, bool>,
    pub payments: BTreeMap<PaymentId, bool>,
    pub refunds: BTreeSet<RefundId>,
    pub tickets: BTreeSet<TicketId>,
}

impl Default for ProjectionQueue {
    fn default() -> Self {
        Self::new(false)
    }
}

impl ProjectionQueue {
    /// `sends_notices`: notices are sent to customers.
    pub fn new(sends_notices: bool) -> Self {
        Self(Arc::new(Shared {
            sends_notices,
            queue: Mutex::default(),
            wake: Notify::new(),
            hurry: Notify::new(),
            other_change: Notify::new(),
            awaited: AtomicBool::new(false),
            passes: watch::Sender::new((0, 0)),
            unwritten: Mutex::default(),
        }))
    }

    pub(super) fn sends_notices(&self) -> bool {
        self.0.sends_notices
    }

    /// Queues a show without knowing what changed in it.
    pub fn add(&self, show: ShowId) {
        self.put(show, Pending { span: None, since: Instant::now() });
    }

    /// Queues entry `seq`, which has just been committed. Must be called under the lock of the show's committed
    /// state.
    pub(super) fn committed(&self, show: ShowId, seq: u64, groups: &[Arc<CommandRecord>]) {
        let groups = groups.iter().map(Arc::as_ref);
        let mut touched = Touched::default();
        groups.clone().for_each(|group| touched.add(group));
        let audited = super::records::relevant_records(seq, groups, self.0.sends_notices).collect();
        let span = Span { after: seq - 1, upto: seq, touched, audited };
        self.put(show, Pending { span: Some(span), since: Instant::now() });
    }

    /// Waits until all earlier commits are projected, so that clients see their own changes in lists. Waits at most
    /// half a second; after that the list may be slightly old.
    pub async fn caught_up(&self) {
        let mut passes = self.0.passes.subscribe();
        let (started, finished) = *passes.borrow();
        let target = if self.queue().is_empty() { started } else { started + 1 };
        if finished < target {
            self.0.awaited.store(true, Ordering::Relaxed);
            self.0.hurry.notify_one();
            let folded = passes.wait_for(|(_, finished)| *finished >= target);
            // After a timeout or a shutdown the request reads the present rows.
            let _ = tokio::time::timeout(Duration::from_millis(500), folded).await;
        }
    }

    /// Whether changes are queued or being written.
    pub fn is_behind(&self) -> bool {
        let (started, finished) = *self.0.passes.borrow();
        !self.queue().is_empty() || finished < started
    }

    /// The age of the oldest commit that the read models lack.
    pub fn lag(&self) -> Duration {
        let Unwritten { in_pass, stuck } = *self.unwritten();
        let oldest = self.oldest().into_iter().chain(in_pass).chain(stuck).min();
        oldest.map_or(Duration::ZERO, |since| since.elapsed())
    }

    pub(super) fn stuck_since(&self, since: Option<Instant>) {
        self.unwritten().stuck = since;
    }

    fn oldest(&self) -> Option<Instant> {
        self.queue().values().map(|pending| pending.since).min()
    }

    /// Queues changes that were taken. Entries that were queued meanwhile are newer.
    pub(super) fn put_back(&self, show: ShowId, pending: Pending) {
        let mut queue = self.queue();
        let newer = queue.remove(&show);
        let mut pending = pending;
        if let Some(newer) = newer {
            pending.follow(newer);
        }
        queue.insert(show, pending);
    }

    fn put(&self, show: ShowId, newer: Pending) {
        let is_sale = newer.span.as_ref().is_some_and(|span| !span.touched.facts);
        match self.queue().entry(show) {
            std::collections::hash_map::Entry::Occupied(mut there) => there.get_mut().follow(newer),
            std::collections::hash_map::Entry::Vacant(place) => {
                place.insert(newer);
            }
        }
        self.0.wake.notify_one();
        if !is_sale {
            self.0.other_change.notify_one();
        }
    }

    pub(super) fn shows(&self) -> Vec<ShowId> {
        let mut shows: Vec<ShowId> = self.queue().keys().copied().collect();
        // All projectors use the same order, so that two of them in one region cannot deadlock.
        shows.sort_unstable();
        shows
    }

    pub(super) fn take(&self, show: ShowId) -> Option<Pending> {
        self.queue().remove(&show)
    }

    /// Takes the pending changes of a show only if they lack some of the entries after `position`.
    pub(super) fn take_incomplete(&self, show: ShowId, position: u64) -> Option<Pending> {
        let mut queue = self.queue();
        let is_incomplete = queue.get(&show)?.span.as_ref().is_none_or(|span| span.after > position);
        is_incomplete.then(|| queue.remove(&show))?
    }

    pub(super) async fn woken(&self) {
        self.0.wake.notified().await;
    }

    /// Pauses for `time`, and then until `for_sales` unless another change is queued. A waiting request ends the pause.
    pub(super) async fn pause(&self, time: Duration, for_sales: Instant) {
        let pause = async {
            tokio::time::sleep(time).await;
            let _ = tokio::time::timeout_at(for_sales.into(), self.0.other_change.notified()).await;
        };
        if !self.0.awaited.swap(false, Ordering::Relaxed) {
            tokio::select! {
                () = pause => {}
                () = self.0.hurry.notified() => {}
            }
        }
    }

    pub(super) fn pass_started(&self) {
        self.unwritten().in_pass = self.oldest();
        self.0.passes.send_modify(|(started, _)| *started += 1);
    }

    pub(super) fn pass_finished(&self) {
        self.unwritten().in_pass = None;
        self.0.passes.send_modify(|(started, finished)| *finished = *started);
    }

    fn queue(&self) -> MutexGuard<'_, HashMap<ShowId, Pending>> {
        self.0.queue.lock().expect("no code panics while holding it")
    }

    fn unwritten(&self) -> MutexGuard<'_, Unwritten> {
        self.0.unwritten.lock().expect("no code panics while holding it")
    }
}

impl Pending {
    /// Merges later changes into these.
    fn follow(&mut self, newer: Self) {
        self.span = match (self.span.take(), newer.span) {
            (Some(mut older), Some(newer)) if older.upto == newer.after => {
                older.upto = newer.upto;
                older.touched.extend(newer.touched);
                older.audited.extend(newer.audited);
                (older.touched.len() + older.audited.len() <= MOST_TOUCHED).then_some(older)
            }
            // There is a gap between the two, or one of them is unknown.
            _ => None,
        };
    }
}

impl Span {
    pub fn empty(after: u64) -> Self {
        Self { after, upto: after, touched: Touched::default(), audited: Vec::new() }
    }

    /// Adds the next entry. `sends_notices`: notices are sent to customers.
    pub fn add(&mut self, entry: &Decoded, sends_notices: bool) {
        self.upto = entry.seq;
        entry.groups.iter().for_each(|group| self.touched.add(group));
        self.audited.extend(super::records::relevant_records(entry.seq, &entry.groups, sends_notices));
    }
}

impl Touched {
    fn len(&self) -> usize {
        self.reservations.len() + self.payments.len() + self.refunds.len() + self.tickets.len()
    }

    fn extend(&mut self, other: Self) {
        self.facts |= other.facts;
        other.reservations.into_iter().for_each(|(id, began)| mark(&mut self.reservations, id, began));
        other.payments.into_iter().for_each(|(id, began)| mark(&mut self.payments, id, began));
        self.refunds.extend(other.refunds);
        self.tickets.extend(other.tickets);
    }

    /// Marks no object as new, so that any existing rows are replaced.
    pub fn assume_rows_exist(&mut self) {
        self.reservations.values_mut().chain(self.payments.values_mut()).for_each(|is_new| *is_new = false);
    }

    pub fn add(&mut self, group: &CommandRecord) {
        group.events.iter().for_each(|event| self.event(event));
    }

    fn event(&mut self, event: &Event) {
        match event {
            Event::Led { .. }
            | Event::Book(_)
            | Event::StrayReturned { .. }
            | Event::ExchangeDeclined { .. }
            | Event::TransferReturned { .. }
            | Event::Blocked { .. }
            | Event::Unblocked { .. } => {}
            Event::Created(_)
            | Event::Rescheduled { .. }
            | Event::OnSaleChanged { .. }
            | Event::FactsCorrected(_)
            | Event::PricesChanged { .. }
            | Event::TermsChanged { .. }
            | Event::SeatLimitChanged { .. }
            | Event::ShowCanceled { .. } => self.facts = true,
            Event::Reserved { reservation, .. } => mark(&mut self.reservations, *reservation, true),
            Event::SeatsChanged { reservation, .. }
            | Event::ItemsChanged { reservation, .. }
            | Event::ItemsHandedOut { reservation }
            | Event::Lapsed { reservation }
            | Event::Extended { reservation, .. }
            | Event::SeatsMoved { reservation, .. }
            | Event::ExchangeStarted { reservation, .. }
            | Event::Exchanged { reservation, .. }
            | Event::ConfirmationRequested { reservation, .. }
            | Event::Retaken { reservation } => mark(&mut self.reservations, *reservation, false),
            Event::PaymentStarted { payment, .. } => mark(&mut self.payments, *payment, true),
            Event::PaymentPrepared { payment, .. }
            | Event::PaymentDisputed { payment, .. }
            | Event::PaymentPending { payment }
            | Event::PartPaid { payment }
            | Event::PaymentCompleted { payment, .. }
            | Event::PaymentFailed { payment, .. }
            | Event::RefundedManually { payment, .. } => mark(&mut self.payments, *payment, false),
            Event::PaymentUnclaimed { payment, refund } | Event::RefundStarted { refund, payment, .. } => {
                mark(&mut self.payments, *payment, false);
                self.refunds.insert(*refund);
            }
            Event::Canceled(cancellation) => {
                mark(&mut self.reservations, cancellation.reservation, false);
                if let Some(back) = &cancellation.refund {
                    mark(&mut self.payments, back.payment, false);
                    self.refunds.insert(back.refund);
                }
            }
            Event::MoneyReturned(back) => {
                self.refunds.insert(back.refund);
            }
            Event::RefundCompleted { refund } | Event::RefundFailed { refund, .. } => {
                self.refunds.insert(*refund);
            }
            Event::Voucher(event) => {
                if let Some(reservation) = event.discounted() {
                    mark(&mut self.reservations, reservation, false);
                }
            }
            Event::CheckedIn { ticket, .. } => {
                self.tickets.insert(*ticket);
            }
        }
    }
}

/// Marks an object as touched. An object that was created stays new, whatever happens to it later.
fn mark<K: Ord>(touched: &mut BTreeMap<K, bool>, id: K, began: bool) {
    *touched.entry(id).or_default() |= began;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn only_sales_wait_for_the_longer_pause() {
        let (queue, show) = (ProjectionQueue::default(), ShowId::new(&"eu".parse().unwrap()));
        let pause = || queue.pause(Duration::ZERO, Instant::now() + Duration::from_secs(3_600));
        queue.committed(show, 1, &[]);
        assert!(tokio::time::timeout(Duration::from_millis(20), pause()).await.is_err());
        let ended = async {
            tokio::join!(pause(), queue.caught_up());
            queue.add(show);
            pause().await;
        };
        tokio::time::timeout(Duration::from_secs(60), ended).await.unwrap();
    }

    #[test]
    fn the_lag_counts_from_a_commit_until_it_is_written() {
        let (queue, show) = (ProjectionQueue::default(), ShowId::new(&"eu".parse().unwrap()));
        let is_behind = || {
            std::thread::sleep(Duration::from_millis(1));
            queue.lag() > Duration::ZERO
        };
        assert!(!is_behind());
        queue.add(show);
        assert!(is_behind());
        queue.pass_started();
        queue.take(show);
        assert!(is_behind(), "it is being written");
        queue.pass_finished();
        assert!(!is_behind());
        queue.stuck_since(Some(Instant::now()));
        assert!(is_behind());
        queue.stuck_since(None);
        assert!(!is_behind());
    }
}
