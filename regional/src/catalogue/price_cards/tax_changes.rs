//! Tax rates that change on a date. They exist only in the card: a show gets the terms of its business day, with one rate
//! for each line.

use common::FieldError;
use domain::{Tax, TaxRate, Terms};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::model::{PriceCard, is_date};

const MAX_CHANGES: usize = 20;

/// Another rate for tickets, fees or items, in the shows from a day on. Of several changes, the latest applies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TaxChange {
    /// The business day of the show counts, not the day of the sale.
    #[schema(format = Date, example = "2028-01-01")]
    first_day: String,
    #[serde(default)]
    tickets: bool,
    /// The codes of fees in the terms.
    #[serde(default)]
    #[schema(max_items = 10, max_length = 32)]
    fees: Vec<String>,
    /// The codes of food and drink in the terms.
    #[serde(default)]
    #[schema(max_items = 50, max_length = 32)]
    items: Vec<String>,
    /// In parts per million. With `taxes`, their sum.
    #[schema(maximum = 1000000, example = 190000)]
    tax_ppm: u32,
    /// The taxes that make up the rate, if there are several or it has a name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 4)]
    taxes: Vec<Tax>,
}

impl TaxChange {
    fn names_nothing(&self) -> bool {
        !self.tickets && self.fees.is_empty() && self.items.is_empty()
    }
}

impl PriceCard {
    /// The terms of the shows on a business day.
    pub fn terms_on(&self, day: Date) -> Terms {
        let (day, mut terms) = (day.to_string(), self.terms.clone());
        let mut due: Vec<&TaxChange> =
            self.tax_changes.iter().filter(|change| change.first_day <= day).collect();
        due.sort_by_key(|change| &change.first_day);
        for change in due {
            let rate = || (change.tax_ppm, change.taxes.clone());
            if change.tickets {
                (terms.ticket_tax_ppm, terms.ticket_taxes) = rate();
            }
            for fee in terms.fees.iter_mut().filter(|fee| change.fees.contains(&fee.code)) {
                (fee.tax_ppm, fee.taxes) = rate();
            }
            for item in terms.items.iter_mut().filter(|item| change.items.contains(&item.code)) {
                (item.tax_ppm, item.taxes) = rate();
            }
        }
        terms
    }
}

/// Removes the fees and items that the terms do not have, and the changes that were only about those.
pub(super) fn prune(changes: &mut Vec<TaxChange>, terms: &Terms) {
    for change in changes.iter_mut() {
        change.fees.retain(|code| terms.fees.iter().any(|fee| fee.code == *code));
        change.items.retain(|code| terms.item(code).is_some());
    }
    changes.retain(|change| !change.names_nothing());
}

/// Normalizes the rates, and returns the invalid fields.
pub(super) fn check(changes: &mut [TaxChange], terms: &Terms) -> Vec<FieldError> {
    if changes.len() > MAX_CHANGES {
        let message = format!("must have at most {MAX_CHANGES} entries");
        return vec![FieldError { field: "tax_changes".into(), message }];
    }
    let fees: Vec<&String> = terms.fees.iter().map(|fee| &fee.code).collect();
    let items: Vec<&String> = terms.items.iter().map(|item| &item.code).collect();
    let mut faults = Vec::new();
    for (at, change) in changes.iter_mut().enumerate() {
        let prefix = format!("tax_changes[{at}].");
        let mut fault = |field: &str, message: String| {
            faults.push(FieldError { field: format!("{prefix}{field}"), message });
        };
        if !is_date(&change.first_day) {
            fault("first_day", "must be a date such as 2028-01-01".into());
        }
        if change.names_nothing() {
            fault("tickets", "the change must apply to tickets, a fee or an item".into());
        }
        for (field, named, known) in [("fees", &change.fees, &fees), ("items", &change.items, &items)] {
            if named.len() > known.len() || named.iter().any(|code| !known.contains(&code)) {
                fault(field, format!("must name only codes of `terms.{field}`, each once"));
            }
        }
        let rate = TaxRate { tax_ppm: change.tax_ppm, taxes: std::mem::take(&mut change.taxes) };
        match rate.validated(&prefix) {
            Ok(rate) => change.taxes = rate.taxes,
            Err(errors) => faults.extend(errors),
        }
    }
    faults
}
