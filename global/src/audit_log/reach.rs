//! Which lines of the audit log a caller may read.
//!
//! Invariant: without `audit:read`, a caller reads only lines that have a row in `audit_places`. Those
//! about accounts, the policy and the registry have none.

use common::authz::{Authorized, Place};
use common::{CinemaId, CompanyId, RegionName};

/// A part of the log.
#[derive(Debug, PartialEq, Eq)]
pub enum Reach {
    Everything,
    Places {
        /// `None`: of any company.
        company: Option<CompanyId>,
        /// `None`: of any cinema.
        cinema: Option<CinemaId>,
        /// The tags of the cinemas' home regions.
        homes: Vec<Vec<u8>>,
        /// Also the lines about the company as a whole, which name the members of its team.
        has_company_lines: bool,
    },
}

/// The parts may overlap.
pub fn of(caller: &Authorized, regions: &[RegionName]) -> Vec<Reach> {
    if caller.may(None, "audit", "read") {
        return vec![Reach::Everything];
    }
    let mut reaches = Vec::new();
    for (company, cinema) in caller.grants().iter().map(|grant| (grant.company_id, grant.cinema_id)) {
        let may = |region: Option<&RegionName>, resource: &str| {
            caller.may_at(&Place { region: region.cloned(), company, cinema }, resource, "read")
        };
        let homes: Vec<Vec<u8>> = regions
            .iter()
            .filter(|home| may(Some(home), "cinema_audit"))
            .map(|home| home.tag().to_vec())
            .collect();
        let has_company_lines =
            company.is_some() && cinema.is_none() && may(None, "cinema_audit") && may(None, "team");
        let has_any = has_company_lines || !homes.is_empty();
        let reach = Reach::Places { company, cinema, homes, has_company_lines };
        if has_any && !reaches.contains(&reach) {
            reaches.push(reach);
        }
    }
    reaches
}
