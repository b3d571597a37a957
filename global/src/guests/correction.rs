//! Has the regions replace the ticket codes that were mailed to a guest's former address.

use common::{SessionId, UserId};
use deadpool_postgres::Transaction;

use crate::accounts::sessions;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::{db, feed};

/// The caller holds the feed's lock, and publishes the returned position after the commit.
pub async fn record(app: &App, tx: &Transaction<'_>, guest: UserId, own: SessionId) -> Result<i64> {
    let sql = "UPDATE users SET address_corrected_at = $2 WHERE id = $1";
    db::run(tx, sql, &[&guest.0, &common::clock::now()]).await?;
    // A session from a link in the old mail could read the new codes.
    sessions::revoke_all(app, tx, guest, Some(own)).await?;
    // Regions ask about every account that a revocation names. This one voids no token.
    feed::revoke_user(tx, guest, 0, app.tokens_expired_at()).await
}
