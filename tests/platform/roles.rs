//! Authorisation: roles are valid only in their region, company or cinema, other customers' objects are 404, and changes of
//! roles, policy and accounts take effect within seconds.

use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};

use crate::client::{Client, list, text, unique_key};
use crate::fixtures;
use crate::world::{Person, World, step, wait_until};

const PATIENCE: Duration = Duration::from_secs(60);

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    let (show, customer, paid) = fixtures::customer_with_ticket(world, "us").await;
    employees_stay_in_their_region(world, &show.id, &customer.client, &paid).await;
    managers_stay_in_their_region(world, &show).await;
    staff_stay_in_their_company(world, &show, &paid).await;
    hides_other_customers_objects(world, &customer.client, &paid).await;
    changes_roles(world, &show.id).await;
    changes_policy(world, &show.id).await;
    disables_an_account(world).await;
}

async fn employees_stay_in_their_region(world: &World, show: &str, customer: &Client, paid: &Value) {
    step(
        "an employee of eu has no access to a show of us through any gateway; an employee of us and an admin have",
    );
    let ticket = fixtures::ticket_tokens(customer, paid).await.remove("A1").unwrap();
    let scan = json!({"ticket": ticket, "nonce": unique_key()});
    let (check_ins, reservations) =
        (format!("/v1/shows/{show}/check-ins"), format!("/v1/shows/{show}/reservations"));
    let eu = world.staff("employee", Some("eu")).await;
    for (_, url) in world.run().gateways {
        let eu = eu.at(&url);
        eu.post(&check_ins, scan.clone()).await.problem(403, "forbidden");
        eu.get(&reservations).await.problem(403, "forbidden");
        // X-Region does not change which region a show belongs to.
        eu.get(&reservations).header("x-region", "eu").await.problem(403, "forbidden");
    }
    for staff in [world.staff("employee", Some("us")).await, world.staff("admin", None).await] {
        let listed = staff.get(&reservations).header("cache-control", "no-cache").await.ok(200);
        assert!(list(&listed, "items").iter().any(|r| r["id"] == paid["id"]), "{listed}");
    }
    let admin = world.staff("admin", None).await;
    assert_eq!(admin.post(&check_ins, scan).await.ok(200)["result"], "admitted");
    let operator = world.staff("operator", None).await;
    operator.get(&reservations).await.problem(403, "forbidden");
    customer.get(&reservations).await.problem(403, "forbidden");
}

async fn managers_stay_in_their_region(world: &World, show: &fixtures::Show) {
    step("a manager of eu can create a cinema in eu but not in us; operators and employees cannot");
    let body = fixtures::cinema_body(&world.unique_name("Cinema "), "EUR");
    let manager = world.staff("manager", Some("eu")).await;
    manager.post_once("/v1/cinemas", body.clone()).header("x-region", "us").await.problem(403, "forbidden");
    let us = world.gateway("us");
    manager.at(us.base()).post_once("/v1/cinemas", body.clone()).await.problem(403, "forbidden");
    for role in ["operator", "employee"] {
        let region = (role == "employee").then_some("eu");
        let staff = world.staff(role, region).await;
        staff.post_once("/v1/cinemas", body.clone()).header("x-region", "eu").await.problem(403, "forbidden");
    }
    // With X-Region, another region's gateway creates it in eu too.
    let made = manager.at(us.base()).post_once("/v1/cinemas", body).header("x-region", "eu").await;
    assert_eq!(made.header("x-region"), "eu", "{made}");
    let cinema = text(&made.ok(201), "id");
    assert_eq!(common::ids::home_tag_in(&cinema), Some("eu".parse::<common::RegionName>().unwrap().tag()));
    fixtures::new_hall(&manager, &cinema, 2, 2).await;

    let grid = json!({"name": "Annexe", "grid": {"rows": 2, "seats": 2}});
    manager.post_once(&format!("/v1/cinemas/{}/halls", show.cinema), grid).await.problem(403, "forbidden");
    let there = fixtures::show_body(&show.hall, &show.movie, &fixtures::in_hours(400));
    manager.post_once("/v1/shows", there).await.problem(403, "forbidden");
}

pub async fn new_company(world: &World, admin: &Client) -> String {
    text(&admin.post_once("/v1/companies", json!({"name": world.unique_name("Chain ")})).await.ok(201), "id")
}

/// A new account with this one grant, signed in at the gateway of `region`.
pub async fn new_member(world: &World, admin: &Client, region: &str, grant: Value) -> Person {
    let mut person = world.customer(region).await;
    // Making an owner needs a recent sign-in.
    let admin = if grant["role"] == "owner" { world.staff("admin", None).await } else { admin.clone() };
    let put = admin.request(Method::PUT, &format!("/v1/users/{}/roles", person.id)).json(json!([grant]));
    // `global` accepts a scoped grant only when a region has told it the platform's version.
    let response = wait_until("the role to be granted", PATIENCE, async || {
        Some(put.clone().await).filter(|response| ![409, 503].contains(&response.code()))
    })
    .await;
    assert!(response.status.is_success(), "{response}");
    person.client = world.sign_in(region, &person.username, &person.password).await;
    person
}

/// `foreign` and its order `foreign_order` belong to the first company.
async fn staff_stay_in_their_company(world: &World, foreign: &fixtures::Show, foreign_order: &Value) {
    step(
        "a company's owner and cashier work in their cinema, also after its show has moved, and in no other",
    );
    let admin = world.staff("admin", None).await;
    let company = new_company(world, &admin).await;
    let owner = new_member(world, &admin, "eu", json!({"role": "owner", "company_id": company})).await.client;
    let cinema = fixtures::new_cinema(&owner, "eu", &world.unique_name("Cinema ")).await;
    let hall = fixtures::new_hall(&owner, &cinema, 2, 2).await;
    let plan = |hall: &str| {
        owner.post_once("/v1/shows", fixtures::show_body(hall, &foreign.movie, &fixtures::in_hours(400)))
    };
    let show = text(&plan(&hall).await.ok(201), "id");
    plan(&foreign.hall).await.problem(403, "forbidden");
    let (order, payment) = fixtures::buy(&owner, &show, &["A1"]).await;

    let grant = json!({"role": "employee", "company_id": company, "cinema_id": cinema});
    let cashier = new_member(world, &admin, "ap", grant).await.client;
    admin.post_once(&format!("/v1/shows/{show}/moves"), json!({"to": "us"})).await.ok(202);
    wait_until("the show to be led in us", PATIENCE, async || {
        let read = cashier.get(&format!("/v1/reservations/{}", text(&order, "id"))).await;
        assert!(read.code() == 200 || read.code() >= 500 || read.code() == 421, "{read}");
        (read.code() == 200 && read.header("x-region") == "us").then_some(())
    })
    .await;
    cashier.get(&format!("/v1/reservations/{}", text(foreign_order, "id"))).await.problem(404, "not-found");
    let search = |order: &Value| cashier.post("/v1/reservations/search", json!({"q": order["reference"]}));
    for (request, expected) in [
        (cashier.get("/v1/payments"), vec![text(&payment, "id")]),
        (cashier.get("/v1/reservations?created_since=2020-01-01T00:00:00Z"), vec![text(&order, "id")]),
        (search(&order), vec![text(&order, "id")]),
        (search(foreign_order), Vec::new()),
    ] {
        wait_until(&format!("{expected:?} from {request}"), PATIENCE, async || {
            let page = Some(request.clone().await).filter(|response| response.code() < 500)?.ok(200);
            let ids: Vec<String> = list(&page, "items").iter().map(|item| text(item, "id")).collect();
            assert!(ids.iter().all(|id| expected.contains(id)), "{request}: {page}");
            (ids == expected && page["incomplete_regions"] == json!([])).then_some(())
        })
        .await;
    }
}

async fn hides_other_customers_objects(world: &World, owner: &Client, paid: &Value) {
    step("another customer's reservation, payment and ticket are 404, as if they did not exist");
    let id = text(paid, "id");
    let ticket = text(&list(paid, "tickets")[0], "id");
    let payment = text(&fixtures::payments_of(owner, &id).await[0], "id");
    let other_customer = world.customer("us").await.client;
    let reads = [
        format!("/v1/reservations/{id}"),
        format!("/v1/reservations/{id}/payments"),
        format!("/v1/tickets/{ticket}"),
        format!("/v1/tickets/{ticket}.svg"),
        format!("/v1/tickets/{ticket}.png"),
        format!("/v1/tickets/{ticket}.pdf"),
    ];
    let eu_employee = world.staff("employee", Some("eu")).await;
    for path in &reads {
        assert_eq!(owner.get(path).await.code(), 200, "{path}");
        other_customer.get(path).await.problem(404, "not-found");
        eu_employee.get(path).await.problem(404, "not-found");
        world.gateway("us").get(path).await.problem(401, "invalid-token");
    }
    let cancel = format!("/v1/reservations/{id}/cancel");
    other_customer.post_once(&cancel, json!({})).await.problem(404, "not-found");
    other_customer
        .post_once(&format!("/v1/payments/{payment}/refunds"), json!({"reason": "mine"}))
        .await
        .problem(403, "forbidden");
    let mine = other_customer.get("/v1/reservations").await.ok(200);
    assert!(list(&mine, "items").is_empty(), "{mine}");
    let reference = text(paid, "reference");
    let by_reference = other_customer.get(&format!("/v1/reservations?reference={reference}")).await;
    let found = by_reference.code() == 200 && by_reference.json().to_string().contains(&id);
    assert!(!found, "{by_reference}");
    let us_employee = world.staff("employee", Some("us")).await;
    // The show's home region decides about access, whichever gateway receives the request.
    for (_, url) in world.run().gateways {
        let (us_employee, eu_employee, owner) = (us_employee.at(&url), eu_employee.at(&url), owner.at(&url));
        let by_reference = format!("/v1/reservations?reference={reference}");
        let found = us_employee.get(&by_reference).await.ok(200);
        assert!(list(&found, "items").iter().any(|r| r["id"] == id), "{found}");
        assert!(
            list(&eu_employee.get(&by_reference).await.ok(200), "items").is_empty(),
            "an employee of eu finds a reservation in us"
        );
        for (client, sees) in [(&owner, true), (&us_employee, true), (&eu_employee, false)] {
            let listed = client.get("/v1/payments?limit=200").await.ok(200);
            assert_eq!(list(&listed, "items").iter().any(|p| p["id"] == payment), sees, "{listed}");
            assert_eq!(listed["incomplete_regions"], json!([]));
        }
    }
}

async fn changes_roles(world: &World, show: &str) {
    step("a new role is valid from the next sign-in; its removal takes effect everywhere within 5 s");
    let person = world.new_staff("us", json!([{"role": "employee", "region": "us"}])).await;
    let path = format!("/v1/shows/{show}/reservations");
    person.client.get(&path).await.ok(200);
    let admin = world.staff("admin", None).await;
    let roles = format!("/v1/users/{}/roles", person.id);
    let put = |body: Value| admin.request(Method::PUT, &roles).json(body);
    let response = put(json!([{"role": "customer"}])).await;
    assert!(response.status.is_success(), "{response}");
    wait_until("the removal of the employee's role", Duration::from_secs(5), async || {
        (person.client.get(&path).await.code() == 401).then_some(())
    })
    .await;
    let again = world.sign_in("us", &person.username, &person.password).await;
    again.get(&path).await.problem(403, "forbidden");

    for bad in [
        json!([{"role": "emperor"}]),
        json!([{"role": "employee", "region": "atlantis"}]),
        json!({}),
        json!([3]),
    ] {
        let response = put(bad).await;
        response.any_problem();
        assert_eq!(response.code(), 422, "{response}");
    }
    let manager = world.staff("manager", Some("us")).await;
    manager.request(Method::PUT, &roles).json(json!([{"role": "admin"}])).await.problem(403, "forbidden");
}

async fn disables_an_account(world: &World) {
    step("a disabled account is rejected everywhere within 5 s, and can sign in again when enabled");
    let person = world.customer("ap").await;
    let admin = world.staff("admin", None).await;
    let path = |what: &str| format!("/v1/users/{}/{what}", person.id);
    let response = admin.post(&path("disable"), json!({})).await;
    assert!(response.status.is_success(), "{response}");
    for (region, url) in world.run().gateways {
        wait_until(&format!("{region} to reject the disabled account"), Duration::from_secs(5), async || {
            (person.client.at(&url).get("/v1/reservations").await.code() == 401).then_some(())
        })
        .await;
    }
    let sign_in = json!({"grant_type": "password", "username": person.username, "password": person.password});
    let refused = world.gateway("ap").post("/v1/auth/token", sign_in).await;
    refused.any_problem();
    assert!(matches!(refused.code(), 401 | 403), "{refused}");
    let response = admin.post(&path("enable"), json!({})).await;
    assert!(response.status.is_success(), "{response}");
    world.sign_in("ap", &person.username, &person.password).await.get("/v1/me").await.ok(200);
}

async fn changes_policy(world: &World, show: &str) {
    step("a policy rule that the admin adds or removes takes effect everywhere within 5 s");
    let operator = world.staff("operator", None).await;
    let path = format!("/v1/shows/{show}/reservations");
    operator.get(&path).await.problem(403, "forbidden");
    let rule = json!({"role": "operator", "region": "*", "resource": "reservation", "action": "read"});
    let admin = world.staff("admin", None).await;
    for (method, expected) in [(Method::POST, 200), (Method::DELETE, 403)] {
        let response = admin.request(method.clone(), "/v1/policies").json(rule.clone()).await;
        assert!(response.status.is_success(), "{response}");
        wait_until(&format!("{expected} after {method} of the rule"), Duration::from_secs(5), async || {
            (operator.get(&path).await.code() == expected).then_some(())
        })
        .await;
    }
    let everything = json!({"role": "admin", "region": "*", "resource": "*", "action": "*"});
    let response = admin.request(Method::DELETE, "/v1/policies").json(everything).await;
    response.any_problem();
    assert_eq!(response.code(), 409, "the last rule that permits administration was removed: {response}");
}
