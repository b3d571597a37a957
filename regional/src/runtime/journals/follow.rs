//! Keeps this region's tables up to date with all journals of records, also those that no request here waits for.

use std::collections::HashMap;
use std::time::Duration;

use common::RecordsId;
use common::tasks::Task;
use futures::{FutureExt, StreamExt};

use super::project;
use crate::runtime::app::App;

const SWEEP: Duration = Duration::from_secs(5);
/// Fewer than the permits, so that requests do not wait behind a region's recovery.
const AT_ONCE: usize = 2;

/// The journals of records with entries that the tables lack.
const BEHIND: &str = "
SELECT h.show_id, h.seq, h.committed, coalesce(p.seq, 0) AS projected FROM show_head h LEFT JOIN projected p USING (show_id)
 WHERE h.show_id >= 'd0000000000000000000000000000000' AND h.show_id < 'f0000000000000000000000000000000'
   AND h.seq > least(h.committed, coalesce(p.seq, 0))";

pub(super) fn start(app: &App) {
    tokio::spawn(run(app.clone()));
    let (stop, mut sweeper) = (app.stop.clone(), Sweeper { app: app.clone(), unmarked: HashMap::new() });
    tokio::spawn(async move {
        Task::every("records", SWEEP).run_on(&stop, &mut sweeper, |sweeper| sweeper.pass().boxed()).await;
    });
}

/// Projects each journal of which the leader or the store reports a commit.
async fn run(app: App) {
    while let Some(changed) = app.stop.run_until_cancelled(app.engine.commits.changed_records()).await {
        futures::stream::iter(changed).for_each_concurrent(AT_ONCE, |journal| follow(&app, journal)).await;
    }
}

async fn follow(app: &App, journal: RecordsId) {
    let projected = async {
        let mut committed = app.engine.store.committed(journal.into()).await?.unwrap_or(0);
        // A leader knows of a commit before its store does.
        if let Some(led) =
            app.engine.leaders.position_if_led(journal.into()).filter(|led| led.seq > committed)
            && app.engine.store.hash_of(journal.into(), led.seq, led.ballot).await?.is_some()
        {
            committed = led.seq;
        }
        project::up_to(app, journal, committed).await
    };
    // The next sweep finds the journal again.
    if let Err(error) = projected.await {
        tracing::error!(%journal, error = %format!("{error:#}"), "cannot update read models");
    }
}

struct Sweeper {
    app: App,
    /// The last entry of each journal in which the last pass found it without a committed mark.
    unmarked: HashMap<RecordsId, i64>,
}

impl Sweeper {
    /// Finds the commits of which this process was not told. Also leads the journals whose leader ended before it sent the mark
    /// of its last entry: no region reads beyond the mark, and the next change may be weeks away.
    async fn pass(&mut self) -> anyhow::Result<()> {
        let engine = &self.app.engine;
        let rows = self.app.pool.get().await?.query(BEHIND, &[]).await?;
        let before = std::mem::take(&mut self.unmarked);
        let mut unled = Vec::new();
        for row in rows {
            let journal = RecordsId(row.get("show_id"));
            let [seq, committed, projected] =
                ["seq", "committed", "projected"].map(|name| row.get::<_, i64>(name));
            if projected < committed {
                engine.commits.notify_records(journal);
            }
            if committed < seq {
                self.unmarked.insert(journal, seq);
                unled.extend((before.get(&journal) == Some(&seq) && engine.owns(journal)).then_some(journal));
            }
        }
        if engine.is_first_process() {
            for journal in unled {
                if let Err(error) = engine.leaders.position(journal.into()).await {
                    tracing::warn!(%journal, %error, "cannot lead a journal of records yet");
                }
            }
        }
        Ok(())
    }
}
