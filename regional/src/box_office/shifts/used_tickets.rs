//! Reports the tickets that staff canceled or refunded after their use, which leaves no difference in a drawer.

use std::ops::Range;

use axum::response::Response;
use common::http::{Page, Query};
use common::{CinemaId, JournalId, Money, Problem, ReservationId, UserId};
use jiff::Timestamp;
use serde::Serialize;
use tokio_postgres::Row;
use utoipa::ToSchema;

use crate::back_office::reports::output::{ReportRow, respond};
use crate::back_office::reports::period::Period;
use crate::back_office::reports::request::ReportRequest;
use crate::back_office::reports::scope::ReportedCinema;
use crate::catalogue::shows::view::local_text;
use crate::runtime::app::App;
use crate::runtime::sql;

/// A cancellation, exchange or refund of tickets that had been scanned, even if the scan was undone.
#[derive(Clone, Serialize, ToSchema)]
pub(super) struct UsedCancellation {
    cinema_name: String,
    pub at: Timestamp,
    #[schema(example = "2026-12-18T20:15:00+01:00")]
    at_local: String,
    pub cashier: UserId,
    reservation_id: ReservationId,
    /// The reference of the reservation.
    reference: String,
    /// The number of used tickets.
    pub tickets: i64,
    /// Their seats.
    #[schema(example = "A1, A2")]
    seats: String,
    /// What went back by any method of payment, also for other seats that were canceled with them.
    refunded: Money,
}

impl ReportRow for UsedCancellation {
    const COLUMNS: &'static str = "cinema_name at_local cashier reference tickets seats refunded";
}

const IN_SPAN: &str = "
SELECT * FROM used_cancellations WHERE cinema_id = $1 AND at >= $2 AND at < $3 ORDER BY at, show_id, own, number";

/// The oldest first.
pub(super) async fn read(
    app: &App,
    cinema: &ReportedCinema,
    span: &Range<Timestamp>,
) -> Result<Vec<UsedCancellation>, Problem> {
    let rows = app.query(IN_SPAN, &[&cinema.id.0, &span.start, &span.end]).await?;
    let stored = |row: &Row| {
        let reservation = ReservationId::of(JournalId(row.get("show_id")), row.get("own"));
        Ok(UsedCancellation {
            cinema_name: cinema.name.clone(),
            at: row.get("at"),
            at_local: local_text(row.get("at"), &cinema.zone),
            cashier: UserId(row.get("cashier")),
            reservation_id: reservation.ok_or_else(|| Problem::internal("an id has the wrong length"))?,
            reference: row.get("reference"),
            tickets: row.get("tickets"),
            seats: row.get("seats"),
            refunded: sql::money(row, "refunded")?,
        })
    };
    rows.iter().map(stored).collect()
}

/// Report cancellations of used tickets
///
/// Tickets that staff or partners canceled, exchanged or refunded after a scan, within a shift or outside.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/used-cancellations", tag = "reports", operation_id = "report_used_cancellations",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<UsedCancellation> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn report(report: ReportRequest, Query(period): Query<Period>) -> Result<Response, Problem> {
    let mut items = Vec::new();
    for cinema in report.complete_cinemas(period).await? {
        let span = period.span(&cinema.zone)?;
        items.extend(read(&report.app, &cinema, &span).await?);
    }
    Ok(report.mark(respond(items, period.format, &period.file("used-cancellations"))?))
}
