//! A show's age rating, version and attributes in words, for printed tickets and mails.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use figment::Figment;
use figment::providers::{Format, Toml};
use serde::Deserialize;

use crate::language::Translations;
use crate::proto::notices::ShowFacts;

/// `texts/show_facts.toml` describes them.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Texts {
    age_rating: String,
    audio: String,
    subtitles: String,
    attributes: BTreeMap<String, String>,
}

static TEXTS: LazyLock<Translations<Texts>> = LazyLock::new(|| {
    let texts = Figment::from(Toml::string(include_str!("../texts/show_facts.toml"))).extract();
    Translations::new(texts.expect("a test reads the same constant"))
});

/// The name of each language in the others; `gateway/web/dev/locale-data.ts` writes them.
static LANGUAGES: LazyLock<BTreeMap<String, BTreeMap<String, String>>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../texts/languages.json")).expect("a test reads the same constant")
});

/// An unknown language keeps its tag.
fn language_name(tag: &str, reader: &str) -> String {
    let names = LANGUAGES.get(&tag.split('-').next().unwrap_or_default().to_ascii_lowercase());
    names.and_then(|names| names.get(reader)).cloned().unwrap_or_else(|| tag.to_uppercase())
}

impl ShowFacts {
    /// Everything but the note, in the language of this tag. Empty if there is nothing to say.
    pub fn line(&self, language: &str) -> String {
        let english = TEXTS.english();
        let texts = TEXTS.find(language).unwrap_or(english);
        let stated = |text: &str, value: &str| (!value.is_empty()).then(|| text.replace("{}", value));
        let name = |code: &String| {
            texts.attributes.get(code).or(english.attributes.get(code)).unwrap_or(code).clone()
        };
        let mut parts = Vec::from_iter(stated(&texts.age_rating, &self.age_rating));
        parts.extend(self.attributes.iter().map(name));
        parts.extend(stated(&texts.audio, &language_name(&self.audio_language, TEXTS.tag_of(texts))));
        parts.extend(stated(&texts.subtitles, &language_name(&self.subtitle_language, TEXTS.tag_of(texts))));
        parts.join(", ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn known_attributes_are_translated_and_own_ones_stay() {
        let facts = ShowFacts {
            age_rating: "FSK 12".into(),
            attributes: ["imax", "audio_description", "Late night"].map(String::from).into(),
            subtitle_language: "de".into(),
            ..ShowFacts::default()
        };
        assert_eq!(
            facts.line("de-AT"),
            "Altersfreigabe: FSK 12, IMAX, Audiodeskription, Late night, Untertitel: Deutsch"
        );
        assert_eq!(
            facts.line("sv"),
            "Age rating: FSK 12, IMAX, Audio description, Late night, Subtitles: German"
        );
        assert_eq!(ShowFacts::default().line("en"), "");
    }
}
