//! The events that a show's journal must give, from its stored JSON and without the product's code. It knows only what the
//! journey does: an order has one seat, and is paid by card.

use std::collections::BTreeMap;

use common::ShowId;
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::client::{list, text};
use crate::world::World;

#[derive(Debug, PartialEq)]
pub struct Expected {
    pub kind: &'static str,
    /// The number of its entry.
    pub entry: i64,
    at_micros: i64,
    /// A part of the event's `data`.
    data: Value,
}

/// Call it when every command has its response, because the journal could otherwise end with an uncommitted entry.
pub async fn read(world: &World, region: &str, show: &str) -> Vec<Expected> {
    let db = migrations::pool(&world.run().postgres[region], 1).unwrap().get().await.unwrap();
    let id: ShowId = show.parse().unwrap();
    let entries = db
        .query("SELECT seq, events FROM show_journal WHERE show_id = $1 ORDER BY seq", &[&id.0])
        .await
        .unwrap();
    let (mut expected, mut started) = (Vec::new(), BTreeMap::new());
    for entry in entries {
        for record in serde_json::from_slice::<Vec<Value>>(entry.get(1)).unwrap() {
            for event in list(&record, "events") {
                for (kind, mut data) in published(&event, &mut started) {
                    data["show_id"] = show.into();
                    expected.push(Expected {
                        kind,
                        entry: entry.get(0),
                        at_micros: micros(&record, "at"),
                        data,
                    });
                }
            }
        }
    }
    expected
}

/// `started` has the data of payments and refunds, by their ids.
fn published(event: &Value, started: &mut BTreeMap<String, Value>) -> Vec<(&'static str, Value)> {
    let money = |of: &Value| json!({"amount": of["amount"], "currency": "EUR"});
    match text(event, "e").as_str() {
        "created" => vec![("show.created", json!({}))],
        "rescheduled" => vec![("show.changed", json!({"starts_at": event["starts_at"]}))],
        "payment_started" => {
            let payment = json!({"payment_id": event["payment"], "reservation_id": event["reservation"], "amount": money(event)});
            started.insert(text(event, "payment"), payment);
            Vec::new()
        }
        "payment_completed" => {
            let payment = started[&text(event, "payment")].clone();
            let order = json!({"reservation_id": payment["reservation_id"], "total": payment["amount"]});
            vec![("payment.succeeded", payment), ("order.confirmed", order)]
        }
        "payment_failed" => vec![("payment.failed", started[&text(event, "payment")].clone())],
        "canceled" => {
            let back = &event["refund"];
            let refund =
                json!({"refund_id": back["refund"], "payment_id": back["payment"], "amount": money(back)});
            started.insert(text(back, "refund"), refund.clone());
            vec![
                ("order.canceled", json!({"reservation_id": event["reservation"]})),
                ("refund.started", refund),
            ]
        }
        "refund_completed" => vec![("refund.succeeded", started[&text(event, "refund")].clone())],
        "checked_in" => vec![("admission.recorded", json!({"ticket_id": event["ticket"]}))],
        _ => Vec::new(),
    }
}

fn micros(value: &Value, member: &str) -> i64 {
    text(value, member).parse::<Timestamp>().unwrap().as_microsecond()
}

#[track_caller]
pub fn assert_exactly(expected: &[Expected], events: &[Value]) {
    for (wanted, event) in expected.iter().zip(events) {
        let has_data =
            wanted.data.as_object().unwrap().iter().all(|(name, value)| event["data"][name] == *value);
        let is_same =
            event["type"] == wanted.kind && micros(event, "timestamp") == wanted.at_micros && has_data;
        assert!(is_same, "the journal has {wanted:?}, but the next event is {event}");
    }
    assert_eq!(expected.get(events.len()), None, "an event is missing");
    assert_eq!(events.get(expected.len()), None, "an event is not in the journal");
}
