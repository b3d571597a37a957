//! Queries about many journals at once.

use std::collections::HashMap;

use common::JournalId;
use replication::Ballot;
use uuid::Uuid;

use super::store::{JournalError, JournalStore, big};

/// How many committed entries a replica may be behind the leader and still count as caught up.
const UNDER_WAY: i64 = 256;

const EPOCHS: &str = "SELECT show_id, accepted_epoch, promised_epoch FROM show_head WHERE show_id = ANY ($1)";

/// Excludes archived journals, which no process leads.
const ENDS: &str = "
SELECT show_id, seq, hash, committed FROM show_head
 WHERE show_id = ANY ($1) AND seq > 0 AND promised_epoch < $2";

/// A journal that is led is being replicated, so its replica here may be behind by the entries under way.
const LACKED: &str = "
SELECT p.id FROM unnest($1::uuid[], $2::bigint[], $3::bytea[], $4::bigint[], $5::boolean[])
                   AS p (id, seq, hash, committed, led)
  LEFT JOIN show_head h ON h.show_id = p.id
  LEFT JOIN show_journal j ON j.show_id = p.id AND j.seq = p.seq
 WHERE coalesce(h.promised_epoch, 0) < $6
   AND CASE WHEN p.led THEN coalesce(h.seq, 0) + $7 < p.committed
            ELSE j.hash IS DISTINCT FROM p.hash OR h.seq <> p.seq OR h.committed < p.committed END";

const NOT_WHOLE: &str = "
SELECT show_id FROM show_head
 WHERE show_id > $1 AND incarnation < $2 AND promised_epoch < $3 AND show_id <> ALL ($4)
 ORDER BY show_id LIMIT $5";

/// The end of a journal in one store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct End {
    pub journal: JournalId,
    pub seq: u64,
    pub hash: Vec<u8>,
    pub committed: u64,
    /// A process of that region leads the journal and is sending entries.
    pub led: bool,
}

fn ids(journals: &[JournalId]) -> Vec<Uuid> {
    journals.iter().map(|journal| journal.0).collect()
}

impl JournalStore {
    /// The epoch of each journal's last entry: 0 for an empty journal, that of [`Ballot::ARCHIVED`] for an archived journal.
    pub async fn epochs(&self, journals: &[JournalId]) -> Result<HashMap<JournalId, u64>, JournalError> {
        let client = self.client().await?;
        let rows = client.query(&client.prepare_cached(EPOCHS).await?, &[&ids(journals)]).await?;
        let epoch = |row: &tokio_postgres::Row| {
            let (accepted, promised): (i64, i64) = (row.get("accepted_epoch"), row.get("promised_epoch"));
            let archived = promised.unsigned_abs() == Ballot::ARCHIVED.epoch;
            (JournalId(row.get("show_id")), if archived { promised } else { accepted }.unsigned_abs())
        };
        Ok(rows.iter().map(epoch).collect())
    }

    /// The ends of these journals in this store, without empty and archived ones.
    pub async fn ends(&self, journals: &[JournalId]) -> Result<Vec<End>, JournalError> {
        let client = self.client().await?;
        let statement = client.prepare_cached(ENDS).await?;
        let rows = client.query(&statement, &[&ids(journals), &big(Ballot::ARCHIVED.epoch)]).await?;
        let end = |row: &tokio_postgres::Row| End {
            journal: JournalId(row.get("show_id")),
            seq: row.get::<_, i64>("seq").unsigned_abs(),
            hash: row.get("hash"),
            committed: row.get::<_, i64>("committed").unsigned_abs(),
            led: false,
        };
        Ok(rows.iter().map(end).collect())
    }

    /// The journals that lack entries here, compared with their `ends` in another store.
    pub async fn lagging_journals(&self, ends: &[End]) -> Result<Vec<JournalId>, JournalError> {
        let journals: Vec<Uuid> = ends.iter().map(|end| end.journal.0).collect();
        let (seqs, committed): (Vec<i64>, Vec<i64>) =
            ends.iter().map(|end| (big(end.seq), big(end.committed))).unzip();
        let hashes: Vec<&[u8]> = ends.iter().map(|end| &end.hash[..]).collect();
        let led: Vec<bool> = ends.iter().map(|end| end.led).collect();
        let client = self.client().await?;
        let statement = client.prepare_cached(LACKED).await?;
        let params: [&(dyn tokio_postgres::types::ToSql + Sync); 7] =
            [&journals, &seqs, &hashes, &committed, &led, &big(Ballot::ARCHIVED.epoch), &UNDER_WAY];
        let rows = client.query(&statement, &params).await?;
        Ok(rows.iter().map(|row| JournalId(row.get(0))).collect())
    }

    /// Journals after `after`, in order, whose replica has not recovered in the present `incarnation` of the store.
    /// Excludes those in `but` and archived ones.
    pub async fn unrecovered_journals(
        &self,
        after: JournalId,
        incarnation: u64,
        but: &[JournalId],
        limit: i64,
    ) -> Result<Vec<JournalId>, JournalError> {
        let params: [&(dyn tokio_postgres::types::ToSql + Sync); 5] =
            [&after.0, &big(incarnation), &big(Ballot::ARCHIVED.epoch), &ids(but), &limit];
        let rows = self.client().await?.query(NOT_WHOLE, &params).await?;
        Ok(rows.iter().map(|row| JournalId(row.get(0))).collect())
    }

    /// Journals with committed entries that `table` does not contain yet, each with the last entry that it contains. The
    /// table is a projection with one row per journal, with the columns `show_id` and `seq`.
    pub async fn ahead_of(&self, table: &str, limit: i64) -> Result<HashMap<JournalId, u64>, JournalError> {
        let select = format!(
            "SELECT h.show_id, coalesce(p.seq, 0) FROM show_head h LEFT JOIN {table} p USING (show_id)
              WHERE h.committed > coalesce(p.seq, 0) LIMIT $1"
        );
        let rows = self.client().await?.query(&select, &[&limit]).await?;
        Ok(rows.iter().map(|row| (JournalId(row.get(0)), row.get::<_, i64>(1).unsigned_abs())).collect())
    }
}
