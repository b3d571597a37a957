//! Version 1 bound an idempotency key to the address as it was typed, also in a customer's own reservation.

use common::{Problem, ShowId};
use domain::{ContactDigest, Key};

use crate::runtime::app::App;
use crate::runtime::commands::require_show;

/// That form of the key, if the show has executed it.
pub async fn used_key(
    app: &App,
    show: ShowId,
    typed: &str,
    key_with: impl FnOnce(Option<ContactDigest>) -> Result<Key, Problem>,
) -> Result<Option<Key>, Problem> {
    let handle = require_show(app, show.into()).await?;
    let starts_at = handle.read(|show| show.plan.facts.starts_at);
    let key = key_with(app.contacts.digest(typed.trim(), show, starts_at))?;
    Ok(handle.read(|show| show.head.has_executed(key)).then_some(key))
}
