//! The roles that an account has in one company.

use std::collections::BTreeSet;

use common::authz::RoleGrant;
use common::{CinemaId, CompanyId};
use serde::{Deserialize, Serialize};

use crate::accounts::User;

pub const OWNER: &str = "owner";

/// A role in the whole company, or in one of its cinemas.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TeamRole {
    #[schema(max_length = 64, example = "employee")]
    pub role: String,
    /// Absent: in all cinemas of the company. The role gives nothing in a cinema of another company.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cinema_id: Option<CinemaId>,
}

impl TeamRole {
    pub fn grant_in(&self, company: CompanyId) -> RoleGrant {
        RoleGrant {
            role: self.role.clone(),
            region: None,
            company_id: Some(company),
            cinema_id: self.cinema_id,
        }
    }
}

pub fn roles_in(user: &User, company: CompanyId) -> Vec<TeamRole> {
    let grants = user.roles.iter().filter(|grant| grant.company_id == Some(company));
    grants.map(|grant| TeamRole { role: grant.role.clone(), cinema_id: grant.cinema_id }).collect()
}

/// The companies in which any of these accounts has a role.
pub fn companies_of(users: &[&User]) -> BTreeSet<CompanyId> {
    users.iter().flat_map(|user| &user.roles).filter_map(|grant| grant.company_id).collect()
}
