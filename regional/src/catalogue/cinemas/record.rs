//! The record of a cinema's own facts, and its rows.

use common::text::fold;
use common::{CompanyId, Currency};
use serde::{Deserialize, Serialize};
use tokio_postgres::types::{Json, ToSql};

use super::Profile;
use super::model::Cinema;
use super::store::{self, search_key};
use crate::runtime::app::App;
use crate::runtime::records::{self, Owner, Record, Tables};

#[derive(Serialize, Deserialize)]
pub(super) struct CinemaRecord {
    name: String,
    address: String,
    /// Degrees as text, because the JSON parser may change the last digit of a number.
    latitude: String,
    longitude: String,
    time_zone: String,
    currency: Currency,
    /// Absent before platform version 3, while the settings decide it. So every journal has it.
    company_id: Option<CompanyId>,
    version: i64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    profile: Option<Profile>,
}

impl CinemaRecord {
    pub(super) fn of(app: &App, cinema: &Cinema) -> Self {
        Self {
            name: cinema.name.clone(),
            address: cinema.address.clone(),
            latitude: cinema.latitude.to_string(),
            longitude: cinema.longitude.to_string(),
            time_zone: cinema.time_zone.clone(),
            currency: cinema.currency,
            company_id: records::are_replicated(app).then_some(cinema.company_id),
            version: cinema.version,
            profile: cinema.profile.stored(),
        }
    }
}

const WRITE: &str = "
WITH cinema AS (
    INSERT INTO cinemas (id, name, name_key, address, search_key, latitude, longitude, time_zone, currency, version)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
        ON CONFLICT (id) DO UPDATE SET name = $2, name_key = $3, address = $4, search_key = $5, latitude = $6,
                                       longitude = $7, time_zone = $8, currency = $9, version = $10),
     no_profile AS (DELETE FROM cinema_profiles WHERE cinema_id = $1 AND $12::jsonb IS NULL),
     profile AS (
    INSERT INTO cinema_profiles (cinema_id, profile) SELECT $1, $12::jsonb WHERE $12::jsonb IS NOT NULL
        ON CONFLICT (cinema_id) DO UPDATE SET profile = $12)
INSERT INTO cinema_companies (cinema_id, company_id) SELECT $1, $11::uuid WHERE $11::uuid IS NOT NULL
    ON CONFLICT (cinema_id) DO UPDATE SET company_id = $11";

impl Record for CinemaRecord {
    const KIND: &'static str = "cinema";
    const TABLE: &'static str = "cinemas";

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let (latitude, longitude): (f64, f64) = (self.latitude.parse()?, self.longitude.parse()?);
        let id = tables.owner.cinema()?;
        let parameters: [&(dyn ToSql + Sync); 12] = [
            &id.0,
            &self.name,
            &fold(&self.name),
            &self.address,
            &search_key(&self.name, &self.address),
            &latitude,
            &longitude,
            &self.time_zone,
            &self.currency.as_str(),
            &self.version,
            &self.company_id.map(|company| company.0),
            &self.profile.as_ref().map(Json),
        ];
        tables.execute(WRITE, &parameters).await
    }

    /// The row stays, because the journal's first record replaces it.
    async fn clear(_: &Tables<'_>) -> anyhow::Result<()> {
        Ok(())
    }

    async fn existing(app: &App, owner: &Owner) -> anyhow::Result<Vec<Self>> {
        let cinema = store::get(app, &app.pool.get().await?, app.region(), owner.cinema()?).await?;
        Ok(cinema.iter().map(|cinema| Self::of(app, cinema)).collect())
    }
}
