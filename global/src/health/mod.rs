//! The health of an installation on one server, for its admins. `marquee serve` runs the checks, because only it knows
//! disks, certificates and backups.

mod mail;

use std::future::Future;
use std::pin::Pin;
use std::sync::OnceLock;

use common::http::Json;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

pub use mail::{Admin, admins, alert, try_mail};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum HealthTopic {
    Database,
    Disk,
    Clock,
    Certificate,
    Mail,
    Payments,
    Backup,
}

impl HealthTopic {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Database => "database",
            Self::Disk => "disk",
            Self::Clock => "clock",
            Self::Certificate => "certificate",
            Self::Mail => "mail",
            Self::Payments => "payments",
            Self::Backup => "backup",
        }
    }
}

/// `off`: the installation does not use it. Only `failed` causes a mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum HealthStatus {
    Off,
    Ok,
    Warning,
    Failed,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct HealthCheck {
    pub topic: HealthTopic,
    pub status: HealthStatus,
    /// What was found, in English.
    #[schema(example = "The last backup is 5 hours old.")]
    pub detail: String,
    /// What to do, in English.
    pub remedy: Option<String>,
}

#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct Health {
    /// The worst status of the checks.
    pub status: HealthStatus,
    pub checked_at: Timestamp,
    pub checks: Vec<HealthCheck>,
}

impl Health {
    pub fn of(checks: Vec<HealthCheck>) -> Self {
        let status = checks.iter().map(|check| check.status).max().unwrap_or(HealthStatus::Off);
        Self { status, checked_at: common::clock::now(), checks }
    }
}

pub type Source = Box<dyn Fn() -> Pin<Box<dyn Future<Output = Health> + Send>> + Send + Sync>;

/// Not in the database or a file, which a full disk would freeze just when the report matters.
static SOURCE: OnceLock<Source> = OnceLock::new();

/// Sets who answers `GET /v1/health` in this process. The first call counts.
pub fn provide(source: Source) {
    SOURCE.get_or_init(|| source);
}

/// Read the installation's health
///
/// The checks of `marquee doctor`, at most ten seconds old. Only `marquee serve` has them. Separate services are monitored
/// through their metrics, and return the status `off` without checks.
#[utoipa::path(get, path = "/v1/health", tag = "operators", operation_id = "get_health",
    responses((status = 200, description = "The checks, also if some have failed", body = Health)))]
pub(crate) async fn read() -> Json<Health> {
    Json(match SOURCE.get() {
        Some(source) => source().await,
        None => Health::of(Vec::new()),
    })
}
