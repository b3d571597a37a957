//! Pools while their server is replaced, goes silent or stops taking writes.

use std::process::Command;
use std::time::Duration;

use deadpool_postgres::{Object, Pool};
use tokio::time::timeout;

use crate::session::last_value;
use crate::testing::{Relay, TestPostgres};
use crate::{describe, pool, pool_with, require_primary};

/// Far below the statement timeout and the system's own patience with a socket.
const PATIENCE: Duration = Duration::from_secs(25);

async fn ask(pool: &Pool, select: &str) -> String {
    let answer = async { last_value(&pool.get().await.unwrap(), select).await.unwrap().unwrap() };
    timeout(PATIENCE, answer).await.expect("the pool has a connection that responds")
}

/// Lets a connection be idle for so long that the pool tests it.
async fn idle() {
    tokio::time::sleep(Duration::from_millis(110)).await;
}

#[tokio::test]
async fn a_connection_with_an_abandoned_statement_is_replaced_and_the_statement_ends() {
    let server = TestPostgres::shared();
    let pool = pool(&server.create_database("abandoned").await, 1).unwrap();
    let first = ask(&pool, "SELECT pg_backend_pid()").await;
    let client = pool.get().await.unwrap();
    assert!(timeout(Duration::from_millis(110), client.batch_execute("SELECT pg_sleep(600)")).await.is_err());
    drop(client);
    assert_ne!(ask(&pool, "SELECT pg_backend_pid()").await, first);
    let running = format!("SELECT count(*) FROM pg_stat_activity WHERE pid = {first}");
    let ended = async {
        while cfg!(target_os = "linux") && ask(&pool, &running).await != "0" {
            idle().await;
        }
    };
    timeout(PATIENCE, ended).await.expect("the server ends the statement");
}

#[tokio::test]
async fn pools_follow_a_failover_that_leaves_sockets_silent() {
    let primary = TestPostgres::start();
    let standby = primary.standby();
    let url = |ports: &[u16]| {
        let hosts: Vec<String> = ports.iter().map(|port| format!("127.0.0.1:{port}")).collect();
        format!("postgres://marquee@{}/postgres", hosts.join(","))
    };
    let (old, new) = (primary.port().to_string(), standby.port().to_string());

    // Tools may read a standby, but the primary is preferred, and services accept nothing else.
    assert_eq!(ask(&pool(&url(&[standby.port()]), 1).unwrap(), "SHOW port").await, new);
    for query in ["", "?target_session_attrs=primary"] {
        let both = pool(&(url(&[standby.port(), primary.port()]) + query), 1).unwrap();
        assert_eq!(ask(&both, "SHOW port").await, old);
    }
    let writing = pool_with(&url(&[standby.port()]), 1, Some(require_primary(""))).unwrap();
    assert!(describe(&writing.get().await.unwrap_err()).contains("standby"));

    let relay = Relay::to(primary.port()).await;
    let relayed = pool(&url(&[relay.port()]), 40).unwrap();
    let dedicated = Object::take(relayed.get().await.unwrap());
    let mut all = Vec::new();
    for _ in 0..40 {
        all.push(relayed.get().await.unwrap());
    }
    drop(all);
    standby.promote().await;
    relay.fail_over_to(standby.port());
    idle().await;
    let under_way = timeout(PATIENCE, dedicated.batch_execute("SELECT 1"));
    let (under_way, port) = tokio::join!(under_way, ask(&relayed, "SHOW port"));
    assert_eq!(port, new);
    assert!(under_way.unwrap().unwrap_err().is_closed());
    assert_eq!(ask(&writing, "SHOW port").await, new);

    relay.go_silent();
    let behind_silent = pool(&(url(&[relay.port(), standby.port()]) + "?connect_timeout=1"), 1).unwrap();
    assert_eq!(ask(&behind_silent, "SHOW port").await, new);

    // A caller that never waits for the end of an attempt, as the health check of `global`.
    let patient = pool(&(url(&[relay.port(), standby.port()]) + "?connect_timeout=600"), 1).unwrap();
    assert!(timeout(Duration::from_millis(1_500), patient.get()).await.is_err());
    assert_eq!(ask(&patient, "SHOW port").await, new);
}

#[tokio::test]
async fn a_connection_that_has_become_read_only_is_replaced() {
    let server = TestPostgres::shared();
    let pool = pool(&server.create_database("read_only").await, 1).unwrap();
    pool.get().await.unwrap().batch_execute("SET default_transaction_read_only = on").await.unwrap();
    idle().await;
    assert_eq!(ask(&pool, "SHOW transaction_read_only").await, "off");
}

/// Runs itself again in a network namespace of its own, whose loopback it switches off.
#[tokio::test]
#[ignore = "long form"]
async fn statements_fail_when_their_packets_are_lost() {
    const INSIDE: &str = "MARQUEE_TEST_IN_OWN_NETWORK";
    if std::env::var_os(INSIDE).is_none() {
        if !Command::new("unshare").args(["--net", "true"]).status().is_ok_and(|status| status.success()) {
            return crate::testing::report_skipped("lost packets; a network namespace needs root");
        }
        let mut again = Command::new("unshare");
        again.arg("--net").arg(std::env::current_exe().unwrap()).env(INSIDE, "1");
        again.args(["--ignored", "--exact", "failover_tests::statements_fail_when_their_packets_are_lost"]);
        let output = again.output().unwrap();
        let printed = String::from_utf8_lossy(&output.stdout);
        return assert!(printed.contains("ok. 1 passed"), "{printed}");
    }
    let loopback =
        |state| assert!(Command::new("ip").args(["link", "set", "lo", state]).status().unwrap().success());
    loopback("up");
    let server = TestPostgres::start();
    let pool = pool(&server.url("postgres"), 2).unwrap();
    let (waiting, sending) = (pool.get().await.unwrap(), pool.get().await.unwrap());
    // Keepalives end a statement that was received, and `tcp_user_timeout` one that was not.
    let received = waiting.batch_execute("SELECT pg_sleep(600)");
    let unsent = async {
        let sleeping = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
        while last_value(&sending, sleeping).await.unwrap().is_none() {
            idle().await;
        }
        tokio::time::sleep(Duration::from_millis(500)).await; // for the delayed acknowledgement
        loopback("down");
        sending.batch_execute("SELECT 1").await
    };
    let (received, unsent) = timeout(PATIENCE, async { tokio::join!(received, unsent) }).await.unwrap();
    assert!(received.is_err() && unsent.is_err());
    drop((waiting, sending));
    loopback("up");
    assert_eq!(ask(&pool, "SELECT 1").await, "1");
}
