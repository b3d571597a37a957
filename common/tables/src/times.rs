//! Reads times of day and durations. All texts are folded.

use jiff::civil::Time;
use jiff::tz::Offset;

use crate::numbers::whole;

/// Separates a date from the time after it: `2026-03-15T20:15:00Z`, `15.03.2026, 20.15 Uhr`, `March 15, 2026 8 pm`.
pub fn split(text: &str) -> (&str, Option<&str>) {
    let is_start = |(at, c): &(usize, char)| {
        let before = &text[..*at];
        let follows_date =
            before.strip_suffix('t').is_some_and(|date| date.ends_with(|c: char| c.is_ascii_digit()));
        c.is_ascii_digit() && (before.is_empty() || before.ends_with(' ') || follows_date)
    };
    // A number without minutes or a unit belongs to the date.
    let is_time =
        |at: &usize| !text[*at..].bytes().all(|b| b.is_ascii_digit()) && time(&text[*at..]).is_some();
    let Some(at) = text.char_indices().take(60).filter(is_start).map(|(at, _)| at).find(is_time) else {
        return (text, None);
    };
    let date = text[..at].strip_suffix('t').unwrap_or(&text[..at]).trim_end_matches([' ', ',', '-', '@']);
    (date.strip_suffix(" at").or_else(|| date.strip_suffix(" um")).unwrap_or(date), Some(&text[at..]))
}

/// `20:15`, `20.15 Uhr`, `20h15`, `8:15 pm`, `8 p.m.`, `20:15:00.000+01:00`.
pub fn time(text: &str) -> Option<(Time, Option<Offset>)> {
    let text: String = text.replace("a.m.", "am").replace("p.m.", "pm").replace(' ', "");
    let (text, offset) =
        match (text.strip_suffix('z').or_else(|| text.strip_suffix("utc")), text.rfind(['+', '-'])) {
            (Some(rest), _) => (rest, Some(Offset::UTC)),
            (None, Some(at)) if text[..at].contains(':') => (&text[..at], Some(offset(&text[at..])?)),
            _ => (text.as_str(), None),
        };
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    // Parts of a second.
    let clock = if digits.matches(':').count() == 2 { digits.split('.').next()? } else { digits };
    let parts: Vec<&str> =
        if clock.contains(':') { clock.split(':').collect() } else { clock.splitn(2, ['.', 'h']).collect() };
    let two = |part: &str| part.parse::<i8>().ok().filter(|_| part.len() == 2);
    let (hour, minute, second) = match parts.as_slice() {
        [hour] => (*hour, 0, 0),
        [hour, minute] => (*hour, two(minute)?, 0),
        [hour, minute, second] => (*hour, two(minute)?, two(second)?),
        _ => return None,
    };
    let hour: i8 = hour.parse().ok().filter(|_| hour.len() <= 2)?;
    let hour = match &text[digits.len()..] {
        "" | "h" | "uhr" | "hrs" => hour,
        "am" if (1..=12).contains(&hour) => hour % 12,
        "pm" if (1..=12).contains(&hour) => hour % 12 + 12,
        _ => return None,
    };
    Some((Time::new(hour, minute, second, 0).ok()?, offset))
}

/// `+01:00`, `-0500`, `+01`. `14:00-16:00` is a period, and no zone is further west than -12.
fn offset(text: &str) -> Option<Offset> {
    let digits = text[1..].replace(':', "");
    let number: i32 = digits.parse().ok()?;
    let (hours, minutes) = match digits.len() {
        2 => (number, 0),
        4 => (number / 100, number % 100),
        _ => return None,
    };
    let (sign, most) = if text.starts_with('-') { (-1, 12) } else { (1, 14) };
    Offset::from_seconds(sign * (hours * 3600 + minutes * 60)).ok().filter(|_| hours <= most && minutes < 60)
}

const MINUTES: [&str; 9] = ["min", "mins", "minute", "minutes", "minuten", "minuti", "minutos", "m", "'"];
const HOURS: [&str; 11] =
    ["h", "hr", "hrs", "hour", "hours", "std", "stunde", "stunden", "heure", "heures", "ore"];

/// `112`, `112.0`, `112 min`, `1:52`, `1:52:00`, `1 h 52 min`.
pub fn minutes(text: &str) -> Option<i32> {
    if let Some(number) = whole(text) {
        return number.try_into().ok();
    }
    let of_hours = |hours: &str, minutes: &str| {
        let minutes: i32 = minutes.parse().ok().filter(|minutes| (0..60).contains(minutes))?;
        hours.parse::<i32>().ok()?.checked_mul(60)?.checked_add(minutes)
    };
    if let [hours, minutes] | [hours, minutes, "00"] = text.split(':').collect::<Vec<_>>().as_slice() {
        return of_hours(hours, minutes);
    }
    // The numbers, each with the unit after it.
    let mut parts: Vec<(String, String)> = Vec::new();
    for c in text.chars().filter(|c| !c.is_whitespace()) {
        let is_number = c.is_ascii_digit() || matches!(c, '-' | '.' | ',');
        match parts.last_mut() {
            Some((number, unit)) if unit.is_empty() && is_number => number.push(c),
            Some((_, unit)) if !is_number || c == '.' => unit.push(c),
            _ if is_number => parts.push((c.to_string(), String::new())),
            _ => return None,
        }
    }
    let parts: Vec<(&str, &str)> =
        parts.iter().map(|(number, unit)| (number.as_str(), unit.trim_end_matches('.'))).collect();
    match parts.as_slice() {
        [(number, unit)] if unit.is_empty() || MINUTES.contains(unit) => whole(number)?.try_into().ok(),
        [(hours, unit)] if HOURS.contains(unit) => of_hours(hours, "0"),
        [(hours, unit), (minutes, rest)]
            if HOURS.contains(unit) && (rest.is_empty() || MINUTES.contains(rest)) =>
        {
            of_hours(hours, minutes)
        }
        _ => None,
    }
}
