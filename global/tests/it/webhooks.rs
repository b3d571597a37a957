//! Webhook endpoints and their deliveries. The judgement of addresses has unit tests, which connect nowhere.

mod stage;

use axum::response::{IntoResponse, Redirect};
use common::CompanyId;
use common::config::Secret;
use http::StatusCode;
use serde_json::{Value, json};

use self::stage::{ENDPOINTS, Receiver, Stage, cinema, status};
use crate::companies::{announce, column, grant, invalid, new_company};
use crate::support::{Service, config, eventually};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_processes_deliver_each_event_to_its_endpoints_whatever_other_endpoints_do() {
    let stage = Stage::new().await;
    let _second = Service::start(config(stage.s.config.postgres_url.reveal())).await;
    stage.store(1).await;
    let flaky = Receiver::start(|call| status(if call % 3 == 0 && call < 600 { 500 } else { 204 })).await;
    let (narrow, silent) = (Receiver::start(|_| status(200)).await, Receiver::start(|_| None).await);
    let (path, secret) = stage.add(json!({"url": flaky.url})).await;
    let (own, url) = (cinema(), narrow.url.replace("127.0.0.1", "localhost"));
    stage.add(json!({"url": url, "cinema_id": own, "event_types": ["show.created"]})).await;
    // More than a process has connections for requests.
    for _ in 0..18 {
        stage.add(json!({"url": silent.url, "cinema_id": own})).await;
    }
    let another = json!({"url": silent.url, "company_id": CompanyId::FIRST});
    stage.s.post(ENDPOINTS, &stage.root, another).await.problem(409, "too-many-endpoints");
    let mut all = stage.store_at(CompanyId::FIRST, own, "order.confirmed", 1).await;
    eventually("all calls hang", async || silent.calls().len() >= 18).await;

    stage.store_at(CompanyId::new(), own, "show.created", 1).await;
    all.extend(stage.store_at(CompanyId::FIRST, cinema(), "show.created", 600).await);
    let chosen = stage.store_at(CompanyId::FIRST, own, "show.created", 2).await;
    stage.s.sign_in("root").await.expect(200);
    narrow.gets(&chosen).await;
    assert_eq!(silent.calls().len(), 18, "the first calls still hang");
    all.extend(chosen);
    flaky.gets(&all).await;
    assert!(flaky.calls().iter().all(|call| call.is_signed_with(&secret)));

    stage.until("SELECT count(*) = 605 FROM webhook_deliveries WHERE error IS NULL").await;
    let (mut attempts, mut cursor) = (0, String::new());
    for _ in 0..4 {
        let page = stage.get(&format!("{path}/deliveries?status=delivered&limit=200{cursor}")).await;
        attempts += page["items"]
            .as_array()
            .unwrap()
            .iter()
            .map(|item| item["attempts"].as_u64().unwrap())
            .sum::<u64>();
        cursor = format!("&cursor={}", page["next_cursor"].as_str().unwrap_or_default());
    }
    assert_eq!(attempts, 803);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn endpoints_that_are_gone_busy_or_down_are_left_alone_and_miss_nothing() {
    let stage = Stage::new().await;
    let gone = Receiver::start(|call| status(if call < 8 { 410 } else { 200 })).await;
    let busy =
        Receiver::start(|_| Some((StatusCode::TOO_MANY_REQUESTS, [("retry-after", "600")]).into_response()))
            .await;
    let down = Receiver::start(|call| status(if call < 40 { 500 } else { 200 })).await;
    let (of_gone, _) = stage.add(json!({"url": gone.url})).await;
    let (of_busy, _) = stage.add(json!({"url": busy.url})).await;
    stage.add(json!({"url": down.url})).await;
    let events = stage.store(100).await;
    down.gets(&events).await;
    assert_eq!((gone.calls().len(), busy.calls().len()), (8, 8));

    eventually("it is disabled", async || stage.get(&of_gone).await["disabled_reason"] == "gone").await;
    let line = &stage.get("/v1/audit?action=webhook.update").await["items"][0];
    assert_eq!((&line["actor"], &line["after"]["enabled"]), (&Value::Null, &json!(false)));
    stage.s.post(&format!("{of_gone}/test"), &stage.root, json!({})).await.problem(409, "endpoint-disabled");
    stage.s.patch(&of_gone, &stage.root, json!({"enabled": true})).await.expect(200);
    let moved = Receiver::start(|_| status(200)).await;
    stage.s.patch(&of_busy, &stage.root, json!({"url": moved.url})).await.expect(200);
    gone.gets(&events).await;
    moved.gets(&events).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_log_names_the_cause_and_a_delivery_that_was_given_up_can_be_sent_again() {
    let stage = Stage::new().await;
    let redirecting = Receiver::start(|_| Some(Redirect::temporary("/elsewhere").into_response())).await;
    let mut tested = Vec::new();
    for (url, cause) in [
        (redirecting.url.clone(), "status"),
        (redirecting.url.replace("http:", "https:"), "tls"),
        (format!("http://{}", common::loopback::unused_address().unwrap()), "connection"),
    ] {
        let (path, _) = stage.add(json!({"url": url})).await;
        stage.ask(&format!("{path}/test")).await;
        tested.push((path, cause));
    }
    for (path, cause) in &tested {
        let failed = stage.newest(path, "status", json!("failed")).await;
        assert_eq!((&failed["error"], &failed["type"]), (&json!(cause), &json!("webhook.test")));
        assert!(stage.get(path).await["failing_since"].is_string());
    }
    assert_eq!(redirecting.calls().len(), 1);

    let path = &tested[0].0;
    let event = stage.store(1).await;
    assert_eq!(stage.newest(path, "status", json!("pending")).await["response_status"], 307);
    stage.until("SELECT count(next_attempt_at) = 3 FROM webhook_deliveries").await;
    stage
        .db
        .batch_execute("UPDATE webhook_deliveries SET first_attempt_at = now() - interval '73 hours'")
        .await
        .unwrap();
    stage.newest(path, "status", json!("failed")).await;
    let repaired = Receiver::start(|_| status(200)).await;
    stage.s.patch(path, &stage.root, json!({"url": repaired.url})).await.expect(200);
    stage.ask(&format!("{path}/deliveries/{}/resend", event.first().unwrap())).await;
    repaired.gets(&event).await;
    stage.newest(path, "status", json!("delivered")).await;

    // A process purges when it starts: only the tests of the remaining endpoints stay.
    stage.s.delete(path, &stage.root).await.expect(204);
    stage.until("SELECT count(next_attempt_at) = 0 FROM webhook_deliveries").await;
    stage.db.batch_execute("DELETE FROM events").await.unwrap();
    let _second = Service::start(config(stage.s.config.postgres_url.reveal())).await;
    stage.until("SELECT count(*) = 2 AND count(test_body) = 2 FROM webhook_deliveries").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_delivery_and_its_secrets_survive_a_crash_and_a_new_master_key() {
    let mut stage = Stage::new().await;
    let receiver = Receiver::start(|call| status(200).filter(|_| call > 0)).await;
    let (path, first) = stage.add(json!({"url": receiver.url})).await;
    let rotate = format!("{path}/secret");
    let second = stage.s.post(&rotate, &stage.root, json!({})).await.expect(200).text("secret");
    let stored = "SELECT encode(sealed, 'escape') || w::text FROM webhook_endpoints w";
    assert!(!stage.db.query_one(stored, &[]).await.unwrap().get::<_, &str>(0).contains("whsec_"));

    let (mut config, key) = (stage.s.config.clone(), "the next master key for tests");
    stage.s.stop().await;
    let doomed = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
    stage.s = doomed.spawn(Service::start(config.clone())).await.unwrap();
    let event = stage.store(1).await;
    eventually("the call is under way", async || receiver.calls().len() == 1).await;
    tokio::task::spawn_blocking(move || drop(doomed)).await.unwrap();

    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), format!("{key}\n{}", config.master_key.reveal())).unwrap();
    config.master_key = Secret::from_setting(&format!("file:{}", file.path().display())).unwrap();
    global::reseal(&config).await.unwrap();
    stage
        .db
        .batch_execute("UPDATE webhook_endpoints SET leased_until = leased_until - interval '30 s'")
        .await
        .unwrap();
    stage.s = Service::start(global::Config { master_key: Secret::new(key), ..config }).await;
    receiver.gets(&event).await;

    let third =
        stage.s.post(&rotate, &stage.root, json!({"keep_old_secs": 0})).await.expect(200).text("secret");
    stage.ask(&format!("{path}/test")).await;
    eventually("the test arrives", async || receiver.calls().len() == 3).await;
    let signed =
        |call: usize| [&first, &second, &third].map(|secret| receiver.calls()[call].is_signed_with(secret));
    assert_eq!([signed(1), signed(2)], [[true, true, false], [false, false, true]]);
    let shown = format!("{}{}", stage.get(ENDPOINTS).await, stage.get(&path).await);
    let audit = stage.get("/v1/audit").await.to_string();
    assert!(!shown.contains("whsec_") && !audit.contains("whsec_") && !audit.contains("token=private"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn endpoints_are_checked_and_limited_to_their_company_or_cinema() {
    let stage = Stage::new().await;
    let (s, root, url) = (&stage.s, &stage.root, Receiver::start(|_| status(200)).await.url);
    announce(s, 3, &[]).await;
    let (company, own) = (CompanyId::FIRST, cinema());
    let member = async |name: &str, grant: Value| {
        s.put(&format!("/v1/users/{}/roles", s.sign_up(name).await), root, json!([grant])).await.expect(200);
        s.token(name).await
    };
    let manager = member("ann", json!({"role": "manager", "company_id": company, "cinema_id": own})).await;
    let stranger = member("bob", grant("owner", &new_company(s, root).await)).await;
    let of_region = member("cleo", json!({"role": "manager", "region": "us"})).await;
    let new = json!({"company_id": company, "cinema_id": own, "url": url});
    let id = s.post(ENDPOINTS, &manager, new.clone()).await.expect(201).text("id");
    let (of_company, _) = stage.add(json!({"url": url})).await;
    let event = stage.ask(&format!("{of_company}/test")).await;
    assert_eq!(column(s.get("/v1/audit?action=webhook.create", &manager).await, "target"), [json!(id)]);

    for (token, visible) in [(&manager, vec![json!(id)]), (&stranger, vec![]), (&of_region, vec![])] {
        assert_eq!(column(s.get(ENDPOINTS, token).await, "id"), visible);
        for cinema in [None, Some(cinema())] {
            s.post(ENDPOINTS, token, json!({"company_id": company, "cinema_id": cinema, "url": url}))
                .await
                .expect(403);
        }
        for (method, route, _) in global::ROUTES {
            let Some(rest) = route.strip_prefix("/v1/webhook-endpoints/{id}") else { continue };
            let path = format!("{of_company}{}", rest.replace("{event_id}", &event));
            s.call(method.parse().unwrap(), &path, token, json!({})).await.problem(404, "not-found");
        }
    }

    for (field, value) in [
        ("url", json!("hooks")),
        ("description", json!("a\nb")),
        ("description", json!("a".repeat(201))),
        ("company_id", json!(CompanyId::new())),
    ] {
        let mut bad = new.clone();
        bad[field] = value;
        invalid(s.post(ENDPOINTS, root, bad).await, field);
    }
    s.patch(&of_company, root, json!({"event_types": ["order.eaten"]})).await.expect(422);
    invalid(
        s.post(&format!("{of_company}/secret"), root, json!({"keep_old_secs": 604_801})).await,
        "keep_old_secs",
    );
    invalid(s.get(&format!("{of_company}/deliveries?cursor=YQ"), root).await, "cursor");
    assert_eq!(column(s.get(ENDPOINTS, root).await, "id").len(), 2);
}
