//! The shows that this process leads or is about to lead.
//!
//! Invariant: at most one task obtains the leadership of a show. Callers wait for its result, each with its
//! own deadline, and cannot cancel it. An attempt that ends with the request that started it leaves the show
//! without a leader although customers wait for it, and the next attempt competes with what is left of this
//! one.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use common::ShowId;
use domain::CommandRecord;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, timeout_at};
use tokio_util::task::AbortOnDropHandle;

use super::{Handle, LeaderError, Message, ShowLeaders, lead};
use crate::seat_map::LiveSeatMap;

/// How long a caller waits for a leader: a little longer than an attempt that fails on a fast platform. On a slow one the
/// attempt may continue for later callers.
const WAIT: Duration = Duration::from_secs(5);

type Outcome = Option<Result<Handle, LeaderError>>;

#[derive(Default)]
pub(super) struct ActiveShows(Mutex<HashMap<ShowId, Slot>>);

enum Slot {
    /// A task obtains the leadership. Removing the slot cancels the task.
    Starting {
        outcome: watch::Receiver<Outcome>,
        _task: AbortOnDropHandle<()>,
    },
    Led(Handle),
}

impl Slot {
    fn handle(&self) -> Option<&Handle> {
        match self {
            Self::Starting { .. } => None,
            Self::Led(handle) => Some(handle),
        }
    }
}

impl ActiveShows {
    pub fn handle(&self, show: ShowId) -> Option<Handle> {
        self.slots().get(&show).and_then(Slot::handle).cloned()
    }

    pub fn seat_map(&self, show: ShowId) -> Option<Arc<LiveSeatMap>> {
        self.slots().get(&show).and_then(Slot::handle)?.committed.seat_map().cloned()
    }

    pub fn seat_maps(&self) -> Vec<Arc<LiveSeatMap>> {
        self.slots()
            .values()
            .filter_map(Slot::handle)
            .filter_map(|handle| handle.committed.seat_map().cloned())
            .collect()
    }

    pub fn fullest_mailbox(&self) -> usize {
        let waiting = |handle: &Handle| handle.link.mailbox.max_capacity() - handle.link.mailbox.capacity();
        self.slots().values().filter_map(Slot::handle).map(waiting).max().unwrap_or(0)
    }

    /// Removes every show. Attempts are cancelled; shows that are led stop once no handle is left.
    pub fn clear(&self) {
        // Dropped after the lock is released, because dropping a value may take the lock.
        let removed = std::mem::take(&mut *self.slots());
        drop(removed);
    }

    /// Removes the show if `mailbox` is that of its present leadership.
    pub fn remove_mailbox(&self, show: ShowId, mailbox: &mpsc::WeakSender<Message>) {
        self.remove(show, |handle| {
            mailbox.upgrade().is_some_and(|own| handle.link.mailbox.same_channel(&own))
        });
    }

    fn remove(&self, show: ShowId, is_same: impl FnOnce(&Handle) -> bool) {
        let mut slots = self.slots();
        let found = slots.get(&show).and_then(Slot::handle).is_some_and(is_same);
        let removed = if found { slots.remove(&show) } else { None };
        drop(slots);
        drop(removed);
    }

    fn slots(&self) -> MutexGuard<'_, HashMap<ShowId, Slot>> {
        self.0.lock().expect("no code panics while holding it")
    }
}

impl ShowLeaders {
    /// The leadership of a show: the present one, or the result of the attempt that runs or begins now.
    /// `first` is the group that creates the show, where it is new.
    pub(super) async fn led(
        &self,
        show: ShowId,
        first: Option<CommandRecord>,
    ) -> Result<Handle, LeaderError> {
        let deadline = Instant::now() + WAIT;
        loop {
            let (mut outcome, is_own) = {
                let mut slots = self.0.active.slots();
                match slots.get(&show) {
                    Some(Slot::Led(handle)) => return Ok(handle.clone()),
                    Some(Slot::Starting { outcome, .. }) => (outcome.clone(), false),
                    None => {
                        let (slot, outcome) = self.start_attempt(show, first.clone());
                        slots.insert(show, slot);
                        (outcome, true)
                    }
                }
            };
            let outcome = match timeout_at(deadline, outcome.wait_for(Option::is_some)).await {
                Ok(Ok(outcome)) => outcome.clone().unwrap_or(Err(LeaderError::Stopped)),
                // Cancelled: this process has stopped leading shows under its session.
                Ok(Err(_)) => Err(LeaderError::Stopped),
                Err(_) => Err(LeaderError::Unavailable("the show has no leader yet".into())),
            };
            // An attempt that another caller began does not know the group that creates the show.
            if !is_own && first.is_some() && matches!(outcome, Err(LeaderError::NoShow)) {
                continue;
            }
            return outcome.map_err(|error| match (error, self.0.deps.halts.first()) {
                (LeaderError::Unavailable(_), Some(halt)) => halt.into(),
                (error, _) => error,
            });
        }
    }

    /// The task needs the lock on the slots when it ends, so it ends after the caller has inserted the slot.
    fn start_attempt(&self, show: ShowId, first: Option<CommandRecord>) -> (Slot, watch::Receiver<Outcome>) {
        let (sender, outcome) = watch::channel(None);
        let leaders = self.clone();
        let task = tokio::spawn(async move {
            let led = lead::lead(&leaders, show, first).await;
            sender.send_replace(Some(leaders.end_attempt(show, led, &sender)));
        });
        (Slot::Starting { outcome: outcome.clone(), _task: AbortOnDropHandle::new(task) }, outcome)
    }

    /// Replaces the attempt's slot by the leadership and starts it, or frees the slot for the next attempt.
    fn end_attempt(
        &self,
        show: ShowId,
        led: Result<lead::Ready, LeaderError>,
        sender: &watch::Sender<Outcome>,
    ) -> Result<Handle, LeaderError> {
        let mut slots = self.0.active.slots();
        let is_present = matches!(slots.get(&show), Some(Slot::Starting { outcome, .. })
            if outcome.same_channel(&sender.subscribe()));
        if !is_present {
            return Err(LeaderError::Stopped);
        }
        let ended = match led {
            Ok(ready) => {
                let handle = ready.handle.clone();
                let attempt = slots.insert(show, Slot::Led(handle.clone()));
                // The show's task may end at once, and then removes the slot that it finds.
                ready.start();
                (attempt, Ok(handle))
            }
            Err(error) => (slots.remove(&show), Err(error)),
        };
        drop(slots);
        let (attempt, outcome) = ended;
        // Aborts the calling task at its next await; it has none left.
        drop(attempt);
        outcome
    }
}
