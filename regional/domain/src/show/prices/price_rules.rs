//! The rules of a cinema's price card, which select the price list of a show.

use std::collections::BTreeSet;

use jiff::civil::{Date, Time};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::SeatType;
use crate::show::life_cycle::is_same_attribute;

/// The price of a seat type for a category of visitor (adult, child, …), in minor units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PriceLine {
    pub seat_type: SeatType,
    pub category: String,
    pub amount: i64,
}

/// How a film is projected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub enum ShowFormat {
    #[default]
    #[serde(rename = "2d")]
    TwoD,
    #[serde(rename = "3d")]
    ThreeD,
    #[serde(rename = "4d")]
    FourD,
    #[serde(rename = "imax")]
    Imax,
    #[serde(rename = "70mm")]
    SeventyMm,
}

impl ShowFormat {
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Its name in the API, and as an attribute.
    pub fn code(self) -> &'static str {
        match self {
            Self::TwoD => "2d",
            Self::ThreeD => "3d",
            Self::FourD => "4d",
            Self::Imax => "imax",
            Self::SeventyMm => "70mm",
        }
    }

    pub(crate) fn of_code(code: &str) -> Option<Self> {
        [Self::ThreeD, Self::FourD, Self::Imax, Self::SeventyMm]
            .into_iter()
            .find(|format| format.code() == code)
    }
}

/// Prices for the shows that meet all conditions. A condition that is absent or empty matches every show.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PriceRule {
    #[schema(min_length = 1, max_length = 60, example = "Evening")]
    pub name: String,
    /// Of the business day: 1 is Monday, 7 is Sunday. A show on Saturday at 01:00 belongs to Friday.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 7, example = json!([5, 6]))]
    pub weekdays: Vec<i8>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<RuleTimes>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dates: Option<RuleDates>,
    /// The show needs one of them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10)]
    pub formats: Vec<ShowFormat>,
    /// The show needs all of them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 12, max_length = 40, example = json!(["relaxed"]))]
    pub attributes: Vec<String>,
    /// Needs a price for `standard` seats. Seat types without any price cost the same as those.
    #[schema(min_items = 1, max_items = 100)]
    pub prices: Vec<RulePrice>,
}

/// Starts by the cinema's clock, including `from` and excluding `until`. If `until` is earlier, the range spans midnight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RuleTimes {
    #[schema(pattern = "^([01][0-9]|2[0-3]):[0-5][0-9]$", example = "17:00")]
    pub from: String,
    #[schema(pattern = "^([01][0-9]|2[0-3]):[0-5][0-9]$", example = "06:00")]
    pub until: String,
}

/// Business days, including both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RuleDates {
    #[schema(format = Date, example = "2027-12-24")]
    pub first: String,
    #[schema(format = Date, example = "2027-12-26")]
    pub last: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RulePrice {
    pub seat_type: SeatType,
    #[schema(pattern = "^[a-z][a-z0-9_]{0,31}$", example = "adult")]
    pub category: String,
    /// In minor units of the card's currency.
    #[schema(minimum = 0, example = 1250)]
    pub amount: i64,
}

/// The properties of a show that rules select by.
#[derive(Clone, Copy, Debug)]
pub struct Screening<'a> {
    pub business_day: Date,
    /// The start by the cinema's clock.
    pub time: Time,
    pub format: ShowFormat,
    /// With or without the format.
    pub attributes: &'a [String],
}

impl Screening<'_> {
    fn has(&self, attribute: &str) -> bool {
        self.format.code() == attribute || self.attributes.iter().any(|own| is_same_attribute(own, attribute))
    }
}

impl PriceRule {
    fn matches(&self, screening: Screening<'_>) -> bool {
        // Times and dates have a fixed width, so their order is that of their text.
        let time = screening.time.strftime("%H:%M").to_string();
        let day = screening.business_day.to_string();
        let weekday = screening.business_day.weekday().to_monday_one_offset();
        (self.weekdays.is_empty() || self.weekdays.contains(&weekday))
            && (self.formats.is_empty() || self.formats.iter().any(|format| screening.has(format.code())))
            && self.attributes.iter().all(|attribute| screening.has(attribute))
            && self.dates.as_ref().is_none_or(|dates| dates.first <= day && day <= dates.last)
            && self.times.as_ref().is_none_or(|RuleTimes { from, until }| {
                let (has_begun, has_not_ended) = (*from <= time, time < *until);
                if from < until { has_begun && has_not_ended } else { has_begun || has_not_ended }
            })
    }
}

/// The prices of the first matching rule, for a hall with these types of seats.
pub fn select_prices(
    rules: &[PriceRule],
    screening: Screening<'_>,
    in_hall: &BTreeSet<SeatType>,
) -> Option<Vec<PriceLine>> {
    let prices = &rules.iter().find(|rule| rule.matches(screening))?.prices;
    let mut lines = Vec::new();
    for &seat_type in in_hall {
        let has_own = prices.iter().any(|price| price.seat_type == seat_type);
        let priced_as = if has_own { seat_type } else { SeatType::Standard };
        for price in prices.iter().filter(|price| price.seat_type == priced_as) {
            lines.push(PriceLine { seat_type, category: price.category.clone(), amount: price.amount });
        }
    }
    Some(lines)
}
