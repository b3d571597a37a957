//! The parts of the API's answers that pages state without JavaScript.

use std::collections::HashSet;

use common::ShowId;
use common::catalogue::AgeRating;
use common::money::Money;
use common::proto::notices::ShowFacts;
use jiff::civil::DateTime;
use jiff::{SignedDuration, Timestamp};
use locales::Locale;
use serde::Deserialize;
use serde_json::Value;

use crate::pages::links::readable;

#[derive(Deserialize)]
pub struct List<T> {
    pub items: Vec<T>,
    pub next_cursor: Option<String>,
}

#[derive(Deserialize)]
pub struct Film {
    pub id: String,
    pub title: String,
    pub release_date: Option<String>,
    pub runtime_min: Option<u32>,
    pub rating: Option<String>,
    pub genre: Option<String>,
    pub director: Option<String>,
    #[serde(default)]
    pub cast: Vec<String>,
    pub synopsis: Option<String>,
    pub poster_url: Option<String>,
}

#[derive(Deserialize)]
pub struct Cinema {
    pub id: String,
    pub name: String,
    pub address: String,
    pub latitude: f64,
    pub longitude: f64,
    pub country: Option<String>,
    #[serde(default)]
    pub postal_address: Value,
}

#[derive(Deserialize)]
pub struct Show {
    pub id: String,
    pub movie_id: String,
    pub title: String,
    pub cinema_id: String,
    pub cinema_name: String,
    pub hall_name: String,
    pub starts_at_local: String,
    pub ends_at: Timestamp,
    pub original_starts_at: Option<Timestamp>,
    pub on_sale_at: Option<Timestamp>,
    pub delay_min: Option<i64>,
    #[serde(default)]
    pub sale_ends_min: Value,
    pub format: Option<String>,
    pub status: String,
    pub prices: Vec<Price>,
    #[serde(default)]
    pub terms: Terms,
    pub availability: Availability,
    pub visibility: Option<String>,
    pub age_rating: Option<AgeRating>,
    #[serde(default)]
    pub attributes: Vec<String>,
    pub audio_language: Option<String>,
    pub subtitle_language: Option<String>,
    pub note: Option<String>,
}

impl Show {
    pub fn path(&self) -> String {
        readable("shows", &self.id, &self.title)
    }

    pub fn film_path(&self) -> String {
        readable("films", &self.movie_id, &self.title)
    }

    pub fn is_canceled(&self) -> bool {
        self.status == "canceled"
    }

    /// An id begins with its time in milliseconds.
    pub fn created_at(&self) -> Option<Timestamp> {
        let id: ShowId = self.id.parse().ok()?;
        Timestamp::from_second((id.0.as_u128() >> 80) as i64 / 1000).ok()
    }

    /// Such as `Sat 21 Nov 2026, 20:15`.
    pub fn local_time(&self) -> String {
        let time = self.starts_at_local.get(..16).and_then(|minutes| minutes.parse::<DateTime>().ok());
        time.map_or_else(String::new, |time| time.strftime("%a %-d %b %Y, %H:%M").to_string())
    }

    /// The lowest and the highest price online.
    pub fn price_range(&self) -> Option<(Money, Money)> {
        let offered = self.prices.iter().filter(|price| self.terms.is_sold_online(&price.category));
        let prices = offered.map(|price| self.terms.with_fees(price.amount));
        prices.clone().min_by_key(|money| money.amount).zip(prices.max_by_key(|money| money.amount))
    }

    pub fn online_sale_ends_at(&self) -> Option<Timestamp> {
        let minutes = self.delay_min.unwrap_or(0) + self.sale_ends_min["online"].as_i64().unwrap_or(0);
        let start: Timestamp = self.starts_at_local.parse().ok()?;
        Some(start.checked_add(SignedDuration::from_mins(minutes)).ok()?.min(self.ends_at))
    }

    pub fn is_public(&self) -> bool {
        self.visibility.as_ref().is_none_or(|visibility| visibility == "public")
    }

    /// Age rating, attributes and languages. Empty if it has none.
    pub fn version_in(&self, locale: Locale) -> String {
        let facts = ShowFacts {
            age_rating: self.age_rating.as_ref().map(|rating| rating.label.clone()).unwrap_or_default(),
            attributes: self.attributes.clone(),
            audio_language: self.audio_language.clone().unwrap_or_default(),
            subtitle_language: self.subtitle_language.clone().unwrap_or_default(),
            note: String::new(),
        };
        papers::facts::line(&facts, locale)
    }
}

#[derive(Default, Deserialize)]
pub struct Terms {
    pub fees: Vec<Fee>,
    #[serde(default)]
    pub categories: Vec<Category>,
}

#[derive(Deserialize)]
pub struct Category {
    pub code: String,
    #[serde(default)]
    pub channels: Vec<String>,
}

#[derive(Deserialize)]
pub struct Fee {
    pub amount: Money,
    pub channels: Vec<String>,
}

impl Terms {
    pub fn is_sold_online(&self, code: &str) -> bool {
        let channels = self.categories.iter().find(|category| category.code == code).map(|c| &c.channels);
        channels
            .is_none_or(|channels| channels.is_empty() || channels.iter().any(|channel| channel == "online"))
    }

    /// The price of one ticket that is bought online. Free tickets have no fees.
    pub fn with_fees(&self, price: Money) -> Money {
        let online = self.fees.iter().filter(|fee| fee.channels.iter().any(|channel| channel == "online"));
        let fees: i64 = if price.amount > 0 { online.map(|fee| fee.amount.amount).sum() } else { 0 };
        Money::new(price.amount + fees, price.currency)
    }
}

#[derive(Deserialize)]
pub struct Price {
    #[serde(default)]
    pub category: String,
    pub amount: Money,
}

#[derive(Deserialize)]
pub struct Availability {
    pub free: u32,
}

impl Film {
    /// Year, length, genre and rating, as far as they are known.
    pub fn facts(&self) -> String {
        let year = self.release_date.as_ref().and_then(|date| date.get(..4)).map(str::to_owned);
        let length =
            self.runtime_min.map(|minutes| Locale::default().plural("page.runtime", minutes as usize, &[]));
        let facts = [year, length, self.genre.clone(), self.rating.clone()];
        facts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
    }

    pub fn path(&self) -> String {
        readable("films", &self.id, &self.title)
    }
}

impl Cinema {
    pub fn path(&self) -> String {
        readable("cinemas", &self.id, &self.name)
    }
}

impl List<Show> {
    pub fn first_of_each_film(&self) -> Vec<&Show> {
        let mut seen = HashSet::new();
        self.items.iter().filter(|show| seen.insert(&show.movie_id)).collect()
    }
}
