//! Lists the audit log, and receives the lines of regions. `runtime::audit` writes those of this service.

pub mod handlers;
mod names;
mod reach;
mod regions;

use common::{AuditId, CinemaId, CompanyId, RegionName, UserId};
use jiff::Timestamp;
use serde::Serialize;
use serde_json::Value;

/// One line of the audit log.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct AuditLine {
    pub id: AuditId,
    pub at: Timestamp,
    /// The user who made the change; `null`: the system itself, or a person without an account.
    pub actor: Option<UserId>,
    #[schema(example = "user.disable")]
    pub action: String,
    /// The changed object.
    #[schema(example = "usr_068vjcr4vhq32vj41k4gbf6c5g")]
    pub target: String,
    pub before: Option<Value>,
    pub after: Option<Value>,
    /// The client's IP address; empty if unknown, and for a caller who may not read the whole log.
    pub address: String,
    /// The region of the change; `null` for changes that belong to no region, such as accounts.
    pub region: Option<RegionName>,
    /// The company that the line concerns, or that its cinema had then.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub company_id: Option<CompanyId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cinema_id: Option<CinemaId>,
    /// With a cinema: its name as `cinema`, its `time_zone` and `currency`; and `hall`, `film`, the show's `starts_at` and the
    /// booking's `reference` where they apply. They are as they were shortly after the change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub about: Option<Value>,
    /// With `names`: the present name of the account or the API key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actor_name: Option<String>,
    /// With `names`: the present name of the account, API key, company or film, or the address of an open invitation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub target_name: Option<String>,
}
