//! Digests of search terms, for contacts under a month's key. They are keyed with the same month's key, so nobody can
//! test a guess against them once the contact is erased. Contacts under an account's key get none: the digests would
//! outlive the account.

use std::iter::successors;

use common::personal::Month;
use common::seal::SealingKey;
use common::search_terms::{self, Terms};

use super::{Contacts, EncryptedContact, Sealed, open, open_details};

/// Short, because a search decrypts and compares what it finds.
fn digest(month: &SealingKey, term: &str) -> i32 {
    let [a, b, c, d, ..] = month.derive("contacts are searched", term.as_bytes());
    i32::from_be_bytes([a, b, c, d])
}

impl Contacts {
    /// The digests of the parts that can be decrypted with a month's key, and the earliest of these months.
    pub fn search_digests(&self, sealed: &Sealed<'_>) -> (Vec<i32>, Option<Month>) {
        let id = sealed.reservation;
        let address = self.key_for(sealed.address, None).and_then(|(key, bytes)| open(&key, id, bytes));
        let details =
            self.key_for(sealed.details, None).and_then(|(key, bytes)| open_details(&key, id, bytes));
        let details = details.unwrap_or_default();
        let parts: [(_, Terms); 2] = [
            (sealed.address, search_terms::of_person(None, address.as_deref(), None)),
            (
                sealed.details,
                search_terms::of_person(details.name.as_deref(), None, details.phone.as_deref()),
            ),
        ];
        let (mut digests, mut months) = (Vec::new(), Vec::new());
        for (part, terms) in parts {
            if let Some(EncryptedContact::Month(month, _)) = part.map(EncryptedContact::from)
                && let Some(key) = self.months.of(month)
            {
                digests.extend(terms.iter().map(|term| digest(&key, term)));
                months.push(month);
            }
        }
        // Their order must not tell which is the first name.
        digests.sort_unstable();
        (digests, months.into_iter().min())
    }

    /// The digests that the term has in the months whose keys exist.
    pub fn digests_of_term(&self, term: &str) -> Vec<i32> {
        let next = |(month, _): &(Month, SealingKey)| {
            self.months.near(Month(month.0.checked_add(1)?)).filter(|(later, _)| later > month)
        };
        successors(self.months.near(Month(0)), next).map(|(_, key)| digest(&key, term)).collect()
    }

    /// The earliest month whose key is not destroyed. `None` before the keys were received.
    pub fn earliest_month(&self) -> Option<Month> {
        self.months.near(Month(0)).map(|(month, _)| month)
    }
}
