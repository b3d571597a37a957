//! Webhooks of the payment provider. They arrive at least once and in any order, and are only a reason to query the
//! provider: its response determines the outcome.
//!
//! A webhook that concerns no payment of this platform is accepted. A provider sends the events of a whole merchant
//! account, and disables an endpoint that rejects too many of them.

use axum::body::Bytes;
use axum::extract::State;
use axum::response::IntoResponse;
use common::http::Path;
use common::{PaymentId, Problem, clock};
use domain::WithId;
use engine::leaders::LeaderError;
use http::{HeaderMap, StatusCode};

use super::hints;
use crate::runtime::app::App;
use crate::runtime::sagas::SagaError;

/// Report a change of a payment
///
/// For payment providers. `stripe` signs with the header `Stripe-Signature`, and `test` as specified by Standard
/// Webhooks.
#[utoipa::path(
    post, path = "/v1/webhooks/payments/{provider}", tag = "payments", operation_id = "receive_payment_webhook",
    params(("provider" = String, Path, example = "test")),
    request_body(content = Object, description = "The provider's event"),
    responses((status = 204, description = "Taken, or about a payment that is not ours"))
)]
pub async fn receive(
    State(app): State<App>,
    Path(provider): Path<String>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<impl IntoResponse, Problem> {
    if provider != app.provider.name().as_str() {
        return Err(Problem::not_found("payment provider"));
    }
    let (secret, now) = (&app.config.payments.webhook_secret, clock::now().as_second());
    if !app.provider.has_signed(secret, &headers, &body, now) {
        return Err(Problem::bad_request("webhook-signature-invalid", "the signature does not hold"));
    }
    let event: serde_json::Value = serde_json::from_slice(&body)
        .map_err(|_| Problem::bad_request("malformed-json", "the body is not JSON"))?;
    let id = event.pointer(app.provider.payment_in_event());
    let Some(id) = id.and_then(|id| id.as_str()?.parse::<PaymentId>().ok()) else {
        return Ok(StatusCode::NO_CONTENT);
    };
    match settle(&app, id, app.provider.is_dispute_event(&event)).await {
        Ok(()) => Ok(StatusCode::NO_CONTENT),
        Err(SagaError::Leader(LeaderError::NoJournal | LeaderError::Archived)) => {
            // If the money is ours, the comparison with the provider finds it.
            tracing::warn!(payment = %id, "a webhook about a payment that no journal contains");
            Ok(StatusCode::NO_CONTENT)
        }
        Err(SagaError::Leader(error)) => Err(error.into()),
        Err(error) => {
            tracing::warn!(payment = %id, %error, "cannot process a webhook now");
            Err(Problem::unavailable("provider-unavailable", "the provider's books cannot be read now", 5))
        }
    }
}

async fn settle(app: &App, id: PaymentId, is_about_dispute: bool) -> Result<(), SagaError> {
    let handle = app.engine.leaders.get(id.journal()).await?;
    let Some(payment) = handle.read(|sales| sales.payments.get(&id).map(WithId::to_owned)) else {
        // Only the present leader may decide that the payment does not exist, because the provider does not repeat a
        // webhook after that.
        handle.prove_current().await?;
        return Err(LeaderError::NoJournal.into());
    };
    // The capture comes first, because the journal ignores the dispute of a pending payment.
    hints::follow(app, &handle, id).await?;
    if is_about_dispute {
        hints::record_dispute(app, &handle, &payment).await?;
    }
    Ok(())
}
