//! Grants for one company or one cinema, where the id in the path does not decide: ids in bodies, and lists.
//! `api::locator` serves the other routes.
//!
//! Invariant: a cinema's company is read for each request and never cached, because it can change. Callers without such
//! a grant cause no query.

#[cfg(test)]
mod tests;

use common::authz::{Authorized, Place};
use common::{CinemaId, CompanyId, Problem, RegionName};
use http::StatusCode;

use crate::catalogue::cinemas;
use crate::runtime::app::App;

async fn place_of(app: &App, authorized: &Authorized, cinema: CinemaId) -> Result<Place, Problem> {
    let company = if authorized.companies().is_empty() { None } else { company_of(app, cinema).await? };
    Ok(Place { region: app.home_region(cinema.records()), company, cinema: Some(cinema) })
}

/// `None` if there is no such cinema, and 503 if this region cannot tell.
pub async fn company_of(app: &App, cinema: CinemaId) -> Result<Option<CompanyId>, Problem> {
    if let Some(company) = cinemas::company_of(app, cinema).await? {
        return Ok(Some(company));
    }
    // It may have been created in another region a moment ago.
    match cinemas::find(app, cinema).await {
        Ok(found) => Ok(Some(found.company_id)),
        Err(problem) if problem.status == StatusCode::NOT_FOUND => Ok(None),
        // The request may be about a show that this region owns, so it must not be sent to the cinema's home.
        Err(problem) if problem.status == StatusCode::MISDIRECTED_REQUEST => {
            Err(Problem::unavailable("cinema-unavailable", "this region has no copy of the cinema yet", 2))
        }
        Err(problem) => Err(problem),
    }
}

/// 403 unless a role allows the route's action in this cinema.
pub async fn require_for(app: &App, authorized: &Authorized, cinema: CinemaId) -> Result<(), Problem> {
    authorized.require_at(&place_of(app, authorized, cinema).await?)
}

/// Whether a role allows this in the cinema.
pub async fn may_for(
    app: &App,
    authorized: &Authorized,
    cinema: CinemaId,
    resource: &str,
    action: &str,
) -> Result<bool, Problem> {
    Ok(authorized.may_at(&place_of(app, authorized, cinema).await?, resource, action))
}

/// The cinemas in which a caller has a right.
#[derive(Debug, Default)]
pub struct Reach {
    /// All cinemas of these home regions.
    homes: Vec<RegionName>,
    /// Further ones, sorted.
    cinemas: Vec<CinemaId>,
}

impl Reach {
    /// Where the caller may do one of `actions`.
    pub async fn of(
        app: &App,
        authorized: &Authorized,
        resource: &str,
        actions: &[&str],
    ) -> Result<Self, Problem> {
        let may = |place: Place| actions.iter().any(|action| authorized.may_at(&place, resource, action));
        let (homes, others): (Vec<RegionName>, Vec<RegionName>) =
            app.regions().into_iter().partition(|home| may(Place::of_region(Some(home))));
        let mut cinemas = Vec::new();
        for company in authorized.companies() {
            let is_reached = |cinema: &CinemaId| {
                let home = others.iter().find(|home| cinema.is_home(home));
                home.is_some() && may(Place::of_cinema(home, company, *cinema))
            };
            cinemas.extend(cinemas::of_company(app, company).await?.into_iter().filter(is_reached));
        }
        cinemas.sort_unstable();
        Ok(Self { homes, cinemas })
    }

    pub fn is_empty(&self) -> bool {
        self.homes.is_empty() && self.cinemas.is_empty()
    }

    pub fn contains(&self, cinema: CinemaId) -> bool {
        self.homes.iter().any(|home| cinema.is_home(home)) || self.cinemas.binary_search(&cinema).is_ok()
    }

    /// The parameters of the condition `(s.home = ANY($a) OR s.cinema_id = ANY($b))`.
    pub fn columns(&self) -> (Vec<&str>, Vec<uuid::Uuid>) {
        (self.homes.iter().map(RegionName::as_str).collect(), self.cinemas.iter().map(|id| id.0).collect())
    }
}
