//! The requests that the gateway answers itself: lists over all regions, the regions, and the OpenAPI document.

use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::support::{
    self, FakeService, ReceivedRequest, Reply, TestGateway, closed_port, config, eventually, problem,
};

/// A region with one reservation for each of these creation times (seconds, descending), in the pages of the real
/// service.
async fn reservations(name: &'static str, seconds: &'static [i64]) -> FakeService {
    FakeService::start(move |request, _| support::json(200, &page(name, seconds, request))).await
}

fn parameter(request: &ReceivedRequest, wanted: &str) -> Option<String> {
    let query = request.uri.query().unwrap_or_default().as_bytes();
    form_urlencoded::parse(query).find(|(name, _)| name == wanted).map(|(_, value)| value.into_owned())
}

fn page(name: &str, seconds: &[i64], request: &ReceivedRequest) -> Value {
    let start: usize = parameter(request, "cursor").map_or(0, |c| c.parse().unwrap());
    let limit: usize = parameter(request, "limit").unwrap().parse().unwrap();
    let items: Vec<Value> = seconds
        .iter()
        .skip(start)
        .take(limit)
        .map(|s| json!({"id": format!("rsv_{name}{s}"), "created_at": format!("2026-11-20T10:00:{s:02}Z")}))
        .collect();
    let next = (start + limit < seconds.len()).then(|| (start + limit).to_string());
    json!({"items": items, "next_cursor": next})
}

fn ids(body: &Value) -> Vec<&str> {
    body["items"].as_array().unwrap().iter().map(|i| i["id"].as_str().unwrap()).collect()
}

#[tokio::test]
async fn reservations_of_all_regions_are_merged_newest_first() {
    let eu = reservations("eu", &[50, 40, 10]).await;
    let us = reservations("us", &[45, 44, 43, 5]).await;
    let gateway = TestGateway::start(config(&[("eu", eu.url()), ("us", us.url())]).await).await;

    let response = gateway.get("/v1/reservations").bearer_auth("t").send().await.unwrap();
    assert_eq!(response.headers()["x-region"], "eu");
    let all: Value = response.json().await.unwrap();
    assert_eq!(
        ids(&all),
        ["rsv_eu50", "rsv_us45", "rsv_us44", "rsv_us43", "rsv_eu40", "rsv_eu10", "rsv_us5"]
    );
    assert_eq!((&all["incomplete_regions"], &all["next_cursor"]), (&json!([]), &Value::Null));
    assert_eq!(us.received()[0].header("authorization"), "Bearer t");

    let mut paged: Vec<String> = Vec::new();
    let mut cursor = String::new();
    loop {
        let path = format!("/v1/reservations?limit=2{cursor}");
        let page: Value = gateway.get(&path).send().await.unwrap().json().await.unwrap();
        paged.extend(ids(&page).iter().map(|id| (*id).to_owned()));
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    assert_eq!(paged, ids(&all));

    let only: Value =
        gateway.get("/v1/reservations?region=us&reference=AB").send().await.unwrap().json().await.unwrap();
    assert_eq!(ids(&only).len(), 4);
    let last = us.received().pop().unwrap();
    assert_eq!((parameter(&last, "reference").as_deref(), parameter(&last, "region")), (Some("AB"), None));
}

#[tokio::test]
async fn a_search_goes_to_all_regions_and_keeps_the_latest_state_of_each_reservation() {
    let item = |id: &str, created: u8, updated: u8| {
        let [created, updated] = [created, updated].map(|second| format!("2026-11-20T10:00:{second:02}Z"));
        json!({"id": id, "created_at": created, "updated_at": updated})
    };
    let region = async |items: Value, accounts_unavailable: bool| {
        let found = json!({"items": items, "truncated": false, "accounts_unavailable": accounts_unavailable,
                           "incomplete_regions": []});
        FakeService::start(move |_, _| support::json(200, &found)).await
    };
    let eu = region(json!([item("rsv_a", 1, 1)]), true).await;
    let us = region(json!([item("rsv_b", 2, 2), item("rsv_a", 1, 9)]), false).await;
    let unreachable = format!("http://{}", closed_port().await);
    let gateway =
        TestGateway::start(config(&[("eu", eu.url()), ("us", us.url()), ("ap", unreachable)]).await).await;
    let response = gateway.post("/v1/reservations/search").json(&json!({"q": "ann"})).send().await.unwrap();
    assert_eq!(
        response.json::<Value>().await.unwrap(),
        json!({"items": [item("rsv_b", 2, 2), item("rsv_a", 1, 9)], "truncated": false,
               "accounts_unavailable": false, "incomplete_regions": ["ap"]})
    );
    let sent = us.received().pop().unwrap();
    assert_eq!((sent.uri.query(), &sent.body[..]), (None, &br#"{"q":"ann"}"#[..]));
}

#[tokio::test]
async fn payments_of_all_regions_are_merged_newest_first() {
    let eu = reservations("eu", &[50, 10]).await;
    let us = reservations("us", &[45]).await;
    let gateway = TestGateway::start(config(&[("eu", eu.url()), ("us", us.url())]).await).await;
    let all: Value = gateway.get("/v1/payments").send().await.unwrap().json().await.unwrap();
    assert_eq!(ids(&all), ["rsv_eu50", "rsv_us45", "rsv_eu10"]);
    for region in [&eu, &us] {
        assert!(region.received().iter().all(|request| request.uri.path() == "/v1/payments"));
    }
    let only: Value = gateway.get("/v1/payments?region=us").send().await.unwrap().json().await.unwrap();
    assert_eq!(ids(&only), ["rsv_us45"]);
}

#[tokio::test]
async fn regions_that_do_not_respond_are_reported_and_not_waited_for() {
    let eu = reservations("eu", &[50]).await;
    let slow = FakeService::start(|_, _| Reply::Hang).await;
    let unreachable = format!("http://{}", closed_port().await);
    let mut config = config(&[("eu", eu.url()), ("us", slow.url()), ("ap", unreachable)]).await;
    config.upstream.region_deadline_ms = 400;
    let gateway = TestGateway::start(config).await;
    let started = Instant::now();
    let body: Value = gateway.get("/v1/reservations").send().await.unwrap().json().await.unwrap();
    assert!(started.elapsed() < Duration::from_secs(3));
    assert_eq!(ids(&body), ["rsv_eu50"]);
    assert_eq!(body["incomplete_regions"], json!(["us", "ap"]));
    assert_eq!(body["next_cursor"], Value::Null);

    let none = gateway.get("/v1/reservations?region=ap").send().await.unwrap();
    assert_eq!(problem(none).await["code"], "region-unavailable");
}

#[tokio::test]
async fn a_regions_rejection_is_returned_and_invalid_queries_are_rejected_by_the_gateway() {
    let reject = |status: u16| {
        move |_: &ReceivedRequest, _| support::json(status, &json!({"code": "no", "status": status}))
    };
    for status in [401, 422] {
        let (eu, us) = (reservations("eu", &[1]).await, FakeService::start(reject(status)).await);
        let gateway = TestGateway::start(config(&[("eu", eu.url()), ("us", us.url())]).await).await;
        let response = gateway.get("/v1/reservations").send().await.unwrap();
        assert_eq!(response.status(), status);
        assert_eq!(response.json::<Value>().await.unwrap()["code"], "no");
    }
    // Staff of a single region get its results, although the other regions reject them.
    let (eu, us) = (reservations("eu", &[1]).await, FakeService::start(reject(403)).await);
    let gateway = TestGateway::start(config(&[("eu", eu.url()), ("us", us.url())]).await).await;
    let body: Value =
        gateway.get("/v1/reservations?reference=AB").send().await.unwrap().json().await.unwrap();
    assert_eq!(ids(&body), ["rsv_eu1"]);
    assert_eq!(gateway.get("/v1/reservations?region=us").send().await.unwrap().status(), 403);

    for (query, field) in
        [("limit=0", "limit"), ("limit=x", "limit"), ("cursor=%25", "cursor"), ("cursor=e30", "cursor")]
    {
        let response = gateway.get(&format!("/v1/reservations?{query}")).send().await.unwrap();
        let body = problem(response).await;
        assert_eq!((body["status"].as_u64(), body["errors"][0]["field"].as_str()), (Some(422), Some(field)));
    }
    let body = problem(gateway.get("/v1/reservations?region=mars").send().await.unwrap()).await;
    assert_eq!(body["code"], "unknown-region");
}

/// A region whose cinemas have these distances from the requested point.
async fn cinemas(name: &'static str, distances: &'static [i64]) -> FakeService {
    FakeService::start(move |request, _| {
        if request.uri.path() == "/v1/shows" {
            return support::respond(200, name);
        }
        let near = parameter(request, "near").unwrap_or_default();
        if near == "x" {
            return support::json(422, &json!({"code": "invalid-request", "status": 422}));
        }
        let cinema = |m: &i64| json!({"id": format!("cin_{name}{m}"), "name": name, "distance_m": m});
        let items: Vec<Value> = distances.iter().map(cinema).collect();
        support::json(200, &json!({"items": items, "next_cursor": null}))
    })
    .await
}

#[tokio::test]
async fn cinemas_and_shows_near_a_point_are_found_in_every_region() {
    let us = cinemas("us", &[6_385_000, 6_400_000]).await;
    let eu = cinemas("eu", &[900, 7_000]).await;
    let mut config = config(&[("us", us.url()), ("eu", eu.url())]).await;
    for (region, (latitude, longitude)) in config.regions.iter_mut().zip([(39.0, -77.5), (50.1, 8.7)]) {
        (region.latitude, region.longitude) = (Some(latitude), Some(longitude));
    }
    let gateway = TestGateway::start(config).await;
    let berlin = "near=52.52,13.40";
    let response = gateway.get(&format!("/v1/cinemas?{berlin}&limit=3")).send().await.unwrap();
    let etag = response.headers()["etag"].clone();
    let page: Value = response.json().await.unwrap();
    assert_eq!(ids(&page), ["cin_eu900", "cin_eu7000", "cin_us6385000"]);
    assert_eq!((&page["items"][0]["name"], &page["incomplete_regions"]), (&json!("eu"), &json!([])));
    let path = format!("/v1/cinemas?{berlin}&limit=3&cursor={}", page["next_cursor"].as_str().unwrap());
    let rest: Value = gateway.get(&path).send().await.unwrap().json().await.unwrap();
    assert_eq!((ids(&rest), &rest["next_cursor"]), (vec!["cin_us6400000"], &Value::Null));
    let again = gateway.get(&format!("/v1/cinemas?{berlin}&limit=3")).header("if-none-match", etag);
    assert_eq!(again.send().await.unwrap().status(), 304);

    let shows = gateway.get(&format!("/v1/shows?{berlin}")).send().await.unwrap();
    assert_eq!(shows.text().await.unwrap(), "eu");
    assert_eq!(gateway.get("/v1/cinemas?near=x").send().await.unwrap().status(), 422);
    // Without a point, and where the caller requests a region, one region answers.
    let one: Value = gateway.get("/v1/cinemas").send().await.unwrap().json().await.unwrap();
    assert_eq!(ids(&one), ["cin_us6385000", "cin_us6400000"]);
    let requested = gateway.get(&format!("/v1/cinemas?{berlin}")).header("x-region", "us");
    let requested: Value = requested.send().await.unwrap().json().await.unwrap();
    assert_eq!(ids(&requested), ids(&one));

    eu.stop().await;
    let incomplete: Value =
        gateway.get(&format!("/v1/cinemas?{berlin}")).send().await.unwrap().json().await.unwrap();
    assert_eq!((ids(&incomplete).len(), &incomplete["incomplete_regions"]), (2, &json!(["eu"])));
}

/// A region whose shows of the genre "drama" start at these hours.
async fn dramas(name: &'static str, hours: &'static [u8]) -> FakeService {
    FakeService::start(move |request, _| {
        let is_drama = parameter(request, "genre").is_some_and(|genre| genre == "drama");
        let show =
            |h: &u8| json!({"id": format!("{name}{h}"), "starts_at": format!("2026-12-28T{h}:00:00Z")});
        let items: Vec<Value> = hours.iter().filter(|_| is_drama).map(show).collect();
        support::json(200, &json!({"items": items, "next_cursor": null}))
    })
    .await
}

#[tokio::test]
async fn a_search_of_shows_merges_all_regions_by_start() {
    let (us, eu) = (dramas("us", &[11, 20]).await, dramas("eu", &[14, 20, 22]).await);
    let gateway = TestGateway::start(config(&[("us", us.url()), ("eu", eu.url())]).await).await;
    let search = async |more: &str| -> Value {
        let path = format!("/v1/shows?genre=drama&limit=3&all_regions={more}");
        gateway.get(&path).send().await.unwrap().json().await.unwrap()
    };
    let first = search("true").await;
    assert_eq!(ids(&first), ["us11", "eu14", "eu20"]);
    let rest = search(&format!("true&cursor={}", first["next_cursor"].as_str().unwrap())).await;
    assert_eq!((ids(&rest), &rest["next_cursor"]), (vec!["us20", "eu22"], &Value::Null));
    assert_eq!(ids(&search("false").await), ["us11", "us20"]);
    eu.stop().await;
    let incomplete = search("true").await;
    assert_eq!((ids(&incomplete), &incomplete["incomplete_regions"]), (vec!["us11", "us20"], &json!(["eu"])));
}

#[tokio::test]
async fn the_type_of_an_error_leads_to_a_page_that_explains_it() {
    let eu = FakeService::ok("eu").await;
    let gateway = TestGateway::start(config(&[("eu", eu.url())]).await).await;
    let error = problem(gateway.get("/v1/nothing").send().await.unwrap()).await;
    let page = gateway.get(error["type"].as_str().unwrap()).send().await.unwrap();
    assert_eq!(page.status(), 200);
    assert!(page.headers()["content-type"].to_str().unwrap().starts_with("text/html"));
    let text = page.text().await.unwrap();
    assert!(text.contains("not-found") && text.contains("What to do"), "{text}");
    for code in gateway.app.problem_codes.all() {
        let page = gateway.get(&format!("/problems/{}", code.code)).send().await.unwrap();
        assert_eq!(page.status(), 200, "{}", code.code);
    }
    let unknown = gateway.get("/problems/no-such-code").send().await.unwrap();
    assert_eq!(problem(unknown).await["code"], "not-found");
    let all = gateway.get("/problems").send().await.unwrap().text().await.unwrap();
    assert!(all.contains("href=\"/problems/seats-unavailable\""), "{all}");
    let guide = gateway.get("/docs/api").send().await.unwrap().text().await.unwrap();
    assert!(guide.contains("Idempotency-Key") && !guide.contains(".md\""), "{guide}");
}

#[tokio::test]
async fn regions_are_listed_with_their_status() {
    let eu = FakeService::ok("eu").await;
    let unreachable = format!("http://{}", closed_port().await);
    let gateway = TestGateway::start(config(&[("eu", eu.url()), ("us", unreachable)]).await).await;
    let list = || async { gateway.get("/v1/regions").send().await.unwrap().json::<Value>().await.unwrap() };
    eventually("eu is up", || async { list().await["items"][0]["status"] == "up" }).await;
    assert_eq!(
        list().await,
        json!({"items": [
            {"name": "eu", "display_name": "EU", "status": "up", "url": "https://eu.example"},
            {"name": "us", "display_name": "US", "status": "down", "url": "https://us.example"},
        ], "next_cursor": null})
    );
    let first: Value = gateway.get("/v1/regions?limit=1").send().await.unwrap().json().await.unwrap();
    let next = format!("/v1/regions?limit=1&cursor={}", first["next_cursor"].as_str().unwrap());
    let second: Value = gateway.get(&next).send().await.unwrap().json().await.unwrap();
    assert_eq!((&second["items"][0]["name"], &second["next_cursor"]), (&json!("us"), &Value::Null));
    let body = problem(gateway.get("/v1/regions?colour=red").send().await.unwrap()).await;
    assert_eq!(body["errors"][0]["field"], "colour");

    let nearest = |requested: Option<&'static str>| {
        let mut request = gateway.get("/v1/regions/nearest");
        if let Some(requested) = requested {
            request = request.header("x-region", requested);
        }
        async {
            let mut nearest = request.send().await.unwrap().json::<Value>().await.unwrap();
            assert_eq!(nearest["candidates"].as_array().unwrap().len(), 2);
            nearest.as_object_mut().unwrap().remove("candidates");
            nearest
        }
    };
    let expected = json!({"region": "eu", "url": "https://eu.example", "reason": "default"});
    assert_eq!(nearest(None).await, expected);
    let expected = json!({"region": "us", "url": "https://us.example", "reason": "header"});
    assert_eq!(nearest(Some("us")).await, expected);

    drop(eu);
    eventually("eu is down", || async { list().await["items"][0]["status"] == "down" }).await;
}

#[tokio::test]
async fn the_documents_of_all_services_are_merged_into_one() {
    let document = |path: &str, id: &str| {
        json!({"openapi": "3.1.0", "info": {"title": "part", "version": "0"}, "paths": {
            path: {"get": {"operationId": id, "responses": {"200": {"description": "ok"}}}}}})
    };
    let (global_document, eu_document) =
        (document("/v1/me", "get_me"), document("/v1/cinemas", "list_cinemas"));
    let global = FakeService::start(move |_, _| support::json(200, &global_document)).await;
    let addr = closed_port().await;
    let mut config = config(&[("eu", format!("http://{addr}"))]).await;
    config.global_url = global.url();
    let gateway = TestGateway::start(config).await;
    let early = gateway.get("/v1/openapi.json").send().await.unwrap();
    assert_eq!(early.status(), 503);
    assert_eq!(problem(early).await["code"], "document-unavailable");

    let _eu = FakeService::start_on(addr, move |_, _| support::json(200, &eu_document)).await;
    eventually("the document is published", || async {
        gateway.get("/v1/openapi.json").send().await.unwrap().status() == 200
    })
    .await;
    let response = gateway.get("/v1/openapi.json").send().await.unwrap();
    let etag = response.headers()["etag"].clone();
    let merged: Value = response.json().await.unwrap();
    assert_eq!(merged["info"]["title"], "Marquee");
    assert_eq!(merged["servers"][0]["url"], "/");
    let paths = merged["paths"].as_object().unwrap();
    for path in ["/v1/me", "/v1/cinemas", "/v1/regions", "/v1/reservations", "/v1/openapi.json"] {
        assert!(paths.contains_key(path), "{path}");
    }
    let too_many_requests =
        &paths["/v1/regions"]["get"]["responses"]["429"]["content"]["application/problem+json"];
    let reference = too_many_requests["schema"]["$ref"].as_str().unwrap().strip_prefix('#').unwrap();
    assert!(merged.pointer(reference).is_some());

    let again = gateway.get("/v1/openapi.json").header("if-none-match", etag).send().await.unwrap();
    assert_eq!(again.status(), 304);
    let codes = &merged["components"]["schemas"]["ProblemDetails"]["properties"]["code"]["enum"];
    assert_eq!(*codes, Value::from_iter(gateway.app.problem_codes.all().iter().map(|entry| entry.code)));
}

#[tokio::test]
async fn swagger_ui_shows_the_document() {
    let eu = FakeService::ok("eu").await;
    let gateway = TestGateway::start(config(&[("eu", eu.url())]).await).await;
    let moved = gateway.get("/docs").send().await.unwrap();
    assert_eq!((moved.status().as_u16(), moved.headers()["location"].to_str().unwrap()), (303, "/docs/"));
    let page = gateway.get("/docs/").send().await.unwrap();
    assert_eq!(page.status(), 200);
    if !support::pages_are_built() {
        return;
    }
    let html = page.text().await.unwrap();
    let files: Vec<&str> =
        html.split('"').filter(|text| text.ends_with(".js") || text.ends_with(".css")).collect();
    assert!(files.contains(&"swagger-ui-bundle.js"), "{html}");
    for file in files {
        assert_eq!(gateway.get(&format!("/docs/{file}")).send().await.unwrap().status(), 200, "{file}");
    }
    let start = gateway.get("/docs/swagger-initializer.js").send().await.unwrap().text().await.unwrap();
    assert!(start.contains("/v1/openapi.json"));
}

#[tokio::test]
async fn the_export_of_a_person_has_the_orders_of_each_grant_and_never_the_callers_own() {
    let eu = FakeService::start(|request, _| {
        let grant = request.headers.get(common::data_grant::HEADER).map(|grant| grant.to_str().unwrap());
        support::json(200, &json!({"items": [grant]}))
    })
    .await;
    for grants in [json!(["first", "second"]), json!([])] {
        let document = json!({ "grants": grants });
        let global = FakeService::start(move |_, _| support::json(200, &document)).await;
        let mut config = config(&[("eu", eu.url())]).await;
        config.global_url = global.url();
        let gateway = TestGateway::start(config).await;
        let request = gateway.post("/v1/people/export").bearer_auth("t");
        let response = request.json(&json!({"email": "ann@example.org"})).send().await.unwrap();
        assert_eq!(
            response.json::<Value>().await.unwrap(),
            json!({"orders": grants, "waiting_list_entries": grants})
        );
    }
}

#[tokio::test]
async fn the_download_of_own_data_has_all_pages_of_all_regions_or_fails() {
    let order = |id: &str| json!({"reservation": {"id": id}});
    let region = |own: &'static str| {
        FakeService::start(move |request, _| {
            let page = match (request.uri.path(), parameter(request, "cursor")) {
                ("/v1/me/data/orders", None) => json!({"items": [order("copied")], "next_cursor": "more"}),
                ("/v1/me/data/orders", Some(_)) => json!({"items": [order(own)]}),
                _ => json!({"items": [{"show_id": "shw_1"}]}),
            };
            support::json(200, &page)
        })
    };
    let global = FakeService::start(|_, _| support::json(200, &json!({"account": "ann"}))).await;
    let (eu, us) = (region("eu").await, region("us").await);
    let broken = FakeService::start(|_, _| support::json(500, &json!({}))).await;
    let download = async |us: &FakeService| {
        let mut config = config(&[("eu", eu.url()), ("us", us.url())]).await;
        config.global_url = global.url();
        let gateway = TestGateway::start(config).await;
        let response = gateway.get("/v1/me/data").bearer_auth("t").send().await.unwrap();
        (response.status().as_u16(), response.json::<Value>().await.unwrap())
    };
    let orders = ["copied", "eu", "us"].map(order);
    let all = json!({"account": "ann", "orders": orders, "waiting_list_entries": [{"show_id": "shw_1"}]});
    assert_eq!(download(&us).await, (200, all));
    let (status, problem) = download(&broken).await;
    assert_eq!((status, &problem["incomplete_regions"]), (503, &json!(["us"])));
}
