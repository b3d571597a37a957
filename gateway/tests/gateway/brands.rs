//! Brands, hosts and sitemaps. The gateway learns them from a region alone.

use common::{CinemaId, CompanyId, ReservationId, ShowId};
use serde_json::{Value, json};

use crate::support::{FakeService, TestGateway, config, json, pages_are_built, region};

struct Platform {
    gateway: TestGateway,
    eu: FakeService,
    /// One for each company. The first has all shows.
    cinemas: Vec<CinemaId>,
}

impl Platform {
    /// Names and hosts of the companies.
    async fn of(companies: &[(&str, Option<&str>)]) -> Self {
        let cinemas: Vec<CinemaId> = companies.iter().map(|_| CinemaId::new(&region("eu"))).collect();
        let brands = companies.iter().zip(&cinemas).map(|((name, host), id)| {
            json!({"company_id": CompanyId::of_account(name), "name": name, "host": host, "texts": [], "cinema_ids": [id]})
        });
        let (brands, first): (Vec<Value>, _) = (brands.collect(), cinemas[0]);
        let show = move |id: &str| {
            json!({
                "id": id, "region": "eu", "movie_id": "mov_1", "title": "Oz", "cinema_id": first, "cinema_name": "Roxy",
                "hall_name": "1", "starts_at_local": "2026-11-21T20:15:00+01:00", "ends_at": "2026-11-21T21:00:00Z",
                "status": "scheduled", "prices": [], "availability": {"free": 12},
            })
        };
        let eu = FakeService::start(move |request, _| {
            let is_continued = request.uri.query().is_some_and(|query| query.ends_with("cursor=next"));
            let body = match request.uri.path().split('/').skip(2).collect::<Vec<_>>()[..] {
                ["brands"] => json!({"items": brands}),
                ["shows"] if is_continued => json!({"items": [show("shw_2")]}),
                ["shows"] => json!({"items": [show("shw_1")], "next_cursor": "next"}),
                ["shows", id] => show(id),
                ["cinemas", id] => {
                    json!({"id": id, "name": "Roxy", "address": "A 1", "latitude": 1, "longitude": 2})
                }
                _ => json!({"items": []}),
            };
            json(200, &body)
        })
        .await;
        Self { gateway: TestGateway::start(config(&[("eu", eu.url())]).await).await, eu, cinemas }
    }

    async fn read(&self, host: &str, path: &str, status: u16) -> String {
        let request = self.gateway.get(path).header("host", host).header("accept", "text/html");
        let response = request.send().await.unwrap();
        assert_eq!(response.status(), status, "{host}{path}");
        response.text().await.unwrap()
    }

    /// The name in the header of a page.
    async fn name(&self, host: &str, path: &str, status: u16) -> String {
        let html = self.read(host, path, status).await;
        html.split_once("<span>").map_or("", |(_, rest)| rest.split("</span>").next().unwrap()).to_owned()
    }
}

/// The second one claims the platform's host.
const TWO: [(&str, Option<&str>); 2] = [("Lux", Some("lux.example")), ("Rex", Some("eu.example"))];

#[tokio::test]
async fn a_page_has_the_brand_of_its_host_or_else_of_its_subject() {
    if !pages_are_built() {
        return;
    }
    let (platform, show) = (Platform::of(&TWO).await, ShowId::new(&region("eu")));
    let order = |journal: common::JournalId| ReservationId::new(journal, common::clock::now(), 1);
    let rex = platform.cinemas[1];
    for (host, path, status, name) in [
        ("eu.example", "/".to_owned(), 200, ""),
        ("LUX.example:443", "/".into(), 200, "Lux"),
        ("lux.example", "/nothing".into(), 404, "Lux"),
        ("lux.example", "/staff".into(), 200, ""),
        ("eu.example", format!("/cinemas/old-name-{rex}"), 200, "Rex"),
        ("lux.example", format!("/cinemas/{rex}"), 404, "Lux"),
        ("eu.example", format!("/films/mov_1?cinema={rex}"), 200, "Rex"),
        ("eu.example", "/films/mov_1".into(), 200, ""),
        ("eu.example", format!("/shows/{show}"), 200, "Lux"),
        ("eu.example", format!("/sign-in?next=%2Fshows%2F{show}"), 200, "Lux"),
        ("eu.example", format!("/account/tickets?reservation={}", order(show.into())), 200, "Lux"),
        (
            "eu.example",
            format!("/receipts/{}", order(rex.day(jiff::civil::date(2026, 11, 21)).into())),
            200,
            "Rex",
        ),
    ] {
        assert_eq!(platform.name(host, &path, status).await, name, "{host}{path}");
    }
    let filter = format!("company_id={}", CompanyId::of_account("Lux"));
    assert_eq!(
        platform.eu.received().iter().filter(|call| call.uri.to_string().ends_with(&filter)).count(),
        2
    );
    for (path, canonical) in [
        (format!("/shows/{show}?a=b"), format!("https://lux.example/shows/oz-{show}")),
        (format!("/cinemas/{rex}"), format!("https://eu.example/cinemas/roxy-{rex}")),
    ] {
        let html = platform.read("unknown.example", &path, 200).await;
        assert!(html.contains(&format!("<link rel=\"canonical\" href=\"{canonical}\">")), "{html}");
    }
}

#[tokio::test]
async fn the_brand_of_a_single_company_is_everywhere_and_stays_text() {
    if !pages_are_built() {
        return;
    }
    let platform = Platform::of(&[("\"></script><x>", None)]).await;
    for path in ["/", "/account", "/reservations"] {
        assert_eq!(platform.name("eu.example", path, 200).await, "&#34;&#62;&#60;/script&#62;&#60;x&#62;");
        let html = platform.read("eu.example", path, 200).await;
        assert!(!html.contains("<x>") && !html.contains("Marquee"), "{html}");
    }
}

#[tokio::test]
async fn a_sitemap_has_all_shows_of_the_cinemas_of_its_host() {
    let platform = Platform::of(&TWO).await;
    let locations = async |host: &str, path: &str| -> Vec<String> {
        let xml = platform.read(host, path, 200).await;
        let start = format!("<loc>https://{host}");
        xml.split(&start).skip(1).map(|rest| rest.split('<').next().unwrap().to_owned()).collect()
    };
    let robots = platform.read("lux.example", "/robots.txt", 200).await;
    assert!(robots.ends_with("\nSitemap: https://lux.example/sitemap.xml\n"), "{robots}");
    let [lux, rex] = [0, 1].map(|at| format!("/sitemap.xml?cinema={}", platform.cinemas[at]));
    assert_eq!(locations("lux.example", "/sitemap.xml").await, [lux.as_str()]);
    assert_eq!(locations("eu.example", "/sitemap.xml").await, [rex.as_str()]);
    let cinema = format!("/cinemas/roxy-{}", platform.cinemas[0]);
    assert_eq!(locations("lux.example", &lux).await, ["/", &cinema, "/shows/oz-shw_1", "/shows/oz-shw_2"]);
    platform.read("lux.example", &rex, 404).await;
}
