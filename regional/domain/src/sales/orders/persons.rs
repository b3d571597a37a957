//! Which accounts are one person. Every guest checkout opens a new account, so the limits for a customer count all
//! accounts that the journal has linked. It has only their ids, never the address that they share.

use std::collections::BTreeMap;

use types::UserId;

use crate::journal::snapshot::packed;
use crate::{Event, Sales};

/// The accounts of each person form a ring. An account that was never linked has no entry.
#[derive(Clone, Debug, Default)]
pub(crate) struct Persons(BTreeMap<UserId, UserId>);

impl Persons {
    fn next(&self, account: UserId) -> UserId {
        self.0.get(&account).copied().unwrap_or(account)
    }

    /// Begins with `first`.
    pub fn accounts(&self, first: UserId) -> impl Iterator<Item = UserId> {
        std::iter::successors(Some(first), move |last| Some(self.next(*last)).filter(|next| *next != first))
    }

    pub fn are_one(&self, one: UserId, other: UserId) -> bool {
        self.accounts(one).any(|account| account == other)
    }

    pub fn link(&mut self, one: UserId, other: UserId) {
        if !self.are_one(one, other) {
            let swapped = [(one, self.next(other)), (other, self.next(one))];
            self.0.extend(swapped);
        }
    }
}

pub(crate) fn link_accounts(sales: &Sales, account: UserId, others: &[UserId]) -> Vec<Event> {
    let new = others.iter().filter(|other| !sales.persons.are_one(account, **other));
    new.map(|&other| Event::AccountsLinked { account, other }).collect()
}

packed!(struct Persons(_));
