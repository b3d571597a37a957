//! `bench all --short`: every benchmark runs, contains every design and counts something. The test does not check
//! ratios, because they are meaningless while other tests use the machine.
//!
//! The platform's program must be built already; it is `marquee` beside `bench`, or `E2E_PROGRAM`. Without
//! `TEST_LONG=1` the sizes are those of `--smallest`.

#![allow(clippy::unwrap_used, reason = "a test may fail by panicking")]

use std::io::Write;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

/// The benchmarks, and the designs that each must have measured.
const PARTS: &[(&str, &[&str])] = &[
    ("lists", &["one cinema", "2 shows", "8 shows"]),
    ("hot", &["naive", "best single statement", "lock service", "marquee", "limit", "limit, journal alone"]),
    ("hot-popular", &["naive", "best single statement", "lock service", "marquee"]),
    ("hot-open", &["naive", "best single statement", "lock service", "marquee"]),
    ("spread", &["naive", "best single statement", "lock service", "marquee", "limit"]),
    ("hot-http", &["naive, HTTP", "marquee, HTTP"]),
    ("spread-http", &["naive, HTTP", "marquee, HTTP"]),
    ("latency", &["bare commit", "marquee", "marquee, HTTP"]),
    (
        "read",
        &[
            "bare hyper, 300 seats",
            "marquee, 300 seats",
            "marquee, 5000 seats",
            "marquee, by gateway, 300 seats",
        ],
    ),
    (
        "gateway",
        &[
            "bare hyper, small",
            "gateway, small",
            "gateway with token, small",
            "gateway, large",
            "gateway with token, large",
        ],
    ),
    ("watch", &["marquee"]),
    ("mixed", &["list shows", "seat map", "reserve"]),
    ("flat", &["1000 entries"]),
    (
        "reports",
        &[
            "a day, 30 days of sales",
            "a day, 300 days of sales",
            "a year, 30 days of sales",
            "a year, 300 days of sales",
        ],
    ),
];

#[test]
fn every_part_runs_and_counts_something() {
    let is_long = std::env::var_os("TEST_LONG").is_some();
    let out = tempfile::tempdir().unwrap();
    let ran = Command::new(env!("CARGO_BIN_EXE_bench"))
        .args(["all", "--short", "--out"])
        .arg(out.path())
        .args((!is_long).then_some("--smallest"))
        .output()
        .unwrap();
    let error_output = String::from_utf8_lossy(&ran.stderr);
    assert!(ran.status.success(), "{error_output}");
    let figures = std::fs::read(out.path().join("figures.json")).unwrap();
    let figures: Value = serde_json::from_slice(&figures).unwrap();
    let reports = figures["reports"].as_array().unwrap();
    assert_eq!(
        names(reports, "name"),
        PARTS.iter().map(|(part, _)| *part).collect::<Vec<_>>(),
        "{error_output}"
    );
    for (report, (part, designs)) in reports.iter().zip(PARTS) {
        let lines = report["lines"].as_array().unwrap();
        let measured = names(lines, "design");
        let long_journal =
            (*part == "flat").then_some(if is_long { "10000 entries" } else { "2000 entries" });
        for design in designs.iter().chain(&long_journal) {
            assert!(measured.contains(design), "{part}: no {design} in {measured:?}");
        }
        for line in lines {
            sane(part, line);
        }
        for note in report["notes"].as_array().unwrap().iter().filter_map(Value::as_str) {
            if note.starts_with("nginx was not found") || note.starts_with("the web pages are not built") {
                writeln!(std::io::stderr(), "SKIPPED: {part}: {note}").unwrap();
            }
        }
        drawn(&out.path().join(format!("{part}.svg")));
    }
    // Not a test of its own, because its platform would start during the measurements above.
    on_sale_counts_every_visit();
}

#[test]
fn an_unknown_part_is_rejected() {
    let out = tempfile::tempdir().unwrap();
    let ran = Command::new(env!("CARGO_BIN_EXE_bench"))
        .args(["all", "--short", "--only", "hot,cold", "--out"])
        .arg(out.path())
        .output()
        .unwrap();
    let error_output = String::from_utf8_lossy(&ran.stderr);
    assert!(!ran.status.success() && error_output.contains("no benchmark `cold`"), "{error_output}");
}

/// `marquee bench` passes its arguments to this program.
#[test]
fn the_commands_and_flags_of_every_release_remain() {
    let check = concat!(env!("CARGO_MANIFEST_DIR"), "/../compat/surface.py");
    let ran =
        Command::new("python3").args(["-B", check, "--bench", env!("CARGO_BIN_EXE_bench")]).output().unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
}

fn on_sale_counts_every_visit() {
    let ran = Command::new(env!("CARGO_BIN_EXE_bench"))
        .args(["on-sale", "--people", "4", "--seconds", "2"])
        .output()
        .unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
    let output = String::from_utf8_lossy(&ran.stdout);
    // Only failures that a slow machine causes are allowed.
    let slow: u32 = output
        .lines()
        .filter_map(|line| line.strip_prefix("failed with ")?.split_once(": "))
        .filter(|(reason, _)| {
            ["503", "504", "no-answer", "payment-pending"].iter().any(|slow| reason.starts_with(slow))
        })
        .map(|(_, count)| count.parse::<u32>().unwrap())
        .sum();
    assert!(output.contains(&format!("4 visits: {} completed, {slow} failed", 4 - slow)), "{output}");
    for row in ["sign in", "pay", "whole visit", "gateway", "global", "regional"] {
        assert!(output.lines().any(|line| line.starts_with(row)), "no {row} in {output}");
    }
}

fn names<'a>(list: &'a [Value], key: &str) -> Vec<&'a str> {
    list.iter().map(|item| item[key].as_str().unwrap()).collect()
}

fn sane(part: &str, line: &Value) {
    let number = |key: &str| line[key].as_f64().unwrap_or_else(|| panic!("{part}: no {key} in {line}"));
    assert!(number("per_second") > 0.0, "{part}: {line}");
    assert!(number("followed_per_second") <= number("per_second"), "{part}: {line}");
    let percentiles = ["p50_ms", "p90_ms", "p99_ms", "max_ms"].map(number);
    assert!(percentiles.is_sorted(), "{part}: {line}");
    // The limit is a rate without requests, so it has no latencies.
    let has_latencies = !line["design"].as_str().unwrap().starts_with("limit");
    assert_eq!(percentiles[0] > 0.0, has_latencies, "{part}: {line}");
    assert_eq!(line["failed"], 0, "{part}: {line}");
}

fn drawn(file: &Path) {
    let picture = std::fs::read_to_string(file).unwrap();
    roxmltree::Document::parse(&picture).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
}
