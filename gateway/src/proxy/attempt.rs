//! One client request on its way through the gateway: sent to its destination, repeated after failures, redirected to
//! another owner, or held while the journal changes its owner, all within the request's deadline.
//!
//! Invariant: a request is held only if it was certainly not processed or may be repeated, and only for journals that
//! another region could take over. A platform with a single region returns its errors immediately. A write goes to a
//! stand-in only if no earlier call may have processed it.

use std::pin::pin;
use std::sync::Arc;

use axum::body::Body;
use axum::response::Response;
use common::{JournalId, Problem};
use http::StatusCode;
use tokio::time::Instant;
use tower::retry::budget::Budget;

use super::backoff::RETRIES;
use super::body::{self, RequestBody};
use super::destination::Destination;
use super::responses::{NotOwner, pass_back, problem_code, read_whole};
use super::{event_stream, owner_change, problems};
use crate::app::App;
use crate::held_requests::HoldPermit;
use crate::stand_in::Home;
use crate::upstream::{CallError, OutgoingRequest, ResponseBody, Upstream};

/// How often a request is redirected to another owner before it fails.
const MAX_REDIRECTS: u32 = 3;

pub struct ProxyAttempt<'a> {
    app: &'a App,
    destination: Destination,
    request: OutgoingRequest,
    body: RequestBody,
    max_body_bytes: usize,
    deadline: Instant,
    /// Calls that failed.
    failures: u32,
    /// Responses that named another owner.
    redirects: u32,
    /// How often the request waited for a new owner, since it was first held under `epoch_when_held`.
    holds: u32,
    /// The value of `epoch_when_sent` at the last hold.
    epoch_when_held: u64,
    /// The process that failed last.
    avoid: Option<Arc<Upstream>>,
    /// Kept from the first hold on.
    hold_permit: Option<HoldPermit<'a>>,
    /// Whether the response is an event stream, which must continue when its process stops.
    is_event_stream: bool,
    /// Whether a failed call may have been processed.
    may_have_acted: bool,
    /// The journal's epoch in the local copy of the registry when the last call was sent.
    epoch_when_sent: u64,
}

impl<'a> ProxyAttempt<'a> {
    pub fn new(
        app: &'a App,
        destination: Destination,
        request: OutgoingRequest,
        body: RequestBody,
        max_body_bytes: usize,
        deadline: Instant,
        is_event_stream: bool,
    ) -> Self {
        Self {
            app,
            destination,
            request,
            body,
            max_body_bytes,
            deadline,
            failures: 0,
            redirects: 0,
            holds: 0,
            epoch_when_held: 0,
            avoid: None,
            hold_permit: None,
            is_event_stream,
            may_have_acted: false,
            epoch_when_sent: 0,
        }
    }

    /// A 503 means that nothing was done. That holds for the last call only, so once an earlier call may have been
    /// processed, the caller gets `outcome-unknown` instead.
    pub async fn run(mut self) -> Result<Response, Problem> {
        let result = self.call_until_answered().await;
        let status = result.as_ref().map_or_else(|problem| problem.status, Response::status);
        if self.may_have_acted && status == StatusCode::SERVICE_UNAVAILABLE {
            return Err(Problem::outcome_unknown());
        }
        result
    }

    async fn call_until_answered(&mut self) -> Result<Response, Problem> {
        let app = self.app;
        loop {
            let upstream = self.destination.upstream(app, self.avoid.as_ref());
            if self.failures == 0 && self.redirects == 0 && self.holds == 0 {
                upstream.retries.deposit();
            }
            let Some(body) = self.body.take() else {
                return Err(Problem::internal("a request with a streamed body would have been sent twice"));
            };
            self.epoch_when_sent = self.epoch();
            let result = if let Destination::Home(home) = &self.destination {
                // Boxed, so that the future of a sale stays small.
                Box::pin(home.call(app, &upstream, &self.request, body, self.deadline)).await
            } else {
                let call = pin!(app.client.send(&upstream, &self.request, body, self.deadline));
                owner_change::response_unless_moved(app, call, &upstream, self.abandonable_journal()).await
            };
            match result {
                Ok(response) if self.may_be_redirect(&response) => {
                    if let Some(response) = self.follow_redirect(&upstream, response).await? {
                        return Ok(response);
                    }
                }
                Ok(response) if self.may_be_unsettled(&response) => {
                    if let Some(response) = self.settle(&upstream, response).await? {
                        return Ok(response);
                    }
                }
                Ok(response) if self.is_event_stream && event_stream::is_event_stream(&response) => {
                    return Ok(self.resumable(response, &upstream));
                }
                Ok(response) => return Ok(pass_back(response, &upstream)),
                Err(error) => self.recover(error, &upstream).await?,
            }
            if let (Destination::Home(_), Some(region)) = (&self.destination, &upstream.region)
                && self.may_have_acted
            {
                self.destination = Destination::Region(region.clone());
            }
        }
    }

    /// Prepares to send the request to a stand-in instead of `upstream`. Returns false if there is none.
    fn turn_to_stand_in(&mut self, upstream: &Upstream) -> bool {
        let (Destination::Home(home), Some(region)) = (&mut self.destination, &upstream.region) else {
            return false;
        };
        let is_left = self.body.is_repeatable() && home.pass_over(self.app, region);
        if is_left {
            self.failures += 1;
            self.app.metrics.retries.inc();
        }
        is_left
    }

    fn may_be_redirect(&self, response: &http::Response<ResponseBody>) -> bool {
        response.status() == StatusCode::MISDIRECTED_REQUEST && self.body.is_repeatable()
    }

    /// Whether the response is a 503 that [`Self::settle`] may resolve: the owner does not know the outcome, and the
    /// request can be repeated under its key until the outcome is known; or the owner is new and does not lead the
    /// journal yet; or a stand-in can answer a read.
    fn may_be_unsettled(&self, response: &http::Response<ResponseBody>) -> bool {
        response.status() == StatusCode::SERVICE_UNAVAILABLE
            && self.body.is_repeatable()
            && (self.request.has_key()
                || self.may_change_owner()
                || self.request.is_safe() && matches!(self.destination, Destination::Home(_)))
    }

    fn resumable(&self, response: http::Response<ResponseBody>, upstream: &Upstream) -> Response {
        let Some(journal) = self.destination.journal() else { return pass_back(response, upstream) };
        let (head, body) = response.into_parts();
        let region = upstream.region.clone();
        let body = event_stream::resumable(self.app, journal, self.request.clone(), region, body);
        pass_back(http::Response::from_parts(head, body), upstream)
    }

    /// Corrects the destination after a 421. Returns the response if it does not concern ownership.
    async fn follow_redirect(
        &mut self,
        upstream: &Upstream,
        response: http::Response<ResponseBody>,
    ) -> Result<Option<Response>, Problem> {
        let (head, body) = read_whole(upstream, response, self.deadline).await?;
        let Some(refusal) = NotOwner::parse(&body) else {
            let response = http::Response::from_parts(head, Body::from(body));
            return Ok(Some(pass_back(response, upstream)));
        };
        self.app.metrics.reroutes.inc();
        // The region has no copy, or none yet. The owner always has the journal.
        if let Destination::Copy(journal) = self.destination {
            self.destination = Destination::Journal(journal);
        }
        let owner = refusal.owner.filter(|owner| {
            self.app.directory.by_name(owner.as_str()).is_some() && Some(owner) != upstream.region.as_ref()
        });
        match (&self.destination, owner) {
            (Destination::Journal(journal), Some(owner)) => {
                owner_change::learn_owner(self.app, *journal, owner, refusal.epoch);
            }
            // Without an epoch the response names a home region, and not the owner of a journal.
            (Destination::Home(home), Some(named)) if refusal.epoch == 0 => {
                if named == home.name {
                    return Err(problems::home_away(&named));
                }
                self.destination = Destination::Home(Home::new(named, None));
                return self.count_redirect().map(|()| None);
            }
            (_, Some(owner)) => self.destination = Destination::Region(owner),
            (_, None) => {}
        }
        if self.destination.upstream(self.app, None).region != upstream.region {
            return self.count_redirect().map(|()| None);
        }
        // The destination is still the same region: the response named no other owner, or the registry's copy has a
        // newer epoch than the response. So the owner is changing. Nothing was done, and the request can wait safely.
        if self.hold(refusal.epoch).await? { Ok(None) } else { Err(problems::owner_unsettled()) }
    }

    fn count_redirect(&mut self) -> Result<(), Problem> {
        self.redirects += 1;
        if self.redirects > MAX_REDIRECTS {
            tracing::warn!(destination = ?self.destination, "the regions do not agree on an owner");
            return Err(problems::owner_unsettled());
        }
        Ok(())
    }

    /// Prepares to repeat the request after `outcome-unknown`, `show-unavailable` or `database-unavailable`. Returns the
    /// response if it is another 503, or if there is no time left.
    async fn settle(
        &mut self,
        upstream: &Upstream,
        response: http::Response<ResponseBody>,
    ) -> Result<Option<Response>, Problem> {
        let (head, body) = read_whole(upstream, response, self.deadline).await?;
        let repeat = match problem_code(&body).as_deref() {
            // `global` stores no idempotency keys, so a repetition could act twice.
            Some("outcome-unknown") if self.request.has_key() && upstream.region.is_some() => {
                self.may_have_acted = true;
                self.back_off(upstream).await || self.may_change_owner() && self.hold(0).await?
            }
            // Nothing was done.
            Some("show-unavailable") if self.may_change_owner() => {
                self.hold(0).await? && (self.epoch() > self.epoch_when_sent || !self.outlasts_deadline(&head))
            }
            Some("database-unavailable") if self.request.is_safe() => self.turn_to_stand_in(upstream),
            _ => false,
        };
        if repeat {
            return Ok(None);
        }
        Ok(Some(pass_back(http::Response::from_parts(head, Body::from(body)), upstream)))
    }

    /// Whether a 503 announces a halt that lasts longer than the request may. The deadline would cut a further call
    /// off, and the caller would get a timeout instead of the cause. Passing faults announce one second.
    fn outlasts_deadline(&self, head: &http::response::Parts) -> bool {
        let secs =
            head.headers.get(http::header::RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
        let left = self.deadline.saturating_duration_since(Instant::now());
        secs.is_some_and(|secs: u64| secs > 1 && secs >= left.as_secs())
    }

    /// Prepares to repeat the request after a failed call. Returns the error where it must not be repeated.
    async fn recover(&mut self, error: CallError, upstream: &Arc<Upstream>) -> Result<(), Problem> {
        let problem = match &error {
            CallError::BodyTooLarge => return Err(body::too_large(self.max_body_bytes)),
            CallError::BodyTooSlow => return Err(body::too_slow()),
            CallError::BodyIncomplete => return Err(body::incomplete()),
            // Retries would only add to the overload.
            CallError::Overloaded => return Err(problems::overloaded(upstream)),
            CallError::TimedOut => {
                tracing::warn!(target_region = upstream.label(), "no response within the deadline");
                return Err(problems::timed_out(upstream));
            }
            CallError::Unreachable(why) => problems::unreachable(upstream, why),
            CallError::CircuitOpen => problems::unreachable(upstream, "the circuit breaker is open"),
            CallError::ConnectionBroken(why) => problems::connection_broken(upstream, why),
        };
        if matches!(self.destination, Destination::Copy(_)) && self.body.is_repeatable() {
            self.failures += 1;
            self.avoid = Some(upstream.clone());
            let next = self.destination.upstream(self.app, self.avoid.as_ref());
            if self.failures >= self.app.upstream_config.max_tries || next.region == upstream.region {
                // No other copy is left to try, so the owner has to answer.
                self.destination =
                    self.destination.journal().map_or(Destination::Global, Destination::Journal);
            }
            return Ok(());
        }
        self.avoid = Some(upstream.clone());
        let was_sent = !matches!(error, CallError::Unreachable(_) | CallError::CircuitOpen);
        self.may_have_acted |= was_sent && !self.request.is_safe();
        if !self.may_have_acted && self.turn_to_stand_in(upstream) {
            return Ok(());
        }
        let next = self.destination.upstream(self.app, self.avoid.as_ref());
        if !was_sent && self.body.is_repeatable() && !Arc::ptr_eq(&next, upstream) {
            // Another process of the region can be called without a pause, because this one did not get the request.
            self.failures += 1;
            if self.failures < self.app.upstream_config.max_tries {
                self.app.metrics.retries.inc();
                return Ok(());
            }
        }
        let may_repeat = self.body.is_repeatable() && self.request.is_repeatable();
        if may_repeat && self.back_off(upstream).await {
            return Ok(());
        }
        let may_hold = self.body.is_repeatable() && (!was_sent || self.request.is_repeatable());
        if may_hold && self.may_change_owner() && self.hold(0).await? {
            return Ok(());
        }
        Err(problem)
    }

    /// Pauses before a retry. Returns false if no retry is allowed: the request has reached its maximum, the
    /// process's retry budget is used up, or the deadline is too close.
    async fn back_off(&mut self, upstream: &Upstream) -> bool {
        self.failures += 1;
        if self.failures >= self.app.upstream_config.max_tries || !upstream.retries.withdraw() {
            return false;
        }
        let pause = RETRIES.pause(self.failures);
        if Instant::now() + pause >= self.deadline {
            return false;
        }
        // A new owner can be called at once.
        let (journal, epoch) = (self.destination.journal(), self.epoch_when_sent);
        owner_change::wait_for_new_epoch(self.app, journal, epoch, pause, self.deadline).await;
        self.app.metrics.retries.inc();
        true
    }

    /// Waits for a newer epoch of the journal than `refused_epoch`, or for a short pause. Returns false if no time is left.
    async fn hold(&mut self, refused_epoch: u64) -> Result<bool, Problem> {
        // A new owner may learn of its epoch a moment after this gateway. The pauses that grew while the former owner was
        // lost would then delay the request by up to a second.
        if self.epoch_when_sent > self.epoch_when_held {
            self.epoch_when_held = self.epoch_when_sent;
            self.holds = 0;
        }
        self.holds += 1;
        // The epoch under which the last call was sent has just failed. If a region refuses with an older one, waiting
        // only for a newer epoch than that would end immediately, and repeat the request without a pause.
        let epoch = refused_epoch.max(self.epoch_when_sent);
        if self.hold_permit.is_none() {
            self.hold_permit = Some(self.app.held_requests.hold(self.body.buffered_bytes())?);
            self.app.metrics.held.inc();
        }
        let (journal, pause) = (self.destination.journal(), RETRIES.pause(self.holds));
        Ok(owner_change::wait_for_new_epoch(self.app, journal, epoch, pause, self.deadline).await)
    }

    /// Whether another region keeps the journal, so that it may become the owner.
    fn may_change_owner(&self) -> bool {
        self.destination.journal().is_some_and(|journal| self.app.ownership.replicas(journal).len() > 1)
    }

    /// The journal's epoch in the local copy of the registry.
    fn epoch(&self) -> u64 {
        self.destination.journal().and_then(|journal| self.app.ownership.epoch(journal)).unwrap_or(0)
    }

    /// The journal, if a call to an unresponsive owner may be abandoned and repeated at the next owner.
    fn abandonable_journal(&self) -> Option<JournalId> {
        let Destination::Journal(journal) = self.destination else { return None };
        let may_repeat = self.body.is_repeatable() && self.request.is_repeatable();
        (may_repeat && self.may_change_owner()).then_some(journal)
    }
}
