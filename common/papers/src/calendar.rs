//! The calendar file of an order (RFC 5545). A later file has the same `UID` and a higher `SEQUENCE`, so it replaces the entry.

use icalendar::{Calendar, Component, Event, EventLike, Property};
use jiff::Timestamp;

use crate::{Formats, Order};

/// It has neither the code nor a link, because calendars are often shared.
pub fn file(order: &Order, formats: Formats) -> anyhow::Result<String> {
    let utc = |at: Timestamp| at.strftime("%Y%m%dT%H%M%SZ").to_string();
    let line = |text: &str| text.replace(char::is_control, " ");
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
    let mut calendar = Calendar::empty();
    calendar.append_property(Property::new("VERSION", "2.0"));
    calendar.append_property(Property::new("PRODID", "-//Marquee//Tickets//EN"));
    Ok(calendar.push(event).to_string())
}
