//! Finds the days of a row: its own, that of the row above, or all days of a run. Pure.

use std::collections::{HashMap, HashSet};

use common::text::{fold, shortened};
use jiff::civil::{Date, Time, Weekday};
use jiff::{Timestamp, ToSpan};
use tables::{Format, Question, Refusal, Report, Row};

use crate::back_office::imports::cells::{cell, quoted};
use crate::back_office::imports::schedule::{DATE, FILM, HALL, Schedule, TIME};
use crate::back_office::imports::words::{is_in, letters, words};

const END: &str = "end_date";
const MAX_RUN_DAYS: i32 = 366;
/// A show that starts from this hour on may end on the next day.
const LATE_HOUR: i8 = 21;

pub struct Runs<'a> {
    /// By line: the row above that has the date.
    dated_by: HashMap<u64, &'a Row>,
    /// A film has one last day in rows of several dates, so the rows are its single shows.
    lists_each_day: bool,
}

/// Whether the row only states the day of those below it.
pub fn is_heading(row: &Row) -> bool {
    [TIME, HALL, FILM].iter().all(|field| row.text(field.name).is_empty())
        && tables::is_day(&fold(&shortened(row.text(DATE.name), 80)))
}

fn dated_by<'a>(rows: &'a [Row], report: &Report) -> HashMap<u64, &'a Row> {
    let date = |row: &'a Row| row.text(DATE.name);
    // Where dates are repeated, an empty one was forgotten.
    let repeats = rows.windows(2).any(|pair| !date(&pair[0]).is_empty() && date(&pair[0]) == date(&pair[1]));
    let (mut found, mut above) = (HashMap::new(), None::<&Row>);
    if repeats || report.format == Format::Json {
        return found;
    }
    // A line that could not be read may have begun another day.
    let unread: Vec<u64> =
        report.rows.iter().filter(|row| row.code != Some("repeated-header")).map(|row| row.line).collect();
    let unread_before = |row: &Row| unread.partition_point(|line| *line < row.line);
    for row in rows {
        if !matches!(date(row), "" | "\"" | "〃") {
            above = Some(row);
        } else if let Some(above) = above.filter(|above| unread_before(above) == unread_before(row)) {
            found.insert(row.line, above);
        }
    }
    found
}

impl<'a> Runs<'a> {
    /// `report` has the rows that the reader has left out.
    pub fn of(rows: &'a [Row], report: &Report) -> Self {
        let mut dates = HashMap::new();
        let lists_each_day = rows.iter().filter(|row| row.known(END).is_some()).any(|row| {
            let date = row.text(DATE.name);
            *dates.entry((row.text(FILM.name), row.text(END))).or_insert(date) != date
        });
        Self { dated_by: dated_by(rows, report), lists_each_day }
    }

    /// At least one.
    pub fn starts(
        &self,
        row: &Row,
        schedule: &Schedule,
        report: &mut Report,
    ) -> Result<Vec<Timestamp>, Refusal> {
        let dated = self.dated_by.get(&row.line).copied().unwrap_or(row);
        if dated.line != row.line {
            report.warn("a row without a date gets that of the row above");
        }
        let (first, start) = (schedule.date(dated, report), schedule.times.start(row, |_| false, report));
        let (first, start) = (first?, start?);
        let ending = if row.known(END).is_some() { row } else { dated };
        let days = match self.last_day(ending, (first, start.time), schedule, report)? {
            Some(last) => days(first, last, row)?,
            None => vec![first],
        };
        days.into_iter().map(|day| schedule.times.on(day, start, row, report)).collect()
    }

    /// `None` for a single show.
    fn last_day(
        &self,
        row: &Row,
        (first, time): (Date, Time),
        schedule: &Schedule,
        report: &mut Report,
    ) -> Result<Option<Date>, Refusal> {
        let column = letters(row.column_name(DATE.name));
        let begins_run = ["start", "first", "from", "von", "beginn"].iter().any(|word| column.contains(word));
        // A column such as `Until` may have the time at which the show ends.
        let names_days =
            ["dat", "day", "tag"].iter().any(|word| letters(row.column_name(END)).contains(word));
        let has_day = (begins_run && names_days) || tables::is_day(&fold(&shortened(cell(row, END), 80)));
        if !has_day || (self.lists_each_day && !begins_run) {
            return Ok(None);
        }
        let Some(last) = schedule.days.read(row, END, report)?.filter(|last| *last != first) else {
            return Ok(None);
        };
        let is_late = time.hour() >= LATE_HOUR;
        // Programs write midnight after a mere date.
        let own_end =
            row.time_after_date(END).ok().flatten().filter(|end| is_late || *end != Time::midnight());
        let end = row.time("end_time").ok().flatten().or(own_end);
        let is_next_day = (last - first).get_days() == 1;
        if is_next_day && end.is_some_and(|end| end < time) {
            return Ok(None);
        }
        let may_be_overnight = is_next_day && is_late && end.is_none();
        if begins_run && !may_be_overnight {
            return Ok(Some(last));
        }
        let (key, subject) =
            (if may_be_overnight { "overnight" } else { "all" }, format!("{first} – {last}"));
        let text = format!("A row has the dates {subject}. Is there a show on each day?");
        let question = Question::new("run", key, row.line, subject, text)
            .choice("each-day", "yes")
            .choice("first-day", "no, only on the first");
        Ok((report.ask(question)? == "each-day").then_some(last))
    }
}

fn days(first: Date, last: Date, row: &Row) -> Result<Vec<Date>, Refusal> {
    let length = (last - first).get_days() + 1;
    if !(1..=MAX_RUN_DAYS).contains(&length) {
        let reason = format!("a run has 1 to {MAX_RUN_DAYS} days, and this one is from {first} to {last}");
        return Err(Refusal::new("invalid-value", reason));
    }
    let mut days: Vec<Date> = first.series(1.day()).take_while(|day| *day <= last).collect();
    let is_daily =
        |text: &&str| is_in("daily everyday all taglich", &letters(text)) || *text == length.to_string();
    if let Some(written) = row.known("weekdays").filter(|text| !is_daily(text)) {
        let wanted = weekdays(written).unwrap_or_default();
        days.retain(|day| wanted.contains(&day.weekday()));
        if days.is_empty() {
            let reason =
                format!("weekdays: {} names no day of the run; write \"Mon-Wed, Sat\"", quoted(written));
            return Err(Refusal::new("invalid-value", reason));
        }
    }
    Ok(days)
}

/// `Mon-Wed, Sat`
fn weekdays(text: &str) -> Option<HashSet<Weekday>> {
    let (mut days, mut is_range) = (Vec::<Weekday>::new(), false);
    for word in words(&text.replace(['-', '–'], " to ")) {
        if is_in("to bis", &word) {
            is_range = true;
        } else if !is_in("and und", &word) {
            let day = tables::weekday(&word)?;
            if std::mem::take(&mut is_range) {
                let from = *days.last()?;
                days.extend(from.cycle_forward().take_while(|between| *between != day));
            }
            days.push(day);
        }
    }
    Some(days.into_iter().collect())
}
