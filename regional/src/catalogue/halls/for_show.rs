//! What shows copy from a hall.

use common::{CinemaId, Currency, HallId, Problem};

use super::layout::Layout;
use super::store;
use crate::catalogue::cinemas::{HallSettings, Profile};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records;

/// What a new show copies from its hall and cinema.
#[derive(Clone, Debug, PartialEq)]
pub struct HallForShow {
    pub hall_id: HallId,
    pub hall_name: String,
    pub cinema_id: CinemaId,
    pub cinema_name: String,
    pub cinema_address: String,
    /// Degrees.
    pub latitude: f64,
    pub longitude: f64,
    /// The IANA name, which the program's compiled time zone table contains.
    pub time_zone: String,
    pub currency: Currency,
    pub layout_version: i32,
    pub layout: Layout,
    pub settings: HallSettings,
    pub cinema: Profile,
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
    let client = app.db().await?;
    store::for_show(&client, id).await.map_err(db_failed)
}
