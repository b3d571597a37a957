//! Reads films from the rows of a table. Pure.
//!
//! Real files have gaps and mistakes. A missing value is unknown; an unusable link or id is left out with a warning; a
//! row with any other fault is rejected with its line and a reason.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher, RandomState};

use common::Problem;
use common::catalogue::{AgeRating, Details, ExternalIds, Localized};
use common::text::{has_disruptive, shortened};
use jiff::civil::Date;
use tables::{Field, Options, Refusal, Report, Row, RowReport, Table};

use super::release::Release;
use super::rules::{Facts, natural_key};
use super::text::normalize;
use super::{details, ratings};

/// No field is named `date`, `country` or `language`: lists mean the day of a diary and the film's origin by them.
#[rustfmt::skip]
const FIELDS: &[Field] = &[
    Field::text("title", &[
        "movie_title", "film_title", "titel", "filmtitel", "movie", "film", "movie_name", "film_name", "primary_title",
        "series_title", "titre", "titulo", "titolo", "name", "original_title", "originaltitel", "deutscher_titel",
    ]).required(),
    Field::date("release_date", &[
        "released", "release", "kinostart", "bundesstart", "startdatum", "starttermin", "erscheinungsdatum", "premiere",
        "date_released", "opening_date", "opens", "uk_release_date", "date_de_sortie", "fecha_de_estreno", "start",
    ]),
    Field::text("year", &[
        "release_year", "released_year", "year_of_release", "title_year", "start_year", "jahr", "erscheinungsjahr",
        "produktionsjahr", "annee",
    ]),
    Field::text("runtime_min", &[
        "runtime", "runtime_mins", "runtime_minutes", "running_time", "running_time_min", "running_time_mins",
        "duration", "duration_min", "duration_mins", "duration_minutes", "length", "length_min", "laufzeit",
        "laufzeit_min", "laufzeit_in_minuten", "lange", "laenge", "filmlange", "dauer", "spieldauer", "minutes",
        "minuten", "mins", "min", "duree", "duracion", "durata",
    ]),
    Field::text("rating", &[
        "age_rating", "mpaa_rating", "mpaa", "certificate", "certification", "cert", "content_rating",
        "classification", "altersfreigabe", "freigabe", "rated", "rating",
    ]),
    Field::text("fsk", &["fsk_freigabe", "fsk_ab"]),
    Field::text("bbfc", &["bbfc_rating", "bbfc_certificate"]),
    Field::text("genre", &["genres", "major_genre"]),
    Field::text("director", &["directors", "director_name", "directed_by", "regie", "regisseur", "realisateur"]),
    Field::text("distributor", &["verleih", "verleiher", "filmverleih", "distributeur"]),
    Field::text("cast", &["actors", "starring", "stars", "darsteller", "besetzung", "schauspieler"]),
    Field::text("synopsis", &[
        "description", "plot", "overview", "summary", "inhalt", "beschreibung", "handlung", "kurzinhalt",
    ]),
    Field::text("trailer_url", &["trailer", "trailer_link", "film_trailer_url"]),
    Field::text("tmdb", &["tmdb_id", "external_ids_tmdb", "tmdb"]),
    Field::text("imdb", &["imdb_id", "const", "tconst", "external_ids_imdb", "imdb_url", "imdb_link", "imdb"]),
    Field::text("eidr", &["eidr_id", "external_ids_eidr"]),
    Field::text("comscore", &["comscore_id", "external_ids_comscore"]),
    Field::text("local_title", &["lokaler_titel", "landestitel", "verleihtitel"]).verbatim(),
    Field::text("local_synopsis", &[]),
    Field::text("min_age", &["minimum_age", "mindestalter"]),
    Field::text("accompanied_from", &["in_begleitung_ab"]),
];

/// The fields that belong to the country or language of the import.
const LOCAL_FIELDS: [&str; 4] = ["local_title", "local_synopsis", "min_age", "accompanied_from"];

/// The film of a row.
#[derive(Debug)]
pub struct Film {
    pub line: u64,
    pub facts: Facts,
    /// The release date stands for its whole year.
    pub has_only_year: bool,
    /// The facts with the year still in the title, as a stored film may have it.
    pub as_written: Option<Box<Facts>>,
    /// The corrections that were made.
    pub warnings: Vec<String>,
}

/// A file of films.
pub struct List {
    table: Table,
    /// Only its country and language are set.
    place: Localized,
    rating_column: Result<(), Refusal>,
    today: Date,
    hasher: RandomState,
    /// Hashes of the natural keys of all rows: the keys of a large file would take too much memory. Of a million films,
    /// two different ones share a hash once in 37 million imports.
    keys: HashSet<u64>,
}

impl List {
    pub fn read(
        file: &[u8],
        max_rows: usize,
        options: &Options,
        place: Localized,
        today: Date,
    ) -> Result<Self, Problem> {
        let mut table = tables::read(file, FIELDS, max_rows, options)?;
        for field in LOCAL_FIELDS {
            if table.has(field) && place.country.is_none() && place.language.is_none() {
                table.ignore(
                    field,
                    format!("the column for `{field}` is ignored, since no country or language is named"),
                );
            }
        }
        if table.has("year") && !table.has("release_date") {
            table.report_mut().warn("the file has only years; a new film gets 1 January as its release date");
        }
        let rating_column = ratings::settle_column(&mut table);
        let hasher = RandomState::new();
        let key = |row: Row| {
            Release::of(&row, today).ok().map(|film| hasher.hash_one(natural_key(&film.title, film.date)))
        };
        let keys = table.rows().flatten().filter_map(key).collect();
        Ok(Self { table, place, rating_column, today, hasher, keys })
    }

    pub fn report(&self) -> Report {
        self.table.report()
    }

    /// Whether a row has exactly this title and release date.
    pub fn names(&self, title: &str, release_date: Option<Date>) -> bool {
        self.keys.contains(&self.hasher.hash_one(natural_key(title, release_date)))
    }

    /// Of several rows for one film, the later ones are rejected.
    #[allow(clippy::result_large_err, reason = "it is a line of the report, and no error that is passed up")]
    pub fn films(&self) -> impl Iterator<Item = Result<Film, RowReport>> + '_ {
        let mut first_lines: HashMap<u64, u64> = HashMap::new();
        self.table.rows().map(move |row| {
            let row = row?;
            let rejected = |why| RowReport::rejected(row.line, normalize(row.text("title")), why);
            let film = self.film(&row).map_err(rejected)?;
            let ids = film.facts.details.external_ids.iter().map(|id| self.hasher.hash_one(id));
            let marks: Vec<u64> = ids.chain([self.hasher.hash_one(film.facts.natural_key())]).collect();
            if let Some(first) = marks.iter().find_map(|mark| first_lines.get(mark)) {
                return Err(rejected(Refusal::new("duplicate", format!("the same film is on line {first}"))));
            }
            first_lines.extend(marks.into_iter().map(|mark| (mark, row.line)));
            Ok(film)
        })
    }

    fn film(&self, row: &Row) -> Result<Film, Refusal> {
        let Release { title, date: release_date, has_only_year, as_written, mut warnings } =
            Release::of(row, self.today)?;
        if let Some(date) = release_date.filter(|_| has_only_year && self.table.has("release_date")) {
            warnings.push(format!("only the year is known; a new film gets {date} as its release date"));
        }
        let runtime_min = row.minutes("runtime_min")?;
        if runtime_min == Some(0) {
            warnings.push("a runtime of 0 was read as unknown".into());
        }
        let mut rating = row.known("rating");
        if let Some(text) = rating {
            self.rating_column.clone()?;
            if ratings::is_score(text) {
                warnings
                    .push(format!("`{}` is a score and no age rating; it is ignored", shortened(text, 40)));
                rating = None;
            }
        }
        let mut seen = HashSet::new();
        let facts = Facts {
            title,
            release_date,
            runtime_min: runtime_min.filter(|minutes| *minutes != 0),
            rating: rating.or_else(|| row.known("fsk")).or_else(|| row.known("bbfc")).map(str::to_owned),
            genre: joined(row, "genre"),
            director: joined(row, "director"),
            distributor: joined(row, "distributor"),
            cast: row.list("cast").into_iter().filter(|name| seen.insert(name.to_lowercase())).collect(),
            synopsis: row.known("synopsis").map(str::to_owned),
            details: self.details(row, rating, &mut warnings)?,
        }
        .normalized();
        // Here and not in `field_errors`, so that a stored film with such a title can still be changed.
        if FIELDS.iter().any(|field| has_disruptive(row.text(field.name))) {
            let message = "a text contains NUL, a line separator or an override of the writing direction";
            return Err(Refusal::new("invalid-field", message));
        }
        facts.require_valid()?;
        let as_written =
            as_written.map(|(title, release_date)| Box::new(Facts { title, release_date, ..facts.clone() }));
        Ok(Film { line: row.line, facts, has_only_year, as_written, warnings })
    }

    fn details(
        &self,
        row: &Row,
        rating: Option<&str>,
        warnings: &mut Vec<String>,
    ) -> Result<Details, Refusal> {
        let text = |field: &str| row.known(field).map(str::to_owned);
        let age = |field: &str| {
            Ok::<_, Refusal>(row.integer(field)?.map(|age| u8::try_from(age).unwrap_or(u8::MAX)))
        };
        let (min_age, accompanied_from) = (age("min_age")?, age("accompanied_from")?);
        let label = |age: u8| rating.map_or_else(|| format!("{age}+"), str::to_owned);
        let age_rating = min_age.map(|age| AgeRating { label: label(age), min_age, accompanied_from });
        let own = Localized {
            title: text("local_title"),
            synopsis: text("local_synopsis"),
            age_rating,
            ..self.place.clone()
        };
        let external_ids = ExternalIds {
            tmdb: text("tmdb"),
            imdb: text("imdb"),
            eidr: text("eidr"),
            comscore: text("comscore"),
        };
        let localized = Some(own).filter(|own| *own != self.place).into_iter().collect();
        let mut found =
            details::normalized(Details { trailer_url: text("trailer_url"), external_ids, localized });

        let mut ignore = |field: &str, why: &str| {
            warnings.push(format!("`{field}` {why}; `{}` is ignored", shortened(row.text(field), 40)));
        };
        if found.trailer_url.take_if(|url| !details::is_link(url)).is_some() {
            ignore("trailer_url", "must be a link");
        }
        let ExternalIds { tmdb, imdb, eidr, comscore } = &mut found.external_ids;
        for (database, id) in [("tmdb", tmdb), ("imdb", imdb), ("eidr", eidr), ("comscore", comscore)] {
            if let Some(why) = id.as_deref().and_then(|id| details::id_fault(database, id)) {
                ignore(database, why);
                *id = None;
            }
        }
        let boards = [
            ("DE", row.known("fsk").and_then(ratings::fsk)),
            ("GB", row.known("bbfc").and_then(ratings::bbfc)),
        ];
        let rated = boards.into_iter().filter(|(_, rating)| rating.is_some());
        let localized = rated.map(|(country, age_rating)| Localized {
            country: Some(country.into()),
            age_rating,
            ..Localized::default()
        });
        Ok(details::merged(&Details { localized: localized.collect(), ..Details::default() }, &found))
    }
}

/// A text of which programs may make a list.
fn joined(row: &Row, field: &str) -> Option<String> {
    let text = row.known(field)?;
    Some(if text.starts_with('[') || text.contains(['\n', '|']) {
        row.list(field).join(", ")
    } else {
        text.to_owned()
    })
}

#[cfg(test)]
#[path = "parse_tests.rs"]
mod tests;
