//! Compares the decisions of a day with the other journals: a basket is sold completely and as it was planned, or not at
//! all. Each check names the journal that must be read first, so that a basket under way is no error.

use std::collections::BTreeMap;

use domain::Method;
use domain::baskets::{Intent, NewCard, Part, PartGoods, PartStatus, Share, Status, Use};
use domain::gift_book::Worth;
use types::JournalId;

use super::Sale;
use crate::cash::in_coins;
use crate::{Booking, Ledger};

impl Ledger {
    /// Where `journals` contradict the decisions of this day, which was read before them. Missing journals are skipped.
    pub fn unfollowed_decisions(&self, journals: &BTreeMap<JournalId, Ledger>) -> Vec<String> {
        let mut found = Vec::new();
        for (id, decision) in
            self.baskets.decisions.iter().filter(|(_, decision)| decision.status != Status::Begun)
        {
            let Some(intent) = &decision.intent else { continue };
            let is_sold = decision.status == Status::Committed;
            let decided = Decided { intent, is_sold, is_finished: decision.is_finished, journals };
            let outcome = if is_sold { "sold" } else { "not sold" };
            found.extend(decided.errors().map(|why| format!("{id} is {outcome}, but {why}")));
        }
        found
    }

    /// The parts in this journal for which their day, which was read after it, has no intent or no such decision.
    pub fn undecided_parts(&self, day_id: JournalId, day: &Ledger) -> Vec<String> {
        let mut found = Vec::new();
        for ((basket, id), status) in
            self.baskets.parts.iter().filter(|((basket, _), _)| basket.journal() == day_id)
        {
            let decision = day.baskets.decisions.get(basket).filter(|decision| {
                decision.intent.iter().flat_map(|intent| &intent.parts).any(|part| part.reservation == *id)
            });
            match (status, decision.map(|decision| decision.status)) {
                (PartStatus::Held, Some(_))
                | (PartStatus::Sold, Some(Status::Committed))
                | (PartStatus::Released, Some(Status::Aborted)) => {}
                _ => found.push(format!("{id} is {status:?} for {basket}, which its day has not decided")),
            }
        }
        found
    }
}

/// A decided basket. Its checks return the error, if there is one.
struct Decided<'a> {
    intent: &'a Intent,
    is_sold: bool,
    is_finished: bool,
    journals: &'a BTreeMap<JournalId, Ledger>,
}

impl Decided<'_> {
    fn errors(&self) -> impl Iterator<Item = String> {
        let parts = self.intent.parts.iter().filter_map(|part| self.part(part));
        let cards = self.intent.cards.iter().filter_map(|card| self.card(card));
        let debits = self.intent.shares().filter_map(|share| self.debit(share));
        let uses = self.intent.uses().filter_map(|used| self.voucher(used));
        parts.chain(cards).chain(debits).chain(uses).chain(self.cash())
    }

    fn part(&self, part: &Part) -> Option<String> {
        let (id, journal) = (part.reservation, self.journals.get(&part.reservation.journal())?);
        let why = match (self.is_sold, journal.baskets.parts.get(&(self.intent.id, id))) {
            (true, Some(PartStatus::Sold)) => (!self.is_as_planned(part, journal.baskets.sales.get(&id)?))
                .then_some("has other goods or payments")?,
            (false, Some(PartStatus::Released)) => {
                let is_undone = part.goods == PartGoods::Reservation
                    || journal.bookings.get(&id).is_none_or(Booking::is_over);
                (!is_undone).then_some("is not canceled")?
            }
            (_, Some(PartStatus::Held)) | (false, None) if !self.is_finished => return None,
            (true, _) => "is not sold",
            (false, _) => "is not released",
        };
        Some(format!("{id} {why}"))
    }

    fn is_as_planned(&self, part: &Part, sale: &Sale) -> bool {
        (&sale.shares, &sale.uses) == (&part.shares, &part.vouchers)
            && (sale.tickets, sale.cashier) == (Some(part.tickets), Some(self.intent.cashier))
            && !matches!(&part.goods, PartGoods::Items { items, .. } if *items != sale.items)
    }

    fn card(&self, &NewCard { id, tender, .. }: &NewCard) -> Option<String> {
        let book = self.journals.get(&id.journal())?;
        let why = match book.gift_codes.issued.get(&id) {
            None => (self.is_sold && self.is_finished).then_some("is not issued")?,
            Some(_) if !self.is_sold => "is issued",
            Some(&Worth::GiftCard { amount, .. })
                if amount == tender.cash.saturating_add(tender.terminal)
                    && book.baskets.cards.get(&id) == Some(&(tender, Some(self.intent.cashier))) =>
            {
                return None;
            }
            Some(_) => "has another value or payment",
        };
        Some(format!("{id} {why}"))
    }

    fn debit(&self, share: &Share) -> Option<String> {
        let card = share.card?;
        let book = &self.journals.get(&card.journal())?.gift_codes;
        if self.is_sold {
            let is_taken = book.taken.get(&share.payment) == Some(&(card, share.amount));
            return (!is_taken).then(|| format!("{card} has not paid {}", share.amount));
        }
        // Without any record, a delayed debit could still succeed.
        let is_undone = matches!(book.payments.get(&share.payment), Some(None | Some((_, 0))));
        (self.is_finished && !is_undone).then(|| format!("the debit of {card} is not undone"))
    }

    fn voucher(&self, &Use { redemption, voucher, .. }: &Use) -> Option<String> {
        let book = &self.journals.get(&voucher.journal())?.gift_codes;
        if self.is_sold {
            return (book.redeemed.get(&redemption) != Some(&voucher))
                .then(|| format!("{voucher} is not redeemed"));
        }
        let is_undone = book.uses.get(&redemption) == Some(&None);
        (self.is_finished && !is_undone).then(|| format!("the use of {voucher} is not undone"))
    }

    /// The cash that all journals have booked is the basket's, rounded once.
    fn cash(&self) -> Option<String> {
        let (mut value, mut booked) = (0_i64, 0_i64);
        for share in self.intent.shares().filter(|share| share.method == Method::Cash) {
            let charge = self.journals.get(&share.payment.journal())?.charges.get(&share.payment)?;
            value = value.saturating_add(share.amount);
            booked = booked.saturating_add(charge.in_coins(charge.amount));
        }
        for NewCard { tender, .. } in &self.intent.cards {
            value = value.saturating_add(tender.cash);
            booked = booked.saturating_add(tender.cash).saturating_add(tender.rounding);
        }
        let (due, tendered) =
            (in_coins(value, self.intent.coin.unwrap_or(1).max(1).into()), self.intent.tendered);
        (self.is_sold && (booked != due || tendered < due))
            .then(|| format!("{booked} is booked in cash and {tendered} was tendered for {due}"))
    }
}
