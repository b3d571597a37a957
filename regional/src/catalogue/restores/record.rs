//! Copies the restores of this database into the cinemas' journals, from which regions that are added later learn them.

use std::time::Duration;

use common::CinemaId;
use common::tasks::Task;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::runtime::app::App;
use crate::runtime::records::{self, Change, Owner, Record, Tables};

const RETRY: Duration = Duration::from_secs(5);
const MISSING: &str = "
SELECT id, restored_at FROM cinemas, restores EXCEPT SELECT cinema_id, restored_at FROM cinema_restores";

#[derive(Serialize, Deserialize)]
pub(super) struct Restore {
    at: Timestamp,
}

impl Record for Restore {
    const KIND: &'static str = "restore";
    const TABLE: &'static str = "cinema_restores";

    fn key(&self, _: &Owner) -> String {
        self.at.to_string()
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let insert =
            "INSERT INTO cinema_restores (cinema_id, restored_at) VALUES ($1, $2) ON CONFLICT DO NOTHING";
        tables.execute(insert, &[&tables.owner.cinema()?.0, &self.at]).await
    }

    async fn existing(app: &App, owner: &Owner) -> anyhow::Result<Vec<Self>> {
        let select = "SELECT restored_at FROM cinema_restores WHERE cinema_id = $1 ORDER BY 1";
        let rows = app.pool.get().await?.query(select, &[&owner.cinema()?.0]).await?;
        Ok(rows.iter().map(|row| Self { at: row.get(0) }).collect())
    }
}

/// Ends after its first complete pass, because nothing is restored while a process runs.
pub(super) async fn replicate(app: App) {
    let done = app.stop.child_token();
    let pass = || async {
        let rows = app.pool.get().await?.query(MISSING, &[]).await?;
        for row in rows {
            let (cinema, at): (_, Timestamp) = (CinemaId(row.get(0)), row.get(1));
            let decide = || async move { Ok((Change::default().put(Restore { at }), ())) };
            records::change(&app, cinema, decide).await.map_err(|problem| anyhow::anyhow!("{problem:?}"))?;
        }
        done.cancel();
        Ok(())
    };
    Task::every("restores", RETRY).quiet().run(&done, pass).await;
}
