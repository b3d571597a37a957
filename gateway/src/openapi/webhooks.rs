//! The section `webhooks` of the document. It joins the event of `global` with the regions' schemas of its data.

use common::events::EventType;
use serde_json::{Value, json};

/// What the data of every event has.
const SOURCE: &str = "EventSource";

/// The schema of a type's further data, and its summary.
fn described(kind: EventType) -> (&'static str, &'static str) {
    match kind {
        EventType::OrderReserved => ("OrderData", "Seats are kept for payment at the counter"),
        EventType::OrderReleased => ("OrderData", "Seats that were kept for the counter are free again"),
        EventType::OrderConfirmed => ("OrderConfirmedData", "An order is paid completely"),
        EventType::OrderChanged => ("OrderData", "A confirmed order has other or fewer seats, or less food"),
        EventType::OrderCanceled => ("OrderData", "A confirmed order has ended, and its tickets are void"),
        EventType::PaymentSucceeded => ("PaymentData", "A payment was taken"),
        EventType::PaymentFailed => ("PaymentData", "A payment was declined or abandoned"),
        EventType::PaymentDisputed => ("PaymentData", "The dispute of a payment began or changed"),
        EventType::RefundStarted => ("RefundData", "Money is to go back to the customer"),
        EventType::RefundSucceeded => ("RefundData", "Money has gone back to the customer"),
        EventType::RefundOwed => ("RefundData", "A refund failed, or waits at the counter"),
        EventType::AdmissionRecorded => ("AdmissionData", "A ticket was scanned, or its scan was undone"),
        EventType::ShowCreated => ("ShowCreatedData", "A show was created"),
        EventType::ShowChanged => ("ShowChangedData", "A show was changed"),
        EventType::ShowCanceled => (SOURCE, "A show was canceled"),
    }
}

/// Leaves out what a service does not describe yet, as during an upgrade.
pub fn add(document: &mut Value) {
    let schemas = document["components"]["schemas"].clone();
    let Some(envelope) = schemas.get("ListedEvent") else { return };
    for &kind in EventType::ALL {
        let (data, summary) = described(kind);
        if schemas.get(data).is_some() {
            let mut event = envelope.clone();
            event["properties"]["data"] = match data {
                SOURCE => reference(SOURCE),
                _ => json!({"allOf": [reference(SOURCE), reference(data)]}),
            };
            add_one(document, kind.as_str(), summary, event);
        }
    }
    let mut test = envelope.clone();
    test["properties"]["cinema_id"] = json!({"oneOf": [{"type": "null"}, reference("CinemaId")]});
    test["properties"]["data"] = json!({"type": "object", "required": ["endpoint_id"], "properties": {"endpoint_id": reference("WebhookId")}});
    add_one(document, "webhook.test", "Somebody asked for a test of the endpoint", test);
}

fn add_one(document: &mut Value, kind: &str, summary: &str, mut event: Value) {
    let words = kind.split('.').chain(["event"]);
    let name: String = words.map(|word| word[..1].to_uppercase() + &word[1..]).collect();
    event["description"] = summary.into();
    event["properties"]["type"] = json!({"type": "string", "enum": [kind]});
    document["components"]["schemas"][&name] = event;
    let header = |name: &str, description: &str| json!({"name": name, "in": "header", "required": true, "description": description, "schema": {"type": "string"}});
    document["webhooks"][kind]["post"] = json!({
        "operationId": format!("on_{}", kind.replace('.', "_")),
        "tags": ["events"],
        "summary": summary,
        "description": format!("{summary}. The call is signed as Standard Webhooks specifies, and can arrive more than once."),
        "security": [],
        "parameters": [
            header("webhook-id", "The id of the event"),
            header("webhook-timestamp", "The time of this attempt, in Unix seconds"),
            header("webhook-signature", "A signature for each valid secret, separated by spaces"),
        ],
        "requestBody": {"required": true, "content": {"application/json": {"schema": reference(&name)}}},
        "responses": {
            "200": {"description": "Any status from 200 to 299 acknowledges the event"},
            "410": {"description": "Disables the endpoint"},
        },
    });
}

fn reference(name: &str) -> Value {
    json!({ "$ref": format!("#/components/schemas/{name}") })
}
