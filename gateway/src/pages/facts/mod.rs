//! What a page's HTML says without JavaScript: title, description, link preview and schema.org data in the head, and the
//! plain facts in the body. The page's script replaces the latter.

pub mod model;
mod plain;
mod schema;
#[cfg(test)]
mod tests;

use askama::Template;
use common::brand::Brand;
use jiff::Timestamp;
use locales::Locale;
use serde_json::Value;

use self::model::{Cinema, Film, List, Show};
use super::look;
use super::preload::Answers;
use super::template::{Insertions, script_json};

/// Search engines and link previews show about this much.
const MAX_DESCRIPTION_CHARS: usize = 200;
/// Seats and a screen, for pages with neither poster nor logo.
const NEUTRAL_PICTURE: &str = "/preview.png";

/// Whose page it is.
pub struct Site<'a> {
    pub brand: Option<&'a Brand>,
    pub origin: String,
    pub now: Timestamp,
}

impl Site<'_> {
    fn name(&self) -> &str {
        look::name(self.brand)
    }

    pub fn url(&self, path: &str) -> String {
        format!("{}{path}", self.origin)
    }

    pub fn logo(&self) -> Option<String> {
        Some(self.url(&self.brand?.logo.as_ref()?.url))
    }

    fn image(&self, film: Option<&Film>) -> String {
        let poster = film.and_then(|film| film.poster_url.as_ref()).map(|path| self.url(path));
        poster.or_else(|| self.logo()).unwrap_or_else(|| self.url(NEUTRAL_PICTURE))
    }
}

/// What a page says about its subject.
struct Facts {
    title: String,
    description: String,
    /// The canonical one.
    path: String,
    image: String,
    schema: Option<Value>,
    content: String,
}

#[derive(Template)]
#[template(path = "head.html")]
struct Head<'a> {
    name: &'a str,
    title: &'a str,
    description: String,
    url: String,
    image: String,
    schema: Option<Value>,
}

/// The insertions for the page at this address of `routes.json`.
pub fn insertions(address: &str, answers: &Answers, site: &Site) -> Insertions {
    if answers.is_missing_resource() {
        return Insertions::hidden_from_search();
    }
    let data = answers.to_script();
    let facts = match address {
        "/" => Some(home(answers, site)),
        "/films/{id}" => film(answers, site),
        "/cinemas/{id}" => cinema(answers, site),
        // A private show gets no link preview, and stays out of search engines that come across its link.
        "/shows/{id}" if answers.get(0).is_none_or(|show: Show| show.is_public()) => show(answers, site),
        "/legal/{id}" => {
            let content = plain::Legal { brand: answers.get(0).unwrap_or_default() }.to_string();
            return Insertions { content, data, ..Insertions::hidden_from_search() };
        }
        _ => return Insertions { data, ..Insertions::hidden_from_search() },
    };
    let Some(Facts { title, description, path, image, schema, content }) = facts else {
        return Insertions { data, ..Insertions::default() };
    };
    let (name, description, url) = (site.name(), shortened(&description), site.url(&path));
    let schema = schema.map(schema::document);
    let head = Head { name, title: &title, description, url, image, schema }.to_string();
    Insertions { title: Some(format!("{title} – {name}")), head, content, data }
}

/// An answer that is missing leaves out its list.
fn home(answers: &Answers, site: &Site) -> Facts {
    let shows: Option<List<Show>> = answers.get(0);
    let films = shows.as_ref().map(List::first_of_each_film).unwrap_or_default();
    let titles: Vec<&str> = films.iter().take(5).map(|show| show.title.as_str()).collect();
    let page = if titles.is_empty() { "home_without_films" } else { "home" };
    Facts {
        title: plain::text("home"),
        description: describe(page, &[("titles", &titles.join(", "))]),
        path: "/".into(),
        image: site.image(None),
        schema: Some(schema::web_site(site)),
        content: plain::home(shows, answers.get(1)),
    }
}

fn film(answers: &Answers, site: &Site) -> Option<Facts> {
    let film: Film = answers.get(0)?;
    let general = || describe("film", &[("title", &film.title), ("facts", &film.facts())]);
    Some(Facts {
        description: film.synopsis.clone().unwrap_or_else(general),
        path: film.path(),
        image: site.image(Some(&film)),
        schema: Some(schema::movie(&film, site)),
        content: plain::film(&film, answers.get(1)),
        title: film.title,
    })
}

fn cinema(answers: &Answers, site: &Site) -> Option<Facts> {
    let cinema: Cinema = answers.get(0)?;
    Some(Facts {
        description: describe("cinema", &[("cinema", &cinema.name), ("address", &cinema.address)]),
        path: cinema.path(),
        image: site.image(None),
        schema: Some(schema::theater(&cinema, site)),
        content: plain::cinema(&cinema, answers.get(1)),
        title: cinema.name,
    })
}

fn show(answers: &Answers, site: &Site) -> Option<Facts> {
    let (show, cinema, film): (Show, Option<Cinema>, Option<Film>) =
        (answers.get(0)?, answers.get(1), answers.get(2));
    let time = show.local_time();
    let page = if show.is_canceled() { "canceled_show" } else { "show" };
    let description =
        describe(page, &[("title", &show.title), ("cinema", &show.cinema_name), ("time", &time)]);
    Some(Facts {
        title: format!("{}, {time}", show.title),
        path: show.path(),
        image: site.image(film.as_ref()),
        // An event without an address would be invalid.
        schema: cinema.map(|cinema| schema::screening(&show, &cinema, film.as_ref(), &description, site)),
        content: plain::show(&show),
        description,
    })
}

fn describe(page: &str, values: &[(&str, &str)]) -> String {
    Locale::default().format(&format!("page_description.{page}"), values)
}

fn shortened(text: &str) -> String {
    match text.char_indices().nth(MAX_DESCRIPTION_CHARS) {
        None => text.to_owned(),
        Some((end, _)) => {
            let whole_words = text[..end].rsplit_once(' ').map_or(&text[..end], |(words, _)| words);
            format!("{whole_words}…")
        }
    }
}
