//! Reading a cinema's rows in any region, and the responses when only its home region can help.

use common::{CinemaId, Problem, RegionName};
use raft::client::RegionState;

use super::are_replicated;
use crate::runtime::app::App;
use crate::runtime::audit::Line;
use crate::runtime::commands::CallerContext;
use crate::runtime::journals;

/// The region with this tag. 404 for `what` if there is none, or if it was removed with its cinemas.
pub fn home_of(app: &App, tag: [u8; 2], what: &str) -> Result<RegionName, Problem> {
    let home = app.present_regions().into_iter().find(|region| region.tag() == tag);
    home.ok_or_else(|| Problem::not_found(what))
}

/// The response to a request that this region cannot answer: 404 in the home region, and elsewhere 421 with that region, or
/// 503 while it is down.
pub fn elsewhere(app: &App, home_tag: [u8; 2], what: &str) -> Problem {
    let is_down = |home: &RegionName| {
        app.view.regions().iter().any(|region| region.name == *home && region.state == RegionState::Down)
    };
    match home_of(app, home_tag, what) {
        Ok(home) if home != *app.region() && is_down(&home) => home_away(&home, "this request"),
        _ => app.not_here(home_tag, what),
    }
}

pub fn home_away(home: &RegionName, what_waits: &str) -> Problem {
    let detail = format!("{what_waits} needs the region {home}, which is away at the moment");
    Problem::unavailable("home-region-away", detail, 5).with("region", home)
}

/// Waits until the local tables have everything that the owner's journal has committed.
pub async fn catch_up(app: &App, cinema: CinemaId) -> Result<(), Problem> {
    if are_replicated(app) {
        journals::catch_up(app, cinema.records()).await?;
    }
    Ok(())
}

/// What `get` reads in the local tables. Only if it finds nothing is the journal's leader asked, because the row may be new,
/// or this region may still recover.
pub async fn find<T: Send, F>(
    app: &App,
    cinema: CinemaId,
    get: impl Fn() -> F + Send + Sync,
) -> Result<Option<T>, Problem>
where
    F: Future<Output = Result<Option<T>, Problem>> + Send,
{
    let found = get().await?;
    if found.is_some() || app.view.journal(cinema.records().into()).is_none() {
        return Ok(found);
    }
    catch_up(app, cinema).await?;
    get().await
}

/// Like [`find`], with the response for a missing `what`.
pub async fn read<T: Send, F>(
    app: &App,
    cinema: CinemaId,
    what: &str,
    get: impl Fn() -> F + Send + Sync,
) -> Result<T, Problem>
where
    F: Future<Output = Result<Option<T>, Problem>> + Send,
{
    let tag = cinema.home_tag();
    home_of(app, tag, what)?;
    find(app, cinema, get).await?.ok_or_else(|| elsewhere(app, tag, what))
}

pub fn audit_line(
    app: &App,
    cinema: CinemaId,
    caller: &CallerContext,
    action: &'static str,
    target: impl std::fmt::Display,
) -> Result<Line, Problem> {
    Ok(caller.line(&home_of(app, cinema.home_tag(), "cinema")?, action, target))
}
