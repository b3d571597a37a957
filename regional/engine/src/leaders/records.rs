//! What the leader of a journal of records does for callers. Such a journal is led like a show.

use common::ShowId;
use domain::records::{Records, Store, StoreOutcome};
use domain::{Command, CommandRecord, CommandRequest, Event, Refusal};
use futures::future::BoxFuture;
use replication::Ballot;
use serde::{Deserialize, Serialize};

use super::{CommandResult, Committed, Handle, LeaderError, ShowLeaders, task};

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

impl Handle {
    /// The last entry has the leadership's ballot, because every leadership begins with an entry.
    fn position(&self) -> Position {
        Position { seq: self.committed.seq(), ballot: self.link.ballot }
    }

    fn read_records<T>(&self, look: impl FnOnce(&Records) -> T) -> Result<(T, Revision), LeaderError> {
        let Committed::Records(records) = &self.committed else { return Err(LeaderError::NoShow) };
        let records = records.read().expect("never poisoned");
        let at = Position { seq: records.seq, ballot: self.link.ballot };
        Ok((look(&records), Revision { number: records.revision, at }))
    }
}

impl ShowLeaders {
    /// The last committed entry of a journal of any kind. Obtains the leadership first.
    pub fn position(&self, journal: ShowId) -> BoxFuture<'_, Result<Position, LeaderError>> {
        Box::pin(async move { Ok(self.requested(journal, None).await?.position()) })
    }

    pub fn position_if_led(&self, journal: ShowId) -> Option<Position> {
        self.0.active.handle(journal).map(|handle| handle.position())
    }

    /// The latest revision, with the proof that no other process has led since this call began.
    pub async fn revision(&self, journal: ShowId) -> Result<Revision, LeaderError> {
        let handle = self.requested(journal, None).await?;
        handle.link.lease.confirm_now().await?;
        Ok(handle.read_records(|_| ())?.1)
    }

    /// Stores records, and returns the revision afterwards. The first store opens the journal, which the registry must
    /// know already.
    pub fn store(
        &self,
        journal: ShowId,
        store: Store,
    ) -> BoxFuture<'_, Result<(StoreOutcome, Revision), LeaderError>> {
        Box::pin(async move {
            let (id, after) = (store.id, store.after);
            if !journal.holds_records() {
                return Err(LeaderError::NoShow);
            }
            if after == 0 {
                let events = vec![Event::RecordsOpened { journal }];
                let group =
                    CommandRecord { at: task::now(), by: None, key: None, trace: None, from: None, events };
                self.requested(journal, Some(group)).await?;
            }
            let command = Command::Store(Box::new(store));
            let request = CommandRequest { command, by: None, key: None, trace: None, from: None };
            let (handle, result) = self.send(journal, request).await?;
            match result {
                CommandResult::Refused { refusal: Refusal::UpgradeNotFinished, .. } => {
                    Err(LeaderError::Unavailable("the platform version is not known yet".into()))
                }
                CommandResult::Refused { refusal, .. } => {
                    Err(LeaderError::Broken(format!("{journal}: {refusal:?}")))
                }
                CommandResult::Done { .. } => handle.read_records(|_| StoreOutcome::Stored),
                CommandResult::Already => handle.read_records(|records| records.outcome(id, after)),
            }
        })
    }
}
