//! A show's price list: the rules that select it, its changes, and the limits of its categories.

mod decide;
mod price_rules;

pub(crate) use decide::{change_terms, within_category_limits, within_channels};
pub use price_rules::{
    PriceLine, PriceRule, RuleDates, RulePrice, RuleTimes, Screening, ShowFormat, select_prices,
};
