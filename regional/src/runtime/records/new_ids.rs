//! The id of a new cinema, hall or schedule. Gateways and clients repeat a request with an idempotency key if its outcome is
//! unknown, and the repetition must not create a second one.
//!
//! Such an id has a *mark* in place of its random bytes: a digest of the caller, the key and the content. So the record itself
//! tells any process of any region that it was created by this request.

use std::ops::Range;

use common::{Problem, UserId, clock};
use http::HeaderMap;
use jiff::SignedDuration;
use uuid::{Builder, Uuid, Variant, Version};

use crate::runtime::app::App;
use crate::runtime::commands::digest;
use crate::runtime::outage::db_failed;

/// Between the time and the region's tag.
const MARK: Range<usize> = 6..14;
const KEY_LIFETIME: SignedDuration = SignedDuration::from_hours(24);

pub struct NewId {
    /// For a request that is no repetition.
    pub fresh: Uuid,
    has_mark: bool,
}

impl NewId {
    pub fn of(by: Option<UserId>, headers: &HeaderMap, content: &str, random: Uuid) -> Self {
        let (Some(by), Some(key)) = (by, headers.get("idempotency-key")) else {
            return Self { fresh: random, has_mark: false };
        };
        let request = digest(&[by.0.as_bytes().as_slice(), key.as_bytes(), content.as_bytes()]);
        let mut bytes = random.into_bytes();
        bytes[MARK].copy_from_slice(&request[MARK]);
        let marked =
            Builder::from_bytes(bytes).with_version(Version::SortRand).with_variant(Variant::RFC4122);
        Self { fresh: marked.into_uuid(), has_mark: true }
    }

    fn mark(&self) -> Option<&[u8]> {
        self.has_mark.then(|| &self.fresh.as_bytes()[MARK])
    }

    /// The row that an earlier attempt has created. Within the decision of a change, no attempt can come between.
    pub async fn earlier(&self, app: &App, table: &'static str) -> Result<Option<Uuid>, Problem> {
        let Some(mark) = self.mark() else { return Ok(None) };
        let select = format!(
            "SELECT id FROM {table} WHERE id >= $1 AND substring(uuid_send(id) FROM 7 FOR 8) = $2 LIMIT 1"
        );
        let row = app.query_opt(select.as_str(), &[&oldest_id(), &mark]).await?;
        Ok(row.map(|row| row.get(0)))
    }

    /// The id for all attempts to create a cinema. It has no journal yet that would put them in order, so the region's
    /// processes agree in Postgres.
    pub async fn claim_cinema(&self, app: &App) -> Result<Uuid, Problem> {
        let Some(mark) = self.mark() else { return Ok(self.fresh) };
        if let Some(created) = self.earlier(app, "cinemas").await? {
            return Ok(created);
        }
        let db = app.db().await?;
        db.execute("DELETE FROM claimed_ids WHERE id < $1", &[&oldest_id()]).await.map_err(db_failed)?;
        let claim = "INSERT INTO claimed_ids AS c (mark, id) VALUES ($1, $2)
                     ON CONFLICT (mark) DO UPDATE SET id = c.id RETURNING id";
        Ok(db.query_one(claim, &[&mark, &self.fresh]).await.map_err(db_failed)?.get(0))
    }
}

/// The lowest id whose key is still valid.
fn oldest_id() -> Uuid {
    let millis = (clock::now() - KEY_LIFETIME).as_millisecond().unsigned_abs();
    Builder::from_unix_timestamp_millis(millis, &[0; 10]).into_uuid()
}
