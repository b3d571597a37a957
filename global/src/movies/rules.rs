//! Validation of a film's fields, and the key that identifies a film. Pure.

use common::FieldError;
use common::catalogue::Details;
use common::text::clean;
use jiff::civil::Date;
use tables::Refusal;

use super::details;
use super::text::{is_synopsis, normalize};

/// The first public screening was in December 1895.
const FIRST_YEAR: i16 = 1890;
const LAST_YEAR: i16 = 2150;
/// A few films run for days, but no cinema programme needs more than one day.
pub const MAX_RUNTIME_MIN: i32 = 1440;

/// The facts about a film as they are stored: trimmed, with `None` for unknown values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    pub title: String,
    pub release_date: Option<Date>,
    pub runtime_min: Option<i32>,
    pub rating: Option<String>,
    pub genre: Option<String>,
    pub director: Option<String>,
    pub distributor: Option<String>,
    pub cast: Vec<String>,
    pub synopsis: Option<String>,
    pub details: Details,
}

impl Facts {
    /// Normalizes all text fields; a synopsis keeps its paragraphs.
    pub fn normalized(mut self) -> Self {
        let again = |field: Option<String>| field.as_deref().and_then(normalize);
        self.title = normalize(&self.title).unwrap_or_default();
        self.rating = again(self.rating);
        self.genre = again(self.genre);
        self.director = again(self.director);
        self.distributor = again(self.distributor);
        self.cast = self.cast.iter().filter_map(|name| normalize(name)).collect();
        self.synopsis = self.synopsis.map(|s| clean(&s)).filter(|s| !s.is_empty());
        self.details = details::normalized(self.details);
        self
    }

    pub fn field_errors(&self) -> Vec<FieldError> {
        let mut errors = Vec::new();
        let mut check = |field: &str, ok: bool, message: String| {
            if !ok {
                errors.push(FieldError { field: field.to_owned(), message });
            }
        };
        let line =
            |text: &str, max: usize| text.chars().count() <= max && !text.chars().any(char::is_control);
        check("title", !self.title.is_empty(), "is missing".into());
        check(
            "title",
            line(&self.title, 300),
            "must be at most 300 characters, without control characters".into(),
        );
        for (field, value) in [
            ("rating", &self.rating),
            ("genre", &self.genre),
            ("director", &self.director),
            ("distributor", &self.distributor),
        ] {
            let ok = value.as_deref().is_none_or(|text| line(text, 200));
            check(field, ok, "must be at most 200 characters".into());
        }
        let cast_ok = self.cast.len() <= 100 && self.cast.iter().all(|name| line(name, 200));
        check("cast", cast_ok, "must be at most 100 names of at most 200 characters".into());
        let synopsis_ok = self.synopsis.as_deref().is_none_or(is_synopsis);
        check("synopsis", synopsis_ok, "must be at most 10000 characters".into());
        let runtime_ok = self.runtime_min.is_none_or(|m| (1..=MAX_RUNTIME_MIN).contains(&m));
        check("runtime_min", runtime_ok, format!("must be 1 to {MAX_RUNTIME_MIN} minutes"));
        let date_ok = self.release_date.is_none_or(|d| (FIRST_YEAR..=LAST_YEAR).contains(&d.year()));
        check("release_date", date_ok, format!("must be in the years {FIRST_YEAR} to {LAST_YEAR}"));
        errors.extend(details::errors(&self.details));
        errors
    }

    /// The first error, for a row of an import.
    pub fn require_valid(&self) -> Result<(), Refusal> {
        match self.field_errors().first() {
            None => Ok(()),
            Some(fault) => Err(Refusal::new("invalid-field", format!("`{}` {}", fault.field, fault.message))),
        }
    }

    pub fn natural_key(&self) -> String {
        natural_key(&self.title, self.release_date)
    }
}

/// Identifies a film among those of its owner: the title without case, punctuation and the position of its article,
/// and the release date.
pub fn natural_key(title: &str, release_date: Option<Date>) -> String {
    format!("{}|{}", title_key(title), release_date.map(|date| date.to_string()).unwrap_or_default())
}

/// Articles that lists move to the end of a title. The German `die` is missing, since English titles can end
/// with that word.
const ARTICLES: [&str; 11] = ["the", "a", "an", "das", "der", "le", "la", "les", "el", "los", "il"];

/// `The Fog`, `the fog` and `Fog, The` have the same key; `Alien` and `Alien³` have different ones.
pub fn title_key(title: &str) -> String {
    let mut lower = article_moved(title).as_deref().unwrap_or(title).to_lowercase();
    if lower.contains('&') {
        lower = lower.replace('&', " and ");
    }
    let is_dropped = |c| matches!(c, '\'' | '’' | '.');
    let (mut key, mut is_new_word) = (String::with_capacity(lower.len()), false);
    for c in lower.chars() {
        if c.is_alphanumeric() {
            if is_new_word {
                key.push(' ');
            }
            key.push(c);
            is_new_word = false;
        } else if !is_dropped(c) {
            is_new_word = !key.is_empty();
        }
    }
    // A title without letters and digits is its own key.
    if key.is_empty() { lower.replace(is_dropped, "") } else { key }
}

/// `Charge of the Light Brigade, The` → `The Charge of the Light Brigade`; `None` for a title that does not end with
/// an article.
fn article_moved(title: &str) -> Option<String> {
    let (rest, article) = title.rsplit_once(", ")?;
    ARTICLES.contains(&article.to_lowercase().as_str()).then(|| format!("{article} {rest}"))
}

/// The title as it is stored. Lists sort films by moving the article to the end, with a capital letter. A title with
/// several commas, such as `Do, Re, Mi, Fa, Sol, La`, stays as it is, since its last word may be no article.
pub fn article_first(title: &str) -> String {
    let is_list_form = title.matches(", ").count() == 1
        && title.rsplit(' ').next().is_some_and(|article| article.starts_with(char::is_uppercase));
    article_moved(title).filter(|_| is_list_form).unwrap_or_else(|| title.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn film(title: &str, date: Option<&str>) -> Facts {
        Facts { title: title.into(), release_date: date.map(|d| d.parse().unwrap()), ..Facts::default() }
    }

    #[test]
    fn a_remake_has_another_key_than_the_original() {
        let key = |title, date| film(title, date).natural_key();
        assert_eq!(key("The Fog", Some("1980-02-01")), key("FOG, the", Some("1980-02-01")));
        assert_eq!(key("Ben-Hur", None), key("ben hur", None));
        assert_eq!(key("Jack & Jill", None), key("Jack and Jill", None));
        assert_eq!(key("L.I.E.", None), key("LIE", None));
        assert_ne!(key("The Fog", Some("1980-02-01")), key("The Fog", Some("2005-10-14")));
        assert_ne!(key("Alien", None), key("Alien³", None));
        assert_ne!(key("???", None), key("!!!", None));
    }

    #[test]
    fn only_the_article_of_a_list_is_moved() {
        assert_eq!(article_first("Charge of the Light Brigade, The"), "The Charge of the Light Brigade");
        assert_eq!(article_first("Boot, Das"), "Das Boot");
        for title in ["Do, Re, Mi, Fa, Sol, La", "Je, tu, il", "Rome, la", "Goodbye, Lenin!", "The Fog"] {
            assert_eq!(article_first(title), title);
        }
    }

    #[test]
    fn invalid_facts_are_reported_by_field() {
        let fields = |facts: Facts| facts.field_errors().into_iter().map(|f| f.field).collect::<Vec<_>>();
        assert!(fields(film("Following", Some("1999-04-04"))).is_empty());
        assert_eq!(fields(film("", None)), ["title"]);
        assert_eq!(fields(film(&"x".repeat(301), None)), ["title"]);
        assert_eq!(fields(film("a\0b", None)), ["title"]);
        assert_eq!(fields(film("x", Some("1492-10-12"))), ["release_date"]);
        for minutes in [0, -5, 100_000] {
            assert_eq!(fields(Facts { runtime_min: Some(minutes), ..film("x", None) }), ["runtime_min"]);
        }
        let crowd = Facts { cast: vec!["n".into(); 101], ..film("x", None) };
        assert_eq!(fields(crowd), ["cast"]);
    }

    #[test]
    fn white_space_is_normalized() {
        let facts = Facts { genre: Some("  ".into()), ..film("  Halloween:  The Curse ", None) }.normalized();
        assert_eq!((facts.title.as_str(), facts.genre), ("Halloween: The Curse", None));
    }
}
