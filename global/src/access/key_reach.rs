//! Which API keys a caller manages: all, or those whose roles all lie in the caller's companies.

use std::collections::BTreeSet;

use axum::extract::FromRequestParts;
use common::authz::{Authorized, Place, RoleGrant};
use common::{CompanyId, Problem};
use deadpool_postgres::Transaction;
use http::request::Parts;
use serde_json::{Value, json};

use crate::runtime::fault::Result;
use crate::runtime::{audit, db};

/// A change of the policy checks every key while it holds the feed's lock.
const MAX_PER_COMPANY: i64 = 100;

/// [`KeyReach::includes`] for a row of `api_keys`. $1 is [`KeyReach::parameter`].
pub const IS_REACHED: &str = "($1::jsonb IS NULL OR (roles = '[]' AND jsonb_path_query_array(company_roles, '$[*].company_id') <@ $1))";

/// Where the caller has the route's right. 403 if that is only in a region or a cinema.
pub enum KeyReach {
    All,
    Companies(Vec<CompanyId>),
}

impl<S: Send + Sync> FromRequestParts<S> for KeyReach {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let caller = Authorized::from_request_parts(parts, state).await?;
        let action = if parts.method.is_safe() { "read" } else { "write" };
        let mut companies = caller.companies();
        companies.retain(|company| caller.may_at(&Place::of_company(None, *company), "api_key", action));
        if companies.is_empty() || caller.may(None, "api_key", action) {
            return caller.require_in(None).map(|()| Self::All);
        }
        Ok(Self::Companies(companies))
    }
}

impl KeyReach {
    pub fn includes(&self, roles: &[RoleGrant]) -> bool {
        let Self::Companies(own) = self else { return true };
        roles.iter().all(|grant| grant.company_id.is_some_and(|company| own.contains(&company)))
    }

    pub fn parameter(&self) -> Option<Value> {
        let Self::Companies(own) = self else { return None };
        Some(json!(own))
    }
}

/// 409 if a company of these roles can have no further key.
pub async fn require_room(tx: &Transaction<'_>, roles: &[RoleGrant]) -> Result<()> {
    let companies: BTreeSet<CompanyId> = roles.iter().filter_map(|grant| grant.company_id).collect();
    for company in companies {
        db::run(tx, "SELECT FROM companies WHERE id = $1 FOR NO KEY UPDATE", &[&company.0]).await?;
        let sql = "SELECT count(*) >= $2 FROM api_keys WHERE revoked_at IS NULL AND company_roles @> $1";
        if db::one(tx, sql, &[&json!([{ "company_id": company }]), &MAX_PER_COMPANY]).await?.get(0) {
            let detail = format!("a company has at most {MAX_PER_COMPANY} API keys; revoke one first");
            return Err(Problem::conflict("too-many-keys", detail).into());
        }
    }
    Ok(())
}

/// Writes an audit line about a key. If all its roles are in one company, that company's owners see it.
pub async fn record(tx: &Transaction<'_>, roles: &[RoleGrant], entry: audit::Entry<'_>) -> Result<()> {
    let first = roles.first().and_then(|grant| grant.company_id);
    let company = first.filter(|_| roles.iter().all(|grant| grant.company_id == first));
    audit::write_for(tx, company, entry).await
}
