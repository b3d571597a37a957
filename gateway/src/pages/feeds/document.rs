//! The JSON feed. The comments of its types are part of the API document.

use std::collections::HashSet;

use common::Money;
use common::brand::Scheme;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::Serialize;
use utoipa::ToSchema;

use super::source::{Film, ListedShow, Programme};
use crate::pages::facts::Site;
use crate::pages::facts::model::Show;
use crate::pages::links::readable;

/// A cinema's programme. All links are absolute, and what is unknown is `null`.
#[derive(Serialize, ToSchema)]
pub struct Feed {
    cinema: FeedCinema,
    brand: FeedBrand,
    /// The date at the cinema.
    today: Date,
    /// The films of `shows`, in the order of their first show.
    movies: Vec<FeedMovie>,
    /// The earliest first.
    shows: Vec<FeedShow>,
}

#[derive(Serialize, ToSchema)]
struct FeedCinema {
    id: String,
    name: String,
    address: String,
    /// The country whose formats apply: the cinema's, or else that of its currency.
    #[schema(example = "DE")]
    country: String,
    #[schema(example = "Europe/Berlin")]
    time_zone: String,
    url: String,
}

#[derive(Serialize, ToSchema)]
struct FeedBrand {
    name: Option<String>,
    logo_url: Option<String>,
    light: Option<FeedColours>,
    dark: Option<FeedColours>,
}

/// The shop's colour, adjusted to be visible on a light or a dark page.
#[derive(Serialize, ToSchema)]
struct FeedColours {
    #[schema(example = "#0b6e4f")]
    accent: String,
    /// For text on the accent.
    #[schema(example = "#ffffff")]
    on_accent: String,
}

#[derive(Serialize, ToSchema)]
struct FeedMovie {
    id: String,
    /// In the cinema's country.
    title: String,
    runtime_min: u32,
    #[schema(example = "FSK 12")]
    age_rating: Option<String>,
    release_date: Option<Date>,
    genre: Option<String>,
    director: Option<String>,
    cast: Vec<String>,
    synopsis: Option<String>,
    poster_url: Option<String>,
    trailer_url: Option<String>,
    url: String,
}

#[derive(Serialize, ToSchema)]
struct FeedShow {
    id: String,
    movie_id: String,
    title: String,
    hall_name: String,
    starts_at: Timestamp,
    #[schema(example = "2026-11-21T20:15:00+01:00")]
    starts_at_local: String,
    /// How much later the show begins.
    delay_min: i64,
    ends_at: Timestamp,
    /// A show before 06:00 belongs to the previous day.
    business_date: Date,
    status: FeedStatus,
    on_sale_at: Option<Timestamp>,
    /// Of one ticket online, with fees.
    lowest_price: Option<Money>,
    highest_price: Option<Money>,
    #[schema(example = json!(["imax", "3d"]))]
    attributes: Vec<String>,
    audio_language: Option<String>,
    subtitle_language: Option<String>,
    note: Option<String>,
    /// The page that sells its tickets.
    url: String,
}

/// Whether tickets are sold online. After that sale a show is `sale_ended` until it begins, and then `started`.
// No number of seats, so that a sale does not change the ETag.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum FeedStatus {
    NotYetOnSale,
    OnSale,
    SoldOut,
    SaleEnded,
    Started,
    Canceled,
}

impl Feed {
    pub fn of(Programme { cinema, shows, films }: Programme, site: &Site, language: Option<&str>) -> Self {
        let colours = |scheme| {
            let accent = site.brand?.accent(scheme)?;
            Some(FeedColours { accent: accent.accent, on_accent: accent.on })
        };
        let mut seen = HashSet::new();
        let firsts = shows.iter().filter(|listed| seen.insert(listed.show.movie_id.clone()));
        let locale = (cinema.country.as_deref(), language);
        let movies =
            firsts.map(|first| FeedMovie::of(first, films.get(&first.show.movie_id), site, locale)).collect();
        Self {
            movies,
            shows: shows.into_iter().map(|listed| FeedShow::of(listed, site)).collect(),
            today: site.now.to_zoned(TimeZone::get(&cinema.time_zone).unwrap_or(TimeZone::UTC)).date(),
            brand: FeedBrand {
                name: site.brand.and_then(|brand| brand.name.clone()),
                logo_url: site.logo(),
                light: colours(Scheme::Light),
                dark: colours(Scheme::Dark),
            },
            cinema: FeedCinema {
                url: site.url(&readable("cinemas", &cinema.id, &cinema.name)),
                country: papers::country_of(cinema.country.as_deref(), &cinema.currency).to_owned(),
                id: cinema.id,
                name: cinema.name,
                address: cinema.address,
                time_zone: cinema.time_zone,
            },
        }
    }
}

impl FeedMovie {
    fn of(
        first: &ListedShow,
        film: Option<&Film>,
        site: &Site,
        (country, language): (Option<&str>, Option<&str>),
    ) -> Self {
        let (show, movie) = (&first.show, film.map(|film| &film.movie));
        Self {
            id: show.movie_id.clone(),
            title: show.title.clone(),
            runtime_min: first.runtime_min,
            age_rating: show.age_rating.as_ref().map(|rating| rating.label.clone()),
            release_date: movie.and_then(|movie| movie.release_date),
            genre: movie.and_then(|movie| movie.genre.clone()),
            director: movie.and_then(|movie| movie.director.clone()),
            cast: movie.map(|movie| movie.cast.clone()).unwrap_or_default(),
            synopsis: movie.and_then(|movie| movie.local(country, language).synopsis),
            poster_url: film.and_then(|film| film.poster_url.as_ref()).map(|path| site.url(path)),
            trailer_url: movie.and_then(|movie| movie.details.trailer_url.clone()),
            url: site.url(&format!("{}?cinema={}", show.film_path(), show.cinema_id)),
        }
    }
}

impl FeedShow {
    fn of(ListedShow { show, starts_at, business_date, .. }: ListedShow, site: &Site) -> Self {
        let (lowest_price, highest_price) = show.price_range().unzip();
        Self {
            url: site.url(&show.path()),
            status: FeedStatus::of(&show, starts_at, site.now),
            id: show.id,
            movie_id: show.movie_id,
            title: show.title,
            hall_name: show.hall_name,
            starts_at,
            starts_at_local: show.starts_at_local,
            delay_min: show.delay_min.unwrap_or(0),
            ends_at: show.ends_at,
            business_date,
            on_sale_at: show.on_sale_at,
            lowest_price,
            highest_price,
            attributes: show.attributes,
            audio_language: show.audio_language,
            subtitle_language: show.subtitle_language,
            note: show.note,
        }
    }
}

impl FeedStatus {
    fn of(show: &Show, starts_at: Timestamp, now: Timestamp) -> Self {
        if show.is_canceled() {
            Self::Canceled
        } else if show.online_sale_ends_at().is_none_or(|end| end <= now) {
            let has_begun = now.duration_since(starts_at).as_secs() >= show.delay_min.unwrap_or(0) * 60;
            if has_begun { Self::Started } else { Self::SaleEnded }
        } else if show.on_sale_at.is_some_and(|at| now < at) {
            Self::NotYetOnSale
        } else if show.availability.free == 0 {
            Self::SoldOut
        } else {
            Self::OnSale
        }
    }
}
