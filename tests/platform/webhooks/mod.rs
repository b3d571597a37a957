//! A receiver that fails a third of its calls ends with exactly the committed events, although `global` and the show's
//! region are killed during the sales. `global` dies first, so the region is lost with events that it could not send.

mod journal;
mod receiver;

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use common::ShowId;
use futures::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};

use self::journal::{Expected, assert_exactly};
use self::receiver::Receiver;
use crate::client::{Client, list, text, unique_key};
use crate::counter_away::succeed;
use crate::fixtures;
use crate::upgrade::{REGIONS, is_final, repeat_until};
use crate::world::{World, kill, start, step, wait_for_all_regions, wait_until};

/// Longer than thirteen attempts at one event take.
const DEADLINE: Duration = Duration::from_secs(180);
/// Of so many sales, one is refunded and one admitted.
const EVERY: usize = 10;

struct Sales<'a> {
    world: &'a World,
    admin: &'a Client,
    show: &'a str,
    customers: Vec<Client>,
    count: usize,
}

pub async fn walk(world: Arc<World>) {
    let Ok(python) = std::env::var("E2E_PYTHON") else { return step("SKIPPED: E2E_PYTHON is not set") };
    let world = &*world;
    let receiver = Receiver::start(world, &python).await;
    let admin = &world.staff("admin", None).await.at(world.gateway("us").base());
    let cinema = fixtures::new_cinema(admin, "eu", &world.unique_name("Cinema ")).await;
    let neighbour = fixtures::new_cinema(admin, "eu", &world.unique_name("Cinema ")).await;
    let endpoints = [
        receiver.subscribe(admin, "/hanging", &cinema).await,
        receiver.subscribe(admin, "/cinema", &cinema).await,
        receiver.subscribe(admin, "/neighbour", &neighbour).await,
    ];
    let (show, other_show) =
        (new_show(world, admin, &cinema).await, new_show(world, admin, &neighbour).await);
    let mut customers = Vec::new();
    for region in ["us", "ap", "us", "ap"] {
        customers.push(world.customer(region).await.client);
    }
    let sales =
        Sales { world, admin, show: &show, customers, count: if crate::is_long() { 1_000 } else { 40 } };
    Box::pin(sales.sell_through_faults(&receiver)).await;

    step(
        "without eu, and beside a hanging endpoint, the receiver and the cursor get exactly the journal's events",
    );
    let expected = sales.committed().await;
    let events = receiver.events("/cinema", expected.len()).await;
    assert_exactly(&expected, &events);
    assert!(events.iter().all(|event| event["cinema_id"] == cinema));
    assert!(!receiver.calls("/hanging").await.is_empty());
    let (listed, cursor) = read_list(admin, &cinema, String::new()).await;
    assert_exactly(&expected, &listed);
    assert!(listed == events, "the list and the webhooks differ");

    step("eu returns and sends its events, which adds none; the other cinema has only its own");
    start(world, "eu", None).await;
    wait_for_all_regions(world).await;
    for region in REGIONS {
        wait_until_sent(world, region, &show, expected.last().unwrap().entry).await;
        assert_exactly(&journal::read(world, region, &show).await, &events);
    }
    assert_exactly(&[], &read_list(admin, &cinema, cursor).await.0);
    assert_exactly(&expected, &receiver.events("/cinema", 0).await);
    assert_exactly(&journal::read(world, "us", &other_show).await, &receiver.events("/neighbour", 1).await);
    let calls = receiver.calls("/cinema").await.len();
    step(&format!("{} sales gave {} events in {calls} verified calls", sales.count, events.len()));
    for id in endpoints {
        succeed(admin.request(Method::DELETE, &format!("/v1/webhook-endpoints/{id}"))).await;
    }
}

async fn new_show(world: &World, admin: &Client, cinema: &str) -> String {
    let movie = text(&fixtures::any_movie(world, "eu").await, "id");
    let hall = fixtures::new_hall(admin, cinema, 25, 44).await;
    let mut show = fixtures::show_body(&hall, &movie, &fixtures::in_hours(48));
    show["max_seats_per_customer"] = 1_000.into();
    text(&succeed(admin.post_once("/v1/shows", show)).await.json(), "id")
}

impl Sales<'_> {
    async fn sell_through_faults(&self, receiver: &Receiver) {
        let (world, count) = (self.world, self.count);
        assert_eq!(fixtures::owner(world, self.show).await, "eu");
        self.sell(0..count / 4).await;
        receiver.events("/cinema", 2).await;
        step("kills global while it delivers; sales continue");
        kill(world, "global", Some("global")).await;
        self.reschedule().await;
        self.sell(count / 4..count * 3 / 4).await;
        if !crate::is_long() {
            // The leases of the killed process would last for half a minute.
            let db = migrations::pool(&world.run().postgres["global"], 1).unwrap().get().await.unwrap();
            db.batch_execute("UPDATE webhook_endpoints SET leased_until = now()").await.unwrap();
        }
        step("starts global again");
        tokio::join!(start(world, "global", Some("global")), self.sell(count * 3 / 4..count));
    }

    async fn reschedule(&self) {
        let request = self.admin.request(Method::PATCH, &format!("/v1/shows/{}", self.show));
        succeed(request.json(json!({"starts_at": fixtures::in_hours(49)})).key(&unique_key())).await;
    }

    async fn sell(&self, numbers: Range<usize>) {
        let mut queues = Vec::new();
        for (index, customer) in self.customers.iter().enumerate() {
            let own = numbers.clone().skip(index).step_by(self.customers.len());
            queues.push(async move {
                for number in own {
                    self.serve(customer, number).await;
                }
            });
        }
        join_all(queues).await;
    }

    async fn serve(&self, customer: &Client, number: usize) {
        if number == self.count / 2 {
            step("kills all of eu while other customers buy");
            kill(self.world, "eu", None).await;
        }
        let wish = json!({"best": {"count": 1, "category": "adult"}});
        let held = succeed(customer.post_once(&format!("/v1/shows/{}/reservations", self.show), wish)).await;
        let order = format!("/v1/reservations/{}", text(&held.json(), "id"));
        let paid = pay(customer, &order).await;
        if number % EVERY == 1 {
            succeed(customer.post_once(&format!("{order}/cancel"), json!({}))).await;
        } else if number % EVERY == 2 {
            let ticket =
                succeed(customer.get(&format!("/v1/tickets/{}", text(&paid["tickets"][0], "id")))).await;
            let scan = json!({"ticket": text(&ticket.json(), "token"), "nonce": unique_key()});
            succeed(self.admin.post(&format!("/v1/shows/{}/check-ins", self.show), scan)).await;
        }
    }

    /// The events of the journal, which must have all that the customers did. Both remaining regions store every commit.
    async fn committed(&self) -> Vec<Expected> {
        let count =
            |events: &[Expected], kind: &str| events.iter().filter(|event| event.kind == kind).count();
        let some = self.count / EVERY;
        let events = wait_until("the refunds to complete", DEADLINE, async || {
            Some(journal::read(self.world, "us", self.show).await)
                .filter(|events| count(events, "refund.succeeded") == some)
        })
        .await;
        let kinds = ["order.confirmed", "order.canceled", "admission.recorded", "show.changed"];
        assert_eq!(kinds.map(|kind| count(&events, kind)), [self.count, some, some, 1]);
        events
    }
}

/// Returns the paid order. A payment that the failover interrupts can stay open for a while, or fail.
async fn pay(customer: &Client, order: &str) -> Value {
    wait_until(&format!("{order} to be paid"), DEADLINE, async || {
        let card = json!({"method": "card", "token": "tok_ok"});
        let response = repeat_until(customer.post_once(&format!("{order}/payments"), card), is_final).await;
        assert!(matches!(response.code(), 201 | 202 | 402 | 409), "{response}");
        let now = succeed(customer.get(order).header("cache-control", "no-cache")).await.json();
        (now["status"] == "paid").then_some(now)
    })
    .await
}

/// Follows the cursor, which is a part of the query, to the end of the list. Returns the events and the next cursor.
async fn read_list(admin: &Client, cinema: &str, mut cursor: String) -> (Vec<Value>, String) {
    let mut events = Vec::new();
    for _ in 0..100 {
        let page =
            succeed(admin.get(&format!("/v1/events?cinema_id={cinema}&limit=50{cursor}"))).await.json();
        events.extend(list(&page, "items"));
        cursor = format!("&cursor={}", text(&page, "next_cursor"));
        if page["has_more"] == false {
            return (by_sequence(events), cursor);
        }
    }
    panic!("the list does not end after {} events", events.len());
}

fn by_sequence(mut events: Vec<Value>) -> Vec<Value> {
    events.sort_by_key(|event| event["data"]["sequence"].as_u64().unwrap());
    events
}

/// Waits until the region has derived the show's events up to this entry, and `global` has confirmed them.
async fn wait_until_sent(world: &World, region: &str, show: &str, entry: i64) {
    let db = migrations::pool(&world.run().postgres[region], 1).unwrap().get().await.unwrap();
    let show: ShowId = show.parse().unwrap();
    let sent = "SELECT FROM projected
                 WHERE show_id = $1 AND seq >= $2 AND NOT EXISTS (SELECT FROM event_outbox WHERE sent_at IS NULL)";
    wait_until(&format!("{region} to send its events"), DEADLINE, async || {
        db.query_opt(sent, &[&show.0, &entry]).await.unwrap()
    })
    .await;
}
