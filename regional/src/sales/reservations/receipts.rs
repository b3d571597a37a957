//! The receipts of a reservation, in the API and in the read model.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{Money, Problem, ReservationId};
use domain::{Receipt, ReceiptKind, Reservation, Sales, Seller};
use jiff::Timestamp;
use serde::Serialize;
use utoipa::ToSchema;

use super::breakdown::BreakdownView;
use crate::catalogue::restores::Restores;
use crate::catalogue::shows::view::local_text;
use crate::runtime::app::App;
use crate::runtime::commands::with_show_headers;
use crate::sales::access::load_authorized;

#[derive(Debug, Serialize, ToSchema)]
pub struct ReceiptList {
    /// Oldest first. The first is the sale, which the others correct.
    items: Vec<ReceiptView>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct ReceiptView {
    /// The show's id. After `marquee restore`, shows that existed before continue with `-R` and the time of the restore,
    /// because lost sales may have had the same numbers.
    series: String,
    /// Counts the show's receipts from 1, without gaps.
    #[schema(example = 1)]
    number: u32,
    kind: ReceiptKind,
    issued_at: Timestamp,
    #[schema(example = "2026-11-20T09:30:00+01:00")]
    issued_at_local: String,
    seller: Seller,
    title: String,
    #[schema(example = "2026-11-21T20:15:00+01:00")]
    starts_at_local: String,
    breakdown: BreakdownView,
    /// Including tax. Negative in a credit note.
    total: Money,
}

impl ReceiptView {
    pub fn of(sales: &Sales, receipt: Receipt<'_>, restores: &Restores) -> Self {
        let heading = receipt.heading;
        Self {
            series: restores.series(sales.id(), sales.id(), receipt.at),
            number: receipt.number,
            kind: receipt.kind,
            issued_at: receipt.at,
            issued_at_local: local_text(receipt.at, &heading.time_zone),
            seller: heading.seller.clone(),
            title: heading.title.clone(),
            starts_at_local: local_text(heading.starts_at, &heading.time_zone),
            total: sales.money(receipt.breakdown.total()),
            breakdown: BreakdownView::of(receipt.breakdown, sales.heading.currency),
        }
    }
}

/// List the receipts of a reservation
///
/// Returns the receipt of the sale, and one for each later cancellation, refund or exchange that changed an amount.
/// A receipt never changes. An unpaid reservation has none.
#[utoipa::path(
    get, path = "/v1/reservations/{id}/receipts", tag = "reservations", operation_id = "list_receipts",
    params(("id" = ReservationId, Path)),
    responses((status = 200, description = "The receipts", body = ReceiptList))
)]
pub(super) async fn list(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
) -> Result<Response, Problem> {
    let (handle, reservation) = load_authorized(&app, &authorized, id).await?;
    let restores = Restores::of(&app, handle.read(|sales| sales.heading.cinema)).await?;
    let items: Vec<ReceiptView> = handle.read(|sales| {
        sales
            .receipts_of(&reservation)
            .into_iter()
            .map(|receipt| ReceiptView::of(sales, receipt, &restores))
            .collect()
    });
    Ok(with_show_headers(&handle, Json(ReceiptList { items })))
}

/// The column `reservations.receipts`. It has arrays instead of objects, because every paid reservation stores it; the
/// view `receipt_lines` names the elements.
pub(crate) fn stored(sales: &Sales, reservation: &Reservation) -> Option<String> {
    let mut rows = Vec::new();
    for Receipt { number, kind, at, breakdown, .. } in sales.receipts_of(reservation) {
        // Postgres would round a finer time, possibly into the next business day.
        let at = Timestamp::from_microsecond(at.as_microsecond()).unwrap_or(at);
        for l in breakdown.lines {
            rows.push((number, kind, at, l.kind, l.code, l.tax_ppm, l.quantity, l.discount, l.gross, l.tax));
        }
    }
    (!rows.is_empty()).then(|| serde_json::to_string(&rows).expect("plain data"))
}
