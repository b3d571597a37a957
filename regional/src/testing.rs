//! Test support for this crate and the tools: a real Postgres with the region's schema, the region's routes with
//! their permission checks, access tokens, and a fake of `global`.
#![allow(clippy::unwrap_used, clippy::missing_panics_doc, reason = "a test may fail by panicking")]

#[cfg(test)]
pub mod box_office;
mod notices;
#[cfg(test)]
pub mod provider;

use std::sync::{Arc, Mutex};

use axum::body::{Body, to_bytes};
use axum::http::{HeaderMap, Request, StatusCode};
use common::authz::jwt::{Jwk, JwkSet, SigningKey};
use common::authz::{Authority, Claims, Policy, RoleGrant, Rule};
use common::config::Secret;
use common::personal::MonthKeys;
use common::proto::audit::audit_log_server::{AuditLog, AuditLogServer};
use common::proto::audit::{Line, TellReply, TellRequest};
use common::proto::feed::feed_server::{Feed, FeedServer};
use common::proto::feed::update::Update as Kind;
use common::proto::feed::{
    FollowRequest, GetMovieRequest, GetPersonKeysRequest, Heartbeat, Movie, PersonKey, PersonKeys, Update,
};
use common::proto::notices::notices_server::NoticesServer;
use common::proto::notices::{ConfirmationRequest, Notice};
use common::tls::Tls;
use common::{Money, RefundId, SessionId, UserId};
use engine::testing::deps;
pub use engine::testing::{Database, region, wait_until};
use engine::{Deps, Engine};
use jiff::Timestamp;
use serde_json::Value;
use show::refund_steps::Refunded;
use show::steps::{Charge, ProviderError};
use tokio::sync::Notify;
use tokio::task::JoinHandle;
use tokio_stream::wrappers::{ReceiverStream, TcpListenerStream};
use tokio_util::sync::CancellationToken;
use tower::ServiceExt;

use crate::Config;
use crate::app::{App, AppDeps};
use crate::config::Payments;
use crate::metrics::Metrics;
use crate::payments::{Changes, ChargeOptions, Provider, Target};
use crate::projection::{ProjectionQueue, ReadModels};

/// The region `eu` of `eu` and `us`.
pub struct TestRegion {
    pub app: App,
    pub document: utoipa::openapi::OpenApi,
    /// The month keys that the feed would deliver. Empty at first.
    pub months: MonthKeys,
    router: axum::Router,
    key: SigningKey,
    _database: Database,
}

/// Role, resource and action of each rule. `partner` is a shop that sells to guests; `kiosk` takes cash for that.
const RULES: &[(&str, &str, &str)] = &[
    ("manager", "cinema", "write"),
    ("manager", "price_card", "write"),
    ("manager", "hall", "write"),
    ("manager", "show", "write"),
    ("manager", "report", "read"),
    ("manager", "gift_code", "*"),
    ("accountant", "report", "read"),
    ("accountant", "payout", "read"),
    ("seller", "gift_code", "issue"),
    ("seller", "payment", "cash"),
    ("customer", "reservation", "create"),
    ("partner", "reservation", "sell"),
    ("kiosk", "reservation", "sell"),
    ("kiosk", "payment", "cash"),
    ("employee", "reservation", "read"),
    ("employee", "reservation", "create"),
    ("employee", "reservation", "cancel"),
    ("employee", "reservation", "correct"),
    ("employee", "payment", "read"),
    ("employee", "payment", "cash"),
    ("employee", "refund", "create"),
    ("employee", "ticket", "read"),
    ("employee", "check_in", "create"),
    ("employee", "show", "block"),
    ("employee", "show", "cancel"),
];

pub struct Answer {
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub body: Value,
}

impl Answer {
    pub fn code(&self) -> &str {
        self.body["code"].as_str().unwrap_or_default()
    }

    /// The id of the resource in the body.
    pub fn id(&self) -> &str {
        self.body["id"].as_str().unwrap_or_else(|| panic!("no id in {}", self.body))
    }

    /// Whether the response repeats an earlier one.
    pub fn is_replayed(&self) -> bool {
        self.headers.get("idempotent-replayed").is_some_and(|value| value == "true")
    }

    pub fn etag(&self) -> &str {
        self.headers["etag"].to_str().unwrap()
    }

    /// The invalid fields of a 422.
    pub fn fields(&self) -> Vec<&str> {
        let errors = self.body["errors"].as_array();
        errors.into_iter().flatten().filter_map(|e| e["field"].as_str()).collect()
    }

    /// `items[..].<field>` of a page.
    pub fn column(&self, field: &str) -> Vec<&str> {
        self.body["items"].as_array().unwrap().iter().filter_map(|item| item[field].as_str()).collect()
    }
}

impl TestRegion {
    /// `global`: the fake to connect to. Without it `global` is unavailable.
    pub async fn start(global: Option<&FakeGlobal>) -> Self {
        Self::start_with(global, Box::new(NoProvider)).await
    }

    /// Like [`Self::start`], with this payment provider.
    pub async fn start_with(global: Option<&FakeGlobal>, provider: Box<dyn Provider>) -> Self {
        Box::pin(Self::start_with_secret(global, provider, Secret::new(WEBHOOK_SECRET))).await
    }

    /// Like [`Self::start_with`], with this `payments.webhook_secret`.
    pub async fn start_with_secret(
        global: Option<&FakeGlobal>,
        provider: Box<dyn Provider>,
        webhook_secret: Secret,
    ) -> Self {
        let database = Database::start().await;
        let key = SigningKey::generate();
        let authority = Authority::new("marquee");
        authority.set_keys(&JwkSet { keys: vec![Jwk::ed25519(key.public())] });
        let rule = |(role, resource, action): &(&str, &str, &str)| Rule {
            role: (*role).into(),
            region: "*".into(),
            resource: (*resource).into(),
            action: (*action).into(),
        };
        let rules: Vec<Rule> = RULES.iter().map(rule).collect();
        authority.set_policy(Policy::new(1, &rules, &[]).await.unwrap());
        let url = global.map_or("http://127.0.0.1:1".to_owned(), |g| g.url.clone());
        let payments = Payments { webhook_secret, ..Payments::default() };
        let regions = vec![region("eu"), region("us")];
        let config = Config { region: region("eu"), regions, payments, ..Config::default() };
        let months = MonthKeys::default();
        let queue = ProjectionQueue::new(config.notices);
        let engine = Engine::start(Deps {
            pool: database.pool.clone(),
            projection: Arc::new(ReadModels { pool: database.pool.clone(), queue: queue.clone() }),
            ..deps(&database.url, 1)
        });
        let app = App::new(AppDeps {
            config,
            engine,
            projection_queue: queue,
            authority: authority.clone(),
            month_keys: months.clone(),
            global: Tls::plain().channel(&url, "").unwrap(),
            ticket_key: SigningKey::generate(),
            provider,
            metrics: Metrics::new(&prometheus::Registry::new()).unwrap(),
        });
        let (router, document) = crate::router(&app).unwrap();
        Self { router, document, app, months, key, _database: database }
    }

    /// An access token of a manager of the region `home`.
    pub fn manager(&self, home: &str) -> String {
        self.token(UserId::new(), "manager", home)
    }

    /// An access token of an account with this role in the region `home`.
    pub fn token(&self, account: UserId, role: &str, home: &str) -> String {
        let now = Timestamp::now().as_second();
        let claims = Claims {
            iss: "marquee".into(),
            aud: "marquee".into(),
            sub: account,
            sid: SessionId::new(),
            jti: "1".into(),
            iat: now,
            nbf: now,
            exp: now + 600,
            username: role.into(),
            roles: vec![RoleGrant { role: role.into(), region: Some(region(home)) }],
            ver: 1,
            region: None,
            pk: None,
            guest: false,
        };
        self.key.sign("at+jwt", &claims)
    }

    /// Folds journals into the read models until `stop` is cancelled.
    pub fn project(&self, stop: &CancellationToken) -> JoinHandle<()> {
        tokio::spawn(crate::projector(&self.app).run(stop.clone()))
    }

    pub async fn get(&self, path: &str) -> Answer {
        self.send("GET", path, &[], None).await
    }

    pub async fn get_if_none_match(&self, path: &str, tag: &str) -> Answer {
        self.send("GET", path, &[("if-none-match", tag)], None).await
    }

    /// Sends a request as a manager of `eu`.
    pub async fn write(&self, method: &str, path: &str, body: Value) -> Answer {
        self.write_if_match(method, path, None, body).await
    }

    pub async fn write_if_match(&self, method: &str, path: &str, tag: Option<&str>, body: Value) -> Answer {
        let token = format!("Bearer {}", self.manager("eu"));
        let mut headers = vec![("authorization", token.as_str())];
        headers.extend(tag.map(|tag| ("if-match", tag)));
        self.send(method, path, &headers, Some(body)).await
    }

    pub async fn send(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: Option<Value>,
    ) -> Answer {
        self.send_text(method, path, headers, body.map(|body| body.to_string())).await
    }

    /// Like [`Self::send`], with the exact text of the JSON body.
    pub async fn send_text(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: Option<String>,
    ) -> Answer {
        let mut request = Request::builder().method(method).uri(path);
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let request = match body {
            Some(body) => request.header("content-type", "application/json").body(Body::from(body)),
            None => request.body(Body::empty()),
        };
        let response = self.router.clone().oneshot(request.unwrap()).await.unwrap();
        let (parts, body) = response.into_parts();
        let body = to_bytes(body, usize::MAX).await.unwrap();
        let body = serde_json::from_slice(&body).unwrap_or(Value::Null);
        Answer { status: parts.status, headers: parts.headers, body }
    }
}

/// A regional process on the database at `url`, without a registry. The test sets the owners of shows itself.
pub fn process(url: &str, session: u64) -> App {
    process_by(url, session, Box::new(NoProvider))
}

/// Like [`process`], with this payment provider.
pub fn process_by(url: &str, session: u64, provider: Box<dyn Provider>) -> App {
    let config =
        Config { region: region("eu"), regions: vec![region("eu"), region("us")], ..Config::default() };
    let queue = ProjectionQueue::new(config.notices);
    let deps = deps(url, session);
    let projection = Arc::new(ReadModels { pool: deps.pool.clone(), queue: queue.clone() });
    let engine = Engine::start(Deps { projection, ..deps });
    App::new(AppDeps {
        config,
        engine,
        projection_queue: queue,
        authority: Authority::new("marquee"),
        month_keys: Default::default(),
        global: Tls::plain().channel("http://127.0.0.1:1", "").unwrap(),
        ticket_key: SigningKey::generate(),
        provider,
        metrics: Metrics::new(&prometheus::Registry::new()).unwrap(),
    })
}

/// A fake of `global`. It serves the feed as specified: each stream begins with the policy and the keys, continues
/// with the updates published after the requested position, and then delivers new ones. [`Self::cut`] breaks all
/// streams.
#[derive(Clone)]
pub struct FakeGlobal {
    pub url: String,
    inner: Arc<FeedState>,
    stop: CancellationToken,
}

#[derive(Default)]
struct FeedState {
    updates: Mutex<Vec<Update>>,
    movies: Mutex<Vec<Movie>>,
    /// The positions from which followers requested to resume.
    requested_positions: Mutex<Vec<i64>>,
    published: Notify,
    cut: Mutex<CancellationToken>,
    audit: Mutex<AuditState>,
    notices: Mutex<Vec<Notice>>,
    confirmations: Mutex<Vec<ConfirmationRequest>>,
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
            .add_service(AuditLogServer::new(FeedService(inner.clone())))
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
        // This is the last handle: the three services hold the other references to the state.
        if Arc::strong_count(&self.inner) <= 4 {
            self.stop.cancel();
            self.cut();
        }
    }
}

struct FeedService(Arc<FeedState>);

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

/// The secret with which tests sign webhooks.
pub const WEBHOOK_SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

/// A payment provider that is unavailable.
pub struct NoProvider;

#[tonic::async_trait]
impl Provider for NoProvider {
    async fn changed(&self, _: Timestamp, _: Option<String>) -> Result<Changes, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn charge(&self, _: Target<'_>, _: Money, _: ChargeOptions<'_>) -> Result<Charge, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn find(&self, _: Target<'_>) -> Result<Option<Charge>, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn cancel(&self, _: Target<'_>, _: Money) -> Result<Option<Charge>, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn refund(&self, _: RefundId, _: Target<'_>, _: Money) -> Result<Refunded, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }

    async fn find_refund(&self, _: RefundId, _: Target<'_>) -> Result<Option<Refunded>, ProviderError> {
        Err(ProviderError::Unknown("no provider".into()))
    }
}
