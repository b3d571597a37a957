//! The model of tax. It uses floating point, which is exact enough for the amounts of the stories.

use super::*;

/// The name and the parts per million of each tax of a line. A plain rate is one tax without a name.
#[derive(Clone, Debug, PartialEq)]
pub struct Levy(pub Vec<(Option<String>, u32)>);

/// An amount with tax, and each tax within it.
#[derive(Clone, Debug, PartialEq)]
pub struct Taxed {
    pub gross: i64,
    pub taxes: Vec<i64>,
}

impl Levy {
    pub fn new(ppm: u32, parts: &[Tax]) -> Self {
        let named = parts.iter().map(|tax| (Some(tax.label.clone()), tax.tax_ppm));
        Self(if parts.is_empty() { vec![(None, ppm)] } else { named.collect() })
    }

    /// Each tax is rounded by itself.
    pub fn on(&self, price: i64, adds_tax: bool) -> Taxed {
        let included = if adds_tax { 0 } else { self.0.iter().map(|(_, ppm)| i64::from(*ppm)).sum() };
        let tax = |(_, ppm): &(_, u32)| rounded(price, (*ppm).into(), 1_000_000 + included);
        let taxes: Vec<i64> = self.0.iter().map(tax).collect();
        Taxed { gross: if adds_tax { price + taxes.iter().sum::<i64>() } else { price }, taxes }
    }
}

impl Taxed {
    pub fn net(&self) -> i64 {
        self.gross - self.taxes.iter().sum::<i64>()
    }

    pub fn add(&mut self, other: &Self, times: i64) {
        self.gross += other.gross * times;
        self.taxes.iter_mut().zip(&other.taxes).for_each(|(tax, other)| *tax += other * times);
    }
}

/// `amount * part / whole`, or 0 without a whole.
pub fn exact(amount: i64, part: i64, whole: i64) -> f64 {
    if whole == 0 { 0.0 } else { amount as f64 * part as f64 / whole as f64 }
}

pub fn rounded(amount: i64, part: i64, whole: i64) -> i64 {
    exact(amount, part, whole).round() as i64
}
