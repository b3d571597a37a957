//! The records of CSV text with any usual delimiter.

use csv::{ByteRecord, ReaderBuilder};

use crate::{Cell, Field, MAX_COLUMNS, Record, Records, Refusal, columns, resaved};

const DELIMITERS: [u8; 4] = [b',', b';', b'\t', b'|'];
/// The part of a file in which the delimiter is searched.
const START_BYTES: usize = 256 * 1024;

pub struct Delimited {
    text: Vec<u8>,
    pub delimiter: u8,
    /// The last record has swallowed the rest of the file.
    ends_in_quotes: bool,
}

impl Delimited {
    /// Takes the delimiter with which a line names the most fields, or else has the most columns.
    pub fn new(text: &[u8], fields: &'static [Field]) -> Self {
        let start = &text[..text.len().min(START_BYTES)];
        let header = |delimiter: u8| {
            let trial = Self::with(start, delimiter);
            columns::find_header(trial.records(), fields).map(|(score, record)| (delimiter, score, record))
        };
        // Of equal ones the last is taken, which must be the comma.
        let headers = DELIMITERS.into_iter().rev().filter_map(header);
        let Some((delimiter, _, header)) =
            headers.max_by_key(|(_, score, record)| (*score, record.cells.len()))
        else {
            return Self::with(text, b',');
        };
        Self::with(resaved::restored(text, &header, delimiter).as_deref().unwrap_or(text), delimiter)
    }

    /// Removes spaces at the start of values, behind which the parser would not see a quotation mark.
    fn with(source: &[u8], delimiter: u8) -> Self {
        let mut text = Vec::with_capacity(source.len());
        let (mut at_start, mut is_quoted, mut in_quotes) = (true, false, false);
        for &byte in source {
            if at_start {
                if byte == b' ' {
                    continue;
                }
                is_quoted = byte == b'"';
            }
            if byte == b'"' {
                in_quotes ^= is_quoted;
            } else if !in_quotes {
                is_quoted = false;
            }
            at_start = !in_quotes && (byte == delimiter || matches!(byte, b'\n' | b'\r'));
            text.push(byte);
        }
        Self { text, delimiter, ends_in_quotes: in_quotes }
    }

    pub fn records(&self) -> Records<'_> {
        let mut builder = ReaderBuilder::new();
        builder.has_headers(false).flexible(true).delimiter(self.delimiter);
        let mut reader = builder.from_reader(self.text.as_slice());
        let mut lines = LineCounter { body: &self.text, at: 0, line: 1 };
        let mut raw = ByteRecord::new();
        Box::new(std::iter::from_fn(move || {
            loop {
                // A reader of bytes in memory that accepts records of any length does not fail.
                reader.read_byte_record(&mut raw).ok().filter(|has_read| *has_read)?;
                // Spreadsheets save empty rows as delimiters.
                if raw.iter().all(|value| value.trim_ascii().is_empty()) {
                    continue;
                }
                let is_last =
                    usize::try_from(reader.position().byte()).is_ok_and(|end| end >= self.text.len());
                let fault = if is_last && self.ends_in_quotes {
                    let reason = "a quotation mark is never closed, so the rest of the file cannot be read";
                    Some(Refusal::new("unclosed-quote", reason))
                } else {
                    let is_damaged = raw.iter().any(|value| std::str::from_utf8(value).is_err());
                    is_damaged.then(|| Refusal::new("not-utf8", "a value is not UTF-8"))
                };
                let cells =
                    raw.iter().take(MAX_COLUMNS + 1).map(|value| Cell::text(String::from_utf8_lossy(value)));
                return Some(Record { line: lines.of_record(&raw), cells: cells.collect(), fault });
            }
        }))
    }
}

/// Counts the lines of the input. The count of the CSV reader is one too low when lines end in CR LF, since its
/// position is between the two characters.
struct LineCounter<'a> {
    body: &'a [u8],
    at: usize,
    line: u64,
}

impl LineCounter<'_> {
    /// The line on which a record starts. Call it for the records in order.
    fn of_record(&mut self, record: &csv::ByteRecord) -> u64 {
        let start = record.position().map_or(0, csv::Position::byte);
        let mut start = usize::try_from(start).unwrap_or(usize::MAX).min(self.body.len());
        while matches!(self.body.get(start), Some(b'\r' | b'\n')) {
            start += 1;
        }
        while self.at < start {
            let lone_cr = self.body[self.at] == b'\r' && self.body.get(self.at + 1) != Some(&b'\n');
            self.line += u64::from(self.body[self.at] == b'\n' || lone_cr);
            self.at += 1;
        }
        self.line
    }
}
