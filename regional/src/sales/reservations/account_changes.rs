//! Applies changes of accounts to their orders. An erased account loses its unpaid seats and its places on waiting lists,
//! and a guest who has corrected the address gets new ticket codes.
//!
//! Both changes arrive as revocations in `global`'s feed. These expire, so a slower pass also looks at everybody who keeps
//! seats. Every command can be repeated, and one that fails is sent again by the next pass.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::Context;
use common::proto::feed::DescribedCustomers;
use common::tasks::Task;
use common::{RefundId, ReservationId, ShowId, UserId, clock};
use domain::waiting::WaitingCommand;
use domain::{AddressCorrection, CommandRequest, Reissue, ShowCommand};
use jiff::Timestamp;
use tokio_postgres::Row;
use uuid::Uuid;

use super::customers;
use super::keeping::store;
use crate::runtime::app::App;

const REVOKED_PERIOD: Duration = Duration::from_secs(3);
const KEEPERS_PERIOD: Duration = Duration::from_secs(60);
const ACCOUNTS_AT_ONCE: usize = 200;

const REVOKED: &str = "SELECT subject FROM feed_revocations WHERE kind = 'user' AND expires_at > $1";

const KEEPERS: &str = "
SELECT customer FROM seat_keepers
UNION
SELECT w.customer FROM waiting_entries w JOIN shows s ON s.id = w.show_id WHERE s.starts_at > $1
UNION
SELECT r.customer FROM projected p JOIN reservations r USING (show_id)
 WHERE p.attend_at IS NOT NULL AND r.status = 'reserved' AND r.customer IS NOT NULL AND strpos(r.rest, 'kept') > 0";

const POSSESSIONS: &str = "
SELECT o.* FROM (SELECT show_id, customer, own, status FROM reservations
                  WHERE customer = ANY($1) AND status IN ('reserved', 'paid')
                 UNION ALL
                 SELECT show_id, customer, NULL, 'waiting' FROM waiting_entries WHERE customer = ANY($1)) o
  JOIN shows s ON s.id = o.show_id WHERE s.ends_at > $2";

pub(super) fn start(app: &App) {
    let (own, task) = (app.clone(), Task::every("changed_accounts", REVOKED_PERIOD).delayed().quiet());
    tokio::spawn(async move { task.run(&own.stop, || follow_revoked(&own)).await });
    let (own, task) = (app.clone(), Task::every("waiting_lists", KEEPERS_PERIOD).delayed().quiet());
    tokio::spawn(async move { task.run(&own.stop, || follow_keepers(&own)).await });
}

pub(crate) async fn follow_revoked(app: &App) -> anyhow::Result<()> {
    let accounts = app.pool.get().await?.query(REVOKED, &[&clock::now().as_second()]).await?;
    follow(app, &accounts).await
}

pub(crate) async fn follow_keepers(app: &App) -> anyhow::Result<()> {
    store::forget_past_shows(app).await?;
    let accounts = app.pool.get().await?.query(KEEPERS, &[&clock::now()]).await?;
    follow(app, &accounts).await
}

async fn follow(app: &App, accounts: &[Row]) -> anyhow::Result<()> {
    for part in accounts.chunks(ACCOUNTS_AT_ONCE) {
        let users: Vec<UserId> = part.iter().map(|row| UserId(row.get(0))).collect();
        let described = customers::accounts(app, &users).await.context("global is not available")?;
        let changes = Changes::of(&described);
        let changed: Vec<Uuid> = changes.erased.iter().chain(changes.corrected.keys()).copied().collect();
        if changed.is_empty() {
            continue;
        }
        let rows = app.pool.get().await?.query(POSSESSIONS, &[&changed, &clock::now()]).await?;
        for row in rows {
            let show = ShowId(row.get("show_id"));
            let Some(command) = changes.command(show, &row).filter(|_| app.engine.owns(show)) else {
                continue;
            };
            let request = CommandRequest::new(command);
            if let Err(error) = app.engine.leaders.execute(show, request).await {
                tracing::debug!(%show, ?error, "the change of an account waits for the next pass");
            }
        }
        store::forget(app, &changes.erased).await?;
    }
    Ok(())
}

struct Changes {
    /// An id that `global` does not know is not among them: it may be a key, or a guest whom a region has yet to deliver.
    erased: Vec<Uuid>,
    corrected: BTreeMap<Uuid, Timestamp>,
}

impl Changes {
    fn of(described: &DescribedCustomers) -> Self {
        let uuid = |id: &String| id.parse::<UserId>().ok().map(|user| user.0);
        let corrected = described.customers.iter().filter(|it| it.corrected_at_micros > 0);
        Self {
            erased: described.erased_ids.iter().filter_map(uuid).collect(),
            corrected: corrected
                .filter_map(|it| {
                    uuid(&it.user_id).zip(Timestamp::from_microsecond(it.corrected_at_micros).ok())
                })
                .collect(),
        }
    }

    /// For a row of [`POSSESSIONS`].
    fn command(&self, show: ShowId, row: &Row) -> Option<ShowCommand> {
        let (customer, chance): (Uuid, u32) = (row.get("customer"), rand::random());
        let order = || ReservationId::of(show, row.get("own"));
        Some(match (row.get::<_, &str>("status"), self.erased.contains(&customer)) {
            ("waiting", true) => ShowCommand::Waiting(WaitingCommand::Leave(UserId(customer))),
            ("reserved", true) => ShowCommand::Release {
                reservation: order()?,
                refund: RefundId::new(show, clock::now(), chance),
            },
            ("paid", false) => {
                let correction = AddressCorrection::OfAccount(*self.corrected.get(&customer)?);
                ShowCommand::Reissue(Reissue { reservation: order()?, correction, chance })
            }
            _ => return None,
        })
    }
}
