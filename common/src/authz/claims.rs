//! The claims of an access token.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::device::Station;
use crate::{CinemaId, CompanyId, RegionName, ReservationId, SessionId, UserId};

/// A role, granted everywhere, or only in one region, company or cinema.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RoleGrant {
    #[schema(max_length = 64, example = "employee")]
    pub role: String,
    /// Absent: in all regions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<RegionName>,
    /// Only in the cinemas of this company. Absent: in those of all companies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub company_id: Option<CompanyId>,
    /// Only in this cinema, and only while it belongs to `company_id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cinema_id: Option<CinemaId>,
}

impl RoleGrant {
    /// A grant for all companies.
    pub fn new(role: impl Into<String>, region: Option<RegionName>) -> Self {
        Self { role: role.into(), region, company_id: None, cinema_id: None }
    }

    /// Whether it is limited to one company or one cinema.
    pub fn is_scoped(&self) -> bool {
        self.company_id.is_some() || self.cinema_id.is_some()
    }
}

/// The claims of an access token (RFC 7519, RFC 9068).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
pub struct Claims {
    pub iss: String,
    pub aud: String,
    pub sub: UserId,
    /// The session that the token belongs to. The token is void once the session ends.
    pub sid: SessionId,
    pub jti: String,
    /// Unix seconds.
    pub iat: i64,
    pub nbf: i64,
    pub exp: i64,
    pub username: String,
    pub roles: Vec<RoleGrant>,
    /// The account's version, which increases when the user's roles change or the user is disabled. Tokens
    /// with an older version are void.
    pub ver: i64,
    /// The region that the user chose to be served by; absent: the nearest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<RegionName>,
    /// The key that encrypts the user's personal data, itself encrypted for the services.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pk: Option<String>,
    /// Whether the user is a guest: a customer who buys without a password.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub guest: bool,
    /// The only order that the session opens; absent: the whole account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<ReservationId>,
    /// The guests who bought with the account's verified email address. The account has access to their orders.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub guests: Vec<UserId>,
    /// Whether `roles` lacks those in a company that requires a second factor, because the account has none.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub needs_second_factor: bool,
}

/// The authenticated caller.
#[derive(Clone, Debug)]
pub struct Actor {
    pub claims: Arc<Claims>,
    /// Only for a caller at an enrolled device.
    pub station: Option<Station>,
}

impl Actor {
    pub fn user(&self) -> UserId {
        self.claims.sub
    }

    /// False for a right that the caller's device does not have, whatever the roles are.
    pub(super) fn can_have(&self, resource: &str, action: &str) -> bool {
        self.station.is_none_or(|station| station.job.includes(resource, action))
    }
}
