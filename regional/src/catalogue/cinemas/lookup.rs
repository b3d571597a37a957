//! What other features ask about the cinemas of all regions.

use std::collections::BTreeMap;

use common::{CinemaId, CompanyId, Problem};
use uuid::Uuid;

use super::model::Cinema;
use super::store;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records;

/// The cinema, or the response for one that this region does not have.
pub async fn find(app: &App, id: CinemaId) -> Result<Cinema, Problem> {
    let home = records::home_of(app, id.home_tag(), "cinema")?;
    let get = || async { store::get(app, &app.db().await?, &home, id).await.map_err(db_failed) };
    records::read(app, id, "cinema", get).await
}

/// `None` if the cinema does not exist, or only its home region has it.
pub async fn company_of(app: &App, id: CinemaId) -> Result<Option<CompanyId>, Problem> {
    let select =
        "SELECT id, company_id FROM cinemas LEFT JOIN cinema_companies ON cinema_id = id WHERE id = $1";
    let local = || async { Ok(app.query_cached(select, &[&id.0]).await?.pop()) };
    Ok(records::find(app, id, local).await?.map(|row| store::company(app, &row)))
}

/// The company's cinemas, sorted by id.
pub async fn of_company(app: &App, company: CompanyId) -> Result<Vec<CinemaId>, Problem> {
    let select = "SELECT id, company_id FROM cinemas LEFT JOIN cinema_companies ON cinema_id = id
                   WHERE coalesce(company_id, $1) = $1 ORDER BY id";
    let rows = app.query_cached(select, &[&company.0]).await?;
    let own = rows.iter().filter(|row| store::company(app, row) == company);
    Ok(own.map(|row| CinemaId(row.get("id"))).collect())
}

/// The cinemas to which the parameter `company_id` limits a list.
pub async fn filter_of(app: &App, company: Option<CompanyId>) -> Result<Option<Vec<Uuid>>, Problem> {
    let Some(company) = company else { return Ok(None) };
    Ok(Some(of_company(app, company).await?.iter().map(|cinema| cinema.0).collect()))
}

/// The cinemas of every company that has some, sorted by id.
pub async fn by_company(app: &App) -> Result<BTreeMap<CompanyId, Vec<CinemaId>>, Problem> {
    let select =
        "SELECT id, company_id FROM cinemas LEFT JOIN cinema_companies ON cinema_id = id ORDER BY id";
    let mut cinemas = BTreeMap::<_, Vec<_>>::new();
    for row in app.query(select, &[]).await? {
        cinemas.entry(store::company(app, &row)).or_default().push(CinemaId(row.get("id")));
    }
    Ok(cinemas)
}
