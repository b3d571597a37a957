//! One value that holds every dependency of the handlers.

use std::collections::HashSet;
use std::ops::Deref;
use std::sync::{Arc, Mutex};

use common::authz::Authority;
use common::authz::jwt::SigningKey;
use common::personal::MonthKeys;
use common::{PaymentId, Problem, RegionName, ShowId};
use deadpool_postgres::{Object, Pool};
use engine::Engine;
use engine::leaders::{LeaderError, ShowHandle};
use raft::client::{RegistryClient, RegistryView};
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use tonic::transport::Channel;

use crate::audit;
use crate::config::Config;
use crate::contacts::Contacts;
use crate::metrics::Metrics;
use crate::origin::Origins;
use crate::payments::Provider;
use crate::projection::ProjectionQueue;
use crate::tickets::TicketKeys;

#[derive(Clone)]
pub struct App(Arc<Inner>);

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
    pub audit_sender: audit::SenderWaker,
    pub provider: Box<dyn Provider>,
    pub ticket_keys: TicketKeys,
    pub origins: Origins,
    pub contacts: Contacts,
    pub(crate) code_misses: crate::gift_codes::Misses,
    pub metrics: Metrics,
    /// Wakes the task that corrects shows after their cinema or their film has changed.
    pub corrections_due: Notify,
    /// Cancelled when the process shuts down. Event streams end then.
    pub stop: CancellationToken,
    /// Payments that a request of this process is processing now.
    under_way: Mutex<HashSet<PaymentId>>,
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
    pub ticket_key: SigningKey,
    pub provider: Box<dyn Provider>,
    pub metrics: Metrics,
}

/// Marks a payment as being processed until the value is dropped.
pub struct PaymentInProgress {
    app: App,
    payment: PaymentId,
}

impl Drop for PaymentInProgress {
    fn drop(&mut self) {
        self.app.under_way().remove(&self.payment);
    }
}

impl Deref for App {
    type Target = Inner;

    fn deref(&self) -> &Inner {
        &self.0
    }
}

impl App {
    /// Wires the parts together. The caller starts the projector and the reconciler.
    pub fn new(deps: AppDeps) -> Self {
        let AppDeps {
            config,
            engine,
            projection_queue,
            authority,
            month_keys,
            global,
            ticket_key,
            provider,
            metrics,
        } = deps;
        let contacts = Contacts::new(month_keys, global.clone());
        let origins = Origins::new(config.master_key.reveal());
        let ticket_keys = TicketKeys::new(config.issuer.clone(), ticket_key, engine.view.clone());
        Self(Arc::new(Inner {
            pool: engine.pool.clone(),
            registry: engine.registry.clone(),
            view: engine.view.clone(),
            stop: engine.stop.clone(),
            config,
            authority,
            global,
            engine,
            projection_queue,
            audit_sender: audit::SenderWaker::default(),
            provider,
            ticket_keys,
            origins,
            contacts,
            metrics,
            code_misses: Default::default(),
            corrections_due: Notify::new(),
            under_way: Mutex::default(),
        }))
    }

    /// Marks a payment as being processed by this request. `None` if another request is processing it.
    pub fn begin_payment(&self, payment: PaymentId) -> Option<PaymentInProgress> {
        self.under_way().insert(payment).then(|| PaymentInProgress { app: self.clone(), payment })
    }

    fn under_way(&self) -> std::sync::MutexGuard<'_, HashSet<PaymentId>> {
        self.0.under_way.lock().expect("no code panics while holding it")
    }

    /// The handle of the show that contains the object `what`. If the show does not exist, neither does the object:
    /// 404 names `what`.
    pub async fn show_handle(&self, show: ShowId, what: &str) -> Result<ShowHandle, Problem> {
        self.engine.leaders.get(show).await.map_err(|error| match error {
            LeaderError::NoShow => Problem::not_found(what),
            other => other.into(),
        })
    }

    /// The home region of a show, which its id contains.
    pub fn home_region(&self, show: ShowId) -> Option<RegionName> {
        self.regions().into_iter().find(|region| show.is_home(region))
    }

    /// 409 unless this platform version is in force. Leaders check every event, so only handlers with earlier effects need it.
    pub fn require_version(&self, version: u32) -> Result<(), Problem> {
        if self.view.version() >= version { Ok(()) } else { Err(show::Refusal::UpgradeNotFinished.into()) }
    }

    pub fn pool(&self) -> &Pool {
        &self.pool
    }

    /// A connection from the pool, or 503. Nothing has been changed then.
    pub async fn db(&self) -> Result<Object, Problem> {
        self.pool.get().await.map_err(|error| {
            tracing::warn!(%error, "no database connection");
            Problem::unavailable("database-unavailable", "this region's database cannot be reached", 2)
        })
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

    pub fn authority(&self) -> &Arc<Authority> {
        &self.authority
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

/// A database error inside a handler. Unless the request caused it, it is logged, and the response does not contain it.
pub fn db_failed(error: impl std::fmt::Display + 'static) -> Problem {
    let postgres = (&error as &dyn std::any::Any).downcast_ref();
    match postgres.and_then(migrations::unrepresentable_value) {
        Some(message) => Problem::invalid("request", message),
        None => Problem::internal(error),
    }
}
