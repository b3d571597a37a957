//! A price list in requests, for a rule of a card or for one show, and its validation.

use std::collections::BTreeSet;

use common::{Amount, Currency};
use domain::{PriceLine, SeatType};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

const MAX_PRICES: usize = 100;

#[derive(Clone, Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPrice {
    pub seat_type: SeatType,
    /// Such as `adult` or `child`.
    #[schema(pattern = "^[a-z][a-z0-9_]{0,31}$", example = "adult")]
    pub category: String,
    /// In minor units, at most 100,000,000. The limit is a thousand times higher in currencies with very small units.
    pub amount: Amount,
    /// The currency, if `amount` is a plain number. Must be the cinema's currency.
    pub currency: Option<Currency>,
}

/// The price list of a show that sells in `currency`, for a hall with these types of seats. Reports invalid fields.
pub fn check_prices(
    prices: &[NewPrice],
    currency: Currency,
    in_hall: &BTreeSet<SeatType>,
    fault: &mut impl FnMut(String, String),
) -> Vec<PriceLine> {
    if prices.len() > MAX_PRICES {
        fault("prices".into(), format!("at most {MAX_PRICES}"));
    }
    let (mut lines, mut seen) = (Vec::new(), BTreeSet::new());
    for (at, price) in prices.iter().enumerate().take(MAX_PRICES) {
        let amount = price.amount.minor(currency);
        if amount.is_none() || price.currency.is_some_and(|c| c != currency) {
            fault(format!("prices[{at}].currency"), format!("the show is sold in {currency}"));
        }
        let (amount, highest) = (amount.unwrap_or(0), currency.highest_price());
        if !(0..=highest).contains(&amount) {
            fault(format!("prices[{at}].amount"), format!("must be between 0 and {highest} minor units"));
        }
        if !is_category(&price.category) {
            fault(format!("prices[{at}].category"), "must be 1 to 32 of a-z, 0-9 and _".into());
        }
        if !seen.insert((price.seat_type, price.category.as_str())) {
            fault(format!("prices[{at}]"), "this seat type and category has a price already".into());
        }
        lines.push(PriceLine { seat_type: price.seat_type, category: price.category.clone(), amount });
    }
    for kind in in_hall.iter().filter(|kind| !lines.iter().any(|line| line.seat_type == **kind)) {
        fault("prices".into(), format!("the hall has {} seats, which have no price", kind.as_str()));
    }
    lines
}

fn is_category(text: &str) -> bool {
    (1..=32).contains(&text.len())
        && text.starts_with(|c: char| c.is_ascii_lowercase())
        && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'_')
}
