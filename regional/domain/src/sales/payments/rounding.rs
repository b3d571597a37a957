//! Rounds cash to the smallest coin. Payments and refunds keep their exact value, by which all other rules count; only
//! the cash that changes hands is rounded.
//!
//! Invariant: the drawer holds the rounded value of what a payment has not refunded. Each refund is the difference of two
//! such amounts, so all refunds together return exactly the cash that was paid.

use jiff::Timestamp;

use super::balance::spread;
use crate::{Payment, Refund, Reservation, Sales};

/// The nearest multiple of `coin`; a half goes up.
pub(crate) fn round(value: i64, coin: Option<u32>) -> i64 {
    let coin = i64::from(coin.unwrap_or(1).max(1));
    (value.saturating_add(coin / 2) / coin).saturating_mul(coin)
}

/// The smallest cash amount under the reservation's terms.
pub(crate) fn coin_of(reservation: &Reservation) -> Option<u32> {
    reservation.terms()?.cash_rounding
}

/// The amounts of a payment as customers and cashiers see them, in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoundedPayment {
    pub amount: i64,
    pub refunded: i64,
    pub owed: i64,
    /// `amount` less the payment's value.
    pub rounding: i64,
}

impl Payment {
    pub fn rounded(&self) -> RoundedPayment {
        let amount = self.round(self.amount);
        RoundedPayment {
            amount,
            refunded: amount.saturating_sub(self.round(self.held())),
            owed: self.handed_back(self.outstanding()),
            rounding: amount.saturating_sub(self.amount),
        }
    }

    /// What the customer gets if this value is refunded now.
    pub fn handed_back(&self, value: i64) -> i64 {
        self.fall(self.held(), value)
    }

    /// The value that staff mean by an amount. They see `whole` rounded, so that amount means all of it.
    pub fn value_of(&self, amount: i64, whole: i64) -> i64 {
        if amount == self.handed_back(whole) { whole } else { amount }
    }

    /// By how much the owed cash grows if this value is owed too.
    pub(super) fn owed_for(&self, value: i64) -> i64 {
        self.fall(self.kept(), value)
    }

    fn rounding_of_kept(&self) -> i64 {
        if self.method.facts().is_cash {
            return self.round(self.kept()).saturating_sub(self.kept());
        }
        // Owed money that came in another way and was paid out of a drawer.
        let handouts = self.details.iter().flat_map(|details| &details.handouts);
        handouts
            .filter_map(|handout| Some(handout.amount.saturating_sub(handout.cash?)))
            .fold(0, i64::saturating_add)
    }

    fn fall(&self, from: i64, value: i64) -> i64 {
        self.round(from).saturating_sub(self.round(from.saturating_sub(value)))
    }

    /// The value that has not left the cinema.
    fn held(&self) -> i64 {
        self.amount.saturating_sub(self.refunded)
    }

    /// Unlike [`Self::remainder`], it includes what was transferred, because an exchange moves no coins.
    fn kept(&self) -> i64 {
        self.held().saturating_sub(self.owed())
    }

    fn round(&self, value: i64) -> i64 {
        let (coin, carry) =
            self.details.as_ref().map_or((None, 0), |details| (details.coin, details.carry.into()));
        round(value.saturating_add(carry), coin).saturating_sub(round(carry, coin))
    }
}

impl Refund {
    /// What the customer gets: the amount, rounded if it is cash.
    pub fn cash(&self) -> i64 {
        self.amount.saturating_sub(self.rounding)
    }
}

impl Sales {
    /// What rounding has added to the money that the cinema keeps for a reservation.
    pub fn cash_rounding(&self, reservation: &Reservation) -> i64 {
        let payments = self.claimed_payments(reservation);
        payments.map(|payment| payment.rounding_of_kept()).fold(0, i64::saturating_add)
    }

    /// The amount due if it is paid in cash.
    pub fn due_in_cash(&self, reservation: &Reservation) -> i64 {
        round(self.due_minor(reservation), coin_of(reservation))
    }

    /// What the customer gets if a cancellation refunds this value.
    pub fn handed_back(&self, reservation: &Reservation, value: i64) -> i64 {
        let id = types::RefundId::new(self.id(), Timestamp::UNIX_EPOCH, 0);
        let shares = spread(self, reservation, value, std::iter::repeat(id));
        let rounding =
            shares.iter().map(|back| back.amount - self.payments[&back.payment].owed_for(back.amount));
        value - rounding.sum::<i64>()
    }
}
