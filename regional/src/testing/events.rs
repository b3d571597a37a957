//! The list of events in the fake of `global`.

use std::sync::MutexGuard;

use common::proto::events::events_server::Events;
use common::proto::events::{Event, StoreReply, StoreRequest};
use tonic::{Request, Response, Status};

use super::global::{FakeGlobal, FeedService};

#[derive(Default)]
pub struct StoredEvents {
    /// With duplicates. A receipt is their number.
    pub received: Vec<Event>,
    /// Responds like a release without events.
    pub is_older: bool,
}

impl FakeGlobal {
    pub fn events(&self) -> MutexGuard<'_, StoredEvents> {
        self.inner.events.lock().unwrap()
    }
}

#[tonic::async_trait]
impl Events for FeedService {
    async fn store(&self, request: Request<StoreRequest>) -> Result<Response<StoreReply>, Status> {
        let (request, mut state) = (request.into_inner(), self.0.events.lock().unwrap());
        if state.is_older {
            return Err(Status::unimplemented(""));
        }
        assert!(request.events.len() <= common::events::MOST_PER_CALL);
        let has_forgotten = request.receipt.parse().is_ok_and(|count: usize| count > state.received.len());
        if !has_forgotten {
            state.received.extend(request.events);
        }
        Ok(Response::new(StoreReply { receipt: format!("{:09}", state.received.len()), has_forgotten }))
    }
}
