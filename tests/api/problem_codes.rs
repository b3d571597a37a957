//! Compares the catalogue of error codes with the sources of all crates.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The functions of [`common::Problem`] that take a code.
const CONSTRUCTORS: [&str; 6] =
    ["new(", "bad_request(", "conflict(", "unprocessable(", "too_many(", "unavailable("];

/// The text of every such source in the workspace, without tests.
pub fn sources(extension: &str) -> BTreeMap<PathBuf, String> {
    let mut sources = BTreeMap::new();
    let mut folders = vec![Path::new(crate::ROOT).to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap().to_str().unwrap_or_default();
            if path.is_dir() {
                if !name.starts_with('.')
                    && !["target", "tests", "bench", "benches", "node_modules"].contains(&name)
                {
                    folders.push(path);
                }
            } else if name.ends_with(extension) && !name.ends_with("tests.rs") {
                let text = fs::read_to_string(&path).unwrap();
                let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
                sources.insert(path, code.to_owned());
            }
        }
    }
    sources
}

/// The string literal at the start of the text.
fn literal(text: &str) -> Option<&str> {
    text.trim_start().strip_prefix('"')?.split('"').next()
}

/// The codes that a source passes to `Problem`, and the calls whose code cannot be determined.
fn codes(source: &str) -> (BTreeSet<&str>, Vec<&str>) {
    let (mut codes, mut unclear) = (BTreeSet::new(), Vec::new());
    for receiver in ["Problem::", "Self::"] {
        for (at, _) in source.match_indices(receiver) {
            let call = &source[at + receiver.len()..];
            let Some(name) = CONSTRUCTORS.into_iter().find(|name| call.starts_with(name)) else { continue };
            let mut arguments = call[name.len()..].trim_start();
            if name == "new(" {
                // Other types have a function `new` as well.
                let status = arguments.trim_start_matches("http::").strip_prefix("StatusCode::");
                let Some((_, rest)) = status.and_then(|status| status.split_once(',')) else { continue };
                arguments = rest.trim_start();
            }
            if let Some(code) = literal(arguments) {
                codes.insert(code);
                continue;
            }
            // A variable: the literals that its definition may result in.
            let variable: String =
                arguments.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect();
            let definition = source[..at].rfind(&format!("let {variable} ="));
            let results: Vec<&str> = definition
                .map(|from| &source[from..at])
                .into_iter()
                .flat_map(|text| text.split("=> ").chain(text.split("{ ")).skip(1).filter_map(literal))
                .collect();
            if results.is_empty() && receiver == "Problem::" {
                unclear.push(call.lines().next().unwrap_or_default());
            }
            codes.extend(results);
        }
    }
    (codes, unclear)
}

#[test]
fn every_code_that_a_crate_uses_is_in_the_catalogue() {
    let (sources, catalogue) = (sources(".rs"), marquee::problem_codes());
    let mut used = BTreeSet::new();
    for (path, source) in &sources {
        let (codes, unclear) = codes(source);
        assert!(unclear.is_empty(), "{}: write the code as a literal: {unclear:?}", path.display());
        for code in codes {
            assert!(
                catalogue.find(code).is_some(),
                "{}: the error code `{code}` is in no `problems.rs` that its service lists",
                path.display()
            );
            used.insert(code);
        }
    }
    assert!(used.len() > 80, "only {} codes were found", used.len());
    let unused: Vec<&str> =
        catalogue.all().iter().map(|entry| entry.code).filter(|code| !used.contains(code)).collect();
    assert!(unused.is_empty(), "no crate uses {unused:?}");
}

#[test]
fn the_reference_lists_every_reason() {
    let page = fs::read_to_string(Path::new(crate::ROOT).join("docs/reference/reasons.md")).unwrap();
    let rows: BTreeMap<_, _> =
        page.lines().filter_map(|line| line.strip_prefix("| `")?.split_once('`')).collect();
    let sources = sources(".rs");
    let calls = sources.values().flat_map(|source| source.split("Problem::wrong_state(").skip(1));
    let mut used: BTreeSet<_> = calls.filter_map(literal).collect();
    used.extend(domain::Obstacle::ALL.iter().map(|obstacle| obstacle.reason()));
    for entry in marquee::problem_codes().all().iter().filter(|entry| entry.statuses.contains(&503)) {
        let reason = common::problem::reason_of_unavailable(entry.code);
        assert!(reason == "outage" || rows[reason].contains(&format!("`{}`", entry.code)), "{}", entry.code);
        used.insert(reason);
    }
    let listed: BTreeSet<_> = rows.into_keys().collect();
    let differing = Vec::from_iter(used.symmetric_difference(&listed));
    assert!(differing.is_empty(), "reasons.md and the sources differ in {differing:?}");
}

#[test]
fn codes_in_variables_are_found() {
    let source = r#"
        let code = match refused { A => "a-code", B => return Problem::not_found("show"), _ => "other" };
        Problem::conflict(code, detail)
        let code = if up { "one" } else { "two" };
        Problem::unavailable(code, detail, 2)
        Self::new(http::StatusCode::GONE, "gone", "it is over")
        Problem::conflict(argument, detail)"#;
    let (codes, unclear) = codes(source);
    assert_eq!(Vec::from_iter(codes), ["a-code", "gone", "one", "other", "two"]);
    assert_eq!(unclear, ["conflict(argument, detail)"]);
}

#[test]
fn every_code_stands_once_and_is_complete() {
    let catalogue = marquee::problem_codes();
    for pair in catalogue.all().windows(2) {
        assert!(pair[0].code < pair[1].code, "`{}` stands in two lists", pair[0].code);
    }
    for entry in catalogue.all() {
        assert!(entry.code.bytes().all(|b| b.is_ascii_lowercase() || b == b'-'), "{}", entry.code);
        assert!(entry.statuses.iter().all(|status| (400..600).contains(status)), "{}", entry.code);
        for text in [entry.cause, entry.remedy] {
            assert!(text.ends_with('.') && text.len() > 10, "{}: {text}", entry.code);
        }
    }
}
