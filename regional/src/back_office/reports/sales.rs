//! What a cinema sold, from the lines of its receipts. Receipts never change, so neither do the figures of a past day.

use axum::response::Response;
use common::http::{Page, Query};
use common::{CinemaId, Money, MovieId, Problem};
use domain::{LineKind, SalesChannel};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::daily::DayRow;
use super::output::{Format, ReportRow, respond};
use super::period::Period;
use super::request::ReportRequest;
use crate::runtime::sql::named;

pub(super) const SALES: &str = include_str!("sales.sql");

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct SalesQuery {
    /// The first business day.
    #[param(value_type = String, format = Date, example = "2026-12-14")]
    from: Date,
    /// The last business day. A report covers at most 366 days.
    #[param(value_type = String, format = Date, example = "2026-12-20")]
    to: Date,
    /// Include the company's other cinemas in the same region, as far as the caller may read their reports.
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
    Channel,
}

/// Receipts less credit notes. Fields by which the report is not divided are null. Of a line with several taxes, the row
/// of the first tax has the quantity and the net amount, and the row of a further tax only that tax.
#[derive(Serialize, ToSchema)]
pub(super) struct SalesTotal {
    cinema_id: CinemaId,
    cinema_name: String,
    #[schema(example = "2026-12-18")]
    business_date: String,
    /// Also null for the food and drink of baskets.
    movie_id: Option<MovieId>,
    title: Option<String>,
    kind: Option<LineKind>,
    /// Of the category, fee or item.
    code: Option<String>,
    tax_percent: Option<f64>,
    /// The label of the tax, if the price card names it.
    tax_name: Option<String>,
    /// The net amount on which this tax is levied.
    taxable: Option<Money>,
    channel: Option<SalesChannel>,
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
    const LATER_COLUMNS: &'static str = "tax_name taxable channel";
}

/// The gross, tax and net amounts of a row.
pub(super) fn amounts(day: &DayRow<'_>) -> [Money; 3] {
    let (gross, tax): (i64, i64) = (day.row.get("gross"), day.row.get("tax"));
    [gross, tax, gross - tax].map(|amount| day.amount(amount))
}

/// Report sales
///
/// Tickets, fees, food and drink by the business day of their receipt. A cancellation or refund counts for the day of
/// its credit note.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/sales", tag = "reports", operation_id = "report_sales",
    params(("id" = CinemaId, Path), SalesQuery),
    responses((status = 200, description = "All rows", content((Page<SalesTotal> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn sales(
    report: ReportRequest,
    Query(query): Query<SalesQuery>,
) -> Result<Response, Problem> {
    let SalesQuery { from, to, company, by, format } = query;
    let period = Period { from, to, company, format };
    let [film, category, rate] =
        [Grouping::Film, Grouping::Category, Grouping::TaxRate].map(|group| by.is_none_or(|by| by == group));
    let channel = by == Some(Grouping::Channel);
    let items = report
        .items(period, (SALES, &[&film, &category, &rate, &channel]), |day| {
            let (row, [gross, tax, net]) = (day.row, amounts(&day));
            Ok(SalesTotal {
                cinema_id: day.cinema.id,
                cinema_name: day.cinema.name.clone(),
                movie_id: row.get::<_, Option<uuid::Uuid>>("movie_id").map(MovieId),
                title: row.get("title"),
                kind: named(row, "kind")?,
                code: row.get("code"),
                tax_percent: row.get::<_, Option<i32>>("tax_ppm").map(|ppm| f64::from(ppm) / 10_000.0),
                tax_name: row.get("tax_name"),
                taxable: row.get::<_, Option<i64>>("taxable").map(|taxable| day.amount(taxable)),
                channel: named(row, "channel")?,
                tickets: row.get("tickets"),
                portions: row.get("portions"),
                gross,
                tax,
                net,
                business_date: day.business_date,
            })
        })
        .await?;
    Ok(report.mark(respond(items, format, &period.file("sales"))?))
}
