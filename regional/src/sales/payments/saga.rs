//! Completes one payment or refund: calls its means of payment and journals the outcome. The request that started it,
//! the webhook and the reconciler all use the same steps, which may run in any order and be repeated.

use common::telemetry::{Span, SpanKind, Trace, in_trace};
use common::{Money, PaymentId, RefundId, ShowBound, ShowId, clock};
use domain::refund_steps::{RefundCall, RefundNext, RefundSteps, Refunded};
use domain::steps::{Call, CallResult, Next, ProviderError, Steps};
use domain::{
    Command, CommandRecord, CommandRequest, Event, Outcome, Owned, Payment, PaymentStatus, RefundStatus,
    WithId,
};
use engine::leaders::{CommandResult, LeaderError, ShowHandle};
use jiff::Timestamp;

use super::hints::Hints;
use super::under_way::UnderWay;
use super::{means, stray};
use crate::runtime::app::App;
use crate::runtime::providers::{Payer, Prepared, Target};

/// Why a payment or refund cannot be completed now. The reconciler tries again.
#[derive(Debug, thiserror::Error)]
pub enum SettlementError {
    #[error(transparent)]
    Leader(#[from] LeaderError),
    #[error(transparent)]
    Provider(#[from] ProviderError),
    #[error("the database: {0}")]
    Database(anyhow::Error),
}

/// The result of the calls for one payment.
pub struct Progress {
    /// The leader that has journaled the result.
    pub handle: ShowHandle,
    /// The page on which the customer continues the payment.
    pub action_url: Option<String>,
}

/// Charges a payment whose start was just committed, and journals the outcome.
pub async fn charge(
    app: &App,
    handle: &ShowHandle,
    payment: &Owned<Payment>,
    return_url: Option<&str>,
    payer: Payer,
) -> Result<Progress, SettlementError> {
    let means = means::of(app, payment.method);
    let Prepared { reference, action_url } =
        match means.prepare(app, handle, payment, return_url, payer).await {
            Ok(Some(prepared)) => prepared,
            Ok(None) => return means.settle(app, handle, payment, return_url, Steps::charge()).await,
            Err(reason) => {
                let handle = journal(app, payment.id, Outcome::NotPrepared { reason }).await?;
                return Ok(Progress { handle, action_url: None });
            }
        };
    let handle = journal(app, payment.id, Outcome::Prepared { reference: reference.clone() }).await?;
    // The reconciler or another request may have ended the payment before its reference was committed.
    let prepared = handle.read(|show| show.payments.get(&payment.id).map(WithId::to_owned));
    let Some(prepared) = prepared.filter(|prepared| prepared.is_open()) else {
        return Ok(Progress { handle, action_url: None });
    };
    if action_url.is_some() && prepared.reference() == Some(&reference) {
        return Ok(Progress { handle: journal(app, payment.id, Outcome::Pending).await?, action_url });
    }
    means.settle(app, &handle, &prepared, return_url, Steps::charge()).await
}

/// Settles a payment that has no outcome yet. If the provider knows the payment, its state there is the outcome.
/// Otherwise, or if the payment is still pending after its deadline, it is canceled under the same id, so that nothing
/// can charge it later.
pub async fn settle(
    app: &App,
    handle: &ShowHandle,
    payment: &Owned<Payment>,
    now: Timestamp,
) -> Result<Progress, SettlementError> {
    let steps = handle.read(|show| Steps::settle(show, payment, now));
    means::of(app, payment.method).settle(app, handle, payment, None, steps).await
}

/// Queries the provider after a hint that a payment has changed, and journals the payment's state there. A
/// capture is final, so the hint about a captured payment can only concern its refunds.
pub async fn settle_after_hint(
    app: &App,
    handle: &ShowHandle,
    payment: &Owned<Payment>,
) -> Result<Progress, SettlementError> {
    let _turn = app.state::<Hints>().turn(payment.id).await;
    let status = handle.read(|show| show.payments.get(&payment.id).map(|payment| payment.status));
    if matches!(status, None | Some(PaymentStatus::Pending | PaymentStatus::Failed)) {
        return means::of(app, payment.method).settle(app, handle, payment, None, Steps::hinted()).await;
    }
    for refund in open_refunds(handle, payment.id) {
        execute_refund(app, handle, refund, true).await?;
    }
    Ok(Progress { handle: handle.clone(), action_url: None })
}

/// Cancels a pending payment at the provider, because the customer tries another way to pay, or wants other seats.
/// Returns whether the payment has an outcome now. It may be that the payment has just succeeded.
pub async fn give_up(app: &App, handle: &ShowHandle, id: PaymentId) -> bool {
    // A request of this process is charging the payment at the moment.
    let Some(_under_way) = app.state::<UnderWay>().begin(id) else { return false };
    let Some(payment) = handle.read(|show| show.payments.get(&id).map(WithId::to_owned)) else {
        return false;
    };
    match means::of(app, payment.method).settle(app, handle, &payment, None, Steps::give_up()).await {
        Ok(Progress { handle, .. }) => {
            handle.read(|show| show.payments.get(&id).is_some_and(|payment| !payment.is_open()))
        }
        Err(why) => {
            tracing::warn!(payment = %id, %why, "cannot cancel a pending payment now");
            false
        }
    }
}

/// Tells each means about its payments that these committed events started.
pub async fn settle_started(app: &App, handle: &ShowHandle, events: &[Event]) {
    for event in events {
        if let Event::PaymentStarted { payment, method, .. } = event {
            means::of(app, *method).after_start(app, handle, *payment).await;
        }
    }
}

/// Makes the calls that `steps` asks for, and journals their outcome.
pub async fn run_steps<F: Future<Output = CallResult>>(
    app: &App,
    handle: &ShowHandle,
    payment: PaymentId,
    (mut steps, mut call): (Steps, Call),
    make: impl Fn(Call) -> F,
) -> Result<Progress, SettlementError> {
    loop {
        let call_result = make(call).await;
        if let Err(error) = &call_result {
            tracing::warn!(%payment, ?call, %error, "a call to the provider failed");
        }
        let action_url = call_result.as_ref().ok().and_then(|charge| charge.as_ref()?.action_url.clone());
        match steps.advance(call_result) {
            Next::Call(next) => call = next,
            Next::CallLater(next, pause) => {
                tokio::time::sleep(pause).await;
                call = next;
            }
            Next::Journal(outcome) => {
                return Ok(Progress { handle: journal(app, payment, outcome).await?, action_url });
            }
            Next::Nothing => return Ok(Progress { handle: handle.clone(), action_url }),
            Next::Stuck(error) => return Err(error.into()),
        }
    }
}

pub(super) fn money(handle: &ShowHandle, amount: i64) -> Money {
    handle.read(|show| show.plan.money(amount))
}

/// Executes a command that no person requested.
pub(crate) async fn execute(
    app: &App,
    show: ShowId,
    command: Command,
) -> Result<(ShowHandle, CommandResult), LeaderError> {
    // The journal stores the span, so that the notices of this command continue the trace.
    let span = Span::of_call("settlement");
    let trace = span.as_ref().map(Span::header);
    let request = CommandRequest { command, by: None, key: None, trace, from: None };
    app.engine.leaders.execute(show, request).await
}

/// Journals an outcome. A known outcome changes nothing. If the payment was captured after its seats were lost, the
/// refund is under way when this function returns.
pub async fn journal(app: &App, payment: PaymentId, outcome: Outcome) -> Result<ShowHandle, SettlementError> {
    let show = payment.show();
    let refund = RefundId::new(show, clock::now(), rand::random());
    let is_result = !matches!(outcome, Outcome::Prepared { .. } | Outcome::Disputed(_));
    let command = Command::SettlePayment { payment, outcome, chance: rand::random(), refund };
    let (handle, answer) = execute(app, show, command).await?;
    let started = match &answer {
        CommandResult::Refused { refusal, .. } => {
            return Err(LeaderError::Broken(format!("{payment} cannot be settled: {refusal:?}")).into());
        }
        CommandResult::Done { group, .. } => {
            group.events.iter().any(|event| matches!(event, Event::PaymentUnclaimed { .. }))
        }
        CommandResult::Already => false,
    };
    let settled =
        handle.read(|show| show.payments.get(&payment).map(|p| (p.status, show.plan.money(p.amount))));
    if let Some((status, amount)) =
        settled.filter(|_| is_result && matches!(answer, CommandResult::Done { .. }))
    {
        app.metrics.payment(status, amount);
    }
    if let CommandResult::Done { group, .. } = &answer {
        settle_started(app, &handle, &group.events).await;
    }
    // A webhook may also be about a pending refund of the payment.
    for id in open_refunds(&handle, payment) {
        execute_refund(app, &handle, id, !(started && id == refund)).await?;
    }
    Ok(handle)
}

fn open_refunds(handle: &ShowHandle, payment: PaymentId) -> Vec<RefundId> {
    handle.read(|show| {
        let open = show.refunds.values().filter(|r| r.is_open() && show.payment_of(r).id == payment);
        open.map(|r| r.id).collect()
    })
}

/// Journals the present state of a payment's dispute.
pub async fn record_dispute(app: &App, payment: Target<'_>) -> Result<(), SettlementError> {
    if let Some(dispute) = app.provider.find_dispute(payment).await? {
        journal(app, payment.id, Outcome::Disputed(dispute)).await?;
    }
    Ok(())
}

/// Refunds a charge that the provider has and no journal entry contains. The journal first records that the money is
/// to be refunded; whether it was refunded is recorded by the provider only. If the provider rejects the refund, the
/// money is listed as owed.
pub async fn refund_unknown_payment(
    app: &App,
    target: Target<'_>,
    amount: i64,
) -> Result<(), SettlementError> {
    let payment = target.id;
    let show = payment.show();
    // The same id for all attempts, so that the provider refunds once.
    let refund = RefundId::within(show, payment.own());
    let (handle, answer) = execute(app, show, Command::ReturnStray { payment, refund, amount }).await?;
    if handle.read(|show| !show.strays.contains(&payment)) {
        return Ok(());
    }
    let steps = match answer {
        CommandResult::Done { .. } => RefundSteps::send(),
        _ => RefundSteps::settle(),
    };
    let amount = money(&handle, amount);
    match run_refund(app, refund, target, amount, steps).await? {
        Refunded::Done => app.metrics.refund(true),
        Refunded::Pending => {}
        Refunded::Failed(why) => {
            app.metrics.refund(false);
            let reason = format!("no journal contains the payment, and its refund failed: {why}");
            stray::add_stray(app, payment, amount, &reason).await.map_err(SettlementError::Database)?;
        }
    }
    Ok(())
}

/// Executes a refund whose start is committed. `is_repeated`: it may have been sent to the provider before.
pub async fn execute_refund(
    app: &App,
    handle: &ShowHandle,
    refund: RefundId,
    is_repeated: bool,
) -> Result<(), SettlementError> {
    let found = handle.read(|show| {
        let refund = show.refunds.get(&refund)?;
        Some((refund.to_owned(), show.payment_of(&refund).to_owned()))
    });
    let Some((refund, payment)) = found else {
        return Err(LeaderError::Broken(format!("{refund} is not in its show")).into());
    };
    if refund.status != RefundStatus::Pending {
        return Ok(());
    }
    let refunded = means::of(app, payment.method).refund(app, handle, &payment, &refund, is_repeated).await?;
    let failed = match refunded {
        Refunded::Pending => return Ok(()),
        Refunded::Done => None,
        Refunded::Failed(why) => Some(why),
    };
    end_refund(app, refund.id, failed).await
}

/// Executes the refunds that a committed command started, and returns their ids. The reconciler retries those that
/// cannot be completed now.
pub async fn execute_refunds(
    app: &App,
    handle: &ShowHandle,
    group: &CommandRecord,
    is_repeated: bool,
) -> Vec<RefundId> {
    let refunds: Vec<RefundId> = group.events.iter().filter_map(Event::started_refund).collect();
    for refund in &refunds {
        let span = Span::child("refund", SpanKind::Internal, group.trace.as_deref());
        let trace = Trace::for_export(span.as_ref().map(Span::header).as_deref());
        let work = Box::pin(execute_refund(app, handle, *refund, is_repeated));
        if let Err(stuck) = in_trace(trace, work).await {
            Span::end(span, None);
            tracing::warn!(%refund, %stuck, "cannot complete a refund now, the reconciler will retry");
        }
    }
    refunds
}

/// Checks the completed refunds of a payment again, because a bank can return money days later. Returns whether one of
/// them has failed.
pub async fn recheck_refunds(
    app: &App,
    handle: &ShowHandle,
    payment: Target<'_>,
) -> Result<bool, SettlementError> {
    let completed: Vec<RefundId> = handle.read(|show| {
        let of = show.refunds.values().filter(|refund| show.payment_of(refund).id == payment.id);
        of.filter(|refund| refund.status == RefundStatus::Completed).map(|refund| refund.id).collect()
    });
    let mut has_failed = false;
    for refund in completed {
        if let Some(Refunded::Failed(why)) = app.provider.find_refund(refund, payment).await? {
            end_refund(app, refund, Some(why)).await?;
            has_failed = true;
        }
    }
    Ok(has_failed)
}

async fn end_refund(app: &App, refund: RefundId, failed: Option<String>) -> Result<(), SettlementError> {
    app.metrics.refund(failed.is_none());
    if let Some(why) = &failed {
        tracing::error!(%refund, why, "the provider did not refund; the money is owed to the customer");
    }
    execute(app, refund.show(), Command::SettleRefund { refund, failed }).await?;
    Ok(())
}

/// Calls the provider until it has the refund or certainly rejects it.
pub(super) async fn run_refund(
    app: &App,
    refund: RefundId,
    payment: Target<'_>,
    amount: Money,
    (mut steps, mut call): (RefundSteps, RefundCall),
) -> Result<Refunded, ProviderError> {
    loop {
        let call_result = match call {
            RefundCall::Send => app.provider.refund(refund, payment, amount).await.map(Some),
            RefundCall::Find => app.provider.find_refund(refund, payment).await,
        };
        match steps.advance(call_result) {
            RefundNext::Call(next) => call = next,
            RefundNext::Known(refunded) => return Ok(refunded),
            RefundNext::Stuck(error) => return Err(error),
        }
    }
}
