//! The page of settings has every setting with its default, and the example for one server is valid.

use std::collections::BTreeMap;
use std::fs;

use common::config::Config;
use serde_json::{Value, json};

use crate::repository::PAGES;
use crate::{assert_none, differences};

const PAGE: &str = "docs/reference/settings.md";
const EXAMPLE: &str = "docs/operating/services.md";

/// Each setting by its name on the page, with its value as the page writes it. An empty value is `None`.
type Settings = BTreeMap<String, Option<String>>;

fn flatten(name: &str, value: &Value, into: &mut Settings) {
    let text = match value {
        Value::Object(rate) if rate.contains_key("per_sec") => {
            Some(format!("{}/{}", rate["per_sec"], rate["burst"]))
        }
        Value::Object(table) if !table.is_empty() => {
            for (key, value) in table {
                flatten(format!("{name}.{key}").trim_start_matches('.'), value, into);
            }
            return;
        }
        Value::Array(list) if list.first().is_some_and(Value::is_object) => {
            return flatten(&format!("{name}[]"), &list[0], into);
        }
        Value::Array(list) if !list.is_empty() => Some(format!("`{value}`")),
        Value::String(text) if !text.is_empty() => Some(format!("`{text}`")),
        Value::Bool(_) | Value::Number(_) => Some(value.to_string()),
        _ => None,
    };
    into.insert(name.to_owned(), text);
}

fn settings(config: &impl serde::Serialize) -> Settings {
    let mut settings = Settings::new();
    flatten("", &serde_json::to_value(config).unwrap(), &mut settings);
    settings
}

/// Compares the page's sections with a service. `optional` has a value for each setting that the defaults omit: the
/// fields of lists and maps, and options.
#[track_caller]
fn compare<C: Config>(sections: &[&str], optional: Value) {
    let defaults = settings(&C::default());
    let all = settings(&serde_json::from_value::<C>(optional).unwrap());
    let mut listed = Vec::new();
    let mut faults = Vec::new();
    for row in PAGES[PAGE].rows.iter().filter(|row| sections.contains(&row.section.as_str())) {
        // One value stands for all settings of its row.
        for (name, stated) in row.names(0).zip(row.cells[1].split(", ").cycle()) {
            match defaults.get(&name).and_then(Option::as_deref) {
                Some(default) if default != stated => {
                    faults.push(format!("{PAGE}: `{name}` defaults to {default}"))
                }
                None if !["none", "required"].contains(&stated) => {
                    faults.push(format!("{PAGE}: `{name}` has no default"));
                }
                _ => {}
            }
            listed.push(name);
        }
    }
    assert_none([faults, differences(PAGE, &listed, &all.into_keys().collect())].concat());
}

#[test]
fn of_global() {
    compare::<global::Config>(&["All services", "All but raft", "global"], json!({}));
}

#[test]
fn of_regional() {
    let optional = json!({"payments": {"stripe": {"accounts": {"NAME": {}}}}});
    compare::<regional::Config>(&["All services", "All but raft", "regional"], optional);
}

#[test]
fn of_the_gateway() {
    let region = json!({
        "name": "eu", "display_name": "", "gateway_url": "", "regional_url": "", "latitude": 0, "longitude": 0,
    });
    compare::<gateway::Config>(&["All services", "All but raft", "gateway"], json!({"regions": [region]}));
}

#[test]
fn of_raft() {
    let optional = json!({"peers": [{"id": 1, "region": "eu", "url": ""}], "initial_version": 1});
    compare::<raft::Config>(&["All services", "raft"], optional);
}

/// What a service would reject or ignore in its file of the example.
fn faults_of_example<C: Config>(service: &str, secrets: &str) -> Vec<String> {
    let title = format!("# {service}.toml");
    let (_, text) = PAGES[EXAMPLE].blocks.iter().find(|(_, text)| text.starts_with(&title)).expect(&title);
    let text = text.replace("/etc/marquee", secrets);
    let config: C = toml::from_str(&text).unwrap();
    let known = settings(&config);
    let written = settings(&toml::from_str::<toml::Table>(&text).unwrap());
    let ignored = written.into_keys().filter(|name| !known.contains_key(name));
    let faults = ignored.map(|name| format!("`{name}` is no setting")).chain(config.problems());
    faults.map(|fault| format!("{EXAMPLE}: {service}: {fault}")).collect()
}

#[test]
fn the_example_for_one_server_is_valid() {
    let folder = tempfile::tempdir().unwrap();
    for (name, value) in [
        ("global-postgres", "postgres://127.0.0.1/global"),
        ("regional-postgres", "postgres://127.0.0.1/regional"),
        ("redis", "redis://127.0.0.1"),
        ("smtp", "smtps://127.0.0.1"),
        ("global-key", "the key of the example's global"),
        ("regional-key", "the key of the example's region"),
        ("admin", "seven green lamps"),
        ("stripe-key", "sk_test_example"),
        ("stripe-webhook", "whsec_example"),
    ] {
        fs::write(folder.path().join(name), value).unwrap();
    }
    let secrets = folder.path().to_str().unwrap();
    let faults = [
        faults_of_example::<global::Config>("global", secrets),
        faults_of_example::<raft::Config>("raft", secrets),
        faults_of_example::<regional::Config>("regional", secrets),
        faults_of_example::<gateway::Config>("gateway", secrets),
    ];
    assert_none(faults.concat());
}
