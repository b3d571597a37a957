//! Whether this process reaches its database, and how it sends callers to other processes while it does not.
//!
//! Invariant: without the database the process has no gRPC connection. Otherwise the feed's heartbeats would tell a
//! follower that nothing has changed, while other processes accept logouts.

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::State;
use axum::middleware::map_response_with_state;
use axum::response::Response;
use axum::routing::get;
use common::tls::Connection;
use http::{HeaderValue, StatusCode, header};
use tokio_util::sync::CancellationToken;

/// A single broken connection to Postgres must not disconnect every follower.
const LOST_AFTER: Duration = Duration::from_secs(2);

struct Contact {
    last_success: Instant,
    /// Cancelled when the database is lost, and replaced when it is back.
    lost: CancellationToken,
}

#[derive(Clone)]
pub struct DatabaseContact(Arc<Mutex<Contact>>);

impl DatabaseContact {
    /// For a process that has just used its database.
    pub fn established() -> Self {
        Self(Arc::new(Mutex::new(Contact { last_success: Instant::now(), lost: CancellationToken::new() })))
    }

    pub fn record_success(&self) {
        let mut contact = self.lock();
        contact.last_success = Instant::now();
        if contact.lost.is_cancelled() {
            contact.lost = CancellationToken::new();
        }
    }

    pub fn record_failure(&self) {
        let contact = self.lock();
        if contact.last_success.elapsed() >= LOST_AFTER {
            contact.lost.cancel();
        }
    }

    fn is_lost(&self) -> bool {
        self.lock().lost.is_cancelled()
    }

    /// A gRPC connection that ends when the database is lost. `None`: it is lost now.
    pub fn admit(&self, connection: Connection) -> Option<Connection> {
        let lost = self.lock().lost.clone();
        (!lost.is_cancelled()).then(|| connection.until(lost))
    }

    /// Adds `/readyz` for the probes of gateways, which cannot reach the operations port.
    pub fn report_in(self, router: Router) -> Router {
        let readiness = get(readiness).with_state(self.clone());
        router.route("/readyz", readiness).layer(map_response_with_state(self, close_if_lost))
    }

    fn lock(&self) -> MutexGuard<'_, Contact> {
        self.0.lock().expect("no code panics while holding it")
    }
}

async fn readiness(State(contact): State<DatabaseContact>) -> StatusCode {
    if contact.is_lost() { StatusCode::SERVICE_UNAVAILABLE } else { StatusCode::OK }
}

/// A load balancer leads only new connections to another process.
async fn close_if_lost(State(contact): State<DatabaseContact>, mut response: Response) -> Response {
    if contact.is_lost() {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    response
}
