//! Included by the tests of `domain` and `replication`: checks that their source files stay free of I/O,
//! clocks, randomness and async code.

/// Panics if a source file in `folder` contains a forbidden word: one of the list below, or one of `more`.
/// Returns the number of files checked.
pub fn assert_pure(folder: &str, more: &[&str]) -> usize {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let mut read = 0;
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.extension().is_none_or(|e| e != "rs") || path.ends_with("tests.rs") {
            continue;
        }
        let text = std::fs::read_to_string(&path).unwrap();
        let code: String =
            text.lines().filter(|l| !l.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n");
        let always =
            ["async", ".await", "tokio", "::now(", "Instant", "SystemTime", "rand::", "std::fs", "std::net"];
        for word in always.iter().chain(more) {
            assert!(!code.contains(word), "{} contains `{word}`", path.display());
        }
        read += 1;
    }
    read
}
