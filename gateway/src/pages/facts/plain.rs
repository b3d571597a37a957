//! The body of a page for visitors without JavaScript. A list that is not complete says so.

use askama::Template;
use locales::Locale;
use serde_json::Value;

use super::model::{Cinema, Film, List, Show};

/// The home page has three lists, and at most 60 kB.
const MAX_LIST_BYTES: usize = 14_000;

#[derive(Default, Template)]
#[template(path = "overview.html")]
struct Overview<'a> {
    title: &'a str,
    paragraphs: &'a [String],
    films: Listing,
    shows: Option<Listing>,
    cinemas: Listing,
}

#[derive(Template)]
#[template(path = "show.html")]
struct ShowPage<'a> {
    show: &'a Show,
    paragraphs: Vec<String>,
}

#[derive(Template)]
#[template(path = "legal.html")]
pub struct Legal {
    pub brand: Value,
}

#[derive(Template)]
#[template(path = "line.html")]
enum Line<'a> {
    Film(&'a Show),
    Cinema(&'a Cinema),
    /// With what follows its time.
    Show(&'a Show, [&'a str; 4]),
}

#[derive(Default, Template)]
#[template(path = "listing.html")]
struct Listing {
    /// Each is a rendered [`Line`].
    lines: Vec<String>,
    has_more: bool,
}

impl Listing {
    fn new(all: impl Iterator<Item = String>, has_more: bool) -> Self {
        let (mut lines, mut bytes) = (Vec::new(), 0);
        for line in all {
            if bytes + line.len() > MAX_LIST_BYTES {
                return Self { lines, has_more: true };
            }
            bytes += line.len() + "<li></li>".len();
            lines.push(line);
        }
        Self { has_more: has_more && !lines.is_empty(), lines }
    }

    fn of_shows(shows: List<Show>, with_title: bool, with_cinema: bool) -> Self {
        let line = |show: &Show| {
            let title = if with_title { show.title.as_str() } else { "" };
            let cinema = if with_cinema { show.cinema_name.as_str() } else { "" };
            let version = show.version_in(Locale::default());
            Line::Show(show, [title, cinema, &show.hall_name, &version]).to_string()
        };
        Self::new(shows.items.iter().map(line), shows.next_cursor.is_some())
    }

    fn is_empty(&self) -> bool {
        self.lines.is_empty() && !self.has_more
    }
}

pub fn text(name: &str) -> String {
    Locale::default().text(&format!("page.{name}"))
}

pub fn home(shows: Option<List<Show>>, cinemas: Option<List<Cinema>>) -> String {
    let films = shows.iter().flat_map(List::first_of_each_film).map(|show| Line::Film(show).to_string());
    let films = Listing::new(films, false);
    let shows = shows.map(|shows| Listing::of_shows(shows, true, true));
    let cinemas = cinemas.map_or_else(Listing::default, |cinemas| {
        let lines = cinemas.items.iter().map(|cinema| Line::Cinema(cinema).to_string());
        Listing::new(lines, cinemas.next_cursor.is_some())
    });
    Overview { title: &text("home"), paragraphs: &[], films, shows, cinemas }.to_string()
}

pub fn film(film: &Film, shows: Option<List<Show>>) -> String {
    let credit = |id, name: &str| Locale::default().format(id, &[("name", name)]);
    let mut paragraphs = vec![film.facts()];
    paragraphs.extend(film.director.as_ref().map(|name| credit("page.director", name)));
    paragraphs.extend((!film.cast.is_empty()).then(|| credit("page.cast", &film.cast.join(", "))));
    paragraphs.extend(film.synopsis.clone());
    let shows = shows.map(|shows| Listing::of_shows(shows, false, true));
    Overview { title: &film.title, paragraphs: &paragraphs, shows, ..Overview::default() }.to_string()
}

pub fn cinema(cinema: &Cinema, shows: Option<List<Show>>) -> String {
    let paragraphs = std::slice::from_ref(&cinema.address);
    let shows = shows.map(|shows| Listing::of_shows(shows, true, false));
    Overview { title: &cinema.name, paragraphs, shows, ..Overview::default() }.to_string()
}

pub fn show(show: &Show) -> String {
    let locale = Locale::default();
    let mut paragraphs = vec![show.version_in(locale), show.note.clone().unwrap_or_default()];
    if show.is_canceled() {
        paragraphs.push(text("show_canceled"));
    } else if let Some((lowest, _)) = show.price_range() {
        let price = format!("{} {}", lowest.decimal(), lowest.currency);
        paragraphs.push(locale.plural("page.offer", show.availability.free as usize, &[("price", &price)]));
    }
    ShowPage { show, paragraphs }.to_string()
}
