//! The reconciler of open payments, refunds and reservations. It completes what was left behind after a process
//! crashed or while the provider was unavailable, and it ends expired reservations of shows that no process leads.
//! Its only input is the read models, and it does the same after a crash as at any other time.

use std::collections::HashSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use common::tasks::Task;
use common::{PaymentId, RefundId, ShowId, clock};
use domain::steps::{Waiting, payment_deadline, waiting};
use domain::{Command, CommandRequest, Event, WithId};
use engine::leaders::{CommandResult, LeaderError};
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use jiff::{SignedDuration, Timestamp};

use super::pacing::Pacing;
use super::saga;
use crate::runtime::app::App;
use crate::runtime::providers::Priority;

const PERIOD: Duration = Duration::from_secs(2);

/// How long one pass begins calls to the provider, whose rate limit can make them wait. The rest is left to later passes.
const WINDOW: Duration = Duration::from_secs(8);

/// The longest pauses between two looks at the same show, and at the same refund, which can take days.
const LONGEST_PAUSE: Duration = Duration::from_secs(30);
const LONGEST_PAUSE_OF_REFUND: Duration = Duration::from_secs(600);

/// Shows that need attention: a hold expired while no process led the show, a payment or refund has been open for too
/// long, or a canceled show still has reservations. The projector computes the time from which that is so. The table
/// also contains the replicated shows of other regions.
const TO_ATTEND: &str = "
SELECT show_id, attend_at FROM projected WHERE attend_at < now() ORDER BY attend_at LIMIT 10000";

/// The number of shows that one pass handles.
const AT_ONCE: usize = 200;

/// Younger payments and refunds are still being processed by the request that started them.
const LATE: SignedDuration = SignedDuration::from_secs(10);

/// Banks need up to ten business days for a refund.
const LONGEST_REFUND: SignedDuration = SignedDuration::from_hours(14 * 24);

/// The number of reservations of a canceled show that one journal entry cancels.
const CANCELED_AT_ONCE: usize = 200;

/// Cancels the remaining reservations of a canceled show and refunds them, as far as possible now. A repeated call
/// continues where the previous one stopped.
pub async fn cancel_remaining(app: App, show: ShowId) {
    let mut first_refund = None;
    loop {
        let command = Command::CancelRest { limit: CANCELED_AT_ONCE, chance: rand::random() };
        let (handle, answer) = match app
            .engine
            .leaders
            .execute(show, CommandRequest { command, by: None, key: None, trace: None, from: None })
            .await
        {
            Ok(answered) => answered,
            Err(why) => return report(&show, Err(why.into())),
        };
        let CommandResult::Done { group, .. } = answer else { return };
        let (app, handle) = (&app, &handle);
        let refund = |id| async move { report(&id, saga::execute_refund(app, handle, id, false).await) };
        let refunds: Vec<_> = group.events.iter().filter_map(Event::started_refund).map(refund).collect();
        let began = *first_refund.get_or_insert_with(Instant::now);
        Priority::Due.scope(run_while(refunds, || began.elapsed() < WINDOW)).await;
    }
}

/// Runs eight jobs at a time, in their order, and begins no more once `has_time` is false.
async fn run_while<F: Future>(jobs: Vec<F>, has_time: impl Fn() -> bool) -> Vec<F::Output> {
    let (mut running, mut results) = (FuturesUnordered::new(), Vec::new());
    for job in jobs {
        if running.len() == 8 {
            results.extend(running.next().await);
        }
        if !has_time() {
            break;
        }
        running.push(job);
    }
    while let Some(result) = running.next().await {
        results.push(result);
    }
    results
}

pub struct Reconciler {
    app: App,
    shows: Pacing<ShowId>,
    /// Only orders the payments, which are due whenever their show is.
    payments: Pacing<PaymentId>,
    refunds: Pacing<RefundId>,
    stuck_payments: HashSet<PaymentId>,
    stuck_refunds: HashSet<RefundId>,
}

impl Reconciler {
    pub fn new(app: App) -> Self {
        let (shows, refunds) = (Pacing::new(LONGEST_PAUSE), Pacing::new(LONGEST_PAUSE_OF_REFUND));
        let payments = Pacing::new(LONGEST_PAUSE_OF_REFUND);
        Self { app, shows, payments, refunds, stuck_payments: HashSet::new(), stuck_refunds: HashSet::new() }
    }

    /// Runs until the process stops.
    pub async fn run(mut self) {
        let stop = self.app.stop.clone();
        Task::every("reconciler", PERIOD).run_on(&stop, &mut self, |this| Box::pin(this.pass())).await;
    }

    async fn pass(&mut self) -> anyhow::Result<()> {
        let rows = self.app.pool.get().await?.query(TO_ATTEND, &[]).await?;
        let (now, time) = (Instant::now(), clock::now());
        let open_for = |since: Timestamp| time.duration_since(since).unsigned_abs();
        let listed = rows.iter().map(|row| (ShowId(row.get(0)), row.get::<_, Timestamp>(1)));
        let listed: Vec<_> = listed.filter(|(show, _)| self.app.engine.owns(*show)).collect();
        let due = listed.iter().filter(|(show, since)| self.shows.is_due(show, open_for(*since), now));
        let due: Vec<ShowId> = due.map(|(show, _)| *show).take(AT_ONCE).collect();
        let looks: Vec<_> = due.iter().map(|show| self.look(*show)).collect();
        let found: Vec<OpenWork> = futures::stream::iter(looks).buffer_unordered(8).collect().await;

        let payments: Vec<OpenPayment> = found.iter().flat_map(|found| &found.payments).copied().collect();
        let refunds: Vec<(RefundId, Timestamp)> =
            found.iter().flat_map(|found| &found.refunds).copied().collect();
        let listed: HashSet<ShowId> = listed.into_iter().map(|(show, _)| show).collect();
        let looked: HashSet<ShowId> = due.into_iter().collect();
        let is_unchanged = |show: ShowId| listed.contains(&show) && !looked.contains(&show);
        self.stuck_payments
            .retain(|id| is_unchanged(id.show()) || payments.iter().any(|open| open.id == *id));
        self.stuck_refunds.retain(|id| is_unchanged(id.show()) || refunds.iter().any(|(open, _)| open == id));

        // After a pause of ten minutes, a single failed call would have raised the alert.
        let refunds = refunds.into_iter().filter(|(id, since)| {
            self.stuck_refunds.contains(id) || self.refunds.is_due(id, open_for(*since), now)
        });
        let refunds: Vec<RefundId> = refunds.map(|(id, _)| id).collect();
        let unfinished = self.call_provider(payments, refunds, time).await;
        looked.difference(&unfinished).for_each(|show| self.shows.looked(*show, now));
        self.shows.forget_closed(now);
        self.payments.forget_closed(now);
        self.refunds.forget_closed(now);
        self.app.metrics.pending(self.stuck_payments.len(), self.stuck_refunds.len());

        let looked_at: Vec<ShowId> = found.iter().map(|found| found.show).collect();
        futures::stream::iter(looked_at).for_each_concurrent(8, |show| self.finish(show)).await;
        let called_off: Vec<ShowId> =
            found.iter().filter(|found| found.is_called_off).map(|found| found.show).collect();
        let shows = futures::stream::iter(called_off);
        shows.for_each_concurrent(4, |show| cancel_remaining(self.app.clone(), show)).await;
        Ok(())
    }

    /// Settles as many payments and refunds as the window allows, those first that have waited longest for it. Returns
    /// the shows in which overdue payments or refunds are left.
    async fn call_provider(
        &mut self,
        mut payments: Vec<OpenPayment>,
        mut refunds: Vec<RefundId>,
        time: Timestamp,
    ) -> HashSet<ShowId> {
        // A stuck payment comes first, so that one failed call does not raise the alert.
        payments
            .sort_by_key(|open| (!self.stuck_payments.contains(&open.id), self.payments.last_look(&open.id)));
        refunds.sort_by_key(|id| self.refunds.last_look(id));
        let (overdue, waiting): (Vec<_>, Vec<_>) =
            payments.into_iter().partition(|open| open.deadline <= time);

        let (this, now, is_polling) = (&*self, Instant::now(), AtomicBool::new(true));
        let settle = |id| async move { (id, this.settle(id).await.is_some()) };
        let refund = |id| async move { (id, this.execute_refund(id, time).await.is_some()) };
        let polls: Vec<_> = waiting.iter().map(|open| settle(open.id)).collect();
        let endings: Vec<_> = overdue.iter().map(|open| settle(open.id)).collect();
        let returns: Vec<_> = refunds.iter().map(|id| refund(*id)).collect();
        let polling = async {
            let polled = super::routine(&this.app).scope(run_while(polls, || now.elapsed() < WINDOW)).await;
            is_polling.store(false, Ordering::Relaxed);
            polled
        };
        // The last polls can wait for seconds, which the work that is due uses too.
        let has_time = || now.elapsed() < WINDOW || is_polling.load(Ordering::Relaxed);
        let (polled, ended, returned) = tokio::join!(
            polling,
            Priority::Due.scope(run_while(endings, has_time)),
            Priority::Due.scope(run_while(returns, has_time)),
        );

        let left = overdue[ended.len()..].iter().map(|open| open.id.show());
        let unfinished = left.chain(refunds[returned.len()..].iter().map(|id| id.show())).collect();
        for (id, is_stuck) in polled.into_iter().chain(ended) {
            self.payments.looked(id, now);
            self.stuck_payments.remove(&id);
            self.stuck_payments.extend(is_stuck.then_some(id));
        }
        for (id, is_stuck) in returned {
            self.refunds.looked(id, now);
            self.stuck_refunds.remove(&id);
            self.stuck_refunds.extend(is_stuck.then_some(id));
        }
        unfinished
    }

    /// Lets later features complete their own open work in the show.
    async fn finish(&self, show: ShowId) {
        report(&show, self.app.hooks.show_reconciled(&self.app, show).await.map_err(Into::into));
    }

    /// Finds the open payments and refunds of a show. Leading the show also ends its expired holds. If another
    /// process leads it, that process handles them.
    async fn look(&self, show: ShowId) -> OpenWork {
        let handle = match self.app.engine.leaders.get(show).await {
            Ok(handle) => handle,
            Err(why) => {
                report(&show, Err(why.into()));
                return OpenWork { show, payments: Vec::new(), refunds: Vec::new(), is_called_off: false };
            }
        };
        let late = clock::now() - LATE;
        handle.read(|state| {
            let Waiting { payments, refunds, called_off } = waiting(state, late);
            let refunds = refunds.iter().filter_map(|id| Some((*id, state.refunds.get(id)?.at.time())));
            let payments = payments.into_iter().filter_map(|id| {
                let payment = state.payments.get(&id)?;
                Some(OpenPayment { id, deadline: payment_deadline(state, &payment) })
            });
            OpenWork {
                show,
                payments: payments.collect(),
                refunds: refunds.collect(),
                is_called_off: called_off,
            }
        })
    }

    /// Returns the payment if it is stuck: its state at the provider is unknown, or it stays open after its deadline. A
    /// payment that waits for the customer is not stuck.
    pub(super) async fn settle(&self, id: PaymentId) -> Option<PaymentId> {
        let is_overdue = async {
            let handle = self.app.engine.leaders.get(id.show()).await?;
            let payment = handle.read(|show| show.payments.get(&id).map(WithId::to_owned));
            let Some(payment) = payment.filter(|payment| payment.is_open()) else { return Ok(false) };
            let now = clock::now();
            let handle = saga::settle(&self.app, &handle, &payment, now).await?.handle;
            Ok(handle.read(|show| {
                let payment = show.payments.get(&id);
                payment.is_some_and(|payment| payment.is_open() && payment_deadline(show, &payment) <= now)
            }))
        };
        let is_overdue: Result<bool, saga::SettlementError> = is_overdue.await;
        let is_stuck = !matches!(is_overdue, Ok(false));
        report(&id, is_overdue.map(drop));
        is_stuck.then_some(id)
    }

    /// Returns the refund if it is stuck: its state at the provider is unknown, or it has been pending for too long.
    pub(super) async fn execute_refund(&self, id: RefundId, now: Timestamp) -> Option<RefundId> {
        let is_overdue = async {
            let handle = self.app.engine.leaders.get(id.show()).await?;
            saga::execute_refund(&self.app, &handle, id, true).await?;
            Ok(handle.read(|show| {
                let refund = show.refunds.get(&id);
                refund.is_some_and(|refund| refund.is_open() && refund.at.time() + LONGEST_REFUND <= now)
            }))
        };
        let is_overdue: Result<bool, saga::SettlementError> = is_overdue.await;
        let is_stuck = !matches!(is_overdue, Ok(false));
        report(&id, is_overdue.map(drop));
        is_stuck.then_some(id)
    }
}

/// What the reconciler found in a show.
struct OpenWork {
    show: ShowId,
    payments: Vec<OpenPayment>,
    /// Each with the time of its start.
    refunds: Vec<(RefundId, Timestamp)>,
    /// The show is canceled, but some reservations are not.
    is_called_off: bool,
}

#[derive(Clone, Copy)]
struct OpenPayment {
    id: PaymentId,
    deadline: Timestamp,
}

fn report(what: &impl std::fmt::Display, result: Result<(), saga::SettlementError>) {
    match result {
        // Another region owns the show, and its reconciler handles it.
        Ok(()) | Err(saga::SettlementError::Leader(LeaderError::NotOwner { .. })) => {}
        Err(why) => tracing::warn!(%what, %why, "cannot settle now, will retry"),
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    #[tokio::test]
    async fn the_jobs_that_have_begun_end_and_the_others_are_left() {
        let ended = &Cell::new(0);
        let job = |number| async move {
            ended.set(ended.get() + 1);
            number
        };
        let mut results = run_while((0..100).map(job).collect(), || ended.get() < 3).await;
        results.sort_unstable();
        assert_eq!(results, Vec::from_iter(0..10));
    }
}
