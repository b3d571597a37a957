//! Sends the outbox to `global`. Writes of this process wake it; it also polls every second for lines written by
//! other processes and by the projector. Several processes may send the same line: its id makes `global` store it
//! once.

use std::collections::HashMap;
use std::time::Duration;

use common::AuditId;
use common::outbox::{Next, Outbox, RECEIVER_AWAY};
use common::proto::audit::audit_log_client::AuditLogClient;
use common::proto::audit::{Line, TellRequest};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::outbox::{self, Due};
use super::places::{self, Place};
use crate::runtime::app::App;

const ANSWERED_WITHIN: Duration = Duration::from_secs(5);

/// Limits of one message.
const MOST_LINES: i64 = 500;
const MOST_BYTES: usize = 1 << 20;

/// Runs until `stop` is cancelled.
pub async fn run(app: App, stop: CancellationToken) {
    let task = common::outbox::task("audit_outbox").woken_by(&app.audit_sender).backoff(RECEIVER_AWAY);
    common::outbox::run(task, Sender { app }, &stop).await;
}

struct Sender {
    app: App,
}

impl Outbox for Sender {
    type Item = Due;

    async fn take(&mut self) -> anyhow::Result<Vec<Due>> {
        Ok(outbox::due(&self.app.pool.get().await?, MOST_LINES).await?)
    }

    async fn deliver(&mut self, due: Vec<Due>) -> anyhow::Result<Next> {
        let app = &self.app;
        let places = places::of(app, &app.pool.get().await?, &due).await?;
        let (ids, lines) = message(due, places);
        let request = TellRequest { teller: app.region().to_string(), lines };
        let mut client = AuditLogClient::new(app.global_channel());
        let reply = tokio::time::timeout(ANSWERED_WITHIN, client.tell(request)).await??.into_inner();
        let refused: Vec<Uuid> =
            reply.refused.iter().filter_map(|id| id.parse::<AuditId>().ok()).map(|id| id.0).collect();
        let db = app.pool.get().await?;
        if !refused.is_empty() {
            tracing::error!(count = refused.len(), first = %AuditId(refused[0]), "global refused audit lines");
            outbox::mark_refused(&db, &refused).await?;
        }
        outbox::delete(&db, &ids).await?;
        Ok(Next::Batch)
    }

    async fn measure(&mut self) -> anyhow::Result<()> {
        let (count, oldest_secs, refused) = outbox::waiting(&self.app.pool.get().await?).await?;
        let metrics = &self.app.metrics.audit;
        metrics.waiting.set(count);
        metrics.oldest_secs.set(oldest_secs.max(0.0));
        metrics.refused.set(refused);
        Ok(())
    }
}

/// Takes as many lines as fit into one message, at least one.
fn message(due: Vec<Due>, mut places: HashMap<Uuid, Place>) -> (Vec<Uuid>, Vec<Line>) {
    let (mut ids, mut lines, mut bytes) = (Vec::new(), Vec::new(), 0);
    for row in due {
        let place = places.remove(&row.id);
        let (cinema_id, company_id, about) =
            place.map(|at| (at.cinema.to_string(), at.company.to_string(), at.about)).unwrap_or_default();
        let line = Line {
            id: AuditId(row.id).to_string(),
            at_micros: row.at.as_microsecond(),
            actor: row.actor.map(|actor| actor.to_string()).unwrap_or_default(),
            action: row.action,
            target: row.target,
            before: row.before.unwrap_or_default(),
            after: row.after.unwrap_or_default(),
            address: row.address,
            region: row.region,
            cinema_id,
            company_id,
            about,
        };
        bytes += line.target.len() + line.before.len() + line.after.len() + line.about.len() + 300;
        if bytes > MOST_BYTES && !ids.is_empty() {
            break;
        }
        ids.push(row.id);
        lines.push(line);
    }
    (ids, lines)
}
