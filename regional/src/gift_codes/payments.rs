//! A book as the provider of payments by gift card. The token of such a payment is the card's id.

use common::{Money, PaymentId, RefundId};
use engine::leaders::{LeaderError, ShowHandle};
use show::book::{BookCommand, Debit};
use show::refund_steps::Refunded;
use show::steps::{Call, CallResult, Charge, ChargeStatus, ProviderError};

use super::calls::{self, BookCall, book_of};
use crate::app::App;
use crate::forward;

pub async fn call(
    app: &App,
    handle: &ShowHandle,
    call: Call,
    payment: PaymentId,
    token: &str,
    amount: Money,
) -> CallResult {
    let book = book_of(handle);
    let reply = match call {
        Call::Charge => {
            let card = token.parse().map_err(|_| ProviderError::Refused("gift_card_unusable".into()))?;
            calls::execute(app, book, BookCommand::Take { payment, card, amount }).await
        }
        Call::Find => forward::call(app, book, &BookCall::FindDebit(payment)).await,
        Call::Cancel => calls::execute(app, book, BookCommand::Cancel { payment }).await,
    };
    Ok(reply.map_err(unknown)?.debit.map(|debit| {
        let (status, reason) = match debit {
            Debit::Taken { .. } => (ChargeStatus::Succeeded, None),
            Debit::Voided { declined: true } => (ChargeStatus::Declined, Some("gift_card_unusable".into())),
            Debit::Voided { declined: false } => (ChargeStatus::Canceled, None),
        };
        Charge { id: payment.to_string(), status, reason, action_url: None }
    }))
}

/// A book never forgets a refund, so a repetition needs no look-up.
pub async fn put_back(
    app: &App,
    handle: &ShowHandle,
    refund: RefundId,
    payment: PaymentId,
    amount: i64,
) -> Result<Refunded, ProviderError> {
    let command = BookCommand::PutBack { refund, payment, amount };
    let reply = calls::execute(app, book_of(handle), command).await.map_err(unknown)?;
    Ok(if reply.is_granted { Refunded::Done } else { Refunded::Failed("gift_card_unusable".into()) })
}

fn unknown(error: LeaderError) -> ProviderError {
    ProviderError::Unknown(error.to_string())
}
