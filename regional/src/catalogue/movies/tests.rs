use common::catalogue::Movie;
use common::{CinemaId, HallId, MovieId, RecordsId, ShowId};
use jiff::Timestamp;
use serde_json::json;

use super::*;
use crate::runtime::journals;
use crate::testing::{FakeGlobal, TestRegion, region};

fn film(title: &str, released: Option<&str>, genre: Option<&str>) -> Movie {
    Movie {
        id: MovieId::new(),
        title: title.into(),
        release_date: released.map(|date| date.parse().unwrap()),
        runtime_min: Some(100),
        rating: None,
        genre: genre.map(Into::into),
        director: Some("Someone".into()),
        distributor: None,
        cast: vec!["A".into(), "B".into()],
        synopsis: None,
        company_id: None,
        details: Default::default(),
        version: 3,
    }
}

async fn keep(region: &TestRegion, movie: &Movie) {
    store::put(&region.app.db().await.unwrap(), movie, false).await.unwrap();
}

async fn catalogue(region: &TestRegion) -> Vec<Movie> {
    let films = vec![
        film("The Godfather", Some("1972-03-24"), Some("Drama")),
        film("The Godfather: Part II", Some("1974-12-20"), Some("Drama")),
        film("Gods and Monsters", Some("1998-11-04"), None),
        film("Le fabuleux destin d'Amélie Poulain", Some("2001-04-25"), Some("Comedy")),
        film("Star Wars Ep. IV: A New Hope", Some("1977-05-25"), Some("Adventure")),
        film("Following", None, Some("Drama")),
        film("七人の侍", Some("1954-04-26"), Some("Action")),
    ];
    for film in &films {
        keep(region, film).await;
    }
    films
}

/// Creates a cinema in Berlin with one hall.
async fn house(region: &TestRegion) -> (CinemaId, HallId) {
    let cinema = json!({"name": "Lichtburg", "address": "Linden 1", "latitude": 52.5, "longitude": 13.4,
                        "time_zone": "Europe/Berlin", "currency": "EUR"});
    let cinema = region.write("POST", "/v1/cinemas", cinema).await.body["id"].as_str().unwrap().to_owned();
    let hall = json!({"name": "1", "grid": {"rows": 1, "seats": 1}});
    let hall = region.write("POST", &format!("/v1/cinemas/{cinema}/halls"), hall).await;
    (cinema.parse().unwrap(), hall.body["id"].as_str().unwrap().parse().unwrap())
}

async fn show(
    region: &TestRegion,
    movie: MovieId,
    (cinema, hall): (CinemaId, HallId),
    at: &str,
    status: &str,
) -> ShowId {
    let (id, at) = (ShowId::new(region.app.region()), at.parse::<Timestamp>().unwrap());
    let insert =
        "INSERT INTO shows (id, cinema_id, hall_id, movie_id, starts_at, ends_at, status, home, currency, view)
                  VALUES ($1, $2, $3, $4, $5, $5, $6, 'eu', 'EUR', '{}')";
    let client = region.app.db().await.unwrap();
    client.execute(insert, &[&id.0, &cinema.0, &hall.0, &movie.0, &at, &status]).await.unwrap();
    id
}

#[tokio::test]
async fn titles_are_found_in_spite_of_typos() {
    let region = TestRegion::start(None).await;
    catalogue(&region).await;
    for (q, first) in [
        ("the%20godfather", "The Godfather"),
        ("godfahter", "The Godfather"),
        ("teh%20godfater", "The Godfather"),
        ("amelie", "Le fabuleux destin d'Amélie Poulain"),
        ("AM%C3%89LIE", "Le fabuleux destin d'Amélie Poulain"),
        ("starwars", "Star Wars Ep. IV: A New Hope"),
        ("stra%20wars", "Star Wars Ep. IV: A New Hope"),
        ("folowing", "Following"),
        ("monster", "Gods and Monsters"),
        ("%E4%B8%83%E4%BA%BA", "七人の侍"),
    ] {
        let found = region.get(&format!("/v1/movies?q={q}")).await;
        assert_eq!(found.column("title").first(), Some(&first), "{q}");
    }
    for q in ["zzzzzz", "%25", "_", "%5C", "'"] {
        let found = region.get(&format!("/v1/movies?q={q}&genre=Drama")).await;
        assert_eq!((found.status.as_u16(), found.column("title").len()), (200, 0), "{q}");
    }
}

#[tokio::test]
async fn short_titles_are_found_with_any_two_neighbouring_letters_swapped() {
    let region = TestRegion::start(None).await;
    catalogue(&region).await;
    let wanted = [
        ("Memento", "memento"),
        ("Alien", "alien"),
        ("Jaws", "jaws"),
        ("The Truman Show", "truman"),
        ("Сталкер", "сталкер"),
        // Each is the other with two letters swapped. The title as it was typed must come first.
        ("Trial", "trial"),
        ("Trail", "trail"),
    ];
    for (title, _) in wanted {
        keep(&region, &film(title, None, None)).await;
    }
    let titles = async |q: &str| {
        let q: String = form_urlencoded::byte_serialize(q.as_bytes()).collect();
        let found = region.get(&format!("/v1/movies?q={q}")).await;
        found.column("title").into_iter().map(str::to_owned).collect::<Vec<_>>()
    };
    for (title, word) in wanted {
        assert_eq!(titles(word).await[0], title);
        let letters: Vec<char> = word.chars().collect();
        for second in 1..letters.len() {
            let mut typo = letters.clone();
            typo.swap(second - 1, second);
            let typo = String::from_iter(typo);
            let found = titles(&typo).await;
            assert!(found.iter().take(2).any(|found| found == title), "{typo}: {found:?}");
        }
    }
    // Swapped wildcards stay escaped, and three letters are too few to guess from.
    for q in ["j%sw", "ja_s%", "a\\%js", "ajw"] {
        assert_eq!(titles(q).await, [""; 0], "{q}");
    }
}

#[tokio::test]
async fn the_text_as_it_was_typed_ranks_first() {
    let region = TestRegion::start(None).await;
    // The first two have the same trigrams.
    for title in ["The Planet of the Apes", "Planet of the Apes", "On the Line", "Monsters vs. Aliens"] {
        keep(&region, &film(title, None, None)).await;
    }
    for (q, wanted) in [
        ("planet%20of%20the%20apes", ["Planet of the Apes", "The Planet of the Apes"]),
        ("lien", ["Monsters vs. Aliens", "On the Line"]),
    ] {
        assert_eq!(region.get(&format!("/v1/movies?q={q}")).await.column("title"), wanted, "{q}");
    }
}

#[tokio::test]
async fn filters_and_sort_orders_apply_across_pages() {
    let region = TestRegion::start(None).await;
    catalogue(&region).await;
    let titles = async |query: &str| {
        let (mut titles, mut cursor) = (Vec::new(), String::new());
        loop {
            let page = region.get(&format!("/v1/movies?limit=2{query}{cursor}")).await;
            assert_eq!(page.status, 200, "{}", page.body);
            titles.extend(page.column("title").into_iter().map(str::to_owned));
            match page.body["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => return titles,
            }
        }
    };
    let by_title = titles("").await;
    assert_eq!(by_title.len(), 7);
    assert_eq!(by_title[..3], ["Following", "Gods and Monsters", "Le fabuleux destin d'Amélie Poulain"]);
    let newest = titles("&sort=-release_date").await;
    assert_eq!(
        (newest[0].as_str(), newest[6].as_str()),
        ("Le fabuleux destin d'Amélie Poulain", "Following")
    );
    let oldest = titles("&sort=release_date").await;
    assert_eq!((oldest[0].as_str(), oldest[6].as_str()), ("七人の侍", "Following"));
    assert_eq!(
        titles("&genre=dRAMA&sort=title").await,
        ["Following", "The Godfather", "The Godfather: Part II"]
    );
    assert_eq!(titles("&year=1974").await, ["The Godfather: Part II"]);
    assert_eq!(titles("&q=god").await, ["The Godfather", "Gods and Monsters", "The Godfather: Part II"]);
    assert_eq!(titles("&q=god&sort=-release_date&year=1998").await, ["Gods and Monsters"]);
}

#[tokio::test]
async fn pagination_is_stable_while_films_are_added_and_removed() {
    let region = TestRegion::start(None).await;
    let films = catalogue(&region).await;
    let first = region.get("/v1/movies?limit=3").await;
    let cursor = first.body["next_cursor"].as_str().unwrap();
    keep(&region, &film("Aaa", None, None)).await;
    store::put(&region.app.db().await.unwrap(), &films[5], true).await.unwrap();
    let rest = region.get(&format!("/v1/movies?cursor={cursor}")).await;
    let wanted = ["Star Wars Ep. IV: A New Hope", "The Godfather", "The Godfather: Part II", "七人の侍"];
    assert_eq!(rest.column("title"), wanted);
}

#[tokio::test]
async fn invalid_searches_are_rejected() {
    let region = TestRegion::start(None).await;
    for (query, field) in [
        ("q=a%00b", "q"),
        ("year=99999", "year"),
        ("year=-5", "year"),
        ("year=x", "year"),
        ("sort=relevance", "sort"),
        ("sort=price", "sort"),
        ("showing_in=mars", "showing_in"),
        ("showing_in=cin_1", "showing_in"),
        ("genre=%00", "genre"),
        ("limit=0", "limit"),
        ("limit=201", "limit"),
        ("cursor=x", "cursor"),
        ("cursor=YQ", "cursor"),
        ("page=2", "page"),
    ] {
        let answer = region.get(&format!("/v1/movies?{query}")).await;
        assert_eq!((answer.status.as_u16(), answer.fields()), (422, vec![field]), "{query}");
    }
    // A cursor of another sort order.
    catalogue(&region).await;
    let page = region.get("/v1/movies?limit=1").await;
    let cursor = page.body["next_cursor"].as_str().unwrap();
    let mixed = region.get(&format!("/v1/movies?sort=release_date&cursor={cursor}")).await;
    assert_eq!(mixed.fields(), ["cursor"]);
}

#[tokio::test]
async fn films_list_upcoming_shows_and_are_filtered_by_them() {
    let test = TestRegion::start(None).await;
    let films = catalogue(&test).await;
    let house = house(&test).await;
    let later = show(&test, films[0].id, house, "2999-07-01T18:00:00Z", "scheduled").await;
    let sooner = show(&test, films[0].id, house, "2999-01-01T18:00:00Z", "scheduled").await;
    show(&test, films[0].id, house, "2999-02-01T18:00:00Z", "canceled").await;
    show(&test, films[1].id, house, "2001-01-01T18:00:00Z", "scheduled").await;
    show(&test, films[2].id, house, "2999-01-01T18:00:00Z", "canceled").await;

    let details = test.get(&format!("/v1/movies/{}", films[0].id)).await;
    assert_eq!(details.body["title"], "The Godfather");
    let shows = details.body["coming_shows"].as_array().unwrap();
    let ids: Vec<&str> = shows.iter().filter_map(|s| s["id"].as_str()).collect();
    assert_eq!(ids, [sooner.to_string(), later.to_string()]);
    assert_eq!(shows[0]["starts_at"], "2999-01-01T18:00:00Z");
    assert_eq!(shows[0]["starts_at_local"], "2999-01-01T19:00:00+01:00");
    assert_eq!(shows[1]["starts_at_local"], "2999-07-01T20:00:00+02:00");
    assert_eq!((&shows[0]["cinema_name"], &shows[0]["hall_name"]), (&json!("Lichtburg"), &json!("1")));

    for place in ["eu".to_owned(), house.0.to_string()] {
        let showing = test.get(&format!("/v1/movies?showing_in={place}")).await;
        assert_eq!(showing.column("title"), ["The Godfather"], "{place}");
    }
    let other = CinemaId::new(test.app.region());
    assert!(test.get(&format!("/v1/movies?showing_in={other}")).await.column("title").is_empty());
    for place in ["us".to_owned(), CinemaId::new(&region("us")).to_string()] {
        let elsewhere = test.get(&format!("/v1/movies?showing_in={place}")).await;
        assert_eq!((elsewhere.status.as_u16(), elsewhere.code()), (421, "not-owner"));
        assert_eq!(elsewhere.body["owner"], "us");
    }
}

#[tokio::test]
async fn a_client_with_the_current_response_gets_304() {
    let region = TestRegion::start(None).await;
    let films = catalogue(&region).await;
    for path in ["/v1/movies".to_owned(), format!("/v1/movies/{}", films[0].id)] {
        let first = region.get(&path).await;
        let again = region.get_if_none_match(&path, first.etag()).await;
        assert_eq!((again.status.as_u16(), again.etag()), (304, first.etag()), "{path}");
        let mut changed = films[0].clone();
        changed.version += 1;
        changed.rating = Some(format!("R {path}"));
        keep(&region, &changed).await;
        assert_eq!(region.get_if_none_match(&path, first.etag()).await.status, 200, "{path}");
    }
}

#[tokio::test]
async fn a_new_film_is_fetched_from_global_and_stored() {
    let global = FakeGlobal::start().await;
    let region = TestRegion::start(Some(&global)).await;
    let (new, gone) = (film("Brand New", None, None), film("Withdrawn", None, None));
    global.knows(new.clone().into_feed(false));
    global.knows(gone.clone().into_feed(true));
    assert_eq!(region.get(&format!("/v1/movies/{}", new.id)).await.body["title"], "Brand New");
    for id in [gone.id, MovieId::new()] {
        let answer = region.get(&format!("/v1/movies/{id}")).await;
        assert_eq!((answer.status.as_u16(), answer.code()), (404, "not-found"));
    }
    // The film is stored, so it is found while `global` is unavailable.
    drop(global);
    assert_eq!(find(&region.app, new.id).await.unwrap(), Some(new));
    assert_eq!(find(&region.app, gone.id).await.unwrap(), None);
}

#[tokio::test]
async fn an_unknown_film_is_not_reported_missing_while_global_is_down() {
    let region = TestRegion::start(None).await;
    let answer = region.get(&format!("/v1/movies/{}", MovieId::new())).await;
    assert_eq!((answer.status.as_u16(), answer.code()), (503, "catalogue-unavailable"));
    assert!(answer.headers.contains_key("retry-after"));
    assert_eq!(region.get("/v1/movies/cin_1").await.status, 404);
}

/// A request body with an image that begins with `start` and has this many bytes.
fn poster(start: &[u8], bytes: usize) -> serde_json::Value {
    let mut image = start.to_vec();
    image.resize(bytes, 0);
    json!({"image": data_encoding::BASE64.encode(&image)})
}

const JPEG: &[u8] = b"\xff\xd8\xff";

#[tokio::test]
async fn a_poster_is_set_replaced_and_deleted() {
    let region = TestRegion::start(None).await;
    let film = film("Following", None, None);
    keep(&region, &film).await;
    let details = format!("/v1/movies/{}", film.id);
    let path = format!("{details}/poster");
    let mut urls = Vec::new();
    for (start, media_type) in [
        (JPEG, "image/jpeg"),
        (b"\x89PNG\r\n\x1a\n".as_slice(), "image/png"),
        (b"RIFF1234WEBP".as_slice(), "image/webp"),
    ] {
        let stored = region.write("PUT", &path, poster(start, posters::MAX_BYTES)).await;
        let url = stored.body["poster_url"].as_str().unwrap().to_owned();
        assert_eq!(region.get(&url).await.headers["content-type"], media_type);
        assert_eq!(region.get(&details).await.body["poster_url"], url);
        assert_eq!(region.get("/v1/movies").await.column("poster_url"), [&url]);
        assert_eq!(region.get(&url.replace("/eu/", "/us/")).await.code(), "not-owner");
        urls.push(url);
    }
    assert_eq!(region.write("DELETE", &path, json!({})).await.status, 204);
    assert!(region.get(&details).await.body["poster_url"].is_null());
    for url in urls {
        assert_eq!(region.get(&url).await.status, 404);
    }
}

#[tokio::test]
async fn a_poster_needs_a_small_raster_image_and_a_manager_of_the_region() {
    let region = TestRegion::start(None).await;
    let film = film("Following", None, None);
    keep(&region, &film).await;
    let path = format!("/v1/movies/{}/poster", film.id);
    let too_large = poster(JPEG, posters::MAX_BYTES + 1);
    for body in [too_large, poster(b"<svg onload=", 99), poster(b"", 0), json!({"image": "?"})] {
        assert_eq!(region.write("PUT", &path, body).await.fields(), ["image"]);
    }
    let token = format!("Bearer {}", region.manager("us"));
    let foreign = region.send("PUT", &path, &[("authorization", &token)], Some(poster(JPEG, 99))).await;
    assert_eq!(foreign.status, 403);
    // Other companies show the poster too.
    let scoped = region.scoped_token(common::UserId::new(), "manager", common::CompanyId::FIRST, None);
    let scoped = format!("Bearer {scoped}");
    for (method, body) in [("PUT", Some(poster(JPEG, 99))), ("DELETE", None)] {
        assert_eq!(region.send(method, &path, &[("authorization", &scoped)], body).await.status, 403);
    }
    for (company, statuses) in
        [(common::CompanyId::FIRST, [200, 204]), (common::CompanyId::new(), [403, 403])]
    {
        let own = Movie { id: MovieId::new(), company_id: Some(company), ..film.clone() };
        keep(&region, &own).await;
        let path = format!("/v1/movies/{}/poster", own.id);
        for ((method, body), status) in
            [("PUT", Some(poster(JPEG, 99))), ("DELETE", None)].into_iter().zip(statuses)
        {
            assert_eq!(region.send(method, &path, &[("authorization", &scoped)], body).await.status, status);
        }
    }
}

#[tokio::test]
async fn films_are_found_by_their_local_titles_and_by_their_company() {
    let region = TestRegion::start(None).await;
    let (ours, theirs) = (common::CompanyId::FIRST, common::CompanyId::new());
    let details = json!({"localized": [{"language": "fr", "title": "Le Bac"}, {"country": "DE", "title": "Die Nachtfähre"}]});
    let shared = Movie { details: serde_json::from_value(details).unwrap(), ..film("The Ferry", None, None) };
    let own = Movie { company_id: Some(ours), ..film("Our Town", None, None) };
    for film in [&shared, &own, &Movie { company_id: Some(theirs), ..film("Their Town", None, None) }] {
        keep(&region, film).await;
    }
    let found = async |query: &str| region.get(&format!("/v1/movies?{query}")).await;
    assert_eq!(found("q=nachtfahre").await.column("title"), ["The Ferry"]);
    assert_eq!(found(&format!("company_id={ours}")).await.column("title"), ["Our Town", "The Ferry"]);
    assert_eq!(found(&format!("company_id={ours}&only_own=true")).await.column("title"), ["Our Town"]);
    assert_eq!(region.get("/v1/movies?only_own=true").await.fields(), ["only_own"]);
    let db = region.app.db().await.unwrap();
    assert_eq!(store::by_title(&db, ours, "DIE NACHTFÄHRE").await.unwrap(), [shared]);
    assert_eq!(store::by_title(&db, ours, "our town").await.unwrap(), [own]);
    for title in ["Their Town", "Nachtfähre"] {
        assert_eq!(store::by_title(&db, ours, title).await.unwrap(), []);
    }
}

#[tokio::test]
async fn earlier_posters_are_adopted_and_those_of_another_region_are_served_from_its_journal() {
    let test = TestRegion::start(None).await;
    let (app, [old, new]) = (&test.app, ["Old", "New"].map(|title| film(title, None, None)));
    keep(&test, &old).await;
    keep(&test, &new).await;
    let insert = "INSERT INTO posters VALUES ($1, sha256($2), 'image/jpeg', $2)";
    app.db().await.unwrap().execute(insert, &[&old.id.0, &JPEG]).await.unwrap();
    let [own, foreign] = ["eu", "us"].map(|name| RecordsId::posters(&region(name)));
    for _ in 0..2 {
        test.write("PUT", &format!("/v1/movies/{}/poster", new.id), poster(JPEG, 99)).await;
        assert_eq!(journals::catch_up(app, own).await.unwrap(), 2, "the adoption and one upload");
    }
    let urls = async |name: &str| posters::urls(app, &region(name), &[old.id, new.id]).await.unwrap();
    let before = urls("eu").await;
    app.db().await.unwrap().batch_execute("DELETE FROM posters").await.unwrap();
    journals::rewrite(app, own).await.unwrap();
    assert_eq!((urls("eu").await, before.len()), (before.clone(), 2));

    let store = async |after: u64, value: serde_json::Value| {
        let record = domain::records::Record { kind: "poster".into(), key: new.id.to_string(), value };
        journals::store(app, foreign, after, vec![record], Vec::new()).await.unwrap();
    };
    let image = &poster(JPEG, 7)["image"];
    store(0, json!({"movie_id": new.id, "media_type": "image/jpeg", "image": image})).await;
    let copy = urls("us").await.remove(&new.id).unwrap();
    assert!(copy.starts_with("/v1/regions/us/"), "{copy}");
    assert_eq!(test.get(&copy).await.headers["content-type"], "image/jpeg");
    assert_eq!(test.get(&copy.replace("/us/", "/eu/")).await.status, 404);
    store(1, serde_json::Value::Null).await;
    assert!(urls("us").await.is_empty());
    assert_eq!(urls("eu").await, before);
}

/// The region's database has the locale C.
#[tokio::test]
async fn the_case_of_a_genre_is_ignored_in_every_locale() {
    let (region, server) = (TestRegion::start(None).await, migrations::testing::TestPostgres::shared());
    let url = server.create_turkish("turkish").await;
    migrations::Schema::Regional.migrate(&url).await.unwrap();
    let turkish = migrations::pool(&url, 1).unwrap().get().await.unwrap();
    for genre in [Some("Драма"), Some("ДРАМА"), Some("Indie"), Some("Комедия"), None] {
        keep(&region, &film("A film", None, genre)).await;
        store::put(&turkish, &film("A film", None, genre), false).await.unwrap();
    }
    for (genre, films) in [("драма", 2), ("indie", 1), ("INDIE", 1), ("western", 0)] {
        let query: String = genre.bytes().map(|byte| format!("%{byte:02X}")).collect();
        let found = region.get(&format!("/v1/movies?genre={query}")).await;
        assert_eq!(found.body["items"].as_array().unwrap().len(), films, "{genre}");
        let spellings = store::spellings_of_genre(&turkish, &common::text::fold(genre)).await.unwrap();
        assert_eq!(spellings.len(), films, "{genre}");
    }
}
