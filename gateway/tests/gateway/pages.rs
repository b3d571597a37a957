//! The web pages and `/session`, over HTTP. Tests of the built pages need `scripts/pages` to have run before the
//! compilation; without it they check the page that explains this.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use common::ShowId;
use common::authz::jwt::{Jwk, JwkSet, SigningKey};
use data_encoding::BASE64URL_NOPAD;
use reqwest::Response;
use serde_json::{Value, json};

use crate::support::{
    FakeService, Reply, TestGateway, config, eventually, json, pages_are_built, problem, region, respond,
};

fn header<'a>(response: &'a Response, name: &str) -> &'a str {
    response.headers().get(name).map_or("", |value| value.to_str().unwrap())
}

fn show(id: &str) -> Value {
    json!({
        "id": id, "movie_id": "mov_1", "title": "Oz </script>", "cinema_id": "cin_1", "cinema_name": "Lichtburg",
        "hall_name": "Hall 1", "starts_at_local": "2026-11-21T20:15:00+01:00", "ends_at": "2026-11-21T21:00:00Z",
        "status": "scheduled", "prices": [], "availability": {"free": 12},
    })
}

/// A region that has one film and answers nothing else.
async fn region_with_a_film() -> FakeService {
    FakeService::start(|request, _| match request.uri.path() {
        "/v1/movies/mov_1" => json(200, &json!({"id": "mov_1", "title": "Oz </script>", "cast": []})),
        "/v1/shows" => json(200, &json!({"items": [show("shw_1")]})),
        _ => json(404, &json!({"code": "not-found"})),
    })
    .await
}

#[tokio::test]
async fn pages_contain_the_data_from_the_api() {
    let eu = region_with_a_film().await;
    let gateway = TestGateway::start(config(&[("eu", eu.url())]).await).await;
    if !pages_are_built() {
        let page = gateway.get("/films/mov_1").send().await.unwrap();
        assert_eq!((page.status().as_u16(), header(&page, "cache-control")), (200, "no-cache"));
        assert!(page.text().await.unwrap().contains("scripts/pages"));
        return;
    }
    let page = gateway.get("/films/mov_1").header("accept", "text/html").send().await.unwrap();
    assert_eq!((page.status().as_u16(), header(&page, "cache-control")), (200, "no-cache"));
    assert!(header(&page, "content-security-policy").starts_with("default-src 'none'; script-src 'self';"));
    let etag = header(&page, "etag").to_owned();
    let html = page.text().await.unwrap();
    assert!(html.contains("<title>Oz &#60;/script&#62; – Marquee</title>"), "{html}");
    assert!(
        html.contains("<h1>Oz &#60;/script&#62;</h1>") && html.contains("href=\"/shows/oz-script-shw_1\""),
        "{html}"
    );
    let data = html.split("id=\"preloaded\">").nth(1).unwrap().split("</script>").next().unwrap();
    let data: Value = serde_json::from_str(data).unwrap();
    assert_eq!(data["/v1/movies/mov_1"]["title"], "Oz </script>");
    assert_eq!(data.as_object().unwrap().len(), 1, "the shows are only in the plain facts");

    // The second request is answered from the cache, and without a body if the client has the page.
    let cached = gateway.get("/films/mov_1").header("if-none-match", etag).send().await.unwrap();
    assert_eq!(cached.status(), 304);
    assert_eq!(eu.received().iter().filter(|call| call.uri.path() != "/v1/brands").count(), 2);
    let compressed = gateway.get("/films/mov_1").header("accept-encoding", "gzip").send().await.unwrap();
    assert_eq!(header(&compressed, "content-encoding"), "gzip");
    assert!(compressed.bytes().await.unwrap().starts_with(&[0x1f, 0x8b]));

    let missing = gateway.get("/films/mov_2").send().await.unwrap();
    assert_eq!(missing.status(), 404, "the film does not exist");
    assert!(header(&missing, "content-type").starts_with("text/html"));
}

#[tokio::test]
async fn a_region_that_does_not_answer_breaks_no_page() {
    let hanging = FakeService::start(|_, _| Reply::Hang).await;
    let gateway = TestGateway::start(config(&[("eu", hanging.url())]).await).await;
    let paths = ["/".to_owned(), format!("/shows/{}", ShowId::new(&region("eu"))), "/cinemas/cin_1".into()];
    for path in paths {
        let page = gateway.get(&path).timeout(Duration::from_secs(5)).send().await.unwrap();
        assert_eq!(page.status(), 200, "{path}");
        let html = page.text().await.unwrap();
        assert!(html.contains("<title>") && !html.contains("preloaded"), "{path}: {html}");
    }
}

#[tokio::test]
async fn files_are_cached_and_unknown_addresses_have_a_page() {
    let gateway = TestGateway::start(config(&[("eu", FakeService::ok("eu").await.url())]).await).await;
    for path in ["/account/verify?token=x", "/account/tickets?reservation=x"] {
        let page = gateway.get(path).send().await.unwrap();
        assert_eq!((page.status().as_u16(), header(&page, "cache-control")), (200, "no-store"), "{path}");
        assert!(header(&page, "content-type").starts_with("text/html"));
    }
    for path in ["/nothing", "/v1/nothing", "/films/", "/assets/nothing.js", "/pages/home.html"] {
        let json = gateway.get(path).header("accept", "application/json").send().await.unwrap();
        assert_eq!(json.status(), 404, "{path}");
        problem(json).await;
    }
    let docs = gateway.get("/docs/").send().await.unwrap();
    assert_eq!(docs.status(), 200);
    assert!(header(&docs, "content-security-policy").contains("'unsafe-inline'"));
    if !pages_are_built() {
        return;
    }
    let browser = |path| gateway.get(path).header("accept", "text/html,*/*;q=0.8").send();
    let page = browser("/nothing").await.unwrap();
    assert_eq!(page.status(), 404);
    assert!(
        header(&page, "content-type").starts_with("text/html") && !header(&page, "x-request-id").is_empty()
    );
    problem(browser("/v1/nothing").await.unwrap()).await;

    let html = browser("/sign-in").await.unwrap().text().await.unwrap();
    assert!(!html.contains("<!--gateway:"), "{html}");
    let script = html.split("src=\"").nth(1).unwrap().split('"').next().unwrap();
    let script = gateway.get(script).send().await.unwrap();
    assert_eq!(header(&script, "cache-control"), "public, max-age=31536000, immutable");
    assert!(header(&script, "content-type").starts_with("text/javascript"));
    assert!(!script.text().await.unwrap().is_empty());
    let worker = gateway.get("/service-worker.js").send().await.unwrap();
    assert_eq!((worker.status().as_u16(), header(&worker, "cache-control")), (200, "no-cache"));
}

/// An access token as `global` issues it, but without a valid signature.
fn access_token(lifetime_secs: i64, guest: bool) -> String {
    let claims = json!({"exp": common::clock::now().as_second() + lifetime_secs, "guest": guest});
    format!("e30.{}.c2ln", BASE64URL_NOPAD.encode(claims.to_string().as_bytes()))
}

/// Issues tokens, except for a wrong password and a refresh token that is not `mrt_1`.
async fn global_service() -> FakeService {
    FakeService::start(|request, _| {
        let body: Value = serde_json::from_slice(&request.body).unwrap_or_default();
        let tokens = |guest| {
            let access_token = access_token(600, guest);
            json(200, &json!({"access_token": access_token, "expires_in": 600, "refresh_token": "mrt_1"}))
        };
        match request.uri.path() {
            "/v1/auth/guest" | "/v1/auth/guest/open" => tokens(true),
            "/v1/auth/token" if body["password"] == "right" || body["refresh_token"] == "mrt_1" => {
                tokens(false)
            }
            "/v1/auth/token" => json(401, &json!({"code": "invalid-credentials", "status": 401})),
            "/v1/auth/logout" => respond(204, ""),
            _ => json(404, &json!({"code": "not-found"})),
        }
    })
    .await
}

struct Browser {
    gateway: TestGateway,
    global: FakeService,
}

impl Browser {
    async fn start() -> Self {
        Self::with(global_service().await).await
    }

    async fn with(global: FakeService) -> Self {
        let mut config = config(&[("eu", FakeService::ok("eu").await.url())]).await;
        config.global_url = global.url();
        Self { gateway: TestGateway::start(config).await, global }
    }

    fn request(&self, method: &str, path: &str, cookies: &str) -> reqwest::RequestBuilder {
        let method = method.parse().unwrap();
        let request = self.gateway.http.request(method, format!("{}{path}", self.gateway.url));
        request.header("sec-fetch-site", "same-origin").header("cookie", cookies)
    }

    async fn post(&self, path: &str, cookies: &str, body: Value) -> Response {
        let response = self.request("POST", path, cookies).json(&body).send().await.unwrap();
        assert_eq!(header(&response, "cache-control"), "no-store");
        response
    }
}

fn cookies(response: &Response) -> Vec<String> {
    let values = response.headers().get_all("set-cookie").iter();
    values.map(|value| value.to_str().unwrap().to_owned()).collect()
}

#[tokio::test]
async fn a_browser_keeps_its_session_in_cookies() {
    let browser = Browser::start().await;
    let credentials = json!({"username": "ann", "password": "right"});
    let signed_in = browser.post("/session", "", credentials.clone()).await;
    let set = cookies(&signed_in);
    assert!(set[0].starts_with("__Host-marquee=mrt_1; ") && set[1].starts_with("__Host-marquee-access=e30."));
    for cookie in &set {
        assert!(
            cookie.ends_with("; HttpOnly; Secure; SameSite=Strict") && cookie.contains("; Path=/;"),
            "{cookie}"
        );
    }
    let body: Value = signed_in.json().await.unwrap();
    assert_eq!(
        (&body["expires_in"], &body["guest"], body.get("refresh_token")),
        (&json!(600), &json!(false), None)
    );

    let guest = json!({"guest": {"email": "ann@example.org", "name": "Ann"}});
    let opened: Value = browser.post("/session", "", guest).await.json().await.unwrap();
    assert_eq!(opened["guest"], true);
    let by_mail = browser.post("/session", "", json!({"mail_token": "mt_1"})).await;
    assert_eq!(by_mail.status(), 200);
    let wrong = browser.post("/session", "", json!({"username": "ann", "password": "wrong"})).await;
    assert_eq!((wrong.status().as_u16(), cookies(&wrong).len()), (401, 0));
    assert_eq!(wrong.json::<Value>().await.unwrap()["code"], "invalid-credentials");

    for site in [None, Some("none"), Some("same-site"), Some("cross-site")] {
        let mut request = browser.gateway.post("/session").json(&credentials);
        if let Some(site) = site {
            request = request.header("sec-fetch-site", site);
        }
        let refused = request.send().await.unwrap();
        assert_eq!((refused.status().as_u16(), header(&refused, "cache-control")), (403, "no-store"));
        assert_eq!(problem(refused).await["code"], "cross-site-request");
    }
}

/// Safari drops `Secure` cookies on `http://localhost`.
#[tokio::test]
async fn only_pages_on_localhost_get_cookies_without_secure() {
    let browser = Browser::start().await;
    let refresh = async |origin: &str, cookies: &str| {
        let request = browser.request("POST", "/session/refresh", cookies).header("origin", origin);
        request.json(&json!({})).send().await.unwrap()
    };
    for sent in ["marquee=mrt_1", "__Host-marquee=mrt_1"] {
        let mut set = cookies(&refresh("http://localhost:8080", sent).await);
        set.retain(|cookie| !cookie.contains("Secure"));
        assert!(
            set[0].starts_with("marquee=mrt_1; ") && set[1].starts_with("marquee-access=e30."),
            "{set:?}"
        );
        assert!(set.iter().all(|cookie| cookie.ends_with("; HttpOnly; SameSite=Strict")), "{set:?}");
    }
    let ended = cookies(&refresh("http://localhost:8080", "marquee=mrt_old").await);
    assert_eq!(ended.iter().filter(|cookie| cookie.contains("=; Path=/; Max-Age=0;")).count(), 4);
    assert_eq!(refresh("https://tickets.example", "marquee=mrt_1").await.status(), 401);

    let on_a_lan = browser.gateway.post("/session").header("origin", "http://till.example").json(&json!({}));
    let refused = problem(on_a_lan.send().await.unwrap()).await;
    assert!(refused["detail"].as_str().unwrap().contains("needs HTTPS"), "{refused}");
}

#[tokio::test]
async fn the_gateways_own_errors_at_the_token_endpoint_are_errors_of_oauth() {
    let mut config = config(&[("eu", FakeService::ok("eu").await.url())]).await;
    config.global_url = format!("http://{}", common::loopback::unused_address().unwrap());
    let gateway = TestGateway::start(config).await;
    let refused = problem(gateway.post("/v1/auth/token").json(&json!({})).send().await.unwrap()).await;
    assert_eq!(refused["error"], "temporarily_unavailable", "{refused}");
}

#[tokio::test]
async fn a_refresh_uses_the_refresh_token_only_when_needed() {
    let browser = Browser::start().await;
    let (valid, expiring) = (access_token(300, true), access_token(30, false));
    let with =
        |access: &str, refresh: &str| format!("__Host-marquee-access={access}; __Host-marquee={refresh}");
    let kept = browser.post("/session/refresh", &with(&valid, "mrt_1"), json!({})).await;
    let body: Value = kept.json().await.unwrap();
    assert_eq!((&body["access_token"], &body["guest"]), (&json!(valid), &json!(true)));
    assert_eq!(browser.global.received().len(), 0);

    for (cookies, body) in [
        (with(&expiring, "mrt_1"), json!({})),
        (with(&valid, "mrt_1"), json!({"renew": true})),
        ("__Host-marquee=mrt_1".to_owned(), json!({})),
    ] {
        let renewed = browser.post("/session/refresh", &cookies, body).await;
        assert_eq!((renewed.status().as_u16(), self::cookies(&renewed).len()), (200, 2), "{cookies}");
    }
    let received = browser.global.received();
    assert_eq!(received.len(), 3);
    assert!(received.iter().all(|request| request.header("cookie").is_empty()));

    for cookies in ["", "__Host-marquee=mrt_old"] {
        let ended = browser.post("/session/refresh", cookies, json!({})).await;
        assert_eq!(ended.status(), 401);
        assert!(self::cookies(&ended).iter().all(|cookie| cookie.contains("=; Path=/; Max-Age=0;")));
        assert_eq!(problem(ended).await["code"], "no-session");
    }
}

/// Regions accept the tokens that were valid when `global` was lost, so pages continue with them.
#[tokio::test]
async fn while_global_is_down_pages_keep_their_access_token() {
    let mut config = config(&[("eu", FakeService::ok("eu").await.url())]).await;
    config.global_url = format!("http://{}", common::loopback::unused_address().unwrap());
    let gateway = TestGateway::start(config).await;
    let (key, now) = (SigningKey::generate(), common::clock::now());
    gateway.app.authority.set_keys(&JwkSet { keys: vec![Jwk::ed25519(key.public())] });
    let expired = |ago: i64| {
        let exp = now.as_second() - ago;
        let claims = json!({
            "iss": "marquee", "aud": "marquee", "sub": common::UserId::new(), "sid": common::SessionId::new(), "jti": "1",
            "iat": exp - 600, "nbf": exp - 600, "exp": exp, "username": "ann", "roles": [], "ver": 1,
        });
        key.sign("at+jwt", &claims)
    };
    gateway.app.authority.record_contact(now - jiff::SignedDuration::from_secs(300));
    for (token, status) in [(expired(100), 200), (expired(1000), 503)] {
        let cookies = format!("__Host-marquee-access={token}; __Host-marquee=mrt_1");
        let request = gateway.post("/session/refresh").json(&json!({}));
        let request = request.header("sec-fetch-site", "same-origin").header("cookie", cookies);
        let answer = request.send().await.unwrap();
        assert_eq!(answer.status(), status);
        if status == 200 {
            assert_eq!(answer.json::<Value>().await.unwrap()["access_token"], json!(token));
        }
    }
}

#[tokio::test]
async fn signing_out_ends_the_session_and_deletes_the_cookies() {
    let browser = Browser::start().await;
    let access = access_token(300, false);
    for (cookies, calls) in [
        (format!("__Host-marquee-access={access}"), vec!["/v1/auth/logout"]),
        ("__Host-marquee=mrt_1".to_owned(), vec!["/v1/auth/token", "/v1/auth/logout"]),
        (String::new(), vec![]),
    ] {
        let before = browser.global.received().len();
        let ended = browser.request("DELETE", "/session", &cookies).send().await.unwrap();
        assert_eq!((ended.status().as_u16(), self::cookies(&ended).len()), (204, 2));
        let received = browser.global.received();
        let paths: Vec<&str> = received[before..].iter().map(|request| request.uri.path()).collect();
        assert_eq!(paths, calls);
    }
}

#[tokio::test]
async fn signing_out_is_repeated_until_global_has_ended_the_session() {
    let ended = Arc::new(AtomicBool::new(false));
    let (is_back, seen) = (Arc::new(AtomicBool::new(false)), ended.clone());
    let has_database = is_back.clone();
    let global = FakeService::start(move |request, _| {
        if !has_database.load(Ordering::SeqCst) {
            return respond(503, "");
        }
        seen.fetch_or(request.uri.path() == "/v1/auth/logout", Ordering::SeqCst);
        respond(204, "")
    });
    let browser = Browser::with(global.await).await;
    let cookies = format!("__Host-marquee-access={}", access_token(300, false));
    assert_eq!(browser.request("DELETE", "/session", &cookies).send().await.unwrap().status(), 204);
    is_back.store(true, Ordering::SeqCst);
    eventually("the end of the session", || async { ended.load(Ordering::SeqCst) }).await;
}

#[tokio::test]
async fn the_api_ignores_cookies() {
    let browser = Browser::start().await;
    let cookies = format!("__Host-marquee-access={}", access_token(300, false));
    browser.request("GET", "/v1/me", &cookies).send().await.unwrap();
    let received = browser.global.received();
    assert_eq!((received[0].header("cookie"), received[0].header("authorization")), ("", ""));
}
