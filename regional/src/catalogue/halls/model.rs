//! Halls as the API represents them.

use common::{CinemaId, FieldError, HallId, Problem};
use domain::{SeatNumber, SeatType};
use serde::{Deserialize, Serialize};

use super::layout::{Grid, Layout, LayoutRow, LayoutSeat, checked};
use super::patch::HallPatch;
use crate::catalogue::cinemas::HallSettings;
use crate::catalogue::cinemas::model::fault;

/// A hall with its present layout.
#[derive(Clone, Debug, Serialize, utoipa::ToSchema)]
pub struct Hall {
    pub id: HallId,
    pub cinema_id: CinemaId,
    pub name: String,
    /// The version of the layout. A show keeps the version with which it was created. The `ETag` begins with
    /// it.
    pub version: i32,
    /// The rows, starting at the screen.
    pub rows: Vec<Row>,
    /// The number of seats in all rows.
    pub capacity: usize,
    #[serde(flatten)]
    pub settings: HallSettings,
}

#[derive(Clone, Debug, Serialize, utoipa::ToSchema)]
#[schema(as = HallRow)]
pub struct Row {
    #[schema(example = "A")]
    pub row: String,
    pub seats: Vec<Seat>,
}

#[derive(Clone, Debug, Serialize, utoipa::ToSchema)]
#[schema(as = HallSeat)]
pub struct Seat {
    pub number: SeatNumber,
    /// The name on tickets: row and number, with a hyphen where they could be misread (`1-11`).
    #[schema(example = "A1")]
    pub seat: String,
    #[serde(rename = "type")]
    pub kind: SeatType,
    /// The position from left to right, seen by the audience, in widths of a seat.
    pub x: f64,
    /// The distance from the screen, in rows.
    pub y: f64,
}

impl Hall {
    pub fn new(
        id: HallId,
        cinema_id: CinemaId,
        (name, settings): (String, HallSettings),
        version: i32,
        layout: Layout,
    ) -> Self {
        let capacity = layout.capacity();
        let rows = layout.rows.into_iter().map(Row::from).collect();
        Self { id, cinema_id, name, version, rows, capacity, settings }
    }
}

impl From<LayoutRow> for Row {
    fn from(row: LayoutRow) -> Self {
        let seat = |s: &LayoutSeat| Seat {
            number: s.number.clone(),
            seat: row.name_of(s),
            kind: s.kind,
            x: s.x,
            y: s.y,
        };
        let seats = row.seats.iter().map(seat).collect();
        Self { row: row.row, seats }
    }
}

/// The fields of a new hall. Send the layout as `rows` or as `grid`.
#[derive(Clone, Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"name": "Hall 1", "grid": {"rows": 12, "seats": 20, "premium_rows": ["F"]}})))]
pub struct NewHall {
    #[schema(min_length = 1, max_length = 200, example = "Hall 1")]
    pub name: String,
    /// Every row with its seats.
    #[serde(default)]
    #[schema(max_items = 5000)]
    pub rows: Option<Vec<NewRow>>,
    /// A rectangle of seats.
    #[serde(default)]
    pub grid: Option<Grid>,
    /// How long a new show occupies the hall after its end. The default is 20.
    #[schema(minimum = 0, maximum = 240)]
    pub cleaning_min: Option<u16>,
    /// Such as `step_free` and `hearing_loop`. Each has at most 40 characters.
    #[schema(max_items = 12)]
    pub attributes: Option<Vec<String>>,
    /// Whether its shows have free seating, unless their request says otherwise.
    pub free_seating: Option<bool>,
}

/// A new layout, as `rows` or as `grid`.
#[derive(Clone, Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"rows": [{"row": "A", "seats": [
    {"number": 1, "type": "standard", "x": 1, "y": 1}, {"number": 2, "type": "premium", "x": 2, "y": 1}
]}]})))]
pub struct NewLayout {
    /// Every row with its seats.
    #[serde(default)]
    #[schema(max_items = 5000)]
    pub rows: Option<Vec<NewRow>>,
    /// A rectangle of seats.
    #[serde(default)]
    pub grid: Option<Grid>,
}

#[derive(Clone, Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewRow {
    /// The name as shown in the hall, in any script: `A`, `12`, `Balcony`.
    #[schema(min_length = 1, max_length = 20, example = "A")]
    pub row: String,
    #[schema(min_items = 1, max_items = 5000)]
    pub seats: Vec<NewSeat>,
}

#[derive(Clone, Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewSeat {
    /// Unique in the row. A string if it is not a plain number: `12a`.
    pub number: SeatNumber,
    /// The default is `standard`.
    #[serde(rename = "type", default)]
    #[schema(required = false)]
    pub kind: SeatType,
    /// The position from left to right, seen by the audience, in widths of a seat. The default is the seat's
    /// number. If no seat of a row has an `x` and the numbers do not increase by one (`5 3 1 2 4`, `1 3 5`,
    /// `1a 1b`), the seats stand side by side in the listed order.
    #[serde(default)]
    pub x: Option<f64>,
    /// The distance from the screen, in rows. The default is the position in the list, starting at 1.
    #[serde(default)]
    pub y: Option<f64>,
}

impl NewHall {
    /// Validates all fields. Returns the name with the settings, and the layout, or every invalid field.
    pub fn checked(self) -> Result<((String, HallSettings), Layout), Problem> {
        let Self { name, rows, grid, cleaning_min, attributes, free_seating } = self;
        let mut stated =
            HallPatch { name: Some(name), cleaning_min, attributes, free_seating, ..HallPatch::default() };
        let mut faults = Vec::new();
        stated.check(&mut faults);
        let layout = one_layout(rows, grid).unwrap_or_else(|of_layout| {
            faults.extend(of_layout);
            Layout::default()
        });
        common::http::reject_invalid_fields(faults)?;
        let settings = stated.apply_to(&HallSettings::default());
        Ok(((stated.name.unwrap_or_default(), settings), layout))
    }
}

impl NewLayout {
    pub fn checked(self) -> Result<Layout, Problem> {
        one_layout(self.rows, self.grid).map_err(|faults| {
            common::http::reject_invalid_fields(faults)
                .err()
                .unwrap_or_else(|| Problem::internal("a fault without a field"))
        })
    }
}

fn one_layout(rows: Option<Vec<NewRow>>, grid: Option<Grid>) -> Result<Layout, Vec<FieldError>> {
    match (rows, grid) {
        (Some(rows), None) => checked(Layout { rows: placed(rows) }).and_then(with_distinct_positions),
        (None, Some(grid)) => grid.layout(),
        _ => Err(vec![fault("rows", "send the layout either as `rows` or as `grid`")]),
    }
}

/// Rejects a seat at the position of another one, because seat maps could show only one of them.
fn with_distinct_positions(layout: Layout) -> Result<Layout, Vec<FieldError>> {
    let mut positions = std::collections::BTreeMap::new();
    for (i, row) in layout.rows.iter().enumerate() {
        for (j, seat) in row.seats.iter().enumerate() {
            let hundredths = [seat.x, seat.y].map(|value| (value * 100.0).round() as i64);
            if let Some(other) = positions.insert(hundredths, row.name_of(seat)) {
                let message = format!("{} has the same position as {other}", row.name_of(seat));
                return Err(vec![FieldError { field: format!("rows[{i}].seats[{j}].x"), message }]);
            }
        }
    }
    Ok(layout)
}

fn placed(rows: Vec<NewRow>) -> Vec<LayoutRow> {
    let row = |(y, row): (u32, NewRow)| {
        let by_number = row.seats.iter().any(|seat| seat.x.is_some()) || is_numbered_through(&row.seats);
        let seat = |(place, seat): (u32, NewSeat)| {
            let x = match seat.number {
                SeatNumber::Plain(number) if by_number => u32::from(number),
                _ => place,
            };
            LayoutSeat {
                kind: seat.kind,
                x: seat.x.unwrap_or_else(|| x.into()),
                y: seat.y.unwrap_or_else(|| y.into()),
                number: seat.number,
            }
        };
        let seats = (1..).zip(row.seats).map(seat).collect();
        LayoutRow { row: row.row, separator: String::new(), seats }
    };
    (1..).zip(rows).map(row).collect()
}

/// Whether the numbers rise in the list, so that a missing one is a gap. Rows with only odd or only even numbers have no
/// gaps; a row of two seats is too short to tell.
fn is_numbered_through(seats: &[NewSeat]) -> bool {
    let plain = |seat: &NewSeat| match seat.number {
        SeatNumber::Plain(number) => Some(number),
        SeatNumber::Text(_) => None,
    };
    let Some(numbers) = seats.iter().map(plain).collect::<Option<Vec<u16>>>() else { return false };
    let rise = numbers.windows(2).all(|pair| pair[0] < pair[1]);
    let same_parity = numbers.iter().all(|number| number % 2 == numbers[0] % 2);
    rise && !(same_parity && numbers.len() > 2)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Seats get their positions before the hall's size is checked.
    #[test]
    fn positions_in_an_oversized_layout_do_not_overflow() {
        let seat = NewSeat { number: SeatNumber::Plain(1), kind: SeatType::Standard, x: None, y: None };
        let mut rows = vec![NewRow { row: "A".into(), seats: Vec::new() }; 70_000];
        rows[69_999].seats = vec![seat; 70_000];
        let last = placed(rows).pop().unwrap().seats.pop().unwrap();
        assert_eq!((last.x, last.y), (70_000.0, 70_000.0));
    }
}
