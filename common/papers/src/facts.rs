//! A show's age rating, version and attributes in words, for printed tickets and mails.

use common::proto::notices::ShowFacts;
use locales::Locale;

/// Everything but the note. Empty if there is nothing to say.
pub fn line(facts: &ShowFacts, locale: Locale) -> String {
    let stated = |id, name: &str| (!name.is_empty()).then(|| locale.format(id, &[("name", name)]));
    let attribute = |code: &String| locale.name("attribute", code).unwrap_or_else(|| code.clone());
    let mut parts = Vec::from_iter(stated("facts.age_rating", &facts.age_rating));
    parts.extend(facts.attributes.iter().map(attribute));
    parts.extend(stated("facts.audio", &language_name(&facts.audio_language, locale)));
    parts.extend(stated("facts.subtitles", &language_name(&facts.subtitle_language, locale)));
    parts.join(", ")
}

/// An unknown language keeps its tag.
fn language_name(tag: &str, locale: Locale) -> String {
    let language = tag.split('-').next().unwrap_or_default().to_ascii_lowercase();
    locale.name("language", &language).unwrap_or_else(|| tag.to_uppercase())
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
            line(&facts, Locale::negotiate(["de-AT"])),
            "Altersfreigabe: FSK 12, IMAX, Audiodeskription, Late night, Untertitel: Deutsch"
        );
        assert_eq!(
            line(&facts, Locale::negotiate(["sv"])),
            "Age rating: FSK 12, IMAX, Audio description, Late night, Subtitles: German"
        );
        assert_eq!(line(&ShowFacts::default(), Locale::negotiate(["en"])), "");
    }
}
