//! The saga of a refund: returns the money the way it came, and journals whether that succeeded.

use types::{JournalBound, Money, PaymentId, RefundId};

use super::payment::CARD_UNUSABLE;
use super::refund_steps::ask;
use super::runner::{DONE, Saga, chain};
use super::{Env, Fault, ProviderRefund, Refunded, Reply, Runner, Step, Trigger};
use crate::gift_book::BookCommand;
use crate::{Sales, SalesCommand, Settler};

impl Runner {
    /// Refunds a charge that the provider has and no journal entry contains. The journal only records that the money is
    /// to be refunded, so the run ends with the provider's [`Reply::Refund`].
    pub fn stray(payment: PaymentId, reference: Option<String>, amount: Money) -> Self {
        // The same id for all attempts, so that the provider refunds once.
        let id = RefundId::within(payment.journal(), payment.own());
        let step = Step::Sales(SalesCommand::ReturnStray { payment, refund: id, amount: amount.amount });
        Self::of(move |_| {
            step.then(move |result, env| {
                let is_new = !result?.into_events().is_empty();
                if !env.sales()?.strays.contains(&payment) {
                    return DONE;
                }
                ask(ProviderRefund { id, payment, reference, amount }, is_new)
            })
        })
    }

    /// Journals that a bank has returned the money of a completed refund.
    pub fn bounced(refund: RefundId, reason: String) -> Self {
        Self::of(move |_| journal(refund, Some(reason)))
    }
}

/// Journals never forget a refund, so only the provider needs a look-up before a repetition.
pub(super) fn saga(sales: &Sales, id: RefundId, trigger: Trigger, env: &Env<'_>) -> Saga {
    let Some(refund) = sales.refunds.get(&id).filter(|refund| refund.is_open()) else { return DONE };
    let payment = sales.payment_of(&refund);
    match payment.method.facts().settler {
        Settler::Provider if !payment.is_open() => {
            let (reference, amount) = (payment.reference().map(str::to_owned), sales.money(refund.amount));
            let asked = ask(
                ProviderRefund { id, payment: payment.id, reference, amount },
                trigger == Trigger::Started,
            );
            chain(asked, env, move |reply, _| match reply {
                Reply::Refund(Some(Refunded::Done)) => journal(id, None),
                Reply::Refund(Some(Refunded::Failed(why))) => journal(id, Some(why)),
                _ => DONE,
            })
        }
        // Cash that nobody hands out never gets here, because it is recorded as owed when its refund begins.
        Settler::Provider | Settler::Counter => journal(id, None),
        Settler::Book => {
            let command = BookCommand::PutBack { refund: id, payment: payment.id, amount: refund.amount };
            Step::Book(sales.book_of(&payment), command).then(move |result, _| {
                let is_granted = result.map_err(Fault::of_provider)?.is_granted();
                journal(id, (!is_granted).then(|| CARD_UNUSABLE.into()))
            })
        }
        Settler::OldShow => {
            let stray = || Fault::Refused(format!("{id} belongs to no exchange"));
            let (old, put_back) = sales.put_back_for(id).ok_or_else(stray)?;
            Step::PutBack(old, put_back).then(move |result, _| {
                let has_failed = matches!(result, Err(Fault::Gone)) || !result?.is_granted();
                journal(id, has_failed.then(|| format!("the payments of {old} are no longer available")))
            })
        }
    }
}

/// The open refunds of a payment, one after the other. This run has `started` one of them, or none.
pub(super) fn all_of(payment: PaymentId, started: Option<RefundId>, env: &Env<'_>) -> Saga {
    let sales = env.sales()?;
    let open =
        sales.refunds.values().filter(|refund| refund.is_open() && sales.payment_of(refund).id == payment);
    let mut all = DONE;
    for id in open.map(|refund| refund.id) {
        let trigger = if started == Some(id) { Trigger::Started } else { Trigger::Resumed };
        all = chain(all, env, move |_, env| saga(env.sales()?, id, trigger, env));
    }
    all
}

fn journal(refund: RefundId, failed: Option<String>) -> Saga {
    Step::Sales(SalesCommand::SettleRefund { refund, failed }).last()
}
