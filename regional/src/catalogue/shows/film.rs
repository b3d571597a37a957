//! What a show copies from its film.

use common::catalogue::Movie;
use common::{CinemaId, MovieId, Problem};
use domain::ShowFilm;
use domain::versions::PROGRAMME;

use crate::catalogue::{movies, rights};
use crate::runtime::app::App;

/// The runtime assumed for films of unknown length.
const USUAL_RUNTIME_MIN: i32 = 120;
const MAX_RUNTIME_MIN: i32 = 1_440;

/// The film, if the cinema may show it; otherwise 422 for `movie_id`.
pub(super) async fn find(app: &App, cinema: CinemaId, id: MovieId) -> Result<Movie, Problem> {
    let unknown = || Problem::invalid("movie_id", "there is no such movie");
    let movie = movies::find(app, id).await?.ok_or_else(unknown)?;
    let is_available = movie.company_id.is_none()
        || rights::company_of(app, cinema).await?.is_some_and(|company| movie.is_available_to(company));
    if is_available { Ok(movie) } else { Err(Problem::invalid("movie_id", "is a film of another company")) }
}

/// The film as it is shown in this country.
pub(super) fn for_show(
    app: &App,
    movie: &Movie,
    country: Option<&str>,
    own_runtime_min: Option<i32>,
) -> ShowFilm {
    let local = movie.local(country, None);
    ShowFilm {
        movie: movie.id,
        title: local.title,
        runtime_min: own_runtime_min.or(movie.runtime_min).unwrap_or(USUAL_RUNTIME_MIN),
        has_own_runtime: own_runtime_min.is_some(),
        // During an upgrade the show is created without it, and corrected afterwards.
        age_rating: local.age_rating.filter(|_| app.view.version() >= PROGRAMME),
    }
}

pub(super) fn check_runtime(minutes: Option<i32>, fault: &mut impl FnMut(String, String)) {
    if minutes.is_some_and(|minutes| !(1..=MAX_RUNTIME_MIN).contains(&minutes)) {
        fault("runtime_min".into(), format!("must be between 1 and {MAX_RUNTIME_MIN}"));
    }
}
