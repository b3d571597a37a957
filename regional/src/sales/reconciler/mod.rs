//! Runs the pending jobs that were left behind after a process crashed, or while the provider or another region was
//! unavailable. It decides only when a job is run, and does the same after a crash as at any other time.

mod pacing;

use std::collections::HashSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use common::tasks::Task;
use common::{JournalId, clock};
use domain::work::{Job, ProviderError, Reply, Runner, Trigger, payment_deadline};
use domain::{Aggregate, JournalState};
use engine::leaders::Handle;
use futures::StreamExt;
use futures::future::join_all;
use jiff::{SignedDuration, Timestamp};

use self::pacing::Pacing;
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::providers::Priority;
use crate::runtime::sagas::{Driver, SagaError, WINDOW, report, run_while};
use crate::sales::{gift_orders, payments};

pub const FEATURE: Feature =
    Feature { tasks: |app| drop(tokio::spawn(Reconciler::new(app.clone()).run())), ..Feature::NONE };

const PERIOD: Duration = Duration::from_secs(2);
/// The longest pauses between two looks at the same journal, and at the same refund, which can take days.
const LONGEST_PAUSE: Duration = Duration::from_secs(30);
const LONGEST_PAUSE_OF_REFUND: Duration = Duration::from_secs(600);
/// `attend_at` is the earliest time of a journal's pending jobs. The table also contains the journals of other regions.
const TO_ATTEND: &str = "
    SELECT show_id, attend_at FROM projected WHERE attend_at < now() ORDER BY attend_at LIMIT 10000";
const JOURNALS_PER_PASS: usize = 200;
/// One pass continues this many baskets, and as many gift orders, of a journal, so that others do not wait for long.
const JOBS_PER_JOURNAL: usize = 16;
/// Banks need up to ten business days for a refund.
const LONGEST_REFUND: SignedDuration = SignedDuration::from_hours(14 * 24);

/// An open payment or refund.
#[derive(Clone, Copy)]
struct Transfer {
    journal: JournalId,
    job: Job,
    since: Timestamp,
    deadline: Timestamp,
}

impl Transfer {
    fn of(state: &JournalState, job: Job) -> Option<Self> {
        let sales = state.sales()?;
        let (since, deadline) = match job {
            Job::Payment(id) => {
                let payment = sales.payments.get(&id).filter(|payment| payment.is_open())?;
                (payment.started_at.time(), payment_deadline(sales, &payment))
            }
            Job::Refund(id) => {
                let since = sales.refunds.get(&id).filter(|refund| refund.is_open())?.at.time();
                (since, since + LONGEST_REFUND)
            }
            _ => return None,
        };
        Some(Self { journal: sales.id(), job, since, deadline })
    }
}

pub struct Reconciler {
    app: App,
    journals: Pacing<JournalId>,
    /// It only orders the payments, which are due whenever their journal is.
    transfers: Pacing<Job>,
    stuck: HashSet<(JournalId, Job)>,
}

impl Reconciler {
    pub fn new(app: App) -> Self {
        let (journals, transfers) = (Pacing::new(LONGEST_PAUSE), Pacing::new(LONGEST_PAUSE_OF_REFUND));
        Self { app, journals, transfers, stuck: HashSet::new() }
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
        let listed = rows.iter().map(|row| (JournalId(row.get(0)), row.get::<_, Timestamp>(1)));
        let listed: Vec<_> = listed.filter(|(journal, _)| self.app.engine.owns(*journal)).collect();
        let due =
            listed.iter().filter(|(journal, since)| self.journals.is_due(journal, open_for(*since), now));
        let due: Vec<JournalId> = due.map(|(journal, _)| *journal).take(JOURNALS_PER_PASS).collect();

        let looks: Vec<_> = due.iter().map(|journal| look(&self.app, *journal)).collect();
        let open: Vec<Transfer> = futures::stream::iter(looks).buffer_unordered(8).concat().await;
        let mut unchanged: HashSet<JournalId> = listed.into_iter().map(|(journal, _)| journal).collect();
        for journal in &due {
            unchanged.remove(journal);
        }
        self.stuck
            .retain(|(journal, job)| unchanged.contains(journal) || open.iter().any(|open| open.job == *job));
        let (mut refunds, payments): (Vec<_>, _) =
            open.into_iter().partition(|open| matches!(open.job, Job::Refund(_)));
        // After a pause of ten minutes, a single failed call would have raised the alert.
        refunds.retain(|open| {
            self.is_stuck(open) || self.transfers.is_due(&open.job, open_for(open.since), now)
        });
        let unfinished = self.call_provider(payments, refunds, time).await;
        due.iter().filter(|id| !unfinished.contains(id)).for_each(|id| self.journals.looked(*id, now));
        self.journals.forget_closed(now);
        self.transfers.forget_closed(now);
        let stuck_refunds = self.stuck.iter().filter(|(_, job)| matches!(job, Job::Refund(_))).count();
        self.app.metrics.pending(self.stuck.len() - stuck_refunds, stuck_refunds);

        let (app, journals) = (&self.app, futures::stream::iter(due));
        journals.clone().for_each_concurrent(8, |journal| finish(app, journal, clock::now())).await;
        journals.for_each_concurrent(4, |journal| cancel_rest(app, journal)).await;
        Ok(())
    }

    fn is_stuck(&self, open: &Transfer) -> bool {
        self.stuck.contains(&(open.journal, open.job))
    }

    /// Settles as many payments and refunds as the window allows, those first that have waited longest for it. Returns
    /// the journals in which overdue payments or refunds are left.
    async fn call_provider(
        &mut self,
        mut payments: Vec<Transfer>,
        mut refunds: Vec<Transfer>,
        time: Timestamp,
    ) -> HashSet<JournalId> {
        // A stuck payment comes first, so that one failed call does not raise the alert.
        payments.sort_by_key(|open| (!self.is_stuck(open), self.transfers.last_look(&open.job)));
        refunds.sort_by_key(|open| self.transfers.last_look(&open.job));
        let (overdue, waiting): (Vec<_>, Vec<_>) =
            payments.into_iter().partition(|open| open.deadline <= time);
        let (app, now, is_polling) = (&self.app, Instant::now(), AtomicBool::new(true));
        let attempt = |Transfer { journal, job, .. }| async move {
            (journal, job, !settle(app, journal, job, clock::now()).await)
        };
        let [polls, endings, returns] =
            [&waiting, &overdue, &refunds].map(|all| Vec::from_iter(all.iter().copied().map(attempt)));
        let polling = async {
            let polled = payments::routine(app).scope(run_while(polls, || now.elapsed() < WINDOW)).await;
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
        let left = overdue[ended.len()..].iter().chain(&refunds[returned.len()..]);
        for (journal, job, is_stuck) in [polled, ended, returned].concat() {
            self.transfers.looked(job, now);
            self.stuck.remove(&(journal, job));
            self.stuck.extend(is_stuck.then_some((journal, job)));
        }
        left.map(|open| open.journal).collect()
    }
}

/// A job of the last entry is due even if that entry is newer than `now`.
fn due_jobs(state: &JournalState, now: Timestamp) -> Vec<Job> {
    state.pending().filter(|(at, _)| *at <= now.max(state.last_at())).map(|(_, job)| job).collect()
}

/// Leading the journal also ends its expired holds. If another process leads it, that process has its jobs.
async fn look(app: &App, journal: JournalId) -> Vec<Transfer> {
    let Some(handle) = report(journal, app.engine.leaders.journal(journal).await) else { return Vec::new() };
    handle.read(|state| {
        due_jobs(state, clock::now()).into_iter().filter_map(|job| Transfer::of(state, job)).collect()
    })
}

fn driver<'a>(app: &'a App, handle: &Handle<JournalState>, job: Job, now: Timestamp) -> Driver<'a> {
    let mut driver = Driver::new(app, handle);
    driver.not_before = now;
    if let Job::GiftCard(order) | Job::GiftMail(order) = job {
        driver.callers_step = Some(Box::pin(async move {
            let is_mailed = gift_orders::mail(app, order).await;
            is_mailed.map(Reply::Granted).map_err(|problem| ProviderError::Unknown(problem.detail))
        }));
    }
    driver
}

/// Continues a payment or refund. False if it is stuck: its state at the provider is unknown, or it stays open after its
/// deadline. A payment that waits for the customer is not stuck.
pub async fn settle(app: &App, journal: JournalId, job: Job, now: Timestamp) -> bool {
    let still_open = async {
        let mut driver = driver(app, &app.engine.leaders.journal(journal).await?, job, now);
        driver.run(Runner::new(job, Trigger::Resumed)).await?;
        Ok::<_, SagaError>(driver.leader()?.read(|state| Transfer::of(state, job)))
    };
    report(job, still_open.await).is_some_and(|open| open.is_none_or(|open| open.deadline > now))
}

/// Runs the due jobs that mostly wait for other journals, and not for the provider.
pub async fn finish(app: &App, journal: JournalId, now: Timestamp) {
    let Some(handle) = app.engine.leaders.journal_if_led(journal) else { return };
    let (mut baskets, mut gifts, mut vouchers) = (Vec::new(), Vec::new(), Vec::new());
    for job in handle.read(|state| due_jobs(state, now)) {
        match job {
            Job::Basket(_) => baskets.push(job),
            Job::GiftCard(_) | Job::GiftMail(_) | Job::GiftReversal(..) => gifts.push(job),
            Job::Voucher(_) => vouchers.push(job),
            Job::ExpireHolds | Job::Payment(_) | Job::Refund(_) | Job::CancelShow => {}
        }
    }
    let attempt = |job| driver(app, &handle, job, now).attempt(job, Trigger::Resumed);
    for mut jobs in [baskets, gifts] {
        // Neither mails that wait for `global` nor a stuck job may keep the others from their turn.
        jobs.sort_by_cached_key(|job| (matches!(job, Job::GiftMail(_)), rand::random::<u32>()));
        join_all(jobs.into_iter().take(JOBS_PER_JOURNAL).map(attempt)).await;
    }
    // They all need the same book.
    for job in vouchers {
        if !attempt(job).await {
            break;
        }
    }
}

async fn cancel_rest(app: &App, journal: JournalId) {
    let Some(handle) = app.engine.leaders.journal_if_led(journal) else { return };
    if handle.read(|state| due_jobs(state, clock::now())).contains(&Job::CancelShow) {
        Driver::new(app, &handle).attempt(Job::CancelShow, Trigger::Resumed).await;
    }
}
