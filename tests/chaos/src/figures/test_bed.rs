//! What all measurements use: a thousand shows, some customers, the registry and the regions' databases; and common
//! steps, such as moving shows to a region, restarting a region and waiting until the machine is idle.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, RwLock};
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use common::tls::Certificates;
use common::{JournalId, RegionName};
use futures::{StreamExt, TryStreamExt, stream};
use marquee::api::Api;
use marquee::launcher::{Place, Platform, Sites};
use raft::client::{RegionState, RegistryClient, RegistryError, RegistryView};
use regional_tools::verify::Store;
use reqwest::StatusCode;
use serde_json::{Value, json};
use tokio_util::sync::{CancellationToken, DropGuard};
use uuid::Uuid;

use super::HOT;
use crate::journals;
use crate::namespaces::Places;
use crate::places::REGIONS;
use crate::setup::{self, Customer};

const CUSTOMERS: usize = 16;
const PARALLEL: usize = 64;
/// The number of concurrent registrations. Each takes two round trips through the network.
const REGISTERING: usize = 512;
const PATIENCE: Duration = Duration::from_secs(180);
const POLL: Duration = Duration::from_millis(20);
/// The highest CPU usage at which the machine counts as idle.
const AT_REST: f64 = 0.15;

pub struct TestBed {
    pub platform: Platform,
    pub sites: Sites,
    /// One for each region.
    pub gateways: Vec<String>,
    pub stores: Vec<Store>,
    /// The shows that customers request, with a hundred seats each.
    pub shows: Vec<JournalId>,
    pub registry: RegistryClient,
    pub view: RegistryView,
    pub http: reqwest::Client,
    movie: String,
    customers: Vec<Customer>,
    tokens: RwLock<Vec<String>>,
    next: AtomicUsize,
    _stops: DropGuard,
}

pub fn region(place: usize) -> RegionName {
    REGIONS[place].parse().expect("a region's name")
}

/// The result of a customer's request.
pub struct RequestOutcome {
    pub ok: bool,
    /// The problem's code, or the reason why there was no response.
    pub why: String,
    pub id: String,
}

impl TestBed {
    pub async fn prepare(platform: &Platform, places: &Places) -> anyhow::Result<Self> {
        let run = platform.run();
        let gateways: Vec<String> = REGIONS.iter().map(|region| run.gateways[*region].clone()).collect();
        let admin = signed_in(platform, &gateways[0]).await?;
        let movie = setup::film(&admin).await?;
        let http = common::https::client().timeout(Duration::from_secs(12)).build()?;
        let (registry, stop) = (registry(platform, &admin).await?, CancellationToken::new());
        let view = registry.watch(stop.clone());
        view.synced().await;
        let apis: Vec<Api> = gateways.iter().map(|gateway| Api::new(gateway)).collect::<Result<_, _>>()?;
        let customers = stream::iter(0..CUSTOMERS).map(|no| setup::customer(&apis[no % apis.len()], no));
        let customers: Vec<Customer> = customers.buffer_unordered(4).try_collect().await?;
        let mut bed = Self {
            platform: platform.clone(),
            sites: places.sites.clone(),
            stores: journals::stores(&run)?,
            shows: Vec::new(),
            registry,
            view,
            http,
            movie,
            tokens: RwLock::new(customers.iter().map(|customer| customer.token.clone()).collect()),
            customers,
            next: AtomicUsize::new(0),
            gateways,
            _stops: stop.drop_guard(),
        };
        bed.shows = bed.make_shows(0, HOT, (10, 10)).await?;
        crate::progress::print_progress(&format!("created {HOT} shows"));
        Ok(bed)
    }

    /// Creates this many shows in a new hall of a region, with the given numbers of rows and seats per row.
    pub async fn make_shows(
        &self,
        place: usize,
        count: usize,
        (rows, seats): (u32, u32),
    ) -> anyhow::Result<Vec<JournalId>> {
        let admin = signed_in(&self.platform, &self.gateways[place]).await?;
        shows(&admin, place, &self.movie, count, (rows, seats)).await
    }

    /// Registers shows without selling them. Their homes are spread over the regions.
    pub async fn register(&self, count: usize) -> anyhow::Result<()> {
        let began = Instant::now();
        let homes: Vec<RegionName> = (0..REGIONS.len()).map(region).collect();
        let made =
            stream::iter(0..count).map(|no| {
                let home = homes[no % homes.len()].clone();
                async move {
                    self.registry.create_journal(common::ShowId::new(&home).into(), &home).await.map(drop)
                }
            });
        made.buffer_unordered(REGISTERING).try_collect::<()>().await?;
        crate::progress::print_progress(&format!(
            "registered {count} additional shows after {:.0} s",
            began.elapsed().as_secs_f64()
        ));
        Ok(())
    }

    /// Sends a customer's request to a region's gateway, with an idempotency key.
    pub async fn send_request(
        &self,
        place: usize,
        customer: usize,
        path: &str,
        body: &Value,
        key: &str,
    ) -> RequestOutcome {
        let url = format!("{}{path}", self.gateways[place]);
        let token = self.token(customer);
        let request = self.http.post(url).bearer_auth(token).header("idempotency-key", key).json(body);
        let failed = |why: String| RequestOutcome { ok: false, why, id: String::new() };
        let answer = match request.send().await {
            Ok(answer) => answer,
            Err(error) if error.is_timeout() => return failed("no response in time".into()),
            Err(_) => return failed("no connection".into()),
        };
        let status: StatusCode = answer.status();
        let Ok(body) = answer.json::<Value>().await else { return failed("incomplete response".into()) };
        if status.is_success() {
            return RequestOutcome {
                ok: true,
                why: String::new(),
                id: body["id"].as_str().unwrap_or_default().into(),
            };
        }
        failed(format!("{} {}", status.as_u16(), body["code"].as_str().unwrap_or_default()))
    }

    pub fn token(&self, customer: usize) -> String {
        self.tokens.read().map(|tokens| tokens[customer % tokens.len()].clone()).unwrap_or_default()
    }

    /// Reserves any free seat of a show.
    pub async fn reserve(&self, place: usize, customer: usize, show: JournalId, key: &str) -> RequestOutcome {
        let body = json!({"best": {"count": 1, "category": "adult"}});
        self.send_request(place, customer, &format!("/v1/shows/{show}/reservations"), &body, key).await
    }

    /// A new idempotency key.
    pub fn key(&self) -> String {
        format!("figures-{}", self.next.fetch_add(1, Ordering::Relaxed))
    }

    /// Renews the customers' access tokens, which are valid for ten minutes.
    pub async fn sign_in_again(&self) -> anyhow::Result<()> {
        let (api, mut fresh) = (Api::new(&self.gateways[0])?, Vec::new());
        for customer in &self.customers {
            let api = api.signed_in(&customer.name, &customer.password).await?;
            fresh.push(api.token().context("no token")?.to_owned());
        }
        *self.tokens.write().map_err(|_| anyhow::anyhow!("the lock on the tokens is poisoned"))? = fresh;
        Ok(())
    }

    /// Reserves one seat of each show, so that their owner has them in memory.
    pub async fn warm(&self, place: usize) -> anyhow::Result<()> {
        let response = stream::iter(self.shows.iter().enumerate()).map(async |(no, show)| {
            let response = self.reserve(place, no, *show, &self.key()).await;
            ensure!(response.ok, "cannot reserve a seat of {show}: {}", response.why);
            Ok(())
        });
        response.buffer_unordered(PARALLEL).try_collect().await
    }

    /// Moves all requested shows to a region and waits until it leads them. Shows that it owns already are moved too,
    /// so that the registry does not return them to their home meanwhile.
    pub async fn give_all_to(&self, place: usize) -> anyhow::Result<()> {
        let to = region(place);
        let moved = stream::iter(self.shows.iter().copied()).map(async |show| {
            loop {
                let record =
                    self.registry.get_journal(show).await?.context("a show that is not registered")?;
                match self.registry.move_journal(show, &to, record.epoch).await {
                    // The registry moved the show meanwhile. Try again.
                    Err(RegistryError::Refused(why)) if why.code == "epoch-passed" => {}
                    moved => return anyhow::Ok((show, moved?.epoch)),
                }
            }
        });
        let epochs: Vec<(JournalId, u64)> = moved.buffer_unordered(PARALLEL).try_collect().await?;
        self.led(place, &epochs).await
    }

    /// Waits until the region's store has an entry of each show with the given epoch. The leader's first entry has
    /// that epoch.
    pub async fn led(&self, place: usize, epochs: &[(JournalId, u64)]) -> anyhow::Result<()> {
        let ids: Vec<Uuid> = epochs.iter().map(|(show, _)| show.0).collect();
        let wanted: Vec<i64> = epochs.iter().map(|(_, epoch)| epoch.cast_signed()).collect();
        let select = "SELECT count(*) FROM show_head h JOIN unnest($1::uuid[], $2::bigint[]) AS w (id, epoch)
                          ON h.show_id = w.id AND h.accepted_epoch >= w.epoch";
        let deadline = Instant::now() + PATIENCE;
        loop {
            let led: i64 =
                self.stores[place].pool.get().await?.query_one(select, &[&ids, &wanted]).await?.get(0);
            if usize::try_from(led) == Ok(epochs.len()) {
                return Ok(());
            }
            ensure!(
                Instant::now() < deadline,
                "{} leads only {led} of {} shows",
                REGIONS[place],
                epochs.len()
            );
            tokio::time::sleep(POLL).await;
        }
    }

    /// Kills all processes of a region with SIGKILL, and returns the time at which it began.
    pub async fn lose(&self, place: usize) -> anyhow::Result<Instant> {
        let began = Instant::now();
        self.platform.kill(&Place::Region(region(place)), None).await?;
        Ok(began)
    }

    /// Restarts a region and waits until the registry lists it as up.
    pub async fn bring_back(&self, place: usize) -> anyhow::Result<()> {
        self.platform.start_part(&Place::Region(region(place)), None).await?;
        let (name, deadline) = (region(place), Instant::now() + PATIENCE);
        while !self.view.regions().iter().any(|r| r.name == name && r.state == RegionState::Up) {
            ensure!(Instant::now() < deadline, "{name} did not come up again");
            tokio::time::sleep(POLL).await;
        }
        Ok(())
    }

    /// Waits until the machine is almost idle.
    pub async fn rest(&self) -> anyhow::Result<()> {
        let deadline = Instant::now() + PATIENCE;
        let (mut before, mut quiet) = (busy()?, 0);
        while quiet < 2 && Instant::now() < deadline {
            tokio::time::sleep(Duration::from_millis(700)).await;
            let now = busy()?;
            let (busy, all) = (now.0 - before.0, now.1 - before.1);
            quiet = if busy < AT_REST * all { quiet + 1 } else { 0 };
            before = now;
        }
        ensure!(quiet == 2, "the machine did not become idle within {PATIENCE:?}");
        Ok(())
    }
}

/// The machine's busy CPU time and its total CPU time so far.
fn busy() -> anyhow::Result<(f64, f64)> {
    let text = std::fs::read_to_string("/proc/stat")?;
    let first = text.lines().next().context("an empty /proc/stat")?;
    let times: Vec<f64> = first.split_whitespace().skip(1).filter_map(|time| time.parse().ok()).collect();
    ensure!(times.len() > 4, "unexpected format of /proc/stat");
    let all: f64 = times.iter().sum();
    // The columns for idle time and for waiting for a disk.
    Ok((all - times[3] - times[4], all))
}

pub async fn signed_in(platform: &Platform, gateway: &str) -> anyhow::Result<Api> {
    let run = platform.run();
    let account = run.account("admin").context("run.json names no admin")?;
    Ok(Api::new(gateway)?.signed_in(&account.username, &account.password).await?)
}

/// Creates shows in a new hall, with the given numbers of rows and seats per row.
pub async fn shows(
    admin: &Api,
    place: usize,
    movie: &str,
    count: usize,
    (rows, seats): (u32, u32),
) -> anyhow::Result<Vec<JournalId>> {
    let cinema = setup::cinema(admin, place, movie).await?;
    let grid = json!({"name": "Hall", "grid": {"rows": rows, "seats": seats}});
    let hall = Arc::new(setup::id(&admin.post(&format!("/v1/cinemas/{cinema}/halls"), &grid).await?)?);
    let count = u32::try_from(count)?;
    let made = stream::iter(0..count).map(|no| {
        let hall = hall.clone();
        async move { setup::show(admin, &hall, movie, no).await }
    });
    made.buffer_unordered(PARALLEL / 4).try_collect().await
}

/// A client of the registry with the certificate of the first region's process.
async fn registry(platform: &Platform, admin: &Api) -> anyhow::Result<RegistryClient> {
    let folder = platform.data().join("servers").join(format!("regional-{}", REGIONS[0]));
    let file = |name: &str| folder.join(name);
    let certificates =
        Certificates { ca_file: file("ca.pem"), cert_file: file("cert.pem"), key_file: file("key.pem") };
    let cluster = admin.get("/v1/cluster").await?;
    let members = cluster["registry"]["members"].as_array().context("a cluster without voters")?;
    let urls: Vec<String> = members.iter().filter_map(|m| m["url"].as_str().map(str::to_owned)).collect();
    RegistryClient::new(&urls, &certificates.load()?)
}
