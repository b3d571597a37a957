//! Who may change which films. `movie:write` allows all. Whoever plans shows for a company keeps that company's own.

use common::authz::Authorized;
use common::{CompanyId, Problem};
use deadpool_postgres::GenericClient;

use crate::companies;
use crate::legacy::since;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::platform_version;

/// Every region keeps a copy of them all.
pub const MAX_OWN_FILMS: usize = 10_000;

fn forbidden(detail: &str) -> Problem {
    Problem { detail: detail.into(), ..Problem::forbidden() }
}

/// 403 unless the caller may change the films of this company, or without one those of the shared catalogue.
pub fn require(app: &App, authorized: &Authorized, owner: Option<CompanyId>) -> Result<(), Problem> {
    match owner {
        _ if authorized.may(None, "movie", "write") => Ok(()),
        Some(company) if authorized.may_within(company, &app.config.regions, "show", "write") => Ok(()),
        Some(_) => Err(forbidden("your roles do not allow changing the films of this company")),
        None => Err(forbidden(
            "your roles allow only a company's own films, with `company_id`, and not the shared catalogue",
        )),
    }
}

/// The owner of new films: the company that the request names, else nobody if the caller may change the shared
/// catalogue, else the only company for which the caller plans.
pub fn of_new(
    app: &App,
    authorized: &Authorized,
    named: Option<CompanyId>,
) -> Result<Option<CompanyId>, Problem> {
    let mut own = authorized.companies();
    own.retain(|company| require(app, authorized, Some(*company)).is_ok());
    let owner = match (named, own.as_slice()) {
        (None, _) if require(app, authorized, None).is_ok() => None,
        (None, [company]) => Some(*company),
        (None, [_, _, ..]) => {
            return Err(Problem::invalid("company_id", "is needed, since you plan for several companies"));
        }
        _ => named,
    };
    require(app, authorized, owner).map(|()| owner)
}

/// Fails unless the company exists and regions can keep its films.
pub async fn require_company(db: &impl GenericClient, company: CompanyId) -> Result<()> {
    companies::store::find(db, company)
        .await?
        .ok_or_else(|| Problem::invalid("company_id", "is no company"))?;
    platform_version::require(db, since::FILM_DETAILS).await
}
