//! Invitations by mail: how a team gets its members. An account joins only by its holder's consent.
//!
//! Invariants:
//! - Sending never looks for an account outside the team, so no response tells whether an address has one.
//! - An invitation gives its roles once, to the account with its address, and only while its sender could still grant them.

pub mod mail;
pub mod store;

use common::authz::{Place, Policy, RoleGrant, scope};
use common::{CompanyId, InvitationId, UserId};
use deadpool_postgres::GenericClient;
use jiff::Timestamp;
use serde::Serialize;

use super::team_roles::TeamRole;
use crate::accounts::{self, key_rights};
use crate::policy::rights::is_within;
use crate::policy::store::Rules;
use crate::runtime::app::App;
use crate::runtime::fault::Result;

/// An invitation that nobody has accepted or withdrawn. Its token is only in the mail.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Invitation {
    pub id: InvitationId,
    pub company_id: CompanyId,
    #[schema(example = "ann@example.org")]
    pub email: String,
    pub roles: Vec<TeamRole>,
    pub status: Status,
    pub delivery: Delivery,
    /// The account or the API key that has sent it last.
    pub invited_by: UserId,
    /// `null` once that account is deleted.
    pub invited_by_name: Option<String>,
    pub sent_at: Timestamp,
    pub expires_at: Timestamp,
}

/// Only an `open` invitation can be accepted. `void`: its sender may no longer grant its roles. Sending it again opens it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = InvitationStatus)]
pub enum Status {
    Open,
    Expired,
    Void,
}

/// What became of the latest mail. `sent`: the platform's mail server has accepted it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = InvitationDelivery)]
pub enum Delivery {
    Waiting,
    Sent,
    Failed,
}

impl Invitation {
    pub fn grants(&self) -> Vec<RoleGrant> {
        self.roles.iter().map(|role| role.grant_in(self.company_id)).collect()
    }

    /// Makes it void unless a sender with the roles `held` could send it now.
    pub fn judge(&mut self, app: &App, rules: &Rules, policy: &Policy, held: &[RoleGrant]) {
        let company = Place::of_company(None, self.company_id);
        let is_backed = scope::allow_at(policy, held, &company, "team", "write")
            && self.grants().iter().all(|grant| is_within(held, &app.config.regions, rules, policy, grant));
        if self.status == Status::Open && !is_backed {
            self.status = Status::Void;
        }
    }
}

/// The roles that an account or an API key has at present.
pub async fn roles_of(app: &App, db: &impl GenericClient, sender: UserId) -> Result<Vec<RoleGrant>> {
    Ok(match accounts::store::find(db, sender).await? {
        Some(account) if account.deleted || account.user.disabled => Vec::new(),
        Some(account) => account.user.roles_in_force(),
        None => key_rights::of(app, db, sender).await?.map(|rights| rights.roles).unwrap_or_default(),
    })
}
