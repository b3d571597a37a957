//! The lines of an order or a receipt as readers get them: named, and with their tax.

use serde::{Deserialize, Serialize};

use super::bill::{Entry, Subject};
use super::order::bill;
use super::tax;
use crate::sales::orders::Categories;
use crate::{Line, Order, TaxPart, Terms};

/// `cancellation_fee` is the part of canceled tickets that the cinema keeps. `rounding` is the difference between the
/// price and the cash that was paid for it. `refund` is money that staff refunded before platform version 3, when a refund
/// belonged to no line. The amounts of these three always include tax.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum LineKind {
    Ticket,
    Fee,
    Item,
    CancellationFee,
    Refund,
    Rounding,
}

/// Amounts are in minor units. They and the quantity are negative for what a receipt takes back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BreakdownLine {
    pub kind: LineKind,
    /// Of the category, fee or item; empty for other kinds, like `label`.
    pub code: String,
    pub label: String,
    /// 0 if only money changes hands.
    pub quantity: i64,
    /// For the whole quantity as the cinema states prices, after the discount.
    pub amount: i64,
    pub discount: i64,
    pub tax_ppm: u32,
    pub gross: i64,
    pub tax: i64,
    /// The parts of `tax`, if the rate has parts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub taxes: Vec<TaxPart>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Breakdown {
    pub prices_exclude_tax: bool,
    pub lines: Vec<BreakdownLine>,
}

/// The sum of the lines with one tax rate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaxTotal {
    pub tax_ppm: u32,
    pub gross: i64,
    pub tax: i64,
    /// The parts of `tax`, if the rate has parts.
    pub parts: Vec<TaxPart>,
}

impl Breakdown {
    pub(crate) fn of_order(order: Option<&Order>, seats: &[Line], categories: &Categories) -> Self {
        Self::of(&bill(order, seats).entries(), order.map(|order| &*order.terms), categories)
    }

    pub(super) fn of(entries: &[Entry<'_>], terms: Option<&Terms>, categories: &Categories) -> Self {
        let line = |&Entry { subject, rate, quantity, amount, value }: &Entry<'_>| {
            let (kind, code, label) = subject.names(terms, categories);
            let discount = if let Subject::Ticket { discount, .. } = subject { discount } else { 0 };
            let parts = rate.parts.iter().zip(value.taxes);
            BreakdownLine {
                kind,
                code: code.to_owned(),
                label: label.to_owned(),
                quantity,
                amount,
                discount: discount.saturating_mul(quantity),
                tax_ppm: rate.ppm,
                gross: value.gross,
                tax: value.tax(),
                taxes: parts
                    .map(|(part, tax)| TaxPart { label: part.label.clone(), tax_ppm: part.tax_ppm, tax })
                    .collect(),
            }
        };
        Self {
            prices_exclude_tax: terms.is_some_and(|terms| terms.prices_exclude_tax),
            lines: entries.iter().map(line).collect(),
        }
    }

    /// Including tax.
    pub fn total(&self) -> i64 {
        tax::sum(self.lines.iter().map(|line| line.gross))
    }

    /// Lowest rate first.
    pub fn taxes(&self) -> Vec<TaxTotal> {
        fn names(parts: &[TaxPart]) -> impl Iterator<Item = (&str, u32)> {
            parts.iter().map(|part| (part.label.as_str(), part.tax_ppm))
        }
        let mut totals: Vec<TaxTotal> = Vec::new();
        for &BreakdownLine { tax_ppm, gross, tax, ref taxes, .. } in &self.lines {
            match totals
                .iter_mut()
                .find(|total| total.tax_ppm == tax_ppm && names(&total.parts).eq(names(taxes)))
            {
                Some(total) => {
                    total.gross = total.gross.saturating_add(gross);
                    total.tax = total.tax.saturating_add(tax);
                    for (sum, part) in total.parts.iter_mut().zip(taxes) {
                        sum.tax = sum.tax.saturating_add(part.tax);
                    }
                }
                None => totals.push(TaxTotal { tax_ppm, gross, tax, parts: taxes.clone() }),
            }
        }
        totals.sort_by_key(|total| total.tax_ppm);
        totals
    }
}

impl Subject {
    /// The kind, the code and the label of its line.
    pub(super) fn names<'a>(
        self,
        terms: Option<&'a Terms>,
        categories: &'a Categories,
    ) -> (LineKind, &'a str, &'a str) {
        match (self, terms) {
            (Self::Ticket { category, .. }, _) => {
                let code = categories.name(category);
                let conditions = terms.and_then(|terms| terms.category(code));
                (LineKind::Ticket, code, conditions.map_or(code, |c| c.label.as_str()))
            }
            (Self::Fee(at), Some(terms)) => (LineKind::Fee, &terms.fees[at].code, &terms.fees[at].label),
            (Self::Item(at), Some(terms)) => (LineKind::Item, &terms.items[at].code, &terms.items[at].label),
            (Self::Fee(_), None) => (LineKind::Fee, "", ""),
            (Self::Item(_), None) => (LineKind::Item, "", ""),
            (Self::CancellationFee, _) => (LineKind::CancellationFee, "", ""),
            (Self::Refund, _) => (LineKind::Refund, "", ""),
            (Self::Rounding, _) => (LineKind::Rounding, "", ""),
        }
    }
}
