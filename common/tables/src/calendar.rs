//! Days and times as programmes abbreviate them: `Sat 12 Jun`, `13.06.`, `7:30`. The caller decides between their meanings.

use jiff::civil::{Date, Time, Weekday};

use crate::dates::{self, Order};
use crate::row::plain;
use crate::{Refusal, Row, times};

/// From Monday, in the languages of the months.
const WEEKDAYS: [&str; 7] = [
    "mondays montags lundi lunes lunedi segunda maandag",
    "tuesdays dienstags mardi martes martedi terca dinsdag",
    "wednesdays mittwochs mercredi miercoles mercoledi quarta woensdag weds",
    "thursdays donnerstags jeudi jueves giovedi quinta donderdag",
    "fridays freitags vendredi viernes venerdi sexta vrijdag",
    "saturdays samstags samedi sabado sabato zaterdag",
    "sundays sonntags dimanche domingo domenica zondag",
];
/// It has every day that any year has.
const LEAP_YEAR: i16 = 2028;

/// The first day of the week whose name begins with this folded word, so `di` and `do` are German.
pub fn weekday(word: &str) -> Option<Weekday> {
    let is_meant = |names: &str| word.len() >= 2 && names.split(' ').any(|name| name.starts_with(word));
    Weekday::Monday.cycle_forward().zip(WEEKDAYS).find(|(_, names)| is_meant(names)).map(|(day, _)| day)
}

/// A meaning of a date without a year.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Yearless {
    /// `day-first` or `month-first`, if the date has only numbers.
    pub order: Option<&'static str>,
    pub month: i8,
    pub day: i8,
    pub weekday: Option<Weekday>,
}

impl Yearless {
    /// `None` if the year lacks this day, or has it on another day of the week.
    pub fn in_year(self, year: i16) -> Option<Date> {
        let date = Date::new(year, self.month, self.day).ok()?;
        self.weekday.is_none_or(|weekday| weekday == date.weekday()).then_some(date)
    }
}

/// As [`times::split`], for a text that must have a date: `Sa 13.06` has no time.
fn split(text: &str) -> (&str, Option<&str>) {
    Some(times::split(text))
        .filter(|(day, _)| day.contains(|c: char| c.is_ascii_digit()))
        .unwrap_or((text, None))
}

fn yearless(text: &str) -> Vec<Yearless> {
    if !dates::meanings(text).is_empty() {
        return Vec::new();
    }
    let (day, _) = split(text);
    let (weekday, day) = match dates::parts(day)[..] {
        [_, _] => (None, day),
        [first, _, _] if weekday(first).is_some() => {
            (weekday(first), day.trim_start_matches(first).trim_start_matches(['.', ',', ' ']))
        }
        _ => return Vec::new(),
    };
    let meaning = |(order, date): (Option<Order>, Date)| Yearless {
        order: order.map(Order::name),
        month: date.month(),
        day: date.day(),
        weekday,
    };
    dates::meanings(&format!("{day}/{LEAP_YEAR}")).into_iter().map(meaning).collect()
}

/// Whether a folded value can be the day of a show. Databases put a day of 1899 or 1970 before a mere time.
pub fn is_day(text: &str) -> bool {
    let is_number = text.parse::<f64>().is_ok();
    dates::meanings(text).iter().any(|(_, date)| date.year() > 1970)
        || !(is_number || yearless(text).is_empty())
}

/// What the spelling of a time tells about its half of the day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// `7:30 pm`
    Twelve,
    /// `19:30`, or a time with an offset.
    TwentyFour,
    /// `07:30`
    Padded,
    /// `7:30`, `11:00`
    Open,
}

impl Row {
    fn folded(&self, field: &str) -> Option<String> {
        plain(self.known_cell(field)?.1)
    }

    /// Empty unless the value is a date without a year.
    pub fn yearless(&self, field: &str) -> Vec<Yearless> {
        self.folded(field).map(|text| yearless(&text)).unwrap_or_default()
    }

    /// The time after a date, with or without a year.
    pub fn time_after_date(&self, field: &str) -> Result<Option<Time>, Refusal> {
        match self.folded(field).filter(|text| !yearless(text).is_empty()) {
            Some(text) => Ok(split(&text).1.and_then(times::time).map(|(time, _)| time)),
            None => self.time(field),
        }
    }

    /// `time`: what was read from this field.
    pub fn clock(&self, field: &str, time: Time) -> Clock {
        let text = self.folded(field).unwrap_or_default();
        let written = times::split(&text).1.unwrap_or(&text);
        // The end of a period says nothing about its start.
        let start = written.split('-').next().unwrap_or_default();
        if start.contains(['a', 'p']) {
            Clock::Twelve
        } else if !(1..=12).contains(&time.hour())
            || start.starts_with('t')
            || self.offset(field).is_some()
            || self.is_day_fraction(&text)
        {
            Clock::TwentyFour
        } else if start.starts_with('0') {
            Clock::Padded
        } else {
            Clock::Open
        }
    }

    /// Whether the value names a part of a year, and no day: `March 2027`, `2027-03`, `Q3 2027`, `Herbst 2027`.
    pub fn is_part_of_year(&self, field: &str) -> bool {
        const PARTS: &str = "q1 q2 q3 q4 spring summer autumn fall winter early mid late christmas easter tba tbc tbd \
            fruhjahr fruhling sommer herbst anfang mitte ende weihnachten ostern";
        let is_year = |word: &&str| word.len() == 4 && word.parse::<u16>().is_ok();
        let is_word =
            |word: &&str| dates::month(word).is_some() || PARTS.split(' ').any(|part| part == *word);
        let text = self.folded(field).unwrap_or_default();
        let (years, rest): (Vec<&str>, Vec<&str>) = dates::parts(&text).into_iter().partition(is_year);
        years.len() == 1
            && match rest[..] {
                [only] => is_word(&only) || matches!(only.parse::<u8>(), Ok(1..=12)),
                [first, second] => first != second && is_word(&first) && is_word(&second),
                _ => false,
            }
    }
}
