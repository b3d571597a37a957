//! Ends the PINs of an account. Regions store and check them.

use common::authz::device::pins_of;
use common::{UserId, clock};
use deadpool_postgres::GenericClient;
use jiff::SignedDuration;

use super::DEFAULT_ROLE;
use crate::runtime::fault::Result;
use crate::runtime::{db, feed};

/// A region that misses the revocation learns the same when it renews its copy.
const REVOKED_FOR: SignedDuration = SignedDuration::from_hours(1);

/// Voids the account's PINs in all cinemas, and so its sessions at tills. The transaction must hold the feed's lock, and
/// publish its latest position.
pub async fn end_pins(tx: &impl GenericClient, user: UserId) -> Result<()> {
    let sql = "UPDATE users SET pins_ended_at_ms = greatest($2, pins_ended_at_ms + 1) WHERE id = $1
               RETURNING pins_ended_at_ms, EXISTS (SELECT FROM company_roles WHERE user_id = $1)
                         OR EXISTS (SELECT FROM user_roles WHERE user_id = $1 AND role <> $3) AS is_staff";
    let now = clock::now();
    let ended = db::row(tx, sql, &[&user.0, &now.as_millisecond(), &DEFAULT_ROLE]).await?;
    if let Some(row) = ended.filter(|row| row.get("is_staff")) {
        feed::revoke_user(tx, pins_of(user), row.get(0), now + REVOKED_FOR).await?;
    }
    Ok(())
}
