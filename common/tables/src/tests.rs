//! Files as people save them.

// Only Linux caps the memory.
#[cfg(target_os = "linux")]
mod hostile;

use std::io::{Cursor, Write};

use crate::*;

const FIELDS: &[Field] = &[
    Field::text("name", &["film", "titel"]).required(),
    Field::date("day", &["datum", "start_date"]),
    Field::amount("price", &["preis"]),
    Field::text("other", &[]),
];

fn with(file: impl AsRef<[u8]>, options: &Options) -> Result<Table, &'static str> {
    read(file.as_ref(), FIELDS, 100, options).map_err(|problem| problem.code)
}

fn table(file: impl AsRef<[u8]>) -> Table {
    with(file, &Options::default()).unwrap()
}

/// Each row as `name day price`, or its code.
fn rows(table: &Table) -> Vec<String> {
    let values = |row: &Row| {
        let (day, price) = (row.date("day")?, row.amount("price", "EUR".parse().unwrap())?);
        let values =
            [Some(row.text("name").to_owned()), day.map(|d| d.to_string()), price.map(|p| p.to_string())];
        Ok::<_, Refusal>(values.into_iter().flatten().collect::<Vec<_>>().join(" "))
    };
    let shown = |row: Result<Row, RowReport>| match row {
        Ok(row) => values(&row).unwrap_or_else(|why| why.code.into()),
        Err(left_out) => left_out.code.unwrap().into(),
    };
    table.rows().map(shown).collect()
}

/// A row with this value in every column.
fn row(value: &str) -> Row {
    table(format!("name|day|price|other\nx|{value}|{value}|{value}\n")).rows().next().unwrap().unwrap()
}

const CLEAN: [&str; 2] = ["Über, Land 2026-10-23 123450", "Tin Sky 2026-11-05 900"];

#[test]
fn text_files_give_the_same_rows_however_they_are_saved() {
    for file in [
        "name,day,price\n\"Über, Land\",2026-10-23,1234.50\nTin Sky,2026-11-05,9\n",
        "\u{feff}sep=;\r\nListe, Stand heute;;\r\n;;\r\nTitel;Datum;Preis (EUR);\r\nÜber, Land;23.10.26;1.234,50 €;\r\nTin Sky;5.11.2026;9,-;\r\n;;",
        "Price\tRemarks\tStartDate\tFilm\r1,234.5\tnew\t23/10/2026\tÜber, Land\rEUR 9\t\t05/11/2026\tTin Sky",
        "day, name, price\n10/23/26, \"Über, Land\", 1.2345E+03\n11/05/26, Tin Sky, 9.00\n",
        r#"[{"name": "Über, Land", "day": "2026-10-23T00:00:00Z", "price": 1234.5}, {"film": null, "name": "Tin Sky", "day": 46331, "price": 9}]"#,
        "{\"name\": \"Über, Land\", \"day\": \"23 Oct 2026\", \"price\": \"1 234,50\"}\r\n\r\n{\"name\": \"Tin Sky\", \"day\": \"2026年11月5日\", \"price\": 9}",
    ] {
        assert_eq!(rows(&table(file)), CLEAN, "{file}");
    }
}

#[test]
fn rows_that_are_no_data_or_damaged_are_reported() {
    let file = "name,day,price\nA\nname,day,price\nTotal Eclipse,,1\nTotal,2026-01-02,\nB,,1,50\nSumme:,,\"12,50 €\"\n\"C,,\nD,,\n";
    let expected = [
        "A",
        "repeated-header",
        "Total Eclipse 100",
        "Total 2026-01-02",
        "wrong-field-count",
        "total-row",
        "unclosed-quote",
    ];
    assert_eq!(rows(&table(file)), expected);
    let long = table(format!("name\n{}", "A\n".repeat(101)));
    assert_eq!(rows(&long)[99..], ["A", "too-many-rows"]);
    for (file, code) in
        [("", "invalid-request"), ("[{\"name\": 1}", "unreadable-file"), ("<html>", "unreadable-file")]
    {
        assert_eq!(with(file, &Options::default()).err(), Some(code), "{file}");
    }
}

#[test]
fn what_no_row_settles_is_asked() {
    let file = "name;day;price\nA;05/11/2026;\nB;;1.250\nC;03/03/2026;7\n";
    let open = table(file);
    assert_eq!(rows(&open), ["bad-date", "bad-amount", "C 2026-03-03 700"]);
    let questions = open.report().questions;
    let labels =
        |at: usize| questions[at].choices.iter().map(|choice| choice.label.as_str()).collect::<Vec<_>>();
    assert_eq!((labels(0), labels(1)), (vec!["2026-11-05", "2026-05-11"], vec!["1.250", "1250"]));
    let answers = Some(format!("{}:month-first,decimal-mark:comma", questions[0].id));
    let answered = with(file, &Options { answers, ..Options::default() }).unwrap();
    assert_eq!(rows(&answered)[..2], ["A 2026-05-11", "B 125000"]);

    let settled = table(format!("{file}D;13/01/2026;2,50\n"));
    assert_eq!(
        (&rows(&settled)[..2], settled.report().questions.len()),
        (&["A 2026-11-05".to_owned(), "B 125000".into()][..], 0)
    );
    let mixed = table(format!("{file}D;13/01/2026;\nE;01/13/2026;\n"));
    assert_eq!(rows(&mixed)[0], "bad-date");
}

#[test]
fn columns_can_be_assigned() {
    let file = "Was;Wann\nTin Sky;2026-11-05\n";
    assert_eq!(with(file, &Options::default()).err(), Some("invalid-request"));
    let preview = with(file, &Options { dry_run: Some(true), ..Options::default() }).unwrap();
    let report = preview.report();
    assert_eq!(
        (report.missing, report.columns[1].examples.clone()),
        (vec!["name"], vec!["2026-11-05".to_owned()])
    );
    assert!(rows(&preview).is_empty());
    let assigned = |columns: &str, header_line| {
        with(file, &Options { columns: Some(columns.into()), header_line, ..Options::default() })
            .map(|table| rows(&table))
    };
    assert_eq!(assigned("name,day", None).unwrap(), ["Tin Sky 2026-11-05"]);
    assert_eq!(assigned("name", Some(0)).unwrap(), ["Was", "Tin Sky"]);
    for bad in ["name,name", "name,size", "name,,day"] {
        assert_eq!(assigned(bad, None), Err("invalid-request"), "{bad}");
    }
    assert_eq!(rows(&table("name,Preis,Price (EUR)\nA,1,2\n")), ["A 200"]);
    let report = table("Film,Price (hours),Notes,Name\n").report();
    assert_eq!(report.warnings, ["these columns are ignored: Film, Price (hours), Notes"]);
}

#[test]
fn times_amounts_and_codes_are_read_or_refused() {
    for text in [
        "20:15",
        "20.15 Uhr",
        "20h15",
        "8:15 PM",
        "8.15 p.m.",
        "2026-03-15T20:15:00.000",
        "So., 15.03.2026, 20:15",
    ] {
        assert_eq!(row(text).time("day"), Ok(Some(jiff::civil::time(20, 15, 0, 0))), "{text}");
    }
    assert_eq!(row("March 15, 2026 at 12 am").date("day"), Ok(Some(jiff::civil::date(2026, 3, 15))));
    assert_eq!(
        (row("15.03.26").time("day"), row("12 am").time("day")),
        (Ok(None), Ok(Some(jiff::civil::Time::midnight())))
    );
    assert_eq!(row("2026-03-15T20:15-05:00").offset("day"), Some(jiff::tz::offset(-5)));
    for bad in ["25:00", "20:5", "13 pm", "evening"] {
        assert!(row(bad).time("day").is_err(), "{bad}");
    }
    let amount =
        |text: &str, currency: &str| row(text).amount("price", currency.parse().unwrap()).ok().flatten();
    assert_eq!(
        [amount("Fr. 1'200.50", "CHF"), amount("¥1,200,000", "JPY"), amount("(.5)", "EUR")],
        [120_050, 1_200_000, -50].map(Some)
    );
    for bad in ["$5", "5 USD", "0.125", "1,2,3", "12k", "99999999999999999999"] {
        assert_eq!(amount(bad, "EUR"), None, "{bad}");
    }
    assert_eq!(
        (row("=\"007\"").code("other"), row("'007").code("other")),
        (Ok(Some("007")), Ok(Some("007")))
    );
    assert!(row("4,00638E+12").code("other").is_err() && row("1.000").integer("other").is_err());
    assert_eq!(row("['A', 'B, C']").list("other"), ["A", "B, C"]);
}

#[test]
fn a_period_gives_its_start_and_several_times_are_refused() {
    for (text, hour, offset) in [
        ("14:00-16:00", 14, None),
        ("14:00 - 16:00", 14, None),
        ("10:00-12:00", 10, None),
        ("10:00:00-12:00:00", 10, None),
        ("20.00 – 22.15 Uhr", 20, None),
        ("7 pm - 9:15 pm", 19, None),
        ("2027-01-21 23:00 – 01:00", 23, None),
        ("Fri 20:00", 20, None),
        ("2027-01-21T23:00-03:00", 23, Some(-3)),
        ("2027-01-21 23:00:00-03", 23, Some(-3)),
        ("2027-01-21 23:00 -0300", 23, Some(-3)),
        ("2027-01-21 23:00+01:00", 23, Some(1)),
        ("2027-01-21 23:00 UTC", 23, Some(0)),
    ] {
        let expected = (Ok(Some(jiff::civil::time(hour, 0, 0, 0))), offset.map(jiff::tz::offset));
        assert_eq!((row(text).time("day"), row(text).offset("day")), expected, "{text}");
    }
    for bad in [
        "14:00, 17:00",
        "14:00 17:00",
        "11:00 + 14:00",
        "2 pm & 5 pm",
        "7:30 - 9:15 pm",
        "20:00-05:00",
        "2027-01-21 14:00 17:00",
    ] {
        assert!(row(bad).time("day").is_err(), "{bad}");
    }
}

#[test]
fn a_length_that_may_be_minutes_and_seconds_is_refused() {
    let minutes = |text| row(text).minutes("other");
    assert_eq!(
        ["1:58:47", "ca. 95 Min.", "7 h 19", "TBC"].map(minutes),
        [Some(119), Some(95), Some(439), None].map(Ok)
    );
    for bad in ["12:30", "12:30:00", "1:58:60", "1:58:00:00"] {
        assert!(minutes(bad).is_err(), "{bad}");
    }
}

#[test]
fn a_code_that_was_formatted_as_a_number_is_refused() {
    for bad in ["90,815,471", "90.815.471", "90815471.0", "90,815,471.00"] {
        assert!(row(bad).code("other").is_err(), "{bad}");
    }
    for code in ["4711.02", "A1.000", "6035 7100 1234", "'90.815.471"] {
        assert_eq!(row(code).code("other"), Ok(Some(code.trim_start_matches('\''))));
    }
}

#[test]
fn the_currency_in_the_name_of_a_column_counts() {
    for (unit, expected) in [("USD", "bad-amount"), ("in £", "bad-amount"), ("€", "x 900"), ("all", "x 900")]
    {
        assert_eq!(rows(&table(format!("name,Price ({unit})\nx,9\n"))), [expected], "{unit}");
    }
}

fn zipped(parts: &[(&str, &str)]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in parts {
        let options =
            zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
        zip.start_file(*name, options).unwrap();
        zip.write_all(content.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// A workbook with a sheet of notes and one with these rows. Style 1 is a date with a time.
fn xlsx(rows: &str, shared: &str) -> Vec<u8> {
    let kind = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let link = |id: &str, what: &str, to: &str| {
        format!(r#"<Relationship Id="{id}" Type="{kind}/{what}" Target="{to}"/>"#)
    };
    let sheet = |rows: &str| format!("<worksheet><sheetData>{rows}</sheetData></worksheet>");
    let sheets = link("a", "worksheet", "worksheets/a.xml") + &link("b", "worksheet", "worksheets/b.xml");
    zipped(&[
        (
            "_rels/.rels",
            &format!("<Relationships>{}</Relationships>", link("w", "officeDocument", "xl/workbook.xml")),
        ),
        ("xl/_rels/workbook.xml.rels", &format!("<Relationships>{sheets}</Relationships>")),
        (
            "xl/workbook.xml",
            &format!(
                r#"<workbook xmlns:r="{kind}"><sheets><sheet name="Notes" r:id="a"/><sheet name="List" r:id="b"/></sheets></workbook>"#
            ),
        ),
        (
            "xl/styles.xml",
            r#"<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>"#,
        ),
        ("xl/sharedStrings.xml", &format!("<sst><si><t>{shared}</t></si></sst>")),
        ("xl/worksheets/a.xml", &sheet(&format!("<row>{}</row>", inline("Ask Ann first")))),
        ("xl/worksheets/b.xml", &sheet(rows)),
    ])
}

fn inline(text: &str) -> String {
    format!(r#"<c t="inlineStr"><is><t>{text}</t></is></c>"#)
}

fn ods(rows: &str) -> Vec<u8> {
    let content = format!(
        r#"<office:spreadsheet><table:table table:name="List">{rows}</table:table></office:spreadsheet>"#
    );
    let kind = "application/vnd.oasis.opendocument.spreadsheet";
    zipped(&[("mimetype", kind), ("META-INF/manifest.xml", "<manifest/>"), ("content.xml", &content)])
}

#[test]
fn workbooks_give_the_same_rows() {
    let header = ["Film", "Datum", "Preis"].map(inline).concat();
    let book = table(xlsx(
        &format!(
            r#"<row r="3">{header}</row><row r="4"><c t="s"><v>0</v></c><c s="1"><v>46318.843749999</v></c><c><v>1234.5000000000002</v></c></row>
               <row r="1000000">{}<c s="1"><v>46331</v></c><c><v>9</v></c><c r="XFD1000000"><v>1</v></c></row>"#,
            inline("Tin Sky")
        ),
        "Über, Land",
    ));
    assert_eq!(rows(&book), CLEAN);
    let (report, first) = (book.report(), book.rows().next().unwrap().unwrap());
    assert_eq!(
        (report.sheet.as_deref(), report.header_line, report.warnings.len()),
        (Some("List"), Some(3), 1)
    );
    assert_eq!((first.line, first.time("day")), (4, Ok(Some(jiff::civil::time(20, 15, 0, 0)))));

    let text = |text: &str| {
        format!(r#"<table:table-cell office:value-type="string"><text:p>{text}</text:p></table:table-cell>"#)
    };
    let line = |cells: String| {
        format!(
            r#"<table:table-row>{cells}<table:table-cell table:number-columns-repeated="16381"/></table:table-row>"#
        )
    };
    let film = |name: &str, day: &str, price: f64| {
        let day = format!(r#"<table:table-cell office:value-type="date" office:date-value="{day}"/>"#);
        line(format!(
            r#"{}{day}<table:table-cell office:value-type="float" office:value="{price}"/>"#,
            text(name)
        ))
    };
    let rest = r#"<table:table-row table:number-rows-repeated="1048573"><table:table-cell table:number-columns-repeated="16384"/></table:table-row>"#;
    let lines = [
        line(["Film", "Datum", "Preis"].map(text).concat()),
        film("Über, Land", "2026-10-23", 1234.5),
        film("Tin Sky", "2026-11-05", 9.0),
    ];
    assert_eq!(rows(&table(ods(&(lines.concat() + rest)))), CLEAN);
}

#[test]
fn an_entry_with_a_long_key_is_refused() {
    let file = format!(r#"[{{"name":"A"}},{{"name":"B","{}":{{"b":1}}}}]"#, "a".repeat(201));
    assert_eq!(rows(&table(file))[1], "malformed-json");
}
