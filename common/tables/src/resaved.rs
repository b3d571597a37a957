//! Restores a CSV file that a spreadsheet has opened with the wrong delimiter and saved again. It has taken each line for
//! one cell, so it has quoted the lines with quotation marks, and padded all with its own delimiter.

use crate::Record;

/// The content of a quoted cell. `None` if the text is anything else, such as two of them.
fn unquoted(cell: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = cell.strip_prefix(b"\"")?.strip_suffix(b"\"")?.iter().copied();
    let mut content = Vec::new();
    while let Some(byte) = bytes.next() {
        if byte == b'"' && bytes.next() != Some(b'"') {
            return None;
        }
        content.push(byte);
    }
    Some(content)
}

fn lines(text: &[u8]) -> impl Iterator<Item = &[u8]> {
    text.split_inclusive(|byte| matches!(byte, b'\r' | b'\n'))
}

/// The text as it was before, with the same lines. `None` if it was not saved again.
pub fn restored(text: &[u8], header: &Record, delimiter: u8) -> Option<Vec<u8>> {
    let padding = match delimiter {
        b',' => b';',
        b';' => b',',
        _ => return None,
    };
    let [_, .., last] = &header.cells[..] else { return None };
    let is_quoted_row = |line: &[u8]| {
        unquoted(line.trim_ascii_end())
            .is_some_and(|row| row.windows(2).any(|pair| pair == [delimiter, b'"']))
    };
    if !last.trimmed().ends_with(char::from(padding)) && !lines(text).any(is_quoted_row) {
        return None;
    }
    let mut restored = Vec::with_capacity(text.len());
    for line in lines(text) {
        let (mut cells, end) = line.split_at(line.trim_ascii_end().len());
        while let Some(rest) = cells.strip_suffix(&[padding]) {
            cells = rest;
        }
        for (at, cell) in cells.split(|byte| *byte == padding).enumerate() {
            restored.extend((at > 0).then_some(padding));
            restored.extend_from_slice(unquoted(cell).as_deref().unwrap_or(cell));
        }
        restored.extend_from_slice(end);
    }
    Some(restored)
}
