//! The money that a cinema received and returned, by method of payment.

use axum::response::Response;
use common::http::{Page, Query};
use common::{CinemaId, Money, Problem};
use domain::Method;
use serde::Serialize;
use utoipa::ToSchema;

use super::output::{ReportRow, respond};
use super::period::Period;
use super::request::ReportRequest;
use crate::runtime::sql::named;

pub(super) const METHODS: &str = include_str!("methods.sql");

/// The movements of one cinema, business day, method of payment and currency.
#[derive(Serialize, ToSchema)]
pub(super) struct MethodTotal {
    cinema_id: CinemaId,
    cinema_name: String,
    #[schema(example = "2026-12-18")]
    business_date: String,
    method: Method,
    paid: Money,
    /// The refunds that began on this day, less those that failed on it.
    refunded: Money,
    refunded_manually: Money,
    charged_back: Money,
    /// `paid` less the three other amounts.
    total: Money,
    /// Not part of `total`, because the money counts as `paid` when the card is spent.
    gift_cards_sold: Money,
    /// The part of `total` that was paid with gift cards of other cinemas, less what went back of such payments.
    other_cinemas_cards: Money,
}

impl ReportRow for MethodTotal {
    const COLUMNS: &'static str =
        "cinema_name business_date method paid refunded refunded_manually charged_back total gift_cards_sold";
    const LATER_COLUMNS: &'static str = "other_cinemas_cards";
}

/// Report money by method of payment
///
/// Money counts for the business day on which it moved, so later refunds do not change a day.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/methods", tag = "reports", operation_id = "report_methods",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<MethodTotal> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn methods(
    report: ReportRequest,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let mut items = report
        .items(period, (METHODS, &[]), |day| {
            Ok(MethodTotal {
                cinema_id: day.cinema.id,
                cinema_name: day.cinema.name.clone(),
                method: named(day.row, "method")?,
                paid: day.money("paid"),
                refunded: day.money("refunded"),
                refunded_manually: day.money("refunded_manually"),
                charged_back: day.money("charged_back"),
                total: day.money("total"),
                gift_cards_sold: day.money("gift_cards_sold"),
                other_cinemas_cards: day.money("other_cinemas_cards"),
                business_date: day.business_date,
            })
        })
        .await?;
    items.sort_by_cached_key(|sum| {
        (sum.cinema_id, sum.business_date.clone(), sum.method as u8, sum.total.currency)
    });
    Ok(report.mark(respond(items, period.format, &period.file("methods"))?))
}
