//! Test support for this crate and the tools: a real Postgres with the region's schema, the region's routes with
//! their permission checks, access tokens, and a fake of `global`.
#![allow(clippy::unwrap_used, clippy::missing_panics_doc, reason = "a test may fail by panicking")]

#[cfg(test)]
pub mod box_office;
mod companies;
mod customers;
mod events;
mod global;
mod no_provider;
mod notices;
#[cfg(test)]
pub mod provider;

use std::sync::{Arc, OnceLock};

use axum::body::{Body, to_bytes};
use axum::http::{HeaderMap, Request, StatusCode};
use common::authz::jwt::{Jwk, JwkSet, SigningKey};
use common::authz::{Authority, Claims, Policy, RoleGrant, Rule};
use common::config::Secret;
use common::http::{Edge, with_edge};
use common::personal::MonthKeys;
use common::tls::Tls;
use common::{SessionId, UserId};
use engine::testing::deps;
pub use engine::testing::{Database, region, wait_until};
use engine::{Deps, Engine};
use serde_json::Value;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tower::ServiceExt;

pub use self::companies::add_company;
pub use self::global::{AuditState, FakeGlobal};
pub use self::no_provider::NoProvider;
use crate::Config;
use crate::outputs::projection::{Projector, ReadModels};
use crate::runtime::app::{App, AppDeps};
use crate::runtime::config::Payments;
use crate::runtime::metrics::Metrics;
use crate::runtime::projection_queue::ProjectionQueue;
use crate::runtime::providers::Provider;

/// Shared by the tests of a process, because it registers metrics.
pub fn edge() -> Edge {
    static EDGE: OnceLock<Edge> = OnceLock::new();
    EDGE.get_or_init(|| Edge::new("regional", Some(&region("eu"))).unwrap()).clone()
}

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
    ("director", "cinema", "write"),
    ("director", "company", "write"),
    ("accountant", "report", "read"),
    ("accountant", "payout", "read"),
    ("importer", "show", "write"),
    ("importer", "reservation", "cancel"),
    ("seller", "gift_code", "issue"),
    ("seller", "payment", "cash"),
    ("customer", "reservation", "create"),
    ("partner", "reservation", "sell"),
    ("kiosk", "reservation", "sell"),
    ("kiosk", "payment", "cash"),
    ("reader", "reservation", "read"),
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
    ("employee", "show", "delay"),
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
        let master_key = Secret::new("the master key of a test");
        let config = Config { region: region("eu"), regions, payments, master_key, ..Config::default() };
        let months = MonthKeys::default();
        let queue = ProjectionQueue::new(config.notices);
        let engine = Engine::start(Deps {
            pool: database.pool.clone(),
            projection: Arc::new(ReadModels { pool: database.pool.clone(), queue: queue.clone() }),
            ..deps(&database.url, 1)
        });
        let deps = AppDeps {
            config,
            engine,
            projection_queue: queue,
            authority: authority.clone(),
            month_keys: months.clone(),
            global: Tls::plain().channel(&url, "").unwrap(),
            provider,
            metrics: Metrics::new(&prometheus::Registry::new()).unwrap(),
        };
        // The registry would publish this key.
        let ticket_key = SigningKey::generate();
        let public = *ticket_key.public();
        authority.trust_regions(Arc::new(move |tag| {
            Vec::from_iter((tag == region("eu").tag()).then_some(public))
        }));
        let app = crate::wiring::app(deps, ticket_key);
        crate::runtime::journals::without_registry(&app);
        let (router, document) = crate::api::router(&app).unwrap();
        Self { router, document, app, months, key, _database: database }
    }

    /// Adds what the service does around its routes.
    pub fn behind_edge(mut self) -> Self {
        self.router = with_edge(self.router, edge());
        self
    }

    /// An access token of a manager of the region `home`.
    pub fn manager(&self, home: &str) -> String {
        self.token(UserId::new(), "manager", home)
    }

    /// An access token of an account with this role in the region `home`.
    pub fn token(&self, account: UserId, role: &str, home: &str) -> String {
        self.changed_token(account, role, home, |_| {})
    }

    /// An access token of an account with this role in one company, or in one of its cinemas.
    pub fn scoped_token(
        &self,
        account: UserId,
        role: &str,
        company: common::CompanyId,
        cinema_id: Option<common::CinemaId>,
    ) -> String {
        let grant = RoleGrant { company_id: Some(company), cinema_id, ..RoleGrant::new(role, None) };
        self.changed_token(account, role, "eu", |claims| claims.roles = vec![grant])
    }

    /// Like [`Self::token`], with changed claims.
    pub fn changed_token(
        &self,
        account: UserId,
        role: &str,
        home: &str,
        change: impl FnOnce(&mut Claims),
    ) -> String {
        let now = common::clock::now().as_second();
        let mut claims = Claims {
            iss: "marquee".into(),
            aud: "marquee".into(),
            sub: account,
            sid: SessionId::new(),
            jti: "1".into(),
            iat: now,
            nbf: now,
            exp: now + 600,
            username: role.into(),
            roles: vec![RoleGrant::new(role, Some(region(home)))],
            ver: 1,
            region: None,
            pk: None,
            guest: false,
            reservation_id: None,
            guests: Vec::new(),
            needs_second_factor: false,
        };
        change(&mut claims);
        self.key.sign("at+jwt", &claims)
    }

    /// Folds journals into the read models until `stop` is cancelled.
    pub fn project(&self, stop: &CancellationToken) -> JoinHandle<()> {
        tokio::spawn(Projector::of(&self.app).run(stop.clone()))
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
    let deps = AppDeps {
        config,
        engine,
        projection_queue: queue,
        authority: Authority::new("marquee"),
        month_keys: Default::default(),
        global: Tls::plain().channel("http://127.0.0.1:1", "").unwrap(),
        provider,
        metrics: Metrics::new(&prometheus::Registry::new()).unwrap(),
    };
    crate::wiring::app(deps, SigningKey::generate())
}

/// The secret with which tests sign webhooks.
pub const WEBHOOK_SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
