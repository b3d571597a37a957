//! Issues the access tokens of sessions and API keys.

use common::authz::authority::{ACCESS_TOKEN_TYPE, AUDIENCE};
use common::authz::{Claims, RoleGrant};
use common::{Problem, RegionName, ReservationId, SessionId, UserId};
use jiff::Timestamp;
use serde::Serialize;

use super::key_rights::KeyRights;
use super::sessions::RefreshToken;
use super::store::Account;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::person_keys;

/// RFC 6749, section 5.1.
#[derive(Serialize, utoipa::ToSchema)]
pub struct TokenResponse {
    /// An EdDSA JWT.
    pub access_token: String,
    #[schema(example = "Bearer")]
    pub token_type: &'static str,
    /// Seconds.
    #[schema(example = 600)]
    pub expires_in: u32,
    /// Valid once; each refresh returns a new one. Absent for an API key, which can be exchanged again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refresh_token: Option<String>,
}

/// The holder of an access token: a user's session, or an API key.
struct Subject {
    id: UserId,
    session: SessionId,
    username: String,
    roles: Vec<RoleGrant>,
    token_version: i64,
    /// No token is valid for longer.
    expires_at: Option<Timestamp>,
    only_order: Option<ReservationId>,
    region: Option<RegionName>,
    person_salt: Option<person_keys::Salt>,
    guest: bool,
    needs_second_factor: bool,
    guests: Vec<UserId>,
}

impl Subject {
    fn of(account: &Account, session: SessionId, only_order: Option<ReservationId>) -> Self {
        Self {
            id: account.user.id,
            session,
            username: account.user.username.clone().unwrap_or_default(),
            roles: if only_order.is_some() { Vec::new() } else { account.user.roles_in_force() },
            token_version: account.token_version,
            expires_at: None,
            only_order,
            region: account.user.region.clone(),
            person_salt: account.person_salt,
            guest: account.user.guest,
            needs_second_factor: !account.user.suspended_roles.is_empty(),
            guests: if only_order.is_some() { Vec::new() } else { account.guests.clone() },
        }
    }
}

pub fn issue(
    app: &App,
    account: &Account,
    session: SessionId,
    only_order: Option<ReservationId>,
    refresh: RefreshToken,
) -> Result<TokenResponse> {
    issue_to(app, Subject::of(account, session, only_order), Some(refresh))
}

/// Another access token of a session that opens the whole account.
pub fn access_token(app: &App, account: &Account, session: SessionId) -> Result<String> {
    Ok(issue_to(app, Subject::of(account, session, None), None)?.access_token)
}

pub fn issue_to_key(
    app: &App,
    id: UserId,
    name: String,
    rights: KeyRights,
    token_version: i64,
) -> Result<TokenResponse> {
    let subject = Subject {
        id,
        session: SessionId(id.0),
        username: name,
        roles: rights.roles,
        token_version,
        expires_at: rights.expires_at,
        only_order: None,
        region: None,
        person_salt: None,
        guest: false,
        needs_second_factor: false,
        guests: Vec::new(),
    };
    issue_to(app, subject, None)
}

fn issue_to(app: &App, subject: Subject, refresh: Option<RefreshToken>) -> Result<TokenResponse> {
    let now = common::clock::now().as_second();
    let left_secs = subject.expires_at.map_or(i64::MAX, |end| end.as_second() - now);
    let expires_in = u32::try_from(left_secs.max(0)).unwrap_or(u32::MAX).min(app.config.access_token_secs);
    let claims = Claims {
        iss: app.config.issuer.clone(),
        aud: AUDIENCE.into(),
        sub: subject.id,
        sid: subject.session,
        jti: common::clock::uuid_v7().simple().to_string(),
        iat: now,
        nbf: now,
        exp: now + i64::from(expires_in),
        username: subject.username,
        roles: subject.roles,
        ver: subject.token_version,
        // Ignores a region that the platform no longer has.
        region: subject.region.filter(|region| app.config.regions.contains(region)),
        pk: subject.person_salt.and_then(|salt| {
            let key = person_keys::derive(&app.sealing, subject.id, salt);
            app.month_keys.to_claim(subject.id, now, &key)
        }),
        guest: subject.guest,
        reservation_id: subject.only_order,
        needs_second_factor: subject.needs_second_factor,
        guests: subject.guests,
    };
    let access_token = app.keys.sign(ACCESS_TOKEN_TYPE, &claims).ok_or_else(|| {
        Problem::unavailable("starting", "the signing keys are not loaded yet; try again", 1)
    })?;
    Ok(TokenResponse {
        access_token,
        token_type: "Bearer",
        expires_in,
        refresh_token: refresh.map(|token| token.0),
    })
}
