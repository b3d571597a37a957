//! Generates load: begins commands at a fixed rate, regardless of outstanding responses, up to a limit. Customers
//! arrive as [strangers](stranger). Then they reserve, pay, cancel and read seat maps, through the gateway of their own
//! region or of another. A command of unknown outcome is repeated under the same idempotency key, as clients should do.

mod stranger;

use std::collections::VecDeque;
use std::sync::atomic::{AtomicU32, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use common::JournalId;
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};
use reqwest::StatusCode;
use serde_json::{Value, json};
use tokio::time::{Instant, MissedTickBehavior};
use tokio_util::sync::CancellationToken;

use crate::bank::{self, Bank};
use crate::record::{Attempt, Kind, Outcome, Record, digest, lock};
use crate::setup::Setup;
use stranger::Guest;

/// The maximum number of commands without a response.
const UNDER_WAY: usize = 400;
/// The timeout of a customer's request, longer than that of any gateway.
const PATIENCE: Duration = Duration::from_secs(12);
/// The pause before a command of unknown outcome is repeated.
const AGAIN_AFTER: Duration = Duration::from_millis(1500);
/// The percentage of commands for the most popular show.
const HOT: u32 = 30;
const TICK: Duration = Duration::from_millis(20);
/// One stranger arrives for so many commands.
const COMMANDS_PER_VISIT: f64 = 40.0;
/// How many of the latest guests send the random commands.
const CUSTOMERS: usize = 100;
/// After this time a guest's reservations are left alone, well before the access token expires.
const STAY: Duration = Duration::from_secs(300);

pub struct Load {
    pub stage: Setup,
    pub record: Record,
    http: reqwest::Client,
    bank: Bank,
    /// The latest guests, the newest last.
    customers: Mutex<VecDeque<Arc<Guest>>>,
    rng: Mutex<StdRng>,
    held: Mutex<Vec<Held>>,
    unknown: Mutex<Vec<PendingCommand>>,
    next: AtomicU64,
    under_way: AtomicUsize,
    /// Commands that were skipped because too many had no response yet.
    pub left_out: AtomicU32,
}

/// A customer's reservation.
#[derive(Clone, Debug)]
struct Held {
    show: JournalId,
    id: String,
    customer: Arc<Guest>,
    paid: bool,
}

/// A command. It is repeated unchanged until its outcome is known.
#[derive(Clone, Debug)]
struct PendingCommand {
    kind: Kind,
    show: JournalId,
    customer: Arc<Guest>,
    path: String,
    body: Value,
    key: String,
    reservation: Option<Held>,
    attempted_at: Duration,
}

impl Load {
    pub fn new(stage: Setup, seed: u64) -> anyhow::Result<Arc<Self>> {
        let http =
            common::https::client().timeout(PATIENCE).connect_timeout(Duration::from_secs(2)).build()?;
        Ok(Arc::new(Self {
            customers: Mutex::default(),
            bank: Bank::new(http.clone(), stage.provider.clone()),
            stage,
            record: Record::new(),
            http,
            rng: Mutex::new(StdRng::seed_from_u64(seed)),
            held: Mutex::default(),
            unknown: Mutex::default(),
            next: AtomicU64::new(0),
            under_way: AtomicUsize::new(0),
            left_out: AtomicU32::new(0),
        }))
    }

    pub fn http(&self) -> &reqwest::Client {
        &self.http
    }

    /// The number of commands without a response, and of commands to be repeated because their outcome is unknown.
    pub fn waiting(&self) -> (usize, usize) {
        (self.under_way.load(Ordering::Relaxed), lock(&self.unknown).len())
    }

    /// Begins commands at this rate until `stop` is cancelled.
    pub async fn generate(self: Arc<Self>, rate: u32, stop: CancellationToken) {
        let mut ticks = tokio::time::interval(TICK);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        let (began, mut begun, mut visits) = (Instant::now(), 0_u64, 0_usize);
        // Also at a low rate, each cinema has a visit every second or two.
        let visits_per_sec = (f64::from(rate) / COMMANDS_PER_VISIT).max(2.0);
        let mut next_visit = began;
        loop {
            tokio::select! {
                () = stop.cancelled() => return,
                _ = ticks.tick() => {}
            }
            let due = (began.elapsed().as_secs_f64() * f64::from(rate)) as u64;
            // Commands missed during a pause of this process are not made up for, to avoid a burst.
            let now = (due - begun).min(u64::from(rate) / 5 + 1);
            begun = due;
            for _ in 0..now {
                self.begin();
            }
            if Instant::now() >= next_visit {
                next_visit = Instant::now() + Duration::from_secs_f64(1.0 / visits_per_sec);
                // Even if too many commands are open: a visit that is skipped would hide an outage.
                let load = self.clone();
                self.spawn(async move {
                    load.visit(visits).await;
                });
                visits += 1;
            }
        }
    }

    fn begin(self: &Arc<Self>) {
        if self.under_way.load(Ordering::Relaxed) >= UNDER_WAY {
            self.left_out.fetch_add(1, Ordering::Relaxed);
            return;
        }
        if let Some(command) = self.command_to_retry().or_else(|| self.new_command()) {
            let load = self.clone();
            self.spawn(async move { load.send_request(command, None).await });
        }
    }

    /// Begins a reservation for this show through this gateway, in addition to the random commands.
    pub fn probe(self: &Arc<Self>, show: JournalId, gateway: usize) {
        let mut rng = lock(&self.rng);
        let Some(customer) = self.customer(&mut rng) else { return };
        let command = PendingCommand {
            kind: Kind::Reserve,
            show,
            customer,
            path: format!("/v1/shows/{show}/reservations"),
            body: seats(&mut rng),
            key: format!("probe-{}", self.next.fetch_add(1, Ordering::Relaxed)),
            reservation: None,
            attempted_at: Duration::ZERO,
        };
        let load = self.clone();
        self.spawn(async move { load.send_request(command, Some(gateway)).await });
    }

    fn spawn(self: &Arc<Self>, work: impl Future<Output = ()> + Send + 'static) {
        self.under_way.fetch_add(1, Ordering::Relaxed);
        let load = self.clone();
        tokio::spawn(async move {
            work.await;
            load.under_way.fetch_sub(1, Ordering::Relaxed);
        });
    }

    /// A command whose outcome has been unknown for long enough to repeat it.
    fn command_to_retry(&self) -> Option<PendingCommand> {
        let mut unknown = lock(&self.unknown);
        let ripe =
            unknown.iter().position(|command| command.attempted_at + AGAIN_AFTER <= self.record.now())?;
        Some(unknown.swap_remove(ripe))
    }

    /// `None` until the first stranger has a session.
    fn customer(&self, rng: &mut StdRng) -> Option<Arc<Guest>> {
        let customers = lock(&self.customers);
        customers.get(rng.random_range(0..customers.len().max(1))).cloned()
    }

    fn admit(&self, guest: Arc<Guest>) {
        let mut customers = lock(&self.customers);
        if customers.len() == CUSTOMERS {
            customers.pop_front();
        }
        customers.push_back(guest);
    }

    fn new_command(&self) -> Option<PendingCommand> {
        let mut rng = lock(&self.rng);
        let no = self.next.fetch_add(1, Ordering::Relaxed);
        let kind = match rng.random_range(0..100) {
            0..50 => Kind::Reserve,
            50..72 => Kind::Pay,
            72..92 => Kind::Cancel,
            _ => Kind::ReadSeats,
        };
        let reservation = match kind {
            Kind::Pay => self.take_held(&mut rng, false),
            Kind::Cancel => self.take_held(&mut rng, true),
            _ => None,
        };
        let key = format!("chaos-{no}");
        let (kind, show, customer, path, body) = match (kind, &reservation) {
            (Kind::Pay, Some(held)) => {
                let body = if rng.random_range(0..10) == 0 {
                    json!({"method": "gift_card", "token": self.stage.gift_cards[&held.show]})
                } else {
                    json!({"method": "card", "token": bank::token(&mut rng)})
                };
                (
                    kind,
                    held.show,
                    held.customer.clone(),
                    format!("/v1/reservations/{}/payments", held.id),
                    body,
                )
            }
            (Kind::Cancel, Some(held)) => (
                kind,
                held.show,
                held.customer.clone(),
                format!("/v1/reservations/{}/cancel", held.id),
                json!({}),
            ),
            _ => {
                let kind = if kind == Kind::ReadSeats { Kind::ReadSeats } else { Kind::Reserve };
                let shows = &self.stage.shows;
                let hot = rng.random_range(0..100) < HOT;
                let show = if hot { shows[0] } else { shows[rng.random_range(1..shows.len())] };
                let customer = self.customer(&mut rng)?;
                match kind {
                    Kind::ReadSeats => (kind, show, customer, format!("/v1/shows/{show}/seats"), Value::Null),
                    _ => (kind, show, customer, format!("/v1/shows/{show}/reservations"), seats(&mut rng)),
                }
            }
        };
        Some(PendingCommand {
            kind,
            show,
            customer,
            path,
            body,
            key,
            reservation,
            attempted_at: Duration::ZERO,
        })
    }

    /// Takes a reservation that no other command is using.
    fn take_held(&self, rng: &mut StdRng, paid_too: bool) -> Option<Held> {
        let mut held = lock(&self.held);
        if held.is_empty() {
            return None;
        }
        let from = rng.random_range(0..held.len());
        let no = (from..held.len()).chain(0..from).find(|no| paid_too || !held[*no].paid)?;
        Some(held.swap_remove(no)).filter(|held| held.customer.arrived_at + STAY > self.record.now())
    }

    async fn send_request(&self, mut command: PendingCommand, gateway: Option<usize>) {
        if let Some(outcome) = self.attempt(&mut command, gateway).await {
            self.settle(command, &outcome);
        }
    }

    /// Sends the command once and records the attempt. `None`: the customer has left at the bank's page.
    async fn attempt(&self, command: &mut PendingCommand, gateway: Option<usize>) -> Option<Outcome> {
        let gateways = self.stage.gateways.len();
        // Most commands go to the gateway of the customer's region, repeated ones to any gateway.
        let repeat = command.attempted_at != Duration::ZERO;
        let gateway = gateway.unwrap_or_else(|| {
            let mut rng = lock(&self.rng);
            if repeat || rng.random_range(0..5) == 0 {
                rng.random_range(0..gateways)
            } else {
                command.customer.gateway
            }
        });
        let url = format!("{}{}", self.stage.gateways[gateway], command.path);
        let token = &command.customer.token;
        let request = match command.kind {
            Kind::ReadSeats => self.http.get(url).bearer_auth(token),
            _ => {
                let key = command.key.as_str();
                self.http.post(url).bearer_auth(token).header("idempotency-key", key).json(&command.body)
            }
        };
        let start = self.record.now();
        let mut action_url = None;
        let outcome = outcome(command.kind, request.send().await, &mut action_url).await;
        let end = self.record.now();
        let keyed = command.kind != Kind::ReadSeats;
        let attempt = Attempt {
            client: u32::try_from(command.customer.no).unwrap_or(u32::MAX),
            show: command.show,
            key: keyed.then(|| digest(&command.customer.id, &command.key)),
            kind: command.kind,
            gateway,
            start,
            end,
            outcome: outcome.clone(),
        };
        self.record.add(attempt);
        command.attempted_at = end;
        if let Some(url) = action_url {
            let choice = lock(&self.rng).random_range(0..3);
            if choice == 0 {
                // No further command uses the reservation, so that the payment reaches its deadline.
                self.bank.abandon(url);
                return None;
            }
            self.bank.decide(&url, choice == 1).await;
        }
        Some(outcome)
    }

    fn settle(&self, command: PendingCommand, outcome: &Outcome) {
        let (kind, show, customer) = (command.kind, command.show, command.customer.clone());
        match (kind, outcome) {
            (Kind::ReadSeats, _) => {}
            (_, Outcome::Unknown { .. }) => lock(&self.unknown).push(command),
            (Kind::Reserve, Outcome::Ok { id, .. }) => {
                lock(&self.held).push(Held { show, id: id.clone(), customer, paid: false });
            }
            (Kind::Pay, Outcome::Ok { status, .. }) => {
                let paid = status == "completed";
                lock(&self.held).extend(command.reservation.map(|held| Held { paid, ..held }));
            }
            (Kind::Reserve | Kind::Pay | Kind::Cancel, _) => {}
        }
    }

    /// Repeats all commands of unknown outcome until every outcome is known or the time is over. Returns the number
    /// of outcomes that are still unknown.
    pub async fn settle_all(&self, within: Duration) -> usize {
        let deadline = Instant::now() + within;
        while self.under_way.load(Ordering::Relaxed) > 0 && Instant::now() < deadline {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        loop {
            let open = std::mem::take(&mut *lock(&self.unknown));
            if open.is_empty() || Instant::now() >= deadline {
                self.bank.confirm_abandoned().await;
                return open.len();
            }
            futures::future::join_all(open.into_iter().map(|command| self.send_request(command, None))).await;
            tokio::time::sleep(Duration::from_millis(300)).await;
        }
    }
}

/// Most customers request the best free seats. Some request particular seats, for which they compete.
fn seats(rng: &mut StdRng) -> Value {
    if rng.random_range(0..3) > 0 {
        return json!({"best": {"count": rng.random_range(1..=2), "category": "adult"}});
    }
    let row = char::from(b'A' + rng.random_range(0..26));
    let first = rng.random_range(1..40);
    let seat = |number: u32| json!({"seat": format!("{row}{number}"), "category": "adult"});
    json!({"seats": [seat(first), seat(first + 1)]})
}

async fn outcome(
    kind: Kind,
    answer: Result<reqwest::Response, reqwest::Error>,
    action_url: &mut Option<String>,
) -> Outcome {
    let unknown = |why: &str| Outcome::Unknown { why: why.to_owned() };
    let answer = match answer {
        Ok(answer) => answer,
        Err(error) if error.is_timeout() => return unknown("no response in time"),
        Err(error) if error.is_connect() => return unknown("no connection"),
        Err(_) => return unknown("the connection broke"),
    };
    let (status, headers) = (answer.status(), answer.headers().clone());
    let Ok(bytes) = answer.bytes().await else { return unknown("incomplete response") };
    // No check reads a seat map, and parsing them took a seventh of a slow machine from the platform.
    let is_seat_map = kind == Kind::ReadSeats && status.is_success();
    let body = if is_seat_map { Value::Null } else { serde_json::from_slice(&bytes).unwrap_or_default() };
    *action_url = body["action"]["url"].as_str().map(str::to_owned);
    let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
    let done = |id: &Value, status: &Value| Outcome::Ok {
        epoch: header("x-show-epoch").and_then(|epoch| epoch.parse().ok()).unwrap_or(0),
        id: id.as_str().unwrap_or_default().to_owned(),
        status: status.as_str().unwrap_or_default().to_owned(),
        replayed: header("idempotent-replayed") == Some("true"),
    };
    let code = body["code"].as_str().unwrap_or_default();
    match status {
        status if status.is_success() => done(&body["id"], &body["status"]),
        StatusCode::PAYMENT_REQUIRED if kind == Kind::Pay => done(&body["payment_id"], &json!("failed")),
        // Another request with the same key is being processed, so the outcome is not known yet.
        StatusCode::CONFLICT if code == "idempotency-key-in-flight" => unknown(code),
        StatusCode::CONFLICT | StatusCode::NOT_FOUND | StatusCode::UNPROCESSABLE_ENTITY => {
            Outcome::Refused { code: code.to_owned() }
        }
        StatusCode::TOO_MANY_REQUESTS if code == "too-many-declines" => {
            Outcome::Refused { code: code.to_owned() }
        }
        other => unknown(&format!("{} {code}", other.as_u16())),
    }
}
