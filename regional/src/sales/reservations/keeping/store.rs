//! The table `seat_keepers`. It remembers the mailbox and the network of each request, so a later change of the address
//! sheds no limit. A region that takes over has no such rows, and counts the accounts that `global` names.

use std::collections::BTreeSet;

use common::{CinemaId, Problem, ShowId, UserId, clock};
use domain::{Obstacle, Refusal};
use jiff::SignedDuration;
use tokio_postgres::Row;
use uuid::Uuid;

use super::Person;
use super::limits::Known;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

/// After this time, a command whose result is unknown is in the read models or has failed.
const UNKNOWN_FOR: SignedDuration = SignedDuration::from_secs(60);

const LOCK: &str = "SELECT pg_advisory_xact_lock(hashtext('seat_keepers'), hashtext($1))";

const REQUESTS: &str = "
SELECT k.show_id, k.customer, k.mailbox = $1 AS is_own, coalesce(k.network = $2, false) AS is_from_network,
       coalesce(k.seq > coalesce((SELECT seq FROM projected p WHERE p.show_id = k.show_id), 0), k.asked_at > $3) AS is_pending
  FROM seat_keepers k WHERE k.mailbox = $1 OR k.network = $2";

/// The read model does not mark offers. They are the holds of those who have asked for the show.
const OPEN: &str = "
SELECT o.show_id, o.customer
  FROM (SELECT show_id, customer FROM waiting_entries WHERE customer = ANY($1)
        UNION
        SELECT show_id, customer FROM reservations r
         WHERE customer = ANY($1) AND status = 'reserved'
           AND (rest::jsonb ? 'kept'
                OR EXISTS (SELECT FROM seat_keepers k WHERE k.customer = r.customer AND k.show_id = r.show_id))) o
  JOIN shows s ON s.id = o.show_id
 WHERE s.cinema_id = $2 AND s.status = 'scheduled' AND s.starts_at > $3";

pub(super) struct NewKeeper {
    pub id: Uuid,
    pub cinema: CinemaId,
    pub show: ShowId,
    pub customer: UserId,
    pub mailbox: Vec<u8>,
    pub network: Option<Vec<u8>>,
}

/// Stores the request, unless it exceeds a limit.
pub(super) async fn register(app: &App, new: &NewKeeper, person: Person) -> Result<Known, Problem> {
    let mut db = app.db().await?;
    let tx = db.transaction().await.map_err(db_failed)?;
    tx.execute(LOCK, &[&new.cinema.to_string()]).await.map_err(db_failed)?;
    let (now, pair) = (clock::now(), |row: &Row| (ShowId(row.get(0)), UserId(row.get(1))));
    // Before the read models, so that a request which is projected in between appears in one of the two.
    let requests =
        tx.query(REQUESTS, &[&new.mailbox, &new.network, &(now - UNKNOWN_FOR)]).await.map_err(db_failed)?;
    let with =
        |flag: &str| -> BTreeSet<_> { requests.iter().filter(|row| row.get(flag)).map(pair).collect() };
    let mut known = Known {
        is_confirmed: person.is_confirmed,
        accounts: with("is_own").into_iter().map(|(_, account)| account).chain(person.accounts).collect(),
        from_network: with("is_from_network"),
        open: with("is_pending"),
    };
    let mut accounts: Vec<Uuid> = known.accounts.iter().map(|account| account.0).collect();
    accounts.extend(known.from_network.iter().map(|(_, account)| account.0));
    let open = tx.query(OPEN, &[&accounts, &new.cinema.0, &now]).await.map_err(db_failed)?;
    known.open.extend(open.iter().map(pair));
    if !known.allows(new.show) {
        return Err(Refusal::WrongState(Obstacle::TooManyUnpaid).into());
    }
    let insert = "INSERT INTO seat_keepers (id, show_id, customer, mailbox, network, asked_at)
                  VALUES ($1, $2, $3, $4, $5, $6)";
    tx.execute(insert, &[&new.id, &new.show.0, &new.customer.0, &new.mailbox, &new.network, &now])
        .await
        .map_err(db_failed)?;
    tx.commit().await.map_err(db_failed)?;
    Ok(known)
}

/// The request replaces earlier ones that say the same.
pub(super) async fn settle(app: &App, new: &NewKeeper, seq: u64) -> anyhow::Result<()> {
    let sql = "WITH new AS (UPDATE seat_keepers SET seq = $2 WHERE id = $1 RETURNING *)
               DELETE FROM seat_keepers k USING new
                WHERE (k.customer, k.show_id, k.mailbox) = (new.customer, new.show_id, new.mailbox)
                  AND k.network IS NOT DISTINCT FROM new.network AND k.seq <= new.seq";
    app.pool.get().await?.execute(sql, &[&new.id, &i64::try_from(seq)?]).await?;
    Ok(())
}

pub(super) async fn withdraw(app: &App, new: &NewKeeper) -> anyhow::Result<()> {
    app.pool.get().await?.execute("DELETE FROM seat_keepers WHERE id = $1", &[&new.id]).await?;
    Ok(())
}

pub async fn forget(app: &App, erased: &[Uuid]) -> anyhow::Result<()> {
    app.pool.get().await?.execute("DELETE FROM seat_keepers WHERE customer = ANY($1)", &[&erased]).await?;
    Ok(())
}

pub async fn forget_past_shows(app: &App) -> anyhow::Result<()> {
    let sql = "DELETE FROM seat_keepers k
                WHERE asked_at < $1 AND NOT EXISTS (SELECT FROM shows s WHERE s.id = k.show_id AND s.starts_at > $1)";
    app.pool.get().await?.execute(sql, &[&(clock::now() - UNKNOWN_FOR)]).await?;
    Ok(())
}
