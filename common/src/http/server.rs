//! The HTTP/1 and HTTP/2 server of a service's public port.

use std::convert::Infallible;
use std::fmt::Display;
use std::future::{Ready, ready};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use axum::Router;
use axum::body::Body;
use axum::extract::{ConnectInfo, Request};
use axum::response::Response;
use bytes::Bytes;
use futures::TryFutureExt;
use futures::future::{Either, MapOk};
use http_body_util::{Either as EitherBody, Full};
use hyper::body::Incoming;
use hyper::service::Service;
use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::server::conn::auto;
use hyper_util::server::graceful::GracefulShutdown;
use tokio::net::{TcpListener, TcpStream, ToSocketAddrs};
use tokio_util::sync::CancellationToken;
use tower::ServiceExt;
use tower::util::Oneshot;

use super::FastPath;
use super::request_body::read_to_end;
use crate::address::X_REAL_IP;
use crate::tls::{Operator, Tls};

/// The pause after `accept` fails, for example because too many files are open.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);
/// More than a gateway accepts, because it adds headers of its own.
const MAX_HEADERS: usize = 288;

/// Binds a listener. The error names the address.
pub async fn bind(address: impl ToSocketAddrs + Display) -> anyhow::Result<TcpListener> {
    TcpListener::bind(&address).await.with_context(|| format!("cannot listen on {address}"))
}

/// A listener, and the connections that it accepts.
pub struct Port {
    pub listener: TcpListener,
    pub tls: Tls,
    /// Otherwise clients may also connect without TLS, so that a running platform can switch to it.
    pub require_tls: bool,
}

impl From<TcpListener> for Port {
    fn from(listener: TcpListener) -> Self {
        Self { listener, tls: Tls::plain(), require_tls: false }
    }
}

/// Serves until `stop`, then waits at most `drain` for the requests in progress.
pub async fn serve(
    port: impl Into<Port>,
    app: Router,
    stop: CancellationToken,
    drain: Duration,
) -> anyhow::Result<()> {
    serve_with(port.into(), app, None, stop, drain).await
}

/// Like [`serve`], but requests that `front` can answer do not reach `app`.
pub async fn serve_with_fast_path(
    front: FastPath,
    port: impl Into<Port>,
    app: Router,
    stop: CancellationToken,
    drain: Duration,
) -> anyhow::Result<()> {
    serve_with(port.into(), app, Some(Arc::new(front)), stop, drain).await
}

/// Accepts the next connection. `None` once `stop` is cancelled.
pub async fn accept(listener: &TcpListener, stop: &CancellationToken) -> Option<(TcpStream, SocketAddr)> {
    loop {
        let accepted = tokio::select! {
            () = stop.cancelled() => return None,
            accepted = listener.accept() => accepted,
        };
        match accepted {
            Ok(accepted) => return Some(accepted),
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                tokio::time::sleep(ACCEPT_PAUSE).await;
            }
        }
    }
}

async fn serve_with(
    Port { listener, tls, require_tls }: Port,
    app: Router,
    front: Option<Arc<FastPath>>,
    stop: CancellationToken,
    drain: Duration,
) -> anyhow::Result<()> {
    let mut http = auto::Builder::new(TokioExecutor::new());
    http.http1().max_headers(MAX_HEADERS);
    let http = Arc::new(http);
    let graceful = GracefulShutdown::new();
    while let Some((stream, peer)) = accept(&listener, &stop).await {
        let (http, watcher) = (http.clone(), graceful.watcher());
        let (app, front) = (app.clone(), front.clone());
        let (tls, stop) = (tls.clone(), stop.clone());
        tokio::spawn(async move {
            // Nagle's algorithm would delay small responses until earlier ones are acknowledged.
            let _ = stream.set_nodelay(true);
            // Boxed, so that an open connection does not keep the memory of its handshake.
            let stream = match stop.run_until_cancelled(Box::pin(tls.accept_http(stream, require_tls))).await
            {
                Some(Ok(stream)) => stream,
                Some(Err(error)) => {
                    tracing::debug!(%error, %peer, "rejected a connection");
                    return;
                }
                None => return,
            };
            let service = ConnectionService { app, front, peer, operator: stream.operator() };
            let connection = http.serve_connection(TokioIo::new(stream), service);
            if let Err(error) = watcher.watch(connection).await {
                tracing::debug!(%error, %peer, "a connection failed");
            }
        });
    }
    drop(listener);
    tokio::select! {
        () = graceful.shutdown() => {}
        () = tokio::time::sleep(drain) => tracing::warn!("connections were still open after the drain time"),
    }
    Ok(())
}

/// Handles one connection's requests.
struct ConnectionService {
    app: Router,
    front: Option<Arc<FastPath>>,
    peer: SocketAddr,
    operator: Option<Operator>,
}

type Answer = http::Response<EitherBody<Full<Bytes>, Body>>;
type ServiceResult = Result<Answer, Infallible>;

impl Service<http::Request<Incoming>> for ConnectionService {
    type Response = Answer;
    type Error = Infallible;
    type Future = Either<Ready<ServiceResult>, MapOk<Oneshot<Router, Request>, fn(Response) -> Answer>>;

    fn call(&self, mut request: http::Request<Incoming>) -> Self::Future {
        let answer = self.front.as_ref().and_then(|front| front.answer(&request));
        if let Some(answer) = answer {
            return Either::Left(ready(Ok(answer.map(|body| EitherBody::Left(Full::new(body))))));
        }
        request.extensions_mut().insert(ConnectInfo(self.peer));
        if let Some(operator) = self.operator {
            request.extensions_mut().insert(operator);
            // No gateway has set this header, and the audit log records it.
            let address = http::HeaderValue::try_from(self.peer.ip().to_string());
            request.headers_mut().insert(X_REAL_IP, address.expect("an address is visible ASCII"));
        }
        let from_app: fn(Response) -> Answer = |response| response.map(EitherBody::Right);
        Either::Right(self.app.clone().oneshot(request.map(read_to_end)).map_ok(from_app))
    }
}
