//! Compares the books of gift codes with the shows that use them.
//!
//! Invariant: a book is read after all shows. It commits each result before a show records it, so sales during the run
//! cause no breach.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Context;
use common::{BookId, JournalBound, JournalId, PaymentId, RefundId};
use domain::gift_book::{BookEvent, Debit, GiftBook};
use domain::{Aggregate, Claim, Event, ReservationStatus};
use engine::journal::JournalError;
use jiff::{SignedDuration, Timestamp};

use super::journal::{self, Checked};
use super::{Breach, Rule, Store};

/// A payment that began less than this before the run may have been committed after its show was read.
const YOUNG: SignedDuration = SignedDuration::from_mins(1);

pub(super) struct Books {
    started_at: Timestamp,
    /// By book. Replicas of a show repeat its claims.
    claims: BTreeMap<BookId, Vec<Claim>>,
}

impl Books {
    pub fn new(started_at: Timestamp) -> Self {
        Self { started_at, claims: BTreeMap::new() }
    }

    pub fn add(&mut self, checked: &Checked) {
        for (book, claims) in &checked.claims {
            self.claims.entry(*book).or_default().extend(claims);
        }
    }

    /// `of_baskets` are debits that were compared with their days.
    pub async fn compare(
        self,
        stores: &[Store],
        of_baskets: &BTreeSet<PaymentId>,
    ) -> anyhow::Result<Vec<Breach>> {
        let mut breaches = Vec::new();
        for (id, claims) in self.claims {
            // Other regions than these may store the book. A journal that does not fold is reported already.
            let Some((store, seq)) = newest(stores, id.into()).await? else { continue };
            let book = match store.journals().load::<GiftBook>(id, seq).await {
                Err(JournalError::Corrupt { .. }) => continue,
                book => book?.map_or_else(|| unopened(id), Ok)?,
            };
            let wrong = claims.iter().filter(|claim| !claim.holds(&book));
            let mut details: BTreeSet<String> =
                wrong.map(|claim| format!("the book contradicts {claim:?}")).collect();
            let known = claims.iter().filter_map(|claim| match claim {
                Claim::Payment { id, .. } => Some(*id),
                _ => None,
            });
            let known: BTreeSet<_> = known.collect();
            for (payment, debit) in &book.debits {
                // The day of a basket that was undone can be archived before its show.
                let undone = book.refunds.get(&RefundId::within(payment.journal(), payment.own()));
                if matches!(debit, Debit::Taken { amount, .. } if undone != Some(amount))
                    && !of_baskets.contains(payment)
                    && !known.contains(payment)
                    && payment.created_at() < self.started_at - YOUNG
                    && newest(stores, payment.journal()).await?.is_some()
                {
                    details
                        .insert(format!("{payment} is taken from a card, but its show does not contain it"));
                }
            }
            details.extend(unpaid_cards(stores, &book, &claims, self.started_at - YOUNG).await?);
            let breach = |detail| store.breach(id.into(), Rule::Payment, detail);
            breaches.extend(details.into_iter().map(breach));
        }
        Ok(breaches)
    }
}

/// Stands for a journal without its first event. No claim depends on the home region or the currency.
fn unopened(id: BookId) -> anyhow::Result<GiftBook> {
    let opened = BookEvent::Opened { cinema: id.cinema(), home: "none".parse()?, currency: "EUR".parse()? };
    GiftBook::open(&Event::Book(Box::new(opened)), Timestamp::UNIX_EPOCH).context("the event opens no book")
}

/// The cards that were issued for online orders before this time, although their days have no payment.
async fn unpaid_cards(
    stores: &[Store],
    book: &GiftBook,
    claims: &[Claim],
    before: Timestamp,
) -> anyhow::Result<Vec<String>> {
    let paid = claims.iter().filter_map(|claim| match claim {
        Claim::GiftOrder { card, status: ReservationStatus::Paid | ReservationStatus::Refunded, .. } => {
            Some(card.id)
        }
        _ => None,
    });
    let (paid, mut unpaid) = (BTreeSet::from_iter(paid), Vec::new());
    for card in book.codes.values().filter(|card| card.issued_at < before && !paid.contains(&card.id)) {
        if let Some(order) = card.order
            && newest(stores, order.journal()).await?.is_some()
        {
            unpaid.push(format!("{} is issued, but {order} has not paid for it", card.id));
        }
    }
    Ok(unpaid)
}

/// The store whose copy of a journal a new leader would continue, and its last entry. Archived copies do not count.
pub(super) async fn newest(stores: &[Store], id: JournalId) -> anyhow::Result<Option<(&Store, u64)>> {
    let mut heads = Vec::new();
    for store in stores {
        let head = journal::head(&store.client().await?, id).await?;
        heads.extend(head.filter(|head| !head.is_archived()).map(|head| (store, head)));
    }
    let newest = heads.into_iter().max_by_key(|(_, head)| (journal::place(head.accepted), head.seq));
    Ok(newest.map(|(store, head)| (store, u64::try_from(head.seq).unwrap_or(0))))
}
