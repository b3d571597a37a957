//! What an API key may do at present. Its sources are the keys through which it was created, and the account that created
//! the first of them.
//!
//! Invariant: a key has a role only while all its sources have that role's rights, and is valid only while they are. This
//! is computed for each token, so it also holds for a key that was created while its source was losing rights. Roles
//! that are suspended for want of a second factor do not count, so a key is no way around a company's requirement.

use common::UserId;
use common::authz::{Policy, RoleGrant};
use deadpool_postgres::{GenericClient, Transaction};
use jiff::Timestamp;
use tokio_postgres::types::Json;

use super::store;
use crate::outbox::tokens;
use crate::policy::rights::is_within;
use crate::policy::store::{Rules, load};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{db, feed};

pub struct KeyRights {
    /// Never empty.
    pub roles: Vec<RoleGrant>,
    /// The earliest end of the key and its sources.
    pub expires_at: Option<Timestamp>,
}

/// `None` if the key allows nothing.
pub async fn of(app: &App, db: &impl GenericClient, key: UserId) -> Result<Option<KeyRights>> {
    let rules = load(db).await?;
    under(app, db, &rules, &rules.compile(0).await?, key).await
}

/// As [`of`], for a caller that checks many keys. `policy` is compiled from `rules`.
pub async fn under(
    app: &App,
    db: &impl GenericClient,
    rules: &Rules,
    policy: &Policy,
    key: UserId,
) -> Result<Option<KeyRights>> {
    let sql = "WITH RECURSIVE sources AS (
                   SELECT 0 AS depth, created_by, roles || company_roles AS roles, expires_at, revoked_at
                   FROM api_keys WHERE id = $1
                   UNION ALL
                   SELECT s.depth + 1, k.created_by, k.roles || k.company_roles, k.expires_at, k.revoked_at
                   FROM sources s JOIN api_keys k ON k.id = s.created_by)
               SELECT created_by, roles, min(expires_at) OVER () AS expires_at,
                      revoked_at IS NOT NULL OR coalesce(expires_at <= now(), false) AS has_ended
               FROM sources ORDER BY depth DESC";
    let keys = db::rows(db, sql, &[&key.0]).await?;
    let Some(first) = keys.first().filter(|_| !keys.iter().any(|key| key.get("has_ended"))) else {
        return Ok(None);
    };
    let account = store::find(db, UserId(first.get("created_by"))).await?;
    let Some(account) = account.filter(|account| !account.deleted && !account.user.disabled) else {
        return Ok(None);
    };
    let roles = keys.iter().fold(account.user.roles_in_force(), |held, key| {
        let Json(mut roles): Json<Vec<RoleGrant>> = key.get("roles");
        roles.retain(|grant| is_within(&held, &app.config.regions, rules, policy, grant));
        roles
    });
    Ok((!roles.is_empty()).then(|| KeyRights { roles, expires_at: first.get("expires_at") }))
}

/// The keys that are not revoked and stem from this account or key, with the roles that they name. `None`: all keys.
pub async fn made_by(
    db: &impl GenericClient,
    source: Option<UserId>,
) -> Result<Vec<(UserId, Vec<RoleGrant>)>> {
    let rows = match source {
        Some(source) => {
            let sql = "WITH RECURSIVE made AS (
                           SELECT id, roles || company_roles AS roles, revoked_at FROM api_keys WHERE created_by = $1
                           UNION ALL
                           SELECT k.id, k.roles || k.company_roles, k.revoked_at
                           FROM made m JOIN api_keys k ON k.created_by = m.id)
                       SELECT id, roles FROM made WHERE revoked_at IS NULL";
            db::rows(db, sql, &[&source.0]).await?
        }
        None => {
            let sql = "SELECT id, roles || company_roles AS roles FROM api_keys
                       WHERE revoked_at IS NULL AND (expires_at IS NULL OR expires_at > now())";
            db::rows(db, sql, &[]).await?
        }
    };
    Ok(rows.iter().map(|row| (UserId(row.get("id")), row.get::<_, Json<_>>("roles").0)).collect())
}

/// The `ver` claim of a key's token: the feed's position, which every revocation raises. It must be read before the
/// rights, so that a change in between voids the token.
pub async fn token_version(db: &impl GenericClient) -> Result<i64> {
    feed::head(db).await
}

/// Revokes the access tokens of the keys that name more than they may do, after a change of the account `source` or,
/// with `None`, of the policy. The transaction must hold the feed's lock, and publish a later position.
pub async fn revoke_excess(
    app: &App,
    tx: &impl GenericClient,
    policy: &Policy,
    source: Option<UserId>,
) -> Result<()> {
    let keys = made_by(tx, source).await?;
    if keys.is_empty() {
        return Ok(());
    }
    let (rules, min_version) = (load(tx).await?, token_version(tx).await? + 1);
    for (key, named) in keys {
        if under(app, tx, &rules, policy, key).await?.is_none_or(|rights| rights.roles != named) {
            feed::revoke_user(tx, key, min_version, app.tokens_expired_at()).await?;
        }
    }
    Ok(())
}

/// Revokes the access tokens of accounts whose roles were suspended or restored, and those of keys that have lost rights by
/// it. `tx` holds the feed's lock. Returns the feed's position.
pub async fn revoke_tokens(app: &App, tx: &Transaction<'_>, users: &[UserId]) -> Result<i64> {
    let policy = load(tx).await?.compile(0).await?;
    let source = if let [user] = users { Some(*user) } else { None };
    revoke_excess(app, tx, &policy, source).await?;
    let versions = store::raise_token_versions(tx, users).await?;
    feed::revoke_users(tx, &versions, app.tokens_expired_at()).await
}

/// The id and the name of the key with this secret, if it is valid; records its use.
pub async fn find_by_secret(
    db: &impl GenericClient,
    secret: &str,
    client: &Client,
) -> Result<Option<(UserId, String)>> {
    let sql = "UPDATE api_keys SET last_used_at = now(), last_used_address = $2
               WHERE hash = $1 AND revoked_at IS NULL AND (expires_at IS NULL OR expires_at > now()) RETURNING id, name";
    let row = db::row(db, sql, &[&tokens::hash(secret), &client.address]).await?;
    Ok(row.map(|row| (UserId(row.get(0)), row.get(1))))
}
