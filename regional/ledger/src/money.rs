//! Which money was charged, refunded, owed and transferred.

use domain::exchange::Share;
use domain::{Handout, Method, PaymentStatus, ReservationStatus};
use types::{PaymentId, RefundId, ReservationId, TicketId};

use crate::{Booking, Fault, Ledger};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Money {
    Open,
    /// No money was charged.
    Failed,
    Taken,
}

/// The part of its reservation's total that a captured payment paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pays {
    /// It left a part of the total due.
    Part,
    /// It issued the tickets.
    Rest,
}

/// A payment.
pub struct Charge {
    pub reservation: ReservationId,
    pub method: Method,
    pub amount: i64,
    pub money: Money,
    /// `None`: it was not captured, or too late for its reservation.
    pub pays: Option<Pays>,
    is_prepared: bool,
    /// The payment paid for nothing. All of it must be refunded or owed.
    unclaimed: bool,
    /// The sum of the refunds that were started and have not failed, and of the manual refunds.
    pub back: i64,
    /// The part of `back` that staff returned without the provider.
    pub returned_manually: i64,
    /// The sum of the failed refunds and of the cash that nobody handed out, as far as later refunds have not settled it.
    pub owed: i64,
    /// Owed money that a cancellation refunded again. Only journals from before money was owed may have any.
    pub refunded_again: i64,
    /// What pays for other reservations since exchanges.
    pub transferred: i64,
    /// The smallest cash amount under the terms of the reservation.
    pub(crate) coin: i64,
    /// The cash of the earlier parts of its basket, less whole coins.
    pub(crate) carry: i64,
    /// The manual refunds and the refunds at the counter that were not reversed, oldest first.
    pub(crate) handouts: Vec<Handout>,
}

impl Charge {
    pub fn status(&self) -> PaymentStatus {
        match self.money {
            Money::Open => PaymentStatus::Pending,
            Money::Failed => PaymentStatus::Failed,
            Money::Taken if self.back == 0 => PaymentStatus::Completed,
            Money::Taken if self.back == self.amount => PaymentStatus::Refunded,
            Money::Taken => PaymentStatus::PartiallyRefunded,
        }
    }

    /// The part that was not transferred.
    fn own(&self) -> i64 {
        self.amount.saturating_sub(self.transferred)
    }

    fn is_spent(&self) -> bool {
        self.back == self.own()
    }
}

pub(crate) struct Back {
    pub payment: PaymentId,
    amount: i64,
    pub state: BackState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BackState {
    Open,
    Done,
    Failed,
}

impl Ledger {
    /// The refunds that were started and have no outcome yet.
    pub fn open_refunds(&self) -> impl Iterator<Item = RefundId> {
        self.backs.iter().filter(|(_, back)| back.state == BackState::Open).map(|(id, _)| *id)
    }

    /// Returns the money that paid for nothing, but is neither refunded nor owed.
    pub fn unaccounted(&self) -> Vec<(Fault, String)> {
        let mut found = Vec::new();
        for (id, charge) in &self.charges {
            let accounted = charge.back.saturating_add(charge.owed).saturating_add(charge.transferred);
            if charge.money == Money::Taken && charge.unclaimed && accounted != charge.amount {
                let amount = charge.amount;
                let why = format!("{id} paid for nothing, but {accounted} of {amount} is refunded or owed");
                found.push((Fault::Payment, why));
            }
        }
        for (id, booking) in
            self.bookings.iter().filter(|(_, booking)| booking.is_over() && !booking.had_tickets)
        {
            let kept = self.kept(booking);
            if kept != 0 {
                found.push((
                    Fault::Payment,
                    format!("{id} ended without tickets, but {kept} is not refunded"),
                ));
            }
        }
        found
    }

    pub(crate) fn has_open_payment(&self, id: ReservationId) -> bool {
        self.charges.values().any(|charge| charge.reservation == id && charge.money == Money::Open)
    }

    pub(crate) fn started(
        &mut self,
        payment: PaymentId,
        reservation: ReservationId,
        method: Method,
        amount: i64,
    ) {
        self.live(reservation, "is paid for");
        if self.has_open_payment(reservation) {
            self.wrong(Fault::Payment, format!("{reservation} has two payments under way"));
        }
        let coin = self.orders.placed.get(&reservation).and_then(|placed| placed.terms.cash_rounding);
        let charge = Charge {
            reservation,
            method,
            amount,
            money: Money::Open,
            pays: None,
            is_prepared: false,
            unclaimed: false,
            back: 0,
            returned_manually: 0,
            owed: 0,
            refunded_again: 0,
            transferred: 0,
            coin: coin.unwrap_or(1).max(1).into(),
            carry: 0,
            handouts: Vec::new(),
        };
        if self.charges.insert(payment, charge).is_some() {
            self.wrong(Fault::StartedTwice, format!("{payment} is started twice"));
        }
    }

    pub(crate) fn prepared(&mut self, payment: PaymentId) {
        match self.charges.get_mut(&payment) {
            Some(charge) if charge.money == Money::Open && !charge.is_prepared => charge.is_prepared = true,
            _ => self.wrong(Fault::Payment, format!("{payment} is prepared twice, or was not pending")),
        }
    }

    pub(crate) fn disputed(&mut self, payment: PaymentId) {
        if self.charges.get(&payment).is_none_or(|charge| charge.money != Money::Taken) {
            self.wrong(Fault::Payment, format!("{payment} is disputed, but was not captured"));
        }
    }

    pub(crate) fn failed(&mut self, payment: PaymentId) {
        match self.charges.get_mut(&payment) {
            Some(charge) if charge.money == Money::Open => charge.money = Money::Failed,
            _ => self.wrong(Fault::Payment, format!("{payment} fails, but was not pending")),
        }
    }

    pub(crate) fn paid_in_part(&mut self, payment: PaymentId) {
        let Some((id, _)) = self.taken(payment, Some(Pays::Part)) else { return };
        self.live(id, "is paid in part");
        self.booking(id).payments.push(payment);
        if self.booking(id).had_tickets {
            self.wrong(Fault::Payment, format!("{payment} pays a part of {id}, which is paid"));
        }
    }

    pub(crate) fn unclaimed(&mut self, payment: PaymentId, refund: RefundId) {
        let Some((_, amount)) = self.taken(payment, None) else { return };
        if let Some(charge) = self.charges.get_mut(&payment) {
            charge.unclaimed = true;
        }
        self.give_back(refund, payment, amount);
    }

    pub(crate) fn refund_started(&mut self, refund: RefundId, payment: PaymentId, amount: i64) {
        self.pay_debt(payment, amount);
        self.give_back(refund, payment, amount);
    }

    /// Ends the reservation of a payment if all its payments are refunded.
    pub(crate) fn end_if_refunded(&mut self, payment: PaymentId, release: bool) {
        let charge = self.charges.get(&payment);
        // Refunding a payment that paid for nothing releases no seats.
        let whole = charge.filter(|charge| charge.is_spent() && !charge.unclaimed);
        let whole = whole.map(|charge| charge.reservation);
        let is_refunded =
            |booking: &Booking| booking.paid_by.is_some() && self.charges_of(booking).all(Charge::is_spent);
        if let Some(id) = whole.filter(|id| self.bookings.get(id).is_some_and(is_refunded)) {
            self.end(id, ReservationStatus::Refunded, release);
            // From now on the payment pays for nothing: if the refund fails, the money is still owed.
            if let Some(charge) = self.charges.get_mut(&payment) {
                charge.unclaimed = true;
            }
        }
    }

    pub(crate) fn exchanged(&mut self, reservation: ReservationId, payment: PaymentId, shares: &[Share]) {
        self.live(reservation, "is exchanged");
        self.open_transfer(payment);
        for share in shares {
            self.transfer(share.payment, payment, share.amount);
        }
    }

    pub(crate) fn transfer_returned(&mut self, payment: PaymentId, refund: RefundId, shares: &[Share]) {
        if !self.returned_transfers.insert(refund) {
            self.wrong(Fault::Payment, format!("{refund} returns a transfer twice"));
        }
        for share in shares {
            self.transfer(share.payment, payment, share.amount.saturating_neg());
        }
    }

    /// Records that the provider charged the payment. Returns its reservation and amount.
    fn taken(&mut self, payment: PaymentId, pays: Option<Pays>) -> Option<(ReservationId, i64)> {
        match self.charges.get_mut(&payment) {
            Some(charge) if charge.money != Money::Taken => {
                (charge.money, charge.pays) = (Money::Taken, pays);
                Some((charge.reservation, charge.amount))
            }
            Some(_) => {
                self.wrong(Fault::Payment, format!("{payment} is captured twice"));
                None
            }
            None => {
                self.wrong(Fault::Payment, format!("{payment} is captured, but was never started"));
                None
            }
        }
    }

    pub(crate) fn open_transfer(&mut self, to: PaymentId) {
        if self.transfers.insert(to, 0).is_some() {
            self.wrong(Fault::Payment, format!("the exchange for {to} is decided twice"));
        }
    }

    /// A negative amount returns transferred money.
    fn transfer(&mut self, from: PaymentId, to: PaymentId, amount: i64) {
        let (Some(charge), Some(sum)) = (self.charges.get_mut(&from), self.transfers.get_mut(&to)) else {
            return self.wrong(Fault::Payment, format!("there is no transfer from {from} to {to}"));
        };
        charge.transferred = charge.transferred.saturating_add(amount);
        *sum = sum.saturating_add(amount);
        let is_covered =
            charge.money == Money::Taken && charge.back.saturating_add(charge.owed) <= charge.own();
        if !is_covered || charge.transferred < 0 || *sum < 0 {
            self.wrong(Fault::Payment, format!("{amount} cannot be transferred from {from} to {to}"));
        }
    }

    pub(crate) fn charges_of<'a>(&'a self, booking: &'a Booking) -> impl Iterator<Item = &'a Charge> {
        booking.payments.iter().filter_map(|id| self.charges.get(id))
    }

    /// The money of a reservation that is neither refunded nor owed.
    pub(crate) fn kept(&self, booking: &Booking) -> i64 {
        let kept = |charge: &Charge| charge.own().saturating_sub(charge.back).saturating_sub(charge.owed);
        self.charges_of(booking).map(kept).fold(0, i64::saturating_add)
    }

    pub(crate) fn paid(&mut self, payment: PaymentId, tickets: &[TicketId]) {
        let Some((id, _)) = self.taken(payment, Some(Pays::Rest)) else { return };
        self.live(id, "is paid");
        self.booking(id).payments.push(payment);
        self.booking(id).had_tickets = true;
        let amount = self.kept(&self.bookings[&id]);
        let price = self.total(id);
        let booking = self.booking(id);
        let seats = booking.seats.len();
        if !booking.is_over() {
            booking.status = ReservationStatus::Paid;
        }
        if let Some(before) = booking.paid_by.replace(payment) {
            self.wrong(Fault::Payment, format!("{id} is paid by {before} and by {payment}"));
        }
        if price != amount {
            self.wrong(Fault::Payment, format!("{payment} charged {amount} for an order that costs {price}"));
        }
        if tickets.len() != seats {
            self.wrong(Fault::Ticket, format!("{payment}: {} tickets for {seats} seats", tickets.len()));
        }
        for ticket in tickets {
            if self.tickets.insert(*ticket, false).is_some() {
                self.wrong(Fault::Ticket, format!("{ticket} is sold twice"));
            }
        }
    }

    pub(crate) fn give_back(&mut self, refund: RefundId, payment: PaymentId, amount: i64) {
        if self.backs.insert(refund, Back { payment, amount, state: BackState::Open }).is_some() {
            self.wrong(Fault::StartedTwice, format!("{refund} is started twice"));
        }
        let Some(charge) = self.charges.get_mut(&payment) else {
            return self.wrong(Fault::Payment, format!("{refund} refunds {payment}, which does not exist"));
        };
        if charge.is_at_counter() {
            let cash = (charge.method == Method::Cash).then(|| charge.cash_for(amount));
            charge.handouts.push(Handout { amount, cash, refund: Some(refund) });
        }
        charge.back = charge.back.saturating_add(amount);
        let (back, whole, taken) = (charge.back, charge.own(), charge.money == Money::Taken);
        // Before money was owed, a cancellation could refund again what the provider had refused.
        let owed = charge.owed.min(whole.saturating_sub(back)).max(0);
        charge.refunded_again = charge.refunded_again.saturating_add(charge.owed.saturating_sub(owed));
        charge.owed = owed;
        if !taken || amount <= 0 || back > whole {
            self.wrong(Fault::Payment, format!("{payment}: {back} of {whole} refunded (charged: {taken})"));
        }
    }

    /// A refund that was done may still fail later, but none ends twice in the same way.
    pub(crate) fn settled(&mut self, refund: RefundId, state: BackState) {
        let back = match self.backs.get_mut(&refund) {
            Some(back) if back.state == BackState::Open => back,
            Some(back) if (back.state, state) == (BackState::Done, BackState::Failed) => back,
            _ => return self.wrong(Fault::Payment, format!("{refund} ends, but was not pending")),
        };
        back.state = state;
        let (payment, amount) = (back.payment, back.amount);
        if state == BackState::Failed
            && let Some(charge) = self.charges.get_mut(&payment)
        {
            charge.back = charge.back.saturating_sub(amount);
            charge.owed = charge.owed.saturating_add(amount);
            charge.handouts.retain(|given| given.refund != Some(refund));
        }
    }

    /// What staff refund goes to the debts of the payment first.
    fn pay_debt(&mut self, payment: PaymentId, amount: i64) {
        if let Some(charge) = self.charges.get_mut(&payment) {
            charge.owed = charge.owed.saturating_sub(amount).max(0);
        }
    }
}
