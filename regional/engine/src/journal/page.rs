//! Reads a page of a journal for another region: one consistent snapshot, limited in bytes.

use common::JournalId;
use tokio_postgres::IsolationLevel;

use super::statements::{self, BadRow};
use super::{Entry, Head, JournalStore, Mark};
use crate::session::guard::{self, StoreMark};

/// The limits of one page: the size of its entries in bytes, and their number. A page has at least one entry, even a
/// larger one.
const BYTES: i64 = 1 << 20;
const ENTRIES: i64 = 2_048;

const BEFORE: &str =
    "SELECT seq, epoch, session, attempt, hash FROM show_journal WHERE show_id = $1 AND seq = $2";

const PAGE: &str = "
SELECT seq, epoch, session, attempt, at, format, hash, events
  FROM (SELECT *, sum(octet_length(events) + 96) OVER (ORDER BY seq) AS upto_here
          FROM (SELECT * FROM show_journal WHERE show_id = $1 AND seq > $2 ORDER BY seq LIMIT $3) AS next) AS page
 WHERE upto_here <= $4 OR seq = $2 + 1 ORDER BY seq";

/// Some entries of a journal, with the head and the store's position.
pub struct Page {
    /// `None`: this store does not have the journal.
    pub head: Option<Head>,
    /// The entry before the page. `None`: this store does not have it.
    pub before: Option<Mark>,
    pub entries: Vec<Entry>,
    /// The store's position, read after everything else.
    pub store: StoreMark,
}

impl JournalStore {
    /// The entries after number `after`, as many as fit into one answer.
    pub async fn page(&self, journal: JournalId, after: u64) -> anyhow::Result<Page> {
        let mut client = self.client().await?;
        let snapshot = client.build_transaction().isolation_level(IsolationLevel::RepeatableRead);
        let snapshot = snapshot.read_only(true).start().await?;
        // Prepared once per connection, because a recovering region reads thousands of journals at once.
        let (head, entry, page) = futures::try_join!(
            snapshot.prepare_cached(statements::HEAD),
            snapshot.prepare_cached(BEFORE),
            snapshot.prepare_cached(PAGE),
        )?;
        let params: [&(dyn tokio_postgres::types::ToSql + Sync); 4] =
            [&journal.0, &after.cast_signed(), &ENTRIES, &BYTES];
        let (head, entry, rows) = futures::try_join!(
            snapshot.query_opt(&head, &params[..1]),
            snapshot.query_opt(&entry, &params[..2]),
            snapshot.query(&page, &params),
        )?;
        let head = head.map(|row| statements::head(&row).ok_or(BadRow(journal))).transpose()?;
        let before = match after {
            0 => Some(Mark::default()),
            _ => entry.map(|row| statements::mark(&row).ok_or(BadRow(journal))).transpose()?,
        };
        let entries: Option<Vec<Entry>> = rows.iter().map(|row| statements::entry(journal, row)).collect();
        let entries = entries.ok_or(BadRow(journal))?;
        // Nothing was written. The rollback shares a round trip with the next statement.
        drop(snapshot);
        let store = guard::read(&client).await?;
        Ok(Page { head, before, entries, store })
    }
}
