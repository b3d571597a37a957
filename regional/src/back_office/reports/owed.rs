//! The money that a cinema owes to customers at present.

use axum::response::Response;
use common::http::{Page, Query};
use common::{CinemaId, JournalId, Money, PaymentId, Problem};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::output::{Format, ReportRow, respond};
use super::request::ReportRequest;
use super::scope;
use crate::back_office::rebuild;
use crate::catalogue::shows::view::local_text;
use crate::runtime::outage::db_failed;
use crate::runtime::sql;

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct OwedQuery {
    /// Include the company's other cinemas in the same region, as far as the caller may read their reports.
    company: Option<bool>,
    #[param(inline)]
    format: Option<Format>,
}

#[derive(Serialize, ToSchema)]
pub(super) struct OwedPayment {
    cinema_id: CinemaId,
    cinema_name: String,
    payment_id: PaymentId,
    /// The reference of the reservation.
    reference: String,
    #[schema(example = "2026-12-18T20:15:00+01:00")]
    paid_at_local: String,
    /// Why the provider did not refund the money.
    reason: Option<String>,
    amount: Money,
}

impl ReportRow for OwedPayment {
    const COLUMNS: &'static str = "cinema_name payment_id reference paid_at_local reason amount";
}

const OWED: &str = "
SELECT p.show_id, p.own, p.owed, p.reason, p.created_at, r.reference, s.currency
  FROM payments p JOIN shows s ON s.id = p.show_id
  JOIN reservations r ON r.show_id = p.show_id AND r.own = p.reservation
 WHERE p.owed > 0 AND s.cinema_id = $1 ORDER BY p.created_at";

/// Report owed money
///
/// What the cinema owes to customers now, the oldest payment first.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/owed-money", tag = "reports", operation_id = "report_owed_money",
    params(("id" = CinemaId, Path), OwedQuery),
    responses((status = 200, description = "All rows", content((Page<OwedPayment> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn owed_money(
    report: ReportRequest,
    Query(query): Query<OwedQuery>,
) -> Result<Response, Problem> {
    let cinemas = report.cinemas(query.company).await?;
    report.app.projection_queue.caught_up().await;
    rebuild::require_complete(&report.app, &scope::ids(&cinemas), rebuild::RECEIPTS).await?;
    let (client, mut items) = (report.app.db().await?, Vec::new());
    for cinema in cinemas {
        for row in client.query(OWED, &[&cinema.id.0]).await.map_err(db_failed)? {
            let payment = PaymentId::of(JournalId(row.get("show_id")), row.get("own"));
            items.push(OwedPayment {
                cinema_id: cinema.id,
                cinema_name: cinema.name.clone(),
                payment_id: payment.ok_or_else(|| Problem::internal("an id has the wrong length"))?,
                reference: row.get("reference"),
                paid_at_local: local_text(row.get("created_at"), &cinema.zone),
                reason: row.get("reason"),
                amount: sql::money(&row, "owed")?,
            });
        }
    }
    Ok(report.mark(respond(items, query.format, "owed-money")?))
}
