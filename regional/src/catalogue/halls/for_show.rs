//! What shows copy from a hall.

use common::{HallId, Problem};

use super::layout::Layout;
use super::model::Hall;
use super::store;
use crate::catalogue::cinemas::HallSettings;
use crate::catalogue::cinemas::{self, model::Cinema};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records;

/// What a new show copies from its hall and cinema.
#[derive(Clone, Debug, PartialEq)]
pub struct HallForShow {
    pub hall_id: HallId,
    pub hall_name: String,
    pub layout_version: i32,
    pub layout: Layout,
    pub settings: HallSettings,
    pub cinema: Cinema,
}

impl HallForShow {
    /// 422 for a hall that takes no new shows.
    pub fn require_open(&self) -> Result<(), Problem> {
        if self.settings.retired { Err(Problem::invalid("hall_id", "the hall is retired")) } else { Ok(()) }
    }
}

/// The hall with its present layout, for a new show. `None` if the hall does not exist. The caller must have checked
/// that this region is the hall's home. Afterwards the cinema's other rows are current too.
pub async fn current(app: &App, id: HallId) -> Result<Option<HallForShow>, Problem> {
    let Some(cinema) = store::cinema_of(app, id).await? else { return Ok(None) };
    records::catch_up(app, cinema).await?;
    let Some(home) = app.home_region(cinema.records()) else { return Ok(None) };
    let client = app.db().await?;
    let Some((hall, layout)) = store::get(&client, id).await.map_err(db_failed)? else { return Ok(None) };
    let Hall { name: hall_name, version: layout_version, settings, .. } = hall;
    let cinema = cinemas::get(app, &client, &home, cinema).await.map_err(db_failed)?;
    Ok(cinema.map(|cinema| HallForShow { hall_id: id, hall_name, layout_version, layout, settings, cinema }))
}
