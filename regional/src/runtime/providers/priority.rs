//! Whether somebody waits for the calls to the provider. A provider with a rate limit delays the other calls.
//!
//! The priority belongs to the task, because requests and background work share all steps of a payment.

tokio::task_local! {
    static PRIORITY: Priority;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Priority {
    /// A request or a webhook waits for the call. This is the default.
    Customer,
    /// Background work that must be done: releasing seats, refunds, and what staff have asked for.
    Due,
    /// Reads that mostly find nothing new. `processes`: how many make them, in all regions.
    Routine { processes: usize },
}

impl Priority {
    /// Runs `work`, whose calls have this priority.
    pub fn scope<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        PRIORITY.scope(self, work)
    }

    pub(super) fn current() -> Self {
        PRIORITY.try_with(|priority| *priority).unwrap_or(Self::Customer)
    }
}
