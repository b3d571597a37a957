//! The leaders' connections to other regions: one stream to one live process of each region carries the requests of all
//! journals. Answers are routed back to the leader of their journal.
//!
//! Invariant: sending never blocks. A request is dropped if the queue is full or the region is not connected, because
//! leaders repeat unanswered requests. So a slow region delays neither other regions nor the leaders.

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use common::backoff::Backoff;
use common::tls::{Tls, endpoint, names};
use common::{JournalId, RegionName};
use prometheus::IntGauge;
use raft::client::RegistryView;
use replication::Kind;
use tokio::sync::{Notify, mpsc};
use tokio::time::{Instant, sleep, timeout};
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::sync::CancellationToken;
use tonic::Streaming;
use tonic::transport::Channel;

use super::proto::replication_client::ReplicationClient;
use super::wire::{self, MESSAGE_BYTES_AIM, MESSAGE_BYTES_MAX, MESSAGE_PARTS_MAX};
use super::{Regional, Reply, Request, proto};
use crate::metrics::Metrics;
use crate::session::Session;

/// The capacity of one leader's inbox. Further events are dropped, and the leader repeats its requests.
const INBOX: usize = 256;

/// The limits of one region's queue: the number of requests, and the bytes of their entries.
const QUEUE: usize = 8_192;
const QUEUE_BYTES: usize = 64 << 20;

/// The number of messages that a stream may buffer.
const IN_FLIGHT: usize = 4;

const CONNECT: Duration = Duration::from_secs(2);
/// The timeout after which an unresponsive connection is replaced.
const SILENCE: Duration = Duration::from_secs(2);
const FIRST_PAUSE: Duration = Duration::from_millis(50);
const LONGEST_PAUSE: Duration = Duration::from_secs(1);
const BACKOFF: Backoff = Backoff::new(FIRST_PAUSE, LONGEST_PAUSE);

/// An event for the leader of a journal.
#[derive(Debug)]
pub enum PeerEvent {
    Answer {
        from: RegionName,
        /// Boxed to keep inboxes small: every leader has one, and it is mostly empty.
        reply: Box<Reply>,
    },
    /// This region's own store did not answer.
    OwnSilent(String),
    /// The registry's record of the journal has changed.
    News { epoch: u64, has_prior: bool },
    /// The registry has ended this process's session.
    SessionGone,
    /// The region is connected again.
    Reachable(RegionName),
}

/// Returns the replication URLs of a region's processes.
pub type Endpoints = Arc<dyn Fn(&RegionName) -> Vec<String> + Send + Sync>;

/// Cheap to clone.
#[derive(Clone)]
pub struct Peers(Arc<Inner>);

struct Inner {
    own: RegionName,
    session: Session,
    endpoints: Endpoints,
    tls: Tls,
    metrics: Metrics,
    stop: CancellationToken,
    routes: Mutex<HashMap<JournalId, Listener>>,
    lanes: Mutex<HashMap<RegionName, Arc<Lane>>>,
    /// Notified when a region is connected again.
    reached: Notify,
}

struct Listener {
    inbox: mpsc::Sender<PeerEvent>,
    epoch: u64,
    has_prior: bool,
}

/// A leader's subscription to answers and events for its journal, which ends when the value is dropped.
pub struct Route {
    peers: Peers,
    journal: JournalId,
    inbox: mpsc::Sender<PeerEvent>,
    /// This journal's last contribution to each region's lag metric.
    lags: HashMap<RegionName, (IntGauge, i64)>,
}

struct Lane {
    to: RegionName,
    queue: mpsc::Sender<(JournalId, Request)>,
    queued_bytes: AtomicUsize,
    reachable: AtomicBool,
    /// Notified after a change of the registry, which may contain a new URL.
    wake: Notify,
    /// The highest reported position of the region's store. The next hello repeats it, so that the region can detect
    /// that its store went back in time (R5).
    store: Mutex<Option<wire::ReportedPosition>>,
}

/// Reads the URLs from the sessions in the registry.
pub fn sessions_of(view: RegistryView) -> Endpoints {
    Arc::new(move |region| {
        let sessions = view.sessions();
        let theirs = sessions.into_iter().filter(|s| s.region == *region && !s.grpc_url.is_empty());
        theirs.map(|session| session.grpc_url).collect()
    })
}

impl Peers {
    /// `session` is this process's own. Connects to a region with the first request for it.
    pub fn new(
        own: &RegionName,
        session: Session,
        endpoints: Endpoints,
        tls: Tls,
        metrics: Metrics,
        stop: CancellationToken,
    ) -> Self {
        let (routes, lanes, reached) = (Mutex::default(), Mutex::default(), Notify::new());
        Self(Arc::new(Inner {
            own: own.clone(),
            session,
            endpoints,
            tls,
            metrics,
            stop,
            routes,
            lanes,
            reached,
        }))
    }

    /// Subscribes an attempt to lead `journal` to answers and events. Replaces the subscription of the attempt before.
    pub fn route(
        &self,
        journal: JournalId,
        epoch: u64,
        has_prior: bool,
    ) -> (Route, mpsc::Receiver<PeerEvent>) {
        let (inbox, events) = mpsc::channel(INBOX);
        let listener = Listener { inbox: inbox.clone(), epoch, has_prior };
        self.routes().insert(journal, listener);
        (Route { peers: self.clone(), journal, inbox, lags: HashMap::new() }, events)
    }

    /// Queues a request, or drops it if the region is not connected or the queue is full. Leaders repeat unanswered
    /// requests, and send everything again after [`PeerEvent::Reachable`].
    pub fn send(&self, to: &RegionName, journal: JournalId, request: Request) {
        let lane = self.lane(to);
        if !lane.is_reachable() {
            return;
        }
        let weight = weight(&request);
        let queued = lane.queued_bytes.fetch_add(weight, Ordering::Relaxed);
        if queued + weight > QUEUE_BYTES || lane.queue.try_send((journal, request)).is_err() {
            lane.queued_bytes.fetch_sub(weight, Ordering::Relaxed);
            self.0.metrics.replication.dropped.inc();
        }
    }

    /// Starts connecting to a region. If it is connected already, wakes one caller of [`Self::wait_for_reconnect`].
    pub fn connect(&self, to: &RegionName) {
        if self.lane(to).is_reachable() {
            self.0.reached.notify_one();
        }
    }

    /// Whether a process of the region is connected.
    pub fn is_reachable(&self, region: &RegionName) -> bool {
        self.lanes().get(region).is_some_and(|lane| lane.is_reachable())
    }

    /// Sends changes of the registry's records to the leaders. `record` returns a journal's epoch, and whether a change
    /// of its replicas is in progress. Returns true if an inbox was full, so that the call must be repeated.
    pub fn notify_records(&self, record: impl Fn(JournalId) -> Option<(u64, bool)>) -> bool {
        let mut missed = false;
        for (journal, listener) in self.routes().iter_mut() {
            let Some((epoch, has_prior)) = record(*journal) else { continue };
            if (epoch, has_prior) == (listener.epoch, listener.has_prior) || epoch < listener.epoch {
                continue;
            }
            if listener.inbox.try_send(PeerEvent::News { epoch, has_prior }).is_err() {
                missed |= !listener.inbox.is_closed();
            } else {
                (listener.epoch, listener.has_prior) = (epoch, has_prior);
            }
        }
        for lane in self.lanes().values() {
            lane.wake.notify_one();
        }
        missed
    }

    /// Notifies all leaders that this process's session has ended, so that they stop. Returns true if an inbox was full,
    /// so that the call must be repeated.
    pub fn session_gone(&self) -> bool {
        let is_notified = |listener: &Listener| {
            listener.inbox.is_closed() || listener.inbox.try_send(PeerEvent::SessionGone).is_ok()
        };
        !self.routes().values().all(is_notified)
    }

    fn lane(&self, to: &RegionName) -> Arc<Lane> {
        self.lanes()
            .entry(to.clone())
            .or_insert_with(|| {
                let (queue, waiting) = mpsc::channel(QUEUE);
                let lane = Arc::new(Lane {
                    to: to.clone(),
                    queue,
                    queued_bytes: AtomicUsize::new(0),
                    reachable: AtomicBool::new(false),
                    wake: Notify::new(),
                    store: Mutex::default(),
                });
                tokio::spawn(run(self.clone(), lane.clone(), waiting));
                lane
            })
            .clone()
    }

    fn answered(&self, from: &RegionName, journal: JournalId, reply: Reply) {
        let inbox = self.routes().get(&journal).map(|listener| listener.inbox.clone());
        if let Some(inbox) = inbox
            && inbox.try_send(PeerEvent::Answer { from: from.clone(), reply: Box::new(reply) }).is_err()
        {
            self.0.metrics.replication.dropped.inc();
        }
    }

    /// Waits until a region is connected again. Each such event wakes one caller.
    pub async fn wait_for_reconnect(&self) {
        self.0.reached.notified().await;
    }

    fn reached(&self, region: &RegionName) {
        self.0.reached.notify_one();
        for listener in self.routes().values() {
            // A leader with a full inbox is about to send further requests anyway.
            let _ = listener.inbox.try_send(PeerEvent::Reachable(region.clone()));
        }
    }

    fn routes(&self) -> MutexGuard<'_, HashMap<JournalId, Listener>> {
        self.0.routes.lock().expect("no code panics while holding it")
    }

    fn lanes(&self) -> MutexGuard<'_, HashMap<RegionName, Arc<Lane>>> {
        self.0.lanes.lock().expect("no code panics while holding it")
    }
}

impl Route {
    pub fn inbox(&self) -> mpsc::Sender<PeerEvent> {
        self.inbox.clone()
    }

    /// Updates the region's lag metric with the number of entries that it lacks of this journal.
    pub fn lags(&mut self, region: &RegionName, entries: u64) {
        let entries = i64::try_from(entries).unwrap_or(i64::MAX);
        if let Some((gauge, counted)) = self.lags.get_mut(region) {
            gauge.add(entries - *counted);
            *counted = entries;
        } else if entries > 0 {
            let gauge = self.peers.0.metrics.replication.lag.with_label_values(&[region.as_str()]);
            gauge.add(entries);
            self.lags.insert(region.clone(), (gauge, entries));
        }
    }
}

impl Drop for Route {
    fn drop(&mut self) {
        for (gauge, counted) in self.lags.values() {
            gauge.sub(*counted);
        }
        let mut routes = self.peers.routes();
        if routes.get(&self.journal).is_some_and(|listener| listener.inbox.same_channel(&self.inbox)) {
            routes.remove(&self.journal);
        }
    }
}

impl Lane {
    /// Keeps the highest position, because answers of several processes may arrive out of order.
    fn note_store(&self, known_position: wire::ReportedPosition) {
        let mut store = self.store();
        let is_later = |before: &wire::ReportedPosition| {
            known_position.incarnation > before.incarnation
                || known_position.incarnation == before.incarnation
                    && known_position.mark.follows(&before.mark)
        };
        if store.as_ref().is_none_or(is_later) {
            *store = Some(known_position);
        }
    }

    fn store(&self) -> MutexGuard<'_, Option<wire::ReportedPosition>> {
        self.store.lock().expect("no code panics while holding it")
    }

    fn is_reachable(&self) -> bool {
        self.reachable.load(Ordering::Relaxed)
    }

    /// Drops the requests queued for the connection before.
    fn drain(&self, waiting: &mut mpsc::Receiver<(JournalId, Request)>) {
        while let Ok((_, request)) = waiting.try_recv() {
            self.queued_bytes.fetch_sub(weight(&request), Ordering::Relaxed);
        }
    }
}

fn weight(request: &Request) -> usize {
    match request {
        Request::Append(append) | Request::Extend(append) => {
            append.entries.iter().map(|entry| Regional::weight(&entry.payload)).sum::<usize>() + 128
        }
        _ => 128,
    }
}

/// Keeps one stream to a region until the process stops.
async fn run(peers: Peers, lane: Arc<Lane>, mut waiting: mpsc::Receiver<(JournalId, Request)>) {
    let inner = &peers.0;
    let up = inner.metrics.replication.connected.with_label_values(&[lane.to.as_str()]);
    let (mut turn, mut failures) = (0_usize, 1_u32);
    while !inner.stop.is_cancelled() {
        let urls = (inner.endpoints)(&lane.to);
        let since = Instant::now();
        if let Some(url) = urls.get(turn % urls.len().max(1)) {
            let exchange = exchange(&peers, &lane, url, &mut waiting, &up);
            let ended = tokio::select! {
                () = inner.stop.cancelled() => return,
                ended = exchange => ended,
            };
            tracing::info!(to = %lane.to, url, why = %ended, "no replication stream to a region");
        }
        turn = turn.wrapping_add(1);
        lane.reachable.store(false, Ordering::Relaxed);
        up.set(0);
        failures = if since.elapsed() > LONGEST_PAUSE { 1 } else { failures.saturating_add(1) };
        // Not interrupted by `wake`, because the registry may change all the time.
        sleep(FIRST_PAUSE).await;
        tokio::select! {
            () = inner.stop.cancelled() => return,
            () = sleep(BACKOFF.pause(failures) + rand::random_range(Duration::ZERO..FIRST_PAUSE)) => {}
            () = lane.wake.notified() => {}
        }
    }
}

/// Why a stream ended.
#[derive(Debug, thiserror::Error)]
enum Ended {
    #[error("{0}")]
    Connect(#[from] tonic::transport::Error),
    #[error("{}: {}", .0.code(), .0.message())]
    Status(#[from] tonic::Status),
    #[error("no answer in time")]
    Silent,
    #[error("the peer ended the stream")]
    Closed,
    #[error("the hello is not from the expected region")]
    Stranger,
    #[error(transparent)]
    Unreadable(#[from] wire::BadMessage),
}

/// Runs one stream until it ends.
async fn exchange(
    peers: &Peers,
    lane: &Lane,
    url: &str,
    waiting: &mut mpsc::Receiver<(JournalId, Request)>,
    up: &IntGauge,
) -> Ended {
    let opened = timeout(CONNECT * 2, open(peers, lane, url)).await.unwrap_or(Err(Ended::Silent));
    let (requests, mut answers) = match opened {
        Ok(opened) => opened,
        Err(why) => return why,
    };
    lane.drain(waiting);
    lane.reachable.store(true, Ordering::Relaxed);
    up.set(1);
    tracing::info!(to = %lane.to, url, "opened a replication stream to a region");
    peers.reached(&lane.to);
    let sending = send_on(lane, waiting, &requests);
    tokio::pin!(sending);
    loop {
        tokio::select! {
            ended = &mut sending => return ended,
            message = answers.message() => {
                let message = match message {
                    Ok(Some(message)) => message,
                    Ok(None) => return Ended::Closed,
                    Err(status) => return status.into(),
                };
                if let Some(store) = message.store {
                    lane.note_store(store.into());
                }
                for answer in message.answers {
                    match wire::reply(answer) {
                        Ok((journal, reply)) => peers.answered(&lane.to, journal, reply),
                        Err(why) => return why.into(),
                    }
                }
            }
        }
    }
}

type Opened = (mpsc::Sender<proto::Requests>, Streaming<proto::Answers>);

async fn open(peers: &Peers, lane: &Lane, url: &str) -> Result<Opened, Ended> {
    let channel: Channel = endpoint(url)?
        .connect_timeout(CONNECT)
        .http2_keep_alive_interval(SILENCE)
        .keep_alive_timeout(SILENCE)
        .keep_alive_while_idle(true)
        .initial_stream_window_size(MESSAGE_BYTES_AIM as u32)
        .initial_connection_window_size(2 * MESSAGE_BYTES_AIM as u32)
        .connect_with_connector(peers.0.tls.connector(&names::regional(&lane.to)))
        .await?;
    let mut client = ReplicationClient::new(channel)
        .max_decoding_message_size(MESSAGE_BYTES_MAX)
        .max_encoding_message_size(MESSAGE_BYTES_MAX);
    let (requests, stream) = mpsc::channel(IN_FLIGHT);
    let session = peers.0.session.no().unwrap_or_default();
    let hello = wire::Hello {
        from: peers.0.own.clone(),
        to: lane.to.clone(),
        session,
        known_position: *lane.store(),
    };
    let first = proto::Requests { hello: Some(hello.into()), ..proto::Requests::default() };
    requests.try_send(first).map_err(|_| Ended::Closed)?;
    let mut answers = client.exchange(ReceiverStream::new(stream)).await?.into_inner();
    let first = answers.message().await?.ok_or(Ended::Closed)?;
    let hello: wire::Hello = first.hello.ok_or(Ended::Stranger)?.try_into()?;
    if hello.from != lane.to || hello.to != peers.0.own {
        return Err(Ended::Stranger);
    }
    Ok((requests, answers))
}

/// Sends the queued requests, as many as fit into each message. Ends when the peer accepts no more messages.
async fn send_on(
    lane: &Lane,
    waiting: &mut mpsc::Receiver<(JournalId, Request)>,
    requests: &mpsc::Sender<proto::Requests>,
) -> Ended {
    let mut held = None;
    loop {
        let first = match held.take() {
            Some(first) => first,
            None => match waiting.recv().await {
                Some(first) => first,
                None => return Ended::Closed,
            },
        };
        // Lets the leaders that can run add their requests.
        tokio::task::yield_now().await;
        let (mut bytes, mut parts) = (0, Vec::new());
        let mut next = Some(first);
        while let Some((journal, request)) = next {
            let weight = weight(&request);
            if !parts.is_empty() && bytes + weight > MESSAGE_BYTES_AIM {
                held = Some((journal, request));
                break;
            }
            bytes += weight;
            lane.queued_bytes.fetch_sub(weight, Ordering::Relaxed);
            parts.push(wire::journal_request(journal, request));
            next = if parts.len() < MESSAGE_PARTS_MAX { waiting.try_recv().ok() } else { None };
        }
        let message = proto::Requests { requests: parts, ..proto::Requests::default() };
        match timeout(SILENCE, requests.send(message)).await {
            Ok(Ok(())) => {}
            Ok(Err(_)) => return Ended::Closed,
            Err(_) => return Ended::Silent,
        }
    }
}
