use common::Money;
use serde_json::{Value, json};

use super::model::{Fee, Terms};
use super::{Answers, Insertions, Site};

fn insertions(address: &str, answers: &Answers) -> Insertions {
    let site = Site {
        brand: None,
        origin: "https://t.example".into(),
        now: "2026-11-20T12:00:00Z".parse().unwrap(),
    };
    super::insertions(address, answers, &site)
}

fn cinema_json() -> Value {
    json!({
        "id": "cin_1", "name": "Lichtburg", "address": "Ring 1, Essen", "latitude": 51.5, "longitude": 7.0,
        "country": "DE", "postal_address": {"street": "Ring 1", "city": "Essen"},
    })
}

fn show_page(show: Value) -> Insertions {
    let answers = [("/v1/shows/shw_1", show), ("cinema", cinema_json()), ("film", film_json())];
    insertions("/shows/{id}", &Answers::of(&answers))
}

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
        "poster_url": "/poster", "genre": "Musical", "cast": ["Judy \"J\" Garland"], "synopsis": "</script>".repeat(40),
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
    let content = show_page(json).content;
    assert!(content.contains("Tickets from 14.50 EUR"), "{content}");
}

#[test]
fn a_show_states_time_place_and_price() {
    let page = show_page(show_json("scheduled"));
    assert_eq!(page.title.unwrap(), "Oz & <Co>, Sat 21 Nov 2026, 20:15 – Marquee");
    assert!(
        page.content.contains("<a href=\"/films/oz-co-mov_1\">Oz &#38; &#60;Co&#62;</a>"),
        "{}",
        page.content
    );
    assert!(page.content.contains("Tickets from 9.05 EUR, 12 seats free"), "{}", page.content);
    assert!(page.head.contains("\"lowPrice\":\"9.05\"") && page.head.contains("\"highPrice\":\"14.50\""));
    assert!(
        page.data.starts_with("<script type=\"application/json\" id=\"preloaded\">{\"/v1/shows/shw_1\":{")
    );
    let canceled = show_page(show_json("canceled"));
    assert!(canceled.content.contains("canceled") && canceled.head.contains("EventCancelled"));
}

#[test]
fn a_show_states_its_version_unless_it_is_private() {
    let mut json = show_json("scheduled");
    (json["attributes"], json["note"]) = (json!(["imax", "<b>"]), json!("With a talk"));
    let page = show_page(json.clone());
    assert!(page.content.contains("<p>IMAX, &#60;b&#62;</p><p>With a talk</p>"), "{}", page.content);
    json["visibility"] = json!("private");
    let page = show_page(json);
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
    assert!(page.content.contains("With Judy &#34;J&#34; Garland"), "{}", page.content);
}

#[test]
fn the_last_free_seat_is_singular() {
    let mut json = show_json("scheduled");
    json["availability"]["free"] = json!(1);
    assert!(show_page(json).content.ends_with("<p>Tickets from 9.05 EUR, 1 seat free</p>"));
}

#[test]
fn the_home_page_lists_films_shows_and_cinemas() {
    let answers = [
        ("shows", json!({"items": [show_json("canceled")]})),
        ("cinemas", json!({"items": [cinema_json()]})),
    ];
    assert_eq!(
        insertions("/", &Answers::of(&answers)).content,
        "<h1>Films now showing</h1><ul><li><a href=\"/films/oz-co-mov_1\">Oz &#38; &#60;Co&#62;</a></li></ul>\
         <h2>Next shows</h2><ul><li><a href=\"/shows/oz-co-shw_1\"><time datetime=\"2026-11-21T20:15:00+01:00\">\
         Sat 21 Nov 2026, 20:15</time></a>, Oz &#38; &#60;Co&#62;, Lichtburg, Hall 1 (canceled)</li></ul>\
         <h2>Cinemas</h2><ul><li><a href=\"/cinemas/lichtburg-cin_1\">Lichtburg</a>, Ring 1, Essen</li></ul>"
    );
}

#[test]
fn a_cinema_without_shows_says_so() {
    let answers = Answers::of(&[("cinema", cinema_json()), ("shows", json!({"items": []}))]);
    assert_eq!(
        insertions("/cinemas/{id}", &answers).content,
        "<h1>Lichtburg</h1><p>Ring 1, Essen</p><h2>Next shows</h2><p>There are no shows at the moment.</p>"
    );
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

fn event_with(field: &str, value: Value) -> Value {
    let mut show = show_json("scheduled");
    show[field] = value;
    let head = show_page(show).head;
    serde_json::from_str(head.split("ld+json\">").nth(1).unwrap().trim_end_matches("</script>")).unwrap()
}

#[test]
fn an_event_has_its_address_picture_language_and_earlier_start() {
    let event = event_with("audio_language", json!("de"));
    assert_eq!(
        event["location"]["address"],
        json!({"@type": "PostalAddress", "streetAddress": "Ring 1", "addressLocality": "Essen", "addressCountry": "DE"})
    );
    assert_eq!([&event["image"], &event["inLanguage"]], ["https://t.example/poster", "de"]);
    assert_eq!(event["offers"]["url"], "https://t.example/shows/oz-co-shw_1");
    assert!(!event.to_string().contains("null"), "{event}");
    let moved = event_with("original_starts_at", json!("2026-11-21T17:00:00Z"));
    assert_eq!(moved["eventStatus"], "https://schema.org/EventRescheduled");
    assert_eq!(moved["previousStartDate"], "2026-11-21T17:00:00Z");
}

#[test]
fn tickets_are_in_stock_only_during_the_sale() {
    let offer = |field, value| event_with(field, value)["offers"].take();
    assert_eq!(
        offer("on_sale_at", json!("2026-11-20T12:00:00Z"))["availability"],
        "https://schema.org/InStock"
    );
    let early = offer("on_sale_at", json!("2026-11-20T12:00:01Z"));
    assert_eq!((early.get("availability"), &early["validFrom"]), (None, &json!("2026-11-20T12:00:01Z")));
    assert_eq!(offer("availability", json!({"free": 0}))["availability"], "https://schema.org/SoldOut");
    assert!(offer("sale_ends_min", json!({"online": -2880})).is_null());
    assert!(offer("status", json!("canceled")).is_null());
}

#[test]
fn the_home_page_stays_small_with_the_longest_names_and_says_what_it_omits() {
    let many = |item: Value, name: &str| {
        let items = (0..200).map(|number| {
            let mut item = item.clone();
            (item[name], item["movie_id"]) = (json!("映\"".repeat(150)), json!(format!("mov_{number}")));
            item
        });
        json!({"items": Vec::from_iter(items)})
    };
    let answers =
        [("shows", many(show_json("scheduled"), "title")), ("cinemas", many(cinema_json(), "name"))];
    let page = insertions("/", &Answers::of(&answers));
    assert!(page.head.len() + page.content.len() < 50_000);
    assert_eq!(page.content.matches("There are more.").count(), 3);
}
