//! Runs the sagas of [`domain::work`], and answers the calls with which they reach other journals.
//!
//! Invariant: nothing here chooses a step. What a run leaves undone stays pending in its journal, for the reconciler.

pub mod baskets;
pub mod book;
mod driver;
mod exchanges;
pub mod gift_orders;
mod under_way;

use std::time::Duration;

use common::telemetry::{Span, SpanKind, Trace, in_trace};
use common::{PaymentId, ShowId};
use domain::exchange::{PutBack, Take};
use domain::work::{Job, Runner, Trigger, started_jobs};
use domain::{CommandRecord, JournalState, Refusal};
use engine::leaders::{CommandResult, Handle, LeaderError, View};
use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;

pub use self::driver::{Driver, SagaError};
pub use self::under_way::UnderWay;
use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::forward::route;

pub const FEATURE: Feature = Feature {
    calls: &[
        route::<book::BookCall>(),
        route::<Take>(),
        route::<PutBack>(),
        route::<baskets::Execute>(),
        route::<baskets::DayCall>(),
        route::<gift_orders::Execute>(),
    ],
    state: |state| state.add(UnderWay::default()),
    ..Feature::NONE
};

/// How long a list of jobs begins calls to the provider, whose rate limit can make them wait. The rest stays pending.
pub const WINDOW: Duration = Duration::from_secs(8);

/// Runs the jobs that a committed command has started, one after the other.
pub fn follow_up<'a>(
    app: &'a App,
    handle: &Handle<impl View>,
    group: &'a CommandRecord,
    is_repeated: bool,
) -> BoxFuture<'a, ()> {
    let trigger = if is_repeated { Trigger::Resumed } else { Trigger::Started };
    Box::pin(in_turn(app, handle.untyped(), started_jobs(&group.events), trigger, group.trace.as_deref()))
}

async fn in_turn(
    app: &App,
    handle: Handle<JournalState>,
    jobs: Vec<Job>,
    trigger: Trigger,
    trace: Option<&str>,
) {
    for job in jobs {
        let attempt = Driver::new(app, &handle).attempt(job, trigger);
        if let Job::Refund(_) = job {
            let span = Span::child("refund", SpanKind::Internal, trace);
            if !in_trace(Trace::for_export(span.as_ref().map(Span::header).as_deref()), attempt).await {
                Span::end(span, None);
            }
        } else {
            attempt.await;
        }
    }
}

fn in_background(app: &App, handle: &Handle<JournalState>, jobs: Vec<Job>) {
    let (app, handle) = (app.clone(), handle.clone());
    tokio::spawn(async move { in_turn(&app, handle, jobs, Trigger::Started, None).await });
}

/// Begins to cancel the orders of a show whose cancellation this process has committed.
pub fn cancel_show(app: &App, show: ShowId) {
    if let Some(handle) = app.engine.leaders.journal_if_led(show.into()) {
        in_background(app, &handle, vec![Job::CancelShow]);
    }
}

/// Cancels a pending payment at the provider, because the customer tries another way to pay, or wants other seats.
/// Returns whether the payment has an outcome now. It may be that the payment has just succeeded.
pub async fn give_up(app: &App, handle: &Handle<impl View>, id: PaymentId) -> bool {
    // A request of this process is charging the payment at the moment.
    let Some(_under_way) = app.state::<UnderWay>().begin(id) else { return false };
    let mut driver = Driver::new(app, handle);
    let has_ended = |sales: &domain::Sales| sales.payments.get(&id).is_some_and(|payment| !payment.is_open());
    report(id, driver.run(Runner::new(Job::Payment(id), Trigger::GiveUp)).await).is_some()
        && driver.sales().is_ok_and(|handle| handle.read(has_ended))
}

/// Logs why a job stays pending.
pub fn report<T>(job: impl std::fmt::Debug, result: Result<T, impl Into<SagaError>>) -> Option<T> {
    match result.map_err(Into::into) {
        Ok(value) => return Some(value),
        // Another region owns the journal, and its reconciler handles it.
        Err(SagaError::Leader(LeaderError::NotOwner { .. })) => {}
        Err(why) => tracing::warn!(?job, %why, "cannot settle now, will retry"),
    }
    None
}

/// The result of a command that follows from one which another leader has accepted.
fn decided<H>(executed: (H, CommandResult)) -> Result<(H, CommandResult), LeaderError> {
    match executed {
        // Not a decision of the journal: this process has not received the platform version yet.
        (_, CommandResult::Refused { refusal: Refusal::UpgradeNotFinished, .. }) => {
            Err(LeaderError::Unavailable("the platform version is not known yet".into()))
        }
        executed => Ok(executed),
    }
}

/// Runs eight jobs at a time, in their order, and begins no more once `has_time` is false.
pub async fn run_while<F: Future>(jobs: Vec<F>, has_time: impl Fn() -> bool) -> Vec<F::Output> {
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
