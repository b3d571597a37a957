//! Consents to news, and this service's part of the download of one's data.

use reqwest::Method;
use serde_json::json;

use crate::companies::{announce, new_company};
use crate::support::start;

#[tokio::test]
async fn a_consent_keeps_its_time_is_withdrawn_by_the_owner_of_the_address_and_ends_with_the_account() {
    let (_postgres, s) = start().await;
    let path = format!("/v1/me/consents/{}", new_company(&s, &s.token("root").await).await);
    s.sign_up("ann").await;
    let ann = s.token("ann").await;
    let person = json!({"email": s.get("/v1/me", &ann).await.body["email"], "name": "Ann"});
    let guest =
        s.send(s.request(Method::POST, "/v1/auth/guest", None).json(&person)).await.text("access_token");
    let give = async |path: &str| s.send(s.request(Method::PUT, path, Some(&guest))).await;
    let of = async |token: &str| s.get("/v1/me/consents", token).await.expect(200).body["items"].clone();
    give(&path).await.problem(409, "upgrade-not-finished");
    announce(&s, 3, &[]).await;
    give(&format!("/v1/me/consents/{}", common::CompanyId::new())).await.problem(404, "not-found");
    assert_eq!(of(&guest).await, json!([]));
    give(&path).await.expect(204);
    let given = of(&guest).await;
    assert!(given[0]["given_at"].is_string() && given[0]["withdrawn_at"].is_null(), "{given}");
    give(&path).await.expect(204);
    s.delete(&path, &ann).await.expect(204);
    assert_eq!((of(&guest).await, of(&ann).await), (given.clone(), json!([])), "her address is not verified");

    let data = s.get("/v1/me/data", &guest).await.expect(200).body;
    assert_eq!((&data["consents"], &data["account"]["email"]), (&given, &person["email"]));
    assert_eq!(data["sessions"].as_array().unwrap().len(), 1);
    assert_eq!(data["account_events"][0]["action"], "user.guest");

    let (db, connection) =
        tokio_postgres::connect(s.config.postgres_url.reveal(), tokio_postgres::NoTls).await.unwrap();
    tokio::spawn(connection);
    db.execute("UPDATE users SET email_verified = true WHERE username = 'ann'", &[]).await.unwrap();
    assert_eq!(of(&ann).await, given);
    s.delete(&path, &ann).await.expect(204);
    assert!(of(&guest).await[0]["withdrawn_at"].is_string());
    give(&path).await.expect(204);
    assert_ne!(of(&guest).await[0]["given_at"], given[0]["given_at"]);
    s.delete("/v1/me", &guest).await.expect(204);
    assert!(db.query("SELECT FROM consents", &[]).await.unwrap().is_empty());
}
