//! Publications in one region with a real Postgres.

use common::authz::RoleGrant;
use common::catalogue::Movie;
use common::{CinemaId, HallId, MovieId, ShowId, UserId};
use engine::testing::owned_by;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use super::plan::{Context, Work};
use super::{Publication, bookings, publish};
use crate::catalogue::movies::store;
use crate::runtime::commands::CallerContext;
use crate::testing::{Answer, TestRegion, region, wait_until};

/// A cinema with two halls, and a film that occupies a hall for two hours.
struct House {
    test: TestRegion,
    cinema: CinemaId,
    halls: [HallId; 2],
    film: MovieId,
    manager: UserId,
    opens_at: Timestamp,
}

async fn new_cinema(test: &TestRegion) -> (CinemaId, [HallId; 2]) {
    let cinema = json!({"name": "Lichtburg", "address": "Main Street 1", "latitude": 52.5, "longitude": 13.4,
        "time_zone": "Europe/Berlin", "currency": "EUR"});
    let cinema: CinemaId = test.write("POST", "/v1/cinemas", cinema).await.id().parse().unwrap();
    let hall = async |name: &str| -> HallId {
        let hall = json!({"name": name, "grid": {"rows": 2, "seats": 4}});
        test.write("POST", &format!("/v1/cinemas/{cinema}/halls"), hall).await.id().parse().unwrap()
    };
    (cinema, [hall("Hall 1").await, hall("Hall 2").await])
}

async fn new_film(test: &TestRegion, runtime_min: Option<i32>) -> MovieId {
    let film = json!({"id": MovieId::new(), "title": "Paper Moons", "runtime_min": runtime_min, "cast": [], "version": 1});
    let film: Movie = serde_json::from_value(film).unwrap();
    store::put(&test.app.pool.get().await.unwrap(), &film, false).await.unwrap();
    film.id
}

impl House {
    async fn open() -> Self {
        let test = TestRegion::start(None).await;
        let ((cinema, halls), film) = (new_cinema(&test).await, new_film(&test, Some(100)).await);
        let now = Timestamp::from_second(common::clock::now().as_second()).unwrap();
        let opens_at = now + SignedDuration::from_hours(24);
        Self { test, cinema, halls, film, manager: UserId::new(), opens_at }
    }

    fn at(&self, hour: i64) -> Timestamp {
        self.opens_at + SignedDuration::from_hours(hour)
    }

    fn show(&self, hall: usize, hour: i64) -> Value {
        json!({"hall_id": self.halls[hall], "movie_id": self.film, "starts_at": self.at(hour),
               "prices": [{"seat_type": "standard", "category": "adult", "amount": 1000}]})
    }

    fn move_to(&self, id: ShowId, hall: Option<usize>, hour: i64) -> Value {
        json!({"id": id, "hall_id": hall.map(|hall| self.halls[hall]), "set": {"starts_at": self.at(hour)}})
    }

    async fn send(&self, query: &str, key: &str, body: &Value) -> Answer {
        // Of these roles only the second may cancel.
        let token = self.test.changed_token(self.manager, "manager", "eu", |claims| {
            claims.roles.push(RoleGrant::new("employee", Some(region("eu"))));
        });
        let token = format!("Bearer {token}");
        let path = format!("/v1/cinemas/{}/programme{query}", self.cinema);
        let headers = [("authorization", token.as_str()), ("idempotency-key", key)];
        // As a client does: on a busy machine, a step can run out of time.
        for _ in 0..20 {
            let answer = self.test.send("POST", &path, &headers, Some(body.clone())).await;
            if answer.status != 503 {
                return answer;
            }
        }
        panic!("the publication never had an outcome")
    }

    async fn publish(&self, key: &str, body: &Value) -> Value {
        let answer = self.send("", key, body).await;
        assert_eq!(answer.status, 200, "{}", answer.body);
        answer.body
    }

    /// Creates shows at these halls and hours.
    async fn create<const N: usize>(&self, places: [(usize, i64); N]) -> [ShowId; N] {
        let body = json!({"create": places.map(|(hall, hour)| self.show(hall, hour)).to_vec()});
        let created = self.publish("create", &body).await["created"].take();
        serde_json::from_value::<Vec<ShowId>>(created).unwrap().try_into().unwrap()
    }

    async fn read(&self, show: ShowId) -> Value {
        self.test.get(&format!("/v1/shows/{show}")).await.body
    }

    /// Show, hall and hour of the bookings from this hour on, by hall and time.
    async fn booked(&self, from: i64) -> Vec<(ShowId, usize, i64)> {
        let select = "SELECT show_id, hall_id, lower(during) FROM hall_bookings WHERE lower(during) >= $1";
        let rows = self.test.app.pool.get().await.unwrap().query(select, &[&self.at(from)]).await.unwrap();
        let booking = |row: &tokio_postgres::Row| {
            let hall = self.halls.iter().position(|hall| *hall == HallId(row.get(1))).unwrap();
            (ShowId(row.get(0)), hall, row.get::<_, Timestamp>(2).duration_since(self.opens_at).as_hours())
        };
        let mut booked: Vec<_> = rows.iter().map(booking).collect();
        booked.sort_by_key(|(_, hall, hour)| (*hall, *hour));
        booked
    }

    async fn assert_is_at(&self, (show, hall, hour): (ShowId, usize, i64)) {
        let show = self.read(show).await;
        assert_eq!((&show["hall_id"], &show["starts_at"]), (&json!(self.halls[hall]), &json!(self.at(hour))));
    }
}

fn first_created(outcome: &Value) -> ShowId {
    serde_json::from_value(outcome["created"][0].clone()).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn shows_swap_halls_move_in_a_chain_and_take_the_place_of_a_canceled_one() {
    let house = House::open().await;
    let [a, b, c, d, e] = house.create([(0, 0), (1, 0), (0, 2), (0, 4), (0, 6)]).await;
    let body = json!({
        "change": [
            house.move_to(a, Some(1), 0), house.move_to(b, Some(0), 0), house.move_to(c, None, 4), house.move_to(d, None, 6),
        ],
        "cancel": [{"id": e, "reason": "a private event"}],
        "create": [house.show(0, 2)],
    });
    let before = house.booked(0).await;
    assert_eq!(house.send("?dry_run=true", "week", &body).await.body["conflicts"], json!([]));
    assert_eq!(house.booked(0).await, before);

    let outcome = house.publish("week", &body).await;
    let expected = [(b, 0, 0), (first_created(&outcome), 0, 2), (c, 0, 4), (d, 0, 6), (a, 1, 0)];
    assert_eq!(house.booked(0).await, expected);
    for place in expected {
        house.assert_is_at(place).await;
    }
    assert_eq!(house.read(e).await["status"], "canceled");

    // A repetition does not undo what others have done since, even if only the read models know a show.
    let stop = CancellationToken::new();
    house.test.project(&stop);
    let later = json!({"change": [house.move_to(c, None, 10)], "cancel": [{"id": first_created(&outcome), "reason": "ill"}]});
    house.publish("later", &later).await;
    let listed = "SELECT FROM shows WHERE id = $1";
    let client = house.test.app.pool.get().await.unwrap();
    let created = first_created(&outcome).0;
    wait_until("the read model", async || client.query_opt(listed, &[&created]).await.unwrap().is_some())
        .await;
    drop(client);
    assert_eq!(house.publish("week", &body).await, outcome);
    assert_eq!(house.booked(0).await, [(b, 0, 0), (d, 0, 6), (c, 0, 10), (a, 1, 0)]);
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn all_conflicts_are_listed_and_nothing_is_published() {
    let mut house = House::open().await;
    let own = (house.cinema, house.halls);
    (house.cinema, house.halls) = new_cinema(&house.test).await;
    let (in_foreign_hall, foreign_halls) = (house.show(0, 20), house.halls);
    let [foreign] = house.create([(0, -10)]).await;
    (house.cinema, house.halls) = own;
    assert_ne!(house.halls, foreign_halls);

    let [a, b] = house.create([(0, 0), (0, 2)]).await;
    let seen = house.read(b).await["revision"].take();
    house.publish("colleague", &json!({"change": [{"id": b, "set": {"note": "With the director"}}]})).await;
    let mut without_length = house.show(1, 30);
    without_length["movie_id"] = json!(new_film(&house.test, None).await);
    let body = json!({
        "create": [house.show(1, 0), house.show(1, 1), house.show(0, 1), without_length, in_foreign_hall, house.show(1, -48)],
        "change": [{"id": b, "set": {"starts_at": house.at(8), "if_revision": seen}}],
        "cancel": [{"id": foreign, "reason": "not mine"}],
    });
    let dry = house.send("?dry_run=true", "week", &body).await.body;
    let brief = |it: &Value| {
        json!([
            it["list"],
            it["index"],
            it["code"],
            it["errors"][0]["field"],
            it["with_show"],
            it["with_entry"]["index"]
        ])
    };
    let conflicts: Vec<Value> = dry["conflicts"].as_array().unwrap().iter().map(brief).collect();
    let expected = [
        json!(["create", 1, "hall-busy", null, null, 0]),
        json!(["create", 2, "hall-busy", null, a, null]),
        json!(["create", 3, "invalid-request", "runtime_min", null, null]),
        json!(["create", 4, "invalid-request", "hall_id", null, null]),
        json!(["create", 5, "invalid-request", "starts_at", null, null]),
        json!(["change", 0, "show-changed", null, null, null]),
        json!(["cancel", 0, "not-found", null, null, null]),
    ];
    assert_eq!(conflicts, expected);
    let refused = house.send("", "week", &body).await;
    assert_eq!((refused.code(), &refused.body["publication"]), ("programme-conflicts", &dry));
    assert_eq!(house.booked(0).await, [(a, 0, 0), (b, 0, 2)]);

    let twice = json!({"change": [{"id": a}], "cancel": [{"id": a, "reason": " "}]});
    assert_eq!(house.send("", "twice", &twice).await.fields(), ["cancel[0].id", "cancel[0].reason"]);
    let cancel = json!({"cancel": [{"id": a, "reason": "ill"}]});
    let path = format!("/v1/cinemas/{}/programme", house.cinema);
    assert_eq!(house.test.write("POST", &path, cancel).await.status, 403);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_publication_that_stopped_after_any_step_takes_effect_once() {
    let house = House::open().await;
    let app = &house.test.app;
    for steps in 0..=5 {
        let day = 24 * steps;
        let [a, b, c] = house.create([(0, day), (0, day + 2), (0, day + 4)]).await;
        let revision = house.read(a).await["revision"].as_u64().unwrap();
        let change = |id: ShowId, hour: i64| json!({"id": id, "set": {"starts_at": house.at(hour), "if_revision": revision}});
        let body = json!({
            "change": [change(a, day + 2), change(b, day + 6)],
            "cancel": [{"id": c, "if_revision": revision, "reason": "a private event"}],
            "create": [house.show(0, day + 4), house.show(1, day)],
        });
        let publication: Publication = serde_json::from_value(body.clone()).unwrap();
        let caller: CallerContext = serde_json::from_value(json!({"by": house.manager})).unwrap();
        let context = Context::new(app, house.cinema, caller, "week", &publication).await.unwrap();
        let plan = context.plan(&publication).await.unwrap();
        assert_eq!(bookings::book(app, &plan.claims()).await.unwrap(), []);
        for job in plan.jobs.iter().take(usize::try_from(steps).unwrap()) {
            assert!(publish::carry_out(&context, job).await.unwrap().is_none());
        }
        let new: Vec<ShowId> = plan
            .jobs
            .iter()
            .filter(|job| matches!(job.work, Work::Create(_)))
            .map(|job| job.show())
            .collect();
        // This region has no registry to ask about them.
        for show in new.iter().filter(|show| app.view.journal((**show).into()).is_none()) {
            owned_by(&app.engine, *show, "eu", 1);
        }
        let intruder = house.send("", "intruder", &json!({"create": [house.show(0, day)]})).await;
        assert_eq!(intruder.code(), "programme-conflicts", "the first show may still be there");

        let (first, second) = tokio::join!(house.publish("week", &body), house.publish("week", &body));
        assert_eq!((&first["created"], &first), (&json!(new), &second), "after {steps} steps");
        for place in [(a, 0, day + 2), (new[0], 0, day + 4), (b, 0, day + 6), (new[1], 1, day)] {
            house.assert_is_at(place).await;
            assert!(house.booked(day).await.contains(&place), "after {steps} steps");
        }
        for show in [a, b, c] {
            assert_eq!(house.read(show).await["revision"], revision + 1, "after {steps} steps");
        }
    }
}
