//! Converts amounts. Stripe's units are the minor units of ISO 4217, except for three currencies
//! (<https://docs.stripe.com/currencies>).

use common::{Currency, Money};
use show::steps::ProviderError;

/// An amount that Stripe cannot represent is refused, never rounded.
pub fn to_stripe(Money { amount, currency }: Money) -> Result<i64, ProviderError> {
    let converted = match currency.as_str() {
        "ISK" | "UGX" => amount.checked_mul(100),
        "MGA" => (amount % 100 == 0).then_some(amount / 100),
        _ => Some(amount),
    };
    converted.ok_or_else(|| ProviderError::Refused("amount_not_supported".into()))
}

pub fn from_stripe(amount: i64, currency: Currency) -> i64 {
    match currency.as_str() {
        "ISK" | "UGX" => amount / 100,
        "MGA" => amount.saturating_mul(100),
        _ => amount,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_have_the_decimals_that_stripe_expects() {
        for (code, ours, theirs) in
            [("EUR", 1250, 1250), ("JPY", 1900, 1900), ("ISK", 5, 500), ("UGX", 5, 500), ("MGA", 700, 7)]
        {
            let currency = code.parse().unwrap();
            assert_eq!(to_stripe(Money::new(ours, currency)).unwrap(), theirs, "{code}");
            assert_eq!(from_stripe(theirs, currency), ours, "{code}");
        }
        assert!(to_stripe(Money::new(750, "MGA".parse().unwrap())).is_err());
    }
}
