//! Changes the merged document where the services' libraries write what validators reject or client generators
//! misread. Each step names the reason.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::json::{METHODS, entries};

/// The groups of the API's calls. A tag that is not listed here appears without a description.
const TAGS: &[(&str, &str)] = &[
    ("auth", "Sign-up, access tokens, sessions and passwords"),
    ("accounts", "The caller's own account, and other accounts for administrators"),
    ("policy", "Which role may do what"),
    ("audit", "Who changed what"),
    ("movies", "The catalogue of films"),
    ("cinemas", "Cinemas, by name or distance"),
    ("halls", "Halls and their seats"),
    ("shows", "Shows, their seat maps and their sale"),
    ("reservations", "Seats that are held or bought together"),
    ("payments", "Payments and refunds"),
    ("tickets", "Tickets and their check-in"),
    ("baskets", "The sales of a till: tickets, food and gift cards with one payment"),
    ("shifts", "Cash at the counter"),
    ("devices", "Enrolled tills and scanners, and the PINs of cashiers"),
    ("reports", "What a cinema has sold"),
    ("events", "What has happened to orders, payments, refunds, admissions and shows"),
    ("webhooks", "The URLs to which events are posted, and their deliveries"),
    ("regions", "The regions, and the one that serves the caller"),
    ("operators", "For the operators of the platform"),
];

pub fn conform(document: &mut Value) {
    remove_null_defaults(document);
    let mut used_tags = BTreeSet::new();
    for (path, item) in entries(&document["paths"]) {
        for method in METHODS.iter().filter(|method| item.get(*method).is_some()) {
            let operation = &mut document["paths"][&path][method];
            complete_texts(operation);
            // An empty list states that the call needs no token.
            if operation.get("security").is_none() {
                operation["security"] = json!([]);
            }
            if let Some(content) = operation.pointer_mut("/requestBody/content") {
                prefer_form(content);
            }
            for (status, _) in entries(&operation["responses"]) {
                if let Some(content) = operation["responses"][&status].get_mut("content") {
                    describe_other_formats(content);
                }
            }
            used_tags.extend(operation["tags"].as_array().into_iter().flatten().filter_map(as_string));
        }
    }
    let listed = TAGS.iter().filter(|(name, _)| used_tags.contains(*name));
    let mut tags: Vec<Value> =
        listed.map(|(name, description)| json!({"name": name, "description": description})).collect();
    let is_other = |name: &&String| !TAGS.iter().any(|(listed, _)| listed == name);
    tags.extend(used_tags.iter().filter(is_other).map(|name| json!({ "name": name })));
    document["tags"] = tags.into();
}

fn as_string(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}

/// `default: null` is invalid for a type that is not nullable, and means nothing for one that is.
fn remove_null_defaults(value: &mut Value) {
    match value {
        Value::Object(members) => {
            if members.get("default").is_some_and(Value::is_null) {
                members.remove("default");
            }
            members.values_mut().for_each(remove_null_defaults);
        }
        Value::Array(members) => members.iter_mut().for_each(remove_null_defaults),
        _ => {}
    }
}

/// The summary is one line, and the description, which validators require, repeats it where there is no other text.
fn complete_texts(operation: &mut Value) {
    let Some(summary) = operation["summary"].as_str() else { return };
    let summary = summary.split_whitespace().collect::<Vec<_>>().join(" ");
    if operation["description"].as_str().is_none_or(|text| text.trim().is_empty()) {
        operation["description"] = summary.clone().into();
    }
    operation["summary"] = summary.into();
}

/// Where a call accepts a form and JSON with the same schema, only the form is documented: OAuth 2 clients send it, and
/// some generators cannot create code for two content types.
fn prefer_form(content: &mut Value) {
    let form = &content["application/x-www-form-urlencoded"]["schema"];
    let has_both = !form.is_null() && *form == content["application/json"]["schema"];
    if let Some(content) = content.as_object_mut().filter(|_| has_both) {
        content.remove("application/json");
    }
}

/// Bodies that are not JSON are text or bytes, not values of a JSON schema.
fn describe_other_formats(content: &mut Value) {
    for (kind, media) in entries(content) {
        let schema = match kind.as_str() {
            "image/jpeg"
            | "image/png"
            | "image/webp"
            | "application/pdf"
            | "application/vnd.apple.pkpass"
            | "application/octet-stream" => {
                json!({"type": "string", "format": "binary"})
            }
            "text/event-stream" if media["schema"]["type"] != "string" => json!({
                "type": "string",
                "description": "Server-sent events, whose `data` is JSON",
                "contentMediaType": "application/json",
                "contentSchema": media["schema"],
            }),
            _ => continue,
        };
        content[&kind]["schema"] = schema;
    }
}

/// Removes the schemas that no operation refers to, directly or through other schemas.
pub fn remove_unused_schemas(document: &mut Value) {
    let mut used = BTreeSet::new();
    let mut found = [references(&document["paths"]), references(&document["webhooks"])].concat();
    while let Some(name) = found.pop() {
        if used.insert(name.clone()) {
            found.extend(references(&document["components"]["schemas"][&name]));
        }
    }
    if let Some(schemas) = document["components"]["schemas"].as_object_mut() {
        schemas.retain(|name, _| used.contains(name));
    }
}

/// The names of the schemas that the value refers to.
fn references(value: &Value) -> Vec<String> {
    match value {
        Value::Object(members) => {
            let own = members.get("$ref").and_then(Value::as_str);
            let own = own.and_then(|to| to.strip_prefix("#/components/schemas/")).map(str::to_owned);
            own.into_iter().chain(members.values().flat_map(references)).collect()
        }
        Value::Array(members) => members.iter().flat_map(references).collect(),
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_validators_reject_is_changed() {
        let token = json!({"$ref": "#/components/schemas/Token"});
        let change = json!({"$ref": "#/components/schemas/Change"});
        let mut document = json!({
            "paths": {"/v1/a": {"post": {
                "summary": "Create\n a thing",
                "tags": ["shows", "new"],
                "requestBody": {"content": {
                    "application/json": {"schema": token},
                    "application/x-www-form-urlencoded": {"schema": token},
                }},
                "responses": {"200": {"content": {
                    "image/png": {"schema": {"type": "array", "items": {"type": "integer"}}},
                    "text/event-stream": {"schema": change},
                }}},
            }}},
            "components": {"schemas": {
                "Token": {"properties": {"name": {"type": "string", "default": null}}},
                "Change": {"properties": {"seat": {"$ref": "#/components/schemas/Seat"}}},
                "Seat": {"type": "string"},
                "Unused": {"type": "string"},
            }},
        });
        conform(&mut document);
        remove_unused_schemas(&mut document);
        let post = &document["paths"]["/v1/a"]["post"];
        assert_eq!(
            (&post["summary"], &post["description"]),
            (&json!("Create a thing"), &json!("Create a thing"))
        );
        assert_eq!(post["security"], json!([]));
        let request: Vec<String> =
            entries(&post["requestBody"]["content"]).into_iter().map(|e| e.0).collect();
        assert_eq!(request, ["application/x-www-form-urlencoded"]);
        let response = &post["responses"]["200"]["content"];
        assert_eq!(response["image/png"]["schema"], json!({"type": "string", "format": "binary"}));
        assert_eq!(response["text/event-stream"]["schema"]["contentSchema"], change);
        assert_eq!(document["tags"][0]["name"], "shows");
        assert_eq!(document["tags"][1], json!({"name": "new"}));
        let schemas = &document["components"]["schemas"];
        assert_eq!(schemas["Token"]["properties"]["name"], json!({"type": "string"}));
        let names: Vec<String> = entries(schemas).into_iter().map(|entry| entry.0).collect();
        assert_eq!(names, ["Change", "Seat", "Token"]);
    }
}
