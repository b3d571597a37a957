//! Commands from HTTP requests to shows. Adds the actor, the trace and the idempotency key to each command, and the
//! headers that every response about a show has to each response.

use std::net::IpAddr;

use axum::extract::FromRequestParts;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::telemetry::Trace;
use common::{Problem, ShowId, UserId};
use domain::{Command, CommandRecord, CommandRequest, KeyUse, Refusal};
use engine::leaders::{CommandResult, LeaderError, ShowHandle};
use engine::replica_store::copies::Copy;
use http::request::Parts;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::runtime::app::App;
use crate::runtime::origin::client_address;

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

impl CallerContext {
    /// `staff`: the caller acts for the cinema and not for themselves, so the address is recorded for the audit log.
    pub fn new(authorized: &Authorized, origin: RequestOrigin, staff: bool) -> Self {
        let by = authorized.user();
        let from = origin.address.filter(|_| staff).map(|address| address.to_string());
        Self { by, trace: origin.trace, from }
    }

    pub fn origin(&self) -> RequestOrigin {
        let address = self.from.as_ref().and_then(|address| address.parse().ok());
        RequestOrigin { trace: self.trace.clone(), address }
    }

    /// Adds the context to a command. `key` is the text of the `Idempotency-Key` header; `operation` and `body` are
    /// what the key is used for.
    pub fn request(
        &self,
        command: Command,
        key: Option<&str>,
        operation: &str,
        body: &impl Serialize,
    ) -> Result<CommandRequest, Problem> {
        let key = key.map(|key| self.key(key, operation, body)).transpose()?;
        Ok(CommandRequest { command, by: self.by, key, trace: self.trace.clone(), from: self.from.clone() })
    }

    pub fn key(&self, key: &str, operation: &str, body: &impl Serialize) -> Result<KeyUse, Problem> {
        // Keys are scoped to the caller: the same text from two callers is two keys.
        let caller = self.by.map_or_else(String::new, |by| by.to_string());
        let body = serde_json::to_vec(body).map_err(Problem::internal)?;
        Ok(KeyUse {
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

/// The outcome of a command: its group of events in the journal (`None` if the show was already in the requested
/// state), and whether the response repeats an earlier one.
pub struct CommandOutcome {
    pub handle: ShowHandle,
    pub group: Option<std::sync::Arc<CommandRecord>>,
    pub repeated: bool,
}

/// Sends a command to the show. A refusal becomes its problem response, marked as replayed if the key was used
/// before. If a pending payment stands in the way of a change that replaces it, the payment is canceled first.
pub async fn send_command(
    app: &App,
    show: ShowId,
    request: CommandRequest,
) -> Result<CommandOutcome, ErrorResponse> {
    app.hooks.check_command(app, show, &request).await?;
    let again = request.command.facts().replaces_payment.then(|| request.clone());
    let (mut handle, mut answer) = app.engine.leaders.execute(show, request).await?;
    if let CommandResult::Refused { refusal: Refusal::PaymentUnderWay(payment), .. } = answer
        && let Some(again) = again
        && app.hooks.give_up_payment(app, &handle, payment).await
    {
        // The first check passed because a refused command moves no cash.
        app.hooks.check_command(app, show, &again).await?;
        (handle, answer) = app.engine.leaders.execute(show, again).await?;
    }
    match answer {
        CommandResult::Done { group, repeated } => {
            Ok(CommandOutcome { handle, group: Some(group), repeated })
        }
        CommandResult::Already => Ok(CommandOutcome { handle, group: None, repeated: true }),
        CommandResult::Refused { refusal, repeated } => {
            let response = Problem::from(refusal).into_response();
            Err(with_show_headers(&handle, if repeated { mark_replayed(response) } else { response }).into())
        }
    }
}

/// Marks a response that repeats an earlier one.
pub fn mark_replayed(mut response: Response) -> Response {
    response.headers_mut().insert(REPLAYED, HeaderValue::from_static("true"));
    response
}

/// Adds the headers that every response about a show has.
pub fn with_show_headers(handle: &ShowHandle, response: impl IntoResponse) -> Response {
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
