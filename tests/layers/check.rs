//! Checks that the modules of a crate form one order: each imports only those before it. Test code may import anything.
//!
//! An order lists modules, such as `app` or `sales/payments`, with spaces between them. Those joined by `+` may import each other.

use std::path::{Path, PathBuf};

pub fn assert_order(src: &Path, order: &str) {
    let mut found = Vec::new();
    for file in sources(src) {
        let path = file.strip_prefix(src).unwrap().to_str().unwrap();
        found.extend(faults(order, path, &std::fs::read_to_string(&file).unwrap()));
    }
    for (_, module) in modules(order) {
        if !src.join(module).is_dir() && !src.join(format!("{module}.rs")).is_file() {
            found.push(format!("layers.rs: there is no module `{module}`"));
        }
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

/// With their places in the order.
fn modules(order: &str) -> impl Iterator<Item = (usize, &str)> {
    order
        .split_whitespace()
        .enumerate()
        .flat_map(|(place, layer)| layer.split('+').map(move |module| (place, module)))
}

/// The faults of one file. `path` is relative to `src`.
fn faults(order: &str, path: &str, source: &str) -> Vec<String> {
    let own = path.trim_end_matches(".rs").trim_end_matches("/mod");
    if own.split('/').any(|part| part.ends_with("tests") || ["testing", "layers"].contains(&part)) {
        return Vec::new();
    }
    let is_within = |path: &str, folder: &str| Path::new(path).starts_with(folder);
    let module_of = |path: &str| modules(order).find(|(_, module)| is_within(path, module));
    // The file of a group counts as its last module.
    let last_of_group = || modules(order).filter(|(_, module)| is_within(module, own)).last();
    let Some((place, module)) = module_of(own).or_else(last_of_group) else {
        return vec![format!("{path}: add `{own}` to the order in layers.rs")];
    };
    // Through a path that is in no module, any module could be reached.
    let is_forbidden = |target: &String| module_of(target).is_none_or(|(other, _)| other > place);
    let fault = |target| {
        format!("{path}: `{module}` imports `{target}`, which does not stand before it in layers.rs")
    };
    imports(own, &without_comments_and_tests(source)).into_iter().filter(is_forbidden).map(fault).collect()
}

/// Relies on rustfmt: the closing brace of a file's test module is the first one at the start of a line.
fn without_comments_and_tests(source: &str) -> String {
    let code = match source.split_once("#[cfg(test)]\nmod tests {") {
        Some((before, rest)) => [before, rest.split_once("\n}").map_or("", |(_, after)| after)].concat(),
        None => source.to_owned(),
    };
    code.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

/// The paths within the crate that the code of the module `own` names.
fn imports(own: &str, code: &str) -> Vec<String> {
    let starts = code.match_indices("crate::").chain(code.match_indices("super::"));
    let mut found = Vec::new();
    for (at, _) in starts.filter(|(at, _)| !code[..*at].ends_with("::") && !code[..*at].ends_with("(in ")) {
        read_tree(own.split('/').collect(), &code[at..], &mut found);
    }
    found
}

/// Reads `a::b` or `a::{b, c::d}` at the start of `text`, and returns the rest.
fn read_tree<'a>(mut path: Vec<&'a str>, text: &'a str, found: &mut Vec<String>) -> &'a str {
    let mut text = text.trim_start();
    if text.starts_with('{') {
        while !text.starts_with('}') {
            text = read_tree(path.clone(), &text[1..], found).trim_start_matches(|c| !",}".contains(c));
        }
        return &text[1..];
    }
    let rest = text.trim_start_matches(|c: char| c.is_alphanumeric() || "_*".contains(c));
    match &text[..text.len() - rest.len()] {
        "" if !rest.starts_with('<') => return rest,
        "" | "self" => {}
        "crate" => path.clear(),
        "super" => path.truncate(path.len().saturating_sub(1)),
        name => path.push(name),
    }
    if let Some(tail) = rest.strip_prefix("::") {
        return read_tree(path, tail, found);
    }
    found.push(path.join("/"));
    rest
}

fn sources(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let files = entries.flat_map(|path| if path.is_dir() { sources(&path) } else { vec![path] });
    files.filter(|path| path.extension().is_some_and(|extension| extension == "rs")).collect()
}

#[test]
fn every_way_to_import_a_later_module_is_found() {
    let order = "app plan/halls+legacy/halls plan/shows payments";
    for (path, source, expected) in [
        ("app.rs", "use crate::payments::Payer;", "app.rs: `app` imports `payments/Payer`"),
        ("app.rs", "use super::payments;", "imports `payments`"),
        ("app.rs", "use crate::*;", "imports `*`"),
        ("app.rs", "use crate::run;", "imports `run`"),
        ("app.rs", "use crate::plan;", "imports `plan`"),
        ("plan/mod.rs", "pub use crate::payments;", "imports `payments`"),
        ("plan/halls/mod.rs", "use super::shows;", "imports `plan/shows`"),
        ("plan/halls/http.rs", "use super::super::shows;", "imports `plan/shows`"),
        ("plan/halls/http.rs", "fn f() { crate::plan::shows::g::<u8>() }", "imports `plan/shows/g`"),
        (
            "plan/halls/http.rs",
            "use crate::{\n    app::{App as A, b},\n    plan::{halls, shows},\n};",
            "imports `plan/shows`",
        ),
        (
            "plan/halls/http.rs",
            "#[cfg(test)]\nmod tests {\n}\nuse crate::plan::shows;",
            "imports `plan/shows`",
        ),
        ("plan/lottery/mod.rs", "", "add `plan/lottery`"),
    ] {
        let found = faults(order, path, source);
        assert!(matches!(&found[..], [fault] if fault.contains(expected)), "{source}: {found:?}");
    }
    for (path, source) in [
        (
            "plan/halls/http.rs",
            "use crate::{app, legacy::halls};\nuse super::store;\n/// [`crate::plan::shows`]",
        ),
        ("plan/halls/http.rs", "#[cfg(test)]\nmod tests {\n    use crate::plan::shows;\n}\n"),
        ("plan/halls/tests/layouts.rs", "use crate::plan::shows;"),
    ] {
        assert_eq!(faults(order, path, source), [""; 0], "{source}");
    }
}
