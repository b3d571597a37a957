//! What a hall has besides its name and its layout, from platform version 3 on. It stands here because a cinema lists its halls.
//!
//! Invariant: the JSON is stored in the hall's record.

use serde::{Deserialize, Serialize};
use tokio_postgres::Row;

use crate::runtime::sql;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
pub struct HallSettings {
    /// How long a new show occupies the hall after its end.
    #[schema(minimum = 0, maximum = 240, example = 20)]
    pub cleaning_min: u16,
    /// The pages translate `step_free`, `hearing_loop`, `recliners` and `dolby_atmos`, and show others as they are.
    pub attributes: Vec<String>,
    /// Whether new shows have free seating, unless their request says otherwise.
    pub free_seating: bool,
    /// A retired hall takes no new shows. Its shows go on.
    pub retired: bool,
    /// Increases with every change of these fields or of the name.
    #[schema(minimum = 0)]
    pub revision: u32,
}

impl Default for HallSettings {
    fn default() -> Self {
        Self {
            cleaning_min: domain::USUAL_CLEANING_MIN,
            attributes: Vec::new(),
            free_seating: false,
            retired: false,
            revision: 0,
        }
    }
}

impl HallSettings {
    /// Reads the column `settings` of a join with `hall_settings`.
    pub fn of_row(row: &Row) -> Result<Self, tokio_postgres::Error> {
        sql::json_or_default(row, "settings")
    }

    /// `None` for the defaults, so that release 2 can have the same hall.
    pub fn stored(&self) -> Option<Self> {
        (*self != Self::default()).then(|| self.clone())
    }
}
