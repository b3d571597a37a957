//! Runs the statements that sum movements by business day. Each reads the rows of one day after the other by an index, so
//! its cost is linear in the period, and does not depend on the cinema's other days.

use common::{Currency, Money, Problem};
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;

use super::period::{self, Period};
use super::query;
use super::scope::ReportedCinema;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::sql::Params;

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

/// In `select`, $1 is a cinema, $2 and $3 are the beginnings and the ends of its days, and `more` follows. Its rows have a
/// `currency`, and the number of their `day`, from 1. The table must have the movements already.
pub async fn items_of<T>(
    app: &App,
    cinemas: &[ReportedCinema],
    period: Period,
    (select, more): (&str, Params<'_>),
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
