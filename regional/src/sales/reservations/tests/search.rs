//! Staff see who booked, and find reservations by person or reference.

use common::CinemaId;
use common::proto::feed::{MonthKey, MonthKeys};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::sales::reservations::search::index;
use crate::testing::box_office::{BoxOffice, Caller};
use crate::testing::{FakeGlobal, region, wait_until};

const PATH: &str = "/v1/reservations/search";

async fn reserve(office: &BoxOffice, caller: &Caller<'_>, seat: &str, mut body: Value) -> Value {
    body["seats"] = json!([{ "seat": seat }]);
    let reserved = caller.send("POST", &format!("/v1/shows/{}/reservations", office.show), seat, body).await;
    assert_eq!(reserved.status, 201, "{}", reserved.body);
    wait_until("the read models", async || !office.region.app.projection_queue.is_behind()).await;
    reserved.body
}

async fn search(caller: &Caller<'_>, body: Value) -> Value {
    let found = caller.send("POST", PATH, "1", body).await;
    assert_eq!(found.status, 200, "{}", found.body);
    found.body
}

/// The first seat of each reservation that is found.
async fn seats(caller: &Caller<'_>, q: &str) -> String {
    let found = search(caller, json!({ "q": q })).await;
    let items = found["items"].as_array().unwrap().iter();
    items.map(|item| item["seats"][0]["seat"].as_str().unwrap()).collect::<Vec<_>>().join(" ")
}

fn at_the_counter() -> Value {
    json!({"guest": true, "contact_name": "Zoë Miller", "contact_email": "Zoe@example.org",
           "contact_phone": "030 123 45 67"})
}

async fn with_digests(office: &BoxOffice) -> i64 {
    let select = "SELECT count(*) FROM reservations WHERE cardinality(search_digests) > 0";
    office.region.app.db().await.unwrap().query_one(select, &[]).await.unwrap().get(0)
}

#[tokio::test(flavor = "multi_thread")]
async fn staff_see_and_find_customers_until_these_are_erased() {
    let (global, stop) = (FakeGlobal::start().await, CancellationToken::new());
    let office = BoxOffice::open_with(Some(&global)).await;
    office.region.deliver_month_keys();
    office.region.project(&stop);
    let [ann, bob, partner, staff] =
        ["customer", "customer", "partner", "employee"].map(|role| office.sign_in(role));
    global.add_customer(ann.account, "Ann Miller", "ann@example.org");
    global.add_customer(bob.account, "Bob Stone", "bob@example.org");
    let online = reserve(&office, &ann, "A1", json!({})).await;
    reserve(&office, &partner, "B1", at_the_counter()).await;
    reserve(&office, &bob, "A4", json!({"contact_name": "Grandma Rose"})).await;

    let path = format!("/v1/reservations/{}", online["id"].as_str().unwrap());
    let shown = staff.get(&path).await.body;
    assert_eq!(shown["customer"], json!({"name": "Ann Miller", "email": "ann@example.org", "phone": null}));
    assert_eq!(shown["contact_email"], Value::Null);
    assert_eq!(ann.get(&path).await.body.get("customer"), None);
    let listed = staff.get(&format!("/v1/shows/{}/reservations", office.show)).await.body;
    assert_eq!(listed["items"][2]["customer"], shown["customer"]);
    let found = search(&staff, json!({"q": "miller"})).await;
    assert_eq!(found["items"][0]["contact_name"], "Zoë Miller");
    assert_eq!(found["items"][1]["customer"], shown["customer"]);
    assert_eq!([&found["truncated"], &found["accounts_unavailable"]], [false, false]);

    let reference = online["reference"].as_str().unwrap().to_lowercase();
    let spaced = format!(" {}-{} {}", &reference[..3], &reference[3..6], &reference[6..]);
    for expected_digests in [0, 1] {
        assert_eq!(with_digests(&office).await, expected_digests, "an account's contact gets none");
        for (q, expected) in [
            ("MILLER", "B1 A1"),
            ("miller zoe", "B1"),
            ("zoe@Example.org", "B1"),
            ("+49 30 1234567", "B1"),
            ("ann@example.org", "A1"),
            ("rose", "A4"),
            ("stone", "A4"),
            (spaced.as_str(), "A1"),
            ("zoe stone", ""),
            ("%", ""),
            ("a b c d e f g h i j", ""),
        ] {
            assert_eq!(seats(&staff, q).await, expected, "{q}");
        }
        index::pass(&office.region.app).await.unwrap();
    }
    let filtered = format!("/v1/reservations?reference={}", spaced.replace(' ', "%20"));
    assert_eq!(staff.get(&filtered).await.body["items"][0]["id"], online["id"]);

    for narrowed in [
        json!({"q": "miller", "cinema_id": CinemaId::new(&region("eu"))}),
        json!({"q": "miller", "show_date": "2001-01-01"}),
    ] {
        assert_eq!(search(&staff, narrowed).await["items"], json!([]));
    }
    for caller in [&ann, &partner] {
        assert_eq!(caller.send("POST", PATH, "1", json!({"q": "miller"})).await.status, 403);
    }
    let foreign = format!("Bearer {}", office.region.token(staff.account, "employee", "us"));
    for q in ["miller", reference.as_str()] {
        let headers = [("authorization", foreign.as_str())];
        let found = office.region.send("POST", PATH, &headers, Some(json!({ "q": q }))).await;
        assert_eq!(found.body["items"], json!([]), "{}", found.body);
    }
    for q in ["я".repeat(255), "a\0@b".to_owned()] {
        assert_eq!(staff.send("POST", PATH, "1", json!({ "q": q })).await.fields(), ["q"]);
    }

    global.erase_customers();
    assert_eq!(seats(&staff, "miller").await, "B1");
    assert_eq!(staff.get(&path).await.body.get("customer"), None);
    let much_later = MonthKey { month: 3_000 * 12, key: vec![9; 32].into() };
    office.region.months.set(&MonthKeys { keys: vec![much_later] }).unwrap();
    assert_eq!(seats(&staff, "miller").await, "");
    index::pass(&office.region.app).await.unwrap();
    assert_eq!(with_digests(&office).await, 0);
    assert_eq!(seats(&staff, &reference).await, "A1");
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn without_global_references_and_sales_at_the_counter_are_found_up_to_the_limit() {
    let (office, stop) = (BoxOffice::open().await, CancellationToken::new());
    office.region.deliver_month_keys();
    office.region.project(&stop);
    let [ann, staff] = ["customer", "employee"].map(|role| office.sign_in(role));
    let online = reserve(&office, &ann, "A1", json!({})).await;
    reserve(&office, &staff, "B1", at_the_counter()).await;
    assert_eq!(seats(&staff, online["reference"].as_str().unwrap()).await, "A1");
    assert_eq!(seats(&staff, "miller").await, "B1");
    assert_eq!(search(&staff, json!({"q": "miller"})).await["accounts_unavailable"], true);

    let copies = "
        INSERT INTO reservations (show_id, own, customer, reference, status, created_at, expires_at, rest)
        SELECT show_id, substr(sha256(int4send(n)), 1, 10), customer, reference, status, created_at, expires_at, rest
          FROM reservations, generate_series(1, 60) AS n WHERE customer IS NOT NULL";
    office.region.app.db().await.unwrap().batch_execute(copies).await.unwrap();
    let many = search(&staff, json!({"q": online["reference"]})).await;
    assert_eq!((many["items"].as_array().unwrap().len(), &many["truncated"]), (50, &json!(true)));
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_search_is_audited_without_the_person() {
    let global = FakeGlobal::start().await;
    let books =
        crate::back_office::reports::tests::routes::Books::of(BoxOffice::open_with(Some(&global)).await)
            .await;
    let (office, staff) = (&books.office, books.office.sign_in("employee"));
    office.region.deliver_month_keys();
    let order = reserve(office, &staff, "A1", at_the_counter()).await;
    let hit = json!({"found": 1, "references": [order["reference"]]});
    let miss = json!({"found": 0, "references": []});
    for (body, target, after) in [
        (json!({"q": "zoe@example.org"}), books.cinema.to_string(), &hit),
        (json!({"q": order["reference"]}), books.cinema.to_string(), &hit),
        (json!({"q": "Ben Other", "cinema_id": books.cinema}), books.cinema.to_string(), &miss),
        (json!({"q": "Ben", "cinema_id": CinemaId::new(&region("us"))}), staff.account.to_string(), &miss),
    ] {
        search(&staff, body).await;
        let take = "DELETE FROM audit_outbox WHERE action = 'reservation.search' AND actor = $1
                    RETURNING jsonb_build_array(target, before, after::jsonb)";
        let line = office.region.app.db().await.unwrap().query_one(take, &[&staff.account.0]).await.unwrap();
        assert_eq!(line.get::<_, Value>(0), json!([target, null, after]));
    }
}
