//! Which money people handed out, which cash is owed, and what each payment leaves in the drawer.

use domain::{Handout, Method};
use types::{PaymentId, RefundId};

use crate::money::BackState;
use crate::{Booking, Charge, Fault, Ledger, Money};

/// The nearest multiple of the smallest coin; a half goes up.
pub(crate) fn in_coins(value: i64, coin: i64) -> i64 {
    let odd = value.rem_euclid(coin);
    value.saturating_sub(odd).saturating_add(if 2 * odd >= coin { coin } else { 0 })
}

impl Charge {
    /// Whether staff take and return the money.
    pub fn is_at_counter(&self) -> bool {
        matches!(self.method, Method::Cash | Method::Terminal)
    }

    /// What this value adds to the rounded cash of its sale.
    pub(crate) fn in_coins(&self, value: i64) -> i64 {
        in_coins(value.saturating_add(self.carry), self.coin).saturating_sub(in_coins(self.carry, self.coin))
    }

    /// What the cinema has gained by rounding manual refunds to coins.
    fn rounding_of_handouts(&self) -> i64 {
        let from_drawer =
            self.handouts.iter().filter_map(|given| Some(given.amount.saturating_sub(given.cash?)));
        from_drawer.fold(0, i64::saturating_add)
    }

    /// The cash that goes back for this value. After it, the drawer holds the rounded rest.
    pub(crate) fn cash_for(&self, value: i64) -> i64 {
        let held = self.amount.saturating_sub(self.back);
        self.in_coins(held).saturating_sub(self.in_coins(held.saturating_sub(value)))
    }

    /// The sum of the payment's movements of money, without disputes.
    pub(crate) fn moved(&self) -> i64 {
        let rounding = self.rounding_of_handouts();
        match self.method {
            _ if self.money != Money::Taken => 0,
            Method::Cash => self.in_coins(self.amount.saturating_sub(self.back)),
            Method::Exchange => rounding.saturating_sub(self.returned_manually),
            _ => self.amount.saturating_sub(self.back).saturating_add(rounding),
        }
    }
}

impl Ledger {
    /// What rounding adds to the money of a reservation that is neither refunded nor owed.
    pub(crate) fn cash_rounding(&self, booking: &Booking) -> i64 {
        let rounding = self.charges_of(booking).map(|charge| {
            if charge.method != Method::Cash {
                return charge.rounding_of_handouts();
            }
            let value = charge.amount.saturating_sub(charge.back).saturating_sub(charge.owed);
            charge.in_coins(value).saturating_sub(value)
        });
        rounding.fold(0, i64::saturating_add)
    }

    pub(crate) fn cash_owed(&mut self, refund: RefundId) {
        let open = self.backs.get(&refund).filter(|back| back.state == BackState::Open);
        if open.and_then(|back| self.charges.get(&back.payment)).is_some_and(Charge::is_at_counter) {
            self.settled(refund, BackState::Failed);
        } else {
            self.wrong(
                Fault::Payment,
                format!("the cash of {refund} is owed, but it is no pending refund of cash"),
            );
        }
    }

    pub(crate) fn refunded_manually(&mut self, payment: PaymentId, amount: i64, cash: Option<i64>) {
        let Some(charge) = self.charges.get_mut(&payment) else {
            return self.wrong(Fault::Payment, format!("{payment} is refunded manually, but does not exist"));
        };
        let owed = charge.owed;
        let is_sold = self.bookings.get(&charge.reservation).is_some_and(|booking| booking.had_tickets);
        let right = match charge.method {
            Method::Cash => charge.cash_for(amount),
            _ if is_sold && charge.pays.is_some() => charge.in_coins(amount),
            _ => amount,
        };
        charge.owed = owed.saturating_sub(amount).max(0);
        charge.back = charge.back.saturating_add(amount);
        charge.returned_manually = charge.returned_manually.saturating_add(amount);
        charge.handouts.push(Handout { amount, cash, refund: None });
        if amount <= 0 || amount > owed {
            self.wrong(
                Fault::Payment,
                format!("{amount} of {payment} is refunded manually, but {owed} is owed"),
            );
        }
        if let Some(cash) = cash.filter(|cash| *cash != right) {
            self.wrong(Fault::Payment, format!("{cash} leaves the drawer for {payment}, instead of {right}"));
        }
    }

    pub(crate) fn handout_reversed(&mut self, payment: PaymentId, handout: Handout) {
        let Some(charge) =
            self.charges.get_mut(&payment).filter(|paid| paid.handouts.last() == Some(&handout))
        else {
            return self
                .wrong(Fault::Payment, format!("{handout:?} is reversed, but is not the last of {payment}"));
        };
        if let Some(refund) = handout.refund {
            return self.settled(refund, BackState::Failed);
        }
        charge.handouts.pop();
        charge.back = charge.back.saturating_sub(handout.amount);
        charge.returned_manually = charge.returned_manually.saturating_sub(handout.amount);
        charge.owed = charge.owed.saturating_add(handout.amount);
    }
}
