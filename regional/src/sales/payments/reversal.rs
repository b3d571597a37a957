//! Reverses a handout that was recorded by mistake.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path, RequiredIdempotencyKey};
use common::{Money, PaymentId, Problem};
use domain::{Event, ReverseHandout, SalesCommand};
use http::StatusCode;
use serde::Serialize;
use utoipa::ToSchema;

use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, ErrorResponse, send_command};

#[derive(Debug, Serialize, ToSchema)]
pub(super) struct HandoutReversal {
    payment_id: PaymentId,
    /// The amount of the handout.
    reversed: Money,
    /// What is owed for the payment.
    owed: Money,
}

/// Reverse a handout
///
/// The customer did not get the payment's last manual refund or refund of cash, so its amount is owed. Cash counts as
/// received in the caller's shift. Only managers reverse a manual refund that was not paid from a drawer.
#[utoipa::path(
    post, path = "/v1/payments/{id}/handout-reversals", tag = "payments", operation_id = "reverse_handout",
    params(("id" = PaymentId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each reversal, and send the same key when you retry")),
    responses(
        (status = 201, description = "The handout is reversed", body = HandoutReversal,
         headers(("Idempotent-Replayed" = Option<bool>, description = "`true` for the repeated response to an earlier request"))),
        (status = 409, description = "`no-open-shift`. `wrong-state`: nothing was handed out, or it needs a manager"),
    )
)]
pub(super) async fn reverse_handout(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(payment): Path<PaymentId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
) -> Result<Response, ErrorResponse> {
    app.sales(payment.journal(), "payment").await?;
    let by_manager = authorized.may_here("cinema", "write");
    let command = SalesCommand::ReverseHandout(ReverseHandout { payment, by_manager });
    let operation = format!("POST /v1/payments/{payment}/handout-reversals");
    let request = caller.request(command, Some(&key), &operation, &())?;
    let done = send_command(&app, payment.journal(), request).await?;
    let reversed = done.group.iter().flat_map(|group| &group.events).find_map(|event| match event {
        Event::HandoutReversed { handout, .. } => Some(handout.cash.unwrap_or(handout.amount)),
        _ => None,
    });
    let reversed = reversed.ok_or_else(|| Problem::internal("a reversal left no event"))?;
    let view = done.handle.read(|sales| HandoutReversal {
        payment_id: payment,
        reversed: sales.money(reversed),
        owed: sales.money(sales.payments.get(&payment).map_or(0, |payment| payment.rounded().owed)),
    });
    Ok(done.respond((StatusCode::CREATED, Json(view))))
}
