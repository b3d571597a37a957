//! What a region must know of an account to check its PIN while this service is away.

use common::UserId;
use common::proto::feed::Cashier;

use crate::accounts;
use crate::accounts::store::Account;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::person_keys;

/// Leaves out deleted accounts.
pub async fn describe(app: &App, users: &[UserId]) -> Result<Vec<Cashier>> {
    let db = app.db().await?;
    let accounts = accounts::store::find_all(&db, users).await?;
    let cashier = |Account { user, token_version, person_salt, pins_ended_at_ms, .. }: Account| {
        let roles = if user.disabled { Vec::new() } else { user.roles_in_force() };
        let pin_key = person_keys::derive(&app.sealing, user.id, person_salt?).derive("a person's PINs", &[]);
        Some(Cashier {
            user_id: user.id.to_string(),
            name: if user.name.is_empty() { user.username.unwrap_or_default() } else { user.name },
            roles: serde_json::json!(roles).to_string(),
            version: token_version,
            pin_key: pin_key.to_vec().into(),
            pins_ended_at_ms,
        })
    };
    Ok(accounts.into_iter().filter_map(cashier).collect())
}
