//! Reading the refunds of a payment.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Page, Path};
use common::{PaymentId, Problem};

use super::http::load_payment;
use super::view::RefundView;
use crate::runtime::app::App;
use crate::runtime::commands::with_show_headers;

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
    let (handle, _) = load_payment(&app, &authorized, id).await?;
    let items = handle.read(|sales| {
        let refunds = sales.refunds.values().filter(|refund| sales.payment_of(refund).id == id);
        refunds.map(|refund| RefundView::of(sales, refund)).collect()
    });
    Ok(with_show_headers(&handle, Json(Page { items, next_cursor: None })))
}
