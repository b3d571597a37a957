//! The lines of an order or a receipt, with their tax.
//!
//! Invariant: tax is rounded once for each rate, on the sum of the lines. The tax of a line is what the line adds to that
//! rounded value, so lines add up to their receipt, and the receipts of an order add up to what remains of the order.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::plan::Category;
use crate::state::Show;
use crate::tax;
use crate::terms::{Fee, MenuItem, Terms};

/// `cancellation_fee` is the part of canceled tickets that the cinema keeps. `refund` is money that staff refunded
/// without taking anything back. The amounts of both always include tax.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum LineKind {
    Ticket,
    Fee,
    Item,
    CancellationFee,
    Refund,
}

/// Amounts are in minor units. They and the quantity are negative for what a receipt takes back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BreakdownLine {
    pub kind: LineKind,
    /// Of the category, fee or item; empty for other kinds, like `label`.
    pub code: String,
    pub label: String,
    /// 0 for cancellation fees and refunds.
    pub quantity: i64,
    /// For the whole quantity as the cinema states prices, after the discount.
    pub amount: i64,
    pub discount: i64,
    pub tax_ppm: u32,
    pub gross: i64,
    pub tax: i64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Breakdown {
    pub prices_exclude_tax: bool,
    pub lines: Vec<BreakdownLine>,
}

/// The sum of the lines with one tax rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TaxTotal {
    pub tax_ppm: u32,
    pub gross: i64,
    pub tax: i64,
}

impl Breakdown {
    /// Including tax.
    pub fn total(&self) -> i64 {
        tax::sum(self.lines.iter().map(|line| line.gross))
    }

    /// Lowest rate first.
    pub fn taxes(&self) -> Vec<TaxTotal> {
        let mut rates = BTreeMap::new();
        for line in &self.lines {
            let total =
                rates.entry(line.tax_ppm).or_insert(TaxTotal { tax_ppm: line.tax_ppm, gross: 0, tax: 0 });
            total.gross = total.gross.saturating_add(line.gross);
            total.tax = total.tax.saturating_add(line.tax);
        }
        rates.into_values().collect()
    }
}

/// What a position charges for. Positions with the same subject and rate form one line.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Subject<'a> {
    Ticket { category: Category, price: i64, discount: i64 },
    Fee(&'a Fee),
    Item(&'a MenuItem),
    CancellationFee,
    Refund,
}

#[derive(Clone, Copy)]
struct Position<'a> {
    subject: Subject<'a>,
    tax_ppm: u32,
    quantity: i64,
    amount: i64,
}

/// The sum of the positions with one tax rate, by whether tax is still to be added.
#[derive(Clone, Copy, Default)]
struct Subtotal {
    without_tax: i64,
    with_tax: i64,
}

impl Subtotal {
    fn add(&mut self, position: &Position<'_>, prices_exclude_tax: bool) {
        let is_price = !matches!(position.subject, Subject::CancellationFee | Subject::Refund);
        let sum = if is_price && prices_exclude_tax { &mut self.without_tax } else { &mut self.with_tax };
        *sum = sum.saturating_add(position.amount);
    }

    fn gross(self, ppm: u32) -> i64 {
        tax::sum([self.with_tax, self.without_tax, tax::added(self.without_tax, ppm)])
    }
}

/// All that an order charges for at one time.
#[derive(Clone, Default)]
pub(super) struct Bill<'a> {
    terms: Option<&'a Terms>,
    positions: Vec<Position<'a>>,
}

impl<'a> Bill<'a> {
    pub fn new(terms: Option<&'a Terms>) -> Self {
        Self { terms, positions: Vec::new() }
    }

    pub fn ticket_tax_ppm(&self) -> u32 {
        self.terms.map_or(0, |terms| terms.ticket_tax_ppm)
    }

    fn prices_exclude_tax(&self) -> bool {
        self.terms.is_some_and(|terms| terms.prices_exclude_tax)
    }

    pub fn charge(&mut self, subject: Subject<'a>, tax_ppm: u32, quantity: i64, price: i64) {
        self.add(Position { subject, tax_ppm, quantity, amount: price.saturating_mul(quantity) });
    }

    fn add(&mut self, new: Position<'a>) {
        match self.positions.iter_mut().find(|old| old.subject == new.subject && old.tax_ppm == new.tax_ppm) {
            Some(old) => {
                old.quantity += new.quantity;
                old.amount = old.amount.saturating_add(new.amount);
            }
            None => self.positions.push(new),
        }
    }

    fn subtotals(&self) -> BTreeMap<u32, Subtotal> {
        let mut rates = BTreeMap::<u32, Subtotal>::new();
        for position in &self.positions {
            rates.entry(position.tax_ppm).or_default().add(position, self.prices_exclude_tax());
        }
        rates
    }

    /// Including tax.
    pub fn total(&self) -> i64 {
        tax::sum(self.subtotals().into_iter().map(|(ppm, subtotal)| subtotal.gross(ppm)))
    }

    /// Makes the total equal to the money that the cinema keeps. A surplus comes from canceled tickets and has their tax
    /// rate. A shortfall was refunded, and reduces all rates in proportion.
    pub fn balanced(mut self, kept: i64) -> Self {
        let mut total = self.total();
        let mut rest = kept.saturating_sub(total);
        if rest > 0 {
            let tax_ppm = self.ticket_tax_ppm();
            self.add(Position { subject: Subject::CancellationFee, tax_ppm, quantity: 0, amount: rest });
        }
        if rest < 0 {
            for (tax_ppm, subtotal) in self.subtotals() {
                let gross = subtotal.gross(tax_ppm);
                let amount = tax::share(rest, gross, total);
                self.add(Position { subject: Subject::Refund, tax_ppm, quantity: 0, amount });
                (rest, total) = (rest.saturating_sub(amount), total.saturating_sub(gross));
            }
        }
        self
    }

    /// The lines that turn an earlier bill of the same order into this one.
    pub fn since(self, before: &Self, show: &Show) -> Breakdown {
        let mut change = Self::new(self.terms);
        for old in &before.positions {
            change.add(Position { quantity: -old.quantity, amount: old.amount.saturating_neg(), ..*old });
        }
        self.positions.iter().for_each(|new| change.add(*new));
        let (mut rates, prices_exclude_tax) = (before.subtotals(), self.prices_exclude_tax());
        let mut lines = Vec::new();
        for position in change.positions.iter().filter(|p| p.quantity != 0 || p.amount != 0) {
            let Position { subject, tax_ppm, quantity, amount } = *position;
            let subtotal = rates.entry(tax_ppm).or_default();
            let from = subtotal.gross(tax_ppm);
            subtotal.add(position, prices_exclude_tax);
            let to = subtotal.gross(tax_ppm);
            let (kind, code, label, discount) = match subject {
                Subject::Ticket { category, discount, .. } => {
                    let code = show.category(category);
                    let conditions = self.terms.and_then(|terms| terms.category(code));
                    (LineKind::Ticket, code, conditions.map_or(code, |c| c.label.as_str()), discount)
                }
                Subject::Fee(fee) => (LineKind::Fee, fee.code.as_str(), fee.label.as_str(), 0),
                Subject::Item(item) => (LineKind::Item, item.code.as_str(), item.label.as_str(), 0),
                Subject::CancellationFee => (LineKind::CancellationFee, "", "", 0),
                Subject::Refund => (LineKind::Refund, "", "", 0),
            };
            lines.push(BreakdownLine {
                kind,
                code: code.to_owned(),
                label: label.to_owned(),
                quantity,
                amount,
                discount: discount.saturating_mul(quantity),
                tax_ppm,
                gross: to.saturating_sub(from),
                tax: tax::included(to, tax_ppm).saturating_sub(tax::included(from, tax_ppm)),
            });
        }
        Breakdown { prices_exclude_tax, lines }
    }
}
