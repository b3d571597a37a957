//! Writes a text as a cell of a CSV file, for all exports.

/// A spreadsheet would run a cell that begins like a formula, so that gets an apostrophe. Quotes keep a text in one cell.
/// A spreadsheet that splits at another separator than the file's ignores them, so a part of the text that it would make a
/// whole cell gets an apostrophe too.
pub fn text_cell(text: &str) -> String {
    const SEPARATORS: [char; 5] = [',', ';', '\t', '\r', '\n'];
    let guarded = text.split_inclusive(SEPARATORS).enumerate().map(|(at, part)| {
        let is_cell = at == 0 || part.ends_with(SEPARATORS);
        let is_formula =
            part.starts_with(['=', '+', '-', '@']) || (at == 0 && part.starts_with(['\t', '\r']));
        if is_cell && is_formula { format!("'{part}") } else { part.to_owned() }
    });
    format!("\"{}\"", guarded.collect::<String>().replace('"', "\"\""))
}
