//! What a cinema can state from platform version 3 on: its country, its postal address, its week and the defaults of its shows.
//!
//! Invariant: the JSON of [`Profile`] is stored in the cinema's record, and a part that is not stated is omitted.

use common::FieldError;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::model::{check_text, fault};

/// ISO 3166-1 alpha-2, and `XK`, which is the usual code of Kosovo.
const COUNTRIES: &str = "\
AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS BT BV BW BY BZ CA CC CD CF \
CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH \
GI GL GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW \
KY KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ NA NC NE NF NG \
NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN \
SO SR SS ST SV SX SY SZ TC TD TF TG TH TJ TK TL TM TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS XK YE \
YT ZA ZM ZW";

/// The facts that a cinema need not state.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[schema(as = CinemaProfile)]
pub struct Profile {
    /// ISO 3166-1 alpha-2. It selects the titles and age ratings of films, and the pages' formats of prices and times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = "DE")]
    pub country: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub postal_address: Option<PostalAddress>,
    /// The first day of the cinema's week, from 1 for Monday, which is the default, to 7 for Sunday.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 7)]
    pub week_starts_on: Option<u8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub show_defaults: Option<ShowDefaults>,
}

/// The parts of an address, without the country.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PostalAddress {
    /// With the number of the house.
    #[schema(min_length = 1, max_length = 200, example = "Unter den Linden 1")]
    pub street: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 20, example = "10117")]
    pub postal_code: Option<String>,
    #[schema(min_length = 1, max_length = 100, example = "Berlin")]
    pub city: String,
    /// The state, province or county, where addresses have one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 100)]
    pub state: Option<String>,
}

/// What a new show gets where its request names nothing. Existing shows do not change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShowDefaults {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 120, example = 15)]
    pub advertising_min: Option<u16>,
    /// Minutes after the start; negative for a time before it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = -10080, maximum = 1440)]
    pub online_sale_ends_min: Option<i16>,
    /// As `online_sale_ends_min`. Without it, staff sell until the film ends.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = -10080, maximum = 1440)]
    pub counter_sale_ends_min: Option<i16>,
    /// A language tag, such as `de` or `pt-BR`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 35, example = "de")]
    pub audio_language: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 35, example = "en")]
    pub subtitle_language: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1000)]
    pub max_seats_per_customer: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub single_gap_rule: Option<bool>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub re_entry: Option<bool>,
}

impl Profile {
    /// Brings the fields into their stored form, and reports the invalid ones.
    pub(super) fn check(&mut self, faults: &mut Vec<FieldError>) {
        if self.country.as_deref().is_some_and(|code| !COUNTRIES.split(' ').any(|known| known == code)) {
            faults.push(fault("country", "is not a code of ISO 3166-1 in capitals, such as DE"));
        }
        if self.week_starts_on.is_some_and(|day| !(1..=7).contains(&day)) {
            faults.push(fault("week_starts_on", "must be between 1 for Monday and 7 for Sunday"));
        }
        if let Some(address) = &mut self.postal_address {
            address.check(faults);
        }
        if let Some(defaults) = &mut self.show_defaults {
            defaults.check(faults);
        }
        self.show_defaults.take_if(|defaults| *defaults == ShowDefaults::default());
    }

    /// `None` if nothing is stated, so that release 2 can have the same cinema.
    pub(super) fn stored(&self) -> Option<Self> {
        (*self != Self::default()).then(|| self.clone())
    }
}

impl PostalAddress {
    fn check(&mut self, faults: &mut Vec<FieldError>) {
        check_text(faults, "postal_address.street", &mut self.street, 200);
        if let Some(code) = &mut self.postal_code {
            check_text(faults, "postal_address.postal_code", code, 20);
        }
        check_text(faults, "postal_address.city", &mut self.city, 100);
        if let Some(state) = &mut self.state {
            check_text(faults, "postal_address.state", state, 100);
        }
    }

    /// The address in one line, with the postal code where this country has it.
    pub(super) fn line(&self, country: Option<&str>) -> String {
        let (code, city, state) = (self.postal_code.as_deref(), Some(&*self.city), self.state.as_deref());
        let parts = match country {
            Some("US" | "CA" | "PR" | "IN") => [[city, None], [state, code]],
            Some("GB" | "IE" | "NZ" | "AU" | "ZA" | "SG") if state.is_some() => [[city, None], [state, code]],
            Some("GB" | "IE" | "NZ" | "AU" | "ZA" | "SG") => [[city, code], [None, None]],
            _ => [[code, city], [state, None]],
        };
        let mut line = self.street.clone();
        for words in parts {
            for (at, word) in words.into_iter().flatten().enumerate() {
                line.push_str(if at == 0 { ", " } else { " " });
                line.push_str(word);
            }
        }
        line
    }
}

impl ShowDefaults {
    fn check(&mut self, faults: &mut Vec<FieldError>) {
        let mut wrong = |field: &str, message: String| {
            faults.push(fault(&format!("show_defaults.{field}"), message));
        };
        for (field, value, least, most) in [
            (
                "advertising_min",
                self.advertising_min.map(i64::from),
                0,
                i64::from(domain::MAX_ADVERTISING_MIN),
            ),
            ("online_sale_ends_min", self.online_sale_ends_min.map(i64::from), -10_080, 1_440),
            ("counter_sale_ends_min", self.counter_sale_ends_min.map(i64::from), -10_080, 1_440),
            ("max_seats_per_customer", self.max_seats_per_customer.map(i64::from), 1, 1_000),
        ] {
            if value.is_some_and(|value| !(least..=most).contains(&value)) {
                wrong(field, format!("must be between {least} and {most}"));
            }
        }
        for (field, language) in
            [("audio_language", &mut self.audio_language), ("subtitle_language", &mut self.subtitle_language)]
        {
            let Some(tag) = language else { continue };
            match domain::language_tag(tag) {
                Some(normal) => *tag = normal,
                None => wrong(field, "must be a language tag, such as de or pt-BR".into()),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_line_of_an_address_follows_its_country() {
        let line = |country: &str, code: Option<&str>, state: Option<&str>| {
            let (postal_code, state) = (code.map(str::to_owned), state.map(str::to_owned));
            PostalAddress { street: "1 Main St".into(), postal_code, city: "Town".into(), state }
                .line(Some(country))
        };
        assert_eq!(line("DE", Some("10117"), None), "1 Main St, 10117 Town");
        assert_eq!(line("US", Some("97205"), Some("OR")), "1 Main St, Town, OR 97205");
        assert_eq!(line("GB", Some("N1 9GU"), None), "1 Main St, Town N1 9GU");
        assert_eq!(line("HK", None, None), "1 Main St, Town");
        assert_eq!(COUNTRIES.split(' ').count(), 250);
    }
}
