//! Chooses among the builds of a page: `home.html` is English, `de/home.html` German.

use std::collections::HashMap;

use http::{HeaderMap, HeaderValue, header};

use crate::sessions::cookie;

/// The headers that select a page's bytes.
pub const VARY: HeaderValue = HeaderValue::from_static("accept-encoding, accept-language, cookie");

/// The name and content of the page in the language that the visitor has chosen, else in the first of the browser's
/// languages in which it exists, else in English.
pub fn choose<'a, T>(
    builds: &'a HashMap<&'static str, T>,
    page: &str,
    request: &HeaderMap,
) -> Option<(&'static str, &'a T)> {
    let chosen = cookie(request, "language");
    let accepted = request.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
    let accepted = accepted.into_iter().flat_map(common::language::accepted);
    chosen.into_iter().chain(accepted).chain(["en"]).find_map(|tag| {
        let name = match tag.split('-').next()?.to_ascii_lowercase().as_str() {
            "en" => page.to_owned(),
            language => format!("{language}/{page}"),
        };
        builds.get_key_value(name.as_str()).map(|(name, build)| (*name, build))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_choice_comes_before_the_languages_of_the_browser() {
        let builds = ["home", "de/home", "pl/home", "till", "de/till"].map(|name| (name, ())).into();
        for (page, cookie, accepted, expected) in [
            ("home", "", "", "home"),
            ("home", "", "it, PL-pl;q=0.8, de;q=0.5", "pl/home"),
            ("home", "", "en-GB, de", "home"),
            ("home", "a=b; language=de", "pl", "de/home"),
            ("home", "language=en", "pl", "home"),
            ("home", "language=../x; my_language=de", "it", "home"),
            ("till", "language=pl", "pl, de", "de/till"),
        ] {
            let request = [(header::COOKIE, cookie), (header::ACCEPT_LANGUAGE, accepted)]
                .map(|(name, value)| (name, HeaderValue::from_static(value)));
            assert_eq!(choose(&builds, page, &request.into_iter().collect()).unwrap().0, expected);
        }
    }
}
