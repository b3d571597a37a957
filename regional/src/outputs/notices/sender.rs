//! Sends notices to `global`, at most a second after they were written.

use std::time::Duration;

use common::UserId;
use common::outbox::{Next, Outbox, RECEIVER_AWAY};
use common::proto::notices::notices_client::NoticesClient;
use common::proto::notices::{Details, Notice, TellRequest};
use common::telemetry::{Span, SpanKind};
use jiff::Timestamp;
use prost::Message;
use tokio_postgres::Row;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::enclosures::Enclosures;
use super::outbox;
use crate::runtime::app::App;

const ANSWERED_WITHIN: Duration = Duration::from_secs(5);
const AT_ONCE: i64 = 200;
/// A request gets no further notice at this size. With their tickets, the notices of a batch could exceed the 4 MiB of gRPC.
const ENOUGH_BYTES: usize = 1 << 20;

/// Runs until `stop` is cancelled.
pub async fn run(app: App, stop: CancellationToken) {
    let task = common::outbox::task("notice_outbox").backoff(RECEIVER_AWAY);
    common::outbox::run(task, Sender { app, has_begun_details: false }, &stop).await;
}

struct Sender {
    app: App,
    has_begun_details: bool,
}

impl Outbox for Sender {
    type Item = Row;

    async fn begin(&mut self) -> anyhow::Result<()> {
        let client = self.app.pool.get().await?;
        if !self.has_begun_details && self.app.view.version() >= domain::versions::MONEY {
            outbox::begin_details(&client, common::clock::now()).await?;
            self.has_begun_details = true;
        }
        Ok(outbox::delete_old(&client).await?)
    }

    async fn take(&mut self) -> anyhow::Result<Vec<Row>> {
        Ok(outbox::waiting(&self.app.pool.get().await?, AT_ONCE).await?)
    }

    async fn deliver(&mut self, rows: Vec<Row>) -> anyhow::Result<Next> {
        let app = &self.app;
        let (mut notices, mut ids, mut bytes) = (Vec::new(), Vec::<Uuid>::new(), 0);
        let mut enclosures = Enclosures::default();
        for row in &rows {
            let mut notice = read(app, row)?;
            if let Some(notice) = &mut notice {
                enclosures.add_to(app, notice).await?;
            }
            bytes += notice.as_ref().map_or(0, Message::encoded_len);
            notices.extend(notice);
            ids.push(row.get("id"));
            if bytes >= ENOUGH_BYTES {
                break;
            }
        }
        let rows = &rows[..ids.len()];
        let request = TellRequest { teller: app.region().to_string(), notices };
        let mut client = NoticesClient::new(app.global_channel());
        let spans: Vec<Span> =
            rows.iter().filter_map(|row| Span::child("notice", SpanKind::Client, row.get("trace"))).collect();
        let reply = tokio::time::timeout(ANSWERED_WITHIN, client.tell(request)).await;
        if matches!(reply, Ok(Ok(_))) {
            drop(spans);
        } else {
            spans.into_iter().for_each(|span| Span::end(Some(span), None));
        }
        let deferred = reply??.into_inner().deferred;
        let (deferred, done): (Vec<Uuid>, Vec<Uuid>) =
            ids.into_iter().partition(|id| deferred.contains(&id.to_string()));
        let db = app.pool.get().await?;
        outbox::delete(&db, &done).await?;
        if !deferred.is_empty() {
            outbox::defer(&db, &deferred).await?;
        }
        Ok(Next::Batch)
    }
}

/// Builds the message for a row of the outbox. `None` if the address cannot be decrypted any more, because its key
/// has been destroyed.
///
/// # Errors
/// If the month keys have not been received yet.
fn read(app: &App, row: &Row) -> anyhow::Result<Option<Notice>> {
    let customer: Option<Uuid> = row.get("customer");
    let reservation: &str = row.get("reservation");
    let address = match row.get::<_, Option<&str>>("contact") {
        None => String::new(),
        Some(contact) => {
            anyhow::ensure!(app.contacts.has_month_keys(), "no month keys have been received yet");
            match app.contacts.decrypt_guest_address(contact, reservation) {
                Some(address) => address,
                None => return Ok(None),
            }
        }
    };
    let details = row.get::<_, Option<&[u8]>>("details").map(Details::decode).transpose()?;
    Ok(Some(Notice {
        id: row.get::<_, Uuid>("id").to_string(),
        at_micros: row.get::<_, Timestamp>("at").as_microsecond(),
        user_id: customer.map(|customer| UserId(customer).to_string()).unwrap_or_default(),
        kind: row.get("kind"),
        reference: row.get("reference"),
        title: row.get("title"),
        starts_at_local: row.get("starts_at"),
        cinema: row.get("cinema"),
        seats: row.get("seats"),
        was_seats: row.get("was_seats"),
        total: row.get("total"),
        reservation_id: reservation.to_owned(),
        was_starts_at_local: row.get::<_, Option<String>>("was_starts_at").unwrap_or_default(),
        address,
        details,
        free_order_by: row
            .get::<_, Option<Uuid>>("free_order_by")
            .map(|account| UserId(account).to_string())
            .unwrap_or_default(),
    }))
}
