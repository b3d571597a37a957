//! Corrections of a cinema, of a film and of the terms of sale reach the shows that are on sale.

use common::catalogue::Movie;
use common::{CinemaId, HallId, MovieId, ReservationId, ShowId, UserId};
use domain::{CommandRequest, Event, Method, SalesCommand, StartPayment};
use engine::testing::{new_show, owned_by, reserve_seat};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::catalogue::movies::store;
use crate::catalogue::shows::{Corrector, Occupancy, booking, booking_recovery};
use crate::testing::box_office::BoxOffice;
use crate::testing::{TestRegion, wait_until};

/// A cinema with one hall, and a film.
pub(super) struct House {
    pub(super) test: TestRegion,
    pub(super) cinema: CinemaId,
    pub(super) hall: HallId,
    pub(super) movie: MovieId,
    /// The start of the first show: tomorrow, at a whole second, as the API returns times.
    opens_at: Timestamp,
    stop: CancellationToken,
}

impl House {
    pub(super) async fn open() -> Self {
        let test = TestRegion::start(None).await;
        let cinema = json!({"name": "Lichtburg", "address": "Main Street 1", "latitude": 52.5, "longitude": 13.4,
            "time_zone": "Europe/Berlin", "currency": "EUR"});
        let cinema = test.write("POST", "/v1/cinemas", cinema).await;
        let hall = json!({"name": "Hall 1", "grid": {"rows": 2, "seats": 4}});
        let hall = test.write("POST", &format!("/v1/cinemas/{}/halls", cinema.id()), hall).await;
        let (cinema, hall) = (cinema.id().parse().unwrap(), hall.id().parse().unwrap());
        let stop = CancellationToken::new();
        test.project(&stop);
        let now = Timestamp::from_second(common::clock::now().as_second()).unwrap();
        let opens_at = now + SignedDuration::from_hours(24);
        let house = Self { test, cinema, hall, movie: MovieId::new(), opens_at, stop };
        house.film("The Wizard of Oz", 103, 1).await;
        house
    }

    pub(super) fn after(&self, minutes: i64) -> Timestamp {
        self.opens_at + SignedDuration::from_mins(minutes)
    }

    /// Delivers a version of the film, as the feed would.
    async fn film(&self, title: &str, runtime_min: i32, version: i64) {
        let film = json!({"id": self.movie, "title": title, "runtime_min": runtime_min, "cast": [],
            "version": version});
        let film: Movie = serde_json::from_value(film).unwrap();
        store::put(&self.test.app.pool.get().await.unwrap(), &film, false).await.unwrap();
    }

    pub(super) async fn show(&self, starts_at: Timestamp) -> ShowId {
        let (id, mut group) = new_show();
        let Event::Created(facts) = &mut group.events[0] else { panic!("no creation") };
        (facts.cinema, facts.hall, facts.movie, facts.starts_at) =
            (self.cinema, self.hall, self.movie, starts_at);
        booking::book(&self.test.app, id, Occupancy::of_new(facts)).await.unwrap();
        owned_by(&self.test.app.engine, id, "eu", 1);
        self.test.app.engine.leaders.create(id, group).await.unwrap();
        id
    }

    /// Sells a ticket.
    async fn sell(&self, show: ShowId) {
        let leaders = &self.test.app.engine.leaders;
        let (handle, _) = leaders.execute(show, reserve_seat(show, "A3", None)).await.unwrap();
        let reservation: ReservationId = handle.read(|show| show.sales.reservations.keys().next().unwrap());
        let id = common::PaymentId::new(show, common::clock::now(), 7);
        let pay = StartPayment { id, reservation, method: Method::Cash, token: None, limit: None, chance: 8 };
        let command = SalesCommand::StartPayment(pay);
        let request = CommandRequest::new(command);
        leaders.execute(reservation.journal(), request).await.unwrap();
    }

    /// Corrects all shows, and waits until the read models follow.
    pub(super) async fn correct(&self) {
        let corrector = Corrector::new(self.test.app.clone());
        for _ in 0..2 {
            corrector.pass().await.unwrap();
            wait_until("the read models", async || !self.test.app.projection_queue.is_behind()).await;
        }
    }

    pub(super) async fn read(&self, show: ShowId) -> Value {
        self.test.get(&format!("/v1/shows/{show}")).await.body
    }

    async fn conflicts(&self) -> Vec<Value> {
        let path = format!("/v1/cinemas/{}/conflicts", self.cinema);
        let token = format!("Bearer {}", self.test.manager("eu"));
        let answer = self.test.send("GET", &path, &[("authorization", &token)], None).await;
        assert_eq!(answer.status, 200, "{}", answer.body);
        answer.body["conflicts"].as_array().unwrap().clone()
    }
}

impl Drop for House {
    fn drop(&mut self) {
        self.stop.cancel();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn lost_bookings_follow_from_the_shows_even_if_these_overlap() {
    let house = House::open().await;
    let app = &house.test.app;
    let (first, second) = (house.show(house.after(0)).await, house.show(house.after(130)).await);
    house.film("The Wizard of Oz", 150, 2).await;
    wait_until("the longer film", async || {
        house.correct().await;
        house.conflicts().await.len() == 1
    })
    .await;
    // As in a backup from before the second show was planned and the first one was rescheduled.
    let client = app.pool.get().await.unwrap();
    client.execute("DELETE FROM hall_bookings", &[]).await.unwrap();
    booking::book(app, first, super::two_hours(house.hall, house.after(600))).await.unwrap();

    booking_recovery::rebuild(app, 1).await.unwrap();
    let book = async |minute: i64| {
        let wanted =
            Occupancy { hall: house.hall, from: house.after(minute), until: house.after(minute + 1) };
        booking::book(app, ShowId::new(app.region()), wanted).await.map_err(|problem| problem.code)
    };
    assert_eq!(book(10).await, Err("hall-busy"), "{first}");
    assert_eq!(book(250).await, Err("hall-busy"), "{second}");
    assert_eq!(book(600).await, Ok(()));
}

#[tokio::test(flavor = "multi_thread")]
async fn coming_shows_follow_their_cinema_and_film_and_ticket_holders_get_a_notice() {
    let house = House::open().await;
    let show = house.show(house.opens_at).await;
    house.sell(show).await;
    house.correct().await;
    let before = house.read(show).await;
    assert_eq!((&before["time_zone"], &before["runtime_min"]), (&json!("Europe/Berlin"), &json!(103)));

    let path = format!("/v1/cinemas/{}", house.cinema);
    let corrected = json!({"name": "Lichtburg am Park", "time_zone": "Europe/London", "currency": "GBP"});
    assert_eq!(house.test.write("PATCH", &path, corrected).await.status, 200);
    house.film("The Wizard of Oz (restored)", 110, 2).await;
    house.correct().await;
    let now = house.read(show).await;
    for (field, value) in [
        ("cinema_name", json!("Lichtburg am Park")),
        ("time_zone", json!("Europe/London")),
        ("title", json!("The Wizard of Oz (restored)")),
        ("runtime_min", json!(110)),
        ("starts_at", before["starts_at"].clone()),
        ("ends_at", json!(house.after(110))),
        ("prices", before["prices"].clone()),
    ] {
        assert_eq!(now[field], value, "{field}");
    }
    let listed = house.test.get(&format!("/v1/shows?cinema_id={}", house.cinema)).await;
    assert_eq!(listed.body["items"][0]["starts_at_local"], now["starts_at_local"]);
    assert_ne!(now["starts_at_local"], before["starts_at_local"]);

    let notices = "SELECT starts_at, was_starts_at FROM notice_outbox WHERE kind = 'show_rescheduled'";
    let client = house.test.app.pool.get().await.unwrap();
    let rows = client.query(notices, &[]).await.unwrap();
    let [notice] = &rows[..] else { panic!("{} notices", rows.len()) };
    let times = (json!(notice.get::<_, &str>(0)), json!(notice.get::<_, &str>(1)));
    assert_eq!((&times.0, &times.1), (&now["starts_at_local"], &before["starts_at_local"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn shows_that_no_longer_fit_their_hall_are_listed_until_one_is_rescheduled() {
    let house = House::open().await;
    let first = house.show(house.opens_at).await;
    let second = house.show(house.after(125)).await;
    house.correct().await;
    assert_eq!(house.conflicts().await, Vec::<Value>::new());
    house.film("The Wizard of Oz", 130, 2).await;
    house.correct().await;
    let conflicts = house.conflicts().await;
    let [conflict] = &conflicts[..] else { panic!("{conflicts:?}") };
    assert_eq!((&conflict["first"]["id"], &conflict["second"]["id"]), (&json!(first), &json!(second)));
    assert_eq!((&conflict["hall_name"], &conflict["overlap_min"]), (&json!("Hall 1"), &json!(25)));

    // The hall is booked for the longer film as soon as the other show has made room.
    let third = ShowId::new(house.test.app.region());
    let path = format!("/v1/shows/{second}");
    let moved = house.test.write("PATCH", &path, json!({"starts_at": house.after(600)})).await;
    assert_eq!(moved.status, 200, "{}", moved.body);
    house.correct().await;
    assert_eq!(house.conflicts().await, Vec::<Value>::new());
    let end = house.after(150);
    let minute = SignedDuration::from_mins(1);
    let book =
        async |at: Timestamp| booking::book(&house.test.app, third, super::two_hours(house.hall, at)).await;
    assert_eq!(book(end - minute).await.unwrap_err().code, "hall-busy");
    book(end).await.unwrap();

    let path = format!("/v1/cinemas/{}/conflicts", house.cinema);
    let customer = format!("Bearer {}", house.test.token(UserId::new(), "customer", "eu"));
    assert_eq!(house.test.send("GET", &path, &[("authorization", &customer)], None).await.status, 403);
}

#[tokio::test(flavor = "multi_thread")]
async fn prices_and_seat_limit_change_for_later_reservations() {
    let office = BoxOffice::open().await;
    let (ann, bob, manager) =
        (office.sign_in("customer"), office.sign_in("customer"), office.sign_in("manager"));
    let held = ann.reserve("1", &["A1", "A2"]).await;
    let path = format!("/v1/shows/{}", office.show);
    let price = |amount: Value| json!([{"seat_type": "standard", "category": "adult", "amount": amount}]);
    for (body, field) in [
        (json!({"prices": []}), "prices"),
        (json!({"prices": [{"seat_type": "premium", "category": "adult", "amount": 1}]}), "prices"),
        (json!({"prices": price(json!({"amount": 1, "currency": "USD"}))}), "prices[0].currency"),
        (json!({"max_seats_per_customer": 0}), "max_seats_per_customer"),
    ] {
        let refused = manager.send("PATCH", &path, "", body.clone()).await;
        assert_eq!((refused.status.as_u16(), refused.fields()), (422, vec![field]), "{body}");
    }
    let body = json!({"prices": price(json!(1_200)), "max_seats_per_customer": 1});
    assert_eq!(ann.send("PATCH", &path, "", body.clone()).await.status, 403);
    let changed = manager.send("PATCH", &path, "", body).await;
    assert_eq!((changed.status.as_u16(), &changed.body["max_seats_per_customer"]), (200, &json!(1)));
    assert_eq!(changed.body["prices"][0]["amount"], json!({"amount": 1_200, "currency": "EUR"}));
    let seats = bob.get(&format!("{path}/seats")).await;
    assert_eq!(seats.body["seats"][0]["prices"][0]["amount"]["amount"], 1_200);

    let total = async |path: String| ann.get(&path).await.body["total"]["amount"].clone();
    assert_eq!(total(format!("/v1/reservations/{}", held.id())).await, 2_000);
    assert_eq!(ann.pay("2", held.id(), "tok_ok").await.status, 201);
    assert_eq!(office.provider.totals(), (2_000, 0));
    assert_eq!(bob.reserve("3", &["A3"]).await.body["total"]["amount"], 1_200);
    assert_eq!(bob.reserve("4", &["A4"]).await.code(), "seat-limit");
}
