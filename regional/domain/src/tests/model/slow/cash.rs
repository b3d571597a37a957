//! The model of money that people hand over: rounded cash, cash that is owed, manual refunds, and their reversal.

use super::taxes::rounded;
use super::*;

/// Money that a person gave to the customer, and that is not reversed.
pub struct Given {
    pub amount: i64,
    /// `None` if it did not leave a drawer.
    pub coins: Option<i64>,
    pub refund: Option<RefundId>,
}

impl Slow {
    fn in_coins(&self, id: ReservationId, value: i64) -> i64 {
        let coin = self.bookings[&id].extras.terms.cash_rounding.map_or(1, i64::from);
        rounded(value, 1, coin) * coin
    }

    /// What the cinema has of a payment, if it refunds `more`.
    fn held(&self, id: PaymentId, more: i64) -> i64 {
        let paying = &self.payments[&id];
        let value = paying.amount - self.back(id) - more;
        if paying.is_cash { self.in_coins(paying.of, value) } else { value }
    }

    /// What the customer gets for a value that is refunded now.
    pub(super) fn coins_for(&self, id: PaymentId, value: i64) -> i64 {
        self.held(id, 0) - self.held(id, value)
    }

    /// The value of an amount that staff enter. They see `whole` in coins.
    pub(super) fn meant(&self, id: PaymentId, amount: Option<i64>, whole: i64) -> i64 {
        amount.filter(|amount| *amount != self.coins_for(id, whole)).unwrap_or(whole)
    }

    /// By how much the coins that the cinema keeps for an order exceed their value.
    pub(super) fn cash_rounding(&self, id: ReservationId) -> i64 {
        let gain = |(id, paying): (PaymentId, &Paying)| {
            let in_cash = paying.given.iter().filter(|_| !paying.is_cash);
            let of_handouts: i64 = in_cash.filter_map(|given| Some(given.amount - given.coins?)).sum();
            of_handouts + self.held(id, paying.owed) - (paying.amount - self.back(id) - paying.owed)
        };
        self.payments_of(id).into_iter().filter(|(_, paying)| paying.money == Money::Taken).map(gain).sum()
    }

    /// What the movements of each payment must add up to, by whether they pass through a drawer.
    pub fn takings(&self) -> Takings {
        let mut takings = Takings::default();
        for (&id, paying) in
            self.payments.iter().filter(|(_, p)| !matches!(p.money, Money::Open | Money::Failed))
        {
            takings.add(id, paying.is_cash, self.held(id, 0) - paying.charged_back());
            for given in paying.given.iter().filter(|_| !paying.is_cash) {
                if let Some(coins) = given.coins {
                    takings.add(id, false, given.amount);
                    takings.add(id, true, -coins);
                }
            }
        }
        takings
    }

    /// Turns the refunds of cash that a command has started into debts, unless its caller stands at a drawer.
    pub(super) fn owes_cash(&mut self, request: &CommandRequest) {
        for refund in std::mem::take(&mut self.started) {
            let paying = &self.payments[&self.refunds[&refund].payment];
            let booking = &self.bookings[&paying.of];
            let is_handed_out = match &request.command {
                Command::Sales(SalesCommand::Refund(_)) | Command::Sales(SalesCommand::CancelItems(_)) => {
                    true
                }
                Command::Show(ShowCommand::Cancel(_)) => {
                    let is_partner = booking.partner.is_some() && booking.partner == request.by;
                    is_staff(request, self) || (is_partner && paying.taken_by == request.by)
                }
                _ => false,
            };
            let is_nothing =
                paying.owed == 0 && paying.given.last().is_some_and(|given| given.coins == Some(0));
            if self.version >= MONEY && paying.is_cash && !is_handed_out && !is_nothing {
                self.fails(refund);
            }
        }
    }

    /// The customer did not get the refund, so its amount is owed.
    pub(super) fn fails(&mut self, refund: RefundId) {
        let back = self.refunds.get_mut(&refund).unwrap();
        back.status = RefundStatus::Failed;
        let paying = self.payments.get_mut(&back.payment).unwrap();
        paying.owed += back.amount;
        paying.given.retain(|given| given.refund != Some(refund));
    }

    /// `None` if the payment does not exist.
    fn against_handing_over(
        &self,
        id: PaymentId,
        request: &CommandRequest,
        reasons: &mut Reasons,
    ) -> Option<&Paying> {
        let paying = self.payments.get(&id);
        match paying {
            None => reasons.refusals.push(Refusal::UnknownPayment),
            Some(p) if is_own(request, self.bookings[&p.of].customer) => {
                reasons.refusals.push(Refusal::OwnOrder)
            }
            Some(_) => {}
        }
        paying
    }

    pub(super) fn against_refunding_manually(
        &self,
        refund: &ManualRefund,
        request: &CommandRequest,
        reasons: &mut Reasons,
    ) {
        let Some(paying) = self.against_handing_over(refund.payment, request, reasons) else { return };
        if paying.dispute.is_some_and(|dispute| dispute.status == DisputeStatus::Open) {
            reasons.refusals.push(Refusal::WrongState(Obstacle::Disputed));
        }
        let owed = paying.owed - paying.charged_back();
        if owed <= 0 {
            reasons.refusals.push(Refusal::WrongState(Obstacle::NothingOwed));
        } else if !(1..=owed).contains(&self.meant(refund.payment, refund.amount, owed)) {
            reasons
                .refusals
                .push(Refusal::RefundTooLarge { remainder: self.coins_for(refund.payment, owed) });
        }
        if paying.is_cash || refund.in_cash {
            self.against_the_version(reasons);
        }
    }

    pub(super) fn refunds_manually(&mut self, refund: &ManualRefund) {
        let paying = &self.payments[&refund.payment];
        let amount = self.meant(refund.payment, refund.amount, paying.owed - paying.charged_back());
        let coins = if paying.is_cash {
            Some(self.coins_for(refund.payment, amount))
        } else {
            let has_receipt = paying.money == Money::Taken && !self.bookings[&paying.of].tickets.is_empty();
            refund.in_cash.then(|| if has_receipt { self.in_coins(paying.of, amount) } else { amount })
        };
        let paying = self.payments.get_mut(&refund.payment).unwrap();
        paying.owed -= amount;
        paying.given.push(Given { amount, coins, refund: None });
    }

    pub(super) fn against_reversing(
        &self,
        reversal: &ReverseHandout,
        request: &CommandRequest,
        reasons: &mut Reasons,
    ) {
        let Some(paying) = self.against_handing_over(reversal.payment, request, reasons) else { return };
        self.against_the_version(reasons);
        let why = match paying.given.last() {
            None => Obstacle::NothingHandedOut,
            Some(Given { coins: None, .. }) if !reversal.by_manager => Obstacle::NeedsManager,
            Some(_) => return,
        };
        reasons.refusals.push(Refusal::WrongState(why));
    }

    pub(super) fn reverses(&mut self, id: PaymentId) {
        let paying = self.payments.get_mut(&id).unwrap();
        match paying.given.pop().unwrap() {
            Given { refund: Some(refund), .. } => self.fails(refund),
            Given { amount, .. } => paying.owed += amount,
        }
    }
}

impl Paying {
    fn charged_back(&self) -> i64 {
        self.dispute.map_or(0, |dispute| dispute.charged_back)
    }

    pub(super) fn refunded_manually(&self) -> i64 {
        self.given.iter().filter(|given| given.refund.is_none()).map(|given| given.amount).sum()
    }
}
