//! Who a customer is, however many guest checkouts they made: a mailbox, and the accounts that have confirmed it.

use std::collections::BTreeSet;

use common::{Problem, UserId, search_terms};
use http::StatusCode;

use crate::runtime::app::App;
use crate::runtime::global;
use crate::sales::reservations::customers;

/// Of a person's accounts, the newest this many are looked at.
const MAX_ACCOUNTS: usize = 500;

pub(crate) struct Person {
    pub(super) mailbox: String,
    pub(super) is_confirmed: bool,
    pub(super) accounts: BTreeSet<UserId>,
}

impl Person {
    /// Asks `global`, because customers often confirm their address after their token was issued. Accounts that only
    /// state the address do not count: a stranger could use up its owner's limits.
    pub async fn confirmed(app: &App, user: UserId) -> Result<Self, Problem> {
        let unavailable = || global::unavailable("your email address cannot be checked at the moment");
        let own = customers::accounts(app, &[user]).await.ok_or_else(unavailable)?.customers.pop();
        let own = own.filter(|own| own.email_verified).ok_or_else(|| {
            Problem::new(StatusCode::FORBIDDEN, "email-not-confirmed", "confirm your email address first")
        })?;
        let found =
            customers::find(app, &search_terms::of_search(&own.email)).await.ok_or_else(unavailable)?;
        let ids: BTreeSet<UserId> = found.user_ids.iter().filter_map(|id| id.parse().ok()).collect();
        let ids: Vec<UserId> = ids.into_iter().rev().filter(|id| *id != user).take(MAX_ACCOUNTS).collect();
        let others = customers::accounts(app, &ids).await.ok_or_else(unavailable)?.customers;
        let mailbox = mailbox_of(&own.email);
        let same = others.iter().filter(|other| other.email_verified && mailbox_of(&other.email) == mailbox);
        let accounts = same.filter_map(|other| other.user_id.parse().ok()).chain([user]).collect();
        Ok(Self { mailbox, is_confirmed: true, accounts })
    }

    /// For a platform without mail, where nobody can confirm an address. Without `global`, the account stands for it.
    pub async fn as_stated(app: &App, user: UserId) -> Self {
        let own = customers::accounts(app, &[user]).await.and_then(|mut found| found.customers.pop());
        let mailbox = own.map_or_else(|| user.to_string(), |own| mailbox_of(&own.email));
        Self { mailbox, is_confirmed: false, accounts: [user].into() }
    }
}

/// One form for the spellings that mail providers deliver to one mailbox. Good for counting, never for access.
fn mailbox_of(address: &str) -> String {
    let address = common::email::canonical(address).to_lowercase();
    let (local, domain) = address.rsplit_once('@').unwrap_or((&address, ""));
    let local = local.split_once('+').map_or(local, |(name, _)| name);
    match domain {
        "gmail.com" | "googlemail.com" => format!("{}@gmail.com", local.replace('.', "")),
        _ => format!("{local}@{domain}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_a_mailbox_are_one() {
        assert_eq!(mailbox_of("Ann+1+2@Bücher.example"), mailbox_of("ann@xn--bcher-kva.example"));
        assert_eq!(mailbox_of("a.n.n@googlemail.com"), mailbox_of("ann@gmail.com"));
        assert_ne!(mailbox_of("a.nn@example.org"), mailbox_of("ann@example.org"));
    }
}
