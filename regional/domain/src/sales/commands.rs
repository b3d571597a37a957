//! The commands that every journal with sales takes.

use types::{PaymentId, RefundId};

use super::payments;
use crate::sales::orders::cancel_items;
use crate::sales::payments::Refunder;
use crate::{
    CancelItems, CashFlow, Context, ManualRefund, NewRefund, Outcome, ReverseHandout, Sells, StartPayment,
    Verdict,
};

#[derive(Clone, Debug)]
pub enum SalesCommand {
    StartPayment(StartPayment),
    /// The provider's outcome of a payment. `refund` is used if the reservation can no longer take the money.
    SettlePayment {
        payment: PaymentId,
        outcome: Outcome,
        chance: u32,
        refund: RefundId,
    },
    /// The provider has charged a payment that this journal does not contain.
    ReturnStray {
        payment: PaymentId,
        refund: RefundId,
        amount: i64,
    },
    CancelItems(CancelItems),
    Refund(NewRefund),
    /// The provider's outcome of a refund; `failed` is the reason of a failure. A refund can fail after it succeeded,
    /// because the customer's bank returned the money.
    SettleRefund {
        refund: RefundId,
        failed: Option<String>,
    },
    RefundManually(ManualRefund),
    ReverseHandout(ReverseHandout),
    /// Ends the reservations whose deadline has passed.
    ExpireDue,
}

pub fn decide(journal: &dyn Sells, command: &SalesCommand, cx: Context) -> Verdict {
    let sales = journal.sales();
    let events = match command {
        SalesCommand::StartPayment(command) => payments::start_payment(sales, command, cx)?,
        SalesCommand::SettlePayment { payment, outcome, chance, refund } => {
            payments::settle_payment(journal, *payment, outcome, *chance, *refund, cx.now)?
        }
        SalesCommand::ReturnStray { payment, refund, amount } => {
            payments::return_stray(sales, *payment, *refund, *amount)
        }
        SalesCommand::CancelItems(command) => cancel_items(sales, command, cx.by)?,
        SalesCommand::Refund(command) => payments::refund_by_staff(journal, command, cx)?,
        SalesCommand::SettleRefund { refund, failed } => {
            payments::settle_refund(sales, *refund, failed.as_deref())?
        }
        SalesCommand::RefundManually(command) => payments::refund_manually(sales, command, cx.by)?,
        SalesCommand::ReverseHandout(command) => payments::reverse_handout(sales, command, cx.by)?,
        SalesCommand::ExpireDue => sales.due(cx.now),
    };
    let is_at_till = command.facts().cash == Some(CashFlow::Out);
    Ok(payments::owe_cash(sales, is_at_till.then_some(Refunder::Staff(cx.by)), events, cx.version))
}
