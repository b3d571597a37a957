//! Reads halls and their layouts in Postgres.

use common::{CinemaId, HallId, Problem};
use deadpool_postgres::GenericClient;
use tokio_postgres::types::Json;

use super::layout::Layout;
use super::model::Hall;
use crate::catalogue::cinemas::HallSettings;
use crate::runtime::app::App;
use crate::runtime::sql;

/// `None` if this region does not have the hall.
pub async fn cinema_of(app: &App, id: HallId) -> Result<Option<CinemaId>, Problem> {
    let select = "SELECT cinema_id FROM halls WHERE id = $1";
    let row = app.query_cached(select, &[&id.0]).await?.pop();
    Ok(row.map(|row| CinemaId(row.get("cinema_id"))))
}

/// The hall with its present layout.
pub async fn get(
    client: &impl GenericClient,
    id: HallId,
) -> Result<Option<(Hall, Layout)>, tokio_postgres::Error> {
    let select = "SELECT h.cinema_id, h.name, h.version, l.layout, s.settings
                  FROM halls h JOIN hall_layouts l ON l.hall_id = h.id AND l.version = h.version
                               LEFT JOIN hall_settings s ON s.hall_id = h.id
                  WHERE h.id = $1";
    let Some(row) = sql::cached(client, select, &[&id.0]).await?.pop() else { return Ok(None) };
    let Json(layout): Json<Layout> = row.try_get("layout")?;
    let (cinema, name) = (CinemaId(row.try_get("cinema_id")?), row.try_get("name")?);
    let settings = HallSettings::of_row(&row)?;
    Ok(Some((Hall::new(id, cinema, (name, settings), row.try_get("version")?, layout.clone()), layout)))
}
