//! The texts of a notice in its customer's language, with the formats of its cinema's country.

use common::places::{is_anonymous, is_wheelchair_place};
use common::proto::notices::Notice;
use jiff::civil::DateTime;
use locales::Locale;
use papers::Formats;

pub const MAX_NAME_CHARS: usize = 40;
/// Maximum length of the title, the cinema and the reference in a mail.
pub const MAX_MAIL_LINE_CHARS: usize = 200;
pub const MAX_MAIL_SEATS: usize = 60;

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

/// A single line, truncated to `longest` characters.
pub fn truncate(text: &str, longest: usize) -> String {
    let line = text.replace(|c: char| c.is_control() || common::text::is_disruptive(c), " ");
    match line.char_indices().nth(longest) {
        None => line,
        Some((end, _)) => format!("{}...", line[..end].trim_end()),
    }
}

pub fn seats(texts: &Wording, names: &[String], most: usize) -> String {
    if names.iter().all(|name| is_anonymous(name)) {
        let wheelchairs = names.iter().filter(|name| is_wheelchair_place(name)).count();
        let counts = [("parts.places", names.len() - wheelchairs), ("parts.wheelchair_places", wheelchairs)];
        let counted = counts.into_iter().filter(|(_, count)| *count > 0);
        return counted.map(|(id, count)| texts.locale.plural(id, count, &[])).collect::<Vec<_>>().join(", ");
    }
    let named: Vec<String> = names.iter().take(most).map(|name| truncate(name, MAX_NAME_CHARS)).collect();
    let named = named.join(" ");
    match names.len().saturating_sub(most) {
        0 => named,
        more => texts.locale.plural("parts.more_seats", more, &[("seats", &named)]),
    }
}
