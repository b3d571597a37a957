//! Books the halls for a whole publication in one transaction, so that shows can take each other's places.
//!
//! Invariant: a show that is about to leave its place gives up only what other entries need. If the publication is
//! interrupted, nobody else can book the hall where the show still is.

use std::collections::BTreeSet;

use common::{HallId, Problem, ShowId};
use deadpool_postgres::GenericClient;
use jiff::{SignedDuration, Timestamp};
use uuid::Uuid;

use super::model::Entry;
use crate::catalogue::shows::Occupancy;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

const MICROSECOND: SignedDuration = SignedDuration::from_micros(1);

/// The lock that every booking of a hall takes. The order prevents deadlocks.
const LOCK: &str = "
SELECT pg_advisory_xact_lock(hashtextextended(hall, 0)) FROM (SELECT unnest($1::text[]) AS hall ORDER BY 1) halls";

const IN_THE_WAY: &str = "
SELECT DISTINCT b.show_id, b.hall_id, lower(b.during), upper(b.during)
  FROM unnest($1::uuid[], $2::timestamptz[], $3::timestamptz[]) AS w (hall_id, begins, ends)
  JOIN hall_bookings b ON b.hall_id = w.hall_id AND b.during && tstzrange(w.begins, w.ends)
 ORDER BY 3";

const TAKE_OUT: &str = "
DELETE FROM hall_bookings WHERE show_id = ANY ($1) RETURNING show_id, hall_id, lower(during), upper(during)";

const FREE: &str = "
DELETE FROM hall_bookings b
 USING unnest($1::uuid[], $2::uuid[], $3::timestamptz[], $4::timestamptz[]) AS w (show_id, hall_id, begins, ends)
 WHERE b.show_id = w.show_id AND b.hall_id = w.hall_id AND b.during && tstzrange(w.begins, w.ends)";

const INSERT: &str = "
INSERT INTO hall_bookings (show_id, hall_id, during)
SELECT show_id, hall_id, tstzrange(begins, ends)
  FROM unnest($1::uuid[], $2::uuid[], $3::timestamptz[], $4::timestamptz[]) AS w (show_id, hall_id, begins, ends)";

type Booking = (ShowId, Occupancy);

/// What an entry does to the halls.
#[derive(Clone, Copy, Debug)]
pub(super) struct Claim {
    pub entry: Entry,
    pub show: ShowId,
    /// `None` for a new show.
    pub leaves: Option<Occupancy>,
    /// `None` for a cancellation.
    pub takes: Option<Occupancy>,
}

/// Who has the place that an entry wants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Occupant {
    Show(ShowId),
    Entry(Entry),
}

fn overlap(a: Occupancy, b: Occupancy) -> bool {
    a.hall == b.hall && a.from < b.until && b.from < a.until
}

/// The entries that cannot have their place. Of two that want the same one, the first gets it.
fn clashes(claims: &[Claim], booked: &[Booking]) -> Vec<(Entry, Occupant)> {
    let moving: BTreeSet<ShowId> = claims.iter().map(|claim| claim.show).collect();
    let staying = booked.iter().filter(|(show, _)| !moving.contains(show));
    let mut taken: Vec<_> = staying.map(|(show, place)| (Occupant::Show(*show), *place)).collect();
    let mut clashes = Vec::new();
    for claim in claims {
        let Some(wanted) = claim.takes else { continue };
        match taken.iter().find(|(_, place)| overlap(*place, wanted)) {
            Some((occupant, _)) => clashes.push((claim.entry, *occupant)),
            None => taken.push((Occupant::Entry(claim.entry), wanted)),
        }
    }
    clashes
}

/// The parts of an old booking that no new one needs.
fn remains((show, old): Booking, new: &[Booking]) -> Vec<Booking> {
    let mut parts = vec![old];
    for (_, taken) in new.iter().filter(|(_, taken)| overlap(*taken, old)) {
        let around = |part: Occupancy| {
            [
                Occupancy { until: part.until.min(taken.from), ..part },
                Occupancy { from: part.from.max(taken.until), ..part },
            ]
        };
        parts = parts.into_iter().flat_map(around).filter(|part| part.from < part.until).collect();
    }
    // The table's key has no hall, and the show may move to another one at the same time.
    let has_same_key = |part: &Occupancy| {
        new.iter().any(|(other, it)| *other == show && (it.from, it.until) == (part.from, part.until))
    };
    for part in parts.iter_mut().filter(|part| has_same_key(part)) {
        part.until -= MICROSECOND;
    }
    parts.into_iter().filter(|part| part.from < part.until).map(|part| (show, part)).collect()
}

fn wanted(claims: &[Claim]) -> Vec<Booking> {
    claims.iter().filter_map(|claim| Some((claim.show, claim.takes?))).collect()
}

/// Changes nothing.
pub(super) async fn find_clashes(app: &App, claims: &[Claim]) -> Result<Vec<(Entry, Occupant)>, Problem> {
    let booked = in_the_way(&app.db().await?, claims).await.map_err(db_failed)?;
    Ok(clashes(claims, &booked))
}

/// Books all places, or returns the clashes and books none.
pub(super) async fn book(app: &App, claims: &[Claim]) -> Result<Vec<(Entry, Occupant)>, Problem> {
    let mut client = app.db().await?;
    let booked = async {
        let db = client.transaction().await?;
        lock(&db, claims).await?;
        let clashes = clashes(claims, &in_the_way(&db, claims).await?);
        if clashes.is_empty() {
            let new = wanted(claims);
            let old = take_out(&db, claims).await?;
            write(&db, INSERT, &new).await?;
            let kept: Vec<Booking> = old.into_iter().flat_map(|old| remains(old, &new)).collect();
            write(&db, &format!("{INSERT} ON CONFLICT DO NOTHING"), &kept).await?;
            db.commit().await?;
        }
        Ok::<_, tokio_postgres::Error>(clashes)
    };
    booked.await.map_err(db_failed)
}

/// Leaves the shows of `done` only their new places, and those of `undone` only their old ones. If this fails, the reconciler
/// of bookings does it later.
pub(super) async fn settle(app: &App, done: &[Claim], undone: &[Claim]) {
    let all = [done, undone].concat();
    let mut places = wanted(done);
    // An entry that is done may have taken a part of such a place.
    let old = undone.iter().filter_map(|claim| Some((claim.show, claim.leaves?)));
    let kept: Vec<Booking> = old.flat_map(|old| remains(old, &places)).collect();
    places.extend(kept);
    // Other bookings of these shows belong to somebody else's change.
    let both = |claim: &Claim| [claim.leaves, claim.takes].map(|place| Some((claim.show, place?)));
    let own: Vec<Booking> = all.iter().flat_map(both).flatten().collect();
    let settled = async {
        let mut client = app.pool.get().await?;
        let db = client.transaction().await?;
        lock(&db, &all).await?;
        write(&db, FREE, &own).await?;
        write(&db, &format!("{INSERT} ON CONFLICT DO NOTHING"), &places).await?;
        anyhow::Ok(db.commit().await?)
    };
    if let Err(error) = settled.await {
        tracing::warn!(%error, "cannot free halls now, the reconciler will retry");
    }
}

async fn lock(db: &impl GenericClient, claims: &[Claim]) -> Result<(), tokio_postgres::Error> {
    let places = claims.iter().flat_map(|claim| [claim.leaves, claim.takes]).flatten();
    let halls: BTreeSet<String> = places.map(|place| place.hall.to_string()).collect();
    db.execute(LOCK, &[&Vec::from_iter(halls)]).await.map(drop)
}

fn columns(bookings: &[Booking]) -> (Vec<Uuid>, Vec<Uuid>, Vec<Timestamp>, Vec<Timestamp>) {
    bookings.iter().map(|(show, place)| (show.0, place.hall.0, place.from, place.until)).collect()
}

fn booking(row: &tokio_postgres::Row) -> Booking {
    (ShowId(row.get(0)), Occupancy { hall: HallId(row.get(1)), from: row.get(2), until: row.get(3) })
}

async fn in_the_way(
    db: &impl GenericClient,
    claims: &[Claim],
) -> Result<Vec<Booking>, tokio_postgres::Error> {
    let (_, halls, from, until) = columns(&wanted(claims));
    Ok(db.query(IN_THE_WAY, &[&halls, &from, &until]).await?.iter().map(booking).collect())
}

async fn take_out(db: &impl GenericClient, claims: &[Claim]) -> Result<Vec<Booking>, tokio_postgres::Error> {
    let shows: Vec<Uuid> = claims.iter().map(|claim| claim.show.0).collect();
    Ok(db.query(TAKE_OUT, &[&shows]).await?.iter().map(booking).collect())
}

async fn write(
    db: &impl GenericClient,
    statement: &str,
    bookings: &[Booking],
) -> Result<(), tokio_postgres::Error> {
    let (shows, halls, from, until) = columns(bookings);
    db.execute(statement, &[&shows, &halls, &from, &until]).await.map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::programme::List;

    fn show(number: u128) -> ShowId {
        ShowId(Uuid::from_u128(number))
    }

    fn place(hall: u128, from: i64, until: i64) -> Occupancy {
        let at = |hour| Timestamp::UNIX_EPOCH + SignedDuration::from_hours(hour);
        Occupancy { hall: HallId(Uuid::from_u128(hall)), from: at(from), until: at(until) }
    }

    fn claim(index: usize, takes: Option<Occupancy>) -> Claim {
        Claim { entry: Entry { list: List::Change, index }, show: show(index as u128), leaves: None, takes }
    }

    #[test]
    fn only_shows_that_stay_and_earlier_entries_are_in_the_way() {
        let booked = [(show(0), place(1, 0, 2)), (show(1), place(1, 2, 4)), (show(9), place(1, 4, 6))];
        let claims = [
            claim(0, Some(place(1, 2, 4))),
            claim(1, None),
            claim(2, Some(place(1, 0, 3))),
            claim(3, Some(place(1, 5, 7))),
            // Entries that lost their place do not occupy it.
            claim(4, Some(place(1, 6, 8))),
            claim(5, Some(place(2, 4, 6))),
        ];
        let expected =
            [(claims[2].entry, Occupant::Entry(claims[0].entry)), (claims[3].entry, Occupant::Show(show(9)))];
        assert_eq!(clashes(&claims, &booked), expected);
    }

    #[test]
    fn a_leaving_show_keeps_what_no_other_entry_needs() {
        let old = (show(0), place(1, 0, 10));
        let new = [(show(1), place(1, 2, 4)), (show(2), place(1, 8, 12)), (show(3), place(2, 0, 10))];
        assert_eq!(remains(old, &new), [(show(0), place(1, 0, 2)), (show(0), place(1, 4, 8))]);
        assert_eq!(remains(old, &[(show(1), place(1, 0, 10))]), []);
        let shorter = Occupancy { until: old.1.until - MICROSECOND, ..old.1 };
        assert_eq!(remains(old, &[(show(0), place(2, 0, 10))]), [(show(0), shorter)]);
    }
}
