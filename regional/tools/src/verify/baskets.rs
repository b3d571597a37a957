//! Compares each business day with the journals in which its baskets have parts, one day at a time.
//!
//! Invariant: a breach is reported only from a reading of the day, then the other journals, then the day again. So sales
//! during the run cause none.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use common::{CinemaId, JournalId, PaymentId};
use engine::journal::JournalError;
use futures::TryStreamExt;
use ledger::Ledger;

use super::books::newest;
use super::journal::Checked;
use super::{Breach, Rule, Store};

#[derive(Default)]
pub(super) struct Days {
    /// The journals that name each day. The days of a cinema follow each other, because they share shows and the book.
    named_by: BTreeMap<(CinemaId, JournalId), BTreeSet<JournalId>>,
}

impl Days {
    pub fn add(&mut self, checked: &Checked) {
        for day in &checked.days {
            self.named_by.entry(*day).or_default().insert(checked.id);
        }
    }

    /// Also returns the debits of gift cards that the baskets account for.
    pub async fn compare(self, stores: &[Store]) -> anyhow::Result<(Vec<Breach>, BTreeSet<PaymentId>)> {
        let mut reader = Reader { stores, journals: BTreeMap::new(), debits: BTreeSet::new() };
        let mut breaches = Vec::new();
        for ((_, day), named_by) in self.named_by {
            if reader.errors(day, &named_by).await?.is_empty() {
                continue;
            }
            reader.journals.clear();
            let Some((store, _)) = newest(stores, day).await? else { continue };
            let breach = |detail| store.breach(day, Rule::Basket, detail);
            breaches.extend(reader.errors(day, &named_by).await?.into_iter().map(breach));
        }
        Ok((breaches, reader.debits))
    }
}

struct Reader<'a> {
    stores: &'a [Store],
    /// Those of the day before. They can be out of date.
    journals: BTreeMap<JournalId, Ledger>,
    debits: BTreeSet<PaymentId>,
}

impl Reader<'_> {
    async fn errors(
        &mut self,
        day: JournalId,
        named_by: &BTreeSet<JournalId>,
    ) -> anyhow::Result<Vec<String>> {
        let Some(before) = read(self.stores, day).await? else { return Ok(Vec::new()) };
        self.debits.extend(before.debits_of_baskets());
        let mut others = &before.journals_of_baskets() | named_by;
        others.remove(&day);
        self.journals.retain(|id, _| others.contains(id));
        for id in others.into_iter().chain([day]) {
            if let Entry::Vacant(unread) = self.journals.entry(id)
                && let Some(ledger) = read(self.stores, id).await?
            {
                unread.insert(ledger);
            }
        }
        let mut errors = before.unfollowed_decisions(&self.journals);
        if let Some(after) = self.journals.get(&day) {
            errors.extend(self.journals.values().flat_map(|journal| journal.undecided_parts(day, after)));
        }
        Ok(errors)
    }
}

/// `None` if the journal is archived, stored in other regions, or corrupt. Its own errors are reported already.
async fn read(stores: &[Store], id: JournalId) -> anyhow::Result<Option<Ledger>> {
    let Some((store, seq)) = newest(stores, id).await? else { return Ok(None) };
    let (journal, mut ledger) = (store.journals(), Ledger::default());
    let mut entries = std::pin::pin!(journal.entries(id, 0, seq).await?);
    loop {
        match entries.try_next().await {
            Ok(Some(entry)) => ledger.entry(&entry.groups),
            Ok(None) => return Ok(Some(ledger)),
            Err(JournalError::Corrupt { .. }) => return Ok(None),
            Err(error) => return Err(error.into()),
        };
    }
}
