//! Turns a file into a table: finds its format and header, assigns the columns, and decides what holds for each column
//! as a whole. The rows of text files are parsed anew for each pass, so memory stays near the size of the file.

use std::sync::Arc;

use types::Problem;
use types::text::shortened;

use crate::assignment::Assignment;
use crate::dates::{self, Order};
use crate::decode::decode;
use crate::delimited::Delimited;
use crate::json::{self, Json};
use crate::names::key;
use crate::numbers::{Written, currency_in};
use crate::remarks::{Footnotes, is_total};
use crate::report::{self, ImportField};
use crate::row::{Place, plain};
use crate::{
    Cell, Column, Format, MAX_COLUMNS, Options, Question, Record, Records, Refusal, Report, Row, RowReport,
};
use crate::{Field, Kind, Layout, columns, expiry, unreadable, workbook};

enum Source {
    Delimited(Delimited),
    Json(Json),
    Sheet(Vec<Record>),
}

impl Source {
    fn open(
        file: &[u8],
        fields: &'static [Field],
        options: &Options,
        report: &mut Report,
    ) -> Result<Self, Problem> {
        if workbook::is_workbook(file) {
            let sheets = workbook::sheets(file)?;
            (report.format, report.encoding) = (Format::Workbook, "UTF-8");
            report.sheets = sheets.iter().map(|sheet| sheet.name.clone()).collect();
            let filled = sheets.iter().filter(|sheet| !sheet.records.is_empty()).count();
            let score = |sheet: &workbook::Sheet| {
                columns::find_header(sheet.records.iter().cloned(), fields).map(|(score, _)| score)
            };
            let sheet = match &options.sheet {
                Some(name) => sheets.into_iter().find(|sheet| sheet.name == *name),
                None => sheets.into_iter().rev().max_by_key(score),
            };
            let sheet = sheet.ok_or_else(|| Problem::invalid("sheet", "the workbook has no such sheet"))?;
            if filled > 1 && options.sheet.is_none() {
                report.warn(format!("the workbook has {filled} sheets, and only `{}` is read", sheet.name));
            }
            report.sheet = Some(sheet.name);
            return Ok(Self::Sheet(sheet.records));
        }
        if file.starts_with(b"%PDF") || file.trim_ascii_start().starts_with(b"<") {
            return Err(unreadable("is a PDF, HTML or XML file; save the table as CSV or `.xlsx`"));
        }
        let decoded = decode(file, options.charset.as_deref())?;
        report.encoding = decoded.encoding;
        if json::is_json(&decoded.text) {
            report.format = Format::Json;
            return Json::new(decoded.text.into_owned()).map(Self::Json);
        }
        let text = Delimited::new(&decoded.text, fields);
        report.delimiter = Some(char::from(text.delimiter));
        Ok(Self::Delimited(text))
    }

    fn records(&self) -> Records<'_> {
        match self {
            Self::Delimited(text) => text.records(),
            Self::Json(json) => json.records(),
            Self::Sheet(records) => Box::new(records.iter().cloned()),
        }
    }

    /// Line 0 stands for a header that is no line of the file.
    fn header(&self, fields: &'static [Field], options: &Options) -> Result<Record, Problem> {
        let made = |cells: Vec<Cell>| Record { line: 0, cells, fault: None };
        match (self, options.header_line) {
            (Self::Json(json), _) => Ok(made(json.names.iter().map(Cell::text).collect())),
            (_, Some(0)) => {
                let width =
                    self.records().take(columns::HEADER_SEARCH).map(|record| record.cells.len()).max();
                Ok(made((1..=width.unwrap_or(0)).map(|number| Cell::text(format!("#{number}"))).collect()))
            }
            (_, Some(line)) => {
                let found =
                    self.records().find(|record| record.line >= line).filter(|record| record.line == line);
                found.ok_or_else(|| Problem::invalid("header_line", "no row of the file begins on this line"))
            }
            (_, None) => {
                let found = columns::find_header(self.records(), fields).map(|(_, record)| record);
                found.ok_or_else(|| Problem::invalid("header", "the file is empty"))
            }
        }
    }
}

pub struct Table {
    source: Source,
    header: Record,
    places: Arc<Vec<Place>>,
    max_rows: usize,
    report: Report,
    /// A question about the columns, on which all rows depend.
    open: Option<Refusal>,
}

/// Rows beyond `max_rows` are rejected.
///
/// # Errors
/// 422 for a file that cannot be read and for invalid options. Also for a missing column, except in a dry run.
pub fn read(
    file: &[u8],
    fields: &'static [Field],
    max_rows: usize,
    options: &Options,
) -> Result<Table, Problem> {
    read_with(file, fields, &[], max_rows, options)
}

/// Like [`read`], for an import that knows the exports of other systems.
pub fn read_with(
    file: &[u8],
    fields: &'static [Field],
    layouts: &'static [Layout],
    max_rows: usize,
    options: &Options,
) -> Result<Table, Problem> {
    let mut report = Report {
        dry_run: options.is_dry_run(),
        fields: fields
            .iter()
            .map(|field| ImportField { name: field.name, required: field.required })
            .collect(),
        answers: report::answers(options.answers.as_deref().unwrap_or_default())?,
        ..Report::default()
    };
    let source = Source::open(file, fields, options, &mut report)?;
    let mut header = source.header(fields, options)?;
    // Spreadsheets save empty columns at the end.
    while header.cells.last().is_some_and(|cell| cell.trimmed().is_empty()) {
        header.cells.pop();
    }
    if header.cells.len() > MAX_COLUMNS {
        return Err(unreadable(format!("has more than {MAX_COLUMNS} columns")));
    }
    let chosen = options
        .columns
        .as_deref()
        .map(|list| columns::chosen(list, header.cells.len(), fields))
        .transpose()?;
    report.header_line = Some(header.line).filter(|line| *line > 0);
    let mut table = Table { source, header, places: Arc::default(), max_rows, report, open: None };
    let rows = table.rows().take(max_rows).flatten();
    let mut assignment = Assignment::new(columns::names(&table.header), rows, fields, layouts);
    assignment.decide(chosen, table.header.line.max(1), &mut table.report);
    table.assign(&assignment);
    let may_lack =
        |field: &Field| assignment.layout.is_some_and(|layout| layout.columns.contains(&("", field.name)));
    // JSON without any readable entry has no names.
    let has_names = !table.header.cells.is_empty() || table.report.format != Format::Json;
    let missing: Vec<&Field> = fields
        .iter()
        .filter(|field| has_names && field.required && !table.has(field.name) && !may_lack(field))
        .collect();
    if let Some(field) = missing.first().filter(|_| !options.is_dry_run()) {
        let found: Vec<&str> =
            table.report.columns.iter().take(20).map(|column| column.name.as_str()).collect();
        let (name, found) = (field.name, found.join(", "));
        let message =
            format!("no column is named `{name}`, only: {found}; rename one, or assign it with `columns`");
        return Err(Problem::invalid("header", message));
    }
    table.report.missing = missing.iter().map(|field| field.name).collect();
    table.open = assignment.open;
    table.settle_columns();
    Ok(table)
}

impl Table {
    /// Whether a column has this field.
    pub fn has(&self, field: &str) -> bool {
        self.places.iter().any(|place| place.field.name == field)
    }

    /// The name that the file gives to the field's column.
    pub fn column_name(&self, field: &str) -> Option<&str> {
        Some(&self.report.columns.iter().find(|column| column.field == Some(field))?.name)
    }

    /// Takes the field from its column, whose values have shown it to be something else.
    pub fn ignore(&mut self, field: &str, warning: impl Into<String>) {
        Arc::make_mut(&mut self.places).retain(|place| place.field.name != field);
        for column in self.report.columns.iter_mut().filter(|column| column.field == Some(field)) {
            column.field = None;
        }
        self.report.warn(warning);
    }

    /// The report before any row.
    pub fn report(&self) -> Report {
        self.report.clone()
    }

    /// For what concerns the file before its rows are read.
    pub fn report_mut(&mut self) -> &mut Report {
        &mut self.report
    }

    fn data(&self) -> impl Iterator<Item = Record> + Send + '_ {
        self.source.records().filter(|record| record.line > self.header.line)
    }

    /// An error is the finished report of a row that is damaged, or no data.
    #[allow(clippy::result_large_err, reason = "it is a line of the report, and no error that is passed up")]
    pub fn rows(&self) -> impl Iterator<Item = Result<Row, RowReport>> + Send + '_ {
        let records = self.data().take_while(|_| self.report.missing.is_empty());
        let mut footnotes = Footnotes::default();
        records.enumerate().map(move |(index, record)| {
            match (self.left_out(index, &record, &mut footnotes), &self.open) {
                (Some(report), _) => Err(report),
                (None, Some(open)) => Err(RowReport::rejected(record.line, None, open.clone())),
                (None, None) => {
                    Ok(Row { line: record.line, cells: record.cells, places: self.places.clone() })
                }
            }
        })
    }

    fn left_out(&self, index: usize, record: &Record, footnotes: &mut Footnotes) -> Option<RowReport> {
        let Record { line, cells, fault } = record;
        let mut filled = cells.iter().map(Cell::trimmed).filter(|text| !text.is_empty());
        let (first, is_alone) = (filled.next().unwrap_or_default(), filled.next().is_none());
        let rejected = |why| Some(RowReport::rejected(*line, None, why));
        let skipped =
            |code, why: &str| Some(RowReport::skipped(*line, Some(first.into()), Refusal::new(code, why)));
        let names = &self.header.cells;
        if index >= self.max_rows {
            let reason =
                format!("an import has at most {} rows; send the others in another import", self.max_rows);
            return rejected(Refusal::new("too-many-rows", reason));
        }
        if let Some(fault) = fault {
            return rejected(fault.clone());
        }
        if self.report.format == Format::Json {
            return None;
        }
        if is_total(cells) {
            return skipped("total-row", "it sums up other rows");
        }
        if cells.len() >= names.len()
            && names.iter().zip(cells).all(|(name, cell)| name.trimmed() == cell.trimmed())
        {
            return skipped("repeated-header", "it repeats the names of the columns");
        }
        if (is_alone && first.starts_with("```")) || (cells.len() < names.len() && first.starts_with("# ")) {
            return skipped("comment", "it is a comment");
        }
        if footnotes.is_next(record) {
            return skipped("comment", "it is a note below the table");
        }
        let is_unit = |cell: &Cell| {
            cell.text.len() < 12
                && ["", "min", "mins", "minutes", "minuten"].contains(&key(&cell.text).as_str())
        };
        if index == 0 && first.contains(char::is_alphabetic) && cells.iter().all(is_unit) {
            return skipped("comment", "it names the units of the columns");
        }
        // In a text file, a delimiter within a value has probably shifted the others.
        let is_too_long = cells.iter().skip(names.len()).any(|cell| !cell.trimmed().is_empty());
        if is_too_long && self.report.format == Format::Csv {
            let reason = format!("has {} fields, the header has {}", cells.len(), names.len());
            return rejected(Refusal::new("wrong-field-count", reason));
        }
        None
    }

    fn assign(&mut self, assignment: &Assignment) {
        let place = |(index, field): (usize, &Option<&'static Field>)| {
            let (field, name) = ((*field)?, assignment.names[index].clone());
            let (tier, currency) = (assignment.tier(index, field), currency_in(&name.written));
            Some(Place { field, index, name, tier, order: None, decimal_mark: None, currency })
        };
        self.places = Arc::new(assignment.assigned.iter().enumerate().filter_map(place).collect());
        self.report.layout = assignment.layout.map(|layout| layout.name);
        let first: Vec<Record> = self.data().take(columns::HEADER_SEARCH).collect();
        let column = |(index, name): (usize, &Cell)| {
            let values = first.iter().filter_map(|record| record.cells.get(index)).map(Cell::trimmed);
            Column {
                name: shortened(name.trimmed(), 100),
                field: self.places.iter().find(|place| place.index == index).map(|place| place.field.name),
                is_status: false,
                is_settled: assignment.settled[index],
                examples: values
                    .filter(|text| !text.is_empty())
                    .take(3)
                    .map(|text| shortened(text, 60))
                    .collect(),
            }
        };
        let columns: Vec<Column> = self.header.cells.iter().enumerate().map(column).collect();
        self.report.columns = columns;
        self.report.warn_of_ignored_columns();
    }

    fn settle_columns(&mut self) {
        let mut places = Vec::clone(&self.places);
        for place in &mut places {
            match place.field.kind {
                Kind::Text => {}
                kind @ (Kind::Date | Kind::Expiry) => {
                    let meanings = if kind == Kind::Date { dates::meanings } else { expiry::meanings };
                    let readings = |text: &str| {
                        let meanings = meanings(text).into_iter();
                        meanings.filter_map(|(order, date)| Some((order?.name(), date.to_string()))).collect()
                    };
                    let order = self.settle(place, "date-order", "which date is", readings);
                    place.order = Order::ALL.into_iter().find(|known| Some(known.name()) == order.as_deref());
                }
                Kind::Amount => {
                    let readings = |text: &str| {
                        let Some(number) = Written::new(text) else { return Vec::new() };
                        let reading = |(name, mark): (&'static str, char)| {
                            let (whole, decimals) = number.parts(mark)?;
                            Some((
                                name,
                                if decimals.is_empty() { whole } else { format!("{whole}.{decimals}") },
                            ))
                        };
                        [("point", '.'), ("comma", ',')].into_iter().filter_map(reading).collect()
                    };
                    let mark = self.settle(place, "decimal-mark", "which amount is", readings);
                    place.decimal_mark = mark.map(|mark| if mark == "point" { '.' } else { ',' });
                }
            }
        }
        self.places = Arc::new(places);
    }

    /// The way to read the column's ambiguous values: the only one that fits all its values, or else the answer to a
    /// question. `readings` returns the ways to read a value, each with its result.
    fn settle(
        &mut self,
        place: &Place,
        kind: &'static str,
        asks: &str,
        readings: impl Fn(&str) -> Vec<(&'static str, String)>,
    ) -> Option<String> {
        let (mut fitting, mut open): (Option<Vec<&'static str>>, Option<Question>) = (None, None);
        for row in self.rows().take(self.max_rows).flatten() {
            let Some(cell) = row.cells.get(place.index).filter(|cell| !cell.is_number) else { continue };
            let found = plain(cell).map(|text| readings(&text)).unwrap_or_default();
            let Some((_, first)) = found.first() else { continue };
            let ways: Vec<&'static str> = found.iter().map(|(way, _)| *way).collect();
            fitting.get_or_insert_with(|| ways.clone()).retain(|way| ways.contains(way));
            if open.is_none() && found.iter().any(|(_, value)| value != first) {
                let (value, field) = (shortened(cell.trimmed(), 40), place.field.name);
                let text = format!("{asks} `{value}` in the column for `{field}`?");
                let question = Question::new(kind, field, row.line, value, text);
                open =
                    Some(found.iter().fold(question, |question, (way, value)| question.choice(*way, value)));
            }
        }
        let (fitting, mut question) = (fitting?, open?);
        if let [way] = fitting.as_slice() {
            return Some((*way).to_owned());
        }
        if place.field.kind == Kind::Expiry {
            return None;
        }
        // If no way fits all values, the file mixes them, and all remain possible.
        question.choices.retain(|choice| fitting.is_empty() || fitting.contains(&choice.id.as_str()));
        self.report.ask(question).ok()
    }
}
