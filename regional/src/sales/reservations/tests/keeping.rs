//! The limits on unpaid seats for a person, within a show and across a cinema's shows.

use common::{CinemaId, ShowId, UserId};
use domain::{CommandRequest, PayAtCounter, PlanRow, PlanSeat, SeatType, ShowCommand, Terms};
use futures::future::join_all;
use serde_json::json;
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::sales::reservations::account_changes::{follow_keepers, follow_revoked};
use crate::sales::reservations::keeping::{self, Person};
use crate::testing::box_office::{BoxOffice, Caller, named};
use crate::testing::{Answer, FakeGlobal, region, wait_until};

pub(super) struct Cinema {
    pub global: FakeGlobal,
    pub office: BoxOffice,
    id: CinemaId,
    _stop: DropGuard,
}

impl Cinema {
    pub async fn open() -> Self {
        let (global, stop) = (FakeGlobal::start().await, CancellationToken::new());
        let office = BoxOffice::open_with(Some(&global)).await;
        office.region.project(&stop);
        Self { global, office, id: CinemaId::new(&region("eu")), _stop: stop.drop_guard() }
    }

    /// With 100 seats.
    async fn show(&self) -> ShowId {
        engine::testing::show_with(&self.office.region.app.engine, |facts| {
            facts.cinema = self.id;
            facts.rows =
                vec![PlanRow::new("A", (1..=100).map(|n| PlanSeat::new(n, SeatType::Standard)).collect())];
            let pay_at_counter = Some(PayAtCounter { online: true, ..PayAtCounter::default() });
            facts.terms = Terms { pay_at_counter, ..Terms::default() }.stored();
        })
        .await
    }

    async fn full_show(&self) -> ShowId {
        let (show, staff) = (self.show().await, self.office.sign_in("employee"));
        let block = json!({"seats": Vec::from_iter((1..=100).map(|n| format!("A{n}"))), "reason": "press"});
        assert_eq!(staff.send("POST", &format!("/v1/shows/{show}/blocks"), "1", block).await.status, 200);
        show
    }

    /// All are behind one network address.
    pub fn guest(&self, address: &str) -> Caller<'_> {
        let guest = self.office.sign_in_from("203.0.113.9", "customer");
        self.global.add_customer(guest.account, "Guest", address);
        self.global.confirm_addresses();
        guest
    }

    pub async fn projected(&self) {
        wait_until("the read models", async || !self.office.region.app.projection_queue.is_behind()).await;
    }

    /// Returns the number of rows.
    async fn sql(&self, sql: &str) -> u64 {
        self.office.region.app.pool.get().await.unwrap().execute(sql, &[]).await.unwrap()
    }

    /// Stores a revocation as the feed does, and runs the pass that follows it.
    pub async fn hear_of(&self, UserId(account): UserId) {
        self.projected().await;
        let columns = "feed_revocations (kind, subject, min_version, expires_at)";
        self.sql(&format!(
            "INSERT INTO {columns} VALUES ('user', '{account}', 0, 1e12) ON CONFLICT DO NOTHING"
        ))
        .await;
        follow_revoked(&self.office.region.app).await.unwrap();
    }
}

async fn ask(guest: &Caller<'_>, show: ShowId, count: u8) -> Answer {
    let (path, body) = (format!("/v1/shows/{show}/reservations"), json!({"best": {"count": count}}));
    guest.send("POST", &path, &count.to_string(), body).await
}

async fn hold(guest: &Caller<'_>, show: ShowId, count: u8) -> String {
    format!("/v1/reservations/{}", ask(guest, show, count).await.id())
}

async fn keep(guest: &Caller<'_>, show: ShowId, count: u8) -> Answer {
    let order = hold(guest, show, count).await;
    guest.send("POST", &format!("{order}/pay-at-counter"), "keep", json!({})).await
}

async fn join(guest: &Caller<'_>, show: ShowId) -> Answer {
    guest.send("PUT", &format!("/v1/shows/{show}/waiting-list/me"), "join", json!({"seats": 2})).await
}

/// How many succeeded, and how many were refused with this code or reason.
fn tally(answers: &[Answer], refusal: &str) -> (usize, usize) {
    let refused = answers.iter().filter(|it| it.body["code"] == refusal || it.body["reason"] == refusal);
    (answers.iter().filter(|it| it.status.is_success()).count(), refused.count())
}

#[tokio::test(flavor = "multi_thread")]
async fn concurrent_sessions_of_one_mailbox_are_one_customer_and_a_family_is_not() {
    let cinema = Cinema::open().await;
    let (show, full) = (cinema.show().await, cinema.full_show().await);
    let guests = ["eve", "Eve", "eve+1", "eve+2"].map(|name| cinema.guest(&format!("{name}@example.org")));
    assert_eq!(tally(&join_all(guests.iter().map(|guest| keep(guest, show, 6))).await, "seat-limit"), (1, 3));
    assert_eq!(
        tally(&join_all(guests.iter().map(|guest| join(guest, full))).await, "already-waiting"),
        (1, 3)
    );
    for name in ["mother", "father", "aunt"] {
        let relative = cinema.guest(&format!("{name}@example.org"));
        assert_eq!(keep(&relative, show, 4).await.status, 200);
        assert_eq!(join(&relative, full).await.status, 200);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_person_reserves_or_waits_for_five_shows_of_a_cinema() {
    let mut cinema = Cinema::open().await;
    let (shows, full) = (join_all((0..8).map(|_| cinema.show())).await, cinema.full_show().await);
    let (next, next_full) = (cinema.show().await, cinema.full_show().await);
    cinema.id = CinemaId::new(&region("eu"));
    let elsewhere = cinema.show().await;
    let eve = || cinema.guest("eve@example.org");
    let (first, guests) = (eve(), [(); 8].map(|()| eve()));
    assert_eq!(join(&first, full).await.status, 200);
    let answers = join_all(guests.iter().zip(shows).map(|(guest, show)| keep(guest, show, 10))).await;
    assert_eq!(tally(&answers, "too-many-unpaid"), (4, 4));
    assert_eq!(join(&first, full).await.status, 200);
    assert_eq!(keep(&eve(), elsewhere, 2).await.status, 200);

    // A region that takes over has only the read models.
    cinema.projected().await;
    cinema.sql("DELETE FROM seat_keepers").await;
    assert_eq!(join(&eve(), next_full).await.body["reason"], "too-many-unpaid");
    let (kept, guest) = answers.iter().zip(&guests).find(|(answer, _)| answer.status == 200).unwrap();
    assert_eq!(guest.pay("pay", kept.id(), "tok_ok").await.status, 201);
    cinema.projected().await;
    assert_eq!(keep(&eve(), next, 2).await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_changed_address_sheds_no_limit_and_a_stated_one_uses_none() {
    let cinema = Cinema::open().await;
    let show = cinema.show().await;
    let [first, second, ann] = ["eve", "eve", "ann"].map(|name| cinema.guest(&format!("{name}@example.org")));
    assert_eq!(keep(&first, show, 10).await.status, 200);
    cinema.global.correct_address(first.account, "ann@example.org");
    assert_eq!(keep(&second, show, 1).await.code(), "seat-limit");
    assert_eq!(keep(&ann, show, 10).await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_orders_of_an_account_as_a_guest_count_for_its_limit() {
    let office = BoxOffice::open_changed(|facts| facts.rules.max_seats_per_customer = Some(3)).await;
    let guest = office.sign_in("customer");
    guest.buy(&["A1", "A2"]).await;
    let account = office.sign_in("customer").with_guest(guest.account);
    assert_eq!(account.reserve("1", &["B1", "B2"]).await.code(), "seat-limit");
    assert_eq!(account.reserve("2", &["B1"]).await.status, 201);
}

#[tokio::test(flavor = "multi_thread")]
async fn erasure_releases_unpaid_seats_also_if_its_revocation_is_missed() {
    let cinema = Cinema::open().await;
    let (show, staff) = (cinema.show().await, cinema.office.sign_in("employee"));
    let guests = ["heard", "missed", "stays"].map(|name| cinema.guest(&format!("{name}@example.org")));
    let mut orders = vec![guests[0].buy(&["A1"]).await, hold(&guests[0], show, 1).await];
    for guest in &guests {
        orders.push(format!("/v1/reservations/{}", keep(guest, show, 2).await.id()));
    }
    let statuses = async || {
        let answers = join_all(orders.iter().map(|order| staff.get(order))).await;
        Vec::from_iter(answers.iter().map(|answer| answer.body["status"].clone()))
    };
    cinema.global.erase_customers();
    cinema.global.add_customer(guests[2].account, "Guest", "stays@example.org");
    cinema.hear_of(guests[0].account).await;
    assert_eq!(statuses().await, ["paid", "canceled", "canceled", "reserved", "reserved"]);
    follow_keepers(&cinema.office.region.app).await.unwrap();
    assert_eq!(statuses().await, ["paid", "canceled", "canceled", "canceled", "reserved"]);
    assert_eq!(cinema.sql("SELECT FROM seat_keepers").await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn without_mail_invented_addresses_share_the_limits_of_their_network() {
    let cinema = Cinema::open().await;
    let app = &cinema.office.region.app;
    let keeps = async |show: ShowId, name: usize, network: &str| {
        let guest = cinema.office.sign_in("customer");
        cinema.global.add_customer(guest.account, "Guest", &format!("{name}@example.org"));
        let reservation = hold(&guest, show, 10).await.rsplit('/').next().unwrap().parse().unwrap();
        let command = ShowCommand::KeepForCounter { reservation, by_staff: false, is_only_way: true };
        let request = CommandRequest::new(command);
        let who = (guest.account, Person::as_stated(app, guest.account).await);
        keeping::send(app, show, who, network.parse().ok(), request).await.is_ok()
    };
    for name in 0..10 {
        assert!(keeps(cinema.show().await, name, &format!("2001:db8:0:{name}::1")).await);
    }
    let show = cinema.show().await;
    assert!(!keeps(show, 10, "2001:db8::2").await);
    assert!(keeps(show, 10, "203.0.113.1").await);
    assert!(!keeps(show, 10, "203.0.113.2").await);
}

#[tokio::test(flavor = "multi_thread")]
async fn plain_holds_in_many_shows_are_limited_until_they_are_paid() {
    let cinema = Cinema::open().await;
    let (shows, first) = (join_all((0..9).map(|_| cinema.show())).await, cinema.show().await);
    let (early, guests) =
        (cinema.guest("early@example.org"), [(); 9].map(|()| cinema.guest("eve@example.org")));
    let small = hold(&early, first, 1).await;
    let answers = join_all(guests.iter().zip(&shows).map(|(guest, show)| ask(guest, *show, 40))).await;
    assert_eq!(tally(&answers, "hold-limit"), (5, 4));
    assert!(ask(&early, first, 1).await.is_replayed());
    assert_eq!(early.send("PATCH", &small, "same", named(&["A1"])).await.status, 200);
    assert_eq!(early.send("PATCH", &small, "more", named(&["A1", "A2"])).await.code(), "hold-limit");
    for (address, role) in
        [("203.0.113.9", "employee"), ("203.0.113.9", "partner"), ("203.0.113.10", "customer")]
    {
        let body = json!({"best": {"count": 2}, "guest": role != "customer"});
        let (caller, path) =
            (cinema.office.sign_in_from(address, role), format!("/v1/shows/{first}/reservations"));
        assert_eq!(caller.send("POST", &path, "1", body).await.status, 201, "{role}");
    }
    let (held, guest) = answers.iter().zip(&guests).find(|(answer, _)| answer.status == 201).unwrap();
    assert_eq!(guest.pay("pay", held.id(), "tok_ok").await.status, 201);
    assert_eq!(ask(&early, first, 2).await.status, 201);

    let nowhere = cinema.office.sign_in("customer");
    let token =
        cinema.office.region.changed_token(nowhere.account, "customer", "eu", |claims| claims.guest = true);
    let nowhere = nowhere.with_token(&token);
    assert_eq!(
        tally(&join_all(shows.iter().map(|show| ask(&nowhere, *show, 10))).await, "hold-limit"),
        (5, 4)
    );
}
