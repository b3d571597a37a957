//! Reads how many tickets a row has, and their seats.

use common::text::{fold, shortened};
use tables::{Row, Tier};

use super::MAX_TICKETS;
use crate::back_office::imports::cells::cell;
use crate::back_office::imports::status::LeftOut;
use crate::back_office::imports::words::has_any;

const ROW_WORDS: [&str; 2] = ["row", "reihe"];
const SEAT_WORDS: [&str; 7] = ["seat", "seats", "platz", "platze", "sitz", "sitze", "sitzplatz"];
/// In the name of a column that may have a number of seats instead of their names.
const PLURALS: [&str; 3] = ["seats", "platze", "sitze"];
/// In such a column, these stand for a number, or make one uncertain.
const VAGUE_COUNTS: &str = "nan inf unknown tba tbc tbd unbekannt about approx around ca circa etwa max min several some many \
    few group pair couple two three four five six seven eight nine ten zwei drei vier funf sechs sieben acht neun zehn";

/// The row's own number of tickets; negative for a refund.
fn counted_seats(row: &Row) -> Option<i64> {
    let is_count = row.column_has("seat", &PLURALS) && cell(row, "row").is_empty();
    row.integer("seat").ok().flatten().filter(|_| is_count)
}

pub fn is_refund(row: &Row) -> bool {
    row.integer("quantity").ok().flatten().or_else(|| counted_seats(row)).is_some_and(i64::is_negative)
}

/// For each ticket of the row its seat, if it names any.
pub fn of(row: &Row, is_free_seating: bool) -> Result<Vec<Option<String>>, LeftOut> {
    let counted = counted_seats(row).filter(|count| is_free_seating || *count < 0);
    let mut seats = if counted.is_some() { Vec::new() } else { names(cell(row, "row"), &row.list("seat")) };
    // Such as `General admission`.
    seats.retain(|seat| !is_free_seating || seat.contains(|c: char| c.is_ascii_digit()));
    // Beside a seat, `Number of tickets` is often that of the whole order.
    let is_of_order = !seats.is_empty() && row.tier("quantity") == Some(Tier::General);
    let quantity = if is_of_order { None } else { row.integer("quantity")?.or(counted) };
    let is_unclear = || {
        has_any(row.text("seat"), VAGUE_COUNTS)
            || row.text("seat") == "?"
            || !seats.iter().all(|seat| is_name(seat))
    };
    if is_free_seating && quantity.is_none() && row.column_has("seat", &PLURALS) && is_unclear() {
        return Err(LeftOut::refused(
            "bad-number",
            "write the number of seats in digits, without other words",
        ));
    }
    let count =
        quantity.map_or(seats.len().max(1), |quantity| usize::try_from(quantity.unsigned_abs()).unwrap_or(0));
    if !(1..=MAX_TICKETS).contains(&count) {
        return Err(LeftOut::refused("invalid-value", format!("a row must have 1 to {MAX_TICKETS} tickets")));
    }
    match seats.len() {
        0 => Ok(vec![None; count]),
        named if named == count => Ok(seats.into_iter().map(Some).collect()),
        named => Err(LeftOut::refused(
            "invalid-value",
            format!("the quantity is {count}, but the row names {named} seats"),
        )),
    }
}

/// `E2`, `5-7` and `Box 1`, but not `x4`, `2+1` or `2 adults`.
fn is_name(seat: &str) -> bool {
    let rest = if seat.starts_with('x') { seat } else { seat.trim_start_matches(char::is_alphabetic) };
    rest.trim_start().chars().all(|c| c.is_ascii_digit() || c == '-')
}

/// `E12` as `E` and 12.
fn split(seat: &str) -> Option<(&str, u32)> {
    let number = seat.trim_start_matches(char::is_alphabetic);
    Some((&seat[..seat.len() - number.len()], number.parse().ok()?))
}

/// `E2`, `E2-E4`, and with a known row `2` and `2-4`. Otherwise `2-4` and `E2-4` are the names of single seats.
fn range(row: &str, text: &str, has_seat_word: bool) -> Option<Vec<String>> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let repeats_row =
        text.contains('-') && !has_seat_word && first.trim_start_matches('0') == row.trim_start_matches('0');
    let ((letters, from), (same, to)) = (split(first)?, split(last)?);
    if !letters.eq_ignore_ascii_case(same)
        || from > to
        || repeats_row
        || (letters.is_empty() && row.is_empty())
    {
        return None;
    }
    let start = if letters.is_empty() { format!("{row}-") } else { letters.to_owned() };
    if !text.contains('-') {
        return Some(vec![format!("{start}{}", &text[letters.len()..])]);
    }
    Some((from..=to).take(MAX_TICKETS + 1).map(|number| format!("{start}{number}")).collect())
}

/// The seats of a cell's items. What is not understood stays as it is, since halls name their seats freely.
fn names(row: &str, items: &[String]) -> Vec<String> {
    let (mut row, mut seats) = (shortened(row, 40), Vec::new());
    for item in items {
        let text = shortened(item, 400).replace('–', "-").replace(" - ", "-");
        // A program has saved the number 7 as `7.0`.
        let text = text.strip_suffix(".0").unwrap_or(&text);
        let words = text.split([' ', ':', '+', '&', '/']).filter(|word| !["", "and", "und"].contains(word));
        let mut words: Vec<&str> = words.collect();
        if words.len() >= 2 && ROW_WORDS.contains(&fold(words[0]).as_str()) {
            row = words[1].to_owned();
            words.drain(..2);
        }
        let has_seat_word = words.len() >= 2 && SEAT_WORDS.contains(&fold(words[0]).as_str());
        let words = &words[usize::from(has_seat_word)..];
        // `5/7` beside the row 5 is one seat.
        let repeats_row = !has_seat_word && words.len() == 2 && words[0] == row;
        let ranges: Option<Vec<_>> = words.iter().map(|word| range(&row, word, has_seat_word)).collect();
        seats.extend(
            ranges.filter(|_| !repeats_row).map_or_else(|| vec![item.clone()], |ranges| ranges.concat()),
        );
        if seats.len() > MAX_TICKETS {
            break;
        }
    }
    seats.iter().map(|seat| shortened(seat, 40)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seats_are_read_as_people_write_them() {
        for (row, text, expected) in [
            ("", "Row E, Seat 1", "E-1"),
            ("", "Reihe 5 Plätze 5-6, 9", "5-5,5-6,5-9"),
            ("", "E2 – E4", "E2,E3,E4"),
            ("", "E6 E7 & F1", "E6,E7,F1"),
            ("C", "7.0", "C-7"),
            ("C", "2-3", "C-2,C-3"),
            ("2", "2-4, 2/5, 2", "2-4,2/5,2-2"),
            ("", "2-4, E2-4, a 07, E4-F6, E4-E2, Box 1", "2-4,E2-4,a 07,E4-F6,E4-E2,Box 1"),
        ] {
            let items: Vec<String> = text.split(", ").map(str::to_owned).collect();
            assert_eq!(names(row, &items).join(","), expected, "{text}");
        }
        assert_eq!(names("", &["A1-A4000000000".into()]).len(), MAX_TICKETS + 1);
    }
}
