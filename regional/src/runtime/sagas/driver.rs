//! Carries out the steps of a [`Runner`].

use std::ops::ControlFlow::{self, Break, Continue};
use std::time::Instant;

use common::telemetry::Span;
use common::{BookId, clock};
use domain::work::{
    Call, Env, Fault, Job, Pace, ProviderError, RefundCall, Reply, Runner, Source, Step, StepResult, Trigger,
};
use domain::{Aggregate, CommandRequest, JournalState, Outcome, Sales, SalesCommand};
use engine::leaders::{CommandResult, Handle, LeaderError, View};
use futures::future::BoxFuture;
use jiff::Timestamp;

use super::book::BookCall;
use super::{WINDOW, baskets, decided, gift_orders, in_background, in_turn, report, run_while};
use crate::runtime::app::App;
use crate::runtime::forward;
use crate::runtime::providers::{ChargeOptions, Priority, Target};

/// The number of reservations of a canceled show that one journal entry cancels.
const CANCELED_AT_ONCE: usize = 200;

/// Why a job cannot be completed now.
#[derive(Debug, thiserror::Error)]
pub enum SagaError {
    #[error(transparent)]
    Leader(#[from] LeaderError),
    #[error(transparent)]
    Provider(#[from] ProviderError),
    #[error("{0}")]
    Refused(String),
    #[error("the database: {0}")]
    Database(anyhow::Error),
}

pub struct Driver<'a> {
    app: &'a App,
    /// The leader that has executed the last command in the saga's own journal.
    leader: Option<Handle<JournalState>>,
    first_batch_at: Option<Instant>,
    /// The time at which the job was found due. The saga sees no earlier one.
    pub not_before: Timestamp,
    /// The cashier's address, for the audit log.
    pub from: Option<String>,
    pub return_url: Option<&'a str>,
    /// Set by the run: the page on which the customer continues the payment, if that is still open.
    pub action_url: Option<String>,
    /// Awaited for [`Step::Prepare`] or [`Step::MailGift`]. They read the catalogue, so the caller supplies them.
    pub callers_step: Option<BoxFuture<'a, Result<Reply, ProviderError>>>,
}

impl<'a> Driver<'a> {
    pub fn new(app: &'a App, handle: &Handle<impl View>) -> Self {
        Self { leader: Some(handle.untyped()), ..Self::remote(app) }
    }

    /// For a saga whose journal another process may lead.
    pub(super) fn remote(app: &'a App) -> Self {
        Self {
            app,
            leader: None,
            first_batch_at: None,
            not_before: Timestamp::MIN,
            from: None,
            return_url: None,
            action_url: None,
            callers_step: None,
        }
    }

    /// The leader whose state has the steps so far.
    pub fn leader(&self) -> Result<Handle<JournalState>, LeaderError> {
        self.leader.clone().ok_or(LeaderError::NoJournal)
    }

    pub fn sales(&self) -> Result<Handle<Sales>, LeaderError> {
        self.leader()?.narrow::<Sales>()
    }

    /// Returns whether the run has ended without a fault.
    pub async fn attempt(mut self, job: Job, trigger: Trigger) -> bool {
        report(job, self.run(Runner::new(job, trigger)).await).is_some()
    }

    /// Boxed, because steps run further sagas.
    pub fn run(&mut self, mut runner: Runner) -> BoxFuture<'_, Result<Reply, SagaError>> {
        Box::pin(async move {
            let (mut last, mut cause) = (Ok(Reply::Done), LeaderError::NoJournal);
            loop {
                let step = match self.next(&mut runner, last) {
                    Continue(step) => step,
                    Break(Ok(reply)) => return Ok(baskets::report_refusal(reply)),
                    Break(Err(Fault::Provider(error))) => return Err(error.into()),
                    Break(Err(Fault::Refused(why))) => return Err(SagaError::Refused(why)),
                    Break(Err(Fault::Unreachable | Fault::Gone)) => return Err(cause.into()),
                };
                last = self.perform(step).await.map_err(|error| match error {
                    SagaError::Leader(error) => {
                        cause = error;
                        let is_gone = matches!(cause, LeaderError::NoJournal | LeaderError::Archived);
                        if is_gone { Fault::Gone } else { Fault::Unreachable }
                    }
                    SagaError::Provider(error) => Fault::Provider(error),
                    SagaError::Refused(_) | SagaError::Database(_) => Fault::Refused(error.to_string()),
                });
            }
        })
    }

    pub fn next(&self, runner: &mut Runner, last: StepResult) -> ControlFlow<StepResult, Step> {
        let (now, version) = (clock::now().max(self.not_before), self.app.view.version());
        let env = Env { journal: None, now, version, chance: rand::random(), batch: CANCELED_AT_ONCE };
        match &self.leader {
            Some(own) => {
                own.read(|state| runner.next(last, &Env { journal: Some(state as &dyn Source), ..env }))
            }
            None => runner.next(last, &env),
        }
    }

    pub async fn perform(&mut self, step: Step) -> Result<Reply, SagaError> {
        let (app, provider) = (self.app, &self.app.provider);
        Ok(match step {
            Step::Sales(command) => self.settle(command).await?,
            Step::Show { command, by } => {
                let journal = self.leader()?.read(JournalState::id);
                let request = CommandRequest { by, ..CommandRequest::new(command) };
                self.committed(decided(app.engine.leaders.dispatch(journal, request).await?)?)?
            }
            Step::Prepare(_) | Step::MailGift(_) => {
                let missing = || ProviderError::Unknown("the caller does not make this step".into());
                let reply = self.callers_step.take().ok_or_else(missing)?.await?;
                if let Reply::Prepared(prepared) = &reply {
                    self.action_url.clone_from(&prepared.action_url);
                }
                reply
            }
            Step::Charge { call, payment, amount } => {
                let (target, token) = (Target::from(&payment), payment.token().unwrap_or_default());
                let options = ChargeOptions { token, return_url: self.return_url };
                let charge = match call {
                    Call::Charge => provider.charge(target, amount, options).await.map(Some),
                    Call::Find => provider.find(target).await,
                    Call::Cancel => provider.cancel(target, amount).await,
                };
                if let Err(error) = &charge {
                    tracing::warn!(payment = %payment.id, ?call, %error, "a call to the provider failed");
                }
                self.action_url = charge.as_ref().ok().and_then(|charge| charge.as_ref()?.action_url.clone());
                Reply::Charge(charge?)
            }
            Step::Refund { call, refund } => {
                let target = Target { id: refund.payment, reference: refund.reference.as_deref() };
                Reply::Refund(match call {
                    RefundCall::Send => Some(provider.refund(refund.id, target, refund.amount).await?),
                    RefundCall::Find => provider.find_refund(refund.id, target).await?,
                })
            }
            Step::Pause(pause) => {
                tokio::time::sleep(pause).await;
                Reply::Done
            }
            Step::Book(book, command) => {
                ask(app, book, BookCall::Execute { command, by: None, from: None }).await?
            }
            Step::FindDebit(book, payment) => ask(app, book, BookCall::FindDebit(payment)).await?,
            Step::Take(take) => {
                Reply::Granted(forward::call(app, take.trade_in.reservation.journal(), &take).await?)
            }
            Step::PutBack(old, put_back) => Reply::Granted(forward::call(app, old, &put_back).await?),
            Step::Basket(basket, step) => {
                let journal = step.journal;
                let call = baskets::Execute { step, basket: Some(basket), from: self.from.clone() };
                let executed = call.send(app).await.inspect_err(|why| {
                    tracing::warn!(%basket, %journal, %why, "cannot continue a basket now, will retry");
                })?;
                Reply::Basket { failure: executed.failure, basket: executed.basket.map(Box::new) }
            }
            Step::Gift(journal, command) => {
                let call = gift_orders::Execute { command, by: None, key: None };
                forward::call(app, journal, &call)
                    .await?
                    .map_err(|failure| SagaError::Refused(failure.detail))?;
                Reply::Done
            }
            Step::Fork(jobs, pace) => self.fork(jobs, pace).await?,
        })
    }

    async fn fork(&mut self, jobs: Vec<Job>, pace: Pace) -> Result<Reply, LeaderError> {
        let (app, handle) = (self.app, self.leader()?);
        match pace {
            Pace::InTurn => in_turn(app, handle, jobs, Trigger::Started, None).await,
            Pace::Background => in_background(app, &handle, jobs),
            Pace::Throttled => {
                let began = *self.first_batch_at.get_or_insert_with(Instant::now);
                let attempt = |job| Driver::new(app, &handle).attempt(job, Trigger::Started);
                let attempts = jobs.into_iter().map(attempt).collect();
                Priority::Due.scope(run_while(attempts, || began.elapsed() < WINDOW)).await;
            }
        }
        Ok(Reply::Done)
    }

    /// Journals the outcome of a payment or refund, and counts it.
    async fn settle(&mut self, command: SalesCommand) -> Result<Reply, LeaderError> {
        let (app, journal) = (self.app, self.leader()?.read(JournalState::id));
        if let SalesCommand::SettleRefund { refund, failed } = &command {
            app.metrics.refund(failed.is_none());
            if let Some(why) = failed {
                tracing::error!(%refund, why, "the provider did not refund; the money is owed to the customer");
            }
        }
        let counted = match command {
            SalesCommand::SettlePayment {
                outcome: Outcome::Prepared { .. } | Outcome::Disputed(_), ..
            } => None,
            SalesCommand::SettlePayment { payment, .. } => Some(payment),
            _ => None,
        };
        // The journal stores the span, so that the notices of this command continue the trace.
        let span = Span::of_call("settlement");
        let request =
            CommandRequest { trace: span.as_ref().map(Span::header), ..CommandRequest::new(command) };
        let (handle, result) = app.engine.leaders.execute(journal, request).await?;
        let counted = counted.filter(|_| matches!(result, CommandResult::Done { .. }));
        let settled =
            |sales: &Sales| sales.payments.get(&counted?).map(|p| (p.status, sales.money(p.amount)));
        if let Some((status, amount)) = handle.read(settled) {
            app.metrics.payment(status, amount);
        }
        self.committed((handle.untyped(), result))
    }

    fn committed(
        &mut self,
        (leader, result): (Handle<JournalState>, CommandResult),
    ) -> Result<Reply, LeaderError> {
        self.leader = Some(leader);
        match result {
            CommandResult::Done { group, .. } => Ok(Reply::Committed(group.events.clone())),
            CommandResult::Already => Ok(Reply::Committed(Vec::new())),
            CommandResult::Refused { refusal, .. } => {
                Err(LeaderError::Broken(format!("a journal refuses its own pending work: {refusal:?}")))
            }
        }
    }
}

async fn ask(app: &App, book: BookId, call: BookCall) -> Result<Reply, LeaderError> {
    let reply = forward::call(app, book, &call).await?;
    Ok(Reply::Book { debit: reply.debit, is_granted: reply.is_granted })
}
