//! What the journal stores about a show's creation, and about corrections of it.

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Deserializer, Serialize};
use types::{AgeRating, CinemaId, Currency, HallId, MovieId, RegionName, ShowId};

use crate::journal::is_default;
use crate::versions::{MOVES, ORDERS, PROGRAMME, version_if};
use crate::{Heading, PlanRow, PriceLine, Rules, Sales, ShowDetails, ShowFormat, Terms};

/// Everything that any region needs to sell the show.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Created {
    pub show: ShowId,
    pub home: RegionName,
    pub cinema: CinemaId,
    pub cinema_name: String,
    pub address: String,
    /// Of the cinema, as in ISO 3166-1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    pub hall: HallId,
    pub hall_name: String,
    pub layout_version: i32,
    pub movie: MovieId,
    pub title: String,
    pub runtime_min: i32,
    /// Whether `runtime_min` was set for this show. Otherwise it follows the film.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_own_runtime: bool,
    /// The film's, in the cinema's country.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub age_rating: Option<AgeRating>,
    pub time_zone: String,
    pub currency: Currency,
    pub starts_at: Timestamp,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_sale_at: Option<Timestamp>,
    #[serde(default, skip_serializing_if = "ShowFormat::is_default")]
    pub format: ShowFormat,
    #[serde(default, skip_serializing_if = "is_default")]
    pub details: ShowDetails,
    /// Whether `prices` follow the cinema's price card. Otherwise they were set by hand.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub prices_from_card: bool,
    pub rows: Vec<PlanRow>,
    pub prices: Vec<PriceLine>,
    #[serde(flatten)]
    pub rules: Rules,
    /// The fold moves them to [`crate::Sales::terms`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms: Option<Box<Terms>>,
}

impl Created {
    /// The lowest platform version at which this show may be created.
    pub fn version(&self) -> u32 {
        let is_newer = self.prices_from_card || !self.format.is_default();
        let of_terms = self.terms.as_deref().map_or(1, Terms::version);
        let has_details = !is_default(&self.details)
            || self.has_own_runtime
            || self.age_rating.is_some()
            || self.country.is_some();
        version_if(is_newer, ORDERS)
            .max(version_if(has_details, PROGRAMME))
            .max(of_terms)
            .max(self.rules.version())
    }

    /// When the film ends, after advertising and the interval.
    pub fn ends_at(&self, starts_at: Timestamp) -> Timestamp {
        let added = i64::from(self.details.advertising_min) + i64::from(self.details.interval_min);
        starts_at + SignedDuration::from_mins(i64::from(self.runtime_min) + added)
    }

    /// When the next show can start in the hall.
    pub fn hall_free_at(&self, starts_at: Timestamp) -> Timestamp {
        self.ends_at(starts_at) + SignedDuration::from_mins(self.details.cleaning_min.into())
    }

    pub fn film(&self) -> ShowFilm {
        ShowFilm {
            movie: self.movie,
            title: self.title.clone(),
            runtime_min: self.runtime_min,
            has_own_runtime: self.has_own_runtime,
            age_rating: self.age_rating.clone(),
        }
    }

    pub fn heading(&self) -> Heading {
        Heading {
            journal: self.show.into(),
            home: self.home.clone(),
            cinema: self.cinema,
            cinema_name: self.cinema_name.clone(),
            address: self.address.clone(),
            country: self.country.clone(),
            title: self.title.clone(),
            starts_at: self.starts_at,
            time_zone: self.time_zone.clone(),
            currency: self.currency,
            hold_secs: self.rules.hold_secs,
            is_canceled: false,
        }
    }

    pub(crate) fn open_sales(&mut self, at: Timestamp) -> Sales {
        let mut sales = Sales::new(self.heading(), self.terms.take());
        sales.led_at = at.into();
        sales
    }
}

/// What a show has of its film.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowFilm {
    pub movie: MovieId,
    pub title: String,
    pub runtime_min: i32,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_own_runtime: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub age_rating: Option<AgeRating>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FilmChange {
    pub now: ShowFilm,
    pub was: ShowFilm,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DetailsChange {
    pub format: ShowFormat,
    pub details: ShowDetails,
    pub was_format: ShowFormat,
    pub was: ShowDetails,
}

/// The corrected fields, and their values before.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactsCorrection {
    pub now: CorrectableFacts,
    pub was: CorrectableFacts,
    /// The show's start when it was corrected. A corrected time zone changes the local time, not the start.
    pub starts_at: Timestamp,
}

/// The data that a show copied from its cinema, its hall and its film. Absent fields are unchanged.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CorrectableFacts {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cinema_name: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub runtime_min: Option<i32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hall_name: Option<String>,
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    pub country: Option<Option<String>>,
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    pub age_rating: Option<Option<AgeRating>>,
    /// A copy of the same film, after the cinema has moved to another company. So sales do not prevent it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub movie: Option<MovieId>,
    /// Only in commands: the film and the hall that the data belongs to. The sender reads a copy, so the show may have
    /// others by now.
    #[serde(skip)]
    pub read_from: Option<(MovieId, HallId)>,
}

impl CorrectableFacts {
    pub(crate) fn version(&self) -> u32 {
        version_if(self.hall_name.is_some() || self.country.is_some() || self.age_rating.is_some(), PROGRAMME)
            .max(version_if(self.movie.is_some(), MOVES))
    }
}

/// Distinguishes `null` from an absent field.
fn present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(d: D) -> Result<Option<Option<T>>, D::Error> {
    Option::deserialize(d).map(Some)
}
