//! Runs a call in the process that leads a journal, which may be in another region.
//!
//! Invariant: every call is idempotent, because it is repeated when its response is lost. The sender has checked the
//! permissions.

use std::cmp::Reverse;
use std::time::Duration;

use bytes::Bytes;
use common::rendezvous::{score, seed};
use common::{RegionName, ShowId};
use engine::forwarding::Handler;
use engine::leaders::LeaderError;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use show::exchange;
use tonic::Status;

use crate::app::App;
use crate::cinemas::remote::ReadCinema;
use crate::gift_codes::BookCall;
use crate::reservations::exchange::StartExchange;

/// The time limit of a call with all its attempts.
const TIMEOUT: Duration = Duration::from_secs(6);
const ATTEMPTS: u32 = 4;
const PAUSE: Duration = Duration::from_millis(150);

/// A call to the leader of a journal. Each implementation needs an arm in [`App::handle`]. Processes of two releases
/// exchange its JSON.
#[tonic::async_trait]
pub trait Call: Serialize + DeserializeOwned + Send + Sync {
    const NAME: &'static str;
    type Reply: Serialize + DeserializeOwned + Send;

    /// Executes the call in this process.
    async fn run(&self, app: &App, journal: ShowId) -> Result<Self::Reply, LeaderError>;
}

#[derive(Serialize, Deserialize)]
struct Envelope<T> {
    name: String,
    journal: ShowId,
    call: T,
}

#[tonic::async_trait]
impl Handler for App {
    async fn handle(&self, body: Bytes) -> Result<Bytes, Status> {
        if let Ok(read) = serde_json::from_slice::<ReadCinema>(&body) {
            let cinema = read.run(self).await.map_err(|error| Status::unavailable(error.to_string()))?;
            return serde_json::to_vec(&cinema).map(Bytes::from).map_err(invalid);
        }
        let envelope: Envelope<Value> = serde_json::from_slice(&body).map_err(invalid)?;
        match envelope.name.as_str() {
            BookCall::NAME => answer::<BookCall>(self, envelope).await,
            StartExchange::NAME => answer::<StartExchange>(self, envelope).await,
            exchange::Take::NAME => answer::<exchange::Take>(self, envelope).await,
            exchange::PutBack::NAME => answer::<exchange::PutBack>(self, envelope).await,
            name => Err(Status::unimplemented(name)),
        }
    }
}

async fn answer<C: Call>(app: &App, envelope: Envelope<Value>) -> Result<Bytes, Status> {
    let call: C = serde_json::from_value(envelope.call).map_err(invalid)?;
    let reply = call.run(app, envelope.journal).await;
    serde_json::to_vec(&reply).map(Bytes::from).map_err(invalid)
}

fn invalid(error: serde_json::Error) -> Status {
    Status::invalid_argument(error.to_string())
}

/// Runs `call` where `journal` is led. The errors are `NoShow`, `Archived`, `Broken` and `OutcomeUnknown`.
pub async fn call<C: Call>(app: &App, journal: ShowId, call: &C) -> Result<C::Reply, LeaderError> {
    tokio::time::timeout(TIMEOUT, attempts(app, journal, call))
        .await
        .unwrap_or(Err(LeaderError::OutcomeUnknown))
}

async fn attempts<C: Call>(app: &App, journal: ShowId, call: &C) -> Result<C::Reply, LeaderError> {
    let mut redirect = None;
    for attempt in 0..ATTEMPTS {
        tokio::time::sleep(PAUSE * attempt).await;
        // If the local copy of the registry lacks the journal, the local attempt asks the registry.
        let owner = redirect.take().or_else(|| app.view.show(journal).map(|record| record.owner));
        match send(app, owner.as_ref().unwrap_or(app.region()), journal, call).await {
            Ok(reply) => return Ok(reply),
            Err(LeaderError::NotOwner { owner, .. }) => redirect = Some(owner),
            Err(error @ (LeaderError::NoShow | LeaderError::Archived | LeaderError::Broken(_))) => {
                return Err(error);
            }
            Err(error) => tracing::debug!(%journal, %error, "a forwarded call failed"),
        }
    }
    Err(LeaderError::OutcomeUnknown)
}

/// Tries the owner's processes in the same order as the gateways, so that one process keeps the leadership.
async fn send<C: Call>(
    app: &App,
    owner: &RegionName,
    journal: ShowId,
    call: &C,
) -> Result<C::Reply, LeaderError> {
    let broken = |error: serde_json::Error| LeaderError::Broken(error.to_string());
    let mut processes = app.view.sessions();
    processes.retain(|process| process.region == *owner);
    processes.sort_by_key(|process| Reverse(score(journal, seed(&process.http_url))));
    for process in processes {
        if owner == app.region() && process.http_url == app.config.http_url {
            break;
        }
        let body = serde_json::to_vec(&Envelope { name: C::NAME.into(), journal, call }).map_err(broken)?;
        match app.engine.forwarding.send(owner, &process.grpc_url, body.into()).await {
            Ok(reply) => return serde_json::from_slice(&reply).map_err(broken)?,
            Err(error) => tracing::debug!(%journal, %owner, %error, "cannot reach a process"),
        }
    }
    if owner == app.region() { call.run(app, journal).await } else { Err(LeaderError::OutcomeUnknown) }
}
