//! Devices and PINs, in one region with a real Postgres.

use common::authz::RoleGrant;
use common::authz::device::{DeviceClaims, pins_of};
use common::{CompanyId, UserId};
use data_encoding::BASE64URL_NOPAD;
use serde_json::{Value, json};

use crate::back_office::reports::tests::routes::Books;
use crate::box_office::cashiers;
use crate::runtime::app::App;
use crate::runtime::journals;
use crate::sales::tickets::TicketKeys;
use crate::testing::box_office::{BoxOffice, Caller, named};
use crate::testing::{Answer, FakeGlobal, region};

const PIN: &str = "2580";

struct Stage {
    global: FakeGlobal,
    books: Books,
}

fn employee() -> RoleGrant {
    RoleGrant::new("employee", Some(region("eu")))
}

impl Stage {
    async fn open() -> Self {
        let global = FakeGlobal::start().await;
        Self { books: Books::of(BoxOffice::open_with(Some(&global)).await).await, global }
    }

    fn app(&self) -> &App {
        &self.books.office.region.app
    }

    fn path(&self, rest: &str) -> String {
        format!("/v1/cinemas/{}/{rest}", self.books.cinema)
    }

    async fn run(&self, statements: &str) {
        self.app().db().await.unwrap().batch_execute(statements).await.unwrap();
    }

    async fn manage(&self, method: &str, rest: &str, body: Option<Value>) -> Answer {
        let test = &self.books.office.region;
        let token =
            test.changed_token(UserId::new(), "manager", "eu", |claims| claims.roles.push(employee()));
        test.send(method, &self.path(rest), &[("authorization", &format!("Bearer {token}"))], body).await
    }

    async fn post(&self, path: &str, body: Value) -> Answer {
        self.books.office.region.send("POST", path, &[], Some(body)).await
    }

    async fn add(&self, name: &str, job: &str) -> Answer {
        self.manage("POST", "devices", Some(json!({ "name": name, "job": job }))).await
    }

    async fn enrol(&self, added: &Answer) -> Answer {
        self.post("/v1/devices/enrol", json!({ "code": added.body["code"] })).await
    }

    async fn device(&self, name: &str, job: &str) -> Answer {
        self.enrol(&self.add(name, job).await).await
    }

    async fn set_pin(&self, caller: &Caller<'_>, pin: &str) -> Answer {
        caller.send("PUT", &self.path("pin"), "1", json!({ "pin": pin })).await
    }

    /// An employee with a PIN, who is a manager too.
    async fn cashier(&self, name: &str) -> Caller<'_> {
        let caller = self.books.office.sign_in("employee");
        self.global.set_cashier(caller.account, name, &[employee(), RoleGrant::new("manager", None)], 1);
        let set = self.set_pin(&caller, PIN).await;
        assert_eq!(set.status, 204, "{}", set.body);
        caller
    }

    async fn as_device(&self, device: &Answer, call: &str, mut body: Value) -> Answer {
        body["secret"] = device.body["secret"].clone();
        self.post(&self.path(&format!("device/{call}")), body).await
    }

    async fn attempt(&self, till: &Answer, who: &Caller<'_>, pin: &str) -> Answer {
        self.as_device(till, "sign-in", json!({ "cashier": who.account, "pin": pin })).await
    }

    async fn at<'a>(&self, till: &Answer, who: &Caller<'a>) -> Caller<'a> {
        who.with_token(token(&self.attempt(till, who, PIN).await))
    }

    async fn status_of(&self, caller: &Caller<'_>) -> u16 {
        caller.get(&self.path("till")).await.status.as_u16()
    }
}

fn token(session: &Answer) -> &str {
    session.body["access_token"].as_str().unwrap_or_else(|| panic!("{}", session.body))
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cinema_enrols_opens_sells_and_admits_while_global_is_away() {
    let stage = Stage::open().await;
    let (bob, ann) = (stage.cashier("Bob").await, stage.cashier("Ann").await);
    stage.global.withhold_cashiers();
    let (till, door) = (stage.device("Till", "till").await, stage.device("Door", "door").await);
    stage.run("DELETE FROM devices; DELETE FROM pins; UPDATE cashiers SET asked_at = '2000-01-01'").await;
    journals::rewrite(stage.app(), stage.books.cinema.records()).await.unwrap();
    assert!(cashiers::pass(stage.app()).await.is_err());
    assert_eq!(stage.as_device(&till, "cashiers", json!({})).await.column("name"), ["Ann", "Bob"]);

    let working = stage.at(&till, &ann).await;
    let shift = working.send("POST", &stage.path("shifts"), "1", json!({ "opening_float": 500 })).await;
    let order = format!("/v1/reservations/{}", working.reserve_for_guest("A1", None).await.id());
    assert_eq!(
        working.send("POST", &format!("{order}/payments"), "2", json!({ "method": "cash" })).await.status,
        201
    );
    let shift = format!("/v1/shifts/{}", shift.id());
    working.send("POST", &format!("{shift}/close"), "3", json!({ "counted": 1500 })).await;
    let closing = working.get(&shift).await.body;
    assert_eq!(json!([closing["cashier_name"], closing["expected"]["amount"]]), json!(["Ann", 1500]));

    let scanner = ann.with_token(token(&stage.as_device(&door, "sign-in", json!({})).await));
    let ticket =
        format!("/v1/tickets/{}", working.get(&order).await.body["tickets"][0]["id"].as_str().unwrap());
    let ticket = json!({ "ticket": working.get(&ticket).await.body["token"], "nonce": "0123456789abcdef" });
    let scan =
        scanner.send("POST", &format!("/v1/shows/{}/check-ins", stage.books.office.show), "4", ticket).await;
    assert!(scan.status.is_success(), "{}", scan.body);
    assert_eq!(scanner.get(&order).await.status, 404);
    assert_eq!(scanner.get("/v1/reservations").await.status, 403);
    assert_eq!(scanner.reserve("5", &["A2"]).await.status, 403);
    assert_eq!(stage.status_of(&scanner).await, 403);
    assert_eq!(stage.attempt(&door, &ann, PIN).await.fields(), ["pin"]);
    assert_eq!(stage.as_device(&till, "sign-in", json!({})).await.fields(), ["pin"]);

    let session = stage.attempt(&till, &bob, PIN).await;
    let next = bob.with_token(token(&session));
    stage.as_device(&till, "sign-out", json!({ "session_id": common::SessionId::new() })).await;
    assert_eq!([stage.status_of(&working).await, stage.status_of(&next).await], [401, 200]);
    stage.as_device(&till, "sign-out", json!({ "session_id": session.body["session_id"] })).await;
    assert_eq!(stage.status_of(&next).await, 401);

    for (device, caller) in [(&till, stage.at(&till, &bob).await), (&door, scanner)] {
        assert_eq!(stage.manage("DELETE", &format!("devices/{}", device.id()), None).await.status, 204);
        assert_eq!(stage.status_of(&caller).await, 401);
        assert_eq!(stage.as_device(device, "sign-in", json!({})).await.code(), "unknown-device");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_code_works_once_and_a_device_stays_with_its_company() {
    let stage = Stage::open().await;
    assert_eq!(stage.add(" ", "till").await.fields(), ["name"]);
    let old = stage.add("Old", "door").await;
    stage.run(r#"UPDATE devices SET device = device || '{"created_at": "2000-01-01T00:00:00Z"}'"#).await;
    let (replaced, added) = (stage.add("Till", "till").await, stage.add("Till", "till").await);
    assert_eq!(stage.manage("GET", "devices", None).await.column("status"), ["expired", "waiting"]);
    let as_secret = stage.post(&stage.path("device/cashiers"), json!({ "secret": added.body["code"] })).await;
    assert_eq!(as_secret.code(), "unknown-device");
    let till = stage.enrol(&added).await;
    for useless in [&old, &replaced, &added] {
        assert_eq!(stage.enrol(useless).await.code(), "unknown-enrolment-code");
    }
    assert_eq!(stage.add("Till", "till").await.fields(), ["name"]);

    let ann = stage.cashier("Ann").await;
    let working = stage.at(&till, &ann).await;
    stage.run("DELETE FROM cinema_companies; INSERT INTO cinema_companies SELECT id, gen_random_uuid() FROM cinemas").await;
    assert_eq!(stage.status_of(&working).await, 401);
    assert_eq!(stage.attempt(&till, &ann, PIN).await.code(), "unknown-device");
}

#[tokio::test(flavor = "multi_thread")]
async fn wrong_pins_count_across_tills_and_pause_only_their_cashier() {
    let stage = Stage::open().await;
    let (ann, bob) = (stage.cashier("Ann").await, stage.cashier("Bob").await);
    for weak in ["", "258", "258025802", "25a0", "٢٥٨٠", "0000", "1234", "987654"] {
        assert_eq!(stage.set_pin(&ann, weak).await.fields(), ["pin"], "{weak}");
    }
    let tills = [stage.device("1", "till").await, stage.device("2", "till").await];
    assert_eq!(stage.attempt(&tills[0], &ann, "0852").await.body["attempts_left"], 4);
    let working = stage.at(&tills[0], &ann).await;
    let at_once = futures::future::join_all((0..8).map(|n| stage.attempt(&tills[n % 2], &ann, "0852"))).await;
    assert_eq!(at_once.iter().filter(|answer| answer.code() == "wrong-pin").count(), 4);
    assert_eq!(stage.attempt(&tills[1], &ann, PIN).await.code(), "too-many-attempts");
    assert_eq!(stage.manage("GET", "pins", None).await.column("status"), ["paused", "active"]);
    assert_eq!(stage.status_of(&working).await, 200);

    stage.set_pin(&ann, "739184").await;
    assert_eq!(stage.status_of(&working).await, 401);
    assert_eq!(stage.attempt(&tills[0], &ann, PIN).await.code(), "wrong-pin");
    assert_eq!(stage.attempt(&tills[0], &ann, "739184").await.status, 200);

    let (other, removal) = (stage.at(&tills[1], &bob).await, format!("pins/{}", bob.account));
    assert_eq!(ann.get(&stage.path("pins")).await.column("name"), ["Ann"]);
    assert_eq!(ann.send("DELETE", &stage.path(&removal), "1", json!({})).await.status, 403);
    assert_eq!(stage.manage("DELETE", &removal, None).await.status, 204);
    assert_eq!(stage.status_of(&other).await, 401);
    assert_eq!(stage.attempt(&tills[1], &bob, PIN).await.code(), "forbidden");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_pin_ends_with_the_role_also_if_the_region_misses_the_revocation() {
    let stage = Stage::open().await;
    let (ann, till) = (stage.cashier("Ann").await, stage.device("Till", "till").await);
    let working = stage.at(&till, &ann).await;
    let scoped = |company, cinema_id| RoleGrant {
        company_id: Some(company),
        cinema_id,
        ..RoleGrant::new("employee", None)
    };
    for (version, grant, status) in [
        (2, scoped(CompanyId::new(), None), 401),
        (3, scoped(CompanyId::FIRST, Some(common::CinemaId::new(&region("eu")))), 401),
        (4, RoleGrant::new("employee", Some(region("us"))), 401),
        (5, scoped(CompanyId::FIRST, Some(stage.books.cinema)), 200),
    ] {
        stage.global.set_cashier(ann.account, "Ann", &[grant], version);
        stage.app().authority.revoke_user_below(ann.account, version, i64::MAX);
        assert_eq!(stage.status_of(&working).await, status, "{version}");
    }

    stage.global.set_cashier(ann.account, "Ann", &[RoleGrant::new("customer", None)], 6);
    stage.run("UPDATE cashiers SET asked_at = asked_at - interval '61 seconds'").await;
    cashiers::pass(stage.app()).await.unwrap();
    assert_eq!(stage.status_of(&working).await, 401);
    assert_eq!(stage.attempt(&till, &ann, PIN).await.code(), "forbidden");

    let bob = stage.cashier("Bob").await;
    assert_eq!(stage.as_device(&till, "cashiers", json!({})).await.column("name"), ["Bob"]);
    stage.global.withhold_cashiers();
    stage.app().authority.revoke_user_below(bob.account, 2, i64::MAX);
    assert_eq!(stage.attempt(&till, &bob, PIN).await.code(), "global-unavailable");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_till_opens_neither_the_account_nor_the_back_office_nor_another_cinema() {
    let stage = Stage::open().await;
    let (ann, till) = (stage.cashier("Ann").await, stage.device("Till", "till").await);
    let session = stage.attempt(&till, &ann, PIN).await;
    let working = ann.with_token(token(&session));
    assert!(stage.app().authority.authenticate(token(&session)).is_err());
    for path in
        [stage.path("devices"), stage.path("pins"), stage.books.report("shifts", 0), "/v1/payments".into()]
    {
        assert_eq!(working.get(&path).await.status, 403, "{path}");
    }
    assert_eq!(stage.set_pin(&working, "739184").await.status, 403);
    assert_eq!(working.reserve("1", &["A1"]).await.status, 403);

    let other = common::CinemaId::new(&region("eu"));
    let show = engine::testing::show_with(&stage.app().engine, |facts| facts.cinema = other).await;
    let reservations = format!("/v1/shows/{show}/reservations");
    let private = ann.send("POST", &reservations, "2", named(&["A1"])).await;
    stage.books.show_projected(show).await;
    assert_eq!(ann.get("/v1/reservations").await.column("id"), [private.id()]);
    assert_eq!(working.get("/v1/reservations").await.body["items"], json!([]));
    assert_eq!(working.get(&format!("/v1/reservations/{}", private.id())).await.status, 404);
    assert_eq!(working.send("POST", &reservations, "3", named(&["A2"])).await.status, 403);

    // The region's signature alone is worth nothing.
    let payload = BASE64URL_NOPAD.decode(token(&session).split('.').nth(1).unwrap().as_bytes()).unwrap();
    let claims: DeviceClaims = serde_json::from_slice(&payload).unwrap();
    for (changed, status) in [
        (claims.clone(), 200),
        (DeviceClaims { sub: stage.cashier("Bob").await.account, ..claims.clone() }, 401),
        (DeviceClaims { cinema: other, ..claims.clone() }, 401),
        (DeviceClaims { region: region("us"), ..claims.clone() }, 401),
        (DeviceClaims { exp: common::clock::now().as_second(), ..claims }, 401),
    ] {
        let signed = stage.app().state::<TicketKeys>().device_token(&changed);
        assert_eq!(stage.status_of(&ann.with_token(&signed)).await, status, "{changed:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_pin_and_its_till_sessions_end_with_all_sessions_of_the_account() {
    let stage = Stage::open().await;
    let (ann, bob) = (stage.cashier("Ann").await, stage.cashier("Bob").await);
    let (till, other) = (stage.device("1", "till").await, stage.device("2", "till").await);
    let colleague = stage.at(&other, &bob).await;
    for misses_revocation in [false, true] {
        let (working, now) = (stage.at(&till, &ann).await, common::clock::now().as_millisecond());
        assert_eq!(stage.status_of(&working).await, 200);
        stage.global.end_pins(ann.account, now);
        if misses_revocation {
            stage.run("UPDATE cashiers SET asked_at = '2000-01-01'").await;
            cashiers::pass(stage.app()).await.unwrap();
        } else {
            stage.app().authority.revoke_user_below(pins_of(ann.account), now, i64::MAX);
        }
        assert_eq!([stage.status_of(&working).await, stage.status_of(&colleague).await], [401, 200]);

        // A restored `global` has forgotten it.
        stage.global.end_pins(ann.account, 0);
        stage.run("UPDATE cashiers SET asked_at = '2000-01-01'").await;
        cashiers::pass(stage.app()).await.unwrap();
        assert_eq!(stage.attempt(&till, &ann, PIN).await.code(), "forbidden");
        assert_eq!(stage.manage("GET", "pins", None).await.column("status"), ["void", "active"]);
        assert_eq!(ann.get(&stage.path("pins")).await.body["items"][0]["ended"], true);
        assert_eq!(stage.set_pin(&ann, PIN).await.status, 204);
        assert_eq!(stage.status_of(&working).await, 401, "a new PIN brings no session back");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn devices_and_schedules_name_who_added_them() {
    let stage = Stage::open().await;
    let mut settings = json!({"distributor": "D", "recipients": ["a@example.org"], "weekdays": [4]});
    let schedule = stage.manage("POST", "return-schedules", Some(settings.clone())).await;
    let path = format!("return-schedules/{}", schedule.id());
    for (field, value, redirects) in
        [("weekdays", json!([5]), false), ("recipients", json!(["b@example.org"]), true)]
    {
        settings[field] = value;
        let changed = stage.manage("PUT", &path, Some(settings.clone())).await.body;
        assert_eq!(changed["redirected_by"].is_string(), redirects, "{changed}");
    }
    let device = stage.add("Door", "door").await;
    stage.enrol(&device).await;
    let added = [("devices", &device), ("return-schedules", &schedule)]
        .map(|(list, added)| (list, added.body["created_by"].as_str().unwrap()));
    for (list, creator) in added {
        stage.global.set_cashier(creator.parse().unwrap(), "Max", &[], 1);
        assert_eq!(stage.manage("GET", list, None).await.column("created_by_name"), ["Max"]);
    }
    stage.global.withhold_cashiers();
    for (list, creator) in added {
        assert_eq!(stage.manage("GET", list, None).await.column("created_by"), [creator]);
    }
}
