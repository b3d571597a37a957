//! What is left of each portion of an item, after a refund that was for only some of them.
//!
//! Invariant: the portions add up to what is left of their line. A refund names those of which most is left, and a
//! cancellation takes back those of which least is left.

use thin_vec::ThinVec;

use super::tax;
use crate::journal::snapshot::packed;

/// The fullest first. Empty as long as all portions are equal.
#[derive(Clone, Debug, Default)]
pub(super) struct Portions(ThinVec<i64>);

impl Portions {
    /// What is left of the fullest `count`. `None` if all are equal.
    pub fn fullest(&self, count: i64) -> Option<i64> {
        (!self.0.is_empty()).then(|| tax::sum(self.0[..self.at_most(count)].iter().copied()))
    }

    /// What is left of the emptiest `count`. `None` if all are equal.
    pub fn emptiest(&self, count: i64) -> Option<i64> {
        (!self.0.is_empty()).then(|| tax::sum(self.0.iter().rev().take(self.at_most(count)).copied()))
    }

    /// Starts to keep the portions of a line apart, unless it does so already.
    pub fn separate(&mut self, left: i64, quantity: i64) {
        if self.0.is_empty() {
            let first = |count| tax::share(left, count, quantity);
            self.0 = (0..quantity).map(|before| first(before + 1).saturating_sub(first(before))).collect();
        }
    }

    /// Takes `amount` from the fullest `count` in proportion.
    pub fn refund(&mut self, amount: i64, count: i64) {
        let Some(whole) = self.fullest(count) else { return };
        let (count, mut sum) = (self.at_most(count), 0_i64);
        for left in &mut self.0[..count] {
            let before = tax::share(amount, sum, whole);
            sum = sum.saturating_add(*left);
            *left = left.saturating_sub(tax::share(amount, sum, whole).saturating_sub(before));
        }
        self.0.sort_unstable_by_key(|left| std::cmp::Reverse(*left));
    }

    pub fn take_back(&mut self, count: i64) {
        let rest = self.0.len() - self.at_most(count);
        self.0.truncate(rest);
    }

    fn at_most(&self, count: i64) -> usize {
        usize::try_from(count).unwrap_or(0).min(self.0.len())
    }
}

packed!(struct Portions(_));
