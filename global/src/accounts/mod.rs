//! Accounts and their credentials: sessions, access tokens, second factors, and the rights of API keys.

pub mod access_tokens;
pub mod address_claims;
pub mod attempts;
pub mod confirm;
pub mod creators;
pub mod key_rights;
pub mod linked_guests;
pub mod login_keys;
pub mod phone_codes;
mod pins;
pub mod problems;
pub mod second_factor;
pub mod sessions;
pub mod store;

use common::authz::RoleGrant;
use common::{CompanyId, Problem, RegionName, UserId};
use jiff::Timestamp;
use serde::Serialize;

/// For a valid token whose subject has no account.
pub fn no_account() -> Problem {
    Problem::unauthorized("the caller is an API key, which has no account, or its account was deleted")
}

/// An account as its owner and admins see it.
#[derive(Clone, Debug, Serialize, utoipa::ToSchema)]
pub struct User {
    pub id: UserId,
    /// `null` once the account is deleted.
    pub email: Option<String>,
    /// `null` once the account is deleted.
    pub username: Option<String>,
    pub name: String,
    pub email_verified: bool,
    /// In E.164 format; `null` if the user gave none.
    #[schema(example = "+4930123456")]
    pub phone: Option<String>,
    /// Whether the user entered the code that was sent to the number; until then it receives no notices.
    pub phone_verified: bool,
    /// Whether notices about bookings are sent to the number as text messages.
    pub sms: bool,
    /// The user's preferred region; `null`: the nearest.
    pub region: Option<RegionName>,
    /// The language tag (BCP 47) for mails and text messages; `null`: the platform's default language.
    #[schema(example = "de")]
    pub language: Option<String>,
    pub roles: Vec<RoleGrant>,
    /// Those of `roles` that give nothing until the account has a second factor, because their company requires one.
    /// Absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub suspended_roles: Vec<RoleGrant>,
    pub disabled: bool,
    /// Whether the account was opened to buy without a password.
    pub guest: bool,
    /// Whether signing in needs a code besides the password.
    pub second_factor: bool,
    pub created_at: Timestamp,
    /// Increases with every change; the `ETag` is derived from it.
    pub version: i64,
}

impl User {
    /// What its tokens carry, and what its API keys may have.
    pub fn roles_in_force(&self) -> Vec<RoleGrant> {
        self.roles.iter().filter(|grant| !self.suspended_roles.contains(grant)).cloned().collect()
    }

    pub fn is_staff(&self) -> bool {
        self.roles.iter().any(|grant| grant.role != DEFAULT_ROLE)
    }

    pub fn is_member_of(&self, company: CompanyId) -> bool {
        self.roles.iter().any(|grant| grant.company_id == Some(company))
    }
}

/// The role of every new account.
pub const DEFAULT_ROLE: &str = "customer";

/// For an account whose owner has chosen none.
pub fn random_username(prefix: &str) -> String {
    let random: [u8; 10] = rand::random();
    format!("{prefix}{}", data_encoding::BASE32_NOPAD.encode(&random).to_lowercase())
}

/// Of the usernames of guests.
pub const GUEST_PREFIX: &str = "guest-";
