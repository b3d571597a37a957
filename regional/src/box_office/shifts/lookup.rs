//! Finds a shift by its id, in any region.
//!
//! A shift's id ends like that of its cinema. So it names the cinema's home region wherever the shift was opened, and a
//! region that does not have the shift yet knows which journal to wait for.

use common::authz::Authorized;
use common::{CinemaId, Problem, ShiftId, clock};
use uuid::Uuid;

use super::records::ShiftRecord;
use crate::runtime::app::App;
use crate::runtime::records;

/// The bytes of a shift's id from this one on are the cinema's. The time and 26 random bits stand before them.
const SHARED_FROM: usize = 10;

pub(super) fn new_id(cinema: CinemaId) -> ShiftId {
    let millis = clock::now().as_millisecond().unsigned_abs();
    let mut bytes =
        uuid::Builder::from_unix_timestamp_millis(millis, &rand::random()).into_uuid().into_bytes();
    bytes[SHARED_FROM..].copy_from_slice(&cinema.0.as_bytes()[SHARED_FROM..]);
    ShiftId(Uuid::from_bytes(bytes))
}

/// The shift as the local table has it.
pub(super) async fn local(app: &App, id: ShiftId) -> Result<Option<ShiftRecord>, Problem> {
    let select = "SELECT * FROM shifts WHERE id = $1";
    let row = app.query_opt(select, &[&id.0]).await?;
    row.as_ref().map(ShiftRecord::stored).transpose()
}

async fn local_cinema(app: &App, id: ShiftId) -> Result<Option<CinemaId>, Problem> {
    let select = "SELECT cinema_id FROM shifts WHERE id = $1";
    let row = app.query_opt(select, &[&id.0]).await?;
    Ok(row.map(|row| CinemaId(row.get(0))))
}

/// The cinema of a shift, also of one that another region has just opened.
pub async fn cinema_of(app: &App, id: ShiftId) -> Result<Option<CinemaId>, Problem> {
    if let Some(cinema) = local_cinema(app, id).await? {
        return Ok(Some(cinema));
    }
    let select = "SELECT id FROM cinemas WHERE substring(uuid_send(id) FROM 11) = $1";
    let shared = &id.0.as_bytes()[SHARED_FROM..];
    let alike = app.query(select, &[&shared]).await?;
    for row in alike {
        records::catch_up(app, CinemaId(row.get(0))).await?;
    }
    local_cinema(app, id).await
}

/// The shift and its cinema. An open shift may have changed since.
pub(super) async fn find(app: &App, id: ShiftId) -> Result<(CinemaId, ShiftRecord), Problem> {
    let cinema = cinema_of(app, id).await?.ok_or_else(|| records::elsewhere(app, id.home_tag(), "shift"))?;
    Ok((cinema, records::read(app, cinema, "shift", || local(app, id)).await?))
}

/// As [`find`], for the shift's cashier and for managers.
pub(super) async fn find_for(
    app: &App,
    authorized: &Authorized,
    id: ShiftId,
) -> Result<(CinemaId, ShiftRecord), Problem> {
    let (cinema, found) = find(app, id).await?;
    let is_allowed = authorized.is(Some(found.cashier)) || authorized.may_here("cinema", "write");
    if is_allowed { Ok((cinema, found)) } else { Err(Problem::not_found("shift")) }
}
