//! Commands from HTTP requests to journals. Adds the actor, the trace and the idempotency key to each command, and the
//! headers that every response about a show has to each response.

use std::fmt::Display;
use std::net::IpAddr;

use axum::extract::FromRequestParts;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::telemetry::Trace;
use common::{JournalId, Problem, RegionName, ShowId, UserId};
use domain::{
    CashFlow, Command, CommandFacts, CommandRecord, CommandRequest, JournalState, Key, Obstacle, Refusal,
    Sales, Show, ShowCommand,
};
use engine::leaders::{CommandResult, Handle, LeaderError, View};
use engine::replica_store::copies::Copy;
use futures::future::BoxFuture;
use http::request::Parts;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::runtime::app::App;
use crate::runtime::messages::Line;
use crate::runtime::origin::{client_address, is_public};
use crate::runtime::sagas;

const REPLAYED: HeaderName = HeaderName::from_static("idempotent-replayed");

/// The origin of a request, recorded for later steps and for the audit log: its `traceparent`, and the client's
/// address as the gateway reports it. An extractor that never fails.
#[derive(Clone)]
pub struct RequestOrigin {
    pub trace: Option<String>,
    pub address: Option<IpAddr>,
}

impl<S: Send + Sync> FromRequestParts<S> for RequestOrigin {
    type Rejection = std::convert::Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Self::Rejection> {
        let trace = parts.extensions.get::<Trace>().map(Trace::header);
        Ok(Self { trace, address: client_address(&parts.headers) })
    }
}

impl RequestOrigin {
    /// The client's address, if it is public. A private address, or that of a proxy that is not configured as trusted,
    /// would make many customers look like one.
    pub fn public_address(&self) -> Option<IpAddr> {
        self.address.filter(|address| is_public(*address))
    }

    /// The address in the form of the audit log: empty if unknown.
    pub fn address_text(&self) -> String {
        self.address.map(|address| address.to_string()).unwrap_or_default()
    }
}

#[derive(Clone, Copy, Debug, Default, serde::Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct DryRun {
    /// Return the refund that the request would cause, without executing it.
    pub dry_run: Option<bool>,
}

/// The caller of a command and the trace of the request. For staff also the address.
#[derive(Clone, Serialize, serde::Deserialize)]
pub struct CallerContext {
    pub by: Option<UserId>,
    trace: Option<String>,
    from: Option<String>,
}

/// For the routes of staff.
impl FromRequestParts<App> for CallerContext {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, Problem> {
        let Ok(origin) = RequestOrigin::from_request_parts(parts, app).await;
        Ok(Self::new(&Authorized::from_request_parts(parts, app).await?, origin, true))
    }
}

impl CallerContext {
    /// `staff`: the caller acts for the cinema and not for themselves, so the address is recorded for the audit log.
    pub fn new(authorized: &Authorized, origin: RequestOrigin, staff: bool) -> Self {
        let by = authorized.user();
        let from = origin.address.filter(|_| staff).map(|address| address.to_string());
        Self { by, trace: origin.trace, from }
    }

    pub fn line(&self, region: &RegionName, action: &'static str, target: impl Display) -> Line {
        Line::new(region, self.by, self.from.clone().unwrap_or_default(), action, target.to_string())
    }

    pub fn origin(&self) -> RequestOrigin {
        let address = self.from.as_ref().and_then(|address| address.parse().ok());
        RequestOrigin { trace: self.trace.clone(), address }
    }

    /// Adds the context to a command. `key` is the text of the `Idempotency-Key` header; `operation` and `body` are
    /// what the key is used for.
    pub fn request<C>(
        &self,
        command: C,
        key: Option<&str>,
        operation: &str,
        body: &impl Serialize,
    ) -> Result<CommandRequest<C>, Problem> {
        let key = key.map(|key| self.key(key, operation, body)).transpose()?;
        Ok(CommandRequest { key, ..self.unkeyed(command) })
    }

    pub fn unkeyed<C>(&self, command: C) -> CommandRequest<C> {
        CommandRequest { command, by: self.by, key: None, trace: self.trace.clone(), from: self.from.clone() }
    }

    pub fn key(&self, key: &str, operation: &str, body: &impl Serialize) -> Result<Key, Problem> {
        // Keys are scoped to the caller: the same text from two callers is two keys.
        let caller = self.by.map_or_else(String::new, |by| by.to_string());
        let body = serde_json::to_vec(body).map_err(Problem::internal)?;
        Ok(Key {
            id: digest(&[caller.as_bytes(), key.as_bytes()]),
            body: digest(&[operation.as_bytes(), &body]),
        })
    }
}

pub fn digest(parts: &[&[u8]]) -> [u8; 16] {
    let mut hash = Sha256::new();
    for part in parts {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    let mut short = [0; 16];
    short.copy_from_slice(&hash.finalize()[..16]);
    short
}

/// The error response of a handler about a show. It may already have the show's headers.
pub struct ErrorResponse(Response);

impl ErrorResponse {
    pub fn status(&self) -> StatusCode {
        self.0.status()
    }
}

impl From<Response> for ErrorResponse {
    fn from(response: Response) -> Self {
        Self(response)
    }
}

impl From<Problem> for ErrorResponse {
    fn from(problem: Problem) -> Self {
        Self(problem.into_response())
    }
}

impl From<LeaderError> for ErrorResponse {
    fn from(error: LeaderError) -> Self {
        Problem::from(error).into()
    }
}

impl IntoResponse for ErrorResponse {
    fn into_response(self) -> Response {
        self.0
    }
}

/// The outcome of a command: its group of events in the journal (`None` if it was already in the requested
/// state), and whether the response repeats an earlier one.
pub struct CommandOutcome<A = Sales> {
    pub handle: Handle<A>,
    pub group: Option<std::sync::Arc<CommandRecord>>,
    pub repeated: bool,
}

impl<A: View> CommandOutcome<A> {
    pub fn respond(&self, body: impl IntoResponse) -> Response {
        let response = with_show_headers(&self.handle, body);
        if self.repeated { mark_replayed(response) } else { response }
    }
}

/// May refuse a command that can move cash. `wiring` supplies it, because tills stand later in the order of layers.
pub type CashCheck =
    for<'a> fn(&'a App, JournalId, &'a CommandRequest, CashFlow) -> BoxFuture<'a, Result<(), Problem>>;

pub async fn check_command(
    app: &App,
    journal: JournalId,
    request: &CommandRequest<impl Clone + Into<Command>>,
    cash: Option<CashFlow>,
) -> Result<(), Problem> {
    let Some(flow) = cash else { return Ok(()) };
    app.state::<CashCheck>()(app, journal, &request.clone().map(Into::into), flow).await
}

/// For a handler that reads a show before it sends a command. Other journals refuse as they would refuse that command.
pub async fn require_show(app: &App, journal: JournalId) -> Result<Handle<Show>, Problem> {
    let handle = app.engine.leaders.journal(journal).await?;
    let obstacle = |state: &JournalState| state.sales().map_or(Obstacle::NotAShow, |_| Obstacle::ItemsOnly);
    handle.narrow::<Show>().map_err(|_| Refusal::WrongState(handle.read(obstacle)).into())
}

pub async fn send_to_show(
    app: &App,
    show: ShowId,
    request: CommandRequest<ShowCommand>,
) -> Result<CommandOutcome<Show>, ErrorResponse> {
    let facts = request.command.facts();
    send(app, show.into(), facts, request, |request| app.engine.leaders.execute(show, request)).await
}

/// Sends a command to the journal of an order, whose kind is known only at run time.
pub async fn send_command(
    app: &App,
    journal: JournalId,
    request: CommandRequest<impl Into<Command>>,
) -> Result<CommandOutcome, ErrorResponse> {
    dispatch(app, journal, request.map(Into::into)).await
}

async fn dispatch(
    app: &App,
    journal: JournalId,
    request: CommandRequest,
) -> Result<CommandOutcome, ErrorResponse> {
    let execute = |request| app.engine.leaders.dispatch(journal, request);
    let CommandOutcome { handle, group, repeated } =
        send(app, journal, request.command.facts(), request, execute).await?;
    Ok(CommandOutcome { handle: handle.narrow::<Sales>()?, group, repeated })
}

/// A refusal becomes its problem response, marked as replayed if the key was used before.
/// If a pending payment stands in the way of a change that replaces it, the payment is canceled first.
async fn send<C: Clone + Into<Command>, A: View, F>(
    app: &App,
    journal: JournalId,
    facts: CommandFacts,
    request: CommandRequest<C>,
    execute: impl Fn(CommandRequest<C>) -> F,
) -> Result<CommandOutcome<A>, ErrorResponse>
where
    F: Future<Output = Result<(Handle<A>, CommandResult), LeaderError>>,
{
    check_command(app, journal, &request, facts.cash).await?;
    let again = facts.replaces_payment.then(|| request.clone());
    let (mut handle, mut answer) = execute(request).await?;
    if let CommandResult::Refused { refusal: Refusal::PaymentUnderWay(payment), .. } = answer
        && let Some(again) = again
        && sagas::give_up(app, &handle, payment).await
    {
        // The first check passed because a refused command moves no cash.
        check_command(app, journal, &again, facts.cash).await?;
        (handle, answer) = execute(again).await?;
    }
    match answer {
        CommandResult::Done { group, repeated } => {
            Ok(CommandOutcome { handle, group: Some(group), repeated })
        }
        CommandResult::Already => Ok(CommandOutcome { handle, group: None, repeated: true }),
        CommandResult::Refused { refusal, repeated } => {
            Err(CommandOutcome { handle, group: None, repeated }.respond(Problem::from(refusal)).into())
        }
    }
}

/// Marks a response that repeats an earlier one.
pub fn mark_replayed(mut response: Response) -> Response {
    response.headers_mut().insert(REPLAYED, HeaderValue::from_static("true"));
    response
}

/// Adds the headers that every response about a show has.
pub fn with_show_headers<A: View>(handle: &Handle<A>, response: impl IntoResponse) -> Response {
    let mut response = response.into_response();
    handle.mark(response.headers_mut());
    response
}

/// Adds the same headers to a response that was read from a copy of a show that another region leads.
pub fn with_copy_headers(copy: &Copy, response: impl IntoResponse) -> Response {
    let mut response = response.into_response();
    copy.mark(response.headers_mut());
    response
}

/// Whether the client requires a response from the owner and accepts none from a copy (`Cache-Control: no-cache`).
pub fn requires_owner(headers: &HeaderMap) -> bool {
    headers.get_all(header::CACHE_CONTROL).iter().any(|value| {
        let words = value.to_str().unwrap_or_default().split(',');
        words.map(str::trim).any(|word| word.eq_ignore_ascii_case("no-cache"))
    })
}
