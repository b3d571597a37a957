//! Reads halls and their layouts in Postgres.

use common::{CinemaId, HallId, Problem};
use deadpool_postgres::GenericClient;
use tokio_postgres::types::Json;

use super::HallForShow;
use super::layout::Layout;
use super::model::Hall;
use crate::catalogue::cinemas::{HallSettings, profile_of};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

/// `None` if this region does not have the hall.
pub async fn cinema_of(app: &App, id: HallId) -> Result<Option<CinemaId>, Problem> {
    let client = app.db().await?;
    let statement =
        client.prepare_cached("SELECT cinema_id FROM halls WHERE id = $1").await.map_err(db_failed)?;
    let row = client.query_opt(&statement, &[&id.0]).await.map_err(db_failed)?;
    Ok(row.map(|row| CinemaId(row.get("cinema_id"))))
}

/// The hall with its present layout.
pub async fn get(
    client: &impl GenericClient,
    id: HallId,
) -> Result<Option<(Hall, Layout)>, tokio_postgres::Error> {
    let statement = client
        .prepare_cached(
            "SELECT h.cinema_id, h.name, h.version, l.layout, s.settings
             FROM halls h JOIN hall_layouts l ON l.hall_id = h.id AND l.version = h.version
                          LEFT JOIN hall_settings s ON s.hall_id = h.id
             WHERE h.id = $1",
        )
        .await?;
    let Some(row) = client.query_opt(&statement, &[&id.0]).await? else { return Ok(None) };
    let Json(layout): Json<Layout> = row.try_get("layout")?;
    let (cinema, name) = (CinemaId(row.try_get("cinema_id")?), row.try_get("name")?);
    let settings = HallSettings::of_row(&row)?;
    Ok(Some((Hall::new(id, cinema, (name, settings), row.try_get("version")?, layout.clone()), layout)))
}

pub async fn for_show(client: &impl GenericClient, id: HallId) -> anyhow::Result<Option<HallForShow>> {
    let statement = client
        .prepare_cached(
            "SELECT h.cinema_id, h.name, h.version, l.layout, c.name AS cinema_name,
                    c.address AS cinema_address, c.latitude, c.longitude, c.time_zone, c.currency, s.settings, p.profile
             FROM halls h JOIN hall_layouts l ON l.hall_id = h.id AND l.version = h.version
                          JOIN cinemas c ON c.id = h.cinema_id
                          LEFT JOIN hall_settings s ON s.hall_id = h.id
                          LEFT JOIN cinema_profiles p ON p.cinema_id = c.id
             WHERE h.id = $1",
        )
        .await?;
    let Some(row) = client.query_opt(&statement, &[&id.0]).await? else { return Ok(None) };
    let Json(layout): Json<Layout> = row.try_get("layout")?;
    Ok(Some(HallForShow {
        hall_id: id,
        hall_name: row.try_get("name")?,
        cinema_id: CinemaId(row.try_get("cinema_id")?),
        cinema_name: row.try_get("cinema_name")?,
        cinema_address: row.try_get("cinema_address")?,
        latitude: row.try_get("latitude")?,
        longitude: row.try_get("longitude")?,
        time_zone: row.try_get("time_zone")?,
        currency: row.try_get::<_, &str>("currency")?.parse()?,
        layout_version: row.try_get("version")?,
        layout,
        settings: HallSettings::of_row(&row)?,
        cinema: profile_of(&row)?,
    }))
}
