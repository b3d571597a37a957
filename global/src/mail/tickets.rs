//! What the outbox stores beside the text of a notice, from which the sender draws the ticket.
//!
//! A ticket's code admits whoever has it, so it is stored encrypted. The key is derived, and so outlasts a change of the
//! master key.

use std::sync::Arc;

use common::CompanyId;
use common::proto::notices::Notice;
use common::seal::SealingKey;
use data_encoding::BASE64;
use deadpool_postgres::GenericClient;
use papers::picture::Cache;
use papers::{Order, Picture};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::app::App;
use crate::fault::{Fault, Result};
use crate::{db, platform_version};

/// An earlier release would send the mail without its tickets.
pub const SEALED_SINCE_VERSION: u32 = 4;
/// Mails in one round of [`seal_waiting`].
const BATCH: i64 = 5_000;

static POSTERS: Cache = Cache::new();

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Enclosure {
    pub company: Option<CompanyId>,
    pub order: Option<Order>,
    /// The digest of a row of `mail_posters`, or empty.
    pub poster: String,
    /// The beginning of the paragraph that the ticket replaces in HTML.
    pub summary: String,
}

fn key(app: &App) -> SealingKey {
    SealingKey::from_bytes(app.sealing.derive("tickets in mails", b""))
}

pub fn seal(app: &App, mail: Uuid, json: &str) -> String {
    BASE64.encode(&key(app).seal(&mail.to_string(), json.as_bytes()))
}

/// Also reads plain JSON, which is never valid Base64. `None` if it cannot be decrypted.
pub fn open(app: &App, mail: Uuid, stored: Option<&str>) -> Option<Enclosure> {
    let Some(stored) = stored else { return Some(Enclosure::default()) };
    let json = match BASE64.decode(stored.as_bytes()) {
        Ok(sealed) => key(app).open(&mail.to_string(), &sealed).ok()?,
        Err(_) => stored.into(),
    };
    Some(serde_json::from_slice(&json).unwrap_or_default())
}

/// Encrypts the tickets that were queued before an upgrade had finished.
pub async fn seal_waiting(app: &App, db: &impl GenericClient) -> Result<()> {
    if !platform_version::is_reached(db, SEALED_SINCE_VERSION).await? {
        return Ok(());
    }
    let sql = "SELECT id, tickets FROM mail_outbox WHERE done_at IS NULL AND left(tickets, 1) IN ('{', '[') LIMIT $1";
    let rows = db::rows(db, sql, &[&BATCH]).await?;
    let ids: Vec<Uuid> = rows.iter().map(|row| row.get(0)).collect();
    let sealed: Vec<String> = rows.iter().map(|row| seal(app, row.get(0), row.get(1))).collect();
    let sql = "UPDATE mail_outbox m SET tickets = n.sealed FROM unnest($1::uuid[], $2::text[]) AS n (id, sealed)
               WHERE m.id = n.id AND m.id = ANY (ARRAY(
                   SELECT id FROM mail_outbox WHERE id = ANY ($1) AND outcome IS NULL FOR UPDATE SKIP LOCKED))";
    db::run(db, sql, &[&ids, &sealed]).await.map(drop)
}

/// Stores the posters that came with these notices.
pub async fn keep_posters(db: &impl GenericClient, notices: &[Notice]) -> Result<()> {
    let sql = "INSERT INTO mail_posters (digest, jpeg) VALUES ($1, $2)
               ON CONFLICT (digest) DO UPDATE SET used_at = now() WHERE mail_posters.used_at < now() - interval '1 day'";
    for notice in notices {
        if let Some(ticket) = notice.details.as_ref().and_then(|details| details.ticket.as_ref())
            && !ticket.poster.is_empty()
        {
            db::run(db, sql, &[&ticket.poster_digest, &&ticket.poster[..]]).await?;
        }
    }
    Ok(())
}

pub async fn poster(app: &App, digest: &str) -> Result<Option<Arc<Picture>>> {
    if digest.is_empty() {
        return Ok(None);
    }
    let stored = async {
        let row =
            db::row(&app.db().await?, "SELECT jpeg FROM mail_posters WHERE digest = $1", &[&digest]).await?;
        Ok::<_, Fault>(row.and_then(|row| Picture::reduced(row.get(0))))
    };
    POSTERS.get(digest.as_bytes(), stored).await
}
