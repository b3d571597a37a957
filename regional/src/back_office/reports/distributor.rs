//! The distributor's return: the tickets of each show and category.

use axum::response::Response;
use common::http::{Page, Query};
use common::text::fold;
use common::{CinemaId, Money, MovieId, Problem, ShowId};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::daily::DayRow;
use super::output::{Format, ReportRow, respond};
use super::period::Period;
use super::request::ReportRequest;
use super::sales::amounts;

pub(super) const DISTRIBUTOR: &str = include_str!("distributor.sql");

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct DistributorQuery {
    /// The first business day.
    #[param(value_type = String, format = Date, example = "2026-12-14")]
    from: Date,
    /// The last business day. A report covers at most 366 days.
    #[param(value_type = String, format = Date, example = "2026-12-20")]
    to: Date,
    /// Include the company's other cinemas in the same region, as far as the caller may read their reports.
    company: Option<bool>,
    /// Only the films of this distributor. The whole name must match, apart from case, accents and spacing.
    #[param(max_length = 200)]
    distributor: Option<String>,
    #[param(inline)]
    format: Option<Format>,
}

/// The tickets of one show and category.
#[derive(Serialize, ToSchema)]
pub(super) struct DistributorLine {
    cinema_id: CinemaId,
    cinema_name: String,
    /// The day of the show, or the day of a later correction.
    #[schema(example = "2026-12-18")]
    business_date: String,
    distributor: Option<String>,
    pub movie_id: MovieId,
    pub title: String,
    show_id: ShowId,
    hall_name: String,
    #[schema(example = "2026-12-18T20:15:00+01:00")]
    starts_at_local: String,
    category: String,
    /// Tickets that were sold and not returned, whether or not they were scanned.
    pub admissions: i64,
    pub gross: Money,
    tax: Money,
    pub net: Money,
    /// This and the next three are the film's `external_ids`.
    tmdb_id: Option<String>,
    imdb_id: Option<String>,
    eidr: Option<String>,
    comscore_id: Option<String>,
    /// Whether this region's copy of the catalogue has the film.
    #[serde(skip)]
    pub has_film: bool,
}

impl ReportRow for DistributorLine {
    const COLUMNS: &'static str = "cinema_name business_date distributor title hall_name starts_at_local category admissions gross tax net";
    const LATER_COLUMNS: &'static str = "tmdb_id imdb_id eidr comscore_id";
}

impl DistributorLine {
    pub fn of(day: DayRow<'_>) -> Self {
        let (row, [gross, tax, net]) = (day.row, amounts(&day));
        let ids = row.get::<_, Option<Value>>("external_ids").unwrap_or_default();
        let [tmdb_id, imdb_id, eidr, comscore_id] =
            ["tmdb", "imdb", "eidr", "comscore"].map(|name| ids[name].as_str().map(str::to_owned));
        Self {
            cinema_id: day.cinema.id,
            cinema_name: day.cinema.name.clone(),
            business_date: day.business_date,
            distributor: row.get("distributor"),
            movie_id: MovieId(row.get("movie_id")),
            title: row.get("title"),
            show_id: ShowId(row.get("show_id")),
            hall_name: row.get("hall_name"),
            starts_at_local: row.get("starts_at_local"),
            category: row.get("code"),
            admissions: row.get("admissions"),
            gross,
            tax,
            net,
            tmdb_id,
            imdb_id,
            eidr,
            comscore_id,
            has_film: row.get("has_film"),
        }
    }

    /// The film's external ids as people write them, such as `IMDb tt0032138`.
    pub fn external_ids(&self) -> Vec<String> {
        let all = [
            ("TMDB", &self.tmdb_id),
            ("IMDb", &self.imdb_id),
            ("EIDR", &self.eidr),
            ("Comscore", &self.comscore_id),
        ];
        all.into_iter().filter_map(|(name, id)| Some(format!("{name} {}", id.as_ref()?))).collect()
    }
}

/// Keeps the films of one distributor. A part of a name must not match: `Studio` would get the figures of `Studio 24`. A film
/// without a distributor is nobody's.
pub(super) fn keep_films_of(distributor: &str, lines: &mut Vec<DistributorLine>) {
    let wanted = fold(distributor);
    lines.retain(|line| {
        !wanted.is_empty() && line.distributor.as_deref().is_some_and(|own| fold(own) == wanted)
    });
}

/// Report the distributor's return
///
/// Admissions and ticket revenue by film, show and category, without fees, food and drink. Tickets count for the day of
/// their show. Those that are returned after that day are a negative row on the day of the return.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/distributor", tag = "reports", operation_id = "report_distributor",
    params(("id" = CinemaId, Path), DistributorQuery),
    responses((status = 200, description = "All rows", content((Page<DistributorLine> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn distributor(
    report: ReportRequest,
    Query(query): Query<DistributorQuery>,
) -> Result<Response, Problem> {
    let DistributorQuery { from, to, company, distributor, format } = query;
    let period = Period { from, to, company, format };
    let mut items =
        report.items(period, (DISTRIBUTOR, &[&false]), |day| Ok(DistributorLine::of(day))).await?;
    if let Some(distributor) = distributor {
        keep_films_of(&distributor, &mut items);
    }
    Ok(report.mark(respond(items, format, &period.file("distributor"))?))
}
