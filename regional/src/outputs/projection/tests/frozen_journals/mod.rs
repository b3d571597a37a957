//! The journals of release 3 still give the same receipts, movements, notices, webhook events and audit lines. No journal
//! stores these, so a slip in the fold would rewrite issued receipts, or send messages again under other ids.
//! `tests/compat/journals/README.md` describes the files.

mod results;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/compat/journals/3");
const JOURNAL: &str = ".jsonl.gz";
const RESULTS: &str = ".results.gz";

/// What the samples must contain: a type of result, one of its fields, and values of this field.
const VARIETY: &[(&str, &str, &str)] = &[
    ("receipt", "/kind", "sale cancellation refund exchange"),
    ("receipt", "/total/currency", "EUR USD JPY"),
    ("movement", "/kind", "payment refund refund_failed manual_refund chargeback gift_card_sale"),
    ("movement", "/method", "card online cash gift_card"),
    ("line_movement", "/kind", "ticket fee item cancellation_fee rounding"),
    ("line_movement", "/channel", "online counter"),
    ("notice", "/kind", "order_confirmed order_canceled order_refunded refund_owed tickets_exchanged"),
    ("notice", "/kind", "seats_kept seats_offered seats_moved show_rescheduled show_canceled"),
    ("event", "/kind", "order.reserved order.confirmed order.changed order.canceled admission.recorded"),
    ("event", "/kind", "payment.succeeded payment.failed payment.disputed"),
    ("event", "/kind", "refund.started refund.succeeded refund.owed"),
    ("event", "/kind", "show.created show.changed show.canceled"),
    ("audit_line", "/kind", "show.reschedule show.cancel"),
];

#[test]
fn frozen_journals_give_their_frozen_results() {
    let mut missing: BTreeSet<(&str, &str, &str)> = BTreeSet::new();
    for &(result, field, values) in VARIETY {
        missing.extend(values.split(' ').map(|value| (result, field, value)));
    }
    let mut faults = Vec::new();
    for name in names() {
        let journal = read(&format!("{name}{JOURNAL}"));
        let derived = results::of(&journal).unwrap_or_else(|why| panic!("{name}: {why}"));
        missing.retain(|&(result, field, value)| {
            !derived.iter().any(|one| {
                one["result"] == result && one.pointer(field).and_then(Value::as_str) == Some(value)
            })
        });
        let file = format!("{name}{RESULTS}");
        if !Path::new(FOLDER).join(&file).exists() {
            freeze(&file, &derived);
        }
        let frozen: Vec<Value> =
            read(&file).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
        faults.extend(first_difference(&frozen, &derived).map(|difference| format!("{file}, {difference}")));
    }
    assert!(faults.is_empty(), "{} journals give other results. The first is {}", faults.len(), faults[0]);
    assert!(missing.is_empty(), "no frozen journal gives {missing:#?}");
}

#[test]
fn changed_missing_and_additional_results_are_reported() {
    let frozen = [json!({ "id": 1 }), json!({ "id": 2, "lines": [{ "tax": 7 }] })];
    let changed = [json!({ "id": 1 }), json!({ "id": 2, "lines": [{ "tax": 8 }] })];
    assert_eq!(first_difference(&frozen, &frozen), None);
    for (found, expected) in [
        (first_difference(&frozen, &changed), "line 2: /lines/0/tax was 7, and is now 8"),
        (first_difference(&frozen, &frozen[..1]), "line 2: the result is missing"),
        (first_difference(&frozen[..1], &frozen), "line 2: the result is new"),
    ] {
        assert_eq!(found.unwrap().lines().next(), Some(expected));
    }
}

/// Such as `tills-1/shw_…`. Results count too, so that a lost journal fails the test.
fn names() -> BTreeSet<String> {
    fn list(folder: &Path) -> Vec<PathBuf> {
        let entries = std::fs::read_dir(folder).unwrap_or_else(|why| panic!("{}: {why}", folder.display()));
        let shown =
            entries.map(Result::unwrap).filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
        shown.map(|entry| entry.path()).collect()
    }
    let mut names = BTreeSet::new();
    for run in list(Path::new(FOLDER)) {
        for path in list(&run) {
            let file = path.strip_prefix(FOLDER).unwrap().to_str().unwrap();
            let name = file.strip_suffix(JOURNAL).or_else(|| file.strip_suffix(RESULTS));
            names.insert(
                name.unwrap_or_else(|| panic!("{file} must end in {JOURNAL} or {RESULTS}")).to_owned(),
            );
        }
    }
    names
}

fn read(file: &str) -> String {
    gzip("-dc", &Path::new(FOLDER).join(file))
}

/// Does not follow `UPDATE_SNAPSHOTS`, with which a routine update would accept a rewritten receipt.
fn freeze(file: &str, results: &[Value]) {
    let is_asked = std::env::var("FREEZE_RESULTS").is_ok_and(|value| value == "1");
    assert!(is_asked, "{file} is missing. If its journal is new, write it with FREEZE_RESULTS=1.");
    let path = Path::new(FOLDER).join(file).with_extension("");
    let lines: Vec<String> = results.iter().map(|result| format!("{result}\n")).collect();
    std::fs::write(&path, lines.concat()).unwrap();
    gzip("-9n", &path);
}

fn gzip(options: &str, path: &Path) -> String {
    let output = Command::new("gzip").arg(options).arg(path).output().expect("gzip is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

fn first_difference(frozen: &[Value], derived: &[Value]) -> Option<String> {
    let at = frozen.iter().zip(derived).take_while(|(was, now)| was == now).count();
    let what = match (frozen.get(at), derived.get(at)) {
        (None, None) => return None,
        (Some(was), None) => format!("the result is missing\nfrozen: {was}"),
        (None, Some(now)) => format!("the result is new\nnow: {now}"),
        (Some(was), Some(now)) => format!("{}\nfrozen: {was}\nnow:    {now}", changed_field(was, now)),
    };
    Some(format!("line {}: {what}", at + 1))
}

/// The JSON pointer of the first field that differs, with both values.
fn changed_field(was: &Value, now: &Value) -> String {
    let inner = match (was, now) {
        (Value::Object(old), Value::Object(new)) => {
            let key = old.keys().chain(new.keys()).find(|key| old.get(*key) != new.get(*key));
            key.map(|key| format!("/{key}{}", changed_field(&was[key], &now[key])))
        }
        (Value::Array(old), Value::Array(new)) => {
            let at = old.iter().zip(new).position(|(old, new)| old != new);
            at.map(|at| format!("/{at}{}", changed_field(&old[at], &new[at])))
        }
        _ => None,
    };
    inner.unwrap_or_else(|| format!(" was {was}, and is now {now}"))
}
