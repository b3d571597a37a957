//! Copies other companies' films for a company that takes over a cinema.
//!
//! A company has one film for each title and release date. If it has that film already, it stands for the copy, so a repeated
//! request adds nothing.

use common::catalogue::Movie;
use common::proto::feed::{CopiedFilms, CopyFilmsRequest};
use common::{CompanyId, MovieId};
use deadpool_postgres::GenericClient;
use serde_json::json;
use tonic::Status;

use super::owners::MAX_OWN_FILMS;
use super::rules::{Facts, natural_key};
use super::store;
use crate::runtime::app::App;
use crate::runtime::fault::Result;
use crate::runtime::{audit, feed};

const MAX_FILMS: usize = 100;

pub async fn answer(app: &App, request: &CopyFilmsRequest) -> Result<CopiedFilms, Status> {
    let films: Option<Vec<MovieId>> = request.movie_ids.iter().map(|id| id.parse().ok()).collect();
    let (Ok(company), Some(films)) = (request.company_id.parse(), films.filter(|all| all.len() <= MAX_FILMS))
    else {
        return Err(Status::invalid_argument("an id is invalid, or there are too many"));
    };
    match copy_all(app, company, films).await {
        Ok(Some(copies)) => Ok(CopiedFilms { movie_ids: copies.iter().map(MovieId::to_string).collect() }),
        Ok(None) => Err(Status::resource_exhausted("the company has no room for more films")),
        Err(fault) => Err(Status::from(fault)),
    }
}

/// `None` if the company would have too many films.
async fn copy_all(app: &App, company: CompanyId, mut films: Vec<MovieId>) -> Result<Option<Vec<MovieId>>> {
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let mut last_position = None;
    for id in &mut films {
        let original = store::find_for_update(&tx, *id).await?;
        let Some(original) = original.filter(|film| !film.is_available_to(company)) else { continue };
        let facts = Facts::of(&original);
        let related = store::find_related(&tx, Some(company), &[&facts]).await?;
        let key = facts.natural_key();
        let own = related.iter().find(|film| {
            film.company_id == Some(company) && natural_key(&film.title, film.release_date) == key
        });
        if let Some(own) = own {
            *id = own.id;
        } else {
            let copy = store::new_movie(facts, Some(company));
            last_position = Some(insert(&tx, company, &copy).await?);
            *id = copy.id;
        }
    }
    let Some(position) = last_position else { return Ok(Some(films)) };
    if store::count_of(&tx, company).await? > MAX_OWN_FILMS {
        return Ok(None);
    }
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(Some(films))
}

/// Returns the film's position in the feed.
async fn insert(db: &impl GenericClient, company: CompanyId, copy: &Movie) -> Result<i64> {
    let position = feed::allocate_positions(db, 1).await?;
    store::insert(db, std::slice::from_ref(copy), position).await?;
    let entry = audit::Entry::by_system("movie.create", copy.id).after(json!(copy));
    audit::write_for(db, company, entry).await?;
    Ok(position)
}
