//! Which sessions of a guest have proved the mailbox. Anyone can type an address at a checkout; only the link in a mail
//! shows who reads it.
//!
//! Invariant: once a session has proved the guest's present address, no session that has not can be refreshed. Sessions
//! for one order stay, because they get nothing that is bought later.

use common::{SessionId, UserId};
use deadpool_postgres::GenericClient;

use crate::accounts::{User, sessions};
use crate::runtime::account_rules::login_key;
use crate::runtime::app::App;
use crate::runtime::client::{Client, network};
use crate::runtime::fault::Result;
use crate::runtime::{db, feed};

/// Records that a link to the guest's present address has opened the session.
pub async fn record(db: &impl GenericClient, session: SessionId, guest: &User) -> Result<()> {
    let sql = "UPDATE sessions SET proven_address = $2 WHERE id = $1";
    db::execute(db, sql, &[&session.0, &guest.email.as_deref().map(login_key)]).await
}

/// The account's address, if this session speaks for its holder. Every session of an account with a password knows that
/// password, so one verification counts for all of them.
pub async fn proven_address(
    db: &impl GenericClient,
    user: &User,
    session: SessionId,
) -> Result<Option<String>> {
    let Some(email) = user.email.clone() else { return Ok(None) };
    let sql = "SELECT FROM sessions WHERE id = $1 AND proven_address = $2";
    let is_proven = (user.email_verified && !user.guest)
        || db::row(db, sql, &[&session.0, &login_key(&email)]).await?.is_some();
    Ok(is_proven.then_some(email))
}

/// Ends the sessions that have not proved what `proven` has. It has its own transaction, so that opening a link holds the
/// feed's lock briefly, and only the first time.
pub async fn end_weaker(app: &App, guest: UserId, proven: SessionId, client: &Client) -> Result<()> {
    let mut db = app.db().await?;
    let sql = "UPDATE sessions s SET expires_at = s.last_seen_at FROM sessions p
               WHERE p.id = $2 AND p.ended_at IS NULL AND s.user_id = $1 AND s.ended_at IS NULL
                 AND s.reservation_id IS NULL AND s.proven_address IS DISTINCT FROM p.proven_address
               RETURNING s.id, s.device, s.address";
    let weaker = db::rows(&db, sql, &[&guest.0, &proven.0]).await?;
    let others: Vec<SessionId> = weaker
        .iter()
        .filter(|row| !is_same_program(client, row.get("device"), row.get("address")))
        .map(|row| SessionId(row.get("id")))
        .collect();
    if others.is_empty() {
        return Ok(());
    }
    let tx = feed::begin(&mut db).await?;
    for session in &others {
        sessions::end(&tx, guest, *session).await?;
    }
    let position = feed::revoke_sessions(&tx, &others, app.tokens_expired_at()).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(())
}

/// A program may open a link and still use the access token of its checkout, so that token lives out its minutes. A browser
/// replaces its tokens, and the computers of a library all look alike.
fn is_same_program(opener: &Client, device: &str, address: &str) -> bool {
    !device.starts_with("Mozilla/") && opener.device == device && network(&opener.address) == network(address)
}
