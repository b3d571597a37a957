//! The action of a pending payment: a page of the bank or of the provider on which the customer continues it.
//!
//! Only the provider stores the page's URL. So every leader of the show can return it, and no journal contains its
//! secret.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{PaymentId, Problem};
use engine::host::ShowHandle;
use jiff::Timestamp;
use serde::Serialize;
use show::steps::payment_deadline;
use show::{Owned, Payment, Show};
use utoipa::ToSchema;

use super::http::load_payment;
use super::saga::{self, Progress, SettlementError};
use super::view::PaymentView;
use crate::app::App;
use crate::commands::with_show_headers;

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct PaymentAction {
    /// The page to which you send the customer.
    #[schema(example = "https://bank.example/confirm/8f3a")]
    url: String,
    /// After this time the payment is canceled.
    #[schema(example = 540)]
    expires_in_seconds: i64,
}

impl PaymentAction {
    pub(super) fn of(show: &Show, id: PaymentId, url: Option<String>) -> Option<Self> {
        let url = url.filter(|url| is_web_url(url))?;
        let payment = show.payments.get(&id).filter(|payment| payment.is_open())?;
        let left = payment_deadline(show, &payment).duration_since(Timestamp::now());
        Some(Self { url, expires_in_seconds: left.as_secs().max(0) })
    }
}

/// Browsers are redirected to these URLs, so schemes such as `javascript:` must not pass.
fn is_web_url(url: &str) -> bool {
    ["http://", "https://"].iter().any(|scheme| url.starts_with(scheme))
        && url.bytes().all(|byte| byte.is_ascii_graphic())
        && reqwest::Url::parse(url).is_ok()
}

pub(super) fn check_return_url(url: &str) -> Result<(), Problem> {
    if url.len() <= 2_000 && is_web_url(url) {
        return Ok(());
    }
    Err(Problem::invalid("return_url", "must be an http or https URL of at most 2000 ASCII characters"))
}

/// Journals the provider's state of a payment, unless the payment has an outcome.
pub(super) async fn query_provider(
    app: &App,
    host: ShowHandle,
    payment: &Owned<Payment>,
) -> Result<Progress, Problem> {
    if !payment.is_open() {
        return Ok(Progress { host, action_url: None });
    }
    saga::settle_after_hint(app, &host, payment).await.map_err(|error| match error {
        SettlementError::Leader(error) => error.into(),
        _ => Problem::unavailable("provider-unavailable", "the payment provider does not respond", 5),
    })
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
    let (host, payment) = load_payment(&app, &authorized, id).await?;
    let Progress { host, action_url } = query_provider(&app, host, &payment).await?;
    let view = host.read(|show| PaymentView {
        action: PaymentAction::of(show, id, action_url),
        ..PaymentView::of(show, show.payments.get(&id).unwrap_or(payment.with_id()))
    });
    Ok(with_show_headers(&host, Json(view)))
}
