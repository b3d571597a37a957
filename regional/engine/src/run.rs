//! The background tasks of a region's replicas: the replication server for other regions, and the recovery of a
//! store that lost its latest entries; and the admission of a process to the registry.

use std::sync::Arc;
use std::time::Duration;

use deadpool_postgres::Pool;
use raft::client::{HeartbeatReport, RegistryClient, RegistryError};
use tonic::transport::server::TcpIncoming;

use crate::forwarding::Handler;
use crate::replica_store::{recovery, server};
use crate::session::Announced;
use crate::session::guard::{Guard, Lost, StoreMark};
use crate::{Engine, compare, rebuild};

/// The timeout of the first heartbeat. Without its response the process would have to open another session.
const BEAT: Duration = Duration::from_secs(10);
/// The pause between two attempts to report a lost store to the registry.
const PAUSE: Duration = Duration::from_millis(300);

/// Binds the replication port; `listen` is `ip:port`.
pub fn bind(listen: &str) -> anyhow::Result<TcpIncoming> {
    let incoming = TcpIncoming::bind(listen.parse()?);
    Ok(incoming.map_err(|error| anyhow::anyhow!("{listen}: {error}"))?.with_nodelay(Some(true)))
}

/// Opens a session, if the store's position is not lower than the highest one reported to the registry. Otherwise
/// reports the store as lost: the registry begins a new incarnation of it, which ends the session, and the caller
/// must retry. Fails with [`rebuild::Behind`] if it is the registry that went back in time.
pub async fn admit(
    registry: &RegistryClient,
    announced: &Announced,
    guard: &Guard,
    pool: &Pool,
) -> anyhow::Result<u64> {
    // A process whose store cannot be read must not open a session.
    guard.check(pool, None).await?;
    let session = rebuild::open_session(registry, announced, pool).await?;
    // This heartbeat reports no position: the store's must be compared with the registry's first.
    let report = HeartbeatReport { healthy: false, caught_up: false };
    let reply = registry.send_heartbeat(session, &announced.region, report, None, BEAT).await?;
    if let Err(error) = guard.check(pool, reply.highest.map(StoreMark::from)).await {
        anyhow::ensure!(guard.lost().is_some(), error);
        registry.report_lost_store(&announced.region, reply.incarnation).await?;
        guard.begin_anew();
        anyhow::bail!("{error:#}; the registry has begun a new incarnation of the store");
    }
    guard.set_incarnation(reply.incarnation);
    Ok(session)
}

/// Returns when the store went back in time and the registry has recorded the loss.
pub async fn until_lost(registry: &RegistryClient, engine: &Engine) -> Lost {
    let guard = engine.replicas.guard();
    let lost = guard.until_lost().await;
    // The journals led here were decided on entries that the store has lost.
    engine.leaders.stop_leading();
    loop {
        match registry.report_lost_store(&engine.region, guard.incarnation()).await {
            Ok(_) => return lost,
            Err(RegistryError::Refused(why)) => {
                // Another process of the region has reported the loss already.
                tracing::info!(?why, "the registry has already recorded the store's loss");
                return lost;
            }
            Err(error) => tracing::error!(%error, %lost, "cannot report the store's loss yet"),
        }
        tokio::time::sleep(PAUSE).await;
    }
}

/// Starts the replication server and the recovery, which run until the process stops.
pub fn start(engine: &Engine, incoming: TcpIncoming, handler: Option<Arc<dyn Handler>>) {
    let (region, view, guard) = (engine.region.clone(), engine.view.clone(), engine.replicas.guard().clone());
    let served = server::Deps {
        region: region.clone(),
        regions: engine.regions.clone(),
        session: engine.session.clone(),
        store: engine.replicas.clone(),
        pool: engine.pool.clone(),
        incarnation: Arc::new(move || view.incarnation(&region).max(guard.incarnation())),
        tls: engine.tls.clone(),
        caught_up: engine.caught_up.clone(),
        stop: engine.stop.clone(),
    };
    tokio::spawn(async move {
        if let Err(error) = server::serve(incoming, served, handler).await {
            tracing::error!(%error, "the replication server failed");
        }
    });
    let (view, registry) = (engine.view.clone(), engine.registry.clone());
    let guard = engine.replicas.guard().clone();
    let records = recovery::ByRegistry { region: engine.region.clone(), view, registry, guard };
    tokio::spawn(recovery::run(recovery::Deps {
        region: engine.region.clone(),
        session: engine.session.clone(),
        store: engine.replicas.clone(),
        pool: engine.pool.clone(),
        records: Arc::new(records),
        tls: engine.tls.clone(),
        caught_up: engine.caught_up.clone(),
        halts: engine.halts.clone(),
        stop: engine.stop.clone(),
    }));
}

/// Starts the comparison of journals with other regions, which runs until the process stops.
pub fn compare(engine: &Engine, targets: compare::Targets) {
    tokio::spawn(compare::run(compare::Deps {
        region: engine.region.clone(),
        session: engine.session.clone(),
        store: engine.store.clone(),
        view: engine.view.clone(),
        leaders: engine.leaders.clone(),
        targets,
        tls: engine.tls.clone(),
        stop: engine.stop.clone(),
    }));
}
