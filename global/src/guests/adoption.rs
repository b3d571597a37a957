//! Receives the guests whose sessions regions opened while this service was away (`common/proto/notices.proto`).
//!
//! Invariant: adoption only creates accounts, and only with ids in the ranges of regions. An erased account keeps its row,
//! so a copy that arrives late restores nothing.

use std::collections::HashSet;

use common::UserId;
use common::authz::region_token;
use common::guests::NewGuest;
use common::proto::notices::guests_server::Guests;
use common::proto::notices::{AdoptReply, AdoptRequest, Guest};
use deadpool_postgres::GenericClient;
use jiff::Timestamp;
use tonic::{Request, Response, Status};

use super::store;
use crate::accounts::sessions;
use crate::guests;
use crate::runtime::app::App;
use crate::runtime::client::{self, Client};
use crate::runtime::fault::Result;
use crate::runtime::grpc::Server;
use crate::runtime::metrics::METRICS;
use crate::runtime::{db, language, person_keys};

const MAX_GUESTS: usize = 200;

#[tonic::async_trait]
impl Guests for Server {
    async fn adopt(&self, request: Request<AdoptRequest>) -> Result<Response<AdoptReply>, Status> {
        let AdoptRequest { region, guests } = self.authenticate(request, |request| &request.region)?;
        if guests.len() > MAX_GUESTS {
            return Err(Status::invalid_argument("too many guests in one request"));
        }
        let valid: Vec<ValidGuest> = guests.iter().filter_map(ValidGuest::parse).collect();
        if valid.len() < guests.len() {
            tracing::error!(region, "refused an invalid guest from a region");
        }
        adopt_all(&self.app, &valid).await?;
        Ok(Response::new(AdoptReply {}))
    }
}

struct ValidGuest {
    id: UserId,
    opened_at: Timestamp,
    person: NewGuest,
    client: Client,
    person_key: [u8; 32],
    access_hash: [u8; 32],
    refresh_hash: [u8; 32],
}

impl ValidGuest {
    fn parse(guest: &Guest) -> Option<Self> {
        let id = guest.user_id.parse().ok()?;
        Some(Self {
            id,
            opened_at: region_token::opened_at(id)?,
            person: NewGuest { email: guest.email.clone(), name: guest.name.clone() }.checked().ok()?,
            client: Client {
                address: guest.address.parse().map(|ip: std::net::IpAddr| ip.to_string()).unwrap_or_default(),
                device: guest
                    .device
                    .chars()
                    .filter(|c| !c.is_control())
                    .take(client::MAX_DEVICE_CHARS)
                    .collect(),
                language: language::preferred(&guest.accept_language),
            },
            person_key: guest.person_key[..].try_into().ok()?,
            access_hash: guest.access_hash[..].try_into().ok()?,
            refresh_hash: guest.refresh_hash[..].try_into().ok()?,
        })
    }
}

/// Known guests cost no statement of their own, so the repetition of a call that ran out of time gets further.
async fn adopt_all(app: &App, guests: &[ValidGuest]) -> Result<()> {
    let ids: Vec<UserId> = guests.iter().map(|guest| guest.id).collect();
    let mut new = awaited(&app.db().await?, &ids).await?;
    for guest in guests {
        if new.remove(&guest.id) {
            match adopt(app, guest).await {
                // Several regions deliver the same guest.
                Err(fault) if fault.unique_index().is_some() => {}
                adopted => adopted?,
            }
        }
    }
    Ok(())
}

/// Limits do not apply: the region has checked its own, and the guest may have paid.
async fn adopt(app: &App, guest: &ValidGuest) -> Result<()> {
    let ValidGuest { id, client, .. } = guest;
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    guests::create(app, &tx, *id, &guest.person, client).await?;
    store::record_region(&tx, *id, guest.opened_at, &guest.access_hash).await?;
    person_keys::adopt(&tx, &app.sealing, *id, guest.person_key).await?;
    let session = region_token::session(*id);
    sessions::insert(&tx, session, *id, &guest.refresh_hash, client, sessions::session_end(app)).await?;
    tx.commit().await?;
    METRICS.signups.with_label_values(&["guest"]).inc();
    Ok(())
}

/// Those of these users who are guests of regions and have not been adopted yet.
pub async fn awaited(db: &impl GenericClient, users: &[UserId]) -> Result<HashSet<UserId>> {
    let of_regions = users.iter().filter(|user| region_token::opened_at(**user).is_some());
    let ids: Vec<_> = of_regions.map(|user| user.0).collect();
    if ids.is_empty() {
        return Ok(HashSet::new());
    }
    let sql =
        "SELECT wanted FROM unnest($1::uuid[]) wanted WHERE NOT EXISTS (SELECT FROM users WHERE id = wanted)";
    Ok(db::rows(db, sql, &[&ids]).await?.iter().map(|row| UserId(row.get(0))).collect())
}
