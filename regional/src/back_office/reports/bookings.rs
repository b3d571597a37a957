//! The bookings behind the figures of the takings.
//!
//! Invariant: the rows of all pages add up to the takings of the same days and shows.

use axum::response::Response;
use common::http::{Json, Page, Paging, Query};
use common::{CinemaId, JournalId, MovieId, Problem, ReservationId};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use tokio_postgres::types::ToSql;
use utoipa::ToSchema;
use uuid::Uuid;

use super::period::Period;
use super::request::ReportRequest;
use super::takings::ShowTakings;
use super::{daily, query};
use crate::runtime::app::App;

pub(super) const BOOKINGS: &str = concat!(include_str!("taken.sql"), include_str!("bookings.sql"));

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct BookingsQuery {
    /// The first business day.
    #[param(value_type = String, format = Date, example = "2026-12-14")]
    from: Date,
    /// The last business day. A report covers at most 366 days.
    #[param(value_type = String, format = Date, example = "2026-12-20")]
    to: Date,
    /// Only the rows in which this figure is not zero.
    #[param(inline)]
    figure: Option<Figure>,
    /// Only the shows of this film.
    movie_id: Option<MovieId>,
    /// Only this show.
    show_id: Option<JournalId>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    cursor: Option<String>,
}

#[derive(Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum Figure {
    Tickets,
    Cash,
    Card,
    Terminal,
    Online,
    Refunded,
    Total,
}

/// The part of a show's takings on one business day that belongs to one booking.
#[derive(Serialize, ToSchema)]
pub(super) struct BookingTakings {
    reservation_id: Option<ReservationId>,
    reference: String,
    #[serde(flatten)]
    takings: ShowTakings,
}

/// The day, the show and the reference that a cursor names.
fn position(text: &str) -> Option<(Date, Uuid, String)> {
    let mut parts = text.splitn(3, ' ');
    let (day, show) = (parts.next()?.parse().ok()?, parts.next()?.parse::<JournalId>().ok()?);
    Some((day, show.0, parts.next().filter(|reference| !reference.contains('\0'))?.to_owned()))
}

/// The shows that the request selects; `None`: all.
async fn shows(app: &App, cinema: CinemaId, wanted: &BookingsQuery) -> Result<Option<Vec<Uuid>>, Problem> {
    let show = wanted.show_id.map(|show| show.0);
    let Some(movie) = wanted.movie_id else { return Ok(show.map(|show| vec![show])) };
    let select =
        "SELECT id FROM shows WHERE cinema_id = $1 AND movie_id = $2 AND ($3::uuid IS NULL OR id = $3)";
    Ok(Some(query(app, select, &[&cinema.0, &movie.0, &show]).await?.iter().map(|row| row.get(0)).collect()))
}

/// List the bookings behind the takings
///
/// One row for each booking and business day on which its money or its tickets moved, by day and show. The rows add up to
/// the takings of the same days and shows.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/bookings", tag = "reports", operation_id = "report_bookings",
    params(("id" = CinemaId, Path), BookingsQuery),
    responses((status = 200, description = "A page of rows", body = Page<BookingTakings>),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn bookings(
    report: ReportRequest,
    Query(wanted): Query<BookingsQuery>,
) -> Result<Response, Problem> {
    let paging = Paging { limit: wanted.limit, cursor: wanted.cursor.clone() };
    let (limit, days) = (paging.limit()?, wanted.from..=wanted.to);
    let (from, show, reference) = match paging.after()? {
        None => (wanted.from, Uuid::nil(), String::new()),
        Some(text) => position(&text)
            .filter(|(day, ..)| days.contains(day))
            .ok_or_else(|| Problem::invalid("cursor", "is not a cursor of this list"))?,
    };
    let period = Period { from, to: wanted.to, company: None, format: None };
    let cinemas = report.complete_cinemas(period).await?;
    let (shows, figure, rows) =
        (shows(&report.app, report.cinema, &wanted).await?, serde_json::json!(wanted.figure), limit + 1);
    let figure = figure.as_str();
    let more: [&(dyn ToSql + Sync); 5] = [&shows, &figure, &show, &reference, &rows];
    let items = daily::items_of(&report.app, &cinemas, period, (BOOKINGS, &more), |day| {
        let (row, takings) = (day.row, ShowTakings::of(day));
        let own = row.get::<_, Option<&[u8]>>("own");
        let reservation_id = own.and_then(|own| ReservationId::of(takings.show_id, own));
        Ok(BookingTakings { reservation_id, reference: row.get("reference"), takings })
    })
    .await?;
    let page = Page::of(items, limit, |BookingTakings { takings, reference, .. }| {
        format!("{} {} {reference}", takings.business_date, takings.show_id)
    });
    Ok(report.mark(Json(page)))
}
