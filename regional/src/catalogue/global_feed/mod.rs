//! Follows `global`'s feed and stores its policy, keys, revocations, films and companies in the region's Postgres, so that a
//! process can start and sell while `global` is unavailable.
//!
//! Invariant: an update is committed together with its position in the feed, so a resumed stream misses nothing.
//! Policy, keys and revocations are applied in memory before that, so that a revocation takes effect immediately;
//! they are applied again if the stream repeats the update.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use common::authz::jwt::JwkSet;
use common::authz::{Authority, Inheritance, Policy, Rule};
use common::catalogue::Movie;
use common::feed::{Follower, Wanted, apply_to_authority, follow};
use common::ops::Dependency;
use common::personal::MonthKeys;
use common::proto::feed::revocation::Who;
use common::proto::feed::update::Update as Kind;
use common::proto::feed::{self, Update};
use common::seal::SealingKey;
use common::{RegionName, SessionId, UserId};
use deadpool_postgres::{Pool, Transaction};
use jiff::Timestamp;
use prost::Message;
use serde::{Deserialize, Serialize};
use tokio_postgres::types::Json;
use tokio_util::sync::CancellationToken;
use tonic::transport::Channel;
use uuid::Uuid;

mod metrics;

use metrics::METRICS;

/// Heartbeats change only the time of the last contact with `global`. It is written at most once in this interval.
const HEARTBEAT_WRITE_SECS: i64 = 30;

const WANTED: Wanted = Wanted { movies: true, companies: true, month_keys: true };

/// The policy as it is stored.
#[derive(Debug, Serialize, Deserialize)]
struct StoredPolicy {
    version: i64,
    rules: Vec<Rule>,
    roles: Vec<Inheritance>,
}

impl From<&feed::Policy> for StoredPolicy {
    fn from(policy: &feed::Policy) -> Self {
        let rules = policy.rules.iter().map(|r| Rule {
            role: r.role.clone(),
            region: r.region.clone(),
            resource: r.resource.clone(),
            action: r.action.clone(),
        });
        let roles =
            policy.roles.iter().map(|r| Inheritance { role: r.role.clone(), includes: r.includes.clone() });
        Self { version: policy.version, rules: rules.collect(), roles: roles.collect() }
    }
}

/// Where the feed's content is stored.
#[derive(Clone)]
pub struct FeedStore {
    pub pool: Pool,
    /// Encrypts the secret parts.
    pub sealing: SealingKey,
    /// The keys in this process's memory, which the feed updates.
    pub month_keys: MonthKeys,
}

pub(crate) const MONTH_KEYS: &str = "month-keys";

impl FeedStore {
    /// Loads the stored month keys at boot, as [`load_stored`] does for policy, signing keys and revocations.
    pub async fn load_month_keys(&self) -> anyhow::Result<()> {
        let row = self.pool.get().await?.query_one("SELECT month_keys FROM feed_state", &[]).await?;
        let Some(sealed) = row.try_get::<_, Option<&[u8]>>(0)? else { return Ok(()) };
        let opened = self.sealing.open(MONTH_KEYS, sealed)?;
        self.month_keys.set(&feed::MonthKeys::decode(opened.as_slice())?)
    }

    async fn keep_month_keys(
        &self,
        transaction: &Transaction<'_>,
        keys: &feed::MonthKeys,
    ) -> anyhow::Result<()> {
        let sealed = self.sealing.seal(MONTH_KEYS, &keys.encode_to_vec());
        transaction.execute("UPDATE feed_state SET month_keys = $1", &[&sealed]).await?;
        Ok(())
    }
}

/// Loads the stored policy, signing keys and revocations into `authority`, at boot, before the feed is connected.
pub async fn load_stored(pool: &Pool, authority: &Authority) -> anyhow::Result<()> {
    let client = pool.get().await?;
    let state = client.query_one("SELECT position, policy, jwks, heard_at FROM feed_state", &[]).await?;
    METRICS.position.set(state.try_get("position")?);
    let last_contact = state.try_get::<_, Option<Timestamp>>("heard_at")?;
    if let Some(last_contact) = last_contact {
        METRICS.record_contact(last_contact);
        authority.record_contact(last_contact);
    }
    if let Some(Json(policy)) = state.try_get::<_, Option<Json<StoredPolicy>>>("policy")? {
        authority.set_policy(Policy::new(policy.version, &policy.rules, &policy.roles).await?);
    }
    if let Some(Json(keys)) = state.try_get::<_, Option<Json<JwkSet>>>("jwks")? {
        authority.set_keys(&keys);
    }
    // Tokens that were valid at the last contact may still be accepted, so their revocations count too.
    let since = last_contact.unwrap_or_default().as_second();
    let query = "SELECT kind, subject, min_version, expires_at FROM feed_revocations WHERE expires_at > $1";
    for row in client.query(query, &[&since]).await? {
        let (subject, expires_at): (Uuid, i64) = (row.try_get("subject")?, row.try_get("expires_at")?);
        match row.try_get("kind")? {
            "session" => authority.revoke_session(SessionId(subject), expires_at),
            _ => authority.revoke_user_below(UserId(subject), row.try_get("min_version")?, expires_at),
        }
    }
    Ok(())
}

/// Follows the feed until `stop` is cancelled. `health` is up as soon as this process can check tokens and
/// permissions, even with stored data from an earlier process, and stays up: old data is better than none, and a
/// metric reports its age.
pub fn spawn(
    kept: FeedStore,
    authority: Arc<Authority>,
    channel: Channel,
    region: &RegionName,
    health: Dependency,
    stop: CancellationToken,
) -> tokio::task::JoinHandle<()> {
    let (kept_position, kept_at_secs) = (AtomicI64::new(0), AtomicI64::new(0));
    let follower = RegionFollower { kept, authority, health, kept_position, kept_at_secs };
    follower.report_ready();
    tokio::spawn(follow(channel, format!("regional {region}"), WANTED, follower, stop))
}

struct RegionFollower {
    kept: FeedStore,
    authority: Arc<Authority>,
    health: Dependency,
    /// What Postgres contains: the position, and when `last_contact` was last written (unix seconds).
    kept_position: AtomicI64,
    kept_at_secs: AtomicI64,
}

#[tonic::async_trait]
impl Follower for RegionFollower {
    async fn position(&self) -> anyhow::Result<i64> {
        let client = self.kept.pool.get().await?;
        let position = client.query_one("SELECT position FROM feed_state", &[]).await?.try_get(0)?;
        self.kept_position.store(position, Ordering::Relaxed);
        METRICS.position.set(position);
        Ok(position)
    }

    async fn apply(&self, updates: Vec<Update>) -> anyhow::Result<()> {
        let now = common::clock::now();
        let mut worth_writing = Vec::with_capacity(updates.len());
        for update in updates {
            // An invalid update is skipped. If the stream stopped at it, no later revocation would be received.
            let sound = match self.apply_here(&update).await {
                Ok(()) => true,
                Err(error) => {
                    tracing::error!(position = update.position, error = %format!("{error:#}"), "invalid feed update");
                    METRICS.refused.inc();
                    false
                }
            };
            if self.is_worth_writing(&update, now) {
                worth_writing.push((update, sound));
            }
        }
        if let Some(position) = worth_writing.iter().map(|(update, _)| update.position).max() {
            self.keep(worth_writing, position, now).await?;
            let before = self.kept_position.fetch_max(position, Ordering::Relaxed);
            self.kept_at_secs.store(now.as_second(), Ordering::Relaxed);
            METRICS.position.set(before.max(position));
        }
        METRICS.record_contact(now);
        self.authority.record_contact(now);
        self.report_ready();
        Ok(())
    }

    fn connection(&self, fault: Option<String>) {
        METRICS.connected.set(i64::from(fault.is_none()));
    }
}

impl RegionFollower {
    fn report_ready(&self) {
        if self.authority.ready() {
            self.health.up();
        }
    }

    async fn apply_here(&self, update: &Update) -> anyhow::Result<()> {
        if let Some(Kind::MonthKeys(keys)) = &update.update {
            self.kept.month_keys.set(keys)?;
        }
        apply_to_authority(&self.authority, update).await
    }

    fn is_worth_writing(&self, update: &Update, now: Timestamp) -> bool {
        let heartbeat = matches!(update.update, Some(Kind::Heartbeat(_)) | None);
        let due = self.kept_at_secs.load(Ordering::Relaxed) + HEARTBEAT_WRITE_SECS <= now.as_second();
        !heartbeat || due || update.position > self.kept_position.load(Ordering::Relaxed)
    }

    /// Commits updates together with the position that they reach. The flag says whether the update was valid.
    async fn keep(&self, updates: Vec<(Update, bool)>, position: i64, now: Timestamp) -> anyhow::Result<()> {
        let mut client = self.kept.pool.get().await?;
        let transaction = client.transaction().await?;
        let mut movies = Vec::new();
        for (update, sound) in updates {
            match update.update {
                Some(Kind::Policy(policy)) if sound => keep_policy(&transaction, &policy).await?,
                Some(Kind::Keys(keys)) if sound => keep_keys(&transaction, &keys).await?,
                Some(Kind::MonthKeys(keys)) if sound => {
                    self.kept.keep_month_keys(&transaction, &keys).await?;
                }
                Some(Kind::Revocation(revocation)) if sound => {
                    keep_revocation(&transaction, &revocation, now).await?;
                }
                Some(Kind::Companies(set)) => {
                    crate::catalogue::companies::store::put(&transaction, &set).await?
                }
                Some(Kind::Shop(shop)) => {
                    crate::catalogue::brands::put(&transaction, &shop, update.position).await?
                }
                Some(Kind::Movie(movie)) => movies.push(keep_movie(&transaction, movie)),
                _ => {}
            }
        }
        // Pipelined: with a round trip for each film, an import would delay the revocations behind it. The first film
        // prepares the statement for the others.
        let mut movies = movies.into_iter();
        if let Some(first) = movies.next() {
            first.await?;
        }
        futures::future::try_join_all(movies).await?;
        let advance = transaction
            .prepare_cached("UPDATE feed_state SET position = greatest(position, $1), heard_at = $2")
            .await?;
        transaction.execute(&advance, &[&position, &now]).await?;
        transaction.commit().await?;
        Ok(())
    }
}

async fn keep_policy(transaction: &Transaction<'_>, policy: &feed::Policy) -> anyhow::Result<()> {
    let newer = "UPDATE feed_state SET policy = $1
                 WHERE policy IS NULL OR (policy->>'version')::bigint <= $2";
    transaction.execute(newer, &[&Json(StoredPolicy::from(policy)), &policy.version]).await?;
    Ok(())
}

async fn keep_keys(transaction: &Transaction<'_>, keys: &feed::Keys) -> anyhow::Result<()> {
    let keys: JwkSet = serde_json::from_str(&keys.jwks)?;
    transaction.execute("UPDATE feed_state SET jwks = $1", &[&Json(keys)]).await?;
    Ok(())
}

async fn keep_revocation(
    transaction: &Transaction<'_>,
    revocation: &feed::Revocation,
    now: Timestamp,
) -> anyhow::Result<()> {
    let (kind, subject, min_version) = match &revocation.who {
        Some(Who::SessionId(id)) => ("session", id.parse::<SessionId>()?.0, 0),
        Some(Who::User(user)) => ("user", user.user_id.parse::<UserId>()?.0, user.min_version),
        None => return Ok(()),
    };
    let upsert =
        "INSERT INTO feed_revocations (kind, subject, min_version, expires_at) VALUES ($1, $2, $3, $4)
         ON CONFLICT (kind, subject) DO UPDATE SET
             min_version = greatest(feed_revocations.min_version, excluded.min_version),
             expires_at = greatest(feed_revocations.expires_at, excluded.expires_at)";
    transaction.execute(upsert, &[&kind, &subject, &min_version, &revocation.expires_at]).await?;
    transaction.execute("DELETE FROM feed_revocations WHERE expires_at <= $1", &[&now.as_second()]).await?;
    Ok(())
}

async fn keep_movie(transaction: &Transaction<'_>, message: feed::Movie) -> anyhow::Result<()> {
    let deleted = message.deleted;
    let movie = match Movie::try_from(message) {
        Ok(movie) => movie,
        Err(error) => {
            tracing::error!(%error, "the feed contains a film with an invalid id");
            METRICS.refused.inc();
            return Ok(());
        }
    };
    crate::catalogue::movies::store::put(transaction, &movie, deleted).await?;
    Ok(())
}

/// The time since the last contact with `global`. `None` if there has been none.
pub fn age() -> Option<Duration> {
    METRICS.age()
}

#[cfg(test)]
mod tests;
