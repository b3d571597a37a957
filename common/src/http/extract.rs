//! Extractors that fail with problem+json and name the invalid field.

use axum::body::Bytes;
use axum::extract::{FromRequest, FromRequestParts, Request};
use axum::response::{IntoResponse, Response};
use http::request::Parts;
use http::{StatusCode, header};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{FieldError, Problem};

/// A JSON body. Fails with 415 without a JSON content type, 413 when it is too large, 400 `malformed-json`,
/// and 422 with the field's path for a field that is unknown, missing or of the wrong type (request types
/// deny unknown fields).
#[derive(Debug, Clone, Copy)]
pub struct Json<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for Json<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        from_json(&json_body(request, state).await?).map(Json)
    }
}

/// A JSON array as the body. Fails like [`Json`], with paths such as `[0].field`.
#[derive(Debug, Clone)]
pub struct JsonList<T>(pub Vec<T>);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for JsonList<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        let body = json_body(request, state).await?;
        if body.trim_ascii_start().starts_with(b"{") {
            return Err(Problem::invalid("body", "must be a JSON array"));
        }
        read_json(&body).map(Self)
    }
}

async fn json_body<S: Send + Sync>(request: Request, state: &S) -> Result<Bytes, Problem> {
    if !is_json(request.headers()) {
        return Err(Problem::new(
            StatusCode::UNSUPPORTED_MEDIA_TYPE,
            "unsupported-media-type",
            "send JSON with `content-type: application/json`",
        ));
    }
    read_body(request, state).await
}

/// Reads the whole body. 413 when it exceeds the route's limit, 400 when the connection ends early.
pub async fn read_body<S: Send + Sync>(request: Request, state: &S) -> Result<Bytes, Problem> {
    Bytes::from_request(request, state).await.map_err(|rejection| {
        let rejection = rejection.into_response();
        match rejection.status() {
            StatusCode::PAYLOAD_TOO_LARGE => Problem::new(
                StatusCode::PAYLOAD_TOO_LARGE,
                "body-too-large",
                "the body is larger than this endpoint accepts",
            ),
            _ => Problem::bad_request("body-incomplete", "the body is incomplete"),
        }
    })
}

fn is_json(headers: &http::HeaderMap) -> bool {
    let content_type = headers.get(header::CONTENT_TYPE).and_then(|v| v.to_str().ok()).unwrap_or_default();
    let essence = content_type.split(';').next().unwrap_or_default().trim().to_ascii_lowercase();
    essence == "application/json" || (essence.starts_with("application/") && essence.ends_with("+json"))
}

/// Parses JSON into a request type: 400 for invalid syntax, 422 for invalid content.
pub fn from_json<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    // serde would accept an array with the struct's fields in order.
    if body.trim_ascii_start().starts_with(b"[") {
        return Err(Problem::invalid("body", "must be a JSON object"));
    }
    read_json(body)
}

fn read_json<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    let mut reader = serde_json::Deserializer::from_slice(body);
    let value = serde_path_to_error::deserialize(&mut reader).map_err(|error| {
        use serde_json::error::Category;
        let path = error.path().to_string();
        let inner = error.inner();
        match inner.classify() {
            Category::Data => data_problem(&path, &inner.to_string()),
            Category::Syntax | Category::Eof | Category::Io => malformed(inner),
        }
    })?;
    reader.end().map_err(|e| malformed(&e))?;
    Ok(value)
}

fn malformed(error: &serde_json::Error) -> Problem {
    Problem::bad_request(
        "malformed-json",
        format!("the body is not valid JSON: line {}, column {}", error.line(), error.column()),
    )
}

fn data_problem(path: &str, message: &str) -> Problem {
    let message = message.split(" at line ").next().unwrap_or(message);
    // serde's message names an unknown, missing or repeated field between backticks; its path ends at the parent.
    let named = message.split('`').nth(1).filter(|_| {
        ["unknown field", "missing field", "duplicate field"].iter().any(|how| message.starts_with(how))
    });
    let field = match (path, named) {
        (".", Some(name)) => name.to_owned(),
        (path, Some(name)) if path.ends_with(name) => path.to_owned(),
        (path, Some(name)) => format!("{path}.{name}"),
        (".", None) => "body".to_owned(),
        (path, None) => path.to_owned(),
    };
    Problem::invalid(field, without_rust_types(message))
}

/// serde ends its message with the name of the type that it expected.
fn without_rust_types(message: &str) -> String {
    let Some((found, expected)) = message.rsplit_once(", expected ") else { return message.to_owned() };
    let expected = match expected {
        "u8" => "a whole number from 0 to 255",
        "u16" => "a whole number from 0 to 65535",
        "u32" => "a whole number from 0 to 4294967295",
        "u64" | "usize" => "a whole number that is not negative",
        "i16" => "a whole number from -32768 to 32767",
        "i32" => "a whole number from -2147483648 to 2147483647",
        "i64" => "a whole number",
        "f32" | "f64" => "a number",
        other if other.starts_with("struct ") => "an object",
        other => other,
    };
    format!("{found}, expected {expected}")
}

impl<T: Serialize> IntoResponse for Json<T> {
    fn into_response(self) -> Response {
        axum::Json(self.0).into_response()
    }
}

/// Path parameters. 404 for a malformed id, since it identifies no resource.
#[derive(Debug, Clone, Copy)]
pub struct Path<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned + Send> FromRequestParts<S> for Path<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        match axum::extract::Path::<T>::from_request_parts(parts, state).await {
            Ok(axum::extract::Path(value)) => Ok(Self(value)),
            Err(_) => Err(Problem::not_found("resource")),
        }
    }
}

/// The query string. 422 with the parameter's name if it is unknown or of the wrong type.
#[derive(Debug, Clone, Copy)]
pub struct Query<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequestParts<S> for Query<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let query = parts.uri.query().unwrap_or_default();
        let reader = serde_urlencoded::Deserializer::new(form_pairs(query));
        serde_path_to_error::deserialize(reader)
            .map(Self)
            .map_err(|error| data_problem(&error.path().to_string(), &error.inner().to_string()))
    }
}

fn form_pairs(query: &str) -> form_urlencoded::Parse<'_> {
    form_urlencoded::parse(query.as_bytes())
}

/// The `Idempotency-Key` header of an endpoint that requires it: 400 `idempotency-key-missing` without it.
#[derive(Debug, Clone)]
pub struct RequiredIdempotencyKey(pub String);

impl<S: Send + Sync> FromRequestParts<S> for RequiredIdempotencyKey {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        match OptionalIdempotencyKey::from_request_parts(parts, state).await?.0 {
            Some(key) => Ok(Self(key)),
            None => Err(Problem::bad_request(
                "idempotency-key-missing",
                "send an `Idempotency-Key` header, unique to this purchase step, and repeat it on retries",
            )),
        }
    }
}

/// The `Idempotency-Key` header of an endpoint where it is optional.
#[derive(Debug, Clone)]
pub struct OptionalIdempotencyKey(pub Option<String>);

impl<S: Send + Sync> FromRequestParts<S> for OptionalIdempotencyKey {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let Some(value) = parts.headers.get("idempotency-key") else { return Ok(Self(None)) };
        match value.to_str() {
            Ok(key) if (1..=255).contains(&key.trim().len()) => Ok(Self(Some(key.trim().to_owned()))),
            _ => Err(Problem::bad_request(
                "idempotency-key-invalid",
                "an idempotency key is 1 to 255 visible ASCII characters",
            )),
        }
    }
}

/// Fails with 422 and all `errors`, if there are any.
pub fn reject_invalid_fields(errors: Vec<FieldError>) -> Result<(), Problem> {
    if errors.is_empty() {
        return Ok(());
    }
    let mut problem = Problem::unprocessable("invalid-request", "some fields of the request are invalid");
    problem.errors = errors;
    Err(problem)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, serde::Deserialize)]
    #[serde(deny_unknown_fields)]
    #[expect(dead_code)]
    struct Seat {
        seat: String,
        row: u8,
    }

    #[derive(Debug, serde::Deserialize)]
    #[serde(deny_unknown_fields)]
    #[expect(dead_code)]
    struct Body {
        seats: Vec<Seat>,
    }

    fn fault(text: &str) -> (u16, String) {
        let problem = from_json::<Body>(text.as_bytes()).unwrap_err();
        (problem.status.as_u16(), problem.errors.first().map(|e| e.field.clone()).unwrap_or_default())
    }

    #[test]
    fn the_invalid_field_is_named() {
        assert_eq!(fault("{"), (400, String::new()));
        assert_eq!(fault("{} x"), (422, "seats".into()));
        assert_eq!(fault(r#"{"seats":[]} x"#), (400, String::new()));
        assert_eq!(fault(r#"{"sits":[]}"#), (422, "sits".into()));
        assert_eq!(fault(r#"{"seats":[{"seat":"A1","row":"x"}]}"#), (422, "seats[0].row".into()));
        assert_eq!(fault(r#"{"seats":[{"seat":"A1","row":1,"x":1}]}"#), (422, "seats[0].x".into()));
        assert_eq!(fault(&"[".repeat(10_000)), (422, "body".into()));
    }

    #[test]
    fn a_repeated_field_is_named_and_no_rust_type_is() {
        assert_eq!(fault(r#"{"seats":[],"seats":[]}"#), (422, "seats".into()));
        for (text, end) in [
            (r#"{"seats":[{"seat":"A1","row":300}]}"#, "expected a whole number from 0 to 255"),
            (r#"{"seats":["A1"]}"#, "expected an object"),
            (r#"{"seats":[{"seat":1}]}"#, "expected a string"),
        ] {
            let problem = from_json::<Body>(text.as_bytes()).unwrap_err();
            assert!(problem.errors[0].message.ends_with(end), "{problem:?}");
        }
    }

    #[test]
    fn errors_in_a_list_name_the_item() {
        let problem = read_json::<Vec<Seat>>(br#"[{"seat":"A1","row":1},{"seat":"A2"}]"#).unwrap_err();
        assert_eq!(problem.errors[0].field, "[1].row");
    }
}
