//! The distributor's return by mail, with a fake of `global`.

use common::{MovieId, clock};
use jiff::SignedDuration;
use serde_json::{Value, json};

use crate::back_office::reports::returns::task::pass;
use crate::back_office::reports::tests::routes::Books;
use crate::testing::FakeGlobal;
use crate::testing::box_office::{BoxOffice, named};

/// Adds a film of this distributor with a show tomorrow, and sells these seats.
async fn show_of(books: &Books, title: &str, distributor: Option<&str>, seats: &[&str]) {
    let (app, film) = (&books.office.region.app, MovieId::new());
    let insert = r#"INSERT INTO movies (id, title, title_key, distributor, version, details)
                    VALUES ($1, $2, '', $3, 1, '{"external_ids": {"imdb": "tt0032138"}}')"#;
    app.db().await.unwrap().execute(insert, &[&film.0, &title, &distributor]).await.unwrap();
    let show = engine::testing::show_with(&app.engine, |facts| {
        (facts.cinema, facts.movie, facts.title) = (books.cinema, film, title.into());
    })
    .await;
    if !seats.is_empty() {
        let customer = books.office.sign_in("customer");
        let held = customer.send("POST", &format!("/v1/shows/{show}/reservations"), "1", named(seats)).await;
        assert_eq!(customer.pay("2", held.id(), "tok_ok").await.status, 201);
    }
    books.show_projected(show).await;
}

fn daily() -> Value {
    json!({"distributor": "lantern  films", "recipients": ["b@example.org", "a@example.org", "B@example.org"],
           "weekdays": [1, 2, 3, 4, 5, 6, 7]})
}

#[tokio::test(flavor = "multi_thread")]
async fn a_distributor_gets_its_own_films_once() {
    let global = FakeGlobal::start().await;
    let books = Books::of(BoxOffice::open_with(Some(&global)).await).await;
    let (region, app) = (&books.office.region, &books.office.region.app);
    show_of(&books, "Paper Moons", Some("Lantérn Films"), &["A1", "A2"]).await;
    show_of(&books, "Unseen", Some("Lantern Films"), &[]).await;
    show_of(&books, "Of another", Some("Lantern Films Two"), &["A1"]).await;
    show_of(&books, "Of nobody", None, &["A1"]).await;
    let report = format!("{}&distributor=Lantern+Films", books.report("distributor", 1));
    assert_eq!(
        books.rows(&report, "title admissions imdb_id").await,
        json!([["Paper Moons", 2, "tt0032138"]])
    );

    let path = format!("/v1/cinemas/{}/return-schedules", books.cinema);
    let created = region.write("POST", &path, daily()).await;
    assert_eq!(created.body["next"], json!({"from": books.today, "to": books.today}), "{}", created.body);
    let schedule = async || books.office.sign_in("accountant").get(&path).await.body["items"][0].clone();
    let in_hours = |hours| clock::now() + SignedDuration::from_hours(hours);
    // It is noon. Nothing is shown today.
    for (hours, next) in [(1, books.today), (24, books.today.tomorrow().unwrap())] {
        pass(app, in_hours(hours)).await.unwrap();
        assert_eq!((schedule().await["next"]["from"].clone(), global.returns().len()), (json!(next), 0));
    }

    // The region lacks the film of the box office's own show, which could be the distributor's.
    assert!(pass(app, in_hours(48)).await.is_err() && global.returns().is_empty());
    let feed = "INSERT INTO movies (id, title, title_key, version) SELECT movie_id, '', '', 1 FROM shows ON CONFLICT DO NOTHING";
    app.db().await.unwrap().execute(feed, &[]).await.unwrap();
    global.lose_next_return_reply();
    assert!(pass(app, in_hours(48)).await.is_err());
    for _ in 0..2 {
        pass(app, in_hours(48)).await.unwrap();
    }
    let [lost, sent] = global.returns().try_into().unwrap();
    assert_eq!(lost, sent, "a repetition has the ids of the first attempt");
    let to: Vec<_> = sent.recipients.iter().map(|recipient| recipient.address.as_str()).collect();
    assert_eq!(to, ["a@example.org", "b@example.org"]);
    let films: Vec<_> =
        sent.films.iter().map(|f| (f.title.as_str(), f.admissions, f.gross.as_str())).collect();
    assert_eq!(films, [("Paper Moons", 2, "20.00 EUR"), ("Unseen", 0, "0.00 EUR")]);
    assert_eq!(sent.films[0].external_ids, ["IMDb tt0032138"]);
    assert!(sent.file.lines().count() == 3 && sent.file.contains("tt0032138") && !sent.file.contains("Of "));
    let days = json!({"from": sent.from, "to": sent.to});
    assert_eq!((&schedule().await["last_sent"], &schedule().await["version"]), (&days, &json!(1)));

    let (manager, send) = (books.office.sign_in("manager"), format!("{path}/{}/send", created.id()));
    for key in ["1", "1", "2"] {
        assert_eq!(manager.send("POST", &send, key, days.clone()).await.body, json!({"films": 2}));
    }
    let ids: Vec<_> = global.returns().iter().map(|mail| mail.recipients[0].mail_id.clone()).collect();
    assert!(ids[1] != ids[2] && ids[2] == ids[3] && ids[3] != ids[4], "{ids:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_schedule_is_checked_and_belongs_to_its_cinema() {
    let books = Books::open(Value::Null).await;
    let (region, path) = (&books.office.region, format!("/v1/cinemas/{}/return-schedules", books.cinema));
    let bad =
        json!({"distributor": " ", "recipients": ["a@example.org", "b"], "weekdays": [8], "language": "?"});
    assert_eq!(
        region.write("POST", &path, bad).await.fields(),
        ["distributor", "recipients[1]", "weekdays", "language"]
    );
    // A director may change the cinema, but not read its reports.
    assert_eq!(books.office.sign_in("director").send("POST", &path, "1", daily()).await.code(), "forbidden");

    let created = region.write("POST", &path, daily()).await;
    let (own, mut weekly) = (format!("{path}/{}", created.id()), daily());
    weekly["weekdays"] = json!([4]);
    let changed = region.write_if_match("PUT", &own, Some(created.etag()), weekly).await;
    assert_eq!((&changed.body["version"], &changed.body["next"]["from"]), (&json!(2), &json!(books.today)));
    assert_eq!(region.write_if_match("PUT", &own, Some(created.etag()), daily()).await.status, 412);
    let long = json!({"from": "2026-01-01", "to": "2026-02-01"});
    assert_eq!(region.write("POST", &format!("{own}/send"), long).await.fields(), ["to"]);

    let other = json!({"name": "Rex", "address": "Paris", "latitude": 0, "longitude": 0, "time_zone": "UTC", "currency": "EUR"});
    let other = region.write("POST", "/v1/cinemas", other).await;
    let foreign = format!("/v1/cinemas/{}/return-schedules/{}", other.id(), created.id());
    for (method, path, status) in
        [("PUT", &foreign, 404), ("DELETE", &foreign, 404), ("DELETE", &own, 204), ("PUT", &own, 404)]
    {
        assert_eq!(region.write(method, path, daily()).await.status, status, "{method} {path}");
    }
}
