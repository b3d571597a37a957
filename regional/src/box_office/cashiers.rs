//! The region's copy of the accounts that have a PIN: name, roles and the key of the PIN's digest. With it, cashiers sign in
//! while `global` is away.
//!
//! Invariant: only `global` states roles. A copy that a revocation has outdated is never used, and every copy is renewed each
//! minute, because a region that was cut off may have missed a revocation.

use std::collections::HashMap;
use std::time::Duration;

use common::authz::RoleGrant;
use common::authz::device::pins_of;
use common::proto::feed::customers_client::CustomersClient;
use common::proto::feed::{self, DescribeCustomersRequest};
use common::seal::SealingKey;
use common::tasks::Task;
use common::{Problem, UserId, clock};
use tokio_postgres::Row;
use tokio_postgres::types::Json;
use uuid::Uuid;

use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::global;
use crate::runtime::outage::db_failed;

pub const FEATURE: Feature = Feature { tasks, ..Feature::NONE };

/// The context in which the keys are sealed.
pub const PIN_KEY: &str = "pin-key";
/// How soon a region learns of an account that has chosen its first PIN in another one.
const PERIOD: Duration = Duration::from_secs(2);
const RENEW_AFTER: Duration = Duration::from_secs(60);
const PATIENCE: Duration = Duration::from_secs(2);
const BATCH: u16 = 500;

pub struct Cashier {
    /// `None` for a deleted account.
    pub name: Option<String>,
    pub roles: Vec<RoleGrant>,
    /// When all its sessions were last ended; 0 if never.
    pub pins_ended_at_ms: i64,
    sealed_key: Option<Vec<u8>>,
}

impl Cashier {
    /// 403 for a deleted account and for an API key, which have none.
    pub fn pin_key(&self, app: &App) -> Result<SealingKey, Problem> {
        let sealed = self.sealed_key.as_ref().ok_or_else(Problem::forbidden)?;
        let key = master_key(app)?.open(PIN_KEY, sealed).map_err(Problem::internal)?;
        Ok(SealingKey::from_bytes(key.as_slice().try_into().map_err(Problem::internal)?))
    }
}

fn master_key(app: &App) -> Result<SealingKey, Problem> {
    SealingKey::master(&app.config.master_key).map_err(Problem::internal)
}

fn global_away() -> Problem {
    let detail = "the account has changed or is new here, and the global service cannot be reached";
    global::unavailable(detail)
}

/// 503 if the region has no current copy and cannot get one.
pub async fn get(app: &App, user: UserId) -> Result<Cashier, Problem> {
    known(app, &[user]).await?.remove(&user).ok_or_else(global_away)
}

/// Those of which the region has a current copy, or can get one.
pub async fn known(app: &App, users: &[UserId]) -> Result<HashMap<UserId, Cashier>, Problem> {
    let found = stored(app, users).await?;
    let missing: Vec<UserId> = users.iter().filter(|user| !found.contains_key(user)).copied().collect();
    if !missing.is_empty() && renew(app, &missing).await.is_ok() {
        stored(app, users).await
    } else {
        Ok(found)
    }
}

/// The names of any staff. While `global` is away, only those with a PIN have one.
pub async fn names(app: &App, users: &[UserId]) -> Result<HashMap<UserId, String>, Problem> {
    let found = stored(app, users).await?;
    let mut missing: Vec<UserId> = users.iter().filter(|user| !found.contains_key(user)).copied().collect();
    missing.sort_unstable();
    missing.dedup();
    let asked = ask(app, &missing).await.unwrap_or_default().into_iter().map(|(id, one)| (id, one.name));
    Ok(found.into_iter().filter_map(|(id, one)| Some((id, one.name?))).chain(asked).collect())
}

async fn stored(app: &App, users: &[UserId]) -> Result<HashMap<UserId, Cashier>, Problem> {
    let ids: Vec<Uuid> = users.iter().map(|user| user.0).collect();
    let select = "SELECT user_id, name, roles, version, pin_key, pins_ended_at_ms FROM cashiers WHERE user_id = ANY($1)";
    let rows = app.query(select, &[&ids]).await?;
    let is_current = |row: &&Row| {
        let user = UserId(row.get("user_id"));
        !app.authority.is_outdated(user, row.get("version"))
            && !app.authority.is_outdated(pins_of(user), row.get("pins_ended_at_ms"))
    };
    let cashier = |row: &Row| {
        let Json(roles) = row.try_get("roles").map_err(db_failed)?;
        Ok((
            UserId(row.get("user_id")),
            Cashier {
                name: row.get("name"),
                roles,
                pins_ended_at_ms: row.get("pins_ended_at_ms"),
                sealed_key: row.get("pin_key"),
            },
        ))
    };
    rows.iter().filter(is_current).map(cashier).collect()
}

async fn ask(app: &App, users: &[UserId]) -> Option<HashMap<UserId, feed::Cashier>> {
    let (mut client, mut found) = (CustomersClient::new(app.global_channel()), HashMap::new());
    for part in users.chunks(BATCH.into()) {
        let request = DescribeCustomersRequest { user_ids: part.iter().map(UserId::to_string).collect() };
        let answer = tokio::time::timeout(PATIENCE, client.cashiers(request)).await.ok()?.ok()?;
        for cashier in answer.into_inner().cashiers {
            found.insert(cashier.user_id.parse().ok()?, cashier);
        }
    }
    Some(found)
}

/// The order keeps two processes from waiting for each other's rows. A late answer, or one of a restored `global`, brings
/// no PIN back.
const KEEP: &str = "
INSERT INTO cashiers (user_id, name, roles, version, pin_key, pins_ended_at_ms, asked_at)
SELECT id, name, roles::jsonb, version, pin_key, ended, $7
  FROM unnest($1::uuid[], $2::text[], $3::text[], $4::bigint[], $5::bytea[], $6::bigint[])
       AS a (id, name, roles, version, pin_key, ended)
 ORDER BY id
    ON CONFLICT (user_id) DO UPDATE SET name = excluded.name, roles = excluded.roles, version = excluded.version,
       pin_key = excluded.pin_key, asked_at = excluded.asked_at,
       pins_ended_at_ms = greatest(cashiers.pins_ended_at_ms, excluded.pins_ended_at_ms)";

async fn renew(app: &App, users: &[UserId]) -> Result<(), Problem> {
    let (answer, master) = (ask(app, users).await.ok_or_else(global_away)?, master_key(app)?);
    let accounts = || users.iter().map(|user| answer.get(user));
    let ids: Vec<Uuid> = users.iter().map(|user| user.0).collect();
    let names: Vec<_> = accounts().map(|one| one.map(|one| one.name.as_str())).collect();
    let roles: Vec<_> = accounts().map(|one| one.map_or("[]", |one| one.roles.as_str())).collect();
    let versions: Vec<_> = accounts().map(|one| one.map_or(i64::MAX, |one| one.version)).collect();
    let keys: Vec<_> = accounts().map(|one| one.map(|one| master.seal(PIN_KEY, &one.pin_key))).collect();
    let now = clock::now();
    let ends: Vec<_> =
        accounts().map(|one| one.map_or(now.as_millisecond(), |one| one.pins_ended_at_ms)).collect();
    let kept = app.db().await?.execute(KEEP, &[&ids, &names, &roles, &versions, &keys, &ends, &now]).await;
    kept.map(drop).map_err(db_failed)
}

const DUE: &str = "
WITH unused AS (DELETE FROM cashiers c WHERE asked_at < $1 AND NOT EXISTS (SELECT FROM pins p WHERE p.user_id = c.user_id))
SELECT DISTINCT user_id, asked_at FROM pins LEFT JOIN cashiers USING (user_id)
 WHERE asked_at IS NULL OR asked_at < $1 ORDER BY asked_at NULLS FIRST LIMIT $2";

/// Renews the oldest copies, and deletes those of accounts without a PIN.
pub async fn pass(app: &App) -> anyhow::Result<()> {
    let rows = app.pool.get().await?.query(DUE, &[&(clock::now() - RENEW_AFTER), &i64::from(BATCH)]).await?;
    let users: Vec<UserId> = rows.iter().map(|row| UserId(row.get(0))).collect();
    if users.is_empty() {
        return Ok(());
    }
    renew(app, &users).await.map_err(|problem| anyhow::anyhow!("{}", problem.detail))
}

fn tasks(app: &App) {
    let app = app.clone();
    // The feed reports that `global` is away.
    tokio::spawn(async move { Task::every("cashiers", PERIOD).quiet().run(&app.stop, || pass(&app)).await });
}
