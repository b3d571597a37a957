//! The managers' overview of what each show took.

#[cfg(test)]
#[path = "takings_tests.rs"]
mod tests;

use anyhow::Context;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::http::{Json, Path, Query};
use common::{CinemaId, Currency, Money, MovieId, Problem, ShowId};
use jiff::civil::Date;
use serde::Serialize;
use tokio_postgres::Row;
use utoipa::ToSchema;

use super::output::{Format, ReportRow, respond};
use super::period::{self, Period};
use super::scope;
use crate::app::{App, db_failed};

const TAKINGS: &str = include_str!("takings.sql");

#[derive(Debug, Serialize, ToSchema)]
struct Takings {
    /// One item for each business day and show with payments or refunds, sorted by day and by the start of the show.
    items: Vec<ShowTakings>,
}

/// What one show took on one business day. Money counts for the day on which it was paid or went back, and a day lasts
/// from six to six o'clock at the cinema.
#[derive(Debug, Serialize, ToSchema)]
struct ShowTakings {
    #[schema(example = "2026-12-18")]
    business_date: String,
    show_id: ShowId,
    movie_id: MovieId,
    title: String,
    hall_name: String,
    #[schema(example = "2026-12-18T20:15:00+01:00")]
    starts_at_local: String,
    /// The tickets that were paid on this day and have not been canceled since.
    tickets: i64,
    cash: Money,
    card: Money,
    online: Money,
    refunded: Money,
    /// Cash, card and online payments without what was refunded. Negative if more went back than was paid.
    total: Money,
}

/// Read a cinema's takings
///
/// By business day and show. The report follows payments within seconds; `format=csv` returns a file for spreadsheets.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/takings", tag = "reports", operation_id = "get_takings",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "The takings",
               content((Takings = "application/json"), (String = "text/csv"))))
)]
pub(super) async fn takings(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let cinemas = scope::cinemas(&app, id, period.company).await?;
    let days = period::days(period.from, period.to)?;
    app.projection_queue.caught_up().await;
    let (client, mut items) = (app.db().await?, Vec::new());
    for cinema in cinemas {
        let limits = period::beginnings(&days, &cinema.zone)?;
        let (begins, ends) = (&limits[..limits.len() - 1], &limits[1..]);
        for row in client.query(TAKINGS, &[&cinema.id.0, &begins, &ends]).await.map_err(db_failed)? {
            items.push(ShowTakings::of(&row, &days).map_err(db_failed)?);
        }
    }
    match period.format {
        None | Some(Format::Json) => Ok(Json(Takings { items }).into_response()),
        format => respond(items, format, &period.file("takings")),
    }
}

impl ShowTakings {
    /// `days` are the days of the report; the row contains the number of one.
    fn of(row: &Row, days: &[Date]) -> anyhow::Result<Self> {
        let day = usize::try_from(row.get::<_, i64>("day") - 1).ok().and_then(|at| days.get(at));
        let currency: Currency = row.get::<_, &str>("currency").parse()?;
        let money = |column: &str| Money::new(row.get(column), currency);
        let (cash, card, online) = (money("cash"), money("card"), money("online"));
        let refunded = money("refunded");
        let total = cash.amount + card.amount + online.amount - refunded.amount;
        Ok(Self {
            business_date: day.context("a day outside the report")?.to_string(),
            show_id: ShowId(row.get("id")),
            movie_id: MovieId(row.get("movie_id")),
            title: row.get("title"),
            hall_name: row.get("hall_name"),
            starts_at_local: row.get("starts_at_local"),
            tickets: row.get("tickets"),
            cash,
            card,
            online,
            refunded,
            total: Money::new(total, currency),
        })
    }
}

impl ReportRow for ShowTakings {
    const COLUMNS: &'static str = "business_date title hall=hall_name starts_at=starts_at_local tickets cash card online refunded total";
}
