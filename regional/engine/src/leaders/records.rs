//! What the leader of a journal of records does for callers.

use common::{JournalId, JournalKind, RecordsId};
use domain::records::{Records, Store, StoreOutcome};
use domain::{Command, CommandRecord, CommandRequest, Event, Refusal};
use futures::future::BoxFuture;
use replication::Ballot;
use serde::{Deserialize, Serialize};

use super::{CommandResult, LeaderError, Leaders, Link, task};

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

    fn read_records<T>(&self, look: impl FnOnce(&Records) -> T) -> Result<(T, Revision), LeaderError> {
        let state = self.committed.read();
        let records = state.as_records().ok_or(LeaderError::NoJournal)?;
        let at = Position { seq: records.head.seq, ballot: self.ballot };
        Ok((look(records), Revision { number: records.revision, at }))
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
        let link = self.requested(journal.into(), None).await?;
        link.lease.confirm_now().await?;
        Ok(link.read_records(|_| ())?.1)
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
            if JournalId::from(journal).kind() != JournalKind::Records(journal) {
                return Err(LeaderError::NoJournal);
            }
            if after == 0 {
                let events = vec![Event::RecordsOpened { journal }];
                let group = CommandRecord::new(task::now(), events);
                self.requested(journal.into(), Some(group)).await?;
            }
            let command = Command::Store(Box::new(store));
            let request = CommandRequest::new(command);
            let (link, result) = self.send(journal.into(), request).await?;
            match result {
                CommandResult::Refused { refusal: Refusal::UpgradeNotFinished, .. } => {
                    Err(LeaderError::Unavailable("the platform version is not known yet".into()))
                }
                CommandResult::Refused { refusal, .. } => {
                    Err(LeaderError::Broken(format!("{journal}: {refusal:?}")))
                }
                CommandResult::Done { .. } => link.read_records(|_| StoreOutcome::Stored),
                CommandResult::Already => link.read_records(|records| records.outcome(id, after)),
            }
        })
    }
}
