//! Writes to the catalogue, tested through the running service.

use std::time::{Duration, Instant};

use reqwest::Method;
use serde_json::{Value, json};

use crate::companies::{announce, grant, new_company};
use crate::support::{Answer, Service, start};

const REAL_FILE: &[u8] = include_bytes!("../../../data/movies.csv");

async fn import(s: &Service, token: &str, kind: &'static str, body: impl Into<reqwest::Body>) -> Answer {
    let request = s.request(Method::POST, "/v1/movies/import", Some(token));
    s.send(request.header("content-type", kind).body(body)).await
}

async fn import_with(s: &Service, token: &str, query: &str, file: &'static str) -> Answer {
    let request = s.request(Method::POST, &format!("/v1/movies/import?{query}"), Some(token));
    s.send(request.header("content-type", "application/octet-stream").body(file)).await
}

fn counts(report: &Answer) -> [u64; 5] {
    ["total", "created", "updated", "unchanged", "rejected"].map(|n| report.body[n].as_u64().unwrap())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repeated_imports_of_the_real_file_create_each_film_once() {
    let (postgres, s) = start().await;
    let root = s.token("root").await;
    let started = Instant::now();
    s.get("/v1/users", &root).await.expect(200);
    let read = started.elapsed();
    let started = Instant::now();
    let first = import(&s, &root, "text/csv", REAL_FILE).await.expect(200);
    let took = started.elapsed();
    assert_eq!(counts(&first), [3201, 3200, 0, 0, 1]);
    // On a busy machine, in the time of two hundred reads of the list of accounts.
    assert!(took < Duration::from_secs(2).max(200 * read), "{took:?}, one read {read:?}");
    let rows = first.body["rows"].as_array().unwrap();
    assert_eq!(rows.len(), 3201);
    let bad: Vec<&Value> = rows.iter().filter(|r| r["outcome"] == "rejected").collect();
    assert_eq!((&bad[0]["line"], &bad[0]["code"]), (&json!(3055), &json!("missing-title")));

    let again = import(&s, &root, "text/csv; charset=utf-8", REAL_FILE).await.expect(200);
    assert_eq!(counts(&again), [3201, 0, 0, 3200, 1]);
    assert_eq!(again.body["rows"][0]["movie_id"], rows[0]["movie_id"]);

    // Two concurrent imports of the same new films create no duplicates either.
    let more: String = std::iter::once("title,release_date\n".to_owned())
        .chain((0..900).map(|i| format!("Sequel {i},Jan 01 2001\n")))
        .collect();
    let (one, two) =
        tokio::join!(import(&s, &root, "text/csv", more.clone()), import(&s, &root, "text/csv", more));
    assert_eq!(counts(&one)[1] + counts(&two)[1], 900);
    let pool = migrations::pool(&postgres.url("global"), 1).unwrap();
    let db = pool.get().await.unwrap();
    let row = db
        .query_one("SELECT count(*), max(position), (SELECT position FROM feed_head) FROM movies", &[])
        .await
        .unwrap();
    assert_eq!(row.get::<_, i64>(0), 4100);
    assert_eq!(row.get::<_, i64>(1), row.get::<_, i64>(2));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_import_updates_known_films_and_keeps_values_that_it_lacks() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    let film =
        json!({"title": "The Fog", "release_date": "1980-02-01", "synopsis": "It comes.", "runtime_min": 89});
    let film = s.post("/v1/movies", &root, film).await.expect(201);
    let lines = "{\"title\": \"fog, The\", \"release_date\": \"Feb 01 1980\", \"director\": \"John Carpenter\"}\n\
                 not json\n\
                 {\"title\": \"The Fog\", \"release_date\": \"1980-02-01\"}\n";
    let report = import(&s, &root, "application/x-ndjson", lines).await.expect(200);
    assert_eq!(counts(&report), [3, 0, 1, 0, 2]);
    assert_eq!(report.body["rows"][0]["movie_id"], film.body["id"]);
    assert_eq!(report.body["rows"][2]["code"], "duplicate");
    let path = format!("/v1/movies/{}", film.text("id"));
    let now = s.patch(&path, &root, json!({})).await.expect(200);
    assert_eq!(now.body["director"], "John Carpenter");
    assert_eq!((&now.body["synopsis"], &now.body["runtime_min"]), (&json!("It comes."), &json!(89)));
    assert_eq!((&now.body["version"], &now.body["title"]), (&json!(2), &json!("The fog")));

    import(&s, &root, "text/csv", "budget\n1\n").await.problem(422, "invalid-request");
    import(&s, &root, "text/plain", "title\nX\n").await.problem(415, "unsupported-media-type");
    let large = format!("title\n{}\n", "x".repeat(2 * 1024 * 1024));
    assert_eq!(counts(&import(&s, &root, "text/csv", large).await.expect(200)), [1, 0, 0, 0, 1]);
    let huge = vec![b'x'; 64 * 1024 * 1024 + 1];
    import(&s, &root, "text/csv", huge).await.problem(413, "body-too-large");
}

/// The file that Excel saves in half of Europe: Windows-1252, semicolons, title lines, empty rows and columns.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_film_list_is_imported_as_excel_saves_it() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    let list = b"Neue Filme f\xfcr M\xe4rz;;;;\r\n;;;;\r\nTitle;Release Date;Runtime;;\r\n\
                 Die F\xe4lscher;15.03.2026;112 min;;\r\n;;;;\r\nAlien;03/04/2026;117;;\r\n";
    let report = import(&s, &root, "application/vnd.ms-excel", list.as_slice()).await.expect(200);
    assert_eq!(counts(&report), [2, 1, 0, 0, 1]);
    assert_eq!((report.text("encoding").as_str(), report.text("delimiter").as_str()), ("windows-1252", ";"));
    let rows = &report.body["rows"];
    assert_eq!((&rows[0]["title"], &rows[0]["line"]), (&json!("Die F\u{e4}lscher"), &json!(4)));
    assert_eq!((&rows[1]["code"], &rows[1]["line"]), (&json!("bad-date"), &json!(6)));
    let path = format!("/v1/movies/{}", rows[0]["movie_id"].as_str().unwrap());
    let film = s.patch(&path, &root, json!({})).await.expect(200);
    assert_eq!((&film.body["release_date"], &film.body["runtime_min"]), (&json!("2026-03-15"), &json!(112)));

    // The same list from another program is the same film.
    let utf_16: Vec<u8> = "\u{feff}title\trelease_date\nDie Fa\u{308}lscher\t2026-03-15\n"
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    assert_eq!(counts(&import(&s, &root, "text/csv", utf_16).await.expect(200)), [1, 0, 0, 1, 0]);
    // A date that has moved or is missing makes no second film; a remake does.
    let moved = "Film,Release\nDie Fälscher,2026-04-02\n";
    let preview = import_with(&s, &root, "dry_run=true", moved).await.expect(200);
    let change = json!([{"field": "release_date", "from": "2026-03-15", "to": "2026-04-02"}]);
    assert_eq!(
        (&preview.body["rows"][0]["changes"], &preview.body["rows"][0]["movie_id"]),
        (&change, &film.body["id"])
    );
    let other_length = "Film,Length\nDie Fälscher,60\n";
    for (query, file, expected) in [
        ("", moved, [1, 0, 1, 0, 0]),
        ("", "Film,Year,Length\nDie Fälscher,2026,112\nSum,,112\n", [2, 0, 0, 1, 0]),
        ("", "Film,Length\nDie Fälscher,113\n", [1, 0, 1, 0, 0]),
        ("", other_length, [1, 0, 0, 0, 1]),
        ("", "Film,Year\nDie Fälscher,1951\n", [1, 1, 0, 0, 0]),
        ("answers=same-film.2:new", other_length, [1, 1, 0, 0, 0]),
        ("", other_length, [1, 0, 0, 1, 0]),
    ] {
        assert_eq!(
            counts(&import_with(&s, &root, query, file).await.expect(200)),
            expected,
            "{query} {file}"
        );
    }
    for query in ["dry_run=perhaps", "country=D1", "size=1"] {
        import_with(&s, &root, query, moved).await.problem(422, "invalid-request");
    }
    let mac = b"title\nL\x8eon\n".as_slice();
    import(&s, &root, "text/csv", mac).await.problem(422, "unknown-encoding");
    let named = import(&s, &root, "text/csv; charset=macintosh", mac).await.expect(200);
    assert_eq!(named.body["rows"][0]["title"], "L\u{e9}on");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_film_is_created_changed_and_deleted() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    let new = json!({"title": " Following ", "release_date": "1999-04-04", "cast": ["Jeremy Theobald"]});
    let film = s.post("/v1/movies", &root, new.clone()).await.expect(201);
    assert_eq!(film.headers["location"], format!("/v1/movies/{}", film.text("id")).as_str());
    assert_eq!(
        film.body,
        json!({"id": film.text("id"), "title": "Following", "release_date": "1999-04-04", "runtime_min": null,
               "rating": null, "genre": null, "director": null, "distributor": null,
               "cast": ["Jeremy Theobald"], "synopsis": null, "version": 1})
    );
    s.post("/v1/movies", &root, new).await.problem(409, "movie-exists");
    for (bad, field) in [
        (json!({}), "title"),
        (json!({"title": ""}), "title"),
        (json!({"title": "X", "runtime_min": 0}), "runtime_min"),
        (json!({"title": "X", "runtime_min": 1e99}), "runtime_min"),
        (json!({"title": "X", "release_date": "1999-02-30"}), "release_date"),
        (json!({"title": "X", "release_date": "9999-12-31"}), "release_date"),
        (json!({"title": "X", "stars": 5}), "stars"),
        (json!({"title": "X\u{0}"}), "title"),
    ] {
        let problem = s.post("/v1/movies", &root, bad).await.problem(422, "invalid-request");
        assert_eq!(problem.body["errors"][0]["field"], field, "{}", problem.body);
    }

    let path = format!("/v1/movies/{}", film.text("id"));
    let patch = |tag: String, body: Value| {
        s.send(s.request(Method::PATCH, &path, Some(&root)).header("if-match", tag).json(&body))
    };
    let changed = patch(film.etag(), json!({"runtime_min": 69, "cast": null})).await.expect(200);
    assert_eq!((&changed.body["runtime_min"], &changed.body["cast"]), (&json!(69), &json!([])));
    patch(film.etag(), json!({"runtime_min": 70})).await.problem(412, "precondition-failed");
    assert_eq!(patch(changed.etag(), json!({"runtime_min": null})).await.expect(200).body["version"], 3);
    s.patch(&path, &root, json!({"title": null})).await.problem(422, "invalid-request");
    s.post("/v1/movies", &root, json!({"title": "Slam"})).await.expect(201);
    s.patch(&path, &root, json!({"title": "slam", "release_date": null})).await.problem(409, "movie-exists");

    s.delete(&path, &root).await.expect(204);
    s.delete(&path, &root).await.problem(404, "not-found");
    s.patch(&path, &root, json!({"genre": "Drama"})).await.problem(404, "not-found");
    s.delete("/v1/movies/mov_x", &root).await.problem(404, "not-found");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_program_that_cannot_answer_questions_means_an_age_by_a_whole_number() {
    let (_postgres, s) = start().await;
    let (root, file) = (s.token("root").await, "title,rating\nThe Long Lake,7\n");
    assert_eq!(counts(&import_with(&s, &root, "", file).await), [1, 0, 0, 0, 1]);
    assert_eq!(counts(&import(&s, &root, "text/csv", file).await), [1, 1, 0, 0, 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_company_keeps_films_of_its_own() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    let with_id = json!({"title": "Tin Sky", "runtime_min": 88, "external_ids": {"imdb": "https://www.imdb.com/title/tt0000042/"}});
    s.post("/v1/movies", &root, with_id.clone()).await.problem(409, "upgrade-not-finished");
    announce(&s, 3, &[]).await;
    let shared = s.post("/v1/movies", &root, with_id).await.expect(201);
    assert_eq!(shared.body["external_ids"], json!({"imdb": "tt0000042"}));
    let (ours, theirs) = (new_company(&s, &root).await, new_company(&s, &root).await);
    let mut tokens = Vec::new();
    for (name, role, company) in
        [("ann", "manager", &ours), ("bob", "manager", &theirs), ("cy_", "employee", &ours)]
    {
        let path = format!("/v1/users/{}/roles", s.sign_up(name).await);
        s.put(&path, &root, json!([grant(role, company)])).await.expect(200);
        tokens.push(s.token(name).await);
    }
    let [ann, bob, cashier] = tokens.as_slice() else { unreachable!() };

    let german = json!([{"country": "DE", "title": "Salzstraßen", "age_rating": {"label": "FSK 12", "min_age": 12, "accompanied_from": 6}}]);
    let new = json!({"title": "Salt Roads", "trailer_url": "https://example.org/t", "localized": german});
    let own = s.post("/v1/movies", ann, new.clone()).await.expect(201);
    assert_eq!((own.text("company_id"), &own.body["localized"]), (ours.clone(), &german));
    s.post("/v1/movies", ann, new.clone()).await.problem(409, "movie-exists");
    s.post("/v1/movies", bob, new.clone()).await.expect(201);
    s.post("/v1/movies", cashier, new).await.problem(403, "forbidden");
    s.post("/v1/movies", bob, json!({"title": "X", "company_id": ours})).await.problem(403, "forbidden");
    let path = |film: &Answer| format!("/v1/movies/{}", film.text("id"));
    for (film, token) in [(&own, bob), (&shared, ann)] {
        s.patch(&path(film), token, json!({"genre": "Drama"})).await.problem(403, "forbidden");
        s.delete(&path(film), token).await.problem(403, "forbidden");
    }
    let too_old =
        json!({"country": "DE", "age_rating": {"label": "12", "min_age": 12, "accompanied_from": 12}});
    for (bad, field) in [
        (json!({"trailer_url": "javascript:alert(1)"}), "trailer_url"),
        (json!({"external_ids": {"tmdb": "tt1"}}), "external_ids.tmdb"),
        (json!({"localized": [{"title": "Nowhere"}]}), "localized[0].country"),
        (json!({"localized": [too_old]}), "localized[0].age_rating.accompanied_from"),
    ] {
        let problem = s.patch(&path(&own), ann, bad).await.problem(422, "invalid-request");
        assert_eq!(problem.body["errors"][0]["field"], field, "{}", problem.body);
    }

    // An import changes the company's films, and copies a shared one only if it is asked to.
    let list = "Title,Runtime,IMDb ID\nSalt Roads,101,\nTin Sky,90,tt0000042\nNew Snow,70,\n";
    for (query, expected) in [
        ("dry_run=true", [3, 1, 1, 0, 1]),
        ("answers=shared-films:keep", [3, 1, 1, 1, 0]),
        ("answers=shared-films:copy", [3, 1, 0, 2, 0]),
        ("", [3, 0, 0, 3, 0]),
    ] {
        assert_eq!(counts(&import_with(&s, ann, query, list).await.expect(200)), expected, "{query}");
    }
    import_with(&s, bob, &format!("company_id={ours}"), list).await.problem(403, "forbidden");
    assert_eq!(s.patch(&path(&shared), &root, json!({})).await.expect(200).body["version"], 1);
    let renamed = import_with(&s, &root, "", "Title,IMDb ID\nLead Sky,tt0000042\n").await.expect(200);
    assert_eq!(renamed.body["questions"][0]["choices"][0]["id"], shared.body["id"]);
    s.delete(&path(&own), ann).await.expect(204);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn very_many_shared_films_of_one_title_are_told_apart_by_their_dates() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    let list = |last: i32| {
        (1900..last)
            .fold("title,release_date".to_owned(), |file, year| format!("{file}\nNewsreel,{year}-06-01"))
    };
    assert_eq!(counts(&import(&s, &root, "text/csv", list(2020)).await.expect(200)), [120, 120, 0, 0, 0]);
    assert_eq!(counts(&import(&s, &root, "text/csv", list(2021)).await.expect(200)), [121, 1, 0, 120, 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_film_with_a_year_in_its_stored_title_is_not_imported_twice() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    s.post("/v1/movies", &root, json!({"title": "Tin Sky (1998)"})).await.expect(201);
    let file = "title\nTin Sky (1998)\nSalt Roads (2001)\n";
    for expected in [[2, 1, 0, 1, 0], [2, 0, 0, 2, 0]] {
        let report = import(&s, &root, "text/csv", file).await.expect(200);
        assert_eq!((counts(&report), &report.body["rows"][1]["title"]), (expected, &json!("Salt Roads")));
    }
}
