//! Loads configuration: defaults, overridden by a TOML file, overridden by the environment (prefix
//! `MARQUEE_`, `__` between levels: `MARQUEE_POSTGRES__URL`). It is checked at start, and all invalid fields
//! are reported together. An unknown setting is an error where its table denies unknown fields, and a warning
//! elsewhere, because files with such settings must continue to work.

use std::path::Path;

use figment::Figment;
use figment::providers::{Env, Format, Serialized, Toml};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};

pub use crate::secret::Secret;

/// The problems of a configuration, one line each.
#[derive(Debug, thiserror::Error)]
#[error("the configuration is invalid:\n{}", .0.iter().map(|e| format!("  - {e}")).collect::<Vec<_>>().join("\n"))]
pub struct ConfigErrors(pub Vec<String>);

pub trait Config: Default + Serialize + DeserializeOwned {
    /// One line for each field with an invalid value.
    fn problems(&self) -> Vec<String>;
}

/// A configuration, and the names of the settings that it ignores.
pub struct Loaded<C> {
    pub config: C,
    pub unknown: Vec<String>,
}

impl<'de, C: Deserialize<'de>> Deserialize<'de> for Loaded<C> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut unknown = Vec::new();
        // The path has a `?` for each `Option` on the way.
        let note = |path: serde_ignored::Path<'_>| unknown.push(path.to_string().replace(".?", ""));
        let config = serde_ignored::deserialize(deserializer, note)?;
        Ok(Self { config, unknown })
    }
}

/// For commands that need only a few of a service's settings.
pub fn load<C: Config>(file: Option<&Path>) -> Result<C, ConfigErrors> {
    read(file).map(|loaded| loaded.config)
}

/// Variables of the command line and the clock, which a shell may still export when it starts a service.
const OTHER_VARIABLES: [&str; 11] = [
    "clock_lag_file",
    "clock_offset_secs",
    "data",
    "otp",
    "password",
    "postgres_bin",
    "postgres_url",
    "stripe_key",
    "stripe_webhook_secret",
    "token",
    "username",
];

fn environment(defaults: &Figment) -> Env {
    let ignored: Vec<&str> = OTHER_VARIABLES.into_iter().filter(|name| !defaults.contains(name)).collect();
    Env::prefixed("MARQUEE_").ignore(&ignored).split("__")
}

fn variable_of(setting: &str) -> String {
    format!("MARQUEE_{}", setting.replace('.', "__").to_uppercase())
}

/// The variables of the environment that replace a setting of the file.
pub fn overriding_variables(file: &Path) -> Vec<String> {
    let file = Figment::from(Toml::file_exact(file));
    let environment = environment(&file);
    let names = environment.iter().filter(|(name, _)| file.contains(name.as_str()));
    names.map(|(name, _)| variable_of(name.as_str())).collect()
}

pub fn read<C: Config>(file: Option<&Path>) -> Result<Loaded<C>, ConfigErrors> {
    let mut figment = Figment::from(Serialized::defaults(C::default()));
    let environment = environment(&figment);
    if let Some(path) = file {
        if !path.is_file() {
            return Err(ConfigErrors(vec![format!("{}: no such file", path.display())]));
        }
        figment = figment.merge(Toml::file_exact(path));
    }
    extract(&figment.merge(&environment)).map_err(|ConfigErrors(mut problems)| {
        for (name, _) in environment.iter() {
            for problem in problems.iter_mut().filter(|problem| problem.starts_with(&format!("`{name}`"))) {
                problem.push_str(&format!(" (from {} in the environment)", variable_of(name.as_str())));
            }
        }
        ConfigErrors(problems)
    })
}

/// Reads a table of settings. It ignores the environment, and rejects all unknown settings.
pub fn from_table<C: Config>(table: &impl Serialize) -> Result<C, ConfigErrors> {
    let defaults = Figment::from(Serialized::defaults(C::default()));
    let figment = defaults.merge(Serialized::defaults(table));
    let Loaded { config, unknown } = extract(&figment)?;
    if unknown.is_empty() {
        return Ok(config);
    }
    Err(ConfigErrors(unknown.iter().map(|name| not_known(name)).collect()))
}

fn extract<C: Config>(figment: &Figment) -> Result<Loaded<C>, ConfigErrors> {
    // Figment's own message may quote the value, which may be a secret.
    let invalid = |errors: figment::Error| ConfigErrors(errors.into_iter().map(|e| describe(&e)).collect());
    // `Figment::extract` would compile each table of settings for several deserializers, for features that we do not use.
    let loaded: Loaded<C> = figment.find_value("").map_err(invalid)?.deserialize().map_err(invalid)?;
    let mut problems = loaded.config.problems();
    if problems.is_empty() {
        return Ok(loaded);
    }
    // A misspelt name may be why a setting is missing.
    problems.extend(loaded.unknown.iter().map(|name| not_known(name)));
    Err(ConfigErrors(problems))
}

fn not_known(name: &str) -> String {
    format!("`{name}` is not a known setting")
}

fn describe(error: &figment::Error) -> String {
    use figment::error::Kind;
    let field = error.path.join(".");
    match &error.kind {
        Kind::MissingField(name) => format!("`{name}` is missing"),
        Kind::UnknownField(name, _) if field.ends_with(name.as_str()) => not_known(&field),
        Kind::UnknownField(name, _) => not_known(name),
        Kind::UnknownVariant(_, valid) => format!("`{field}` must be one of: {}", valid.join(", ")),
        Kind::InvalidType(found, wanted) => {
            format!(
                "`{field}` has the wrong type: expected {}{}",
                in_plain_words(wanted),
                advice_on_quotes(found, wanted)
            )
        }
        Kind::InvalidValue(_, wanted) => {
            format!("`{field}` has an invalid value: expected {}", in_plain_words(wanted))
        }
        Kind::Message(message) => format!("`{field}`: {message}"),
        _ => format!("`{field}` cannot be read"),
    }
}

/// Serde names Rust's types.
fn in_plain_words(wanted: &str) -> String {
    let least = u8::from(wanted.starts_with("a nonzero "));
    match wanted.trim_start_matches("a nonzero ") {
        "u8" => format!("a whole number from {least} to {}", u8::MAX),
        "u16" => format!("a whole number from {least} to {}", u16::MAX),
        "u32" => format!("a whole number from {least} to {}", u32::MAX),
        "u64" | "usize" => format!("a whole number of at least {least}"),
        "i16" | "i32" | "i64" => "a whole number".into(),
        "f32" | "f64" => "a number".into(),
        "a boolean" => "true or false".into(),
        "a sequence" => "a list in square brackets".into(),
        other if other == "a map" || other.starts_with("struct ") => "a table of settings".into(),
        other => other.into(),
    }
}

fn advice_on_quotes(found: &figment::error::Actual, wanted: &str) -> &'static str {
    match found {
        figment::error::Actual::Str(_)
            if wanted == "a boolean" || in_plain_words(wanted).contains("number") =>
        {
            ", without quotes"
        }
        _ if wanted.ends_with("string") => ", in quotes",
        _ => "",
    }
}

/// The values of a setting that also exists as a list, such as `global_url` and `global_urls`. The list wins.
pub fn one_or_list<'a>(one: &'a str, list: &'a [String]) -> Vec<&'a str> {
    if list.is_empty() { vec![one] } else { list.iter().map(String::as_str).collect() }
}

/// Checks that every service needs.
pub mod check {
    /// The remedy for a URL with a password that does not parse.
    pub const ESCAPING: &str =
        "in the user and the password, write # as %23, / as %2F, ? as %3F, @ as %40 and % as %25";

    /// Each address delays the attempt at the next one.
    const MAX_URLS: usize = 16;

    /// For [`super::one_or_list`]. The list's name is `field` with an `s`.
    pub fn url_or_list(problems: &mut Vec<String>, field: &str, one: &str, list: &[String]) {
        if list.is_empty() {
            url(problems, field, one);
        }
        if list.len() > MAX_URLS {
            problems.push(format!("`{field}s` must have at most {MAX_URLS} entries"));
        }
        for (i, value) in list.iter().enumerate() {
            url(problems, &format!("{field}s[{i}]"), value);
        }
    }

    pub fn required(problems: &mut Vec<String>, field: &str, value: &str) {
        if value.trim().is_empty() {
            problems.push(format!("`{field}` is required"));
        }
    }

    pub fn url(problems: &mut Vec<String>, field: &str, value: &str) {
        match value.parse::<http::Uri>() {
            Ok(uri) if uri.scheme().is_some() && uri.host().is_some() => {}
            _ => problems.push(format!("`{field}` must be a URL such as http://host:port")),
        }
    }

    pub fn socket(problems: &mut Vec<String>, field: &str, value: &str) {
        if value.parse::<std::net::SocketAddr>().is_err() {
            problems.push(format!("`{field}` must be an address such as 127.0.0.1:8080"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, Default, Serialize, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Sample {
        listen: String,
        limit: u32,
        password: Secret,
    }

    impl Config for Sample {
        fn problems(&self) -> Vec<String> {
            let mut problems = Vec::new();
            check::socket(&mut problems, "listen", &self.listen);
            check::required(&mut problems, "password", self.password.reveal());
            problems
        }
    }

    #[test]
    fn all_invalid_fields_are_named_and_no_secret_is_printed() {
        let error = load::<Sample>(None).unwrap_err().to_string();
        assert!(error.contains("`listen`") && error.contains("`password`"), "{error}");
        assert_eq!(format!("{:?}", Secret::new("hunter2")), "(secret)");
    }

    #[test]
    fn a_list_replaces_the_single_url() {
        let problems = |one: &str, list: &[String]| {
            let mut problems = Vec::new();
            check::url_or_list(&mut problems, "url", one, list);
            problems.join("\n")
        };
        let list = ["http://a".to_owned(), "b".to_owned()];
        assert_eq!(one_or_list("http://c", &[]), ["http://c"]);
        assert_eq!(one_or_list("http://c", &list), ["http://a", "b"]);
        assert_eq!(problems("", &list[..1]), "");
        assert!(problems("", &[]).starts_with("`url` "));
        assert!(problems("http://c", &list).starts_with("`urls[1]` "));
        assert!(problems("", &vec![list[0].clone(); 17]).contains("at most 16"));
    }
}
