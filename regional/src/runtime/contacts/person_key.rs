//! The key of a customer, for personal data that is not a contact, and whose data a download has.

use std::collections::BTreeSet;

use common::authz::{Actor, Authorized};
use common::seal::SealingKey;
use common::{Problem, UserId, data_grant};
use http::HeaderMap;

use super::Contacts;

impl Contacts {
    /// The caller must have access to the data of `person`. Only another account's key has to come from `global`.
    pub async fn person_key(&self, caller: &Actor, person: UserId) -> Result<SealingKey, Problem> {
        let key = if caller.user() == person {
            self.key_of(caller).await
        } else {
            self.request_keys(&BTreeSet::from([person])).await.remove(&person)
        };
        key.ok_or_else(unavailable)
    }

    /// 503 unless the keys of all these accounts are available.
    pub async fn require_keys(&self, caller: &Actor, mut accounts: BTreeSet<UserId>) -> Result<(), Problem> {
        if accounts.remove(&caller.user()) {
            self.person_key(caller, caller.user()).await?;
        }
        if self.request_keys(&accounts).await.len() == accounts.len() { Ok(()) } else { Err(unavailable()) }
    }

    /// The accounts that the request's [`data_grant`] names, if it has one.
    pub fn granted(&self, caller: &Authorized, headers: &HeaderMap) -> Result<Option<Vec<UserId>>, Problem> {
        let Some(grant) = headers.get(data_grant::HEADER) else { return Ok(None) };
        let accounts = data_grant::open(&self.months, &caller.actor()?.claims, grant.as_bytes());
        accounts.map(Some).ok_or_else(Problem::forbidden)
    }
}

fn unavailable() -> Problem {
    Problem::unavailable("contact-key-unavailable", "the customer's key is unavailable", 2)
}
