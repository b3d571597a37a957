//! The query of `GET /v1/shows`, and the selection of shows that it stands for.

use common::http::Paging;
use common::{CinemaId, CompanyId, MovieId, Problem, RegionName};
use domain::Visibility;
use jiff::Timestamp;
use jiff::civil::{Date, Time};
use serde::Deserialize;

use super::list::{Begun, Filters, Selection, position};
use super::view::BUSINESS_DAY_BEGINS_HOUR;
use crate::catalogue::cinemas::model::parse_point;
use crate::catalogue::{cinemas, movies};
use crate::runtime::app::App;

#[derive(Clone, Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct ShowSearch {
    movie_id: Option<MovieId>,
    cinema_id: Option<CinemaId>,
    /// Return only the shows of this company's cinemas.
    company_id: Option<CompanyId>,
    /// Words of the film's title or of a local title. Words with typing errors are found too.
    #[param(max_length = 200)]
    q: Option<String>,
    /// The film's genre, in any case.
    #[param(max_length = 100)]
    genre: Option<String>,
    /// Return shows that start at this time (RFC 3339) or later, or on this business day (`2026-12-28`) or later. The default is
    /// now, together with earlier shows that are still sold online.
    #[param(value_type = Option<String>, example = "2026-12-28")]
    from: Option<Bound>,
    /// With `true`, also return the shows that have begun at the time `from` and not ended.
    running: Option<bool>,
    /// Return shows that start before this time (RFC 3339), or up to the end of this business day.
    #[param(value_type = Option<String>, example = "2026-12-31")]
    to: Option<Bound>,
    /// Return shows that start at this time of day or later, by their cinema's clock. The default is 06:00.
    #[param(value_type = Option<String>, example = "18:00")]
    time_from: Option<TimeOfDay>,
    /// Return shows that start before this time of day, which may be after midnight. The default is 06:00.
    #[param(value_type = Option<String>, example = "22:00")]
    time_to: Option<TimeOfDay>,
    /// `latitude,longitude` in degrees. Sorts the shows by the distance of their cinema.
    #[param(example = "52.517,13.389")]
    near: Option<String>,
    /// With `true`, return the shows of all regions, unless `X-Region` names one. Not with `near` or `cinema_id`.
    all_regions: Option<bool>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the page before.
    cursor: Option<String>,
}

impl ShowSearch {
    /// The public shows of the region `home` that the query asks for.
    pub async fn selection(self, app: &App, home: &RegionName) -> Result<Selection, Problem> {
        if self.all_regions == Some(true) && (self.near.is_some() || self.cinema_id.is_some()) {
            return Err(Problem::invalid("all_regions", "cannot be combined with `near` or `cinema_id`"));
        }
        if let Some(cinema) = self.cinema_id.filter(|cinema| !cinema.is_home(home)) {
            return Err(app.not_here(cinema.home_tag(), "cinema"));
        }
        let paging = Paging { limit: self.limit, cursor: self.cursor };
        let (limit, after) = (paging.limit()?, position(&paging)?);
        let near = self.near.as_deref().map(parse_point).transpose()?;
        let from = self.from.map(Bound::earliest);
        let hours = [self.time_from, self.time_to];
        let filters = Filters {
            movies: movies::with_shows(app, self.q.as_deref(), self.genre.as_deref()).await?,
            cinemas: cinemas::filter_of(app, self.company_id).await?,
            first_day: self.from.and_then(Bound::day),
            last_day: self.to.and_then(Bound::day),
            hours: hours
                .iter()
                .any(Option::is_some)
                .then(|| hours.map(|time| time.unwrap_or_default().0).to_vec()),
        };
        Ok(Selection {
            home: home.clone(),
            movie: self.movie_id,
            cinema: self.cinema_id,
            from: from.unwrap_or_else(common::clock::now),
            begun: Begun::of(from, self.running),
            to: self.to.map(Bound::latest),
            after,
            near,
            limit,
            down_to: Visibility::Public,
            filters: Some(filters).filter(|filters| *filters != Filters::default()),
        })
    }
}

/// One end of a period. A business day begins at another instant in each time zone, so its instants only narrow the scan
/// of the index, and each show's own day decides.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(try_from = "String")]
enum Bound {
    Instant(Timestamp),
    Day(Date),
}

impl TryFrom<String> for Bound {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        // `Date::from_str` would also accept a time without an offset, and drop the time.
        let day = || text.parse().ok().filter(|_| text.len() == "2026-12-28".len()).map(Self::Day);
        let bound = text.parse().ok().map(Self::Instant).or_else(day);
        bound.ok_or("must be a day such as 2026-12-28, or a time such as 2026-12-28T18:00:00Z")
    }
}

impl Bound {
    fn day(self) -> Option<Date> {
        match self {
            Self::Instant(_) => None,
            Self::Day(day) => Some(day),
        }
    }

    fn earliest(self) -> Timestamp {
        self.instant(-1)
    }

    fn latest(self) -> Timestamp {
        self.instant(2)
    }

    /// For a day, midnight in UTC so many days later.
    fn instant(self, days: i64) -> Timestamp {
        match self {
            Self::Instant(at) => at,
            Self::Day(day) => {
                let secs = day.duration_since(Date::constant(1970, 1, 1)).as_secs() + days * 86_400;
                Timestamp::from_second(secs).unwrap_or(Timestamp::MAX)
            }
        }
    }
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(try_from = "String")]
struct TimeOfDay(Time);

impl Default for TimeOfDay {
    fn default() -> Self {
        Self(Time::constant(BUSINESS_DAY_BEGINS_HOUR, 0, 0, 0))
    }
}

impl TryFrom<String> for TimeOfDay {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        Time::strptime("%H:%M", text).map(Self).map_err(|_| "must be a time of day from 00:00 to 23:59")
    }
}
