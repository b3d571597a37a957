//! The journals that this process leads or is about to lead.
//!
//! Invariant: at most one task obtains the leadership of a journal. Callers wait for its result, each with its
//! own deadline, and cannot cancel it. An attempt that ends with the request that started it leaves the journal
//! without a leader although customers wait for it, and the next attempt competes with what is left of this
//! one.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use common::JournalId;
use domain::CommandRecord;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, timeout_at};
use tokio_util::task::AbortOnDropHandle;

use super::{LeaderError, Leaders, Link, Message, lead};
use crate::seat_map::LiveSeatMap;

/// How long a caller waits for a leader: a little longer than an attempt that fails on a fast platform. On a slow one the
/// attempt may continue for later callers.
const WAIT: Duration = Duration::from_secs(5);

type Outcome = Option<Result<Arc<Link>, LeaderError>>;

#[derive(Default)]
pub(super) struct ActiveJournals(Mutex<HashMap<JournalId, Slot>>);

enum Slot {
    /// A task obtains the leadership. Removing the slot cancels the task.
    Starting {
        outcome: watch::Receiver<Outcome>,
        _task: AbortOnDropHandle<()>,
    },
    Led(Arc<Link>),
}

impl Slot {
    fn link(&self) -> Option<&Arc<Link>> {
        match self {
            Self::Starting { .. } => None,
            Self::Led(link) => Some(link),
        }
    }
}

impl ActiveJournals {
    pub fn link(&self, journal: JournalId) -> Option<Arc<Link>> {
        self.slots().get(&journal).and_then(Slot::link).cloned()
    }

    pub fn seat_map(&self, journal: JournalId) -> Option<Arc<LiveSeatMap>> {
        self.slots().get(&journal).and_then(Slot::link)?.committed.seat_map.clone()
    }

    pub fn seat_maps(&self) -> Vec<Arc<LiveSeatMap>> {
        self.slots()
            .values()
            .filter_map(Slot::link)
            .filter_map(|link| link.committed.seat_map.clone())
            .collect()
    }

    pub fn fullest_mailbox(&self) -> usize {
        let waiting = |link: &Arc<Link>| link.mailbox.max_capacity() - link.mailbox.capacity();
        self.slots().values().filter_map(Slot::link).map(waiting).max().unwrap_or(0)
    }

    /// Removes every journal. Attempts are cancelled; journals that are led stop once no handle is left.
    pub fn clear(&self) {
        // Dropped after the lock is released, because dropping a value may take the lock.
        let removed = std::mem::take(&mut *self.slots());
        drop(removed);
    }

    /// Removes the journal if `mailbox` is that of its present leadership.
    pub fn remove_mailbox(&self, journal: JournalId, mailbox: &mpsc::WeakSender<Message>) {
        self.remove(journal, |link| mailbox.upgrade().is_some_and(|own| link.mailbox.same_channel(&own)));
    }

    fn remove(&self, journal: JournalId, is_same: impl FnOnce(&Arc<Link>) -> bool) {
        let mut slots = self.slots();
        let found = slots.get(&journal).and_then(Slot::link).is_some_and(is_same);
        let removed = if found { slots.remove(&journal) } else { None };
        drop(slots);
        drop(removed);
    }

    fn slots(&self) -> MutexGuard<'_, HashMap<JournalId, Slot>> {
        self.0.lock().expect("no code panics while holding it")
    }
}

impl Leaders {
    /// The leadership of a journal: the present one, or the result of the attempt that runs or begins now.
    /// `first` is the group that creates the journal, where it is new.
    pub(super) async fn led(
        &self,
        journal: JournalId,
        first: Option<CommandRecord>,
    ) -> Result<Arc<Link>, LeaderError> {
        let deadline = Instant::now() + WAIT;
        loop {
            let (mut outcome, is_own) = {
                let mut slots = self.0.active.slots();
                match slots.get(&journal) {
                    Some(Slot::Led(link)) => return Ok(link.clone()),
                    Some(Slot::Starting { outcome, .. }) => (outcome.clone(), false),
                    None => {
                        let (slot, outcome) = self.start_attempt(journal, first.clone());
                        slots.insert(journal, slot);
                        (outcome, true)
                    }
                }
            };
            let outcome = match timeout_at(deadline, outcome.wait_for(Option::is_some)).await {
                Ok(Ok(outcome)) => outcome.clone().unwrap_or(Err(LeaderError::Stopped)),
                // Cancelled: this process has stopped leading journals under its session.
                Ok(Err(_)) => Err(LeaderError::Stopped),
                Err(_) => Err(LeaderError::Unavailable("the show has no leader yet".into())),
            };
            // An attempt that another caller began does not know the group that creates the journal.
            if !is_own && first.is_some() && matches!(outcome, Err(LeaderError::NoJournal)) {
                continue;
            }
            return outcome.map_err(|error| match (error, self.0.deps.halts.first()) {
                (LeaderError::Unavailable(_), Some(halt)) => halt.into(),
                (error, _) => error,
            });
        }
    }

    /// The task needs the lock on the slots when it ends, so it ends after the caller has inserted the slot.
    fn start_attempt(
        &self,
        journal: JournalId,
        first: Option<CommandRecord>,
    ) -> (Slot, watch::Receiver<Outcome>) {
        let (sender, outcome) = watch::channel(None);
        let leaders = self.clone();
        let task = tokio::spawn(async move {
            let led = lead::lead(&leaders, journal, first).await;
            sender.send_replace(Some(leaders.end_attempt(journal, led, &sender)));
        });
        (Slot::Starting { outcome: outcome.clone(), _task: AbortOnDropHandle::new(task) }, outcome)
    }

    /// Replaces the attempt's slot by the leadership and starts it, or frees the slot for the next attempt.
    fn end_attempt(
        &self,
        journal: JournalId,
        led: Result<lead::Ready, LeaderError>,
        sender: &watch::Sender<Outcome>,
    ) -> Result<Arc<Link>, LeaderError> {
        let mut slots = self.0.active.slots();
        let is_present = matches!(slots.get(&journal), Some(Slot::Starting { outcome, .. })
            if outcome.same_channel(&sender.subscribe()));
        if !is_present {
            return Err(LeaderError::Stopped);
        }
        let ended = match led {
            Ok(ready) => {
                let link = ready.link.clone();
                let attempt = slots.insert(journal, Slot::Led(link.clone()));
                // The journal's task may end at once, and then removes the slot that it finds.
                ready.start();
                (attempt, Ok(link))
            }
            Err(error) => (slots.remove(&journal), Err(error)),
        };
        drop(slots);
        let (attempt, outcome) = ended;
        // Aborts the calling task at its next await; it has none left.
        drop(attempt);
        outcome
    }
}
