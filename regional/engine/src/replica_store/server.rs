//! The gRPC server through which other regions' processes send requests to this region's replicas.
//!
//! Invariants: every stream begins with a valid hello, which names the sender, the receiver and a supported version.
//! Unreadable messages are rejected and counted, and logged once per peer and reason. Memory is bounded: the server
//! stops reading from a peer that sends faster than the store writes or does not read its answers.

use std::collections::HashSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use common::region::KnownRegions;
use common::tls::{Caller, Tls, address, names};
use common::version::{NEWEST, OLDEST};
use common::{JournalId, RegionName};
use deadpool_postgres::Pool;
use futures::stream::FuturesUnordered;
use futures::{FutureExt, StreamExt};
use prost::Message;
use replication::Unable;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::sync::CancellationToken;
use tonic::transport::Server;
use tonic::transport::server::TcpIncoming;
use tonic::{Code, Request, Response, Status, Streaming};

use super::comparison::Comparison;
use super::proto::forwarding_server::ForwardingServer;
use super::proto::replication_server::{Replication, ReplicationServer};
use super::wire::{
    self, Hello, JournalRequest, MESSAGE_BYTES_AIM, MESSAGE_BYTES_MAX, MESSAGE_PARTS_MAX, ReportedPosition,
};
use super::{Answer, MarkedReply, ReplicaStore, Reply, proto};
use crate::forwarding;
use crate::journal::JournalStore;
use crate::session::Session;
use crate::session::caught_up::CaughtUp;
use crate::session::guard::StoreMark;

/// The timeout for a stream's hello.
const HELLO_DEADLINE: Duration = Duration::from_secs(5);

/// The maximum number of unanswered requests per stream. The server reads no more from the stream meanwhile.
const PENDING: usize = 4_096;

/// The maximum number of messages with answers that the peer has not read yet.
const UNREAD: usize = 8;

/// The maximum number of logged pairs of peer and reason. More are not expected, and not logged.
const PEERS_LOGGED: usize = 256;

const WINDOW: u32 = 8 << 20;
const KEEP_ALIVE: Duration = Duration::from_secs(5);

/// The dependencies of the server.
#[derive(Clone)]
pub struct Deps {
    pub region: RegionName,
    pub regions: KnownRegions,
    pub session: Session,
    pub store: ReplicaStore,
    pub pool: Pool,
    /// Returns the incarnation of this region's store in the registry.
    pub incarnation: Arc<dyn Fn() -> u64 + Send + Sync>,
    pub tls: Tls,
    /// Receives the results of other regions' comparisons.
    pub caught_up: CaughtUp,
    pub stop: CancellationToken,
}

/// Serves until the process stops.
pub async fn serve(
    incoming: TcpIncoming,
    deps: Deps,
    handler: Option<Arc<dyn forwarding::Handler>>,
) -> Result<(), tonic::transport::Error> {
    let forwarding = handler.map(|handler| forwarding::Service { tls: deps.tls.clone(), handler });
    let stop = deps.stop.clone();
    let incoming = deps.tls.incoming(incoming);
    let service = Service { deps, logged: Arc::default() };
    let service = ReplicationServer::new(service)
        .max_decoding_message_size(MESSAGE_BYTES_MAX)
        .max_encoding_message_size(MESSAGE_BYTES_MAX);
    Server::builder()
        .initial_stream_window_size(WINDOW)
        .initial_connection_window_size(2 * WINDOW)
        .http2_keepalive_interval(Some(KEEP_ALIVE))
        .http2_keepalive_timeout(Some(KEEP_ALIVE))
        .max_concurrent_streams(16)
        .add_service(service)
        .add_optional_service(forwarding.map(ForwardingServer::new))
        .serve_with_incoming_shutdown(incoming, stop.cancelled_owned())
        .await
}

#[derive(Clone)]
struct Service {
    deps: Deps,
    logged: Arc<Mutex<HashSet<(String, &'static str)>>>,
}

/// One stream of requests and answers.
struct Exchange {
    service: Service,
    peer: RegionName,
    incoming: Streaming<proto::Requests>,
    answers: mpsc::Sender<Result<proto::Answers, Status>>,
}

#[tonic::async_trait]
impl Replication for Service {
    type ExchangeStream = ReceiverStream<Result<proto::Answers, Status>>;
    type CompareStream = ReceiverStream<Result<proto::Lacking, Status>>;

    async fn exchange(
        &self,
        request: Request<Streaming<proto::Requests>>,
    ) -> Result<Response<Self::ExchangeStream>, Status> {
        let address = address(&request).map_or_else(String::new, |address| address.to_string());
        let caller = self.deps.tls.caller(&request);
        let mut incoming = request.into_inner();
        let first = self.first_message(&mut incoming, &address).await?;
        let hello = self.check_hello(first.hello, first.requests.is_empty(), &caller, &address)?;
        self.check_known_position(hello.known_position).await?;
        let (answers, stream) = mpsc::channel(UNREAD);
        let own = Hello {
            from: self.deps.region.clone(),
            to: hello.from.clone(),
            session: self.deps.session.no().unwrap_or(0),
            known_position: None,
        };
        let first = proto::Answers { hello: Some(own.into()), store: self.store_mark(None), answers: vec![] };
        let _ = answers.try_send(Ok(first));
        tracing::info!(from = %hello.from, session = hello.session, "a region opened a replication stream");
        let exchange = Exchange { service: self.clone(), peer: hello.from, incoming, answers };
        tokio::spawn(exchange.run());
        Ok(Response::new(ReceiverStream::new(stream)))
    }

    async fn compare(
        &self,
        request: Request<Streaming<proto::Heads>>,
    ) -> Result<Response<Self::CompareStream>, Status> {
        let address = address(&request).map_or_else(String::new, |address| address.to_string());
        let caller = self.deps.tls.caller(&request);
        let mut heads = request.into_inner();
        let first = self.first_message(&mut heads, &address).await?;
        let hello = self.check_hello(first.hello, first.heads.is_empty(), &caller, &address)?;
        let comparison = Comparison {
            by: hello.from,
            store: JournalStore::new(self.deps.pool.clone()),
            caught_up: self.deps.caught_up.clone(),
            metrics: self.deps.store.metrics().clone(),
        };
        let (answers, stream) = mpsc::channel(1);
        tokio::spawn(comparison.run(heads, answers));
        Ok(Response::new(ReceiverStream::new(stream)))
    }
}

impl Service {
    /// Waits for the first message of a stream.
    async fn first_message<T>(&self, incoming: &mut Streaming<T>, address: &str) -> Result<T, Status> {
        match tokio::time::timeout(HELLO_DEADLINE, incoming.message()).await {
            Ok(Ok(Some(message))) => Ok(message),
            Ok(Ok(None)) => Err(self.refuse(address, "hello", "the stream ended before its hello")),
            Ok(Err(status)) => Err(self.broken(address, &status)),
            Err(_) => Err(self.refuse(address, "hello", "the hello did not arrive in time")),
        }
    }

    /// Checks the hello and the sender's certificate. `alone`: the message contains nothing except the hello.
    fn check_hello(
        &self,
        hello: Option<proto::Hello>,
        alone: bool,
        caller: &Caller,
        address: &str,
    ) -> Result<Hello, Status> {
        let hello = hello.ok_or(());
        let hello = hello.map_err(|()| self.refuse(address, "hello", "the first message must be a hello"))?;
        if !wire::shares_version(&hello) {
            let why = format!("version {} is not supported, only {OLDEST} to {NEWEST}", hello.version);
            return Err(self.refuse(address, "version", &why));
        }
        let hello: Hello =
            hello.try_into().map_err(|bad| self.refuse(address, "malformed", &format!("{bad}")))?;
        if hello.to != self.deps.region {
            let why = format!("this is {}, the hello is for {}", self.deps.region, hello.to);
            return Err(self.refuse(address, "stranger", &why));
        }
        if hello.from == self.deps.region || !(self.deps.regions)().contains(&hello.from) {
            let why = format!("{} is not another region of this platform", hello.from);
            return Err(self.refuse(address, "stranger", &why));
        }
        if !caller.is(&names::regional(&hello.from)) {
            let why = format!("the caller's certificate is not one of {}", hello.from);
            return Err(self.refuse(address, "stranger", &why));
        }
        if !alone {
            return Err(self.refuse(address, "malformed", "the first message must contain only the hello"));
        }
        Ok(hello)
    }

    /// Checks the store against the position that a peer remembers (R5): a higher one proves that the store went back
    /// in time.
    async fn check_known_position(&self, known_position: Option<ReportedPosition>) -> Result<(), Status> {
        let Some(known_position) =
            known_position.filter(|known_position| known_position.incarnation == (self.deps.incarnation)())
        else {
            return Ok(());
        };
        let checked = self.deps.store.guard().check(&self.deps.pool, Some(known_position.mark)).await;
        checked.map_err(|error| Status::unavailable(format!("{error:#}")))
    }

    fn store_mark(&self, mark: Option<StoreMark>) -> Option<proto::StoreMark> {
        let mark = mark.or_else(|| self.deps.store.guard().mark())?;
        Some(ReportedPosition { incarnation: (self.deps.incarnation)(), mark }.into())
    }

    fn refuse(&self, peer: &str, reason: &'static str, why: &str) -> Status {
        self.note(peer, reason, why);
        Status::invalid_argument(why)
    }

    /// Counts messages that tonic could not read: too long, or malformed.
    fn broken(&self, peer: &str, status: &Status) -> Status {
        match status.code() {
            Code::OutOfRange | Code::ResourceExhausted => self.note(peer, "oversized", status.message()),
            Code::Internal | Code::InvalidArgument => self.note(peer, "malformed", status.message()),
            // The connection failed, or the peer ended the stream.
            _ => {}
        }
        Status::new(status.code(), status.message())
    }

    fn note(&self, peer: &str, reason: &'static str, why: &str) {
        self.deps.store.metrics().refused(reason);
        let mut logged = self.logged.lock().expect("no code panics while holding it");
        if logged.len() < PEERS_LOGGED && logged.insert((peer.to_owned(), reason)) {
            tracing::warn!(peer, reason, why, "rejected a message for this region's replicas");
        }
    }
}

impl Exchange {
    async fn run(mut self) {
        let streams = self.service.deps.store.metrics().streams.clone();
        streams.inc();
        let ended = self.exchange().await;
        streams.dec();
        if let Err(status) = ended {
            tracing::debug!(peer = %self.peer, %status, "a replication stream ended");
            let _ = self.answers.try_send(Err(status));
        }
    }

    async fn exchange(&mut self) -> Result<(), Status> {
        let stop = self.service.deps.stop.clone();
        let mut pending = FuturesUnordered::new();
        loop {
            tokio::select! {
                () = stop.cancelled() => return Err(Status::unavailable("this process is stopping")),
                Some(marked) = pending.next(), if !pending.is_empty() => {
                    let mut answers = Answers::default();
                    answers.add(marked);
                    // Adds the other answers of the same commit.
                    tokio::task::yield_now().await;
                    while !answers.is_full() && let Some(Some(marked)) = pending.next().now_or_never() {
                        answers.add(marked);
                    }
                    self.send(answers).await?;
                }
                message = self.incoming.message(), if pending.len() < PENDING => {
                    let peer = self.peer.to_string();
                    let message = match message {
                        Ok(Some(message)) => message,
                        Ok(None) => return Ok(()),
                        Err(status) => return Err(self.service.broken(&peer, &status)),
                    };
                    if message.hello.is_some() || message.requests.len() > MESSAGE_PARTS_MAX {
                        return Err(self.service.refuse(&peer, "malformed", "second hello or too many parts"));
                    }
                    let mut refused = Answers::default();
                    for request in message.requests {
                        match self.dispatch(request).await {
                            Ok((journal, receiver)) => pending.push(async move { (journal, receiver.await.ok()) }),
                            Err(answer) => refused.answers.extend(answer),
                        }
                    }
                    self.send(refused).await?;
                }
            }
        }
    }

    /// Passes a request to the store and returns the receiver of its answer. The error of an unreadable request
    /// contains the answer to send immediately, if one is possible.
    async fn dispatch(
        &self,
        request: proto::Request,
    ) -> Result<(JournalId, tokio::sync::oneshot::Receiver<MarkedReply>), Option<proto::Answer>> {
        let (service, peer) = (&self.service, self.peer.as_str());
        let store = &service.deps.store;
        let JournalRequest { journal, ballot, request } =
            request.try_into().map_err(|bad: wire::BadMessage| {
                service.note(peer, "malformed", &bad.to_string());
                None
            })?;
        let request = request.map_err(|bad| {
            service.note(peer, "malformed", &bad.to_string());
            let answer = Answer::Unable(Unable::Malformed);
            let incarnation = store.standing(journal).incarnation;
            Some(wire::answered(journal, Reply { incarnation, ballot, answer }))
        })?;
        let receiver = store.execute_later(journal, request).await.ok_or(None)?;
        Ok((journal, receiver))
    }

    async fn send(&self, answers: Answers) -> Result<(), Status> {
        if answers.answers.is_empty() {
            return Ok(());
        }
        let store = self.service.store_mark(answers.mark);
        let message = proto::Answers { hello: None, store, answers: answers.answers };
        self.answers.send(Ok(message)).await.map_err(|_| Status::cancelled("the peer closed the stream"))
    }
}

/// The answers of one message.
#[derive(Default)]
struct Answers {
    answers: Vec<proto::Answer>,
    bytes: usize,
    mark: Option<StoreMark>,
}

impl Answers {
    fn add(&mut self, (journal, marked): (JournalId, Option<MarkedReply>)) {
        // The outcome is unknown, so there is no answer.
        let Some(MarkedReply { reply, mark }) = marked else { return };
        let answer = wire::answered(journal, reply);
        self.bytes += answer.encoded_len();
        self.answers.push(answer);
        // Keeps the highest position, which covers all answers.
        if self.mark.is_none_or(|before| mark.follows(&before)) {
            self.mark = Some(mark);
        }
    }

    fn is_full(&self) -> bool {
        self.bytes >= MESSAGE_BYTES_AIM || self.answers.len() >= MESSAGE_PARTS_MAX
    }
}
