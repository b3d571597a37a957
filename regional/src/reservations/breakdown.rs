//! The lines and the tax of an order or a receipt, as the API represents them.

use common::{Currency, Money};
use serde::Serialize;
use show::{Breakdown, BreakdownLine, LineKind, TaxTotal};
use utoipa::ToSchema;

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct BreakdownView {
    /// Whether tax is added to the `amount` of tickets, fees and items.
    pub prices_exclude_tax: bool,
    pub lines: Vec<OrderLineView>,
    /// The sums by tax rate, lowest rate first.
    pub taxes: Vec<TaxView>,
}

/// The quantity and the amounts are negative for what a receipt takes back.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct OrderLineView {
    pub kind: LineKind,
    /// The code of the category, fee or item. Empty for other kinds, like `label`.
    #[schema(example = "adult")]
    pub code: String,
    #[schema(example = "Adult")]
    pub label: String,
    /// 0 for cancellation fees and refunds.
    pub quantity: i64,
    /// The price of the whole quantity, after the discount.
    pub amount: Money,
    pub discount: Money,
    /// In parts per million: 70000 is 7%.
    pub tax_ppm: u32,
    /// The amount including tax. These add up to the total.
    pub gross: Money,
}

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct TaxView {
    /// In parts per million: 70000 is 7%.
    pub tax_ppm: u32,
    pub net: Money,
    pub tax: Money,
    pub gross: Money,
}

impl BreakdownView {
    pub fn of(breakdown: Breakdown, currency: Currency) -> Self {
        let money = |amount: i64| Money::new(amount, currency);
        let tax = |total: TaxTotal| TaxView {
            tax_ppm: total.tax_ppm,
            net: money(total.gross - total.tax),
            tax: money(total.tax),
            gross: money(total.gross),
        };
        let line = |line: BreakdownLine| OrderLineView {
            kind: line.kind,
            code: line.code,
            label: line.label,
            quantity: line.quantity,
            amount: money(line.amount),
            discount: money(line.discount),
            tax_ppm: line.tax_ppm,
            gross: money(line.gross),
        };
        Self {
            prices_exclude_tax: breakdown.prices_exclude_tax,
            taxes: breakdown.taxes().into_iter().map(tax).collect(),
            lines: breakdown.lines.into_iter().map(line).collect(),
        }
    }
}
