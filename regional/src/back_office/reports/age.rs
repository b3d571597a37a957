//! States how old a report is that another region than the cinema's home has computed.

use axum::response::Response;
use common::{CinemaId, Problem};
use engine::headers::{AS_OF, MAY_BE_STALE};
use http::HeaderValue;
use jiff::Timestamp;

use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

/// `greatest` ignores nulls.
const LAST_CHANGE: &str = "
SELECT greatest((SELECT max(at) FROM movements WHERE cinema_id = $1),
                (SELECT max(closed_at) FROM shifts WHERE cinema_id = $1),
                (SELECT max(opened_at) FROM shifts WHERE cinema_id = $1 AND closed_at IS NULL))";

pub enum Age {
    Home,
    /// The time of the cinema's last movement or shift that this region has.
    Replica(Option<Timestamp>),
}

impl Age {
    /// Call it before the report is read, so that it names no change that the report lacks.
    pub async fn of(app: &App, cinema: CinemaId) -> Result<Self, Problem> {
        if cinema.is_home(app.region()) {
            return Ok(Self::Home);
        }
        app.projection_queue.caught_up().await;
        let row = app.db().await?.query_one(LAST_CHANGE, &[&cinema.0]).await.map_err(db_failed)?;
        Ok(Self::Replica(row.get(0)))
    }

    pub fn mark(self, mut report: Response) -> Response {
        let Self::Replica(last_change) = self else { return report };
        let headers = report.headers_mut();
        headers.insert(MAY_BE_STALE, HeaderValue::from_static("true"));
        if let Some(at) = last_change.and_then(|at| HeaderValue::try_from(at.to_string()).ok()) {
            headers.insert(AS_OF, at);
        }
        report
    }
}
