//! What a page's HTML says without JavaScript: title, description, link preview and schema.org data in the head, and the
//! plain facts in the body. The page's script replaces the latter.

use std::fmt::Write;

use common::catalogue::AgeRating;
use common::money::Money;
use common::proto::notices::ShowFacts;
use jiff::civil::DateTime;
use serde::Deserialize;
use serde_json::{Value, json};

use super::preload::Answers;

/// What the gateway inserts into an HTML file. All texts are HTML.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Insertions {
    /// `None` keeps the title of the file.
    pub title: Option<String>,
    pub head: String,
    pub content: String,
    pub data: String,
}

/// The longest lists in the body. The preloaded answers contain everything.
const MAX_FILMS: usize = 60;
const MAX_SHOWS: usize = 40;
const MAX_CINEMAS: usize = 60;
/// Search engines and link previews show about this much.
const MAX_DESCRIPTION_CHARS: usize = 200;

#[derive(Deserialize)]
struct List<T> {
    items: Vec<T>,
}

#[derive(Deserialize)]
struct Film {
    id: String,
    title: String,
    release_date: Option<String>,
    runtime_min: Option<u32>,
    rating: Option<String>,
    genre: Option<String>,
    director: Option<String>,
    #[serde(default)]
    cast: Vec<String>,
    synopsis: Option<String>,
}

#[derive(Deserialize)]
struct Cinema {
    id: String,
    name: String,
    address: String,
    latitude: f64,
    longitude: f64,
}

#[derive(Deserialize)]
struct Show {
    id: String,
    movie_id: String,
    title: String,
    cinema_id: String,
    cinema_name: String,
    hall_name: String,
    starts_at_local: String,
    ends_at: String,
    status: String,
    prices: Vec<Price>,
    #[serde(default)]
    terms: Terms,
    availability: Availability,
    visibility: Option<String>,
    age_rating: Option<AgeRating>,
    #[serde(default)]
    attributes: Vec<String>,
    audio_language: Option<String>,
    subtitle_language: Option<String>,
    note: Option<String>,
}

impl Show {
    fn is_public(&self) -> bool {
        self.visibility.as_ref().is_none_or(|visibility| visibility == "public")
    }

    /// Age rating, attributes and languages. Empty if it has none.
    fn version(&self) -> String {
        let facts = ShowFacts {
            age_rating: self.age_rating.as_ref().map(|rating| rating.label.clone()).unwrap_or_default(),
            attributes: self.attributes.clone(),
            audio_language: self.audio_language.clone().unwrap_or_default(),
            subtitle_language: self.subtitle_language.clone().unwrap_or_default(),
            note: String::new(),
        };
        facts.line("en")
    }
}

#[derive(Default, Deserialize)]
struct Terms {
    fees: Vec<Fee>,
    #[serde(default)]
    categories: Vec<Category>,
}

#[derive(Deserialize)]
struct Category {
    code: String,
    #[serde(default)]
    channels: Vec<String>,
}

#[derive(Deserialize)]
struct Fee {
    amount: Money,
    channels: Vec<String>,
}

impl Terms {
    fn is_sold_online(&self, code: &str) -> bool {
        let channels = self.categories.iter().find(|category| category.code == code).map(|c| &c.channels);
        channels
            .is_none_or(|channels| channels.is_empty() || channels.iter().any(|channel| channel == "online"))
    }

    /// The price of one ticket that is bought online. Free tickets have no fees.
    fn with_fees(&self, price: Money) -> Money {
        let online = self.fees.iter().filter(|fee| fee.channels.iter().any(|channel| channel == "online"));
        let fees: i64 = if price.amount > 0 { online.map(|fee| fee.amount.amount).sum() } else { 0 };
        Money::new(price.amount + fees, price.currency)
    }
}

#[derive(Deserialize)]
struct Price {
    #[serde(default)]
    category: String,
    amount: Money,
}

#[derive(Deserialize)]
struct Availability {
    free: u32,
}

/// What a page says about its subject.
struct Facts {
    title: String,
    description: String,
    schema: Value,
    content: String,
}

impl Insertions {
    /// For pages without public content.
    pub fn hidden_from_search() -> Self {
        Self { head: "<meta name=\"robots\" content=\"noindex\">".into(), ..Self::default() }
    }
}

/// The insertions for the page at this address of `routes.json`.
pub fn insertions(address: &str, answers: &Answers) -> Insertions {
    if answers.is_missing_resource() {
        return Insertions::hidden_from_search();
    }
    let data = answers.to_script();
    let facts = match address {
        "/" => Some(programme(answers)),
        "/films/{id}" => film(answers),
        "/cinemas/{id}" => cinema(answers),
        // A private show gets no link preview, and stays out of search engines that come across its link.
        "/shows/{id}" if answers.get(0).is_some_and(|show: Show| !show.is_public()) => {
            return Insertions { data, ..Insertions::hidden_from_search() };
        }
        "/shows/{id}" => show(answers),
        // Pages of staff and operators.
        _ => return Insertions { data, ..Insertions::hidden_from_search() },
    };
    let Some(Facts { title, description, schema, content }) = facts else {
        return Insertions { data, ..Insertions::default() };
    };
    let (title, description) = (escape(&title), escape(&shortened(&description)));
    let schema = schema.to_string().replace('<', "\\u003c");
    let head = format!(
        "<meta name=\"description\" content=\"{description}\">\
         <meta property=\"og:type\" content=\"website\">\
         <meta property=\"og:site_name\" content=\"Marquee\">\
         <meta property=\"og:title\" content=\"{title}\">\
         <meta property=\"og:description\" content=\"{description}\">\
         <meta name=\"twitter:card\" content=\"summary\">\
         <script type=\"application/ld+json\">{schema}</script>"
    );
    Insertions { title: Some(format!("{title} – Marquee")), head, content, data }
}

/// The page `/`: shows, cinemas and films of the region. An answer that is missing leaves out its list.
fn programme(answers: &Answers) -> Facts {
    let shows: Vec<Show> = answers.get(0).map_or_else(Vec::new, |list: List<Show>| list.items);
    let cinemas: Vec<Cinema> = answers.get(1).map_or_else(Vec::new, |list: List<Cinema>| list.items);
    let films: Vec<Film> = answers.get(2).map_or_else(Vec::new, |list: List<Film>| list.items);
    let mut content = String::from("<h1>Films now showing</h1>");
    list(&mut content, films.iter().take(MAX_FILMS), film_line);
    if !shows.is_empty() {
        content.push_str("<h2>Next shows</h2>");
        list(&mut content, shows.iter().take(MAX_SHOWS), |show| show_line(show, true, true));
    }
    if !cinemas.is_empty() {
        content.push_str("<h2>Cinemas</h2>");
        list(&mut content, cinemas.iter().take(MAX_CINEMAS), |cinema| {
            format!("{}, {}", link("cinemas", &cinema.id, &cinema.name), escape(&cinema.address))
        });
    }
    let titles: Vec<&str> = films.iter().take(5).map(|film| film.title.as_str()).collect();
    let description = match titles.is_empty() {
        true => "Films now showing, and tickets for them.".to_owned(),
        false => format!("Tickets for {} and other films now showing.", titles.join(", ")),
    };
    let schema = json!({"@context": "https://schema.org", "@type": "WebSite", "name": "Marquee", "url": "/"});
    Facts { title: "Films now showing".into(), description, schema, content }
}

fn film(answers: &Answers) -> Option<Facts> {
    let film: Film = answers.get(0)?;
    let shows: Vec<Show> = answers.get(1).map_or_else(Vec::new, |list: List<Show>| list.items);
    let mut content = format!("<h1>{}</h1>", escape(&film.title));
    let facts = film.facts();
    if !facts.is_empty() {
        paragraph(&mut content, &facts);
    }
    if let Some(director) = &film.director {
        paragraph(&mut content, &format!("Directed by {director}"));
    }
    if !film.cast.is_empty() {
        paragraph(&mut content, &format!("With {}", film.cast.join(", ")));
    }
    if let Some(synopsis) = &film.synopsis {
        paragraph(&mut content, synopsis);
    }
    show_list(&mut content, &shows, false, true);
    let synopsis = film.synopsis.clone();
    let description = synopsis.unwrap_or_else(|| format!("Shows and tickets for {}. {facts}", film.title));
    let mut schema = film.schema();
    schema["@context"] = "https://schema.org".into();
    Some(Facts { title: film.title, description, schema, content })
}

fn cinema(answers: &Answers) -> Option<Facts> {
    let cinema: Cinema = answers.get(0)?;
    let shows: Vec<Show> = answers.get(1).map_or_else(Vec::new, |list: List<Show>| list.items);
    let mut content = format!("<h1>{}</h1>", escape(&cinema.name));
    paragraph(&mut content, &cinema.address);
    show_list(&mut content, &shows, true, false);
    let schema = json!({
        "@context": "https://schema.org",
        "@type": "MovieTheater",
        "name": cinema.name,
        "address": cinema.address,
        "url": format!("/cinemas/{}", cinema.id),
        "geo": {"@type": "GeoCoordinates", "latitude": cinema.latitude, "longitude": cinema.longitude},
    });
    let description = format!("Films, times and tickets at {}, {}.", cinema.name, cinema.address);
    Some(Facts { title: cinema.name, description, schema, content })
}

fn show(answers: &Answers) -> Option<Facts> {
    let show: Show = answers.get(0)?;
    let time = local_time(&show.starts_at_local);
    let is_canceled = show.status == "canceled";
    let mut content = format!("<h1>{}</h1>", link("films", &show.movie_id, &show.title));
    let place =
        format!("{}, {}", link("cinemas", &show.cinema_id, &show.cinema_name), escape(&show.hall_name));
    let _ = write!(content, "<p>{}<br>{place}</p>", time_element(&show.starts_at_local));
    for text in
        [Some(show.version()), show.note.clone()].into_iter().flatten().filter(|text| !text.is_empty())
    {
        paragraph(&mut content, &text);
    }
    let offered = show.prices.iter().filter(|price| show.terms.is_sold_online(&price.category));
    let prices = offered.map(|price| show.terms.with_fees(price.amount));
    let (lowest, highest) =
        (prices.clone().min_by_key(|money| money.amount), prices.max_by_key(|money| money.amount));
    if is_canceled {
        paragraph(&mut content, "This show is canceled.");
    } else if let Some(lowest) = lowest {
        let free = show.availability.free;
        paragraph(
            &mut content,
            &format!("Tickets from {} {}, {free} seats free", lowest.decimal(), lowest.currency),
        );
    }
    let mut schema = json!({
        "@context": "https://schema.org",
        "@type": "ScreeningEvent",
        "name": show.title,
        "url": format!("/shows/{}", show.id),
        "startDate": show.starts_at_local,
        "endDate": show.ends_at,
        "eventStatus": if is_canceled { "https://schema.org/EventCancelled" } else { "https://schema.org/EventScheduled" },
        "location": {
            "@type": "MovieTheater",
            "name": show.cinema_name,
            "url": format!("/cinemas/{}", show.cinema_id),
        },
        "workPresented": {"@type": "Movie", "name": show.title, "url": format!("/films/{}", show.movie_id)},
    });
    if let (Some(lowest), Some(highest)) = (lowest, highest) {
        let is_sold_out = show.availability.free == 0;
        schema["offers"] = json!({
            "@type": "AggregateOffer",
            "lowPrice": lowest.decimal(),
            "highPrice": highest.decimal(),
            "priceCurrency": lowest.currency,
            "availability": if is_sold_out { "https://schema.org/SoldOut" } else { "https://schema.org/InStock" },
        });
    }
    let title = format!("{}, {time}", show.title);
    let description =
        format!("{} at {}, {}: choose your seats and buy tickets.", show.title, show.cinema_name, time);
    Some(Facts { title, description, schema, content })
}

impl Film {
    /// Year, length, genre and rating, as far as they are known.
    fn facts(&self) -> String {
        let year = self.release_date.as_ref().and_then(|date| date.get(..4)).map(str::to_owned);
        let length = self.runtime_min.map(|minutes| format!("{minutes} min"));
        let facts = [year, length, self.genre.clone(), self.rating.clone()];
        facts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
    }

    fn schema(&self) -> Value {
        let mut schema = json!({"@type": "Movie", "name": self.title, "url": format!("/films/{}", self.id)});
        let person = |name: &String| json!({"@type": "Person", "name": name});
        let known = [
            ("datePublished", self.release_date.clone().map(Value::from)),
            ("duration", self.runtime_min.map(|minutes| format!("PT{minutes}M").into())),
            ("contentRating", self.rating.clone().map(Value::from)),
            ("genre", self.genre.clone().map(Value::from)),
            ("director", self.director.as_ref().map(person)),
            ("actor", (!self.cast.is_empty()).then(|| self.cast.iter().map(person).collect())),
            ("description", self.synopsis.clone().map(Value::from)),
        ];
        for (name, value) in known {
            if let Some(value) = value {
                schema[name] = value;
            }
        }
        schema
    }
}

fn film_line(film: &Film) -> String {
    let facts = film.facts();
    let separator = if facts.is_empty() { "" } else { ", " };
    format!("{}{separator}{}", link("films", &film.id, &film.title), escape(&facts))
}

fn show_list(content: &mut String, shows: &[Show], with_title: bool, with_cinema: bool) {
    content.push_str("<h2>Shows</h2>");
    if shows.is_empty() {
        paragraph(content, "There are no shows at the moment.");
    }
    list(content, shows.iter().take(MAX_SHOWS), |show| show_line(show, with_title, with_cinema));
}

fn show_line(show: &Show, with_title: bool, with_cinema: bool) -> String {
    let time = time_element(&show.starts_at_local);
    let mut line = format!("<a href=\"/shows/{}\">{time}</a>", escape(&show.id));
    for (text, is_wanted) in
        [(&show.title, with_title), (&show.cinema_name, with_cinema), (&show.hall_name, true)]
    {
        if is_wanted {
            line.push_str(", ");
            line.push_str(&escape(text));
        }
    }
    let version = show.version();
    if !version.is_empty() {
        let _ = write!(line, ", {}", escape(&version));
    }
    if show.status == "canceled" {
        line.push_str(" (canceled)");
    }
    line
}

fn list<T>(content: &mut String, items: impl Iterator<Item = T>, line: impl Fn(T) -> String) {
    let lines: String = items.map(|item| format!("<li>{}</li>", line(item))).collect();
    if !lines.is_empty() {
        let _ = write!(content, "<ul>{lines}</ul>");
    }
}

fn paragraph(content: &mut String, text: &str) {
    let _ = write!(content, "<p>{}</p>", escape(text));
}

fn link(folder: &str, id: &str, text: &str) -> String {
    format!("<a href=\"/{folder}/{}\">{}</a>", escape(id), escape(text))
}

fn time_element(starts_at_local: &str) -> String {
    format!("<time datetime=\"{}\">{}</time>", escape(starts_at_local), local_time(starts_at_local))
}

/// `2026-11-21T20:15:00+01:00` as `Sat 21 Nov 2026, 20:15`.
fn local_time(starts_at_local: &str) -> String {
    let time = starts_at_local.get(..16).and_then(|minutes| minutes.parse::<DateTime>().ok());
    time.map_or_else(String::new, |time| time.strftime("%a %-d %b %Y, %H:%M").to_string())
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

/// Escapes text for elements and quoted attributes.
fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\'' => escaped.push_str("&#39;"),
            character => escaped.push(character),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    fn show_json(status: &str) -> Value {
        json!({
            "id": "shw_1", "movie_id": "mov_1", "title": "Oz & <Co>", "cinema_id": "cin_1", "cinema_name": "Lichtburg",
            "hall_name": "Hall 1", "starts_at_local": "2026-11-21T20:15:00+01:00", "ends_at": "2026-11-21T21:00:00Z",
            "status": status, "availability": {"free": 12}, "more": 1,
            "prices": [{"amount": {"amount": 1450, "currency": "EUR"}}, {"amount": {"amount": 905, "currency": "EUR"}}],
        })
    }

    fn film_json() -> Value {
        json!({
            "id": "mov_1", "title": "Oz & <Co>", "release_date": "1939-08-25", "runtime_min": 103, "rating": null,
            "genre": "Musical", "cast": ["Judy \"J\" Garland"], "synopsis": "</script>".repeat(40),
        })
    }

    #[test]
    fn advertised_prices_include_the_fees_of_online_sales() {
        let euros = |amount| Money::new(amount, "EUR".parse().unwrap());
        let fee = |channel: &str| Fee { amount: euros(50), channels: vec![channel.to_owned()] };
        let terms = Terms { fees: vec![fee("online"), fee("counter")], categories: Vec::new() };
        assert_eq!([900, 0].map(|price| terms.with_fees(euros(price)).amount), [950, 0]);
    }

    #[test]
    fn prices_of_other_channels_are_not_advertised() {
        let mut json = show_json("scheduled");
        json["prices"][1]["category"] = json!("staff");
        json["terms"] = json!({"fees": [], "categories": [{"code": "staff", "channels": ["counter"]}]});
        let content = show(&Answers::of(&[("/v1/shows/shw_1", json)])).unwrap().content;
        assert!(content.contains("Tickets from 14.50 EUR"), "{content}");
    }

    #[test]
    fn a_show_states_time_place_and_price() {
        let page = insertions("/shows/{id}", &Answers::of(&[("/v1/shows/shw_1", show_json("scheduled"))]));
        assert_eq!(page.title.unwrap(), "Oz &amp; &lt;Co&gt;, Sat 21 Nov 2026, 20:15 – Marquee");
        assert!(
            page.content.contains("<a href=\"/films/mov_1\">Oz &amp; &lt;Co&gt;</a>"),
            "{}",
            page.content
        );
        assert!(page.content.contains("Tickets from 9.05 EUR, 12 seats free"), "{}", page.content);
        assert!(page.head.contains("\"lowPrice\":\"9.05\"") && page.head.contains("\"highPrice\":\"14.50\""));
        assert!(
            page.data
                .starts_with("<script type=\"application/json\" id=\"preloaded\">{\"/v1/shows/shw_1\":{")
        );
        let canceled = insertions("/shows/{id}", &Answers::of(&[("/v1/shows/shw_1", show_json("canceled"))]));
        assert!(canceled.content.contains("canceled") && canceled.head.contains("EventCancelled"));
    }

    #[test]
    fn a_show_states_its_version_unless_it_is_private() {
        let mut json = show_json("scheduled");
        (json["attributes"], json["note"]) = (json!(["imax", "<b>"]), json!("With a talk"));
        let page = insertions("/shows/{id}", &Answers::of(&[("/v1/shows/shw_1", json.clone())]));
        assert!(page.content.contains("<p>IMAX, &lt;b&gt;</p><p>With a talk</p>"), "{}", page.content);
        json["visibility"] = json!("private");
        let page = insertions("/shows/{id}", &Answers::of(&[("/v1/shows/shw_1", json)]));
        assert_eq!(Insertions { data: String::new(), ..page }, Insertions::hidden_from_search());
    }

    #[test]
    fn text_from_the_api_is_escaped() {
        let answers = [
            ("/v1/movies/mov_1", film_json()),
            ("/v1/shows?movie_id=mov_1&limit=200", json!({"items": [show_json("scheduled")]})),
        ];
        let page = insertions("/films/{id}", &Answers::of(&answers));
        for text in [&page.head, &page.content, &page.data] {
            assert!(!text.contains("<Co>") && !text.contains("</script><"), "{text}");
        }
        assert_eq!(page.head.matches("</script>").count(), 1, "{}", page.head);
        assert!(page.content.contains("1939 · 103 min · Musical"), "{}", page.content);
        assert!(page.content.contains("With Judy &quot;J&quot; Garland"), "{}", page.content);
    }

    #[test]
    fn missing_answers_leave_out_their_part() {
        let home = insertions("/", &Answers::default());
        assert!(home.content.contains("<h1>") && !home.content.contains("<ul>") && home.data.is_empty());
        assert_eq!(insertions("/films/{id}", &Answers::default()), Insertions::default());
        let answers = Answers::of(&[("/v1/movies/mov_1", json!({"unexpected": true}))]);
        let film = insertions("/films/{id}", &answers);
        assert!(film.title.is_none() && film.content.is_empty() && film.data.contains("unexpected"));
    }
}
