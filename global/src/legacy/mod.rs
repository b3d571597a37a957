//! What only earlier releases need: their rows, their clients, and their processes during an upgrade.

mod login_keys;
pub mod mails;
pub mod since;

use deadpool_postgres::GenericClient;

use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::input::OptionalJson;

/// Brings the rows of earlier releases into the present form. Their processes write more until the upgrade ends.
pub async fn backfill(app: &App, db: &impl GenericClient) -> Result<()> {
    login_keys::fill(db).await?;
    mails::seal_waiting(app, db).await
}

/// For calls whose body release 3 ignored, so that its programs may send any.
pub fn ignore_invalid<T: Default>(OptionalJson(body): OptionalJson<T>) -> T {
    body.unwrap_or_default()
}
