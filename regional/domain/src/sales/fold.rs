//! Folds a record of a journal that sells. Receipts and movements follow from the fold, so the order of its steps is part
//! of the journal's format.

use std::sync::Arc;

use thin_vec::ThinVec;

use crate::sales::payments::First;
use crate::{
    CommandRecord, Event, Folded, GivenBack, Goods, Line, RefundStatus, Reservation, ReservationStatus,
    Sales, Sells, Slot,
};

/// What an event means for the seats of its order.
#[derive(Debug)]
pub enum SeatChange {
    None,
    Held(Slot),
    Sold(Slot),
    Freed(ThinVec<Line>),
}

/// Folds a record of entry `seq`.
pub fn apply(journal: &mut dyn Sells, seq: u32, record: &CommandRecord) -> Folded {
    let (mut sold, mut moves_money) = (Vec::new(), false);
    for event in &record.events {
        journal.apply_event(event, record)?;
        let (sales, facts) = (journal.sales_mut(), event.facts());
        moves_money |= facts.money.is_some() || facts.started_refund().is_some();
        sales.record_refund_of_exchange(&facts, record.by);
        let Some(slot) = sales.record_change(&facts, record.at.into()) else { continue };
        sales.suspend_deadline(slot);
        // The other system has issued the receipts of imported tickets.
        let order = &sales.reservations[slot];
        sold.extend((order.was_sold() && !order.is_imported()).then_some(slot));
        journal.order_changed(slot, event, record.at);
    }
    let sales = journal.sales_mut();
    // After all events, so that one command results in one receipt for each reservation.
    for slot in sold {
        sales.issue_receipt(slot, record);
        sales.book_receipt(seq, slot);
    }
    if moves_money {
        sales.book_movements(seq, record);
    }
    Ok(())
}

impl Sales {
    /// Folds one event about selling. `goods` is the kind of the order, if the event places one.
    pub fn apply_event(&mut self, event: &Event, record: &CommandRecord, goods: Goods) -> Folded<SeatChange> {
        let at = record.at;
        match *event {
            Event::Led { .. } => self.led_at = at.into(),
            Event::TermsChanged { ref terms, .. } => self.terms = terms.clone().map(Arc::from),
            Event::AccountsLinked { account, other } => self.persons.link(account, other),

            Event::Reserved { reservation, ref seats, .. } => {
                if self.reservations.contains_key(&reservation) {
                    return Err(format!("{reservation} is made twice"));
                }
                let begun = Reservation::begun(event, record, self.categories.lines(seats)?);
                return Ok(self.reserved(begun.ok_or("no reservation")?, goods));
            }
            Event::Lapsed { reservation } => {
                return Ok(self.give_up_all(self.slot(reservation)?, ReservationStatus::Expired));
            }
            Event::Retaken { reservation } => return Ok(self.retaken(self.slot(reservation)?)),
            Event::Canceled(ref cancellation) => return self.canceled(cancellation, at),
            Event::Extended { reservation, expires_at } => self.extended(self.slot(reservation)?, expires_at),
            Event::KeptForCounter { reservation, expires_at } => {
                let slot = self.slot(reservation)?;
                self.reservations[slot].pays_at_counter = true;
                self.extended(slot, expires_at);
            }
            Event::ItemsChanged { reservation, ref items } => {
                self.order_mut(reservation)?.items = items.clone();
                self.count_change(reservation);
            }
            Event::ItemsCanceled { reservation, ref items } => self.items_canceled(reservation, items)?,
            Event::ItemsHandedOut { reservation } => self.order_mut(reservation)?.handed_out_at = Some(at),
            Event::ConfirmationRequested { reservation, ref contact } => {
                let slot = self.slot(reservation)?;
                if contact.is_some() {
                    self.reservations[slot].contact = contact.clone();
                }
            }
            Event::Credited { reservation, ref lines } => self.credited(reservation, lines)?,

            Event::PaymentStarted { payment, reservation, method, amount, ref token, book } => {
                self.payment_started(payment, reservation, method, amount, (token.as_deref(), book), record)?
            }
            Event::PaymentPrepared { payment, ref reference } => {
                self.payment(payment)?.write(|details| details.reference = Some(reference.as_str().into()))
            }
            Event::PaymentDisputed { payment, dispute } => {
                self.payment(payment)?.write(|details| details.dispute = Some(dispute))
            }
            Event::PaymentPending { payment } => self.payment(payment)?.first = Some(First::Pending),
            Event::PaymentCompleted { payment, ref tickets } => {
                let slot = self.captured(payment, at)?;
                return Ok(self.sold(slot, tickets));
            }
            Event::PartPaid { payment } => {
                let slot = self.captured(payment, at)?;
                self.counts_down_again(slot);
            }
            Event::PaymentFailed { payment, ref reason, declined } => {
                self.payment_failed(payment, reason, declined, at)?
            }
            Event::PaymentUnclaimed { payment, refund } => self.payment_unclaimed(payment, refund, at)?,
            Event::StrayReturned { payment, .. } => self.stray_returned(payment)?,
            Event::MoneyReturned(ref back) => self.start_refund(back, "canceled", at)?,
            Event::RefundStarted { refund, payment, amount, ref reason, release, keeps_seats, .. } => {
                // First, because `start_refund` caps the owed money, which would subtract the amount twice.
                self.payment(payment)?.settle_owed(amount);
                self.start_refund(&GivenBack { refund, payment, amount }, reason, at)?;
                self.end_collection(payment, RefundStatus::Failed, at);
                if !keeps_seats {
                    return self.end_if_refunded(payment, release);
                }
            }
            Event::RefundCompleted { refund } => self.refund(refund)?.status = RefundStatus::Completed,
            Event::RefundFailed { refund, ref reason } => self.refund_failed(refund, reason)?,
            Event::RefundedManually { payment, amount, cash, .. } => {
                self.refunded_manually(payment, amount, cash, at)?
            }
            Event::CashOwed { refund } => self.cash_owed(refund)?,
            Event::HandoutReversed { payment, handout } => self.handout_reversed(payment, handout)?,

            Event::ExchangeStarted { reservation, ref trade_in } => {
                self.exchange_started(reservation, trade_in)
            }
            Event::ExchangeDeclined { payment } => self.exchange_declined(payment),
            Event::Exchanged { reservation, successor, payment, ref shares } => {
                self.exchanged(reservation, successor, payment, shares)?
            }
            Event::TransferReturned { payment, refund, ref shares } => {
                self.transfer_returned(payment, refund, shares)?
            }
            _ => return Err("not an event of this kind of journal".into()),
        }
        Ok(SeatChange::None)
    }
}
