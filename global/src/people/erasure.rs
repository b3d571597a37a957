//! Erases people. Each function needs a transaction that holds the feed's lock, and returns the position to publish.

use common::{AuditId, SessionId, UserId};
use deadpool_postgres::Transaction;
use uuid::Uuid;

use super::Person;
use crate::accounts::{self, User, key_rights};
use crate::guests::proof;
use crate::outbox::{self, Kind};
use crate::policy::store::{has_admin, last_admin, load};
use crate::runtime::account_rules::login_key;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{db, feed};

/// Erases the caller's account, and as much of the person as the session has proved.
pub async fn erase_own(
    app: &App,
    tx: &Transaction<'_>,
    user: &User,
    session: SessionId,
    client: &Client,
) -> Result<i64> {
    let policy = load(tx).await?.compile(0).await?;
    let had_admin = has_admin(tx, &policy).await?;
    let mut accounts = vec![user.id];
    if let Some(address) = proof::proven_address(tx, user, session).await? {
        let person = Person::find(app, tx, address).await?;
        accounts.extend(person.guests());
        // A link does not replace the password of an account, which still needs its mails.
        if person.account.as_ref().is_none_or(|account| account.id == user.id) {
            erase_address(app, tx, &person).await?;
        }
    } else if let Some(address) = user.email.as_ref().filter(|_| !user.guest) {
        // These are stored with the address alone.
        outbox::delete_to(tx, address, Some(Kind::Reset)).await?;
    }
    erase_accounts(app, tx, &accounts, Some(user.id), client).await?;
    if had_admin && !has_admin(tx, &policy).await? {
        return Err(last_admin().into());
    }
    key_rights::revoke_excess(app, tx, &policy, Some(user.id)).await?;
    feed::head(tx).await
}

/// The number of statements does not grow with the accounts, of which strangers can open any number for an address.
pub async fn erase_accounts(
    app: &App,
    tx: &Transaction<'_>,
    accounts: &[UserId],
    actor: Option<UserId>,
    client: &Client,
) -> Result<i64> {
    let erased = accounts::store::erase(tx, accounts).await?;
    outbox::delete_of_users(tx, accounts).await?;
    let (lines, targets): (Vec<Uuid>, Vec<String>) =
        erased.iter().map(|(user, _)| (AuditId::new().0, user.to_string())).unzip();
    let sql = "INSERT INTO audit (id, target, actor, action, address)
               SELECT *, $3::uuid, 'user.delete', $4::text FROM unnest($1::uuid[], $2::text[])";
    db::run(tx, sql, &[&lines, &targets, &actor.map(|actor| actor.0), &client.address]).await?;
    feed::revoke_users(tx, &erased, app.tokens_expired_at()).await
}

/// Removes an address from the rows that belong to none of its accounts.
pub async fn erase_address(app: &App, tx: &Transaction<'_>, person: &Person) -> Result<i64> {
    let (address, key) = (person.address.as_str(), login_key(&person.address));
    let mistaken: Vec<Uuid> = person.mistaken.iter().map(|guest| guest.0).collect();
    db::run(tx, "DELETE FROM consents WHERE user_id = ANY ($1)", &[&mistaken]).await?;
    outbox::delete_to(tx, address, None).await?;
    db::run(tx, "DELETE FROM invitations WHERE email_key = $1", &[&key]).await?;
    let sql = "UPDATE users SET former_email = NULL WHERE lower(former_email) = lower($1)";
    db::run(tx, sql, &[&address]).await?;
    // These rows stay: they keep another person's guest from expiring, and its order from returning to a mistyped address.
    let sql = "UPDATE mail_tokens SET address = '', used_at = now() WHERE lower(address) = lower($1)";
    db::run(tx, sql, &[&address]).await?;
    let sql = "WITH c AS (UPDATE corrected_orders SET address = '', address_key = '' WHERE address_key = $1
                          RETURNING user_id, reservation_id)
               DELETE FROM sessions s USING c WHERE s.user_id = c.user_id AND s.reservation_id = c.reservation_id
               RETURNING s.id";
    let ended: Vec<SessionId> =
        db::rows(tx, sql, &[&key]).await?.iter().map(|row| SessionId(row.get(0))).collect();
    feed::revoke_sessions(tx, &ended, app.tokens_expired_at()).await
}
