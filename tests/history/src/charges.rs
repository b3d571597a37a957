//! Checks S5: every captured amount is for one paid reservation, or was refunded or is owed. Compares the provider's
//! charges with the journals, at a time when no payment or refund is open. A book of gift cards and the old show of an
//! exchange are checked like the provider.

use std::collections::{BTreeMap, BTreeSet};

use common::{PaymentId, RefundId, ShowId};

use super::ProviderRecords;
use super::seats::ShowState;

/// Compares the provider's charges with the journals' final state. Returns the differences.
pub fn compare(books: &ProviderRecords, halls: &BTreeMap<ShowId, ShowState>) -> Vec<(ShowId, String)> {
    let mut wrong = Vec::new();
    let mut seen: BTreeSet<PaymentId> = BTreeSet::new();
    let mut back: BTreeMap<PaymentId, i64> = BTreeMap::new();
    let mut made: BTreeSet<RefundId> = BTreeSet::new();
    let records = || std::iter::once(books).chain(halls.values().map(|hall| &hall.provided));
    for refund in records().flat_map(|records| &records.refunds) {
        *back.entry(refund.charge).or_default() += refund.amount;
        if !made.insert(refund.id) {
            wrong.push((refund.charge.show(), format!("{} was refunded twice", refund.id)));
        }
    }
    let mut captured: BTreeSet<PaymentId> = BTreeSet::new();
    for charge in records().flat_map(|records| &records.charges).filter(|charge| charge.captured) {
        captured.insert(charge.id);
        let show = charge.id.show();
        if !seen.insert(charge.id) {
            wrong.push((show, format!("{} was captured twice", charge.id)));
        }
        let back = back.get(&charge.id).copied().unwrap_or(0);
        if back > charge.amount {
            wrong.push((show, format!("more of {} was refunded than captured", charge.id)));
        }
        let paid = halls.get(&show).and_then(|hall| hall.payments.get(&charge.id));
        let Some(paid) = paid else {
            wrong.push((show, format!("{} was captured, but is in no journal", charge.id)));
            continue;
        };
        if paid.amount != charge.amount {
            wrong.push((show, format!("{} was captured with another amount", charge.id)));
        }
        if !paid.came {
            wrong.push((
                show,
                format!("{} was captured, but the journal says {}", charge.id, paid.now.status),
            ));
        } else if paid.reservation.is_none() && back + paid.returned_manually + paid.owed != charge.amount {
            wrong.push((show, format!("{} has no reservation and was not fully refunded", charge.id)));
        } else if paid.now.refunded - paid.returned_manually != back {
            wrong.push((show, format!("{} was refunded {back}, not {}", charge.id, paid.now.refunded)));
        }
    }
    for (show, hall) in halls {
        let mut paid_for = BTreeMap::new();
        for (id, paid) in &hall.payments {
            if paid.now.status == "pending" {
                wrong.push((*show, format!("{id} is still open")));
            }
            if paid.by_provider && paid.came && !captured.contains(id) {
                wrong.push((*show, format!("{id} is journaled as captured, but was not")));
            }
            let pays = paid.came && !paid.is_partial && paid.now.refunded < paid.amount;
            if let (true, Some(reservation)) = (pays, paid.reservation)
                && let Some(other) = paid_for.insert(reservation, id)
            {
                wrong.push((*show, format!("{reservation} is paid by {other} and by {id}")));
            }
        }
        for (id, refund) in &hall.refunds {
            if refund.open {
                wrong.push((*show, format!("{id} is still open")));
            }
        }
        wrong.extend(
            hall.kept_for_nothing().map(|id| (*show, format!("{id} bought no tickets, but is kept"))),
        );
        let pays_for = hall.pays_for();
        for (id, held) in hall.reservations.iter().filter(|(_, held)| held.now.status == "paid") {
            if !pays_for.contains_key(id) {
                wrong.push((*show, format!("{id} is paid without a payment: {:?}", held.now)));
            }
        }
    }
    wrong
}
