//! Rebuilds the bookings of halls after this region's Postgres has lost data. The shows come back from the other regions, and
//! the bookings follow from their read models.
//!
//! Invariant: no hall is booked in an incarnation of the store until the bookings of all earlier shows are there.

use std::collections::BTreeMap;
use std::time::Duration;

use common::tasks::Task;
use common::{JournalId, Problem, ShowId};
use engine::leaders::LeaderError;
use futures::StreamExt;
use replication::Ballot;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::booking;
use crate::runtime::app::App;
use crate::runtime::forward::{self, Call};
use crate::runtime::journals;
use crate::runtime::outage::db_failed;

const PERIOD: Duration = Duration::from_secs(1);
/// The number of shows whose leaders one pass asks, and how many at once.
const MOST_ASKED: usize = 2_000;
const AT_ONCE: usize = 16;

/// A replica has recovered if its head has the present incarnation, `$2`. `$3` is the epoch of archived shows.
const HEADS: &str = "
SELECT id, coalesce(h.promised_epoch >= $3, false) AS is_archived, coalesce(h.incarnation >= $2, false) AS is_recovered,
       coalesce(h.seq, 0) AS last, coalesce(h.committed, 0) AS committed, coalesce(p.seq, 0) AS projected
  FROM unnest($1::uuid[]) AS id LEFT JOIN show_head h ON h.show_id = id LEFT JOIN projected p ON p.show_id = id";

fn incarnation(app: &App) -> i64 {
    // The incarnation is the same for every journal.
    app.engine.replicas.standing(JournalId(Uuid::nil())).incarnation.cast_signed()
}

async fn is_complete(app: &App, incarnation: i64) -> anyhow::Result<bool> {
    if incarnation == 0 {
        return Ok(true);
    }
    let select = "SELECT FROM hall_bookings_complete WHERE incarnation = $1";
    Ok(app.pool.get().await?.query_opt(select, &[&incarnation]).await?.is_some())
}

/// 503 while bookings may be missing.
pub async fn require_complete(app: &App) -> Result<(), Problem> {
    if is_complete(app, incarnation(app)).await.map_err(db_failed)? {
        return Ok(());
    }
    let detail = format!("planning needs the region {}, which is still recovering its shows", app.region());
    Err(Problem::unavailable("home-region-away", detail, 5).with("region", app.region()))
}

/// Runs until the service stops.
pub(super) async fn run(app: App) {
    let mut recovery = Recovery { app: app.clone(), awaited: None };
    Task::every("hall_bookings_recovery", PERIOD)
        .run_on(&app.stop, &mut recovery, |it| Box::pin(it.pass()))
        .await;
}

struct Recovery {
    app: App,
    /// The shows whose read models may be incomplete, each with its last entry once it has recovered. Later entries are not
    /// awaited, because sales never pause.
    awaited: Option<BTreeMap<ShowId, Option<i64>>>,
}

impl Recovery {
    async fn pass(&mut self) -> anyhow::Result<()> {
        let (app, incarnation) = (&self.app, incarnation(&self.app));
        // A copy of the registry that lacks this process may lack shows too.
        let is_known = app.view.sessions().iter().any(|process| Some(process.no) == app.engine.session.no());
        if !is_known || !app.engine.is_first_process() || is_complete(app, incarnation).await? {
            self.awaited = None;
            return Ok(());
        }
        let awaited = self
            .awaited
            .get_or_insert_with(|| home_journals(app).shows.into_iter().map(|show| (show, None)).collect());
        let unled = remove_projected(app, awaited, incarnation).await?;
        let ask = |show: ShowId| async move { (show, forward::call(app, show, &Lead).await) };
        let asked = futures::stream::iter(unled).take(MOST_ASKED).map(ask).buffer_unordered(AT_ONCE);
        for (show, answer) in asked.collect::<Vec<_>>().await {
            match answer {
                Ok(()) => {}
                Err(LeaderError::NoJournal | LeaderError::Archived) => {
                    awaited.remove(&show);
                }
                Err(error) => tracing::warn!(%show, %error, "planning waits for a show that cannot be led"),
            }
        }
        if awaited.is_empty() {
            // Planning reads the halls too.
            for journal in home_journals(app).records {
                journals::catch_up(app, journal)
                    .await
                    .map_err(|problem| anyhow::Error::msg(problem.detail))?;
            }
            rebuild(app, incarnation).await?;
            tracing::info!(incarnation, "rebuilt the bookings of halls");
        }
        Ok(())
    }
}

fn home_journals(app: &App) -> journals::ByKind {
    let all = app.regions().into_iter().flat_map(|owner| app.view.owned_by(&owner));
    journals::ByKind::of(all.map(|(journal, _)| journal).filter(|journal| journal.is_home(app.region())))
}

/// Returns the shows that need a leader before they can be projected.
async fn remove_projected(
    app: &App,
    awaited: &mut BTreeMap<ShowId, Option<i64>>,
    incarnation: i64,
) -> anyhow::Result<Vec<ShowId>> {
    let ids: Vec<Uuid> = awaited.keys().map(|show| show.0).collect();
    let archived = Ballot::ARCHIVED.epoch.cast_signed();
    let mut unled = Vec::new();
    for row in app.pool.get().await?.query(HEADS, &[&ids, &incarnation, &archived]).await? {
        let (show, last): (ShowId, i64) = (ShowId(row.get("id")), row.get("last"));
        // The next leader may drop the last entries.
        let wanted = awaited.remove(&show).flatten().map_or(last, |wanted| wanted.min(last));
        if row.get("is_archived") {
            continue;
        }
        if !row.get::<_, bool>("is_recovered") || last == 0 {
            awaited.insert(show, None);
            unled.push(show);
        } else if row.get::<_, i64>("projected") < wanted {
            awaited.insert(show, Some(wanted));
            if row.get::<_, i64>("committed") < wanted {
                unled.push(show);
            } else {
                app.projection_queue.add(show.into());
            }
        }
    }
    Ok(unled)
}

/// Replaces all bookings, because those of a restored backup may be outdated.
pub(super) async fn rebuild(app: &App, incarnation: i64) -> anyhow::Result<()> {
    let mut client = app.pool.get().await?;
    let transaction = client.transaction().await?;
    let claim = "UPDATE hall_bookings_complete SET incarnation = $1 WHERE incarnation <> $1";
    if transaction.execute(claim, &[&incarnation]).await? == 1 {
        transaction.execute("DELETE FROM hall_bookings", &[]).await?;
        booking::add_missing(app, &transaction).await?;
    }
    Ok(transaction.commit().await?)
}

/// Makes the owner lead a show, which completes its replicas and tells whether it has a journal.
#[derive(Serialize, Deserialize)]
pub(super) struct Lead;

impl Call for Lead {
    const NAME: &'static str = "hall_bookings.lead";
    type Id = ShowId;
    type Reply = ();

    async fn run(&self, app: &App, show: ShowId) -> Result<(), LeaderError> {
        app.engine.leaders.get(show).await.map(drop)
    }
}
