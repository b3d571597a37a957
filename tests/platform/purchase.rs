//! A purchase from start to end: a customer signs up, finds a film by a misspelt title and buys, through the gateway of
//! `us`, seats of a show that `eu` owns, while another customer tries to reserve the same seats. Also: sessions,
//! idempotency keys and conditional requests.

use std::collections::BTreeSet;
use std::sync::Arc;

use marquee::api::encode;
use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{Client, list, text, unique_key};
use crate::fixtures::{self, adults, seat_map};
use crate::world::{World, step};

pub async fn walk(world: Arc<World>) {
    accounts(&world).await;
    sessions(&world).await;
    let movie = finds_a_film(&world).await;
    let show = finds_a_show_of_eu(&world, &movie).await;
    buys(&world, &show).await;
    replays(&world).await;
    conditional_reads(&world, &show).await;
}

async fn accounts(world: &World) {
    step("signs up; a user name or address that is taken, and a weak password, are refused");
    let us = world.gateway("us");
    let name = world.unique_name("ada");
    let body = json!({"email": format!("{name}@example.org"), "username": name, "name": "Ada",
        "password": "the night of the hunter"});
    let user = us.post("/v1/auth/signup", body.clone()).await.ok(201);
    assert!(text(&user, "id").starts_with("usr_"), "{user}");
    assert!(user.get("password").is_none() && user.get("password_hash").is_none(), "{user}");

    let with = |field: &str, value: &str| {
        let mut other = body.clone();
        let spare = world.unique_name("bob");
        other["email"] = format!("{spare}@example.org").into();
        other["username"] = spare.into();
        other[field] = value.into();
        us.post("/v1/auth/signup", other)
    };
    let taken = body["email"].as_str().unwrap();
    with("email", taken).await.problem(409, "email-taken");
    with("email", &taken.to_uppercase()).await.problem(409, "email-taken");
    with("username", &name).await.problem(409, "username-taken");
    with("password", "short").await.names_field("password");
    with("password", "password123").await.names_field("password");
    with("email", "no address").await.names_field("email");

    let by_email = us
        .post(
            "/v1/auth/token",
            json!({"grant_type": "password", "username": taken, "password": body["password"]}),
        )
        .await
        .ok(200);
    let me = us.with_token(&text(&by_email, "access_token")).get("/v1/me").await.ok(200);
    assert_eq!((&me["id"], &me["username"]), (&user["id"], &user["username"]), "{me}");

    let refused = |username: &str, password: &str| {
        us.post(
            "/v1/auth/token",
            json!({"grant_type": "password", "username": username, "password": password}),
        )
    };
    let wrong = refused(&name, "not the night of the hunter").await.problem(401, "invalid-credentials");
    let unknown_user =
        refused(&world.unique_name("nobody"), "whatever it may be").await.problem(401, "invalid-credentials");
    assert_eq!(wrong["detail"], unknown_user["detail"], "the problem reveals whether the account exists");

    step("repeated wrong passwords are throttled");
    let guessed = world.customer("us").await.username;
    let mut response = refused(&guessed, "guess").without_retry().await;
    for _ in 0..20 {
        if response.code() == 429 {
            break;
        }
        response.problem(401, "invalid-credentials");
        response = refused(&guessed, "guess").without_retry().await;
    }
    assert_eq!(response.any_problem()["status"], 429, "twenty guesses and no 429: {response}");
    assert!(response.header("retry-after").parse::<u32>().is_ok_and(|s| s > 0), "{response}");
}

async fn sessions(world: &World) {
    step("signs in with a form and refreshes; using a refresh token twice ends the session; logs out");
    let person = world.customer("us").await;
    let us = world.gateway("us");
    let fields =
        [("grant_type", "password"), ("username", &*person.username), ("password", &*person.password)];
    let first = us.request(Method::POST, "/v1/auth/token").form(&fields).await.ok(200);
    assert_eq!((first["token_type"].as_str(), first["expires_in"].as_i64()), (Some("Bearer"), Some(600)));
    let refresh = |tokens: &Value| {
        let token = text(tokens, "refresh_token");
        us.post("/v1/auth/token", json!({"grant_type": "refresh_token", "refresh_token": token}))
    };
    let second = refresh(&first).await.ok(200);
    assert_ne!(first["refresh_token"], second["refresh_token"], "refresh tokens rotate");
    let signed_in = us.with_token(&text(&second, "access_token"));
    let claims = signed_in.get("/v1/auth/verify").await.ok(200);
    assert!(claims.to_string().contains(&person.id), "{claims}");
    let third = refresh(&second).await.ok(200);
    assert_eq!(refresh(&first).await.any_problem()["status"], 401, "an old refresh token is refused");
    assert_eq!(refresh(&third).await.any_problem()["status"], 401, "its use ends the whole session");

    let logout = person.client.request(Method::POST, "/v1/auth/logout").await;
    assert!(logout.status.is_success(), "{logout}");
    wait_until_rejected(world, &person.client).await;
}

/// Waits until every gateway rejects the client's token; the API promises that this takes at most five seconds.
async fn wait_until_rejected(world: &World, client: &Client) {
    for (region, url) in world.run().gateways {
        let there = client.at(&url);
        let what = format!("{region} to reject the ended session");
        crate::world::wait_until(&what, std::time::Duration::from_secs(5), async || {
            (there.get("/v1/reservations").await.code() == 401).then_some(())
        })
        .await;
    }
}

/// The title with two neighbouring letters of its longest word swapped.
fn misspelt(title: &str) -> String {
    let longest = title.split_whitespace().max_by_key(|w| w.chars().count()).unwrap();
    let mut letters: Vec<char> = longest.chars().collect();
    let swap = (1..letters.len() - 1).find(|&i| {
        let (a, b) = (letters[i], letters[i + 1]);
        a.is_alphabetic() && b.is_alphabetic() && !a.to_lowercase().eq(b.to_lowercase())
    });
    let swap = swap.unwrap_or_else(|| panic!("nothing to misspell in {title}"));
    letters.swap(swap, swap + 1);
    title.replacen(longest, &letters.into_iter().collect::<String>(), 1)
}

async fn finds_a_film(world: &World) -> Value {
    let us = world.gateway("us");
    let shows = list(&us.get("/v1/shows?limit=200").header("x-region", "eu").await.ok(200), "items");
    assert!(!shows.is_empty(), "eu has no upcoming shows in the demo data");
    let mut seen = BTreeSet::new();
    let mut long_titled = Vec::new();
    for id in shows.iter().map(|show| text(show, "movie_id")).filter(|id| seen.insert(id.clone())) {
        let movie = us.get(&format!("/v1/movies/{id}")).await.ok(200);
        if text(&movie, "title").split_whitespace().any(|w| w.len() >= 7 && w.is_ascii()) {
            finds_by_misspelt_title(&us, &movie).await;
            long_titled.push(movie);
        }
    }
    us.get("/v1/movies?q=zzqqxxyyww").await.ok(200)["items"]
        .as_array()
        .filter(|i| i.is_empty())
        .expect("no match");
    long_titled.into_iter().next().expect("a film with a long word in its title")
}

async fn finds_by_misspelt_title(us: &Client, movie: &Value) {
    let title = text(movie, "title");
    let typo = misspelt(&title);
    step(&format!("searches for “{typo}”, finds “{title}”, reads its details"));
    let found = us.get(&format!("/v1/movies?q={}", encode(&typo))).await.ok(200);
    let place = list(&found, "items").iter().position(|m| m["id"] == movie["id"]);
    assert!(place.is_some_and(|p| p < 5), "“{title}” is not among the first five for “{typo}”: {found}");
}

async fn finds_a_show_of_eu(world: &World, movie: &Value) -> String {
    let us = world.gateway("us");
    // Not the next show: it may start during the journey, which ends its sale.
    let path = format!("/v1/shows?movie_id={}&from={}", text(movie, "id"), fixtures::in_hours(1));
    let response = us.get(&path).header("x-region", "eu").await;
    assert_eq!(response.header("x-region"), "eu", "{response}");
    let shows = list(&response.ok(200), "items");
    let numbered = shows.iter().find(|show| show["free_seating"] != true);
    let show = text(numbered.expect("the film has a show with numbered seats in eu"), "id");
    let path = format!("/v1/shows/{show}");
    // With `no-cache` the owner responds with confirmed, current data.
    let owners = us.get(&path).header("cache-control", "no-cache").await;
    assert!(owners.header("x-region") == "eu" && owners.header("x-may-be-stale").is_empty(), "{owners}");
    let response = us.get(&path).await;
    let details = response.ok(200);
    assert_eq!(details, owners.ok(200));
    assert!(response.header("x-region") == "eu" && !response.header("x-as-of").is_empty(), "{response}");
    assert!(response.header("x-show-epoch").parse::<u64>().is_ok_and(|epoch| epoch > 0), "{response}");
    assert_eq!(details["movie_id"], movie["id"]);
    for member in ["starts_at", "starts_at_local", "business_date"] {
        assert!(details[member].is_string(), "{member} is missing: {details}");
    }
    show
}

async fn buys(world: &World, show: &str) {
    step("reserves seats of eu's show through us: the seat map shows them held, and sold after the payment");
    let buyer = world.customer("us").await.client;
    let map = seat_map(&buyer, show).await;
    let free: Vec<&str> = map.iter().filter(|(_, s)| *s == "free").map(|(seat, _)| seat.as_str()).collect();
    let map_whole = buyer.get(&format!("/v1/shows/{show}/seats")).await.ok(200);
    assert!(map_whole["seq"].is_u64() && map_whole["epoch"].is_u64(), "{map_whole}");
    // Two seats with a price for adults.
    let priced: Vec<&str> = list(&map_whole, "seats")
        .iter()
        .filter(|s| s["prices"].to_string().contains("adult"))
        .filter_map(|s| free.iter().find(|f| s["seat"] == **f).copied())
        .take(2)
        .collect();
    assert_eq!(priced.len(), 2, "no two free seats with an adult's price: {map_whole}");

    let path = format!("/v1/shows/{show}/reservations");
    let response = buyer.post_once(&path, adults(&priced)).await;
    let held = response.ok(201);
    assert_eq!(response.header("x-region"), "eu", "{response}");
    assert!(response.header("x-show-epoch").parse::<u64>().is_ok(), "{response}");
    assert_eq!(held["status"], "reserved", "{held}");
    assert!(!text(&held, "reference").is_empty() && text(&held, "expires_at").contains('T'), "{held}");
    assert!(held["expires_in_seconds"].as_i64().is_some_and(|s| (500..=600).contains(&s)), "{held}");
    assert!(held["total"]["amount"].as_i64().is_some_and(|a| a > 0), "{held}");
    let map = seat_map(&buyer, show).await;
    assert!(priced.iter().all(|seat| map[*seat] == "held"), "{map:?}");

    step("another customer who requests a held seat gets none of the requested seats");
    let other = world.customer("ap").await.client;
    let spare = free.iter().find(|f| !priced.contains(f)).unwrap();
    let refusal = other.post_once(&path, adults(&[spare, priced[0]])).await.problem(409, "seats-unavailable");
    assert_eq!(refusal["seats"], json!([priced[0]]), "{refusal}");
    assert_eq!(seat_map(&other, show).await[*spare], "free", "a refused request reserved a seat");

    let response = fixtures::pay(&buyer, &held, "tok_ok").await;
    let payment = response.ok(201);
    assert_eq!(response.header("x-region"), "eu", "{response}");
    assert_eq!((&payment["status"], &payment["amount"]), (&json!("completed"), &held["total"]), "{payment}");
    let id = text(&held, "id");
    let paid = fixtures::reservation_now(&buyer, &id).await;
    assert_eq!((&paid["status"], &paid["reference"]), (&json!("paid"), &held["reference"]), "{paid}");
    let map = seat_map(&buyer, show).await;
    assert!(priced.iter().all(|seat| map[*seat] == "sold"), "{map:?}");

    step("every gateway lists the reservation for the customer");
    for (region, url) in world.run().gateways {
        let mine = buyer.at(&url).get("/v1/reservations").await.ok(200);
        assert_eq!(mine["incomplete_regions"], json!([]), "at {region}: {mine}");
        assert_eq!(list(&mine, "items").iter().filter(|r| r["id"] == id).count(), 1, "at {region}: {mine}");
    }
    tickets(&buyer, &paid, &priced).await;
}

async fn tickets(buyer: &Client, paid: &Value, seats: &[&str]) {
    step("fetches the tickets; their QR codes contain the signed token");
    let tickets = list(paid, "tickets");
    let mut named: Vec<String> = tickets.iter().map(|t| text(t, "seat")).collect();
    named.sort();
    let mut wanted = seats.to_vec();
    wanted.sort_unstable();
    assert_eq!(named, wanted);
    for ticket in &tickets {
        let path = format!("/v1/tickets/{}", text(ticket, "id"));
        let whole = buyer.get(&path).await.ok(200);
        assert_eq!((&whole["reservation_id"], &whole["seat"]), (&paid["id"], &ticket["seat"]), "{whole}");
        for member in ["show_id", "category", "status"] {
            assert!(whole[member].is_string(), "{member} is missing: {whole}");
        }
        let token = text(&whole, "token");

        let png = buyer.get(&format!("{path}.png")).await;
        assert_eq!((png.code(), png.header("content-type")), (200, "image/png"), "{png}");
        assert_eq!(read_qr(&png.body), token);

        let pdf = buyer.get(&format!("{path}.pdf")).await;
        assert_eq!((pdf.code(), pdf.header("content-type")), (200, "application/pdf"), "{pdf}");
        assert!(
            pdf.body.starts_with(b"%PDF-") && pdf.body.trim_ascii_end().ends_with(b"%%EOF"),
            "the PDF is incomplete"
        );

        let svg = buyer.get(&format!("{path}.svg")).await;
        assert_eq!((svg.code(), svg.header("content-type")), (200, "image/svg+xml"), "{svg}");
        let text = String::from_utf8(svg.body).unwrap();
        let document = roxmltree::Document::parse_with_options(
            &text,
            roxmltree::ParsingOptions { allow_dtd: true, ..Default::default() },
        )
        .unwrap_or_else(|e| panic!("the SVG is not XML: {e}"));
        assert_eq!(document.root_element().tag_name().name(), "svg");
        let drawn = document.descendants().any(|n| matches!(n.tag_name().name(), "path" | "rect"));
        assert!(drawn, "the SVG draws nothing: {text}");
    }
}

/// Decodes the QR code in a PNG, as a scanner does.
fn read_qr(png: &[u8]) -> String {
    let mut decoder = png::Decoder::new(std::io::Cursor::new(png));
    decoder.set_transformations(png::Transformations::normalize_to_color8());
    let mut reader = decoder.read_info().expect("a PNG header");
    let mut pixels = vec![0; reader.output_buffer_size().expect("the size fits into memory")];
    let info = reader.next_frame(&mut pixels).expect("PNG image data");
    let (width, height) = (info.width as usize, info.height as usize);
    let samples = info.color_type.samples();
    let mut image =
        rqrr::PreparedImage::prepare_from_greyscale(width, height, |x, y| pixels[(y * width + x) * samples]);
    let codes = image.detect_grids();
    assert_eq!(codes.len(), 1, "the image has one QR code");
    codes[0].decode().expect("a readable QR code").1
}

async fn replays(world: &World) {
    step("repeats a reservation and a payment under their idempotency keys: the responses are replayed");
    let show = fixtures::new_show(world, "eu", 4, 8).await;
    let buyer = world.customer("us").await.client;
    let path = format!("/v1/shows/{}/reservations", show.id);
    let key = unique_key();
    let first = buyer.post(&path, adults(&["B1", "B2"])).key(&key).await;
    let held = first.ok(201);
    assert_eq!(first.header("idempotent-replayed"), "", "{first}");
    // Also at other gateways, since a client that got no response may have lost its gateway.
    for (_, url) in world.run().gateways {
        let again = buyer.at(&url).post(&path, adults(&["B1", "B2"])).key(&key).await;
        assert_eq!(again.header("idempotent-replayed"), "true", "{again}");
        assert_eq!(without_countdown(again.ok(201)), without_countdown(held.clone()));
    }
    buyer.post(&path, adults(&["B1", "B3"])).key(&key).await.problem(422, "idempotency-key-reused");
    buyer.post(&path, adults(&["B4"])).await.problem(400, "idempotency-key-missing");
    // Keys are separate for each customer.
    let other = world.customer("us").await.client;
    let theirs = other.post(&path, adults(&["C1"])).key(&key).await;
    assert_ne!(theirs.ok(201)["id"], held["id"], "another customer's key was replayed");

    let path = format!("/v1/reservations/{}/payments", text(&held, "id"));
    let (key, card) = (unique_key(), json!({"method": "card", "token": "tok_ok"}));
    let paid = buyer.post(&path, card.clone()).key(&key).await.ok(201);
    let again = buyer.post(&path, card.clone()).key(&key).await;
    assert_eq!(again.header("idempotent-replayed"), "true", "{again}");
    assert_eq!(again.ok(201), paid);
    let other_card = json!({"method": "card", "token": "tok_declined"});
    buyer.post(&path, other_card).key(&key).await.problem(422, "idempotency-key-reused");
    buyer.post(&path, card.clone()).await.problem(400, "idempotency-key-missing");
    let second = buyer.post_once(&path, card).await.any_problem();
    assert_eq!(second["status"], 409, "a paid reservation cannot be paid again: {second}");
    assert_eq!(fixtures::payments_of(&buyer, &text(&held, "id")).await.len(), 1);
}

/// The body without the remaining seconds, which differ between two responses.
fn without_countdown(mut body: Value) -> Value {
    body.as_object_mut().unwrap().remove("expires_in_seconds");
    body
}

async fn conditional_reads(world: &World, show: &str) {
    step("If-None-Match gets a 304 while nothing changed");
    let us = world.gateway("us");
    let details = us.get(&format!("/v1/shows/{show}")).await.ok(200);
    let paths = [
        format!("/v1/shows/{show}"),
        format!("/v1/shows/{show}/seats"),
        format!("/v1/halls/{}", text(&details, "hall_id")),
        format!("/v1/cinemas/{}", text(&details, "cinema_id")),
        format!("/v1/movies/{}", text(&details, "movie_id")),
    ];
    for path in paths {
        let first = us.get(&path).await;
        first.ok(200);
        assert!(!first.header("etag").is_empty(), "no ETag: {first}");
        let again = us.get(&path).header("if-none-match", first.header("etag")).await;
        assert_eq!((again.code(), again.body.len()), (304, 0), "{again}");
        assert_eq!(us.get(&path).header("if-none-match", "\"other\"").await.code(), 200);
    }
}
