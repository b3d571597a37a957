//! Reads the journals of a cinema's shows. Read models contain only the present state of a payment and follow the
//! journals with a delay, whereas reports and shifts need to know when money moved and who moved it.

use std::ops::Range;
use std::time::Duration;

use common::{CinemaId, Problem, ShowId};
use engine::journal::JournalError;
use futures::TryStreamExt;
use jiff::Timestamp;
use show::{CommandRecord, Show};
use tokio::time::Instant;

use crate::app::{App, db_failed};

/// Limits the work of one request.
const MAX_ENTRIES: u64 = 1_000_000;
/// How long a request waits for the local store to receive the latest commits.
const COMMITS_WITHIN: Duration = Duration::from_secs(3);

/// $4 is the cinema's book of gift cards. The margins allow for leaders whose clocks differ.
const ACTIVE_JOURNALS: &str = "
SELECT s.id, h.seq, h.committed
  FROM (SELECT id FROM shows WHERE cinema_id = $1 UNION ALL SELECT $4::uuid) s JOIN show_head h ON h.show_id = s.id
 WHERE (SELECT j.at FROM show_journal j WHERE j.show_id = s.id AND j.seq = h.seq) >= $2::timestamptz - interval '1 hour'
   AND (SELECT j.at FROM show_journal j WHERE j.show_id = s.id AND j.seq = 1) < $3::timestamptz + interval '1 hour'
 ORDER BY s.id";

/// The reader of one request.
pub struct JournalReader<'a> {
    app: &'a App,
    entries_left: u64,
    deadline: Instant,
}

/// A journal's position in the local store.
#[derive(Clone, Copy)]
pub struct Position {
    show: ShowId,
    stored: u64,
    committed: u64,
}

impl<'a> JournalReader<'a> {
    pub async fn new(app: &'a App) -> Self {
        app.projection_queue.caught_up().await;
        Self { app, entries_left: MAX_ENTRIES, deadline: Instant::now() + COMMITS_WITHIN }
    }

    pub fn without_limit(self) -> Self {
        Self { entries_left: u64::MAX, ..self }
    }

    /// The cinema's journals that can have entries within `span`.
    pub async fn active_journals(
        &mut self,
        cinema: CinemaId,
        span: &Range<Timestamp>,
    ) -> Result<Vec<Position>, Problem> {
        let rows = self
            .app
            .db()
            .await?
            .query(ACTIVE_JOURNALS, &[&cinema.0, &span.start, &span.end, &cinema.book().0])
            .await;
        let mut positions = Vec::new();
        for row in rows.map_err(db_failed)? {
            let [stored, committed] =
                ["seq", "committed"].map(|column| row.get::<_, i64>(column).unsigned_abs());
            positions.push(Position { show: ShowId(row.get("id")), stored, committed });
            self.entries_left = self.entries_left.saturating_sub(stored);
        }
        if self.entries_left == 0 {
            return Err(Problem::invalid("to", "the report is too large; choose fewer days or one cinema"));
        }
        Ok(positions)
    }

    /// Calls `visit` for each committed record, with the state after it.
    pub async fn fold(
        &self,
        position: Position,
        mut visit: impl FnMut(&Show, &CommandRecord) + Send,
    ) -> Result<(), Problem> {
        let upto = self.committed(position).await.map_err(db_failed)?;
        let entries = self.app.engine.journal.entries(position.show, 0, upto).await.map_err(db_failed)?;
        let mut entries = std::pin::pin!(entries);
        let mut state = None;
        while let Some(entry) = entries.try_next().await.map_err(db_failed)? {
            for record in &entry.groups {
                state = Show::fold(state, entry.seq, std::slice::from_ref(record)).map_err(db_failed)?;
                if let Some(show) = &state {
                    visit(show, record);
                }
            }
            tokio::task::coop::consume_budget().await;
        }
        Ok(())
    }

    /// The last entry that is both stored here and known to be committed. A store records a commit shortly after the
    /// response to the cashier, so this waits for it.
    async fn committed(
        &self,
        Position { show, mut stored, mut committed }: Position,
    ) -> Result<u64, JournalError> {
        let led = self.app.engine.leaders.get_if_led(show).map(|handle| handle.read(|state| state.seq));
        let wanted = led.unwrap_or(stored);
        loop {
            let known = committed.max(led.unwrap_or(0).min(stored));
            if known >= wanted || Instant::now() >= self.deadline {
                return Ok(known);
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
            let head = self.app.engine.journal.head(show).await?.ok_or(JournalError::Unknown)?;
            (stored, committed) = (head.last.seq, head.committed);
        }
    }
}
