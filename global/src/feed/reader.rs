//! Reads the updates of the feed in order, from its own tables and from those of policy, keys, companies and films.

use common::authz::jwt::JwkSet;
use common::feed::Wanted;
use common::proto::feed::{self as proto, Update, revocation, update};
use common::seal::SealingKey;
use common::{SessionId, UserId};
use deadpool_postgres::{GenericClient, Pool};
use jiff::Timestamp;
use tokio_postgres::IsolationLevel;

use crate::runtime::fault::Result;
use crate::runtime::feed::{FullState, continue_after, head, version};
use crate::runtime::{db, keys, person_keys};
use crate::{companies, movies, policy};

/// With its logo and texts, a shop can have almost a megabyte.
const SHOPS_IN_BATCH: i64 = 16;

/// Updates in order, and the position up to which they are complete.
pub struct Batch {
    pub updates: Vec<Update>,
    pub up_to: i64,
}

/// The first updates of a stream: the present state of what is sent in full, marked with the follower's own
/// position. Also returns the position to continue from.
pub async fn opening_batch(pool: &Pool, sealing: &SealingKey, after: i64, wanted: Wanted) -> Result<Batch> {
    let mut client = pool.get().await?;
    if after > head(&client).await? {
        drop(client);
        continue_after(pool, after).await?;
        client = pool.get().await?;
    }
    let tx = snapshot(&mut client).await?;
    let head = head(&tx).await?;
    let after = if (0..=head).contains(&after) { after } else { 0 };
    let mut updates = Vec::new();
    for state in FullState::ALL.into_iter().filter(|state| state.is_wanted(wanted)) {
        if version(&tx, state).await?.is_some() {
            updates.push(read_full_state(&tx, sealing, state, after).await?);
        }
    }
    Ok(Batch { updates, up_to: after })
}

/// Reads the updates after a position, about `limit` of each kind at most.
pub async fn read(
    pool: &Pool,
    sealing: &SealingKey,
    after: i64,
    wanted: Wanted,
    limit: i64,
) -> Result<Batch> {
    let mut client = pool.get().await?;
    let tx = snapshot(&mut client).await?;
    let mut up_to = head(&tx).await?;

    let mut updates = revocations(&tx, after, limit).await?;
    cap_position(&mut up_to, &updates, limit);
    if wanted.movies {
        let films = movies::store::changed_after(&tx, after, limit).await?;
        cap_position(&mut up_to, &films, limit);
        updates.extend(films);
    }
    if wanted.companies {
        let shops = companies::shop::changed_after(&tx, after, SHOPS_IN_BATCH).await?;
        cap_position(&mut up_to, &shops, SHOPS_IN_BATCH);
        updates.extend(shops);
    }
    let sql = "SELECT name, position FROM feed_wholes WHERE position > $1";
    for row in db::rows(&tx, sql, &[&after]).await? {
        let state = FullState::ALL.into_iter().find(|state| state.name() == row.get::<_, &str>(0));
        if let Some(state) = state.filter(|state| state.is_wanted(wanted)) {
            updates.push(read_full_state(&tx, sealing, state, row.get(1)).await?);
        }
    }
    updates.retain(|u| u.position <= up_to);
    updates.sort_by_key(|u| u.position);
    Ok(Batch { updates, up_to })
}

/// If a kind reached the limit, the batch is complete only up to the last update of that kind.
fn cap_position(up_to: &mut i64, updates: &[Update], limit: i64) {
    if i64::try_from(updates.len()).is_ok_and(|n| n >= limit) {
        *up_to = updates.last().map_or(*up_to, |u| u.position.min(*up_to));
    }
}

async fn snapshot(client: &mut deadpool_postgres::Object) -> Result<deadpool_postgres::Transaction<'_>> {
    let builder = client.build_transaction().isolation_level(IsolationLevel::RepeatableRead).read_only(true);
    Ok(builder.start().await?)
}

async fn revocations(db: &impl GenericClient, after: i64, limit: i64) -> Result<Vec<Update>> {
    let sql = "SELECT position, session_id, user_id, min_version, expires_at FROM revocations
               WHERE position > $1 AND expires_at > now() ORDER BY position LIMIT $2";
    let rows = db::rows(db, sql, &[&after, &limit]).await?;
    let update = |row: &tokio_postgres::Row| {
        let who = match row.get::<_, Option<_>>("session_id") {
            Some(id) => revocation::Who::SessionId(SessionId(id).to_string()),
            None => revocation::Who::User(proto::UserVersion {
                user_id: UserId(row.get("user_id")).to_string(),
                min_version: row.get("min_version"),
            }),
        };
        let expires_at = row.get::<_, Timestamp>("expires_at").as_second();
        let revocation = proto::Revocation { who: Some(who), expires_at };
        Update { position: row.get("position"), update: Some(update::Update::Revocation(revocation)) }
    };
    Ok(rows.iter().map(update).collect())
}

async fn read_full_state(
    db: &impl GenericClient,
    sealing: &SealingKey,
    state: FullState,
    position: i64,
) -> Result<Update> {
    let update = match state {
        FullState::Policy => {
            let version = version(db, state).await?.unwrap_or_default();
            let rules = policy::store::load(db).await?;
            update::Update::Policy(rules.into_feed(version))
        }
        FullState::Keys => {
            let jwks: JwkSet = keys::published_keys(db).await?;
            let jwks = serde_json::to_string(&jwks).expect("keys are plain data");
            update::Update::Keys(proto::Keys { jwks })
        }
        FullState::Companies => {
            let version = version(db, state).await?.unwrap_or_default();
            update::Update::Companies(companies::store::all_for_feed(db, version).await?)
        }
        FullState::MonthKeys => update::Update::MonthKeys(person_keys::month_keys(db, sealing).await?),
    };
    Ok(Update { position, update: Some(update) })
}
