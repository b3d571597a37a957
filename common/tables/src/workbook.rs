//! The sheets of `.xlsx` and `.ods` files.
//!
//! Invariant: memory is bounded whatever the file claims. Only a capped process opens it, and the cells that it returns
//! have a budget.

mod trailing;
mod unpack;

use capped::{Failure, Job};
use serde::{Deserialize, Serialize};
use types::Problem;

use crate::{Cell, MAX_COLUMNS, Record, unreadable};

/// Of the unpacked files together, and of the cells of all sheets together.
const MAX_BYTES: usize = 64 * 1024 * 1024;
const TOO_LARGE: &str = "is larger than 64 MiB when it is unpacked; split it, or save it as CSV";
const EXCEEDED: &str = "needs too much memory or time when it is unpacked; split it, or save it as CSV";

pub static UNPACK_WORKBOOK: Job = Job::new("unpack a workbook", 256, unpack::items);

pub struct Sheet {
    pub name: String,
    pub records: Vec<Record>,
}

#[derive(Deserialize, Serialize)]
enum Item {
    Sheet(String),
    /// Of the last sheet: line, column, text, and whether it is a number.
    Cell(u64, usize, String, bool),
}

pub fn is_workbook(file: &[u8]) -> bool {
    file.starts_with(b"PK\x03\x04") || file.starts_with(b"\xd0\xcf\x11\xe0")
}

/// The visible sheets, in order.
pub fn sheets(file: &[u8]) -> Result<Vec<Sheet>, Problem> {
    if !file.starts_with(b"PK") {
        return Err(unreadable(
            "is an old `.xls` workbook or has a password; save it as `.xlsx` without one",
        ));
    }
    let items = UNPACK_WORKBOOK.run(file).map_err(|failure| match failure {
        Failure::Refused(reason) => unreadable(reason),
        Failure::Exceeded => unreadable(EXCEEDED),
        Failure::Unavailable(error) => Problem::internal(error),
    })?;
    let (mut sheets, mut left) = (Vec::<Sheet>::new(), MAX_BYTES);
    for item in serde_json::Deserializer::from_slice(&items).into_iter::<Item>() {
        match item.map_err(Problem::internal)? {
            Item::Sheet(name) => sheets.push(Sheet { name, records: Vec::new() }),
            Item::Cell(line, column, text, is_number) => {
                let sheet = sheets.last_mut().expect("a sheet precedes its cells");
                let cost = put(&mut sheet.records, line, column, Cell { text, is_number });
                left = left.checked_sub(cost).ok_or_else(|| unreadable(TOO_LARGE))?;
            }
        }
    }
    Ok(sheets)
}

/// Adds a cell, and returns the memory that this took. Cells come in the order of rows.
fn put(records: &mut Vec<Record>, line: u64, column: usize, cell: Cell) -> usize {
    let mut cost = cell.text.len();
    if records.last().is_none_or(|last| last.line != line) {
        records.push(Record { line, cells: Vec::new(), fault: None });
        cost += size_of::<Record>();
    }
    let cells = &mut records.last_mut().expect("one was just added").cells;
    // The table refuses what is wider.
    let column = column.min(MAX_COLUMNS);
    cost += (column + 1).saturating_sub(cells.len()) * size_of::<Cell>();
    cells.resize(cells.len().max(column + 1), Cell::default());
    cells[column] = cell;
    cost
}
