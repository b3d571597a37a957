//! A region that sells through the adapter, against `localstripe` and Stripe's official client (`stripe_server.py`).
//! Its tests run when `E2E_PYTHON` names a Python with both; `scripts/test` provides it.

use std::io::Write;
use std::process::Stdio;
use std::sync::Arc;

use common::{PaymentId, clock};
use domain::work::Job;
use engine::testing::show_with;
use jiff::SignedDuration;
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::runtime::config::stripe::StripeConfig;
use crate::runtime::providers::stripe::Stripe;
use crate::sales::payments::{Differences, ProviderComparison};
use crate::sales::reconciler;
use crate::testing::box_office::{BoxOffice, Caller};
use crate::testing::{Answer, TestRegion};

pub const VISA: &str = "pm_card_visa";
pub const DECLINED: &str = "pm_card_chargeCustomerFail";
pub const CONFIRM: &str = "POST payment_intents/ID/confirm";
pub const CREATE: &str = "POST checkout/sessions";
pub const RETURN_URL: &str = "https://shop.example/return";

pub struct Shop {
    pub office: BoxOffice,
    pub config: StripeConfig,
    server: Arc<tokio::process::Child>,
}

impl Shop {
    pub async fn open() -> Option<Self> {
        Self::open_as("main").await
    }

    /// `account` names the account of most cinemas. A test that reads its metrics needs a name of its own.
    pub async fn open_as(account: &str) -> Option<Self> {
        let Ok(python) = std::env::var("E2E_PYTHON") else {
            writeln!(std::io::stderr(), "SKIPPED: E2E_PYTHON names no Python with localstripe and stripe")
                .unwrap();
            return None;
        };
        let mut server = tokio::process::Command::new(python)
            .args(["-c", include_str!("stripe_server.py")])
            .env("CLOCK_OFFSET_SECS", clock::offset_secs().to_string())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .unwrap();
        let port = BufReader::new(server.stdout.take().unwrap()).lines().next_line().await.unwrap();
        let config = json!({
            "api_url": format!("http://127.0.0.1:{}", port.expect("the test server did not start")),
            "timeout_ms": 60_000,
            "return_origins": ["https://shop.example"],
            "accounts": {
                account: { "secret_key": "sk_test_main", "webhook_secret": "whsec_main" },
                "north": { "secret_key": "sk_test_north", "cinemas": [domain::testing::facts().cinema] },
            },
        });
        Some(Self::at(serde_json::from_value(config).unwrap(), Arc::new(server)).await)
    }

    async fn at(config: StripeConfig, server: Arc<tokio::process::Child>) -> Self {
        let region = TestRegion::start_with(None, Box::new(Stripe::new(&config).unwrap())).await;
        let show = show_with(&region.app.engine, |_| {}).await;
        Self { office: BoxOffice { region, provider: Default::default(), show }, config, server }
    }

    /// Another region with the same accounts.
    pub async fn neighbor(&self) -> Self {
        Self::at(self.config.clone(), self.server.clone()).await
    }

    pub async fn control(&self, name: &str, body: Value) -> Value {
        let request =
            common::https::client().build().unwrap().post(format!("{}/_config/{name}", self.config.api_url));
        request.json(&body).send().await.unwrap().json().await.unwrap()
    }

    /// A failure that Stripe advises not to retry.
    pub async fn fail_once(&self, call: &str, status: u16, has_effect: bool) {
        self.fail_with_advice(call, status, has_effect, Some(false)).await;
    }

    pub async fn fail_with_advice(
        &self,
        call: &str,
        status: u16,
        has_effect: bool,
        should_retry: Option<bool>,
    ) {
        let fault =
            json!({ "call": call, "status": status, "has_effect": has_effect, "should_retry": should_retry });
        self.control("fault", fault).await;
    }

    /// How many requests an endpoint has received.
    pub async fn calls(&self, name: &str) -> usize {
        let is_it = |call: &&Value| call.as_str().unwrap().rsplit_once(' ').unwrap().0 == name;
        self.state().await["calls"].as_array().unwrap().iter().filter(is_it).count()
    }

    pub async fn state(&self) -> Value {
        self.control("state", json!({})).await
    }

    /// Checks what Stripe has charged and refunded, and that the official client accepts all calls so far.
    pub async fn assert_totals(&self, charged: i64, refunded: i64) {
        let state = self.state().await;
        assert_eq!(state["violations"], json!([]));
        assert_eq!(state["totals"], json!([charged, refunded]), "{}", state["calls"]);
    }

    pub async fn order(&self, seat: &str) -> Order<'_> {
        let customer = self.office.sign_in("customer");
        let id = customer.reserve(seat, &[seat]).await.id().to_owned();
        Order { customer, id }
    }

    /// Does what the reconciler does after the payment's deadline.
    pub async fn expire(&self, payment: &str) {
        let app = &self.office.region.app;
        let id: PaymentId = payment.parse().unwrap();
        let later = clock::now() + SignedDuration::from_hours(1);
        assert!(reconciler::settle(app, id.journal(), Job::Payment(id), later).await);
    }

    pub async fn compare(&self) -> Differences {
        let until = clock::now() + SignedDuration::from_mins(1);
        ProviderComparison::new(self.office.region.app.clone()).pass(until).await.unwrap()
    }

    pub async fn webhook(&self, body: &str, signature: &Value) -> u16 {
        let headers = [("stripe-signature", signature.as_str().unwrap())];
        let path = "/v1/webhooks/payments/stripe";
        self.office.region.send_text("POST", path, &headers, Some(body.into())).await.status.as_u16()
    }

    pub async fn refund(&self, payment: &str, key: &str, amount: i64) -> Answer {
        let body = json!({ "amount": amount, "reason": "noise" });
        self.office
            .sign_in("employee")
            .send("POST", &format!("/v1/payments/{payment}/refunds"), key, body)
            .await
    }
}

pub struct Order<'a> {
    pub customer: Caller<'a>,
    pub id: String,
}

impl Order<'_> {
    pub async fn post(&self, what: &str, body: Value) -> Answer {
        let (path, key) = (format!("/v1/reservations/{}/{what}", self.id), clock::uuid_v7().to_string());
        self.customer.send("POST", &path, &key, body).await
    }

    pub async fn pay(&self, token: &str) -> Answer {
        self.post("payments", json!({ "method": "card", "token": token, "return_url": RETURN_URL })).await
    }

    pub async fn read(&self, payment: &str) -> Value {
        self.customer.get(&format!("/v1/payments/{payment}")).await.body
    }

    pub async fn refresh(&self, payment: &str) -> Value {
        self.customer.send("POST", &format!("/v1/payments/{payment}/refresh"), "1", json!({})).await.body
    }
}
