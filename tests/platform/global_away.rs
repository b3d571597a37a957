//! `global` is away for three lives of an access token, while a stranger and a customer buy, a till opens, and an
//! operator drains a region. Then its database is restored from a backup,
//! and every service still enforces a logout.

use std::sync::Arc;
use std::time::{Duration, Instant};

use common::tls::authority::Holder;
use serde_json::json;
use tokio_util::sync::CancellationToken;

use crate::check_in::part;
use crate::client::{Client, text};
use crate::fixtures::CHILD;
use crate::services::{authenticated_request, order_with_certificate, platform_signing_key};
use crate::stranger::Stranger;
use crate::tills::device::Till;
use crate::tokens::sign;
use crate::upgrade::{Scenario, is_final, repeat_until};
use crate::world::{World, kill, start, step, wait_until};

/// The lowest `access_token_secs`.
const TOKEN_LIFE: Duration = Duration::from_secs(10);
/// A feed that ignores the restore withholds the logout until as many changes have followed, which never happens here.
const LOST_CHANGES: usize = 10;
const LOGOUT_DEADLINE: Duration = Duration::from_secs(10);
const DEADLINE: Duration = Duration::from_secs(60);

pub async fn walk(world: Arc<World>) {
    let world = &*world;
    let mut run = Box::pin(Scenario::new(world)).await;
    let (customer, show) = (run.customer.clone(), run.shows[0].clone());
    let (header, mut claims) = (part(customer.token(), 0), part(customer.token(), 1));
    let key = platform_signing_key(world, &header["kid"]).await;
    let cinema = text(&customer.get(&format!("/v1/shows/{show}")).await.ok(200), "cinema_id");
    let mut till = Box::pin(Till::enrol(world, &run.admin, &cinema)).await;
    let (_, reader) = Box::pin(crate::keys::new_key(&run.admin, json!({"role": "reader"}))).await;
    let orders = reader.get(&format!("/v1/shows/{show}/reservations"));
    orders.clone().await.ok(200);

    step("kills global; a customer buys for three token lives, a till signs in and sells, and eu drains");
    kill(world, "global", Some("global")).await;
    let stranger = Box::pin(Stranger::buy(world, &show, &customer)).await;
    // The token that `global` would have issued last. If all tokens were this short, they would expire during the
    // preparation on a slow machine.
    claims["exp"] = json!((common::clock::now() + TOKEN_LIFE).as_second());
    run.customer = customer.with_token(&sign(&header, &claims, &key));
    let done = CancellationToken::new();
    let outage = async {
        let end = tokio::time::Instant::now() + 3 * TOKEN_LIFE;
        administer(world, "CREATE DATABASE earlier TEMPLATE marquee").await;
        tokio::time::sleep_until(end - 2 * TOKEN_LIFE).await;
        drain_eu(world, &run).await;
        till.sign_in().await;
        let tickets = json!([{"show_id": show, "seats": [{"seat": "H50", "category": "child"}]}]);
        let basket = till.sell(&json!({"tickets": tickets, "payment": {"cash": 1000}})).await;
        assert_eq!(basket["receipt"]["change"]["amount"], 1000 - CHILD);
        tokio::time::sleep_until(end).await;
        run.wait_for_sales().await;
        done.cancel();
    };
    tokio::join!(Box::pin(outage), Box::pin(run.buy_until(&done)));

    repeat_until(orders, is_final).await.ok(200);

    step("starts global; the token expires");
    start(world, "global", Some("global")).await;
    wait_until_rejected(world, &run.customer, &show, DEADLINE).await;
    Box::pin(stranger.return_with_global(world, &run.admin)).await;

    step("restores the backup while global runs");
    for number in 0..LOST_CHANGES {
        let film = json!({"title": format!("Lost Film {number}"), "runtime_min": 95});
        repeat_until(run.admin.post_once("/v1/movies", film), is_final).await.ok(201);
    }
    let forgotten = world.staff("admin", None).await;
    // A service that enforces this logout has a later position in the feed than the backup.
    log_out(&run.admin).await;
    wait_until_rejected(world, &run.admin, &show, DEADLINE).await;
    administer(world, "DROP DATABASE marquee WITH (FORCE)").await;
    administer(world, "ALTER DATABASE earlier RENAME TO marquee").await;
    for (service, client) in world.services() {
        let request = authenticated_request(&service, &client.with_token(customer.token()), &show);
        let response = repeat_until(request, |response| response.code() < 500).await;
        assert_ne!(response.code(), 401, "{service}: {response}");
    }

    for (session, caller) in [("in the backup", &customer), ("newer than the backup", &forgotten)] {
        log_out(caller).await;
        let started = Instant::now();
        wait_until_rejected(world, caller, &show, LOGOUT_DEADLINE).await;
        step(&format!("a session {session} is rejected everywhere {:?} after its logout", started.elapsed()));
    }
}

async fn drain_eu(world: &World, run: &Scenario<'_>) {
    let folder = tempfile::tempdir().unwrap();
    let operator = Holder::Operator(text(&part(run.admin.token(), 1), "sub").parse().unwrap());
    world.platform.write_certificate(&operator, folder.path()).unwrap();
    order_with_certificate(world, folder.path(), "drain", "eu").await;
    run.wait_for_region("eu", "shows", json!(0)).await;
}

/// Runs a statement on the Postgres server of `global`. Repeats it while connections to the database are still closing.
async fn administer(world: &World, statement: &str) {
    let url = world.run().postgres["global"].replace("/marquee?", "/postgres?");
    let pool = migrations::pool(&url, 1).unwrap();
    let db = wait_until("a connection to Postgres", DEADLINE, || async { pool.get().await.ok() }).await;
    db.batch_execute("SET statement_timeout = '2min'").await.unwrap();
    let started = Instant::now();
    while let Err(error) = db.batch_execute(statement).await {
        assert!(started.elapsed() < DEADLINE, "{statement}: {error:?}");
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
}

async fn log_out(client: &Client) {
    // The status is 401 if an attempt with an unknown outcome has taken effect.
    repeat_until(client.post("/v1/auth/logout", json!({})), |response| matches!(response.code(), 204 | 401))
        .await;
}

async fn wait_until_rejected(world: &World, caller: &Client, show: &str, within: Duration) {
    for (service, client) in world.services() {
        let request = authenticated_request(&service, &client.with_token(caller.token()), show);
        wait_until(&format!("{service} to reject the token"), within, || async {
            request.attempt().await.is_ok_and(|response| response.code() == 401).then_some(())
        })
        .await;
    }
}
