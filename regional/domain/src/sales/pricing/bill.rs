//! Adds up what an order charges for, and calculates its tax.
//!
//! Invariant: tax is rounded once for each rate, on the sum of the lines. The tax of a line is what the line adds to that
//! rounded value, so lines add up to their total.

use std::collections::BTreeMap;

use super::tax;
use super::tax::MAX_TAXES;
use crate::journal::snapshot::packed;
use crate::{Category, Rate, Terms};

/// What a line charges for. Fees and items are positions in the lists of the order's terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Ticket { category: Category, price: i64, discount: i64 },
    Fee(usize),
    Item(usize),
    CancellationFee,
    Refund,
    Rounding,
}

impl Subject {
    /// A refund has no rate of its own: [`Bill::balanced`] gives it those that it reduces.
    pub fn rate(self, terms: Option<&Terms>) -> Rate<'_> {
        terms.map_or_else(Rate::default, |terms| match self {
            Self::Ticket { .. } | Self::CancellationFee => terms.ticket_rate(),
            Self::Fee(at) => terms.fee_rate(&terms.fees[at]),
            Self::Item(at) => terms.item_rate(&terms.items[at]),
            Self::Refund | Self::Rounding => Rate::default(),
        })
    }

    /// Whether tax is added to the amount that its line states.
    pub fn excludes_tax(self, terms: Option<&Terms>) -> bool {
        matches!(self, Self::Ticket { .. } | Self::Fee(_) | Self::Item(_))
            && terms.is_some_and(|terms| terms.prices_exclude_tax)
    }
}

/// An amount with the taxes that it includes: one for each part of its rate, or one for a rate without parts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Taxed {
    pub gross: i64,
    pub taxes: [i64; MAX_TAXES],
}

impl Taxed {
    pub fn new(gross: i64, taxes: &[i64]) -> Self {
        Self { gross, taxes: std::array::from_fn(|at| taxes.get(at).copied().unwrap_or(0)) }
    }

    pub fn at_rate(gross: i64, rate: Rate<'_>) -> Self {
        if rate.parts.is_empty() {
            Self::new(gross, &[rate.included(gross)])
        } else {
            Self::new(gross, &rate.split(gross))
        }
    }

    pub fn tax(self) -> i64 {
        tax::sum(self.taxes)
    }

    pub fn net(self) -> i64 {
        self.gross.saturating_sub(self.tax())
    }

    pub fn plus(self, other: Self) -> Self {
        let taxes = std::array::from_fn(|at| self.taxes[at].saturating_add(other.taxes[at]));
        Self { gross: self.gross.saturating_add(other.gross), taxes }
    }

    pub fn minus(self, other: Self) -> Self {
        self.plus(Self { gross: other.gross.saturating_neg(), taxes: other.taxes.map(i64::saturating_neg) })
    }
}

/// A line with its tax.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Entry<'a> {
    pub subject: Subject,
    pub rate: Rate<'a>,
    pub quantity: i64,
    /// As the cinema states prices.
    pub amount: i64,
    pub value: Taxed,
}

/// A line before its tax is known. Positions with the same subject and rate form one line.
#[derive(Clone, Copy)]
struct Position<'a> {
    subject: Subject,
    rate: Rate<'a>,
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
    fn add(&mut self, position: &Position<'_>, terms: Option<&Terms>) {
        let sum =
            if position.subject.excludes_tax(terms) { &mut self.without_tax } else { &mut self.with_tax };
        *sum = sum.saturating_add(position.amount);
    }

    fn gross(self, rate: Rate<'_>) -> i64 {
        tax::sum([self.with_tax, self.without_tax, rate.added(self.without_tax)])
    }
}

/// All that an order charges for at one time.
#[derive(Clone, Default)]
pub(crate) struct Bill<'a> {
    terms: Option<&'a Terms>,
    positions: Vec<Position<'a>>,
    /// See [`super::Order::tax_rounding`].
    pub tax_rounding: i64,
}

impl<'a> Bill<'a> {
    pub fn new(terms: Option<&'a Terms>) -> Self {
        Self { terms, positions: Vec::new(), tax_rounding: 0 }
    }

    pub fn charge(&mut self, subject: Subject, quantity: i64, price: i64) {
        let rate = subject.rate(self.terms);
        self.add(Position { subject, rate, quantity, amount: price.saturating_mul(quantity) });
    }

    fn add(&mut self, new: Position<'a>) {
        match self.positions.iter_mut().find(|old| old.subject == new.subject && old.rate == new.rate) {
            Some(old) => {
                old.quantity += new.quantity;
                old.amount = old.amount.saturating_add(new.amount);
            }
            None => self.positions.push(new),
        }
    }

    fn subtotals(&self) -> BTreeMap<Rate<'a>, Subtotal> {
        let mut rates = BTreeMap::<Rate<'a>, Subtotal>::new();
        for position in &self.positions {
            rates.entry(position.rate).or_default().add(position, self.terms);
        }
        rates
    }

    /// The sum of the prices as the cinema states them.
    pub fn stated(&self) -> i64 {
        tax::sum(self.positions.iter().map(|position| position.amount))
    }

    /// Including tax.
    pub fn total(&self) -> i64 {
        let subtotals = self.subtotals().into_iter().map(|(rate, subtotal)| subtotal.gross(rate));
        tax::sum(subtotals.chain([self.tax_rounding]))
    }

    /// Makes the total equal to the money that the cinema keeps, for an order without credits. A surplus comes from
    /// canceled tickets and has their tax rate. A shortfall was refunded, and reduces all rates in proportion.
    pub fn balanced(mut self, kept: i64) -> Self {
        let mut rest = kept.saturating_sub(self.total());
        if rest > 0 {
            let subject = Subject::CancellationFee;
            self.add(Position { subject, rate: subject.rate(self.terms), quantity: 0, amount: rest });
        }
        if rest < 0 {
            let mut total = self.total().saturating_sub(self.tax_rounding);
            for (rate, subtotal) in self.subtotals() {
                let gross = subtotal.gross(rate);
                let amount = tax::share(rest, gross, total);
                self.add(Position { subject: Subject::Refund, rate, quantity: 0, amount });
                (rest, total) = (rest.saturating_sub(amount), total.saturating_sub(gross));
            }
        }
        self
    }

    pub fn entries(&self) -> Vec<Entry<'a>> {
        self.since(&Self::default())
    }

    /// The lines that turn an earlier bill of the same order into this one.
    pub fn since(&self, before: &Self) -> Vec<Entry<'a>> {
        let mut change = Self::new(self.terms);
        for old in &before.positions {
            change.add(Position { quantity: -old.quantity, amount: old.amount.saturating_neg(), ..*old });
        }
        self.positions.iter().for_each(|new| change.add(*new));
        let mut rates = before.subtotals();
        let mut entries = Vec::new();
        for position in change.positions.iter().filter(|p| p.quantity != 0 || p.amount != 0) {
            let Position { subject, rate, quantity, amount } = *position;
            let subtotal = rates.entry(rate).or_default();
            let from = Taxed::at_rate(subtotal.gross(rate), rate);
            subtotal.add(position, self.terms);
            let value = Taxed::at_rate(subtotal.gross(rate), rate).minus(from);
            entries.push(Entry { subject, rate, quantity, amount, value });
        }
        let rounding = self.tax_rounding.saturating_sub(before.tax_rounding);
        // The line with the most tax cannot end up with a negative one.
        if let Some(entry) = entries.iter_mut().max_by_key(|entry| entry.value.taxes[0].saturating_abs()) {
            entry.value = entry.value.plus(Taxed::new(rounding, &[rounding]));
        }
        entries
    }
}

packed!(struct Taxed { gross, taxes });
packed!(enum Subject {
    Ticket { category, price, discount }, Fee(value), Item(value), CancellationFee, Refund, Rounding,
});
