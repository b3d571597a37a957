//! Posters of films. Each region has its own, because posters differ between markets. All companies of a region show
//! those of the shared catalogue, so a role for one company changes only the posters of that company's own films. The
//! other regions serve copies from the region's journal.
//!
//! An upload is stored as it is. The service derives the media type from the first bytes and accepts only formats that
//! cannot contain scripts. A poster's URL contains the digest of the image, so clients can cache it without a limit.

use std::collections::HashMap;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use capped::{Failure, Turns};
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{MovieId, Problem, RegionName};
use data_encoding::{BASE64, HEXLOWER};
use http::{StatusCode, header};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::poster_records::PosterRecord;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::records::{self, Change, Owner};

/// In base64 this fits into a request body, and into one entry of a journal.
pub const MAX_BYTES: usize = 512 * 1024;

#[derive(serde::Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPoster {
    /// A JPEG, PNG or WebP file of at most 512 KiB and 67 million pixels, in base64. The web pages display it in the ratio 2:3.
    #[schema(
        max_length = 699052,
        example = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg=="
    )]
    image: String,
}

#[derive(serde::Serialize, utoipa::ToSchema)]
pub struct Poster {
    /// The path of the image at every gateway.
    poster_url: String,
}

fn media_type(image: &[u8]) -> Option<&'static str> {
    match image {
        [0xff, 0xd8, 0xff, ..] => Some("image/jpeg"),
        [0x89, b'P', b'N', b'G', b'\r', b'\n', 0x1a, b'\n', ..] => Some("image/png"),
        [b'R', b'I', b'F', b'F', _, _, _, _, b'W', b'E', b'B', b'P', ..] => Some("image/webp"),
        _ => None,
    }
}

impl NewPoster {
    /// The image and its media type.
    fn checked(&self) -> Result<(Vec<u8>, &'static str), Problem> {
        let invalid = |message: &str| Problem::invalid("image", message);
        let image = BASE64.decode(self.image.as_bytes()).map_err(|_| invalid("must be base64"))?;
        if image.len() > MAX_BYTES {
            return Err(invalid(&format!("must not exceed {} KiB", MAX_BYTES / 1024)));
        }
        let media_type = media_type(&image).ok_or_else(|| invalid("must be a JPEG, PNG or WebP file"))?;
        Ok((image, media_type))
    }
}

async fn require_within_caps(user: Option<common::UserId>, image: Vec<u8>) -> Result<(), Problem> {
    static TURNS: Turns<Option<common::UserId>> = Turns::new(1);
    let measured = TURNS.run(user, move || papers::picture::MEASURE.run(&image)).await;
    measured.map_err(Problem::internal)?.map(drop).map_err(|failure| match failure {
        Failure::Refused(reason) => Problem::invalid("image", reason),
        Failure::Exceeded => Problem::invalid("image", "needs too much memory or time when it is unpacked"),
        Failure::Unavailable(error) => Problem::internal(error),
    })
}

fn url(region: &RegionName, digest: &[u8]) -> String {
    format!("/v1/regions/{region}/posters/{}", HEXLOWER.encode(digest))
}

/// The posters of the region whose tag is $1, or of this region if $1 is null.
const OF_REGION: &str = "
(SELECT movie_id, digest, media_type, image FROM posters WHERE $1::bytea IS NULL
 UNION ALL SELECT movie_id, digest, media_type, image FROM poster_copies WHERE home = $1)";

/// The parameter of [`OF_REGION`].
fn foreign_tag(app: &App, region: &RegionName) -> Option<Vec<u8>> {
    (region != app.region()).then(|| region.tag().to_vec())
}

/// The URLs for those of the films that have a poster in this region.
pub async fn urls(
    app: &App,
    region: &RegionName,
    movies: &[MovieId],
) -> Result<HashMap<MovieId, String>, Problem> {
    let ids: Vec<_> = movies.iter().map(|id| id.0).collect();
    let sql = format!("SELECT movie_id, digest FROM {OF_REGION} p WHERE movie_id = ANY($2)");
    let rows = app.query_cached(&sql, &[&foreign_tag(app, region), &ids]).await?;
    Ok(rows.iter().map(|row| (MovieId(row.get("movie_id")), url(region, row.get("digest")))).collect())
}

/// The file of a film's poster in this region.
pub async fn image(app: &App, region: &RegionName, movie: MovieId) -> Result<Option<Vec<u8>>, Problem> {
    let sql = format!("SELECT image FROM {OF_REGION} p WHERE movie_id = $2");
    let row = app.query_opt(&sql, &[&foreign_tag(app, region), &movie.0]).await?;
    Ok(row.map(|row| row.get(0)))
}

/// Gives the film `to` the poster that `from` has in this region, unless it has one.
pub(super) async fn copy(app: &App, region: &RegionName, from: MovieId, to: MovieId) -> Result<(), Problem> {
    let Some(image) = image(app, region, from).await? else { return Ok(()) };
    let Some(media_type) = media_type(&image) else { return Ok(()) };
    let record = PosterRecord { movie_id: to, media_type: media_type.into(), image: BASE64.encode(&image) };
    let decide = || async {
        let has_none = urls(app, region, &[to]).await?.is_empty();
        Ok((if has_none { Change::default().put(record.clone()) } else { Change::default() }, ()))
    };
    records::change(app, Owner::Region(region.clone()), decide).await
}

async fn own_url(app: &App, movie: MovieId) -> Result<Option<String>, Problem> {
    Ok(urls(app, app.region(), &[movie]).await?.remove(&movie))
}

/// 403 unless the caller plans shows in all of this region, or for the company whose own film it is.
async fn require_right(app: &App, authorized: &Authorized, id: MovieId) -> Result<(), Problem> {
    let region = app.region();
    if authorized.may(Some(region), "show", "write") {
        return Ok(());
    }
    let has_company = !authorized.companies().is_empty();
    let owner = if has_company { super::find(app, id).await?.and_then(|film| film.company_id) } else { None };
    match owner {
        Some(company) if authorized.may_within(company, std::slice::from_ref(region), "show", "write") => {
            Ok(())
        }
        _ => authorized.require_in(Some(region)),
    }
}

/// Set a film's poster
///
/// The poster applies in the region that handles the request; `X-Region` selects it. A role for one company or cinema
/// sets only the posters of that company's own films.
#[utoipa::path(
    put, path = "/v1/movies/{id}/poster", tag = "movies", operation_id = "set_poster",
    params(("id" = MovieId, Path)),
    request_body = NewPoster,
    responses((status = 200, description = "The poster is stored", body = Poster))
)]
pub async fn set(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(id): Path<MovieId>,
    Json(new): Json<NewPoster>,
) -> Result<Json<Poster>, Problem> {
    require_right(&app, &authorized, id).await?;
    let (image, media_type) = new.checked()?;
    super::find(&app, id).await?.ok_or_else(|| Problem::not_found("movie"))?;
    let poster = Poster { poster_url: url(app.region(), &Sha256::digest(&image)) };
    require_within_caps(caller.by, image).await?;
    let record = PosterRecord { movie_id: id, media_type: media_type.into(), image: new.image };
    let line = caller.line(app.region(), "poster.set", id);
    let decide = || async {
        // The journal keeps every image, so a repeated request must not add one.
        if own_url(&app, id).await?.as_ref() == Some(&poster.poster_url) {
            return Ok((Change::default(), ()));
        }
        Ok((Change::default().put(record.clone()).audit(line.clone().after(json!(poster))), ()))
    };
    records::change(&app, Owner::Region(app.region().clone()), decide).await?;
    Ok(Json(poster))
}

/// Delete a film's poster
///
/// Applies to the region that handles the request; `X-Region` selects it.
#[utoipa::path(
    delete, path = "/v1/movies/{id}/poster", tag = "movies", operation_id = "delete_poster",
    params(("id" = MovieId, Path)),
    responses((status = 204, description = "The film has no poster in this region"))
)]
pub async fn delete(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(id): Path<MovieId>,
) -> Result<StatusCode, Problem> {
    require_right(&app, &authorized, id).await?;
    let line = caller.line(app.region(), "poster.delete", id);
    let decide = || async {
        let change = match own_url(&app, id).await? {
            Some(_) => Change::default().delete::<PosterRecord>(id.to_string()).audit(line.clone()),
            None => Change::default(),
        };
        Ok((change, ()))
    };
    records::change(&app, Owner::Region(app.region().clone()), decide).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Read a poster
///
/// A film's `poster_url` is a path of this call. The image at a path never changes, and every region with a copy
/// serves it.
#[utoipa::path(
    get, path = "/v1/regions/{name}/posters/{digest}", tag = "movies", operation_id = "get_poster",
    params(
        ("name" = String, Path, description = "The region whose poster it is", example = "eu"),
        ("digest" = String, Path, description = "The SHA-256 digest of the image, in hexadecimal"),
    ),
    responses(
        (status = 200, description = "The image",
         content((Vec<u8> = "image/jpeg"), (Vec<u8> = "image/png"), (Vec<u8> = "image/webp"))),
        (status = 421, description = "`not-owner`: that region did not respond, and this one has no copy"),
    )
)]
pub async fn read(
    State(app): State<App>,
    Path((name, digest)): Path<(String, String)>,
) -> Result<Response, Problem> {
    let not_found = || Problem::not_found("poster");
    let regions = app.present_regions();
    let region = regions.iter().find(|region| region.as_str() == name).ok_or_else(not_found)?;
    let digest = HEXLOWER.decode(digest.as_bytes()).map_err(|_| not_found())?;
    let sql = format!(
        "SELECT media_type, image FROM {OF_REGION} p JOIN movies m ON m.id = p.movie_id
          WHERE digest = $2 AND NOT m.deleted LIMIT 1"
    );
    let row = app.query_opt(&sql, &[&foreign_tag(&app, region), &digest]).await?;
    let row = row.ok_or_else(|| records::elsewhere(&app, region.tag(), "poster"))?;
    let headers = [
        (header::CONTENT_TYPE, row.get("media_type")),
        (header::CACHE_CONTROL, "public, max-age=31536000, immutable"),
    ];
    Ok((headers, row.get::<_, Vec<u8>>("image")).into_response())
}
