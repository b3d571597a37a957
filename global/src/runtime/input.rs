//! Reads cursors, filters and bodies of requests.

use std::str::FromStr;

use axum::extract::{FromRequest, Request};
use common::Problem;
use common::http::{Paging, from_json, read_body};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};

/// Distinguishes `null` from an absent field.
pub fn present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(d: D) -> Result<Option<T>, D::Error> {
    T::deserialize(d).map(Some)
}

/// The id in a cursor; 422 for a cursor that this list did not return.
pub fn parse_cursor<T: FromStr>(paging: &Paging) -> Result<Option<T>, Problem> {
    let Some(text) = paging.after()? else { return Ok(None) };
    text.parse().map(Some).map_err(|_| Problem::invalid("cursor", "is not a cursor of this list"))
}

/// Accepts 1 to 200 characters without control characters: Postgres text cannot contain NUL.
pub fn plain(field: &str, text: String) -> Result<String, Problem> {
    if (1..=200).contains(&text.chars().count()) && !text.chars().any(char::is_control) {
        Ok(text)
    } else {
        Err(Problem::invalid(field, "must be 1 to 200 characters"))
    }
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct PageQuery {
    #[param(minimum = 1, maximum = 200)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the page before.
    pub cursor: Option<String>,
}

/// The size of a page, and the id in its cursor.
pub fn page<T: FromStr>(limit: Option<u32>, cursor: Option<String>) -> Result<(i64, Option<T>), Problem> {
    let paging = Paging { limit, cursor };
    Ok((paging.limit()?, parse_cursor(&paging)?))
}

/// A JSON body that may be absent. A handler decides what an invalid one means.
pub struct OptionalJson<T>(pub Result<T, Problem>);

impl<S: Send + Sync, T: Default + DeserializeOwned> FromRequest<S> for OptionalJson<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        let body = read_body(request, state).await?;
        Ok(Self(if body.is_empty() { Ok(T::default()) } else { from_json(&body) }))
    }
}
