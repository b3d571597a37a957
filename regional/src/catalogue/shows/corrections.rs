//! Keeps coming shows up to date with their cinema, their hall and their film. A show copies their names, the cinema's time
//! zone and country, and the film's length and age rating when it is created, so that any region can sell it. When one of
//! them is corrected, the region that owns the show sends the show a command with the present data.
//!
//! A film that became longer may no longer fit between two shows. The hall's booking grows as far as it can, and
//! [`conflicts`] lists the shows that overlap, for staff to reschedule.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::Context;
use axum::extract::State;
use common::http::{Json, Path};
use common::tasks::Task;
use common::{CinemaId, HallId, MovieId, Problem, ShowId};
use domain::versions::PROGRAMME;
use domain::{CommandRequest, CorrectableFacts, ShowCommand};
use engine::leaders::LeaderError;
use futures::StreamExt;
use jiff::Timestamp;
use serde::Serialize;
use serde_json::{Value, json};
use tokio_postgres::Row;
use utoipa::ToSchema;
use uuid::Uuid;

use super::updater::Updater;
use crate::catalogue::cinemas;
use crate::catalogue::movies::store::{self as movies, StoredFilm};
use crate::legacy::remote_cinemas;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::{records, sql};

/// How often all coming shows are compared. A change of a cinema in this process is noticed immediately.
const PERIOD: Duration = Duration::from_secs(15);
/// The number of shows that one pass corrects.
const MOST: i64 = 2_000;
const AT_ONCE: usize = 8;

/// The films of the coming shows of the region `$1` and of those in `$2`. A cinema without a country has an empty one.
const COMING_FILMS: &str = "
SELECT s.movie_id, array_agg(DISTINCT coalesce(p.profile->>'country', '')) AS countries
  FROM shows s LEFT JOIN cinema_profiles p ON p.cinema_id = s.cinema_id
 WHERE s.starts_at > now() AND s.status = 'scheduled' AND (s.home = $1 OR s.id = ANY ($2))
 GROUP BY s.movie_id";

/// Coming shows whose data differs from that of their cinema, their hall or their film in `$4`: those of the region `$2`, and
/// those in `$3`. `$5`: whether the platform's version lets a show store hall name, country and age rating anew.
///
/// A show gets a first age rating only once its cinema states a country. So an upgrade changes no show, and leaves the versions
/// valid that clients have read. A show does not follow the film of another company.
const OUTDATED: &str = "
SELECT s.id, s.cinema_id, s.movie_id, s.hall_id, c.name AS cinema_name, c.time_zone, m.title, m.runtime_min,
       CASE WHEN $5 THEN h.name END AS hall_name,
       $5 AND c.id IS NOT NULL AS knows_country, p.profile->>'country' AS country,
       $5 AND m.id IS NOT NULL AS knows_rating, m.age_rating
  FROM shows s
  LEFT JOIN cinemas c ON c.id = s.cinema_id
  LEFT JOIN cinema_profiles p ON p.cinema_id = s.cinema_id
  LEFT JOIN halls h ON h.id = s.hall_id
  LEFT JOIN cinema_companies o ON o.cinema_id = s.cinema_id
  LEFT JOIN jsonb_to_recordset($4) AS m (id uuid, company uuid, country text, title text, runtime_min int, age_rating jsonb)
         ON m.id = s.movie_id AND m.country = coalesce(p.profile->>'country', '') AND (m.company = o.company_id) IS NOT FALSE
 WHERE s.starts_at > now() AND s.status = 'scheduled' AND (s.home = $2 OR s.id = ANY ($3))
   AND (c.name <> s.view->>'cinema_name' OR c.time_zone <> s.view->>'time_zone' OR m.title <> s.view->>'title'
        OR m.runtime_min <> (s.view->>'runtime_min')::int AND s.view->'has_own_runtime' IS NULL
        OR $5 AND (h.name <> s.view->>'hall_name'
                   OR c.id IS NOT NULL AND p.profile->>'country' IS DISTINCT FROM s.view->>'country'
                   OR m.id IS NOT NULL AND m.age_rating IS DISTINCT FROM s.view->'age_rating'
                      AND (m.country <> '' OR s.view->'age_rating' IS NOT NULL)))
 ORDER BY s.starts_at LIMIT $1";

/// Extends or shortens bookings to the present length of the film, but never into the next booking of the hall. A show with
/// two bookings is being changed.
const FIT_BOOKINGS: &str = "
UPDATE hall_bookings b SET during = tstzrange(f.starts_at, f.until)
  FROM (SELECT b.show_id, b.during, s.starts_at,
               least(show_hall_free_at(s.ends_at, s.view),
                     (SELECT min(lower(next.during)) FROM hall_bookings next
                       WHERE next.hall_id = b.hall_id AND next.show_id <> b.show_id
                         AND lower(next.during) >= upper(b.during))) AS until
          FROM hall_bookings b JOIN shows s ON s.id = b.show_id
         WHERE s.starts_at > now() AND s.status = 'scheduled' AND lower(b.during) = s.starts_at
           AND b.hall_id = s.hall_id
           AND NOT EXISTS (SELECT FROM hall_bookings o WHERE o.show_id = b.show_id AND o.during <> b.during)) f
 WHERE b.show_id = f.show_id AND b.during = f.during AND upper(b.during) <> f.until";

pub struct Corrector {
    app: App,
    cards: Updater,
}

impl Corrector {
    pub fn new(app: App) -> Self {
        Self { app, cards: Updater::default() }
    }

    /// Runs until the service stops. One process of a region does the work.
    pub async fn run(self) {
        let pass = || async {
            if self.app.engine.is_first_process() {
                self.pass().await.context("cannot correct shows")
            } else {
                Ok(())
            }
        };
        Task::every("show_corrections", PERIOD)
            .woken_by(&self.app.corrections_due)
            .run(&self.app.stop, pass)
            .await;
    }

    /// Corrects the shows that this region owns, fits the bookings of its halls, and applies price cards.
    pub(crate) async fn pass(&self) -> anyhow::Result<()> {
        let mut outdated = self.outdated().await?;
        outdated.extend(super::foreign_films::corrections(&self.app).await?);
        if !records::are_replicated(&self.app) {
            outdated.extend(remote_cinemas::outdated(&self.app, &taken_over(&self.app), MOST).await?);
        }
        futures::stream::iter(outdated)
            .for_each_concurrent(AT_ONCE, |(show, facts)| {
                correct(&self.app, show, ShowCommand::CorrectFacts(facts))
            })
            .await;
        // An old read model would shorten the booking of a show that has just become longer.
        self.app.projection_queue.caught_up().await;
        self.app.pool.get().await?.execute(FIT_BOOKINGS, &[]).await?;
        self.cards.pass(&self.app).await
    }

    /// The shows of this region that differ from current rows. A region that has just returned has old rows, which must not
    /// undo a correction.
    async fn outdated(&self) -> anyhow::Result<Vec<(ShowId, CorrectableFacts)>> {
        let cinema = |row: &Row| CinemaId(row.get("cinema_id"));
        let cinemas: BTreeSet<CinemaId> = self.differing().await?.iter().map(cinema).collect();
        let mut current = BTreeSet::new();
        for id in cinemas {
            if is_current(&self.app, id).await {
                current.insert(id);
            }
        }
        let mut rows = if current.is_empty() { Vec::new() } else { self.differing().await? };
        rows.retain(|row| current.contains(&cinema(row)));
        rows.iter().map(|row| Ok((ShowId(row.try_get("id")?), facts(row)?))).collect()
    }

    async fn differing(&self) -> anyhow::Result<Vec<Row>> {
        let (home, foreign) = (self.app.region().as_str(), taken_over(&self.app));
        let (films, has_details) = (self.films(&foreign).await?, self.app.view.version() >= PROGRAMME);
        let client = self.app.pool.get().await?;
        let mut rows = client.query(OUTDATED, &[&MOST, &home, &foreign, &films, &has_details]).await?;
        rows.retain(|row| self.app.engine.owns(ShowId(row.get("id"))));
        Ok(rows)
    }

    /// The films of coming shows, as they are shown in each country.
    async fn films(&self, foreign: &[Uuid]) -> anyhow::Result<Value> {
        let (client, mut films) = (self.app.pool.get().await?, Vec::new());
        for row in client.query(COMING_FILMS, &[&self.app.region().as_str(), &foreign]).await? {
            let StoredFilm::Yes(movie) = movies::get(&client, MovieId(row.try_get("movie_id")?)).await?
            else {
                continue;
            };
            for country in row.try_get::<_, Vec<&str>>("countries")? {
                let local = movie.local(Some(country).filter(|country| !country.is_empty()), None);
                films.push(json!({"id": movie.id.0, "country": country, "title": local.title,
                    "company": movie.company_id.map(|company| company.0),
                    "runtime_min": movie.runtime_min, "age_rating": local.age_rating}));
            }
        }
        Ok(Value::Array(films))
    }
}

/// Brings the cinema's rows up to date. False if that is not possible now.
pub(super) async fn is_current(app: &App, cinema: CinemaId) -> bool {
    let caught_up = records::catch_up(app, cinema).await;
    caught_up
        .inspect_err(|problem| tracing::warn!(%cinema, detail = %problem.detail, "cannot read a cinema now, will retry"))
        .is_ok()
}

/// The shows that this region owns although their cinema is in another one.
pub(super) fn taken_over(app: &App) -> Vec<Uuid> {
    let owned = app.view.owned_by(app.region()).into_iter();
    owned.filter(|(show, _)| !show.is_home(app.region())).map(|(show, _)| show.0).collect()
}

pub(super) async fn correct(app: &App, show: ShowId, command: ShowCommand) {
    match app.engine.leaders.execute(show, CommandRequest::new(command)).await {
        // Another region owns the show, and corrects it.
        Ok(_) | Err(LeaderError::NotOwner { .. }) => {}
        Err(error) => tracing::warn!(%show, %error, "cannot correct a show now, will retry"),
    }
}

fn facts(row: &Row) -> Result<CorrectableFacts, tokio_postgres::Error> {
    let rating = sql::json_or_default(row, "age_rating")?;
    Ok(CorrectableFacts {
        cinema_name: row.try_get("cinema_name")?,
        time_zone: row.try_get("time_zone")?,
        title: row.try_get("title")?,
        runtime_min: row.try_get("runtime_min")?,
        hall_name: row.try_get("hall_name")?,
        country: row.try_get::<_, bool>("knows_country")?.then_some(row.try_get("country")?),
        age_rating: row.try_get::<_, bool>("knows_rating")?.then_some(rating),
        movie: None,
        read_from: Some((MovieId(row.try_get("movie_id")?), HallId(row.try_get("hall_id")?))),
    })
}

/// Shows that overlap in a hall of the cinema, including the cleaning after each film.
#[derive(Debug, Serialize, ToSchema)]
pub struct HallConflicts {
    conflicts: Vec<HallConflict>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct HallConflict {
    hall_id: HallId,
    #[schema(example = "Hall 1")]
    hall_name: String,
    first: ConflictingShow,
    second: ConflictingShow,
    /// By how many minutes the second show starts too early.
    #[schema(minimum = 1, example = 15)]
    overlap_min: i64,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct ConflictingShow {
    id: ShowId,
    title: String,
    starts_at: Timestamp,
    #[schema(example = "2026-11-21T20:15:00+01:00")]
    starts_at_local: String,
    ends_at: Timestamp,
}

const CONFLICTS: &str = "
SELECT a.hall_id, a.view->>'hall_name' AS hall_name,
       a.id AS first, a.view->>'title' AS first_title, a.view->>'starts_at_local' AS first_local,
       a.starts_at AS first_starts_at, a.ends_at AS first_ends_at,
       b.id AS second, b.view->>'title' AS second_title, b.view->>'starts_at_local' AS second_local,
       b.starts_at AS second_starts_at, b.ends_at AS second_ends_at,
       ceil(extract(epoch FROM show_hall_free_at(a.ends_at, a.view) - b.starts_at) / 60)::bigint AS overlap_min
  FROM shows a JOIN shows b ON b.cinema_id = a.cinema_id AND b.hall_id = a.hall_id
 WHERE a.cinema_id = $1 AND a.status = 'scheduled' AND b.status = 'scheduled' AND b.ends_at > now()
   AND (a.starts_at, a.id) < (b.starts_at, b.id) AND b.starts_at < show_hall_free_at(a.ends_at, a.view)
   AND a.starts_at > now() - interval '2 days'
 ORDER BY b.starts_at, b.id, a.id LIMIT 200";

/// List shows that overlap
///
/// Coming shows of a cinema that no longer fit into their hall, because a film's length was corrected. Reschedule or
/// cancel one of each pair. At most 200 pairs, soonest first.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/conflicts", tag = "cinemas", operation_id = "list_hall_conflicts",
    params(("id" = CinemaId, Path)),
    responses(
        (status = 200, description = "The pairs of shows", body = HallConflicts),
        (status = 421, description = "`not-owner`: the cinema's home region is unavailable"),
    )
)]
pub async fn conflicts(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
) -> Result<Json<HallConflicts>, Problem> {
    cinemas::find(&app, id).await?;
    app.projection_queue.caught_up().await;
    let rows = app.query(CONFLICTS, &[&id.0]).await?;
    let conflicts = rows.iter().map(conflict).collect::<Result<_, _>>().map_err(db_failed)?;
    Ok(Json(HallConflicts { conflicts }))
}

fn conflict(row: &Row) -> Result<HallConflict, tokio_postgres::Error> {
    let show = |which: &str| {
        Ok::<_, tokio_postgres::Error>(ConflictingShow {
            id: ShowId(row.try_get(which)?),
            title: row.try_get(&*format!("{which}_title"))?,
            starts_at: row.try_get(&*format!("{which}_starts_at"))?,
            starts_at_local: row.try_get(&*format!("{which}_local"))?,
            ends_at: row.try_get(&*format!("{which}_ends_at"))?,
        })
    };
    Ok(HallConflict {
        hall_id: HallId(row.try_get("hall_id")?),
        hall_name: row.try_get("hall_name")?,
        first: show("first")?,
        second: show("second")?,
        overlap_min: row.try_get("overlap_min")?,
    })
}
