//! The cinemas that a report covers.

use common::authz::Authorized;
use common::{CinemaId, Problem};

use crate::catalogue::rights::Reach;
use crate::runtime::app::App;

pub struct ReportedCinema {
    pub id: CinemaId,
    pub name: String,
    pub zone: String,
}

impl ReportedCinema {
    pub fn stored(row: &tokio_postgres::Row) -> Self {
        Self { id: CinemaId(row.get("id")), name: row.get("name"), zone: row.get("time_zone") }
    }
}

pub fn ids(cinemas: &[ReportedCinema]) -> Vec<CinemaId> {
    cinemas.iter().map(|cinema| cinema.id).collect()
}

/// The cinema and, with `company`, those others of its company and home region whose reports the caller may read. Sorted
/// by name, and never empty.
pub async fn cinemas(
    app: &App,
    authorized: &Authorized,
    id: CinemaId,
    company: Option<bool>,
) -> Result<Vec<ReportedCinema>, Problem> {
    let cinema = crate::catalogue::cinemas::find(app, id).await?;
    let mut wanted = vec![id.0];
    if company == Some(true) {
        let reach = Reach::of(app, authorized, "report", &["read"]).await?;
        let others = crate::catalogue::cinemas::of_company(app, cinema.company_id).await?;
        let is_wanted = |other: &&CinemaId| other.home_tag() == id.home_tag() && reach.contains(**other);
        wanted.extend(others.iter().filter(is_wanted).map(|other| other.0));
    }
    let select = "SELECT id, name, time_zone FROM cinemas WHERE id = ANY($1) ORDER BY name_key, id";
    let rows = app.query(select, &[&wanted]).await?;
    let found: Vec<ReportedCinema> = rows.iter().map(ReportedCinema::stored).collect();
    if found.is_empty() { Err(Problem::not_found("cinema")) } else { Ok(found) }
}
