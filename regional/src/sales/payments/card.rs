//! Cards and online payments: the provider moves the money.

use common::Problem;
use domain::refund_steps::{RefundSteps, Refunded};
use domain::steps::{Call, ProviderError, Steps, goes_back_by_provider, payment_deadline};
use domain::{Owned, Payment, Refund};
use engine::leaders::ShowHandle;
use futures::future::BoxFuture;
use jiff::tz::TimeZone;

use super::account::company_of;
use super::means::{Funds, Means, PaymentRequest};
use super::saga::{self, Progress, SettlementError, money};
use crate::runtime::app::App;
use crate::runtime::providers::{ChargeOptions, Payer, Prepared, Sale};

pub struct Card;

impl Means for Card {
    fn check_token(&self, token: &str) -> Result<(), Problem> {
        if (1..=255).contains(&token.len()) && token.bytes().all(|b| b.is_ascii_graphic()) {
            return Ok(());
        }
        Err(Problem::invalid("token", "must be 1 to 255 visible ASCII characters"))
    }

    fn may_redirect(&self, app: &App, token: &str) -> bool {
        app.provider.may_redirect(token)
    }

    fn funds<'a>(
        &'a self,
        app: &'a App,
        request: PaymentRequest<'a>,
    ) -> BoxFuture<'a, Result<Funds, Problem>> {
        Box::pin(async move {
            let PaymentRequest { handle, reservation, token, .. } = request;
            let cinema = handle.read(|show| show.plan.facts.cinema);
            let is_due = handle.read(|show| show.due_minor(reservation)) > 0;
            let company = if is_due { Some(company_of(app, cinema).await?) } else { None };
            if company.is_some_and(|company| app.provider.account_of(cinema, company).is_none()) {
                let detail = "this region has no account at the payment provider for the cinema";
                return Err(Problem::unavailable("payment-unavailable", detail, 60));
            }
            let minimum = app.provider.minimum(handle.read(|show| show.plan.facts.currency));
            Ok(Funds { token: token.map(str::to_owned), limit: None, minimum })
        })
    }

    fn prepare<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: &'a Owned<Payment>,
        return_url: Option<&'a str>,
        payer: Payer,
    ) -> BoxFuture<'a, Result<Option<Prepared>, String>> {
        Box::pin(async move {
            let cinema = handle.read(|show| show.plan.facts.cinema);
            let company = company_of(app, cinema).await.map_err(|problem| {
                tracing::warn!(payment = %payment.id, problem.detail, "cannot find the company of a payment");
                "provider_unavailable".to_owned()
            })?;
            let sale = handle.read(|show| Sale {
                payment: payment.id,
                amount: show.plan.money(payment.amount),
                cinema,
                company,
                title: show.title_of(&show.reservation_of(payment)).to_owned(),
                booking: show.reservation_of(payment).reference.to_string(),
                started_at: payment.started_at.time(),
                deadline: payment_deadline(show, payment)
                    .to_zoned(TimeZone::get(&show.plan.facts.time_zone).unwrap_or(TimeZone::UTC)),
                payer,
            });
            let options = ChargeOptions { token: payment.token().unwrap_or_default(), return_url };
            app.provider.prepare(&sale, options).await.map_err(|error| {
                tracing::warn!(payment = %payment.id, %error, "cannot prepare a payment");
                match error {
                    ProviderError::Refused(reason) => reason,
                    ProviderError::Busy(_) => "provider_busy".into(),
                    ProviderError::Unknown(_) | ProviderError::Denied(_) => "provider_unavailable".into(),
                }
            })
        })
    }

    fn settle<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: &'a Owned<Payment>,
        return_url: Option<&'a str>,
        steps: (Steps, Call),
    ) -> BoxFuture<'a, Result<Progress, SettlementError>> {
        Box::pin(async move {
            let amount = money(handle, payment.amount);
            let options = ChargeOptions { token: payment.token().unwrap_or_default(), return_url };
            let make = |call| async move {
                match call {
                    Call::Charge => app.provider.charge(payment.into(), amount, options).await.map(Some),
                    Call::Find => app.provider.find(payment.into()).await,
                    Call::Cancel => app.provider.cancel(payment.into(), amount).await,
                }
            };
            saga::run_steps(app, handle, payment.id, steps, make).await
        })
    }

    fn refund<'a>(
        &'a self,
        app: &'a App,
        handle: &'a ShowHandle,
        payment: &'a Owned<Payment>,
        refund: &'a Owned<Refund>,
        is_repeated: bool,
    ) -> BoxFuture<'a, Result<Refunded, SettlementError>> {
        Box::pin(async move {
            if !goes_back_by_provider(payment) {
                return Ok(Refunded::Done);
            }
            let steps = if is_repeated { RefundSteps::settle() } else { RefundSteps::send() };
            Ok(saga::run_refund(app, refund.id, payment.into(), money(handle, refund.amount), steps).await?)
        })
    }
}
