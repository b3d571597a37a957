//! The runner, which knows no particular saga and no kind of journal.

use std::ops::ControlFlow::{self, Break, Continue};

use jiff::Timestamp;
use types::{JournalId, RefundId};

use super::{Fault, Job, Reply, Step, StepResult};
use crate::Sales;

/// What is left of a saga: its result, or a step and the function that takes the step's result. `?` ends the run, and
/// leaves the job pending.
pub(super) type Saga = Result<ControlFlow<Reply, (Step, Continuation)>, Fault>;
pub struct Continuation(Box<Rest>);
type Rest = dyn FnOnce(StepResult, &Env<'_>) -> Saga + Send;

pub(super) const DONE: Saga = Ok(Break(Reply::Done));

impl Step {
    pub(super) fn then(self, rest: impl FnOnce(StepResult, &Env<'_>) -> Saga + Send + 'static) -> Saga {
        Ok(Continue((self, Continuation(Box::new(rest)))))
    }

    /// The saga ends with this step.
    pub(super) fn last(self) -> Saga {
        self.then(|result, _| result.map(Break))
    }
}

/// Why a job is run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trigger {
    /// This process has just committed its start, so no step was made yet.
    Started,
    /// Any of its steps may have been made.
    Resumed,
    /// A payment may have changed at the provider.
    Hint,
    /// The customer abandons a payment.
    GiveUp,
}

/// A committed state that has jobs.
pub trait Source {
    /// What the sagas of payments and refunds read.
    fn as_sales(&self) -> Option<&Sales>;

    /// It has no step if the job is not open.
    fn saga(&self, job: Job, trigger: Trigger, env: &Env<'_>) -> Saga;
}

/// What a saga may use to choose its next step.
pub struct Env<'a> {
    /// The saga's own journal, not older than its last step there. [`Runner::basket`] needs none.
    pub journal: Option<&'a dyn Source>,
    pub now: Timestamp,
    /// The platform version.
    pub version: u32,
    /// New random numbers for each step: one for the ids of refunds, one for those of tickets.
    pub chance: [u32; 2],
    /// The number of orders of a canceled show that one command cancels.
    pub batch: usize,
}

impl Env<'_> {
    pub(super) fn sales(&self) -> Result<&Sales, Fault> {
        self.journal.and_then(Source::as_sales).ok_or(Fault::Unreachable)
    }

    pub(super) fn saga(&self, job: Job, trigger: Trigger) -> Saga {
        self.journal.ok_or(Fault::Unreachable)?.saga(job, trigger, self)
    }

    pub(super) fn refund_id(&self, journal: JournalId) -> RefundId {
        RefundId::new(journal, self.now, self.chance[0])
    }
}

/// One run of a saga.
pub struct Runner(Option<Continuation>);

impl Runner {
    pub fn new(job: Job, trigger: Trigger) -> Self {
        Self::of(move |env| env.saga(job, trigger))
    }

    pub(super) fn of(saga: impl FnOnce(&Env<'_>) -> Saga + Send + 'static) -> Self {
        Self(Some(Continuation(Box::new(|_, env| saga(env)))))
    }

    /// Takes the result of the last step, at first [`Reply::Done`]. Returns the next step, or how the run has ended.
    pub fn next(&mut self, last: StepResult, env: &Env<'_>) -> ControlFlow<StepResult, Step> {
        match self.0.take().map_or(DONE, |rest| rest.0(last, env)) {
            Ok(Continue((step, rest))) => {
                self.0 = Some(rest);
                Continue(step)
            }
            Ok(Break(reply)) => Break(Ok(reply)),
            Err(fault) => Break(Err(fault)),
        }
    }
}

/// Runs `first` to its end, and then `second` with its reply.
pub(super) fn chain(
    first: Saga,
    env: &Env<'_>,
    second: impl FnOnce(Reply, &Env<'_>) -> Saga + Send + 'static,
) -> Saga {
    match first? {
        Break(reply) => second(reply, env),
        Continue((step, rest)) => step.then(|result, env| chain(rest.0(result, env), env, second)),
    }
}
