//! Server-sent events that continue when their process stops. The gateway forwards complete events only. When the
//! upstream stream ends, or its journal has a new owner, the gateway requests the events after the last forwarded one
//! from the next process. A client that is up to date joins the [shared stream](crate::shared_streams) of all clients
//! that watch the same.
//!
//! Invariant: each event is forwarded completely and once, so the client's connection shows no sign of the change. A
//! stream without ids cannot be resumed and is forwarded as it is.

use std::time::Duration;

use axum::body::Body;
use bytes::{Bytes, BytesMut};
use common::{JournalId, RegionName};
use http::{HeaderValue, Response, StatusCode, header};
use http_body_util::BodyExt;
use tokio::sync::mpsc;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep};
use tokio_stream::wrappers::ReceiverStream;

use super::backoff::RETRIES;
use super::destination::Destination;
use super::owner_change::learn_owner;
use super::responses::{NotOwner, read_whole};
use crate::app::App;
use crate::shared_streams::{JoinOutcome, StreamSource, Watcher};
use crate::upstream::{OutgoingRequest, ResponseBody};

/// How often the gateway checks whether the journal has a new owner. The old one may be cut off and just send nothing.
const CHECK_OWNER_EVERY: Duration = Duration::from_secs(1);
/// If no process resumes the stream within this time, it ends, and the client reconnects by itself.
const MAX_RESUME_TIME: Duration = Duration::from_secs(30);
/// The average pause before a stream is first resumed.
const FIRST_RESUME_DELAY: Duration = Duration::from_millis(50);
const RESUME_CALL_TIMEOUT: Duration = Duration::from_secs(5);
/// For one event; even a complete seat map is far smaller.
const MAX_EVENT_BYTES: usize = 8 << 20;
/// How many chunks may wait for a slow client.
const CLIENT_BUFFER: usize = 64;

const LAST_EVENT_ID: &str = "last-event-id";

/// Whether the response is an event stream that can be resumed.
pub fn is_event_stream(response: &Response<ResponseBody>) -> bool {
    let content_type = response.headers().get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok());
    response.status() == StatusCode::OK
        && content_type.is_some_and(|content_type| content_type.starts_with("text/event-stream"))
        && !response.headers().contains_key(header::CONTENT_ENCODING)
}

/// The response body for the client. `region` is the one that sends `first`.
pub fn resumable(
    app: &App,
    journal: JournalId,
    request: OutgoingRequest,
    region: Option<RegionName>,
    first: ResponseBody,
) -> Body {
    let (client, body) = mpsc::channel(CLIENT_BUFFER);
    let last_id = request.header(LAST_EVENT_ID).cloned();
    let forwarder = Forwarder {
        app: app.clone(),
        journal,
        request,
        region,
        incomplete: BytesMut::new(),
        last_id,
        has_service_id: false,
        output: Output::Client(client),
    };
    tokio::spawn(forwarder.run(first));
    Body::from_stream(ReceiverStream::new(body))
}

enum Output {
    /// The client that requested the stream.
    Client(Watcher),
    /// All clients that watch the same.
    Shared(StreamSource),
}

/// Why forwarding an upstream stream stopped.
enum End {
    /// The stream ended or broke, or the journal has a new owner.
    Upstream,
    /// No client receives this stream any more.
    NoReceiver,
}

struct Forwarder {
    app: App,
    journal: JournalId,
    request: OutgoingRequest,
    region: Option<RegionName>,
    /// The received part of an event that is not complete yet.
    incomplete: BytesMut,
    last_id: Option<HeaderValue>,
    /// Whether the service has sent an id, so that `last_id` is not only the client's `Last-Event-ID`.
    has_service_id: bool,
    output: Output,
}

impl Forwarder {
    async fn run(mut self, first: ResponseBody) {
        let mut stream = Some(first);
        while let Some(body) = stream {
            match self.forward(body).await {
                End::NoReceiver => return,
                End::Upstream => {}
            }
            if self.last_id.is_none() {
                return;
            }
            self.incomplete.clear();
            let client = match &self.output {
                Output::Client(client) => Some(client.clone()),
                Output::Shared(_) => None,
            };
            let disconnected = async {
                match &client {
                    Some(client) => client.closed().await,
                    None => std::future::pending().await,
                }
            };
            stream = tokio::select! {
                () = disconnected => None,
                next = self.resume() => next,
            };
        }
    }

    async fn forward(&mut self, mut body: ResponseBody) -> End {
        let mut check_owner = interval(CHECK_OWNER_EVERY);
        check_owner.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            let disconnected = async {
                match &self.output {
                    Output::Client(client) => client.closed().await,
                    Output::Shared(_) => std::future::pending().await,
                }
            };
            let frame = tokio::select! {
                frame = body.frame() => frame,
                _ = check_owner.tick() => {
                    if self.last_id.is_some() && self.has_new_owner() {
                        return End::Upstream;
                    }
                    if self.is_superseded() {
                        return End::NoReceiver;
                    }
                    continue;
                }
                () = disconnected => return End::NoReceiver,
            };
            let Some(Ok(frame)) = frame else { return End::Upstream };
            let Ok(data) = frame.into_data() else { continue };
            self.incomplete.extend_from_slice(&data);
            if !self.send_complete_events().await || self.is_superseded() {
                return End::NoReceiver;
            }
        }
    }

    /// Returns false if the stream has to end: the client has disconnected, or an event is too large.
    async fn send_complete_events(&mut self) -> bool {
        if self.incomplete.len() > MAX_EVENT_BYTES {
            tracing::warn!(show = %self.journal, "an event stream ends because an event is too large");
            return false;
        }
        let Some(end) = end_of_last_event(&self.incomplete) else { return true };
        let events = self.incomplete.split_to(end).freeze();
        if let Some(id) = last_id(&events) {
            self.last_id = Some(id);
            self.has_service_id = true;
        }
        match &self.output {
            Output::Client(client) => client.send(Ok(events)).await.is_ok(),
            Output::Shared(source) => {
                source.publish(&split_events(&events), &events);
                true
            }
        }
    }

    /// Moves the client to the shared stream as soon as it has the same events. Returns whether this upstream stream
    /// is no longer needed, because its client has joined a shared stream or because all watchers have disconnected.
    fn is_superseded(&mut self) -> bool {
        let client = match &self.output {
            Output::Shared(source) => return source.close_if_unwatched(),
            Output::Client(client) => client,
        };
        let Some(seq) = self.last_id.as_ref().and_then(|id| sequence_number(id.as_bytes())) else {
            return false;
        };
        let path_and_query = self.request.path_and_query();
        match self.app.shared_streams.join(path_and_query, seq, self.has_service_id, client) {
            JoinOutcome::Joined => true,
            JoinOutcome::BecameSource(source) => {
                // Later requests are made for all watchers, so they must not use one caller's credentials.
                self.request = self.request.clone().without_credentials();
                self.output = Output::Shared(source);
                false
            }
            JoinOutcome::NotYet => false,
        }
    }

    fn has_new_owner(&self) -> bool {
        let owner = self.app.ownership.owner(self.journal);
        owner.is_some_and(|owner| self.region.as_ref().is_some_and(|region| *region != owner))
    }

    /// Requests the events after the last forwarded one from the process that leads the journal now.
    async fn resume(&mut self) -> Option<ResponseBody> {
        let id = self.last_id.clone()?;
        let request = self.request.clone().with_header(LAST_EVENT_ID, id);
        let until = Instant::now() + MAX_RESUME_TIME;
        let mut avoid = None;
        // The pause also slows the loop down when every new stream ends immediately.
        sleep(FIRST_RESUME_DELAY.mul_f64(rand::random_range(0.5..1.5))).await;
        for attempt in 1.. {
            let upstream = Destination::Journal(self.journal).upstream(&self.app, avoid.as_ref());
            let deadline = until.min(Instant::now() + RESUME_CALL_TIMEOUT);
            match self.app.client.send(&upstream, &request, Body::empty(), deadline).await {
                Ok(response) if is_event_stream(&response) => {
                    self.app.metrics.resumed.inc();
                    self.region.clone_from(&upstream.region);
                    return Some(response.into_body());
                }
                Ok(response) if response.status() == StatusCode::MISDIRECTED_REQUEST => {
                    let refusal = read_whole(&upstream, response, deadline)
                        .await
                        .ok()
                        .and_then(|(_, body)| NotOwner::parse(&body));
                    if let Some(NotOwner { owner: Some(owner), epoch, .. }) = refusal
                        && self.app.directory.by_name(owner.as_str()).is_some()
                    {
                        learn_owner(&self.app, self.journal, owner, epoch);
                    }
                }
                // The client gets the same error when it reconnects, and can handle it.
                Ok(response) if response.status().is_client_error() => return None,
                Ok(_) => {}
                Err(_) => avoid = Some(upstream),
            }
            let pause = RETRIES.pause(attempt.min(4));
            if Instant::now() + pause >= until {
                return None;
            }
            sleep(pause).await;
        }
        None
    }
}

/// The end of the last complete event. Events end with an empty line.
fn end_of_last_event(bytes: &[u8]) -> Option<usize> {
    bytes.windows(2).rposition(|pair| pair == b"\n\n").map(|at| at + 2)
}

/// The last `id:` in complete events.
fn last_id(events: &[u8]) -> Option<HeaderValue> {
    let id = events.split(|byte| *byte == b'\n').filter_map(|line| line.strip_prefix(b"id:")).next_back()?;
    HeaderValue::from_bytes(id.trim_ascii()).ok().filter(|id| !id.is_empty())
}

/// The `seq` of an id `epoch.seq`. It continues across epochs.
fn sequence_number(id: &[u8]) -> Option<u64> {
    std::str::from_utf8(id).ok()?.split_once('.')?.1.parse().ok()
}

/// Splits complete events, and returns each with its sequence number.
fn split_events(events: &Bytes) -> Vec<(Option<u64>, Bytes)> {
    let mut split = Vec::new();
    let mut start = 0;
    while start < events.len() {
        let length = events[start..]
            .windows(2)
            .position(|pair| pair == b"\n\n")
            .map_or(events.len() - start, |at| at + 2);
        let event = events.slice(start..start + length);
        split.push((last_id(&event).and_then(|id| sequence_number(id.as_bytes())), event));
        start += length;
    }
    split
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_complete_events_are_forwarded() {
        let text = b"id: 1.2\ndata: a\n\nid: 1.3\ndata: b\n\nid: 1.4\ndata";
        let end = end_of_last_event(text).unwrap();
        assert_eq!(&text[end..], b"id: 1.4\ndata");
        assert_eq!(last_id(&text[..end]).unwrap(), "1.3");
        assert_eq!(end_of_last_event(b"id: 1.2\ndata: a\n"), None);
        assert_eq!(last_id(b": a comment\n\n"), None);
        assert_eq!(last_id(b"id:\n\n"), None);
    }

    #[test]
    fn events_are_split_and_have_their_sequence_numbers() {
        let events = Bytes::from_static(b"id: 1.2\ndata: a\n\n: heartbeat\n\nid: 2.30\ndata: b\n\n");
        let split = split_events(&events);
        let seqs: Vec<Option<u64>> = split.iter().map(|(seq, _)| *seq).collect();
        assert_eq!(seqs, [Some(2), None, Some(30)]);
        assert_eq!(split[2].1, "id: 2.30\ndata: b\n\n");
        assert_eq!(sequence_number(b"7"), None);
    }
}
