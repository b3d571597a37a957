//! Reading the refunds of a payment.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Page, Path};
use common::{PaymentId, Problem};

use super::view::RefundView;
use crate::runtime::app::App;
use crate::runtime::commands::with_show_headers;
use crate::sales::access;

/// List a payment's refunds
///
/// Includes the refunds of cancellations. A refund that `failed` is `owed` in the payment until staff return the money.
#[utoipa::path(
    get, path = "/v1/payments/{id}/refunds", tag = "payments", operation_id = "list_refunds",
    params(("id" = PaymentId, Path)),
    responses((status = 200, description = "All refunds, the oldest first", body = Page<RefundView>))
)]
pub(super) async fn of_payment(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<PaymentId>,
) -> Result<Response, Problem> {
    let handle = app.show_handle(id.show(), "payment").await?;
    let found = handle.read(|show| {
        let payment = show.payments.get(&id)?;
        let owner = access::owner(&authorized, id.show(), &show.reservation_of(&payment));
        let refunds = show.refunds.values().filter(|refund| show.payment_of(refund).id == id);
        Some((refunds.map(|refund| RefundView::of(show, refund)).collect(), owner))
    });
    let Some((items, owner)) = found else {
        return Err(handle.if_current(Problem::not_found("payment")).await);
    };
    authorized.require_owner(owner, "payment")?;
    Ok(with_show_headers(&handle, Json(Page { items, next_cursor: None })))
}
