//! The body of a page for visitors without JavaScript. A list that is not complete says so.

use std::fmt::Write;

use serde_json::Value;

use super::model::{Cinema, Film, List, Show};
use crate::pages::links::readable;
use crate::pages::template::escape;

/// The home page has three lists, and at most 60 kB.
const MAX_LIST_BYTES: usize = 14_000;
const MORE: &str = "<p>There are more. This page shows all with JavaScript, and the \
                    <a href=\"/sitemap.xml\">sitemap</a> lists them.</p>";

pub fn home(shows: Option<List<Show>>, cinemas: Option<List<Cinema>>) -> String {
    let mut html = String::from("<h1>Films now showing</h1>");
    if let Some(shows) = &shows {
        let films = shows.first_of_each_film().into_iter().map(|show| link(&show.film_path(), &show.title));
        list(&mut html, films, false);
    }
    show_list(&mut html, shows, true, true);
    if let Some(cinemas) = cinemas.filter(|cinemas| !cinemas.items.is_empty()) {
        html.push_str("<h2>Cinemas</h2>");
        let line =
            |cinema: &Cinema| format!("{}, {}", link(&cinema.path(), &cinema.name), escape(&cinema.address));
        list(&mut html, cinemas.items.iter().map(line), cinemas.next_cursor.is_some());
    }
    html
}

pub fn film(film: &Film, shows: Option<List<Show>>) -> String {
    let mut html = format!("<h1>{}</h1>", escape(&film.title));
    paragraph(&mut html, &film.facts());
    if let Some(director) = &film.director {
        paragraph(&mut html, &format!("Directed by {director}"));
    }
    if !film.cast.is_empty() {
        paragraph(&mut html, &format!("With {}", film.cast.join(", ")));
    }
    paragraph(&mut html, film.synopsis.as_deref().unwrap_or_default());
    show_list(&mut html, shows, false, true);
    html
}

pub fn cinema(cinema: &Cinema, shows: Option<List<Show>>) -> String {
    let mut html = format!("<h1>{}</h1>", escape(&cinema.name));
    paragraph(&mut html, &cinema.address);
    show_list(&mut html, shows, true, false);
    html
}

pub fn show(show: &Show) -> String {
    let mut html = format!("<h1>{}</h1>", link(&show.film_path(), &show.title));
    let cinema = link(&readable("cinemas", &show.cinema_id, &show.cinema_name), &show.cinema_name);
    let _ = write!(html, "<p>{}<br>{cinema}, {}</p>", time(show), escape(&show.hall_name));
    paragraph(&mut html, &show.version_in("en"));
    paragraph(&mut html, show.note.as_deref().unwrap_or_default());
    if show.is_canceled() {
        paragraph(&mut html, "This show is canceled.");
    } else if let Some((lowest, _)) = show.price_range() {
        let free = show.availability.free;
        paragraph(
            &mut html,
            &format!("Tickets from {} {}, {free} seats free", lowest.decimal(), lowest.currency),
        );
    }
    html
}

pub fn legal(brand: &Value) -> String {
    let mut html = String::new();
    for (name, title) in [("terms", "Terms"), ("privacy", "Privacy notice"), ("imprint", "Imprint")] {
        if let Some(text) = brand[name].as_str() {
            let _ = write!(html, "<section id=\"{name}\"><h2>{title}</h2><p>{}</p></section>", escape(text));
        }
    }
    format!("<article class=\"legal\"><h1>Legal information</h1>{html}</article>")
}

fn show_list(html: &mut String, shows: Option<List<Show>>, with_title: bool, with_cinema: bool) {
    let Some(shows) = shows else { return };
    html.push_str("<h2>Next shows</h2>");
    if shows.items.is_empty() {
        paragraph(html, "There are no shows at the moment.");
    }
    list(
        html,
        shows.items.iter().map(|show| show_line(show, with_title, with_cinema)),
        shows.next_cursor.is_some(),
    );
}

fn show_line(show: &Show, with_title: bool, with_cinema: bool) -> String {
    let mut line = format!("<a href=\"{}\">{}</a>", show.path(), time(show));
    for (text, is_wanted) in [
        (&show.title, with_title),
        (&show.cinema_name, with_cinema),
        (&show.hall_name, true),
        (&show.version_in("en"), true),
    ] {
        if is_wanted && !text.is_empty() {
            let _ = write!(line, ", {}", escape(text));
        }
    }
    if show.is_canceled() {
        line.push_str(" (canceled)");
    }
    line
}

fn list(html: &mut String, lines: impl Iterator<Item = String>, mut has_more: bool) {
    let mut items = String::new();
    for line in lines {
        if items.len() + line.len() > MAX_LIST_BYTES {
            has_more = true;
            break;
        }
        let _ = write!(items, "<li>{line}</li>");
    }
    if !items.is_empty() {
        let _ = write!(html, "<ul>{items}</ul>{}", if has_more { MORE } else { "" });
    }
}

fn paragraph(html: &mut String, text: &str) {
    if !text.is_empty() {
        let _ = write!(html, "<p>{}</p>", escape(text));
    }
}

fn link(path: &str, text: &str) -> String {
    format!("<a href=\"{path}\">{}</a>", escape(text))
}

fn time(show: &Show) -> String {
    format!("<time datetime=\"{}\">{}</time>", escape(&show.starts_at_local), show.local_time())
}
