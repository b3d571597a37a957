//! The texts of a notice in its customer's language, with the formats of its cinema's country.

use common::proto::notices::Notice;
use jiff::civil::DateTime;
use locales::Locale;
use papers::Formats;

use super::texts::{MAX_MAIL_LINE_CHARS, truncate};

pub struct Wording {
    pub locale: Locale,
    /// `None`: the language's numeric formats apply. Text messages have no room for others, and a region of version 2 names no
    /// country.
    pub formats: Option<Formats>,
}

impl Wording {
    pub fn of(locale: Locale, notice: &Notice) -> Self {
        let shop = notice.details.as_ref().and_then(|details| details.shop.as_ref());
        Self { locale, formats: shop.map(|shop| Formats::of(locale, &shop.country)) }
    }

    /// `local`: RFC 3339 with the cinema's offset.
    pub fn moment(&self, local: &str) -> String {
        let minutes: String = local.chars().take(16).collect();
        match (minutes.parse::<DateTime>(), self.formats) {
            (Ok(_), Some(formats)) => formats.moment(local),
            (Ok(time), None) => time.strftime(&self.locale.text("numeric.time")).to_string(),
            (Err(_), _) => minutes.replace(|c: char| c == 'T' || c.is_control(), " "),
        }
    }

    /// `amount`: such as `12.50 EUR`.
    pub fn money(&self, amount: &str) -> String {
        let amount = truncate(amount, MAX_MAIL_LINE_CHARS);
        self.formats.map(|formats| formats.money(&amount)).unwrap_or(amount)
    }
}
