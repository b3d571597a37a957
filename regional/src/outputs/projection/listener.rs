//! Formats the effects of entries while they are applied: by a leader when it commits, or by the projector from the journal.

use std::collections::HashMap;
use std::sync::Arc;

use common::JournalId;
use deadpool_postgres::Pool;
use domain::effects::{self, Effects};
use domain::{Aggregate, CommandRecord, JournalState};
use engine::leaders::Projection;
use jiff::Timestamp;

use crate::outputs::{events, notices};
use crate::runtime::audit;
use crate::runtime::messages::Messages;
use crate::runtime::projection_queue::ProjectionQueue;

/// A listener for the effects of one entry.
pub(super) fn format_into(messages: &mut Messages, queue: &ProjectionQueue) -> impl FnMut(&Effects<'_>) {
    move |effects| {
        messages.audit_lines.extend(audit::lines(effects));
        events::append(effects, &mut messages.events);
        if queue.sends_notices() {
            messages.notices.extend(notices::notices(effects));
        }
    }
}

/// The engine's interface to the read models.
pub struct ReadModels {
    pub pool: Pool,
    pub queue: ProjectionQueue,
}

#[tonic::async_trait]
impl Projection for ReadModels {
    fn led(&self, state: &JournalState, records: &[Arc<CommandRecord>]) {
        let mut messages = Messages::default();
        for (index, record) in records.iter().enumerate() {
            effects::announce(state, index, record, &mut format_into(&mut messages, &self.queue));
        }
        self.queue.committed(state.id(), state.seq(), records, messages);
    }

    fn apply(
        &self,
        state: &mut JournalState,
        seq: u64,
        records: &[Arc<CommandRecord>],
    ) -> Result<(), String> {
        let mut messages = Messages::default();
        let applied = effects::apply(state, seq, records, &mut format_into(&mut messages, &self.queue));
        self.queue.committed(state.id(), seq, records, messages);
        applied
    }

    async fn starts(&self, journals: &[JournalId]) -> anyhow::Result<HashMap<JournalId, Timestamp>> {
        let ids: Vec<uuid::Uuid> = journals.iter().map(|journal| journal.0).collect();
        let select = "SELECT id, starts_at FROM shows WHERE id = ANY ($1)";
        let client = self.pool.get().await?;
        let rows = client.query(&client.prepare_cached(select).await?, &[&ids]).await?;
        Ok(rows.iter().map(|row| (JournalId(row.get("id")), row.get("starts_at"))).collect())
    }
}
