//! What the capped process does: it lists the filled cells of a workbook. Dates and times become ISO 8601 text.

use std::io::{Cursor, Read};

use calamine::{Data, Ods, Reader, SheetType, SheetVisible, Xlsx};

use super::{Item, MAX_BYTES, TOO_LARGE, trailing};
use crate::Cell;

const MAX_PARTS: usize = 2_000;
const MAX_SHEETS: usize = 100;
/// What the option `sheet` can name.
const MAX_NAME_CHARS: usize = 100;

/// A sequence of [`Item`]s in JSON.
pub fn items(file: &[u8]) -> Result<Vec<u8>, String> {
    let (mut archive, mut items) =
        (zip::ZipArchive::new(Cursor::new(file)).map_err(damaged)?, Items::default());
    let unpacked = unpacked_size(&mut archive)?;
    if archive.by_name("content.xml").is_ok() {
        ods(trailing::removed(file, unpacked).map_err(damaged)?, &mut items)?;
    } else {
        xlsx(file, &mut items)?;
    }
    Ok(items.0)
}

fn damaged<E>(_: E) -> String {
    "is damaged, or no `.xlsx` or `.ods` workbook".into()
}

/// Unpacks all parts, because their stated sizes can be false.
fn unpacked_size(archive: &mut zip::ZipArchive<Cursor<&[u8]>>) -> Result<usize, String> {
    if archive.len() > MAX_PARTS {
        return Err(TOO_LARGE.into());
    }
    let mut left = MAX_BYTES as u64;
    for index in 0..archive.len() {
        let mut part = archive.by_index(index).map_err(damaged)?.take(left + 1);
        let size = std::io::copy(&mut part, &mut std::io::sink()).map_err(damaged)?;
        left = left.checked_sub(size).ok_or(TOO_LARGE)?;
    }
    Ok(MAX_BYTES - left as usize)
}

fn visible(sheets: &[calamine::Sheet]) -> Vec<String> {
    let shown = sheets
        .iter()
        .filter(|sheet| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible);
    shown.take(MAX_SHEETS).map(|sheet| sheet.name.clone()).collect()
}

fn xlsx(file: &[u8], items: &mut Items) -> Result<(), String> {
    let mut book = Xlsx::new(Cursor::new(file)).map_err(damaged)?;
    for name in visible(book.sheets_metadata()) {
        items.sheet(&name)?;
        // Cell by cell: a range would also hold all empty cells between them.
        let mut cells = book.worksheet_cells_reader(&name).map_err(damaged)?;
        while let Some(cell) = cells.next_cell().map_err(damaged)? {
            let (row, column) = cell.get_position();
            items.cell(row as usize, column as usize, &cell.get_value().clone().into())?;
        }
    }
    Ok(())
}

fn ods(file: Vec<u8>, items: &mut Items) -> Result<(), String> {
    let mut book = Ods::new(Cursor::new(file)).map_err(damaged)?;
    for name in visible(book.sheets_metadata()) {
        items.sheet(&name)?;
        let range = book.worksheet_range(&name).map_err(damaged)?;
        let (top, first) = range.start().unwrap_or_default();
        for (row, column, value) in range.used_cells() {
            items.cell(top as usize + row, first as usize + column, value)?;
        }
    }
    Ok(())
}

#[derive(Default)]
struct Items(Vec<u8>);

impl Items {
    fn sheet(&mut self, name: &str) -> Result<(), String> {
        self.add(&Item::Sheet(name.chars().take(MAX_NAME_CHARS).collect()))
    }

    fn cell(&mut self, row: usize, column: usize, value: &Data) -> Result<(), String> {
        let cell = cell(value);
        if cell.trimmed().is_empty() {
            return Ok(());
        }
        self.add(&Item::Cell(row as u64 + 1, column, cell.text, cell.is_number))
    }

    fn add(&mut self, item: &Item) -> Result<(), String> {
        serde_json::to_writer(&mut self.0, item).map_err(damaged)?;
        if self.0.len() > MAX_BYTES { Err(TOO_LARGE.into()) } else { Ok(()) }
    }
}

fn cell(value: &Data) -> Cell {
    let clock = |secs: i64| Cell::text(format!("{:02}:{:02}:{:02}", secs / 3600, secs / 60 % 60, secs % 60));
    match value {
        Data::Empty => Cell::default(),
        Data::Int(number) => Cell::number(number),
        // Spreadsheets show 15 digits: the sum 0.1 + 0.2 is 0.3 there.
        Data::Float(number) => Cell::number(format!("{number:.14e}").parse().unwrap_or(*number)),
        Data::Bool(flag) => Cell::text(flag.to_string()),
        Data::String(text) | Data::DateTimeIso(text) => Cell::text(text),
        Data::Error(error) => Cell::text(error.to_string()),
        Data::DurationIso(text) => {
            text.parse::<jiff::SignedDuration>().map_or_else(|_| Cell::text(text), |d| clock(d.as_secs()))
        }
        Data::DateTime(at) => {
            // Times are fractions of a day, and 20:15 may be stored as 20:14:59.9999.
            let secs = (at.as_f64() * 86_400.0).round() as i64;
            if at.is_duration() || secs < 86_400 {
                return clock(secs);
            }
            let (year, month, day, hour, ..) = at.to_ymd_hms_milli();
            let date = format!("{year:04}-{month:02}-{day:02}");
            match (secs % 86_400, date.parse::<jiff::civil::Date>().and_then(|date| date.tomorrow())) {
                (0, Ok(next)) if hour == 23 => Cell::text(next.to_string()),
                (0, _) => Cell::text(date),
                (time, _) => Cell::text(format!("{date} {}", clock(time).text)),
            }
        }
    }
}
