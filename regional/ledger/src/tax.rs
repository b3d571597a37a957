//! The ledger's own calculation of tax. Amounts are not negative, and halves are rounded up.

use domain::Tax;

const WHOLE_PPM: i128 = 1_000_000;

/// A rate, and the taxes that make it up if there are several. Lines with equal rates are rounded together.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Rate<'a>(pub u32, pub &'a [Tax]);

impl Rate<'_> {
    /// The tax on a net amount. Each part is rounded by itself.
    pub fn added(self, net: i128) -> i128 {
        let on_net = |ppm: u32| rounded(net, ppm, WHOLE_PPM);
        if self.1.is_empty() { on_net(self.0) } else { self.1.iter().map(|part| on_net(part.tax_ppm)).sum() }
    }

    /// The tax within a gross amount, to within [`Self::rounding`].
    pub fn included(self, gross: i128) -> i128 {
        rounded(gross, self.0, WHOLE_PPM + i128::from(self.0))
    }

    /// By how much the tax of a line can differ from that of the line alone: its rate is rounded for the whole order, and
    /// equal lines divide their tax.
    pub fn rounding(self) -> i128 {
        if self.0 == 0 { 0 } else { 2 * self.1.len().max(1) as i128 }
    }
}

fn rounded(amount: i128, ppm: u32, whole: i128) -> i128 {
    amount.saturating_mul(ppm.into()).saturating_add(whole / 2) / whole
}
