//! Reports the tickets that staff canceled or refunded after their use, which leaves no difference in a drawer.

use std::ops::Range;

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Page, Path, Query};
use common::problem::ProblemDetails;
use common::{CinemaId, Money, Problem, ReservationId, ShowId, UserId};
use jiff::Timestamp;
use serde::Serialize;
use tokio_postgres::Row;
use utoipa::ToSchema;

use crate::back_office::reports::age::Age;
use crate::back_office::reports::daily;
use crate::back_office::reports::output::{ReportRow, respond};
use crate::back_office::reports::period::Period;
use crate::back_office::reports::scope::ReportedCinema;
use crate::catalogue::shows::view::local_text;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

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
    let rows =
        app.db().await?.query(IN_SPAN, &[&cinema.id.0, &span.start, &span.end]).await.map_err(db_failed)?;
    let stored = |row: &Row| {
        let reservation = ReservationId::of(ShowId(row.get("show_id")), row.get("own"));
        Ok(UsedCancellation {
            cinema_name: cinema.name.clone(),
            at: row.get("at"),
            at_local: local_text(row.get("at"), &cinema.zone),
            cashier: UserId(row.get("cashier")),
            reservation_id: reservation.ok_or_else(|| Problem::internal("an id has the wrong length"))?,
            reference: row.get("reference"),
            tickets: row.get("tickets"),
            seats: row.get("seats"),
            refunded: Money::new(
                row.get("refunded"),
                row.get::<_, &str>("currency").parse().map_err(db_failed)?,
            ),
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
              (status = 503, description = "`report-rebuilding`", body = ProblemDetails, content_type = "application/problem+json"))
)]
pub(super) async fn report(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<CinemaId>,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let age = Age::of(&app, id).await?;
    let mut items = Vec::new();
    for cinema in daily::complete_cinemas(&app, &authorized, id, period).await? {
        let span = period.span(&cinema.zone)?;
        items.extend(read(&app, &cinema, &span).await?);
    }
    Ok(age.mark(respond(items, period.format, &period.file("used-cancellations"))?))
}
