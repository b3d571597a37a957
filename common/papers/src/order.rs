//! What a ticket says. Its JSON waits in the outboxes of regions and of `global`, so new fields need defaults. It has no
//! personal data.

use common::places::{is_anonymous, is_wheelchair_place};
use common::proto::notices::ShowFacts;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::Formats;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Order {
    /// The reservation's.
    pub id: String,
    pub reference: String,
    /// The journal's entry that this state follows, and its time.
    pub sequence: u64,
    pub changed_at: Timestamp,
    pub title: String,
    pub starts_at_local: String,
    pub delay_min: u16,
    /// With the delay.
    pub ends_at: Timestamp,
    pub cinema: String,
    pub address: String,
    pub country: String,
    pub hall: String,
    #[serde(with = "StoredFacts")]
    pub facts: ShowFacts,
    pub seats: Vec<Seat>,
    /// Labels with their quantities.
    pub food: Vec<(String, i64)>,
    pub receipts: Vec<Receipt>,
    /// The text of the QR code. Empty: the ticket is void.
    pub code: String,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "ShowFacts")]
struct StoredFacts {
    age_rating: String,
    attributes: Vec<String>,
    audio_language: String,
    subtitle_language: String,
    note: String,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Seat {
    pub name: String,
    /// The beginning of the name. Empty if it is unknown.
    pub row: String,
    /// The cinema's label, or the code.
    pub category: String,
    /// What the visitor must show at the door.
    pub proof: Option<String>,
}

/// Amounts are texts such as `12.50 EUR`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Receipt {
    pub number: String,
    pub issued_at_local: String,
    pub seller: String,
    pub address: String,
    pub tax_id: Option<String>,
    /// The film and its start as they were when the receipt was issued.
    pub title: String,
    pub starts_at_local: String,
    pub lines: Vec<ReceiptLine>,
    pub taxes: Vec<Tax>,
    pub total: String,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ReceiptLine {
    pub subject: Subject,
    pub quantity: i64,
    pub tax_ppm: u32,
    pub gross: String,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    Category(String),
    Named(String),
    CancellationFee,
    Refund,
    Rounding,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Tax {
    pub ppm: u32,
    pub net: String,
    /// The label, rate and amount of each part. A rate without parts has one without a label.
    pub parts: Vec<(String, u32, String)>,
}

impl Order {
    /// The row and the seats' numbers, if all seats are in one row.
    pub fn row(&self) -> Option<(&str, Vec<&str>)> {
        let row = self.seats.first().map(|seat| seat.row.as_str()).filter(|row| !row.is_empty())?;
        let numbers = self.seats.iter().map(|seat| {
            let rest =
                seat.name.strip_prefix(row).filter(|_| seat.row == row && !is_anonymous(&seat.name))?;
            Some(rest.strip_prefix('-').unwrap_or(rest))
        });
        Some((row, numbers.collect::<Option<_>>()?))
    }

    /// Hall, row and seats, each with its label.
    pub(crate) fn places(&self, formats: Formats) -> Vec<(String, String)> {
        let locale = formats.locale;
        let label = locale.plural("ticket.seats", self.seats.len(), &[]);
        let mut places = vec![(locale.text("ticket.hall"), self.hall.clone())];
        match self.row() {
            Some((row, numbers)) => {
                places.extend([(locale.text("ticket.row"), row.into()), (label, numbers.join(", "))])
            }
            None => places.push((label, self.seat_names(formats))),
        }
        places
    }

    pub(crate) fn seat_names(&self, formats: Formats) -> String {
        let names = self.seats.iter().map(|seat| match &seat.name {
            name if is_wheelchair_place(name) => formats.locale.text("ticket.wheelchair_place"),
            name if is_anonymous(name) => formats.locale.text("ticket.free_seating"),
            name => name.clone(),
        });
        let named = |(name, count)| if count == 1 { name } else { format!("{count} × {name}") };
        counted(names).into_iter().map(named).collect::<Vec<_>>().join(", ")
    }

    /// The cinema, the categories and the food, each with its label.
    pub(crate) fn notes(&self, formats: Formats) -> Vec<(String, String)> {
        let locale = formats.locale;
        let categories = self.seats.iter().filter(|seat| !seat.category.is_empty()).map(|seat| {
            let name = formats.category(&seat.category);
            seat.proof.as_ref().map_or_else(|| name.clone(), |proof| format!("{name} ({proof})"))
        });
        let mut notes = vec![
            (locale.text("ticket.cinema"), self.location()),
            (locale.text("ticket.tickets"), listed(&counted(categories))),
            (locale.text("ticket.food"), self.food_line()),
        ];
        notes.retain(|(_, text)| !text.is_empty());
        notes
    }

    pub fn food_line(&self) -> String {
        listed(&self.food)
    }

    pub(crate) fn location(&self) -> String {
        if self.address.is_empty() {
            self.cinema.clone()
        } else {
            format!("{}, {}", self.cinema, self.address)
        }
    }

    pub(crate) fn booking(&self, formats: Formats) -> String {
        formats.locale.format("ticket.booking", &[("reference", &self.reference)])
    }

    pub(crate) fn caption(&self, formats: Formats) -> String {
        formats.locale.text(if self.seats.len() > 1 { "ticket.group_code" } else { "ticket.single_code" })
    }

    /// Empty if the show is on time.
    pub(crate) fn delay(&self, formats: Formats) -> String {
        match self.delay_min {
            0 => String::new(),
            minutes => formats.locale.plural("ticket.delay", minutes.into(), &[]),
        }
    }

    #[cfg(test)]
    pub(crate) fn sample(title: &str) -> Self {
        let seat =
            Seat { name: "Balkon-12a".into(), row: "Balkon".into(), category: "student".into(), proof: None };
        Self {
            reference: "K7QM2XPD".into(),
            title: title.into(),
            starts_at_local: "2027-03-01T20:15:00+01:00".into(),
            cinema: "Kino Wisła".into(),
            address: "Nowy Świat 63, 00-042 Warszawa".into(),
            hall: "Sala Ż".into(),
            seats: vec![seat],
            code: "G".repeat(188),
            ..Self::default()
        }
    }
}

fn counted(names: impl Iterator<Item = String>) -> Vec<(String, i64)> {
    let mut all: Vec<(String, i64)> = Vec::new();
    for name in names {
        match all.iter_mut().find(|(known, _)| *known == name) {
            Some((_, count)) => *count += 1,
            None => all.push((name, 1)),
        }
    }
    all
}

fn listed(counts: &[(String, i64)]) -> String {
    counts.iter().map(|(name, count)| format!("{count} × {name}")).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_is_named_if_all_seats_share_it_and_places_are_counted() {
        let places = |seats: &[(&str, &str)]| {
            let seat =
                |&(row, name): &(&str, &str)| Seat { name: name.into(), row: row.into(), ..Seat::default() };
            let order = Order { seats: seats.iter().map(seat).collect(), ..Order::default() };
            let places = order.places(Formats::new("en", ""));
            places[1..].iter().map(|(label, value)| format!("{label} {value}")).collect::<Vec<_>>()
        };
        assert_eq!(places(&[("1", "1-11"), ("1", "1-12")]), ["Row 1", "Seats 11, 12"]);
        assert_eq!(places(&[("A", "A1"), ("AA", "AA1")]), ["Seats A1, AA1"]);
        assert_eq!(
            places(&[("#", "#7"), ("#", "#8"), ("#W", "#W2")]),
            ["Seats 2 × Free seating, Wheelchair place"]
        );
        assert_eq!(places(&[("#W", "#W-2")]), ["Row #W", "Seat 2"]);
    }
}
