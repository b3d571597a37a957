//! The key of a customer, for personal data that is not a contact.

use std::collections::BTreeSet;

use common::authz::Actor;
use common::seal::SealingKey;
use common::{Problem, UserId};

use super::Contacts;

impl Contacts {
    /// `person` is the caller or one of the caller's guests. Only a guest's key has to come from `global`.
    pub async fn person_key(&self, caller: &Actor, person: UserId) -> Result<SealingKey, Problem> {
        let key = if caller.user() == person {
            self.key_of(caller).await
        } else {
            self.request_keys(&BTreeSet::from([person])).await.remove(&person)
        };
        key.ok_or_else(|| {
            Problem::unavailable("contact-key-unavailable", "the customer's key is unavailable", 2)
        })
    }
}
