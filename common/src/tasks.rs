//! The driver of background tasks. A task is one function without input that does whatever is due: a pass. The driver
//! gives it its period, wake-ups, pauses after failures, a log line for each failure, and metrics.
//!
//! Invariant: the passes of a [`Task`] never overlap and are never interrupted, and a wake-up during a pass causes
//! another pass.

use std::sync::{Arc, LazyLock};
use std::time::Duration;

use futures::future::BoxFuture;
use prometheus::{IntCounterVec, IntGaugeVec, register_int_counter_vec, register_int_gauge_vec};
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use crate::backoff::Backoff;
use crate::clock;

struct Metrics {
    last_success: IntGaugeVec,
    failures: IntCounterVec,
}

/// Shared by all services of a process, of which tests run several.
static METRICS: LazyLock<Metrics> = LazyLock::new(|| Metrics {
    last_success: register_int_gauge_vec!(
        "marquee_task_last_success_timestamp_seconds",
        "When a background task last completed a pass, in Unix time; 0 before the first.",
        &["task"]
    )
    .expect("the name is valid and registered once"),
    failures: register_int_counter_vec!(
        "marquee_task_failures_total",
        "Passes of a background task that failed.",
        &["task"]
    )
    .expect("the name is valid and registered once"),
});

/// Lets a handler wake a task without depending on it. If several tasks share it, one of them wakes.
#[derive(Clone, Debug, Default)]
pub struct Wake(Arc<Notify>);

impl Wake {
    pub fn wake(&self) {
        self.0.notify_one();
    }

    pub async fn notified(&self) {
        self.0.notified().await;
    }
}

/// When a task runs.
#[derive(Clone, Debug)]
#[must_use]
pub struct Task {
    name: &'static str,
    period: Duration,
    is_delayed: bool,
    is_quiet: bool,
    is_steady: bool,
    wake: Wake,
    backoff: Option<Backoff>,
}

impl Task {
    /// A task that runs at once, and then `period` after the end of each pass. `name` labels its metrics and log lines.
    pub fn every(name: &'static str, period: Duration) -> Self {
        Self {
            name,
            period,
            is_delayed: false,
            is_quiet: false,
            is_steady: false,
            wake: Wake::default(),
            backoff: None,
        }
    }

    /// The first pass waits for the period too.
    pub fn delayed(self) -> Self {
        Self { is_delayed: true, ..self }
    }

    pub fn woken_by(self, wake: &Wake) -> Self {
        Self { wake: wake.clone(), ..self }
    }

    /// After a failure these pauses replace the period, and a wake-up does not shorten them.
    pub fn backoff(self, backoff: Backoff) -> Self {
        Self { backoff: Some(backoff), ..self }
    }

    /// The task keeps its period in an idle [solo](crate::solo) process too.
    pub fn steady(self) -> Self {
        Self { is_steady: true, ..self }
    }

    /// Failures are expected, and are logged at the level `debug`.
    pub fn quiet(self) -> Self {
        Self { is_quiet: true, ..self }
    }

    /// Runs passes until `stop` is cancelled.
    pub async fn run<F>(self, stop: &CancellationToken, mut pass: impl FnMut() -> F)
    where
        F: Future<Output = anyhow::Result<()>>,
    {
        let mut driver = Driver::new(self);
        while driver.is_due(stop).await {
            driver.record(pass().await);
        }
    }

    /// Like [`Self::run`], for passes that change a state. The future is boxed because the compiler cannot always prove
    /// that the future of an async closure is `Send`.
    pub async fn run_on<S>(
        self,
        stop: &CancellationToken,
        state: &mut S,
        mut pass: impl FnMut(&mut S) -> BoxFuture<'_, anyhow::Result<()>>,
    ) {
        let mut driver = Driver::new(self);
        while driver.is_due(stop).await {
            driver.record(pass(state).await);
        }
    }
}

pub(crate) struct Driver {
    task: Task,
    is_first: bool,
    failures_in_a_row: u32,
}

impl Driver {
    pub(crate) fn new(task: Task) -> Self {
        // A task that has never succeeded must have its series too.
        METRICS.last_success.with_label_values(&[task.name]);
        METRICS.failures.with_label_values(&[task.name]);
        Self { task, is_first: true, failures_in_a_row: 0 }
    }

    /// Waits for the next pass. False: `stop` is cancelled.
    pub(crate) async fn is_due(&mut self, stop: &CancellationToken) -> bool {
        if std::mem::take(&mut self.is_first) && !self.task.is_delayed {
            return !stop.is_cancelled();
        }
        let backoff = self.task.backoff.filter(|_| self.failures_in_a_row > 0);
        let pause = backoff.map_or(self.task.period, |backoff| backoff.pause(self.failures_in_a_row));
        tokio::select! {
            biased;
            () = stop.cancelled() => false,
            () = self.task.wake.notified(), if backoff.is_none() => true,
            () = tokio::time::sleep(pause), if self.failures_in_a_row > 0 || self.task.is_steady => true,
            () = crate::solo::pause(pause) => true,
        }
    }

    pub(crate) fn record(&mut self, result: anyhow::Result<()>) {
        let task = self.task.name;
        let Err(error) = result else {
            self.failures_in_a_row = 0;
            METRICS.last_success.with_label_values(&[task]).set(clock::system_now().as_second());
            return;
        };
        self.failures_in_a_row = self.failures_in_a_row.saturating_add(1);
        METRICS.failures.with_label_values(&[task]).inc();
        let error = format!("{error:#}");
        if self.task.is_quiet {
            tracing::debug!(task, error, "a background task failed, will retry");
        } else {
            tracing::warn!(task, error, "a background task failed, will retry");
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;
    use tokio::time::timeout;

    use super::*;

    const NEVER: Duration = Duration::from_secs(3_600);
    const SOON: Duration = Duration::from_millis(1);
    const PATIENCE: Duration = Duration::from_secs(30);

    fn is_due_at_once(driver: &mut Driver) -> bool {
        driver.is_due(&CancellationToken::new()).now_or_never().is_some()
    }

    #[tokio::test]
    async fn passes_repeat_after_failures_until_the_stop_and_are_measured() {
        let (stop, mut passes) = (CancellationToken::new(), 0);
        let started = clock::system_now().as_second();
        let task = Task::every("repeats", SOON).run_on(&stop, &mut passes, |passes| {
            let stop = stop.clone();
            Box::pin(async move {
                *passes += 1;
                anyhow::ensure!(*passes > 2, "too early");
                stop.cancel();
                tokio::task::yield_now().await;
                Ok(())
            })
        });
        timeout(PATIENCE, task).await.unwrap();
        assert_eq!(passes, 3);
        assert_eq!(METRICS.failures.with_label_values(&["repeats"]).get(), 2);
        assert!(METRICS.last_success.with_label_values(&["repeats"]).get() >= started);
    }

    #[tokio::test]
    async fn a_wake_up_during_a_pass_causes_another() {
        let (stop, wake, mut passes) = (CancellationToken::new(), Wake::default(), 0);
        let task = Task::every("woken", NEVER).woken_by(&wake).run(&stop, || {
            passes += 1;
            if passes == 1 {
                wake.wake()
            } else {
                stop.cancel()
            }
            async { Ok(()) }
        });
        timeout(PATIENCE, task).await.unwrap();
        assert_eq!(passes, 2);
    }

    #[tokio::test]
    async fn only_a_delayed_task_waits_before_its_first_pass() {
        assert!(is_due_at_once(&mut Driver::new(Task::every("first", NEVER))));
        assert!(!is_due_at_once(&mut Driver::new(Task::every("first", NEVER).delayed())));
    }

    #[tokio::test]
    async fn a_wake_up_does_not_shorten_the_backoff() {
        let wake = Wake::default();
        let task = Task::every("failing", NEVER).delayed().woken_by(&wake);
        let mut driver = Driver::new(task.backoff(Backoff::new(NEVER, NEVER)));
        driver.record(Err(anyhow::anyhow!("away")));
        wake.wake();
        assert!(!is_due_at_once(&mut driver));
        driver.record(Ok(()));
        assert!(is_due_at_once(&mut driver));
    }

    #[tokio::test]
    async fn the_backoff_replaces_the_period() {
        let mut driver =
            Driver::new(Task::every("retried", NEVER).delayed().backoff(Backoff::new(SOON, SOON)));
        driver.record(Err(anyhow::anyhow!("away")));
        assert!(timeout(PATIENCE, driver.is_due(&CancellationToken::new())).await.unwrap());
    }
}
