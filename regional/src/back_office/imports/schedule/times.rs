//! Reads the time at which a show starts: its column, its half of the day, and its zone. Pure.

use jiff::civil::{Date, DateTime, Time};
use jiff::tz::{AmbiguousOffset, Offset, TimeZone};
use jiff::{SignedDuration, Timestamp};
use tables::{Clock, Question, Refusal, Report, Row};

use super::{DATE, TIME, TIME_ZONE, key_of, missing, zones};
use crate::back_office::imports::cells::{cell, quoted};
use crate::back_office::imports::words::letters;

/// Until this hour, some systems give a show the date of the evening before.
const NIGHT_ENDS_HOUR: i8 = 5;
/// Few shows start before this hour.
const MORNING_HOUR: i8 = 10;
const HALF_DAY: SignedDuration = SignedDuration::from_hours(12);

/// A time of day, and the field that has it.
#[derive(Clone, Copy)]
pub struct Start {
    pub time: Time,
    field: &'static str,
}

pub struct Times {
    pub zone: TimeZone,
    /// The spellings that may lack a "pm" in this file.
    doubtful: &'static [Clock],
}

fn shown(time: Time) -> String {
    time.strftime("%H:%M").to_string()
}

fn written(row: &Row) -> Result<Start, Refusal> {
    Ok(match row.time(TIME.name)? {
        Some(time) => Start { time, field: TIME.name },
        None => {
            Start { time: row.time_after_date(DATE.name)?.ok_or_else(|| missing("time"))?, field: DATE.name }
        }
    })
}

/// Beside a `Showtime` with date and time, a `Time` may be that of the sale, or the same moment in another zone.
fn chosen(row: &Row, report: &mut Report) -> Result<Start, Refusal> {
    let start = written(row)?;
    let is_rival = |time: &Time| *time != start.time && *time != Time::midnight();
    let Some(time) = row.time_after_date(DATE.name).ok().flatten().filter(is_rival) else { return Ok(start) };
    let (of_date, of_time) = (row.column_name(DATE.name), row.column_name(TIME.name));
    if ["date", "datum", "day", "tag"].iter().any(|word| letters(of_date).ends_with(word)) {
        return Ok(start);
    }
    let rival = Start { time, field: DATE.name };
    if row.offset(DATE.name).is_some() || zones::of_column(of_date) != zones::of_column(of_time) {
        return Ok(rival);
    }
    let question =
        Question::new("which-time", "all", row.line, of_date, "Which column has the start of the show?")
            .choice("with-date", format!("{of_date}: {}", shown(time)))
            .choice("separate", format!("{of_time}: {}", shown(start.time)));
    Ok(if report.ask(question)? == "with-date" { rival } else { start })
}

impl Times {
    pub fn of(rows: &[Row], zone: TimeZone) -> Self {
        let spelling = |row: &Row| written(row).ok().map(|at| (row.clock(at.field, at.time), at.time.hour()));
        let all: Vec<(Clock, i8)> = rows.iter().filter_map(spelling).collect();
        let has = |wanted: Clock| all.iter().any(|(clock, _)| *clock == wanted);
        let has_early = all.iter().any(|(_, hour)| *hour < MORNING_HOUR);
        let doubtful: &[Clock] = match (has(Clock::Twelve), has(Clock::TwentyFour)) {
            (true, false) => &[Clock::Open, Clock::Padded],
            (true, true) => &[Clock::Open],
            (false, false) if has_early && !has(Clock::Padded) => &[Clock::Open],
            (false, _) => &[],
        };
        Self { zone, doubtful }
    }

    /// `has_show`: whether the row can mean a show that exists at this time. Only one in the morning saves the question.
    pub fn start(
        &self,
        row: &Row,
        has_show: impl Fn(Time) -> bool,
        report: &mut Report,
    ) -> Result<Start, Refusal> {
        let start @ Start { time, field } = chosen(row, report)?;
        let later = time.wrapping_add(HALF_DAY);
        let is_doubtful = time.hour() < 12 && self.doubtful.contains(&row.clock(field, time));
        if !is_doubtful || (has_show(time) && !has_show(later)) {
            return Ok(start);
        }
        let text = format!("Which time is {}?", quoted(cell(row, field)));
        let question = Question::new("half-of-day", time.hour(), row.line, cell(row, field), text)
            .choice("am", shown(time))
            .choice("pm", shown(later));
        Ok(if report.ask(question)? == "pm" { Start { time: later, field } } else { start })
    }

    pub fn on(
        &self,
        mut date: Date,
        start: Start,
        row: &Row,
        report: &mut Report,
    ) -> Result<Timestamp, Refusal> {
        let Start { time, field } = start;
        let offset = row.offset(field);
        let foreign = match offset {
            Some(offset) => Some(TimeZone::fixed(offset)),
            None => self.foreign_zone(date.to_datetime(time), field, row, report)?,
        };
        if field == TIME.name && foreign.is_some() {
            // The other zone may be in another day.
            let is_near = |own: &Date| (*own - date).get_days().abs() <= 1;
            date = row.date(field).ok().flatten().filter(is_near).unwrap_or(date);
        } else if field == TIME.name && time.hour() < NIGHT_ENDS_HOUR {
            date = night(date, time, row.line, report)?;
        }
        // A workbook's times can be a fraction of a second off.
        let local =
            date.to_datetime(time).round(jiff::Unit::Second).unwrap_or_else(|_| date.to_datetime(time));
        let offset = offset_at(foreign.as_ref().unwrap_or(&self.zone), local, row.line, report)?;
        offset.to_timestamp(local).map_err(|_| Refusal::new("invalid-date", "the date is out of range"))
    }

    /// The zone of the row's time, if its clocks differ from the cinema's.
    fn foreign_zone(
        &self,
        at: DateTime,
        field: &str,
        row: &Row,
        report: &mut Report,
    ) -> Result<Option<TimeZone>, Refusal> {
        let stated = zones::of_column(row.column_name(field))
            .or_else(|| zones::named(row.known(TIME_ZONE.name)?))
            .or_else(|| {
                Some(zones::Stated { is_certain: false, ..zones::of_column(row.column_name(DATE.name))? })
            });
        let Some(zones::Stated { zone, name, is_certain }) = stated else { return Ok(None) };
        let Some(here) = zone.to_timestamp(at).ok().map(|moment| self.zone.to_datetime(moment)) else {
            return Ok(None);
        };
        if zone.to_timestamp(at).ok() == self.zone.to_timestamp(at).ok() {
            return Ok(None);
        }
        if !is_certain {
            let subject = format!("{} {name}", shown(at.time()));
            let text = format!("Which time is {} at the cinema?", quoted(&subject));
            let question = Question::new("which-zone", key_of(&name), row.line, subject, text)
                .choice("converted", shown(here.time()))
                .choice("local", shown(at.time()));
            if report.ask(question)? == "local" {
                return Ok(None);
            }
        }
        report.warn(format!("times in {} are converted to the cinema's", quoted(&name)));
        Ok(Some(zone))
    }
}

fn night(date: Date, time: Time, line: u64, report: &mut Report) -> Result<Date, Refusal> {
    let next = date.tomorrow().unwrap_or(date);
    let written = format!("{date} {}", shown(time));
    let text =
        format!("A show after midnight is listed as {written}. Is that the date of the evening before?");
    let question = Question::new("night-show", "all", line, written.clone(), text)
        .choice("same-date", written)
        .choice("next-date", format!("{next} {}", shown(time)));
    Ok(if report.ask(question)? == "next-date" { next } else { date })
}

fn offset_at(zone: &TimeZone, local: DateTime, line: u64, report: &mut Report) -> Result<Offset, Refusal> {
    let written = local.strftime("%Y-%m-%d %H:%M").to_string();
    match zone.to_ambiguous_timestamp(local).offset() {
        AmbiguousOffset::Unambiguous { offset } => Ok(offset),
        AmbiguousOffset::Gap { .. } => Err(Refusal::new(
            "no-such-time",
            format!("{written} does not exist, because the clocks go forward"),
        )),
        AmbiguousOffset::Fold { before, after } => {
            let text = format!("{written} occurs twice, because the clocks go back. Which is meant?");
            let question = Question::new("repeated-hour", key_of(&written), line, written.clone(), text)
                .choice("first", format!("{written} (UTC{before})"))
                .choice("second", format!("{written} (UTC{after})"));
            Ok(if report.ask(question)? == "second" { after } else { before })
        }
    }
}
