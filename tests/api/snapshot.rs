//! Compares a result with a committed file.

use std::collections::HashSet;
use std::path::Path;

/// The most differing lines that a failure shows.
const MAX_LINES: usize = 200;

/// Asserts that the file, given from the root of the repository, equals `current` exactly, or rewrites it if
/// `UPDATE_SNAPSHOTS` is set.
pub fn compare(path: &str, current: &str) {
    let file = Path::new(crate::ROOT).join(path);
    let stored = std::fs::read_to_string(&file).unwrap_or_default();
    if stored == current {
        return;
    }
    if std::env::var_os("UPDATE_SNAPSHOTS").is_some() {
        std::fs::write(&file, current).unwrap();
        return;
    }
    let only_in = |sign: char, text: &str, other: &str| -> String {
        let other: HashSet<&str> = other.lines().collect();
        let lines = text.lines().filter(|line| !other.contains(line));
        lines.take(MAX_LINES).map(|line| format!("{sign} {line}\n")).collect()
    };
    let (removed, added) = (only_in('-', &stored, current), only_in('+', current, &stored));
    panic!("{path} differs from the current result; UPDATE_SNAPSHOTS=1 rewrites it:\n{removed}{added}");
}
