//! Accounts, their roles and their sessions.

pub mod address_claims;
pub mod api_keys;
pub mod auth;
pub mod confirm;
pub mod consents;
pub mod email;
pub mod first_admin;
pub mod grants;
pub mod guests;
mod key_reach;
pub mod key_rights;
pub mod login_keys;
pub mod me;
pub mod own_data;
pub mod password;
pub mod people;
pub mod phone;
pub mod problems;
pub mod recover;
pub mod rules;
pub mod second_factor;
pub mod sessions;
pub mod store;
pub mod token;
pub mod users;

use common::authz::{Policy, RoleGrant};
use common::{CompanyId, Problem, RegionName, UserId};
use deadpool_postgres::Transaction;
use jiff::Timestamp;
use serde::Serialize;

use crate::app::App;
use crate::fault::Result;
use crate::policy::store::{has_admin, last_admin};
use crate::{audit, feed};

/// For a valid token whose subject has no account.
fn no_account() -> Problem {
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
        self.roles.iter().any(|grant| grant.role != auth::DEFAULT_ROLE)
    }

    pub fn is_member_of(&self, company: CompanyId) -> bool {
        self.roles.iter().any(|grant| grant.company_id == Some(company))
    }
}

/// Commits a change that can take admin rights from `user`: disabling the account, or replacing its
/// roles. Revokes the access tokens below `token_version` and writes the audit line in the same transaction.
/// Returns the feed position, to be published once the connection is back in the pool.
///
/// `had_admin` is the result of [`has_admin`] before the change. If no admin is left after it, nothing is
/// committed and the error is a 409. `tx` must have held the feed lock since before that first check; otherwise
/// two admins could remove each other at the same time.
async fn commit_rights_change(
    app: &App,
    tx: Transaction<'_>,
    policy: &Policy,
    had_admin: bool,
    user: UserId,
    token_version: i64,
    entry: audit::Entry<'_>,
) -> Result<i64> {
    if had_admin && !has_admin(&tx, policy).await? {
        return Err(last_admin().into());
    }
    key_rights::revoke_excess(app, &tx, policy, Some(user)).await?;
    let position = feed::store::revoke_user(&tx, user, token_version, app.tokens_expired_at()).await?;
    audit::write(&tx, entry).await?;
    tx.commit().await?;
    Ok(position)
}
