//! The saga of a payment: asks the provider or the book of a gift card until the outcome is known, and journals it.

use types::PaymentId;

use super::charge_steps::{CallResult, Next, Steps};
use super::runner::{DONE, Saga};
use super::{
    Call, Charge, ChargeStatus, Env, Fault, Job, Pace, Prepared, ProviderError, Reply, Runner, Step,
    StepResult, Trigger, refund, started_jobs,
};
use crate::gift_book::{BookCommand, Debit};
use crate::{Event, Outcome, Owned, Payment, PaymentStatus, Sales, SalesCommand, Settler};

pub(super) const CARD_UNUSABLE: &str = "gift_card_unusable";

impl Runner {
    /// Journals what the provider has reported about a payment.
    pub fn outcome(payment: PaymentId, outcome: Outcome) -> Self {
        Self::of(move |env| journal(payment, outcome, env))
    }
}

pub(super) fn saga(sales: &Sales, id: PaymentId, trigger: Trigger, env: &Env<'_>) -> Saga {
    let Some(payment) = sales.payments.get(&id) else { return DONE };
    let steps = match trigger {
        Trigger::Hint if matches!(payment.status, PaymentStatus::Pending | PaymentStatus::Failed) => {
            Steps::hinted()
        }
        // A capture is final, so the hint can only concern the refunds.
        Trigger::Hint => return refund::all_of(id, None, env),
        Trigger::Started if payment.method.facts().settler == Settler::Provider => {
            return Step::Prepare(id).then(move |result, env| prepared(id, result, env));
        }
        _ if !payment.is_open() => return DONE,
        Trigger::Started => Steps::charge(),
        Trigger::Resumed => Steps::settle(sales, &payment, env.now),
        Trigger::GiveUp => Steps::give_up(),
    };
    ask(payment.to_owned(), steps, env)
}

fn prepared(id: PaymentId, result: StepResult, env: &Env<'_>) -> Saga {
    let reason = match result.map_err(Fault::of_provider) {
        Ok(Reply::Prepared(prepared)) => {
            let outcome = Outcome::Prepared { reference: prepared.reference.clone() };
            return Step::Sales(settlement(id, outcome, env))
                .then(move |result, env| result.and_then(|_| charge(id, Some(prepared), env)));
        }
        Ok(_) => return charge(id, None, env),
        Err(ProviderError::Refused(reason)) => reason,
        Err(ProviderError::Busy(_)) => "provider_busy".into(),
        Err(ProviderError::Unknown(_) | ProviderError::Denied(_)) => "provider_unavailable".into(),
    };
    journal(id, Outcome::NotPrepared { reason }, env)
}

fn charge(id: PaymentId, prepared: Option<Prepared>, env: &Env<'_>) -> Saga {
    // The reconciler or another request may have ended the payment before its reference was committed.
    let Some(payment) = env.sales()?.payments.get(&id).filter(|payment| payment.is_open()) else {
        return DONE;
    };
    if prepared.is_some_and(|page| page.action_url.is_some() && payment.reference() == Some(&page.reference))
    {
        return journal(id, Outcome::Pending, env);
    }
    ask(payment.to_owned(), Steps::charge(), env)
}

/// `payment` stays as the run found it, because the state forgets the token once another run has the outcome.
fn ask(payment: Owned<Payment>, (steps, call): (Steps, Call), env: &Env<'_>) -> Saga {
    let sales = env.sales()?;
    let (id, amount, book) = (payment.id, sales.money(payment.amount), sales.book_of(&payment));
    let step = match (payment.method.facts().settler, call) {
        (Settler::Provider, _) => Step::Charge { call, payment: payment.clone(), amount },
        (Settler::Book, Call::Charge) => match payment.token().unwrap_or_default().parse() {
            Ok(card) => Step::Book(book, BookCommand::Take { payment: id, card, amount }),
            Err(_) => return advance(payment, steps, Err(ProviderError::Refused(CARD_UNUSABLE.into())), env),
        },
        (Settler::Book, Call::Find) => Step::FindDebit(book, id),
        (Settler::Book, Call::Cancel) => Step::Book(book, BookCommand::Cancel { payment: id }),
        // The first is complete when it starts, and the second has the saga of an exchange.
        (Settler::Counter | Settler::OldShow, _) => return DONE,
    };
    step.then(move |result, env| advance(payment, steps, call_result(id, result), env))
}

fn call_result(id: PaymentId, result: StepResult) -> CallResult {
    let (status, reason) = match result.map_err(Fault::of_provider)? {
        Reply::Charge(charge) => return Ok(charge),
        Reply::Book { debit, .. } => match debit {
            Some(Debit::Taken { .. }) => (ChargeStatus::Succeeded, None),
            Some(Debit::Voided { declined: true }) => (ChargeStatus::Declined, Some(CARD_UNUSABLE.into())),
            Some(Debit::Voided { declined: false }) => (ChargeStatus::Canceled, None),
            None => return Ok(None),
        },
        _ => return Err(ProviderError::Unknown("the charge had no result".into())),
    };
    Ok(Some(Charge { id: id.to_string(), status, reason, action_url: None }))
}

fn advance(payment: Owned<Payment>, mut steps: Steps, result: CallResult, env: &Env<'_>) -> Saga {
    match steps.advance(result) {
        Next::Call(call) => ask(payment, (steps, call), env),
        Next::CallLater(call, pause) => {
            Step::Pause(pause).then(move |_, env| ask(payment, (steps, call), env))
        }
        Next::Journal(outcome) => journal(payment.id, outcome, env),
        Next::Nothing => DONE,
        Next::Stuck(error) => Err(error.into()),
    }
}

pub(super) fn settlement(payment: PaymentId, outcome: Outcome, env: &Env<'_>) -> SalesCommand {
    let refund = env.refund_id(payment.journal());
    SalesCommand::SettlePayment { payment, outcome, chance: env.chance[1], refund }
}

/// A known outcome changes nothing. Money that was captured after its order was lost is refunded at once.
fn journal(payment: PaymentId, outcome: Outcome, env: &Env<'_>) -> Saga {
    Step::Sales(settlement(payment, outcome, env)).then(move |result, env| {
        let events = result?.into_events();
        let unclaimed = events.iter().find(|event| matches!(event, Event::PaymentUnclaimed { .. }));
        let started = unclaimed.and_then(Event::started_refund);
        let mut exchanges = started_jobs(&events);
        exchanges.retain(|job| matches!(job, Job::Payment(_)));
        if exchanges.is_empty() {
            return refund::all_of(payment, started, env);
        }
        Step::Fork(exchanges, Pace::InTurn).then(move |_, env| refund::all_of(payment, started, env))
    })
}
