//! The live seat map of one show in this process, for readers and watchers, whether the process leads the
//! show or only has a copy of it ([`crate::replica_store::copies`]).
//!
//! Invariants: the map contains committed changes only. A watcher's events never go back in time, and every
//! change of a seat is followed by an event with that state or a later one. Watchers do not delay each other:
//! an event is rendered once for all, and a watcher that is too far behind is disconnected.

#[cfg(test)]
mod tests;
mod version;
mod watch;
pub mod wire;

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use arc_swap::ArcSwapOption;
use bytes::Bytes;
use common::ShowId;
use common::http::Conditions;
use domain::{SeatStatus, Show};
use http::Response;
use jiff::Timestamp;
use tokio::sync::broadcast;
use tokio::time::sleep;

use crate::metrics::Metrics;
use crate::read_lease::ReadLease;

use version::PricedPlan;
pub use version::{ContentCoding, Form, Version};
pub use watch::{EventStream, Subscription};

/// The number of events by which a watcher may be behind before it is disconnected.
const KEPT: usize = 64;

/// The minimum pause between two events, which grows with the number of watchers: waking a watcher and
/// writing to it costs some ten microseconds, and events that come faster than they can be written would only
/// queue.
const PAUSE: Duration = Duration::from_millis(20);
const PAUSE_A_WATCHER: Duration = Duration::from_micros(10);

/// How often an idle stream sends a keep-alive, for proxies and clients.
const ALIVE: Duration = Duration::from_secs(15);

pub struct LiveSeatMap {
    pub show: ShowId,
    pub epoch: u64,
    /// The state's `seq`, which readers of a rendered version compare without taking the lock.
    seq: AtomicU64,
    state: Mutex<State>,
    /// The last version that was requested.
    version: ArcSwapOption<Version>,
    /// The proof that the source of these changes leads the show.
    lease: Arc<ReadLease>,
    metrics: Metrics,
}

struct State {
    /// The last entry that changed a seat, or the first one that is known here.
    seq: u64,
    at: Timestamp,
    plan: Arc<PricedPlan>,
    seats: Vec<SeatStatus>,
    /// The entry that last changed each seat, relative to `since`. Changes up to `since` are unknown.
    changed: Box<[u32]>,
    since: u64,
    /// The last entry whose changes were sent to watchers.
    sent_upto: u64,
    events: Option<broadcast::Sender<Event>>,
    /// Whether a task sends changes, and whether another one sends keep-alives.
    sending: bool,
    sends_keep_alives: bool,
    ended: bool,
}

/// An event for all watchers.
#[derive(Clone, Debug)]
pub(crate) struct Event {
    /// The last entry that the event includes. A keep-alive includes none, and has the maximum.
    upto: u64,
    bytes: Bytes,
}

/// Seats that changed, with their status after entry `seq`.
pub struct Delta {
    pub seq: u64,
    pub seats: Vec<(u32, SeatStatus)>,
}

impl LiveSeatMap {
    /// Begins with the state of `journal`. A watcher that has seen all entries up to `since` continues without a
    /// gap. `lease` shows that this process leads the show; for a copy it never succeeds.
    pub fn new(epoch: u64, since: u64, show: &Show, lease: Arc<ReadLease>, metrics: Metrics) -> Arc<Self> {
        let seats: Vec<SeatStatus> = show.seat_statuses().collect();
        let state = State {
            seq: show.head.seq,
            at: show.head.last_at,
            plan: PricedPlan::new(&show.plan),
            changed: vec![0; seats.len()].into(),
            seats,
            since,
            sent_upto: show.head.seq,
            events: None,
            sending: false,
            sends_keep_alives: false,
            ended: false,
        };
        Arc::new(Self {
            show: show.plan.facts.show,
            epoch,
            seq: AtomicU64::new(show.head.seq),
            state: Mutex::new(state),
            version: ArcSwapOption::empty(),
            lease,
            metrics,
        })
    }

    /// Replaces the state by the committed one, and sends the changes of seats, if any.
    pub fn publish(self: &Arc<Self>, show: &Show) {
        if !self.replace_layout(show) {
            self.change(show.head.seq, show.head.last_at, show.seat_statuses().enumerate());
        }
    }

    /// Replaces the whole state if hall or prices have changed. Watchers are disconnected: events contain neither, and
    /// after they reconnect they get a snapshot.
    fn replace_layout(&self, show: &Show) -> bool {
        let mut state = self.state();
        let present = &state.plan.plan;
        let is_same = Arc::ptr_eq(present, &show.plan)
            || (present.has_seats_of(&show.plan)
                && present.facts.hall == show.plan.facts.hall
                && present.facts.prices == show.plan.facts.prices);
        if show.head.seq <= state.seq || is_same {
            return false;
        }
        state.plan = PricedPlan::new(&show.plan);
        state.seats = show.seat_statuses().collect();
        state.changed = vec![0; state.seats.len()].into();
        (state.seq, state.at) = (show.head.seq, show.head.last_at);
        (state.since, state.sent_upto) = (show.head.seq, show.head.seq);
        state.events = None;
        self.seq.store(show.head.seq, Ordering::Release);
        self.version.store(None);
        true
    }

    fn change(self: &Arc<Self>, seq: u64, at: Timestamp, seats: impl Iterator<Item = (usize, SeatStatus)>) {
        let mut state = self.state();
        if seq <= state.seq {
            return;
        }
        let mut any = false;
        for (seat, status) in seats {
            if let Some(present) = state.seats.get_mut(seat)
                && *present != status
            {
                *present = status;
                state.changed[seat] = u32::try_from(seq.saturating_sub(state.since)).unwrap_or(u32::MAX);
                any = true;
            }
        }
        if !any {
            return;
        }
        (state.seq, state.at) = (seq, at);
        self.seq.store(seq, Ordering::Release);
        // A version that may never be requested again would only use memory.
        self.version.store(None);
        if state.events.is_none() {
            state.sent_upto = seq;
        } else if !state.sending && !state.ended {
            state.sending = true;
            tokio::spawn(send_changes_loop(self.clone()));
        }
    }

    /// Waits for the proof that this map is the latest one, if there can be a proof.
    pub async fn prove(&self) {
        if let Err(why) = self.lease.confirm_now().await {
            tracing::debug!(show = %self.show, %why, "the seat map may be stale");
        }
    }

    /// The last entry that changed a seat.
    pub fn seq(&self) -> u64 {
        self.seq.load(Ordering::Acquire)
    }

    /// The present version, for rendering. It is the same one until a seat changes.
    pub fn version(&self) -> Arc<Version> {
        let seq = self.seq();
        match &*self.version.load() {
            Some(version) if version.seq == seq => version.clone(),
            _ => self.version_of(&self.state()),
        }
    }

    /// The response to a read of the present version, if nothing must be rendered for it.
    pub fn cached_response(
        &self,
        form: Form,
        coding: ContentCoding,
        conditions: &Conditions,
    ) -> Option<Response<Bytes>> {
        let version = self.version.load();
        let version = version.as_ref().filter(|version| version.seq == self.seq())?;
        version.cached_response(self, form, coding, conditions)
    }

    fn version_of(&self, state: &State) -> Arc<Version> {
        if let Some(version) = &*self.version.load()
            && version.seq == state.seq
        {
            return version.clone();
        }
        let version = Arc::new(Version::new(self, state));
        self.version.store(Some(version.clone()));
        version
    }

    /// Every seat's status, in the plan's order.
    #[cfg(test)]
    pub fn statuses(&self) -> Vec<SeatStatus> {
        self.state().seats.clone()
    }

    pub fn watchers(&self) -> usize {
        self.state().events.as_ref().map_or(0, broadcast::Sender::receiver_count)
    }

    /// Ends every watcher's stream. Watchers reconnect, and reach the process that serves the show by then.
    pub fn end(&self) {
        let mut state = self.state();
        state.ended = true;
        state.events = None;
    }

    /// Sends the changes since the last event to all watchers.
    fn send_changes(&self) {
        let (delta, events, plan) = {
            let mut state = self.state();
            if state.seq == state.sent_upto {
                return;
            }
            let delta = state.since(state.sent_upto);
            state.sent_upto = state.seq;
            (delta, state.events.clone(), state.plan.clone())
        };
        // Outside the lock: waking ten thousand watchers takes milliseconds, for which a booking must not
        // wait.
        if let Some(events) = events {
            self.metrics.seat_events.inc();
            let bytes = wire::change_event(self.show, self.epoch, &plan.plan, &delta);
            let _ = events.send(Event { upto: delta.seq, bytes });
        }
    }

    /// How long to wait before the next event.
    fn pause(&self) -> Duration {
        let watchers = u32::try_from(self.watchers()).unwrap_or(u32::MAX);
        PAUSE.max(PAUSE_A_WATCHER.saturating_mul(watchers))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no code panics while holding it")
    }
}

impl State {
    /// The seats that changed after an entry.
    fn since(&self, after: u64) -> Delta {
        let seats = (0..).zip(self.changed.iter().zip(&self.seats));
        let after_since = after.saturating_sub(self.since);
        let seats = seats
            .filter(|(_, (at, _))| u64::from(**at) > after_since)
            .map(|(seat, (_, status))| (seat, *status));
        Delta { seq: self.seq, seats: seats.collect() }
    }
}

/// Sends changes until there are none left. Started by the first change.
async fn send_changes_loop(seat_map: Arc<LiveSeatMap>) {
    loop {
        seat_map.send_changes();
        sleep(seat_map.pause()).await;
        let mut state = seat_map.state();
        if state.seq == state.sent_upto || state.ended {
            state.sending = false;
            return;
        }
    }
}

/// Sends keep-alives to all watchers of a show, by one timer. Ends with the last watcher.
async fn send_keep_alives(seat_map: Arc<LiveSeatMap>) {
    loop {
        sleep(ALIVE).await;
        let events = {
            let mut state = seat_map.state();
            match &state.events {
                Some(events) if events.receiver_count() > 0 => events.clone(),
                _ => {
                    (state.sends_keep_alives, state.events) = (false, None);
                    return;
                }
            }
        };
        let _ = events.send(Event { upto: u64::MAX, bytes: Bytes::from_static(b":\n\n") });
    }
}
