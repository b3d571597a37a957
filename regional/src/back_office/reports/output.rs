//! Writes the rows of a report as JSON, or as CSV for spreadsheets. The cells of a CSV file are fields of the JSON rows.

use anyhow::Context;
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use common::http::{Json, Page};
use common::{Money, Problem};
use csv::{QuoteStyle, Terminator, WriterBuilder};
use futures::stream::{self, BoxStream};
use futures::{StreamExt, TryStreamExt};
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
    /// The columns after the currency. New ones belong here, because programs may read cells by their position.
    const LATER_COLUMNS: &'static str = "";
}

pub fn respond<T: ReportRow>(items: Vec<T>, format: Option<Format>, file: &str) -> Result<Response, Problem> {
    let Some(format) = format.filter(|format| *format != Format::Json) else {
        return Ok(Json(Page { items, next_cursor: None }).into_response());
    };
    Ok(csv_file(to_csv(&items, format).map_err(Problem::internal)?.into(), file))
}

/// Like [`respond`], with only one part in memory at a time. A failure after the first part aborts the response.
pub async fn respond_in_parts<T: ReportRow + Send + 'static>(
    mut parts: BoxStream<'static, Result<Vec<T>, Problem>>,
    format: Option<Format>,
    file: &str,
) -> Result<Response, Problem> {
    let first = parts.try_next().await?.unwrap_or_default();
    let format = format.unwrap_or(Format::Json);
    let (head, tail) = match format {
        Format::Json => (br#"{"items":["#.to_vec(), br#"],"next_cursor":null}"#.to_vec()),
        _ => (to_csv::<T>(&[], format).map_err(Problem::internal)?, Vec::new()),
    };
    let mut is_first = true;
    let rows = stream::iter([Ok(first)]).chain(parts).map(move |part| {
        let part = part.map_err(|problem| anyhow::anyhow!("{problem:?}"))?;
        let mut bytes = Vec::new();
        if format != Format::Json {
            return csv_rows(bytes, &part, format);
        }
        for item in &part {
            bytes.extend((!std::mem::take(&mut is_first)).then_some(b','));
            serde_json::to_writer(&mut bytes, item)?;
        }
        Ok(bytes)
    });
    let body = Body::from_stream(stream::iter([Ok(head)]).chain(rows).chain(stream::iter([Ok(tail)])));
    Ok(match format {
        Format::Json => ([(header::CONTENT_TYPE, "application/json")], body).into_response(),
        _ => csv_file(body, file),
    })
}

fn csv_file(body: Body, file: &str) -> Response {
    let name = format!("attachment; filename=\"{file}.csv\"");
    let headers = [(header::CONTENT_TYPE, "text/csv; charset=utf-8"), (header::CONTENT_DISPOSITION, &*name)];
    (headers, body).into_response()
}

/// The heading and the field of each column. The currency has no field.
fn columns<T: ReportRow>() -> Vec<(&'static str, Option<&'static str>)> {
    let of = |columns: &'static str| {
        let columns =
            columns.split_whitespace().map(|column| column.split_once('=').unwrap_or((column, column)));
        columns.map(|(heading, field)| (heading, Some(field)))
    };
    of(T::COLUMNS).chain([("currency", None)]).chain(of(T::LATER_COLUMNS)).collect()
}

/// Appends to `file`.
fn csv_writer(file: Vec<u8>, format: Format) -> csv::Writer<Vec<u8>> {
    WriterBuilder::new()
        .delimiter(if format == Format::CsvSemicolon { b';' } else { b',' })
        // Only this code knows which cells are texts.
        .quote_style(QuoteStyle::Never)
        .terminator(Terminator::CRLF)
        .from_writer(file)
}

fn finish(writer: csv::Writer<Vec<u8>>) -> anyhow::Result<Vec<u8>> {
    writer.into_inner().map_err(|error| anyhow::anyhow!("{}", error.error()))
}

/// RFC 4180, with a byte order mark, by which spreadsheets recognize UTF-8.
pub fn to_csv<T: ReportRow>(items: &[T], format: Format) -> anyhow::Result<Vec<u8>> {
    let mut writer = csv_writer("\u{feff}".as_bytes().to_vec(), format);
    writer.write_record(columns::<T>().iter().map(|(heading, _)| *heading))?;
    csv_rows(finish(writer)?, items, format)
}

/// Appends rows to `file`.
fn csv_rows<T: ReportRow>(file: Vec<u8>, items: &[T], format: Format) -> anyhow::Result<Vec<u8>> {
    let point = if format == Format::CsvSemicolon { "," } else { "." };
    let (mut writer, columns) = (csv_writer(file, format), columns::<T>());
    for item in items {
        let item = serde_json::to_value(item)?;
        let mut currency = String::new();
        for (_, field) in &columns {
            let Some(field) = field else {
                writer.write_field(&currency)?;
                continue;
            };
            let value = item.get(*field).with_context(|| format!("the row has no field {field}"))?;
            writer.write_field(match value {
                Value::Null => String::new(),
                // Spreadsheets read `2026-12-18 20:15` as a time.
                Value::String(time) if field.ends_with("_local") => {
                    time.get(..16).unwrap_or_default().replace('T', " ")
                }
                Value::String(text) => tables::text_cell(text),
                Value::Object(_) => {
                    let money = Money::deserialize(value)?;
                    currency = money.currency.to_string();
                    money.decimal().replace('.', point)
                }
                number => number.to_string().replace('.', point),
            })?;
        }
        writer.write_record(None::<&[u8]>)?;
    }
    finish(writer)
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
    fn a_text_is_no_formula_at_any_separator() {
        for (text, cell) in
            [("x;=3+3", r#""x;=3+3""#), ("x;=3+3;y", r#""x;'=3+3;y""#), ("\"a\"", r#""""a""""#)]
        {
            let row = Sample { text: Some(text), rate: 1.0, sum: Money::new(0, "JPY".parse().unwrap()) };
            let file = String::from_utf8(to_csv(&[row], Format::Csv).unwrap()).unwrap();
            assert_eq!(file.lines().nth(1).unwrap(), format!("{cell},1.0,0,JPY"));
        }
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
            "\u{feff}text;rate;sum;currency\r\n\"'-1.5\";5,5;-12,50;EUR\r\n\"a;b\";5,5;-1250;JPY\r\n;5,5;-1,250;KWD\r\n"
        );
    }
}
