//! What the leader of a journal of records does for callers.

use common::{JournalId, RecordsId};
use domain::records::{Records, Store, StoreOutcome};
use domain::{CommandRecord, CommandRequest, Event, Refusal};
use futures::future::BoxFuture;
use replication::Ballot;
use serde::{Deserialize, Serialize};

use super::{CommandResult, Handle, LeaderError, Leaders, Link, task};

/// A committed entry. A store that has an entry with this number and ballot has the committed journal up to there, even if
/// its own mark is lower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Position {
    pub seq: u64,
    pub ballot: Ballot,
}

/// A revision of a journal of records, and an entry at which the journal has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Revision {
    pub number: u64,
    pub at: Position,
}

impl Link {
    /// The last entry has the leadership's ballot, because every leadership begins with an entry.
    fn position(&self) -> Position {
        Position { seq: self.committed.read().seq(), ballot: self.ballot }
    }
}

impl Handle<Records> {
    fn with_revision<T>(&self, look: impl FnOnce(&Records) -> T) -> (T, Revision) {
        self.read(|records| {
            let at = Position { seq: records.head.seq, ballot: self.link.ballot };
            (look(records), Revision { number: records.revision, at })
        })
    }
}

impl Leaders {
    /// The last committed entry of a journal of any kind. Obtains the leadership first.
    pub fn position(&self, journal: JournalId) -> BoxFuture<'_, Result<Position, LeaderError>> {
        Box::pin(async move { Ok(self.requested(journal, None).await?.position()) })
    }

    pub fn position_if_led(&self, journal: JournalId) -> Option<Position> {
        self.0.active.link(journal).map(|link| link.position())
    }

    /// The latest revision, with the proof that no other process has led since this call began.
    pub async fn revision(&self, journal: RecordsId) -> Result<Revision, LeaderError> {
        let handle = self.get(journal).await?;
        handle.prove_current().await?;
        Ok(handle.with_revision(|_| ()).1)
    }

    /// Stores records, and returns the revision afterwards. The first store opens the journal, which the registry must
    /// know already.
    pub fn store(
        &self,
        journal: RecordsId,
        store: Store,
    ) -> BoxFuture<'_, Result<(StoreOutcome, Revision), LeaderError>> {
        Box::pin(async move {
            let (id, after) = (store.id, store.after);
            if after == 0 {
                let events = vec![Event::RecordsOpened { journal }];
                self.create(journal, CommandRecord::new(task::now(), events)).await?;
            }
            let (handle, result) = self.execute(journal, CommandRequest::new(store)).await?;
            match result {
                CommandResult::Refused { refusal: Refusal::UpgradeNotFinished, .. } => {
                    Err(LeaderError::Unavailable("the platform version is not known yet".into()))
                }
                CommandResult::Refused { refusal, .. } => {
                    Err(LeaderError::Broken(format!("{journal}: {refusal:?}")))
                }
                CommandResult::Done { .. } => Ok(handle.with_revision(|_| StoreOutcome::Stored)),
                CommandResult::Already => Ok(handle.with_revision(|records| records.outcome(id, after))),
            }
        })
    }
}
