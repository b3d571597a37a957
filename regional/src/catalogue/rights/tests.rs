//! Grants for one company or cinema, in one region with a real Postgres.

use common::authz::Permission;
use common::authz::scope::is_scopable;
use common::{CinemaId, CompanyId, ShowId};
use serde_json::{Value, json};

use crate::back_office::reports::tests::routes::Books;
use crate::testing::box_office::{Caller, named};
use crate::testing::wait_until;

/// The beginnings of paths whose id `api::locator` resolves.
const LOCATED: [&str; 8] =
    ["cinemas", "halls", "shifts", "shows", "reservations", "payments", "tickets", "gift-codes"];

/// What a grant for one company or cinema gets from each other route that needs a token.
const DECISIONS: &[(&str, &str)] = &[
    ("POST /v1/cinemas", "the handler requires the right in the whole company"),
    ("PUT /v1/cinemas/{id}/return-schedules/{schedule}", "only the schedules of that cinema"),
    ("DELETE /v1/cinemas/{id}/return-schedules/{schedule}", "only the schedules of that cinema"),
    ("POST /v1/cinemas/{id}/return-schedules/{schedule}/send", "only the schedules of that cinema"),
    ("DELETE /v1/cinemas/{id}/devices/{device}", "only the devices of that cinema"),
    ("DELETE /v1/cinemas/{id}/pins/{user}", "only the PINs of that cinema"),
    ("GET /v1/cinemas/{id}/baskets/{basket}", "only the baskets of that cinema"),
    ("PUT /v1/cinemas/{id}/baskets/{basket}", "only the baskets of that cinema"),
    ("POST /v1/cinemas/{id}/baskets/{basket}/abandon", "only the baskets of that cinema"),
    ("POST /v1/cinemas/{id}/baskets/{basket}/refunds", "only the baskets of that cinema"),
    ("PUT /v1/cinemas/{id}/menu/{code}", "only the menu of that cinema"),
    ("POST /v1/shows", "the handler requires the right in the hall's cinema"),
    ("GET /v1/cinemas/{id}/shows", "the handler adds drafts and private shows by the rights in that cinema"),
    ("GET /v1/reservations", "filtered by `Reach`"),
    ("POST /v1/reservations/search", "filtered by `Reach`"),
    ("GET /v1/me/data/orders", "only the caller's own"),
    ("GET /v1/payments", "filtered by `Reach`"),
    ("GET /v1/waiting-list-entries", "only the caller's own"),
    ("GET /v1/owed-money", "filtered by `Reach`"),
    ("POST /v1/gift-codes/lookup", "the same as every customer who knows the code"),
    ("PUT /v1/movies/{id}/poster", "the handler requires that the film is the company's own"),
    ("DELETE /v1/movies/{id}/poster", "the handler requires that the film is the company's own"),
];

/// The rights that no such grant gives.
const PLATFORM_RIGHTS: [&str; 9] = [
    "cluster:read",
    "ownership:read",
    "payout:read",
    "region:add",
    "region:drain",
    "region:give_up",
    "region:restore",
    "show:move",
    "voter:write",
];

#[test]
fn every_route_has_a_decision_about_scoped_grants() {
    let mut undecided = Vec::new();
    for (method, path, permission) in crate::api::permissions() {
        let (resource, actions) = match permission {
            Permission::Public => continue,
            Permission::SignedIn => ("", Vec::new()),
            Permission::EitherRole(resource, actions) => (resource, actions.to_vec()),
            Permission::EitherRoleInBody([_, resource], action) => (resource, vec![action]),
            Permission::Role(resource, action)
            | Permission::OwnerOr(resource, action)
            | Permission::RoleInBody(resource, action) => (resource, vec![action]),
        };
        if let Some(action) = actions.iter().find(|action| !is_scopable(resource, action)) {
            let right = format!("{resource}:{action}");
            assert!(PLATFORM_RIGHTS.contains(&right.as_str()), "add {right} here, or to `CINEMA_RIGHTS`");
            continue;
        }
        // A second id in the path could belong to another cinema.
        let is_located = path.matches('{').count() == 1
            && LOCATED.iter().any(|kind| path.starts_with(&format!("/v1/{kind}/{{id}}")));
        if !is_located || matches!(permission, Permission::SignedIn | Permission::RoleInBody(..)) {
            undecided.push(format!("{method} {path}"));
        }
    }
    undecided.sort();
    let mut decided: Vec<&str> = DECISIONS.iter().map(|(route, _)| *route).collect();
    decided.sort_unstable();
    assert_eq!(undecided, decided, "check the cinema in the handler, and say so in `DECISIONS`");
}

fn cinema_body(name: &str, company: CompanyId) -> Value {
    json!({"name": name, "address": "1 Main Street", "latitude": 48.0, "longitude": 2.0, "time_zone": "UTC",
           "currency": "EUR", "company_id": company})
}

/// A cinema with one show, and one order of which money is owed.
struct Sale {
    cinema: CinemaId,
    show: ShowId,
    reservation: String,
    reference: String,
    payment: String,
}

async fn sale(books: &Books, name: &str, company: CompanyId) -> Sale {
    let (region, customer) = (&books.office.region, books.office.sign_in("customer"));
    let cinema = region.write("POST", "/v1/cinemas", cinema_body(name, company)).await.id().parse().unwrap();
    let show = engine::testing::show_with(&region.app.engine, |facts| facts.cinema = cinema).await;
    let held = customer.send("POST", &format!("/v1/shows/{show}/reservations"), "1", named(&["A1"])).await;
    let payment = customer.pay("2", held.id(), "tok_ok").await.id().to_owned();
    let (path, body) = (format!("/v1/payments/{payment}/refunds"), json!({"amount": 300, "reason": "noise"}));
    let refund = books.office.sign_in("employee").send("POST", &path, "3", body).await;
    assert_eq!(refund.status, 201, "{}", refund.body);
    wait_until("the owed money in the read models", async || {
        let select = "SELECT FROM payments WHERE show_id = $1 AND owed > 0";
        region.app.db().await.unwrap().query_opt(select, &[&show.0]).await.unwrap().is_some()
    })
    .await;
    let reference = held.body["reference"].as_str().unwrap().to_owned();
    Sale { cinema, show, reservation: held.id().to_owned(), reference, payment }
}

/// The ids of a list, read one by one, so that rows of other cinemas lie between its pages.
async fn paged(caller: &Caller<'_>, list: &str) -> Vec<String> {
    let (mut ids, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = caller.get(&format!("{list}limit=1{cursor}")).await;
        assert_eq!(page.status, 200, "{list}: {}", page.body);
        ids.extend(page.column("id").into_iter().map(str::to_owned));
        let Some(next) = page.body["next_cursor"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    ids.sort();
    ids
}

/// An employee and a manager with this grant reach exactly the sales `own`.
async fn assert_reach(books: &Books, sales: &[Sale], grant: (CompanyId, Option<CinemaId>), own: &[usize]) {
    let [employee, manager] = ["employee", "manager"].map(|role| books.office.sign_in_for(role, grant));
    let expected = |id: fn(&Sale) -> String| {
        let mut ids: Vec<String> = own.iter().map(|at| id(&sales[*at])).collect();
        ids.sort();
        ids
    };
    let since = "/v1/reservations?created_since=2020-01-01T00:00:00Z&";
    assert_eq!(paged(&employee, since).await, expected(|sale| sale.reservation.clone()), "{grant:?}");
    for list in ["/v1/payments?", "/v1/owed-money?"] {
        assert_eq!(paged(&employee, list).await, expected(|sale| sale.payment.clone()), "{list} {grant:?}");
    }
    for (at, Sale { cinema, show, reservation, reference, payment }) in sales.iter().enumerate() {
        let is_own = own.contains(&at);
        let found = employee.send("POST", "/v1/reservations/search", "1", json!({ "q": reference })).await;
        let listed =
            employee.get(&format!("/v1/reservations?reference={reference}&cinema_id={cinema}")).await;
        for answer in [found, listed] {
            assert_eq!(answer.column("id"), Vec::from_iter(is_own.then_some(reservation.as_str())));
        }
        for (path, refusal) in [
            (format!("/v1/reservations/{reservation}"), 404),
            (format!("/v1/payments/{payment}"), 404),
            (format!("/v1/shows/{show}/reservations"), 403),
        ] {
            assert_eq!(employee.get(&path).await.status, if is_own { 200 } else { refusal }, "{path}");
        }
        let report = manager.get(&format!("/v1/cinemas/{cinema}/reports/owed-money?company=true")).await;
        if is_own {
            let mut reported = report.column("payment_id");
            reported.sort_unstable();
            assert_eq!(reported, expected(|sale| sale.payment.clone()), "{grant:?}");
        } else {
            assert_eq!(report.code(), "forbidden");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn scoped_staff_reach_exactly_their_cinemas() {
    let books = Books::open(Value::Null).await;
    let office = &books.office;
    office.provider.refunds_end_as(domain::work::Refunded::Failed("card_closed".into()));
    let (ours, theirs) = (office.region.company("Ours").await, office.region.company("Theirs").await);
    let sales = [
        sale(&books, "Rex", ours).await,
        sale(&books, "Odeon", theirs).await,
        sale(&books, "Lux", ours).await,
    ];
    let [rex, odeon, lux] = &sales;
    assert_reach(&books, &sales, (ours, None), &[0, 2]).await;
    assert_reach(&books, &sales, (ours, Some(rex.cinema)), &[0]).await;
    assert_reach(&books, &sales, (theirs, None), &[1]).await;
    // As after a sale of the cinema to another company, or from an owner who names another company's cinema.
    assert_reach(&books, &sales, (theirs, Some(rex.cinema)), &[]).await;

    // In another cinema a cashier is a customer, who cannot sell to guests or take cash.
    let cashier = office.sign_in_for("employee", (ours, Some(rex.cinema)));
    let for_guest = json!({"seats": [{"seat": "B1"}], "guest": true});
    let reserve = async |sale: &Sale, key: &str, body: Value| {
        cashier.send("POST", &format!("/v1/shows/{}/reservations", sale.show), key, body).await
    };
    assert_eq!(reserve(rex, "1", for_guest.clone()).await.status, 201);
    assert_eq!(reserve(lux, "2", for_guest).await.code(), "forbidden");
    let own = reserve(odeon, "3", named(&["B1"])).await;
    let path = format!("/v1/reservations/{}/payments", own.id());
    assert_eq!(cashier.send("POST", &path, "4", json!({"method": "cash"})).await.code(), "forbidden");
    assert_eq!(cashier.pay("5", own.id(), "tok_ok").await.status, 201);

    // Ids in bodies.
    let [of_company, of_cinema] =
        [None, Some(rex.cinema)].map(|cinema| office.sign_in_for("manager", (ours, cinema)));
    for (manager, company, status) in
        [(&of_company, ours, 201), (&of_company, theirs, 403), (&of_cinema, ours, 403)]
    {
        let created = manager.send("POST", "/v1/cinemas", "1", cinema_body("Roxy", company)).await;
        assert_eq!(created.status, status, "{}", created.body);
    }
    let handover = json!({ "company_id": theirs });
    let handed_over = of_company.send("PATCH", &format!("/v1/cinemas/{}", rex.cinema), "1", handover).await;
    assert!(handed_over.status.is_client_error(), "{}", handed_over.body);
    for (sale, is_foreign) in [(rex, false), (lux, true), (odeon, true)] {
        let hall = json!({"name": "One", "grid": {"rows": 1, "seats": 2}});
        let hall = office.region.write("POST", &format!("/v1/cinemas/{}/halls", sale.cinema), hall).await;
        let show = json!({"hall_id": hall.id(), "movie_id": common::MovieId::new(),
                          "starts_at": "2020-01-01T20:00:00Z",
                          "prices": [{"seat_type": "standard", "category": "adult", "amount": 900}]});
        // Without a registry and a catalogue, no request succeeds.
        assert_eq!(of_cinema.send("POST", "/v1/shows", "1", show).await.code() == "forbidden", is_foreign);
    }
    let accountant = office.sign_in_for("accountant", (ours, None));
    assert_eq!(accountant.get("/v1/payouts?from=2026-03-02&to=2026-03-02").await.code(), "forbidden");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_failed_look_up_is_no_refusal_and_concerns_only_scoped_staff() {
    let books = Books::open(Value::Null).await;
    let office = &books.office;
    let cashier = office.sign_in_for("employee", (CompanyId::FIRST, None));
    let path = office.sign_in("customer").buy(&["A1"]).await;
    assert_eq!(cashier.get(&path).await.status, 200);
    let rename = "ALTER TABLE cinema_companies RENAME TO unreadable";
    office.region.app.db().await.unwrap().execute(rename, &[]).await.unwrap();
    assert!(cashier.get(&path).await.status.is_server_error());
    assert_eq!(office.sign_in("employee").get(&path).await.status, 200);
    assert_eq!(office.sign_in("customer").reserve("1", &["B1"]).await.status, 201);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_audit_line_names_its_cinema_and_company_only_if_the_region_has_them() {
    let books = Books::open(Value::Null).await;
    books.office.provider.refunds_end_as(domain::work::Refunded::Failed("card_closed".into()));
    let (app, company) = (&books.office.region.app, CompanyId::FIRST);
    let sale = sale(&books, "Rex", company).await;
    let unknown = CinemaId::new(app.region()).to_string();
    let (cinema, show) = (sale.cinema.to_string(), sale.show.to_string());
    let gift_code = common::GiftCodeId::new(sale.cinema.book(), common::clock::now(), 1).to_string();
    let of_booking = Some(sale.reference.as_str());
    for (target, expected) in [
        (&cinema, Some(None)),
        (&gift_code, Some(None)),
        (&show, Some(None)),
        (&sale.reservation, Some(of_booking)),
        (&sale.payment, Some(of_booking)),
        (&unknown, None),
    ] {
        let place = crate::runtime::audit::place_of(app, target).await;
        let about = place.map(|place| {
            assert_eq!((place.cinema, place.company), (sale.cinema, company));
            serde_json::from_str::<Value>(&place.about).unwrap()
        });
        assert!(about.as_ref().is_none_or(|about| about["cinema"] == "Rex"));
        assert_eq!(about.as_ref().map(|about| about["reference"].as_str()), expected, "{target}");
    }
}
