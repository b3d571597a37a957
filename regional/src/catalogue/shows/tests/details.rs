//! The details of a show: its time in the hall, who sees it, and what it takes from its cinema and its film.

use common::catalogue::Movie;
use common::{MovieId, UserId};
use serde_json::{Value, json};

use super::corrections::House;
use crate::catalogue::movies::store;
use crate::testing::{Answer, wait_until};

impl House {
    /// Creates a show with these further fields.
    async fn plan(&self, minute: i64, fields: Value) -> Answer {
        let mut body = json!({"hall_id": self.hall, "movie_id": self.movie, "starts_at": self.after(minute),
            "prices": [{"seat_type": "standard", "category": "adult", "amount": 1_000}]});
        body.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        self.test.write("POST", "/v1/shows", body).await
    }

    async fn patch(&self, show: &Answer, body: Value) -> Answer {
        self.test.write("PATCH", &format!("/v1/shows/{}", show.id()), body).await
    }

    async fn add_film(&self, mut film: Value) -> MovieId {
        let id = MovieId::new();
        (film["id"], film["cast"], film["version"]) = (json!(id), json!([]), json!(1));
        let film: Movie = serde_json::from_value(film).unwrap();
        store::put(&self.test.app.pool.get().await.unwrap(), &film, false).await.unwrap();
        id
    }

    async fn send_as(&self, role: &str, method: &str, path: &str, body: Option<Value>) -> Answer {
        let token = format!("Bearer {}", self.test.token(UserId::new(), role, "eu"));
        self.test.send(method, path, &[("authorization", &token), ("idempotency-key", "1")], body).await
    }
}

#[track_caller]
fn assert_has(show: &Value, expected: &Value) {
    for (field, value) in expected.as_object().unwrap() {
        assert_eq!(&show[field], value, "{field} of {show}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn advertising_interval_and_cleaning_count_for_the_hall() {
    let house = House::open().await;
    let first = house.plan(0, json!({"advertising_min": 17, "interval_min": 10, "cleaning_min": 30})).await;
    assert_has(&first.body, &json!({"ends_at": house.after(130), "revision": 0}));
    assert_eq!(house.plan(159, json!({})).await.code(), "hall-busy");
    let second = house.plan(160, json!({})).await;
    assert_eq!(house.patch(&first, json!({"runtime_min": 104})).await.code(), "hall-busy");

    // A shorter show and a canceled one make room at once.
    let shorter = house.patch(&first, json!({"interval_min": 0, "if_revision": 0})).await;
    assert_has(&shorter.body, &json!({"ends_at": house.after(120), "revision": 1}));
    assert_eq!(house.patch(&second, json!({"starts_at": house.after(150)})).await.status, 200);
    let cancel = format!("/v1/shows/{}/cancel", second.id());
    assert_eq!(
        house.send_as("employee", "POST", &cancel, Some(json!({"reason": "too late"}))).await.status,
        200
    );

    // A refused change leaves no booking behind.
    let stale = house.patch(&first, json!({"cleaning_min": 240, "if_revision": 0})).await;
    assert_eq!((stale.code(), &stale.body["revision"]), ("show-changed", &json!(1)));
    assert_eq!(house.plan(150, json!({})).await.status, 201);

    let invalid = json!({"runtime_min": 0, "advertising_min": 121, "sale_ends_min": {"online": 2_000},
        "audio_language": "German", "attributes": ["3d", " "]});
    let fields =
        ["runtime_min", "advertising_min", "sale_ends_min.online", "audio_language", "attributes[1]"];
    assert_eq!(house.plan(900, invalid.clone()).await.fields(), fields);
    assert_eq!(house.patch(&first, invalid).await.fields(), fields);
}

#[tokio::test(flavor = "multi_thread")]
async fn drafts_and_private_shows_are_in_no_public_list() {
    let house = House::open().await;
    let draft = house.plan(0, json!({"visibility": "draft"})).await;
    let private = house.plan(200, json!({"visibility": "private"})).await;
    let of_staff = format!("/v1/cinemas/{}/shows", house.cinema);
    let listed_for = async |role| house.send_as(role, "GET", &of_staff, None).await;
    wait_until("the read models", async || listed_for("manager").await.column("id").len() == 2).await;
    assert_eq!(listed_for("employee").await.column("id"), [private.id()]);
    assert!(listed_for("customer").await.column("id").is_empty());
    let public_lists = async || {
        let film = house.test.get(&format!("/v1/movies/{}", house.movie)).await;
        let mut lengths = vec![film.body["coming_shows"].as_array().unwrap().len()];
        for path in ["/v1/shows", "/v1/movies?showing_in=eu"] {
            lengths.push(house.test.get(path).await.column("id").len());
        }
        lengths
    };
    assert_eq!(public_lists().await, [0; 3]);

    let [draft_path, private_path] = [&draft, &private].map(|show| format!("/v1/shows/{}", show.id()));
    assert_eq!(house.test.get(&draft_path).await.status, 404);
    assert_eq!(house.send_as("employee", "GET", &draft_path, None).await.status, 404);
    assert_eq!(house.send_as("manager", "GET", &draft_path, None).await.status, 200);
    assert_eq!(house.test.get(&private_path).await.status, 200);
    let reserve = async |role, show: &str| {
        house
            .send_as(role, "POST", &format!("{show}/reservations"), Some(json!({"seats": [{"seat": "A1"}]})))
            .await
    };
    assert_eq!(reserve("employee", &draft_path).await.code(), "not-on-sale");
    assert_eq!(reserve("customer", &private_path).await.status, 201);
    assert_eq!(house.patch(&private, json!({"visibility": "draft"})).await.code(), "wrong-state");

    house.patch(&draft, json!({"visibility": "public"})).await;
    wait_until("the published show", async || public_lists().await == [1; 3]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_show_has_the_film_of_its_country_and_the_defaults_of_its_cinema() {
    let house = House::open().await;
    let rating = json!({"label": "FSK 12", "min_age": 12, "accompanied_from": 6});
    let local = json!([{"country": "DE", "title": "Papiermonde", "age_rating": rating}]);
    let moons = house.add_film(json!({"title": "Paper Moons", "runtime_min": 95, "localized": local})).await;
    let unmeasured = house.add_film(json!({"title": "Sneak"})).await;
    let foreign = house.add_film(json!({"title": "Theirs", "company_id": common::CompanyId::new()})).await;
    assert_eq!(house.plan(0, json!({"movie_id": foreign})).await.fields(), ["movie_id"]);

    let show = house.plan(0, json!({"movie_id": unmeasured})).await;
    assert_has(&show.body, &json!({"runtime_min": 120, "advertising_min": 0, "cleaning_min": 20}));
    let replaced = house.patch(&show, json!({"movie_id": moons, "runtime_min": 99})).await;
    assert_has(&replaced.body, &json!({"title": "Paper Moons", "age_rating": null, "has_own_runtime": true}));
    assert_eq!(house.patch(&show, json!({"movie_id": unmeasured})).await.fields(), ["runtime_min"]);

    let defaults = json!({"advertising_min": 15, "online_sale_ends_min": 10, "audio_language": "de"});
    let cinema = json!({"country": "DE", "show_defaults": defaults});
    assert_eq!(house.test.write("PATCH", &format!("/v1/cinemas/{}", house.cinema), cinema).await.status, 200);
    let hall = json!({"name": "Lounge", "cleaning_min": 35});
    assert_eq!(house.test.write("PATCH", &format!("/v1/halls/{}", house.hall), hall).await.status, 200);
    let id = show.id().parse().unwrap();
    wait_until("the correction", async || {
        house.correct().await;
        house.read(id).await["title"] == "Papiermonde"
    })
    .await;
    let corrected = json!({"country": "DE", "hall_name": "Lounge", "age_rating": rating, "runtime_min": 99, "revision": 1});
    assert_has(&house.read(id).await, &corrected);
    assert_has(&house.patch(&show, json!({"runtime_min": null})).await.body, &json!({"runtime_min": 95}));

    let later = house.plan(300, json!({"movie_id": moons, "subtitle_language": "EN"})).await;
    let expected = json!({"title": "Papiermonde", "advertising_min": 15, "cleaning_min": 35,
        "sale_ends_min": {"online": 10}, "audio_language": "de", "subtitle_language": "en"});
    assert_has(&later.body, &expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn prices_follow_the_attributes_and_reservations_name_them() {
    let house = House::open().await;
    let prices = |amount: i64| json!([{"seat_type": "standard", "category": "adult", "amount": amount}]);
    let mut card = json!({"currency": "EUR", "terms": {}, "rules": [
        {"name": "Both", "attributes": ["3D", "IMAX"], "prices": prices(1_900)}, {"name": "Rest", "prices": prices(900)}]});
    let path = format!("/v1/cinemas/{}/price-card", house.cinema);
    let stored = house.test.write("PUT", &path, card.clone()).await;
    // A client that does not know attributes keeps them.
    card["rules"][0].as_object_mut().unwrap().remove("attributes");
    assert_eq!(house.test.write("PUT", &path, card).await.body, stored.body);

    let show = house
        .plan(0, json!({"prices": null, "format": "3d", "attributes": ["imax"], "note": "A\ntalk"}))
        .await;
    assert_eq!(
        (&show.body["format"], &show.body["prices"][0]["amount"]["amount"]),
        (&json!("3d"), &json!(1_900))
    );
    let reservations = format!("/v1/shows/{}/reservations", show.id());
    let held =
        house.send_as("customer", "POST", &reservations, Some(json!({"seats": [{"seat": "A1"}]}))).await;
    assert_has(&held.body["show"], &json!({"attributes": ["imax", "3d"], "note": "A talk"}));

    house.patch(&show, json!({"attributes": ["3d"]})).await;
    wait_until("the other price", async || {
        house.correct().await;
        house.read(show.id().parse().unwrap()).await["prices"][0]["amount"]["amount"] == 900
    })
    .await;
}
