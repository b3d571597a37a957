//! RFC 9457 problem details: the format of every error that the public API returns.
//!
//! `code` is stable and documented by a [`crate::ProblemCode`]; `detail` may change. A 5xx never reveals internals: their
//! cause is logged where the problem is created ([`Problem::internal`]).

#[cfg(feature = "response")]
mod response;

use http::StatusCode;
use serde::Serialize;
use serde_json::{Map, Value, json};
use utoipa::openapi::{RefOr, Schema};

use crate::RegionName;
use crate::text::shortened;

/// Messages quote the request, so their number and their length are bounded.
pub const MAX_ERRORS: usize = 100;
const MAX_FIELD_CHARS: usize = 80;
const MAX_MESSAGE_CHARS: usize = 400;

/// An invalid field of the request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, serde::Deserialize, utoipa::ToSchema)]
pub struct FieldError {
    /// The field's path in the request, such as `seats[0].seat`.
    pub field: String,
    pub message: String,
}

impl FieldError {
    fn shortened(&self) -> Self {
        let (field, message) =
            (shortened(&self.field, MAX_FIELD_CHARS), shortened(&self.message, MAX_MESSAGE_CHARS));
        Self { field, message }
    }
}

#[derive(Clone, Debug)]
pub struct Problem {
    pub status: StatusCode,
    pub code: &'static str,
    pub detail: String,
    pub errors: Vec<FieldError>,
    /// Further members of the body, documented with each code.
    pub members: Map<String, Value>,
    pub retry_after_secs: Option<u32>,
    /// See [`Self::interrupted`].
    pub is_interrupted: bool,
}

impl Problem {
    /// `code` needs a [`crate::ProblemCode`] in the `problems.rs` of its feature.
    pub fn new(status: StatusCode, code: &'static str, detail: impl Into<String>) -> Self {
        let detail = detail.into();
        Self {
            status,
            code,
            detail,
            errors: Vec::new(),
            members: Map::new(),
            retry_after_secs: None,
            is_interrupted: false,
        }
    }

    pub fn bad_request(code: &'static str, detail: impl Into<String>) -> Self {
        Self::new(StatusCode::BAD_REQUEST, code, detail)
    }

    pub fn unauthorized(detail: impl Into<String>) -> Self {
        Self::new(StatusCode::UNAUTHORIZED, "invalid-token", detail)
    }

    pub fn forbidden() -> Self {
        Self::new(StatusCode::FORBIDDEN, "forbidden", "your roles do not allow this")
    }

    /// 404, also for a resource that exists but that the caller may not see.
    pub fn not_found(what: &str) -> Self {
        Self::new(StatusCode::NOT_FOUND, "not-found", format!("there is no such {what}"))
    }

    pub fn conflict(code: &'static str, detail: impl Into<String>) -> Self {
        Self::new(StatusCode::CONFLICT, code, detail)
    }

    /// 409 `wrong-state`. `reason` is as stable as a code, and needs a row in `docs/reference/reasons.md`.
    pub fn wrong_state(reason: &'static str, detail: impl Into<String>) -> Self {
        Self::conflict("wrong-state", detail).with("reason", reason)
    }

    /// 422 with the invalid field.
    pub fn invalid(field: impl Into<String>, message: impl Into<String>) -> Self {
        Self::unprocessable("invalid-request", "a field of the request is invalid").field(field, message)
    }

    pub fn unprocessable(code: &'static str, detail: impl Into<String>) -> Self {
        Self::new(StatusCode::UNPROCESSABLE_ENTITY, code, detail)
    }

    /// 421: another region serves this. `epoch` is 0 if the registry was not read.
    pub fn not_owner(owner: &RegionName, epoch: u64) -> Self {
        Self::new(StatusCode::MISDIRECTED_REQUEST, "not-owner", format!("`{owner}` answers for this"))
            .with("owner", owner)
            .with("epoch", epoch)
    }

    /// 429 with `Retry-After`.
    pub fn too_many(code: &'static str, detail: impl Into<String>, retry_after_secs: u32) -> Self {
        let mut problem = Self::new(StatusCode::TOO_MANY_REQUESTS, code, detail);
        problem.retry_after_secs = Some(retry_after_secs);
        problem
    }

    /// 503 with `Retry-After`: the request had no effect.
    pub fn unavailable(code: &'static str, detail: impl Into<String>, retry_after_secs: u32) -> Self {
        let mut problem = Self::new(StatusCode::SERVICE_UNAVAILABLE, code, detail);
        problem.retry_after_secs = Some(retry_after_secs);
        problem
    }

    /// 503 for a write that may or may not have taken effect. Repeating the request with its idempotency key
    /// settles it.
    pub fn outcome_unknown() -> Self {
        let detail = "the outcome is unknown; repeat the request with the same idempotency key";
        Self::unavailable("outcome-unknown", detail, 1)
    }

    /// Marks a 503 whose cause struck in the middle of the work. A write may then have been committed, so
    /// `common::http::Edge` answers it with [`Self::outcome_unknown`].
    pub fn interrupted(self) -> Self {
        Self { is_interrupted: true, ..self }
    }

    /// 500. The cause is logged here, once, and not sent to the caller.
    pub fn internal(cause: impl std::fmt::Display) -> Self {
        tracing::error!(error = %cause, "internal error");
        Self::new(StatusCode::INTERNAL_SERVER_ERROR, "internal", "an internal error occurred")
    }

    pub fn field(mut self, field: impl Into<String>, message: impl Into<String>) -> Self {
        self.errors.push(FieldError { field: field.into(), message: message.into() }.shortened());
        self
    }

    pub fn with(mut self, member: &str, value: impl Serialize) -> Self {
        let value = serde_json::to_value(value).expect("members are serializable");
        self.members.insert(member.to_owned(), value);
        self
    }

    /// The JSON body. `instance` is the request's id, where known.
    pub fn to_json(&self, instance: Option<&str>) -> Value {
        let mut body = self.members.clone();
        body.insert("type".into(), format!("/problems/{}", self.code).into());
        body.insert("title".into(), self.code.replace('-', " ").into());
        body.insert("status".into(), self.status.as_u16().into());
        body.insert("code".into(), self.code.into());
        body.insert("detail".into(), shortened(&self.detail, MAX_MESSAGE_CHARS).into());
        if self.status == StatusCode::SERVICE_UNAVAILABLE {
            body.insert("reason".into(), reason_of_unavailable(self.code).into());
        }
        if let Some(instance) = instance {
            body.insert("instance".into(), instance.into());
        }
        if !self.errors.is_empty() {
            let errors: Vec<_> = self.errors.iter().take(MAX_ERRORS).map(FieldError::shortened).collect();
            body.insert(
                "errors".into(),
                serde_json::to_value(errors).expect("field errors are serializable"),
            );
        }
        Value::Object(body)
    }
}

/// Groups the codes of 503 by what a person needs to know, so that clients have words for future codes too.
pub fn reason_of_unavailable(code: &str) -> &'static str {
    match code {
        "busy" | "overloaded" | "show-busy" => "crowded",
        "owner-unsettled" | "show-unavailable" | "too-many-waiting" => "show-paused",
        "basket-pending" | "outcome-unknown" => "unconfirmed",
        "payment-unavailable" | "provider-unavailable" => "payments",
        "document-unavailable" | "guest-not-known-yet" | "report-rebuilding" | "starting" => "preparing",
        _ => "outage",
    }
}

/// The schema of every error response, for the OpenAPI document. The gateway adds the values of `code`, since no
/// service knows them all.
pub struct ProblemDetails;

impl utoipa::PartialSchema for ProblemDetails {
    fn schema() -> RefOr<Schema> {
        let schema = json!({
            "type": "object",
            "description": "An error. Members that are not required belong to particular codes.",
            "required": ["type", "title", "status", "code", "detail"],
            "properties": {
                "type": {
                    "type": "string",
                    "format": "uri-reference",
                    "description": "`/problems/<code>`, a page of every gateway that explains the code",
                },
                "title": {"type": "string"},
                "status": {"type": "integer", "format": "int32", "minimum": 400, "maximum": 599},
                "code": {
                    "type": "string",
                    "description": "Stable: programs should branch on it",
                },
                "detail": {"type": "string", "description": "For people; it may change"},
                "instance": {"type": "string", "description": "The request's id"},
                "errors": {
                    "type": "array",
                    "description": "The invalid fields",
                    "items": {"$ref": "#/components/schemas/FieldError"},
                },
                "admitted_at": {
                    "type": "string",
                    "format": "date-time",
                    "description": "When the ticket was used",
                },
                "admitted_by": {"type": ["string", "null"], "description": "The user who scanned the ticket"},
                "admitted_where": {
                    "type": "object",
                    "description": "The cinema and hall where the ticket was used",
                    "properties": {
                        "cinema_id": {"type": "string"},
                        "cinema_name": {"type": "string"},
                        "hall_id": {"type": "string"},
                        "hall_name": {"type": "string"},
                    },
                },
                "at_risk": {"type": "integer", "description": "How many shows could lose changes", "minimum": 0},
                "epoch": {"type": "integer", "description": "The epoch of the show's owner", "minimum": 0},
                "error": {"type": "string", "description": "At the token endpoint: the error code of OAuth 2"},
                "error_description": {"type": "string", "description": "At the token endpoint: `detail` for OAuth 2"},
                "free": {"type": "integer", "description": "How many such seats are free", "minimum": 0},
                "incomplete_regions": {
                    "type": "array",
                    "description": "The regions that did not answer",
                    "items": {"type": "string"},
                },
                "item": {"type": "string", "description": "The code of the food or drink"},
                "limit": {"type": "integer", "description": "The limit that was reached", "minimum": 0},
                "owner": {"type": "string", "description": "The region that owns the show"},
                "payment_id": {"type": "string", "description": "The payment that the error is about"},
                "publication": {"type": "object", "description": "The conflicts of a programme, and what is published of it"},
                "reason": {"type": "string", "description": "Stable: the cause of `wrong-state` or of a 503. For `payment-declined`, the provider's reason"},
                "region": {"type": "string", "description": "The region that the error is about"},
                "remainder": {
                    "type": "integer",
                    "description": "What is left of the payment, in the currency's minor units",
                    "minimum": 0,
                },
                "seats": {
                    "type": "array",
                    "description": "The seats that the error is about",
                    "items": {"type": "string"},
                },
                "show_id": {"type": "string", "description": "The show of the ticket, or of the part of a basket"},
                "shows": {
                    "type": "array",
                    "description": "Some of the shows that could lose changes",
                    "items": {"type": "string"},
                },
                "until": {
                    "type": "string",
                    "format": "date-time",
                    "description": "When seats may be held again",
                },
            },
        });
        RefOr::T(serde_json::from_value(schema).expect("the schema is valid"))
    }
}

impl utoipa::ToSchema for ProblemDetails {}

#[cfg(test)]
mod tests {
    use utoipa::PartialSchema;

    use super::*;

    #[test]
    fn a_problem_does_not_echo_long_input() {
        let long = "é".repeat(10_000);
        let mut problem = Problem::unprocessable("invalid-request", &long);
        problem.errors = vec![FieldError { field: long.clone(), message: long }; 200];
        let body = problem.to_json(None);
        let chars = |text: &Value| text.as_str().unwrap().chars().count();
        let (errors, first) = (body["errors"].as_array().unwrap().len(), &body["errors"][0]);
        assert_eq!((errors, chars(&first["field"]), chars(&first["message"])), (100, 81, 401));
        assert_eq!(chars(&body["detail"]), 401);
    }

    #[test]
    fn the_schema_refers_to_that_of_a_field_error() {
        let schema = serde_json::to_value(ProblemDetails::schema()).unwrap();
        assert_eq!(schema["properties"]["errors"]["items"]["$ref"], "#/components/schemas/FieldError");
    }
}
