//! Removes an archived journal from Postgres, or restores it, in one transaction each.
//!
//! A process that leads the journal meanwhile cannot bring it back, because the removal locks the head's row and
//! changes its promise. An append under way needs the same row. If it commits first, the head differs from
//! the file, and nothing is removed. If it waits, it then finds a promise that is not its own, and writes
//! nothing. The promise refuses every later attempt to lead. The projector writes only entries after
//! `projected`, which stays at the last entry.

use common::JournalId;
use data_encoding::HEXLOWER;
use engine::journal::years;
use replication::Ballot;
use tokio_postgres::Transaction;

use super::file::{Archived, Line};
use crate::verify::Store;

/// The result of a removal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Removed {
    Done,
    /// The head differs from the archived one.
    HeadChanged,
}

const SEAL: &str = "
UPDATE show_head SET promised_epoch = $4, promised_session = $5, promised_attempt = $6, committed = 0,
                     nonce = nonce + 1
 WHERE show_id = $1 AND seq = $2 AND hash = $3 AND committed = seq
   AND (promised_epoch, promised_session, promised_attempt) = ($7, $8, $9)";

type Params = [i64; 3];

fn params(ballot: Ballot) -> anyhow::Result<Params> {
    Ok([i64::try_from(ballot.epoch)?, i64::try_from(ballot.session)?, i64::try_from(ballot.attempt)?])
}

/// Seals the head and removes the journal's rows, if the head is still the archived one.
pub(super) async fn remove(
    store: &Store,
    archived: &Archived,
    forget_lists: bool,
) -> anyhow::Result<Removed> {
    let mut client = store.pool.get().await?;
    let transaction = client.transaction().await?;
    let (seq, hash) = (i64::try_from(archived.seq)?, HEXLOWER.decode(archived.hash.as_bytes())?);
    let (sealed, own, journal) = (params(Ballot::ARCHIVED)?, params(archived.promised)?, archived.journal.0);
    let changed = transaction
        .execute(
            SEAL,
            &[&journal, &seq, &hash, &sealed[0], &sealed[1], &sealed[2], &own[0], &own[1], &own[2]],
        )
        .await?;
    // Locked, so that a projector that is writing finishes first, or finds nothing to do.
    let select = "SELECT seq FROM projected WHERE show_id = $1 FOR UPDATE";
    let projected = transaction.query_opt(select, &[&journal]).await?.map_or(0, |row| row.get::<_, i64>(0));
    if changed == 0 || projected < seq {
        transaction.rollback().await?;
        return Ok(Removed::HeadChanged);
    }
    transaction.execute("DELETE FROM show_journal WHERE show_id = $1", &[&journal]).await?;
    transaction.execute("DELETE FROM snapshots WHERE show_id = $1", &[&journal]).await?;
    forget(&transaction, archived.journal, forget_lists).await?;
    transaction.commit().await?;
    Ok(Removed::Done)
}

/// Removes read models: always those that only open journals need, and with `lists` also those of lists and reports.
pub(super) async fn forget(
    transaction: &Transaction<'_>,
    journal: JournalId,
    lists: bool,
) -> Result<(), tokio_postgres::Error> {
    for table in ["tickets", "refunds", "hall_bookings", "waiting_entries"] {
        transaction.execute(&format!("DELETE FROM {table} WHERE show_id = $1"), &[&journal.0]).await?;
    }
    if lists {
        for table in ["reservations", "payments", "movements", "used_cancellations"] {
            transaction.execute(&format!("DELETE FROM {table} WHERE show_id = $1"), &[&journal.0]).await?;
        }
        transaction.execute("DELETE FROM shows WHERE id = $1", &[&journal.0]).await?;
    }
    Ok(())
}

/// Restores a journal as it was archived, hash for hash. The projector then rebuilds its read models. Fails if
/// the journal is not archived, or if its tombstone differs from the file.
pub async fn restore(store: &Store, archived: &Archived, lines: &[Line]) -> anyhow::Result<()> {
    // Creates the partition again if the year was dropped.
    years::make(&store.pool, year_of(archived.journal)?).await?;
    let mut client = store.pool.get().await?;
    let transaction = client.transaction().await?;
    let journal = archived.journal.0;
    let (seq, hash) = (i64::try_from(archived.seq)?, HEXLOWER.decode(archived.hash.as_bytes())?);
    let (sealed, promised) = (params(Ballot::ARCHIVED)?, params(archived.promised)?);
    let accepted = params(archived.accepted)?;
    let tombstone =
        "INSERT INTO show_head (show_id, promised_epoch, promised_session, promised_attempt, seq, hash)
                     VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING";
    transaction.execute(tombstone, &[&journal, &sealed[0], &sealed[1], &sealed[2], &seq, &hash]).await?;
    // The promise is set to its old value, since nothing was promised or accepted after it.
    let open = "UPDATE show_head
           SET promised_epoch = $4, promised_session = $5, promised_attempt = $6, committed = seq,
               accepted_epoch = $7, accepted_session = $8, accepted_attempt = $9, nonce = nonce + 1
         WHERE show_id = $1 AND seq = $2 AND hash = $3 AND promised_epoch = $10 AND committed = 0";
    let opened = transaction
        .execute(
            open,
            &[
                &journal,
                &seq,
                &hash,
                &promised[0],
                &promised[1],
                &promised[2],
                &accepted[0],
                &accepted[1],
                &accepted[2],
                &sealed[0],
            ],
        )
        .await?;
    anyhow::ensure!(
        opened == 1,
        "{} is not archived here, or its head differs from the file",
        archived.journal
    );
    let insert = "INSERT INTO show_journal (show_id, seq, epoch, session, attempt, at, format, hash, events)
                  VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)";
    for line in lines {
        let ballot = params(line.ballot)?;
        let (seq, hash) = (i64::try_from(line.seq)?, HEXLOWER.decode(line.hash.as_bytes())?);
        let events = line.events.as_bytes();
        transaction
            .execute(
                insert,
                &[&journal, &seq, &ballot[0], &ballot[1], &ballot[2], &line.at, &line.format, &hash, &events],
            )
            .await?;
    }
    transaction.execute("DELETE FROM projected WHERE show_id = $1", &[&journal]).await?;
    transaction.commit().await?;
    Ok(())
}

/// The year whose partition has the journal's entries.
pub(super) fn year_of(journal: JournalId) -> anyhow::Result<i16> {
    let millis = journal.0.as_bytes()[..6].iter().fold(0_i64, |sum, byte| (sum << 8) | i64::from(*byte));
    Ok(years::year_of(jiff::Timestamp::from_millisecond(millis)?))
}
