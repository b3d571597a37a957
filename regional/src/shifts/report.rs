//! Reports shifts, and the cash that belongs to none.

use std::ops::Range;

use axum::extract::State;
use axum::response::Response;
use common::http::{Page, Path, Query};
use common::{CinemaId, Money, Problem};
use jiff::Timestamp;
use serde::Serialize;
use show::Method;
use utoipa::ToSchema;

use super::model::Shift;
use crate::app::{App, db_failed};
use crate::reports::journals::JournalReader;
use crate::reports::money::{self, MoneyMovement};
use crate::reports::output::{ReportRow, respond};
use crate::reports::period::Period;
use crate::reports::scope;
use crate::shows::view::{business_date, local_text};

#[derive(Serialize, ToSchema)]
pub(super) struct ReportedShift {
    #[serde(flatten)]
    shift: Shift,
    cinema_name: String,
    /// The business day on which the shift was opened.
    #[schema(example = "2026-12-18")]
    business_date: String,
    #[schema(example = "2026-12-18T16:00:00+01:00")]
    opened_at_local: String,
    closed_at_local: Option<String>,
    /// Cash of the shift that `expected` lacks, because its record reached the home region after the closing.
    late: Option<Money>,
}

impl ReportRow for ReportedShift {
    const COLUMNS: &'static str = "cinema_name business_date id cashier opened_at_local closed_at_local closed_by \
                                   opening_float expected counted difference late";
}

async fn overlapping(app: &App, cinema: CinemaId, span: &Range<Timestamp>) -> Result<Vec<Shift>, Problem> {
    let select = "SELECT * FROM shifts WHERE cinema_id = $1 AND (closed_at IS NULL OR closed_at >= $2) AND opened_at < $3
                   ORDER BY opened_at";
    let rows =
        app.db().await?.query(select, &[&cinema.0, &span.start, &span.end]).await.map_err(db_failed)?;
    rows.iter().map(Shift::stored).collect()
}

/// Report shifts
///
/// The shifts that were opened in the period, and earlier ones that are still open.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/shifts", tag = "reports", operation_id = "report_shifts",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<ReportedShift> = "application/json"), (String = "text/csv"))))
)]
pub(super) async fn shifts(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let (mut reader, mut items) = (JournalReader::new(&app).await, Vec::new());
    for cinema in scope::cinemas(&app, id, period.company).await? {
        let span = period.span(&cinema.zone)?;
        let mut found = overlapping(&app, cinema.id, &span).await?;
        found.retain(|shift| shift.closed_at.is_none() || span.contains(&shift.opened_at));
        let last_closing = found.iter().filter_map(|shift| shift.closed_at).max();
        let mut movements = match last_closing {
            Some(end) => money::read(&mut reader, &cinema, &(span.start..end)).await?,
            None => Vec::new(),
        };
        movements.retain(|moved| moved.method == Method::Cash);
        items.extend(found.into_iter().map(|shift| ReportedShift {
            cinema_name: cinema.name.clone(),
            business_date: business_date(shift.opened_at, &cinema.zone),
            opened_at_local: local_text(shift.opened_at, &cinema.zone),
            closed_at_local: shift.closed_at.map(|at| local_text(at, &cinema.zone)),
            late:
                shift.expected.map(|expected| {
                    Money::new(shift.balance(&movements) - expected.amount, expected.currency)
                }),
            shift,
        }));
    }
    respond(items, period.format, &period.file("shifts"))
}

/// Report cash outside shifts
///
/// Cash payments and their refunds that belong to no shift, such as the refunds of a canceled show.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/unassigned-cash", tag = "reports", operation_id = "report_unassigned_cash",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<MoneyMovement> = "application/json"), (String = "text/csv"))))
)]
pub(super) async fn unassigned_cash(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let mut reader = JournalReader::new(&app).await;
    let mut items: Vec<MoneyMovement> = Vec::new();
    for cinema in scope::cinemas(&app, id, period.company).await? {
        let span = period.span(&cinema.zone)?;
        let found = overlapping(&app, cinema.id, &span).await?;
        let mut movements = money::read(&mut reader, &cinema, &span).await?;
        movements
            .retain(|moved| moved.method == Method::Cash && !found.iter().any(|shift| shift.contains(moved)));
        items.append(&mut movements);
    }
    respond(items, period.format, &period.file("unassigned-cash"))
}
