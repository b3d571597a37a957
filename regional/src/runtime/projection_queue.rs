//! The projector's queue: for each journal with new entries, the objects that these entries touched, and their messages.
//! Leaders fill it when they commit, so that the projector need not read the journal again.
//!
//! Invariant: a journal's pending changes and its committed state change together, under the state's lock. Code that
//! takes the pending changes while it reads the state gets exactly the changes that the state contains.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use common::{JournalId, PaymentId, RefundId, ReservationId, TicketId};
use domain::{CommandRecord, Event};
use tokio::sync::{Notify, watch};

use super::messages::Messages;

/// If more objects and messages than this are pending for a journal, the queue forgets them. A purchase has five.
const MOST_PENDING: usize = 30_000;

/// Notifies the projector of journals with new entries.
#[derive(Clone, Default)]
pub struct ProjectionQueue(Arc<Shared>);

#[derive(Default)]
struct Shared {
    sends_notices: bool,
    queue: Mutex<HashMap<JournalId, Pending>>,
    /// The journals of which the next pass replaces all rows.
    rewrites: Mutex<HashSet<JournalId>>,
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

/// The pending changes of one journal.
pub(crate) struct Pending {
    /// The latest consecutive entries that are known.
    pub span: Option<Span>,
    /// When the oldest pending change was queued.
    pub since: Instant,
}

/// What the entries (after, upto] changed.
pub(crate) struct Span {
    pub after: u64,
    pub upto: u64,
    pub touched: Touched,
    /// Each with the number of its entry.
    pub messages: Vec<(u64, Messages)>,
    message_count: usize,
}

/// The objects that some entries touched.
#[derive(Default)]
pub(crate) struct Touched {
    /// The show's own data, such as its times and its status.
    pub facts: bool,
    pub waiting_list: bool,
    /// The flag says whether the object was created in these entries, so that the tables contain no row of it yet.
    pub reservations: BTreeMap<ReservationId, bool>,
    pub payments: BTreeMap<PaymentId, bool>,
    pub refunds: BTreeSet<RefundId>,
    pub tickets: BTreeSet<TicketId>,
}

impl ProjectionQueue {
    /// `sends_notices`: notices are sent to customers.
    pub fn new(sends_notices: bool) -> Self {
        Self(Arc::new(Shared { sends_notices, ..Shared::default() }))
    }

    pub(crate) fn sends_notices(&self) -> bool {
        self.0.sends_notices
    }

    /// Queues a journal without knowing what changed in it.
    pub fn add(&self, journal: JournalId) {
        self.put(journal, None);
    }

    /// Queues entry `seq`, which has just been committed. Must be called under the lock of the committed state.
    pub(crate) fn committed(
        &self,
        journal: JournalId,
        seq: u64,
        records: &[Arc<CommandRecord>],
        messages: Messages,
    ) {
        let mut span = Span::empty(seq - 1);
        span.add(records, messages);
        self.put(journal, Some(span));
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

    /// Has the next pass replace all rows of these journals, and waits for its end. The pass may fail. It does not shorten the
    /// pause that gives sales their priority.
    pub(crate) async fn rewrite(&self, journals: Vec<JournalId>) {
        self.rewrites().extend(journals);
        let mut passes = self.0.passes.subscribe();
        let (started, _) = *passes.borrow();
        self.0.wake.notify_one();
        self.0.other_change.notify_one();
        // The sender lives as long as `self`.
        let _ = passes.wait_for(|(_, finished)| *finished > started).await;
    }

    /// Queues and returns the journals that this pass must rewrite.
    pub(crate) fn take_rewrites(&self) -> HashSet<JournalId> {
        let journals = std::mem::take(&mut *self.rewrites());
        journals.iter().for_each(|journal| self.add(*journal));
        journals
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

    pub(crate) fn stuck_since(&self, since: Option<Instant>) {
        self.unwritten().stuck = since;
    }

    fn oldest(&self) -> Option<Instant> {
        self.queue().values().map(|pending| pending.since).min()
    }

    /// Queues changes that were taken. Entries that were queued meanwhile are newer.
    pub(crate) fn put_back(&self, journal: JournalId, mut pending: Pending) {
        let mut queue = self.queue();
        pending.follow(queue.remove(&journal).and_then(|newer| newer.span));
        queue.insert(journal, pending);
    }

    fn put(&self, journal: JournalId, span: Option<Span>) {
        let is_sale = span.as_ref().is_some_and(|span| !span.touched.facts);
        let unknown = || Pending { span: None, since: Instant::now() };
        self.queue().entry(journal).or_insert_with(unknown).follow(span);
        self.0.wake.notify_one();
        if !is_sale {
            self.0.other_change.notify_one();
        }
    }

    pub(crate) fn journals(&self) -> Vec<JournalId> {
        let mut journals: Vec<JournalId> = self.queue().keys().copied().collect();
        // All projectors use the same order, so that two of them in one region cannot deadlock.
        journals.sort_unstable();
        journals
    }

    pub(crate) fn take(&self, journal: JournalId) -> Option<Pending> {
        self.queue().remove(&journal)
    }

    pub(crate) async fn woken(&self) {
        self.0.wake.notified().await;
    }

    /// Pauses for `time`, and then until `for_sales` unless another change is queued. A waiting request ends the pause.
    pub(crate) async fn pause(&self, time: Duration, for_sales: Instant) {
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

    pub(crate) fn pass_started(&self) {
        self.unwritten().in_pass = self.oldest();
        self.0.passes.send_modify(|(started, _)| *started += 1);
    }

    pub(crate) fn pass_finished(&self) {
        self.unwritten().in_pass = None;
        self.0.passes.send_modify(|(started, finished)| *finished = *started);
    }

    fn queue(&self) -> MutexGuard<'_, HashMap<JournalId, Pending>> {
        self.0.queue.lock().expect("no code panics while holding it")
    }

    fn rewrites(&self) -> MutexGuard<'_, HashSet<JournalId>> {
        self.0.rewrites.lock().expect("no code panics while holding it")
    }

    fn unwritten(&self) -> MutexGuard<'_, Unwritten> {
        self.0.unwritten.lock().expect("no code panics while holding it")
    }
}

impl Pending {
    /// Merges later changes into these.
    fn follow(&mut self, newer: Option<Span>) {
        let merged = match (self.span.take(), newer) {
            (Some(mut older), Some(newer)) if older.upto == newer.after => {
                older.upto = newer.upto;
                older.touched.extend(newer.touched);
                older.messages.extend(newer.messages);
                older.message_count += newer.message_count;
                Some(older)
            }
            (older, newer) => newer.or(older),
        };
        self.span = merged.filter(|span| span.touched.len() + span.message_count <= MOST_PENDING);
    }
}

impl Span {
    pub fn empty(after: u64) -> Self {
        Self { after, upto: after, touched: Touched::default(), messages: Vec::new(), message_count: 0 }
    }

    /// Adds the next entry.
    pub fn add(&mut self, records: &[impl Borrow<CommandRecord>], mut messages: Messages) {
        self.upto += 1;
        // A notice is large, and most entries have only one.
        messages.notices.shrink_to_fit();
        records.iter().for_each(|record| self.touched.add(record.borrow()));
        let count = messages.audit_lines.len() + messages.notices.len() + messages.events.len();
        self.message_count += count;
        self.messages.extend((count > 0).then_some((self.upto, messages)));
    }

    /// Whether it has all entries after `after`, and ends with `upto`.
    pub fn covers(&self, after: u64, upto: u64) -> bool {
        self.after <= after && self.upto == upto
    }
}

impl Touched {
    fn len(&self) -> usize {
        self.reservations.len() + self.payments.len() + self.refunds.len() + self.tickets.len()
    }

    fn extend(&mut self, other: Self) {
        self.facts |= other.facts;
        self.waiting_list |= other.waiting_list;
        other.reservations.into_iter().for_each(|(id, began)| mark(&mut self.reservations, id, began));
        other.payments.into_iter().for_each(|(id, began)| mark(&mut self.payments, id, began));
        self.refunds.extend(other.refunds);
        self.tickets.extend(other.tickets);
    }

    /// Marks no object as new, so that any existing rows are replaced.
    pub fn assume_rows_exist(&mut self) {
        self.reservations.values_mut().chain(self.payments.values_mut()).for_each(|is_new| *is_new = false);
    }

    fn add(&mut self, record: &CommandRecord) {
        self.waiting_list |= record.events.iter().any(|event| matches!(event, Event::Waiting(_)));
        for facts in record.events.iter().map(Event::facts) {
            self.facts |= facts.touches_show;
            if let Some(touch) = facts.reservation {
                mark(&mut self.reservations, touch.id, touch.is_new);
            }
            if let Some(touch) = facts.payment {
                mark(&mut self.payments, touch.id, touch.is_new);
            }
            self.refunds.extend(facts.refund.map(|touch| touch.id));
            self.tickets.extend(facts.ticket);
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

    fn new_id() -> JournalId {
        common::ShowId::new(&"eu".parse().unwrap()).into()
    }

    #[test]
    fn the_latest_consecutive_entries_are_kept_up_to_a_limit() {
        let (queue, journal) = (ProjectionQueue::default(), new_id());
        let commit = |seq, events| {
            let messages = Messages { events: vec![Default::default(); events], ..Messages::default() };
            queue.committed(journal, seq, &[], messages);
            queue.add(journal);
            queue.queue()[&journal].span.as_ref().map(|span| (span.after, span.upto))
        };
        assert_eq!(commit(1, 1), Some((0, 1)));
        assert_eq!(commit(2, MOST_PENDING - 1), Some((0, 2)));
        assert_eq!(commit(3, 1), None);
        assert_eq!(commit(4, 1), Some((3, 4)));
        assert_eq!(commit(6, 1), Some((5, 6)));
    }

    #[tokio::test]
    async fn only_sales_wait_for_the_longer_pause() {
        let (queue, journal) = (ProjectionQueue::default(), new_id());
        let pause = || queue.pause(Duration::ZERO, Instant::now() + Duration::from_secs(3_600));
        queue.committed(journal, 1, &[], Messages::default());
        assert!(tokio::time::timeout(Duration::from_millis(20), pause()).await.is_err());
        let ended = async {
            tokio::join!(pause(), queue.caught_up());
            queue.add(journal);
            pause().await;
        };
        tokio::time::timeout(Duration::from_secs(60), ended).await.unwrap();
    }

    #[test]
    fn the_lag_counts_from_a_commit_until_it_is_written() {
        let (queue, journal) = (ProjectionQueue::default(), new_id());
        let is_behind = || {
            std::thread::sleep(Duration::from_millis(1));
            queue.lag() > Duration::ZERO
        };
        assert!(!is_behind());
        queue.add(journal);
        assert!(is_behind());
        queue.pass_started();
        queue.take(journal);
        assert!(is_behind(), "it is being written");
        queue.pass_finished();
        assert!(!is_behind());
        queue.stuck_since(Some(Instant::now()));
        assert!(is_behind());
        queue.stuck_since(None);
        assert!(!is_behind());
    }
}
