//! Ensures that every request and response of the merged document has an example: the one in the service's document,
//! else one generated from the schema, whose fields have examples of their own.

use common::problem_codes::{Catalogue, ProblemCode};
use serde_json::{Map, Value, json};

use super::json::{METHODS, entries};

/// Adds the missing examples to the document.
pub fn add_missing(document: &mut Value, codes: &Catalogue) {
    let schemas = document["components"]["schemas"].clone();
    for (path, item) in entries(&document["paths"]) {
        for method in METHODS.iter().filter(|method| item.get(*method).is_some()) {
            let operation = &mut document["paths"][&path][method];
            if operation.get("requestBody").is_some() {
                add_to_contents(&mut operation["requestBody"]["content"], &schemas, codes, None, "");
            }
            for (status, response) in entries(&operation["responses"]) {
                let description = response["description"].as_str().unwrap_or_default().to_owned();
                let content = &mut operation["responses"][&status];
                if content.get("content").is_some() {
                    add_to_contents(&mut content["content"], &schemas, codes, Some(&status), &description);
                }
            }
        }
    }
}

fn add_to_contents(
    content: &mut Value,
    schemas: &Value,
    codes: &Catalogue,
    status: Option<&str>,
    description: &str,
) {
    for (kind, media) in entries(content) {
        if media.get("example").is_some() || media.get("examples").is_some() {
            continue;
        }
        let media = &mut content[&kind];
        match (kind.as_str(), status) {
            ("application/problem+json", Some(status)) => {
                media["examples"] = problems(codes, status, description)
            }
            ("text/event-stream", _) => media["example"] = "id: 1.7\ndata: {}\n\n".into(),
            _ if kind.starts_with("image/") || kind == "application/pdf" || kind.ends_with("pkpass") => {
                media["example"] = "".into()
            }
            _ => {
                let mut generator = Generator { schemas, open: Vec::new() };
                media["example"] = generator.value(&media["schema"].clone(), "").unwrap_or(Value::Null);
            }
        }
    }
}

/// One example for each problem code that the description contains in backticks, else one with the status's default
/// code.
fn problems(codes: &Catalogue, status: &str, description: &str) -> Value {
    let words = description.split('`').skip(1).step_by(2);
    let listed: Vec<&ProblemCode> = words.filter_map(|word| codes.find(word)).collect();
    let default = match status {
        "400" => "malformed-request",
        "401" => "invalid-token",
        "402" => "payment-declined",
        "403" => "forbidden",
        "404" => "not-found",
        "405" => "method-not-allowed",
        "408" => "request-timeout",
        "409" => "wrong-state",
        "410" => "show-archived",
        "412" => "precondition-failed",
        "413" => "body-too-large",
        "415" => "unsupported-media-type",
        "421" => "not-owner",
        "422" => "invalid-request",
        "429" => "rate-limited",
        "431" => "head-too-large",
        "502" => "upstream-broken",
        "503" => "region-unavailable",
        "504" => "upstream-timeout",
        _ => "internal",
    };
    let default: Vec<&ProblemCode> = codes.find(default).into_iter().collect();
    let number: u16 = status.parse().unwrap_or(500);
    let mut examples = Map::new();
    for ProblemCode { code, cause, .. } in if listed.is_empty() { default } else { listed } {
        let mut body = json!({
            "type": format!("/problems/{code}"),
            "title": code.replace('-', " "),
            "status": number,
            "code": code,
            "detail": cause,
            "instance": "req_0199d4f2a7c07d3e8b1f5a6c7d8e9f01",
        });
        if number == 422 {
            body["errors"] = json!([{"field": "name", "message": "must not be empty"}]);
        }
        examples.insert((*code).to_owned(), json!({"value": body}));
    }
    Value::Object(examples)
}

/// Generates a value that is valid under the schema.
struct Generator<'a> {
    schemas: &'a Value,
    /// The schemas that are being expanded, by name.
    open: Vec<String>,
}

impl Generator<'_> {
    /// `name` is that of the property. `None`: the schema refers to itself, so the property has to be left out.
    fn value(&mut self, schema: &Value, name: &str) -> Option<Value> {
        let explicit = [&schema["example"], &schema["examples"][0], &schema["const"], &schema["enum"][0]];
        if let Some(value) = explicit.into_iter().chain([&schema["default"]]).find(|value| !value.is_null()) {
            return Some(value.clone());
        }
        if let Some(to) = schema["$ref"].as_str() {
            let target = to.rsplit('/').next().unwrap_or_default().to_owned();
            if self.open.contains(&target) {
                return None;
            }
            let referenced = self.schemas.get(&target)?;
            self.open.push(target);
            let value = self.value(referenced, name);
            self.open.pop();
            return value;
        }
        for key in ["oneOf", "anyOf"] {
            if let Some(choices) = schema[key].as_array() {
                let choice = choices.iter().filter(|choice| choice["type"] != "null");
                return choice.filter_map(|choice| self.value(choice, name)).next().or(Some(Value::Null));
            }
        }
        if let Some(parts) = schema["allOf"].as_array() {
            let parts: Vec<Value> = parts.iter().filter_map(|part| self.value(part, name)).collect();
            let members = parts.into_iter().filter_map(|part| match part {
                Value::Object(members) => Some(members),
                _ => None,
            });
            return Some(Value::Object(members.flatten().collect()));
        }
        let kind = match &schema["type"] {
            Value::Array(kinds) => kinds.iter().filter_map(Value::as_str).find(|kind| *kind != "null"),
            kind => kind.as_str(),
        };
        Some(match kind {
            Some("string") => text(schema, name).into(),
            Some("integer") => schema["minimum"].as_i64().unwrap_or(1).max(1).into(),
            Some("number") => schema["minimum"].as_f64().unwrap_or(1.5).max(1.5).into(),
            Some("boolean") => true.into(),
            Some("array") => self.value(&schema["items"], name).into_iter().collect(),
            _ => self.object(schema)?,
        })
    }

    fn object(&mut self, schema: &Value) -> Option<Value> {
        let required = schema["required"].as_array().cloned().unwrap_or_default();
        let mut members = Map::new();
        for (name, member) in entries(&schema["properties"]) {
            match self.value(&member, &name) {
                Some(value) => {
                    members.insert(name, value);
                }
                None if required.contains(&json!(name)) => return None,
                None => {}
            }
        }
        let additional = &schema["additionalProperties"];
        if members.is_empty() && additional.is_object() {
            members.extend(self.value(additional, "").map(|value| ("name".to_owned(), value)));
        }
        Some(Value::Object(members))
    }
}

fn text(schema: &Value, name: &str) -> String {
    let text = match schema["format"].as_str().unwrap_or(name) {
        "date-time" => "2026-11-20T19:30:00Z",
        "date" => "2026-11-20",
        "email" => "ada@example.com",
        "uri" | "url" => "https://marquee.example",
        "password" | "new_password" | "current_password" => "a long and quiet evening",
        "currency" => "EUR",
        "time_zone" => "Europe/Berlin",
        "next_cursor" => "c2hvdw",
        "seats" => "A1",
        "username" => "ada",
        _ => "text",
    };
    let (min_chars, max_chars) = (schema["minLength"].as_u64(), schema["maxLength"].as_u64());
    let min_chars = usize::try_from(min_chars.unwrap_or(0)).unwrap_or(0);
    let max_chars = usize::try_from(max_chars.unwrap_or(u64::MAX)).unwrap_or(usize::MAX);
    text.chars().cycle().take(text.chars().count().max(min_chars).min(max_chars)).collect()
}

/// The contents without an example, as `GET /v1/a 200 application/json`.
#[cfg(test)]
pub fn missing(document: &Value) -> Vec<String> {
    let mut found = Vec::new();
    for (path, item) in entries(&document["paths"]) {
        for method in METHODS.iter().filter(|method| item.get(*method).is_some()) {
            let operation = &item[*method];
            let mut check = |part: &str, content: &Value| {
                for (kind, media) in entries(content) {
                    let has_example = !media["example"].is_null() || media["examples"].as_object().is_some();
                    if !has_example {
                        found.push(format!("{} {path} {part} {kind}", method.to_uppercase()));
                    }
                }
            };
            check("request", &operation["requestBody"]["content"]);
            for (status, response) in entries(&operation["responses"]) {
                check(&status, &response["content"]);
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_values_are_valid_and_end_where_a_schema_contains_itself() {
        let schemas = json!({
            "Show": {"type": "object", "required": ["id"], "properties": {
                "id": {"$ref": "#/components/schemas/ShowId"},
                "next": {"oneOf": [{"$ref": "#/components/schemas/Show"}, {"type": "null"}]},
                "name": {"type": "string", "minLength": 6, "maxLength": 9},
                "code": {"type": "string", "maxLength": 2},
                "names": {"type": "object", "additionalProperties": {"type": "integer", "minimum": 5}},
                "parts": {"type": "array", "items": {"$ref": "#/components/schemas/Show"}},
            }},
            "ShowId": {"type": "string", "examples": ["shw_1"]},
        });
        let mut generator = Generator { schemas: &schemas, open: Vec::new() };
        let show = generator.value(&json!({"$ref": "#/components/schemas/Show"}), "").unwrap();
        assert_eq!(
            show,
            json!({"id": "shw_1", "next": null, "name": "textte", "code": "te", "names": {"name": 5}, "parts": []})
        );
    }

    #[test]
    fn missing_examples_are_added_and_existing_ones_kept() {
        let problem = json!({"content": {"application/problem+json": {"schema": {}}},
            "description": "`seats-unavailable` or `seat-limit`; see `Retry-After` and `errors`"});
        let seat = json!({"type": "object", "properties": {
            "seat": {"type": "string", "example": "A1"}, "next": {"$ref": "#/components/schemas/Seat"}}});
        let mut document = json!({
            "components": {"schemas": {"Seat": seat}},
            "paths": {"/v1/a": {"post": {
                "requestBody": {"content": {"application/json": {"schema": {"type": "object", "properties": {
                    "seats": {"type": "array", "items": {"$ref": "#/components/schemas/Seat"}},
                    "at": {"type": ["string", "null"], "format": "date-time"},
                    "kind": {"oneOf": [{"type": "null"}, {"enum": ["grid"]}]},
                }}}}},
                "responses": {
                    "200": {"content": {"application/json": {"example": {"mine": 1}}}},
                    "204": {"description": "none"},
                    "409": problem,
                    "503": {"description": "not now", "content": {"application/problem+json": {}}},
                },
            }}},
        });
        assert_eq!(missing(&document).len(), 3, "{:?}", missing(&document));
        let codes = ["seats-unavailable", "seat-limit", "region-unavailable"];
        let codes = codes.map(|code| ProblemCode::new(code, &[409], "A cause.", "A remedy."));
        add_missing(&mut document, &Catalogue::new(codes.into()));
        assert_eq!(missing(&document), Vec::<String>::new());
        let post = &document["paths"]["/v1/a"]["post"];
        let request = &post["requestBody"]["content"]["application/json"]["example"];
        assert_eq!((&request["seats"][0]["seat"], &request["kind"]), (&json!("A1"), &json!("grid")));
        assert_eq!(request["at"], "2026-11-20T19:30:00Z");
        assert_eq!(post["responses"]["200"]["content"]["application/json"]["example"], json!({"mine": 1}));
        let conflict = &post["responses"]["409"]["content"]["application/problem+json"]["examples"];
        assert_eq!(
            conflict.as_object().unwrap().keys().collect::<Vec<_>>(),
            ["seat-limit", "seats-unavailable"]
        );
        assert_eq!(conflict["seat-limit"]["value"]["status"], 409);
        let unavailable = &post["responses"]["503"]["content"]["application/problem+json"]["examples"];
        assert!(unavailable["region-unavailable"].is_object());
    }
}
