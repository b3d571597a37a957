//! The sagas that only shows have: exchanges, vouchers, and the cancellation of a show.

use std::ops::ControlFlow::Break;

use types::{GiftCodeId, RedemptionId};

use super::payment::settlement;
use super::runner::{DONE, Saga};
use super::{Env, Fault, Job, Pace, Reply, Runner, Step, Trigger, started_jobs};
use crate::exchange::Take;
use crate::gift_book::BookCommand;
use crate::vouchers::{RedemptionStatus, VoucherCommand};
use crate::{Outcome, Show, ShowCommand};

/// The payment with old tickets cannot be canceled: it ends only with the old show's committed decision.
pub(super) fn exchange(take: Take) -> Saga {
    let (payment, by) = (take.payment, take.trade_in.by);
    Step::Take(take).then(move |result, env| {
        let declined = Outcome::Failed { reason: "tickets_not_exchangeable".into(), declined: false };
        let outcome = if result?.is_granted() { Outcome::Completed } else { declined };
        // A slow provider must not delay the new tickets.
        Step::Show { command: settlement(payment, outcome, env).into(), by }
            .then(|result, _| Step::Fork(started_jobs(&result?.into_events()), Pace::Background).last())
    })
}

impl Runner {
    /// Takes a use from the book for a requested redemption. The run ends with whether the book has granted it.
    pub fn redeem(id: RedemptionId, voucher: GiftCodeId) -> Self {
        let step = Step::Book(voucher.book(), BookCommand::Redeem { redemption: id, voucher });
        Self::of(move |_| {
            step.then(move |result, _| {
                let is_granted = result.map_err(Fault::of_provider)?.is_granted();
                let command = if is_granted { VoucherCommand::Apply(id) } else { VoucherCommand::Drop(id) };
                own(ShowCommand::Voucher(command))
                    .then(move |result, _| result.map(|_| Break(Reply::Granted(is_granted))))
            })
        })
    }
}

/// Returns a use that the show does not need: of a seat that was given up, or of a request that did not finish.
pub(super) fn return_voucher(show: &Show, id: RedemptionId, env: &Env<'_>) -> Saga {
    let Some(redemption) = show.redemptions.get(&id) else { return DONE };
    let (drop, end) = (VoucherCommand::Drop(id), VoucherCommand::Return(id));
    match redemption.status {
        // The request may apply the voucher until the drop is committed.
        RedemptionStatus::Requested => own(ShowCommand::Voucher(drop))
            .then(move |result, env| result.and_then(|_| env.saga(Job::Voucher(id), Trigger::Resumed))),
        RedemptionStatus::Returning => {
            Step::Book(show.sales.heading.cinema.book(), redemption.release(env.version))
                .then(move |result, _| result.and_then(|_| own(ShowCommand::Voucher(end)).last()))
        }
        RedemptionStatus::Applied { .. } | RedemptionStatus::Returned | RedemptionStatus::Passed => DONE,
    }
}

/// Cancels and refunds the remaining orders of a canceled show, a batch at a time.
pub(super) fn cancel_rest(env: &Env<'_>) -> Saga {
    own(ShowCommand::CancelRest { limit: env.batch, chance: env.chance[0] }).then(|result, _| match &*result?
        .into_events()
    {
        [] => DONE,
        events => Step::Fork(started_jobs(events), Pace::Throttled).then(|_, env| cancel_rest(env)),
    })
}

fn own(command: ShowCommand) -> Step {
    Step::Show { command: command.into(), by: None }
}
