//! Times, dates and money as the cinema's country writes them, with words in the customer's language. The pages follow the
//! same rules; `gateway/web/dev/locale-data.ts` writes `countries.json` from their source.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use jiff::civil::DateTime;
use locales::Locale;
use serde::Deserialize;

#[derive(Deserialize)]
struct Country {
    hour12: bool,
    day_first: bool,
    decimal: String,
    group: String,
    /// The fewest digits that get a separator.
    grouped_from: usize,
    /// Groups above the thousands have two digits.
    lakhs: bool,
    /// Currencies whose decimals are omitted when they are zero.
    whole: Vec<String>,
    /// Patterns by currency, with `#` for the number.
    money: BTreeMap<String, String>,
    /// The pattern of other currencies, with `XTS` for their code.
    other: String,
}

static COUNTRIES: LazyLock<BTreeMap<String, Country>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../countries.json")).expect("a test reads the same constant")
});

/// The country that a cinema states, or else that of its currency.
pub fn country_of<'a>(stated: Option<&'a str>, currency: &'a str) -> &'a str {
    stated.unwrap_or(if currency == "EUR" { "DE" } else { currency.get(..2).unwrap_or_default() })
}

#[derive(Clone, Copy)]
pub struct Formats {
    pub locale: Locale,
    country: &'static Country,
}

impl Formats {
    /// `languages`: a tag, or an `Accept-Language` header. Unknown ones get English, and unknown countries British formats.
    pub fn new(languages: &str, country: &str) -> Self {
        Self::of(Locale::negotiate(common::language::accepted(languages)), country)
    }

    pub fn of(locale: Locale, country: &str) -> Self {
        Self { locale, country: COUNTRIES.get(country).unwrap_or(&COUNTRIES["GB"]) }
    }

    /// `local`, here and below: RFC 3339 with the cinema's offset. Anything else gives an empty text.
    pub fn date(self, local: &str) -> String {
        let Some(at) = wall_clock(local) else { return String::new() };
        let weekday = self.locale.text(&format!("weekday-{}", at.weekday().to_monday_one_offset()));
        let month = self.locale.text(&format!("month-{}", at.month()));
        let (day, year) = (at.day().to_string(), at.year().to_string());
        let id = if self.country.day_first { "calendar.date_day_first" } else { "calendar.date" };
        self.locale.format(id, &[("weekday", &weekday), ("day", &day), ("month", &month), ("year", &year)])
    }

    pub fn time(self, local: &str) -> String {
        let Some(at) = wall_clock(local) else { return String::new() };
        if !self.country.hour12 {
            return at.strftime("%H:%M").to_string();
        }
        let half = if at.hour() < 12 { "calendar.am" } else { "calendar.pm" };
        self.locale.format(half, &[("time", &at.strftime("%-I:%M").to_string())])
    }

    pub fn moment(self, local: &str) -> String {
        let both = |_| {
            self.locale.format("calendar.moment", &[("date", &self.date(local)), ("time", &self.time(local))])
        };
        wall_clock(local).map(both).unwrap_or_default()
    }

    /// `amount`: such as `-12.50 EUR`.
    pub fn money(self, amount: &str) -> String {
        let (Some((number, currency)), country) = (amount.split_once(' '), self.country) else {
            return amount.to_owned();
        };
        let (sign, number) = number.strip_prefix('-').map_or(("", number), |rest| ("-", rest));
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let mut text = String::new();
        for (at, digit) in whole.char_indices() {
            let left = whole.len() - at;
            let begins_group = left >= 3 && (left - 3).is_multiple_of(if country.lakhs { 2 } else { 3 });
            if at > 0 && begins_group && whole.len() >= country.grouped_from {
                text.push_str(&country.group);
            }
            text.push(digit);
        }
        let is_whole =
            country.whole.iter().any(|code| code == currency) && fraction.bytes().all(|b| b == b'0');
        if !fraction.is_empty() && !is_whole {
            text.extend([country.decimal.as_str(), fraction]);
        }
        let pattern = country.money.get(currency).unwrap_or(&country.other);
        // The wide yen sign would need a Japanese font.
        format!("{sign}{}", pattern.replace("XTS", currency).replace('#', &text).replace('￥', "¥"))
    }

    /// A category of visitors: the usual ones are translated.
    pub(crate) fn category(self, name: &str) -> String {
        self.locale.name("category", name).unwrap_or_else(|| name.to_owned())
    }

    pub(crate) fn percent(self, ppm: u32) -> String {
        format!("{} %", f64::from(ppm) / 10_000.0).replace('.', &self.country.decimal)
    }
}

fn wall_clock(local: &str) -> Option<DateTime> {
    local.get(..16)?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_country_chooses_clock_and_order_and_the_language_the_words() {
        for (language, country, expected) in [
            ("en", "US", "Monday, March 1, 2027, 8:15 PM"),
            ("sv, en;q=0.5", "DE", "Monday 1 March 2027, 20:15"),
            ("de-AT", "US", "Montag, 1. März 2027, 8:15 PM"),
            ("fr", "FR", "lundi 1 mars 2027 à 20:15"),
            ("ja", "JP", "2027年3月1日(月) 20:15"),
            ("pl", "", "poniedziałek, 1 marca 2027, 20:15"),
            ("zh", "US", "2027年3月1日星期一 下午8:15"),
        ] {
            assert_eq!(Formats::new(language, country).moment("2027-03-01T20:15:00+01:00"), expected);
        }
        assert_eq!(Formats::new("en", "US").time("2027-03-01T00:05:00-05:00"), "12:05 AM");
    }

    #[test]
    fn money_is_written_as_in_the_country() {
        for (country, amount, expected) in [
            ("DE", "1234.50 EUR", "1.234,50 €"),
            ("IE", "-12.50 EUR", "-€12.50"),
            ("US", "123.00 USD", "$123.00"),
            ("JP", "1900 JPY", "¥1,900"),
            ("PL", "1234.50 PLN", "1234,50 zł"),
            ("IN", "123456.00 INR", "₹1,23,456.00"),
            ("DE", "1.250 KWD", "1,250 KWD"),
        ] {
            assert_eq!(Formats::new("en", country).money(amount).replace('\u{a0}', " "), expected);
        }
    }
}
