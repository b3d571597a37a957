//! How full the shows are. Unlike the reports of money, it states the present: a later cancellation changes a past show.

use axum::response::Response;
use common::http::{Page, Query};
use common::{CinemaId, HallId, Money, MovieId, Problem, ShowId};
use serde::Serialize;
use utoipa::ToSchema;

use super::output::{ReportRow, respond};
use super::period::Period;
use super::request::ReportRequest;

const OCCUPANCY: &str = include_str!("occupancy.sql");

/// The seats of one show.
#[derive(Serialize, ToSchema)]
pub(super) struct ShowOccupancy {
    cinema_id: CinemaId,
    cinema_name: String,
    /// The day of the show.
    #[schema(example = "2026-12-18")]
    business_date: String,
    show_id: ShowId,
    movie_id: MovieId,
    title: String,
    distributor: Option<String>,
    hall_id: HallId,
    hall_name: String,
    #[schema(example = "2026-12-18T20:15:00+01:00")]
    starts_at_local: String,
    /// The seats that are not blocked.
    seats: i32,
    /// Includes free tickets, and imported ones that another system sold.
    sold: i32,
    blocked: i32,
    /// `sold` of `seats`, to one decimal. Null if all seats are blocked.
    percent: Option<f64>,
    /// The revenue of the show's tickets, whenever they were sold. Imported tickets have none.
    gross: Money,
}

impl ReportRow for ShowOccupancy {
    const COLUMNS: &'static str =
        "cinema_name business_date title hall_name starts_at_local seats sold blocked percent gross";
    const LATER_COLUMNS: &'static str = "distributor";
}

/// Report occupancy
///
/// The sold seats of each show, by the day of the show, also for coming days. Drafts and canceled shows are left out.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/occupancy", tag = "reports", operation_id = "report_occupancy",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<ShowOccupancy> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn occupancy(
    report: ReportRequest,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let items = report
        .items(period, (OCCUPANCY, &[]), |day| {
            let row = day.row;
            let [seats, sold, blocked] = ["seats", "sold", "blocked"].map(|column| row.get::<_, i32>(column));
            Ok(ShowOccupancy {
                cinema_id: day.cinema.id,
                cinema_name: day.cinema.name.clone(),
                show_id: ShowId(row.get("id")),
                movie_id: MovieId(row.get("movie_id")),
                title: row.get("title"),
                distributor: row.get("distributor"),
                hall_id: HallId(row.get("hall_id")),
                hall_name: row.get("hall_name"),
                starts_at_local: row.get("starts_at_local"),
                seats,
                sold,
                blocked,
                percent: (seats > 0).then(|| (1000.0 * f64::from(sold) / f64::from(seats)).round() / 10.0),
                gross: day.money("gross"),
                business_date: day.business_date,
            })
        })
        .await?;
    Ok(report.mark(respond(items, period.format, &period.file("occupancy"))?))
}
