//! What the load needs: cinemas, halls and twenty shows, one of which is much more popular than the others. All
//! of it is created through the public API.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use anyhow::{Context, bail, ensure};
use common::{JournalId, clock};
use futures::{StreamExt, stream};
use jiff::{SignedDuration, Timestamp};
use marquee::api::Api;
use marquee::launcher::Run;
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::places::REGIONS;

pub const SHOWS: usize = 20;
const PATIENCE: Duration = Duration::from_secs(30);

/// Where all cinemas are.
pub const PLACE: (f64, f64) = (50.0, 8.0);

/// A customer with an account.
#[derive(Clone)]
pub struct Customer {
    pub name: String,
    pub password: String,
    pub token: String,
}

/// Sends requests with an operator's permissions. A run takes longer than an access token is valid, so it signs in
/// again after a 401.
#[derive(Clone)]
pub struct Operator {
    name: String,
    password: String,
    gateways: Vec<String>,
    token: Arc<Mutex<String>>,
}

impl Operator {
    pub async fn get(&self, http: &reqwest::Client, url: &str) -> Option<Value> {
        let send_request = async || {
            let token = self.token().clone();
            http.get(url).bearer_auth(token).send().await.ok()
        };
        let mut answer = send_request().await?;
        if answer.status() == StatusCode::UNAUTHORIZED {
            self.sign_in().await;
            answer = send_request().await?;
        }
        answer.json().await.ok()
    }

    async fn sign_in(&self) {
        for gateway in &self.gateways {
            let Ok(api) = Api::new(gateway) else { continue };
            if let Ok(api) = api.without_retries().signed_in(&self.name, &self.password).await
                && let Some(token) = api.token()
            {
                token.clone_into(&mut self.token());
                return;
            }
        }
    }

    fn token(&self) -> MutexGuard<'_, String> {
        self.token.lock().expect("no code panics while holding it")
    }
}

pub struct Setup {
    /// One for each region.
    pub gateways: Vec<String>,
    /// The first one is the popular show.
    pub shows: Vec<JournalId>,
    /// For each show, the code of its cinema's gift card.
    pub gift_cards: BTreeMap<JournalId, String>,
    pub operator: Operator,
    /// The URL of the payment provider.
    pub provider: String,
}

impl Setup {
    pub async fn build(run: &Run) -> anyhow::Result<Self> {
        let gateways: Vec<String> = REGIONS.iter().map(|region| run.gateways[*region].clone()).collect();
        let account = run.account("admin").context("run.json names no admin")?;
        let admin = Api::new(&gateways[0])?.signed_in(&account.username, &account.password).await?;
        let movie = film(&admin).await?;
        let (mut shows, mut gift_cards) = (Vec::new(), BTreeMap::new());
        for (place, gateway) in gateways.iter().enumerate() {
            let api = admin.at(gateway);
            let cinema = cinema(&api, place, &movie).await?;
            if place > 0 {
                add_terms(&api, &cinema, place == 1).await?;
            }
            let code = gift_card(&api, &cinema).await?;
            for show in region_shows(&api, place, &cinema, &movie).await? {
                shows.push(show);
                gift_cards.insert(show, code.clone());
            }
        }
        ensure!(shows.len() == SHOWS, "{} shows were made", shows.len());
        let token = admin.token().context("the admin has no token")?.to_owned();
        let operator = Operator {
            name: account.username.clone(),
            password: account.password.clone(),
            gateways: gateways.clone(),
            token: Arc::new(Mutex::new(token)),
        };
        Ok(Self { gateways, shows, gift_cards, operator, provider: run.provider.url.clone() })
    }

    /// The names of the regions that own the shows now, as the region `place` reports them.
    pub async fn owners(&self, http: &reqwest::Client, place: usize) -> BTreeMap<JournalId, String> {
        let send_request = |show: JournalId| async move {
            let url = format!("{}/v1/shows/{show}/ownership", self.gateways[place]);
            let answer = self.operator.get(http, &url).await?;
            Some((show, answer["owner"].as_str()?.to_owned()))
        };
        stream::iter(self.shows.iter().copied())
            .map(send_request)
            .buffer_unordered(8)
            .filter_map(async |o| o)
            .collect()
            .await
    }
}

/// Creates a film for all shows.
pub async fn film(admin: &Api) -> anyhow::Result<String> {
    let film = json!({"title": "A film", "release_date": "2026-01-01", "runtime_min": 100});
    id(&admin.post("/v1/movies", &film).await?)
}

pub fn cinema_name(place: usize) -> String {
    format!("Cinema {}", REGIONS[place])
}

/// Creates a cinema in a region, after the region has received the film.
pub async fn cinema(api: &Api, place: usize, movie: &str) -> anyhow::Result<String> {
    let cinema = json!({
        "name": cinema_name(place), "address": "1 Test Street", "latitude": PLACE.0, "longitude": PLACE.1,
        "time_zone": "Europe/Berlin", "currency": "EUR",
    });
    let deadline = Instant::now() + PATIENCE;
    // The film reaches the region through the feed.
    while api.get(&format!("/v1/movies/{movie}")).await.is_err() {
        if Instant::now() > deadline {
            bail!("{} has not received the film", REGIONS[place]);
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    id(&api.post("/v1/cinemas", &cinema).await?)
}

/// Adds tax and a fee that cancellations do not refund.
async fn add_terms(api: &Api, cinema: &str, prices_exclude_tax: bool) -> anyhow::Result<()> {
    let fee = json!({
        "code": "booking", "label": "Booking fee", "amount": {"amount": 55, "currency": "EUR"}, "per": "ticket",
        "channels": ["online"], "refundable": false, "tax_ppm": 190_000,
    });
    let terms = json!({"prices_exclude_tax": prices_exclude_tax, "ticket_tax_ppm": 88_750, "fees": [fee]});
    let card = json!({"currency": "EUR", "rules": [], "terms": terms});
    api.put(&format!("/v1/cinemas/{cinema}/price-card"), &card).await?;
    Ok(())
}

/// Returns the code of a new card. Its balance lasts for hours, because the codes of empty cards are throttled.
async fn gift_card(api: &Api, cinema: &str) -> anyhow::Result<String> {
    let amount = 100_000_000;
    api.put(&format!("/v1/cinemas/{cinema}/till"), &json!({"cash": "on", "max_gift_card": amount})).await?;
    let card = json!({"amount": amount, "paid_with": "invoice"});
    let card = api.post(&format!("/v1/cinemas/{cinema}/gift-cards"), &card).await?;
    card["code"].as_str().map(str::to_owned).context("a gift card without a code")
}

async fn region_shows(api: &Api, place: usize, cinema: &str, movie: &str) -> anyhow::Result<Vec<JournalId>> {
    let mut shows = Vec::new();
    for hall in 0..2 {
        // The first region's first hall is larger and has only the popular show.
        let (rows, seats, count) = match (place, hall) {
            (0, 0) => (26, 50, 1),
            (_, 0) => (26, 40, 3),
            (0, _) => (26, 40, 5),
            _ => (26, 40, 4),
        };
        let grid = json!({"name": format!("Hall {hall}"), "grid": {"rows": rows, "seats": seats}});
        let hall = id(&api.post(&format!("/v1/cinemas/{cinema}/halls"), &grid).await?)?;
        for no in 0..count {
            shows.push(show(api, &hall, movie, no).await?);
        }
    }
    Ok(shows)
}

/// Creates show number `no` of a hall. The shows start four hours apart.
pub async fn show(api: &Api, hall: &str, movie: &str, no: u32) -> anyhow::Result<JournalId> {
    let at = clock::now() + SignedDuration::from_hours(48 + 4 * i64::from(no));
    let body = json!({
        "hall_id": hall, "movie_id": movie, "starts_at": Timestamp::from_second(at.as_second())?,
        "prices": [{"seat_type": "standard", "category": "adult", "amount": 1000}],
    });
    let show = id(&api.post("/v1/shows", &body).await?)?;
    show.parse().map_err(|_| anyhow::anyhow!("{show} is not a show's id"))
}

pub async fn customer(api: &Api, no: usize) -> anyhow::Result<Customer> {
    let (username, password) = (format!("guest{no}"), format!("a film a day, {no}"));
    let body = json!({
        "email": format!("{username}@example.org"), "username": username, "name": "Guest", "password": password,
    });
    api.post("/v1/auth/signup", &body).await?;
    let api = api.signed_in(&username, &password).await?;
    let token = api.token().context("no token")?.to_owned();
    Ok(Customer { name: username, password, token })
}

pub fn id(answer: &Value) -> anyhow::Result<String> {
    answer["id"].as_str().map(str::to_owned).with_context(|| format!("a response without an id: {answer}"))
}
