//! A company's shop, and the mails with a distributor's return.

use common::proto::notices::notices_client::NoticesClient;
use common::proto::notices::{Refusal, ReturnFilm, ReturnRecipient, ReturnRequest};
use global::MailConfig;
use migrations::Schema;
use migrations::testing::TestPostgres;
use reqwest::Method;
use serde_json::json;

use crate::companies::{announce, grant, invalid, new_company};
use crate::support::mails::mails;
use crate::support::{Service, config, eventually, start};

#[tokio::test]
async fn a_shop_is_checked_and_only_its_current_version_is_replaced() {
    let (_postgres, s) = start().await;
    let root = s.token("root").await;
    let company = new_company(&s, &root).await;
    let path = format!("/v1/companies/{company}/shop");
    let read = async |path: &str| s.get(path, &root).await.expect(200);
    let empty = read(&path).await;
    assert_eq!((&empty.body["version"], &empty.body["terms"]), (&json!(0), &json!(null)));

    let shop = json!({"name": " <b>Lux</b> ", "colour": "#0B6E4F", "terms": "# Tickets\r\nAre <i>text</i>.", "imprint": " "});
    s.put(&path, &root, shop.clone()).await.problem(409, "upgrade-not-finished");
    announce(&s, 3, &[]).await;
    s.sign_up("ann").await;
    s.put(&path, &s.token("ann").await, shop.clone()).await.problem(403, "forbidden");
    for (field, value) in [
        ("host", "lux.example/x"),
        ("host", "lux.example:8443"),
        ("host", "a@lux.example"),
        ("host", "192.0.2.1"),
        ("host", "localhost"),
        ("sender", "a@lux.example\r\nBcc: b@lux.example"),
        ("reply_to", "a@lux.example, b@lux.example"),
        ("colour", "red"),
        ("colour", "#12345;"),
        ("name", "a\nb"),
        ("terms", "a\u{1b}b"),
    ] {
        let refused = s.put(&path, &root, json!({field: value})).await.problem(422, "invalid-request");
        assert_eq!(refused.body["errors"][0]["field"], field);
    }
    let replace = || s.request(Method::PUT, &path, Some(&root)).header("if-match", empty.etag()).json(&shop);
    s.send(replace()).await.expect(200);
    s.send(replace()).await.problem(412, "precondition-failed");
    assert_eq!(read(&path).await.body["terms"], "# Tickets\nAre <i>text</i>.");
    let stored = read(&path).await;
    assert_eq!([stored.text("name"), stored.text("colour")], ["<b>Lux</b>", "#0b6e4f"]);
    invalid(s.put(&path, &root, json!({"name": "Lux", "logo": "PHN2Zy8+"})).await, "logo");
    s.get(&format!("/v1/companies/{}/shop", common::CompanyId::new()), &root).await.problem(404, "not-found");
}

#[tokio::test]
async fn a_host_and_a_sender_need_an_admin_and_belong_to_one_company() {
    let postgres = TestPostgres::shared();
    let url = postgres.create_migrated("global", Schema::Global).await;
    let mail = MailConfig { link_url: "https://all.example".into(), ..MailConfig::default() };
    let s = Service::start(global::Config { mail, ..config(&url) }).await;
    announce(&s, 3, &[]).await;
    let root = s.token("root").await;
    let (lux, rex) = (new_company(&s, &root).await, new_company(&s, &root).await);
    let olga = s.sign_up("olga").await;
    s.put(&format!("/v1/users/{olga}/roles"), &root, json!([grant("owner", &lux)])).await.expect(200);
    let owner = s.token("olga").await;
    let put = async |company: &str, token: &str, confirm: bool, body: &serde_json::Value| {
        s.put(&format!("/v1/companies/{company}/shop?confirm={confirm}"), token, body.clone()).await
    };
    let wanted = json!({"host": "https://Bücher.example/", "sender": "Tickets@lux.example"});
    let asked = put(&lux, &owner, false, &wanted).await.expect(200);
    assert_eq!(asked.body["confirmed"], json!({"host": null, "sender": null}));
    put(&lux, &owner, true, &wanted).await.problem(403, "forbidden");
    put(&rex, &owner, false, &wanted).await.problem(403, "forbidden");
    // Asking for a name keeps nobody else from getting it.
    put(&rex, &root, false, &wanted).await.expect(200);
    let host = "xn--bcher-kva.example";
    let confirmed = put(&lux, &root, true, &wanted).await.expect(200);
    assert_eq!(confirmed.body["confirmed"], json!({"host": host, "sender": "tickets@lux.example"}));
    for (field, value) in [
        ("host", host),
        ("host", "ALL.example."),
        ("sender", "tickets@LUX.example"),
        ("sender", "no-reply@marquee.example"),
    ] {
        invalid(put(&rex, &root, true, &json!({field: value})).await, field);
    }
    let changed = put(&lux, &owner, false, &json!({"host": "new.example"})).await.expect(200);
    assert_eq!(changed.body["confirmed"], json!({"host": host, "sender": null}));
}

#[tokio::test]
async fn a_return_is_mailed_once_whichever_regions_ask() {
    let (folder, postgres) = (tempfile::tempdir().unwrap(), TestPostgres::shared());
    let url = postgres.create_migrated("global", Schema::Global).await;
    let mail = MailConfig { folder: folder.path().display().to_string(), ..MailConfig::default() };
    let s = Service::start(global::Config { mail, ..config(&url) }).await;
    let mut client = NoticesClient::connect(format!("http://{}", s.config.grpc_listen)).await.unwrap();
    let to = |address: &str| {
        vec![ReturnRecipient { mail_id: common::clock::uuid_v7().to_string(), address: address.into() }]
    };
    let film = ReturnFilm {
        title: "Paper Moons".into(),
        external_ids: vec!["IMDb tt0032138".into()],
        admissions: 2,
        gross: "20.00 EUR".into(),
        net: "16.00 EUR".into(),
    };
    let request = ReturnRequest {
        region: "eu".into(),
        recipients: to("returns@example.org"),
        cinema: "Lux".into(),
        distributor: "Lantern".into(),
        from: "2026-12-10".into(),
        to: "2026-12-16".into(),
        films: vec![film],
        file: "title\r\nPaper Moons\r\n".into(),
        ..ReturnRequest::default()
    };
    let mut send =
        async |request: ReturnRequest| client.send_return(request).await.unwrap().into_inner().refusal();
    assert_eq!(send(request.clone()).await, Refusal::Unspecified);
    eventually("the mail", async || mails(folder.path()).len() == 1).await;
    let mail = mails(folder.path()).remove(0);
    for part in [
        "Subject: Box office return: Lux, 2026-12-10 to 2026-12-16\n",
        "Paper Moons (IMDb tt0032138)\nAdmissions: 2, gross: 20.00 EUR",
        "attachment;\n filename*0=\"return-2026-12-10-2026-12-16.csv\"",
    ] {
        assert!(mail.contains(part), "{part}: {mail}");
    }

    // A folder has one file for an id anyway, so the first one is taken away.
    std::fs::read_dir(folder.path())
        .unwrap()
        .for_each(|file| std::fs::remove_file(file.unwrap().path()).unwrap());
    assert_eq!(send(ReturnRequest { region: "us".into(), ..request.clone() }).await, Refusal::Unspecified);
    let invalid = ReturnRequest { recipients: to("a@example.org,b@example.org"), ..request.clone() };
    assert_eq!(send(invalid).await, Refusal::InvalidAddress);
    let staff_id = common::UserId::new().to_string();
    let mut sent = 0;
    while send(ReturnRequest {
        recipients: to("office@example.org"),
        staff_id: staff_id.clone(),
        ..request.clone()
    })
    .await
        != Refusal::TooManyMessages
    {
        sent += 1;
        assert!(sent < 10, "staff can send any number of mails");
    }
    eventually("the mails of staff", async || mails(folder.path()).len() >= sent).await;
    assert!(mails(folder.path()).iter().all(|mail| mail.contains("To: office@example.org\n")));
}
