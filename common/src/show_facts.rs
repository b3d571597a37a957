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
        parts.extend(stated(&texts.audio, &self.audio_language.to_uppercase()));
        parts.extend(stated(&texts.subtitles, &self.subtitle_language.to_uppercase()));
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
            "Altersfreigabe: FSK 12, IMAX, Audiodeskription, Late night, Untertitel: DE"
        );
        assert_eq!(
            facts.line("sv"),
            "Age rating: FSK 12, IMAX, Audio description, Late night, Subtitles: DE"
        );
        assert_eq!(ShowFacts::default().line("en"), "");
    }
}
