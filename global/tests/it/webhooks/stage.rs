//! The service, its table of events, and receivers on loopback.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use axum::response::{IntoResponse, Response};
use common::webhook_signature::SigningSecret;
use common::{CinemaId, CompanyId, EventId, clock};
use http::{HeaderMap, StatusCode};
use migrations::testing::TestPostgres;
use serde_json::{Value, json};

use crate::support::{Service, eventually, start};

pub const ENDPOINTS: &str = "/v1/webhook-endpoints";

pub fn cinema() -> CinemaId {
    CinemaId::new(&"eu".parse().unwrap())
}

pub struct Stage {
    pub s: Service,
    pub root: String,
    pub db: deadpool_postgres::Object,
    _postgres: TestPostgres,
}

impl Stage {
    pub async fn new() -> Self {
        let (_postgres, s) = start().await;
        let db = migrations::pool(s.config.postgres_url.reveal(), 1).unwrap().get().await.unwrap();
        Self { root: s.token("root").await, s, db, _postgres }
    }

    /// Adds an endpoint of the first company, and returns its path and its secret.
    pub async fn add(&self, mut endpoint: Value) -> (String, String) {
        endpoint["company_id"] = json!(CompanyId::FIRST);
        let added = self.s.post(ENDPOINTS, &self.root, endpoint).await.expect(201);
        (format!("{ENDPOINTS}/{}", added.text("id")), added.text("secret"))
    }

    pub async fn store_at(
        &self,
        company: CompanyId,
        cinema: CinemaId,
        kind: &str,
        count: usize,
    ) -> BTreeSet<String> {
        let ids: Vec<_> = (0..count).map(|_| EventId::new().0).collect();
        let bodies: Vec<_> =
            ids.iter().map(|id| json!({"id": EventId(*id), "type": kind}).to_string()).collect();
        let sql = "INSERT INTO events (position, stored_at, id, company_id, cinema_id, type, body)
                   SELECT n + (SELECT coalesce(max(position), 0) FROM events), now(), id, $1, $2, $3, body
                     FROM unnest($4::uuid[], $5::text[]) WITH ORDINALITY AS e (id, body, n)";
        self.db.execute(sql, &[&company.0, &cinema.0, &kind, &ids, &bodies]).await.unwrap();
        ids.iter().map(|id| EventId(*id).to_string()).collect()
    }

    pub async fn store(&self, count: usize) -> BTreeSet<String> {
        self.store_at(CompanyId::FIRST, cinema(), "order.confirmed", count).await
    }

    pub async fn get(&self, path: &str) -> Value {
        self.s.get(path, &self.root).await.expect(200).body
    }

    pub async fn ask(&self, path: &str) -> String {
        self.s.post(path, &self.root, json!({})).await.expect(202).text("event_id")
    }

    /// Waits until the endpoint's newest delivery has this value, and returns it.
    pub async fn newest(&self, endpoint: &str, field: &str, value: Value) -> Value {
        let mut newest = Value::Null;
        eventually(&format!("{field} is {value}"), async || {
            newest = self.get(&format!("{endpoint}/deliveries?limit=1")).await["items"][0].clone();
            newest[field] == value
        })
        .await;
        newest
    }

    pub async fn until(&self, sql: &str) {
        eventually(sql, async || self.db.query_one(sql, &[]).await.unwrap().get::<_, bool>(0)).await;
    }
}

#[derive(Clone)]
pub struct Call {
    pub id: String,
    pub is_accepted: bool,
    headers: HeaderMap,
    body: String,
}

impl Call {
    pub fn is_signed_with(&self, secret: &str) -> bool {
        let now = clock::system_now().as_second();
        SigningSecret::parse(secret).unwrap().verify(&self.headers, self.body.as_bytes(), now)
    }
}

pub struct Receiver {
    pub url: String,
    calls: Arc<Mutex<Vec<Call>>>,
}

pub fn status(code: u16) -> Option<Response> {
    Some(StatusCode::from_u16(code).unwrap().into_response())
}

impl Receiver {
    /// `respond` gets the number of earlier calls. `None`: it never responds.
    pub async fn start(respond: fn(usize) -> Option<Response>) -> Self {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/hooks?token=private", listener.local_addr().unwrap());
        let calls = Arc::<Mutex<Vec<Call>>>::default();
        let shared = calls.clone();
        let handler = move |headers: HeaderMap, body: String| {
            let id = headers["webhook-id"].to_str().unwrap().to_owned();
            assert_eq!(serde_json::from_str::<Value>(&body).unwrap()["id"], id);
            let mut calls = shared.lock().unwrap();
            let response = respond(calls.len());
            let is_accepted = response.as_ref().is_some_and(|response| response.status().is_success());
            calls.push(Call { id, is_accepted, headers, body });
            async move {
                match response {
                    Some(response) => response,
                    None => std::future::pending().await,
                }
            }
        };
        let routes: axum::Router = axum::Router::new().fallback(handler);
        tokio::spawn(async move { axum::serve(listener, routes).await });
        Self { url, calls }
    }

    pub fn calls(&self) -> Vec<Call> {
        self.calls.lock().unwrap().clone()
    }

    /// Waits until it has accepted these events, and checks that it has accepted nothing else and none twice.
    pub async fn gets(&self, events: &BTreeSet<String>) {
        let count = || self.calls.lock().unwrap().iter().filter(|call| call.is_accepted).count();
        eventually("the events arrive", async || count() >= events.len()).await;
        let accepted = self.calls().into_iter().filter(|call| call.is_accepted).map(|call| call.id);
        assert_eq!((&accepted.collect::<BTreeSet<_>>(), count()), (events, events.len()));
    }
}
