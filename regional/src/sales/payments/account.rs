//! Finds the company whose account at the provider receives a cinema's payments.

use common::{CinemaId, CompanyId, Problem};

use crate::catalogue::cinemas;
use crate::runtime::app::App;
use crate::runtime::records;

/// Fails if the cinema's record exists but has not reached this region, because a guess could pay another company.
pub async fn company_of(app: &App, cinema: CinemaId) -> Result<CompanyId, Problem> {
    if app.provider.has_accounts() {
        if let Some(company) = cinemas::company_of(app, cinema).await? {
            return Ok(company);
        }
        records::catch_up(app, cinema).await?;
        if let Some(company) = cinemas::company_of(app, cinema).await? {
            return Ok(company);
        }
    }
    // A cinema of another region that has no journal yet will get this company.
    Ok(app.config.payments.company_of(cinema))
}

/// Whether customers can pay this cinema online. In doubt they can: the payment itself then reports the fault.
pub async fn takes_online(app: &App, cinema: CinemaId) -> bool {
    !company_of(app, cinema).await.is_ok_and(|company| app.provider.account_of(cinema, company).is_none())
}
