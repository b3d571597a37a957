//! Hands the guests in the outbox over to `global`.

use std::time::Duration;

use common::UserId;
use common::backoff::Backoff;
use common::guests::shared_key;
use common::outbox::{Next, Outbox};
use common::proto::notices::AdoptRequest;
use common::proto::notices::guests_client::GuestsClient;

use super::outbox;
use crate::runtime::app::App;

const ANSWERED_WITHIN: Duration = Duration::from_secs(10);
const AT_ONCE: i64 = 50;
/// Short, because a guest whose token expires with the return of `global` gets no new one before the handover.
const RETRY: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(2));

/// Runs until the process stops.
pub async fn run(app: App) {
    let stop = app.stop.clone();
    common::outbox::run(common::outbox::task("guest_outbox").backoff(RETRY), Sender(app), &stop).await;
}

struct Sender(App);

impl Outbox for Sender {
    type Item = (UserId, Vec<u8>);

    async fn begin(&mut self) -> anyhow::Result<()> {
        Ok(outbox::delete_old(&self.0.pool.get().await?).await?)
    }

    async fn take(&mut self) -> anyhow::Result<Vec<Self::Item>> {
        Ok(outbox::waiting(&self.0.pool.get().await?, AT_ONCE).await?)
    }

    async fn deliver(&mut self, rows: Vec<Self::Item>) -> anyhow::Result<Next> {
        let app = &self.0;
        anyhow::ensure!(app.contacts.has_month_keys(), "no month keys have been received yet");
        // A guest whose month's key has been destroyed is erased.
        let guests = rows
            .iter()
            .filter_map(|(id, sealed)| outbox::open(&shared_key(&app.month_keys, *id)?, *id, sealed));
        let request = AdoptRequest { region: app.region().to_string(), guests: guests.collect() };
        let mut client = GuestsClient::new(app.global_channel());
        tokio::time::timeout(ANSWERED_WITHIN, client.adopt(request)).await??;
        let ids: Vec<_> = rows.iter().map(|(id, _)| id.0).collect();
        outbox::clear(&app.pool.get().await?, &ids).await?;
        Ok(Next::Batch)
    }
}
