//! The complete service as `marquee gateway` runs it: the operations port, the feed, the registry, and the graceful
//! stop. There is only one test, because metrics can be registered only once per process.
#![allow(clippy::unwrap_used, reason = "a test may fail by panicking")]

mod support;

use std::pin::Pin;
use std::time::Duration;

use common::ShowId;
use common::proto::feed::feed_server::{Feed, FeedServer};
use common::proto::feed::{
    FollowRequest, GetMovieRequest, GetPersonKeysRequest, Heartbeat, Keys, Movie, PersonKeys, Update, update,
};
use futures::Stream;
use serde_json::Value;
use support::registry::FakeRegistry;
use support::{FakeService, closed_port, config, eventually, region};
use tokio::net::TcpListener;
use tokio_stream::wrappers::TcpListenerStream;
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};

type Events<T> = Pin<Box<dyn Stream<Item = Result<T, Status>> + Send>>;

/// Sends `first`, then heartbeats at the real feed's interval.
fn with_heartbeats<T: Clone + Send + 'static>(first: Vec<T>, heartbeat: T) -> Response<Events<T>> {
    let heartbeats = futures::stream::unfold(heartbeat, |heartbeat| async move {
        tokio::time::sleep(Duration::from_millis(500)).await;
        Some((Ok(heartbeat.clone()), heartbeat))
    });
    let first = futures::stream::iter(first.into_iter().map(Ok));
    Response::new(Box::pin(futures::StreamExt::chain(first, heartbeats)))
}

struct FakeFeed;

#[tonic::async_trait]
impl Feed for FakeFeed {
    type FollowStream = Events<Update>;

    async fn follow(&self, request: Request<FollowRequest>) -> Result<Response<Self::FollowStream>, Status> {
        let request = request.into_inner();
        assert!(!request.movies && !request.month_keys);
        let at_one = |update| Update { position: 1, update: Some(update) };
        let key = common::authz::jwt::SigningKey::generate();
        let jwk = common::authz::jwt::Jwk::ed25519(key.public());
        let jwks = serde_json::json!({ "keys": [jwk] }).to_string();
        let first = vec![
            at_one(update::Update::Policy(common::proto::feed::Policy::default())),
            at_one(update::Update::Keys(Keys { jwks })),
        ];
        Ok(with_heartbeats(first, at_one(update::Update::Heartbeat(Heartbeat {}))))
    }

    async fn get_person_keys(
        &self,
        _: Request<GetPersonKeysRequest>,
    ) -> Result<Response<PersonKeys>, Status> {
        Err(Status::unimplemented("gateways do not call this"))
    }

    async fn get_movie(&self, _: Request<GetMovieRequest>) -> Result<Response<Movie>, Status> {
        Err(Status::not_found("none"))
    }
}

/// The status and body of a response; status 0 if there is no connection.
async fn fetch(url: &str) -> (u16, String) {
    match common::https::client().build().unwrap().get(url).send().await {
        Ok(response) => (response.status().as_u16(), response.text().await.unwrap()),
        Err(_) => (0, String::new()),
    }
}

#[tokio::test]
async fn the_service_becomes_ready_routes_by_the_registry_and_stops_gracefully() {
    let (eu, us) = (FakeService::ok("eu").await, FakeService::ok("us").await);
    let show = ShowId::new(&region("eu"));
    let grpc = closed_port().await;
    let mut config = config(&[("eu", eu.url()), ("us", us.url())]).await;
    config.listen = closed_port().await.to_string();
    config.ops_listen = closed_port().await.to_string();
    config.global_grpc_url = format!("http://{grpc}");
    config.registry_urls = vec![format!("http://{grpc}")];
    assert_eq!(common::config::Config::problems(&config), Vec::<String>::new());
    let (public, ops) = (format!("http://{}", config.listen), format!("http://{}", config.ops_listen));
    let stop = CancellationToken::new();
    let running = tokio::spawn(gateway::run(config, support::problem_codes(), stop.clone()));

    let ready = format!("{ops}/readyz");
    eventually("the operations port answers", || async { fetch(&ready).await.0 == 503 }).await;
    let (_, missing) = fetch(&ready).await;
    assert!(missing.contains("registry") && missing.contains("feed"), "{missing}");

    // The registry contains one show, whose home is `eu` and whose owner is `us`. The region `us` is draining.
    let registry = FakeRegistry::default();
    registry.region("us", "draining");
    registry.journal(show, "us", 2, &["eu", "us"]);
    let incoming = TcpListenerStream::new(TcpListener::bind(grpc).await.unwrap());
    tokio::spawn(
        tonic::transport::Server::builder()
            .add_service(FeedServer::new(FakeFeed))
            .add_service(registry.server())
            .serve_with_incoming(incoming),
    );
    eventually("the gateway is ready", || async { fetch(&ready).await.0 == 200 }).await;

    assert_eq!(fetch(&format!("{public}/v1/shows/{show}")).await, (200, "us".into()));
    assert_eq!(fetch(&format!("{public}/v1/shows/{}", ShowId::new(&region("eu")))).await.1, "eu");
    let regions: Value = serde_json::from_str(&fetch(&format!("{public}/v1/regions")).await.1).unwrap();
    assert_eq!(regions["items"][1]["status"], "draining");

    let (_, metrics) = fetch(&format!("{ops}/metrics")).await;
    for line in [
        r#"marquee_gateway_upstream_requests_total{result="ok",target_region="us"}"#,
        r#"marquee_http_requests_total{code="200",method="GET",route="/v1/shows/{id}"} 2"#,
        // The metric's help text also begins with "1".
        "\nmarquee_gateway_feed_up 1\n",
        "marquee_rate_limit_fallback_total",
        "marquee_redis_commands_total{result=\"ok\"} 0",
        "marquee_rate_limited_total{class=\"auth\"} 0",
    ] {
        assert!(metrics.contains(line), "{line}: {metrics}");
    }

    stop.cancel();
    let result = tokio::time::timeout(Duration::from_secs(15), running).await;
    result.expect("the gateway stops in time").unwrap().unwrap();
}
