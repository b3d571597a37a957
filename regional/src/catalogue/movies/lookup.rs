//! Finds a film by its id: in the region's copy, otherwise at `global`.

use std::time::Duration;

use common::catalogue::Movie;
use common::proto::feed::GetMovieRequest;
use common::proto::feed::feed_client::FeedClient;
use common::{MovieId, Problem};

use super::store::{self, StoredFilm};
use crate::runtime::app::App;
use crate::runtime::global;
use crate::runtime::outage::db_failed;

/// Timeout of film look-ups at `global`.
const LOOK_UP_DEADLINE: Duration = Duration::from_secs(1);

/// Returns the film, or `None` if it does not exist. A film that this region does not know is requested from `global`
/// and stored. 503 if `global` is unavailable, because the film may exist.
pub async fn find(app: &App, id: MovieId) -> Result<Option<Movie>, Problem> {
    match store::get(&app.db().await?, id).await.map_err(db_failed)? {
        StoredFilm::Yes(movie) => return Ok(Some(*movie)),
        StoredFilm::Deleted => return Ok(None),
        StoredFilm::Never => {}
    }
    let Some(message) = look_up_at_global(app, id).await? else { return Ok(None) };
    let deleted = message.deleted;
    let movie = Movie::try_from(message).map_err(Problem::internal)?;
    store::put(&app.db().await?, &movie, deleted).await.map_err(db_failed)?;
    Ok((!deleted).then_some(movie))
}

async fn look_up_at_global(app: &App, id: MovieId) -> Result<Option<common::proto::feed::Movie>, Problem> {
    let mut client = FeedClient::new(app.global_channel());
    let mut request = tonic::Request::new(GetMovieRequest { movie_id: id.to_string() });
    request.set_timeout(LOOK_UP_DEADLINE);
    let fault = match global::within(LOOK_UP_DEADLINE, client.get_movie(request)).await {
        Ok(movie) => return Ok(Some(movie)),
        Err(status) if status.code() == tonic::Code::NotFound => return Ok(None),
        Err(status) => status.message().to_owned(),
    };
    tracing::warn!(fault, "cannot look up a film at global");
    Err(Problem::unavailable(
        "catalogue-unavailable",
        "this region does not know the film and the catalogue cannot be reached",
        2,
    ))
}
