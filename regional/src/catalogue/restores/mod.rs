//! What `marquee restore` means for receipts. The journals continue from the backup, and so count through numbers that lost
//! sales have used. Nobody knows how many those were, so the series gets a new name instead of a gap.
//!
//! Invariant: series and number name one receipt, even if the same backup is restored twice.

mod record;

use common::{CinemaId, JournalId, JournalKind, Problem, clock};
use deadpool_postgres::Pool;
use jiff::{SignedDuration, Timestamp};

use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::records::kind;

pub const FEATURE: Feature = Feature {
    records: &[kind::<record::Restore>()],
    tasks: |app| drop(tokio::spawn(record::replicate(app.clone()))),
    ..Feature::NONE
};

/// The id of a business day has the start of its date in UTC. In the easternmost zone it can sell this much earlier.
const DAY_LEAD: SignedDuration = SignedDuration::from_hours(15);

/// Notes that the database now has the backup of `taken_at`. No service may run on it yet.
pub async fn note(pool: &Pool, taken_at: Timestamp) -> anyhow::Result<()> {
    let insert = "INSERT INTO restores (restored_at, taken_at) VALUES ($1, $2)";
    pool.get().await?.execute(insert, &[&clock::now(), &taken_at]).await?;
    Ok(())
}

/// When the backup was taken that was restored last.
pub async fn last_backup(pool: &Pool) -> anyhow::Result<Option<Timestamp>> {
    let select = "SELECT taken_at FROM restores ORDER BY restored_at DESC LIMIT 1";
    Ok(pool.get().await?.query_opt(select, &[]).await?.map(|row| row.get(0)))
}

/// The times at which a cinema was restored.
#[cfg_attr(test, derive(Default))]
pub struct Restores(Vec<Timestamp>);

impl Restores {
    pub(crate) async fn of(app: &App, cinema: CinemaId) -> Result<Self, Problem> {
        // The region sells before the records are stored.
        let select = "SELECT restored_at FROM cinema_restores WHERE cinema_id = $1
                      UNION ALL SELECT restored_at FROM restores";
        Ok(Self(app.query_cached(select, &[&cinema.0]).await?.iter().map(|row| row.get(0)).collect()))
    }

    /// The series of what `journal` has numbered at this time: `name`, with the last restore that could have lost some of it.
    pub(crate) fn series(&self, name: impl std::fmt::Display, journal: JournalId, at: Timestamp) -> String {
        let created = Timestamp::from_millisecond((journal.0.as_u128() >> 80) as i64).unwrap_or_default();
        let first_sale = if let JournalKind::Day(_) = journal.kind() { created - DAY_LEAD } else { created };
        match self.0.iter().filter(|restored| (first_sale..=at).contains(restored)).max() {
            Some(restored) => format!("{name}-R{}", restored.strftime("%y%m%d%H%M%S")),
            None => name.to_string(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_restore_renames_only_series_that_can_have_lost_receipts() {
        let time = |text: &str| format!("2026-12-{text}:00Z").parse::<Timestamp>().unwrap();
        let restores = Restores(vec![time("18T20:30"), time("18T12:00")]);
        let show = |created| JournalId(uuid::Uuid::from_u128((time(created).as_millisecond() as u128) << 80));
        let day = |day| CinemaId::new(&"eu".parse().unwrap()).day(jiff::civil::date(2026, 12, day)).into();
        for (journal, at, series) in [
            (show("10T09:00"), "18T11:59", "s"),
            (show("10T09:00"), "18T12:01", "s-R261218120000"),
            (show("10T09:00"), "24T12:00", "s-R261218203000"),
            (show("18T13:00"), "18T14:00", "s"),
            (day(18), "18T14:00", "s-R261218120000"),
            // In New Zealand it is the 19th already.
            (day(19), "18T21:00", "s-R261218203000"),
            (day(20), "20T14:00", "s"),
        ] {
            assert_eq!(restores.series("s", journal, time(at)), series, "{at}");
        }
    }
}
