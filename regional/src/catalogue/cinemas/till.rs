//! The record that says whether a cinema accepts cash, and whether it requires shifts for that.

use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio_postgres::Row;
use utoipa::ToSchema;

use crate::runtime::app::App;
use crate::runtime::records::{Change, Owner, Record, Tables};

/// `on`: shifts are optional. `shifts`: cash needs an open shift. `off`: the cinema takes no cash.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum CashMode {
    On,
    Shifts,
    Off,
}

/// A cinema without this record accepts cash without shifts.
#[derive(Serialize, Deserialize)]
pub struct TillRecord {
    pub cash: CashMode,
}

impl Record for TillRecord {
    const KIND: &'static str = "till";
    const TABLE: &'static str = "tills";

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let upsert = "INSERT INTO tills (cinema_id, cash) VALUES ($1, $2)
                      ON CONFLICT (cinema_id) DO UPDATE SET cash = excluded.cash";
        let name = json!(self.cash);
        tables.execute(upsert, &[&tables.owner.cinema()?.0, &name.as_str()]).await
    }

    async fn existing(app: &App, owner: &Owner) -> anyhow::Result<Vec<Self>> {
        let (client, cinema) = (app.pool.get().await?, owner.cinema()?);
        let rows = client.query("SELECT cash FROM tills WHERE cinema_id = $1", &[&cinema.0]).await?;
        let stored = |row: &Row| Ok(Self { cash: serde_json::from_value(row.get::<_, &str>(0).into())? });
        rows.iter().map(stored).collect()
    }
}

/// Turns cash off in a new German cinema, unless the platform only simulates payments. German tills need a certified
/// signing device, for which there is no adapter.
pub fn set_up_till(app: &App, zone: &str, change: Change) -> Change {
    if !app.provider.is_simulated() && ["Europe/Berlin", "Europe/Busingen"].contains(&zone) {
        change.put(TillRecord { cash: CashMode::Off })
    } else {
        change
    }
}
