//! Another region answers for the cinemas of one that is away.

use common::{CinemaId, HallId, ShowId};
use serde_json::{Value, json};

use crate::support::registry::FakeRegistry;
use crate::support::{
    self, FakeService, Reply, TestGateway, closed_port, config, eventually, not_owner, problem, region,
};

/// Lists one cinema of the region that it serves, and declines to plan shows for `eu`.
async fn replica(name: &'static str) -> FakeService {
    FakeService::start(move |request, _| {
        if request.method == "POST" && request.uri.path() == "/v1/shows" {
            return not_owner("eu", 0);
        }
        let served = Some(request.header("x-stands-in-for")).filter(|home| !home.is_empty()).unwrap_or(name);
        let distance = ["eu", "us", "ap"].iter().position(|region| *region == served);
        let is_cinemas = request.uri.path() == "/v1/cinemas";
        let items = if is_cinemas { json!([{"id": served, "distance_m": distance}]) } else { json!([]) };
        support::json(200, &json!({"by": format!("{name} for {served}"), "items": items}))
    })
    .await
}

struct Platform {
    gateway: TestGateway,
    registry: FakeRegistry,
    /// Its home is `eu`.
    cinema: CinemaId,
    us: FakeService,
    _ap: FakeService,
}

impl Platform {
    /// The gateway is in `us`.
    async fn start(eu: String) -> Self {
        let (us, ap, registry) = (replica("us").await, replica("ap").await, FakeRegistry::default());
        let cinema = CinemaId::new(&region("eu"));
        registry.journal(cinema.records(), "eu", 1, &["eu", "us", "ap"]);
        let mut config = config(&[("us", us.url()), ("eu", eu), ("ap", ap.url())]).await;
        for (region, longitude) in config.regions.iter_mut().zip([-77.5, 8.7, 103.8]) {
            (region.latitude, region.longitude) = (Some(40.0), Some(longitude));
        }
        config.registry_urls = vec![registry.start().await];
        // A busy machine must not end a call.
        (config.upstream.deadline_ms, config.upstream.region_deadline_ms) = (60_000, 30_000);
        let gateway = TestGateway::start(config).await;
        gateway.app.ownership.synced().await;
        Self { gateway, registry, cinema, us, _ap: ap }
    }

    async fn finish_upgrade(&self) {
        self.registry.version(gateway::stand_in::VERSION);
        eventually("the version", || async { gateway::stand_in::is_possible(&self.gateway.app) }).await;
    }

    async fn read(&self, path: &str) -> Value {
        self.gateway.get(path).send().await.unwrap().json().await.unwrap()
    }
}

/// On a busy machine the probes of `us` may fail, and `ap` stands in.
fn is_for_eu(body: &Value) -> bool {
    body["by"] == "us for eu" || body["by"] == "ap for eu"
}

#[tokio::test]
async fn a_stand_in_answers_for_an_unreachable_home_once_the_upgrade_is_finished() {
    let platform = Platform::start(format!("http://{}", closed_port().await)).await;
    let Platform { gateway, cinema, .. } = &platform;
    let path = format!("/v1/cinemas/{cinema}");
    assert_eq!(platform.read(&path).await["code"], "region-unavailable");
    assert_eq!(platform.read("/v1/cinemas?near=40,8").await["incomplete_regions"], json!(["eu"]));

    platform.finish_upgrade().await;
    let hall = HallId::new(&region("eu"));
    for path in [
        path.clone(),
        format!("/v1/halls/{hall}"),
        format!("/v1/shows?cinema_id={cinema}"),
        format!("/v1/movies?showing_in={cinema}"),
        "/v1/movies?showing_in=eu".to_owned(),
        "/v1/shows?near=40,8".to_owned(),
        "/v1/regions/eu/posters/00".to_owned(),
    ] {
        let response = gateway.get(&path).send().await.unwrap();
        assert_eq!(response.headers()["x-may-be-stale"], "true", "{path}");
        assert!(is_for_eu(&response.json().await.unwrap()), "{path}");
    }
    for request in [gateway.get("/v1/cinemas"), gateway.post(&format!("{path}/shifts"))] {
        let response = request.header("x-region", "eu").send().await.unwrap();
        assert!(is_for_eu(&response.json().await.unwrap()));
    }
    let near = platform.read("/v1/cinemas?near=40,8").await;
    let ids: Vec<&Value> = near["items"].as_array().unwrap().iter().map(|item| &item["id"]).collect();
    assert_eq!(json!([ids, near["incomplete_regions"]]), json!([["eu", "us", "ap"], []]));

    let planned = gateway.post("/v1/shows").body("{}").send().await.unwrap();
    assert_eq!(problem(planned).await["code"], "home-region-away");
    let created = gateway.post("/v1/cinemas").header("x-region", "eu").send().await.unwrap();
    assert_eq!(problem(created).await["code"], "region-unavailable");
    let without_journal = CinemaId::new(&region("eu"));
    assert_eq!(platform.read(&format!("/v1/cinemas/{without_journal}")).await["code"], "region-unavailable");

    let forged = gateway.get("/v1/cinemas").header("x-stands-in-for", "eu").send().await.unwrap();
    assert!(!forged.headers().contains_key("x-may-be-stale"));
    assert_eq!(forged.json::<Value>().await.unwrap()["by"], "us for us");

    // A region that does not replicate everything would list too little.
    let show = ShowId::new(&region("eu"));
    platform.registry.journal(show, "eu", 1, &["eu", "ap"]);
    eventually("ap stands in", || async {
        gateway.app.directory.count_copies(&gateway.app.ownership);
        platform.read("/v1/movies?showing_in=eu").await["by"] == "ap for eu"
    })
    .await;
}

#[tokio::test]
async fn a_write_that_the_home_may_have_processed_goes_to_no_stand_in() {
    let eu = FakeService::start(|request, _| match request.uri.query() {
        Some("break") => Reply::Disconnect,
        Some("hang") => Reply::Hang,
        Some("database") => support::json(503, &json!({"code": "database-unavailable"})),
        _ => support::json(200, &json!({"by": "eu for eu", "items": []})),
    })
    .await;
    let platform = Platform::start(eu.url()).await;
    platform.finish_upgrade().await;
    let Platform { gateway, registry, cinema, us, .. } = &platform;
    let path = format!("/v1/cinemas/{cinema}/halls");
    assert_eq!(platform.read(&path).await["by"], "eu for eu");
    let written = gateway.post(&format!("{path}?break")).send().await.unwrap();
    assert_eq!(problem(written).await["code"], "upstream-broken");
    assert!(us.received().is_empty());
    for fault in ["break", "database"] {
        assert!(is_for_eu(&platform.read(&format!("{path}?{fault}")).await), "{fault}");
    }

    let show = ShowId::new(&region("eu"));
    registry.journal(show, "eu", 1, &["eu", "us", "ap"]);
    let hanging = format!("{path}?hang");
    let lose = async {
        let has_arrived = || eu.received().iter().any(|request| request.uri.query() == Some("hang"));
        eventually("the read has arrived", || async { has_arrived() }).await;
        registry.region("eu", "down");
    };
    assert!(is_for_eu(&tokio::join!(platform.read(&hanging), lose).0));

    // Lists of sales need the region until others own all its shows.
    let asks_eu = async || {
        let before = eu.received().len();
        gateway.get("/v1/payments").send().await.unwrap();
        eu.received().len() > before
    };
    assert!(asks_eu().await);
    for journal in [common::JournalId::from(show), cinema.records().into()] {
        registry.journal(journal, "us", 2, &["eu", "us", "ap"]);
    }
    eventually("the list is complete without eu", || async { !asks_eu().await }).await;
}
