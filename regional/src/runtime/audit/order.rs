//! Audits commands to the registry. No transaction of this region's Postgres covers the registry, so a command is
//! recorded before it is sent, and its outcome is added afterwards. If the outcome stays unknown (the registry did
//! not respond, or this process crashed), the line says so.

use common::Problem;
use raft::client::RegistryError;
use serde_json::{Value, json};

use super::{Line, outbox};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

/// Longer than any command to the registry takes. After this time a line is sent with an unknown outcome.
const KNOWN_WITHIN_SECS: f64 = 60.0;

/// A recorded command, which may now be sent to the registry.
#[must_use]
pub struct RegistryCommandRecord {
    line: Line,
}

impl RegistryCommandRecord {
    /// Records the command. 503 if that fails: no command is sent without a record.
    pub async fn begin(app: &App, line: Line) -> Result<Self, Problem> {
        let line = line.after(json!({ "outcome": "unknown" }));
        let client = app.db().await?;
        outbox::insert(&client, std::slice::from_ref(&line), KNOWN_WITHIN_SECS, None)
            .await
            .map_err(db_failed)?;
        Ok(Self { line })
    }

    /// Records the outcome. A refused command changed nothing, so its line is deleted.
    pub async fn record_outcome<T>(
        self,
        app: &App,
        result: &Result<T, RegistryError>,
        after: impl FnOnce(&T) -> Value,
    ) {
        let id = self.line.id;
        let noted = async {
            let client = app.pool.get().await?;
            match result {
                Ok(done) => outbox::settle(&client, id, &after(done)).await?,
                Err(RegistryError::Refused(_)) => outbox::delete(&client, &[id.0]).await?,
                Err(RegistryError::Unavailable(_)) => {}
            }
            anyhow::Ok(())
        };
        if let Err(error) = noted.await {
            // The line is still sent, with an unknown outcome.
            tracing::warn!(%error, "cannot record the outcome of a registry command for the audit log");
        }
        app.audit_sender.wake();
    }
}
