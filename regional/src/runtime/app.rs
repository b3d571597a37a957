//! One value that holds every dependency of the handlers. It names no feature: a feature keeps its own values in
//! [`States`].

use std::any::{Any, TypeId, type_name};
use std::collections::HashMap;
use std::ops::Deref;
use std::sync::Arc;

use common::Opaque;
use common::authz::Authority;
use common::personal::MonthKeys;
use common::tasks::Wake;
use common::{JournalId, Problem, RegionName};
use deadpool_postgres::{Object, Pool};
use domain::Sales;
use engine::Engine;
use engine::leaders::{Handle, LeaderError};
use futures::future::BoxFuture;
use raft::client::{RegistryClient, RegistryView};
use tokio_postgres::Row;
use tokio_util::sync::CancellationToken;
use tonic::transport::Channel;

use crate::runtime::config::Config;
use crate::runtime::contacts::Contacts;
use crate::runtime::metrics::Metrics;
use crate::runtime::origin::Origins;
use crate::runtime::outage::db_failed;
use crate::runtime::projection_queue::ProjectionQueue;
use crate::runtime::providers::Provider;
use crate::runtime::sql::{self, Params};

#[derive(Clone)]
pub struct App(Opaque<Inner>);

pub struct Inner {
    pub config: Config,
    pub pool: Pool,
    pub authority: Arc<Authority>,
    pub global: Channel,
    pub registry: RegistryClient,
    pub view: RegistryView,
    /// Leads this region's shows, stores replicas of all journals, and reads shows that other regions lead.
    pub engine: Engine,
    pub projection_queue: ProjectionQueue,
    /// Wakes the sender of the audit log. Call it after the transaction that wrote the lines has committed.
    pub audit_sender: Wake,
    pub provider: Box<dyn Provider>,
    pub origins: Origins,
    pub contacts: Contacts,
    pub month_keys: MonthKeys,
    pub metrics: Metrics,
    /// Wakes the task that corrects shows after their cinema or their film has changed.
    pub corrections_due: Wake,
    /// Cancelled when the process shuts down. Event streams end then.
    pub stop: CancellationToken,
    states: States,
}

/// What [`App::new`] builds the handlers' dependencies from.
pub struct AppDeps {
    pub config: Config,
    pub engine: Engine,
    /// Wakes the projector that folds the engine's journals.
    pub projection_queue: ProjectionQueue,
    pub authority: Arc<Authority>,
    /// The caller keeps them up to date from the feed.
    pub month_keys: MonthKeys,
    pub global: Channel,
    pub provider: Box<dyn Provider>,
    pub metrics: Metrics,
}

/// The features' own values, one of each type.
#[derive(Default)]
pub struct States(HashMap<TypeId, Box<dyn Any + Send + Sync>>);

impl States {
    pub fn add<T: Any + Send + Sync>(&mut self, value: T) {
        let earlier = self.0.insert(TypeId::of::<T>(), Box::new(value));
        assert!(earlier.is_none(), "two features keep a {}", type_name::<T>());
    }
}

impl Deref for App {
    type Target = Inner;

    fn deref(&self) -> &Inner {
        &self.0
    }
}

impl App {
    pub fn new(deps: AppDeps, states: States) -> Self {
        let AppDeps { config, engine, projection_queue, authority, month_keys, global, provider, metrics } =
            deps;
        let contacts = Contacts::new(month_keys.clone(), global.clone());
        let origins = Origins::new(config.master_key.reveal());
        Self(Opaque::new(Inner {
            pool: engine.pool.clone(),
            registry: engine.registry.clone(),
            view: engine.view.clone(),
            stop: engine.stop.clone(),
            config,
            authority,
            global,
            engine,
            projection_queue,
            audit_sender: Wake::default(),
            provider,
            origins,
            contacts,
            month_keys,
            metrics,
            corrections_due: Wake::default(),
            states,
        }))
    }

    /// The value that a feature added to the [`States`].
    ///
    /// # Panics
    /// If none did. Tests build the same states as the service, so any test of the calling code finds that.
    pub fn state<T: Any>(&self) -> &T {
        let value = self.states.0.get(&TypeId::of::<T>()).and_then(|value| value.downcast_ref());
        value.unwrap_or_else(|| panic!("no feature keeps a {}", type_name::<T>()))
    }

    /// The handle of the sales that contain the object `what`. If their journal does not exist, neither does the object:
    /// 404 names `what`.
    pub async fn sales(&self, journal: JournalId, what: &str) -> Result<Handle<Sales>, Problem> {
        self.engine.leaders.get(journal).await.map_err(|error| match error {
            LeaderError::NoJournal => Problem::not_found(what),
            other => other.into(),
        })
    }

    /// The home region of a journal, which its id contains.
    pub fn home_region(&self, journal: impl Into<JournalId>) -> Option<RegionName> {
        let journal: JournalId = journal.into();
        self.regions().into_iter().find(|region| journal.is_home(region))
    }

    /// 409 unless this platform version is in force. Leaders check every event, so only handlers with earlier effects need it.
    pub fn require_version(&self, version: u32) -> Result<(), Problem> {
        if self.view.version() >= version { Ok(()) } else { Err(domain::Refusal::UpgradeNotFinished.into()) }
    }

    /// A connection from the pool, or 503. Nothing has been changed then.
    pub fn db(&self) -> BoxFuture<'_, Result<Object, Problem>> {
        Box::pin(async move { self.pool.get().await.map_err(crate::runtime::outage::unreachable) })
    }

    pub async fn query(&self, sql: &str, params: Params<'_>) -> Result<Vec<Row>, Problem> {
        self.db().await?.query(sql, params).await.map_err(db_failed)
    }

    pub async fn query_opt(&self, sql: &str, params: Params<'_>) -> Result<Option<Row>, Problem> {
        self.db().await?.query_opt(sql, params).await.map_err(db_failed)
    }

    pub async fn query_one(&self, sql: &str, params: Params<'_>) -> Result<Row, Problem> {
        self.db().await?.query_one(sql, params).await.map_err(db_failed)
    }

    pub async fn query_cached(&self, sql: &str, params: Params<'_>) -> Result<Vec<Row>, Problem> {
        sql::cached(&self.db().await?, sql, params).await.map_err(db_failed)
    }

    pub fn region(&self) -> &RegionName {
        &self.config.region
    }

    /// All regions that an id may name, removed ones included.
    pub fn regions(&self) -> Vec<RegionName> {
        self.view.region_names(&self.config.regions)
    }

    /// The regions to which a request can be redirected.
    pub fn present_regions(&self) -> Vec<RegionName> {
        self.regions().into_iter().filter(|region| !self.view.is_removed(region)).collect()
    }

    pub fn global_channel(&self) -> Channel {
        self.global.clone()
    }

    /// 421 with the home region of an id that has this tag (`ids::home_tag_in`), so that the gateway redirects the
    /// request. 404 if no region has the tag.
    pub fn not_here(&self, tag: [u8; 2], what: &str) -> Problem {
        match self.present_regions().iter().find(|r| r.tag() == tag) {
            Some(home) if home != self.region() => Problem::not_owner(home, 0),
            _ => Problem::not_found(what),
        }
    }
}
