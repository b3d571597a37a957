//! The export of the customers who want a company's news.

use reqwest::Method;
use serde_json::json;

use crate::companies::{announce, column, grant, invalid, new_company};
use crate::support::start;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_export_has_each_consenting_address_once_and_is_audited() {
    let (postgres, s) = start().await;
    let db = migrations::pool(&postgres.url("global"), 1).unwrap().get().await.unwrap();
    let root = s.token("root").await;
    announce(&s, 3, &[]).await;
    let (ours, theirs) = (new_company(&s, &root).await, new_company(&s, &root).await);
    let consent = async |company: &str, mailbox: &str, name: &str| {
        let person = json!({"email": format!("{mailbox}@example.org"), "name": name});
        let token = s.post("/v1/auth/guest", "", person).await.expect(200).text("access_token");
        s.send(s.request(Method::PUT, &format!("/v1/me/consents/{company}"), Some(&token))).await.expect(204);
        token
    };
    let withdraw =
        async |token: String| s.delete(&format!("/v1/me/consents/{ours}"), &token).await.expect(204);
    consent(&ours, "ann", "Ann").await;
    db.batch_execute("UPDATE users SET email_verified = true WHERE name = 'Ann'").await.unwrap();
    withdraw(consent(&ours, "ann", "A stranger").await).await;
    consent(&ours, "BOB", "An earlier visit").await;
    consent(&ours, "bob", "=1+1;@\"Bö\",b").await;
    consent(&ours, "cem", "An earlier visit").await;
    withdraw(consent(&ours, "cem", "Withdrawn").await).await;
    s.delete("/v1/me", &consent(&ours, "dee", "Erased").await).await.expect(204);
    consent(&theirs, "eve", "Elsewhere").await;

    let (olga, path) = (s.sign_up("olga").await, format!("/v1/companies/{ours}/consents"));
    let roles = format!("/v1/users/{olga}/roles");
    let cinema = common::CinemaId::new(&"eu".parse().unwrap());
    let lesser = json!([grant("reader", &ours), grant("employee", &ours), grant("owner", &theirs),
        {"role": "manager", "region": "eu"}, {"role": "manager", "company_id": ours, "cinema_id": cinema}]);
    s.put(&roles, &root, lesser).await.expect(200);
    s.get(&path, &s.token("olga").await).await.problem(403, "forbidden");
    s.put(&roles, &root, json!([grant("newsletter", &ours)])).await.expect(200);
    let token = s.token("olga").await;
    let get = async |query: &str| s.get(&format!("{path}?{query}"), &token).await;
    assert_eq!(column(get("").await, "email"), ["ann@example.org", "bob@example.org"]);
    assert_eq!(column(get("confirmed=true").await, "name"), ["Ann"]);
    let cursor = get("limit=1").await.text("next_cursor");
    assert_eq!(column(get(&format!("cursor={cursor}")).await, "confirmed"), [false]);
    invalid(get("cursor=x").await, "cursor");

    // More than one part of a file.
    let sql = "WITH new AS (INSERT INTO users (id, email, username, name, guest, email_verified)
                            SELECT gen_random_uuid(), n || '@example.org', 'guest-' || n, 'Many', true, true
                              FROM generate_series(1, 1100) n RETURNING id)
               INSERT INTO consents (user_id, company_id) SELECT id, $1 FROM new";
    db.execute(sql, &[&ours.parse::<common::CompanyId>().unwrap().0]).await.unwrap();
    let file =
        s.request(Method::GET, &format!("{path}?format=csv_semicolon"), Some(&token)).send().await.unwrap();
    assert_eq!(file.headers()["cache-control"], "no-store");
    let file = String::from_utf8(file.bytes().await.unwrap().to_vec()).unwrap();
    assert!(file.starts_with("\u{feff}email;name;language;confirmed;given_at;customer_id\r\n"));
    assert!(file.contains("\r\n\"bob@example.org\";\"'=1+1;'@\"\"Bö\"\",b\";;false;20"));
    assert_eq!(file.lines().count(), 1103);

    let lines = s.get("/v1/audit?action=consent.export", &root).await.expect(200).body["items"].take();
    assert_eq!(lines.as_array().unwrap().len(), 5);
    assert_eq!(
        json!([lines[0]["actor"], lines[0]["company_id"], lines[0]["after"]]),
        json!([olga, ours, {"format": "csv_semicolon", "confirmed": null}])
    );
}
