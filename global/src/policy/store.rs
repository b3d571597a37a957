//! The policy as a whole: loads it, and checks that some account can still administer the platform.

use casbin::{Adapter, DefaultModel, Model};
use common::Problem;
use common::authz::policy::MODEL;
use common::authz::{Inheritance, Policy, Rule};
use common::proto::feed as proto;
use deadpool_postgres::GenericClient;

use super::adapter::PgAdapter;
use crate::runtime::db;
use crate::runtime::fault::{Fault, Result};

/// All rules, sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rules {
    pub rules: Vec<Rule>,
    pub roles: Vec<Inheritance>,
}

impl Rules {
    pub fn from_model(model: &dyn Model) -> Self {
        let part = |parts: &[String], i: usize| parts.get(i).cloned().unwrap_or_default();
        let rule = |p: &Vec<String>| Rule {
            role: part(p, 0),
            region: part(p, 1),
            resource: part(p, 2),
            action: part(p, 3),
        };
        let role = |g: &Vec<String>| Inheritance { role: part(g, 0), includes: part(g, 1) };
        let mut all = Self {
            rules: model.get_policy("p", "p").iter().map(rule).collect(),
            roles: model.get_policy("g", "g").iter().map(role).collect(),
        };
        all.rules.sort();
        all.roles.sort();
        all
    }

    pub fn into_feed(self, version: i64) -> proto::Policy {
        let rule =
            |r: Rule| proto::Rule { role: r.role, region: r.region, resource: r.resource, action: r.action };
        let role = |i: Inheritance| proto::Inheritance { role: i.role, includes: i.includes };
        proto::Policy {
            version,
            rules: self.rules.into_iter().map(rule).collect(),
            roles: self.roles.into_iter().map(role).collect(),
        }
    }

    /// Compiles the rules for enforcement; fails if any rule is invalid.
    pub async fn compile(&self, version: i64) -> Result<Policy> {
        Policy::new(version, &self.rules, &self.roles).await.map_err(|e| {
            Problem::unprocessable("invalid-policy", format!("the policy is invalid: {e}")).into()
        })
    }

    /// The rules of a role, and of all roles that it includes.
    pub fn of_role<'a>(&'a self, role: &'a str) -> impl Iterator<Item = &'a Rule> {
        let mut roles = vec![role];
        let mut next = 0;
        while let Some(role) = roles.get(next).copied() {
            let included = self.roles.iter().filter(|i| i.role == role).map(|i| i.includes.as_str());
            let new: Vec<&str> = included.filter(|role| !roles.contains(role)).collect();
            roles.extend(new);
            next += 1;
        }
        self.rules.iter().filter(move |rule| roles.contains(&rule.role.as_str()))
    }

    /// Whether any rule mentions the role.
    pub fn knows_role(&self, role: &str) -> bool {
        self.rules.iter().any(|r| r.role == role)
            || self.roles.iter().any(|i| i.role == role || i.includes == role)
    }
}

pub async fn load<C: GenericClient>(db: &C) -> Result<Rules> {
    let mut model = empty_model().await?;
    PgAdapter::new(db).load_policy(&mut model).await.map_err(casbin_error)?;
    Ok(Rules::from_model(&model))
}

pub async fn empty_model() -> Result<DefaultModel> {
    DefaultModel::from_str(MODEL).await.map_err(casbin_error)
}

pub fn casbin_error(error: casbin::Error) -> Fault {
    Problem::internal(format!("casbin: {error}")).into()
}

/// Whether an account can still administer the platform: it is neither disabled nor deleted, and one of its
/// roles for all regions may grant roles and change the policy.
pub async fn has_admin(db: &impl GenericClient, policy: &Policy) -> Result<bool> {
    let sql = "SELECT DISTINCT r.role FROM user_roles r JOIN users u ON u.id = r.user_id
               WHERE r.region = '' AND NOT u.disabled AND u.deleted_at IS NULL";
    let rows = db::rows(db, sql, &[]).await?;
    Ok(rows.iter().any(|row| {
        let role: &str = row.get(0);
        policy.allows(role, "global", "user", "roles") && policy.allows(role, "global", "policy", "write")
    }))
}

/// 409: after the change no account could administer the platform.
pub fn last_admin() -> Problem {
    Problem::conflict("last-admin", "after this change no account could administer the platform")
}
