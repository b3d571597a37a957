//! Creates, changes and deletes single films.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::catalogue::{Details, ExternalIds, Localized, Movie};
use common::http::{Conditions, Json, Path, reject_invalid_fields, with_etag};
use common::{CompanyId, MovieId, Problem};
use http::{HeaderValue, StatusCode, header};
use jiff::civil::Date;
use serde::Deserialize;
use serde_json::json;

use super::owners::{self, MAX_OWN_FILMS};
use super::rules::Facts;
use super::store;
use crate::legacy::since;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::input::present;
use crate::runtime::{audit, feed, platform_version};

/// Absent and `null` fields are unknown.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({
    "title": "The Last Reel", "release_date": "2026-03-15", "runtime_min": 112, "genre": "Drama", "cast": ["Ann Example"]
})))]
pub struct NewMovie {
    #[schema(example = "Following", min_length = 1, max_length = 300)]
    pub title: String,
    #[schema(example = "1999-04-04")]
    pub release_date: Option<Date>,
    #[schema(example = 69, minimum = 1, maximum = 1440)]
    pub runtime_min: Option<i32>,
    #[schema(example = "R", max_length = 200)]
    pub rating: Option<String>,
    #[schema(max_length = 200)]
    pub genre: Option<String>,
    #[schema(max_length = 200)]
    pub director: Option<String>,
    #[schema(max_length = 200)]
    pub distributor: Option<String>,
    #[schema(max_items = 100, max_length = 200)]
    pub cast: Option<Vec<String>>,
    #[schema(max_length = 10000)]
    pub synopsis: Option<String>,
    /// The company whose own film it is. By default it joins the shared catalogue, or for a manager their only company.
    pub company_id: Option<CompanyId>,
    #[schema(max_length = 500, example = "https://example.org/trailer")]
    pub trailer_url: Option<String>,
    pub external_ids: Option<ExternalIds>,
    #[schema(max_items = 50)]
    pub localized: Option<Vec<Localized>>,
}

/// Turns the violation of the natural key into its problem.
pub(super) fn unless_duplicate(written: Result<()>) -> Result<()> {
    written.map_err(|fault| match fault.unique_index() {
        Some("movies_natural_key") => {
            Problem::conflict("movie-exists", "there is a film with this title and release date").into()
        }
        _ => fault,
    })
}

/// Add a film to the catalogue.
///
/// `movie:write` allows any film. Whoever plans shows for a company adds, changes and deletes that company's own films.
#[utoipa::path(post, path = "/v1/movies", tag = "movies", operation_id = "create_movie", request_body = NewMovie,
    responses(
        (status = 201, description = "The film", body = Movie,
            headers(("ETag" = String, description = "For `If-Match`"))),
        (status = 409, description = "`movie-exists`: its owner has a film with this title and release date; `too-many-films`; `upgrade-not-finished`")))]
pub async fn create(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Json(new): Json<NewMovie>,
) -> Result<Response> {
    let owner = owners::of_new(&app, &authorized, new.company_id)?;
    let facts = Facts {
        title: new.title,
        release_date: new.release_date,
        runtime_min: new.runtime_min,
        rating: new.rating,
        genre: new.genre,
        director: new.director,
        distributor: new.distributor,
        cast: new.cast.unwrap_or_default(),
        synopsis: new.synopsis,
        details: Details {
            trailer_url: new.trailer_url,
            external_ids: new.external_ids.unwrap_or_default(),
            localized: new.localized.unwrap_or_default(),
        },
    }
    .normalized();
    reject_invalid_fields(facts.field_errors())?;
    let movie = store::new_movie(facts, owner);

    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    if let Some(company) = owner {
        owners::require_company(&tx, company).await?;
        if store::count_of(&tx, company).await? >= MAX_OWN_FILMS {
            let detail = format!("a company has at most {MAX_OWN_FILMS} films of its own");
            return Err(Problem::conflict("too-many-films", detail).into());
        }
    } else if movie.details != Details::default() {
        platform_version::require(&tx, since::FILM_DETAILS).await?;
    }
    let position = feed::allocate_positions(&tx, 1).await?;
    let movies = std::slice::from_ref(&movie);
    unless_duplicate(store::insert(&tx, movies, position).await)?;
    let entry =
        client.audit_entry(Some(authorized.actor()?.user()), "movie.create", movie.id).after(json!(movie));
    audit::write_for(&tx, owner, entry).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    let mut response = with_etag(StatusCode::CREATED, movie.version, &movie);
    let location = HeaderValue::try_from(format!("/v1/movies/{}", movie.id)).map_err(Problem::internal)?;
    response.headers_mut().insert(header::LOCATION, location);
    Ok(response)
}

/// Absent fields stay unchanged; `null` makes a field unknown.
#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"rating": "PG-13"})))]
pub struct ChangeMovie {
    #[schema(min_length = 1, max_length = 300, nullable = false)]
    #[serde(default, deserialize_with = "present")]
    pub title: Option<String>,
    #[serde(default, deserialize_with = "present")]
    pub release_date: Option<Option<Date>>,
    #[schema(minimum = 1, maximum = 1440)]
    #[serde(default, deserialize_with = "present")]
    pub runtime_min: Option<Option<i32>>,
    #[schema(max_length = 200)]
    #[serde(default, deserialize_with = "present")]
    pub rating: Option<Option<String>>,
    #[schema(max_length = 200)]
    #[serde(default, deserialize_with = "present")]
    pub genre: Option<Option<String>>,
    #[schema(max_length = 200)]
    #[serde(default, deserialize_with = "present")]
    pub director: Option<Option<String>>,
    #[schema(max_length = 200)]
    #[serde(default, deserialize_with = "present")]
    pub distributor: Option<Option<String>>,
    #[schema(max_items = 100, max_length = 200)]
    #[serde(default, deserialize_with = "present")]
    pub cast: Option<Option<Vec<String>>>,
    #[schema(max_length = 10000)]
    #[serde(default, deserialize_with = "present")]
    pub synopsis: Option<Option<String>>,
    #[schema(max_length = 500)]
    #[serde(default, deserialize_with = "present")]
    pub trailer_url: Option<Option<String>>,
    /// Replaces all ids.
    #[serde(default, deserialize_with = "present")]
    pub external_ids: Option<Option<ExternalIds>>,
    /// Replaces all entries.
    #[schema(max_items = 50)]
    #[serde(default, deserialize_with = "present")]
    pub localized: Option<Option<Vec<Localized>>>,
}

impl ChangeMovie {
    fn applied_to(self, movie: &Movie) -> Facts {
        let old = Facts::of(movie);
        Facts {
            title: self.title.unwrap_or(old.title),
            release_date: self.release_date.unwrap_or(old.release_date),
            runtime_min: self.runtime_min.unwrap_or(old.runtime_min),
            rating: self.rating.unwrap_or(old.rating),
            genre: self.genre.unwrap_or(old.genre),
            director: self.director.unwrap_or(old.director),
            distributor: self.distributor.unwrap_or(old.distributor),
            cast: self.cast.map_or(old.cast, Option::unwrap_or_default),
            synopsis: self.synopsis.unwrap_or(old.synopsis),
            details: Details {
                trailer_url: self.trailer_url.unwrap_or(old.details.trailer_url),
                external_ids: self.external_ids.map_or(old.details.external_ids, Option::unwrap_or_default),
                localized: self.localized.map_or(old.details.localized, Option::unwrap_or_default),
            },
        }
        .normalized()
    }
}

/// Change a film.
#[utoipa::path(patch, path = "/v1/movies/{id}", tag = "movies", operation_id = "update_movie",
    params(
        ("id" = MovieId, Path, description = "The film"),
        ("If-Match" = Option<String>, Header, description = "Only if the film is still at this `ETag`")),
    request_body = ChangeMovie,
    responses(
        (status = 200, description = "The film as it is now", body = Movie,
            headers(("ETag" = String, description = "For `If-Match`"))),
        (status = 409, description = "`movie-exists`: its owner has another film with this title and release date; `upgrade-not-finished`"),
        (status = 412, description = "`precondition-failed`")))]
pub async fn update(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Path(id): Path<MovieId>,
    Json(change): Json<ChangeMovie>,
) -> Result<Response> {
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let before = store::find_for_update(&tx, id).await?.ok_or_else(|| Problem::not_found("movie"))?;
    owners::require(&app, &authorized, before.company_id)?;
    let facts = change.applied_to(&before);
    reject_invalid_fields(facts.field_errors())?;
    conditions.require_version(before.version)?;
    if facts == Facts::of(&before) {
        return Ok(with_etag(StatusCode::OK, before.version, &before));
    }
    if facts.details != before.details {
        platform_version::require(&tx, since::FILM_DETAILS).await?;
    }
    let after = store::changed_movie(&before, facts);
    let position = feed::allocate_positions(&tx, 1).await?;
    let movies = std::slice::from_ref(&after);
    unless_duplicate(store::update(&tx, movies, position).await)?;
    let entry = client
        .audit_entry(Some(authorized.actor()?.user()), "movie.update", id)
        .before(json!(before))
        .after(json!(after));
    audit::write_for(&tx, before.company_id, entry).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(with_etag(StatusCode::OK, after.version, &after))
}

/// Delete a film from the catalogue. Existing shows and tickets keep its name.
#[utoipa::path(delete, path = "/v1/movies/{id}", tag = "movies", operation_id = "delete_movie",
    params(
        ("id" = MovieId, Path, description = "The film"),
        ("If-Match" = Option<String>, Header, description = "Only if the film is still at this `ETag`")),
    responses(
        (status = 204, description = "The film was deleted"),
        (status = 412, description = "`precondition-failed`")))]
pub async fn delete(
    State(app): State<App>,
    authorized: Authorized,
    conditions: Conditions,
    client: Client,
    Path(id): Path<MovieId>,
) -> Result<StatusCode> {
    let mut db = app.db().await?;
    let tx = feed::begin(&mut db).await?;
    let before = store::find_for_update(&tx, id).await?.ok_or_else(|| Problem::not_found("movie"))?;
    owners::require(&app, &authorized, before.company_id)?;
    conditions.require_version(before.version)?;
    let position = feed::allocate_positions(&tx, 1).await?;
    store::delete(&tx, id, position).await?;
    let entry =
        client.audit_entry(Some(authorized.actor()?.user()), "movie.delete", id).before(json!(before));
    audit::write_for(&tx, before.company_id, entry).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(StatusCode::NO_CONTENT)
}
