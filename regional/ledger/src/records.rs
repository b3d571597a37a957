//! Journals of records: each store follows the one before it, and none is there twice.

use std::collections::BTreeSet;

use domain::records::{Records, Store, StoreId};

use crate::{Fault, Ledger};

#[derive(Default)]
pub(crate) struct Stores {
    count: u64,
    ids: BTreeSet<StoreId>,
}

impl Ledger {
    pub(crate) fn stored(&mut self, store: &Store) {
        let count = self.stores.count;
        if store.after != count {
            self.wrong(Fault::Fold, format!("a store after revision {} follows {count} stores", store.after));
        }
        if !self.stores.ids.insert(store.id) {
            self.wrong(Fault::KeyTwice, "a store takes effect a second time");
        }
        self.stores.count += 1;
    }

    /// The number of stores so far.
    pub fn revision(&self) -> u64 {
        self.stores.count
    }

    /// Compares this reading with the fold of the same entries.
    pub(crate) fn compare_records(&self, state: &Records) -> Vec<(Fault, String)> {
        let detail =
            || format!("the fold is at revision {} after {} stores", state.revision, self.revision());
        Vec::from_iter((state.revision != self.revision()).then(|| (Fault::Fold, detail())))
    }
}
