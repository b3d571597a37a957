//! A collector receives a purchase through the gateway of another region as one tree of spans, with a mail and a refund.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Json;
use serde_json::{Value, json};

use crate::client::{Response, list, text};
use crate::fixtures::{self, adults};
use crate::world::{World, wait_until};

/// Its last digits are zeros, so it is sampled at every ratio above 0.
const TRACE: &str = "5ea75ea75ea75ea75ea75ea700000000";
const CLIENT_SPAN: &str = "00000000000000c1";

/// The spans of `TRACE`, each with its service and region.
static SPANS: Mutex<Vec<(String, Value)>> = Mutex::new(Vec::new());

/// Returns the collector's URL.
pub async fn start_collector() -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let routes = axum::Router::new().route("/v1/traces", axum::routing::post(receive));
    tokio::spawn(async move { axum::serve(listener, routes).await });
    url
}

async fn receive(Json(body): Json<Value>) -> Json<Value> {
    let sent = &body["resourceSpans"][0];
    let attributes = list(&sent["resource"], "attributes");
    let names: Vec<String> = attributes.iter().map(|a| text(&a["value"], "stringValue")).collect();
    let spans = list(&sent["scopeSpans"][0], "spans").into_iter().filter(|span| span["traceId"] == TRACE);
    SPANS.lock().unwrap().extend(spans.map(|span| (names.join("-"), span)));
    Json(json!({}))
}

/// Whether a chain of spans descends from `parent`. Each step is a process and the start of the span's name.
fn descends(spans: &[(String, Value)], parent: &str, chain: &[(&str, &str)]) -> bool {
    let Some((&(process, name), rest)) = chain.split_first() else { return true };
    spans.iter().any(|(sender, span)| {
        sender == process
            && span["parentSpanId"] == parent
            && text(span, "name").starts_with(name)
            && descends(spans, &text(span, "spanId"), rest)
    })
}

pub async fn walk(world: Arc<World>) {
    let show = fixtures::new_show(&world, "eu", 2, 4).await;
    let customer = world.customer("us").await.client;
    let traceparent = format!("00-{TRACE}-{CLIENT_SPAN}-01");
    let reserve = customer.post_once(&format!("/v1/shows/{}/reservations", show.id), adults(&["A1"]));
    let reserved = reserve.header("traceparent", &traceparent).await;
    let reservation = format!("/v1/reservations/{}", text(&reserved.ok(201), "id"));
    let pay =
        customer.post_once(&format!("{reservation}/payments"), json!({"method": "card", "token": "tok_ok"}));
    let paid = pay.header("traceparent", &traceparent).await;
    assert!(paid.status.is_success(), "{paid}");
    wait_until("the payment to complete", Duration::from_secs(60), || async {
        let now = customer.get(&reservation).header("cache-control", "no-cache").await;
        (now.json()["status"] == "paid").then_some(())
    })
    .await;
    // The first confirmation has no trace if a webhook completes the payment before the request does.
    let admin = world.staff("admin", None).await.at(customer.base());
    let confirm = admin.post_once(&format!("{reservation}/confirmation"), json!({}));
    let confirmed = confirm.header("traceparent", &traceparent).await;
    confirmed.ok(200);
    // A notice names the tickets that are valid when it is derived, so the cancellation must wait.
    wait_for_spans(&confirmed, &["POST /v1/reservations/{id}/confirmation", "notice"]).await;
    let cancel = customer.post_once(&format!("{reservation}/cancel"), json!({}));
    let canceled = cancel.header("traceparent", &traceparent).await;
    canceled.ok(200);

    wait_for_spans(&reserved, &["POST /v1/shows/{id}/reservations", "decision"]).await;
    wait_for_spans(&reserved, &["POST /v1/shows/{id}/reservations", "quorum wait"]).await;
    wait_for_spans(&paid, &["POST /v1/reservations/{id}/payments", "provider"]).await;
    wait_for_spans(&canceled, &["POST /v1/reservations/{id}/cancel", "refund", "provider"]).await;
}

/// Waits for a chain from the gateway to these spans of the region that responded.
async fn wait_for_spans(response: &Response, names: &[&str]) {
    let owner = format!("regional-{}", response.header("x-region"));
    let mut chain = vec![("gateway-us", "POST /v1/"), ("gateway-us", "attempt")];
    chain.extend(names.iter().map(|name| (owner.as_str(), *name)));
    let what = format!("the spans {chain:?}");
    wait_until(&what, Duration::from_secs(30), || {
        std::future::ready(descends(&SPANS.lock().unwrap(), CLIENT_SPAN, &chain).then_some(()))
    })
    .await;
}
