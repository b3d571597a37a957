//! The action of a pending payment: a page of the bank or of the provider on which the customer continues it.
//!
//! Only the provider stores the page's URL. So every leader of the show can return it, and no journal contains its
//! secret.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{PaymentId, Problem};
use domain::{Owned, Payment, Sales};
use engine::leaders::Handle;

use super::hints;
use super::http::load_payment;
use super::view::{PaymentAction, PaymentView, is_web_url};
use crate::runtime::app::App;
use crate::runtime::commands::with_show_headers;
use crate::runtime::sagas::SagaError;

pub(super) fn check_return_url(url: &str) -> Result<(), Problem> {
    if url.len() <= 2_000 && is_web_url(url) {
        return Ok(());
    }
    Err(Problem::invalid("return_url", "must be an http or https URL of at most 2000 ASCII characters"))
}

/// Journals the provider's state of a payment, unless the payment has an outcome. Returns the action's URL too.
pub(super) async fn query_provider(
    app: &App,
    handle: Handle<Sales>,
    payment: &Owned<Payment>,
) -> Result<(Handle<Sales>, Option<String>), Problem> {
    if !payment.is_open() {
        return Ok((handle, None));
    }
    let driver = hints::follow(app, &handle, payment.id).await.map_err(|error| match error {
        SagaError::Leader(error) => error.into(),
        _ => Problem::unavailable("provider-unavailable", "the payment provider does not respond", 5),
    })?;
    Ok((driver.sales()?, driver.action_url))
}

/// Refresh a payment
///
/// Queries the payment provider about a pending payment. Call it when the customer returns from the payment's
/// `action`, or to get the `action` again. To wait for an outcome, read the payment instead.
#[utoipa::path(
    post, path = "/v1/payments/{id}/refresh", tag = "payments", operation_id = "refresh_payment",
    params(("id" = PaymentId, Path)),
    responses((status = 200, description = "The payment", body = PaymentView))
)]
pub async fn refresh(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<PaymentId>,
) -> Result<Response, Problem> {
    let (handle, payment) = load_payment(&app, &authorized, id).await?;
    let (handle, action_url) = query_provider(&app, handle, &payment).await?;
    let view = handle.read(|sales| PaymentView {
        action: PaymentAction::of(sales, id, action_url),
        ..PaymentView::of(sales, sales.payments.get(&id).unwrap_or(payment.with_id()))
    });
    Ok(with_show_headers(&handle, Json(view)))
}
