//! The record of a device, and its table. Revoking a device deletes it.

use std::time::Duration;

use common::authz::device::Job;
use common::{CinemaId, CompanyId, DeviceId, Problem, SessionId, UserId};
use data_encoding::HEXLOWER;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use tokio_postgres::Row;
use tokio_postgres::types::{Json, ToSql};
use utoipa::ToSchema;

use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{Owner, Record, Tables};

const CODE_LIFETIME: Duration = Duration::from_secs(60 * 60);

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct DeviceRecord {
    pub id: DeviceId,
    pub name: String,
    pub job: Job,
    /// The device works only while the cinema belongs to it.
    pub company: CompanyId,
    pub created_at: Timestamp,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub created_by: Option<UserId>,
    /// Of the code until the device is enrolled, and then of its secret.
    pub digest: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub enrolled_at: Option<Timestamp>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub session: Option<Session>,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Session {
    pub id: SessionId,
    pub cashier: UserId,
}

/// `expired`: its code was not used in time, or the cinema has changed its company.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum DeviceStatus {
    Waiting,
    Enrolled,
    Expired,
}

impl DeviceRecord {
    pub fn status(&self, company: CompanyId, now: Timestamp) -> DeviceStatus {
        match self.enrolled_at {
            _ if self.company != company => DeviceStatus::Expired,
            Some(_) => DeviceStatus::Enrolled,
            None if now < self.created_at + CODE_LIFETIME => DeviceStatus::Waiting,
            None => DeviceStatus::Expired,
        }
    }

    /// The id under which journals and the audit log name a scanner.
    pub fn as_user(&self) -> UserId {
        UserId(self.id.0)
    }
}

/// Codes and secrets are random, so they need no salt.
pub(super) fn digest(secret: &str) -> String {
    HEXLOWER.encode(&Sha256::digest(secret))
}

async fn select(
    app: &App,
    condition: &str,
    value: &(dyn ToSql + Sync),
) -> Result<Vec<(CinemaId, DeviceRecord)>, Problem> {
    let select = format!("SELECT cinema_id, device FROM devices WHERE {condition} ORDER BY id");
    let rows = app.query(&select, &[value]).await?;
    let stored = |row: &Row| Ok((CinemaId(row.get(0)), row.try_get::<_, Json<_>>(1).map_err(db_failed)?.0));
    rows.iter().map(stored).collect()
}

pub(super) async fn of_cinema(app: &App, cinema: CinemaId) -> Result<Vec<DeviceRecord>, Problem> {
    Ok(select(app, "cinema_id = $1", &cinema.0).await?.into_iter().map(|(_, device)| device).collect())
}

pub(super) async fn get(app: &App, cinema: CinemaId, id: DeviceId) -> Result<Option<DeviceRecord>, Problem> {
    Ok(select(app, "id = $1", &id.0).await?.pop().and_then(|(of, device)| (of == cinema).then_some(device)))
}

/// The device that has this code or secret.
pub(super) async fn with_secret(
    app: &App,
    secret: &str,
) -> Result<Option<(CinemaId, DeviceRecord)>, Problem> {
    Ok(select(app, "device->>'digest' = $1", &digest(secret)).await?.pop())
}

impl Record for DeviceRecord {
    const KIND: &'static str = "device";
    const TABLE: &'static str = "devices";

    fn key(&self, _: &Owner) -> String {
        self.id.to_string()
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let upsert = "INSERT INTO devices (id, cinema_id, device) VALUES ($1, $2, $3)
                      ON CONFLICT (id) DO UPDATE SET device = excluded.device";
        tables.execute(upsert, &[&self.id.0, &tables.owner.cinema()?.0, &serde_json::to_value(self)?]).await
    }

    async fn delete(tables: &Tables<'_>, key: &str) -> anyhow::Result<()> {
        tables.execute("DELETE FROM devices WHERE id = $1", &[&key.parse::<DeviceId>()?.0]).await
    }
}
