//! The calls that the leader of a journal of records executes for other processes.

use common::RecordsId;
use domain::records::{Store, StoreOutcome};
use engine::leaders::{LeaderError, Revision};
use serde::{Deserialize, Serialize};

use crate::runtime::app::App;
use crate::runtime::forward::Call;

#[derive(Serialize, Deserialize)]
pub(super) struct ReadRevision;

impl Call for ReadRevision {
    const NAME: &'static str = "records.revision";
    type Id = RecordsId;
    type Reply = Revision;

    async fn run(&self, app: &App, journal: RecordsId) -> Result<Revision, LeaderError> {
        app.engine.leaders.revision(journal).await
    }
}

#[derive(Serialize, Deserialize)]
pub(super) struct StoreRecords(pub Store);

impl Call for StoreRecords {
    const NAME: &'static str = "records.store";
    type Id = RecordsId;
    type Reply = (StoreOutcome, Revision);

    async fn run(&self, app: &App, journal: RecordsId) -> Result<Self::Reply, LeaderError> {
        app.engine.leaders.store(journal, self.0.clone()).await
    }
}
