//! The public port: HTTP/1.1 and HTTP/2, with or without TLS.
//!
//! Invariant: no client can occupy a connection forever, whatever it sends or fails to send. Heads, bodies and
//! responses have time limits, and connections, streams, headers and bytes are limited in number.

mod framing;
mod io;
mod malformed;
mod tls;
mod unread;

use std::convert::Infallible;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::Context;
use axum::body::Body;
use axum::response::Response;
use common::clock;
use http::{HeaderMap, HeaderValue, Request, Version, header};
use hyper::body::Incoming;
use hyper::server::conn::{http1, http2};
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::graceful::{GracefulShutdown, Watcher};
use jiff::fmt::rfc2822::DateTimePrinter;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::signal::unix::{SignalKind, signal};
use tokio_util::sync::CancellationToken;

use crate::address::is_trusted;
use crate::app::App;
use crate::browser::add_security_headers;
use crate::config::{Config, ServerConfig};
use crate::fair_share::FairShare;
use crate::metrics::Metrics;
use crate::public_api::PublicApi;
use crate::workers::{self, Workers};
use framing::{DetectedError, FramingError};
use io::CheckedStream;
use malformed::Malformed;
use tls::Tls;
pub use tls::{ACME_PROTOCOL, load as load_certificate};
use unread::UnreadResponses;

/// The first bytes of every HTTP/2 connection without TLS (RFC 9113 §3.4).
const PREFACE: &[u8; 24] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
const PREFACE_POLL_INTERVAL: Duration = Duration::from_millis(5);

/// What all connections share.
struct Server {
    api: PublicApi,
    region: HeaderValue,
    options: ServerConfig,
    metrics: Metrics,
    http1: http1::Builder,
    http2: http2::Builder<TokioExecutor>,
    tls: Option<Tls>,
    stop: CancellationToken,
}

/// Serves until `stop`, then finishes the requests under way, for at most `drain_time`.
pub async fn serve(
    listener: TcpListener,
    api: PublicApi,
    app: &App,
    config: &Config,
    stop: CancellationToken,
    drain_time: Duration,
) -> anyhow::Result<()> {
    let options = config.server.clone();
    let server = Arc::new(Server {
        api,
        region: HeaderValue::from_str(config.region.as_str())?,
        http1: http1_builder(&options),
        http2: http2_builder(&options),
        tls: Tls::new(&config.tls)?,
        metrics: app.metrics.clone(),
        stop: stop.clone(),
        options,
    });
    let mut hangup = signal(SignalKind::hangup()).context("cannot listen for SIGHUP")?;
    let (tls, until) = (server.tls.clone(), stop.clone());
    tokio::spawn(until.run_until_cancelled_owned(async move {
        match tls.and_then(|tls| tls.files) {
            Some(files) => files.keep_fresh(hangup).await,
            // Without a handler the signal would end the process.
            None => while hangup.recv().await.is_some() {},
        }
    }));
    let connection_limit =
        FairShare::new(server.options.max_connections, server.options.max_connections_per_address);
    let workers = Workers::start(workers::count(server.options.workers), |number| {
        let load_shedder = app.load_shedder.clone();
        async move { load_shedder.measure(number).await }
    })?;
    let (adjusting, until) = (app.clone(), stop.clone());
    tokio::spawn(until.run_until_cancelled_owned(async move {
        adjusting.load_shedder.adjust(&adjusting.metrics).await;
    }));
    let graceful = GracefulShutdown::new();
    while let Some((stream, peer)) = common::http::accept(&listener, &stop).await {
        // A trusted proxy has the connections of many clients.
        let address = Some(peer.ip()).filter(|address| !is_trusted(*address, &app.trusted_proxies));
        let Ok(share) = connection_limit.take(address, 1) else {
            // Closed without a response, which would need the resources that the limit protects.
            server.metrics.connections_refused.inc();
            continue;
        };
        let Ok(stream) = stream.into_std() else { continue };
        let (server, watcher) = (server.clone(), graceful.watcher());
        workers.serve(move || async move {
            server.metrics.connections.inc();
            // Registers the socket with the reactor of the worker's own runtime.
            if let Ok(stream) = TcpStream::from_std(stream) {
                server.serve_connection(stream, peer, watcher).await;
            }
            server.metrics.connections.dec();
            drop(share);
        });
    }
    tokio::select! {
        () = graceful.shutdown() => {}
        () = tokio::time::sleep(drain_time) => {
            tracing::warn!("closing connections that are still open after the drain time");
        }
    }
    Ok(())
}

fn http1_builder(options: &ServerConfig) -> http1::Builder {
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new())
        .header_read_timeout(Duration::from_millis(options.header_timeout_ms))
        .max_headers(options.max_headers)
        .max_buf_size(options.max_head_bytes);
    http
}

fn http2_builder(options: &ServerConfig) -> http2::Builder<TokioExecutor> {
    let mut http = http2::Builder::new(TokioExecutor::new());
    http.timer(TokioTimer::new())
        .max_concurrent_streams(options.max_streams)
        .max_header_list_size(u32::try_from(options.max_head_bytes).unwrap_or(u32::MAX))
        // Streams that are opened and immediately reset cost the server much more than the client (CVE-2023-44487).
        .max_pending_accept_reset_streams(20)
        .max_local_error_reset_streams(100)
        .keep_alive_interval(Duration::from_secs(20))
        .keep_alive_timeout(Duration::from_secs(20));
    http
}

/// Whether a connection without TLS starts with the HTTP/2 preface. The bytes stay in the socket. `None`: the client
/// has closed the connection without sending anything.
async fn starts_with_preface(stream: &TcpStream) -> Option<bool> {
    let mut received = [0; PREFACE.len()];
    loop {
        let length = stream.peek(&mut received).await.ok()?;
        match received[..length] == PREFACE[..length] {
            _ if length == 0 => return None,
            false => return Some(false),
            true if length == PREFACE.len() => return Some(true),
            // `peek` returns the same bytes again immediately, so it is called again only after a pause.
            true => tokio::time::sleep(PREFACE_POLL_INTERVAL).await,
        }
    }
}

impl Server {
    async fn serve_connection(self: &Arc<Self>, stream: TcpStream, peer: SocketAddr, watcher: Watcher) {
        // Without it, small responses would wait for the acknowledgement of the previous ones.
        let _ = stream.set_nodelay(true);
        let timeout = Duration::from_millis(self.options.header_timeout_ms);
        let Some(tls) = &self.tls else {
            let is_http2 = tokio::time::timeout(timeout, starts_with_preface(&stream));
            // A connection on which the client has sent nothing yet is closed immediately at shutdown.
            return match self.stop.run_until_cancelled(is_http2).await {
                Some(Ok(Some(false))) => self.serve_http1(stream, peer, watcher).await,
                Some(Ok(Some(true))) => Box::pin(self.serve_http2(stream, peer, watcher)).await,
                None | Some(Ok(None) | Err(_)) => {}
            };
        };
        // Boxed like HTTP/2 above: the larger futures must not increase the size of every plain HTTP/1.1 connection.
        match Box::pin(tokio::time::timeout(timeout, tls.acceptor.accept(stream))).await {
            Ok(Ok(stream)) if stream.get_ref().1.alpn_protocol() == Some(b"h2") => {
                Box::pin(self.serve_http2(stream, peer, watcher)).await;
            }
            Ok(Ok(stream)) if stream.get_ref().1.alpn_protocol() == Some(ACME_PROTOCOL) => {}
            Ok(Ok(stream)) => Box::pin(self.serve_http1(stream, peer, watcher)).await,
            Ok(Err(error)) => tracing::debug!(%error, peer = %peer.ip(), "the TLS handshake failed"),
            Err(_) => tracing::debug!(peer = %peer.ip(), "the TLS handshake timed out"),
        }
    }

    async fn serve_http1<T>(self: &Arc<Self>, stream: T, peer: SocketAddr, watcher: Watcher)
    where
        T: AsyncRead + AsyncWrite + Unpin + Send + 'static,
    {
        let detected = Arc::new(DetectedError::default());
        let io = self.checked(stream, peer, &detected);
        let this = self.clone();
        let service = service_fn(move |request| this.clone().handle(request, peer, detected.clone()));
        // hyper itself applies the time limit for heads.
        if let Err(error) = watcher.watch(self.http1.serve_connection(io, service)).await {
            tracing::debug!(%error, peer = %peer.ip(), "a connection ended with an error");
        }
    }

    async fn serve_http2<T>(self: &Arc<Self>, stream: T, peer: SocketAddr, watcher: Watcher)
    where
        T: AsyncRead + AsyncWrite + Unpin + Send + 'static,
    {
        let detected = Arc::new(DetectedError::default());
        let io = self.checked(stream, peer, &detected);
        let unread = Arc::new(UnreadResponses::default());
        let has_request = Arc::new(AtomicBool::new(false));
        let (this, responses, first_request) = (self.clone(), unread.clone(), has_request.clone());
        let service = service_fn(move |request: Request<Incoming>| {
            first_request.store(true, Ordering::Relaxed);
            let response = this.clone().handle(request, peer, detected.clone());
            let responses = responses.clone();
            async move { response.await.map(|response| response.map(|body| responses.track(body))) }
        });
        let mut connection = pin!(watcher.watch(self.http2.serve_connection(io, service)));
        let header_timeout = Duration::from_millis(self.options.header_timeout_ms);
        let mut first_request_timeout = pin!(tokio::time::sleep(header_timeout));
        let mut is_in_use = false;
        let unread_timeout = unread.timed_out(Duration::from_millis(self.options.write_stall_ms));
        let mut unread_timeout = pin!(unread_timeout);
        let result = loop {
            tokio::select! {
                result = &mut connection => break result,
                () = &mut unread_timeout => {
                    return tracing::debug!(
                        peer = %peer.ip(),
                        "closing a connection whose client does not read its responses"
                    );
                }
                () = &mut first_request_timeout, if !is_in_use => match has_request.load(Ordering::Relaxed) {
                    true => is_in_use = true,
                    false => return,
                },
            }
        };
        if let Err(error) = result {
            tracing::debug!(%error, peer = %peer.ip(), "a connection ended with an error");
        }
    }

    fn checked<T>(
        self: &Arc<Self>,
        stream: T,
        peer: SocketAddr,
        detected: &Arc<DetectedError>,
    ) -> TokioIo<CheckedStream<T>> {
        let this = self.clone();
        let refuse = move || {
            let mut response = this.refuse(Malformed::Framing(FramingError::HeadTooLarge), peer, false);
            set_date(response.headers_mut());
            response
        };
        TokioIo::new(CheckedStream::new(stream, detected.clone(), &self.options, refuse))
    }

    fn refuse(&self, malformed: Malformed, peer: SocketAddr, is_page: bool) -> Response {
        self.metrics.malformed.with_label_values(&[malformed.as_str()]).inc();
        let mut response = malformed.response(&self.region, peer);
        add_security_headers(response.headers_mut(), is_page);
        response
    }

    async fn handle(
        self: Arc<Self>,
        request: Request<Incoming>,
        peer: SocketAddr,
        detected: Arc<DetectedError>,
    ) -> Result<Response, Infallible> {
        let malformed = detected.get().map(Malformed::Framing).or_else(|| {
            malformed::check(request.method(), request.uri(), request.version(), request.headers())
        });
        let is_page = !request.uri().path().starts_with("/v1/");
        if let Some(malformed) = malformed {
            let mut response = self.refuse(malformed, peer, is_page);
            if request.version() == Version::HTTP_2 {
                response.headers_mut().remove(header::CONNECTION);
            }
            return Ok(response);
        }
        if !request.method().is_safe() {
            common::solo::note_change();
        }
        let mut response = self.api.handle(request.map(Body::new), peer).await;
        add_security_headers(response.headers_mut(), is_page);
        // The pages take the server's time from `Date`, which hyper fills in from the system's clock.
        if clock::offset_secs() != 0 {
            set_date(response.headers_mut());
        }
        Ok(response)
    }
}

fn set_date(headers: &mut HeaderMap) {
    if let Ok(date) = DateTimePrinter::new().timestamp_to_rfc9110_string(&clock::now())
        && let Ok(date) = HeaderValue::try_from(date)
    {
        headers.insert(header::DATE, date);
    }
}
