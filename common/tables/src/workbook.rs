//! The sheets of `.xlsx` and `.ods` files. Dates and times become ISO 8601 text.
//!
//! Invariant: memory is bounded whatever the file claims. A few kilobytes can unpack to gigabytes, name a cell a
//! million rows away, or repeat a long text. calamine reads `.xls` only whole and without such bounds, so it is refused.

use std::io::{Cursor, Read};

use calamine::{Data, Ods, Reader, SheetType, SheetVisible, Xlsx};
use quick_xml::events::{BytesStart, Event};
use types::Problem;

use crate::{Cell, MAX_COLUMNS, Record, unreadable};

/// Of the unpacked files together, and of the cells of all sheets together.
const MAX_BYTES: usize = 64 * 1024 * 1024;
const CELL_BYTES: usize = 32;
const MAX_PARTS: usize = 2_000;
const MAX_SHEETS: usize = 100;

pub struct Sheet {
    pub name: String,
    pub records: Vec<Record>,
}

pub fn is_workbook(file: &[u8]) -> bool {
    file.starts_with(b"PK\x03\x04") || file.starts_with(b"\xd0\xcf\x11\xe0")
}

fn damaged<E>(_: E) -> Problem {
    unreadable("is damaged, or no `.xlsx` or `.ods` workbook")
}

fn too_large() -> Problem {
    unreadable(format!(
        "is larger than {} MiB when it is unpacked; split it, or save it as CSV",
        MAX_BYTES >> 20
    ))
}

/// The visible sheets, in order.
pub fn sheets(file: &[u8]) -> Result<Vec<Sheet>, Problem> {
    if !file.starts_with(b"PK") {
        return Err(unreadable(
            "is an old `.xls` workbook or has a password; save it as `.xlsx` without one",
        ));
    }
    let is_ods = measure(file)?;
    // calamine is not ours, and reads what strangers send.
    let read = std::panic::catch_unwind(|| if is_ods { ods(file) } else { xlsx(file) });
    read.map_err(damaged)?
}

/// Unpacks all parts once, because their stated sizes can be false. Returns whether it is an OpenDocument file.
fn measure(file: &[u8]) -> Result<bool, Problem> {
    let mut archive = zip::ZipArchive::new(Cursor::new(file)).map_err(damaged)?;
    if archive.len() > MAX_PARTS {
        return Err(too_large());
    }
    let (mut left, mut is_ods) = (MAX_BYTES, false);
    for index in 0..archive.len() {
        let mut part = Vec::new();
        let entry = archive.by_index(index).map_err(damaged)?;
        entry.take(left as u64 + 1).read_to_end(&mut part).map_err(damaged)?;
        left = left.checked_sub(part.len()).ok_or_else(too_large)?;
        is_ods |= part.starts_with(b"application/vnd.oasis.opendocument.spreadsheet");
        let text = String::from_utf8_lossy(&part);
        if text.contains("<table:table-row") && ods_bytes(&text).is_none_or(|bytes| bytes > MAX_BYTES) {
            return Err(too_large());
        }
    }
    Ok(is_ods)
}

/// An upper bound for the memory of an OpenDocument's cells, which calamine expands at once. `None` if the XML is
/// damaged, or nested so that a count could hide. It uses calamine's parser, so that both see the same elements.
fn ods_bytes(xml: &str) -> Option<usize> {
    let mut reader = quick_xml::Reader::from_str(xml);
    reader.config_mut().expand_empty_elements = true;
    // Empty cells and rows count only once something follows them.
    let [mut height, mut width, mut rows_since, mut columns, mut bytes] = [0_usize; 5];
    // How often the row and the cell that are open are repeated.
    let (mut row, mut cell) = (None, None);
    loop {
        let before = reader.buffer_position();
        let event = reader.read_event().ok()?;
        let mut size = usize::try_from(reader.buffer_position() - before).ok()?;
        match &event {
            Event::Eof => {
                return Some(bytes.saturating_add(height.saturating_mul(width).saturating_mul(CELL_BYTES)));
            }
            Event::Start(tag) => match tag.name().0 {
                "table:table" if row.is_none() => rows_since = 0,
                "table:table-row" if row.is_none() => {
                    (row, columns) = (Some(count(tag, "table:number-rows-repeated")?), 0);
                    rows_since += row?;
                }
                "table:table-cell" | "table:covered-table-cell" if cell.is_none() => {
                    cell = Some(count(tag, "table:number-columns-repeated")?);
                    columns += cell?;
                    let attributes = tag.attributes_raw();
                    if !attributes.contains("office:") && !attributes.contains("formula") {
                        continue;
                    }
                    (height, rows_since, width) = (height + rows_since, 0, width.max(columns));
                }
                "table:table-row" | "table:table-cell" | "table:covered-table-cell" => return None,
                "text:s" => size += count(tag, "text:c")?,
                _ => {}
            },
            Event::End(tag) => match tag.name().0 {
                "table:table-row" => row = None,
                "table:table-cell" | "table:covered-table-cell" => cell = None,
                _ => {}
            },
            _ => {}
        }
        bytes = bytes.saturating_add(size.saturating_mul(cell.unwrap_or(0)).saturating_mul(row.unwrap_or(1)));
    }
}

/// The number in an attribute, at least 1.
fn count(tag: &BytesStart<'_>, attribute: &str) -> Option<usize> {
    tag.attributes().try_fold(1, |most, found| match found.ok()? {
        found if found.key.0 == attribute => Some(most.max(found.value.parse::<u32>().ok()? as usize)),
        _ => Some(most),
    })
}

fn visible(sheets: &[calamine::Sheet]) -> Vec<String> {
    let shown = sheets
        .iter()
        .filter(|sheet| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible);
    shown.take(MAX_SHEETS).map(|sheet| sheet.name.clone()).collect()
}

fn xlsx(file: &[u8]) -> Result<Vec<Sheet>, Problem> {
    let mut book = Xlsx::new(Cursor::new(file)).map_err(damaged)?;
    let (mut sheets, mut left) = (Vec::new(), MAX_BYTES);
    for name in visible(book.sheets_metadata()) {
        let mut records = Vec::new();
        // Cell by cell: a range would also hold all empty cells between them.
        let mut cells = book.worksheet_cells_reader(&name).map_err(damaged)?;
        while let Some(cell) = cells.next_cell().map_err(damaged)? {
            // Empty cells count too, since several sheets can name the same part.
            left = left.checked_sub(8).ok_or_else(too_large)?;
            let (row, column) = cell.get_position();
            put(&mut records, (row as usize, column as usize), &cell.get_value().clone().into(), &mut left)?;
        }
        sheets.push(Sheet { name: name.clone(), records });
    }
    Ok(sheets)
}

fn ods(file: &[u8]) -> Result<Vec<Sheet>, Problem> {
    let mut book = Ods::new(Cursor::new(file)).map_err(damaged)?;
    let (mut sheets, mut left) = (Vec::new(), MAX_BYTES);
    for name in visible(book.sheets_metadata()) {
        let range = book.worksheet_range(&name).map_err(damaged)?;
        let ((top, first), mut records) = (range.start().unwrap_or_default(), Vec::new());
        for (row, column, value) in range.used_cells() {
            put(&mut records, (top as usize + row, first as usize + column), value, &mut left)?;
        }
        sheets.push(Sheet { name, records });
    }
    Ok(sheets)
}

/// Adds a cell, and takes its memory from `left`. Cells come in the order of rows.
fn put(
    records: &mut Vec<Record>,
    (row, column): (usize, usize),
    value: &Data,
    left: &mut usize,
) -> Result<(), Problem> {
    let (cell, line) = (cell(value), row as u64 + 1);
    if cell.trimmed().is_empty() {
        return Ok(());
    }
    let mut cost = cell.text.len();
    if records.last().is_none_or(|last| last.line != line) {
        records.push(Record { line, cells: Vec::new(), fault: None });
        cost += size_of::<Record>();
    }
    let cells = &mut records.last_mut().expect("one was just added").cells;
    // The table refuses what is wider.
    let column = column.min(MAX_COLUMNS);
    cost += (column + 1).saturating_sub(cells.len()) * CELL_BYTES;
    *left = left.checked_sub(cost).ok_or_else(too_large)?;
    cells.resize(cells.len().max(column + 1), Cell::default());
    cells[column] = cell;
    Ok(())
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
