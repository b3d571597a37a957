//! The outbox for guests in the region's Postgres, and the limits that count its rows.

use common::UserId;
use common::authz::region_token;
use common::guests::{MAX_FROM_NETWORK, MAX_WITH_CONTACT};
use common::proto::notices::Guest;
use common::seal::SealingKey;
use deadpool_postgres::GenericClient;
use prost::Message;
use serde::{Deserialize, Serialize};
use tokio_postgres::Error;
use uuid::Uuid;

/// A row. Regions send it to each other as JSON: never rename a field.
#[derive(Clone, Serialize, Deserialize)]
pub struct SealedGuest {
    id: UserId,
    sealed: Vec<u8>,
    network: [u8; 32],
    contact: [u8; 32],
}

impl SealedGuest {
    /// `shared`: see [`common::guests::shared_key`]. The digests are the same in all regions.
    pub fn new(shared: &SealingKey, id: UserId, guest: &Guest, network: &str) -> Self {
        Self {
            id,
            sealed: shared.seal(&id.to_string(), &guest.encode_to_vec()),
            network: shared.derive("a guest's network", network.as_bytes()),
            contact: shared.derive("a guest's contact", guest.email.to_lowercase().as_bytes()),
        }
    }
}

pub fn open(shared: &SealingKey, id: UserId, sealed: &[u8]) -> Option<Guest> {
    Guest::decode(shared.open(&id.to_string(), sealed).ok()?.as_slice()).ok()
}

/// Whether the guest's network has opened too many sessions within the last hour. No address is verified here, so an address
/// counts only within its network: otherwise a stranger could lock its owner out. Concurrent requests may exceed the limits
/// by their number.
pub async fn is_limited(db: &impl GenericClient, guest: &SealedGuest) -> Result<bool, Error> {
    let select = "SELECT count(*), count(*) FILTER (WHERE contact = $2) FROM guest_outbox
                   WHERE network = $1 AND opened_at > now() - interval '1 hour'";
    let row = db.query_one(select, &[&guest.network.as_slice(), &guest.contact.as_slice()]).await?;
    Ok(row.get::<_, i64>(0) >= MAX_FROM_NETWORK || row.get::<_, i64>(1) >= MAX_WITH_CONTACT)
}

pub async fn put(db: &impl GenericClient, guest: &SealedGuest) -> Result<(), Error> {
    let insert =
        "INSERT INTO guest_outbox (user_id, opened_at, sealed, network, contact) VALUES ($1, $2, $3, $4, $5)
                  ON CONFLICT DO NOTHING";
    let (id, opened_at) = (guest.id.0, region_token::opened_at(guest.id));
    db.execute(
        insert,
        &[&id, &opened_at, &guest.sealed, &guest.network.as_slice(), &guest.contact.as_slice()],
    )
    .await?;
    Ok(())
}

/// The oldest guests that `global` may not have.
pub async fn waiting(db: &impl GenericClient, most: i64) -> Result<Vec<(UserId, Vec<u8>)>, Error> {
    let select =
        "SELECT user_id, sealed FROM guest_outbox WHERE sealed IS NOT NULL ORDER BY user_id LIMIT $1";
    let rows = db.query(&db.prepare_cached(select).await?, &[&most]).await?;
    Ok(rows.iter().map(|row| (UserId(row.get(0)), row.get(1))).collect())
}

/// Deletes the personal data. The rows still count for the limits.
pub async fn clear(db: &impl GenericClient, ids: &[Uuid]) -> Result<(), Error> {
    db.execute("UPDATE guest_outbox SET sealed = NULL WHERE user_id = ANY($1)", &[&ids]).await?;
    Ok(())
}

/// Deletes the rows that neither wait nor count.
pub async fn delete_old(db: &impl GenericClient) -> Result<(), Error> {
    let delete = "DELETE FROM guest_outbox WHERE sealed IS NULL AND opened_at < now() - interval '1 hour'";
    db.execute(&db.prepare_cached(delete).await?, &[]).await?;
    Ok(())
}
