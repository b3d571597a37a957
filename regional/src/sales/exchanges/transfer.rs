//! Payments with the value of exchanged tickets, and their refunds ([`domain::exchange`]). The leader of the old show takes
//! the place of the provider.
//!
//! Invariant: such a payment ends only with the old show's committed decision. Until then the reconciler repeats the call.

use common::{PaymentId, Problem, RefundId, ShowId, UserId, clock};
use domain::exchange::{ExchangeCommand, PutBack, Take};
use domain::refund_steps::Refunded;
use domain::steps::{self, Steps};
use domain::{Command, CommandRequest, Outcome, Owned, Payment, Refund, Refusal};
use engine::leaders::{CommandResult, LeaderError, ShowHandle};
use futures::future::BoxFuture;

use crate::runtime::app::App;
use crate::runtime::forward::{self, Call};
use crate::sales::payments::Means;
use crate::sales::payments::saga::{self, Progress, SettlementError};

pub struct OldTickets;

impl Means for OldTickets {
    fn check_choice(&self) -> Result<(), Problem> {
        Err(Problem::invalid("method", "must not be `exchange`; exchange the old reservation instead"))
    }

    fn after_start<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: PaymentId,
    ) -> BoxFuture<'a, ()> {
        Box::pin(async move {
            if let Err(stuck) = settle(app, handle, payment).await {
                tracing::warn!(%payment, %stuck, "cannot complete an exchange now, the reconciler will retry");
            }
        })
    }

    /// Ignores the steps, because such a payment cannot be canceled.
    fn settle<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: &'a Owned<Payment>,
        _: Option<&'a str>,
        _: (Steps, steps::Call),
    ) -> BoxFuture<'a, Result<Progress, SettlementError>> {
        Box::pin(
            async move { Ok(Progress { handle: settle(app, handle, payment.id).await?, action_url: None }) },
        )
    }

    fn refund<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        _: &'a Owned<Payment>,
        refund: &'a Owned<Refund>,
        _: bool,
    ) -> BoxFuture<'a, Result<Refunded, SettlementError>> {
        Box::pin(async move { Ok(put_back(app, handle, refund.id).await?) })
    }
}

/// Gets the old show's decision on a pending payment, and journals it.
async fn settle(app: &App, handle: &ShowHandle, payment: PaymentId) -> Result<ShowHandle, LeaderError> {
    let Some(take) = handle.read(|show| show.take_for(payment)) else { return Ok(handle.clone()) };
    let outcome = if forward::call(app, take.trade_in.reservation.show(), &take).await? {
        Outcome::Completed
    } else {
        Outcome::Failed { reason: "tickets_not_exchangeable".into(), declined: false }
    };
    let show = payment.show();
    let command =
        Command::SettlePayment { payment, outcome, chance: rand::random(), refund: refund_id(show) };
    Ok(execute(app, show, command, take.trade_in.by).await?.0)
}

/// Passes a refund on to the payments of the old reservation.
async fn put_back(app: &App, handle: &ShowHandle, refund: RefundId) -> Result<Refunded, LeaderError> {
    let found = handle.read(|show| show.put_back_for(refund));
    let (old, call) = found.ok_or_else(|| LeaderError::Broken(format!("{refund} belongs to no exchange")))?;
    match forward::call(app, old, &call).await {
        Ok(true) => Ok(Refunded::Done),
        Ok(false) | Err(LeaderError::NoShow | LeaderError::Archived) => {
            Ok(Refunded::Failed(format!("the payments of {old} are no longer available")))
        }
        Err(error) => Err(error),
    }
}

impl Call for Take {
    const NAME: &'static str = "exchange.take";
    /// Whether the old tickets are canceled and their value is transferred.
    type Reply = bool;

    async fn run(&self, app: &App, show: ShowId) -> Result<bool, LeaderError> {
        let command = Command::Exchange(Box::new(ExchangeCommand::Take(self.clone(), refund_id(show))));
        let (handle, result) = execute(app, show, command, self.trade_in.by).await?;
        match (handle.read(|show| show.has_transferred(self.payment)), result) {
            (Some(decision), _) => Ok(decision),
            // A show records its refusals. A journal of another kind refuses every such command, so that is final too.
            (None, CommandResult::Refused { refusal: Refusal::WrongState(_), .. }) => Ok(false),
            (None, _) => Err(LeaderError::OutcomeUnknown),
        }
    }
}

impl Call for PutBack {
    const NAME: &'static str = "exchange.put_back";
    /// Whether the refunds of the old payments are committed.
    type Reply = bool;

    async fn run(&self, app: &App, show: ShowId) -> Result<bool, LeaderError> {
        let command = Command::Exchange(Box::new(ExchangeCommand::PutBack(self.clone(), refund_id(show))));
        let (_, result) = execute(app, show, command, self.by).await?;
        Ok(!matches!(result, CommandResult::Refused { .. }))
    }
}

fn refund_id(show: ShowId) -> RefundId {
    RefundId::new(show, clock::now(), rand::random())
}

/// The command's refunds run in the background, so that a slow provider does not delay the new tickets.
async fn execute(
    app: &App,
    show: ShowId,
    command: Command,
    by: Option<UserId>,
) -> Result<(ShowHandle, CommandResult), LeaderError> {
    let request = CommandRequest { command, by, key: None, trace: None, from: None };
    let (handle, result) = app.engine.leaders.execute(show, request).await?;
    // Not a decision of the show: this process has not received the platform version yet.
    if matches!(result, CommandResult::Refused { refusal: Refusal::UpgradeNotFinished, .. }) {
        return Err(LeaderError::Unavailable("the platform version is not known yet".into()));
    }
    if let CommandResult::Done { group, .. } = &result {
        let (app, handle, group) = (app.clone(), handle.clone(), group.clone());
        tokio::spawn(async move { saga::execute_refunds(&app, &handle, &group, false).await });
    }
    Ok((handle, result))
}
