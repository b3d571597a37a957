//! Free seating and moves in one region with a real Postgres.

use common::catalogue::Movie;
use common::{HallId, MovieId, ShowId};
use domain::Show;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use super::{HallRequest, prepare_move};
use crate::catalogue::movies::store;
use crate::catalogue::shows::{self, ShowPatch, book_hall};
use crate::runtime::commands::{CallerContext, send_to_show};
use crate::testing::box_office::BoxOffice;
use crate::testing::{Answer, wait_until};

/// A show in the first of three halls: of eight seats, of three, and one with free seating.
struct House {
    office: BoxOffice,
    halls: [HallId; 3],
    new_show: Value,
}

impl House {
    async fn open() -> Self {
        let mut office = BoxOffice::open().await;
        let test = &office.region;
        let cinema = json!({"name": "Lichtburg", "address": "Main Street 1", "latitude": 52.5, "longitude": 13.4,
            "time_zone": "Europe/Berlin", "currency": "EUR"});
        let path = format!("/v1/cinemas/{}/halls", test.write("POST", "/v1/cinemas", cinema).await.id());
        let hall =
            async |hall: Value| -> HallId { test.write("POST", &path, hall).await.id().parse().unwrap() };
        let seats =
            json!([{"number": 1, "type": "accessible"}, {"number": 2, "type": "premium"}, {"number": 3}]);
        let halls = [
            hall(json!({"name": "Large", "grid": {"rows": 2, "seats": 4}})).await,
            hall(json!({"name": "Small", "grid": {"rows": 1, "seats": 3}, "cleaning_min": 5})).await,
            hall(json!({"name": "Loft", "rows": [{"row": "A", "seats": seats}], "free_seating": true})).await,
        ];
        let film = json!({"id": MovieId::new(), "title": "Paper Moons", "runtime_min": 100, "cast": [], "version": 1});
        let film: Movie = serde_json::from_value(film).unwrap();
        store::put(&test.app.pool.get().await.unwrap(), &film, false).await.unwrap();
        let now = Timestamp::from_second(common::clock::now().as_second()).unwrap();
        let new_show = json!({"hall_id": halls[0], "movie_id": film.id, "starts_at": now + SignedDuration::from_hours(24),
            "prices": [{"seat_type": "standard", "category": "adult", "amount": 1000}]});
        office.show = test.write("POST", "/v1/shows", new_show.clone()).await.id().parse().unwrap();
        Self { office, halls, new_show }
    }

    async fn add_show(&self, hall: usize) -> Answer {
        let mut body = self.new_show.clone();
        body["hall_id"] = json!(self.halls[hall]);
        self.office.region.write("POST", "/v1/shows", body).await
    }

    fn path(&self, rest: &str) -> String {
        format!("/v1/shows/{}{rest}", self.office.show)
    }

    async fn booked_halls(&self, show: ShowId) -> Vec<HallId> {
        let db = self.office.region.app.pool.get().await.unwrap();
        let rows =
            db.query("SELECT hall_id FROM hall_bookings WHERE show_id = $1", &[&show.0]).await.unwrap();
        rows.iter().map(|row| HallId(row.get(0))).collect()
    }
}

#[tokio::test]
async fn a_sold_show_moves_after_a_proposal_and_its_old_tickets_admit_once() {
    let house = House::open().await;
    let (office, test) = (&house.office, &house.office.region);
    let (customer, door) = (office.sign_in("customer"), office.sign_in("employee"));
    let [first, second] = [customer.buy(&["B3", "B4"]).await, customer.buy(&["A1", "A2"]).await];
    let ticket =
        format!("/v1/tickets/{}", customer.get(&first).await.body["tickets"][0]["id"].as_str().unwrap());
    let printed = customer.get(&ticket).await.body["token"].take();
    let old_map = test.get(&house.path("/seats?format=compact")).await.body;

    let (path, mut body) = (house.path("/change-hall"), json!({"hall_id": house.halls[1]}));
    let proposal = test.write("POST", &format!("{path}?dry_run=true"), body.clone()).await.body;
    let unplaced = &proposal["unplaced"][0]["reservation_id"];
    assert!(second.ends_with(unplaced.as_str().unwrap()), "{proposal}");
    assert_eq!(proposal["bookings"][0]["to"], json!(["A2", "A3"]));
    assert_eq!(test.write("POST", &path, body.clone()).await.code(), "bookings-do-not-fit");
    assert_eq!(house.booked_halls(office.show).await, [house.halls[0]]);

    body["cancel"] = json!([unplaced]);
    assert_eq!(test.write("POST", &path, body.clone()).await.status, 403);
    let manager = test.changed_token(common::UserId::new(), "manager", "eu", |claims| {
        claims.roles.push(common::authz::RoleGrant::new("employee", Some(crate::testing::region("eu"))));
    });
    let manager = format!("Bearer {manager}");
    for is_repeated in [false, true] {
        let headers = [("authorization", manager.as_str()), ("idempotency-key", "move")];
        let moved = test.send("POST", &path, &headers, Some(body.clone())).await;
        assert_eq!(
            (moved.is_replayed(), &moved.body),
            (
                is_repeated,
                &json!({
                    "show": moved.body["show"], "bookings": proposal["bookings"], "unplaced": proposal["unplaced"], "lifted_blocks": 0
                })
            )
        );
        assert_eq!(
            (&moved.body["show"]["hall_name"], &moved.body["show"]["cleaning_min"]),
            (&json!("Small"), &json!(5))
        );
    }
    assert_eq!(customer.get(&second).await.body["status"], "canceled");
    let map = test.get(&house.path("/seats?format=compact")).await.body;
    assert!(map["statuses"] == "fss" && map["layout"] != old_map["layout"], "{map}");
    assert_eq!(test.get(&house.path("/seats?format=layout")).await.body["layout"], map["layout"]);

    let scan = async |token: &Value, nonce: &str| {
        door.send("POST", &house.path("/check-ins"), nonce, json!({"ticket": token, "nonce": nonce})).await
    };
    assert_eq!(scan(&printed, "old").await.body["seat"], "A2");
    assert_eq!(scan(&customer.get(&ticket).await.body["token"], "new").await.code(), "already-admitted");

    assert_eq!(house.add_show(1).await.code(), "hall-busy");
    assert_eq!(house.add_show(0).await.status, 201);
    for query in ["?dry_run=true", ""] {
        let back = test.write("POST", &format!("{path}{query}"), json!({"hall_id": house.halls[0]})).await;
        assert_eq!(back.code(), "hall-busy");
    }
    let nowhere = json!({"hall_id": HallId::new(test.app.region())});
    assert_eq!(test.write("POST", &path, nowhere).await.fields(), ["hall_id"]);
}

#[tokio::test]
async fn customers_choose_numbers_of_places() {
    let mut house = House::open().await;
    let customer = house.office.sign_in("customer");
    let unnamed = customer.send("POST", &house.path("/reservations"), "0", json!({"seats": [{}]})).await;
    assert_eq!(unnamed.fields(), ["seats"]);

    let show = house.add_show(2).await;
    assert_eq!(show.body["free_seating"], true, "{}", show.body);
    house.office.show = show.id().parse().unwrap();
    let (customer, path) = (house.office.sign_in("customer"), house.path("/reservations"));
    let held = customer.send("POST", &path, "1", json!({"seats": [{}, {"type": "accessible"}]})).await.body;
    assert_eq!(
        (&held["total"]["amount"], &held["show"]["free_seating"]),
        (&json!(2000), &json!(true)),
        "{held}"
    );
    let too_many = customer.send("POST", &path, "2", json!({"seats": [{}, {}]})).await;
    assert_eq!((too_many.code(), &too_many.body["free"]), ("seats-unavailable", &json!(1)));
    assert_eq!(
        customer.send("POST", &path, "3", json!({"seats": [{"type": "vip"}]})).await.fields(),
        ["seats[0].type"]
    );
}

/// One process ends before the move is committed, another one after it.
#[tokio::test]
async fn after_a_crash_the_show_keeps_only_the_hall_that_it_has() {
    let house = House::open().await;
    let (test, stop) = (&house.office.region, CancellationToken::new());
    let app = &test.app;
    let (stays, moves) = (house.office.show, house.add_show(1).await.id().parse().unwrap());
    let later = common::clock::now() + SignedDuration::from_hours(48);
    for (id, starts_at) in [(stays, None), (moves, Some(later))] {
        let show = app.engine.leaders.get(id).await.unwrap().read(Show::clone);
        let patch = ShowPatch { starts_at, ..ShowPatch::default() };
        let prepared = prepare_move(app, &show, &HallRequest::to(house.halls[2]), &patch).await.unwrap();
        book_hall(app, id, prepared.after).await.unwrap();
        if id == moves {
            let caller: CallerContext = serde_json::from_value(json!({})).unwrap();
            assert!(
                send_to_show(app, id, caller.request(prepared.command, None, "", &()).unwrap()).await.is_ok()
            );
        }
        assert_eq!(house.booked_halls(id).await.len(), 2);
    }
    assert_eq!(house.add_show(2).await.code(), "hall-busy");

    let _projector = test.project(&stop);
    let db = app.pool.get().await.unwrap();
    wait_until("both shows are projected", async || {
        let select = "SELECT FROM shows WHERE id = $1 OR (id = $2 AND hall_id = $3)";
        db.query(select, &[&stays.0, &moves.0, &house.halls[2].0]).await.unwrap().len() == 2
    })
    .await;
    db.execute("UPDATE hall_bookings SET created_at = now() - interval '11 minutes'", &[]).await.unwrap();
    (shows::FEATURE.tasks)(app);
    wait_until("the other halls are free", async || {
        house.booked_halls(stays).await == [house.halls[0]]
            && house.booked_halls(moves).await == [house.halls[2]]
    })
    .await;
    stop.cancel();
}
