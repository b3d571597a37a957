//! Idle connections to one process, kept for the next requests. Each worker thread has its own.
//!
//! A connection has no task of its own: the task that waits for its response drives it, so that a request and its
//! response are handled by one task. hyper writes the request and determines where the response ends.
//!
//! Invariant: a connection is in the pool only after its last response has been read to the end.

use std::pin::{Pin, pin};
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Waker};
use std::time::{Duration, Instant};

use axum::body::Body;
use bytes::Bytes;
use common::tls;
use http::{Request, Response};
use hyper::body::{Body as _, Frame, Incoming, SizeHint};
use hyper::client::conn::{TrySendError, http1};
use hyper_util::rt::TokioIo;
use tokio::task::coop::unconstrained;

use crate::workers;

/// Longer than the pauses between requests of a busy client, and shorter than the idle timeouts of firewalls.
const MAX_IDLE: Duration = Duration::from_secs(30);
/// For each worker.
const MAX_IDLE_CONNECTIONS: usize = 1_024;

pub struct Connection {
    sender: http1::SendRequest<Body>,
    /// `None` once the connection has ended. It is dropped at that moment, because dropping it wakes the futures that
    /// wait for it.
    driver: Option<http1::Connection<TokioIo<tls::Connection>, Body>>,
}

impl Connection {
    pub async fn handshake(stream: tls::Connection) -> hyper::Result<Box<Self>> {
        let (sender, driver) = http1::handshake(TokioIo::new(stream)).await?;
        Ok(Box::new(Self { sender, driver: Some(driver) }))
    }

    fn drive(&mut self, cx: &mut Context<'_>) {
        let has_ended = self.driver.as_mut().is_some_and(|driver| Pin::new(driver).poll(cx).is_ready());
        if has_ended {
            self.driver = None;
        }
    }

    /// Returns the response's head and the connection, on which the body follows. If the request could not be sent,
    /// the error returns it.
    pub async fn send(
        mut self: Box<Self>,
        request: Request<Body>,
    ) -> Result<(Response<Incoming>, Box<Self>), TrySendError<Request<Body>>> {
        // `drive` produces the response in this very task, so the response future needs no waker.
        let mut response = pin!(unconstrained(self.sender.try_send_request(request)));
        let head = std::future::poll_fn(|cx| {
            self.drive(cx);
            response.as_mut().poll(&mut Context::from_waker(Waker::noop()))
        })
        .await?;
        Ok((head, self))
    }

    /// Whether the connection can send another request: the last response is complete and the peer has not closed.
    fn is_reusable(&mut self) -> bool {
        let Some(driver) = &mut self.driver else { return false };
        let mut cx = Context::from_waker(Waker::noop());
        pin!(unconstrained(driver)).poll(&mut cx).is_pending() && self.sender.is_ready()
    }
}

impl std::fmt::Debug for Connection {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Connection").field("has_ended", &self.driver.is_none()).finish_non_exhaustive()
    }
}

#[derive(Debug)]
struct IdleConnection {
    connection: Box<Connection>,
    since: Instant,
}

/// The idle connections of each worker, oldest first.
#[derive(Debug)]
pub struct ConnectionPool(Box<[Mutex<Vec<IdleConnection>>]>);

impl ConnectionPool {
    /// One list for each worker, and one for all other threads.
    pub fn new(workers: usize) -> Self {
        Self((0..=workers).map(|_| Mutex::default()).collect())
    }

    fn lock_own(&self) -> std::sync::MutexGuard<'_, Vec<IdleConnection>> {
        let own = workers::current() % self.0.len();
        self.0[own].lock().expect("no code panics while holding the lock")
    }

    /// Takes the connection that was used last, so that surplus connections reach their idle limit.
    pub fn take(&self) -> Option<Box<Connection>> {
        let idle = self.lock_own().pop()?;
        (idle.since.elapsed() < MAX_IDLE).then_some(idle.connection)
    }

    fn put(&self, mut connection: Box<Connection>) {
        if !connection.is_reusable() {
            return;
        }
        let mut idle = self.lock_own();
        if idle.len() < MAX_IDLE_CONNECTIONS {
            idle.push(IdleConnection { connection, since: Instant::now() });
        }
    }

    /// Closes the connections that have reached their idle limit.
    pub fn close_idle(&self) {
        for idle in &self.0 {
            let mut idle = idle.lock().expect("no code panics while holding the lock");
            let expired = idle.partition_point(|idle| idle.since.elapsed() >= MAX_IDLE);
            idle.drain(..expired);
        }
    }
}

/// A response's body. It drives its connection and returns it to the pool at the end.
#[derive(Debug)]
pub struct ResponseBody {
    body: Incoming,
    connection: Option<Box<Connection>>,
    pool: Arc<ConnectionPool>,
}

impl ResponseBody {
    pub fn new(body: Incoming, connection: Box<Connection>, pool: Arc<ConnectionPool>) -> Self {
        let mut body = Self { body, connection: Some(connection), pool };
        body.release_at_end();
        body
    }

    fn release_at_end(&mut self) {
        if self.body.is_end_stream() {
            self.release();
        }
    }

    fn release(&mut self) {
        if let Some(connection) = self.connection.take() {
            self.pool.put(connection);
        }
    }

    /// The next frame, if it has already been received.
    fn poll_received(&mut self) -> Poll<Option<Result<Frame<Bytes>, hyper::Error>>> {
        let next = std::future::poll_fn(|cx| Pin::new(&mut self.body).poll_frame(cx));
        pin!(unconstrained(next)).poll(&mut Context::from_waker(Waker::noop()))
    }
}

impl hyper::body::Body for ResponseBody {
    type Data = Bytes;
    type Error = hyper::Error;

    fn poll_frame(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, hyper::Error>>> {
        let this = self.get_mut();
        let mut frame = this.poll_received();
        if frame.is_pending()
            && let Some(connection) = &mut this.connection
        {
            connection.drive(cx);
            frame = this.poll_received();
        }
        match &frame {
            Poll::Ready(None) => this.release(),
            Poll::Ready(Some(Ok(_))) => this.release_at_end(),
            Poll::Ready(Some(Err(_))) => this.connection = None,
            Poll::Pending => {}
        }
        frame
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}
