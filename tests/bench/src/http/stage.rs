//! What benchmarks over HTTP need: a cinema with halls and shows, customers with tokens, and the addresses of the
//! first region's processes.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use common::clock;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::SignedDuration;
use marquee::api::{Api, Failure};
use marquee::launcher::{Progress, Run};
use serde_json::{Value, json};

use crate::purchase::sign_up;

/// The number of accounts among which a benchmark spreads its bookings.
pub const CUSTOMERS: usize = 64;
/// The highest limit that a show can have. A few customers hold whole halls without paying.
const MAX_SEATS_PER_CUSTOMER: u32 = 1_000;
const SEATS_A_ROW: u32 = 50;
const PARALLEL: usize = 16;
/// The time between the starts of two shows in a hall.
const EVERY: SignedDuration = SignedDuration::from_hours(4);
const FEED_PATIENCE: Duration = Duration::from_secs(30);

pub struct Stage {
    pub run: Run,
    pub admin: Api,
    pub region: String,
    pub gateway: SocketAddr,
    pub regional: SocketAddr,
    /// The configuration files of the running processes.
    pub gateway_config: PathBuf,
    pub raft_config: PathBuf,
    pub regional_config: PathBuf,
    pub gateway_pid: u32,
    pub regional_pid: u32,
    pub tokens: Vec<String>,
    pub cinema: String,
    movie: String,
}

impl Stage {
    /// Uses the platform that runs in `data`. Creates this many customers and signs them in.
    pub async fn open(data: &Path, customers: usize, progress: &Progress) -> anyhow::Result<Self> {
        let run = Run::read(data)?;
        let (region, gateway) = run.gateways.iter().next().context("the platform has no gateway")?;
        let (region, api) = (region.clone(), Api::new(gateway)?);
        let account = run.account("admin").context("run.json names no admin")?;
        let admin = api.signed_in(&account.username, &account.password).await?;
        let tokens = sign_up(&api, customers, progress).await?;
        let tokens = tokens.iter().filter_map(|api| api.token().map(str::to_owned)).collect();
        let config = |service: &str| data.join("servers").join(format!("{service}-{region}/config.toml"));
        let (gateway_config, regional_config) = (config("gateway"), config("regional"));
        let pid = |service: &str| {
            let process = run.processes.iter().find(|p| p.name == service && p.region == region);
            process.map(|process| process.pid).with_context(|| format!("no {service} process runs"))
        };
        Ok(Self {
            gateway: listens(&gateway_config)?,
            regional: listens(&regional_config)?,
            gateway_config,
            raft_config: config("raft"),
            regional_config,
            gateway_pid: pid("gateway")?,
            regional_pid: pid("regional")?,
            cinema: cinema(&admin).await?,
            movie: movie(&admin).await?,
            tokens,
            admin,
            region,
            run,
        })
    }

    /// Creates a cinema without halls, and returns its id.
    pub async fn another_cinema(&self) -> anyhow::Result<String> {
        cinema(&self.admin).await
    }

    /// Creates `count` shows in a new hall of `seats` seats. They are on sale immediately.
    pub async fn shows(&self, seats: u32, count: usize, progress: &Progress) -> anyhow::Result<Vec<String>> {
        let (rows, rest) = (seats / SEATS_A_ROW, seats % SEATS_A_ROW);
        anyhow::ensure!(rest == 0, "whole rows of {SEATS_A_ROW} seats only");
        let row = |row: u32| {
            let seat = |n: u32| json!({"number": n + 1, "type": "standard", "x": n, "y": row});
            json!({"row": row_name(row), "seats": (0..SEATS_A_ROW).map(seat).collect::<Vec<_>>()})
        };
        let name = format!("{seats} seats, {:08x}", rand::random::<u32>());
        let hall = json!({"name": name, "rows": (0..rows).map(row).collect::<Vec<_>>()});
        let hall = id_of(&self.admin.post(&format!("/v1/cinemas/{}/halls", self.cinema), &hall).await?)?;
        let first = clock::now() + SignedDuration::from_hours(48);
        progress.message(&format!("creating {count} shows"));
        let bodies = (0..count).map(|n| {
            let starts_at = first + EVERY * i32::try_from(n).unwrap_or(i32::MAX);
            json!({
                "hall_id": hall, "movie_id": self.movie, "starts_at": starts_at,
                "max_seats_per_customer": MAX_SEATS_PER_CUSTOMER,
                "prices": [{"seat_type": "standard", "category": "adult", "amount": 1000}],
            })
        });
        let made = stream::iter(bodies).map(|body| async move { self.admin.post("/v1/shows", &body).await });
        let made: Vec<Value> = made.buffered(PARALLEL).try_collect().await.context("cannot create shows")?;
        made.iter().map(id_of).collect()
    }
}

/// How many customers can reserve a whole hall in turns. One more than fit exactly, because refused turns make the shares uneven.
pub fn customers_to_fill(seats: u32) -> usize {
    seats.div_ceil(MAX_SEATS_PER_CUSTOMER) as usize + 1
}

/// The name of a seat in these halls, by its number.
pub fn seat_name(seat: u32) -> String {
    format!("{}{}", row_name(seat / SEATS_A_ROW), seat % SEATS_A_ROW + 1)
}

fn row_name(row: u32) -> String {
    let letter = |n: u32| char::from(b'A' + (n % 26) as u8);
    if row < 26 { letter(row).to_string() } else { format!("{}{}", letter(row / 26 - 1), letter(row)) }
}

/// Reads the listening address from a process's configuration.
fn listens(config: &Path) -> anyhow::Result<SocketAddr> {
    let text = std::fs::read_to_string(config).with_context(|| {
        format!("cannot read {}: only the user who started the platform can measure it", config.display())
    })?;
    let value = text.lines().find_map(|line| line.strip_prefix("listen = "));
    Ok(value.context("no address in the configuration")?.trim_matches('"').parse()?)
}

async fn cinema(admin: &Api) -> anyhow::Result<String> {
    let cinema = json!({
        "name": format!("Bench {:08x}", rand::random::<u32>()), "address": "1 Bench Street",
        "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "currency": "EUR",
    });
    id_of(&admin.post("/v1/cinemas", &cinema).await?)
}

/// Any film that the region knows. If there is none, creates one.
async fn movie(admin: &Api) -> anyhow::Result<String> {
    let known = async || {
        let list = admin.get("/v1/movies?limit=1").await?;
        Ok::<_, Failure>(list["items"][0]["id"].as_str().map(str::to_owned))
    };
    if let Some(known) = known().await? {
        return Ok(known);
    }
    let film = json!({"title": "A film", "release_date": "2026-01-01", "runtime_min": 100});
    admin.post("/v1/movies", &film).await?;
    let deadline = Instant::now() + FEED_PATIENCE;
    while Instant::now() < deadline {
        if let Some(known) = known().await? {
            return Ok(known);
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    bail!("the region did not receive the new film within {FEED_PATIENCE:?}")
}

fn id_of(answer: &Value) -> anyhow::Result<String> {
    answer["id"].as_str().map(str::to_owned).with_context(|| format!("a response without an id: {answer}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seat_labels_are_unique() {
        let names: std::collections::BTreeSet<String> = (0..5_000).map(seat_name).collect();
        assert_eq!(names.len(), 5_000);
        assert!(
            names.contains("A1") && names.contains("Z50") && names.contains("AA1") && names.contains("CV50")
        );
    }
}
