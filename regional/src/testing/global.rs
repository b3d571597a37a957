//! A fake of `global`: its feed and its audit log. `companies`, `customers`, `events` and `notices` add the other services.

use std::sync::{Arc, Mutex};

use common::proto::audit::audit_log_server::{AuditLog, AuditLogServer};
use common::proto::audit::{Line, TellReply, TellRequest};
use common::proto::events::events_server::EventsServer;
use common::proto::feed::companies_server::CompaniesServer;
use common::proto::feed::customers_server::CustomersServer;
use common::proto::feed::feed_server::{Feed, FeedServer};
use common::proto::feed::update::Update as Kind;
use common::proto::feed::{
    Customer, FollowRequest, GetMovieRequest, GetPersonKeysRequest, Heartbeat, Movie, PersonKey, PersonKeys,
    Update,
};
use common::proto::notices::notices_server::NoticesServer;
use common::proto::notices::{ConfirmationRequest, Notice, ReturnRequest};
use tokio::sync::Notify;
use tokio_stream::wrappers::{ReceiverStream, TcpListenerStream};
use tokio_util::sync::CancellationToken;

/// A fake of `global`. It serves the feed as specified: each stream begins with the policy and the keys, continues
/// with the updates published after the requested position, and then delivers new ones. [`Self::cut`] breaks all
/// streams.
#[derive(Clone)]
pub struct FakeGlobal {
    pub url: String,
    pub(super) inner: Arc<FeedState>,
    stop: CancellationToken,
}

#[derive(Default)]
pub(super) struct FeedState {
    updates: Mutex<Vec<Update>>,
    movies: Mutex<Vec<Movie>>,
    /// The positions from which followers requested to resume.
    requested_positions: Mutex<Vec<i64>>,
    published: Notify,
    cut: Mutex<CancellationToken>,
    audit: Mutex<AuditState>,
    pub companies: Mutex<Vec<String>>,
    pub announced_versions: Mutex<Vec<u32>>,
    pub customers: Mutex<Vec<Customer>>,
    pub cashiers: Mutex<Vec<common::proto::feed::Cashier>>,
    pub withholds_cashiers: Mutex<bool>,
    pub notices: Mutex<Vec<Notice>>,
    pub confirmations: Mutex<Vec<ConfirmationRequest>>,
    pub returns: Mutex<Vec<ReturnRequest>>,
    pub loses_return_reply: Mutex<bool>,
    pub events: Mutex<super::events::StoredEvents>,
}

/// The audit lines received, and how the audit log responds.
#[derive(Default)]
pub struct AuditState {
    pub received: Vec<Line>,
    pub away: bool,
    /// Stores the next message but fails its response.
    pub lose_next_response: bool,
    /// Refuses lines with this action.
    pub refuses: String,
}

impl FakeGlobal {
    pub async fn start() -> Self {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let (inner, stop) = (Arc::new(FeedState::default()), CancellationToken::new());
        let server = tonic::transport::Server::builder()
            .add_service(FeedServer::new(FeedService(inner.clone())))
            .add_service(CompaniesServer::new(FeedService(inner.clone())))
            .add_service(CustomersServer::new(FeedService(inner.clone())))
            .add_service(AuditLogServer::new(FeedService(inner.clone())))
            .add_service(EventsServer::new(FeedService(inner.clone())))
            .add_service(NoticesServer::new(FeedService(inner.clone())))
            .serve_with_incoming_shutdown(TcpListenerStream::new(listener), stop.clone().cancelled_owned());
        tokio::spawn(server);
        Self { url, inner, stop }
    }

    pub fn publish(&self, position: i64, kind: Kind) {
        self.inner.updates.lock().unwrap().push(Update { position, update: Some(kind) });
        self.inner.published.notify_waiters();
    }

    /// Adds a film that the feed has not delivered yet.
    pub fn knows(&self, movie: Movie) {
        self.inner.movies.lock().unwrap().push(movie);
    }

    pub fn cut(&self) {
        std::mem::take(&mut *self.inner.cut.lock().unwrap()).cancel();
    }

    pub fn audit(&self) -> std::sync::MutexGuard<'_, AuditState> {
        self.inner.audit.lock().unwrap()
    }

    pub fn requested_positions(&self) -> Vec<i64> {
        self.inner.requested_positions.lock().unwrap().clone()
    }
}

impl Drop for FakeGlobal {
    fn drop(&mut self) {
        // This is the last handle: the six services hold the other references to the state.
        if Arc::strong_count(&self.inner) <= 7 {
            self.stop.cancel();
            self.cut();
        }
    }
}

pub(super) struct FeedService(pub Arc<FeedState>);

#[tonic::async_trait]
impl Feed for FeedService {
    type FollowStream = ReceiverStream<Result<Update, tonic::Status>>;

    async fn follow(
        &self,
        request: tonic::Request<FollowRequest>,
    ) -> Result<tonic::Response<Self::FollowStream>, tonic::Status> {
        let (state, after) = (self.0.clone(), request.into_inner().after);
        state.requested_positions.lock().unwrap().push(after);
        let cut = state.cut.lock().unwrap().clone();
        let (sender, receiver) = tokio::sync::mpsc::channel(16);
        tokio::spawn(async move {
            let mut sent = 0;
            loop {
                let published = state.published.notified();
                // Updates published after a cut belong to the next stream.
                if cut.is_cancelled() {
                    return;
                }
                let updates = state.updates.lock().unwrap()[sent..].to_vec();
                sent += updates.len();
                for update in updates {
                    let whole =
                        matches!(update.update, Some(Kind::Policy(_) | Kind::Keys(_) | Kind::MonthKeys(_)));
                    if (whole || update.position > after) && sender.send(Ok(update)).await.is_err() {
                        return;
                    }
                }
                let beat = tokio::time::sleep(std::time::Duration::from_secs(1));
                tokio::select! {
                    () = published => {}
                    () = beat => {
                        let beat = Update { position: after, update: Some(Kind::Heartbeat(Heartbeat {})) };
                        let _ = sender.send(Ok(beat)).await;
                    }
                    () = cut.cancelled() => return,
                }
            }
        });
        Ok(tonic::Response::new(ReceiverStream::new(receiver)))
    }

    async fn get_person_keys(
        &self,
        request: tonic::Request<GetPersonKeysRequest>,
    ) -> Result<tonic::Response<PersonKeys>, tonic::Status> {
        let key = |user_id| PersonKey { user_id, key: vec![7; 32].into() };
        let keys = request.into_inner().user_ids.into_iter().map(key).collect();
        Ok(tonic::Response::new(PersonKeys { keys }))
    }

    async fn get_movie(
        &self,
        request: tonic::Request<GetMovieRequest>,
    ) -> Result<tonic::Response<Movie>, tonic::Status> {
        let id = request.into_inner().movie_id;
        let movies = self.0.movies.lock().unwrap();
        let found = movies.iter().find(|m| m.movie_id == id).cloned();
        found.map(tonic::Response::new).ok_or_else(|| tonic::Status::not_found("no such film"))
    }
}

#[tonic::async_trait]
impl AuditLog for FeedService {
    async fn tell(
        &self,
        request: tonic::Request<TellRequest>,
    ) -> Result<tonic::Response<TellReply>, tonic::Status> {
        let request = request.into_inner();
        assert_eq!(request.teller, "eu");
        let mut state = self.0.audit.lock().unwrap();
        if state.away {
            return Err(tonic::Status::unavailable("away"));
        }
        let refuses = state.refuses.clone();
        let (refused, received): (Vec<Line>, Vec<Line>) =
            request.lines.into_iter().partition(|line| line.action == refuses);
        state.received.extend(received);
        if std::mem::take(&mut state.lose_next_response) {
            return Err(tonic::Status::unavailable("the response is lost"));
        }
        Ok(tonic::Response::new(TellReply { refused: refused.into_iter().map(|line| line.id).collect() }))
    }
}
