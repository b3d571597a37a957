//! What a cinema sold, from the lines of its receipts. Receipts never change, so neither do the figures of a past day.

use axum::extract::State;
use axum::response::Response;
use common::http::{Page, Path, Query};
use common::{CinemaId, Currency, Money, MovieId, Problem, ShowId};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use show::LineKind;
use tokio_postgres::Row;
use utoipa::ToSchema;

use super::output::{Format, ReportRow, respond};
use super::period::{self, Period};
use super::scope;
use crate::app::{App, db_failed};

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct SalesQuery {
    /// The first business day.
    #[param(value_type = String, format = Date, example = "2026-12-14")]
    from: Date,
    /// The last business day. A report covers at most 92 days.
    #[param(value_type = String, format = Date, example = "2026-12-20")]
    to: Date,
    /// Include the region's other cinemas that have the same payment account.
    company: Option<bool>,
    /// How a day is divided. By default by film, category and tax rate together.
    #[param(inline)]
    by: Option<Grouping>,
    #[param(inline)]
    format: Option<Format>,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum Grouping {
    Day,
    Film,
    Category,
    TaxRate,
}

/// Receipts less credit notes. Fields by which the report is not divided are null.
#[derive(Serialize, ToSchema)]
pub(super) struct SalesTotal {
    cinema_id: CinemaId,
    cinema_name: String,
    #[schema(example = "2026-12-18")]
    business_date: String,
    movie_id: Option<MovieId>,
    title: Option<String>,
    kind: Option<LineKind>,
    /// Of the category, fee or item.
    code: Option<String>,
    tax_percent: Option<f64>,
    tickets: i64,
    /// The number of portions of food and drink.
    portions: i64,
    gross: Money,
    tax: Money,
    net: Money,
}

impl ReportRow for SalesTotal {
    const COLUMNS: &'static str =
        "cinema_name business_date title kind code tax_percent tickets portions gross tax net";
}

/// $2 contains the beginning of each day and the end of the last. $3 to $5 select the groups.
const SALES: &str = "
SELECT width_bucket(l.issued_at, $2::timestamptz[]) AS day, s.currency,
       CASE WHEN $3 THEN s.movie_id END AS movie_id,
       CASE WHEN $4 THEN l.kind END AS kind,
       CASE WHEN $4 THEN l.code END AS code,
       CASE WHEN $5 THEN l.tax_ppm END AS tax_ppm,
       max(s.view->>'title') FILTER (WHERE $3) AS title,
       coalesce(sum(l.quantity) FILTER (WHERE l.kind = 'ticket'), 0)::bigint AS tickets,
       coalesce(sum(l.quantity) FILTER (WHERE l.kind = 'item'), 0)::bigint AS portions,
       sum(l.gross)::bigint AS gross, sum(l.tax)::bigint AS tax
  FROM shows s JOIN receipt_lines l ON l.show_id = s.id
 WHERE s.cinema_id = $1 AND l.changed_at >= $6 AND l.reserved_at < $7 AND l.issued_at >= $6 AND l.issued_at < $7
 GROUP BY 1, 2, 3, 4, 5, 6 ORDER BY 1, 2, 7, 3, 4, 5, 6";

/// The business day of a row, and its gross, tax and net amounts.
fn day_and_amounts(row: &Row, days: &[Date]) -> Result<(String, [Money; 3]), Problem> {
    let day = usize::try_from(row.get::<_, i32>("day") - 1).ok().and_then(|index| days.get(index));
    let day = day.ok_or_else(|| Problem::internal("a day outside the report"))?;
    let currency: Currency = row.get::<_, &str>("currency").parse().map_err(db_failed)?;
    let (gross, tax): (i64, i64) = (row.get("gross"), row.get("tax"));
    Ok((day.to_string(), [gross, tax, gross - tax].map(|amount| Money::new(amount, currency))))
}

/// Report sales
///
/// Tickets, fees, food and drink by the business day of their receipt. A cancellation or refund counts for the day of
/// its credit note.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/sales", tag = "reports", operation_id = "report_sales",
    params(("id" = CinemaId, Path), SalesQuery),
    responses((status = 200, description = "All rows", content((Page<SalesTotal> = "application/json"), (String = "text/csv"))))
)]
pub(super) async fn sales(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
    Query(query): Query<SalesQuery>,
) -> Result<Response, Problem> {
    let cinemas = scope::cinemas(&app, id, query.company).await?;
    let days = period::days(query.from, query.to)?;
    let [film, category, rate] = [Grouping::Film, Grouping::Category, Grouping::TaxRate]
        .map(|group| query.by.is_none_or(|by| by == group));
    app.projection_queue.caught_up().await;
    let (client, mut items) = (app.db().await?, Vec::new());
    for cinema in cinemas {
        let limits = period::beginnings(&days, &cinema.zone)?;
        let (start, end) = (limits[0], limits[limits.len() - 1]);
        let rows = client.query(SALES, &[&cinema.id.0, &limits, &film, &category, &rate, &start, &end]).await;
        for row in rows.map_err(db_failed)? {
            let (business_date, [gross, tax, net]) = day_and_amounts(&row, &days)?;
            items.push(SalesTotal {
                cinema_id: cinema.id,
                cinema_name: cinema.name.clone(),
                business_date,
                movie_id: row.get::<_, Option<uuid::Uuid>>("movie_id").map(MovieId),
                title: row.get("title"),
                kind: serde_json::from_value(row.get::<_, Option<&str>>("kind").into()).map_err(db_failed)?,
                code: row.get("code"),
                tax_percent: row.get::<_, Option<i32>>("tax_ppm").map(|ppm| f64::from(ppm) / 10_000.0),
                tickets: row.get("tickets"),
                portions: row.get("portions"),
                gross,
                tax,
                net,
            });
        }
    }
    respond(items, query.format, &format!("sales-{}-{}", query.from, query.to))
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
    movie_id: MovieId,
    title: String,
    show_id: ShowId,
    hall_name: String,
    #[schema(example = "2026-12-18T20:15:00+01:00")]
    starts_at_local: String,
    category: String,
    /// Tickets that were sold and not returned, whether or not they were scanned.
    admissions: i64,
    gross: Money,
    tax: Money,
    net: Money,
}

impl ReportRow for DistributorLine {
    const COLUMNS: &'static str = "cinema_name business_date distributor title hall_name starts_at_local category admissions gross tax net";
}

const DISTRIBUTOR: &str = "
SELECT width_bucket(greatest(s.starts_at, l.issued_at), $2::timestamptz[]) AS day, s.id, l.code, m.distributor,
       s.currency, s.movie_id, s.view->>'title' AS title, s.view->>'hall_name' AS hall_name,
       s.view->>'starts_at_local' AS starts_at_local,
       sum(l.quantity)::bigint AS admissions, sum(l.gross)::bigint AS gross, sum(l.tax)::bigint AS tax
  FROM shows s JOIN receipt_lines l ON l.show_id = s.id LEFT JOIN movies m ON m.id = s.movie_id
 WHERE s.cinema_id = $1 AND l.kind = 'ticket' AND s.starts_at < $4 AND l.issued_at < $4
   AND greatest(s.starts_at, l.changed_at) >= $3 AND greatest(s.starts_at, l.issued_at) >= $3
 GROUP BY 1, 2, 3, 4 HAVING sum(l.quantity) <> 0 OR sum(l.gross) <> 0
 ORDER BY 7, s.starts_at, 2, 1, 3";

/// Report the distributor's return
///
/// Admissions and ticket revenue by film, show and category, without fees, food and drink. Tickets count for the day of
/// their show. Those that are returned after that day are a negative row on the day of the return.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/distributor", tag = "reports", operation_id = "report_distributor",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<DistributorLine> = "application/json"), (String = "text/csv"))))
)]
pub(super) async fn distributor(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
    Query(query): Query<Period>,
) -> Result<Response, Problem> {
    let cinemas = scope::cinemas(&app, id, query.company).await?;
    let days = period::days(query.from, query.to)?;
    app.projection_queue.caught_up().await;
    let (client, mut items) = (app.db().await?, Vec::new());
    for cinema in cinemas {
        let limits = period::beginnings(&days, &cinema.zone)?;
        let (start, end) = (limits[0], limits[limits.len() - 1]);
        for row in
            client.query(DISTRIBUTOR, &[&cinema.id.0, &limits, &start, &end]).await.map_err(db_failed)?
        {
            let (business_date, [gross, tax, net]) = day_and_amounts(&row, &days)?;
            items.push(DistributorLine {
                cinema_id: cinema.id,
                cinema_name: cinema.name.clone(),
                business_date,
                distributor: row.get("distributor"),
                movie_id: MovieId(row.get("movie_id")),
                title: row.get("title"),
                show_id: ShowId(row.get("id")),
                hall_name: row.get("hall_name"),
                starts_at_local: row.get("starts_at_local"),
                category: row.get("code"),
                admissions: row.get("admissions"),
                gross,
                tax,
                net,
            });
        }
    }
    respond(items, query.format, &query.file("distributor"))
}
