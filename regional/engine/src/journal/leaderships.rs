//! The history of a journal's leaders: the first entry of each ballot is its leader's `Led`.

use common::JournalId;
use jiff::Timestamp;
use replication::Ballot;

use super::store::{ballot, number};
use super::{JournalError, JournalStore};

/// The beginning of one leadership.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Led {
    pub ballot: Ballot,
    pub seq: u64,
    pub at: Timestamp,
}

impl JournalStore {
    /// The last `limit` leaderships, newest first.
    pub async fn leaderships(&self, journal: JournalId, limit: i64) -> Result<Vec<Led>, JournalError> {
        // Times never decrease within a journal, so the least one is that of the ballot's first entry.
        let select = "SELECT epoch, session, attempt, min(seq) AS seq, min(at) AS at FROM show_journal
                       WHERE show_id = $1 GROUP BY epoch, session, attempt ORDER BY min(seq) DESC LIMIT $2";
        let rows = self.client().await?.query(select, &[&journal.0, &limit]).await?;
        let led = |row| Led { ballot: ballot(row, ""), seq: number(row, "seq"), at: row.get("at") };
        Ok(rows.iter().map(led).collect())
    }
}
