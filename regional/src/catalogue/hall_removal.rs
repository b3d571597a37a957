//! Deletes a hall that has no shows. It is a feature of its own because only `shows` knows whether a hall is in use.

use axum::extract::State;
use common::authz::Permission;
use common::http::Path;
use common::{CinemaId, HallId, Problem, ProblemCode, ShowId};
use http::StatusCode;
use jiff::SignedDuration;

use crate::catalogue::halls;
use crate::catalogue::shows::{self, Occupancy};
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::feature::{Feature, router};
use crate::runtime::{journals, records};

pub const FEATURE: Feature = Feature {
    routes: router![[delete]],
    permissions: &[("DELETE", "/v1/halls/{id}", Permission::Role("hall", "write"))],
    problems: &[ProblemCode::new(
        "hall-in-use",
        &[409],
        "The hall has or had shows, whose tickets and reports name it.",
        "Retire the hall instead, with `PATCH /v1/halls/{id}`.",
    )],
    ..Feature::NONE
};

/// Further than any show can be planned.
const ALL_SHOWS: SignedDuration = SignedDuration::from_hours(24 * 1000);

fn in_use() -> Problem {
    Problem::conflict("hall-in-use", "the hall has or had shows; retire it instead")
}

/// Delete a hall
///
/// Only a hall without shows can be deleted; past and canceled ones count too. Others can be retired.
#[utoipa::path(
    delete, path = "/v1/halls/{id}", tag = "halls", operation_id = "delete_hall",
    params(("id" = HallId, Path)),
    responses(
        (status = 204, description = "The hall is deleted"),
        (status = 409, description = "`hall-in-use`, `upgrade-not-finished`"),
        (status = 421, description = "`not-owner`: its home region could not be asked"),
    )
)]
async fn delete(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<HallId>,
) -> Result<StatusCode, Problem> {
    let home = records::home_of(&app, id.home_tag(), "hall")?;
    let cinema = halls::cinema_of(&app, id).await?;
    // Only the home region has all shows and bookings of the hall.
    let cinema = cinema.filter(|_| home == *app.region());
    let cinema = cinema.ok_or_else(|| records::elsewhere(&app, id.home_tag(), "hall"))?;
    app.require_version(journals::VERSION)?;
    require_no_shows(&app, cinema, id).await?;
    // A task of its own, so that a client that hangs up does not leave the hall booked.
    let removal = tokio::spawn(async move {
        // This booking fails if a show is just being created, and keeps new ones out. After the deletion it stays until the
        // reconciler removes it, for requests that have read the hall before.
        let (nobody, now) = (ShowId::new(&home), common::clock::now());
        let always = Occupancy { hall: id, from: now, until: now + ALL_SHOWS };
        let booked = shows::book_hall(&app, nobody, always).await;
        booked.map_err(|problem| if problem.code == "hall-busy" { in_use() } else { problem })?;
        let removed = halls::remove(&app, cinema, id, &caller).await;
        if removed.is_err() {
            shows::keep_booking(&app, nobody, None).await;
        }
        removed
    });
    removal.await.map_err(Problem::internal)??;
    Ok(StatusCode::NO_CONTENT)
}

async fn require_no_shows(app: &App, cinema: CinemaId, hall: HallId) -> Result<(), Problem> {
    app.projection_queue.caught_up().await;
    let select = "SELECT FROM shows WHERE cinema_id = $1 AND hall_id = $2 LIMIT 1";
    match app.query_opt(select, &[&cinema.0, &hall.0]).await? {
        Some(_) => Err(in_use()),
        None => Ok(()),
    }
}
