//! The records of halls and of the versions of their layouts, and their rows.

use anyhow::Context;
use common::HallId;
use serde::{Deserialize, Serialize};
use tokio_postgres::Row;
use tokio_postgres::types::Json;

use super::layout::Layout;
use super::model::Hall;
use crate::catalogue::cinemas::HallSettings;
use crate::runtime::app::App;
use crate::runtime::records::{Owner, Record, Tables};

#[derive(Serialize, Deserialize)]
pub(super) struct HallRecord {
    pub id: HallId,
    pub name: String,
    /// Of the layout that new shows get.
    pub version: i32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settings: Option<HallSettings>,
}

impl HallRecord {
    pub fn of(hall: &Hall) -> Self {
        Self { id: hall.id, name: hall.name.clone(), version: hall.version, settings: hall.settings.stored() }
    }
}

#[derive(Serialize, Deserialize)]
pub(super) struct LayoutRecord {
    pub hall_id: HallId,
    pub version: i32,
    pub layout: Layout,
}

impl LayoutRecord {
    pub fn key_of(hall: HallId, version: i32) -> String {
        format!("{hall}/{version}")
    }
}

const WRITE_HALL: &str = "
WITH hall AS (
    INSERT INTO halls (id, cinema_id, name, version) VALUES ($1, $2, $3, $4)
        ON CONFLICT (id) DO UPDATE SET name = $3, version = $4),
     no_settings AS (DELETE FROM hall_settings WHERE hall_id = $1 AND $5::jsonb IS NULL)
INSERT INTO hall_settings (hall_id, settings) SELECT $1, $5::jsonb WHERE $5::jsonb IS NOT NULL
    ON CONFLICT (hall_id) DO UPDATE SET settings = $5";

impl Record for HallRecord {
    const KIND: &'static str = "hall";
    const TABLE: &'static str = "halls";

    fn key(&self, _: &Owner) -> String {
        self.id.to_string()
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let (cinema, settings) = (tables.owner.cinema()?, self.settings.as_ref().map(Json));
        tables.execute(WRITE_HALL, &[&self.id.0, &cinema.0, &self.name, &self.version, &settings]).await
    }

    async fn delete(tables: &Tables<'_>, key: &str) -> anyhow::Result<()> {
        tables.execute("DELETE FROM halls WHERE id = $1", &[&key.parse::<HallId>()?.0]).await
    }

    async fn existing(app: &App, owner: &Owner) -> anyhow::Result<Vec<Self>> {
        let select = "SELECT id, name, version, settings FROM halls LEFT JOIN hall_settings ON hall_id = id
                       WHERE cinema_id = $1 ORDER BY id";
        let rows = app.pool.get().await?.query(select, &[&owner.cinema()?.0]).await?;
        let hall = |row: &Row| {
            let settings = HallSettings::of_row(row)?.stored();
            Ok(Self {
                id: HallId(row.get("id")),
                name: row.get("name"),
                version: row.get("version"),
                settings,
            })
        };
        rows.iter().map(hall).collect()
    }
}

impl Record for LayoutRecord {
    const KIND: &'static str = "layout";
    const TABLE: &'static str = "hall_layouts";

    fn key(&self, _: &Owner) -> String {
        Self::key_of(self.hall_id, self.version)
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let upsert = "INSERT INTO hall_layouts (hall_id, version, layout, capacity) VALUES ($1, $2, $3, $4)
                      ON CONFLICT (hall_id, version) DO UPDATE SET layout = $3, capacity = $4";
        let capacity = i32::try_from(self.layout.capacity())?;
        tables.execute(upsert, &[&self.hall_id.0, &self.version, &Json(&self.layout), &capacity]).await
    }

    async fn delete(tables: &Tables<'_>, key: &str) -> anyhow::Result<()> {
        let (hall, version) = key.split_once('/').context("the key of a layout has no version")?;
        let delete = "DELETE FROM hall_layouts WHERE hall_id = $1 AND version = $2";
        tables.execute(delete, &[&hall.parse::<HallId>()?.0, &version.parse::<i32>()?]).await
    }

    async fn clear(tables: &Tables<'_>) -> anyhow::Result<()> {
        let delete = "DELETE FROM hall_layouts l USING halls h WHERE h.id = l.hall_id AND h.cinema_id = $1";
        tables.execute(delete, &[&tables.owner.cinema()?.0]).await
    }

    async fn existing(app: &App, owner: &Owner) -> anyhow::Result<Vec<Self>> {
        let select =
            "SELECT l.hall_id, l.version, l.layout FROM hall_layouts l JOIN halls h ON h.id = l.hall_id
                       WHERE h.cinema_id = $1 ORDER BY l.hall_id, l.version";
        let rows = app.pool.get().await?.query(select, &[&owner.cinema()?.0]).await?;
        let version = |row: &Row| {
            let Json(layout) = row.try_get("layout")?;
            Ok(Self { hall_id: HallId(row.get("hall_id")), version: row.get("version"), layout })
        };
        rows.iter().map(version).collect()
    }
}
