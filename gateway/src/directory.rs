//! The services that the gateway can call: `global`, the regions, and the processes that each region has registered.
//! It also probes whether each region answers and measures the round trip.
//!
//! All gateways send a journal to the same process of the region that owns it (rendezvous hashing), so that this process
//! keeps leading the journal. That is an optimisation: the journal stays correct whichever process gets a request.

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use anyhow::Context;
use arc_swap::ArcSwap;
use axum::body::Body;
use common::config::one_or_list;
use common::http::REGION;
use common::rendezvous::{score, seed};
use common::timeouts::AdaptiveTimeout;
use common::{JournalId, Problem, RegionName};
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use http::uri::PathAndQuery;
use http::{HeaderMap, Method};
use raft::client::{PlatformRecord, RegionAddress, RegionState};
use tokio_util::sync::CancellationToken;

use crate::config::{Config, RegionConfig};
use crate::geolocation::Point;
use crate::global_processes::GlobalProcesses;
use crate::ownership::Ownership;
use crate::upstream::{CallError, Capacity, Client, OutgoingRequest, Upstream};
use crate::workers;

const PROBE_INTERVAL: Duration = Duration::from_secs(2);
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);
/// The longest timeout of a probe, for a region that is slow and not lost.
const PROBE_TIMEOUT_MAX: Duration = Duration::from_secs(8);
/// A single failed probe is not enough, because it may be a short disturbance.
const FAILED_PROBES_TO_BE_DOWN: u64 = 2;
/// The pause after a change of the registry's copy. A snapshot of a million journals is a million changes, none of which
/// matters here: only the processes and the states of the regions do.
const FOLLOW_PAUSE: Duration = Duration::from_millis(20);
/// How often regions can be added, or get new addresses, during the life of this process.
const SPARE_SLOTS: usize = 256;

pub struct Region {
    pub name: RegionName,
    pub display_name: String,
    pub gateway_url: String,
    pub location: Option<Point>,
    pub upstream: Arc<Upstream>,
    up: AtomicBool,
    /// Consecutive failed probes.
    failed_probes: AtomicU64,
    /// Microseconds; 0 until a probe succeeds.
    round_trip_us: AtomicU64,
    /// Whether the registry lists the region as down or draining.
    withdrawn: AtomicBool,
    /// Whether the registry lists it as down.
    down: AtomicBool,
    /// Whether it is down, and other regions own all its journals.
    vacated: AtomicBool,
    lacks_copies: AtomicBool,
    /// Whether the region was removed, or has a newer entry.
    retired: AtomicBool,
    tag: [u8; 2],
    config: RegionConfig,
}

impl Region {
    fn new(region: &RegionConfig, capacity: Capacity) -> anyhow::Result<Self> {
        Ok(Self {
            name: region.name.clone(),
            display_name: region.display_name.clone(),
            gateway_url: region.gateway_url.clone(),
            location: region.location(),
            upstream: Upstream::new(Some(region.name.clone()), &region.regional_url, capacity)?.into(),
            up: AtomicBool::new(false),
            failed_probes: AtomicU64::new(0),
            round_trip_us: AtomicU64::new(0),
            withdrawn: AtomicBool::new(false),
            down: AtomicBool::new(false),
            vacated: AtomicBool::new(false),
            lacks_copies: AtomicBool::new(false),
            retired: AtomicBool::new(false),
            tag: region.name.tag(),
            config: region.clone(),
        })
    }

    fn is_retired(&self) -> bool {
        self.retired.load(Ordering::Acquire)
    }

    pub fn is_up(&self) -> bool {
        self.up.load(Ordering::Relaxed)
    }

    /// Whether requests that could go to any region may be sent to this one. Until the first probes have failed,
    /// every region counts as healthy.
    pub fn is_healthy(&self) -> bool {
        self.failed_probes.load(Ordering::Relaxed) < FAILED_PROBES_TO_BE_DOWN
            && !self.withdrawn.load(Ordering::Relaxed)
    }

    /// Whether the registry lists the region as down.
    pub fn is_down(&self) -> bool {
        self.down.load(Ordering::Relaxed)
    }

    /// Whether it is down or does not answer this gateway. A draining region is not lost.
    pub fn is_lost(&self) -> bool {
        self.is_down() || self.failed_probes.load(Ordering::Relaxed) >= FAILED_PROBES_TO_BE_DOWN
    }

    /// Whether it is down and other regions own all its journals, so that lists of sales are complete without it.
    pub fn is_vacated(&self) -> bool {
        self.is_down() && self.vacated.load(Ordering::Relaxed)
    }

    /// Whether it does not replicate every journal, because it is still joining or has no voter.
    pub fn lacks_copies(&self) -> bool {
        self.lacks_copies.load(Ordering::Relaxed)
    }

    pub fn round_trip(&self) -> Option<Duration> {
        match self.round_trip_us.load(Ordering::Relaxed) {
            0 => None,
            us => Some(Duration::from_micros(us)),
        }
    }

    /// Records a probe's round trip, or `None` for a failed probe. Returns whether the region is up.
    fn record_probe(&self, round_trip: Option<Duration>) -> bool {
        match round_trip {
            Some(round_trip) => {
                self.failed_probes.store(0, Ordering::Relaxed);
                let measured = u64::try_from(round_trip.as_micros()).unwrap_or(u64::MAX).max(1);
                let known = self.round_trip_us.load(Ordering::Relaxed);
                // Lower values apply immediately and higher ones slowly: a busy moment does not make a region look
                // distant, and a longer network path is noticed within a minute.
                let next =
                    if known == 0 || measured < known { measured } else { known + (measured - known) / 16 };
                self.round_trip_us.store(next, Ordering::Relaxed);
            }
            None => {
                self.failed_probes.fetch_add(1, Ordering::Relaxed);
            }
        }
        round_trip.is_some()
            || (self.is_up() && self.failed_probes.load(Ordering::Relaxed) < FAILED_PROBES_TO_BE_DOWN)
    }
}

/// The processes of each region, each with the seed of its URL for the hashing.
type Processes = HashMap<RegionName, Vec<(u64, Arc<Upstream>)>>;

pub struct Directory {
    pub global: GlobalProcesses,
    /// The configured regions, then those from the registry. Slots are never emptied, so requests borrow them without a lock.
    slots: Vec<OnceLock<Region>>,
    own: usize,
    processes: ArcSwap<Processes>,
    capacity: Capacity,
}

impl Directory {
    pub fn new(config: &Config) -> anyhow::Result<Self> {
        let capacity = Capacity {
            requests: config.upstream.max_in_flight,
            workers: workers::count(config.server.workers),
        };
        let mut slots = Vec::new();
        for region in &config.regions {
            slots.push(OnceLock::from(Region::new(region, capacity)?));
        }
        slots.resize_with(config.regions.len() + SPARE_SLOTS, OnceLock::new);
        let own = config.regions.iter().position(|r| r.name == config.region);
        let own = own.context("`regions` does not contain the gateway's own region")?;
        let global = GlobalProcesses::new(&one_or_list(&config.global_url, &config.global_urls), capacity)?;
        Ok(Self { global, slots, own, processes: ArcSwap::default(), capacity })
    }

    pub fn regions(&self) -> impl Iterator<Item = &Region> {
        self.slots.iter().map_while(OnceLock::get).filter(|region| !region.is_retired())
    }

    pub fn own_region(&self) -> &Region {
        self.slots[self.own].get().expect("`new` fills the slots of the configured regions")
    }

    pub fn by_name(&self, name: &str) -> Option<&Region> {
        self.regions().find(|r| r.name.as_str() == name)
    }

    /// `tag` is the part of an id that identifies its home region.
    pub fn by_tag(&self, tag: [u8; 2]) -> Option<&Region> {
        self.regions().find(|region| region.tag == tag)
    }

    /// The region that the caller requests with `X-Region`: 422 `unknown-region` if it does not exist.
    pub fn requested_region(&self, headers: &HeaderMap) -> Result<Option<&Region>, Problem> {
        let Some(value) = headers.get(&REGION) else { return Ok(None) };
        match value.to_str().ok().and_then(|name| self.by_name(name.trim())) {
            Some(region) => Ok(Some(region)),
            None => Err(unknown_region("X-Region")),
        }
    }

    /// The region's process that serves the journal: the highest-ranked one whose circuit breaker is closed, except
    /// `avoid`, which has just failed. If there is none, the region's own address.
    pub fn process_for(
        &self,
        region: &Region,
        journal: JournalId,
        avoid: Option<&Arc<Upstream>>,
    ) -> Arc<Upstream> {
        let processes = self.processes.load();
        let candidates = processes.get(&region.name).map(Vec::as_slice).unwrap_or_default();
        let best = candidates
            .iter()
            .filter(|(_, process)| !avoid.is_some_and(|avoid| Arc::ptr_eq(avoid, process)))
            .filter(|(_, process)| !process.breaker.is_open())
            .max_by_key(|(seed, _)| score(journal, *seed));
        best.map_or_else(|| region.upstream.clone(), |(_, process)| process.clone())
    }

    /// Updates the processes and the state of each region whenever the registry's copy changes, until `stop`.
    pub async fn follow(&self, ownership: &Ownership, stop: CancellationToken) {
        let mut changes = ownership.changes();
        let (mut known, mut known_platform) = (Vec::<(RegionName, String)>::new(), PlatformRecord::default());
        loop {
            let platform = ownership.platform();
            if platform != known_platform {
                self.set_regions(&platform);
                // The processes of a new region have had sessions before it was added.
                self.set_processes(&known);
                known_platform = platform;
            }
            let sessions: Vec<(RegionName, String)> =
                ownership.sessions().into_iter().map(|s| (s.region, s.http_url)).collect();
            if sessions != known {
                self.set_processes(&sessions);
                known = sessions;
            }
            for region in self.regions() {
                let state = ownership.state(&region.name);
                let withdrawn = matches!(state, Some(RegionState::Down | RegionState::Draining));
                region.withdrawn.store(withdrawn, Ordering::Relaxed);
                region.down.store(state == Some(RegionState::Down), Ordering::Relaxed);
            }
            tokio::select! {
                () = stop.cancelled() => return,
                changed = changes.changed() => if changed.is_err() { return },
            }
            tokio::time::sleep(FOLLOW_PAUSE).await;
        }
    }

    /// Updates [`Region::is_vacated`]. It scans the journals only while a region that is down still owns some.
    pub fn find_vacated(&self, ownership: &Ownership) {
        for region in self.regions() {
            let is_vacated = region.is_vacated() || region.is_down() && ownership.owns_nothing(&region.name);
            region.vacated.store(is_vacated, Ordering::Relaxed);
        }
    }

    /// Updates [`Region::lacks_copies`].
    pub fn count_copies(&self, ownership: &Ownership) {
        for region in self.regions() {
            region.lacks_copies.store(ownership.lacks_copies(&region.name), Ordering::Relaxed);
        }
    }

    /// Applies the registry's additions and removals. The gateway's own region always stays as configured.
    fn set_regions(&self, platform: &PlatformRecord) {
        let own = &self.own_region().name;
        for address in platform.added.iter().filter(|address| address.name != *own) {
            if let Err(error) = self.add(&config_of(address.clone())) {
                tracing::error!(error = format!("{error:#}"), region = %address.name, "cannot add a region");
            }
        }
        for region in self.regions().filter(|r| r.name != *own && platform.removed.contains(&r.name)) {
            region.retired.store(true, Ordering::Release);
        }
    }

    fn add(&self, config: &RegionConfig) -> anyhow::Result<()> {
        let old = self.by_name(config.name.as_str());
        if old.is_some_and(|old| old.config == *config) {
            return Ok(());
        }
        let region = Region::new(config, self.capacity)?;
        let free = self.slots.iter().find(|slot| slot.get().is_none());
        free.context("too many changes of regions; restart this gateway")?.get_or_init(|| region);
        if let Some(old) = old {
            old.retired.store(true, Ordering::Release);
        }
        Ok(())
    }

    fn set_processes(&self, sessions: &[(RegionName, String)]) {
        let old = self.processes.load();
        let mut processes = Processes::new();
        for (name, url) in sessions {
            let Some(region) = self.by_name(name.as_str()) else { continue };
            let new = match Upstream::new(Some(name.clone()), url, self.capacity) {
                Ok(new) => new,
                Err(error) => {
                    tracing::warn!(
                        error = format!("{error:#}"),
                        region = %name,
                        "ignoring a process that registered an invalid URL"
                    );
                    continue;
                }
            };
            // A process that is already known keeps its connections, circuit breaker and queue.
            let known = old.get(name).into_iter().flatten().map(|(_, process)| process);
            let same = known.chain([&region.upstream]).find(|u| u.authority == new.authority).cloned();
            let process = same.unwrap_or_else(|| Arc::new(new));
            processes.entry(name.clone()).or_default().push((seed(url), process));
        }
        self.processes.store(Arc::new(processes));
    }

    /// Closes the connections to all services that have been idle for too long.
    pub fn close_idle_connections(&self) {
        let processes = self.processes.load();
        let registered = processes.values().flatten().map(|(_, process)| process);
        let regions = self.regions().map(|region| &region.upstream);
        for upstream in regions.chain(registered).chain(self.global.all()) {
            upstream.connections.close_idle();
        }
    }

    /// Probes every region's service periodically, until `stop`.
    pub async fn probe(&self, client: &Client, stop: CancellationToken) {
        let (mut probes, mut next_slot) = (FuturesUnordered::new(), 0_usize);
        loop {
            while let Some(region) = self.slots.get(next_slot).and_then(OnceLock::get) {
                probes.push(probe_region(region, client));
                next_slot += 1;
            }
            tokio::select! {
                () = stop.cancelled() => return,
                Some(()) = probes.next() => {}
                () = tokio::time::sleep(PROBE_INTERVAL) => {}
            }
        }
    }
}

fn config_of(address: RegionAddress) -> RegionConfig {
    let RegionAddress { name, display_name, gateway_url, regional_url, latitude, longitude } = address;
    RegionConfig { name, display_name, gateway_url, regional_url, latitude, longitude }
}

/// 422 for a region that does not exist. `field` is the parameter or header that names it.
pub fn unknown_region(field: &str) -> Problem {
    Problem::unprocessable("unknown-region", "there is no region of that name; see /v1/regions")
        .field(field, "is not the name of a region")
}

async fn probe_region(region: &Region, client: &Client) {
    let request =
        OutgoingRequest::new(Method::HEAD, PathAndQuery::from_static("/openapi.json"), HeaderMap::new());
    let timeout = AdaptiveTimeout::new(PROBE_TIMEOUT, PROBE_TIMEOUT_MAX);
    while !region.is_retired() {
        let (started, limit) = (Instant::now(), timeout.current());
        let deadline = tokio::time::Instant::now() + limit;
        let response = client.probe(&region.upstream, &request, Body::empty(), deadline).await;
        let up = region.record_probe(response.is_ok().then(|| started.elapsed()));
        match response {
            Ok(_) => timeout.record_response(started.elapsed()),
            // Only once the region counts as down, so that its loss is detected as early as possible.
            Err(CallError::TimedOut) if !up => timeout.record_timeout(limit),
            Err(_) => {}
        }
        if region.up.swap(up, Ordering::Relaxed) != up {
            tracing::info!(region = %region.name, up, "the availability of a region's service changed");
        }
        let metrics = client.metrics();
        metrics.region_up.with_label_values(&[region.name.as_str()]).set(up.into());
        if let Some(round_trip) = region.round_trip() {
            metrics.round_trip.with_label_values(&[region.name.as_str()]).set(round_trip.as_secs_f64());
        }
        if up {
            common::solo::pause(PROBE_INTERVAL).await;
        } else {
            tokio::time::sleep(PROBE_INTERVAL).await;
        }
    }
    // A series that was never set cannot be removed.
    let _ = client.metrics().region_up.remove_label_values(&[region.name.as_str()]);
    let _ = client.metrics().round_trip.remove_label_values(&[region.name.as_str()]);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address(name: &str, url: &str) -> RegionAddress {
        RegionAddress {
            name: name.parse().unwrap(),
            display_name: String::new(),
            gateway_url: url.to_owned(),
            regional_url: url.to_owned(),
            latitude: None,
            longitude: None,
        }
    }

    #[test]
    fn the_registry_adds_replaces_and_removes_configured_regions() {
        let regions = ["eu", "us", "ap"].map(|name| config_of(address(name, "http://old"))).to_vec();
        let (region, global_url) = (regions[0].name.clone(), "http://global".to_owned());
        let directory = Directory::new(&Config { region, regions, global_url, ..Config::default() }).unwrap();
        let added = vec![address("sa", "http://new"), address("us", "http://new")];
        let removed = vec!["ap".parse().unwrap()];
        let platform = PlatformRecord { added, removed, ..PlatformRecord::default() };
        directory.set_regions(&platform);
        let listed: Vec<_> = directory.regions().map(|r| (r.name.as_str(), r.gateway_url.as_str())).collect();
        assert_eq!(listed, [("eu", "http://old"), ("sa", "http://new"), ("us", "http://new")]);
        assert!(directory.by_tag(platform.added[0].name.tag()).is_some());
        assert!(directory.by_tag(platform.removed[0].tag()).is_none());
    }

    #[test]
    fn journals_are_spread_evenly_and_only_those_of_a_removed_process_move() {
        let seeds: Vec<u64> = (1..=5).map(|n| seed(&format!("http://10.0.0.{n}:8080"))).collect();
        let region: RegionName = "eu".parse().unwrap();
        let journals: Vec<JournalId> =
            (0..20_000).map(|_| JournalId::from(common::ShowId::new(&region))).collect();
        let best = |journal: JournalId, seeds: &[u64]| {
            seeds.iter().copied().max_by_key(|s| score(journal, *s)).unwrap()
        };
        for seed in &seeds {
            let share = journals.iter().filter(|journal| best(**journal, &seeds) == *seed).count();
            assert!((3_600..=4_400).contains(&share), "{share} of 20000");
        }
        for journal in journals {
            let (before, after) = (best(journal, &seeds), best(journal, &seeds[1..]));
            assert!(after == before || before == seeds[0]);
        }
    }

    #[test]
    fn the_round_trip_follows_the_best_recent_probe() {
        let capacity = Capacity { requests: 1, workers: 1 };
        let region = Region::new(&config_of(address("eu", "http://a")), capacity).unwrap();
        assert!(region.is_healthy() && region.round_trip().is_none());
        let ms = Duration::from_millis;
        for round_trip in [40, 10, 500, 12] {
            assert!(region.record_probe(Some(ms(round_trip))));
        }
        let known = region.round_trip().unwrap();
        assert!((ms(10)..ms(41)).contains(&known), "{known:?}");
        for n in 1..=3 {
            region.record_probe(None);
            assert_eq!(region.is_healthy(), n < FAILED_PROBES_TO_BE_DOWN);
        }
    }
}
