//! Test support for engines, here and in the crates above: a real Postgres with the region's schema, engines
//! without a registry, and shows to sell.
#![allow(clippy::unwrap_used, clippy::missing_panics_doc, reason = "a test may fail by panicking")]

pub mod journals;

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use common::tls::Tls;
use common::{JournalId, RegionName, ReservationId, ShowId, UserId};
use domain::testing::facts;
use domain::{
    Aggregate, CommandRecord, CommandRequest, Created, Event, JournalState, Key, Reserve, SeatSelection,
    SeatType, ShowCommand,
};
use jiff::{SignedDuration, Timestamp};
use migrations::Schema;
use migrations::testing::TestPostgres;
use raft::client::{JournalRecord, RegistryClient};
use tokio_util::sync::CancellationToken;

use crate::leaders::Projection;
use crate::metrics::Metrics;
use crate::session::Session;
use crate::{Deps, Engine};

/// A migrated database, which is deleted when the value is dropped.
pub struct Database {
    pub pool: deadpool_postgres::Pool,
    pub url: String,
    _server: TestPostgres,
}

impl Database {
    pub async fn start() -> Self {
        let server = TestPostgres::shared();
        let url = server.create_migrated("region", Schema::Regional).await;
        Self { pool: migrations::pool(&url, 8).unwrap(), url, _server: server }
    }
}

pub fn region(name: &str) -> RegionName {
    name.parse().unwrap()
}

/// Far longer than any step of a test takes, also on a busy machine. Only a defect lasts longer.
pub const PATIENCE: Duration = Duration::from_secs(90);

/// Waits until `holds` returns true; fails after [`PATIENCE`].
pub async fn wait_until<F: Future<Output = bool>>(what: &str, mut holds: impl FnMut() -> F) {
    let deadline = Instant::now() + PATIENCE;
    while !holds().await {
        assert!(Instant::now() < deadline, "{what}: not within {PATIENCE:?}");
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

/// A projection that ignores all entries.
pub struct NoProjection;

#[async_trait::async_trait]
impl Projection for NoProjection {
    fn led(&self, _: &JournalState, _: &[Arc<CommandRecord>]) {}

    fn apply(
        &self,
        state: &mut JournalState,
        seq: u64,
        records: &[Arc<CommandRecord>],
    ) -> Result<(), String> {
        state.apply(seq, records)
    }

    async fn starts(&self, _: &[JournalId]) -> anyhow::Result<HashMap<JournalId, Timestamp>> {
        Ok(HashMap::new())
    }
}

/// The dependencies of an engine of `eu`, on a platform of `eu` and `us`, with the database at `url`. There
/// is no registry: tests set the owner of each show ([`owned_by`]).
pub fn deps(url: &str, session: u64) -> Deps {
    let registry = RegistryClient::new(&["http://127.0.0.1:1".to_owned()], &Tls::plain()).unwrap();
    let view = registry.watch(CancellationToken::new());
    view.note_version(common::version::NEWEST);
    Deps {
        region: region("eu"),
        regions: vec![region("eu"), region("us")],
        pool: migrations::pool(url, 8).unwrap(),
        guard: Default::default(),
        view,
        registry,
        endpoints: Arc::new(|_| Vec::new()),
        tls: Tls::plain(),
        session: Session::fixed(session),
        caught_up: Default::default(),
        projection: Arc::new(NoProjection),
        metrics: Metrics::new(&prometheus::Registry::new()).unwrap(),
        stop: CancellationToken::new(),
    }
}

pub fn start_engine(url: &str, session: u64) -> Engine {
    Engine::start(deps(url, session))
}

/// A migrated database. `own_server`: on a server of its own, with durable commits, which the test may crash.
pub async fn database(own_server: bool) -> (TestPostgres, String) {
    let server = match own_server {
        true => tokio::task::spawn_blocking(TestPostgres::start).await.unwrap(),
        false => TestPostgres::shared(),
    };
    let url = server.create_migrated("region", Schema::Regional).await;
    (server, url)
}

pub fn owned_by(engine: &Engine, journal: impl Into<JournalId>, owner: &str, epoch: u64) {
    let replicas = vec![region("eu")];
    let record = JournalRecord {
        id: journal.into(),
        home: region("eu"),
        owner: region(owner),
        epoch,
        replicas,
        prior: Vec::new(),
    };
    engine.view.note(record);
}

/// A show of eight ordinary seats that starts tomorrow and is on sale.
pub async fn show(engine: &Engine) -> ShowId {
    show_with(engine, |_| {}).await
}

/// Such a show with changed facts.
pub async fn show_with(engine: &Engine, change: impl FnOnce(&mut Created)) -> ShowId {
    let (id, group) = new_show_with(change);
    owned_by(engine, id, "eu", 1);
    engine.leaders.create(id, group).await.unwrap();
    id
}

/// The id of a new show, and the group that creates it.
pub fn new_show() -> (ShowId, CommandRecord) {
    new_show_with(|_| {})
}

fn new_show_with(change: impl FnOnce(&mut Created)) -> (ShowId, CommandRecord) {
    let now = common::clock::now();
    let mut facts = facts();
    facts.starts_at = now + SignedDuration::from_hours(24);
    facts.on_sale_at = None;
    facts.rules.max_seats_per_customer = None;
    for seat in facts.rows.iter_mut().flat_map(|row| &mut row.seats) {
        seat.kind = SeatType::Standard;
    }
    change(&mut facts);
    let id = facts.show;
    let events = vec![Event::Created(Box::new(facts))];
    (id, CommandRecord::new(now, events))
}

pub fn reserve_seat(show: ShowId, seat: &str, key: Option<[u8; 16]>) -> CommandRequest<ShowCommand> {
    let command = ShowCommand::Reserve(Reserve {
        id: ReservationId::new(show, common::clock::now(), rand::random()),
        reference: "R".into(),
        customer: Some(UserId::new()),
        contact: None,
        details: None,
        selection: SeatSelection::Seats(vec![(seat.to_owned(), None)]),
        origin: None,
        by_staff: false,
        items: Vec::new(),
        or_for_guest: None,
    });
    CommandRequest {
        command,
        by: None,
        key: key.map(|id| Key { id, body: [1; 16] }),
        trace: None,
        from: None,
    }
}
