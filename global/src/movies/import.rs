//! Imports many films at once: `POST /v1/movies/import`.
//!
//! Valid rows are stored even if others are rejected, and repeating an import changes nothing. Each transaction writes up
//! to `CHUNK` rows, so that the feed lock is not held for long.

use std::collections::HashSet;
use std::sync::Arc;

use axum::extract::{Request, State};
use capped::Turns;
use common::authz::Authorized;
use common::catalogue::Localized;
use common::http::{Json, Query, read_body};
use common::{CompanyId, Problem};
use http::{HeaderMap, StatusCode, header};
use serde::Deserialize;
use tables::{Options, Report};
use tokio::sync::mpsc;

use super::import_run::{Chunk, Run};
use super::parse::List;
use super::{details, owners};
use crate::legacy::since;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::{Fault, Result};
use crate::runtime::platform_version;

/// Enough for about 700,000 films.
const MAX_IMPORT_BYTES: usize = 64 * 1024 * 1024;
/// It bounds the memory that recognizes repeated films.
const MAX_ROWS: usize = 1_000_000;
const CHUNK: usize = 500;
/// Chunks that wait to be written while the next one is parsed.
const PARSED_AHEAD: usize = 2;

/// Every manager can send workbooks, and unpacking one takes a processor and up to some hundred megabytes.
static READERS: Turns<Option<CompanyId>> = Turns::new(2);

/// What the query has besides [`Options`].
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct FilmOptions {
    /// The company whose own films they become. By default the shared catalogue, or for a manager their only company.
    company_id: Option<CompanyId>,
    /// The country of the columns `local_title`, `local_synopsis`, `min_age` and `accompanied_from`.
    #[param(max_length = 2, example = "DE")]
    country: Option<String>,
    /// Their language.
    #[param(max_length = 3, example = "de")]
    language: Option<String>,
}

const FILM_OPTIONS: [&str; 3] = ["company_id", "country", "language"];

/// Parses the film's parameters of the query, or the others. serde cannot flatten a query with numbers.
async fn part_of_query<T: serde::de::DeserializeOwned>(query: &str, of_films: bool) -> Result<T> {
    let pairs = form_urlencoded::parse(query.as_bytes())
        .filter(|(name, _)| FILM_OPTIONS.contains(&name.as_ref()) == of_films);
    let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish();
    let (mut parts, ()) =
        http::Request::get(format!("/?{query}")).body(()).map_err(Problem::internal)?.into_parts();
    let Query(parsed) =
        <Query<T> as axum::extract::FromRequestParts<()>>::from_request_parts(&mut parts, &()).await?;
    Ok(parsed)
}

/// The `charset` of the content type. The format follows from the file, since programs name it carelessly.
fn charset(headers: &HeaderMap) -> Result<Option<String>, Problem> {
    const KINDS: [&str; 6] = ["csv", "separated-values", "ms-excel", "spreadsheet", "json", "octet-stream"];
    let content_type = headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok());
    let mut parts = content_type.unwrap_or_default().split(';').map(str::trim);
    let kind = parts.next().unwrap_or_default().to_ascii_lowercase();
    if !KINDS.iter().any(|known| kind.contains(known)) {
        return Err(Problem::new(
            StatusCode::UNSUPPORTED_MEDIA_TYPE,
            "unsupported-media-type",
            "send the file with `content-type: application/octet-stream`, `text/csv` or `application/x-ndjson`",
        ));
    }
    Ok(parts.find_map(|part| {
        let (name, value) = part.split_once('=')?;
        name.trim().eq_ignore_ascii_case("charset").then(|| value.to_owned())
    }))
}

impl FilmOptions {
    fn place(self) -> Result<Localized, Problem> {
        if !self.country.as_deref().is_none_or(details::is_country) {
            return Err(Problem::invalid("country", "must be two letters, such as DE"));
        }
        if !self.language.as_deref().is_none_or(details::is_language) {
            return Err(Problem::invalid("language", "must be two or three letters, such as de"));
        }
        Ok(Localized { country: self.country, language: self.language, ..Localized::default() })
    }
}

/// Import films from CSV, a workbook or JSON.
///
/// The body is the file. Columns are found by their usual names, and `fields` of the report lists what they can be; others
/// are ignored. Valid rows are stored even if others are rejected. A film that exists is updated with the values of its
/// row, also if its release date has moved or is missing. What the file leaves open, such as the order of day and month
/// in `03/04/2026`, is listed in `questions`, and the rows concerned are rejected until `answers` settles it.
///
/// At most 64 MiB and a million rows; for a company's own films 8 MiB and 10,000 rows.
#[utoipa::path(post, path = "/v1/movies/import", tag = "movies", operation_id = "import_movies",
    params(Options, FilmOptions),
    request_body(content(
        (String = "text/csv", example = "title,release_date,runtime_min\nThe Night Train,2026-03-15,112\n"),
        (serde_json::Value = "application/x-ndjson", example = "{\"title\": \"The Early Ferry\", \"runtime_min\": 95}\n"),
        (String = "application/octet-stream", example = "Titel;Laufzeit\nDer letzte Zug;101\n"))),
    responses(
        (status = 200, description = "The result of each row", body = Report),
        (status = 409, description = "`movie-exists`: two rows would make the same film; `upgrade-not-finished`"),
        (status = 422, description = "`unknown-encoding`, `unreadable-file`; or no column has the titles")))]
pub async fn import(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    mut request: Request,
) -> Result<Json<Report>> {
    let actor = authorized.actor()?.user();
    let query = request.uri().query().unwrap_or_default().to_owned();
    let of_films: FilmOptions = part_of_query(&query, true).await?;
    let owner = owners::of_new(&app, &authorized, of_films.company_id)?;
    let (place, mut options): (_, Options) = (of_films.place()?, part_of_query(&query, false).await?);
    options.charset = options.charset.or(charset(request.headers())?);
    // Programs for releases 1 and 2 send no query, name a format, and cannot answer. They mean ages by whole numbers.
    if query.is_empty()
        && request.headers().get(header::CONTENT_TYPE).is_some_and(|kind| kind != "application/octet-stream")
    {
        options.answers = Some("rating-column:age".into());
    }
    let keeps_details = {
        let db = app.db().await?;
        if let Some(company) = owner {
            owners::require_company(&db, company).await?;
        }
        match platform_version::require(&db, since::FILM_DETAILS).await {
            Err(Fault::Problem(_)) => false,
            other => other.map(|()| true)?,
        }
    };
    let (max_bytes, max_rows) = if owner.is_some() {
        (tables::MAX_FILE_BYTES, owners::MAX_OWN_FILMS)
    } else {
        (MAX_IMPORT_BYTES, MAX_ROWS)
    };
    axum::extract::DefaultBodyLimit::max(max_bytes).apply(&mut request);
    let file = read_body(request, &()).await?;

    let today = common::clock::now().to_zoned(jiff::tz::TimeZone::system()).date();
    let reading = READERS.run(owner, move || List::read(&file, max_rows, &options, place, today));
    let list = Arc::new(reading.await.map_err(Problem::internal)??);

    let (sender, mut chunks) = mpsc::channel::<Chunk>(PARSED_AHEAD);
    let mut run = Run {
        report: list.report(),
        list: list.clone(),
        owner,
        keeps_details,
        taken: HashSet::new(),
        unwritten: 0,
    };
    let parsing = tokio::task::spawn_blocking(move || {
        let mut films = list.films().peekable();
        while films.peek().is_some() && sender.blocking_send(films.by_ref().take(CHUNK).collect()).is_ok() {}
    });
    while let Some(chunk) = chunks.recv().await {
        run.apply(&app, actor, &client, chunk).await?;
    }
    parsing.await.map_err(Problem::internal)?;
    Ok(Json(run.report))
}
