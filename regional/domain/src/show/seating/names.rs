//! What a seat is called, and which seats stand side by side. The layouts of halls, the rule for companion seats, the
//! rule against single gaps and the search for the best seats all use these two definitions.

use std::fmt;

use serde::de::{Error, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use crate::Spot;

/// The number on the seat, unique in its row: `7`, `12a`. Plain numbers are integers in JSON, all others are
/// strings.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, ToSchema)]
#[serde(untagged)]
pub enum SeatNumber {
    Plain(u16),
    Text(String),
}

impl From<u16> for SeatNumber {
    fn from(number: u16) -> Self {
        Self::Plain(number)
    }
}

impl From<&str> for SeatNumber {
    /// `12` and `"12"` are the same number, but `"012"` is another.
    fn from(text: &str) -> Self {
        match text.parse::<u16>() {
            Ok(number) if number.to_string() == text => Self::Plain(number),
            _ => Self::Text(text.to_owned()),
        }
    }
}

impl fmt::Display for SeatNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Plain(number) => number.fmt(f),
            Self::Text(text) => f.write_str(text),
        }
    }
}

impl<'de> Deserialize<'de> for SeatNumber {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(NumberOrText)
    }
}

/// serde's derived code would copy every value first, and a show's journal begins with all seats of its hall.
struct NumberOrText;

impl Visitor<'_> for NumberOrText {
    type Value = SeatNumber;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a seat's number, such as 7 or \"12a\"")
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<SeatNumber, E> {
        let number = u16::try_from(number);
        number.map(SeatNumber::Plain).map_err(|_| E::custom("is too large for a seat's number"))
    }

    fn visit_i64<E: Error>(self, number: i64) -> Result<SeatNumber, E> {
        let unsigned = u64::try_from(number).map_err(|_| E::invalid_value(Unexpected::Signed(number), &self));
        unsigned.and_then(|number| self.visit_u64(number))
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<SeatNumber, E> {
        Ok(text.into())
    }
}

/// The seat's name on the ticket, such as `A1` or `11-1`. `separator` is a property of the row: halls from before there
/// were separators keep their names.
pub fn seat_name(row: &str, separator: &str, number: &SeatNumber) -> String {
    format!("{row}{separator}{number}")
}

/// Two seats with a greater distance than this have an aisle or an empty place between them. In seats' widths.
const WIDEST_STEP: f32 = 1.5;
/// A seat that stands this much further from the screen is behind another and not beside it. In rows' depths.
const NEXT_ROW: f32 = 1.0;

/// For each seat of a row, the seats directly to its left and right, as indices of `row`. Only the places count, not the
/// numbers or the order in which the seats are listed.
pub fn neighbours(row: &[Spot]) -> Vec<[Option<usize>; 2]> {
    let mut from_left: Vec<usize> = (0..row.len()).collect();
    from_left.sort_by(|a, b| row[*a].x.total_cmp(&row[*b].x));
    let mut beside = vec![[None; 2]; row.len()];
    for (at, &left) in from_left.iter().enumerate() {
        let near = from_left[at + 1..].iter().take_while(|right| row[**right].x - row[left].x <= WIDEST_STEP);
        let is_next =
            |right: &usize| beside[*right][0].is_none() && (row[*right].y - row[left].y).abs() < NEXT_ROW;
        if let Some(right) = near.copied().find(is_next) {
            beside[left][1] = Some(right);
            beside[right][0] = Some(left);
        }
    }
    beside
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The seats from left to right, with `|` between those that are not neighbours.
    fn standing(places: &[(f32, f32)]) -> String {
        let row: Vec<Spot> = places.iter().map(|(x, y)| Spot { x: *x, y: *y }).collect();
        let beside = neighbours(&row);
        let first = (0..row.len()).filter(|seat| beside[*seat][0].is_none());
        let group = |first| {
            let seats = std::iter::successors(Some(first), |seat: &usize| beside[*seat][1]);
            seats.map(|seat| seat.to_string()).collect::<Vec<_>>().join(" ")
        };
        first.map(group).collect::<Vec<_>>().join(" | ")
    }

    #[test]
    fn adjacency_depends_only_on_seat_positions() {
        let level = |xs: &[f32]| standing(&xs.iter().map(|x| (*x, 3.0)).collect::<Vec<_>>());
        assert_eq!(level(&[1.0, 2.0, 3.0]), "0 1 2");
        assert_eq!(level(&[3.0, 1.0, 2.0]), "1 2 0");
        assert_eq!(level(&[1.0, 2.0, 4.0, 5.5]), "0 1 | 2 3");
        assert_eq!(level(&[5.0, 1.0]), "0 | 1");
        assert_eq!(level(&[]), "");
        // A curved row; and a box with two seats behind two others.
        assert_eq!(standing(&[(1.0, 1.0), (2.0, 1.4), (3.0, 1.8)]), "0 1 2");
        assert_eq!(standing(&[(1.0, 1.0), (2.0, 1.0), (1.0, 2.0), (2.0, 2.0)]), "0 1 | 2 3");
    }

    #[test]
    fn numbers_are_integers_where_they_can_be() {
        for (json, text) in [("7", "7"), ("0", "0"), ("\"12a\"", "12a"), ("\"012\"", "012")] {
            let number: SeatNumber = serde_json::from_str(json).unwrap();
            assert_eq!(
                (number.to_string().as_str(), serde_json::to_string(&number).unwrap().as_str()),
                (text, json)
            );
        }
        assert_eq!(serde_json::from_str::<SeatNumber>("\"12\"").unwrap(), SeatNumber::Plain(12));
        for bad in ["-1", "1.5", "70000", "null", "[1]"] {
            assert!(serde_json::from_str::<SeatNumber>(bad).is_err(), "{bad}");
        }
    }
}
