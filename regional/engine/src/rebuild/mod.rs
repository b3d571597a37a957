//! Detects a registry that was lost or went back in time, and rebuilds it from the regions' stores.
//!
//! Invariants: a process opens no session in a registry that lacks something of what its store has seen, and uses no
//! session number twice. A rebuild gives every journal an epoch above all earlier ones, so its next leader replaces one that
//! still runs as after a move. It records its floor in the stores first and in the registry last, so one that was
//! interrupted is detected like the loss itself.

mod evidence;
mod plan;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::Context;
use common::tasks::Task;
use common::{JournalId, RegionName};
use deadpool_postgres::{Object, Pool};
use raft::client::{Rebuild, RegistryClient};

use self::evidence::{Evidence, Highest, SeenHead};
use self::plan::{Plan, Witness};
use crate::Engine;
use crate::halts::Halt;
use crate::session::Announced;

/// How often the store's copy of the registry is compared and updated.
const CHECK_EVERY: Duration = Duration::from_secs(2);
/// The advisory lock that lets one process of a region rebuild at a time.
const LOCK: i64 = 0x6d71_7265_6275_696c;

/// The registry lacks what the text names.
#[derive(Debug, thiserror::Error)]
#[error("the registry lacks {0}, which this region's database has seen")]
pub struct Behind(String);

/// Opens a session whose number no ballot has yet. Fails with [`Behind`] while the registry must be rebuilt.
pub async fn open_session(
    registry: &RegistryClient,
    announced: &Announced,
    pool: &Pool,
) -> anyhow::Result<u64> {
    let evidence = Evidence::read(pool).await?;
    if let Some(lacking) =
        registry.inventory(&[]).await?.and_then(|inventory| evidence.lacking_in(&inventory))
    {
        return Err(Behind(lacking).into());
    }
    let no = announced.open(registry).await?;
    // The registry may have been replaced since the inventory, or be too old to give one.
    if no <= evidence.session || !evidence::use_session(pool, no).await? {
        return Err(Behind(format!("session {}", no.max(evidence.session))).into());
    }
    Ok(no)
}

/// A journal that the registry lacks, or knows only in an earlier epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unregistered {
    pub journal: JournalId,
    pub epoch_in_store: u64,
    /// 0: the registry lacks the journal.
    pub epoch_in_registry: u64,
}

/// The first `limit` such journals of a store. `None`: the voters run an older release, which cannot tell.
pub async fn unregistered(
    pool: &Pool,
    registry: &RegistryClient,
    limit: usize,
) -> anyhow::Result<Option<Vec<Unregistered>>> {
    let (mut found, mut after) = (Vec::new(), None);
    while found.len() < limit {
        let heads = evidence::heads(pool, after).await?;
        let journals: Vec<JournalId> = heads.iter().map(|(journal, _)| *journal).collect();
        let Some(last) = journals.last() else { break };
        after = Some(*last);
        let Some(inventory) = registry.inventory(&journals).await? else { return Ok(None) };
        for ((journal, head), epoch_in_registry) in heads.into_iter().zip(inventory.epochs) {
            if epoch_in_registry < head.epoch {
                found.push(Unregistered { journal, epoch_in_store: head.epoch, epoch_in_registry });
            }
        }
    }
    found.truncate(limit);
    Ok(Some(found))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rebuilt {
    pub journals: usize,
    /// The epoch of all of them.
    pub epoch: u64,
}

/// Rebuilds the registry from `stores`, which must be a majority of the regions: the `configured` ones, with the changes
/// that the stores know. It can be repeated, and harms no registry that lacks nothing.
pub async fn rebuild(
    stores: &[(RegionName, Pool)],
    configured: &[RegionName],
    registry: &RegistryClient,
) -> anyhow::Result<Rebuilt> {
    let plan = begin(stores, configured, registry).await?;
    let step = || Rebuild { floor: plan.floor, ..Rebuild::default() };
    let (mut count, mut after) = (0, None);
    loop {
        let mut heads = BTreeMap::<JournalId, BTreeMap<RegionName, SeenHead>>::new();
        for (region, pool) in stores {
            for (journal, head) in evidence::heads(pool, after).await? {
                heads.entry(journal).or_default().insert(region.clone(), head);
            }
        }
        // Later journals may have further heads on the next page of a store.
        let journals: Vec<_> = heads
            .iter()
            .take(Rebuild::JOURNALS_MAX)
            .map(|(journal, of)| plan.journal(*journal, of))
            .collect();
        let Some(last) = journals.last() else { break };
        (count, after) = (count + journals.len(), Some(last.id));
        registry.rebuild(Rebuild { journals, ..step() }).await?;
    }
    registry.rebuild(Rebuild { is_last: true, ..step() }).await?;
    Ok(Rebuilt { journals: count, epoch: plan.floor })
}

/// Chooses the floor, records it in the stores, and restores the platform's version and regions.
async fn begin(
    stores: &[(RegionName, Pool)],
    configured: &[RegionName],
    registry: &RegistryClient,
) -> anyhow::Result<Plan> {
    let mut witnesses = Vec::new();
    for (region, pool) in stores {
        let read = async { anyhow::Ok((Evidence::read(pool).await?, Highest::read(pool).await?)) };
        let (evidence, highest) =
            read.await.with_context(|| format!("cannot read the database of `{region}`"))?;
        witnesses.push(Witness { region: region.clone(), evidence, highest });
    }
    let inventory =
        registry.inventory(&[]).await?.context("the voters run an older release; upgrade them first")?;
    // If the stores come from a backup, only the clock is certain to be past the numbers that were used after it.
    let now_ms = common::clock::now().as_millisecond().unsigned_abs();
    let plan = Plan::new(configured, &witnesses, now_ms.max(inventory.last_session + 1))
        .map_err(anyhow::Error::msg)?;
    // An empty store stays empty, so that it counts for no majority in a further attempt.
    for ((_, pool), _) in stores.iter().zip(&witnesses).filter(|(_, witness)| witness.has_data()) {
        evidence::use_session(pool, plan.floor).await?;
    }
    let (platform, regions) = (Some(plan.platform.clone()), plan.regions.values().cloned().collect());
    registry.rebuild(Rebuild { floor: plan.floor, platform, regions, ..Rebuild::default() }).await?;
    Ok(plan)
}

/// Compares the registry with one region's store.
pub struct Checker {
    pub region: RegionName,
    pub configured: Vec<RegionName>,
    pub pool: Pool,
    pub registry: RegistryClient,
}

impl Checker {
    /// Returns what the registry lacks; but on a platform of one region, rebuilds it instead. `with_journals` compares every
    /// head, too.
    pub async fn check(&self, with_journals: bool) -> anyhow::Result<Option<Behind>> {
        let Some(behind) = self.compare(with_journals).await? else { return Ok(None) };
        if !self.is_alone().await? {
            return Ok(Some(behind));
        }
        // The lock ends with the connection, which therefore never returns to the pool.
        let lock = Object::take(self.pool.get().await?);
        if !lock.query_one("SELECT pg_try_advisory_lock($1)", &[&LOCK]).await?.get::<_, bool>(0) {
            return Ok(Some(behind));
        }
        if self.compare(true).await?.is_some() {
            let stores = [(self.region.clone(), self.pool.clone())];
            let Rebuilt { journals, epoch } = rebuild(&stores, &self.configured, &self.registry).await?;
            tracing::warn!(%behind, journals, epoch, "rebuilt the registry from the journals");
        }
        Ok(None)
    }

    /// Keeps the store's copy current and [`Halt::RegistryBehind`] true to the facts, until the engine stops.
    pub async fn run(self, engine: Engine) {
        let compared = AtomicU64::new(0);
        let pass = || async {
            let (snapshots, was_behind) = (engine.view.snapshots(), engine.halts.has(Halt::RegistryBehind));
            let behind = self.check(was_behind || snapshots != compared.load(Ordering::Relaxed)).await?;
            compared.store(snapshots, Ordering::Relaxed);
            if let Some(behind) = behind.as_ref().filter(|_| !was_behind) {
                tracing::error!(%behind, "the registry must be rebuilt");
            }
            engine.halts.set(Halt::RegistryBehind, behind.is_some());
            Ok(())
        };
        Task::every("registry_copy", CHECK_EVERY).run(&engine.stop, pass).await;
    }

    async fn compare(&self, with_journals: bool) -> anyhow::Result<Option<Behind>> {
        let evidence = Evidence::read(&self.pool).await?;
        let Some(inventory) = self.registry.inventory(&[]).await? else { return Ok(None) };
        if let Some(lacking) = evidence.lacking_in(&inventory) {
            return Ok(Some(Behind(lacking)));
        }
        if with_journals
            && let Some(found) = unregistered(&self.pool, &self.registry, 1).await?
            && let Some(Unregistered { journal, epoch_in_store, .. }) = found.first()
        {
            return Ok(Some(Behind(format!("epoch {epoch_in_store} of {journal}"))));
        }
        // Before the first session the registry has no version yet.
        if inventory.last_session > 0 {
            evidence.update(&self.pool, inventory).await?;
        }
        Ok(None)
    }

    async fn is_alone(&self) -> anyhow::Result<bool> {
        let known = Evidence::read(&self.pool).await?.copy.unwrap_or_default().regions;
        let mut names = self.configured.iter().chain(known.iter().map(|region| &region.name));
        Ok(names.all(|name| *name == self.region))
    }
}
