//! The days of a report.

use std::ops::Range;

use common::Problem;
use jiff::civil::Date;
use jiff::{Timestamp, ToSpan};
use serde::Deserialize;

use super::output::Format;
use crate::catalogue::shows::view::business_day_begins;

const MAX_DAYS: usize = 366;

#[derive(Clone, Copy, Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Period {
    /// The first business day.
    #[param(value_type = String, format = Date, example = "2026-12-14")]
    pub from: Date,
    /// The last business day. A report covers at most 366 days.
    #[param(value_type = String, format = Date, example = "2026-12-20")]
    pub to: Date,
    /// Include the company's other cinemas in the same region, as far as the caller may read their reports.
    pub company: Option<bool>,
    #[param(inline)]
    pub format: Option<Format>,
}

/// The days from `from` to `to`, and the day after them.
pub fn days(from: Date, to: Date) -> Result<Vec<Date>, Problem> {
    if !(2000..3000).contains(&from.year()) {
        return Err(Problem::invalid("from", "must be in the years 2000 to 2999"));
    }
    if to < from {
        return Err(Problem::invalid("to", "must not be before `from`"));
    }
    match usize::try_from(to.duration_since(from).as_hours() / 24 + 1) {
        Ok(days @ ..=MAX_DAYS) => Ok(from.series(1.day()).take(days + 1).collect()),
        _ => Err(Problem::invalid("to", format!("a report covers at most {MAX_DAYS} days"))),
    }
}

/// The first instant of each business day.
pub fn beginnings(days: &[Date], zone: &str) -> Result<Vec<Timestamp>, Problem> {
    days.iter().map(|day| business_day_begins(*day, zone).map_err(Problem::internal)).collect()
}

impl Period {
    /// From the beginning of the first business day to the end of the last.
    pub fn span(self, zone: &str) -> Result<Range<Timestamp>, Problem> {
        let limits = beginnings(&days(self.from, self.to)?, zone)?;
        Ok(limits[0]..limits[limits.len() - 1])
    }

    /// The name of the report's file, without the extension.
    pub fn file(self, report: &str) -> String {
        format!("{report}-{}-{}", self.from, self.to)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_business_day_follows_daylight_saving_time() {
        for (day, begins, hours) in
            [("2026-03-28", "05:00", 23), ("2026-03-29", "04:00", 24), ("2026-10-24", "04:00", 25)]
        {
            let from = day.parse().unwrap();
            let span = Period { from, to: from, company: None, format: None }.span("Europe/Berlin").unwrap();
            assert_eq!(span.start.to_string(), format!("{day}T{begins}:00Z"));
            assert_eq!(span.end.duration_since(span.start).as_hours(), hours, "{day}");
        }
    }
}
