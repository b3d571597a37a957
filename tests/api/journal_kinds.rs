//! Few places may ask for a journal's kind, because each is one that a new kind can be forgotten in. What differs by kind
//! belongs in a method of `Aggregate`, or behind a typed id.

use std::collections::BTreeSet;

use crate::problem_codes::sources;

const MAX_PLACES: usize = 25;
const ACCESSORS: [&str; 5] = ["as_show", "as_day", "as_book", "as_records", "into_show"];
const VARIANTS: [&str; 4] = ["Show(", "Day(", "Book(", "Records("];

fn uses_accessor(line: &str) -> bool {
    ACCESSORS.iter().any(|name| line.contains(&format!(".{name}(")) || line.contains(&format!("::{name}")))
        || line.contains("is_business_day(")
        || ["Show", "Day", "GiftBook"].iter().any(|kind| line.contains(&format!("narrow::<{kind}>")))
}

fn has_pattern(line: &str) -> bool {
    // A variant to the right of these signs is a value.
    let left = [" =>", " = "].iter().find_map(|sign| line.split_once(sign)).map_or("", |(left, _)| left);
    let is_test = ["matches!(", "if let ", "&& let ", "==", "!="].iter().any(|sign| line.contains(sign));
    let pattern = if is_test { line } else { left };
    let names = |name| VARIANTS.iter().any(|variant| pattern.contains(&format!("{name}::{variant}")));
    names("JournalKind") || names("JournalState")
}

/// The numbers of the lines that ask. A `match` that names all kinds counts once, because the compiler checks it.
fn places(source: &str) -> BTreeSet<usize> {
    let lines: Vec<&str> = source.lines().map(|line| line.split("//").next().unwrap()).collect();
    let indent = |at: usize| lines[at].find(|c| c != ' ').unwrap_or(usize::MAX);
    let exhaustive_match = |arm: usize| {
        let start = (0..arm).rfind(|at| indent(*at) < indent(arm))?;
        let end = (arm..lines.len()).find(|at| indent(*at) < indent(arm))?;
        let body = lines[start..end].concat();
        (lines[start].contains("match ") && VARIANTS.iter().all(|variant| body.contains(variant)))
            .then_some(start)
    };
    let patterns =
        (0..lines.len()).filter(|at| has_pattern(lines[*at])).map(|at| exhaustive_match(at).unwrap_or(at));
    (0..lines.len()).filter(|at| uses_accessor(lines[*at])).chain(patterns).map(|at| at + 1).collect()
}

#[test]
fn few_places_ask_for_the_kind_of_a_journal() {
    let mut found = Vec::new();
    for (path, source) in sources(".rs").into_iter().chain(sources(".sql")) {
        let path = path.strip_prefix(crate::ROOT).unwrap().display().to_string();
        if !["migrations/", "regional/sim/", "/testing"].iter().any(|part| path.contains(part)) {
            found.extend(places(&source).iter().map(|line| format!("{path}:{line}")));
        }
    }
    assert!((1..=MAX_PLACES).contains(&found.len()), "{} places: {found:#?}", found.len());
}

#[test]
fn only_an_exhaustive_match_counts_once() {
    let source = "\
match id.kind() {
    JournalKind::Show(_) => 1,
    JournalKind::Day(_) | JournalKind::Book(_) | JournalKind::Records(_) => 2,
}
match state {
    JournalState::Show(_) => 1,
    JournalState::Day(_) => 2,
    _ => JournalKind::Show(id),
}
let show = state.as_show();
let lead = if let JournalKind::Day(_) = id.kind() { 1 } else { 0 };";
    assert_eq!(places(source), [1, 6, 7, 10, 11].into());
}
