//! The values that a gift card can have if it is bought online. The upper limit bounds what a stolen bank card can buy.

use types::Currency;

/// In minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Amounts {
    pub min: i64,
    pub max: i64,
    pub suggested: [i64; 4],
}

impl Amounts {
    pub fn of(currency: Currency) -> Self {
        // The minor units that buy about as much as one euro, as a round number.
        let unit = match currency.as_str() {
            "AED" | "BRL" | "CNY" | "DKK" | "HKD" | "ILS" | "MYR" | "PLN" | "QAR" | "RON" | "SAR" => 400,
            "CLP" | "KRW" | "NOK" | "SEK" => 1_000,
            "CZK" | "EGP" | "INR" | "MXN" | "PHP" | "THB" | "TRY" | "TWD" | "UAH" | "ZAR" => 2_000,
            "HUF" | "KES" | "PKR" | "RSD" | "VND" => 20_000,
            "ARS" | "COP" | "NGN" => 200_000,
            "IDR" => 1_000_000,
            _ => 100,
        };
        Self { min: 5 * unit, max: 250 * unit, suggested: [15, 25, 50, 100].map(|count| count * unit) }
    }
}
