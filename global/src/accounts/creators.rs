//! Who has created a credential. The log knows that also of those that do not store it themselves.

use common::UserId;
use common::proto::feed::Creator;
use deadpool_postgres::GenericClient;
use uuid::Uuid;

use crate::runtime::db;
use crate::runtime::fault::Result;

/// The index `audit_of_creations` must include these actions.
const CREATORS: &str = "
SELECT c.id, coalesce(nullif(u.name, ''), k.name)
  FROM unnest($1::text[], $2::uuid[]) WITH ORDINALITY AS t (target, known, n)
 CROSS JOIN coalesce(t.known, (
           SELECT actor FROM audit
            WHERE target = t.target AND action IN ('device.add', 'return_schedule.create', 'webhook.create') LIMIT 1)) AS c (id)
  LEFT JOIN users u ON u.id = c.id
  LEFT JOIN api_keys k ON k.id = c.id
 ORDER BY t.n";

/// Takes the ids of credentials, each with its creator if that is known. Returns the creators and their present names, in the
/// same order. A deleted account has no name.
pub async fn of(
    db: &impl GenericClient,
    credentials: Vec<(String, Option<UserId>)>,
) -> Result<Vec<(Option<UserId>, Option<String>)>> {
    let (targets, known): (Vec<String>, Vec<Option<Uuid>>) =
        credentials.into_iter().map(|(target, by)| (target, by.map(|by| by.0))).unzip();
    let rows = db::rows(db, CREATORS, &[&targets, &known]).await?;
    Ok(rows.iter().map(|row| (row.get::<_, Option<Uuid>>(0).map(UserId), row.get(1))).collect())
}

/// As [`of`], for a region.
pub async fn complete(db: &impl GenericClient, mut asked: Vec<Creator>) -> Result<Vec<Creator>> {
    let known = |one: &Creator| (one.target.clone(), one.user_id.as_ref().and_then(|id| id.parse().ok()));
    let credentials = asked.iter().map(known).collect();
    let found = of(db, credentials).await?;
    for (creator, (user, name)) in asked.iter_mut().zip(found) {
        (creator.user_id, creator.name) = (user.map(|id| id.to_string()), name);
    }
    Ok(asked)
}
