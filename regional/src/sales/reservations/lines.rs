//! The lines of a sold order in the API: what was paid for each, and what has gone back.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{Money, Problem, ReservationId};
use domain::{LineKind, OrderLine, Sales, Show};
use serde::Serialize;
use utoipa::ToSchema;

use crate::runtime::app::App;
use crate::runtime::commands::with_show_headers;
use crate::sales::access::{load_authorized, read_with_seats};

#[derive(Debug, Serialize, ToSchema)]
pub struct SoldLineList {
    items: Vec<SoldLineView>,
}

/// The amounts include tax.
#[derive(Debug, Serialize, ToSchema)]
pub struct SoldLineView {
    kind: LineKind,
    /// The code of the category, fee or item. Empty for the cancellation fee, like `label`.
    #[schema(example = "adult")]
    code: String,
    #[schema(example = "Adult")]
    label: String,
    /// The seat of a ticket or of its fee. Absent for the fees that the cinema kept of canceled tickets.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "A1")]
    seat: Option<String>,
    /// How many the order still has. 0 after a cancellation, and for the cancellation fee.
    quantity: i64,
    paid: Money,
    /// What cancellations and refunds have taken off the line.
    returned: Money,
    /// The most that can still go back.
    left: Money,
}

impl SoldLineView {
    pub fn of(sales: &Sales, show: Option<&Show>, line: &OrderLine<'_>) -> Self {
        Self {
            kind: line.kind,
            code: line.code.to_owned(),
            label: line.label.to_owned(),
            seat: show.zip(line.seat).map(|(show, seat)| show.plan.place(seat).name.to_owned()),
            quantity: line.quantity,
            paid: sales.money(line.paid),
            returned: sales.money(line.paid - line.left),
            left: sales.money(line.left),
        }
    }
}

/// List the lines of a reservation
///
/// Returns each ticket, fee and item with what was paid for it and what has gone back. An unpaid reservation has none.
#[utoipa::path(
    get, path = "/v1/reservations/{id}/lines", tag = "reservations", operation_id = "list_lines",
    params(("id" = ReservationId, Path)),
    responses((status = 200, description = "The lines", body = SoldLineList))
)]
pub(super) async fn list(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ReservationId>,
) -> Result<Response, Problem> {
    let (handle, _) = load_authorized(&app, &authorized, id).await?;
    let items = read_with_seats(&handle, |sales, show| {
        let lines = sales.lines_of(sales.reservations.get(&id)?.value());
        Some(lines.iter().map(|line| SoldLineView::of(sales, show, line)).collect())
    });
    let items = items.ok_or_else(|| Problem::not_found("reservation"))?;
    Ok(with_show_headers(&handle, Json(SoldLineList { items })))
}
