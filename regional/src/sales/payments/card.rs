//! Creates a card or online payment at the provider, before it is charged.

use domain::work::{ProviderError, Reply, payment_deadline};
use domain::{Owned, Payment, Sales};
use engine::leaders::Handle;
use jiff::tz::TimeZone;

use super::account::company_of;
use crate::runtime::app::App;
use crate::runtime::providers::{ChargeOptions, Payer, Sale};
use crate::runtime::sagas::Driver;

/// The driver for the request that has started the payment.
pub(super) fn driver<'a>(
    app: &'a App,
    handle: &'a Handle<Sales>,
    payment: &'a Owned<Payment>,
    return_url: Option<&'a str>,
    payer: Payer,
) -> Driver<'a> {
    let prepare = async move {
        let cinema = handle.read(|sales| sales.heading.cinema);
        let company = company_of(app, cinema).await.map_err(|problem| {
            tracing::warn!(payment = %payment.id, problem.detail, "cannot find the company of a payment");
            ProviderError::Unknown(problem.detail)
        })?;
        let sale = handle.read(|sales| Sale {
            payment: payment.id,
            amount: sales.money(payment.amount),
            cinema,
            company,
            title: sales.title_of(&sales.reservation_of(payment)).to_owned(),
            booking: sales.reservation_of(payment).reference.to_string(),
            started_at: payment.started_at.time(),
            deadline: payment_deadline(sales, payment)
                .to_zoned(TimeZone::get(&sales.heading.time_zone).unwrap_or(TimeZone::UTC)),
            payer,
        });
        let options = ChargeOptions { token: payment.token().unwrap_or_default(), return_url };
        let prepared = app.provider.prepare(&sale, options).await;
        prepared
            .inspect_err(|error| tracing::warn!(payment = %payment.id, %error, "cannot prepare a payment"))
            .map(|prepared| prepared.map_or(Reply::Done, Reply::Prepared))
    };
    let mut driver = Driver::new(app, handle);
    driver.return_url = return_url;
    driver.callers_step = Some(Box::pin(prepare));
    driver
}
