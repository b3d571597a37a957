//! Finds the cinema that an audit line concerns, so that its managers can read the line, and the names by which they know
//! its subject. `global` knows neither.
//!
//! Invariant: a line gets no place unless this region has its cinema, because a guessed company would show it to strangers.

use std::collections::HashMap;

use common::{CinemaId, CompanyId, HallId, JournalKind, PaymentId, ReservationId, ShiftId, TicketId};
use deadpool_postgres::GenericClient;
use uuid::Uuid;

use super::outbox::Due;
use crate::runtime::app::App;

pub struct Place {
    pub cinema: CinemaId,
    pub company: CompanyId,
    /// JSON.
    pub about: String,
}

/// `own` is that of a reservation, a payment or a ticket, and `other` a hall or a shift. Their random bits keep them apart.
const PLACES: &str = "
SELECT l.id, c.id, o.company_id,
       jsonb_strip_nulls(jsonb_build_object(
           'cinema', c.name, 'time_zone', c.time_zone, 'currency', c.currency, 'hall', h.name, 'film', m.title,
           'starts_at', s.starts_at, 'reference', r.reference))::text
  FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::bytea[], $5::uuid[]) AS l (id, cinema_id, show_id, own, other)
  LEFT JOIN shows s ON s.id = l.show_id
  LEFT JOIN movies m ON m.id = film_in_cinema(s.cinema_id, s.movie_id)
  LEFT JOIN halls h ON h.id = coalesce(s.hall_id, l.other)
  LEFT JOIN shifts f ON f.id = l.other
  LEFT JOIN payments p ON p.show_id = l.show_id AND p.own = l.own
  LEFT JOIN tickets t ON t.show_id = l.show_id AND t.own = l.own
  LEFT JOIN reservations r ON r.show_id = l.show_id AND r.own = coalesce(p.reservation, t.reservation, l.own)
  JOIN cinemas c ON c.id = coalesce(l.cinema_id, s.cinema_id, h.cinema_id, f.cinema_id)
  LEFT JOIN cinema_companies o ON o.cinema_id = c.id";

fn cinema_in(target: &str) -> Option<CinemaId> {
    match common::journal_in(target).map(|journal| journal.kind()) {
        Some(JournalKind::Book(book)) => Some(book.cinema()),
        Some(JournalKind::Records(records)) => records.cinema(),
        Some(JournalKind::Show(_) | JournalKind::Day(_)) | None => target.parse().ok(),
    }
}

fn own_in(target: &str) -> Option<Vec<u8>> {
    let own = target.parse().map(|id: ReservationId| id.own());
    let own = own.or_else(|_| target.parse().map(|id: PaymentId| id.own()));
    own.or_else(|_| target.parse().map(|id: TicketId| id.own())).ok().map(Vec::from)
}

fn hall_or_shift_in(target: &str) -> Option<Uuid> {
    target.parse().map(|id: HallId| id.0).or_else(|_| target.parse().map(|id: ShiftId| id.0)).ok()
}

/// The places of those lines that have one, by the line's id.
pub(super) async fn of(
    app: &App,
    client: &impl GenericClient,
    lines: &[Due],
) -> Result<HashMap<Uuid, Place>, tokio_postgres::Error> {
    let ids: Vec<Uuid> = lines.iter().map(|line| line.id).collect();
    let cinemas: Vec<_> =
        lines.iter().map(|line| line.cinema.or(cinema_in(&line.target).map(|id| id.0))).collect();
    let shows: Vec<_> = lines.iter().map(|line| common::journal_in(&line.target).map(|id| id.0)).collect();
    let own: Vec<_> = lines.iter().map(|line| own_in(&line.target)).collect();
    let others: Vec<_> = lines.iter().map(|line| hall_or_shift_in(&line.target)).collect();
    let statement = client.prepare_cached(PLACES).await?;
    let rows = client.query(&statement, &[&ids, &cinemas, &shows, &own, &others]).await?;
    let place = |row: &tokio_postgres::Row| {
        let cinema = CinemaId(row.try_get(1)?);
        // Until a cinema is adopted, it belongs to the company of its payment account.
        let stored = row.try_get::<_, Option<Uuid>>(2)?.map(CompanyId);
        let company = stored.unwrap_or_else(|| app.config.payments.company_of(cinema));
        Ok((row.try_get(0)?, Place { cinema, company, about: row.try_get(3)? }))
    };
    rows.iter().map(place).collect()
}

/// The place that a line with this target gets.
#[cfg(test)]
pub async fn place_of(app: &App, target: &str) -> Option<Place> {
    let line = super::Line::new(app.region(), None, String::new(), "test", target.to_owned());
    let (id, client) = (line.id.0, app.pool.get().await.unwrap());
    super::put(&client, &[line]).await.unwrap();
    of(app, &client, &super::outbox::due(&client, 500).await.unwrap()).await.unwrap().remove(&id)
}
