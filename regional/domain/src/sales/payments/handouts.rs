//! Money that people hand to the customer: refunds in cash or on a separate terminal, and manual refunds of owed money.
//!
//! Invariants: cash counts as refunded only if the person who caused the refund stands at a drawer; otherwise it is owed.
//! Handouts are reversed from the last to the first, so that each reversal restores the rounding before it.

use std::collections::BTreeMap;

use types::{PaymentId, RefundId, UserId};

use super::rounding::{coin_of, round};
use crate::sales::orders::{is_same, not_own_order};
use crate::versions::MONEY;
use crate::{
    DisputeStatus, Event, Folded, GivenBack, Handout, ManualRefund, Obstacle, Payment, RefundStatus, Refusal,
    ReverseHandout, Sales, Verdict, WithId,
};

/// The reason of a payment whose cash waits for the customer.
pub const CASH_NOT_COLLECTED: &str = "cash_not_collected";
/// The reason of a payment that staff must still refund on their terminal.
const TERMINAL_REFUND_DUE: &str = "terminal_refund_due";

/// The person whose command causes a refund.
#[derive(Clone, Copy)]
pub(crate) enum Refunder {
    Staff(Option<UserId>),
    /// The buyer, or the partner that sold the order.
    Other(Option<UserId>),
    /// Staff, unless it is the buyer or that partner: nobody else can cause a refund.
    Unstated(UserId),
}

/// Adds [`Event::CashOwed`] for each refund of cash that these events start and that nobody hands out.
pub(crate) fn owe_cash(
    sales: &Sales,
    refunder: Option<Refunder>,
    mut events: Vec<Event>,
    version: u32,
) -> Vec<Event> {
    let mut by_payment: BTreeMap<PaymentId, Vec<GivenBack>> = BTreeMap::new();
    for back in events.iter().filter_map(given_back).filter(|_| version >= MONEY) {
        by_payment.entry(back.payment).or_default().push(back);
    }
    for (id, refunds) in by_payment {
        let Some(payment) = sales.payments.get(&id).filter(|paid| paid.method.is_at_counter()) else {
            continue;
        };
        // Nobody comes to fetch a value that rounds to nothing.
        let is_nothing =
            payment.owed() == 0 && payment.handed_back(refunds.iter().map(|back| back.amount).sum()) == 0;
        if !is_nothing && !refunder.is_some_and(|refunder| is_handed_out(sales, refunder, &payment)) {
            events.extend(refunds.iter().map(|back| Event::CashOwed { refund: back.refund }));
        }
    }
    events
}

pub(crate) fn given_back(event: &Event) -> Option<GivenBack> {
    match event {
        Event::Canceled(cancellation) => cancellation.refund.clone(),
        Event::MoneyReturned(back) => Some(back.clone()),
        // Only staff start other refunds of cash, and never in their own orders.
        _ => None,
    }
}

fn is_handed_out(sales: &Sales, refunder: Refunder, payment: &Payment) -> bool {
    let reservation = sales.reservation_of(payment);
    let is_partner = |by| reservation.origin().is_some() && is_same(by, reservation.seller());
    let (by, by_staff) = match refunder {
        Refunder::Staff(by) => (by, true),
        Refunder::Other(by) => (by, false),
        Refunder::Unstated(by) => (Some(by), !is_partner(Some(by))),
    };
    !is_same(by, reservation.buyer()) && (by_staff || (is_partner(by) && payment.is_taken_by_seller))
}

/// The payment, if this account may hand out its money.
pub(super) fn payment_for(
    sales: &Sales,
    id: PaymentId,
    by: Option<UserId>,
) -> Result<WithId<'_, Payment>, Refusal> {
    let payment = sales.payments.get(&id).ok_or(Refusal::UnknownPayment)?;
    not_own_order(by, sales.reservation_of(&payment).buyer())?;
    Ok(payment)
}

pub(crate) fn refund_manually(sales: &Sales, command: &ManualRefund, by: Option<UserId>) -> Verdict {
    let payment = payment_for(sales, command.payment, by)?;
    if payment.dispute_status() == Some(DisputeStatus::Open) {
        return Err(Refusal::WrongState(Obstacle::Disputed));
    }
    let owed = payment.outstanding();
    if owed == 0 {
        return Err(Refusal::WrongState(Obstacle::NothingOwed));
    }
    let amount = command.amount.map_or(owed, |amount| payment.value_of(amount, owed));
    if amount <= 0 || amount > owed {
        return Err(Refusal::RefundTooLarge { remainder: payment.handed_back(owed) });
    }
    let cash = if payment.method.facts().is_cash {
        Some(payment.handed_back(amount))
    } else {
        // A rounding needs a receipt to stand on. Without one, the count of the drawer shows the odd cents.
        let reservation = sales.reservation_of(&payment);
        let coin = coin_of(&reservation).filter(|_| reservation.was_sold() && !payment.unclaimed);
        command.in_cash.then(|| round(amount, coin))
    };
    Ok(vec![Event::RefundedManually { payment: payment.id, amount, reason: command.reason.clone(), cash }])
}

pub(crate) fn reverse_handout(sales: &Sales, command: &ReverseHandout, by: Option<UserId>) -> Verdict {
    let payment = payment_for(sales, command.payment, by)?;
    let handout = payment.last_handout().ok_or(Refusal::WrongState(Obstacle::NothingHandedOut))?;
    // A cashier could otherwise turn a transfer that the customer has received into cash.
    if handout.cash.is_none() && !command.by_manager {
        return Err(Refusal::WrongState(Obstacle::NeedsManager));
    }
    Ok(vec![Event::HandoutReversed { payment: payment.id, handout }])
}

impl Payment {
    /// The handout that a reversal would concern.
    pub fn last_handout(&self) -> Option<Handout> {
        self.details.as_ref()?.handouts.last().copied()
    }
}

impl Sales {
    pub(crate) fn cash_owed(&mut self, id: RefundId) -> Folded {
        let is_cash =
            self.refunds.get(&id).is_some_and(|refund| self.payment_of(&refund).method.facts().is_cash);
        self.refund_failed(id, if is_cash { CASH_NOT_COLLECTED } else { TERMINAL_REFUND_DUE })?;
        let refund = self.refunds.get_mut(&id).ok_or("an unknown refund")?;
        let payment = &self.payments[refund.payment];
        // The cash that is owed for this refund, on top of what was owed before.
        let before = payment.handed_back(payment.owed().saturating_sub(refund.amount));
        refund.rounding =
            refund.amount.saturating_sub(payment.handed_back(payment.owed()).saturating_sub(before));
        refund.collection = Some(RefundStatus::Pending);
        Ok(())
    }

    pub(crate) fn handout_reversed(&mut self, id: PaymentId, handout: Handout) -> Folded {
        if let Some(refund) = handout.refund {
            return self.cash_owed(refund);
        }
        let slot = self.payments.slot(&id).ok_or_else(|| format!("there is no payment {id}"))?;
        self.add_refunded(slot, handout.amount.saturating_neg());
        let payment = &mut self.payments[slot];
        let is_cash = payment.method.facts().is_cash;
        payment.owe(handout.amount, if is_cash { CASH_NOT_COLLECTED } else { "manual_refund_reversed" });
        payment.write(|details| {
            details.handouts.pop();
            details.refunded_manually = details.refunded_manually.saturating_sub(handout.amount);
        });
        let collected = self.owed_refunds(id, RefundStatus::Completed).pop();
        if let Some(refund) = collected.and_then(|refund| self.refunds.get_mut(&refund)) {
            refund.collection = Some(RefundStatus::Pending);
        }
        Ok(())
    }

    /// Gives the refunds that wait for the customer this status, if no cash of the payment is owed any longer.
    pub(crate) fn end_collection(&mut self, id: PaymentId, status: RefundStatus, at: jiff::Timestamp) {
        if self.payments.get(&id).is_some_and(|payment| payment.method.is_at_counter() && payment.owed() == 0)
        {
            for id in self.owed_refunds(id, RefundStatus::Pending) {
                if let Some(refund) = self.refunds.get_mut(&id) {
                    (refund.collection, refund.updated_at) = (Some(status), at.into());
                }
            }
        }
    }

    fn owed_refunds(&self, payment: PaymentId, status: RefundStatus) -> Vec<RefundId> {
        let refunds = self.refunds.values().filter(|refund| refund.collection == Some(status));
        refunds.filter(|refund| self.payment_of(refund).id == payment).map(|refund| refund.id).collect()
    }
}
