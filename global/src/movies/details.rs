//! The stored form and the validation of a film's trailer, external ids and local facts. Pure.

use common::FieldError;
use common::catalogue::{AgeRating, Details, ExternalIds, Localized};
use common::text::{clean, has_control, is_within};

use super::text::{is_synopsis, normalize};

const MAX_LOCALIZED: usize = 50;
const MAX_AGE: u8 = 21;

/// People paste the address of a film's page in place of its id.
fn id_in(text: Option<String>, before: &str) -> Option<String> {
    let text = normalize(&text?)?;
    let Some((_, path)) = text.split_once(before) else { return Some(text) };
    Some(path.chars().take_while(char::is_ascii_alphanumeric).collect())
}

pub fn normalized(details: Details) -> Details {
    let ExternalIds { tmdb, imdb, eidr, comscore } = details.external_ids;
    let again = |text: Option<String>| normalize(&text?);
    let local = |entry: Localized| Localized {
        country: again(entry.country).map(|code| code.to_ascii_uppercase().replace("UK", "GB")),
        language: again(entry.language).map(|code| code.to_ascii_lowercase()),
        title: again(entry.title),
        synopsis: entry.synopsis.map(|text| clean(&text)).filter(|text| !text.is_empty()),
        age_rating: entry
            .age_rating
            .map(|rating| AgeRating { label: normalize(&rating.label).unwrap_or_default(), ..rating }),
    };
    Details {
        trailer_url: again(details.trailer_url),
        external_ids: ExternalIds {
            tmdb: id_in(tmdb, "themoviedb.org/movie/"),
            imdb: id_in(imdb, "imdb.com/title/").map(|id| id.to_ascii_lowercase()),
            eidr: again(eidr).map(|id| id.to_ascii_uppercase()),
            comscore: again(comscore),
        },
        localized: details.localized.into_iter().map(local).collect(),
    }
}

/// What an id of this database must look like, if it does not.
pub fn id_fault(database: &str, id: &str) -> Option<&'static str> {
    let digits = |text: &str, least: usize| {
        (least..=10).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_digit())
    };
    let code = |text: &str| text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
    let (is_valid, form) = match database {
        "tmdb" => (digits(id, 1), "must be a number, such as 630"),
        "imdb" => (id.strip_prefix("tt").is_some_and(|number| digits(number, 7)), "must look like tt0032138"),
        "eidr" => (
            id.strip_prefix("10.5240/")
                .is_some_and(|rest| code(rest) && rest.split('-').map(str::len).eq([4, 4, 4, 4, 4, 1])),
            "must look like 10.5240/0000-0000-0000-0000-0000-X",
        ),
        _ => (id.len() <= 40 && code(id), "must be at most 40 letters, digits and hyphens"),
    };
    (!is_valid).then_some(form)
}

/// Pages link to it, so other schemes could run scripts.
pub fn is_link(text: &str) -> bool {
    let is_web = text.starts_with("https://") || text.starts_with("http://");
    is_web
        && text.len() <= 500
        && !text.contains(' ')
        && !has_control(text)
        && reqwest::Url::parse(text).is_ok()
}

pub fn is_country(code: &str) -> bool {
    code.len() == 2 && code.bytes().all(|b| b.is_ascii_alphabetic())
}

pub fn is_language(code: &str) -> bool {
    (2..=3).contains(&code.len()) && code.bytes().all(|b| b.is_ascii_alphabetic())
}

pub fn errors(details: &Details) -> Vec<FieldError> {
    let mut errors = Vec::new();
    let mut check = |field: String, ok: bool, message: &str| {
        if !ok {
            errors.push(FieldError { field, message: message.into() });
        }
    };
    let is_linked = details.trailer_url.as_deref().is_none_or(is_link);
    check(
        "trailer_url".into(),
        is_linked,
        "must be a link that begins with https://, of at most 500 characters",
    );
    for (database, id) in details.external_ids.iter() {
        let fault = id_fault(database, id);
        check(format!("external_ids.{database}"), fault.is_none(), fault.unwrap_or_default());
    }
    check("localized".into(), details.localized.len() <= MAX_LOCALIZED, "must have at most 50 entries");
    let line = |text: &str, most: usize| is_within(text, most) && !has_control(text);
    for (at, entry) in details.localized.iter().enumerate() {
        let mut part =
            |name: &str, ok: bool, message: &str| check(format!("localized[{at}].{name}"), ok, message);
        let Localized { country, language, title, synopsis, age_rating } = entry;
        part("country", country.is_some() || language.is_some(), "a country or a language is needed");
        let is_repeated = details.localized[..at]
            .iter()
            .any(|other| (&other.country, &other.language) == (country, language));
        part("country", !is_repeated, "another entry has the same country and language");
        part("country", country.as_deref().is_none_or(is_country), "must be two letters, such as DE");
        part(
            "language",
            language.as_deref().is_none_or(is_language),
            "must be two or three letters, such as de",
        );
        let has_content = title.is_some() || synopsis.is_some() || age_rating.is_some();
        part("title", has_content, "a title, a synopsis or an age rating is needed");
        part("title", title.as_deref().is_none_or(|text| line(text, 300)), "must be at most 300 characters");
        part("synopsis", synopsis.as_deref().is_none_or(is_synopsis), "must be at most 10000 characters");
        let Some(AgeRating { label, min_age, accompanied_from }) = age_rating else { continue };
        part("age_rating.label", line(label, 200), "must be 1 to 200 characters");
        part("age_rating.min_age", min_age.is_none_or(|age| age <= MAX_AGE), "must be 0 to 21");
        let is_younger = accompanied_from.is_none_or(|age| min_age.is_some_and(|alone| age < alone));
        part("age_rating.accompanied_from", is_younger, "must be lower than the minimum age");
    }
    errors
}

/// Adds what `new` knows to `old`.
pub fn merged(old: &Details, new: &Details) -> Details {
    let either = |new: &Option<String>, old: &Option<String>| new.clone().or_else(|| old.clone());
    let (ids, old_ids) = (&new.external_ids, &old.external_ids);
    let mut localized = old.localized.clone();
    for entry in &new.localized {
        match localized.iter_mut().find(|own| own.country == entry.country && own.language == entry.language)
        {
            Some(own) => {
                own.title = either(&entry.title, &own.title);
                own.synopsis = either(&entry.synopsis, &own.synopsis);
                own.age_rating = entry.age_rating.clone().or(own.age_rating.take());
            }
            None => localized.push(entry.clone()),
        }
    }
    Details {
        trailer_url: either(&new.trailer_url, &old.trailer_url),
        external_ids: ExternalIds {
            tmdb: either(&ids.tmdb, &old_ids.tmdb),
            imdb: either(&ids.imdb, &old_ids.imdb),
            eidr: either(&ids.eidr, &old_ids.eidr),
            comscore: either(&ids.comscore, &old_ids.comscore),
        },
        localized,
    }
}
