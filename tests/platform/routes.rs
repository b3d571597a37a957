//! Calls every documented route without a token and with every role. The resulting table of status codes is a reviewed
//! snapshot: a new route, or a changed status, fails the test.
//!
//! Most bodies are `{}`: a caller with permission gets a validation error (4xx), and nothing changes. Where a
//! validation error would hide a missing permission, the body is valid. Requests that succeed work on objects created
//! for them.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{Client, list, text, unique_key};
use crate::fixtures::{self, Show};
use crate::snapshot::compare;
use crate::world::{Person, World, step};
use crate::{keys, roles};

const REGION: &str = "eu";
const OTHER: &str = "us";

/// The columns of the table.
const CALLERS: [&str; 11] = [
    "nobody",
    "customer",
    "owner",
    "employee-us",
    "employee",
    "manager",
    "own-cinema",
    "other-cinema",
    "other-company",
    "operator",
    "admin",
];

const HEAD: &str = "\
# Every route, through eu's gateway and with ids of eu, called by each kind of caller. The `owner` is the
# customer whose reservation, payment and ticket are asked for; employee and manager are eu's. `own-cinema` manages
# only the cinema of these ids, `other-cinema` another one of its company, and `other-company` owns another company.
# Reviewed by people: a new route or a changed outcome stands here before it ships.
# Rewrite with UPDATE_SNAPSHOTS=1, then read the difference.
";

/// These need a recent sign-in, or end the session or the account. They are called last, in this order, and each in a
/// new session.
const LAST: [&str; 6] = [
    "POST /v1/me/second-factor",
    "POST /v1/users/{id}/second-factor/reset",
    "POST /v1/auth/logout",
    "DELETE /v1/auth/sessions/{id}",
    "DELETE /v1/auth/sessions",
    "DELETE /v1/me",
];

/// The routes below these belong to one cinema.
const OF_A_CINEMA: [&str; 8] =
    ["cinemas", "gift-codes", "halls", "payments", "reservations", "shifts", "shows", "tickets"];

/// The objects whose ids are inserted into the routes; reservation, payment and ticket belong to `owner`.
struct RouteFixtures {
    admin: Client,
    show: Show,
    company: String,
    shift: String,
    basket: String,
    owner: Person,
    reservation: String,
    payment: String,
    ticket: String,
    user: String,
}

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    let fixtures = create_fixtures(world).await;
    let mut callers = Vec::new();
    for name in CALLERS {
        callers.push(caller(world, &fixtures, name).await);
    }
    let document = world.gateway(REGION).get("/v1/openapi.json").await.ok(200);
    let mut routes: Vec<(String, String)> = Vec::new();
    for (path, item) in document["paths"].as_object().expect("the document has paths") {
        let methods = item.as_object().expect("a path has methods").keys();
        routes.extend(
            methods
                .filter(|m| ["get", "post", "put", "patch", "delete"].contains(&m.as_str()))
                .map(|m| (path.clone(), m.to_uppercase())),
        );
    }
    routes.sort();
    assert!(routes.len() > 30, "the gateway documents only {} routes", routes.len());
    step(&format!("{} routes × {} callers", routes.len(), CALLERS.len()));

    let mut rows = BTreeMap::new();
    let turn =
        |(path, method): &(String, String)| LAST.iter().position(|last| *last == format!("{method} {path}"));
    routes.sort_by_key(turn);
    a_reader_changes_nothing(world, &fixtures, &routes).await;
    for route in &routes {
        let mut statuses = Vec::new();
        for caller in &callers {
            let client = match caller {
                None => world.gateway(REGION),
                Some(person) if turn(route).is_none() => person.client.clone(),
                Some(person) => world.sign_in(REGION, &person.username, &person.password).await,
            };
            statuses.push(status_of(world, &fixtures, &client, &route.1, &route.0).await);
        }
        rows.insert(route, statuses);
    }

    let mut table = format!("{HEAD}{:<58}", "");
    CALLERS.iter().for_each(|name| write!(table, " {name}").unwrap());
    for ((path, method), statuses) in &rows {
        write!(table, "\n{:<58}", format!("{method} {path}")).unwrap();
        for (name, status) in CALLERS.iter().zip(statuses) {
            write!(table, " {status:>width$}", width = name.len()).unwrap();
        }
    }
    table.push('\n');
    compare("tests/snapshots/routes.txt", &table);
    let failing: Vec<&str> = table.lines().filter(|l| l.contains(" 50")).collect();
    assert!(failing.is_empty(), "routes that respond with a server error:\n{}", failing.join("\n"));
    for ((path, method), statuses) in &rows {
        check_scopes(method, path, statuses);
    }
}

/// A bearer key with the role `reader` is refused by every route that writes, unless that is open without a token too.
async fn a_reader_changes_nothing(world: &World, fixtures: &RouteFixtures, routes: &[(String, String)]) {
    const ONLY_READ: [&str; 3] =
        ["/v1/reservations/search", "/v1/gift-codes/lookup", "/v1/payments/{id}/refresh"];
    let (_, key) =
        keys::new_key(&fixtures.admin, json!({"role": "reader", "company_id": fixtures.company})).await;
    let order = format!("/v1/reservations/{}", fixtures.reservation);
    let (before, nobody) = (key.get(&order).await.ok(200), world.gateway(REGION));
    let mut open = Vec::new();
    for (path, method) in routes {
        // These concern the caller's own account, and a key has none.
        let own = (method.as_str(), path.as_str(), common::authz::Permission::SignedIn);
        let is_personal = global::ROUTES.contains(&own) && path != "/v1/mail/test";
        if method == "GET" || is_personal || ONLY_READ.contains(&path.as_str()) {
            continue;
        }
        // These check their body before their caller.
        let valid = match path.strip_prefix("/v1/reservations/{id}/") {
            Some("exchange") => Some(fixtures::adults(&["B1"])),
            Some("items") => Some(json!({"items": []})),
            Some("moves") => Some(json!({"moves": [{"from": "A1", "to": "B1"}]})),
            Some("vouchers") => Some(json!({"code": "7GQM-2XKD-9TBA-4WZE"})),
            _ => None,
        };
        let status = match valid {
            Some(body) => {
                let request =
                    key.request(method.parse().unwrap(), &path.replace("{id}", &fixtures.reservation));
                request.key(&unique_key()).json(body).status().await
            }
            None => status_of(world, fixtures, &key, method, path).await,
        };
        if ![403, 404].contains(&status) && status != status_of(world, fixtures, &nobody, method, path).await
        {
            open.push(format!("{method} {path}: {status}"));
        }
    }
    assert!(open.is_empty(), "not refused:\n{}", open.join("\n"));
    assert_eq!(key.get(&order).await.ok(200)["updated_at"], before["updated_at"]);
}

/// What no new snapshot may change: in a cinema, its own manager is as the region's, and other staff are as customers.
fn check_scopes(method: &str, path: &str, statuses: &[u16]) {
    let of = |name: &str| statuses[CALLERS.iter().position(|caller| *caller == name).unwrap()];
    if OF_A_CINEMA.iter().any(|kind| path.starts_with(&format!("/v1/{kind}/{{id}}"))) {
        let scoped = ["own-cinema", "other-cinema", "other-company"];
        assert_eq!(
            scoped.map(of),
            ["manager", "customer", "customer"].map(of),
            "{method} {path}: {scoped:?}"
        );
    }
}

async fn create_fixtures(world: &World) -> RouteFixtures {
    let admin = world.staff("admin", None).await;
    let show = fixtures::new_show_of(world, REGION, 10, 10, 100).await;
    let cinema = format!("/v1/cinemas/{}", show.cinema);
    let shift = admin.post_once(&format!("{cinema}/shifts"), json!({"opening_float": 0})).await.ok(201);
    let owner = world.customer(REGION).await;
    let (paid, payment) = fixtures::buy(&owner.client, &show.id, &["A1"]).await;
    let card = json!({"gift_cards": [{"amount": 500}], "payment": {"terminal": 500}});
    RouteFixtures {
        company: text(&admin.get(&cinema).await.ok(200), "company_id"),
        shift: text(&shift, "id"),
        basket: fixtures::sell_basket(&admin, &show.cinema, card).await,
        reservation: text(&paid, "id"),
        payment: text(&payment, "id"),
        ticket: text(&list(&paid, "tickets")[0], "id"),
        user: world.customer(REGION).await.id,
        admin,
        show,
        owner,
    }
}

/// The account of a column, signed in at the region's gateway.
async fn caller(world: &World, fixtures: &RouteFixtures, column: &str) -> Option<Person> {
    let RouteFixtures { admin, company, show, .. } = fixtures;
    let grant = match column {
        "nobody" => return None,
        "customer" => return Some(world.customer(REGION).await),
        "owner" => return Some(fixtures.owner.clone()),
        "employee-us" => json!({"role": "employee", "region": OTHER}),
        "employee" | "manager" => json!({"role": column, "region": REGION}),
        "own-cinema" => json!({"role": "manager", "company_id": company, "cinema_id": show.cinema}),
        "other-cinema" => {
            let cinema = fixtures::new_cinema(admin, REGION, &world.unique_name("Cinema ")).await;
            json!({"role": "manager", "company_id": company, "cinema_id": cinema})
        }
        "other-company" => json!({"role": "owner", "company_id": roles::new_company(world, admin).await}),
        _ => json!({"role": column}),
    };
    Some(roles::new_member(world, admin, REGION, grant).await)
}

async fn status_of(
    world: &World,
    fixtures: &RouteFixtures,
    client: &Client,
    method: &str,
    path: &str,
) -> u16 {
    let body = match (method, path) {
        ("POST", "/v1/reservations/{id}/payments") => json!({"method": "cash"}),
        ("PATCH", "/v1/reservations/{id}") => fixtures::adults(&[&free_seat(fixtures).await]),
        _ => json!({}),
    };
    let path = fill_ids(world, fixtures, client, method, path).await;
    let method: Method = method.parse().expect("a method of the document");
    let mut request = client.request(method.clone(), &path);
    if method != Method::GET {
        request = request.key(&unique_key()).json(body);
    }
    request.status().await
}

/// The path with ids of existing objects.
async fn fill_ids(
    world: &World,
    fixtures: &RouteFixtures,
    client: &Client,
    method: &str,
    path: &str,
) -> String {
    let id = match (method, path) {
        // These change the reservation, so each request gets a new one.
        ("POST", "/v1/reservations/{id}/cancel" | "/v1/reservations/{id}/payments")
        | ("PATCH", "/v1/reservations/{id}") => {
            let map = fixtures::seat_map(&fixtures.owner.client, &fixtures.show.id).await;
            let (seat, _) = map.iter().find(|(_, status)| *status == "free").expect("enough free seats");
            text(&fixtures::reserve(&fixtures.owner.client, &fixtures.show.id, &[seat]).await, "id")
        }
        ("DELETE", p) if p.starts_with("/v1/movies/") => {
            let title = world.unique_name("Unseen ");
            text(
                &fixtures
                    .admin
                    .post_once("/v1/movies", json!({"title": title, "runtime_min": 90}))
                    .await
                    .ok(201),
                "id",
            )
        }
        (_, p) if p.starts_with("/v1/shows/") => fixtures.show.id.clone(),
        (_, p) if p.starts_with("/v1/reservations/") => fixtures.reservation.clone(),
        (_, p) if p.starts_with("/v1/payments/") => fixtures.payment.clone(),
        (_, p) if p.starts_with("/v1/tickets/") => fixtures.ticket.clone(),
        (_, p) if p.starts_with("/v1/gift-codes/") => {
            let path = format!("/v1/cinemas/{}/gift-cards", fixtures.show.cinema);
            let card = json!({"amount": 1000, "paid_with": "free"});
            text(&fixtures.admin.post_once(&path, card).await.ok(201), "id")
        }
        (_, p) if p.starts_with("/v1/brands/") => fixtures.company.clone(),
        (_, p) if p.starts_with("/v1/shifts/") => fixtures.shift.clone(),
        (_, p) if p.starts_with("/v1/companies/") => fixtures.company.clone(),
        // Nobody is in this team, so nobody loses the role of a column.
        (_, p) if p.starts_with("/v1/me/consents/") => fixtures.company.clone(),
        (_, p) if p.starts_with("/v1/me/teams/") => common::CompanyId::new().to_string(),
        (_, p) if p.starts_with("/v1/halls/") => fixtures.show.hall.clone(),
        (_, p) if p.starts_with("/v1/cinemas/") => fixtures.show.cinema.clone(),
        (_, p) if p.starts_with("/v1/movies/") => fixtures.show.movie.clone(),
        (_, p) if p.starts_with("/v1/users/") => fixtures.user.clone(),
        // No such endpoint exists, so nothing is sent. The tests of `global` check whose endpoints a role reaches.
        (_, p) if p.starts_with("/v1/webhook-endpoints/") => common::WebhookId::new().to_string(),
        (_, p) if p.starts_with("/v1/webhooks/") => "test".to_owned(),
        (_, p) if p.starts_with("/v1/auth/sessions/") => own_session(client),
        // Each request revokes a key of its own.
        (_, p) if p.starts_with("/v1/auth/api-keys/") => new_api_key(world, &fixtures.admin).await,
        // Operators' requests, such as a drain, name a region that does not exist, because they would succeed.
        (_, p) if p.starts_with("/v1/regions/") => "nowhere".to_owned(),
        // A voter that does not exist: the order is refused.
        (_, p) if p.starts_with("/v1/voters/") => "999".to_owned(),
        (_, p) => {
            assert!(!p.contains('{'), "{method} {p}: the test has no id for this path");
            String::new()
        }
    };
    let mut parts = path.split('/').map(|part| match part.find('{') {
        Some(0) if part == "{user}" => fixtures.user.clone(),
        Some(0) if part == "{basket}" => fixtures.basket.clone(),
        Some(0) if part == "{code}" => "popcorn".to_owned(),
        Some(0) if part == "{event_id}" => common::EventId::new().to_string(),
        Some(0) if part == "{device}" => common::DeviceId::new().to_string(),
        // No such schedule exists, so no mail is sent.
        Some(0) if part == "{schedule}" => common::ReturnScheduleId::new().to_string(),
        // `{id}.svg` keeps its extension.
        Some(0) => format!("{id}{}", part.rsplit('}').next().unwrap_or_default()),
        _ => part.to_owned(),
    });
    let first = parts.next().unwrap_or_default();
    parts.fold(first, |path, part| format!("{path}/{part}"))
}

/// The last free seat: `fill_ids` reserves the first, which must not take the one returned here before.
async fn free_seat(fixtures: &RouteFixtures) -> String {
    let map = fixtures::seat_map(&fixtures.owner.client, &fixtures.show.id).await;
    map.into_iter().rev().find(|(_, status)| status == "free").expect("enough free seats").0
}

fn own_session(client: &Client) -> String {
    if client.token().is_empty() {
        return common::SessionId::new().to_string();
    }
    text(&crate::check_in::part(client.token(), 1), "sid")
}

/// The ids of all operations in the OpenAPI document.
pub fn operation_ids(document: &Value) -> Vec<String> {
    let items = document["paths"].as_object().into_iter().flatten();
    let operations = items.flat_map(|(_, item)| item.as_object().into_iter().flatten());
    operations.filter_map(|(_, op)| op["operationId"].as_str().map(str::to_owned)).collect()
}

/// The id of an API key that an administrator has just created.
async fn new_api_key(world: &World, admin: &Client) -> String {
    let key = json!({"name": world.unique_name("Key "), "roles": [{"role": "customer"}]});
    text(&admin.post_once("/v1/auth/api-keys", key).await.ok(201), "id")
}
