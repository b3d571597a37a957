//! A price card in requests and responses, and its validation.

use std::collections::BTreeSet;

use common::{Amount, Currency, FieldError, Problem, text};
use domain::{PriceRule, RuleDates, RulePrice, RuleTimes, SeatType, Terms};
use jiff::civil::{Date, Time};
use serde::de::value::MapAccessDeserializer;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use super::prices::{NewPrice, check_prices};
use super::tax_changes::{self, TaxChange};

const MAX_RULES: usize = 50;
const MAX_NAME_CHARS: usize = 60;
/// With all seat types, this fills the price list of a show.
const MAX_CATEGORIES: usize = 20;
const MAX_FORMATS: usize = 10;

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PriceCard {
    /// Increases with every change.
    pub version: i64,
    /// The card applies only to shows that are sold in this currency.
    pub currency: Currency,
    /// The first rule that matches a show determines its prices.
    pub rules: Vec<PriceRule>,
    pub terms: Terms,
    /// Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tax_changes: Vec<TaxChange>,
}

impl PriceCard {
    /// The lowest platform version at which every process applies this card in the same way.
    pub fn platform_version(&self) -> u32 {
        if self.rules.iter().any(|rule| !rule.attributes.is_empty()) {
            return domain::versions::PROGRAMME;
        }
        if self.tax_changes.is_empty() { self.terms.version() } else { domain::versions::MONEY }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({
    "currency": "EUR",
    "rules": [
        {"name": "Weekend evening", "weekdays": [5, 6], "times": {"from": "17:00", "until": "06:00"},
         "prices": [{"seat_type": "standard", "category": "adult", "amount": 1450}]},
        {"name": "Regular", "prices": [{"seat_type": "standard", "category": "adult", "amount": 1250}]}
    ],
    "terms": {
        "ticket_tax_ppm": 70000,
        "items": [{"code": "popcorn", "label": "Popcorn", "price": {"amount": 550, "currency": "EUR"}, "tax_ppm": 70000}]
    }
})))]
pub struct NewPriceCard {
    /// Must be the cinema's currency.
    currency: Currency,
    /// The first rule that matches a show determines its prices.
    #[schema(max_items = 50)]
    rules: Vec<PriceRule>,
    #[serde(deserialize_with = "terms_object")]
    terms: Terms,
    #[serde(default)]
    #[schema(max_items = 20)]
    tax_changes: Vec<TaxChange>,
}

/// All fields of the terms have defaults, so serde would accept `[]` and remove all of them.
fn terms_object<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Terms, D::Error> {
    struct Object;
    impl<'de> Visitor<'de> for Object {
        type Value = Terms;

        fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
            f.write_str("an object")
        }

        fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Terms, A::Error> {
            Terms::deserialize(MapAccessDeserializer::new(map))
        }
    }
    deserializer.deserialize_map(Object)
}

impl NewPriceCard {
    /// The card with normalized texts for a cinema with this currency, or every invalid field. It has the version
    /// of the card `before` it.
    pub fn checked(mut self, currency: Currency, before: &PriceCard) -> Result<PriceCard, Problem> {
        if self.currency != currency {
            return Err(Problem::invalid("currency", format!("the cinema sells in {currency}")));
        }
        if self.rules.len() > MAX_RULES {
            return Err(Problem::invalid("rules", format!("must contain at most {MAX_RULES} rules")));
        }
        let mut faults = Vec::new();
        for (at, rule) in self.rules.iter_mut().enumerate() {
            let mut fault = |field: String, message: String| {
                faults.push(FieldError { field: format!("rules[{at}].{field}"), message });
            };
            if !text::is_within(&rule.name, MAX_NAME_CHARS) || text::has_control(&rule.name) {
                fault("name".into(), format!("must be 1 to {MAX_NAME_CHARS} characters in one line"));
            }
            rule.name = text::clean(&rule.name);
            rule.attributes = domain::checked_attributes("attributes", &rule.attributes, &mut fault);
            check_conditions(rule, &mut fault);
            check_amounts(&rule.prices, currency, &mut fault);
        }
        let terms = match self.terms.with_own_ticket_rate(None).validated(currency, "terms.") {
            Ok(terms) => {
                // A client that leaves the changes as they are may not know that they name what it removes.
                if self.tax_changes == before.tax_changes {
                    tax_changes::prune(&mut self.tax_changes, &terms);
                }
                faults.extend(tax_changes::check(&mut self.tax_changes, &terms));
                terms
            }
            Err(errors) => {
                faults.extend(errors);
                Terms::default()
            }
        };
        common::http::reject_invalid_fields(faults)?;
        Ok(PriceCard {
            version: before.version,
            currency,
            rules: self.rules,
            terms,
            tax_changes: self.tax_changes,
        })
    }
}

fn check_conditions(rule: &PriceRule, fault: &mut impl FnMut(String, String)) {
    if rule.weekdays.len() > 7 || rule.weekdays.iter().any(|day| !(1..=7).contains(day)) {
        fault("weekdays".into(), "must be at most 7 numbers from 1 (Monday) to 7 (Sunday)".into());
    }
    if rule.formats.len() > MAX_FORMATS {
        fault("formats".into(), format!("must contain at most {MAX_FORMATS} formats"));
    }
    if let Some(RuleTimes { from, until }) = &rule.times
        && !(is_time(from) && is_time(until) && from != until)
    {
        fault("times".into(), "must be two different times, such as 17:00".into());
    }
    if let Some(RuleDates { first, last }) = &rule.dates
        && !(is_date(first) && is_date(last) && first <= last)
    {
        fault(
            "dates".into(),
            "must be dates such as 2027-12-24, and the last must not be before the first".into(),
        );
    }
}

// Rules compare times and dates as text, so each has only one valid form.
fn is_time(text: &str) -> bool {
    text.len() == 5 && text.parse::<Time>().is_ok_and(|time| time.to_string().starts_with(text))
}

pub(super) fn is_date(text: &str) -> bool {
    text.len() == 10 && text.parse::<Date>().is_ok_and(|date| date.year() > 0 && date.to_string() == text)
}

fn check_amounts(prices: &[RulePrice], currency: Currency, fault: &mut impl FnMut(String, String)) {
    let as_of_show = |price: &RulePrice| NewPrice {
        seat_type: price.seat_type,
        category: price.category.clone(),
        amount: Amount::Minor(price.amount),
        currency: None,
    };
    check_prices(&prices.iter().map(as_of_show).collect::<Vec<_>>(), currency, &BTreeSet::new(), fault);
    if !prices.iter().any(|price| price.seat_type == SeatType::Standard) {
        fault("prices".into(), "needs a price for standard seats".into());
    }
    let categories: BTreeSet<&str> = prices.iter().map(|price| price.category.as_str()).collect();
    if categories.len() > MAX_CATEGORIES {
        fault("prices".into(), format!("must have at most {MAX_CATEGORIES} categories"));
    }
}
