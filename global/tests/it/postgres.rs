//! The service on a Postgres with another locale, with few connections, during a failover, and with broken connections.

use migrations::Schema;
use migrations::testing::{Relay, TestPostgres};
use serde_json::json;

use crate::support::{Answer, PASSWORD, Service, config, eventually};

/// A migrated database with the locale C, and one with the locale `tr-TR`.
async fn c_and_turkish(postgres: &TestPostgres) -> [String; 2] {
    let turkish = postgres.create_turkish("turkish").await;
    Schema::Global.migrate(&turkish).await.unwrap();
    [postgres.create_migrated("c", Schema::Global).await, turkish]
}

async fn sign_up(s: &Service, username: &str, email: &str) -> Answer {
    let body = json!({"email": email, "username": username, "name": "Some Body", "password": PASSWORD});
    s.post("/v1/auth/signup", "", body).await
}

async fn address_of(s: &Service, login: &str) -> String {
    s.get("/v1/me", &s.token(login).await).await.expect(200).text("email")
}

async fn count(url: &str, select: &str) -> i64 {
    migrations::pool(url, 1).unwrap().get().await.unwrap().query_one(select, &[]).await.unwrap().get(0)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_case_of_a_login_is_ignored_in_every_locale() {
    let postgres = TestPostgres::shared();
    for url in c_and_turkish(&postgres).await {
        let s = Service::start(config(&url)).await;
        sign_up(&s, "Ivan", "Öz.Ivan@marquee.example").await.expect(201);
        for login in ["ivan", "IVAN", "öz.ivan@marquee.example", "ÖZ.IVAN@marquee.example"] {
            assert_eq!(address_of(&s, login).await, "Öz.Ivan@marquee.example");
        }
        sign_up(&s, "other", "öz.ivan@marquee.example").await.problem(409, "email-taken");
        sign_up(&s, "ivan", "other@marquee.example").await.problem(409, "username-taken");

        s.sign_up("ann").await;
        let ann = s.token("ann").await;
        s.patch("/v1/me", &ann, json!({"username": "ivan"})).await.problem(409, "username-taken");
        s.patch("/v1/me", &ann, json!({"username": "Iris"})).await.expect(200);
        assert_eq!(address_of(&s, "iris").await, "ann@marquee.example");
        sign_up(&s, "ann", "new@marquee.example").await.expect(201);
        s.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn accounts_that_a_locale_told_apart_all_stay_usable() {
    let postgres = TestPostgres::shared();
    for url in c_and_turkish(&postgres).await {
        let s = Service::start(config(&url)).await;
        for name in ["first", "second", "third"] {
            s.sign_up(name).await;
        }
        // The statements of an earlier release, which knows no keys. Both locales accept these addresses side by side.
        let (upper, lower) = ("ÖI@marquee.example", "öi@marquee.example");
        let earlier = migrations::pool(&url, 1).unwrap().get().await.unwrap();
        let set = "UPDATE users SET email = $2 WHERE username = $1";
        for (name, address) in [("first", upper), ("second", lower), ("third", "ÄI@marquee.example")] {
            earlier.execute(set, &[&name, &address]).await.unwrap();
            assert_eq!(address_of(&s, address).await, address, "before it has a key");
        }
        s.sign_in("first@marquee.example").await.problem(401, "invalid-credentials");

        s.stop().await;
        let s = Service::start(config(&url)).await;
        assert_eq!(address_of(&s, "äi@marquee.example").await, "ÄI@marquee.example");
        for address in [upper, lower] {
            assert_eq!(address_of(&s, address).await, address);
            s.patch("/v1/me", &s.token(address).await, json!({"name": "Renamed"})).await.expect(200);
        }
        sign_up(&s, "fourth", "Öi@marquee.example").await.problem(409, "email-taken");

        let erase =
            "UPDATE users SET email = NULL, username = NULL, deleted_at = now() WHERE username = 'third'";
        earlier.execute(erase, &[]).await.unwrap();
        let kept = "SELECT count(coalesce(email_key, username_key)) FROM users WHERE deleted_at IS NOT NULL";
        assert_eq!(count(&url, kept).await, 0);
        s.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_service_keeps_to_its_number_of_connections() {
    let postgres = TestPostgres::shared();
    let url = postgres.create_migrated("global", Schema::Global).await;
    let mut config = config(&format!("{url}?application_name=few"));
    config.postgres_connections = 6;
    let s = Service::start(config).await;
    let names: Vec<String> = (0..30).map(|n| format!("user{n}")).collect();
    futures::future::join_all(names.iter().map(async |name| (s.sign_up(name).await, s.token(name).await)))
        .await;
    let open = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'few'";
    eventually("at most six are open", async || (1..=6).contains(&count(&url, open).await)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn readiness_tells_the_truth_during_a_failover() {
    let primary = TestPostgres::start();
    let url = primary.create_migrated("global", Schema::Global).await;
    let relay = Relay::to(primary.port()).await;
    let s =
        Service::start(config(&url.replace(&primary.port().to_string(), &relay.port().to_string()))).await;
    let standby = primary.standby();
    let readiness = async || {
        let response = s.client.get(format!("http://{}/readyz", s.config.ops_listen)).send().await.unwrap();
        (response.status() == 200, response.text().await.unwrap())
    };

    relay.go_silent();
    eventually("silence is noticed", async || !readiness().await.0).await;
    relay.fail_over_to(standby.port());
    eventually("the standby is named", async || readiness().await.1.contains("standby")).await;
    s.sign_in("root").await.problem(503, "database-unavailable");

    standby.promote().await;
    eventually("it is ready again", async || readiness().await.0).await;
    s.sign_up("ann").await;
    s.token("ann").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_interrupted_write_has_an_unknown_outcome() {
    let postgres = TestPostgres::shared();
    let url = postgres.create_migrated("interrupted", Schema::Global).await;
    let s = Service::start(config(&url)).await;
    let db = migrations::pool(&url, 1).unwrap().get().await.unwrap();
    let end_the_connection = "
        CREATE FUNCTION end_connection() RETURNS trigger LANGUAGE plpgsql
            AS 'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(30); RETURN NULL; END';
        CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON users INITIALLY DEFERRED
            FOR EACH ROW EXECUTE FUNCTION end_connection()";
    db.batch_execute(end_the_connection).await.unwrap();
    sign_up(&s, "ann", "ann@marquee.example").await.problem(503, "outcome-unknown");
}
