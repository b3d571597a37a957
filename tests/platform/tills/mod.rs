//! A day at two tills of a cinema in `eu`, which is lost in the middle of a basket. Each step books what it should
//! have sold and moved; cash is rounded to five cents, once for each basket.

pub mod device;
mod tally;

use std::sync::Arc;
use std::time::{Duration, Instant};

use common::{ShowId, clock};
use serde_json::{Value, json};

use self::device::{Till, post, put};
use self::tally::For::{Canceled, Evening, Food, NewCard, Running};
use self::tally::Kind::{Handout, Refund, Sale};
use self::tally::{ADULT, Article, CHILD, COLA, For, POPCORN, Tally, differences};
use crate::client::{Client, Request, list, text, unique_key};
use crate::counter_away::succeed;
use crate::fixtures;
use crate::upgrade::{is_final, repeat_until};
use crate::world::{World, kill, start, step, wait_for_all_regions, wait_until};

const DEADLINE: Duration = Duration::from_secs(60);
const FLOAT: i64 = 15_000;
const CHANGE_PUT_IN: i64 = 2_500;
const TO_THE_SAFE: i64 = 10_000;

struct Day {
    manager: Client,
    /// The path.
    cinema: String,
    /// In the order of [`For`].
    shows: Vec<String>,
    ann: Till,
    ben: Till,
    /// The paths of Ann's and Ben's.
    shifts: Vec<String>,
    tally: Tally,
}

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    let mut day = Box::pin(Day::open(world)).await;
    let latecomers = day.serve_latecomers().await;
    let family = day.split_payments().await;
    day.refund_lines(&family).await;
    day.cancel_show().await;
    day.move_cash().await;
    Box::pin(day.lose_the_home_region(world, &family["gift_cards"][0]["code"])).await;
    day.work_without_it(&latecomers).await;
    let closings = day.close().await;
    day.check_reports(&closings).await;

    step("starts eu again: the reports stay the same");
    start(world, "eu", None).await;
    wait_for_all_regions(world).await;
    day.check_reports(&closings).await;
}

fn price_card() -> Value {
    let prices = [ADULT, CHILD]
        .map(|ticket| json!({"seat_type": "standard", "category": ticket.code, "amount": ticket.price}));
    let items = [POPCORN, COLA].map(|Article { code, price, tax_percent }| {
        json!({"code": code, "label": code, "price": {"amount": price, "currency": "EUR"}, "tax_ppm": tax_percent * 10_000})
    });
    json!({"currency": "EUR", "rules": [{"name": "Regular", "prices": prices}],
        "terms": {"ticket_tax_ppm": ADULT.tax_percent * 10_000, "items": items, "cash_rounding": 5}})
}

/// In a hall of its own. A slow machine can miss a near start, so further attempts begin later.
async fn new_show(manager: &Client, cinema: &str, movie: &str, in_secs: u64) -> Value {
    let hall = json!({"name": format!("Hall {in_secs}"), "grid": {"rows": 4, "seats": 10}});
    let hall = post(manager, &format!("{cinema}/halls"), hall).await;
    for later in [0, 5, 30] {
        let starts_at = clock::now() + Duration::from_secs(in_secs + later);
        let show = json!({"hall_id": hall["id"], "movie_id": movie, "starts_at": starts_at});
        let response = repeat_until(manager.post_once("/v1/shows", show), is_final).await;
        if response.code() == 201 {
            return response.json();
        }
        response.names_field("starts_at");
    }
    panic!("no show was created before its start");
}

#[track_caller]
fn assert_figures(found: &Value, expected: &Value) {
    assert_eq!(differences(std::slice::from_ref(found), expected), [""; 0], "{found}");
}

impl Day {
    async fn open(world: &World) -> Self {
        step("two tills are enrolled; their cashiers sign in with a PIN and open their shifts");
        let manager = world.staff("manager", Some("eu")).await.at(world.gateway("us").base());
        let id = fixtures::new_cinema(&manager, "eu", &world.unique_name("Cinema ")).await;
        let (cinema, movie) =
            (format!("/v1/cinemas/{id}"), text(&fixtures::any_movie(world, "eu").await, "id"));
        put(&manager, &format!("{cinema}/price-card"), price_card()).await;
        put(&manager, &format!("{cinema}/till"), json!({"cash": "shifts"})).await;
        let (mut shows, mut shifts) = (Vec::new(), Vec::new());
        for in_secs in [2, 7_200, 10_800] {
            shows.push(new_show(&manager, &cinema, &movie, in_secs).await);
        }
        let admin = world.staff("admin", None).await;
        let (mut ann, mut ben) =
            (Till::enrol(world, &admin, &id).await, Till::enrol(world, &admin, &id).await);
        for till in [&mut ann, &mut ben] {
            till.sign_in().await;
            let shift =
                post(&till.client, &format!("{cinema}/shifts"), json!({"opening_float": FLOAT})).await;
            shifts.push(format!("/v1/shifts/{}", text(&shift, "id")));
        }
        let starts_at: jiff::Timestamp = text(&shows[0], "starts_at").parse().unwrap();
        wait_until("the first show to begin", DEADLINE, async || (clock::now() > starts_at).then_some(()))
            .await;
        let shows = shows.iter().map(|show| text(show, "id")).collect();
        Self { manager, cinema, shows, ann, ben, shifts, tally: Tally::default() }
    }

    /// Also books the goods as sold.
    fn order(&mut self, parts: &[(For, &[Article])], payment: &Value) -> Value {
        let (mut tickets, mut items) = (Vec::new(), Vec::new());
        for &(purpose, articles) in parts {
            self.tally.goods.extend(articles.iter().map(|article| (purpose, *article, 1)));
            if let Some(show) = self.shows.get(purpose as usize) {
                let seats: Vec<Value> =
                    articles.iter().map(|ticket| json!({"category": ticket.code})).collect();
                tickets.push(json!({"show_id": show, "seats": seats}));
            } else {
                items.extend(
                    articles
                        .chunk_by(Article::eq)
                        .map(|same| json!({"code": same[0].code, "quantity": same.len()})),
                );
            }
        }
        json!({"tickets": tickets, "items": items, "payment": payment})
    }

    async fn serve_latecomers(&mut self) -> Value {
        step("latecomers buy tickets and popcorn in cash, and others food alone on the terminal");
        let order = self.order(&[(Running, &[ADULT, ADULT]), (Food, &[POPCORN])], &json!({"cash": 5000}));
        let basket = self.ann.sell(&order).await;
        assert_figures(&basket["receipt"], &json!({"total": 2996, "rounding": -1, "change": 2005}));
        self.tally.book(&self.ann.cashier, Sale, &[(Running, "cash", 2570), (Food, "cash", 425)]);

        let order = self.order(&[(Food, &[POPCORN, POPCORN, COLA])], &json!({"terminal": 1213}));
        self.ann.sell(&order).await;
        self.tally.book(&self.ann.cashier, Sale, &[(Food, "terminal", 1213)]);
        basket
    }

    async fn split_payments(&mut self) -> Value {
        step("a family pays two shows, drinks and a gift card on the terminal and in cash");
        let payment = json!({"terminal": 3000, "cash": 5000});
        let mut order = self.order(
            &[(Evening, &[ADULT, CHILD]), (Canceled, &[ADULT, ADULT]), (Food, &[COLA, COLA])],
            &payment,
        );
        order["gift_cards"] = json!([{"amount": 2000}]);
        let basket = self.ben.sell(&order).await;
        assert_figures(&basket["receipt"], &json!({"total": 7315, "rounding": 0, "change": 685}));
        let ben = &self.ben.cashier;
        self.tally.book(ben, Sale, &[(Evening, "terminal", 2033), (Canceled, "terminal", 967)]);
        self.tally.book(ben, Sale, &[(Canceled, "cash", 1600), (Food, "cash", 715), (NewCard, "cash", 2000)]);
        basket
    }

    async fn refund_lines(&mut self, basket: &Value) {
        step("the other till takes a ticket and a drink back; a repetition returns no more");
        let part = &basket["tickets"][0];
        let child = list(part, "lines").into_iter().find(|line| line["code"] == CHILD.code).unwrap();
        let lines = json!({"tickets": [{"reservation_id": part["reservation_id"], "seats": [child["seat"]]}],
            "items": [{"code": COLA.code, "quantity": 1}]});
        let request = self
            .ann
            .client
            .post_once(&format!("{}/baskets/{}/refunds", self.cinema, text(basket, "id")), lines);
        for _ in 0..2 {
            assert_figures(&succeed(request.clone()).await.json(), &json!({"total": 749 + 355}));
        }
        self.tally.goods.extend([(Evening, CHILD, -1), (Food, COLA, -1)]);
        self.tally.book(&self.ann.cashier, Refund, &[(Evening, "terminal", -749), (Food, "cash", -355)]);
    }

    async fn owed(&self, payments: usize) -> Vec<Value> {
        let request = self.manager.get(&format!("{}/reports/owed-money", self.cinema));
        wait_until(&format!("{payments} payments to be owed"), DEADLINE, async || {
            Some(list(&succeed(request.clone()).await.json(), "items")).filter(|owed| owed.len() == payments)
        })
        .await
    }

    async fn cancel_show(&mut self) {
        step("a show is canceled; its money is owed until a till returns it");
        let reason = json!({"reason": "the projector failed"});
        post(&self.manager, &format!("/v1/shows/{}/cancel", self.shows[Canceled as usize]), reason.clone())
            .await;
        let owed = self.owed(2).await;
        assert_eq!(differences(&owed, &json!({"amount": 967 + 1600})), [""; 0]);
        for row in owed {
            post(
                &self.ben.client,
                &format!("/v1/payments/{}/manual-refunds", text(&row, "payment_id")),
                reason.clone(),
            )
            .await;
        }
        self.owed(0).await;
        self.tally.goods.push((Canceled, ADULT, -2));
        self.tally.book(
            &self.ben.cashier,
            Handout,
            &[(Canceled, "terminal", -967), (Canceled, "cash", -1600)],
        );
    }

    async fn move_cash(&self) {
        let moved = [(&self.ann, "put_in", CHANGE_PUT_IN), (&self.ben, "taken_out", TO_THE_SAFE)];
        for (shift, (till, kind, amount)) in self.shifts.iter().zip(moved) {
            post(&till.client, &format!("{shift}/cash-movements"), json!({"kind": kind, "amount": amount}))
                .await;
        }
    }

    async fn lose_the_home_region(&mut self, world: &World, card: &Value) {
        step("kills all of eu while a basket holds the seats of one show, and not yet those of the other");
        let payment = json!({"gift_cards": [card], "cash": 3000});
        let order = self.order(&[(Running, &[ADULT]), (Evening, &[ADULT, ADULT]), (Food, &[COLA])], &payment);
        let (id, sale) = self.ann.quote(&order).await;
        let shows = [Running, Evening].map(|show| self.shows[show as usize].parse().unwrap());
        kill_between(world, shows, &id, sale.clone()).await;
        let (killed, response) = (Instant::now(), repeat_until(sale, is_final).await);
        step(&format!("the cashier got a {} {:?} after the kill", response.code(), killed.elapsed()));
        // A basket is undone if the failover takes half a minute. The books must be the same either way.
        let basket = if response.json()["code"] == "basket-not-sold" {
            self.ann.sell(&order).await
        } else {
            response.ok(200)
        };
        assert_figures(&basket["receipt"], &json!({"total": 4209, "rounding": 1, "change": 790}));
        let ann = &self.ann.cashier;
        self.tally.book(ann, Sale, &[(Running, "gift_card", 1284), (Evening, "gift_card", 716)]);
        self.tally.book(ann, Sale, &[(Evening, "cash", 1850), (Food, "cash", 360)]);
    }

    async fn work_without_it(&mut self, latecomers: &Value) {
        step(
            "without eu, a cashier signs in, delays a show, sells a telephone reservation and admits a group",
        );
        self.ben.sign_in().await;
        let (ben, show) = (&self.ben.client, &self.shows[Evening as usize]);
        put(ben, &format!("/v1/shows/{show}/delay"), json!({"minutes": 10})).await;
        let wish =
            json!({"best": {"count": 1, "category": CHILD.code}, "guest": true, "contact_name": "Kim"});
        let id = text(&post(ben, &format!("/v1/shows/{show}/reservations"), wish).await, "id");
        assert_eq!(
            post(ben, &format!("/v1/reservations/{id}/pay-at-counter"), json!({})).await["pay_at_counter"],
            true
        );
        self.ben.sell(&json!({"tickets": [{"reservation_id": id}], "payment": {"cash": 750}})).await;
        self.tally.goods.push((Evening, CHILD, 1));
        self.tally.book(&self.ben.cashier, Sale, &[(Evening, "cash", 750)]);
        let seats = fixtures::seat_counts(ben, show).await;
        assert_eq!(json!(seats), json!({"free": 36, "sold": 4}));

        let group =
            format!("/v1/reservations/{}/group-code", text(&latecomers["tickets"][0], "reservation_id"));
        let code = text(&succeed(ben.get(&group)).await.json(), "code");
        let scan = json!({"ticket": code, "all": true, "nonce": unique_key()});
        let admitted = post(ben, &format!("{}/check-ins", self.cinema), scan).await;
        assert_eq!((&admitted["result"], list(&admitted, "tickets").len()), (&json!("admitted"), 2));
    }

    /// Returns each cashier's expected figures.
    async fn close(&self) -> Vec<(String, Value)> {
        step("both drawers, both terminals and all reports are right to the cent");
        let (tills, mut closings) =
            ([(&self.ann, CHANGE_PUT_IN, 0), (&self.ben, 0, TO_THE_SAFE)], Vec::new());
        for (shift, (till, put_in, taken_out)) in self.shifts.iter().zip(tills) {
            let figures = self.tally.closing(&till.cashier, FLOAT, put_in, taken_out);
            let count =
                json!({"counted": figures["expected"], "terminal_counted": figures["terminal_expected"]});
            post(&till.client, &format!("{shift}/close"), count).await;
            assert_figures(&succeed(till.client.get(shift)).await.json(), &figures);
            closings.push((till.cashier.clone(), figures));
        }
        closings
    }

    /// Reports follow the journals with a delay.
    async fn check_reports(&self, closings: &[(String, Value)]) {
        let began = Instant::now();
        wait_until("the reports", DEADLINE, async || {
            let wrong = self.tally.compare(&self.manager, &self.cinema, &self.shows, closings).await;
            assert!(wrong.is_empty() || began.elapsed() < DEADLINE, "{wrong:#?}");
            wrong.is_empty().then_some(())
        })
        .await;
    }
}

/// Sends the sale, and kills `eu` when it has reached the second show. In the other regions, an open transaction occupies
/// the place of that show's next entry, so the sale waits there.
async fn kill_between(world: &World, [first, second]: [ShowId; 2], basket: &str, sale: Request) {
    assert_eq!(fixtures::owner(world, &second.to_string()).await, "eu");
    let pools = ["eu", "us", "ap"].map(|region| migrations::pool(&world.run().postgres[region], 1).unwrap());
    let (home, replicas) =
        (pools[0].get().await.unwrap(), [pools[1].get().await.unwrap(), pools[2].get().await.unwrap()]);
    let next: i64 = home
        .query_one("SELECT seq + 1 FROM show_head WHERE show_id = $1", &[&second.0])
        .await
        .unwrap()
        .get(0);
    for replica in &replicas {
        let occupy = "INSERT INTO show_journal VALUES ($1, $2, 1, 1, 1, now(), 1, '', '')";
        replica.batch_execute("SET idle_in_transaction_session_timeout = 0; BEGIN").await.unwrap();
        replica.execute(occupy, &[&second.0, &next]).await.unwrap();
    }
    let selling = tokio::spawn(async move { sale.attempt().await });
    let waiting = "SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
    wait_until("the basket to reach the second show", DEADLINE, async || {
        replicas[0].query(waiting, &[]).await.unwrap().pop()
    })
    .await;
    let steps = "SELECT FROM show_journal WHERE show_id = $1 AND position($2::bytea IN events) > 0";
    assert_eq!(
        home.query(steps, &[&first.0, &basket.as_bytes()]).await.unwrap().len(),
        1,
        "held, and not sold"
    );
    kill(world, "eu", None).await;
    selling.abort();
    for replica in &replicas {
        replica.batch_execute("ROLLBACK").await.unwrap();
    }
}
