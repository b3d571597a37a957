//! The ways to read a title that a programme has decorated: `Long Field, The (1998) 3D`. Pure.

use common::text::shortened;

use super::versions;
use crate::back_office::imports::words::{is_in, letters};

const MAX_ADDITIONS: usize = 4;
const ARTICLES: &str = "the a an der die das ein eine le la les el los las il de het";

#[derive(Clone, Default)]
pub struct Title {
    pub text: String,
    pub year: Option<i64>,
    pub attributes: Vec<String>,
}

impl Title {
    /// As it is written first, since `3D` may be a part of the title; then with ever fewer additions.
    pub fn readings(written: &str) -> Vec<Self> {
        let whole = Self { text: shortened(written, 400), ..Self::default() };
        let shorter = std::iter::successors(Some(whole), Self::without_addition).take(MAX_ADDITIONS + 1);
        shorter.flat_map(|title| [Some(title.clone()), title.article_first()]).flatten().collect()
    }

    fn article_first(&self) -> Option<Self> {
        let (rest, article) = self.text.rsplit_once(',')?;
        is_in(ARTICLES, &letters(article))
            .then(|| Self { text: format!("{} {rest}", article.trim()), ..self.clone() })
    }

    fn without_addition(&self) -> Option<Self> {
        let text = self.text.as_str();
        let with = |rest: &str, year: Option<i64>, attributes: Vec<String>| {
            let text = rest.trim_matches([' ', '-', '–', ':', '|', ',']).to_owned();
            let attributes = [self.attributes.clone(), attributes].concat();
            (!text.is_empty()).then_some(Self { text, year: year.or(self.year), attributes })
        };
        let bracketed = text.strip_suffix([')', ']']).and_then(|text| text.rsplit_once(['(', '[']));
        if let Some((rest, inner)) = bracketed
            && let Ok(year @ 1888..=2200) = inner.parse::<i64>()
        {
            return with(rest, Some(year), Vec::new());
        }
        let spaces: Vec<usize> = text.rmatch_indices(' ').take(2).map(|(at, _)| at).collect();
        let last_words = spaces.into_iter().rev().map(|at| text.split_at(at));
        // `Film` in `A Short Film 3D` belongs to the title.
        let last_words =
            last_words.filter(|(_, end)| !letters(end).starts_with("film") && !end.contains([')', ']']));
        let before = text.split_once([':', ')', ']']).map(|(addition, rest)| (rest, addition));
        let mut parts = bracketed.into_iter().chain(last_words).chain(before);
        parts.find_map(|(rest, addition)| {
            with(rest, None, versions::only(addition.trim_matches([' ', '-', '–', '(', '[']))?)
        })
    }
}
