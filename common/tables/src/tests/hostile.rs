//! Files that would take too much memory, and randomly damaged ones. Workbooks are read by a capped process, as in the program.

use std::io::Read;

use rand::prelude::*;

use super::*;

/// The child runs the test below, up to this call.
fn enable_caps() {
    capped::enable(
        &[&UNPACK_WORKBOOK],
        &["--exact", "tests::hostile::a_small_workbook_cannot_take_much_memory"],
    );
}

/// The workbook with each part edited.
fn edited(file: &[u8], mut edit: impl FnMut(String) -> String) -> Vec<u8> {
    let mut archive = zip::ZipArchive::new(Cursor::new(file)).unwrap();
    let mut parts = Vec::new();
    for index in 0..archive.len() {
        let (mut part, mut text) = (archive.by_index(index).unwrap(), String::new());
        part.read_to_string(&mut text).unwrap();
        parts.push((String::from_utf8_lossy(part.name_raw()).into_owned(), edit(text)));
    }
    zipped(&parts.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect::<Vec<_>>())
}

fn ods_row(before: &str, text: &str, after: &str) -> String {
    let cell =
        format!(r#"<table:table-cell office:value-type="string"><text:p>{text}</text:p></table:table-cell>"#);
    format!("<table:table-row>{before}{cell}{after}</table:table-row>")
}

const GAP: &str = r#"<table:table-cell table:number-columns-repeated="16000"/>"#;

#[test]
fn a_small_workbook_cannot_take_much_memory() {
    enable_caps();
    let refusal = |file: &[u8]| {
        let problem = read(file, FIELDS, 100, &Options::default()).err().unwrap();
        assert_eq!(problem.code, "unreadable-file");
        problem.detail
    };
    let repeated_text = xlsx(&r#"<row><c t="s"><v>0</v></c></row>"#.repeat(3_000), &"x".repeat(30_000));
    let repeated_cell = ods(
        r#"<table:table-row table:number-rows-repeated="90000"><table:table-cell office:value-type="float" office:value="1"
           table:number-columns-repeated="1000"/></table:table-row>"#,
    );
    let hiding = |inside: &str| {
        ods(&format!(
            r#"<table:table-row><table:table-cell office:value-type="string" table:number-columns-repeated="16384">{inside}
               <text:p>{}</text:p></table:table-cell></table:table-row>"#,
            "x".repeat(10_000)
        ))
    };
    let styles = format!(
        r#"<fonts><font><name val="{}"/></font></fonts><cellXfs>{}"#,
        "x".repeat(50_000),
        r#"<xf fontId="0"/>"#.repeat(100_000)
    );
    let repeated_font = edited(&xlsx("", ""), |part| part.replace("<cellXfs>", &styles));
    let gaps = ods(&ods_row(GAP, "x", "").repeat(5_000));
    for file in [repeated_text, repeated_cell, hiding("<?x </table:table-row> ?>"), repeated_font, gaps] {
        let detail = refusal(&file);
        assert!(detail.contains("when it is unpacked"), "{detail}");
    }
    for file in ["<table:table-cell/>", "</table:table-row>"].map(hiding) {
        assert!(refusal(&file).contains("is damaged"));
    }
    for file in [xlsx("", "")[..200].to_vec(), zipped(&[("a.txt", "")]), b"\xd0\xcf\x11\xe0".to_vec()] {
        refusal(&file);
    }
}

#[test]
fn formatted_empty_cells_cost_nothing() {
    enable_caps();
    let row = |text| ods_row("<table:table-cell/>", text, &format!("{GAP}\n<table:table-cell/>"));
    let file = ods(&(row("name") + &row("Tin Sky").repeat(5_000)));
    assert_eq!(rows(&read(&file, FIELDS, 5_000, &Options::default()).unwrap()), vec!["Tin Sky"; 5_000]);
}

#[test]
fn a_long_name_of_a_sheet_is_cut_and_can_be_chosen() {
    let book = xlsx(&format!("<row>{}</row><row>{}</row>", inline("name"), inline("Tin Sky")), "");
    let file = edited(&book, |part| part.replace("List", &"é".repeat(100_000)));
    let chosen = with(file, &Options { sheet: Some("é".repeat(100)), ..Options::default() }).unwrap();
    assert_eq!(chosen.report().sheets, ["Notes".to_owned(), "é".repeat(100)]);
    assert_eq!(rows(&chosen), ["Tin Sky"]);
}

const PIECES: &str = "\"~,~;~\t~\n~\r~ ~\0~-~.~:~/~(~)~[~]~{~}~<~>~é~İ~ß~€~年~\u{feff}~\u{202e}~\u{a0}~٣~0~00~24~31~9999~\
    4294967295~99999999999999999999~E+308~e-99~NaN~inf~T~Z~+14:00~PM~Feb~Mon ~sep=~null~Total~status~(cents)~=\"";

fn damage(text: &str, random: &mut StdRng) -> Vec<u8> {
    let mut bytes = text.as_bytes().to_vec();
    for _ in 0..random.random_range(1..5) {
        let at = random.random_range(0..=bytes.len());
        let end = bytes.len().min(at + random.random_range(0..6));
        let piece = PIECES.split('~').choose(random).unwrap().as_bytes();
        let new = match random.random_range(0..40) {
            0 => piece.repeat(500),
            1..=2 => vec![random.random()],
            3..=8 => bytes[at..end].repeat(random.random_range(0..4)),
            _ => piece.to_vec(),
        };
        bytes.splice(at..end, new);
    }
    bytes
}

#[test]
fn a_damaged_file_gives_a_small_report_or_a_422() {
    enable_caps();
    let setting = |name, default: u64| std::env::var(name).map_or(default, |value| value.parse().unwrap());
    let texts = [
        "name,day,price,other\n\"Über, Land\",2026-10-23T20:15:00+02:00,1234.50,7:30 PM\nTin Sky,Fri 5 Nov,(9.00),20h15\n",
        "\u{feff}sep=;\r\nTitel;Datum;Preis (EUR);Status\r\nA;23.10.26 20.15;1.234,50 €;ja\r\nB;5. März 2026;9,-;0\r\nSumme;;9;",
        "film\tday\tprice\tvalue\nA\t10/11/26\t1.2E+03\t1\nB\t46331\t1'200\t2\nC\t2026年3月4日\tNA\t3\n",
        r#"{"items":[{"name":"A","day":"2026-10-23","price":9.5,"other":{"a":[1,null]}},{"name":"B"}]}"#,
    ];
    let header = ["name", "day", "price"].map(inline).concat();
    let cells = r#"<c r="A2" t="s"><v>0</v></c><c s="1"><v>46318.84</v></c><c><v>9.5</v></c>"#;
    let books = [
        xlsx(&format!(r#"<row>{header}</row><row r="2">{cells}</row>"#), "A"),
        ods(&(ods_row("", "name", GAP) + &ods_row("", r#"A<text:s text:c="3"/>B"#, ""))),
    ];
    let first = setting("FUZZ_SEED", 1);
    for seed in first..first + setting("FUZZ_CASES", 500) {
        let random = &mut StdRng::seed_from_u64(seed);
        let file = if random.random_ratio(1, 8) {
            edited(books.choose(random).unwrap(), |part| match random.random_ratio(1, 4) {
                true => String::from_utf8_lossy(&damage(&part, random)).into_owned(),
                false => part,
            })
        } else {
            damage(texts.choose(random).unwrap(), random)
        };
        let outcome = std::panic::catch_unwind(|| read_whole(&file));
        assert!(outcome.is_ok(), "FUZZ_SEED={seed}: {}", file.escape_ascii());
    }
}

fn read_whole(file: &[u8]) {
    match read(file, FIELDS, 100, &Options { dry_run: Some(true), ..Options::default() }) {
        Ok(table) => {
            for row in table.rows().flatten() {
                let _ = (row.date("day"), row.time("day"), row.time("other"));
                let _ = row.amount("price", "EUR".parse().unwrap());
            }
            assert!(serde_json::to_vec(&table.report()).unwrap().len() < 100_000);
        }
        Err(problem) => assert_eq!(problem.status.as_u16(), 422, "{}", problem.detail),
    }
}
