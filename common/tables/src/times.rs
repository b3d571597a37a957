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
    // The `T` stays with the time, where it tells an offset from the end of a period.
    let with_mark = |(at, _): (usize, char)| at - usize::from(text[..at].ends_with('t'));
    // A number without minutes or a unit belongs to the date.
    let is_time =
        |at: &usize| !text[*at..].bytes().all(|b| b.is_ascii_digit()) && time(&text[*at..]).is_some();
    let Some(at) = text.char_indices().take(60).filter(is_start).map(with_mark).find(is_time) else {
        return (text, None);
    };
    let (date, time) = text.split_at(at);
    let date = date.trim_end_matches([' ', ',', '-', '@']);
    (date.strip_suffix(" at").or_else(|| date.strip_suffix(" um")).unwrap_or(date), Some(time))
}

/// What seems to last this long is more likely something else: `20:00-05:00` an offset, `12:30` minutes and seconds.
const DOUBTFUL_HOURS: i32 = 5;

/// A time of day, one with an offset as in `20:15:00.000+01:00`, or the start of a period such as `14:00 - 16:00`.
pub fn time(text: &str) -> Option<(Time, Option<Offset>)> {
    let (text, is_iso) = text.strip_prefix('t').map_or((text, false), |rest| (rest, true));
    if let Some(rest) = text.strip_suffix('z').or_else(|| text.strip_suffix("utc")) {
        return Some((clock(rest)?, Some(Offset::UTC)));
    }
    let Some(at) = text.rfind(['+', '-']) else { return Some((clock(text)?, None)) };
    let (first, rest) = text.split_at(at);
    let colons = |text: &str| text.matches(':').count();
    let is_offset =
        is_iso || rest.starts_with('+') || colons(first) == 2 || (colons(rest) == 0 && rest.len() == 5);
    match offset(rest).filter(|_| is_offset && colons(first) > 0) {
        Some(offset) => Some((clock(first)?, Some(offset))),
        None => Some((start_of_period(first, rest.strip_prefix('-')?)?, None)),
    }
}

/// `46555.75` as its days and 18:00. There is no time if the decimals seem to be rounded, as `.84` is for 20:15.
pub fn day_fraction(text: &str) -> Option<(i64, Option<Time>)> {
    let (days, decimals) = text.split_once(['.', ','])?;
    let minutes = format!("0.{decimals}").parse::<f64>().ok().filter(|_| !decimals.contains('e'))? * 1440.0;
    let full = minutes.round() as i16;
    let is_exact = (minutes - f64::from(full)).abs() < 0.1 && (full % 5 == 0 || decimals.len() >= 5);
    Some((
        days.parse().ok()?,
        Time::new((full / 60) as i8, (full % 60) as i8, 0, 0).ok().filter(|_| is_exact),
    ))
}

fn start_of_period(start: &str, end: &str) -> Option<Time> {
    // `10-11` may be a part of a date.
    let start = clock(start).filter(|_| start.trim().parse::<u8>().is_err())?;
    let minutes = start.duration_until(clock(end)?).as_mins().rem_euclid(24 * 60);
    (minutes < i64::from(DOUBTFUL_HOURS) * 60).then_some(start)
}

/// `20:15`, `20.15 Uhr`, `20h15`, `8:15 pm`, `8 p.m.`, `20:15:00.000`.
fn clock(text: &str) -> Option<Time> {
    // The day in `Jun 1 7:30` is no part of the hour.
    if text.as_bytes().windows(3).any(|three| matches!(three, [b'0'..=b'9', b' ', b'0'..=b'9'])) {
        return None;
    }
    let text: String = text.replace("a.m.", "am").replace("p.m.", "pm").replace(' ', "");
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
        "am" | "a" if (1..=12).contains(&hour) => hour % 12,
        "pm" | "p" if (1..=12).contains(&hour) => hour % 12 + 12,
        _ => return None,
    };
    Time::new(hour, minute, second, 0).ok()
}

/// `+01:00`, `-0500`, `+01`. No zone is further west than -12.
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

/// `112`, `112.0`, `112 min`, `1:52`, `1:51:47`, `ca. 1 h 52 min`. A minute that has begun counts.
pub fn minutes(text: &str) -> Option<i32> {
    let text =
        ["ca.", "approx.", "~"].iter().find_map(|word| text.strip_prefix(word)).unwrap_or(text).trim_start();
    if let Some(number) = whole(text) {
        return number.try_into().ok();
    }
    let of_hours = |hours: &str, minutes: &str| {
        let minutes: i32 = minutes.parse().ok().filter(|minutes| (0..60).contains(minutes))?;
        hours.parse::<i32>().ok()?.checked_mul(60)?.checked_add(minutes)
    };
    if let [hours, minutes, seconds @ ..] = text.split(':').collect::<Vec<_>>().as_slice() {
        let seconds: u8 = match seconds {
            [] => 0,
            [seconds] => seconds.parse().ok().filter(|seconds| *seconds < 60)?,
            _ => return None,
        };
        let full = of_hours(hours, minutes).filter(|full| *full < DOUBTFUL_HOURS * 60)?;
        return Some(full + i32::from(seconds > 0));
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
