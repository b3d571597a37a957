//! The managers' overview of what each show took.

use axum::response::{IntoResponse, Response};
use common::http::{Json, Query};
use common::{CinemaId, JournalId, Money, MovieId, Problem};
use domain::Goods;
use serde::Serialize;
use utoipa::ToSchema;

use super::daily::DayRow;
use super::output::{Format, ReportRow, respond};
use super::period::Period;
use super::request::ReportRequest;
use crate::legacy::days::implied_goods;

pub(super) const TAKINGS: &str = concat!(include_str!("taken.sql"), include_str!("takings.sql"));

#[derive(Debug, Serialize, ToSchema)]
struct Takings {
    /// One item for each business day and show with payments or refunds, sorted by day and by the start of the show.
    items: Vec<ShowTakings>,
}

/// What one show took on one business day. Money counts for the day on which it was paid or went back, and a day lasts
/// from six to six o'clock at the cinema.
#[derive(Debug, Serialize, ToSchema)]
pub(super) struct ShowTakings {
    #[schema(example = "2026-12-18")]
    pub business_date: String,
    /// The row has the food and drink of baskets. Its ids then belong to no show and no film.
    without_tickets: bool,
    pub show_id: JournalId,
    movie_id: MovieId,
    title: String,
    hall_name: String,
    #[schema(example = "2026-12-18T20:15:00+01:00")]
    starts_at_local: String,
    /// The tickets that were sold on this day, less those that were taken back on it.
    tickets: i64,
    cash: Money,
    /// Card payments through the provider for sales at the counter.
    card: Money,
    /// Card payments on a separate terminal.
    terminal: Money,
    /// All other payments through the provider, such as those of sales on the web and by partners.
    online: Money,
    /// Refunds, manual refunds and lost disputes, less the refunds that failed on this day.
    refunded: Money,
    /// Cash, card, terminal and online payments without what was refunded. Negative if more went back than was paid.
    total: Money,
}

/// Read a cinema's takings
///
/// By business day and show. The report follows payments within seconds; `format=csv` returns a file for spreadsheets.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/takings", tag = "reports", operation_id = "get_takings",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "The takings",
               content((Takings = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn takings(
    report: ReportRequest,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let items = report.items(period, (TAKINGS, &[]), |day| Ok(ShowTakings::of(day))).await?;
    Ok(report.mark(match period.format {
        None | Some(Format::Json) => Json(Takings { items }).into_response(),
        format => respond(items, format, &period.file("takings"))?,
    }))
}

impl ShowTakings {
    pub fn of(day: DayRow<'_>) -> Self {
        let row = day.row;
        let [cash, card, terminal, paid, total] =
            ["cash", "card", "terminal", "paid", "total"].map(|column| row.get::<_, i64>(column));
        let show_id = JournalId(row.get("show_id"));
        Self {
            without_tickets: implied_goods(show_id, None) != Goods::Tickets,
            show_id,
            movie_id: MovieId(row.get("movie_id")),
            title: row.get("title"),
            hall_name: row.get("hall_name"),
            starts_at_local: row.get("starts_at_local"),
            tickets: row.get("tickets"),
            cash: day.amount(cash),
            card: day.amount(card),
            terminal: day.amount(terminal),
            online: day.amount(paid - cash - card - terminal),
            refunded: day.amount(paid - total),
            total: day.amount(total),
            business_date: day.business_date,
        }
    }
}

impl ReportRow for ShowTakings {
    const COLUMNS: &'static str = "business_date title hall=hall_name starts_at=starts_at_local tickets cash card online refunded total";
    const LATER_COLUMNS: &'static str = "terminal";
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::back_office::reports::output::to_csv;

    #[test]
    fn a_spreadsheet_reads_texts_and_amounts_as_they_are() {
        let money = |amount: i64| Money::new(amount, "EUR".parse().unwrap());
        let region = "eu".parse().unwrap();
        let item = ShowTakings {
            business_date: "2026-12-18".into(),
            show_id: common::ShowId::new(&region).into(),
            movie_id: MovieId::new(),
            title: "=1+1".into(),
            hall_name: "Hall 1, \"blue\"".into(),
            starts_at_local: "2026-12-18T20:15:00+01:00".into(),
            tickets: 2,
            cash: money(1250),
            card: money(0),
            terminal: money(0),
            without_tickets: false,
            online: money(0),
            refunded: money(2000),
            total: money(-750),
        };
        let csv = String::from_utf8(to_csv(&[item], Format::Csv).unwrap()).unwrap();
        let (head, row) = csv.split_once("\r\n").unwrap();
        assert!(head.starts_with("\u{feff}business_date,title,"), "{head}");
        let expected = "\"2026-12-18\",\"'=1+1\",\"Hall 1, \"\"blue\"\"\",2026-12-18 20:15,2,12.50,0.00,0.00,20.00,-7.50,EUR,0.00\r\n";
        assert_eq!(row, expected);
    }
}
