//! What columns and values mean: rivals, ignored columns, statuses, units and dates of expiry.

use crate::*;

const FIELDS: &[Field] = &[
    Field::text("code", &[]).required(),
    Field::amount("balance", &["current_value"])
        .or_vaguely(&["value", "amount"])
        .decisive()
        .suspect(&["left"], |_| true),
    Field::text("quantity", &[]).suspect(&["guests"], |values| values != ["1"]),
    Field::expiry("expires", &[]),
    Field::text("status", &["state", "active"]).verbatim(),
];
const LAYOUTS: &[Layout] =
    &[Layout { name: "Till", marks: &["till_id"], columns: &[("till_id", "code"), ("amount", "balance")] }];

/// Each row as its balance, `ok`, `void` or its code; then the open questions.
fn outcome(file: &str, answers: &str, columns: Option<&str>) -> String {
    let options =
        Options { answers: Some(answers.into()), columns: columns.map(Into::into), ..Options::default() };
    let table = read_with(file.as_bytes(), FIELDS, LAYOUTS, 100, &options).unwrap();
    let (mut report, rows) = (table.report(), table.rows().flatten().collect::<Vec<_>>());
    let statuses = Statuses::of(&rows, &Vocabulary { valid: "", void: "", flags: "" }, &mut report);
    let mut value = |row: Row| {
        let expiry = row.expiry("expires", jiff::civil::date(2026, 6, 15), &mut report)?;
        if statuses.why_void(&row, &mut report)?.is_some() || matches!(expiry, Expiry::Passed(_)) {
            return Ok::<_, Refusal>("void".to_owned());
        }
        Ok(row.amount("balance", "EUR".parse().unwrap())?.map_or("ok".into(), |amount| amount.to_string()))
    };
    let mut said = Vec::new();
    for row in table.rows() {
        said.push(match row {
            Ok(row) => value(row).unwrap_or_else(|why| why.code.into()),
            Err(left_out) => left_out.code.unwrap().into(),
        });
    }
    said.extend(report.questions.into_iter().filter(|it| it.answer.is_none()).map(|it| it.id));
    said.join(" ")
}

fn check(cases: &[(&str, &str, &str)]) {
    for (file, answers, expected) in cases {
        assert_eq!(outcome(file, answers, None), *expected, "{file}");
    }
}

#[test]
fn the_specific_column_wins_and_equal_rivals_are_a_question() {
    check(&[
        ("code,Value,Current value\nA,50,12", "", "1200"),
        ("code,Value,Current value\nA,50,", "", "ok"),
        ("code,Value,Amount\nA,50,50", "", "5000"),
        ("code,Value,Amount\nA,50,12", "", "open-question which-column.balance"),
        ("code,Value,Amount\nA,50,12", "which-column.balance:3", "1200"),
        ("code,Value,Still left\nA,50,12", "", "open-question which-column.balance"),
        ("Till ID,Amount\n,12", "", "1200"),
        ("code,Value (cents)\nA,2.5E+03", "", "2500"),
        ("Till ID,Value,Amount\nA,50,12", "", "1200"),
    ]);
}

#[test]
fn an_ignored_column_is_a_question_only_if_its_values_matter() {
    check(&[
        ("code,All guests\nA,1", "", "ok"),
        ("code,All guests\nA,4", "", "open-question ignored-column.2"),
        ("code,All guests\nA,4", "ignored-column:ignore", "ok"),
        ("code,Remark\nA,birthday\nB,Stolen", "", "ok open-question status-column.2"),
        ("code,Remark\nA,birthday\nB,Stolen", "status-column.2:status", "ok void"),
        ("code,Refunded\nA,yes\nB,0.00\nC,4.50", "", "void ok open-question status-column.2"),
        ("code,Archived\nA,no\nB,yes", "", "ok open-question status-column.2"),
        ("code,Price,Discount\nA,9,-1\nB,-9,", "", "ok open-question status-column.2"),
        ("code,Membership status,Refundable,Disabled access\nA,expired,yes,yes", "", "ok"),
        ("code,City,State\nA,Tulsa,OK\nB,Salem,Oregon", "", "ok ok"),
        ("code,City,State\nA,Tulsa,active\nB,Salem,blocked", "", "ok void"),
    ]);
}

#[test]
fn any_column_can_end_a_row_also_when_columns_are_chosen() {
    for (name, valid, void) in [
        ("Bestellstatus", "bezahlt", "storniert"),
        ("isCancelled", "FALSE", "TRUE"),
        ("deleted_at", "0000-00-00 00:00:00", "2026-01-05 10:00:00"),
        ("Enabled?", "1", "0"),
        ("Gesperrt", "", "x"),
    ] {
        let file = format!("code,status,{name}\nA,active,{valid}\nB,active,{void}");
        assert_eq!(outcome(&file, "", None), "ok void", "{name}");
        assert_eq!(outcome(&file, "", Some("code")), "ok void", "{name}");
        assert_eq!(outcome(&file, "", Some("code,,status")), "ok void", "{name}");
        assert_eq!(outcome(&file, "status-column.3:ignore", None), "ok ok", "{name}");
    }
    assert_eq!(outcome("code,status\nA,expired", "", Some("code")), "ok");
}

#[test]
fn each_unknown_status_is_asked_once() {
    let file = "code,status\nA,On hold\nB,ON HOLD\nC,Unknown";
    check(&[
        (file, "unknown-status.unknown:valid", "unknown-status unknown-status ok unknown-status.on-hold"),
        (file, "unknown-status.on-hold:void,unknown-status:valid", "void void ok"),
        ("code,status\nA,0\nB,2", "unknown-status.2:void", "unknown-status void unknown-status.0"),
    ]);
    assert_ne!(Question::about("a", "+", 1, "").id, Question::about("a", "!", 1, "").id);
}

#[test]
fn cents_are_cents_however_their_column_is_found() {
    for name in ["Balance (cents)", "balance_in_cents", "amountMinor", "Value [p]", "balance_money.amount"] {
        for columns in [None, Some("code,balance")] {
            assert_eq!(
                outcome(&format!("code,{name}\nA,2500\nB,25.00"), "", columns),
                "2500 bad-amount",
                "{name}"
            );
        }
    }
}

#[test]
fn a_date_of_expiry_is_a_question_only_if_it_may_have_passed() {
    let of = |value: &str, answers: &str| outcome(&format!("code,expires\nA,{value}"), answers, None);
    for valid in ["31.12.30", "31.12.99", "06/26", "June 2026", "2026", "05/11/2031", "No expiry", "TBC", "0"]
    {
        assert_eq!(of(valid, ""), "ok", "{valid}");
    }
    for passed in ["31.12.25", "31.12.1999", "2026-05", "05/11/2024"] {
        assert_eq!(of(passed, ""), "void", "{passed}");
    }
    assert_eq!(of("05/11/2026", ""), "bad-date date-order.expires");
    assert_eq!(of("05/11/2026", "date-order:month-first"), "void");
    assert_eq!(of("3 years", "unknown-expiry.3-years:valid"), "ok");
}

#[test]
fn a_footnote_is_no_row_but_a_lone_title_is() {
    check(&[
        ("code,value\nA,1\n\nPrices include all local taxes\nAsk at the desk.", "", "100 comment comment"),
        ("code,value\nA,1\nSource: our books", "", "100 comment"),
        ("code,value\nA,1\nLa nuit des trois lunes\n\nThe Edge of the Field", "", "100 ok ok"),
        ("code,value\nUnknown,Unknown\nNA,NA", "", "ok ok"),
    ]);
}

#[test]
fn what_the_file_settles_is_no_question() {
    check(&[
        ("code,Value,Amount\nA,5,5.00", "", "500"),
        ("code,Payment status,Seat status\nA,Cash,Reserved", "", "ok"),
        ("code,Refund protection,Cancel by,Cancel URL,Closed captions\nA,yes,2027-01-05,/c/1,yes", "", "ok"),
        ("code,Note\nA,replaces a stolen card\nB,reported stolen", "", "ok open-question status-column.2"),
        ("code,Seat status\nA,refunded", "", "open-question status-column.2"),
        ("code,Closed\nA,no\nB,yes", "", "ok open-question status-column.2"),
    ]);
}

#[test]
fn the_decimals_of_a_serial_date_are_its_time() {
    const FIELDS: &[Field] = &[Field::date("date", &[]).required(), Field::text("time", &[])];
    for (cells, field, expected) in [
        ("46555.75|", "date", Ok("18:00:00")),
        ("46555,3958333|", "date", Ok("09:30:00")),
        ("46555.84|", "date", Err("bad-time")),
        ("46555|0.8125", "time", Ok("19:30:00")),
        ("46555|0.30", "time", Ok("00:30:00")),
        ("2027-06-17|0.5", "time", Err("bad-time")),
    ] {
        let file = format!("date|time\n{cells}\n");
        let table = read(file.as_bytes(), FIELDS, 10, &Options::default()).unwrap();
        let row = table.rows().flatten().next().unwrap();
        assert_eq!(row.date("date"), Ok(Some(jiff::civil::date(2027, 6, 17))), "{cells}");
        let time = row.time(field).map(Option::unwrap).map_err(|why| why.code);
        assert_eq!(time, expected.map(|time| time.parse().unwrap()), "{cells}");
        assert!(time.iter().all(|time| row.clock(field, *time) == Clock::TwentyFour), "{cells}");
    }
}
