//! What all public HTTP APIs share: extractors that fail with problem+json, request ids, traces, metrics, and
//! a server that shuts down gracefully.

mod api;
mod edge;
mod etag;
mod extract;
mod fast_path;
mod limits;
mod oauth;
pub(crate) mod problems;
mod request_body;
mod routes;
mod server;

pub use api::{add_problem_content, documented, guarded, problem};
pub use edge::{
    DEADLINE, Deadline, Edge, MAX_BODY_BYTES, REGION, REQUEST_ID, RequestContext, RequestId, STANDS_IN_FOR,
    TRACEPARENT, new_request_id, stop_signal, with_edge,
};
pub use etag::{Conditions, with_etag};
pub use extract::{
    Json, JsonList, OptionalIdempotencyKey, Path, Query, RequiredIdempotencyKey, from_json, read_body,
    reject_invalid_fields,
};
pub use fast_path::FastPath;
pub use routes::{ErasedHandler, method_router};
pub use server::{Port, accept, bind, serve, serve_with_fast_path};

/// `{"items": [...], "next_cursor": "…" or null}`
#[derive(Debug, serde::Serialize, utoipa::ToSchema)]
pub struct Page<T> {
    pub items: Vec<T>,
    pub next_cursor: Option<String>,
}

/// `?limit=` (default 50, at most 200) and `&cursor=`, flattened into a list's query.
#[derive(Clone, Debug, Default, serde::Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
pub struct Paging {
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[param(max_length = 4096)]
    pub cursor: Option<String>,
}

impl Paging {
    pub const DEFAULT_ITEMS: u32 = 50;
    pub const MAX_ITEMS: u32 = 200;

    /// The page size. 422 when it is out of range.
    pub fn limit(&self) -> Result<i64, crate::Problem> {
        match self.limit.unwrap_or(Self::DEFAULT_ITEMS) {
            limit @ 1..=Self::MAX_ITEMS => Ok(limit.into()),
            _ => Err(crate::Problem::invalid("limit", "must be between 1 and 200")),
        }
    }

    /// The position that the cursor encodes. 422 for a malformed cursor.
    pub fn after(&self) -> Result<Option<String>, crate::Problem> {
        let Some(cursor) = &self.cursor else { return Ok(None) };
        data_encoding::BASE64URL_NOPAD
            .decode(cursor.as_bytes())
            .ok()
            .and_then(|bytes| String::from_utf8(bytes).ok())
            .map(Some)
            .ok_or_else(|| crate::Problem::invalid("cursor", "is not a cursor of this list"))
    }
}

impl<T> Page<T> {
    /// Makes a page from up to `limit + 1` rows. The extra row only shows that there is a next page;
    /// `position` is the text that its cursor encodes.
    pub fn of(mut items: Vec<T>, limit: i64, position: impl Fn(&T) -> String) -> Self {
        let limit = usize::try_from(limit).unwrap_or(usize::MAX);
        let more = items.len() > limit;
        items.truncate(limit);
        let next_cursor = match items.last() {
            Some(last) if more => Some(data_encoding::BASE64URL_NOPAD.encode(position(last).as_bytes())),
            _ => None,
        };
        Self { items, next_cursor }
    }
}
