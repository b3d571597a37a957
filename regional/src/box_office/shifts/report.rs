//! Reports shifts, and the cash that belongs to none.

use std::collections::HashMap;
use std::ops::Range;

use axum::response::Response;
use common::http::{Page, Query};
use common::{CinemaId, Problem, UserId, clock};
use futures::{StreamExt, TryStreamExt, stream};
use jiff::Timestamp;
use serde::Serialize;
use utoipa::ToSchema;

use super::model::Shift;
use super::statement::ShiftStatement;
use super::used_tickets::{self, UsedCancellation};
use crate::back_office::reports::catch_up;
use crate::back_office::reports::movements::{self, MoneyMovement, Selection};
use crate::back_office::reports::output::{ReportRow, respond, respond_in_parts};
use crate::back_office::reports::period::Period;
use crate::back_office::reports::request::ReportRequest;
use crate::box_office::cashiers;
use crate::runtime::app::App;

#[derive(Serialize, ToSchema)]
pub(super) struct ReportedShift {
    #[serde(flatten)]
    statement: ShiftStatement,
    /// The number of tickets in `used_cancellations`.
    used_tickets_canceled: i64,
    /// What the cashier canceled, exchanged or refunded during the shift after the tickets were scanned.
    used_cancellations: Vec<UsedCancellation>,
}

impl ReportRow for ReportedShift {
    const COLUMNS: &'static str = "cinema_name business_date id cashier opened_at_local closed_at_local closed_by \
                                   opening_float expected counted difference late";
    const LATER_COLUMNS: &'static str = "rounding used_tickets_canceled cashier_name cash_sales cash_refunds \
                                         owed_cash_handed_out put_in taken_out terminal_sales terminal_refunds \
                                         terminal_expected terminal_counted terminal_difference \
                                         sales_without_tickets gift_card_sales cancellations";
}

async fn overlapping(app: &App, cinema: CinemaId, span: &Range<Timestamp>) -> Result<Vec<Shift>, Problem> {
    let select = "SELECT * FROM shifts WHERE cinema_id = $1 AND (closed_at IS NULL OR closed_at >= $2) AND opened_at < $3
                   ORDER BY opened_at";
    let rows = app.query(select, &[&cinema.0, &span.start, &span.end]).await?;
    rows.iter().map(Shift::stored).collect()
}

/// Report shifts
///
/// The shifts that were opened in the period, and earlier ones that are still open.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/shifts", tag = "reports", operation_id = "report_shifts",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<ReportedShift> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn shifts(report: ReportRequest, Query(period): Query<Period>) -> Result<Response, Problem> {
    let mut items = Vec::new();
    for cinema in report.cinemas(period.company).await? {
        let span = period.span(&cinema.zone)?;
        let mut found = overlapping(&report.app, cinema.id, &span).await?;
        found.retain(|shift| shift.closed_at.is_none() || span.contains(&shift.opened_at));
        // The managers need this report to close open shifts, so only closed ones wait for their movements.
        match found.iter().filter_map(|shift| shift.closed_at).max() {
            Some(end) => {
                catch_up::for_report(&report.app, std::slice::from_ref(&cinema), &(span.start..end)).await?
            }
            None => report.app.projection_queue.caught_up().await,
        }
        let Some(first) = found.first().map(|shift| shift.opened_at) else { continue };
        let end =
            found.iter().map(|shift| shift.closed_at.unwrap_or_else(clock::now)).fold(first, Timestamp::max);
        let used = used_tickets::read(&report.app, &cinema, &(first..end)).await?;
        let users: Vec<UserId> = found.iter().map(|shift| shift.cashier).collect();
        let names = cashiers::names(&report.app, &users).await?;
        for shift in found {
            let name = names.get(&shift.cashier).cloned();
            let own = used.iter().filter(|used| used.cashier == shift.cashier && shift.is_open_at(used.at));
            let used_cancellations: Vec<UsedCancellation> = own.cloned().collect();
            items.push(ReportedShift {
                statement: ShiftStatement::of(&report.app, &cinema, shift, name).await?,
                used_tickets_canceled: used_cancellations.iter().map(|used| used.tickets).sum(),
                used_cancellations,
            });
        }
    }
    Ok(report.mark(respond(items, period.format, &period.file("shifts"))?))
}

/// Report cash outside shifts
///
/// Cash payments and their refunds that belong to no shift.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/unassigned-cash", tag = "reports", operation_id = "report_unassigned_cash",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<MoneyMovement> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn unassigned_cash(
    report: ReportRequest,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let mut lists = Vec::new();
    for cinema in report.complete_cinemas(period).await? {
        let span = period.span(&cinema.zone)?;
        let mut shifts: HashMap<UserId, Vec<Shift>> = HashMap::new();
        for shift in overlapping(&report.app, cinema.id, &span).await? {
            shifts.entry(shift.cashier).or_default().push(shift);
        }
        lists.push(movements::parts(report.app.clone(), cinema, span, Selection::Cash).map_ok(
            move |mut part| {
                part.retain(|moved| !is_assigned(&shifts, moved));
                part
            },
        ));
    }
    let parts = stream::iter(lists).flatten().boxed();
    Ok(report.mark(respond_in_parts(parts, period.format, &period.file("unassigned-cash")).await?))
}

/// The shifts of a cashier follow each other, so only the last that was opened before the movement can contain it.
fn is_assigned(shifts: &HashMap<UserId, Vec<Shift>>, moved: &MoneyMovement) -> bool {
    let Some(own) = moved.cashier.and_then(|cashier| shifts.get(&cashier)) else { return false };
    own[..own.partition_point(|shift| shift.opened_at <= moved.at)]
        .last()
        .is_some_and(|shift| shift.contains(moved))
}
