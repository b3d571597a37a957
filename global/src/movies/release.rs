//! Reads what identifies the film of a row: its title and its release. Pure.

use common::text::shortened;
use jiff::civil::Date;
use tables::{Refusal, Row};

use super::rules::article_first;
use super::text::normalize;

/// A release further ahead than this probably has a wrong century.
const MAX_YEARS_AHEAD: i16 = 5;
const FIRST_YEAR_OF_FILM: i16 = 1888;

pub struct Release {
    pub title: String,
    pub date: Option<Date>,
    /// The date stands for its whole year.
    pub has_only_year: bool,
    /// The row's own title and date, if a year was taken from the title.
    pub as_written: Option<(String, Option<Date>)>,
    pub warnings: Vec<String>,
}

impl Release {
    pub fn of(row: &Row, today: Date) -> Result<Self, Refusal> {
        let title = normalize(row.text("title"))
            .ok_or_else(|| Refusal::new("missing-title", "the title is missing"))?;
        let mut warnings = Vec::new();
        let (date, has_only_year) = date(row, &mut warnings)?;
        let last_year = today.year() + MAX_YEARS_AHEAD;
        if let Some(date) = date.filter(|date| date.year() > last_year) {
            warnings.push(format!("the release date {date} is far in the future; check the century"));
        }
        let mut release = Self { title, date, has_only_year, as_written: None, warnings };
        // A title that is too long is rejected later; a warning would repeat it.
        if release.title.chars().count() <= 300 {
            release.take_year_from_title(last_year);
            release.move_article();
        }
        Ok(release)
    }

    fn take_year_from_title(&mut self, last_year: i16) {
        let Some((bare, year)) = split_year(&self.title) else { return };
        // Beside a full date or another year, it is there to tell a remake or a revival, unless the title is a list's form.
        let is_redundant = |date: Date| {
            (date.year() - year).abs() <= 1 && (self.has_only_year || article_first(&bare) != bare)
        };
        if !(FIRST_YEAR_OF_FILM..=last_year).contains(&year) || !self.date.is_none_or(is_redundant) {
            return;
        }
        self.warnings.push(format!("{year} in `{}` is read as the year of the film", self.title));
        self.as_written = Some((std::mem::replace(&mut self.title, bare), self.date));
        if self.date.is_none() {
            (self.date, self.has_only_year) = (Date::new(year, 1, 1).ok(), true);
        }
    }

    fn move_article(&mut self) {
        let (title, moved) = (&self.title, article_first(&self.title));
        if moved != *title {
            self.warnings
                .push(format!("the article of the title was moved to the front: `{title}` → `{moved}`"));
            self.title = moved;
        }
    }
}

/// `Tin Sky (1998)`, `Tin Sky [1998]`
fn split_year(title: &str) -> Option<(String, i16)> {
    let (bare, year) = title.strip_suffix([')', ']'])?.rsplit_once(['(', '['])?;
    Some((normalize(bare)?, year.parse().ok()?))
}

/// The release date, and whether only its year is known.
fn date(row: &Row, warnings: &mut Vec<String>) -> Result<(Option<Date>, bool), Refusal> {
    let text = row.text("release_date");
    let is_year = text.len() == 4 && text.bytes().all(|b| b.is_ascii_digit());
    if !is_year {
        match row.date("release_date") {
            Ok(Some(date)) => return Ok((Some(date), false)),
            Ok(None) => {}
            Err(_) if row.is_part_of_year("release_date") => {
                warnings
                    .push(format!("the release date `{}` names no day; it is ignored", shortened(text, 40)));
            }
            Err(refusal) => return Err(refusal),
        }
    }
    let Some(year) = row.integer(if is_year { "release_date" } else { "year" })? else {
        return Ok((None, false));
    };
    let date = i16::try_from(year).ok().and_then(|year| Date::new(year, 1, 1).ok());
    Ok((Some(date.ok_or_else(|| Refusal::new("bad-date", format!("{year} is not a year")))?), true))
}
