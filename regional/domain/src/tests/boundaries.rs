//! What separates selling from the kinds of journal, and these from each other.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::json;

use super::*;
use crate::baskets::BasketCommand;

/// The lines of all files below a folder of `src`, without comments.
fn code_of(folder: impl AsRef<Path>) -> Vec<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(folder);
    if path.is_dir() {
        return std::fs::read_dir(path).unwrap().flat_map(|entry| code_of(entry.unwrap().path())).collect();
    }
    let text = std::fs::read_to_string(path).unwrap();
    text.lines().map(|line| line.split("//").next().unwrap().to_owned()).collect()
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// The names of the items and modules that the files below these folders offer to others.
fn defined_in(folders: &[&str]) -> BTreeSet<String> {
    let items = folders.iter().flat_map(code_of).filter(|line| line.starts_with("pub"));
    let is_kind = |word: &str| ["struct", "enum", "trait", "type", "fn", "const", "mod"].contains(&word);
    items
        .filter_map(|line| words(&line).skip_while(|word| !is_kind(word)).nth(1).map(str::to_owned))
        .collect()
}

/// The crate's root exports most names, so the path of an import does not tell where it comes from.
#[test]
fn selling_imports_nothing_that_a_kind_of_journal_defines() {
    let folders = ["show", "day", "gift_book", "baskets", "records"];
    let mut foreign = &defined_in(&folders) - &defined_in(&["sales"]);
    foreign.extend(folders.map(str::to_owned));
    assert!(["Plan", "SeatType", "Created", "vouchers"].iter().all(|name| foreign.contains(*name)));
    let code = code_of("sales").join("\n");
    let paths = code.split("crate::").skip(1).map(|rest| rest.split([';', '"', '(']).next().unwrap());
    let imported: BTreeSet<String> = paths.flat_map(words).map(str::to_owned).collect();
    assert!(imported.contains("Event"));
    assert_eq!(&imported & &foreign, BTreeSet::new());
}

#[test]
fn the_json_of_a_baskets_step_tells_its_kind_of_journal() {
    let cinema = facts().cinema;
    let day = cinema.day(jiff::civil::date(2027, 3, 1));
    let (basket, order) = (types::BasketId::new(day, start(), 1), ReservationId::new(day, start(), 2));
    let part = json!({
        "reservation": order, "goods": "reservation", "tickets": 0, "vouchers": [], "shares": [], "carry": 0, "chance": 1,
    });
    for (wire, expected) in [
        (json!({"commit": basket}), "day"),
        (json!({"gift": {"reach": {"order": order, "milestone": "issued"}}}), "day"),
        (json!({"sell": {"basket": basket, "part": part, "coin": 5}}), "part"),
        (json!({"undo_debit": PaymentId::new(day, start(), 3)}), "book"),
        (json!({"gift": {"repaid": types::GiftCodeId::new(cinema.book(), start(), 4)}}), "book"),
    ] {
        let step: BasketCommand = serde_json::from_str(&wire.to_string()).unwrap();
        assert_eq!(json!(step), wire);
        let kind = match Command::from(step) {
            Command::Day(_) => "day",
            Command::Part(_) => "part",
            Command::Book(_) => "book",
            other => panic!("{other:?}"),
        };
        assert_eq!(kind, expected, "{wire}");
    }
}
