use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};

use super::*;

/// Each use of a variable in the text. Those in the plural forms of a selection count once.
fn variables(pattern: &Pattern<&'static str>) -> Vec<&'static str> {
    let variable = |expression: &InlineExpression<&'static str>| match expression {
        InlineExpression::VariableReference { id } => Some(id.name),
        InlineExpression::StringLiteral { .. } => None,
        other => panic!("cannot tell the variables of {other:?}"),
    };
    let mut names = Vec::new();
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else { continue };
        match expression {
            Expression::Inline(inline) => names.extend(variable(inline)),
            Expression::Select { selector, variants } => {
                let in_forms = variants.iter().flat_map(|form| variables(&form.value));
                names.extend(in_forms.chain(variable(selector)).collect::<BTreeSet<_>>());
            }
        }
    }
    names.sort_unstable();
    names
}

/// The variables of each text, by its id.
fn texts(source: &'static str) -> BTreeMap<String, Vec<&'static str>> {
    let resource = fluent_syntax::parser::parse(source).map_err(|(_, errors)| errors);
    let mut texts = BTreeMap::new();
    for entry in resource.unwrap().body {
        let Entry::Message(message) = entry else { continue };
        let name = message.id.name;
        texts.extend(message.value.map(|value| (name.to_owned(), variables(&value))));
        for attribute in message.attributes {
            let id = format!("{name}.{}", attribute.id.name);
            assert_eq!(texts.insert(id.clone(), variables(&attribute.value)), None, "{id} exists twice");
        }
    }
    texts
}

#[test]
fn every_language_has_every_text_with_the_same_variables() {
    let english = texts(CATALOGUES[0].source.strip_suffix(include_str!("../en/pages.ftl")).unwrap());
    for locale in Locale::all().skip(1) {
        let translated = texts(CATALOGUES[locale.0].source);
        for id in english.keys().chain(translated.keys()) {
            assert_eq!(translated.get(id), english.get(id), "{id} in {}", locale.tag());
        }
    }
}

#[test]
fn every_text_renders_without_braces_or_isolation_marks() {
    for locale in Locale::all() {
        for (id, variables) in texts(CATALOGUES[locale.0].source) {
            let values: Vec<_> = variables.iter().map(|name| (*name, "x")).collect();
            let text = locale.plural(&id, 2, &values);
            assert!(!text.is_empty() && !text.contains(['{', '}', '\u{2068}', '\u{2069}']), "{id}: {text}");
        }
    }
}

#[test]
fn every_folder_is_a_listed_language() {
    let folders = std::fs::read_dir(".").unwrap().map(Result::unwrap).filter(|entry| entry.path().is_dir());
    let names: BTreeSet<_> = folders.map(|entry| entry.file_name().into_string().unwrap()).collect();
    assert_eq!(names, Locale::all().map(Locale::tag).chain(["src"]).map(String::from).collect());
}

#[test]
fn a_language_without_translation_gets_english() {
    let subject = |tags: &[&str]| Locale::negotiate(tags.iter().copied()).text("order_confirmed.subject");
    assert_eq!(subject(&["de-AT"]), "Ihre Tickets");
    assert_eq!(subject(&["DE"]), "Ihre Tickets");
    assert_eq!(subject(&["pl-PL"]), "Twoje bilety");
    assert_eq!(subject(&["cs", "de"]), "Ihre Tickets");
    assert_eq!(subject(&["cs"]), "Your tickets");
    assert_eq!(subject(&[]), "Your tickets");
    assert_eq!(["DE-at", "cs"].map(|tag| Locale::find(tag).map(Locale::tag)), [Some("de"), None]);
}

#[test]
fn values_are_inserted_once_and_unchanged() {
    let values = [("from", "{ $to } <b> {"), ("to", "007.50")];
    assert_eq!(Locale::default().format("distributor_return.period", &values), "{ $to } <b> { to 007.50");
    assert_eq!(Locale::default().plural("parts.places", 12_345, &[]), "12345 x free seating");
}

#[test]
fn a_cinemas_own_code_reaches_no_other_text() {
    let name = |code| Locale::default().name("category", code);
    assert_eq!(name("child").as_deref(), Some("Child"));
    for code in ["", "Child", "child.", "child.subject", "verify.body", "{ verify.body }"] {
        assert_eq!(name(code), None, "{code}");
    }
}

#[test]
fn counts_select_the_plural_forms_of_the_language() {
    let labels = [1, 2].map(|count| Locale::negotiate(["de"]).plural("ticket.seats", count, &[]));
    assert_eq!(labels, ["Platz", "Plätze"]);
    let source = "tickets = { $count ->\n [one] bilet\n [few] bilety\n *[many] biletów\n }";
    let polish = Catalogue { tag: "pl", source, bundle: OnceLock::new() };
    let form = |count: u32| polish.render("tickets", &FluentArgs::from_iter([("count", count)])).unwrap();
    assert_eq!([1, 3, 5, 12, 22].map(form), ["bilet", "bilety", "biletów", "biletów", "bilety"]);
}

fn rust_sources(path: &Path) -> Vec<String> {
    match std::fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| rust_sources(&entry.unwrap().path())).collect(),
        Err(_) if path.extension().is_some_and(|ending| ending == "rs") => {
            vec![std::fs::read_to_string(path).unwrap()]
        }
        Err(_) => Vec::new(),
    }
}

/// The compiler cannot check ids, and no other test reaches every branch that chooses one.
#[test]
fn every_attribute_that_the_code_names_exists() {
    let english = texts(CATALOGUES[0].source);
    let messages: BTreeSet<_> = english.keys().filter_map(|id| Some(id.split_once('.')?.0)).collect();
    let is_id = |text: &&str| text.split_once('.').is_some_and(|(message, _)| messages.contains(message));
    for folder in ["../common/papers/src", "../gateway/src", "../global/src", "../regional/src"] {
        let mut sources = rust_sources(Path::new(folder));
        sources.retain(|source| source.contains("locale.") || source.contains("Locale"));
        assert!(!sources.is_empty(), "{folder}");
        for id in sources.iter().flat_map(|source| source.split('"')).filter(is_id) {
            assert!(id.contains('{') || english.contains_key(id), "{folder} names `{id}`");
        }
    }
}
