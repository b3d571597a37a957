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

use crate::runtime::app::App;
use crate::runtime::db;
use crate::runtime::fault::{Fault, Result};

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
