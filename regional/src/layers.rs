//! The order of this crate's modules, and the test that keeps it: a module imports only modules before it, so there is
//! no cycle, and no shared part imports a feature. Test code may import anything.
//!
//! To call a later module, add a method to `app::Hooks`, or have `wiring` put a value into `app::States`.

use std::path::{Path, PathBuf};

const SHARED: &str = "problems config providers projection_queue metrics origin outage contacts app stand_in commands forward record_kinds \
     feature audit creators journals";
const FEATURES: &str = "records companies movies cinemas brands restores rights halls price_cards shows seating programme hall_removal sales payments rebuild reports cashiers shifts reservations waiting \
                        exchanges gift_codes baskets gift_orders own_data tickets door imports guests devices operators notices events projection global_feed search_keys";
const TOP: &str = "means master_key wiring api service lib";
const TEST_CODE: [&str; 3] = ["tests", "testing", "layers"];

fn order() -> impl Iterator<Item = &'static str> {
    [SHARED, FEATURES, TOP].into_iter().flat_map(str::split_whitespace)
}

/// The faults of one file. `path` is relative to `src`.
fn faults(path: &str, source: &str) -> Vec<String> {
    let parts: Vec<&str> = path.trim_end_matches(".rs").split('/').collect();
    if parts.iter().any(|part| TEST_CODE.contains(part)) {
        return Vec::new();
    }
    let module = parts[0];
    if !order().any(|listed| listed == module) {
        return vec![format!("{path}: add `{module}` to the order in layers.rs")];
    }
    // A name that is no module is one of `lib.rs`, through which any module could be reached.
    let is_allowed =
        |name: &&str| *name == module || order().take_while(|m| *m != module).any(|m| m == *name);
    let code = without_comments_and_tests(source);
    let depth = parts.iter().filter(|part| **part != "mod").count();
    let roots = ["crate::".to_owned(), "super::".repeat(depth)];
    let imported = roots.iter().flat_map(|root| code.split(root.as_str()).skip(1)).flat_map(first_names);
    let fault =
        |name| format!("{path}: `{module}` imports `{name}`, which does not stand before it in layers.rs");
    imported.filter(|name| !is_allowed(name)).map(fault).collect()
}

/// Relies on rustfmt: the closing brace of a file's test module is the first one at the start of a line.
fn without_comments_and_tests(source: &str) -> String {
    let code = match source.split_once("#[cfg(test)]\nmod tests {") {
        Some((before, rest)) => [before, rest.split_once("\n}").map_or("", |(_, after)| after)].concat(),
        None => source.to_owned(),
    };
    code.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

/// The first name of the path at the start of `text`, or of each path of the list `{a::b, c::{d, e}}` there.
fn first_names(text: &str) -> Vec<&str> {
    fn name(text: &str) -> Option<&str> {
        let mut words = text.trim_start().split(|c: char| !c.is_alphanumeric() && !"_*".contains(c));
        words.next().filter(|word| !word.is_empty())
    }
    let mut names = Vec::from_iter(name(text));
    let mut depth = 0;
    for (at, c) in text.char_indices() {
        depth += i32::from(c == '{') - i32::from(c == '}');
        match (depth, c) {
            (..=0, _) => break,
            (1, '{' | ',') => names.extend(name(&text[at + 1..])),
            _ => {}
        }
    }
    names
}

fn sources(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let files = entries.flat_map(|path| if path.is_dir() { sources(&path) } else { vec![path] });
    files.filter(|path| path.extension().is_some_and(|extension| extension == "rs")).collect()
}

#[test]
fn modules_import_only_modules_before_them() {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut found = Vec::new();
    for file in sources(&src) {
        let path = file.strip_prefix(&src).unwrap().to_str().unwrap();
        found.extend(faults(path, &std::fs::read_to_string(&file).unwrap()));
    }
    let is_missing =
        |module: &&str| !src.join(module).is_dir() && !src.join(format!("{module}.rs")).is_file();
    found
        .extend(order().filter(is_missing).map(|module| format!("layers.rs: there is no module `{module}`")));
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

#[test]
fn every_way_to_import_a_later_module_is_found() {
    for (path, source, expected) in [
        ("app.rs", "use crate::sales::payments::Means;", "app.rs: `app` imports `payments`"),
        ("app.rs", "use super::payments;", "imports `payments`"),
        ("app.rs", "use crate::*;", "imports `*`"),
        ("app.rs", "use crate::run;", "imports `run`"),
        ("halls/mod.rs", "use super::shows;", "imports `shows`"),
        ("halls/http.rs", "use super::super::shows;", "imports `shows`"),
        ("halls/http.rs", "fn f() { crate::catalogue::shows::g() }", "imports `shows`"),
        ("halls/http.rs", "use crate::{\n    app::{App, db_failed},\n    shows,\n};", "imports `shows`"),
        ("halls/http.rs", "#[cfg(test)]\nmod tests {\n}\nuse crate::catalogue::shows;", "imports `shows`"),
        ("lottery/mod.rs", "", "add `lottery`"),
    ] {
        let found = faults(path, source);
        assert!(matches!(&found[..], [fault] if fault.contains(expected)), "{source}: {found:?}");
    }
    for (path, source) in [
        (
            "halls/http.rs",
            "use crate::{app, cinemas, halls};\nuse super::store;\n/// [`crate::catalogue::shows`]",
        ),
        ("halls/http.rs", "#[cfg(test)]\nmod tests {\n    use crate::catalogue::shows;\n}\n"),
        ("halls/tests/layouts.rs", "use crate::catalogue::shows;"),
    ] {
        assert_eq!(faults(path, source), [""; 0], "{source}");
    }
}
