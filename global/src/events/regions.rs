//! Receives events from regions over gRPC (`common/proto/events.proto`).

use common::events::{MAX_AGE, MOST_PER_CALL};
use common::proto::events::events_server::Events;
use common::proto::events::{Event, StoreReply, StoreRequest};
use common::{CinemaId, CompanyId, EventId};
use deadpool_postgres::Pool;
use jiff::Timestamp;
use serde_json::value::RawValue;
use tonic::{Request, Response, Status};
use uuid::Uuid;

use super::cursor::Cursor;
use super::store::{self, ListedEvent};
use crate::runtime::fault;
use crate::runtime::grpc::Server;

const MAX_TYPE_BYTES: usize = 64;

#[tonic::async_trait]
impl Events for Server {
    async fn store(&self, request: Request<StoreRequest>) -> Result<Response<StoreReply>, Status> {
        let StoreRequest { receipt, events, .. } = self.authenticate(request, |request| &request.region)?;
        if events.len() > MOST_PER_CALL {
            return Err(Status::invalid_argument("too many events in one request"));
        }
        // Only a defect makes an event invalid. The region keeps it and raises an alert, where skipping it would leave a gap.
        let events: Option<Vec<ListedEvent>> = events.into_iter().map(parse).collect();
        let mut events = events.ok_or_else(|| Status::invalid_argument("an event is invalid"))?;
        let oldest = common::clock::now() - MAX_AGE;
        events.retain(|event| event.timestamp >= oldest);
        Ok(Response::new(write(&self.app.pool, Cursor::parse(&receipt), events).await?))
    }
}

/// Accepts unknown types, because a region may be upgraded first.
fn parse(event: Event) -> Option<ListedEvent> {
    let is_type = (1..=MAX_TYPE_BYTES).contains(&event.kind.len())
        && event.kind.bytes().all(|byte| byte.is_ascii_lowercase() || b"._".contains(&byte));
    Some(ListedEvent {
        id: EventId(Uuid::from_slice(&event.id).ok()?),
        kind: is_type.then_some(event.kind)?,
        timestamp: Timestamp::from_microsecond(event.at_micros).ok()?,
        company_id: CompanyId(Uuid::from_slice(&event.company_id).ok()?),
        cinema_id: CinemaId(Uuid::from_slice(&event.cinema_id).ok()?),
        data: RawValue::from_string(event.data).ok().filter(|data| data.get().starts_with('{'))?,
    })
}

async fn write(pool: &Pool, receipt: Option<Cursor>, events: Vec<ListedEvent>) -> fault::Result<StoreReply> {
    let mut client = pool.get().await?;
    if let Some(receipt) = receipt
        && store::position_of(&client, receipt).await?.is_none()
    {
        return Ok(StoreReply { receipt: String::new(), has_forgotten: true });
    }
    let db = client.transaction().await?;
    store::append(&db, events).await?;
    let (_, head) = store::last(&db, i64::MAX).await?;
    db.commit().await?;
    Ok(StoreReply { receipt: head.to_string(), has_forgotten: false })
}
