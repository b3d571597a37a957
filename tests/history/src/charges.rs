//! Checks S5: every captured amount is for one paid reservation, or was refunded or is owed. Compares the provider's
//! charges with the journals, at a time when no payment or refund is open. A book of gift cards and the old show of an
//! exchange are checked like the provider, and baskets against their days.

use std::collections::{BTreeMap, BTreeSet};

use domain::Event;
use domain::exchange::Share;
use domain::gift_book::BookEvent;
use ledger::{Ledger, Money, Pays};
use types::{JournalId, PaymentId, RefundId};

use super::{Charge, ProviderRecords, ProviderRefund};

impl ProviderRecords {
    /// Records what a journal did as a provider: it paid with a gift card, or with tickets that were exchanged.
    pub(crate) fn add(&mut self, event: &Event) {
        let sum = |shares: &[Share]| shares.iter().map(|share| share.amount).sum();
        let mut charge = |id, amount| self.charges.push(Charge { id, amount, captured: true });
        let mut refund = |id, charge, amount| self.refunds.push(ProviderRefund { id, charge, amount });
        match event {
            Event::Exchanged { payment, shares, .. } => charge(*payment, sum(shares)),
            Event::TransferReturned { payment, refund: id, shares } => refund(*id, *payment, sum(shares)),
            Event::Book(event) => match **event {
                BookEvent::Taken { payment, amount, .. } => charge(payment, amount),
                BookEvent::PutBack { refund: id, payment, amount } => refund(id, payment, amount),
                _ => {}
            },
            _ => {}
        }
    }
}

/// Compares the charges of the provider and of the journals with the journals' final state. Returns the differences.
pub fn compare(
    records: [&ProviderRecords; 2],
    ledgers: &BTreeMap<JournalId, Ledger>,
) -> Vec<(JournalId, String)> {
    let mut wrong = Vec::new();
    let mut back: BTreeMap<PaymentId, i64> = BTreeMap::new();
    let mut made: BTreeSet<RefundId> = BTreeSet::new();
    for refund in records.iter().flat_map(|records| &records.refunds) {
        *back.entry(refund.charge).or_default() += refund.amount;
        if !made.insert(refund.id) {
            wrong.push((refund.charge.journal(), format!("{} was refunded twice", refund.id)));
        }
    }
    let of_baskets: BTreeSet<PaymentId> = ledgers.values().flat_map(Ledger::debits_of_baskets).collect();
    let mut captured: BTreeSet<PaymentId> = BTreeSet::new();
    for charge in records.iter().flat_map(|records| &records.charges).filter(|charge| charge.captured) {
        let show = charge.id.journal();
        if !captured.insert(charge.id) {
            wrong.push((show, format!("{} was captured twice", charge.id)));
        }
        let back = back.get(&charge.id).copied().unwrap_or(0);
        if back > charge.amount {
            wrong.push((show, format!("more of {} was refunded than captured", charge.id)));
        }
        let paid = ledgers.get(&show).and_then(|ledger| ledger.charges().get(&charge.id));
        let Some(paid) = paid else {
            if !of_baskets.contains(&charge.id) {
                wrong.push((show, format!("{} was captured, but is in no journal", charge.id)));
            }
            continue;
        };
        if paid.amount != charge.amount {
            wrong.push((show, format!("{} was captured with another amount", charge.id)));
        }
        if paid.money != Money::Taken {
            wrong.push((show, format!("{} was captured, but the journal says {:?}", charge.id, paid.money)));
        } else if paid.pays.is_none() && back + paid.returned_manually + paid.owed != charge.amount {
            wrong.push((show, format!("{} has no reservation and was not fully refunded", charge.id)));
        } else if paid.back - paid.returned_manually != back {
            wrong.push((show, format!("{} was refunded {back}, not {}", charge.id, paid.back)));
        }
    }
    for (show, ledger) in ledgers {
        let days = ledger.days().into_iter().filter_map(|day| Some((day, ledgers.get(&day)?)));
        let undecided = days.flat_map(|(id, day)| ledger.undecided_parts(id, day));
        wrong.extend(undecided.chain(ledger.unfollowed_decisions(ledgers)).map(|why| (*show, why)));
        let mut paid_for = BTreeMap::new();
        for (id, paid) in ledger.charges() {
            if paid.money == Money::Open {
                wrong.push((*show, format!("{id} is still open")));
            }
            let by_provider = !paid.is_at_counter() && paid.amount > 0;
            if by_provider && paid.money == Money::Taken && !captured.contains(id) {
                wrong.push((*show, format!("{id} is journaled as captured, but was not")));
            }
            if paid.refunded_again != 0 {
                wrong.push((*show, format!("{} of {id} is both owed and refunded", paid.refunded_again)));
            }
            if paid.pays == Some(Pays::Rest)
                && paid.back < paid.amount
                && let Some(other) = paid_for.insert(paid.reservation, id)
            {
                wrong.push((*show, format!("{} is paid by {other} and by {id}", paid.reservation)));
            }
        }
        wrong.extend(ledger.open_refunds().map(|id| (*show, format!("{id} is still open"))));
    }
    wrong
}
