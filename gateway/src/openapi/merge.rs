//! Merges the OpenAPI documents of the services. Of each document only the operations are used that the routing table
//! sends to that service. The errors that the gateway itself may return are added to every operation.

use common::problem_codes::Catalogue;
use http::Method;
use serde_json::{Value, json};

use super::conform::{conform, remove_unused_schemas};
use super::examples;
use super::json::{METHODS, entries};
use crate::routes::{self, Near, Target};

/// `own` takes precedence over both services, because the requests that it describes never reach them.
pub fn merge(own: Value, mut global: Value, mut regional: Value, codes: &Catalogue) -> Value {
    let mut merged = own;
    describe_problems(&mut merged, [&mut global, &mut regional], codes);
    for (path, item) in entries(&merged["paths"]) {
        for method in METHODS.iter().filter(|method| item.get(*method).is_some()) {
            add_standard_errors(&mut merged["paths"][&path][method]);
        }
    }
    rename_clashes(&merged, &mut global, "Global");
    adopt_components(&mut merged, &global);
    adopt_paths(&mut merged, &global, |target| target == Target::Global);
    rename_clashes(&merged, &mut regional, "Regional");
    adopt_components(&mut merged, &regional);
    for (path, name) in LISTS {
        if merged["paths"].get(path).is_some() {
            adopt_list(&mut merged, &regional, path, name);
        }
    }
    if let Some(schemas) = merged["components"]["schemas"].as_object_mut() {
        schemas.remove(PAGE);
    }
    let is_regional = |target| !matches!(target, Target::Global | Target::Gateway);
    adopt_paths(&mut merged, &regional, is_regional);
    describe_merged_lists(&mut merged);
    merged["components"]["securitySchemes"]["bearer"] = json!({"type": "http", "scheme": "bearer", "description": "An access token, or an API key (`mk_live_…`)."});
    super::webhooks::add(&mut merged);
    conform(&mut merged);
    examples::add_missing(&mut merged, codes);
    remove_unused_schemas(&mut merged);
    merged
}

/// Lists all error codes in the gateway's schema of an error, which replaces those of the services.
fn describe_problems(merged: &mut Value, services: [&mut Value; 2], codes: &Catalogue) {
    if let Some(code) = merged.pointer_mut("/components/schemas/ProblemDetails/properties/code") {
        code["enum"] = codes.all().iter().map(|entry| entry.code).collect();
    }
    for document in services {
        if let Some(Value::Object(schemas)) = document.pointer_mut("/components/schemas") {
            schemas.remove("ProblemDetails");
        }
    }
}

/// Adds the errors that the gateway may return for any call.
fn add_standard_errors(operation: &mut Value) {
    let has_body = operation.get("requestBody").is_some();
    let signed_in = operation["security"].as_array().is_some_and(|required| !required.is_empty());
    let has_query =
        operation["parameters"].as_array().is_some_and(|all| all.iter().any(|one| one["in"] == "query"));
    let standard = [
        ("400", "The request is malformed", true),
        ("401", "No valid access token", signed_in),
        ("408", "The body did not arrive in time", has_body),
        ("413", "The body is too large", has_body),
        ("422", "A field is invalid; `errors` names it", true),
        ("429", "Too many requests; retry after `Retry-After` seconds", true),
        ("431", "The URL and the headers are too large", has_query),
        ("502", "The connection to the service broke; the request may have been processed", true),
        ("503", "Temporarily unavailable; retry after `Retry-After` seconds", true),
        ("504", "The service did not respond in time; the request may have been processed", true),
    ];
    if !operation["responses"].is_object() {
        operation["responses"] = json!({});
    }
    for (code, description, applies) in standard {
        if applies && operation["responses"].get(code).is_none() {
            operation["responses"][code] = json!({
                "description": description,
                "content": {"application/problem+json": {
                    "schema": {"$ref": "#/components/schemas/ProblemDetails"}
                }},
            });
        }
    }
}

/// Renames the schemas of `document` where `merged` has a different schema of the same name.
fn rename_clashes(merged: &Value, document: &mut Value, prefix: &str) {
    let present = &merged["components"]["schemas"];
    let clashing: Vec<String> = entries(&document["components"]["schemas"])
        .into_iter()
        .filter(|(name, schema)| present.get(name).is_some_and(|other| other != schema))
        .map(|(name, _)| name)
        .collect();
    for name in clashing {
        let renamed = format!("{prefix}{name}");
        replace_references(
            document,
            &format!("#/components/schemas/{name}"),
            &format!("#/components/schemas/{renamed}"),
        );
        if let Some(schemas) = document["components"]["schemas"].as_object_mut()
            && let Some(schema) = schemas.remove(&name)
        {
            schemas.insert(renamed, schema);
        }
    }
}

fn replace_references(value: &mut Value, from: &str, to: &str) {
    match value {
        Value::Object(members) => {
            for (name, member) in members {
                if name == "$ref" && member == from {
                    *member = to.into();
                } else {
                    replace_references(member, from, to);
                }
            }
        }
        Value::Array(members) => members.iter_mut().for_each(|member| replace_references(member, from, to)),
        _ => {}
    }
}

fn adopt_components(merged: &mut Value, document: &Value) {
    for (kind, members) in entries(&document["components"]) {
        for (name, member) in entries(&members) {
            let present = &mut merged["components"][&kind];
            if present.get(&name).is_none() {
                present[&name] = member;
            }
        }
    }
}

fn adopt_paths(merged: &mut Value, document: &Value, serves: impl Fn(Target) -> bool) {
    for (path, item) in entries(&document["paths"]) {
        for (key, member) in entries(&item) {
            let method = METHODS.contains(&key.as_str()).then(|| key.to_ascii_uppercase());
            let is_served = match method.and_then(|m| m.parse::<Method>().ok()) {
                Some(method) => routes::documented_target(&method, &path).is_some_and(&serves),
                // Descriptions and parameters that apply to all operations of the path.
                None => METHODS.iter().any(|m| {
                    let method = m.to_ascii_uppercase().parse::<Method>();
                    let target = method.ok().and_then(|method| routes::documented_target(&method, &path));
                    item.get(*m).is_some() && target.is_some_and(&serves)
                }),
            };
            if is_served && merged["paths"][&path].get(&key).is_none() {
                let mut member = member;
                if METHODS.contains(&key.as_str()) {
                    add_standard_errors(&mut member);
                }
                merged["paths"][&path][&key] = member;
            }
        }
    }
}

/// The gateway's lists over all regions, each with the schema name of its page. In the code all of them use the same
/// type.
const LISTS: [(&str, &str); 3] = [
    ("/v1/reservations", "ReservationsOfAllRegions"),
    ("/v1/payments", "PaymentsOfAllRegions"),
    ("/v1/owed-money", "OwedMoneyOfAllRegions"),
];
const PAGE: &str = "PageOfAllRegions";

/// Copies the item schema and the additional parameters of the region's list to the gateway's list at the same path.
fn adopt_list(merged: &mut Value, regional: &Value, path: &str, name: &str) {
    let regional_list = &regional["paths"][path]["get"];
    let schema = &regional_list["responses"]["200"]["content"]["application/json"]["schema"];
    let schema = match schema["$ref"].as_str().and_then(|to| to.strip_prefix('#')) {
        Some(pointer) => regional.pointer(pointer).unwrap_or(schema),
        None => schema,
    };
    let mut page = merged["components"]["schemas"][PAGE].clone();
    if let Some(items) = schema["properties"].get("items") {
        page["properties"]["items"] = items.clone();
    }
    merged["components"]["schemas"][name] = page;
    let reference = |name: &str| format!("#/components/schemas/{name}");
    replace_references(&mut merged["paths"][path]["get"], &reference(PAGE), &reference(name));
    let own = merged["paths"][path]["get"]["parameters"].as_array().cloned().unwrap_or_default();
    let additional: Vec<Value> = regional_list["parameters"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(|parameter| !own.iter().any(|own| own["name"] == parameter["name"]))
        .cloned()
        .collect();
    merged["paths"][path]["get"]["parameters"] = own.into_iter().chain(additional).collect();
}

/// A region documents its own list; the gateway merges those of all regions where the request asks for it.
fn describe_merged_lists(merged: &mut Value) {
    for (path, _) in entries(&merged["paths"]) {
        let parameter = match routes::near(&path) {
            Near::Nothing => continue,
            Near::AllRegions => "near",
            Near::NearestRegion => "all_regions",
        };
        let Some(operation) = merged["paths"][&path].get_mut("get") else { continue };
        let description = operation["description"].as_str().unwrap_or_default();
        operation["description"] =
            format!("{description} With `{parameter}`, those of all regions, unless `X-Region` names one.")
                .into();
        let schema = &operation["responses"]["200"]["content"]["application/json"]["schema"];
        let name =
            schema["$ref"].as_str().and_then(|to| to.rsplit('/').next()).unwrap_or_default().to_owned();
        if let Some(properties) = merged.pointer_mut(&format!("/components/schemas/{name}/properties")) {
            properties["incomplete_regions"] = json!({
                "type": "array",
                "description": format!("With `{parameter}`: regions that did not answer, whose items are missing."),
                "items": {"$ref": "#/components/schemas/RegionName"},
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn operation(id: &str, schema: &str) -> Value {
        json!({"operationId": id, "responses": {"200": {"description": "ok", "content": {"application/json": {
            "schema": {"$ref": format!("#/components/schemas/{schema}")}}}}}})
    }

    #[test]
    fn each_operation_comes_from_the_service_that_handles_it() {
        let own = json!({"openapi": "3.1.0", "info": {"title": "Marquee"}, "paths": {
            "/v1/reservations": {"get": operation("own_reservations", PAGE)},
            "/v1/payments": {"get": operation("own_payments", PAGE)},
            "/v1/owed-money": {"get": operation("own_owed_money", PAGE)}},
            "components": {"schemas": {PAGE: {"properties": {"items": {}}}}}});
        let global = json!({"info": {"title": "global"}, "paths": {
            "/v1/movies": {"get": operation("global_get", "Movie"), "post": operation("global_post", "Movie")},
            "/v1/me": {"get": operation("me", "User")}},
            "components": {"schemas": {"Movie": {"title": "g"}, "User": {}}}});
        let regional = json!({"paths": {
            "/v1/movies": {"get": operation("regional_get", "Movie"), "post": operation("unused", "Movie")},
            "/v1/reservations": {"get": operation("regional_reservations", "List")},
            "/v1/payments": {"get": operation("regional_payments", "Payments")},
            "/v1/owed-money": {"get": operation("regional_owed_money", "Payments")},
            "/internal": {"get": operation("hidden", "Movie")}},
            "components": {"schemas": {"Movie": {"title": "r"}, "Payments": {"properties": {"items":
                {"type": "array", "items": {"type": "number"}}}}, "List": {"properties": {"items":
                {"type": "array", "items": {"$ref": "#/components/schemas/Movie"}}}}}}});
        let merged = merge(own, global, regional, &Catalogue::new(Vec::new()));

        let paths = &merged["paths"];
        assert_eq!(merged["info"]["title"], "Marquee");
        assert_eq!(paths["/v1/movies"]["get"]["operationId"], "regional_get");
        assert_eq!(paths["/v1/movies"]["post"]["operationId"], "global_post");
        assert_eq!(paths["/v1/me"]["get"]["operationId"], "me");
        assert_eq!(paths["/v1/reservations"]["get"]["operationId"], "own_reservations");
        assert!(paths.get("/internal").is_none());
        assert!(paths["/v1/me"]["get"]["responses"]["504"].is_object());
        // Both services have a schema `Movie`: each reference still resolves to the schema of its own service.
        let schema_of = |path: &str, method: &str| {
            let schema = &paths[path][method]["responses"]["200"]["content"]["application/json"]["schema"];
            merged.pointer(schema["$ref"].as_str().unwrap().strip_prefix('#').unwrap()).unwrap().clone()
        };
        assert_eq!(schema_of("/v1/movies", "get")["title"], "r");
        assert_eq!(schema_of("/v1/movies", "post")["title"], "g");
        let items = &schema_of("/v1/reservations", "get")["properties"]["items"]["items"]["$ref"];
        assert_eq!(items, "#/components/schemas/RegionalMovie");
        assert_eq!(schema_of("/v1/payments", "get")["properties"]["items"]["items"]["type"], "number");
        assert_eq!(examples::missing(&merged), Vec::<String>::new());
    }
}
