//! A book as the provider of payments by gift card. The token of such a payment is the card's id.

use common::{Money, PaymentId, Problem, ShowId};
use domain::book::{BookCommand, Debit, GiftCode, share_of_card};
use domain::refund_steps::Refunded;
use domain::steps::{Call, CallResult, Charge, ChargeStatus, ProviderError, Steps};
use domain::{Owned, Payment, Refund};
use engine::leaders::{LeaderError, ShowHandle};
use futures::future::BoxFuture;

use super::calls::{self, BookCall};
use super::lookup;
use crate::runtime::app::App;
use crate::runtime::forward;
use crate::sales::payments::saga::{self, Progress, SettlementError};
use crate::sales::payments::{Funds, Means, PaymentRequest};

pub struct GiftCard;

impl Means for GiftCard {
    /// The journal gets the card's id, never its code.
    fn funds<'a>(
        &'a self,
        app: &'a App,
        request: PaymentRequest<'a>,
    ) -> BoxFuture<'a, Result<Funds, Problem>> {
        Box::pin(async move {
            let Some(code) = request.token else { return Ok(Funds::default()) };
            let PaymentRequest { authorized, address, handle, reservation, key, .. } = request;
            let card = match lookup::card_for_show(app, (authorized, address), handle, code, key).await {
                // A retry gets its payment, even if the card's cinema has left the company since.
                Err(_) if handle.read(|show| show.has_executed(key)) => return Ok(Funds::default()),
                found => found?,
            };
            // At the counter, cash can pay any rest.
            let is_at_counter = authorized.by_role() && !authorized.is(reservation.stated_buyer());
            let minimum = if is_at_counter { 0 } else { app.provider.minimum(card.currency) };
            let (due, is_repeated) =
                handle.read(|show| (show.due_minor(reservation), show.has_executed(key)));
            let limit = share_of_card(card.left, due, minimum);
            if limit == 0 && !is_repeated {
                let detail = "the gift card would leave a rest below the provider's minimum";
                return Err(Problem::unprocessable("amount-too-small", detail));
            }
            Ok(Funds { token: Some(card.id.to_string()), limit: Some(limit), minimum: 0 })
        })
    }

    /// Journals of release 2 have owed money of free cards. Another refund returns it to the card.
    fn check_payout<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: PaymentId,
    ) -> BoxFuture<'a, Result<(), Problem>> {
        Box::pin(async move {
            let book = handle.read(|show| show.payments.get(&payment).map(|found| show.book_of(&found)));
            let book = book.ok_or_else(|| Problem::not_found("payment"))?;
            let cards = calls::codes(app, book, &BookCall::FindDebit(payment)).await?;
            if cards.iter().any(GiftCode::is_free_card) {
                return Err(Problem::wrong_state(
                    "free-gift-card",
                    "a free gift card paid this; refund it to the card",
                ));
            }
            Ok(())
        })
    }

    fn settle<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: &'a Owned<Payment>,
        _: Option<&'a str>,
        steps: (Steps, Call),
    ) -> BoxFuture<'a, Result<Progress, SettlementError>> {
        Box::pin(async move {
            let (book, amount) = handle.read(|show| (show.book_of(payment), show.plan.money(payment.amount)));
            let token = payment.token().unwrap_or_default();
            let make = |call| call_book(app, book, call, payment.id, token, amount);
            saga::run_steps(app, handle, payment.id, steps, make).await
        })
    }

    /// A book never forgets a refund, so a repetition needs no look-up.
    fn refund<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: &'a Owned<Payment>,
        refund: &'a Owned<Refund>,
        _: bool,
    ) -> BoxFuture<'a, Result<Refunded, SettlementError>> {
        Box::pin(async move {
            let command =
                BookCommand::PutBack { refund: refund.id, payment: payment.id, amount: refund.amount };
            let book = handle.read(|show| show.book_of(payment));
            let reply = calls::execute(app, book, command).await.map_err(unknown)?;
            Ok(if reply.is_granted { Refunded::Done } else { Refunded::Failed("gift_card_unusable".into()) })
        })
    }
}

async fn call_book(
    app: &App,
    book: ShowId,
    call: Call,
    payment: PaymentId,
    token: &str,
    amount: Money,
) -> CallResult {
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

fn unknown(error: LeaderError) -> ProviderError {
    ProviderError::Unknown(error.to_string())
}
