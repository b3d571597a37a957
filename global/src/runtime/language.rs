//! The language that is stored with a new account.

use common::language::accepted;
use locales::Locale;

/// The language that an `Accept-Language` header prefers: the first with a translation, else the first.
pub fn preferred(header: &str) -> Option<String> {
    let tags = accepted(header);
    let best = tags.iter().find(|tag| Locale::find(tag).is_some()).or_else(|| tags.first())?;
    Some((*best).to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translated_language_is_preferred() {
        for (header, expected) in [
            ("de-DE,de;q=0.9,en;q=0.8", Some("de-DE")),
            ("cs,en;q=0.1", Some("en")),
            ("cs, sk", Some("cs")),
            ("*", None),
        ] {
            assert_eq!(preferred(header).as_deref(), expected, "{header}");
        }
    }
}
