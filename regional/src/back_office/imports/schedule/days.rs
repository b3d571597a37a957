//! Reads the day of a show, also without a year. Pure.

use std::collections::BTreeSet;

use jiff::civil::Date;
use tables::{Question, Refusal, Report, Row, Yearless};

use super::DATE;
use crate::back_office::imports::cells::quoted;

/// A day without a year is past if it was this recent, and coming if it is this near. Between them the import asks.
const RECENT_DAYS: i32 = 60;
const NEAR_DAYS: i32 = 240;

pub struct Days {
    today: Date,
    /// The order of day and month, if the dates without a year allow only one.
    order: Option<&'static str>,
}

impl Days {
    pub fn of(rows: &[Row], today: Date) -> Self {
        let mut days = Self { today, order: None };
        let certain =
            |row: &Row| if let [only] = days.meanings(row, DATE.name)[..] { only.order } else { None };
        let orders: BTreeSet<&'static str> = rows.iter().filter_map(certain).collect();
        days.order = orders.first().copied().filter(|_| orders.len() == 1);
        days
    }

    /// The last and the next such day, as far as they have its day of the week.
    fn dates(&self, day: Yearless) -> Vec<Date> {
        let is_over = (day.month, day.day) < (self.today.month(), self.today.day());
        let next = self.today.year() + i16::from(is_over);
        [next - 1, next].into_iter().filter_map(|year| day.in_year(year)).collect()
    }

    fn meanings(&self, row: &Row, field: &str) -> Vec<Yearless> {
        row.yearless(field).into_iter().filter(|day| !self.dates(*day).is_empty()).collect()
    }

    pub fn read(&self, row: &Row, field: &str, report: &mut Report) -> Result<Option<Date>, Refusal> {
        if row.yearless(field).is_empty() {
            return row.date(field);
        }
        let written = row.text(field);
        let day = match self.meanings(row, field)[..] {
            [one, other] if one.month != other.month => {
                Some(self.in_order([one, other], written, row.line, report)?)
            }
            ref meanings => meanings.first().copied(),
        };
        let date = match day.map(|day| self.dates(day)).unwrap_or_default()[..] {
            [only] => only,
            [last, _] if (self.today - last).get_days() <= RECENT_DAYS => last,
            [_, next] if (next - self.today).get_days() <= NEAR_DAYS => next,
            [last, next] => {
                let text = format!("Which date is {}?", quoted(written));
                let question = Question::new("which-year", "all", row.line, written, text)
                    .choice("past", last.to_string())
                    .choice("coming", next.to_string());
                if report.ask(question)? == "past" { last } else { next }
            }
            _ => {
                let reason =
                    format!("there is no {} within a year from today; add the year", quoted(written));
                return Err(Refusal::new("bad-date", reason));
            }
        };
        report.warn(format!("dates without a year are read as {}", date.strftime("%B %Y")));
        Ok(Some(date))
    }

    fn in_order(
        &self,
        days: [Yearless; 2],
        written: &str,
        line: u64,
        report: &mut Report,
    ) -> Result<Yearless, Refusal> {
        if let Some(day) = days.iter().find(|day| day.order == self.order) {
            return Ok(*day);
        }
        let text = format!("Which date is {}?", quoted(written));
        let question = Question::new("date-order", DATE.name, line, written, text);
        let question = days.iter().fold(question, |question, day| {
            let label = self.dates(*day).last().map(|date| date.strftime("%-d %B").to_string());
            question.choice(day.order.unwrap_or_default(), label.unwrap_or_default())
        });
        Ok(if days[0].order == Some(report.ask(question)?.as_str()) { days[0] } else { days[1] })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(file: &str, answers: &str) -> Vec<String> {
        const FIELDS: &[tables::Field] = &[DATE];
        let options = tables::Options { answers: Some(answers.into()), ..Default::default() };
        let table = tables::read(file.as_bytes(), FIELDS, 10, &options).unwrap();
        let rows: Vec<Row> = table.rows().flatten().collect();
        let days = Days::of(&rows, jiff::civil::date(2026, 12, 29));
        let dates = rows.iter().map(|row| days.read(row, DATE.name, &mut table.report()));
        dates.map(|date| date.map_or_else(|why| why.code.into(), |date| date.unwrap().to_string())).collect()
    }

    #[test]
    fn a_date_without_a_year_is_near_today_or_asked_about() {
        assert_eq!(read(include_str!("../samples/programme-no-year.csv"), ""), ["2027-06-12", "2027-06-13"]);
        for (written, answers, expected) in [
            ("28 Dec", "", "2026-12-28"),
            ("January 2nd", "", "2027-01-02"),
            ("Jun 1 7:30 pm", "", "2027-06-01"),
            ("So., 13.06", "", "2027-06-13"),
            ("Fri 12 Jun", "", "2026-06-12"),
            ("Mon 12 Jun", "", "bad-date"),
            ("Sat. 6/12", "", "2027-06-12"),
            ("3/4", "", "open-question"),
            ("3/4", "date-order:month-first", "2027-03-04"),
            ("3/4|x\n13/4", "", "2027-04-03"),
            ("1 Oct", "", "open-question"),
            ("1 Oct", "which-year:coming", "2027-10-01"),
            ("29 Feb", "", "bad-date"),
            ("March 2027", "", "bad-date"),
        ] {
            assert_eq!(read(&format!("date|film\n{written}|x\n"), answers)[0], expected, "{written}");
        }
    }
}
