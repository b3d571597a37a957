//! The counter of a cinema whose home region is lost. `operations` calls these steps around the loss of `eu`.

use std::time::Duration;

use data_encoding::BASE64;
use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{Client, Request, Response, list, text, unique_key};
use crate::fixtures::{self, ADULT, Show, adults};
use crate::upgrade::is_final;
use crate::world::{World, step, wait_until};

const DEADLINE: Duration = Duration::from_secs(60);
const FLOAT: i64 = 5000;
const REFUND: i64 = 300;

/// Staff of `eu`, who use the gateway of `us`.
pub struct Counter {
    manager: Client,
    cashier: Client,
    cinema: String,
    show: String,
    poster_url: String,
}

/// The largest poster that is allowed.
fn poster() -> Vec<u8> {
    b"\xff\xd8\xff".iter().copied().cycle().take(512 * 1024).collect()
}

/// Repeats the request while regions change their parts.
pub async fn succeed(request: Request) -> Response {
    wait_until(&format!("a response to {request}"), DEADLINE, async || {
        let response = request
            .attempt()
            .await
            .ok()
            .filter(|response| response.status.is_success() || is_final(response))?;
        assert!(response.status.is_success(), "{response}");
        Some(response)
    })
    .await
}

impl Counter {
    pub async fn prepare(world: &World, show: &Show) -> Self {
        let gateway = world.gateway("us");
        let manager = world.staff("manager", Some("eu")).await.at(gateway.base());
        let cashier = world.staff("employee", Some("eu")).await.at(gateway.base());
        let cinema = format!("/v1/cinemas/{}", show.cinema);
        succeed(manager.request(Method::PUT, &format!("{cinema}/till")).json(json!({"cash": "shifts"})))
            .await;
        let upload = manager.request(Method::PUT, &format!("/v1/movies/{}/poster", show.movie));
        let upload = upload.header("x-region", "eu").json(json!({"image": BASE64.encode(&poster())}));
        let poster_url = text(&succeed(upload).await.json(), "poster_url");
        Self { manager, cashier, cinema, show: show.id.clone(), poster_url }
    }

    fn report(&self, name: &str) -> Request {
        let [from, to] = [-48, 48].map(fixtures::in_hours);
        self.manager.get(&format!("{}/reports/{name}?from={}&to={}", self.cinema, &from[..10], &to[..10]))
    }

    /// Returns the closed shift.
    pub async fn work_a_shift(&self) -> Value {
        step("without eu, its staff open a shift, sell, refund, admit, close the shift and read reports");
        let post =
            async |path: String, body: Value| succeed(self.cashier.post_once(&path, body)).await.json();
        let shift = post(format!("{}/shifts", self.cinema), json!({"opening_float": FLOAT})).await;
        let mut seats = adults(&["D1"]);
        seats["guest"] = true.into();
        let order = text(&post(format!("/v1/shows/{}/reservations", self.show), seats).await, "id");
        let payment = post(format!("/v1/reservations/{order}/payments"), json!({"method": "cash"})).await;
        let refund = json!({"amount": REFUND, "reason": "noise"});
        post(format!("/v1/payments/{}/refunds", text(&payment, "id")), refund).await;
        let paid = succeed(self.cashier.get(&format!("/v1/reservations/{order}"))).await.json();
        let ticket = self.cashier.get(&format!("/v1/tickets/{}", text(&paid["tickets"][0], "id")));
        let scan = json!({"ticket": succeed(ticket).await.json()["token"], "nonce": unique_key()});
        assert_eq!(post(format!("/v1/shows/{}/check-ins", self.show), scan).await["result"], "admitted");
        let closed =
            post(format!("/v1/shifts/{}/close", text(&shift, "id")), json!({"counted": FLOAT})).await;
        assert_eq!(closed["expected"]["amount"], FLOAT + ADULT - REFUND, "{closed}");

        let report = wait_until("the cash in the report", DEADLINE, async || {
            let report = succeed(self.report("methods")).await;
            let rows = list(&report.json(), "items").into_iter().filter(|row| row["method"] == "cash");
            let cash: i64 = rows.map(|row| row["total"]["amount"].as_i64().unwrap()).sum();
            (cash == ADULT - REFUND).then_some(report)
        })
        .await;
        assert!(
            report.header("x-may-be-stale") == "true" && !report.header("x-as-of").is_empty(),
            "{report}"
        );
        let first_card = json!({"amount": ADULT, "paid_with": "invoice"});
        let cards = format!("{}/gift-cards", self.cinema);
        assert_eq!(succeed(self.manager.post_once(&cards, first_card)).await.code(), 201);
        assert!(succeed(self.cashier.get(&self.poster_url)).await.body == poster(), "another image");
        closed
    }

    pub async fn find_at_home(&self, closed: &Value) {
        step("eu has the shift that was worked without it");
        let listed = wait_until("the closed shift in the report of eu", DEADLINE, async || {
            let report = succeed(self.report("shifts")).await;
            let shift = list(&report.json(), "items").pop().filter(|_| report.header("x-region") == "eu")?;
            (shift["late"]["amount"] == 0).then_some(shift)
        })
        .await;
        for (field, value) in closed.as_object().unwrap() {
            assert_eq!(&listed[field], value, "{field}");
        }
    }
}
