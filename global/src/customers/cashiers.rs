//! What a region must know of an account to check its PIN while this service is away.

use std::collections::HashMap;

use common::authz::device::pins_of;
use common::proto::feed::Cashier;
use common::{UserId, clock};
use deadpool_postgres::GenericClient;
use jiff::SignedDuration;
use uuid::Uuid;

use crate::accounts::auth::DEFAULT_ROLE;
use crate::accounts::store::{self, Account};
use crate::app::App;
use crate::fault::Result;
use crate::{db, feed, person_keys};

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
        feed::store::revoke_user(tx, pins_of(user), row.get(0), now + REVOKED_FOR).await?;
    }
    Ok(())
}

/// Leaves out deleted accounts.
pub async fn describe(app: &App, users: &[UserId]) -> Result<Vec<Cashier>> {
    let db = app.db().await?;
    let accounts = store::find_all(&db, users).await?;
    let ids: Vec<Uuid> = users.iter().map(|user| user.0).collect();
    let rows = db::rows(&db, "SELECT id, pins_ended_at_ms FROM users WHERE id = ANY ($1)", &[&ids]).await?;
    let ends: HashMap<Uuid, i64> = rows.iter().map(|row| (row.get(0), row.get(1))).collect();
    let cashier = |Account { user, token_version, person_salt, .. }: Account| {
        let roles = if user.disabled { Vec::new() } else { user.roles_in_force() };
        let pin_key = person_keys::derive(&app.sealing, user.id, person_salt?).derive("a person's PINs", &[]);
        Some(Cashier {
            user_id: user.id.to_string(),
            name: if user.name.is_empty() { user.username.unwrap_or_default() } else { user.name },
            roles: serde_json::json!(roles).to_string(),
            version: token_version,
            pin_key: pin_key.to_vec().into(),
            pins_ended_at_ms: *ends.get(&user.id.0)?,
        })
    };
    Ok(accounts.into_iter().filter_map(cashier).collect())
}
