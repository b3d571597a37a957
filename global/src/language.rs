//! The texts of mails and text messages in the languages of `texts/*.toml`.
//!
//! To add a language, add its file and its line in [`SOURCES`]. A text that a translation lacks is sent in English; a
//! test reports it.

use std::sync::LazyLock;

use common::language::{Translations, accepted};
use serde::Deserialize;

const SOURCES: [(&str, &str); 6] = [
    ("en", include_str!("../texts/en.toml")),
    ("de", include_str!("../texts/de.toml")),
    ("fr", include_str!("../texts/fr.toml")),
    ("ja", include_str!("../texts/ja.toml")),
    ("pl", include_str!("../texts/pl.toml")),
    ("zh", include_str!("../texts/zh.toml")),
];

static TRANSLATIONS: LazyLock<Translations<Texts>> = LazyLock::new(|| {
    let parse = |(tag, source): (&str, &str)| match parse(source) {
        Ok(texts) => (tag.to_owned(), texts),
        Err(error) => panic!("texts/{tag}.toml: {error}"),
    };
    Translations::new(SOURCES.map(parse).into())
});

/// The texts of a translation, on top of the English ones.
fn parse(source: &str) -> Result<Texts, toml::de::Error> {
    let mut texts: toml::Table = toml::from_str(SOURCES[0].1)?;
    for (section, translated) in toml::from_str::<toml::Table>(source)? {
        match (texts.get_mut(&section), translated) {
            (Some(toml::Value::Table(texts)), toml::Value::Table(translated)) => texts.extend(translated),
            (_, translated) => {
                texts.insert(section, translated);
            }
        }
    }
    texts.try_into()
}

/// All texts in one language, with placeholders such as `{token}` for [`fill`].
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Texts {
    /// The format of a local time, for `strftime`.
    pub time: String,
    /// The format of a date, for `strftime`.
    pub date: String,
    pub verify: TokenMail,
    pub reset: TokenMail,
    pub invitation: TokenMail,
    pub password_changed: Mail,
    pub address_changed: Mail,
    pub second_factor_changed: Mail,
    pub owner_added: Mail,
    pub owner_removed: Mail,
    pub device_added: Mail,
    pub test_mail: Mail,
    pub health_alert: Mail,
    pub health_topics: std::collections::BTreeMap<String, String>,
    pub guest_links: LinksMail,
    pub phone_code: Message,
    pub order_confirmed: Notice,
    pub show_canceled: Notice,
    pub show_rescheduled: Notice,
    pub seats_moved: Notice,
    pub hall_changed: Notice,
    pub tickets_exchanged: Notice,
    pub order_canceled: Notice,
    pub order_refunded: Notice,
    pub refund_owed: Notice,
    pub seats_kept: Notice,
    pub seats_offered: Notice,
    pub seats_released: Notice,
    pub distributor_return: ReturnMail,
    pub gift_card: crate::gifts::GiftTexts,
    pub parts: Parts,
    pub details: Details,
    pub refunds: Refunds,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mail {
    pub subject: String,
    pub body: String,
}

/// `{access}` in the body is `link` or, without a page to link to, `code`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TokenMail {
    pub subject: String,
    pub body: String,
    pub link: String,
    pub code: String,
}

/// `{links}` in the body is `link` for each guest.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LinksMail {
    pub subject: String,
    pub body: String,
    pub link: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Message {
    pub message: String,
}

/// `{films}` in the body is the title and `figures` for each film.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReturnMail {
    pub subject: String,
    pub body: String,
    pub figures: String,
    /// Of more than one day.
    pub period: String,
}

/// A notice about an order, as a mail and as a text message.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Notice {
    pub subject: String,
    pub body: String,
    pub message: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Parts {
    pub previous_in_mail: String,
    pub previous_in_message: String,
    pub more_seats: String,
    pub new_time: String,
    pub places: String,
    pub wheelchair_places: String,
    pub total: String,
    pub tickets_link: String,
    pub reservation_link: String,
    pub tickets_in_account: String,
    pub tickets_at_cinema: String,
    pub tickets_attached: String,
    pub old_show: String,
}

/// What a change means for an order.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Details {
    pub items: String,
    pub refunded_items: String,
    pub paid: String,
    pub fee: String,
    pub no_refund: String,
    pub voucher: String,
    pub valid_seats: String,
    pub void_seats: String,
    pub full_refund: String,
    pub full_refund_after_move: String,
    /// For a canceled show, if the region states no amounts.
    pub all_goes_back: String,
}

/// A refund, by the way that it takes.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Refunds {
    pub card: String,
    /// States a condition: the show's journal does not know whether the card is blocked, and a free one then gets nothing.
    pub gift_card: String,
    pub cash: String,
    pub cash_owed: String,
    pub cash_of_exchange: String,
    pub original: String,
    pub owed: String,
    pub manual: String,
}

/// Replaces `{name}` by its value. Values are inserted as they are, braces included.
pub fn fill(template: &str, values: &[(&str, &str)]) -> String {
    let mut filled = String::with_capacity(template.len() + 64);
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        filled.push_str(before);
        let value = after
            .split_once('}')
            .and_then(|(name, tail)| Some((values.iter().find(|(known, _)| *known == name)?.1, tail)));
        rest = match value {
            Some((value, tail)) => {
                filled.push_str(value);
                tail
            }
            None => {
                filled.push('{');
                after
            }
        };
    }
    filled.push_str(rest);
    filled
}

/// The texts in the first of these languages that has a translation, else in English.
pub fn texts<'a>(tags: impl IntoIterator<Item = Option<&'a str>>) -> &'static Texts {
    tags.into_iter().flatten().find_map(|tag| TRANSLATIONS.find(tag)).unwrap_or(TRANSLATIONS.english())
}

/// The language of these texts, such as `de`.
pub fn tag_of(texts: &Texts) -> &'static str {
    TRANSLATIONS.tag_of(texts)
}

pub fn is_translated(tag: &str) -> bool {
    TRANSLATIONS.find(tag).is_some()
}

/// The language that an `Accept-Language` header prefers: the first with a translation, else the first.
pub fn preferred(header: &str) -> Option<String> {
    let tags = accepted(header);
    let best = tags.iter().find(|tag| is_translated(tag)).or_else(|| tags.first())?;
    Some((*best).to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The text of each key with its placeholders.
    fn placeholders(source: &str) -> Vec<(String, Vec<String>)> {
        let mut found = Vec::new();
        let document: toml::Table = toml::from_str(source).unwrap();
        for (section, value) in document {
            let entries = match value {
                toml::Value::Table(table) => table.into_iter().collect(),
                other => vec![(String::new(), other)],
            };
            for (key, text) in entries {
                let text = text.as_str().unwrap().to_owned();
                let mut names: Vec<String> =
                    text.split('{').skip(1).map(|part| part.split('}').next().unwrap().to_owned()).collect();
                names.sort();
                found.push((format!("{section}.{key}"), names));
            }
        }
        found.sort();
        found
    }

    #[test]
    fn every_translation_has_all_texts_with_the_same_placeholders() {
        let english = placeholders(SOURCES[0].1);
        for (tag, source) in SOURCES {
            assert!(is_translated(tag));
            assert_eq!(placeholders(source), english, "{tag}");
        }
    }

    #[test]
    fn a_language_without_translation_gets_english() {
        let subject = |tags: &[Option<&str>]| texts(tags.iter().copied()).order_confirmed.subject.as_str();
        assert_eq!(subject(&[Some("de-AT")]), "Ihre Tickets");
        assert_eq!(subject(&[Some("DE")]), "Ihre Tickets");
        assert_eq!(subject(&[Some("pl-PL")]), "Twoje bilety");
        assert_eq!(subject(&[Some("cs"), Some("de")]), "Ihre Tickets");
        assert_eq!(subject(&[Some("cs"), None]), "Your tickets");
        assert_eq!(subject(&[]), "Your tickets");
    }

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

    #[test]
    fn values_are_inserted_once_and_unchanged() {
        let values = [("a", "{b}"), ("b", "x")];
        assert_eq!(fill("{a} {b} {c} {", &values), "{b} x {c} {");
    }
}
