//! A film as the public API shows it. `global` writes it; every region serves it from the feed.
//!
//! Between services an unknown value is an empty string or 0, in the API it is `null`. Only the two
//! conversions here translate between the forms.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

pub use types::AgeRating;

use crate::{BadId, CompanyId, MovieId, proto};

/// A film of the catalogue. Unknown values are `null`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
pub struct Movie {
    pub id: MovieId,
    #[schema(example = "The Wizard of Oz")]
    pub title: String,
    #[schema(example = "1939-08-25")]
    pub release_date: Option<Date>,
    /// Minutes.
    #[schema(minimum = 1, example = 103)]
    pub runtime_min: Option<i32>,
    #[schema(example = "PG-13")]
    pub rating: Option<String>,
    #[schema(example = "Musical")]
    pub genre: Option<String>,
    pub director: Option<String>,
    pub distributor: Option<String>,
    pub cast: Vec<String>,
    pub synopsis: Option<String>,
    /// The company whose own film it is. Absent for a film of the shared catalogue.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub company_id: Option<CompanyId>,
    #[serde(flatten)]
    pub details: Details,
    /// Increases with every change; the `ETag` is derived from it.
    pub version: i64,
}

/// Facts that are absent while they are unknown.
// The databases store this JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = MovieExtras)]
pub struct Details {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trailer_url: Option<String>,
    #[serde(default, skip_serializing_if = "ExternalIds::is_empty")]
    pub external_ids: ExternalIds,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub localized: Vec<Localized>,
}

/// The film's ids in other databases.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ExternalIds {
    #[schema(example = "630", max_length = 200)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tmdb: Option<String>,
    #[schema(example = "tt0032138", max_length = 200)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub imdb: Option<String>,
    #[schema(example = "10.5240/0000-0000-0000-0000-0000-X", max_length = 200)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub eidr: Option<String>,
    #[schema(example = "123456", max_length = 200)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub comscore: Option<String>,
}

impl ExternalIds {
    /// The known ids, each with the name of its field.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, &str)> {
        [("tmdb", &self.tmdb), ("imdb", &self.imdb), ("eidr", &self.eidr), ("comscore", &self.comscore)]
            .into_iter()
            .filter_map(|(name, id)| Some((name, id.as_deref()?)))
    }

    pub fn is_empty(&self) -> bool {
        self.iter().next().is_none()
    }
}

/// What differs in one country, in one language, or in one language of one country.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Localized {
    /// ISO 3166-1 alpha-2.
    #[schema(example = "DE", max_length = 2)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// ISO 639.
    #[schema(example = "de", max_length = 3)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    #[schema(example = "Der Zauberer von Oz", max_length = 300)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    #[schema(max_length = 10000)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub synopsis: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub age_rating: Option<AgeRating>,
}

/// A film as it is presented in one place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Local {
    pub title: String,
    pub synopsis: Option<String>,
    pub age_rating: Option<AgeRating>,
}

/// Languages, each with the countries in whose cinemas it is the usual one. Elsewhere a title needs its country.
const MAIN_LANGUAGES: &str = "ar AE BH DZ EG IQ JO KW LB MA OM QA SA TN; bg BG; cs CZ; da DK; de AT CH DE LI; el CY GR; \
    en AU CA GB IE IN KE MT NG NZ PH SG US ZA; es AR BO CL CO CR DO EC ES GT HN MX NI PA PE PY SV UY VE; et EE; fi FI; \
    fr CI FR LU MC SN; he IL; hr HR; hu HU; id ID; is IS; it IT SM; ja JP; ko KR; lt LT; lv LV; ms MY; nb NO; nl NL; \
    pl PL; pt AO BR MZ PT; ro MD RO; ru RU; sk SK; sl SI; sr RS; sv SE; th TH; tr TR; uk UA; vi VN; zh CN HK TW";

fn main_language(country: &str) -> Option<&'static str> {
    let of_country = MAIN_LANGUAGES.split("; ").find(|entry| entry.split(' ').any(|code| code == country))?;
    of_country.split(' ').next()
}

impl Movie {
    /// Chooses each fact from the entry that fits best, and else takes the film's own. Without a `language`, the
    /// country's usual one counts. `gateway/web/src/ui/local-film.ts` has the same rule.
    pub fn local(&self, country: Option<&str>, language: Option<&str>) -> Local {
        let asked = language.and_then(|tag| tag.split('-').next());
        let language = asked.or_else(|| main_language(country?));
        // The lowest rank wins.
        let best = |is_text: bool, has: fn(&Localized) -> bool| {
            let rank = |entry: &Localized| {
                let is_here = entry.country.as_deref().map(|own| Some(own) == country);
                let is_understood = entry.language.as_deref().map(|own| Some(own) == language);
                // A reader's language decides about texts, but the country about ages.
                let follows_reader = is_text && asked.is_some();
                match (is_here, is_understood) {
                    (Some(true), Some(true)) => Some(0),
                    (None, Some(true)) => Some(if follows_reader { 1 } else { 4 }),
                    (Some(true), None) => Some(2),
                    (Some(true), Some(false)) if !follows_reader => Some(3),
                    // Without a place, any country's text in the reader's language is better than none.
                    (Some(false), Some(true)) if is_text && country.is_none() => Some(5),
                    _ => None,
                }
            };
            let entries = self.details.localized.iter().filter(|entry| has(entry));
            let ranked = entries.filter_map(|entry| Some((rank(entry)?, entry)));
            ranked.min_by_key(|(rank, _)| *rank).map(|(_, entry)| entry)
        };
        let title = best(true, |entry| entry.title.is_some()).and_then(|entry| entry.title.clone());
        let synopsis = best(true, |entry| entry.synopsis.is_some()).and_then(|entry| entry.synopsis.clone());
        let rated = best(false, |entry| entry.age_rating.is_some());
        let plain = || Some(AgeRating { label: self.rating.clone()?, min_age: None, accompanied_from: None });
        Local {
            title: title.unwrap_or_else(|| self.title.clone()),
            synopsis: synopsis.or_else(|| self.synopsis.clone()),
            age_rating: rated.and_then(|entry| entry.age_rating.clone()).or_else(plain),
        }
    }

    /// Whether the company may show the film: it is shared, or the company's own.
    pub fn is_available_to(&self, company: CompanyId) -> bool {
        self.company_id.is_none_or(|owner| owner == company)
    }

    /// The title, then the local ones.
    pub fn titles(&self) -> impl Iterator<Item = &str> {
        let local = self.details.localized.iter().filter_map(|entry| entry.title.as_deref());
        std::iter::once(self.title.as_str()).chain(local)
    }
}

impl From<proto::feed::Localized> for Localized {
    fn from(entry: proto::feed::Localized) -> Self {
        let proto::feed::Localized { country, language, title, synopsis, rating, min_age, accompanied_from } =
            entry;
        let age = |years: Option<u32>| u8::try_from(years?).ok();
        let age_rating = rating.map(|label| AgeRating {
            label,
            min_age: age(min_age),
            accompanied_from: age(accompanied_from),
        });
        Self { country, language, title, synopsis, age_rating }
    }
}

impl From<Localized> for proto::feed::Localized {
    fn from(Localized { country, language, title, synopsis, age_rating }: Localized) -> Self {
        let min_age = age_rating.as_ref().and_then(|rating| rating.min_age).map(u32::from);
        let accompanied_from = age_rating.as_ref().and_then(|rating| rating.accompanied_from).map(u32::from);
        let rating = age_rating.map(|rating| rating.label);
        Self { country, language, title, synopsis, rating, min_age, accompanied_from }
    }
}

fn non_empty(text: String) -> Option<String> {
    (!text.is_empty()).then_some(text)
}

impl TryFrom<proto::feed::Movie> for Movie {
    type Error = BadId;

    /// Fails on a malformed id. Drops `deleted`, which the caller reads from the message.
    fn try_from(movie: proto::feed::Movie) -> Result<Self, BadId> {
        Ok(Self {
            id: movie.movie_id.parse()?,
            title: movie.title,
            release_date: movie.release_date.parse().ok(),
            runtime_min: (movie.runtime_min > 0).then_some(movie.runtime_min),
            rating: non_empty(movie.rating),
            genre: non_empty(movie.genre),
            director: non_empty(movie.director),
            distributor: non_empty(movie.distributor),
            cast: movie.cast,
            synopsis: non_empty(movie.synopsis),
            company_id: non_empty(movie.company_id).map(|id| id.parse()).transpose()?,
            details: Details {
                trailer_url: movie.trailer_url,
                external_ids: ExternalIds {
                    tmdb: movie.tmdb,
                    imdb: movie.imdb,
                    eidr: movie.eidr,
                    comscore: movie.comscore,
                },
                localized: movie.localized.into_iter().map(Into::into).collect(),
            },
            version: movie.version,
        })
    }
}

impl Movie {
    /// Converts the film to its feed message.
    pub fn into_feed(self, deleted: bool) -> proto::feed::Movie {
        let ExternalIds { tmdb, imdb, eidr, comscore } = self.details.external_ids;
        proto::feed::Movie {
            movie_id: self.id.to_string(),
            title: self.title,
            release_date: self.release_date.map(|d| d.to_string()).unwrap_or_default(),
            runtime_min: self.runtime_min.unwrap_or_default(),
            rating: self.rating.unwrap_or_default(),
            genre: self.genre.unwrap_or_default(),
            director: self.director.unwrap_or_default(),
            distributor: self.distributor.unwrap_or_default(),
            cast: self.cast,
            synopsis: self.synopsis.unwrap_or_default(),
            deleted,
            version: self.version,
            company_id: self.company_id.map(|id| id.to_string()).unwrap_or_default(),
            trailer_url: self.details.trailer_url,
            tmdb,
            imdb,
            eidr,
            comscore,
            localized: self.details.localized.into_iter().map(Into::into).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn film() -> Movie {
        let film = serde_json::json!({
            "id": MovieId::new(), "title": "The Ferry", "release_date": "1999-04-04", "rating": "R", "cast": ["Ann Berg"],
            "version": 3, "company_id": CompanyId::FIRST, "trailer_url": "https://example.org/t",
            "external_ids": {"imdb": "tt0000001", "comscore": "7"},
            "localized": [
                {"language": "de", "title": "Die Fähre", "synopsis": "Sie fährt."},
                {"country": "DE", "age_rating": {"label": "FSK 12", "min_age": 12, "accompanied_from": 6}},
                {"country": "AT", "title": "Die Überfuhr"},
                {"country": "CA", "language": "fr", "title": "Le Traversier", "age_rating": {"label": "13+"}},
                {"country": "CA", "language": "en", "title": "The Crossing"},
            ],
        });
        serde_json::from_value(film).unwrap()
    }

    #[test]
    fn a_film_survives_the_feed_unchanged() {
        let movie = film();
        assert_eq!(Movie::try_from(movie.clone().into_feed(false)), Ok(movie));
        assert!(Movie::try_from(proto::feed::Movie::default()).is_err());
    }

    #[test]
    fn title_and_rating_are_those_of_the_place() {
        for (country, language, title, rating) in [
            (None, None, "The Ferry", "R"),
            (Some("DE"), None, "Die Fähre", "FSK 12"),
            (Some("DE"), Some("it"), "The Ferry", "FSK 12"),
            (Some("AT"), None, "Die Überfuhr", "R"),
            (None, Some("de-CH"), "Die Fähre", "R"),
            (Some("CA"), None, "The Crossing", "13+"),
            (Some("CA"), Some("fr"), "Le Traversier", "13+"),
            (Some("FR"), None, "The Ferry", "R"),
            (None, Some("fr"), "Le Traversier", "R"),
            (Some("JP"), None, "The Ferry", "R"),
        ] {
            let local = film().local(country, language);
            let found = (local.title.as_str(), local.age_rating.as_ref().unwrap().label.as_str());
            assert_eq!(found, (title, rating), "{country:?} {language:?}");
        }
        assert_eq!(film().local(Some("AT"), None).synopsis.as_deref(), Some("Sie fährt."));
    }
}
