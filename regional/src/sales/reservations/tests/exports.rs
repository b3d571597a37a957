//! What an export needs: filtered lists, refunds, and the name, phone number and metadata of reservations.

use common::CinemaId;
use common::proto::feed::MonthKeys;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::testing::box_office::{BoxOffice, Caller, named};
use crate::testing::{FakeGlobal, region, wait_until};

async fn projected(office: &BoxOffice) {
    wait_until("the read models", async || !office.region.app.projection_queue.is_behind()).await;
}

async fn items(caller: &Caller<'_>, path: &str) -> Value {
    let page = caller.get(path).await;
    assert_eq!(page.status, 200, "{path}: {}", page.body);
    page.body["items"].clone()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn reservations_and_payments_are_filtered_by_cinema_date_and_change() {
    let (office, stop) = (BoxOffice::open().await, CancellationToken::new());
    office.region.project(&stop);
    let [ann, bob, staff, partner] =
        ["customer", "customer", "employee", "partner"].map(|role| office.sign_in(role));
    let (first, second) = (ann.buy(&["A1"]).await, bob.buy(&["B1"]).await);
    assert_eq!(ann.send("POST", &format!("{first}/cancel"), "1", json!({})).await.status, 200);
    projected(&office).await;
    let show = staff.get(&format!("/v1/shows/{}", office.show)).await.body;
    let reservations = [staff.get(&first).await.body, staff.get(&second).await.body];
    let payment = async |path: &str| items(&staff, &format!("{path}/payments")).await[0].clone();
    let payments = [payment(&first).await, payment(&second).await];
    let cinema = format!("cinema_id={}", text(&show["cinema_id"]));

    for (list, [old, new]) in [("/v1/reservations", &reservations), ("/v1/payments", &payments)] {
        for (query, expected) in [
            (cinema.clone(), json!([new, old])),
            (format!("cinema_id={}", CinemaId::new(&region("eu"))), json!([])),
            (format!("show_date={}", text(&show["business_date"])), json!([new, old])),
            ("show_date=2001-01-01".into(), json!([])),
            (format!("created_since={}", text(&new["created_at"])), json!([new])),
            (format!("created_before={}", text(&new["created_at"])), json!([old])),
            // The older one was canceled last.
            (format!("{cinema}&updated_since={}", text(&old["updated_at"])), json!([old])),
            (format!("reference={}", text(&reservations[1]["reference"]).to_lowercase()), json!([new])),
        ] {
            assert_eq!(items(&staff, &format!("{list}?{query}")).await, expected, "{list}?{query}");
        }
        let all = format!("{list}?{cinema}");
        let page = staff.get(&format!("{all}&limit=1")).await.body;
        assert_eq!(
            items(&staff, &format!("{all}&cursor={}", text(&page["next_cursor"]))).await,
            json!([old])
        );

        // A filter gives no access.
        assert_eq!(items(&ann, &all).await, json!([old]));
        assert_eq!(items(&partner, &all).await, json!([]));
        let foreign = format!("Bearer {}", office.region.token(staff.account, "employee", "us"));
        let page = office.region.send("GET", &all, &[("authorization", foreign.as_str())], None).await;
        assert_eq!(page.body["items"], json!([]));
    }
    assert_eq!(items(&staff, "/v1/reservations").await, json!([]), "without a filter staff see their own");
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn values_that_postgres_cannot_represent_are_errors_of_the_request() {
    let office = BoxOffice::open().await;
    let customer = office.sign_in("customer");
    for path in [
        "/v1/reservations?reference=%00",
        "/v1/payments?updated_since=-009000-01-01T00:00:00Z",
        "/v1/shows?from=-009000-01-01T00:00:00Z",
    ] {
        assert_eq!(customer.get(path).await.status, 422, "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_customer_and_staff_read_the_refunds_of_a_payment() {
    let office = BoxOffice::open().await;
    let [ann, bob, staff] = ["customer", "customer", "employee"].map(|role| office.sign_in(role));
    let (own, other) = (ann.buy(&["A1", "A2"]).await, bob.buy(&["B1"]).await);
    assert_eq!(bob.send("POST", &format!("{other}/cancel"), "1", json!({})).await.status, 200);
    let payment = format!("/v1/payments/{}", text(&ann.get(&own).await.body["payments"][0]));
    let refunds = format!("{payment}/refunds");
    assert_eq!(items(&ann, &refunds).await, json!([]));

    let canceled = ann.send("POST", &format!("{own}/cancel"), "1", json!({"seats": ["A1"]})).await.body;
    let refund = staff.send("POST", &refunds, "1", json!({"amount": 200, "reason": "no sound"})).await.body;
    for caller in [&ann, &staff] {
        assert_eq!(items(caller, &refunds).await, json!([canceled["refund"], refund]));
    }
    assert_eq!(bob.get(&refunds).await.status, 404);
    assert_ne!(refund["updated_at"], refund["created_at"], "the provider completed it afterwards");
    for changed in [&payment, &own] {
        assert_eq!(ann.get(changed).await.body["updated_at"], refund["updated_at"]);
    }
}

fn details(reservation: &Value) -> Value {
    json!([reservation["contact_name"], reservation["contact_phone"], reservation["metadata"]])
}

#[tokio::test(flavor = "multi_thread")]
async fn name_phone_and_metadata_are_readable_as_long_as_their_key_exists() {
    let (global, stop) = (FakeGlobal::start().await, CancellationToken::new());
    let office = BoxOffice::open_with(Some(&global)).await;
    office.region.deliver_month_keys();
    office.region.project(&stop);
    let [ann, partner, staff] = ["customer", "partner", "employee"].map(|role| office.sign_in(role));
    let path = format!("/v1/shows/{}/reservations", office.show);
    let expected = json!(["Zoé 山田", "03-1234 5678", {"order": " a-1"}]);
    for (caller, seat, guest) in [(&ann, "A1", false), (&partner, "B1", true)] {
        let mut body = json!({"seats": [{"seat": seat}], "guest": guest, "contact_name": " Zoe\u{301} 山田\n",
            "contact_phone": "０３－１２３４\u{3000}５６７８", "metadata": {"order": " a-1"}});
        assert_eq!(details(&caller.send("POST", &path, "1", body.clone()).await.body), expected);
        let again = caller.send("POST", &path, "1", body.clone()).await;
        assert_eq!((again.is_replayed(), &details(&again.body)), (true, &expected));
        body["metadata"]["order"] = " A-1".into();
        assert_eq!(caller.send("POST", &path, "1", body).await.code(), "idempotency-key-reused");
    }
    projected(&office).await;
    let listed =
        async || items(&staff, &path).await.as_array().unwrap().iter().map(details).collect::<Value>();
    assert_eq!(listed().await, json!([expected, expected]));
    office.region.months.set(&MonthKeys::default()).unwrap();
    assert_eq!(listed().await, json!([[null, null, {}], expected]), "only the guest's key is destroyed");
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn details_are_limited_in_characters() {
    let office = BoxOffice::open().await;
    office.region.deliver_month_keys();
    let partner = office.sign_in("partner");
    let reserve = async |field: &str, value: Value| {
        let mut body = named(&["A1"]);
        (body["guest"], body[field]) = (true.into(), value);
        partner.send("POST", &format!("/v1/shows/{}/reservations", office.show), "1", body).await
    };
    for (field, value) in [
        ("contact_name", json!(" ")),
        ("contact_name", json!("a\0b")),
        ("contact_name", json!("я".repeat(101))),
        ("contact_phone", json!("call 12345")),
        ("contact_phone", json!("+()")),
        ("metadata", json!({"": "a"})),
        ("metadata", json!({"a": "я".repeat(500), "b": "я".repeat(499)})),
        ("metadata", (0..21).map(|n| (n.to_string(), "")).collect()),
    ] {
        assert_eq!(reserve(field, value.clone()).await.fields(), [field], "{value}");
    }
    assert_eq!(reserve("metadata", json!({"a": "я".repeat(999)})).await.status, 201);
}
