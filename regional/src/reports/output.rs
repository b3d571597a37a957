//! Writes the rows of a report as JSON, or as CSV for spreadsheets. The cells of a CSV file are fields of the JSON rows.

use anyhow::Context;
use axum::response::{IntoResponse, Response};
use common::http::{Json, Page};
use common::{Money, Problem};
use csv::{Terminator, WriterBuilder};
use http::header;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

/// `csv` has commas between cells and amounts such as `12.50`; `csv_semicolon` has semicolons and `12,50`. The default is
/// `json`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    Json,
    Csv,
    CsvSemicolon,
}

/// A row of a report. All its amounts have one currency.
pub trait ReportRow: Serialize {
    /// The columns of the CSV file, separated by spaces: `field` or `heading=field`. The currency is appended.
    const COLUMNS: &'static str;
}

pub fn respond<T: ReportRow>(items: Vec<T>, format: Option<Format>, file: &str) -> Result<Response, Problem> {
    let Some(format) = format.filter(|format| *format != Format::Json) else {
        return Ok(Json(Page { items, next_cursor: None }).into_response());
    };
    let name = format!("attachment; filename=\"{file}.csv\"");
    let headers = [(header::CONTENT_TYPE, "text/csv; charset=utf-8"), (header::CONTENT_DISPOSITION, &*name)];
    Ok((headers, to_csv(&items, format).map_err(Problem::internal)?).into_response())
}

/// RFC 4180, with a byte order mark, by which spreadsheets recognize UTF-8.
pub fn to_csv<T: ReportRow>(items: &[T], format: Format) -> anyhow::Result<Vec<u8>> {
    let (delimiter, point) = if format == Format::CsvSemicolon { (b';', ",") } else { (b',', ".") };
    let mut writer = WriterBuilder::new()
        .delimiter(delimiter)
        .terminator(Terminator::CRLF)
        .from_writer("\u{feff}".as_bytes().to_vec());
    let columns: Vec<(&str, &str)> = T::COLUMNS
        .split_whitespace()
        .map(|column| column.split_once('=').unwrap_or((column, column)))
        .collect();
    writer.write_record(columns.iter().map(|(heading, _)| *heading).chain(["currency"]))?;
    for item in items {
        let item = serde_json::to_value(item)?;
        let mut currency = String::new();
        for (_, field) in &columns {
            let value = item.get(*field).with_context(|| format!("the row has no field {field}"))?;
            writer.write_field(match value {
                Value::Null => String::new(),
                // Spreadsheets read `2026-12-18 20:15` as a time.
                Value::String(time) if field.ends_with("_local") => {
                    time.get(..16).unwrap_or_default().replace('T', " ")
                }
                Value::String(text) => escape(text),
                Value::Object(_) => {
                    let money = Money::deserialize(value)?;
                    currency = money.currency.to_string();
                    money.decimal().replace('.', point)
                }
                number => number.to_string().replace('.', point),
            })?;
        }
        writer.write_record([currency])?;
    }
    writer.into_inner().map_err(|error| anyhow::anyhow!("{}", error.error()))
}

/// A spreadsheet would run a text that begins like a formula, so it gets an apostrophe.
fn escape(text: &str) -> String {
    if text.starts_with(['=', '+', '-', '@', '\t', '\r']) { format!("'{text}") } else { text.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Serialize)]
    struct Sample {
        text: Option<&'static str>,
        rate: f64,
        sum: Money,
    }

    impl ReportRow for Sample {
        const COLUMNS: &'static str = "text rate sum";
    }

    #[test]
    fn only_numbers_get_a_decimal_comma_and_only_texts_are_escaped() {
        let rows = [(Some("-1.5"), "EUR"), (Some("a;b"), "JPY"), (None, "KWD")].map(|(text, code)| Sample {
            text,
            rate: 5.5,
            sum: Money::new(-1250, code.parse().unwrap()),
        });
        assert_eq!(
            String::from_utf8(to_csv(&rows, Format::CsvSemicolon).unwrap()).unwrap(),
            "\u{feff}text;rate;sum;currency\r\n'-1.5;5,5;-12,50;EUR\r\n\"a;b\";5,5;-1250;JPY\r\n;5,5;-1,250;KWD\r\n"
        );
    }
}
