//! The reconciler of open payments, refunds and reservations. It completes what was left behind after a process
//! crashed or while the provider was unavailable, and it ends expired reservations of shows that no process leads.
//! Its only input is the read models, and it does the same after a crash as at any other time.

use std::collections::HashSet;
use std::time::{Duration, Instant};

use common::{PaymentId, RefundId, ShowId};
use engine::leaders::{CommandResult, LeaderError};
use futures::StreamExt;
use jiff::{SignedDuration, Timestamp};
use show::steps::{Waiting, payment_deadline, waiting};
use show::{Command, CommandRequest, Event, WithId};
use tokio_util::sync::CancellationToken;

use super::pacing::Pacing;
use super::{owed, saga};
use crate::app::App;

const PERIOD: Duration = Duration::from_secs(2);

/// Owed money is counted once in this many passes.
const PASSES_BETWEEN_COUNTS: u32 = 15;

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
        let refunds = group.events.iter().filter_map(Event::started_refund).collect::<Vec<_>>();
        futures::stream::iter(refunds)
            .for_each_concurrent(8, async |refund| {
                report(&refund, saga::execute_refund(&app, &handle, refund, false).await)
            })
            .await;
    }
}

pub struct Reconciler {
    app: App,
    shows: Pacing<ShowId>,
    refunds: Pacing<RefundId>,
    stuck_payments: HashSet<PaymentId>,
    stuck_refunds: HashSet<RefundId>,
}

impl Reconciler {
    pub fn new(app: App) -> Self {
        let (shows, refunds) = (Pacing::new(LONGEST_PAUSE), Pacing::new(LONGEST_PAUSE_OF_REFUND));
        Self { app, shows, refunds, stuck_payments: HashSet::new(), stuck_refunds: HashSet::new() }
    }

    /// Runs until `stop` is cancelled.
    pub async fn run(mut self, stop: CancellationToken) {
        let mut period = tokio::time::interval(PERIOD);
        let mut passes = 0_u32;
        loop {
            tokio::select! {
                () = stop.cancelled() => return,
                _ = period.tick() => {}
            }
            if let Err(error) = self.pass().await {
                tracing::warn!(error = %format!("{error:#}"), "reconciliation failed, will retry");
            }
            if passes.is_multiple_of(PASSES_BETWEEN_COUNTS)
                && let Err(error) = owed::count(&self.app).await
            {
                tracing::warn!(error = %format!("{error:#}"), "cannot count owed money, will retry");
            }
            passes = passes.wrapping_add(1);
        }
    }

    async fn pass(&mut self) -> anyhow::Result<()> {
        let rows = self.app.pool.get().await?.query(TO_ATTEND, &[]).await?;
        let (now, time) = (Instant::now(), Timestamp::now());
        let open_for = |since: Timestamp| time.duration_since(since).unsigned_abs();
        let listed = rows.iter().map(|row| (ShowId(row.get(0)), row.get::<_, Timestamp>(1)));
        let listed: Vec<_> = listed.filter(|(show, _)| self.app.engine.owns(*show)).collect();
        let due = listed.iter().filter(|(show, since)| self.shows.is_due(show, open_for(*since), now));
        let due: Vec<ShowId> = due.map(|(show, _)| *show).take(AT_ONCE).collect();
        let looks: Vec<_> = due.iter().map(|show| self.look(*show)).collect();
        let found: Vec<OpenWork> = futures::stream::iter(looks).buffer_unordered(8).collect().await;
        due.into_iter().for_each(|show| self.shows.looked(show, now));

        let payments: Vec<PaymentId> = found.iter().flat_map(|found| &found.payments).copied().collect();
        let refunds = found.iter().flat_map(|found| &found.refunds);
        // After a pause of ten minutes, a single failed call would have raised the alert.
        let refunds = refunds.filter(|(id, since)| {
            self.stuck_refunds.contains(id) || self.refunds.is_due(id, open_for(*since), now)
        });
        let refunds: Vec<RefundId> = refunds.map(|(id, _)| *id).collect();
        refunds.iter().for_each(|id| self.refunds.looked(*id, now));
        self.shows.forget_closed(now);
        self.refunds.forget_closed(now);
        let settling: Vec<_> = payments.into_iter().map(|id| self.settle(id)).collect();
        let stuck: Vec<Option<PaymentId>> =
            futures::stream::iter(settling).buffer_unordered(8).collect().await;

        let listed: HashSet<ShowId> = listed.into_iter().map(|(show, _)| show).collect();
        let looked: HashSet<ShowId> = found.iter().map(|found| found.show).collect();
        let is_unchanged = |show: ShowId| listed.contains(&show) && !looked.contains(&show);
        self.stuck_payments.retain(|id| is_unchanged(id.show()));
        self.stuck_payments.extend(stuck.into_iter().flatten());

        let executing: Vec<_> = refunds.into_iter().map(|id| self.execute_refund(id, time)).collect();
        let stuck: Vec<Option<RefundId>> =
            futures::stream::iter(executing).buffer_unordered(8).collect().await;
        self.stuck_refunds.retain(|id| is_unchanged(id.show()));
        self.stuck_refunds.extend(stuck.into_iter().flatten());
        self.app.metrics.pending(self.stuck_payments.len(), self.stuck_refunds.len());

        let looked_at: Vec<ShowId> = found.iter().map(|found| found.show).collect();
        futures::stream::iter(looked_at).for_each_concurrent(8, |show| self.return_vouchers(show)).await;
        let called_off: Vec<ShowId> =
            found.iter().filter(|found| found.is_called_off).map(|found| found.show).collect();
        let shows = futures::stream::iter(called_off);
        shows.for_each_concurrent(4, |show| cancel_remaining(self.app.clone(), show)).await;
        Ok(())
    }

    async fn return_vouchers(&self, show: ShowId) {
        let settled = crate::gift_codes::redemptions::settle(&self.app, show, Timestamp::now()).await;
        report(&show, settled.map_err(Into::into));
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
        let late = Timestamp::now() - LATE;
        handle.read(|state| {
            let Waiting { payments, refunds, called_off } = waiting(state, late);
            let refunds = refunds.iter().filter_map(|id| Some((*id, state.refunds.get(id)?.at.time())));
            OpenWork { show, payments, refunds: refunds.collect(), is_called_off: called_off }
        })
    }

    /// Returns the payment if it is stuck: its state at the provider is unknown, or it stays open after its deadline. A
    /// payment that waits for the customer is not stuck.
    pub(super) async fn settle(&self, id: PaymentId) -> Option<PaymentId> {
        let is_overdue = async {
            let handle = self.app.engine.leaders.get(id.show()).await?;
            let payment = handle.read(|show| show.payments.get(&id).map(WithId::to_owned));
            let Some(payment) = payment.filter(|payment| payment.is_open()) else { return Ok(false) };
            let now = Timestamp::now();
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
    payments: Vec<PaymentId>,
    /// Each with the time of its start.
    refunds: Vec<(RefundId, Timestamp)>,
    /// The show is canceled, but some reservations are not.
    is_called_off: bool,
}

fn report(what: &impl std::fmt::Display, result: Result<(), saga::SettlementError>) {
    match result {
        // Another region owns the show, and its reconciler handles it.
        Ok(()) | Err(saga::SettlementError::Leader(LeaderError::NotOwner { .. })) => {}
        Err(why) => tracing::warn!(%what, %why, "cannot settle now, will retry"),
    }
}
