//! Runs `receiver.py`, and reads what it has received.

use std::collections::BTreeMap;
use std::process::Stdio;
use std::time::{Duration, Instant};

use reqwest::Method;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

use super::DEADLINE;
use crate::client::{Client, text};
use crate::counter_away::succeed;
use crate::world::World;

pub struct Receiver {
    client: Client,
    _process: Child,
}

#[derive(Debug, Deserialize)]
pub struct Call {
    id: String,
    body: String,
    /// Why `standardwebhooks` refused it.
    error: Option<String>,
    is_accepted: bool,
}

impl Receiver {
    pub async fn start(world: &World, python: &str) -> Self {
        let mut command = Command::new(python);
        command.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/webhooks/receiver.py"));
        let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let url = BufReader::new(process.stdout.take().unwrap()).lines().next_line().await.unwrap();
        Self { client: world.gateway("us").at(&url.expect("the receiver starts")), _process: process }
    }

    /// Adds an endpoint for all events of the cinema, and returns its id.
    pub async fn subscribe(&self, admin: &Client, path: &str, cinema: &str) -> String {
        let company = text(&succeed(admin.get(&format!("/v1/cinemas/{cinema}"))).await.json(), "company_id");
        let wish = json!({"company_id": company, "cinema_id": cinema, "url": format!("{}{path}", self.client.base())});
        let endpoint = succeed(admin.post("/v1/webhook-endpoints", wish)).await.ok(201);
        assert_eq!(self.client.request(Method::PUT, path).json(endpoint["secret"].clone()).await.code(), 200);
        text(&endpoint, "id")
    }

    /// Asserts that every call was verified, and that an id always had the same body.
    pub async fn calls(&self, path: &str) -> Vec<Call> {
        let calls: Vec<Call> = serde_json::from_slice(&self.client.get(path).await.body).unwrap();
        let mut bodies = BTreeMap::new();
        for call in &calls {
            assert_eq!(call.error, None, "{call:?}");
            assert_eq!(*bodies.entry(&call.id).or_insert(&call.body), &call.body);
        }
        calls
    }

    /// The accepted events by their `sequence`, once there are `count` of them or the deadline has passed.
    pub async fn events(&self, path: &str, count: usize) -> Vec<Value> {
        let began = Instant::now();
        loop {
            let accepted = self.calls(path).await.into_iter().filter(|call| call.is_accepted);
            let bodies: BTreeMap<String, String> = accepted.map(|call| (call.id, call.body)).collect();
            if bodies.len() >= count || began.elapsed() > DEADLINE {
                let event = |(id, body): (String, String)| {
                    let event: Value = serde_json::from_str(&body).unwrap();
                    assert_eq!(event["id"], id);
                    event
                };
                return super::by_sequence(bodies.into_iter().map(event).collect());
            }
            tokio::time::sleep(Duration::from_millis(250)).await;
        }
    }
}
