//! The statements that write the read models. First each journal's position is claimed, then all rows are written in bulk.

use std::collections::HashSet;

use common::JournalId;
use common::version::READ_MODELS;
use deadpool_postgres::{Object, Transaction};
use tokio_postgres::types::ToSql;
use uuid::Uuid;

use super::rows::{ShowRow, TABLES, Update, WAITING};
use super::table::{self, name};
use crate::outputs::{events, notices};
use crate::runtime::audit;
use crate::runtime::messages::Notice;

/// Claims a journal's position if it is still the expected one. Otherwise another projector of the region has advanced
/// it, and the rows prepared for this journal are discarded. Rows that stay keep the journal at their revision.
const MOVE_ON: &str = "
UPDATE projected p SET seq = b.upto, free = b.free, held = b.held, sold = b.sold, blocked = b.blocked,
                       attend_at = b.attend_at, stated_at_seq = b.upto,
                       stated_revision = CASE WHEN b.is_whole THEN $10::smallint ELSE least(p.revision, $10) END
  FROM unnest($1::uuid[], $2::bigint[], $3::bigint[], $4::int[], $5::int[], $6::int[], $7::int[], $8::timestamptz[],
              $9::boolean[])
    AS b (show_id, before, upto, free, held, sold, blocked, attend_at, is_whole)
 WHERE p.show_id = b.show_id AND p.seq = b.before
RETURNING p.show_id";

const BEGIN: &str = "
INSERT INTO projected (show_id, seq, free, held, sold, blocked, attend_at, stated_at_seq, stated_revision)
SELECT b.show_id, b.upto, b.free, b.held, b.sold, b.blocked, b.attend_at, b.upto, $10::smallint
  FROM unnest($1::uuid[], $2::bigint[], $3::bigint[], $4::int[], $5::int[], $6::int[], $7::int[], $8::timestamptz[],
              $9::boolean[])
    AS b (show_id, before, upto, free, held, sold, blocked, attend_at, is_whole)
    ON CONFLICT DO NOTHING RETURNING show_id";

const SHOW: &str = "
INSERT INTO shows (id, cinema_id, hall_id, movie_id, starts_at, ends_at, on_sale_at, status, home, currency, view)
VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)
ON CONFLICT (id) DO UPDATE SET hall_id = excluded.hall_id, movie_id = excluded.movie_id,
    starts_at = excluded.starts_at, ends_at = excluded.ends_at,
    on_sale_at = excluded.on_sale_at, status = excluded.status, view = excluded.view";

/// Writes in one transaction. Returns the journals whose positions were claimed; only their rows and messages are written.
pub(super) async fn commit(client: &mut Object, updates: &[Update]) -> anyhow::Result<HashSet<JournalId>> {
    let transaction = client.transaction().await?;
    // A crash loses the rows together with the positions, and they are folded again. So the commit need not wait for
    // the disk.
    transaction.batch_execute("SET LOCAL synchronous_commit = off").await?;
    let claimed = claim(&transaction, updates).await?;
    let updates = Vec::from_iter(updates.iter().filter(|update| claimed.contains(&update.journal)));
    for update in &updates {
        if let Some(row) = &update.show {
            write_show(&transaction, row).await?;
        }
    }
    for (n, table) in TABLES.into_iter().enumerate() {
        let is_replaced = |one: &Update| one.is_whole || (table == WAITING && one.span.touched.waiting_list);
        let replaced = Vec::from_iter(updates.iter().filter(|one| is_replaced(one)).map(|one| one.journal.0));
        if !replaced.is_empty() {
            let delete = format!("DELETE FROM {} WHERE show_id = ANY($1)", table.0);
            transaction.execute(&transaction.prepare_cached(&delete).await?, &[&replaced]).await?;
        }
        let rows = updates.iter().map(|update| &update.rows[n]).collect();
        table::write(&transaction, rows).await?;
    }
    write_messages(&transaction, &updates).await?;
    transaction.commit().await?;
    Ok(claimed)
}

async fn write_messages(transaction: &Transaction<'_>, updates: &[&Update]) -> anyhow::Result<()> {
    let (mut lines, mut notices, mut events) = (Vec::new(), Vec::<&Notice>::new(), Vec::new());
    for Update { span, before, .. } in updates {
        for (_, messages) in span.messages.iter().filter(|(seq, _)| seq > before) {
            lines.extend_from_slice(&messages.audit_lines);
            notices.extend(&messages.notices);
            events.extend_from_slice(&messages.events);
        }
    }
    audit::put(transaction, &lines).await?;
    notices::put(transaction, &notices).await?;
    Ok(events::put(transaction, events).await?)
}

/// Advances the positions of the journals that are still at the expected position. Returns these journals.
async fn claim(transaction: &Transaction<'_>, updates: &[Update]) -> anyhow::Result<HashSet<JournalId>> {
    let mut claimed = HashSet::with_capacity(updates.len());
    for (statement, first) in [(MOVE_ON, false), (BEGIN, true)] {
        let of: Vec<_> = updates.iter().filter(|p| (p.before == 0) == first).collect();
        if of.is_empty() {
            continue;
        }
        let journals: Vec<Uuid> = of.iter().map(|p| p.journal.0).collect();
        let before = of.iter().map(|p| i64::try_from(p.before)).collect::<Result<Vec<i64>, _>>()?;
        let upto = of.iter().map(|p| i64::try_from(p.span.upto)).collect::<Result<Vec<i64>, _>>()?;
        let [free, held, sold, blocked] =
            [0, 1, 2, 3].map(|n: usize| of.iter().map(|p| p.counts[n]).collect::<Vec<i32>>());
        let attend_at: Vec<_> = of.iter().map(|p| p.attend_at).collect();
        let is_whole: Vec<bool> = of.iter().map(|p| p.is_whole).collect();
        let statement = transaction.prepare_cached(statement).await?;
        let params: [&(dyn ToSql + Sync); 10] =
            [&journals, &before, &upto, &free, &held, &sold, &blocked, &attend_at, &is_whole, &READ_MODELS];
        let rows = transaction.query(&statement, &params).await?;
        claimed.extend(rows.iter().map(|row| JournalId(row.get(0))));
    }
    Ok(claimed)
}

async fn write_show(transaction: &Transaction<'_>, row: &ShowRow) -> anyhow::Result<()> {
    let show = &row.view;
    let (cinema, hall, movie) = (show.cinema_id.0, show.hall_id.0, show.movie_id.0);
    let params: [&(dyn ToSql + Sync); 11] = [
        &show.id.0,
        &cinema,
        &hall,
        &movie,
        &show.starts_at,
        &row.ends_at,
        &show.on_sale_at,
        &name(show.status),
        &show.region.as_str(),
        &row.currency,
        &row.json,
    ];
    transaction.execute(&transaction.prepare_cached(SHOW).await?, &params).await?;
    Ok(())
}
