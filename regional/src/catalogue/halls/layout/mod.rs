//! A hall's layout: rows of numbered seats, each with a type and a position on the map.
//!
//! Pure: no I/O and no clock. Invariant of every [`Layout`] that [`checked`] accepted, and so of every stored one: it
//! has at least one seat and at most [`MAX_SEATS`]; row labels, numbers within a row and the names of seats (`A1`) are
//! unique; coordinates are finite. A companion seat stands beside an accessible one, by the same definition as in the
//! rules of selling; halls from before this definition may contain others.

mod plan;

use std::collections::{BTreeMap, BTreeSet};

use common::FieldError;
use common::text::{has_control, is_disruptive, nfc};
use domain::{SeatNumber, SeatType, Spot, neighbours, seat_name};
use serde::{Deserialize, Serialize};

pub const MAX_SEATS: usize = 5_000;
/// The greatest number of seats in a row of a [`Grid`].
pub const MAX_NUMBER: u16 = 999;
/// The greatest lengths of a row's label and of a seat's number, in characters.
pub const MAX_ROW_LABEL: usize = 20;
pub const MAX_SEAT_NUMBER: usize = 6;
/// The highest absolute value of a coordinate on the map.
pub const MAX_COORDINATE: f64 = 100_000.0;
/// The number of errors reported for a layout. It may contain thousands.
const MAX_FAULTS: usize = 20;

/// One seat of a row.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LayoutSeat {
    pub number: SeatNumber,
    #[serde(rename = "type")]
    pub kind: SeatType,
    /// The position from left to right, as the audience sees the screen, in seat widths.
    pub x: f64,
    /// The distance from the screen, in row depths.
    pub y: f64,
}

/// One row, with its seats in their physical order.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LayoutRow {
    pub row: String,
    /// Between the row and the number in the names of seats. Layouts from before there were separators have none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub separator: String,
    pub seats: Vec<LayoutSeat>,
}

/// All rows of a hall. The row nearest to the screen is first.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Layout {
    pub rows: Vec<LayoutRow>,
}

impl LayoutSeat {
    /// The position as the journals of shows store it.
    pub fn spot(&self) -> Spot {
        Spot { x: self.x as f32, y: self.y as f32 }
    }
}

impl LayoutRow {
    /// The seat's name on the ticket, such as `A1`.
    pub fn name_of(&self, seat: &LayoutSeat) -> String {
        seat_name(&self.row, &self.separator, &seat.number)
    }
}

/// The separator that keeps a row and its numbers apart. A row of up to three letters needs none (`A12`); all others do,
/// because seat 11 of row `1` and seat 1 of row `11` would both be `111`. A name without a separator begins with letters
/// only, and numbers contain no hyphen, so two seats never have the same name.
fn separator(row: &str, seats: &[LayoutSeat]) -> &'static str {
    let is_short = row.chars().count() <= 3 && row.chars().all(char::is_alphabetic);
    let starts_with_digit =
        |seat: &LayoutSeat| seat.number.to_string().starts_with(|c: char| c.is_ascii_digit());
    if is_short && seats.iter().all(starts_with_digit) { "" } else { "-" }
}

impl Layout {
    /// Keeps the names of the seats in rows that the hall has already. They are on tickets, and on the chairs.
    pub fn named_as_in(self, present: &Self) -> Self {
        let mut same = self.clone();
        for row in &mut same.rows {
            if let Some(before) = present.rows.iter().find(|before| before.row == row.row) {
                row.separator.clone_from(&before.separator);
            }
        }
        let names: BTreeSet<String> = same.seats().map(|(row, seat)| row.name_of(seat)).collect();
        if names.len() == same.capacity() { same } else { self }
    }

    /// Number of seats.
    pub fn capacity(&self) -> usize {
        self.rows.iter().map(|row| row.seats.len()).sum()
    }

    /// All seats with their rows, in the layout's order.
    pub fn seats(&self) -> impl Iterator<Item = (&LayoutRow, &LayoutSeat)> {
        self.rows.iter().flat_map(|row| row.seats.iter().map(move |seat| (row, seat)))
    }
}

/// Validates a layout. Returns it if the invariant of this module holds, otherwise every invalid field (the first
/// twenty), as paths within the request's body.
pub fn checked(mut layout: Layout) -> Result<Layout, Vec<FieldError>> {
    let mut faults = Faults::default();
    for row in &mut layout.rows {
        row.row = nfc(&row.row.split_whitespace().collect::<Vec<_>>().join(" "));
        row.separator = separator(&row.row, &row.seats).to_owned();
    }
    match layout.capacity() {
        0 => faults.add("rows", "a hall has at least one seat"),
        n if n > MAX_SEATS => faults.add("rows", format!("a hall has at most {MAX_SEATS} seats, not {n}")),
        _ => {}
    }
    let mut rows = BTreeSet::new();
    for (i, row) in layout.rows.iter().enumerate() {
        if !is_row_label(&row.row) {
            let message =
                format!("a row's label is 1 to {MAX_ROW_LABEL} characters, with a letter or a digit");
            faults.add(format!("rows[{i}].row"), message);
        } else if !rows.insert(row.row.as_str()) {
            faults.add(format!("rows[{i}].row"), format!("there are two rows `{}`", row.row));
        }
        if row.seats.is_empty() {
            faults.add(format!("rows[{i}].seats"), "a row has at least one seat");
        }
        check_seats(i, row, &mut faults);
        if faults.full() {
            break;
        }
    }
    if faults.0.is_empty() { Ok(layout) } else { Err(faults.0) }
}

fn check_seats(i: usize, row: &LayoutRow, faults: &mut Faults) {
    let spots: Vec<Spot> = row.seats.iter().map(LayoutSeat::spot).collect();
    let beside = neighbours(&spots);
    let mut numbers = BTreeSet::new();
    for (j, seat) in row.seats.iter().enumerate() {
        let at = |field: &str| format!("rows[{i}].seats[{j}].{field}");
        if !is_number(&seat.number) {
            faults.add(at("number"), format!("must be 1 to {MAX_SEAT_NUMBER} letters and digits"));
        } else if !numbers.insert(&seat.number) {
            faults.add(at("number"), format!("row `{}` has two seats {}", row.row, seat.number));
        }
        for (field, value) in [("x", seat.x), ("y", seat.y)] {
            if !value.is_finite() || value.abs() > MAX_COORDINATE {
                faults.add(at(field), format!("must be within {MAX_COORDINATE} of 0"));
            }
        }
        let mut next = beside[j].into_iter().flatten();
        if seat.kind == SeatType::Companion && !next.any(|n| row.seats[n].kind == SeatType::Accessible) {
            let name = row.name_of(seat);
            let message =
                format!("companion seat `{name}` does not stand beside an accessible seat of its row");
            faults.add(at("type"), message);
        }
        if faults.full() {
            return;
        }
    }
}

fn is_row_label(label: &str) -> bool {
    (1..=MAX_ROW_LABEL).contains(&label.chars().count())
        && label.chars().any(char::is_alphanumeric)
        && !has_control(label)
        && !label.contains(is_disruptive)
}

fn is_number(number: &SeatNumber) -> bool {
    let text = number.to_string();
    (1..=MAX_SEAT_NUMBER).contains(&text.chars().count()) && text.chars().all(char::is_alphanumeric)
}

#[derive(Default)]
struct Faults(Vec<FieldError>);

impl Faults {
    fn add(&mut self, field: impl Into<String>, message: impl Into<String>) {
        if !self.full() {
            self.0.push(FieldError { field: field.into(), message: message.into() });
        }
    }

    fn full(&self) -> bool {
        self.0.len() >= MAX_FAULTS
    }
}

/// A rectangular hall with equal rows.
#[derive(Clone, Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Grid {
    /// The number of rows. They are named `A` to `Z`, then `AA`, starting at the screen.
    #[schema(minimum = 1, maximum = 5000, example = 12)]
    pub rows: u16,
    /// The number of seats in each row. They are numbered from 1.
    #[schema(minimum = 1, maximum = 999, example = 20)]
    pub seats: u16,
    #[serde(default)]
    #[schema(max_items = 5000, max_length = 32, example = json!(["F"]))]
    pub premium_rows: Vec<String>,
    #[serde(default)]
    #[schema(max_items = 5000, max_length = 32)]
    pub vip_rows: Vec<String>,
    /// Accessible seats, such as `A1`. Takes precedence over the type of the row.
    #[serde(default)]
    #[schema(max_items = 5000, max_length = 32, example = json!(["A1"]))]
    pub accessible: Vec<String>,
    /// Companion seats, such as `A2`. Each stands beside an accessible seat. Takes precedence over the type
    /// of the row.
    #[serde(default)]
    #[schema(max_items = 5000, max_length = 32, example = json!(["A2"]))]
    pub companion: Vec<String>,
}

impl Grid {
    /// Expands the grid into rows: `x` is the column and `y` the row, both counted from 1.
    pub fn layout(&self) -> Result<Layout, Vec<FieldError>> {
        let mut faults = Faults::default();
        if self.rows == 0 || usize::from(self.rows) > MAX_SEATS {
            faults.add("grid.rows", format!("must be between 1 and {MAX_SEATS}"));
        }
        if !(1..=MAX_NUMBER).contains(&self.seats) {
            faults.add("grid.seats", format!("must be between 1 and {MAX_NUMBER}"));
        }
        let seats = usize::from(self.rows) * usize::from(self.seats);
        if faults.0.is_empty() && seats > MAX_SEATS {
            faults.add("grid", format!("a hall has at most {MAX_SEATS} seats, not {seats}"));
        }
        if !faults.0.is_empty() {
            return Err(faults.0);
        }
        let names: Vec<String> = (0..self.rows).map(row_name).collect();
        let rows = self.row_types(&names, &mut faults);
        let mut special = self.special_seats(&mut faults);
        let mut layout = Layout::default();
        for (row, name) in (1u16..).zip(names) {
            let of_row = rows.get(name.as_str()).copied().unwrap_or_default();
            let seat = |number: u16| LayoutSeat {
                number: number.into(),
                kind: of_row,
                x: number.into(),
                y: row.into(),
            };
            let seats = (1..=self.seats).map(seat).collect();
            let mut row = LayoutRow { row: name, separator: String::new(), seats };
            for at in 0..row.seats.len() {
                if let Some((kind, _)) = special.remove(&row.name_of(&row.seats[at])) {
                    row.seats[at].kind = kind;
                }
            }
            layout.rows.push(row);
        }
        for (seat, (_, field)) in special {
            faults.add(field, format!("there is no seat `{seat}`"));
        }
        if faults.0.is_empty() { checked(layout) } else { Err(faults.0) }
    }

    fn row_types(&self, names: &[String], faults: &mut Faults) -> BTreeMap<&str, SeatType> {
        let mut types = BTreeMap::new();
        let lists = [
            ("premium_rows", &self.premium_rows, SeatType::Premium),
            ("vip_rows", &self.vip_rows, SeatType::Vip),
        ];
        for (field, rows, kind) in lists {
            for (i, row) in rows.iter().enumerate() {
                let field = format!("grid.{field}[{i}]");
                if !names.contains(row) {
                    faults.add(field, "there is no such row");
                } else if types.insert(row.as_str(), kind).is_some() {
                    faults.add(field, format!("row `{row}` is named twice"));
                }
                if faults.full() {
                    return types;
                }
            }
        }
        types
    }

    /// The seats whose type differs from their row's, with the request field that sets the type.
    fn special_seats(&self, faults: &mut Faults) -> BTreeMap<String, (SeatType, String)> {
        let mut special = BTreeMap::new();
        let lists = [
            ("accessible", &self.accessible, SeatType::Accessible),
            ("companion", &self.companion, SeatType::Companion),
        ];
        for (field, seats, kind) in lists {
            for (i, seat) in seats.iter().enumerate() {
                let field = format!("grid.{field}[{i}]");
                if special.insert(seat.clone(), (kind, field.clone())).is_some() {
                    faults.add(field, format!("seat `{seat}` is named twice"));
                }
            }
        }
        special
    }
}

/// `A` to `Z`, then `AA`, `AB`, …
fn row_name(index: u16) -> String {
    let (mut index, mut letters) = (index, Vec::new());
    loop {
        let letter = u8::try_from(index % 26).expect("a remainder of 26 fits");
        letters.push(char::from(b'A' + letter));
        match index / 26 {
            0 => return letters.iter().rev().collect(),
            rest => index = rest - 1,
        }
    }
}

#[cfg(test)]
mod tests;
