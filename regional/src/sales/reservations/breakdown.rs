//! The lines and the tax of an order or a receipt, as the API represents them.

use common::{Currency, Money};
use domain::{Breakdown, BreakdownLine, LineKind, TaxPart, TaxTotal};
use serde::Serialize;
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
    /// 0 if only money changes hands, as in a refund for a ticket that stays valid.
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
    /// The taxes that make up the rate. Absent if the terms name none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub parts: Vec<TaxPartView>,
}

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct TaxPartView {
    #[schema(example = "GST")]
    pub label: String,
    /// In parts per million.
    pub tax_ppm: u32,
    pub tax: Money,
}

impl BreakdownView {
    pub fn of(breakdown: Breakdown, currency: Currency) -> Self {
        let money = |amount: i64| Money::new(amount, currency);
        let part = |TaxPart { label, tax_ppm, tax }| TaxPartView { label, tax_ppm, tax: money(tax) };
        let tax = |total: TaxTotal| TaxView {
            tax_ppm: total.tax_ppm,
            net: money(total.gross - total.tax),
            tax: money(total.tax),
            gross: money(total.gross),
            parts: total.parts.into_iter().map(part).collect(),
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
