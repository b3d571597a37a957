//! A stranger's visit: with no token and no id, find the cinema and its programme, look at the seats, open a guest's session,
//! reserve and pay. The first step without a definite response ends the visit.

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, anyhow, bail, ensure};
use common::JournalId;
use data_encoding::BASE64URL_NOPAD;
use rand::Rng;
use reqwest::{RequestBuilder, StatusCode};
use serde_json::{Value, json};

use super::{Held, Load, PendingCommand};
use crate::places::REGIONS;
use crate::record::{Kind, Outcome, Visit, lock};
use crate::setup::{PLACE, cinema_name};

/// The first of the strangers' addresses. They are private, so the limits of seats per address do not apply.
const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(172, 16, 0, 0);
/// The number of the first visit after the load, above those of any run.
const LATE_VISITS: usize = 1 << 30;
/// How often a step before the purchase is sent while it gets a 503, and the pause between.
const TRIES: u32 = 3;
const PAUSE: Duration = Duration::from_millis(500);

#[derive(Debug)]
pub struct Guest {
    /// The number of the visit.
    pub no: usize,
    /// The id as in journals.
    pub id: String,
    pub token: String,
    pub gateway: usize,
    pub arrived_at: Duration,
}

impl Load {
    /// Sends strangers until one has bought in each cinema through each gateway. Returns false if the time is over.
    pub async fn visit_all(&self, within: Duration) -> bool {
        let (pairs, deadline) = (REGIONS.len() * self.stage.gateways.len(), self.record.now() + within);
        let visits = (0..pairs).map(|pair| async move {
            let mut no = LATE_VISITS + pair;
            while !self.visit(no).await {
                if self.record.now() > deadline {
                    return false;
                }
                no += pairs;
                tokio::time::sleep(PAUSE).await;
            }
            true
        });
        futures::future::join_all(visits).await.into_iter().all(|has_bought| has_bought)
    }

    /// Visits take the cinemas in turn, and for each cinema the gateways. Returns whether this one is complete.
    pub(super) async fn visit(&self, no: usize) -> bool {
        let (place, gateway) = (no % REGIONS.len(), no / REGIONS.len() % self.stage.gateways.len());
        let start = self.record.now();
        let visit = async {
            let show = self.find_show(place, &self.stage.gateways[gateway]).await?;
            let guest = self.open_session(no, gateway).await?;
            self.admit(guest.clone());
            self.buy(guest, show).await
        };
        let failure = visit.await.err().map(|error| format!("a stranger, {error:#}"));
        let is_complete = failure.is_none();
        self.record.add_visit(Visit { place, gateway, start, end: self.record.now(), failure });
        is_complete
    }

    async fn find_show(&self, place: usize, gateway: &str) -> anyhow::Result<JournalId> {
        let get = |path: String| self.http.get(format!("{gateway}{path}"));
        let near = get(format!("/v1/cinemas?near={},{}", PLACE.0, PLACE.1));
        let (cinemas, name) = (json_of(near).await.context("the cinemas")?, cinema_name(place));
        let cinema = items(&cinemas).iter().find(|cinema| cinema["name"] == name.as_str());
        let cinema = cinema.and_then(|cinema| cinema["id"].as_str()).with_context(|| {
            format!("the cinema is not listed; incomplete regions: {}", cinemas["incomplete_regions"])
        })?;
        json_of(get(format!("/v1/cinemas/{cinema}"))).await.context("the cinema")?;
        let shows = json_of(get(format!("/v1/shows?cinema_id={cinema}"))).await.context("the programme")?;
        let shows = items(&shows);
        ensure!(!shows.is_empty(), "the programme is empty");
        let chosen = lock(&self.rng).random_range(0..shows.len());
        let show: JournalId = serde_json::from_value(shows[chosen]["id"].clone())?;
        body_of(get(format!("/v1/shows/{show}/seats"))).await.context("the seats")?;
        Ok(show)
    }

    async fn open_session(&self, no: usize, gateway: usize) -> anyhow::Result<Arc<Guest>> {
        let address = Ipv4Addr::from_bits(FIRST_ADDRESS.to_bits() + u32::try_from(no % (1 << 20))?);
        let request = self.http.post(format!("{}/v1/auth/guest", self.stage.gateways[gateway]));
        let request = request.header("x-forwarded-for", address.to_string());
        let person = json!({"email": format!("stranger{no}@example.org"), "name": "Stranger"});
        let tokens = json_of(request.json(&person)).await.context("the session")?;
        let token = tokens["access_token"].as_str().context("no token")?.to_owned();
        let claims = BASE64URL_NOPAD.decode(token.split('.').nth(1).unwrap_or_default().as_bytes())?;
        let claims: Value = serde_json::from_slice(&claims)?;
        let id = claims["sub"].as_str().context("a token without a subject")?.to_owned();
        Ok(Arc::new(Guest { no, id, token, gateway, arrived_at: self.record.now() }))
    }

    /// A refusal, such as that of a sold-out show, completes the visit too.
    async fn buy(&self, customer: Arc<Guest>, show: JournalId) -> anyhow::Result<()> {
        let gateway = Some(customer.gateway);
        let mut command = PendingCommand {
            kind: Kind::Reserve,
            show,
            path: format!("/v1/shows/{show}/reservations"),
            body: json!({"best": {"count": 1, "category": "adult"}}),
            key: format!("visit-{}", customer.no),
            customer: customer.clone(),
            reservation: None,
            attempted_at: Duration::ZERO,
        };
        let mut outcome = self.attempt(&mut command, gateway).await;
        if let Some(Outcome::Ok { id, .. }) = outcome {
            command = PendingCommand {
                kind: Kind::Pay,
                path: format!("/v1/reservations/{id}/payments"),
                body: json!({"method": "card", "token": "tok_ok"}),
                key: format!("visit-{}-pay", customer.no),
                reservation: Some(Held { show, id, customer, paid: false }),
                attempted_at: Duration::ZERO,
                ..command
            };
            outcome = self.attempt(&mut command, gateway).await;
        }
        let outcome = outcome.context("the purchase: the card needs an action")?;
        self.settle(command, &outcome);
        match outcome {
            Outcome::Unknown { why } => bail!("the purchase: {why}"),
            Outcome::Ok { .. } | Outcome::Refused { .. } => Ok(()),
        }
    }
}

fn items(page: &Value) -> &[Value] {
    page["items"].as_array().map_or(&[], Vec::as_slice)
}

async fn json_of(request: RequestBuilder) -> anyhow::Result<Value> {
    Ok(serde_json::from_slice(&body_of(request).await?)?)
}

/// The errors contain no URL, so that the report can count equal ones.
async fn body_of(request: RequestBuilder) -> anyhow::Result<Vec<u8>> {
    let mut tries = 0;
    let response = loop {
        let copy = request.try_clone().context("the request cannot be repeated")?;
        let response = copy.send().await.map_err(|_| anyhow!("no response"))?;
        tries += 1;
        if response.status() != StatusCode::SERVICE_UNAVAILABLE || tries == TRIES {
            break response;
        }
        tokio::time::sleep(PAUSE).await;
    };
    let status = response.status();
    let body = response.bytes().await.map_err(|_| anyhow!("incomplete response"))?;
    if !status.is_success() {
        let problem: Value = serde_json::from_slice(&body).unwrap_or_default();
        bail!("{} {}", status.as_u16(), problem["code"].as_str().unwrap_or_default());
    }
    Ok(body.into())
}
