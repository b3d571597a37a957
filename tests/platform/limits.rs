//! Sends one more than every `maxLength`, `maxItems` and `maxProperties` that the API document states for a body or a
//! query, and expects a short 422 that names the field. A text or list without a limit fails. Called by the journey
//! `bad-input`.

use common::{BasketId, CinemaId, GiftCodeId, PaymentId, ReservationId, ShiftId, ShowId, UserId, clock};
use reqwest::Method;
use serde_json::{Map, Value, json};

use crate::client::unique_key;
use crate::fixtures::Show;
use crate::world::{World, step};

const FORM: &str = "application/x-www-form-urlencoded";

/// A value that has only what leads to one field, which exceeds its limit.
struct Case {
    /// Such as `.seats[0].seat`.
    field: String,
    /// `None` if the document states none.
    limit: Option<usize>,
    value: Value,
}

impl Case {
    fn within(self, step: &str, wrap: impl FnOnce(Value) -> Value) -> Self {
        Self { field: format!("{step}{}", self.field), limit: self.limit, value: wrap(self.value) }
    }
}

fn cases(document: &Value, schema: &Value) -> Vec<Case> {
    if let Some(reference) = schema["$ref"].as_str() {
        return cases(document, document.pointer(&reference[1..]).unwrap());
    }
    let is = |kind: &str| {
        schema["type"] == kind || schema["type"].as_array().is_some_and(|all| all.contains(&json!(kind)))
    };
    let own = |keyword: &str, of_size: &dyn Fn(usize) -> Value| {
        let limit = schema[keyword].as_u64().map(|limit| usize::try_from(limit).unwrap());
        Case { field: String::new(), limit, value: of_size(limit.unwrap_or(0) + 1) }
    };
    let parts = ["oneOf", "anyOf", "allOf"].into_iter().filter_map(|key| schema[key].as_array()).flatten();
    let mut found: Vec<Case> = parts.flat_map(|part| cases(document, part)).collect();
    if is("string") && schema["enum"].is_null() {
        found.push(own("maxLength", &|size| "x".repeat(size).into()));
    }
    if is("array") {
        found.push(own("maxItems", &|size| vec![Value::Null; size].into()));
        found.extend(
            cases(document, &schema["items"])
                .into_iter()
                .map(|case| case.within("[0]", |item| json!([item]))),
        );
    }
    if schema["additionalProperties"].is_object() {
        let entries =
            |size: usize| (0..size).map(|key| (key.to_string(), Value::Null)).collect::<Map<_, _>>().into();
        found.push(own("maxProperties", &entries));
        let values = cases(document, &schema["additionalProperties"]);
        found.extend(values.into_iter().map(|case| case.within("", |value| json!({ "key": value }))));
    }
    for (name, member) in schema["properties"].as_object().into_iter().flatten() {
        let members = cases(document, member).into_iter();
        found.extend(members.map(|case| case.within(&format!(".{name}"), |value| json!({ name: value }))));
    }
    found
}

/// The path with ids that gateways can route. Sizes are checked before any look-up, so most need not exist.
fn with_ids(path: &str, show: &Show) -> String {
    let (id, eu, now) = (show.id.parse::<ShowId>().unwrap(), "eu".parse().unwrap(), clock::now());
    let id = match path.split('/').nth(2).unwrap_or_default() {
        "shows" => show.id.clone(),
        "cinemas" => show.cinema.clone(),
        "halls" => show.hall.clone(),
        "movies" => show.movie.clone(),
        "reservations" => ReservationId::new(id, now, 1).to_string(),
        "payments" => PaymentId::new(id, now, 1).to_string(),
        "gift-codes" => GiftCodeId::new(show.cinema.parse::<CinemaId>().unwrap().book(), now, 1).to_string(),
        "shifts" => ShiftId::new(&eu).to_string(),
        "companies" => common::CompanyId::FIRST.to_string(),
        "regions" => "eu".to_owned(),
        "webhooks" => "test".to_owned(),
        _ => UserId::new().to_string(),
    };
    let path = path.replace("{user}", &UserId::new().to_string());
    let path = path.replace("{schedule}", &common::ReturnScheduleId::new().to_string());
    let day = show.cinema.parse::<CinemaId>().unwrap().day(jiff::tz::Offset::UTC.to_datetime(now).date());
    let path = path.replace("{basket}", &BasketId::new(day, now, 1).to_string());
    let path = path.replace("{device}", &common::DeviceId::new().to_string()).replace("{code}", "popcorn");
    path.split('/').map(|part| if part.starts_with('{') { &id } else { part }).collect::<Vec<_>>().join("/")
}

pub async fn every_limit(world: &World, show: &Show) {
    step("one more than every limit of the API document");
    let admin = world.staff("admin", None).await;
    let document = admin.get("/v1/openapi.json").await.ok(200);
    let (mut sent, mut faults) = (0, Vec::new());
    for (template, item) in document["paths"].as_object().unwrap() {
        for (method, operation) in item.as_object().unwrap() {
            let Some(name) = operation["operationId"].as_str() else { continue };
            let (path, method) =
                (with_ids(template, show), Method::from_bytes(method.to_uppercase().as_bytes()).unwrap());
            let request = |path: &str| admin.request(method.clone(), path).key(&unique_key());
            let mut requests = Vec::new();
            for parameter in
                operation["parameters"].as_array().into_iter().flatten().filter(|p| p["in"] == "query")
            {
                let field = parameter["name"].as_str().unwrap();
                for case in cases(&document, &parameter["schema"]) {
                    let path = format!("{path}?{field}={}", case.value.as_str().unwrap());
                    requests.push((field.to_owned(), case.limit, false, request(&path)));
                }
            }
            for kind in ["application/json", FORM] {
                for case in cases(&document, &operation["requestBody"]["content"][kind]["schema"]) {
                    let field =
                        if case.field.is_empty() { "body" } else { case.field.trim_start_matches('.') };
                    if kind == FORM {
                        let form = request(&path).form(&[(field, case.value[field].as_str().unwrap())]);
                        requests.push((field.to_owned(), case.limit, true, form));
                    }
                    requests.push((field.to_owned(), case.limit, true, request(&path).json(case.value)));
                }
            }
            for (field, limit, is_body, request) in requests {
                let Some(limit) = limit else {
                    faults.push(format!("{name}: `{field}` has no limit"));
                    continue;
                };
                sent += 1;
                let response = request.await;
                let error = &response.json()["errors"][0];
                // A body lacks required fields too, so the message must show that the limit was the reason.
                let is_for_size =
                    !is_body || error["message"].to_string().contains(&format!("at most {limit} "));
                if response.code() != 422
                    || error["field"] != field
                    || !is_for_size
                    || response.body.len() > 600
                {
                    let body = String::from_utf8_lossy(&response.body);
                    faults.push(format!("{name}: `{field}` over {limit}: {} {body:.600}", response.code()));
                }
            }
        }
    }
    assert!(faults.is_empty() && sent > 200, "of {sent} requests: {faults:#?}");
}

pub async fn disruptive_text(world: &World, show: &Show) {
    step("overrides of the writing direction, line separators and NUL in names and reasons");
    let admin = world.staff("admin", None).await;
    for odd in ["\u{202e}", "\u{2028}", "\u{2067}", "\0"] {
        let text = format!("A{odd}B");
        let row = |name: &str| json!({"name": "Hall", "rows": [{"row": name, "seats": [{"number": 12}]}]});
        for (path, field, body) in [
            ("/v1/cinemas/{id}/halls", "rows[0].row", row(&text)),
            ("/v1/cinemas/{id}/halls", "rows[0].row", row(&format!("A{odd}"))),
            ("/v1/shows/{id}/blocks", "reason", json!({"seats": ["C1"], "reason": text})),
            (
                "/v1/shows/{id}/reservations",
                "metadata",
                json!({"best": {"count": 1}, "metadata": {"a": text}}),
            ),
            ("/v1/payments/{id}/refunds", "reason", json!({"reason": text})),
            ("/v1/movies", "cast[0]", json!({"title": "Odd", "cast": [text]})),
            ("/v1/auth/guest", "name", json!({"email": "odd@example.org", "name": text})),
        ] {
            admin.post_once(&with_ids(path, show), body).await.names_field(field);
        }
    }
}
