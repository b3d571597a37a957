//! The guests who bought with an account's verified address. Its access tokens name them, and regions then let it act for
//! them in their orders.
//!
//! Invariant: an account gets no more than the links in the mails to its address would open. The guests stay accounts of
//! their own, with their own keys.

use common::UserId;
use deadpool_postgres::GenericClient;

use super::User;
use crate::runtime::account_rules::login_key;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::{db, feed};

/// Each makes an access token 44 bytes longer.
const MAX_GUESTS: i64 = 10;

/// The newest guests whose links open all their orders. A guest who has only held seats has no link.
pub async fn find(db: &impl GenericClient, account: &User) -> Result<Vec<UserId>> {
    let Some(email) = account.email.as_deref().filter(|_| account.email_verified && !account.guest) else {
        return Ok(Vec::new());
    };
    let sql = "SELECT u.id, u.email FROM users u
               WHERE lower(u.email) = lower($1) AND u.guest AND NOT u.disabled AND u.deleted_at IS NULL
                 AND EXISTS (SELECT FROM mail_tokens t
                             WHERE t.user_id = u.id AND t.purpose = 'tickets' AND t.used_at IS NULL
                               AND t.expires_at > now() AND lower(t.address) = lower($1))
                 AND NOT EXISTS (SELECT FROM corrected_orders WHERE user_id = u.id)
               ORDER BY u.created_at DESC, u.id LIMIT $2";
    let rows = db::rows(db, sql, &[&email, &MAX_GUESTS]).await?;
    let same = rows.iter().filter(|row| login_key(row.get("email")) == login_key(email));
    Ok(same.map(|row| UserId(row.get("id"))).collect())
}

/// Voids the access tokens that may name this guest. Their sessions continue, and get tokens with the present guests.
pub async fn revoke(app: &App, db: &impl GenericClient, guest: &User) -> Result<()> {
    let sql = "UPDATE users SET token_version = token_version + 1
               WHERE lower(email) = lower($1) AND NOT guest AND email_verified RETURNING id, token_version";
    for row in db::rows(db, sql, &[&guest.email]).await? {
        feed::revoke_user(db, UserId(row.get(0)), row.get(1), app.tokens_expired_at()).await?;
    }
    Ok(())
}
