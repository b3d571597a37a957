//! What all requests for a cinema's reports share: the cinemas that they cover, and the age of the figures.

use axum::extract::FromRequestParts;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::http::Path;
use common::{CinemaId, Problem};
use engine::headers::{AS_OF, MAY_BE_STALE};
use http::request::Parts;
use http::{HeaderMap, HeaderValue};
use jiff::Timestamp;

use super::catch_up;
use super::daily::{self, DayRow};
use super::period::Period;
use super::scope::{self, ReportedCinema};
use crate::runtime::app::App;
use crate::runtime::sql::Params;

/// `greatest` ignores nulls.
const LAST_CHANGE: &str = "
SELECT greatest((SELECT max(at) FROM movements WHERE cinema_id = $1),
                (SELECT max(closed_at) FROM shifts WHERE cinema_id = $1),
                (SELECT max(opened_at) FROM shifts WHERE cinema_id = $1 AND closed_at IS NULL))";

pub struct ReportRequest {
    pub app: App,
    pub cinema: CinemaId,
    authorized: Authorized,
    /// Outside the cinema's home region, these headers state how old the report is. They are read first, so they name no
    /// change that the report lacks.
    age: HeaderMap,
}

impl FromRequestParts<App> for ReportRequest {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, Problem> {
        let authorized = Authorized::from_request_parts(parts, app).await?;
        let Path(cinema) = Path::<CinemaId>::from_request_parts(parts, app).await?;
        let mut age = HeaderMap::new();
        if !cinema.is_home(app.region()) {
            app.projection_queue.caught_up().await;
            let last_change: Option<Timestamp> = app.query_one(LAST_CHANGE, &[&cinema.0]).await?.get(0);
            age.insert(MAY_BE_STALE, HeaderValue::from_static("true"));
            age.extend(last_change.and_then(|at| Some((AS_OF, HeaderValue::try_from(at.to_string()).ok()?))));
        }
        Ok(Self { app: app.clone(), cinema, authorized, age })
    }
}

impl ReportRequest {
    pub async fn cinemas(&self, company: Option<bool>) -> Result<Vec<ReportedCinema>, Problem> {
        scope::cinemas(&self.app, &self.authorized, self.cinema, company).await
    }

    /// The cinemas of a report, as soon as the table has their movements of the period.
    pub async fn complete_cinemas(&self, period: Period) -> Result<Vec<ReportedCinema>, Problem> {
        let cinemas = self.cinemas(period.company).await?;
        let mut all = period.span(&cinemas[0].zone)?;
        for cinema in &cinemas[1..] {
            let span = period.span(&cinema.zone)?;
            all = all.start.min(span.start)..all.end.max(span.end);
        }
        catch_up::for_report(&self.app, &cinemas, &all).await?;
        Ok(cinemas)
    }

    /// See [`daily::items_of`].
    pub async fn items<T>(
        &self,
        period: Period,
        statement: (&str, Params<'_>),
        item: impl Fn(DayRow<'_>) -> Result<T, Problem>,
    ) -> Result<Vec<T>, Problem> {
        daily::items_of(&self.app, &self.complete_cinemas(period).await?, period, statement, item).await
    }

    pub fn mark(self, report: impl IntoResponse) -> Response {
        (self.age, report).into_response()
    }
}
