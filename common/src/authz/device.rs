//! The access token that a region issues to an enrolled till or scanner.
//!
//! Invariant: the token states no role and opens no account. [`super::Authority::authenticate`] rejects it, so it counts only
//! where [`Devices`] confirms it for each request, and then only for the rights of its [`Job`] in its cinema.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::authority::AUDIENCE;
use super::claims::{Actor, Claims, RoleGrant};
use super::jwt::{self, Jwk, JwkSet, Keys, TokenError};
use super::region_token::RegionKeys;
use super::scope::Right;
use crate::{CinemaId, DeviceId, Problem, RegionName, SessionId, UserId};

/// Regions sign tickets and the tokens of guests with the same key.
pub const TYPE: &str = "device+jwt";
pub const LIFETIME_SECS: u32 = 16 * 60 * 60;

/// The id under which the feed revokes an account's PINs, with the time of their end as the version. No account has it, so
/// the session that changes a password keeps its access token.
pub fn pins_of(user: UserId) -> UserId {
    UserId(uuid::Uuid::from_u128(!user.0.as_u128()))
}

/// `till` sells, refunds and admits for the cashier who has entered a PIN. `door` only admits, and needs no PIN.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = DeviceJob)]
pub enum Job {
    Till,
    Door,
}

const DOOR_RIGHTS: &[Right] = &[("check_in", "create")];
const TILL_RIGHTS: &[Right] = &[
    ("check_in", "create"),
    ("payment", "cash"),
    ("payment", "read"),
    ("refund", "create"),
    ("reservation", "cancel"),
    ("reservation", "correct"),
    ("reservation", "create"),
    ("reservation", "read"),
    ("reservation", "sell"),
    ("show", "block"),
    ("show", "delay"),
    ("ticket", "read"),
];

impl Job {
    /// Whether a role can give this right to a device.
    pub fn includes(self, resource: &str, action: &str) -> bool {
        let rights = match self {
            Self::Till => TILL_RIGHTS,
            Self::Door => DOOR_RIGHTS,
        };
        rights.iter().any(|right| right.0 == resource && right.1 == action)
    }
}

/// What limits the roles of a caller at a device.
#[derive(Clone, Copy, Debug)]
pub struct Station {
    pub job: Job,
    pub cinema: CinemaId,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DeviceClaims {
    pub iss: String,
    pub aud: String,
    /// The cashier. A scanner has its own id here.
    pub sub: UserId,
    pub sid: SessionId,
    /// Unix seconds.
    pub exp: i64,
    pub device: DeviceId,
    pub cinema: CinemaId,
    /// The region that has signed.
    pub region: RegionName,
}

impl DeviceClaims {
    /// The caller, with the job and the roles that the region has looked up.
    pub fn into_actor(self, job: Job, roles: Vec<RoleGrant>) -> Actor {
        let Self { iss, aud, sub, sid, exp, device, cinema, .. } = self;
        let iat = exp.saturating_sub(LIFETIME_SECS.into());
        let claims = Claims {
            iss,
            aud,
            sub,
            sid,
            jti: sid.to_string(),
            iat,
            nbf: iat,
            exp,
            username: device.to_string(),
            roles,
            ver: 0,
            region: None,
            pk: None,
            guest: false,
            reservation_id: None,
            guests: Vec::new(),
            needs_second_factor: false,
        };
        Actor { claims: Arc::new(claims), station: Some(Station { job, cinema }) }
    }
}

/// What a service knows of enrolled devices.
#[tonic::async_trait]
pub trait Devices: Send + Sync {
    /// `None` if the device is revoked, its session has ended, or the cashier may no longer sell there.
    async fn confirm(&self, claims: DeviceClaims) -> Result<Option<Actor>, Problem>;

    /// Whether the job needs this `SignedIn` route. Its handler must not return the cashier's own data.
    fn opens(&self, job: Job, method: &str, path: &str) -> bool;
}

/// Checks signature and expiry. `None` for a token of another type.
pub(super) fn verify(
    token: &str,
    issuer: &str,
    keys: &RegionKeys,
) -> Option<Result<DeviceClaims, TokenError>> {
    let claimed: DeviceClaims = jwt::unverified(token, TYPE)?;
    if claimed.exp <= crate::clock::now().as_second() {
        return Some(Err(TokenError::Expired));
    }
    let keys = JwkSet { keys: keys(claimed.region.tag()).iter().map(Jwk::ed25519).collect() };
    Some(Keys::from_jwks(&keys).verify(token, TYPE, issuer, AUDIENCE))
}
