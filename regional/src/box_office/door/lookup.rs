//! Finds the bookings of a scanned code in the read models, which every region has.

use common::{CinemaId, Problem, ReservationId, ShowId, clock};
use domain::Party;
use serde::Serialize;
use tokio_postgres::Row;
use utoipa::ToSchema;

use crate::runtime::app::App;

#[derive(Debug, Serialize, ToSchema)]
pub struct ScannedBooking {
    reservation_id: ReservationId,
    pub show_id: ShowId,
}

const BY_ID: &str = "
SELECT r.show_id, r.own FROM shows s JOIN reservations r ON r.show_id = s.id
 WHERE s.cinema_id = $1 AND s.id = $2 AND r.own = $3";

const BY_TICKET: &str = "
SELECT r.show_id, r.own FROM shows s JOIN reservations r ON r.show_id = s.id
 WHERE s.cinema_id = $1 AND s.id = $2 AND strpos(r.rest, $3) > 0 LIMIT 1";

/// An index of barcodes would make every purchase dearer. Only the rows that contain the text are parsed.
const BY_BARCODE: &str = "
SELECT r.show_id, r.own FROM shows s JOIN reservations r ON r.show_id = s.id
 WHERE s.cinema_id = $1 AND s.starts_at > $2::timestamptz - interval '24 hours'
   AND CASE WHEN r.customer IS NULL AND strpos(r.rest, to_json($3::text)::text) > 0
            THEN r.rest::jsonb -> 'i' @> jsonb_build_array(jsonb_build_array($3::text)) END
 ORDER BY s.ends_at <= $2, s.starts_at, s.id, r.own LIMIT 20";

/// Running and coming shows are first.
pub async fn bookings(app: &App, cinema: CinemaId, party: &Party) -> Result<Vec<ScannedBooking>, Problem> {
    app.projection_queue.caught_up().await;

    let rows = match party {
        Party::Booking(id) | Party::Reissued(id, _) => {
            app.query(BY_ID, &[&cinema.0, &id.journal().0, &id.own().as_slice()]).await
        }
        Party::Barcode(code) => app.query(BY_BARCODE, &[&cinema.0, &clock::now(), &code.as_str()]).await,
        Party::Tickets(ids) => match ids.first() {
            Some(id) => app.query(BY_TICKET, &[&cinema.0, &id.journal().0, &id.to_string()]).await,
            None => Ok(Vec::new()),
        },
    };
    let booking = |row: &Row| {
        let show_id = ShowId(row.get("show_id"));
        Some(ScannedBooking { reservation_id: ReservationId::of(show_id, row.get("own"))?, show_id })
    };
    Ok(rows?.iter().filter_map(booking).collect())
}
