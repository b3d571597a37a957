//! Runs a call in the process that leads a journal, which may be in another region.
//!
//! Invariant: every call is idempotent, because it is repeated when its response is lost. The sender has checked the
//! permissions.

use std::cmp::Reverse;
use std::time::Duration;

use bytes::Bytes;
use common::backoff::Backoff;
use common::problem_codes::Catalogue;
use common::rendezvous::{score, seed};
use common::{FieldError, JournalId, Problem, RegionName};
use domain::baskets::Failure;
use engine::forwarding::Handler;
use engine::leaders::{Address, Handle, LeaderError};
use futures::future::BoxFuture;
use http::StatusCode;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use tonic::Status;

use crate::runtime::app::App;

/// The time limit of a call with all its attempts.
const TIMEOUT: Duration = Duration::from_secs(6);
/// The time limit of [`ask`], for all processes of the region together.
const REGION_TIMEOUT: Duration = Duration::from_secs(3);
const ATTEMPTS: u32 = 4;
const BACKOFF: Backoff = Backoff::new(Duration::from_millis(150), Duration::from_millis(450));

/// A call to the leader of a journal. Each implementation needs a [`route`] in the description of its feature. Processes of two releases
/// exchange its JSON.
pub trait Call: Serialize + DeserializeOwned + Send + Sync {
    const NAME: &'static str;
    /// The kind of journal that takes the call.
    type Id: Copy + Into<JournalId> + DeserializeOwned + Send + Sync;
    type Reply: Serialize + DeserializeOwned + Send;

    /// Executes the call in this process.
    fn run(
        &self,
        app: &App,
        journal: Self::Id,
    ) -> impl Future<Output = Result<Self::Reply, LeaderError>> + Send;
}

/// Boxed, because calls make further calls.
fn run<'a, C: Call>(
    call: &'a C,
    app: &'a App,
    journal: C::Id,
) -> BoxFuture<'a, Result<C::Reply, LeaderError>> {
    Box::pin(call.run(app, journal))
}

/// A [`Problem`] on its way between two processes.
#[derive(Serialize, Deserialize)]
pub struct Refused {
    status: u16,
    code: String,
    detail: String,
    errors: Vec<FieldError>,
    members: Map<String, Value>,
    retry_after_secs: Option<u32>,
    #[serde(default)]
    is_interrupted: bool,
}

impl From<Problem> for Refused {
    fn from(problem: Problem) -> Self {
        let Problem { status, code, detail, errors, members, retry_after_secs, is_interrupted } = problem;
        let (status, code) = (status.as_u16(), code.into());
        Self { status, code, detail, errors, members, retry_after_secs, is_interrupted }
    }
}

impl Refused {
    pub fn into_problem(self, codes: &Catalogue) -> Problem {
        let Self { status, code, detail, errors, members, retry_after_secs, is_interrupted } = self;
        match (StatusCode::from_u16(status), codes.find(&code).map(|known| known.code)) {
            (Ok(status), Some(code)) => {
                Problem { status, code, detail, errors, members, retry_after_secs, is_interrupted }
            }
            _ => Problem::internal(format!("another process refused with the unknown code {code}")),
        }
    }
}

/// A code of a later release becomes `wrong-state`.
pub fn problem(app: &App, Failure { status, code, detail, errors, members }: Failure) -> Problem {
    let mut problem = Problem { errors, members, ..Problem::conflict("wrong-state", detail) };
    if let Some((known, status)) = app.state::<Catalogue>().find(&code).zip(StatusCode::from_u16(status).ok())
    {
        (problem.code, problem.status) = (known.code, status);
    }
    problem
}

/// For a call that reads: the leader, once its state certainly has everything that was acknowledged.
pub async fn current<I: Address>(app: &App, journal: I) -> Result<Handle<I::View>, LeaderError> {
    let handle = app.engine.leaders.get(journal).await?;
    handle.prove_current().await?;
    Ok(handle)
}

#[derive(Serialize, Deserialize)]
struct Envelope<T, I = JournalId> {
    name: String,
    journal: I,
    call: T,
}

/// How a process answers one kind of call.
#[derive(Clone, Copy)]
pub struct Route {
    /// The `name` of the call's envelope or, for a call without one, the field that only this call has.
    pub name: &'static str,
    pub answer: fn(&App, Value) -> BoxFuture<'_, Result<Bytes, Status>>,
}

/// The routes of all features.
pub struct Routes(pub Vec<Route>);

pub const fn route<C: Call + 'static>() -> Route {
    Route { name: C::NAME, answer: |app, body| Box::pin(answer::<C>(app, body)) }
}

#[tonic::async_trait]
impl Handler for App {
    async fn handle(&self, body: Bytes) -> Result<Bytes, Status> {
        let body: Value = serde_json::from_slice(&body).map_err(invalid)?;
        let is_meant = |route: &&Route| body["name"] == route.name || body.get(route.name).is_some();
        match self.state::<Routes>().0.iter().find(is_meant) {
            Some(route) => (route.answer)(self, body).await,
            None => Err(Status::unimplemented(decode::<Envelope<Value>>(body)?.name)),
        }
    }
}

async fn answer<C: Call>(app: &App, body: Value) -> Result<Bytes, Status> {
    let Envelope::<C, C::Id> { journal, call, .. } = decode(body)?;
    encode(&run(&call, app, journal).await)
}

pub fn decode<T: DeserializeOwned>(body: Value) -> Result<T, Status> {
    serde_json::from_value(body).map_err(invalid)
}

pub fn encode(reply: &impl Serialize) -> Result<Bytes, Status> {
    serde_json::to_vec(reply).map(Bytes::from).map_err(invalid)
}

fn invalid(error: serde_json::Error) -> Status {
    Status::invalid_argument(error.to_string())
}

/// Runs `call` where `journal` is led. The errors are `NoJournal`, `Archived`, `Broken` and `OutcomeUnknown`.
pub async fn call<C: Call>(app: &App, journal: C::Id, call: &C) -> Result<C::Reply, LeaderError> {
    tokio::time::timeout(TIMEOUT, attempts(app, journal, call))
        .await
        .unwrap_or(Err(LeaderError::OutcomeUnknown))
}

/// Sends `call` to the processes of a region until one answers. `None` if none does; the call may still have had its effect.
pub async fn ask<T: DeserializeOwned>(
    app: &App,
    region: &RegionName,
    call: &(impl Serialize + Sync),
) -> Option<T> {
    let body = Bytes::from(serde_json::to_vec(call).ok()?);
    let mut processes = app.view.sessions();
    processes.retain(|process| process.region == *region);
    let first_reply = async {
        for process in processes {
            match app.engine.forwarding.send(region, &process.grpc_url, body.clone()).await {
                Ok(reply) => return Some(reply),
                Err(error) => tracing::debug!(%region, %error, "cannot reach a process"),
            }
        }
        None
    };
    serde_json::from_slice(&tokio::time::timeout(REGION_TIMEOUT, first_reply).await.ok()??).ok()
}

async fn attempts<C: Call>(app: &App, id: C::Id, call: &C) -> Result<C::Reply, LeaderError> {
    let journal: JournalId = id.into();
    let mut redirect = None;
    for attempt in 0..ATTEMPTS {
        if attempt > 0 {
            tokio::time::sleep(BACKOFF.pause(attempt)).await;
        }
        // If the local copy of the registry lacks the journal, the local attempt asks the registry.
        let owner = redirect.take().or_else(|| app.view.journal(journal).map(|record| record.owner));
        match send(app, owner.as_ref().unwrap_or(app.region()), id, call).await {
            Ok(reply) => return Ok(reply),
            Err(LeaderError::NotOwner { owner, .. }) => redirect = Some(owner),
            Err(error @ (LeaderError::NoJournal | LeaderError::Archived | LeaderError::Broken(_))) => {
                return Err(error);
            }
            Err(error) => tracing::debug!(%journal, %error, "a forwarded call failed"),
        }
    }
    Err(LeaderError::OutcomeUnknown)
}

/// Tries the owner's processes in the same order as the gateways, so that one process keeps the leadership.
async fn send<C: Call>(app: &App, owner: &RegionName, id: C::Id, call: &C) -> Result<C::Reply, LeaderError> {
    let journal: JournalId = id.into();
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
    if owner == app.region() { run(call, app, id).await } else { Err(LeaderError::OutcomeUnknown) }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use tonic::Code;

    use super::*;
    use crate::testing::{TestRegion, region};

    #[tokio::test]
    async fn a_call_reaches_its_feature_and_others_are_rejected() {
        let test = TestRegion::start(None).await;
        let handle = async |body: Value| test.app.handle(body.to_string().into()).await;
        let cinema = json!({"name": "Rex", "address": "1 Main Street", "latitude": 48.0, "longitude": 2.0,
                            "time_zone": "Europe/Paris", "currency": "EUR"});
        let created = test.write("POST", "/v1/cinemas", cinema).await;
        let reply = handle(json!({ "read_cinema": created.id() })).await.unwrap();
        assert_eq!(serde_json::from_slice::<Value>(&reply).unwrap()["name"], "Rex");

        let envelope =
            |name: &str| json!({ "name": name, "journal": common::ShowId::new(&region("eu")), "call": 1 });
        for (body, code) in [
            (envelope("of-a-later-release"), Code::Unimplemented),
            (envelope(domain::exchange::Take::NAME), Code::InvalidArgument),
            (json!({}), Code::InvalidArgument),
            (json!([]), Code::InvalidArgument),
        ] {
            assert_eq!(handle(body.clone()).await.unwrap_err().code(), code, "{body}");
        }
    }
}
