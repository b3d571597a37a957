//! An account can change its address to any other. Until it has verified the new one, that is only a claim, and yields to
//! whoever proves the mailbox: by an invitation, the link to a guest's tickets, or a reset of the password.
//!
//! Invariant: the account keeps everything but the address, and the holder of the mailbox gets nothing of the account.
//! An account that has had its address from the start does not yield; a reset of its password hands it over.

use common::UserId;
use common::authz::RoleGrant;
use deadpool_postgres::{GenericClient, Transaction};

use super::store::{self, NewAccount};
use super::{User, login_keys};
use crate::accounts;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{audit, db};

/// Every account needs an address. One that has none to return to gets its id at this reserved domain (RFC 2606).
pub const NO_MAILBOX: &str = "@no-address.invalid";

struct Claim {
    /// The verified address to return to, unless another account has taken it.
    former: Option<String>,
}

/// `None` if the account's address does not yield.
async fn claim_of(db: &impl GenericClient, user: &User) -> Result<Option<Claim>> {
    // Nobody could help the only admin back in.
    if user.email_verified || user.roles.contains(&RoleGrant::new("admin", None)) {
        return Ok(None);
    }
    // The audit log also has the changes that earlier releases made.
    let sql = "SELECT former_email FROM users WHERE id = $1 AND EXISTS (
                   SELECT FROM audit WHERE actor = $1 AND action = 'user.update' AND after -> 'changed' ? 'email')";
    let Some(row) = db::row(db, sql, &[&user.id.0]).await? else { return Ok(None) };
    let mut former: Option<String> = row.get(0);
    if let Some(address) = &former {
        match store::find_by_login(db, address).await? {
            // It has changed back, or only the spelling.
            Some(holder) if holder.user.id == user.id => return Ok(None),
            Some(_) => former = None,
            None => {}
        }
    }
    // A former guest who corrected a typing error knows no username, and could never sign in again.
    let is_only_login = former.is_none()
        && user.username.as_deref().is_some_and(|name| name.starts_with(accounts::GUEST_PREFIX));
    Ok((!is_only_login || resists_reset(user)).then_some(Claim { former }))
}

/// Whether a new password would not let the holder of the mailbox in.
fn resists_reset(user: &User) -> bool {
    user.second_factor || user.disabled
}

/// Whether a reset of the password must [`hand_over`] the address. Otherwise it opens the account, whose owner may just
/// have forgotten both the password and the verification.
pub async fn yields_to_reset(db: &impl GenericClient, user: &User) -> Result<bool> {
    Ok(resists_reset(user) && claim_of(db, user).await?.is_some())
}

/// Whether an account has the address, and would yield it.
pub async fn is_only_claimed(db: &impl GenericClient, address: &str) -> Result<bool> {
    let Some(account) = store::find_by_login(db, address).await? else { return Ok(false) };
    Ok(claim_of(db, &account.user).await?.is_some())
}

/// Frees an address that the caller has proved, if an account only claims it.
pub async fn release(tx: &Transaction<'_>, client: &Client, address: &str) -> Result<()> {
    let Some(found) = store::find_by_login(tx, address).await? else { return Ok(()) };
    let locked = store::find_for_update(tx, found.user.id).await?.map(|account| account.user);
    let Some(user) = locked.filter(|user| user.email == found.user.email) else { return Ok(()) };
    let Some(Claim { former }) = claim_of(tx, &user).await? else { return Ok(()) };
    let (is_verified, email) =
        (former.is_some(), former.unwrap_or_else(|| format!("{}{NO_MAILBOX}", user.id)));
    let sql = "UPDATE users SET email = $2, email_verified = $3, search_key = NULL, version = version + 1 WHERE id = $1";
    db::run(tx, sql, &[&user.id.0, &email, &is_verified]).await?;
    login_keys::claim(tx, user.id).await?;
    db::run(tx, "DELETE FROM mail_tokens WHERE user_id = $1", &[&user.id.0]).await?;
    audit::write(tx, client.audit_entry(None, "user.release_email", user.id)).await
}

/// Frees the address, and creates an account for its holder.
pub async fn hand_over(
    tx: &Transaction<'_>,
    client: &Client,
    email: &str,
    password_hash: &str,
) -> Result<()> {
    release(tx, client, email).await?;
    let (id, username) = (UserId::new(), &accounts::random_username("user-"));
    let name = email.rsplit_once('@').map_or(email, |(local, _)| local);
    let new = NewAccount { id, email, username, name, language: client.language.as_deref(), password_hash };
    store::insert(tx, &new, accounts::DEFAULT_ROLE).await?;
    store::set_verified(tx, id).await?;
    audit::write(tx, client.audit_entry(Some(id), "user.signup", id)).await
}
