//! The region's copy of the companies, which `global` owns, and the region's report to `global` of what only regions know.
//!
//! Invariant: a company stays in the copy even if a restored `global` has forgotten it, because cinemas may name it.

mod announcer;
pub mod store;
#[cfg(test)]
mod tests;

use std::time::Duration;

use common::proto::feed::GetCompanyRequest;
use common::proto::feed::companies_client::CompaniesClient;
use common::{CompanyId, Problem, ProblemCode};

use crate::runtime::app::App;
use crate::runtime::feature::Feature;
use crate::runtime::global;
use crate::runtime::outage::db_failed;

pub const FEATURE: Feature = Feature { problems: CODES, tasks, ..Feature::NONE };

const CODES: &[ProblemCode] = &[ProblemCode::new(
    "companies-unavailable",
    &[503],
    "The region does not know the company, and cannot reach the global service to ask for it.",
    "Repeat the request after `Retry-After` seconds.",
)];

const LOOK_UP_DEADLINE: Duration = Duration::from_secs(3);

fn tasks(app: &App) {
    tokio::spawn(announcer::run(app.clone()));
}

/// 422 for the field `company_id` unless the company exists. One that the feed has not delivered yet is requested from
/// `global`; 503 if that is away.
pub async fn require(app: &App, id: CompanyId) -> Result<(), Problem> {
    let accounts = app.config.payments.accounts_with_own_company();
    if id == CompanyId::FIRST || accounts.into_iter().any(|name| CompanyId::of_account(name) == id) {
        return Ok(());
    }
    if store::name(&app.db().await?, id).await.map_err(db_failed)?.is_some() {
        return Ok(());
    }
    let mut client = CompaniesClient::new(app.global_channel());
    let asked = client.get_company(GetCompanyRequest { company_id: id.to_string() });
    match global::within(LOOK_UP_DEADLINE, asked).await {
        Ok(_) => Ok(()),
        Err(status) if status.code() == tonic::Code::NotFound => {
            Err(Problem::invalid("company_id", "there is no such company; see /v1/companies"))
        }
        fault => {
            tracing::warn!(?fault, "cannot look up a company at global");
            let detail = "this region does not know the company, and the global service cannot be reached";
            Err(Problem::unavailable("companies-unavailable", detail, 2))
        }
    }
}
