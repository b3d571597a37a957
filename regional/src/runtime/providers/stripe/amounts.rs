//! Converts amounts. Stripe's units are the minor units of ISO 4217, except for three currencies
//! (<https://docs.stripe.com/currencies>).

use common::{Currency, Money};
use domain::work::ProviderError;

/// An amount that Stripe cannot represent is refused, never rounded.
pub fn to_stripe(Money { amount, currency }: Money) -> Result<i64, ProviderError> {
    let converted = match currency.as_str() {
        "ISK" | "UGX" => amount.checked_mul(100),
        "MGA" => (amount % 100 == 0).then_some(amount / 100),
        _ => Some(amount),
    };
    converted.ok_or_else(not_supported)
}

/// Explains why Stripe has refused a call about this amount. Some editions of its documentation require that amounts
/// with three decimals end in 0, and others do not. So they are sent as they are, and Stripe decides.
pub fn explain(error: ProviderError, Money { amount, currency }: Money) -> ProviderError {
    let is_too_fine = matches!(currency.as_str(), "BHD" | "JOD" | "KWD" | "OMR" | "TND") && amount % 10 != 0;
    match error {
        ProviderError::Refused(code) if is_too_fine && code.starts_with("invalid_") => not_supported(),
        error => error,
    }
}

/// The smallest charge of an account that is paid out in this currency, in our minor units. No value is below 50 of
/// Stripe's units, which is the most common minimum.
pub fn minimum(currency: Currency) -> i64 {
    match currency.as_str() {
        "BGN" => 100,
        "AED" | "MYR" | "PLN" | "RON" => 200,
        "DKK" => 250,
        "NOK" | "SEK" => 300,
        "HKD" => 400,
        "MXN" | "THB" => 1_000,
        "CZK" => 1_500,
        "HUF" => 17_500,
        _ => 50.max(from_stripe(50, currency)),
    }
}

fn not_supported() -> ProviderError {
    ProviderError::Refused("amount_not_supported".into())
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
