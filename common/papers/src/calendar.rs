//! Calendar files (RFC 5545) of an order and of a programme. In a later file an entry has the same `UID` and a higher
//! `SEQUENCE`, so it replaces the earlier one.

use icalendar::{Calendar, Component, Event, EventLike, Property};
use jiff::Timestamp;

use crate::{Formats, Order};

const MAX_LINE_BYTES: usize = 75;
/// How often subscribers should read a programme again.
const REFRESH: &str = "PT1H";
/// A calendar must have a component. This one displays nothing.
const UTC_ZONE: &str = "BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\nDTSTART:19700101T000000\r\n\
    TZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\nEND:STANDARD\r\nEND:VTIMEZONE\r\n";
const END: &str = "END:VCALENDAR\r\n";

/// A show in a programme.
pub struct Screening<'a> {
    pub id: &'a str,
    pub sequence: u32,
    pub created_at: Timestamp,
    pub starts_at: Timestamp,
    pub ends_at: Timestamp,
    pub is_canceled: bool,
    pub title: &'a str,
    pub location: String,
    /// The lines of the description. Empty ones are left out.
    pub facts: Vec<String>,
    pub url: String,
}

/// It has neither the code nor a link, because calendars are often shared.
pub fn file(order: &Order, formats: Formats) -> anyhow::Result<String> {
    let places = order.places(formats).into_iter().map(|(label, value)| format!("{label}: {}", line(&value)));
    let event = Event::new()
        .uid(&format!("{}@marquee", order.id))
        .add_property("SEQUENCE", order.sequence.to_string())
        .add_property("DTSTAMP", utc(order.changed_at))
        .add_property("DTSTART", utc(order.starts_at_local.parse()?))
        .add_property("DTEND", utc(order.ends_at))
        .summary(&line(&order.title))
        .location(&line(&order.location()))
        .description(&places.chain([order.booking(formats)]).collect::<Vec<_>>().join("\n"))
        .done();
    Ok(text(empty().push(event)))
}

pub fn programme<'a>(name: &str, shows: impl Iterator<Item = Screening<'a>>) -> String {
    let mut calendar = empty();
    calendar.append_property(Property::new("X-WR-CALNAME", line(name).as_str()));
    calendar.append_property(
        Property::new("REFRESH-INTERVAL", REFRESH).add_parameter("VALUE", "DURATION").done(),
    );
    calendar.append_property(Property::new("X-PUBLISHED-TTL", REFRESH));
    for show in shows {
        // Not every program displays `URL`.
        let lines =
            show.facts.iter().chain([&show.url]).filter(|fact| !fact.is_empty()).map(|fact| line(fact));
        let event = Event::new()
            .uid(&format!("{}@marquee", show.id))
            .add_property("SEQUENCE", show.sequence.to_string())
            .add_property("DTSTAMP", utc(show.created_at))
            .add_property("DTSTART", utc(show.starts_at))
            .add_property("DTEND", utc(show.ends_at))
            .add_property("STATUS", if show.is_canceled { "CANCELLED" } else { "CONFIRMED" })
            // A subscriber is not busy during every show.
            .add_property("TRANSP", "TRANSPARENT")
            .add_property("URL", line(&show.url))
            .summary(&line(show.title))
            .location(&line(&show.location))
            .description(&lines.collect::<Vec<_>>().join("\n"))
            .done();
        calendar.push(event);
    }
    let mut file = text(&calendar);
    if calendar.components.is_empty() {
        file.insert_str(file.len() - END.len(), UTC_ZONE);
    }
    file
}

fn empty() -> Calendar {
    let mut calendar = Calendar::empty();
    calendar.append_property(Property::new("VERSION", "2.0"));
    calendar.append_property(Property::new("PRODID", "-//Marquee//Tickets//EN"));
    calendar
}

fn utc(at: Timestamp) -> String {
    at.strftime("%Y%m%dT%H%M%SZ").to_string()
}

fn line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// The library does not count the space before the last part of a folded line, which can so be a byte too long.
fn text(calendar: &Calendar) -> String {
    let fold = |line: &str| match line.char_indices().next_back() {
        Some((last, _)) if line.len() > MAX_LINE_BYTES => {
            format!("{}\r\n {}\r\n", &line[..last], &line[last..])
        }
        _ => format!("{line}\r\n"),
    };
    calendar.to_string().lines().map(fold).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_programme_without_shows_has_a_component() {
        let file = programme("END:VCALENDAR", std::iter::empty());
        assert!(file.contains("PT1H\r\nBEGIN:VTIMEZONE\r\nTZID:UTC\r\n"), "{file}");
        assert!(file.ends_with("\r\nEND:VTIMEZONE\r\nEND:VCALENDAR\r\n"), "{file}");
    }

    #[test]
    fn lines_of_any_length_are_folded_without_loss() {
        for name in (1..160).flat_map(|count| ["a", "é", "映 "].map(|part| part.repeat(count))) {
            let file = programme(&name, std::iter::empty());
            assert!(file.lines().all(|line| line.len() <= MAX_LINE_BYTES), "{file}");
            assert!(file.replace("\r\n ", "").contains(&format!("X-WR-CALNAME:{name}\r\n")), "{file}");
        }
    }
}
