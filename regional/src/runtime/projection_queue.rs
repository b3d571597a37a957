//! The projector's queue: for each show with new entries, the objects that these entries touched. The leaders of
//! shows fill it when they commit, so that the projector need not read the journal again.
//!
//! Invariant: a show's pending changes and its committed state change together, under the state's lock. Code that
//! takes the pending changes while it reads the state gets exactly the changes that the state contains.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use common::{PaymentId, RefundId, ReservationId, ShowId, TicketId};
use domain::{CommandRecord, Event};
use engine::journal::Decoded;
use tokio::sync::{Notify, watch};

/// If more objects than this are pending, the queue forgets which they are.
const MOST_TOUCHED: usize = 20_000;

/// Notifies the projector of shows with new entries.
#[derive(Clone)]
pub struct ProjectionQueue(Arc<Shared>);

struct Shared {
    sends_notices: bool,
    queue: Mutex<HashMap<ShowId, Pending>>,
    /// The shows of which the next pass replaces all rows.
    rewrites: Mutex<HashSet<ShowId>>,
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
pub(crate) struct Pending {
    /// What the entries (after, upto] touched. `None` if that is unknown.
    pub span: Option<Span>,
    /// When the oldest pending change was queued.
    pub since: Instant,
}

pub(crate) struct Span {
    pub after: u64,
    pub upto: u64,
    pub touched: Touched,
    /// The entries' groups for audit lines, notices and published events.
    pub audited: Vec<PositionedRecord>,
}

/// A command's group of events that may result in audit lines, notices or published events, with its position in the journal.
#[derive(Clone, Debug)]
pub struct PositionedRecord {
    pub seq: u64,
    pub index: usize,
    pub group: CommandRecord,
    /// False also while notices are switched off.
    pub causes_notices: bool,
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
            rewrites: Mutex::default(),
            wake: Notify::new(),
            hurry: Notify::new(),
            other_change: Notify::new(),
            awaited: AtomicBool::new(false),
            passes: watch::Sender::new((0, 0)),
            unwritten: Mutex::default(),
        }))
    }

    pub(crate) fn sends_notices(&self) -> bool {
        self.0.sends_notices
    }

    /// Queues a show without knowing what changed in it.
    pub fn add(&self, show: ShowId) {
        self.put(show, Pending { span: None, since: Instant::now() });
    }

    /// Queues entry `seq`, which has just been committed. Must be called under the lock of the show's committed
    /// state.
    pub(crate) fn committed(&self, show: ShowId, seq: u64, groups: &[Arc<CommandRecord>]) {
        let groups = groups.iter().map(Arc::as_ref);
        let mut touched = Touched::default();
        groups.clone().for_each(|group| touched.add(group));
        let audited = relevant_records(seq, groups, self.0.sends_notices).collect();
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

    /// Has the next pass replace all rows of these shows, and waits for its end. The pass may fail. It does not shorten the
    /// pause that gives sales their priority.
    pub(crate) async fn rewrite(&self, shows: Vec<ShowId>) {
        self.rewrites().extend(shows);
        let mut passes = self.0.passes.subscribe();
        let (started, _) = *passes.borrow();
        self.0.wake.notify_one();
        self.0.other_change.notify_one();
        // The sender lives as long as `self`.
        let _ = passes.wait_for(|(_, finished)| *finished > started).await;
    }

    /// Queues and returns the shows that this pass must rewrite.
    pub(crate) fn take_rewrites(&self) -> HashSet<ShowId> {
        let shows = std::mem::take(&mut *self.rewrites());
        shows.iter().for_each(|show| self.add(*show));
        shows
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
    pub(crate) fn put_back(&self, show: ShowId, pending: Pending) {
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

    pub(crate) fn shows(&self) -> Vec<ShowId> {
        let mut shows: Vec<ShowId> = self.queue().keys().copied().collect();
        // All projectors use the same order, so that two of them in one region cannot deadlock.
        shows.sort_unstable();
        shows
    }

    pub(crate) fn take(&self, show: ShowId) -> Option<Pending> {
        self.queue().remove(&show)
    }

    /// Takes the pending changes of a show only if they lack some of the entries after `position`.
    pub(crate) fn take_incomplete(&self, show: ShowId, position: u64) -> Option<Pending> {
        let mut queue = self.queue();
        let is_incomplete = queue.get(&show)?.span.as_ref().is_none_or(|span| span.after > position);
        is_incomplete.then(|| queue.remove(&show))?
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

    fn queue(&self) -> MutexGuard<'_, HashMap<ShowId, Pending>> {
        self.0.queue.lock().expect("no code panics while holding it")
    }

    fn rewrites(&self) -> MutexGuard<'_, HashSet<ShowId>> {
        self.0.rewrites.lock().expect("no code panics while holding it")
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
        self.audited.extend(relevant_records(entry.seq, &entry.groups, sends_notices));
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

    pub fn add(&mut self, group: &CommandRecord) {
        self.waiting_list |= group.events.iter().any(|event| matches!(event, Event::Waiting(_)));
        for facts in group.events.iter().map(Event::facts) {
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

/// Selects the groups of an entry that may result in audit lines, in events for other systems and, if `notices` is set, in
/// notices to customers.
pub fn relevant_records<'a>(
    seq: u64,
    groups: impl IntoIterator<Item = &'a CommandRecord>,
    notices: bool,
) -> impl Iterator<Item = PositionedRecord> {
    let is_audited = |group: &CommandRecord| {
        group.by.is_some() && group.events.iter().any(|event| event.facts().is_audited)
    };
    let causes_notices =
        move |group: &CommandRecord| notices && group.events.iter().any(|event| event.facts().causes_notices);
    let relevant = groups.into_iter().enumerate().filter(move |(_, group)| {
        group.events.iter().any(is_published) || is_audited(group) || causes_notices(group)
    });
    relevant.map(move |(index, group)| PositionedRecord {
        seq,
        index,
        group: group.clone(),
        causes_notices: causes_notices(group),
    })
}

/// Whether `events` may tell other systems of it.
fn is_published(event: &Event) -> bool {
    matches!(
        event,
        Event::KeptForCounter { .. }
            | Event::Lapsed { .. }
            | Event::TicketsImported { .. }
            | Event::SeatsMoved { .. }
            | Event::TicketsReissued { .. }
            | Event::Reseated { .. }
            | Event::ItemsCanceled { .. }
            | Event::Canceled { .. }
            | Event::PaymentCompleted { .. }
            | Event::PartPaid { .. }
            | Event::PaymentUnclaimed { .. }
            | Event::PaymentFailed { .. }
            | Event::PaymentDisputed { .. }
            | Event::RefundStarted { .. }
            | Event::MoneyReturned { .. }
            | Event::RefundCompleted { .. }
            | Event::RefundFailed { .. }
            | Event::RefundedManually { .. }
            | Event::CashOwed { .. }
            | Event::HandoutReversed { .. }
            | Event::CheckedIn { .. }
    ) || event.facts().touches_show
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
