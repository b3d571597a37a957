//! Changes a running platform as a deployment tool would: replaces its program, starts a further region, and retires one.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use common::RegionName;
use common::tls::authority::Holder;
use raft::client::RegistryClient;
use rustix::process::Signal;

use super::parts::{Part, Place, Service};
use super::platform::{Inner, Platform, STOP_TIMEOUT, lock};
use super::{boot, files, prepare};

impl Platform {
    /// Sets the program of the services that start from now on.
    pub fn set_program(&self, program: &Path) -> anyhow::Result<()> {
        let program = prepare::program(program, &self.inner.folder, &self.inner.users)?;
        *lock(&self.inner.program) = program;
        Ok(())
    }

    /// Stops a service with SIGTERM, starts it again, and waits until it is ready.
    pub async fn restart(&self, place: &Place, service: Service) -> anyhow::Result<()> {
        let _operation = self.inner.operation.lock().await;
        let restarted = restart(&self.inner, place, service).await;
        self.inner.republish()?;
        restarted
    }

    /// Kills the processes of a region that was removed, and excludes it from later starts. Its data remain.
    pub async fn retire(&self, region: &RegionName) -> anyhow::Result<Vec<Part>> {
        let parts = self.kill(&Place::Region(region.clone()), None).await?;
        files::write_private(&self.inner.retirement_file(region), b"", None)?;
        self.inner.republish()?;
        Ok(parts)
    }
}

impl Inner {
    /// The regions that were started and are not retired.
    pub fn active_regions(&self) -> Vec<RegionName> {
        lock(&self.regions).iter().filter(|region| !self.retirement_file(region).exists()).cloned().collect()
    }

    pub fn is_spare(&self, region: &RegionName) -> bool {
        self.options.spare_regions.contains(region) && !lock(&self.regions).contains(region)
    }

    fn retirement_file(&self, region: &RegionName) -> PathBuf {
        self.folder.servers().join(format!("retired-{region}"))
    }
}

/// Does everything that precedes `marquee ctl add-region`.
pub(super) async fn start_spare(inner: &Arc<Inner>, region: &RegionName) -> anyhow::Result<Vec<Part>> {
    let others = inner.active_regions();
    let mut regions = lock(&inner.regions).clone();
    regions.push(region.clone());
    prepare::save_regions(&inner.folder, &regions)?;
    let voter = regions.len() as u64;
    *lock(&inner.regions) = regions;

    // These read the new region from their files.
    restart(inner, &Place::Global, Service::Global).await?;
    let mut urls = Vec::new();
    for other in others {
        urls.push(lock(&inner.ports).url(&format!("raft-{other}")));
        restart(inner, &Place::Region(other), Service::Raft).await?;
    }
    let registry = RegistryClient::new(&urls, &inner.authority.tls(&Holder::Regional(region.clone()))?)?;
    let parts = inner.selected(&Place::Region(region.clone()), None)?;
    let started = tokio::select! {
        started = boot::start_parts(inner, &parts) => started,
        never = admit(&registry, voter) => match never {},
    };
    inner.republish()?;
    started.map(|()| parts)
}

/// A new voter becomes ready only with its vote. The order is refused until the voter runs, and has no effect once it votes.
async fn admit(registry: &RegistryClient, voter: u64) -> std::convert::Infallible {
    loop {
        let _ = registry.admit_voter(voter).await;
        tokio::time::sleep(Duration::from_millis(500)).await;
    }
}

async fn restart(inner: &Arc<Inner>, place: &Place, service: Service) -> anyhow::Result<()> {
    let parts = inner.selected(place, Some(service))?;
    for process in inner.running(&parts).into_values() {
        process.stop(Signal::TERM, STOP_TIMEOUT).await;
    }
    boot::start_parts(inner, &parts).await
}
