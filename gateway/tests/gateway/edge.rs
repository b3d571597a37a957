//! The public port with slow, faulty and hostile clients, on raw sockets. `docs/internals/gateway.md` has the same table of
//! malformed requests.

use std::time::{Duration, Instant};

use axum::body::Body;
use common::ShowId;
use gateway::Config;
use http::Request;
use http_body_util::BodyExt;
use hyper_util::rt::{TokioExecutor, TokioIo};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio_util::sync::CancellationToken;

use crate::support::{FakeService, Reply, TestGateway, config, eventually, region, respond};

async fn start_gateway(eu: &FakeService, change: impl FnOnce(&mut Config)) -> TestGateway {
    let mut config = config(&[("eu", eu.url())]).await;
    change(&mut config);
    TestGateway::start(config).await
}

/// Sends the bytes. Returns everything that the gateway sends until it closes the connection, or until `timeout`.
async fn exchange_within(gateway: &TestGateway, bytes: &[u8], timeout: Duration) -> String {
    let mut stream = TcpStream::connect(gateway.addr).await.unwrap();
    stream.write_all(bytes).await.unwrap();
    let mut received = Vec::new();
    let _ = tokio::time::timeout(timeout, stream.read_to_end(&mut received)).await;
    String::from_utf8_lossy(&received).into_owned()
}

async fn exchange(gateway: &TestGateway, text: &str) -> String {
    exchange_within(gateway, text.as_bytes(), Duration::from_secs(10)).await
}

/// The status codes of all responses in the text.
fn statuses(received: &str) -> Vec<&str> {
    received.match_indices("HTTP/1.1 ").map(|(at, _)| &received[at + 9..at + 12]).collect()
}

/// A request that the malformed requests try to smuggle to the service.
const HIDDEN: &str = "GET /v1/movies?hidden HTTP/1.1\r\nHost: a\r\n\r\n";

#[tokio::test]
async fn malformed_requests_are_rejected_and_smuggle_no_other_request() {
    let eu = FakeService::ok("eu").await;
    let gateway = start_gateway(&eu, |_| {}).await;
    let post = |lines: &str, body: &str| format!("POST /v1/cinemas HTTP/1.1\r\n{lines}\r\n\r\n{body}");
    let get = |target: &str, lines: &str| format!("GET {target} HTTP/1.1\r\n{lines}\r\n\r\n");
    let long = "x".repeat(40_000);
    let many: String = (0..150).map(|n| format!("x-{n}: 1\r\n")).collect();
    let smuggled = format!("0\r\n\r\n{HIDDEN}");
    let same_length = HIDDEN.len();
    // (description, bytes, status, part of the response's body; empty: the response has no body)
    let table: Vec<(&str, String, &str, &str)> = vec![
        (
            "both lengths",
            post("Host: a\r\nContent-Length: 5\r\nTransfer-Encoding: chunked", &smuggled),
            "400",
            "both Content-Length and Transfer-Encoding",
        ),
        (
            "both lengths in the other order",
            post("Host: a\r\nTransfer-Encoding: chunked\r\nContent-Length: 5", &smuggled),
            "400",
            "both Content-Length and Transfer-Encoding",
        ),
        (
            "two different lengths",
            post(&format!("Host: a\r\nContent-Length: 0\r\nContent-Length: {same_length}"), HIDDEN),
            "400",
            "",
        ),
        (
            "two equal lengths",
            post("Host: a\r\nContent-Length: 2\r\nContent-Length: 2", "{}"),
            "400",
            "more than one Content-Length",
        ),
        ("a list of lengths", post("Host: a\r\nContent-Length: 2, 2", "{}"), "400", ""),
        ("a signed length", post("Host: a\r\nContent-Length: +2", "{}"), "400", ""),
        ("a negative length", post("Host: a\r\nContent-Length: -1", ""), "400", ""),
        (
            "a length of more than 64 bits",
            post("Host: a\r\nContent-Length: 99999999999999999999999", ""),
            "400",
            "",
        ),
        (
            "an encoding that is not chunked",
            post("Host: a\r\nTransfer-Encoding: xchunked", &smuggled),
            "400",
            "",
        ),
        (
            "chunked before another encoding",
            post("Host: a\r\nTransfer-Encoding: chunked, identity", &smuggled),
            "400",
            "",
        ),
        (
            "another encoding before chunked",
            post("Host: a\r\nTransfer-Encoding: gzip, chunked", &smuggled),
            "400",
            "Transfer-Encoding",
        ),
        (
            "two encodings",
            post("Host: a\r\nTransfer-Encoding: chunked\r\nTransfer-Encoding: chunked", &smuggled),
            "400",
            "Transfer-Encoding",
        ),
        ("a space before the colon", post("Host: a\r\nContent-Length : 5", HIDDEN), "400", ""),
        (
            "an encoding hidden by a vertical tab",
            post("Host: a\r\nTransfer-Encoding: \x0bchunked", &smuggled),
            "400",
            "",
        ),
        (
            "chunked in HTTP/1.0",
            "POST /v1/cinemas HTTP/1.0\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n".into(),
            "400",
            "",
        ),
        ("obsolete folding", get("/v1/movies", "Host: a\r\nX-A: 1\r\n  folded"), "400", ""),
        ("a folded encoding", post("Host: a\r\nTransfer-Encoding:\r\n chunked", &smuggled), "400", ""),
        ("bare LF", "GET /v1/movies HTTP/1.1\nHost: a\n\n".into(), "400", "without CR"),
        (
            "a chunk size that is not a number",
            post("Host: a\r\nTransfer-Encoding: chunked", "xyz\r\n{}\r\n0\r\n\r\n"),
            "400",
            "did not arrive completely",
        ),
        (
            "a chunk size of more than 64 bits",
            post("Host: a\r\nTransfer-Encoding: chunked", "fffffffffffffffff\r\n{}"),
            "400",
            "did not arrive completely",
        ),
        (
            "a chunk longer than its size",
            post("Host: a\r\nTransfer-Encoding: chunked", &format!("2\r\n{{}}xx0\r\n\r\n{HIDDEN}")),
            "400",
            "did not arrive completely",
        ),
        (
            "a chunk size with a sign",
            post("Host: a\r\nTransfer-Encoding: chunked", "+2\r\n{}\r\n0\r\n\r\n"),
            "400",
            "did not arrive completely",
        ),
        ("no host", get("/v1/movies", "X-A: 1"), "400", "no Host"),
        ("two hosts", get("/v1/movies", "Host: a\r\nHost: b"), "400", "more than one Host"),
        (
            "two tokens",
            get("/v1/movies", "Host: a\r\nAuthorization: Bearer a\r\nAuthorization: Bearer b"),
            "400",
            "more than one",
        ),
        ("NUL in a header", get("/v1/movies", "Host: a\r\nX-A: a\0b"), "400", ""),
        ("no header name", get("/v1/movies", "Host: a\r\n: 1"), "400", ""),
        ("a name with spaces", get("/v1/movies", "Host: a\r\nX A: 1"), "400", ""),
        ("a target with a space", get("/v1/mo vies", "Host: a"), "400", ""),
        ("no target", "GET HTTP/1.1\r\nHost: a\r\n\r\n".into(), "400", ""),
        ("an unknown version", "GET /v1/movies HTTP/3.7\r\nHost: a\r\n\r\n".into(), "400", ""),
        ("not HTTP", "\x16\x03\x01\x02\x00\x01\x00\r\n\r\n".into(), "400", ""),
        ("CONNECT", "CONNECT evil.example:443 HTTP/1.1\r\nHost: a\r\n\r\n".into(), "400", "not a path"),
        ("OPTIONS *", "OPTIONS * HTTP/1.1\r\nHost: a\r\n\r\n".into(), "400", "not a path"),
        ("dot segments", get("/v1/cinemas/../../openapi.json", "Host: a"), "400", "dot segments"),
        ("encoded dot segments", get("/v1/cinemas/x/%2e%2E/%2e%2e/x", "Host: a"), "400", "dot segments"),
        ("an encoded slash", get("/v1/cinemas/x%2Fhalls", "Host: a"), "400", "dot segments"),
        ("a head too large", get("/v1/movies", &format!("Host: a\r\nX-A: {long}")), "431", "head-too-large"),
        ("a head without an end", format!("GET /v1/movies?q={long}"), "431", "head-too-large"),
        (
            "a target too long",
            get(&format!("/v1/movies?q={}", "x".repeat(70_000)), "Host: a"),
            "431",
            "head-too-large",
        ),
        ("too many headers", get("/v1/movies", &format!("{many}Host: a")), "431", "head-too-large"),
        (
            "a length far above the limit",
            post("Host: a\r\nExpect: 100-continue\r\nContent-Length: 9999999999", ""),
            "413",
            "larger",
        ),
        (
            "the URL of another host as target",
            get("http://evil.example/v1/nothing", "Host: a"),
            "404",
            "no such path",
        ),
    ];
    for (what, bytes, status, part) in table {
        // With `Connection: close`, reading ends after the first response.
        let closing = bytes.replacen("Host: a\r\n", "Host: a\r\nConnection: close\r\n", 1);
        let received = exchange(&gateway, &closing).await;
        let first = statuses(&received).first().copied().unwrap_or("none").to_owned();
        assert!(first.starts_with(status), "{what}: {received:?}");
        assert_eq!(statuses(&received).len(), 1, "{what}: {received:?}");
        assert!(received.contains(part), "{what}: {received:?}");
        if !part.is_empty() {
            let head = received.to_ascii_lowercase();
            assert!(
                ["application/problem+json", "x-request-id: ", "x-region: ", "date: "]
                    .iter()
                    .all(|part| head.contains(part)),
                "{what}: {received:?}"
            );
        }
    }
    assert_eq!(eu.received().iter().filter(|request| request.uri.query() == Some("hidden")).count(), 0);
    assert!(eu.received().iter().all(|request| request.method != "POST"), "{:?}", eu.received());
}

#[tokio::test]
async fn pipelined_requests_are_answered_in_order_and_chunked_bodies_are_joined() {
    let eu = FakeService::start(|request, _| respond(200, request.body.clone())).await;
    let gateway = start_gateway(&eu, |_| {}).await;
    let chunked = "POST /v1/cinemas HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\nTrailer: X-T\r\n\r\n\
        3;ext=1\r\none\r\n3\r\ntwo\r\n0\r\nX-T: trailing\r\nX-Region: nowhere\r\n\r\n";
    let last = "POST /v1/halls HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 5\r\n\r\nthree";
    let received = exchange(&gateway, &format!("{chunked}{HIDDEN}{last}")).await;
    assert_eq!(statuses(&received), ["200"; 3], "{received}");
    let requests = eu.received();
    assert_eq!((requests[0].body.as_ref(), requests[2].body.as_ref()), (&b"onetwo"[..], &b"three"[..]));
    // Trailers are not forwarded, so a service cannot mistake them for headers.
    assert_eq!((requests[0].header("x-t"), requests[0].header("content-length")), ("", "6"));
}

#[tokio::test]
async fn slow_clients_are_disconnected() {
    let eu = FakeService::ok("eu").await;
    let mut config = config(&[("eu", eu.url())]).await;
    config.server.header_timeout_ms = 300;
    config.server.body_idle_timeout_ms = 300;
    config.global_url = eu.url();
    let gateway = TestGateway::start(config).await;
    let limit = Duration::from_secs(8);
    // The client sends nothing, one byte, and a part of the head.
    for first in ["", "P", "GET /v1/movies HTTP/1.1\r\nHost: a\r\n"] {
        let started = Instant::now();
        let received = exchange_within(&gateway, first.as_bytes(), limit).await;
        assert!(started.elapsed() < Duration::from_secs(4), "{first:?}: {:?}", started.elapsed());
        assert!(statuses(&received).iter().all(|s| *s == "408"), "{first:?}: {received}");
    }
    let mut stream = TcpStream::connect(gateway.addr).await.unwrap();
    stream.write_all(b"GET /v1/movies HTTP/1.1\r\n").await.unwrap();
    let started = Instant::now();
    while stream.write_all(b"a: b\r\n").await.is_ok() {
        assert!(started.elapsed() < limit, "a head that arrives line by line has no time limit");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    // The client stops sending the body: a 408 for buffered and for streamed bodies.
    for path in ["/v1/cinemas", "/v1/movies/import"] {
        let received = exchange_within(
            &gateway,
            format!("POST {path} HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nabc").as_bytes(),
            limit,
        )
        .await;
        assert_eq!(statuses(&received), ["408"], "{path}: {received}");
    }
    assert!(eu.received().is_empty());
}

#[tokio::test]
async fn a_response_that_the_client_does_not_read_is_cancelled() {
    let cancelled = CancellationToken::new();
    let token = cancelled.clone();
    let eu = FakeService::start(move |_, _| {
        let guard = token.clone().drop_guard();
        let endless = futures::stream::repeat_with(move || {
            let _guard = &guard;
            Ok::<_, std::io::Error>(bytes::Bytes::from_static(&[b'x'; 64 * 1024]))
        });
        respond(200, Body::from_stream(endless))
    })
    .await;
    let gateway = start_gateway(&eu, |config| config.server.write_stall_ms = 300).await;
    let mut stream = TcpStream::connect(gateway.addr).await.unwrap();
    stream.write_all(b"GET /v1/movies HTTP/1.1\r\nHost: a\r\n\r\n").await.unwrap();
    let result = tokio::time::timeout(Duration::from_secs(10), cancelled.cancelled()).await;
    result.expect("the service notices that the response is cancelled");
}

#[tokio::test]
async fn a_request_is_cancelled_when_its_client_disconnects() {
    let cancelled = CancellationToken::new();
    let token = cancelled.clone();
    let eu = FakeService::start(move |_, _| Reply::HangWithGuard(token.clone().drop_guard())).await;
    let gateway = start_gateway(&eu, |_| {}).await;
    let mut stream = TcpStream::connect(gateway.addr).await.unwrap();
    let path = format!("/v1/shows/{}/seats", ShowId::new(&region("eu")));
    stream.write_all(format!("GET {path} HTTP/1.1\r\nHost: a\r\n\r\n").as_bytes()).await.unwrap();
    eventually("the service has the request", || async { !eu.received().is_empty() }).await;
    assert!(!cancelled.is_cancelled());
    drop(stream);
    let result = tokio::time::timeout(Duration::from_secs(5), cancelled.cancelled()).await;
    result.expect("the request at the service is cancelled");
}

#[tokio::test]
async fn expect_100_continue_is_confirmed_only_if_the_body_is_accepted() {
    let eu = FakeService::ok("eu").await;
    let gateway = start_gateway(&eu, |_| {}).await;
    let mut stream = TcpStream::connect(gateway.addr).await.unwrap();
    let head = "POST /v1/cinemas HTTP/1.1\r\nHost: a\r\nConnection: close\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n";
    stream.write_all(head.as_bytes()).await.unwrap();
    let mut first = [0; 25];
    stream.read_exact(&mut first).await.unwrap();
    assert_eq!(&first, b"HTTP/1.1 100 Continue\r\n\r\n");
    stream.write_all(b"{}").await.unwrap();
    let mut received = String::new();
    stream.read_to_string(&mut received).await.unwrap();
    assert_eq!(statuses(&received), ["200"]);
    assert_eq!(eu.received()[0].header("expect"), "");
    let rejected = exchange(&gateway, &head.replace("Length: 2", "Length: 2000000")).await;
    assert_eq!(statuses(&rejected), ["413"], "{rejected}");
}

#[tokio::test]
async fn connections_above_the_limit_are_closed() {
    let eu = FakeService::ok("eu").await;
    let gateway = start_gateway(&eu, |config| config.server.max_connections = 2).await;
    let before = gateway.metrics.connections_refused.get();
    let one = TcpStream::connect(gateway.addr).await.unwrap();
    let _two = TcpStream::connect(gateway.addr).await.unwrap();
    eventually("a third connection is closed", || async {
        let mut third = TcpStream::connect(gateway.addr).await.unwrap();
        let mut end = [0; 1];
        let read = tokio::time::timeout(Duration::from_millis(200), third.read(&mut end)).await;
        matches!(read, Ok(Ok(0) | Err(_)))
    })
    .await;
    assert!(gateway.metrics.connections_refused.get() > before);
    drop(one);
    eventually("another connection is accepted", || async {
        let response = gateway.get("/v1/movies").header("connection", "close").send().await;
        response.is_ok_and(|response| response.status() == 200)
    })
    .await;
}

type H2 = hyper::client::conn::http2::SendRequest<Body>;

async fn h2(io: impl tokio::io::AsyncRead + tokio::io::AsyncWrite + Unpin + Send + 'static) -> H2 {
    let (sender, connection) =
        hyper::client::conn::http2::handshake(TokioExecutor::new(), TokioIo::new(io)).await.unwrap();
    tokio::spawn(connection);
    sender
}

#[tokio::test]
async fn requests_on_one_http2_connection_are_independent() {
    let cancelled = CancellationToken::new();
    let token = cancelled.clone();
    let eu = FakeService::start(move |request, _| match request.uri.query() {
        Some("hang") => Reply::HangWithGuard(token.clone().drop_guard()),
        _ => respond(200, request.body.clone()),
    })
    .await;
    let gateway = start_gateway(&eu, |_| {}).await;
    let mut sender = h2(TcpStream::connect(gateway.addr).await.unwrap()).await;
    let request = |path: &str, body: &'static str| {
        let uri = format!("http://marquee.example{path}");
        Request::post(uri).header("te", "trailers").body(Body::from(body)).unwrap()
    };
    let hanging = tokio::spawn(sender.send_request(request("/v1/cinemas?hang", "")));
    eventually("the service has the request", || async { !eu.received().is_empty() }).await;
    let many = (0..50).map(|_| sender.send_request(request("/v1/cinemas", "{\"a\":1}")));
    for response in futures::future::join_all(many).await {
        let response = response.unwrap();
        assert_eq!(response.status(), 200);
        assert!(!response.headers().contains_key("connection"));
        assert_eq!(response.into_body().collect().await.unwrap().to_bytes(), "{\"a\":1}");
    }
    hanging.abort();
    let result = tokio::time::timeout(Duration::from_secs(5), cancelled.cancelled()).await;
    result.expect("resetting the stream cancels the request at the service");
    let malformed = sender.send_request(request("/v1/../openapi.json", "")).await.unwrap();
    assert_eq!(malformed.status(), 400);
    // A head above the limit fails its stream and not the connection.
    let huge =
        Request::get("http://a/v1/movies").header("x-a", "x".repeat(60_000)).body(Body::empty()).unwrap();
    assert!(sender.send_request(huge).await.is_ok_and(|response| response.status() == 431));
    assert_eq!(sender.send_request(request("/v1/cinemas", "")).await.unwrap().status(), 200);
}

/// Writes a new self-signed certificate and its key to the folder.
fn write_certificate(folder: &std::path::Path) -> rustls::pki_types::CertificateDer<'static> {
    let generated = rcgen::generate_simple_self_signed(vec!["localhost".to_owned()]).unwrap();
    std::fs::write(folder.join("cert.pem"), generated.cert.pem()).unwrap();
    std::fs::write(folder.join("key.pem"), generated.signing_key.serialize_pem()).unwrap();
    generated.cert.der().clone()
}

/// Opens a TLS connection that accepts only this certificate.
async fn tls(
    gateway: &TestGateway,
    trusted: &rustls::pki_types::CertificateDer<'static>,
    protocol: &[u8],
) -> std::io::Result<tokio_rustls::client::TlsStream<TcpStream>> {
    let mut roots = rustls::RootCertStore::empty();
    roots.add(trusted.clone()).unwrap();
    let provider = std::sync::Arc::new(rustls::crypto::ring::default_provider());
    let mut config = rustls::ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_root_certificates(roots)
        .with_no_client_auth();
    config.alpn_protocols = vec![protocol.to_vec()];
    let stream = TcpStream::connect(gateway.addr).await?;
    let connector = tokio_rustls::TlsConnector::from(std::sync::Arc::new(config));
    connector.connect("localhost".try_into().unwrap(), stream).await
}

#[tokio::test]
async fn tls_certificates_are_reloaded_without_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let first = write_certificate(folder.path());
    let eu = FakeService::ok("eu").await;
    let gateway = start_gateway(&eu, |config| {
        config.tls.cert_file = folder.path().join("cert.pem").to_str().unwrap().to_owned();
        config.tls.key_file = folder.path().join("key.pem").to_str().unwrap().to_owned();
        config.server.header_timeout_ms = 500;
    })
    .await;
    let mut stream = tls(&gateway, &first, b"http/1.1").await.unwrap();
    stream.write_all(b"GET /v1/movies HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n").await.unwrap();
    let mut received = String::new();
    let _ = stream.read_to_string(&mut received).await;
    assert_eq!(statuses(&received), ["200"], "{received}");
    assert!(received.to_lowercase().contains("strict-transport-security: max-age="), "{received}");
    let mut sender = h2(tls(&gateway, &first, b"h2").await.unwrap()).await;
    let get = Request::get("https://localhost/v1/movies").body(Body::empty()).unwrap();
    assert_eq!(sender.send_request(get).await.unwrap().status(), 200);
    // A client that never starts the TLS handshake is disconnected.
    let started = Instant::now();
    assert_eq!(statuses(&exchange(&gateway, "").await), Vec::<&str>::new());
    assert!(started.elapsed() < Duration::from_secs(5));

    std::fs::write(folder.path().join("cert.pem"), "not a certificate").unwrap();
    tokio::time::timeout(Duration::from_secs(1), tls(&gateway, &first, b"h2")).await.unwrap().unwrap();
    let second = write_certificate(folder.path());
    eventually("the new certificate is served", || async { tls(&gateway, &second, b"h2").await.is_ok() })
        .await;
    assert!(tls(&gateway, &first, b"h2").await.is_err());

    // The modification times stay the same, so that only SIGHUP can cause the reload.
    let file = |name: &str| folder.path().join(name);
    let times =
        ["cert.pem", "key.pem"].map(|name| std::fs::metadata(file(name)).unwrap().modified().unwrap());
    let third = write_certificate(folder.path());
    for (name, time) in ["cert.pem", "key.pem"].into_iter().zip(times) {
        std::fs::File::options().write(true).open(file(name)).unwrap().set_modified(time).unwrap();
    }
    send_sighup();
    eventually("the third certificate is served", || async { tls(&gateway, &third, b"h2").await.is_ok() })
        .await;
}

/// Sends SIGHUP to this process, which runs the gateway.
fn send_sighup() {
    let status = std::process::Command::new("kill").args(["-HUP", &std::process::id().to_string()]).status();
    assert!(status.unwrap().success());
}

#[tokio::test]
async fn a_gateway_without_a_certificate_ignores_sighup() {
    let eu = FakeService::ok("eu").await;
    let gateway = start_gateway(&eu, |_| {}).await;
    assert_eq!(gateway.get("/v1/movies").send().await.unwrap().status(), 200);
    send_sighup();
    assert_eq!(gateway.get("/v1/movies").send().await.unwrap().status(), 200);
}

#[tokio::test]
async fn responses_have_cors_and_security_headers() {
    let eu = FakeService::ok("eu").await;
    let without_cors = start_gateway(&eu, |_| {}).await;
    let plain = without_cors.get("/v1/movies").header("origin", "https://shop.example").send().await.unwrap();
    assert!(!plain.headers().contains_key("access-control-allow-origin"));
    for (name, value) in [
        ("x-content-type-options", "nosniff"),
        ("x-frame-options", "DENY"),
        ("referrer-policy", "no-referrer"),
        ("content-security-policy", "default-src 'none'; frame-ancestors 'none'"),
        ("strict-transport-security", "max-age=31536000"),
    ] {
        assert_eq!(plain.headers()[name], value, "{name}");
        let missing = without_cors.get("/v1/nothing").send().await.unwrap();
        assert_eq!(missing.headers()[name], value, "{name} of an error response");
    }
    let page = without_cors.get("/docs/").send().await.unwrap();
    assert!(page.headers()["content-security-policy"].to_str().unwrap().contains("script-src 'self'"));

    let with_cors = start_gateway(&eu, |config| {
        config.cors.allowed_origins = vec!["https://shop.example".to_owned()];
    })
    .await;
    let before = eu.received().len();
    let preflight = |origin: &'static str| {
        let url = format!("{}/v1/cinemas", with_cors.url);
        with_cors
            .http
            .request(http::Method::OPTIONS, url)
            .header("origin", origin)
            .header("access-control-request-method", "POST")
            .header("access-control-request-headers", "authorization, idempotency-key")
            .send()
    };
    let allowed = preflight("https://shop.example").await.unwrap();
    assert_eq!(allowed.headers()["access-control-allow-origin"], "https://shop.example");
    assert!(allowed.headers()["access-control-allow-headers"].to_str().unwrap().contains("idempotency-key"));
    let denied = preflight("https://evil.example").await.unwrap();
    assert!(!denied.headers().contains_key("access-control-allow-origin"));
    assert_eq!(eu.received().len(), before, "the gateway itself answers preflight requests");
    let called = with_cors.get("/v1/movies").header("origin", "https://shop.example").send().await.unwrap();
    assert_eq!(called.headers()["access-control-allow-origin"], "https://shop.example");

    // The operator pages of other regions' gateways call this one when their own fails.
    let one_of_two = TestGateway::start(config(&[("eu", eu.url()), ("us", eu.url())]).await).await;
    for (origin, is_allowed) in [("https://us.example", true), ("https://shop.example", false)] {
        let response = one_of_two.get("/v1/movies").header("origin", origin).send().await.unwrap();
        assert_eq!(response.headers().contains_key("access-control-allow-origin"), is_allowed, "{origin}");
    }

    let exposed = called.headers()["access-control-expose-headers"].to_str().unwrap().to_owned();
    assert!(
        exposed.contains("x-request-id")
            && !called.headers().contains_key("access-control-allow-credentials")
    );
}
