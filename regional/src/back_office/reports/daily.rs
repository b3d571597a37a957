//! Runs the statements that sum movements by business day. Each reads the rows of one day after the other by an index, so
//! its cost is linear in the period, and does not depend on the cinema's other days.

use common::authz::Authorized;
use common::{CinemaId, Currency, Money, Problem};
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;

use super::period::{self, Period};
use super::scope::{self, ReportedCinema};
use super::{catch_up, query};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

/// A row of a statement.
pub struct DayRow<'a> {
    pub cinema: &'a ReportedCinema,
    pub business_date: String,
    pub row: &'a Row,
    currency: Currency,
}

impl DayRow<'_> {
    pub fn money(&self, column: &str) -> Money {
        self.amount(self.row.get(column))
    }

    pub fn amount(&self, minor: i64) -> Money {
        Money::new(minor, self.currency)
    }
}

/// The items of all cinemas of a report. In `select`, $1 is a cinema, $2 and $3 are the beginnings and the ends of its
/// days, and `more` follows. Its rows have a `currency`, and the number of their `day`, from 1.
pub async fn items<T>(
    app: &App,
    authorized: &Authorized,
    id: CinemaId,
    period: Period,
    (select, more): (&str, &[&(dyn ToSql + Sync)]),
    item: impl Fn(DayRow<'_>) -> Result<T, Problem>,
) -> Result<Vec<T>, Problem> {
    let cinemas = complete_cinemas(app, authorized, id, period).await?;
    items_of(app, &cinemas, period, (select, more), item).await
}

/// Like [`items`], for cinemas whose movements the table has.
pub async fn items_of<T>(
    app: &App,
    cinemas: &[ReportedCinema],
    period: Period,
    (select, more): (&str, &[&(dyn ToSql + Sync)]),
    item: impl Fn(DayRow<'_>) -> Result<T, Problem>,
) -> Result<Vec<T>, Problem> {
    let (days, mut items) = (period::days(period.from, period.to)?, Vec::new());
    for cinema in cinemas {
        let limits = period::beginnings(&days, &cinema.zone)?;
        let (begins, ends) = (&limits[..limits.len() - 1], &limits[1..]);
        let mut parameters: Vec<&(dyn ToSql + Sync)> = vec![&cinema.id.0, &begins, &ends];
        parameters.extend(more);
        for row in &query(app, select, &parameters).await? {
            let day = usize::try_from(row.get::<_, i64>("day") - 1).ok().and_then(|index| days.get(index));
            let business_date = day.ok_or_else(|| Problem::internal("a day outside the report"))?.to_string();
            let currency = row.get::<_, &str>("currency").parse().map_err(db_failed)?;
            items.push(item(DayRow { cinema, business_date, row, currency })?);
        }
    }
    Ok(items)
}

/// The cinemas of a report, as soon as the table has their movements of the period.
pub async fn complete_cinemas(
    app: &App,
    authorized: &Authorized,
    id: CinemaId,
    period: Period,
) -> Result<Vec<ReportedCinema>, Problem> {
    let cinemas = scope::cinemas(app, authorized, id, period.company).await?;
    let mut all = period.span(&cinemas[0].zone)?;
    for cinema in &cinemas[1..] {
        let span = period.span(&cinema.zone)?;
        all = all.start.min(span.start)..all.end.max(span.end);
    }
    catch_up::for_report(app, &cinemas, &all).await?;
    Ok(cinemas)
}
