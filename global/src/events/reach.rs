//! Which events a caller may read.

use common::authz::{Authorized, Place};
use common::{CinemaId, CompanyId, RegionName};

/// A part of the events. `None` stands for any.
#[derive(Debug, PartialEq, Eq)]
pub struct Reach {
    pub company: Option<CompanyId>,
    pub cinema: Option<CinemaId>,
    /// The tags of the cinemas' home regions.
    pub homes: Option<Vec<Vec<u8>>>,
}

/// What the caller may read of this company and cinema. The parts may overlap.
pub fn of(
    caller: &Authorized,
    regions: &[RegionName],
    company: Option<CompanyId>,
    cinema: Option<CinemaId>,
) -> Vec<Reach> {
    let mut reaches = Vec::new();
    for grant in caller.grants() {
        let (company, cinema) = (company.or(grant.company_id), cinema.or(grant.cinema_id));
        let may = |region: Option<&RegionName>| {
            caller.may_at(&Place { region: region.cloned(), company, cinema }, "event", "read")
        };
        let homes = regions.iter().filter(|home| cinema.is_none_or(|id| id.is_home(home)) && may(Some(home)));
        let homes: Option<Vec<Vec<u8>>> =
            (!may(None)).then(|| homes.map(|home| home.tag().to_vec()).collect());
        let reach = Reach { company, cinema, homes };
        if !reach.homes.as_ref().is_some_and(Vec::is_empty) && !reaches.contains(&reach) {
            reaches.push(reach);
        }
    }
    reaches
}

/// Whether the caller may read all events of a company, or of one of its cinemas.
pub fn may_read(
    caller: &Authorized,
    regions: &[RegionName],
    company: CompanyId,
    cinema: Option<CinemaId>,
) -> bool {
    let is_whole = |reach: &Reach| cinema.is_some() || (reach.cinema.is_none() && reach.homes.is_none());
    of(caller, regions, Some(company), cinema).iter().any(is_whole)
}
