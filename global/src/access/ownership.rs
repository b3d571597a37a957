//! Guards who owns a company. An owner can remove all others, so an access token alone, which may be stolen, neither makes
//! nor removes one.

use common::Problem;
use common::authz::{Authorized, RoleGrant, Rule};
use serde::Deserialize;

use crate::accounts::{self, confirm};
use crate::policy::store::Rules;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::{Fault, Result};

/// Whether the grant lets its holder manage a company's team. A platform may have such roles besides `owner`.
pub fn makes_owner(rules: &Rules, grant: &RoleGrant) -> bool {
    let manages_team = |rule: &Rule| {
        ["team", "*"].contains(&rule.resource.as_str()) && ["write", "*"].contains(&rule.action.as_str())
    };
    grant.company_id.is_some() && grant.cinema_id.is_none() && rules.of_role(&grant.role).any(manages_team)
}

/// Optional. Anything else in the body is ignored.
#[derive(Default, Deserialize, utoipa::ToSchema)]
#[schema(examples(json!({"current_password": "a seat in row F"})))]
pub struct OwnerChange {
    /// The caller's own. Required of a person to make or remove an owner, unless the session began within the last five minutes.
    pub current_password: Option<String>,
}

/// What the caller has shown besides the access token. It is checked before the transaction, because hashing a password is
/// slow, and required within it, where the present roles are known.
pub struct Proof {
    refusal: Option<Problem>,
}

impl Proof {
    /// 401 for a wrong password. An API key needs none, because its creator has shown one.
    pub async fn of(
        app: &App,
        caller: &Authorized,
        client: &Client,
        password: Option<String>,
    ) -> Result<Self> {
        let claims = &caller.actor()?.claims;
        let account = accounts::store::find(&app.db().await?, claims.sub).await?;
        let Some(account) = account else { return Ok(Self { refusal: None }) };
        let has_password = password.is_some();
        match confirm::require_owner(app, client, claims, &account, password).await {
            Err(Fault::Problem(problem)) if !has_password => Ok(Self { refusal: Some(problem) }),
            checked => checked.map(|()| Self { refusal: None }),
        }
    }

    /// For a request that has no place for a password.
    pub async fn of_session(app: &App, caller: &Authorized, client: &Client) -> Result<Self> {
        let detail =
            "to make or remove an owner here, sign in again and repeat the request within five minutes";
        let reworded = |_| Problem::new(http::StatusCode::FORBIDDEN, "password-required", detail);
        Ok(Self { refusal: Self::of(app, caller, client, None).await?.refusal.map(reworded) })
    }

    /// 403 if there is none, and the change from `old` to `new` makes or removes an owner.
    pub fn require_for(self, rules: &Rules, old: &[RoleGrant], new: &[RoleGrant]) -> Result<()> {
        let is_guarded =
            |grant: &RoleGrant| old.contains(grant) != new.contains(grant) && makes_owner(rules, grant);
        match self.refusal {
            Some(refusal) if old.iter().chain(new).any(is_guarded) => Err(refusal.into()),
            _ => Ok(()),
        }
    }
}
